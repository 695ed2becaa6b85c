// The detector's processes, and what the keys of recovery_file.h must fit.
#include <memory>
#include <set>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/scenario/check_scenario.h"
#include "core/scenario/failures/checkpoint_plan.h"
#include "core/scenario/failures/recovery_file.h"
#include "core/scenario/workload/workload_sources.h"

namespace loom {

namespace {

// The nodes of standbys, then those of schedulers: a standby must see the scheduler die.
std::vector<NodeId> schedulerHomes(const ScenarioFile& file, const Platform& platform) {
    std::vector<NodeId> standbys, hosts;
    forEachScheduler(file, [&](const Spec&, const SchedulerHost& host, const std::string&) {
        if (!host.standby.on.empty()) standbys.push_back(platform.find(host.standby.on));
        if (!host.on.empty()) hosts.push_back(platform.find(host.on));
    });
    standbys.insert(standbys.end(), hosts.begin(), hosts.end());
    std::erase(standbys, NodeId::none());
    return standbys;
}

Result<ProgramInstance> detectorOf(const FailureDetection& detection) {
    const Result<const RegistryEntry*> entry = findEntry(detectorEntries(), detection.use->name, Message("failure detector"));
    if (!entry) return entry.error();
    if (detection.use->find("to") != nullptr) return failure("takes no 'to'; name the node that watches with \"on\"");
    if (const Result<Params> known = checkParams(*detection.use, **entry); !known) return known.error();
    const Program* program = findProgram((*entry)->name);
    Result<Params> params = checkParams(*detection.use, program->entry);
    if (!params) return params.error();
    return ProgramInstance{kDetectorName, program, std::move(*params), {}};
}

Message saveIntervalText(const Scenario& scenario) {
    const CheckpointSpec& save = scenario.file.savePoints.save;
    if (save.rule == SaveRule::fixed) return Message("every %1", {formatQuantity(save.every, Dimension::time)});
    Message rule = save.rule == SaveRule::young ? Message("at Young's interval") : Message("at Daly's interval");
    if (scenario.savePlan == nullptr || scenario.savePlan->kinds().size() != 1) return rule;
    const double every = scenario.savePlan->kinds().front().save.every;
    return every > 0 ? Message("%1, every %2", {rule, formatQuantity(every, Dimension::time)}) : rule;
}

}  // namespace

const std::vector<RegistryEntry>& detectorEntries() {
    static const std::vector<RegistryEntry> entries = [] {
        std::vector<RegistryEntry> all;
        for (const char* name : {"heartbeat", "phi", "swim"}) {
            all.push_back(findProgram(name)->entry);
            ranges::erase_if(all.back().params, [](const ParamDef& param) { return param.name == "to"; });
        }
        return all;
    }();
    return entries;
}

Status addDetector(const ScenarioFile& file, const Platform& platform, Population& population) {
    const FailureDetection& detection = file.detection;
    if (!detection.use) return Done{};
    if (population.find(kDetectorName) != nullptr)
        return failureAt("programs", "'detection' is the name of the scenario's failure detector");
    Result<ProgramInstance> instance = detectorOf(detection);
    if (!instance) return failureAt("detection", instance.error().cause);
    std::vector<NodeId> homes = schedulerHomes(file, platform);
    if (!detection.on.empty()) {
        if (Status known = checkNodeName(detection.on, platform, "detection.on"); !known) return known;
        homes.insert(homes.begin(), platform.find(detection.on));
    }
    if (platform.storage().valid()) homes.push_back(platform.storage());

    instance->first = ProcessId(population.processes.size());
    instance->watcher = 0;
    const std::set<NodeId> named(homes.begin(), homes.end());
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) {
        const NodeId node(n);
        if (!platform.computes(node) && !named.contains(node)) continue;
        if (!homes.empty() && node == homes.front()) instance->watcher = instance->count;
        population.processes.push_back({std::string(kDetectorName) + "." + platform.node(node).name,
                                        static_cast<std::uint32_t>(population.programs.size()), instance->count++, node});
    }
    if (instance->count < 2)
        return failureAt("detection", "needs two nodes or more: one must live to notice the other's silence");
    population.programs.push_back(std::move(*instance));
    const ProgramInstance& added = population.programs.back();
    if (const Status fits = added.program->check(population, added); !fits) return failureAt("detection", fits.error().message());
    return Done{};
}

Status resolveRecovery(Scenario& scenario) {
    scenario.savePlan = nullptr;
    if (!CheckpointPlan::isNeeded(scenario)) return Done{};
    Result<CheckpointPlan> plan = CheckpointPlan::make(scenario);
    if (!plan) return plan.error();
    scenario.savePlan = std::make_shared<const CheckpointPlan>(std::move(*plan));
    return Done{};
}

void addRecoveryModels(const Scenario& scenario, Messages& lines) {
    const ScenarioFile& file = scenario.file;
    if (file.detection.use) lines.push_back(Message("schedulers learn of crashes from %1", {file.detection.use->text()}));
    forEachScheduler(file, [&](const Spec&, const SchedulerHost& host, const std::string&) {
        if (host.standby.kind == Standby::Kind::none) return;
        lines.push_back(Message("the scheduler on %1 has a %select{|cold|warm|hot}2 standby%3",
                                {host.on, static_cast<int>(host.standby.kind),
                                 host.standby.on.empty() ? Message() : Message(" on %1", {host.standby.on})}));
    });
    if (file.savePoints.save.isOn())
        lines.push_back(Message("%select{every task writes a checkpoint |tasks checkpoint and roll back together, }1%2",
                                {file.savePoints.coordinated, saveIntervalText(scenario)}));
    if (!file.lineage) lines.emplace_back("without lineage, a lost output starts its workload again");
}

}  // namespace loom
