#include "core/results/trace/metrics/core_time.h"

#include <algorithm>
#include <array>
#include <functional>
#include <vector>

#include "core/results/trace/metrics/metrics.h"
#include "core/results/trace/timeline.h"
#include "core/systems/system.h"

namespace loom {

namespace {

enum CoreUse : std::uint8_t { kByTask, kByProgram, kByHolder, kByOutage, kCoreUses };

// A change in the number of cores in one kind of use, going backwards in time.
struct CoreUseChange {
    double at = 0;
    double cores = 0;
    CoreUse use = kByTask;
};

CoreUse coreUseOf(const Bar& bar) {
    if (isOfAttempt(bar)) return kByTask;
    if (bar.kind == BarKind::work) return kByProgram;
    return bar.kind == BarKind::held ? kByHolder : kByOutage;
}

// Sweeps from the end of the run to its start, so that `needed` is the most cores the node uses at any later time.
void addNodeTime(CoreTime& total, std::vector<CoreUseChange>& changes, const NodeInfo& node) {
    const double cores = node.slotCount();
    changes.emplace_back();
    std::ranges::stable_sort(changes, std::greater(), &CoreUseChange::at);
    std::array<double, kCoreUses> used{};
    double now = total.makespan, needed = 0;
    for (const CoreUseChange& change : changes) {
        const double span = (now - change.at) / node.slotsPerCore;
        if (span > 0 && used[kByOutage] > 0) {
            total.down += span * cores;
        } else if (span > 0) {
            const double tasks = std::min(cores, used[kByTask]);
            const double programs = std::min(cores - tasks, used[kByProgram]);
            const double held = std::min(cores - tasks - programs, used[kByHolder]);
            needed = std::max(needed, tasks + programs + held);
            total.work += span * tasks;
            total.programs += span * programs;
            total.inputs += span * held;
            total.waiting += span * (needed - tasks - programs - held);
            total.finished += span * (cores - needed);
        }
        now = std::min(now, change.at);
        used[change.use] += change.cores;
    }
}

}  // namespace

CoreTime coreTimeOf(const Run& run) {
    const Platform& platform = *run.scenario->platform;
    const Metrics metrics = computeMetrics(run);
    CoreTime total{.makespan = metrics.makespan, .cores = platform.totalCores()};
    if (run.detail == RecordDetail::none) {
        total.work = metrics.busySeconds;
        total.waiting = total.cores * total.makespan - total.work;
        return total;
    }
    Timeline timeline(*run.scenario->graph, platform, *run.trace, TransferBars::no);
    timeline.update();
    std::vector<std::vector<CoreUseChange>> changes(platform.nodeCount());
    for (const Bar& bar : timeline.bars()) {
        const double lanes = bar.lanes;
        changes[bar.node.index()].push_back({bar.end.seconds(), lanes, coreUseOf(bar)});
        changes[bar.node.index()].push_back({bar.begin.seconds(), -lanes, coreUseOf(bar)});
    }
    for (std::size_t node = 0; node < changes.size(); ++node) addNodeTime(total, changes[node], platform.node(NodeId(node)));
    if (run.scenario->system != nullptr && run.scenario->system->holdsIdleCores) {
        const double held = std::max(0.0, total.work - metrics.busySeconds - metrics.wastedSeconds);
        total.inputs += held;
        total.work -= held;
    }
    total.lost = std::min(total.work, metrics.wastedSeconds);
    total.work -= total.lost;
    return total;
}

}  // namespace loom
