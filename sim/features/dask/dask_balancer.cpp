#include "sim/features/dask/dask_balancer.h"

#include <string>
#include <utility>

#include "core/base/ranges.h"
#include "core/schedule/online/online_scheduler.h"

namespace loom {

DaskBalancer::DaskBalancer(DaskCluster& cluster, DaskDispatch& dispatch, DaskThreads& threads, DaskHeartbeats& heartbeats)
    : cluster_(cluster), dispatch_(dispatch), threads_(threads), heartbeats_(heartbeats), asked_(cluster.graph.taskCount()) {
    RandomStream draws = cluster.runtime.stream(0);
    for (std::size_t t = 0; t < asked_.size(); ++t) hashes_.push_back(draws.next());
    // fast_tasks: those that are configured to take a millisecond or less.
    for (std::size_t kind = 0; kind < cluster.graph.kindCount(); ++kind) {
        const auto stated = cluster.settings.durations.find(std::string(cluster.graph.kindName(KindId(kind))));
        fast_.push_back(stated != cluster.settings.durations.end() && stated->second <= 0.001);
    }
    rules_.mayMove = [this](TaskId task) {
        return asked_[task.index()] != dispatch_.epoch(task) && !fast_[cluster_.graph.kind(task).index()];
    };
    rules_.shortest = cluster.settings.shortestStolen;
    rules_.cautious = false;
    rules_.rank = [this](TaskId task) { return hashes_[task.index()]; };
}

void DaskBalancer::review() {
    const DaskSettings& settings = cluster_.settings;
    if (!settings.stealing || std::exchange(seen_, dispatch_.changes()) == dispatch_.changes()) return;
    lastChange_ = cluster_.runtime.now();
    if (!urgent_) arm(nextMultiple(settings.stealInterval, lastChange_), false);
}

void DaskBalancer::arm(Time at, bool background) {
    cluster_.runtime.cancel(timer_);
    urgent_ = !background;
    timer_ = cluster_.runtime.after(
        at - cluster_.runtime.now(), [this] { round(); }, background);
}

// Where nothing changes but the age of running tasks, rounds are left out: the next comes after a quarter of the quiet time.
void DaskBalancer::round() {
    const DaskSettings& settings = cluster_.settings;
    urgent_ = false;
    heartbeats_.catchUp();
    if (cluster_.runtime.now() >= stop_ || !daskMaySteal(cluster_.workers())) return;
    bool any = false;
    daskStealingRound(cluster_.workers(), rules_, [&](const DaskTheft& theft) {
        any = true;
        request(theft);
    });
    const Time now = cluster_.runtime.now(), quiet = Time::fromNanoseconds((now - lastChange_).nanoseconds() / 4);
    if (any && settings.stealRounds > 0 && stop_.isNever())
        stop_ = now + Time::fromSeconds((static_cast<double>(settings.stealRounds) - 0.5) * settings.stealInterval.seconds());
    if (!any && heartbeats_.anyRuns()) arm(nextMultiple(settings.stealInterval, now + quiet), true);
}

void DaskBalancer::request(const DaskTheft& theft) {
    SystemRuntime& runtime = cluster_.runtime;
    runtime.because(DaskRule::stealAsked, theft.task, theft.thief,
                    {static_cast<double>(theft.level), theft.test.thief, theft.test.victim}, theft.victim.value);
    const std::uint32_t epoch = asked_[theft.task.index()] = dispatch_.epoch(theft.task);
    moving_.insert(theft.task);
    dispatch_.book(theft.task, theft.thief);
    runtime.after(cluster_.orderDelay(Time::zero()), [this, theft, epoch] {
        if (dispatch_.epoch(theft.task) != epoch) return;
        const bool given = threads_.holdsUnbegun(theft.task) && cluster_.runtime.nodes().isOpen(theft.victim);
        if (given) threads_.withdraw(theft.task);
        cluster_.runtime.after(cluster_.settings.hear, [this, theft, epoch, given] {
            if (dispatch_.epoch(theft.task) == epoch) answer(theft, given);
        });
    });
}

void DaskBalancer::answer(const DaskTheft& theft, bool given) {
    SystemRuntime& runtime = cluster_.runtime;
    const TaskId task = theft.task;
    moving_.erase(task);
    if (!given) {
        runtime.because(DaskRule::stealRefused, task, theft.victim, {}, theft.thief.value);
        dispatch_.book(task, theft.victim);
    } else if (dispatch_.bookedOn(task) == theft.thief) {
        runtime.because(daskStolenAt(theft.level), task, theft.thief, {static_cast<double>(theft.level)}, theft.victim.value);
        dispatch_.send(task, theft.thief, Time::zero());
    } else {
        runtime.because(DaskRule::thiefGone, task, theft.victim);
        dispatch_.withdraw(task);
        dispatch_.offer(task);
    }
    for (const NodeId node : {theft.thief, theft.victim}) cluster_.workers().mark(node);
}

void DaskBalancer::forget(NodeId node) {
    for (const TaskId task : moving_)
        if (dispatch_.workerOf(task) == node || dispatch_.bookedOn(task) == node) dispatch_.book(task, dispatch_.workerOf(task));
    ranges::erase_if(moving_, [&](TaskId task) { return dispatch_.bookedOn(task) == dispatch_.workerOf(task); });
}

}  // namespace loom
