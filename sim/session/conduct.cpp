#include "sim/session/conduct.h"

#include <utility>

#include "core/base/ranges.h"
#include "core/features/alerts/scenario/alert_plan.h"
#include "core/features/storage/storage_layout.h"
#include "core/model/process/timer_log.h"
#include "core/scenario/cluster/check_devices.h"
#include "core/scenario/failures/checkpoint_plan.h"
#include "core/scenario/workload/shapes_in_use.h"
#include "sim/features/edge/device_shutdown.h"
#include "sim/features/alerts/live_monitor.h"
#include "sim/features/storage/storage_service.h"
#include "sim/loop/run_loop.h"
#include "sim/features/systems/system_runtime.h"

namespace loom {

namespace {

bool isShared(const Scenario& scenario) {
    return !scenario.members.empty() || (scenario.population != nullptr && takesCores(*scenario.population));
}

HostOptions hostOptions(const SchedulerHost& host, const Platform& platform) {
    HostOptions options;
    if (!host.on.empty()) options.node = platform.find(host.on);
    options.hear = Time::fromSeconds(host.hear);
    options.tell = Time::fromSeconds(host.tell);
    options.perTask = Time::fromSeconds(host.perTask);
    options.start = Time::fromSeconds(host.start);
    options.transfer = Time::fromSeconds(host.transfer);
    if (host.takeover > 0) options.takeover = Time::fromSeconds(host.takeover);
    options.standby = host.standby;
    if (!host.standby.on.empty()) options.standbyNode = platform.find(host.standby.on);
    return options;
}

}  // namespace

CoordinatorOptions coordinatorOptions(const Scenario& scenario, std::size_t workload) {
    const ScenarioFile& file = scenario.file;
    const WorkloadSpec* own = file.workloads.empty() ? nullptr : &file.workloads[workload];
    CoordinatorOptions options{file.retry, Time::fromSeconds(file.viewDelay), file.fetchAhead, file.seed};
    options.inputsOnDisk = file.disks.inputsOnDisk;
    options.batch = file.batch;
    options.secondAttempts = own != nullptr && own->secondAttempts.after > 0 ? own->secondAttempts : file.secondAttempts;
    options.copies = file.copies;
    options.checksums = file.checksums;
    options.shedding = file.shedding;
    options.giveUp = file.giveUp;
    options.partitions = file.failures.partitions;
    options.devicePhases = recordsDevicePhases(scenario);
    options.host = hostOptions(own != nullptr && own->scheduler ? own->host : file.schedulerHost, *scenario.platform);
    options.host.workload = static_cast<std::uint32_t>(workload);
    options.host.faults = file.failures.messages;
    options.recovery = {scenario.savePlan.get(), own != nullptr ? scenario.members[workload].firstTask : 0, options.host.workload,
                        keeperOfStates(file.savePoints.save, *scenario.platform, NodeId::none()), file.lineage};
    if (options.host.needsLink()) options.host.hear += std::exchange(options.viewDelay, Time::zero());
    return options;
}

Conduct::Conduct(Run& run, const std::vector<ScheduledGraph>& graphs) : Conduct(run, graphs, makeSystemDriver) {}

Conduct::Conduct(Run& run, const std::vector<ScheduledGraph>& graphs, const SystemRuntime::DriverMaker& driver)
    : run_(run),
      bookings_(*run.scenario->platform, isShared(*run.scenario)),
      verdicts_(run.scenario->platform->nodeCount(), run.scenario->file.detection.use.has_value()) {
    const Scenario& scenario = *run.scenario;
    if (isShared(scenario)) share_.emplace(bookings_, scenario.file.sharing);
    if (scenario.part<StorageLayout>() != nullptr) storage_ = std::make_unique<StorageService>(scenario);
    if (scenario.system != nullptr)
        system_ = std::make_unique<SystemRuntime>(scenario, bookings_, storage_ ? &storage_->port(0) : nullptr, driver);
    for (std::size_t i = 0; i < graphs.size(); ++i) {
        ScheduledGraph graph = graphs[i];
        graph.options.host.verdicts = &verdicts_;
        if (storage_) graph.options.store = &storage_->port(i);
        coordinators_.push_back(std::make_unique<Coordinator>(graph.estimate, graph.scheduler, graph.plan, bookings_,
                                                              graph.options, share_ ? &*share_ : nullptr));
        ShareTerms terms;
        if (!scenario.members.empty()) {
            const GraphMember& member = scenario.members[i];
            members_.emplace_back(*coordinators_.back(), member.name, member.firstTask, member.firstData);
            terms.priority = scenario.file.workloads[i].priority;
            if (scenario.file.workloads[i].most > 0) terms.most = scenario.file.workloads[i].most;
        }
        if (share_) share_->add(terms);
    }
    for (std::size_t i = 0; verdicts_.hasDetector() && i < graphs.size(); ++i)
        lateNews_.emplace_back(members_.empty() ? static_cast<Logic&>(*coordinators_[i]) : members_[i], *coordinators_[i],
                               *scenario.graph, *scenario.platform, verdicts_, i == 0);
    if (scenario.platform->edgeDevices() != nullptr) shutdown_ = std::make_unique<DeviceShutdown>(run, share_.has_value());
    if (Fleet::isNeeded(scenario)) fleet_ = std::make_unique<Fleet>(scenario, bookings_);
    if (scenario.part<AlertPlan>() != nullptr)
        monitor_ = std::make_unique<LiveMonitor>(run, fleet_.get(), [this](NodeId node) { verdicts_.declareDead(node); });
    if (scenario.population == nullptr) return;
    if (run.detail == RecordDetail::full || scenario.population->hasJsonPrograms()) run.messages = std::make_shared<MessageLog>();
    if (run.detail == RecordDetail::full)
        run.messages->timers = std::make_shared<TimerLog>(scenario.population->processes.size());
    programs_ = std::make_unique<ProgramHost>(scenario, bookings_, run.messages.get(), &verdicts_);
}

Conduct::~Conduct() = default;

void Conduct::play(World& world, RunControl& control, ResponseTally* responses) {
    const ScenarioFile& file = run_.scenario->file;
    std::vector<Logic*> logics;
    for (MemberLogic& member : members_) logics.push_back(&member);
    if (members_.empty()) logics.push_back(system_ ? static_cast<Logic*>(system_.get()) : coordinators_.front().get());
    for (std::size_t i = 0; i < lateNews_.size(); ++i) logics[i] = &lateNews_[i];
    if (programs_) logics.push_back(programs_.get());
    if (storage_) logics.push_back(storage_.get());
    std::vector<RecordReader*> readers;
    const bool tallies = system_ && (control.wantedMetrics == nullptr || !control.wantedMetrics->empty());
    if (tallies) readers.push_back(system_.get());
    if (shutdown_) {
        logics.push_back(shutdown_.get());
        readers.push_back(shutdown_.get());
    }
    if (fleet_) {
        logics.push_back(fleet_.get());
        readers.push_back(fleet_.get());
    }
    if (monitor_) readers.push_back(monitor_.get());
    if (monitor_ && monitor_->acts()) logics.push_back(monitor_.get());
    const LoopResult result =
        runLoop(world, logics, *run_.trace, control,
                LoopOptions{file.seed, run_.detail, file.until, !file.programs.empty() || storage_ != nullptr,
                            share_ ? &*share_ : nullptr, responses, readers, fleet_ != nullptr});
    run_.outcome = result.outcome;
    run_.failure = result.failure;
    const auto finished = [](const std::unique_ptr<Coordinator>& coordinator) { return coordinator->finished(); };
    if (result.outcome == Outcome::timeUp && (system_ ? system_->finished() : ranges::all_of(coordinators_, finished)))
        run_.failure = {};  // programs may well go on for ever
    run_.totals = result.totals;
    if (storage_) storage_->addReadsTo(run_.totals);
    if (system_) system_->waits().addFlowsTo(run_.totals);
    if (tallies) run_.systemFigures = system_->figures(control.wantedMetrics);
    if (programs_) run_.figures = programs_->figures(run_.trace->end());
}

}  // namespace loom
