// Runs the scripts of the driver and of calls on their workers (core_worker.cc).
#pragma once

#include <cstdint>
#include <list>
#include <map>
#include <set>
#include <vector>

#include "sim/features/dataflow/graph_files.h"
#include "sim/features/ray/ray_calls.h"
#include "sim/features/ray/ray_pulls.h"

namespace loom {

// A part holds a core; between two parts the call holds none. Ray's CPUs are only booked: an actor without one, or a task that
// goes on after a wait, still needs a core, and waits for it where the operating system would share it.
class RayExecutor {
public:
    explicit RayExecutor(RayCluster& ray)
        : ray_(ray), files_(ray.runtime, ray.plan.files), queues_(ray.nodes), announced_(ray.graph.taskCount()) {}

    void startDriver();
    // The call has reached its worker, and its arguments are there.
    void start(CallId call, RayWorkerId worker);
    // These end calls without a reply. The call need not be running.
    void abort(CallId call, Reason reason);
    void abortOn(RayWorkerId worker, Reason reason);
    void attemptFailed(AttemptId attempt, Reason reason);
    // Cores have come free there, or the node has changed.
    void serve(NodeId node);

    // Records that the part is ready, unless that is recorded already.
    void announce(TaskId part);
    // Undoes announce(). Returns whether the part had been announced.
    bool takeBack(TaskId part);
    [[nodiscard]] bool isDriverDone() const { return driverDone_; }
    [[nodiscard]] Message trouble() const { return files_.trouble(); }

private:
    struct Run {
        RayAttempt of;
        RayWorkerId worker;
        NodeId node;
        std::uint32_t next = 0, end = 0;  // steps of the job's script
        std::uint32_t part = 0;
        AttemptId attempt = {};
        RayAllocationId room = {};
        std::map<DataId, RayFetchId> fetches = {};
        std::size_t missing = 0;  // objects that it still waits for
        bool readsStore = false;  // some awaited object is in a store
    };
    using Step = void (RayExecutor::*)(Run&);

    [[nodiscard]] Run* find(RayAttempt of);
    // A continuation that does nothing if the run is over by then.
    template <Step Next>
    [[nodiscard]] RayCluster::Then then(const Run& run);
    // The same after files have been read or written; one that could not be is an error of the task.
    template <Step Next>
    [[nodiscard]] SystemRuntime::FlowThen unlessBroken(const Run& run);
    template <Step Next>
    void spend(Run& run, Time time);
    [[nodiscard]] const RemoteOp& opOf(const Run& run) const { return ray_.job.script[run.next]; }
    [[nodiscard]] TaskId partOf(const Run& run) const { return ray_.job.call(run.of.call).part(run.part); }

    void claimCore(Run& run);
    void beginPart(Run& run);
    void readFiles(Run& run);
    void compute(Run& run);
    void proceed(Run& run);
    bool perform(Run& run);
    void act(Run& run);
    void advance(Run& run);
    void copyObject(Run& run);
    void awaitList(Run& run);
    void awaitObject(Run& run, DataId data);
    void arrive(Run& run);
    void storeResults(Run& run);
    void copyResults(Run& run);
    void writeFiles(Run& run);
    void commit(Run& run);
    void reply(Run& run, const RayFault& fault);
    [[nodiscard]] Time copyTime(DataId data) const;
    // The extra time to copy `bytes` into the node's reserved room, where that memory is touched for the first time.
    Time pageFaultTime(NodeId node, double bytes);

    RayCluster& ray_;
    GraphFiles files_;
    std::map<CallId, Run> runs_;
    std::set<std::pair<RayWorkerId, CallId>> byWorker_;
    std::vector<std::list<RayAttempt>> queues_;  // by node: who waits for a core
    std::vector<bool> announced_;                // by task
    bool driverDone_ = false;
};

}  // namespace loom
