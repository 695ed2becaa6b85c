#include "core/scenario/resolve/resolve_steps.h"

#include <cassert>
#include <string_view>
#include <utility>

#include "core/base/nearest.h"
#include "core/base/ranges.h"
#include "core/extension/core_feature.h"
#include "core/scenario/check_scenario.h"
#include "core/scenario/cluster/check_devices.h"
#include "core/scenario/cluster/compute_models.h"
#include "core/scenario/cluster/network_models.h"
#include "core/scenario/cluster/network_options.h"
#include "core/scenario/cluster/stock_platforms.h"
#include "core/scenario/failures/failures_file.h"
#include "core/scenario/failures/recovery_file.h"
#include "core/scenario/information_modes.h"
#include "core/scenario/operations/billing_file.h"
#include "core/scenario/resolve/unused_keys.h"
#include "core/scenario/workload/workload_sources.h"
#include "core/schedule/own_schedulers.h"
#include "core/schedule/scheduler.h"
#include "core/systems/system.h"
#include "core/workloads/registry.h"

namespace loom {

namespace {

Status settleWorkTexts(ScenarioFile& file) {
    if (auto* platform = std::get_if<Spec>(&file.platform)) {
        Result<Spec> plain = withoutPreset(*platform);
        if (!plain) return failureAt("platform", plain.error().cause);
        *platform = std::move(*plain);
        if (!namesStock(*platform))
            if (Status s = settleSpec("platform", *platform, platformRegistry(), Message("platform")); !s) return s;
    }
    Status status = Done{};
    forEachWorkloadSource(file, [&](WorkloadSource& source, const std::string& place) {
        if (auto* spec = std::get_if<Spec>(&source); spec != nullptr && status)
            status = settleSpec(place, *spec, workloadRegistry(), Message("workload"));
    });
    forEachScheduler(file, [&](Spec& spec, const SchedulerHost&, const std::string& place) {
        if (status && namesBuiltInScheduler(spec)) status = settleSpec(place, spec, schedulerRegistry(), Message("scheduler"));
    });
    return status;
}

Status settleSystemText(ScenarioFile& file) {
    return file.system ? settleSpec("system", *file.system, systemEntries(), Message("system")) : Done{};
}

Status settleModelTexts(ScenarioFile& file) {
    if (Status s = settleSpec("compute", file.compute, computeRegistry(), Message("compute model")); !s) return s;
    if (Status s = settleSpec("information", file.information, informationRegistry(), Message("information mode")); !s) return s;
    if (Status s = settleSpec("network", file.network, networkRegistry(), Message("network model")); !s) return s;
    if (const Result<NetworkOptions> network = networkOptions(file.network); !network)
        return failureAt("network", network.error().cause);
    return Done{};
}

const std::vector<ResolveStep>& resolveSteps();

// Options and sentences set these members without the reader, which would refuse the key of a feature that is not linked.
Status refuseKeysWithoutStep(Scenario& scenario) {
    const ScenarioFile& file = scenario.file;
    for (const auto& [key, isSet] : {std::pair("programs", !file.programs.empty() || file.detection.use.has_value()),
                                     {"failures.spot", !file.failures.spot.empty()},
                                     {"failures.log", !file.failures.log.empty()},
                                     {"autoscaler", file.autoscaling.rule.has_value()}})
        if (isSet && ranges::count(resolveSteps(), std::string_view(key), &ResolveStep::name) == 0)
            return failureAt(key, unknownWord(kKeyNoun, key, {}));
    return Done{};
}

const std::vector<ResolveStep>& resolveSteps() {
    static const auto steps =
        collectItems(coreFeatures(), &CoreFeature::addResolveSteps,
                     {{"work", warningStep<classifyWork>},
                      {"failures", resolveFailures},
                      {"workloads", [](Scenario& scenario) { return checkWorkloads(scenario); }},
                      {"unknownKeys", refuseKeysWithoutStep},
                      {"prices", resolveBilling},
                      {"failures.messages", [](Scenario& scenario) { return checkSchedulerMessages(scenario); }},
                      {"savePoints", resolveRecovery},
                      {"devices", checkDevices},
                      {"disks", warningStep<warnOfUnusedCipher>},
                      {"unusedKeys", warningStep<warnOfUnusedKeys>},
                      {"unusedClusterKeys", warningStep<warnOfUnusedClusterKeys>}},
                     [](const ResolveStep& step) { return step.name; });
    return steps;
}

}  // namespace

Status settleSpec(const std::string& place, Spec& spec, const std::vector<RegistryEntry>& table, const Message& noun) {
    Result<Spec> registered = asRegistered(spec, table, noun);
    if (!registered) return failureAt(place, registered.error().cause);
    spec = std::move(*registered);
    return Done{};
}

Status settleRegistryTexts(ScenarioFile& file) {
    static const auto checks =
        collectItems(coreFeatures(), &CoreFeature::addFileChecks,
                     {{"scheduler", settleWorkTexts}, {"system", settleSystemText}, {"network", settleModelTexts}},
                     [](const FileCheck& check) { return check.name; });
    for (const FileCheck& check : checks)
        if (Status status = check.settle(file); !status) return status;
    return Done{};
}

Status runResolveSteps(Scenario& scenario, const Scenario* like) {
    assert(scenario.graph != nullptr && scenario.platform != nullptr);
    for (const ResolveStep& step : resolveSteps()) {
        if (like != nullptr && step.reuse != nullptr) step.reuse(scenario, *like);
        if (Status status = step.resolve(scenario); !status) return status;
    }
    assert(scenario.hasStore || scenario.storedInputs == nullptr);
    return Done{};
}

Status runRestoreSteps(Scenario& scenario, RestoreStage reached) {
    assert(scenario.platform != nullptr && (reached != RestoreStage::graph || scenario.graph != nullptr));
    for (const ResolveStep& step : resolveSteps())
        if (step.restore != nullptr && step.restoreAfter == reached)
            if (Status status = step.restore(scenario); !status) return status;
    return Done{};
}

}  // namespace loom
