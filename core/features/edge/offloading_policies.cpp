// The offloading policies that decide task by task, and the rows of all offloading policies.
#include <cmath>

#include "core/features/edge/offloading_scheduler.h"
#include "core/io/archive/run_schema.h"
#include "core/schedule/registry_row.h"

namespace loom {

namespace {

class LocalOffloading final : public OffloadingScheduler {
    bool offload(TaskId task) override {
        return assignAmong(task, {}, Text("the task stays on the device from which it originates"), costName(),
                           [&](NodeId node) { return node == originOf(task) ? totalCost(task, node) : HUGE_VAL; });
    }
};

class CloudOffloading final : public OffloadingScheduler {
    [[nodiscard]] bool wantsConnections() const override { return false; }  // its tasks wait for the repair
    bool offload(TaskId task) override {
        return assignToBest(
            task, Text("the task goes to the cloud node with the least estimated time"), costName(),
            [&](NodeId node) { return origins().tier(node) == NodeTier::cloud ? totalCost(task, node) : HUGE_VAL; },
            [&](NodeId node) { return origins().tier(node) == NodeTier::cloud ? leastTotalCost(task, node) : HUGE_VAL; });
    }
};

class FastestOffloading final : public OffloadingScheduler {
public:
    using OffloadingScheduler::OffloadingScheduler;

private:
    bool offload(TaskId task) override {
        return assignToCheapest(task, Text("the task goes where upload, queue, computing and download cost least"));
    }
};

class NearestOffloading final : public OffloadingScheduler {
    bool offload(TaskId task) override {
        const Text rule("the task goes to the nearest server that meets its deadline or, without one, has a free core");
        const auto roundTrip = [&](NodeId node) {
            return transferSeconds(0, originOf(task), node) + transferSeconds(0, node, originOf(task));
        };
        const auto score = [&](NodeId node) {
            if (origins().isDevice(node) || !isFeasible(task, node)) return HUGE_VAL;
            const double tieBreak = 1e-12 * queueSeconds(task, node);  // of equally near servers, the least busy one wins
            return roundTrip(node) + tieBreak;
        };
        return assignToBest(task, rule, Text("round-trip time (s)"), score, roundTrip);
    }

    // Follows the chain of first successors to a deadline, as if the tasks on the way that are not pinned ran on the node too.
    [[nodiscard]] bool isFeasible(TaskId task, NodeId node) const {
        constexpr int kMaxChain = 64;
        double seconds = finishSeconds(task, node);
        TaskId last = task;
        NodeId place = node;
        for (int step = 0; step < kMaxChain && graph().deadline(last) == 0 && !graph().outEdges(last).empty(); ++step) {
            const EdgeId edge = graph().outEdges(last)[0];
            if (!isKnown(graph().target(edge))) break;
            last = graph().target(edge);
            const NodeId next = origins().pin(last).valid() ? origins().pin(last) : node;
            seconds += edgeSeconds(edge, place, next) + computeSeconds(last, next);
            place = next;
        }
        if (graph().deadline(last) > 0)
            return current().now.seconds() + seconds <= graph().release(last) + graph().deadline(last);
        return book().cores(node) + book().coresOf(task, node) <= current().estimate.platform().lanes(node);
    }
};

}  // namespace

void addOffloadingRows(std::vector<SchedulerRow>& rows) {
    const ParamDef energy = numberParam("energy", "0", 0, 1e4, "seconds that one joule of a device is worth");
    rows.push_back({{"offload-local", "online: every task stays on the device from which it originates", "", {}, kWithSites},
                    [](const Params&) -> SchedulerPtr { return std::make_unique<LocalOffloading>(); }});
    rows.push_back({{"offload-cloud", "online: every task that may leave its device goes to the cloud", "", {}, kWithSites},
                    [](const Params&) -> SchedulerPtr { return std::make_unique<CloudOffloading>(); }});
    rows.push_back({{"offload-nearest", "online: the nearest server that meets the task's deadline", "", {}, kWithSites},
                    [](const Params&) -> SchedulerPtr { return std::make_unique<NearestOffloading>(); }});
    rows.push_back({{"offload-fastest", "online: the device or server with the least estimated time", "", {energy}, kWithSites},
                    [](const Params& p) -> SchedulerPtr { return std::make_unique<FastestOffloading>(p.number("energy")); }});
    rows.push_back({{"offload-cut",
                     "online: a minimum cut divides the task graph between its device and a server",
                     "Stone, IEEE TSE 3(1), 1977",
                     {energy},
                     kWithSites},
                    [](const Params& p) { return makeCutOffloading(p.number("energy")); }});
}

}  // namespace loom
