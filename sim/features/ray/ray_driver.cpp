// The driver of the system `ray`.
#include <algorithm>
#include <utility>

#include "sim/features/ray/ray_driver.h"
#include "sim/features/ray/ray_executor.h"
#include "sim/features/ray/ray_groups.h"
#include "sim/features/ray/ray_raylets.h"
#include "sim/features/ray/ray_submitter.h"
#include "sim/features/ray/ray_workers.h"

namespace loom {

namespace {

// The job ends when the driver's script has, and every call that was submitted.
class RayDriver final : public SystemDriver {
public:
    explicit RayDriver(SystemRuntime& runtime) : ray_(runtime) {}

    void start() override {
        ray_.runtime.job(0, StageChange::submitted);
        for (const NodeId node : ray_.plan.workers) ray_.workers->prestart(node);
        ray_.executor->startDriver();
    }

    void schedule() override {
        SystemRuntime& runtime = ray_.runtime;
        if (runtime.nodes().isDown(ray_.plan.head)) return loseHead();
        for (bool busy = true; busy && !runtime.finished();) {
            busy = ray_.catchUp();
            for (const NodeId node : runtime.takeChangedNodes()) {
                ray_.executor->serve(node);
                if (runtime.nodes().changes() != nodeChanges_) ray_.raylets->stir(node);
                busy = true;
            }
            if (std::exchange(nodeChanges_, runtime.nodes().changes()) != runtime.nodes().changes()) nodesChanged();
            busy = ray_.raylets->dispatch() || busy;
        }
        if (runtime.finished()) return;
        const bool isOver = ray_.executor->isDriverDone() && ray_.calls->underWay() == 0;
        if (isOver) ray_.calls->dropRest();
        ray_.recordGauges();
        if (!isOver) return;
        runtime.job(0, StageChange::completed);
        runtime.finish();
    }

    void attemptFailed(AttemptId attempt, Reason reason) override { ray_.executor->attemptFailed(attempt, reason); }

    void nodeLost(NodeId node, Reason reason) override {
        if (node == ray_.plan.head) return loseHead();
        if (!works(node)) return;
        if (reason != Reason::scaledIn)
            ray_.because(RayRule::nodeDead, {}, node,
                         {static_cast<double>(ray_.workers->countOn(node)), ray_.store->bytesOn(node)});
        ray_.submitter->countNodes(-1);
        ray_.workers->nodeLost(node, reason);
        ray_.raylets->nodeLost(node);
        ray_.groups->nodeLost(node);
        ray_.store->nodeLost(node);
        ray_.pulls->nodeLost(node);
    }

    void nodeJoined(NodeId node) override {
        if (!works(node)) return;
        ray_.submitter->countNodes(1);
        ray_.workers->prestart(node);
        nodesChanged();
    }

    void diskLost(NodeId node) override { ray_.store->diskLost(node); }
    [[nodiscard]] Time expiry() const override { return ray_.settings.deadAfter; }
    [[nodiscard]] Time pauseExpiry() const override { return ray_.settings.hungAfter; }

    [[nodiscard]] Message waitsFor() const override {
        for (const Message& cause : {ray_.groups->waitsFor(), ray_.raylets->waitsFor(), ray_.executor->trouble()})
            if (!cause.empty()) return cause;
        return ray_.calls->waitsFor();
    }

private:
    [[nodiscard]] bool works(NodeId node) const { return std::ranges::binary_search(ray_.plan.workers, node); }
    void nodesChanged() {
        ray_.raylets->nodesChanged();
        ray_.groups->nodesChanged();
    }
    void loseHead() {
        ray_.runtime.job(0, StageChange::failed);
        ray_.runtime.fail(Message("the head %1 is gone, and with it the driver, which owns the job: keep failures off it",
                                  {ray_.runtime.platform().node(ray_.plan.head).name}));
    }

    RayCluster ray_;
    std::uint64_t nodeChanges_ = 0;
};

}  // namespace

std::unique_ptr<SystemDriver> makeRayDriver(SystemRuntime& runtime) { return std::make_unique<RayDriver>(runtime); }

}  // namespace loom
