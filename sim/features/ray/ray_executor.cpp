#include "sim/features/ray/ray_executor.h"

#include <algorithm>
#include <utility>

#include "core/model/cost/estimator.h"
#include "sim/features/ray/ray_actors.h"
#include "sim/features/ray/ray_groups.h"
#include "sim/features/ray/ray_memory_monitor.h"
#include "sim/features/ray/ray_raylets.h"
#include "sim/features/ray/ray_references.h"
#include "sim/features/ray/ray_submitter.h"
#include "sim/features/ray/ray_workers.h"

namespace loom {

namespace {

using RayOp = RemoteOp::Kind;

// Attempts are numbered in 16 bits.
constexpr std::uint16_t kMaxRayAttempts = 60'000;

}  // namespace

RayExecutor::Run* RayExecutor::find(RayAttempt of) {
    const auto found = runs_.find(of.call);
    return found != runs_.end() && found->second.of.epoch == of.epoch ? &found->second : nullptr;
}

template <RayExecutor::Step Next>
RayCluster::Then RayExecutor::then(const Run& run) {
    return [this, of = run.of] {
        if (Run* found = find(of); found != nullptr && !ray_.runtime.nodes().isDown(found->node)) (this->*Next)(*found);
    };
}

template <RayExecutor::Step Next>
SystemRuntime::FlowThen RayExecutor::unlessBroken(const Run& run) {
    return [this, of = run.of](Reason reason) {
        Run* found = find(of);
        if (found == nullptr) return;
        if (reason == Reason::none) return (this->*Next)(*found);
        ray_.runtime.stop(found->attempt, reason);
        attemptFailed(found->attempt, reason);
    };
}

template <RayExecutor::Step Next>
void RayExecutor::spend(Run& run, Time time) {
    if (run.attempt.valid())
        ray_.runtime.spend(run.attempt, time, then<Next>(run));
    else
        ray_.runtime.after(time, then<Next>(run));
}

void RayExecutor::announce(TaskId part) {
    if (!announced_[part.index()]) ray_.runtime.ready(part);
    announced_[part.index()] = true;
}

bool RayExecutor::takeBack(TaskId part) {
    const bool stood = announced_[part.index()];
    announced_[part.index()] = false;
    return stood;
}

void RayExecutor::startDriver() {
    const RemoteRange script = ray_.job.call(kDriverCall).script;
    Run& run = runs_[kDriverCall] = {{kDriverCall}, kRayDriver, ray_.plan.head, script.first, script.first + script.count};
    proceed(run);
}

void RayExecutor::start(CallId call, RayWorkerId worker) {
    const RemoteRange script = ray_.job.call(call).script;
    Run& run =
        runs_[call] = {ray_.calls->tryOf(call), worker, ray_.workers->nodeOf(worker), script.first, script.first + script.count};
    byWorker_.emplace(worker, call);
    ray_.calls->begun(call);
    if (!ray_.job.isConstructor(call)) ray_.monitor->count(run.node, ray_.job.functionOf(call), 1);
    claimCore(run);
}

void RayExecutor::claimCore(Run& run) {
    std::list<RayAttempt>& queue = queues_[run.node.index()];
    announce(partOf(run));
    if (queue.empty() && ray_.runtime.fits(partOf(run), run.node)) return beginPart(run);
    if (ray_.runtime.nodes().isOpen(run.node)) ray_.runtime.because(RayRule::awaitsCore, partOf(run), run.node);
    queue.push_back(run.of);
    ray_.soon([this, node = run.node] { serve(node); });
}

void RayExecutor::serve(NodeId node) {
    std::list<RayAttempt>& queue = queues_[node.index()];
    while (!queue.empty()) {
        Run* run = find(queue.front());
        if (run != nullptr && !ray_.runtime.nodes().isCordoned(node) && !ray_.runtime.fits(partOf(*run), node)) return;
        queue.pop_front();
        if (run == nullptr) continue;
        if (!ray_.runtime.nodes().isCordoned(node)) {
            beginPart(*run);
            continue;
        }
        ray_.because(RayRule::drained, run->of.call, node);
        ray_.workers->kill(run->worker, Reason::scaledIn);
    }
}

void RayExecutor::beginPart(Run& run) {
    run.attempt = ray_.runtime.begin(partOf(run), run.node, then<&RayExecutor::readFiles>(run));
    if (ray_.runtime.facts(run.attempt).number > kMaxRayAttempts)
        ray_.runtime.fail(Message("%1 has run 60,000 times, and does not finish", {ray_.graph.name(partOf(run))}));
}

void RayExecutor::readFiles(Run& run) {
    if (!ray_.job.isGraph) return compute(run);
    files_.read(run.attempt, unlessBroken<&RayExecutor::compute>(run));
}

void RayExecutor::compute(Run& run) {
    const Time time = trueComputeTime(ray_.graph, ray_.runtime.platform(), partOf(run), run.node);
    ray_.runtime.enter(run.attempt, AttemptPhase::computing);
    ray_.runtime.compute(run.attempt, run.part == 0 ? time + ray_.settings.executeCost : time, then<&RayExecutor::proceed>(run));
}

void RayExecutor::proceed(Run& run) {
    for (; run.next < run.end; ++run.next)
        if (!perform(run)) return;
    if (run.of.call == kDriverCall)
        driverDone_ = true;
    else
        storeResults(run);
}

void RayExecutor::advance(Run& run) {
    ++run.next;
    proceed(run);
}

// Returns false if the step takes time.
bool RayExecutor::perform(Run& run) {
    const RemoteOp op = opOf(run);
    const auto enter = [&](AttemptPhase phase) {
        if (run.attempt.valid() && ray_.runtime.facts(run.attempt).phase != phase) ray_.runtime.enter(run.attempt, phase);
    };
    switch (op.kind) {
        case RayOp::hold:
            for (const DataId data : ray_.job.objects(op.of)) ray_.references->hold(data);
            return true;
        case RayOp::release:
            for (const DataId data : ray_.job.objects(op.of)) ray_.references->release(data);
            return true;
        case RayOp::endPart:
            ray_.runtime.commit(std::exchange(run.attempt, {}));
            return true;
        case RayOp::beginPart:
            if (ray_.job.call(run.of.call).actor == kNoRemote) ray_.raylets->setBlocked(ray_.workers->leaseOf(run.worker), false);
            ++run.next;
            ++run.part;
            claimCore(run);
            return false;
        case RayOp::sleep:
        case RayOp::sleepUntil: {
            const Time from = op.kind == RayOp::sleep ? Time::zero() : ray_.runtime.now();
            spend<&RayExecutor::advance>(run, std::max(Time::zero(), Time::fromSeconds(ray_.job.sleeps[op.of.first]) - from));
            return false;
        }
        case RayOp::put:
            enter(AttemptPhase::storing);
            run.room = ray_.store->reserve(run.of.call, run.node, ray_.graph.dataBytes(DataId(op.of.first)),
                                           then<&RayExecutor::copyObject>(run));
            return false;
        case RayOp::submit:
        case RayOp::reserve:
        case RayOp::remove:
        case RayOp::kill: {
            enter(AttemptPhase::sending);
            const Time request =
                ray_.oneWay(run.node, ray_.plan.head) + ray_.oneWay(ray_.plan.head, run.node) + ray_.settings.executeCost;
            spend<&RayExecutor::act>(run, op.kind == RayOp::submit ? ray_.settings.submitCost : request);
            return false;
        }
        default:
            awaitList(run);
            return false;
    }
}

Time RayExecutor::copyTime(DataId data) const {
    return ray_.settings.putCost + Time::fromSeconds(ray_.graph.dataBytes(data) / ray_.settings.putRate);
}

Time RayExecutor::pageFaultTime(NodeId node, double bytes) {
    const double perByte = std::max(0.0, 1 / ray_.settings.firstPutRate - 1 / ray_.settings.putRate);
    return Time::fromSeconds(ray_.store->touch(node, bytes) * perByte);
}

void RayExecutor::copyObject(Run& run) {
    const DataId data(opOf(run).of.first);
    spend<&RayExecutor::act>(run, copyTime(data) + pageFaultTime(run.node, ray_.graph.dataBytes(data)));
}

// The step has been paid for. It may end the run itself.
void RayExecutor::act(Run& run) {
    const RemoteOp op = opOf(run);
    const RayAttempt of = run.of;
    if (op.kind == RayOp::put) {
        const DataId data(op.of.first);
        ray_.store->unreserve(run.node, std::exchange(run.room, {}));
        ray_.references->create(data, run.worker);
        ray_.because(RayRule::put, of.call, run.node, {ray_.graph.dataBytes(data)}, data.value);
        ray_.runtime.note({Time::zero(), RecordKind::dataInitial, 0, 0, data.value, run.node.value});
        ray_.store->add(data, run.node, true);
        ray_.references->made(data);
    }
    if (op.kind == RayOp::submit) ray_.calls->submit(CallId(op.of.first), run.worker);
    if (op.kind == RayOp::reserve) ray_.groups->reserve(op.of.first);
    if (op.kind == RayOp::remove) ray_.groups->remove(op.of.first);
    if (op.kind == RayOp::kill)
        for (const DataId handle : ray_.job.objects(op.of))
            ray_.actors->end(ray_.job.call(ray_.job.makerOf(handle)).actor, RayRule::actorKilled);
    if (Run* living = find(of)) advance(*living);
}

void RayExecutor::awaitList(Run& run) {
    const RemoteOp op = opOf(run);
    const RayAttempt of = run.of;
    run.missing = op.of.count + 1;
    run.readsStore = false;
    for (std::uint32_t i = 0; i < op.of.count; ++i) {
        const std::uint32_t item = ray_.job.lists[op.of.first + i];
        if (op.kind != RayOp::awaitGroups)
            awaitObject(run, DataId(item));
        else if (ray_.groups->isSettled(item))
            --run.missing;
        else
            ray_.groups->await(item, then<&RayExecutor::arrive>(run));
        if (find(of) == nullptr) return;
    }
    if (run.missing > 1 && of.call != kDriverCall) {
        const bool isTask = ray_.job.call(of.call).actor == kNoRemote;
        ray_.runtime.because(isTask ? RayRule::blocked : RayRule::blockedActor, ray_.job.call(of.call).part(run.part + 1),
                             run.node, {static_cast<double>(run.missing - 1)});
        if (isTask)
            ray_.raylets->setBlocked(ray_.workers->leaseOf(run.worker), true);
        else
            ray_.actors->blocked(of.call);
    }
    ray_.soon(then<&RayExecutor::arrive>(run));
}

void RayExecutor::awaitObject(Run& run, DataId data) {
    const RayOp kind = opOf(run).kind;
    ray_.references->need(data);
    if (const RayFault* fault = ray_.references->faultOf(data)) {
        if (kind != RayOp::wait)
            ray_.because(kind == RayOp::get ? RayRule::raising : RayRule::caught, run.of.call, run.node, {}, data.value);
        return kind == RayOp::get ? reply(run, RayFault(*fault)) : arrive(run);
    }
    const auto again = [this, of = run.of, data] {
        if (Run* found = find(of); found != nullptr && !ray_.runtime.nodes().isDown(found->node)) awaitObject(*found, data);
    };
    if (!ray_.references->isReady(data)) return ray_.references->await(data, again);
    if (kind == RayOp::wait || !ray_.plan.stored[data.index()]) return arrive(run);
    run.readsStore = true;
    if (ray_.store->has(data, run.node) && !ray_.store->isSpilled(data, run.node)) return arrive(run);
    run.fetches[data] = ray_.pulls->fetch(run.of.call, run.node, {data}, true, [this, of = run.of, data, again](bool) {
        ray_.pulls->end(find(of)->fetches.extract(data).mapped());
        again();
    });
}

void RayExecutor::arrive(Run& run) {
    if (--run.missing > 0) return;
    if (run.readsStore)
        spend<&RayExecutor::advance>(run, ray_.settings.getCost);
    else
        advance(run);
}

void RayExecutor::storeResults(Run& run) {
    double bytes = 0;
    for (const DataId result : ray_.job.results(run.of.call))
        bytes += ray_.plan.stored[result.index()] ? ray_.graph.dataBytes(result) : 0;
    if (bytes == 0) return writeFiles(run);
    ray_.runtime.enter(run.attempt, AttemptPhase::storing);
    run.room = ray_.store->reserve(run.of.call, run.node, bytes, then<&RayExecutor::copyResults>(run));
}

void RayExecutor::copyResults(Run& run) {
    Time time;
    for (const DataId result : ray_.job.results(run.of.call))
        if (ray_.plan.stored[result.index()]) time += copyTime(result) + pageFaultTime(run.node, ray_.graph.dataBytes(result));
    spend<&RayExecutor::writeFiles>(run, time);
}

void RayExecutor::writeFiles(Run& run) {
    if (!ray_.job.isGraph) return commit(run);
    files_.write(run.attempt, unlessBroken<&RayExecutor::commit>(run));
}

void RayExecutor::commit(Run& run) {
    ray_.runtime.commit(std::exchange(run.attempt, {}));
    for (const DataId result : ray_.job.results(run.of.call))
        if (ray_.plan.stored[result.index()]) ray_.store->add(result, run.node, true);
    reply(run, {});
}

void RayExecutor::reply(Run& run, const RayFault& fault) {
    const CallId call = run.of.call;
    if (call == kDriverCall) {
        ray_.runtime.fail(Message("ray.get in the driver raised %1", {ray_.describe(fault)}));
        return abort(call, fault.reason);
    }
    const NodeId node = run.node;
    const RayLeaseId lease = ray_.workers->leaseOf(run.worker);
    abort(call, fault.reason);
    if (ray_.job.call(call).actor != kNoRemote) return ray_.actors->ended(call, fault);
    ray_.raylets->setBlocked(lease, false);
    const NodeId owner = ray_.workers->nodeOf(ray_.calls->ownerOf(call));
    if (fault.reason != Reason::none)
        return ray_.send(node, owner, 0, {}, [this, lease, fault] { ray_.submitter->replied(lease, fault); });
    ray_.send(node, owner, ray_.calls->inlineBytes(ray_.job.results(call)), FlowPurpose::result,
              [this, lease] { ray_.submitter->replied(lease, {}); });
}

void RayExecutor::abort(CallId call, Reason reason) {
    const auto taken = runs_.extract(call);
    if (taken.empty()) return;
    const Run& run = taken.mapped();
    byWorker_.erase({run.worker, call});
    if (run.attempt.valid() && ray_.runtime.isRunning(run.attempt)) ray_.runtime.stop(run.attempt, reason);
    ray_.store->unreserve(run.node, run.room);
    for (const auto& [data, fetch] : run.fetches) ray_.pulls->end(fetch);
    if (!ray_.job.isConstructor(call)) ray_.monitor->count(run.node, ray_.job.functionOf(call), -1);
    for (std::uint32_t i = run.next; i < run.end && call != kDriverCall; ++i)
        if (const RemoteOp op = ray_.job.script[i]; op.kind == RayOp::release)
            for (const DataId data : ray_.job.objects(op.of)) ray_.references->release(data);
}

void RayExecutor::abortOn(RayWorkerId worker, Reason reason) {
    for (auto each = byWorker_.lower_bound({worker, kDriverCall}); each != byWorker_.end() && each->first == worker;)
        abort((each++)->second, reason);
}

void RayExecutor::attemptFailed(AttemptId attempt, Reason reason) {
    const AttemptFacts facts = ray_.runtime.facts(attempt);
    const auto found = runs_.find(ray_.job.callOf[facts.task.index()]);
    if (found == runs_.end() || found->second.attempt != attempt || ray_.runtime.nodes().isLost(facts.node)) return;
    const RayTaskErrors errors = ray_.settings.taskErrors;
    if (reason != Reason::permanentError && errors == RayTaskErrors::crash)
        return ray_.workers->kill(found->second.worker, reason);
    const bool isRetried = errors == RayTaskErrors::retriedException;
    reply(found->second, {isRetried ? Reason::taskError : Reason::permanentError, found->first});
}

}  // namespace loom
