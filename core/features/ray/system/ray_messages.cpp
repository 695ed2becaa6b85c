#include "core/features/ray/system/ray_messages.h"

namespace loom {

namespace {

constexpr MeasureDef kRaySpillBacks{"spillBacks", Text("spill-backs"), MeasureUnit::number, Better::less};
constexpr MeasureDef kRayRejections{"rejections", Text("rejected lease requests"), MeasureUnit::number, Better::less};
constexpr MeasureDef kRayLeases{"leases", Text("leases"), MeasureUnit::number, Better::neither};
constexpr MeasureDef kRayLeaseReuses{"leaseReuses", Text("tasks on a reused lease"), MeasureUnit::number, Better::more};
constexpr MeasureDef kRayWorkerStarts{"workerStarts", Text("worker processes started"), MeasureUnit::number, Better::less};
constexpr MeasureDef kRayBlockedGets{"blockedGets", Text("waits that gave CPUs back"), MeasureUnit::number, Better::neither};
constexpr MeasureDef kRayActorsStarted{"actorsStarted", Text("actors started"), MeasureUnit::number, Better::neither};
constexpr MeasureDef kRayActorRestarts{"actorRestarts", Text("actor restarts"), MeasureUnit::number, Better::less};
constexpr MeasureDef kRayActorsDied{"actorsDied", Text("actors that died"), MeasureUnit::number, Better::less};
constexpr MeasureDef kRayRetries{"retries", Text("retries"), MeasureUnit::number, Better::less};
constexpr MeasureDef kRayFailedCalls{"failedCalls", Text("calls that failed permanently"), MeasureUnit::number, Better::less};
constexpr MeasureDef kRayDiedWithOwner{"diedWithOwner", Text("tasks that died with their owner"), MeasureUnit::number,
                                       Better::less};
constexpr MeasureDef kRayObjectsLostWithOwner{"objectsLostWithOwner", Text("objects lost with their owner"), MeasureUnit::number,
                                              Better::less};
constexpr MeasureDef kRayReconstructions{"reconstructions", Text("reconstructions"), MeasureUnit::number, Better::less};
constexpr MeasureDef kRayObjectsLost{"objectsLost", Text("objects permanently lost"), MeasureUnit::number, Better::less};
constexpr MeasureDef kRayEvictions{"evictions", Text("evicted copies"), MeasureUnit::number, Better::less};
constexpr MeasureDef kRayFallbacks{"fallbacks", Text("fallback allocations"), MeasureUnit::number, Better::less};
constexpr MeasureDef kRayPulls{"pulls", Text("pulled objects"), MeasureUnit::number, Better::less};
constexpr MeasureDef kRayRestores{"restores", Text("restored objects"), MeasureUnit::number, Better::neither};
constexpr MeasureDef kRayPuts{"puts", Text("objects put"), MeasureUnit::number, Better::neither};
constexpr MeasureDef kRayMemoryKills{"memoryKills", Text("workers killed for memory"), MeasureUnit::number, Better::less};
constexpr MeasureDef kRayGroupsPlaced{"groupsPlaced", Text("placement groups placed"), MeasureUnit::number, Better::neither};
constexpr MeasureDef kRayDeadNodes{"deadNodes", Text("nodes marked dead"), MeasureUnit::number, Better::less};

// In the order of RayRule.
// clang-format off
constexpr RuleText kRayRuleTexts[] = {
    {Text("%task waits at its owner for its argument %other."), {}, Noun::data},
    {Text("%task waits at its owner until %other has ended."), {}, Noun::task},
    {Text("%task waits in its owner's queue behind %1 tasks of its shape: %2 lease requests are open, and no more may be."), {kAsNumber, kAsNumber}},
    {Text("%task is the first in its owner's queue, and takes the worker just leased on %node."), {}, Noun::number, kRayLeases},
    {Text("%task takes the worker on %node that a task of its shape has just left: no raylet is asked."), {}, Noun::number, kRayLeaseReuses},
    {Text("The owner gives a worker on %node back though tasks wait: its lease is %1 old, and lasts %2."), {kAsTime, kAsTime}},
    {Text("The owner gives a worker on %node back though tasks wait: the node is being drained, or their arguments are no longer pinned there.")},
    {Text("The owner gives a worker on %node back: no task of its shape waits.")},
    {Text("The owner cancels its open lease requests: %task was the last of their shape.")},
    {Text("The raylet of %node keeps the request for %task: its utilisation of %1 is below the threshold."), {kAsNumber}},
    {Text("The raylet of %node keeps the request for %task: at a utilisation of %1 it is among the best nodes with enough free resources that it knows of."), {kAsNumber}},
    {Text("The raylet of %node keeps the request for %task: it has enough free resources, and held most of the arguments, %1."), {kAsBytes}},
    {Text("The raylet of %node keeps the request for %task, which was sent to it: it has enough free resources.")},
    {Text("The raylet of %node keeps the request for %task: its scheduling strategy names this node.")},
    {Text("The raylet of %node, at a utilisation of %1, sends the request for %task to %other, which it knows at %2 and with enough free resources."), {kAsNumber, kAsNumber}, Noun::node, kRaySpillBacks},
    {Text("The raylet of %node cannot grant the request for %task, and sends it to %other, which it knows at a utilisation of %1 and with enough free resources."), {kAsNumber}, Noun::node, kRaySpillBacks},
    {Text("The raylet of %node knows of no node with enough free resources for %task, and sends the request to wait at %other."), {}, Noun::node, kRaySpillBacks},
    {Text("The raylet of %node sends the request for %task to %other, the next in turn (SPREAD)."), {}, Noun::node, kRaySpillBacks},
    {Text("The raylet of %node sends the request for %task to %other, for which it asks."), {}, Noun::node, kRaySpillBacks},
    {Text("The raylet of %node sends the request for %task to %other: an actor without resources goes to a random node."), {}, Noun::node, kRaySpillBacks},
    {Text("The raylet of %node rejects the request for %task, which was sent to it: it cannot grant it, and would name %other. The owner begins again."), {}, Noun::node, kRayRejections},
    {Text("The request for %task waits at %node: it asks for %1 CPUs, %2 GPUs and %3; free are %4, %5 and %6."), {kAsNumber, kAsNumber, kAsBytes, kAsNumber, kAsNumber, kAsBytes}},
    {Text("The request for %task waits at %node for up to %1: %2 workers there hold leases of its function and depth, and the CPUs are for %3."), {kAsTime, kAsNumber, kAsNumber}},
    {Text("The request for %task waits: %node does not answer, and is not yet declared dead.")},
    {Text("The request for %task waits: no living node could ever run it.")},
    {Text("The request for %task waits on %node for a worker process: none is idle, and a new one takes %1."), {kAsTime}},
    {Text("A new worker process is ready on %node, which now has %1."), {kAsNumber}, Noun::number, kRayWorkerStarts},
    {Text("%task has its worker, but waits for a core of %node: other calls take what it needs.")},
    {Text("%task waits for %1 results, and gives its CPUs back to %node meanwhile. Its worker process stays."), {kAsNumber}, Noun::number, kRayBlockedGets},
    {Text("%task waits for %1 results. Its actor keeps its resources on %node."), {kAsNumber}},
    {Text("ray.get of %other raises an error on %node, which ends the caller."), {}, Noun::data},
    {Text("ray.get of %other raises an error, which the caller on %node catches."), {}, Noun::data},
    {Text("%task gets a worker process of its own on %node, and holds %1 CPUs while it lives."), {kAsNumber}, Noun::number, kRayActorsStarted},
    {Text("%task goes straight to its actor on %node, without a lease.")},
    {Text("%task waits for the argument of %other: the calls of one caller reach an actor in order."), {}, Noun::task},
    {Text("%task waits until its actor %other has started."), {}, Noun::task},
    {Text("%task waits behind %1 calls of its actor, which runs %2 at a time."), {kAsNumber, kAsNumber}},
    {Text("%task has lost its process on %node, and is constructed anew: restart %1 of %2."), {kAsNumber, kAsNumber}, Noun::number, kRayActorRestarts},
    {Text("%task has lost its process on %node, and is dead: its %1 restarts are used up."), {kAsNumber}, Noun::number, kRayActorsDied},
    {Text("The actor %task dies with its owner."), {}, Noun::number, kRayActorsDied},
    {Text("The actor %task is ended by ray.kill."), {}, Noun::number, kRayActorsDied},
    {Text("The actor %task dies: its placement group was removed.")},
    {Text("The actor %task ends: nobody holds its handle, and no call is left.")},
    {Text("%other is put into the store of %node: %1. The caller becomes its owner."), {kAsBytes}, Noun::data, kRayPuts},
    {Text("%other is freed everywhere: no reference to it is left."), {}, Noun::data},
    {Text("%task waits before its arguments come to %node: they take %1, and other calls have pinned %2 of the %3 that arguments may take."), {kAsBytes, kAsBytes, kAsBytes}},
    {Text("%node pulls %1 from %other, drawn among %2 holders."), {kAsBytes, kAsNumber}, Noun::node, kRayPulls},
    {Text("The pull of %node waits: %other has %1 under way, and sends at most %2 at a time."), {kAsBytes, kAsBytes}, Noun::node},
    {Text("%node draws another holder of %other: nothing has come for %1."), {kAsTime}, Noun::data},
    {Text("%node reads %other back from its disk: %1."), {kAsBytes}, Noun::data, kRayRestores},
    {Text("%node evicts %other, which is not in use and is kept elsewhere or on its disk, to free space for %1."), {kAsBytes}, Noun::data, kRayEvictions},
    {Text("%node spills %1 objects of %2 to its disk: primary copies took %3, and spilling begins at %4."), {kAsNumber, kAsBytes, kAsBytes, kAsBytes}},
    {Text("%node spills %1 objects of %2 to its disk: a new object does not fit."), {kAsNumber, kAsBytes}},
    {Text("%1 wait for space in the store of %node, of whose %2 there are %3 taken."), {kAsBytes, kAsBytes, kAsBytes}},
    {Text("%node keeps %1 in a file beside its store: nothing could be evicted or spilled for %2."), {kAsBytes, kAsTime}, Noun::number, kRayFallbacks},
    {Text("Placement group %other is pending: its %1 open bundles do not all fit now, so none is reserved."), {kAsNumber}, Noun::number},
    {Text("Bundle %1 of placement group %other is reserved on %node, by the group's strategy and the most free resources."), {kAsNumber}, Noun::number},
    {Text("Placement group %other is ready: all its %1 bundles are committed."), {kAsNumber}, Noun::number, kRayGroupsPlaced},
    {Text("Bundle %1 of placement group %other is lost with %node, and is placed again."), {kAsNumber}, Noun::number},
    {Text("Placement group %other is removed, and with it all that runs in it."), {}, Noun::number},
    {Text("The request for %task waits: placement group %other has no reserved bundle with enough free resources for it."), {}, Noun::number},
    {Text("The request for %task goes to %node, where bundle %1 of placement group %other has enough free resources."), {kAsNumber}, Noun::number},
    {Text("The GCS declares %node dead: its %1 worker processes and %2 in its store are gone."), {kAsNumber, kAsBytes}, Noun::number, kRayDeadNodes},
    {Text("%task cannot go on: %node is being drained, and ends its worker.")},
    {Text("The memory monitor of %node kills the worker of %task: %1 are in use, above %2. It is the newest of the largest group of one owner, %3 workers; those that can be retried go first."), {kAsBytes, kAsBytes, kAsNumber}, Noun::number, kRayMemoryKills},
    {Text("The owner submits %task again after it has failed: retry %1 of %2."), {kAsNumber, kAsNumber}, Noun::number, kRayRetries},
    {Text("The owner submits %task again in %1: a kill for memory does not count against max_retries."), {kAsTime}, Noun::number, kRayRetries},
    {Text("The owner submits %task again: a node that is drained does not count against max_retries."), {}, Noun::number, kRayRetries},
    {Text("%task fails permanently: its %1 retries are used up."), {kAsNumber}, Noun::number, kRayFailedCalls},
    {Text("%task fails permanently: it was the last of its owner on the node, so a retry would run out of memory too."), {}, Noun::number, kRayFailedCalls},
    {Text("%task fails with an exception, which is not retried."), {}, Noun::number, kRayFailedCalls},
    {Text("%task fails: its argument %other is an error."), {}, Noun::data, kRayFailedCalls},
    {Text("%task fails: its actor is dead."), {}, Noun::number, kRayFailedCalls},
    {Text("%task fails: its placement group was removed."), {}, Noun::number, kRayFailedCalls},
    {Text("%task dies with its owner, a worker on %node."), {}, Noun::number, kRayDiedWithOwner},
    {Text("%other is lost with its owner, a worker on %node, wherever copies of it are."), {}, Noun::data, kRayObjectsLostWithOwner},
    {Text("The primary copy of %other is lost; the copy on %node takes its place."), {}, Noun::data},
    {Text("The owner submits %task again: %other is needed and has no copy. That is retry %1 of %2."), {kAsNumber, kAsNumber}, Noun::data, kRayReconstructions},
    {Text("An owner on %node evicts half of its lineage: it has %1, above %2."), {kAsBytes, kAsBytes}},
    {Text("%other is permanently lost: an object from ray.put has no task that could reconstruct it."), {}, Noun::data, kRayObjectsLost},
    {Text("%other is permanently lost: %task has failed, or its %1 retries are used up."), {kAsNumber}, Noun::data, kRayObjectsLost},
    {Text("%other is permanently lost: the lineage of %task was evicted."), {}, Noun::data, kRayObjectsLost},
};
// clang-format on

}  // namespace

SystemTexts rayTexts() {
    return {Text("function or actor"),
            {std::begin(kRayRuleTexts), std::end(kRayRuleTexts)},
            {{{"pendingTasks", Text("pending tasks")},
              kAsNumber,
              false,
              {"peakPendingTasks", Text("most pending tasks"), MeasureUnit::number, Better::less}},
             {{"finishedCalls", Text("finished calls")},
              kAsNumber,
              false,
              {"calls", Text("finished calls"), MeasureUnit::number, Better::neither}},
             {{"meanRoundTrip", Text("mean round trip so far")}, kAsTime},
             {{"cpus", Text("CPUs in use")}, kAsNumber, true},
             {{"workers", Text("worker processes")},
              kAsNumber,
              true,
              {"peakWorkers", Text("most worker processes on a node"), MeasureUnit::number, Better::less}},
             {{"objectStore", Text("object store in use")},
              kAsBytes,
              true,
              {"peakObjectStore", Text("fullest object store"), MeasureUnit::bytes, Better::less}},
             {{"spilledObjects", Text("objects only on disk")}, kAsBytes, true},
             {{"memory", Text("memory in use")},
              kAsBytes,
              true,
              {"peakMemory", Text("most memory in use on a node"), MeasureUnit::bytes, Better::less}},
             {.words = {"held", Text("leases, bundles and primary copies")}, .byNode = true, .keepsNode = true}},
            {{"driverTime", Text("time of the driver"), MeasureUnit::seconds, Better::less},
             {"tasksPerSecond", Text("calls per second"), MeasureUnit::perSecond, Better::more},
             {"timePerTask", Text("time for each call"), MeasureUnit::seconds, Better::less},
             {"roundTrip", Text("round trip of a call"), MeasureUnit::seconds, Better::less},
             {"hopsPerLease", Text("raylets asked for each lease"), MeasureUnit::number, Better::less},
             {"actorsPerSecond", Text("actors started per second"), MeasureUnit::perSecond, Better::more},
             {"groupsPerSecond", Text("placement groups per second"), MeasureUnit::perSecond, Better::more},
             {"putsPerSecond", Text("puts per second"), MeasureUnit::perSecond, Better::more},
             {.name = "putBytesPerSecond", .title = Text("bytes put per second"), .better = Better::more, .ownUnit = "B/s"},
             {"getsPerSecond", Text("gets per second"), MeasureUnit::perSecond, Better::more},
             {"chainTime", Text("the shared object along a perfect chain"), MeasureUnit::seconds, Better::less},
             {"oneSenderTime", Text("the shared object from one sender"), MeasureUnit::seconds, Better::less}}};
}

}  // namespace loom
