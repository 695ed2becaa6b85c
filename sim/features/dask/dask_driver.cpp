// Joins the parts, and decides what becomes of tasks when they fail and when workers come and go: add_worker(), remove_worker()
// and stimulus_task_erred() of distributed/scheduler.py, and the nanny.

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/model/record/recovery_records.h"
#include "sim/features/dask/dask_balancer.h"
#include "sim/features/dask/dask_driver.h"
#include "sim/features/dask/dask_replicas.h"

namespace loom {

namespace {

class DaskDriver final : public SystemDriver {
public:
    explicit DaskDriver(SystemRuntime& runtime)
        : runtime_(runtime),
          cluster_(runtime),
          heartbeats_(cluster_),
          memory_(cluster_, [this](NodeId node) { restart(node); }),
          lineage_(cluster_, memory_,
                   {[this](TaskId task) { dispatch_.offer(task); }, [this](TaskId task, DataId data) { starved(task, data); }}),
          fetcher_(cluster_, memory_, heartbeats_,
                   {[this](DataId data, NodeId node) { arrived(data, node); }, [this](TaskId task) { threads_.supplied(task); }}),
          threads_(cluster_, memory_, fetcher_, heartbeats_,
                   {[this](TaskId task, NodeId node, double seconds) { finished(task, node, seconds); },
                    [this](TaskId task, NodeId node, Reason reason) { erred(task, node, reason); }}),
          dispatch_(cluster_, threads_),
          balancer_(cluster_, dispatch_, threads_, heartbeats_),
          replicas_(cluster_, memory_, fetcher_, lineage_, dispatch_),
          troubles_(runtime.graph().taskCount()) {}

    // The start waits until it is known which nodes are there at time 0.
    void start() override {
        runtime_.after(Time::zero(), [this] {
            for (std::size_t n = 0; n < runtime_.platform().nodeCount(); ++n) nodeJoined(NodeId(n));
            cluster_.show(DaskGauge::bandwidth, cluster_.settings.bandwidth);
            lineage_.start();
        });
    }

    void schedule() override {
        for (const NodeId node : runtime_.takeChangedNodes()) reviewNode(node);
        if (runtime_.finished()) return;
        heartbeats_.catchUp();
        dispatch_.place();
        for (NodeId node = cluster_.nextStirred(); node.valid(); node = cluster_.nextStirred()) {
            if (cluster_.lives(node)) {
                memory_.keepTarget(node);
                fetcher_.pump(node);
                threads_.fill(node);
            }
            memory_.watch(node);
        }
        memory_.showTotal();
        dispatch_.show();
        if (lineage_.openTasks() == 0) return finish();
        balancer_.review();
        replicas_.review();
    }

    void attemptFailed(AttemptId attempt, Reason reason) override {
        if (!runtime_.nodes().isLost(runtime_.facts(attempt).node)) threads_.failed(attempt, reason);
    }

    void nodeLost(NodeId node, Reason reason) override { remove(node, reason); }

    void nodeJoined(NodeId node) override {
        if (!runtime_.platform().computes(node) || cluster_.status(node) != DaskStatus::absent) return;
        if (runtime_.nodes().hasCrashed(node) || runtime_.nodes().isLost(node)) return;
        runtime_.because(DaskRule::joined, {}, node, {static_cast<double>(runtime_.platform().lanes(node))});
        heartbeats_.joined(node);
        cluster_.setStatus(node, DaskStatus::running);
        reviewNode(node);
    }

    void diskLost(NodeId node) override {
        const std::vector<DataId> lost = memory_.loseDisk(node);
        if (lost.empty()) return;
        const std::vector<TaskId> tasks = takeUnbegun(node);
        lineage_.lost(lost);
        offerAgain(tasks);
    }

    [[nodiscard]] Time expiry() const override { return cluster_.settings.workerTtl; }

