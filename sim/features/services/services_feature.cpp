#include <cmath>
#include "core/base/units.h"
#include "core/features/services/workload/service_fields.h"
#include "core/scenario/cluster/measured_cluster.h"
#include "core/scenario/variation.h"
#include "core/scenario/workload/contention.h"
#include "core/scenario/workload/measured_model.h"
#include "core/workloads/registry.h"
#include "sim/extension/sim_feature.h"
#include "sim/features/services/script_balancer.h"
#include "sim/features/services/service_driver.h"
#include "sim/features/systems/system_part.h"

namespace loom {

namespace {

// A request of a measured job is one item, and each core of a node is a worker, as far as its memory allows.
std::vector<Setting> settingsOfServiceRate(const ScenarioFile& file, const std::string& rate) {
    if (file.system && file.system->name == "service") return {{"workload.rate", rate}};
    const Spec* job = std::get_if<Spec>(&file.workload);
    if (job == nullptr || (job->name != "image-recognition" && job->name != "items")) return {};
    const Result<const RegistryEntry*> entry = findEntry(workloadRegistry(), job->name, Message("workload"));
    const Result<Params> params = entry ? checkParams(*job, **entry) : entry.error();
    const ScenarioVariation variation(file);
    const Result<MeasuredCluster>& cluster = variation.cluster(nullptr);
    if (!params || !cluster) return {};
    const bool isOfImages = job->name == "image-recognition";
    // The time of an item depends on how many a node runs at once.
    ScenarioFile single = file;
    if (!isOfImages) std::get<Spec>(single.workload).set("items", "1");
    const Result<ScenarioPtr> item = resolveScenario(single);
    if (!item)
        return {{"workload", std::get<Spec>(single.workload).text()}};  // resolving the plan's scenario then names the cause
    const double work = isOfImages ? params->number("work") + params->number("load-work") : (*item)->graph->work(TaskId(0));
    const std::string time = formatQuantity(work / 1e9, Dimension::time);
    double workers = cluster->measures.cores;
    if (const double memory = isOfImages ? 0 : params->number("memory"); memory > 0 && cluster->measures.memory > 0)
        workers = std::clamp(std::floor(cluster->measures.memory / memory), 1.0, workers);
    Spec service{"service", {{"rate", rate}, {"time", time}, {"computes", "true"}, {"workers", formatNumber(workers, 15)}}};
    if (const std::string& times = file.of<MeasuredModel>().times; !isOfImages && !times.empty())
        service.set("times", times);
    else
        service.set("spread", isOfImages ? "0" : params->text("spread"));
    if (const TaskContention& contention = file.taskChanges.contention; contention.isPerNode) {
        const auto slowdownOn = [&](double busy) { return slowdownsOfKinds(contention, *(*item)->graph, busy).at(0); };
        if (const double alone = slowdownOn(1) / slowdownOn(workers); alone < 1)
            service.set("alone", formatNumber(std::max(alone, 1e-3), 3));
    }
    std::vector<Setting> settings{{"workload", service.text()}};
    if (hasMeasuredTimes(file)) settings.push_back({"measured.work", time});
    if (file.taskChanges.contention.cores > 0) settings.insert(settings.begin(), {"contention", "null"});  // the time includes it
    return settings;
}

// A rate makes the requests of a log arrive faster. Users whose requests a file lists cannot be multiplied.
std::vector<Setting> settingsOfServiceDemand(const Scenario& scenario, double factor) {
    const ServicePlan* plan = servicePlanIn(scenario);
    if (plan == nullptr) return {};
    const ServiceJob& job = *plan->job;
    const std::vector<double>& arrivals = job.rows.arrivals;
    std::vector<Setting> settings;
    const auto scale = [&](const std::string& path, double value) {
        settings.push_back({path, formatNumber(factor * value, 9)});
    };
    if (job.users > 0) return {{"workload.users", formatNumber(std::ceil(factor * job.users - 1e-9), 15)}};
    if (job.rate || (!arrivals.empty() && arrivals.back() > 0))
        scale("workload.rate", job.rate ? *job.rate : static_cast<double>(arrivals.size()) / arrivals.back());
    const ServicePaths paths(scenario.file);
    for (std::size_t i = 0; i < job.changes.size() && (i == 0 || !paths.isGenerator()); ++i)
        scale(paths.rate(i), job.changes[i].rate);
    return settings;
}

Status checkBalancerScript(const Scenario& scenario) {
    const ServicePlan* plan = servicePlanIn(scenario);
    if (plan == nullptr || plan->script.empty()) return Done{};
    const auto opened = ScriptBalancer::open(*plan, scenario.file.seed);
    return opened ? Status(Done{}) : opened.error();
}

}  // namespace

SimFeature servicesSimFeature() {
    SimFeature feature;
    feature.parts = {systemPart("service", makeServiceDriver)};
    feature.checkRun = checkBalancerScript;
    feature.settingsOfRate = settingsOfServiceRate;
    feature.settingsOfDemand = settingsOfServiceDemand;
    return feature;
}

}  // namespace loom
