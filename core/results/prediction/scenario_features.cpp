#include "core/results/prediction/scenario_features.h"

#include <algorithm>
#include <cmath>

#include "core/base/units.h"
#include "core/results/trace/metrics/bounds.h"
#include "core/scenario/operations/billing_tariff.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/workload/shapes_in_use.h"
#include "core/schedule/families.h"

namespace loom {

namespace {

Message timeText(Time time) {
    return time.isNever() ? Message("beyond 292 years") : Message::verbatim(formatQuantity(time.seconds(), Dimension::time));
}

void describeTasks(const ScenarioFacts& f, Features& out) {
    if (f.dependencies) out.dependencies = Message("Tasks depend on each other: the critical path is %1.", {timeText(f.span)});
    if (f.slots > f.cores)
        out.waiting = Message("%1 tasks share %2 cores, so some wait.", {f.compute.size(), formatNumber(f.cores)});
    if (f.multicore) out.multicore = Message("Some tasks take several cores.");
    if (f.lastRelease > Time::zero())
        out.releases = Message("Tasks are released over time, the last at %1.", {timeText(f.lastRelease)});
    if (!f.alike || std::fmod(static_cast<double>(f.compute.size()), f.cores) != 0)
        out.uneven = Message("The tasks do not divide evenly over the cores.");
    if (!f.onlyItems) out.otherTasks = Message("Some tasks work on no items.");
}

// Whether so many tasks fit a node's cores that they need more memory than it has.
bool lacksMemory(const Scenario& scenario) {
    double most = 0;
    for (std::size_t t = 0; t < scenario.graph->taskCount(); ++t) most = std::max(most, scenario.graph->memory(TaskId(t)));
    for (std::size_t n = 0; n < scenario.platform->nodeCount(); ++n) {
        const double has = scenario.platform->node(NodeId(n)).memory;
        if (has > 0 && most * scenario.platform->lanes(NodeId(n)) > has) return true;
    }
    return false;
}

void describeNodes(const Scenario& scenario, const ScenarioFacts& f, Features& out) {
    const Platform& platform = *scenario.platform;
    if (f.cores > 1) out.oneWorker = Message("%1 cores work at the same time.", {formatNumber(f.cores)});
    if (f.heterogeneous) out.heterogeneous = Message("Nodes differ in speed; times are those of the fastest.");
    if (f.apart) out.apart = Message("Some nodes cannot send to others, so not every core can take every task.");
    if (lacksMemory(scenario)) out.memory = Message("Tasks may wait for memory.");
    for (std::size_t t = 0; t < scenario.graph->taskCount(); ++t) {
        if (scenario.graph->accelerator(TaskId(t)).empty() && scenario.graph->terms(TaskId(t)).kernel.devices.empty()) continue;
        out.accelerators = Message("Some tasks wait for an accelerator, not only for a core.");
        if (platform.sharesCores()) out.besideCores = Message("Tasks on accelerators run beside those on the cores.");
        break;
    }
    if (platform.sharesCores() && f.workers > 1)
        out.sharing = Message("Tasks share the cores of one node even while another idles.");
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) {
        const NodeInfo& node = platform.node(NodeId(n));
        if (node.cores == 0) continue;
        if (!node.speedProfile.empty() || !node.stateProfile.empty())
            out.speeds = Message("Nodes change their speed, or are off, at times.");
        if (highestFactor(node.speedProfile) > 1) out.faster = Message("Nodes run faster than their nominal speed at times.");
    }
    const FailurePlan& plan = scenario.file.failures;
    if (scenario.file.autoscaling.rule) out.speeds = Message("Nodes change their speed, or are off, at times.");
    if (!plan.crashes.empty() || !plan.random.empty() || !plan.spot.empty())
        out.failures = Message("Nodes fail and work is repeated.");
    if (!plan.slowdowns.empty()) out.stragglers = Message("Some nodes are slowed down for a while.");
}

// What makes transfers endless: the largest object that anybody reads, over the mean path.
Message longestMove(const TaskGraph& graph, const ScenarioFacts& f) {
    DataId largest = DataId::none();
    for (std::size_t d = 0; d < graph.dataCount(); ++d)
        if (!graph.consumers(DataId(d)).empty() && (!largest.valid() || graph.dataBytes(DataId(d)) > graph.dataBytes(largest)))
            largest = DataId(d);
    if (!largest.valid()) return {};
    const TaskId producer = graph.producer(largest);
    const std::string maker = producer.valid() ? std::string(graph.name(producer)) : std::string(graph.dataName(largest));
    return Message(", above all %1 of '%2' at %3", {formatQuantity(graph.dataBytes(largest), Dimension::bytes), maker,
                                                    formatQuantity(f.pathBandwidth, Dimension::bandwidth)});
}

void describeData(const Scenario& scenario, const ScenarioFacts& f, Features& out) {
    const std::string& network = scenario.file.network.name;
    const Time moved = f.transferTotal + f.staging;
    if (moved > Time::zero()) {
        out.transfers = Message("Data has to move: %1 in total%2.",
                                {timeText(moved), moved.isNever() ? longestMove(*scenario.graph, f) : Message()});
        out.overlap = Message("Transfers overlap computing.");
    }
    if (network != "unshared" && f.workers > 1) out.sharedNetwork = Message("Transfers share links (%1).", {network});
    if (f.transferTotal > Time::zero())
        out.gathering = Message("Not every result passes one link: what is used where it was made does not move.");
    if (scenario.file.disks.takePart() && scenario.graph->dataCount() > 0)
        out.disks = Message("Data is read from disks and written to them.");
}

void describeScheduler(const Scenario& scenario, const ScenarioFacts& f, Features& out) {
    const ScenarioFile& file = scenario.file;
    if (file.viewDelay > 0)
        out.lateView = Message("The scheduler learns of changes %1 late.", {formatQuantity(file.viewDelay, Dimension::time)});
    if (file.fetchAhead && f.cores > 1)
        out.queued = Message("Tasks are given to nodes ahead of time and may wait there while another core idles.");
    for (const Spec& scheduler : schedulersInUse(file))
        if (const Idling idling = idlingOf(scheduler);
            idling == Idling::always || (idling == Idling::amongSeveral && f.cores > 1))
            out.idling = Message("The scheduler '%1' may leave a core idle while a task is ready.", {scheduler.name});
}

void describeShapes(const ShapesInUse& has, Features& out) {
    if (has.wholeNodes + has.places + has.apart + has.together > 0)
        out.choosy = Message("Some tasks wait for certain nodes or for each other while cores idle.");
    if (has.saves > 0) out.saves = Message("Tasks pause to take checkpoints, at intervals of their own.");
    if (has.secondAttempts) out.secondAttempts = Message("Speculative attempts take cores, too.");
    if (has.copies || has.checksums) out.secondAttempts = Message("Replicas and checksums take cores, too.");
    if (has.limitedAttempts) out.secondAttempts = Message("Attempts may time out and tasks be dropped.");
    if (has.hostedScheduler) out.delays = Message("Decisions and messages of the scheduler take time.");
    if (has.workloads) out.workloads = Message("Workloads have schedulers and limits of their own.");
    if (has.additions) out.additions = Message("Some tasks are added while the run goes on.");
    if (has.programCores) out.processes = Message("Processes compete with tasks for cores.");
}

}  // namespace

Features describe(const Scenario& scenario, const ScenarioFacts& facts) {
    Features out;
    describeTasks(facts, out);
    if (scenario.platform->slotsPerCore() > 1) out.multicore = Message("Some tasks take a fraction of a core.");
    describeNodes(scenario, facts, out);
    describeData(scenario, facts, out);
    describeScheduler(scenario, facts, out);
    describeShapes(shapesInUse(scenario), out);
    if (scenario.tariff != nullptr && !scenario.tariff->startups.empty() && out.delays.empty())
        out.delays = Message("Rented nodes take time to start.");
    if (scenario.file.savePoints.save.isOn()) out.saves = Message("Tasks pause to take checkpoints.");
    return out;
}

}  // namespace loom