    [[nodiscard]] Message waitsFor() const override {
        std::size_t running = 0, paused = 0;
        NodeId first;
        for (std::size_t n = runtime_.platform().nodeCount(); n-- > 0;) {
            running += cluster_.status(NodeId(n)) == DaskStatus::running ? 1U : 0U;
            if (!memory_.isPaused(NodeId(n))) continue;
            ++paused;
            first = NodeId(n);
        }
        Message text = Message("%1 tasks are not done, of which %2 are queued; %3 workers run",
                               {lineage_.openTasks(), dispatch_.queued(), running});
        if (paused > 0)
            text += Message(" and %1 are paused for lack of memory, such as %2 with %3 that it cannot spill",
                            {paused, name(first), formatQuantity(memory_.process(first), Dimension::bytes)});
        if (const TaskId task = dispatch_.homeless(); task.valid())
            text += Message("; no running worker can take %1", {name(task)});
        const Message files = threads_.trouble();
        return files.empty() ? text : Message("%1; %2", {text, files});
    }

private:
    struct Trouble {
        std::uint16_t errors = 0, deaths = 0;
    };

    [[nodiscard]] std::string name(NodeId node) const { return runtime_.platform().node(node).name; }
    [[nodiscard]] Message name(TaskId task) const { return Message("task %1", {cluster_.graph.name(task)}); }

    void finish() {
        memory_.countPauses();
        runtime_.finish();
    }

    void finished(TaskId task, NodeId node, double seconds) {
        heartbeats_.catchUp();
        cluster_.ledger().observe(cluster_.graph.kind(task), seconds);
        dispatch_.withdraw(task);
        lineage_.finished(task, node);
        for (const DataId data : cluster_.graph.outputs(task)) {
            replicas_.copied(data);
            if (cluster_.status(node) == DaskStatus::retiring) replicas_.rescue(data);
        }
    }

    void erred(TaskId task, NodeId node, Reason reason) {
        const std::uint16_t errors = ++troubles_[task.index()].errors;
        const auto retries = static_cast<double>(cluster_.settings.retries);
        dispatch_.withdraw(task);
        if (errors > cluster_.settings.retries) {
            runtime_.because(DaskRule::erred, task, node, {retries});
            return runtime_.fail(
                Message("%1 raised an error on %2, and retries is %3", {name(task), name(node), cluster_.settings.retries}));
        }
        runtime_.because(DaskRule::retried, task, node, {static_cast<double>(errors), retries});
        runtime_.again(task, reason, errors);
        offerAgain({task});
    }

    // What was released or lost while it was on its way is not kept.
    void arrived(DataId data, NodeId node) {
        const bool isNew = memory_.keep(data, node);
        if (isNew && !lineage_.isInMemory(data)) memory_.release(data, node);
        fetcher_.landed(data, node);
        replicas_.copied(data);
    }

    // A task that has begun has its inputs.
    void starved(TaskId task, DataId data) {
        if (threads_.hasBegun(task)) return;
        runtime_.because(DaskRule::inputLost, task, dispatch_.workerOf(task), {}, data.value);
        dispatch_.withdraw(task);
        runtime_.again(task, Reason::outputLost, troubles_[task.index()].errors);
    }

    void offerAgain(const std::vector<TaskId>& tasks) {
        for (const TaskId task : tasks)
            if (lineage_.isFed(task)) dispatch_.offer(task);
    }

    std::vector<TaskId> takeUnbegun(NodeId node) {
        balancer_.forget(node);
        std::vector<TaskId> tasks = cluster_.workers().tasksOf(node);
        ranges::erase_if(tasks, [&](TaskId task) { return threads_.hasBegun(task); });
        for (const TaskId task : tasks) {
            runtime_.because(DaskRule::takenBack, task, node);
            dispatch_.withdraw(task);
        }
        return tasks;
    }

