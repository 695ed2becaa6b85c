// What the keys of recovery_file.h must fit.
#include <memory>
#include <utility>

#include "core/base/units.h"
#include "core/scenario/failures/checkpoint_plan.h"
#include "core/scenario/failures/recovery_file.h"
#include "core/scenario/workload/workload_sources.h"

namespace loom {

namespace {

Message saveIntervalText(const Scenario& scenario) {
    const CheckpointSpec& save = scenario.file.savePoints.save;
    if (save.rule == SaveRule::fixed) return Message("every %1", {formatQuantity(save.every, Dimension::time)});
    Message rule = save.rule == SaveRule::young ? Message("at Young's interval") : Message("at Daly's interval");
    if (scenario.savePlan == nullptr || scenario.savePlan->kinds().size() != 1) return rule;
    const double every = scenario.savePlan->kinds().front().save.every;
    return every > 0 ? Message("%1, every %2", {rule, formatQuantity(every, Dimension::time)}) : rule;
}

}  // namespace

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
    if (!file.lineage) lines.push_back(Message("without lineage, a lost output starts its workload again"));
}

}  // namespace loom