    void reviewNode(NodeId node) {
        const DaskStatus status = cluster_.status(node);
        if (status == DaskStatus::absent) return;
        cluster_.stir(node);
        if (runtime_.nodes().hasCrashed(node)) {
            cluster_.whileAlive(node, cluster_.settings.crashNotice, [this, node] { remove(node, Reason::nodeCrashed); });
        } else if (runtime_.nodes().isCordoned(node) && status != DaskStatus::retiring) {
            retire(node);
        } else if (!runtime_.nodes().isCordoned(node) && status == DaskStatus::retiring) {
            runtime_.because(DaskRule::stays, {}, node);
            cluster_.setStatus(node, memory_.isPaused(node) ? DaskStatus::paused : DaskStatus::running);
        }
    }

    void retire(NodeId node) {
        runtime_.because(DaskRule::retiring, {}, node);
        cluster_.setStatus(node, DaskStatus::retiring);
        offerAgain(takeUnbegun(node));
        for (const DataId data : cluster_.objects.on(node)) replicas_.rescue(data);
    }

    void restart(NodeId node) {
        remove(node, Reason::outOfMemory);
        cluster_.whileAlive(node, cluster_.settings.restartTime, [this, node] { nodeJoined(node); });
    }

    void remove(NodeId node, Reason reason) {
        const bool wasMember = cluster_.status(node) != DaskStatus::absent;
        cluster_.setStatus(node, DaskStatus::absent);
        if (!wasMember) return;
        balancer_.forget(node);
        const std::vector<TaskId> tasks = cluster_.workers().tasksOf(node);
        threads_.wipe(node, reason);
        const std::vector<DataId> lost = memory_.wipe(node);
        fetcher_.wipe(node);
        // An adaptive cluster saves final results before it closes a worker.
        if (reason == Reason::scaledIn) std::ranges::for_each(lost, [&](DataId data) { lineage_.gathered(data); });
        const auto gone =
            ranges::count_if(lost, [&](DataId data) { return !cluster_.objects.exists(data) && lineage_.isNeeded(data); });
        runtime_.because(isAnnounced(reason) ? DaskRule::workerLeft : DaskRule::workerLost, {}, node,
                         {static_cast<double>(tasks.size()), static_cast<double>(gone)});
        for (const TaskId task : tasks) orphan(task, node, reason);
        if (runtime_.finished()) return;
        lineage_.lost(lost);
        offerAgain(tasks);
    }

    // Dask cannot tell which task has killed a worker: it suspects all that were assigned to it.
    void orphan(TaskId task, NodeId node, Reason reason) {
        Trouble& trouble = troubles_[task.index()];
        if (threads_.hasBegun(task)) runtime_.again(task, reason, trouble.errors);
        dispatch_.withdraw(task);
        if (isAnnounced(reason)) return runtime_.because(DaskRule::takenBack, task, node);
        const std::uint32_t allowed = cluster_.settings.allowedFailures;
        const bool killed = ++trouble.deaths > allowed;
        runtime_.because(killed ? DaskRule::killedWorker : DaskRule::suspect, task, node,
                         {static_cast<double>(trouble.deaths), static_cast<double>(allowed)});
        if (killed)
            runtime_.fail(
                Message("KilledWorker: %1 workers died while %2 was assigned to them, the last of them %3%select{| for lack of "
                        "memory}4; allowedFailures is %5",
                        {trouble.deaths, name(task), name(node), reason == Reason::outOfMemory, allowed}));
    }

    SystemRuntime& runtime_;
    DaskCluster cluster_;
    DaskHeartbeats heartbeats_;
    DaskMemory memory_;
    DaskLineage lineage_;
    DaskFetcher fetcher_;
    DaskThreads threads_;
    DaskDispatch dispatch_;
    DaskBalancer balancer_;
    DaskReplicas replicas_;
    std::vector<Trouble> troubles_;  // by task
};

}  // namespace

std::unique_ptr<SystemDriver> makeDaskDriver(SystemRuntime& runtime) { return std::make_unique<DaskDriver>(runtime); }

}  // namespace loom
