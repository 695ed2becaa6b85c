#include "sim/features/services/service_network.h"

#include <cassert>
#include <cmath>
#include <utility>

#include "core/base/ranges.h"
#include "sim/features/systems/system_runtime.h"

namespace loom {

ServiceNetwork::ServiceNetwork(SystemRuntime& runtime)
    : runtime_(runtime),
      plan_(static_cast<const ServicePlan&>(runtime.plan())),
      job_(*plan_.job),
      load_(job_, runtime.scenario().file.seed) {
    for (std::size_t tier = 0; tier < job_.tiers.size(); ++tier)
        tiers_.push_back(
            {Balancer(runtime.stream(tier)), {.backoff = plan_.policyOf(tier).backoff, .cap = 1e6, .jitter = Jitter::full}});
    for (const ServicePlan::Instance& each : plan_.instances) {
        if (each.tier > 0) tiers_[each.tier].open.push_back(instances_.size());
        const double full = std::min<double>(each.cores, job_.tiers[each.tier].workers);
        instances_.push_back(
            {{ProcessorSharing(HUGE_VAL), ProcessorSharing(each.cores, each.tier == 0 ? job_.shareAlone : 1, full)}});
    }
    if (!plan_.script.empty()) {
        Result<std::unique_ptr<ScriptBalancer>> opened = ScriptBalancer::open(plan_, runtime.scenario().file.seed);
        if (opened) script_ = std::move(*opened);
        if (!opened) scriptError_ = opened.error().message();
    }
    expect(load_.nextArrival());
    for (std::uint32_t user = 0; user < load_.users(); ++user) expect(load_.nextOf(user, Time::zero()));
}

void ServiceNetwork::note(ServiceRule rule, const Call& call, std::size_t instance) {
    runtime_.because(rule, {}, {}, {}, plan_.callCode(call.request, static_cast<std::uint32_t>(instance)));
}

void ServiceNetwork::post(Time at, Event::Kind kind, CallRef subject) { events_.push({at, posted_++, kind, subject}); }

bool ServiceNetwork::isVoid(const Event& event) const {
    const auto [slot, life] = event.subject;
    if (event.kind < Event::Kind::waited) return calls_[slot].life != life;
    return instances_[slot].versions[event.kind == Event::Kind::computed ? 1 : 0] != life;
}

Time ServiceNetwork::nextEvent() {
    while (!events_.empty() && isVoid(events_.top())) events_.pop();
    return events_.empty() ? Time::never() : events_.top().at;
}

void ServiceNetwork::advance() {
    forwardHeld(0);
    while (nextEvent() <= runtime_.now()) {
        const Event event = events_.top();
        events_.pop();
        handle(event);
    }
}

void ServiceNetwork::handle(const Event& event) {
    const std::uint32_t slot = event.subject.slot;
    switch (event.kind) {
        case Event::Kind::request:
            --senders_;
            runtime_.because(ServiceRule::arrived, {}, {}, {}, calls_[slot].request = sent_++);
            if (calls_[slot].user == ServiceLoad::kNoUser) expect(load_.nextArrival());
            return attempt(event.subject);
        case Event::Kind::attempt:
            if (calls_[slot].failures > 0) note(ServiceRule::retried, calls_[slot], plan_.firstOfTier[calls_[slot].tier]);
            return attempt(event.subject);
        case Event::Kind::timeout: {
            Call& call = calls_[slot];
            call.isAbandoned = true;
            note(ServiceRule::timedOut, call, call.instance != kNone ? call.instance : plan_.firstOfTier[call.tier]);
            return report(call, false);
        }
        case Event::Kind::waited:
        case Event::Kind::computed: {
            const bool computes = event.kind == Event::Kind::computed;
            const std::uint32_t call = instances_[slot].work[computes ? 1 : 0].take(runtime_.now());
            postWork(slot, computes);
            return takeStep(call);
        }
    }
}

ServiceNetwork::CallRef ServiceNetwork::open(const Errand& errand) {
    if (freeSlots_.empty()) {
        freeSlots_.push_back(static_cast<std::uint32_t>(calls_.size()));
        calls_.emplace_back();
    }
    const std::uint32_t slot = freeSlots_.back(), life = calls_[slot].life;
    freeSlots_.pop_back();
    calls_[slot] = {errand, life};
    return {slot, life};
}

void ServiceNetwork::close(std::uint32_t slot) {
    ++calls_[slot].life;
    calls_[slot].hasWorker = false;
    freeSlots_.push_back(slot);
}

void ServiceNetwork::expect(const std::optional<ServiceLoad::Sending>& sending) {
    if (!sending) return;
    ++senders_;
    post(sending->at, Event::Kind::request, open({.row = sending->row, .user = sending->user}));
}

void ServiceNetwork::attempt(CallRef call) {
    if (const double timeout = plan_.policyOf(calls_[call.slot].tier).timeout; timeout > 0)
        post(calls_[call.slot].deadline = runtime_.now() + Time::fromSeconds(timeout), Event::Kind::timeout, call);
    route(call.slot);
}

// A request waits at the balancer under the policy of one queue, and while no instance is open.
void ServiceNetwork::route(std::uint32_t slot) {
    const std::uint32_t number = calls_[slot].tier;
    Tier& tier = tiers_[number];
    if (const std::optional<std::size_t> instance = tier.held.empty() ? chooseInstance(number) : std::nullopt)
        return deliver(slot, *instance);
    const std::optional<std::uint32_t> limit = job_.tiers[number].queue;
    const bool mayHold = tier.open.empty() || plan_.policyOf(number).balancer == BalancerPolicy::oneQueue;
    const bool isRefused = limit && (!mayHold || tier.held.size() >= *limit * std::max<std::size_t>(1, tier.open.size()));
    note(isRefused ? ServiceRule::refused : ServiceRule::held, calls_[slot], plan_.firstOfTier[number]);
    isRefused ? end(slot, false) : tier.held.push_back(slot);
}

// Full instances are skipped.
std::optional<std::size_t> ServiceNetwork::chooseInstance(std::uint32_t number) {
    Tier& tier = tiers_[number];
    const BalancerPolicy policy = plan_.policyOf(number).balancer;
    const auto loadOf = [this](std::size_t each) { return instances_[each].running + instances_[each].queue.size(); };
    Balancer::Servers servers = tier.open;
    if (const std::optional<std::uint32_t> limit = policy == BalancerPolicy::oneQueue ? 0 : job_.tiers[number].queue) {
        candidates_.clear();
        for (const std::size_t each : tier.open)
            if (loadOf(each) < std::size_t{job_.tiers[number].workers} + *limit) candidates_.push_back(each);
        servers = candidates_;
    }
    if (servers.empty()) return std::nullopt;
    if (number == 0 && script_) return askScript(servers);
    if (policy == BalancerPolicy::leastConnections) return tier.balancer.leastLoaded(servers, loadOf);
    if (policy == BalancerPolicy::twoChoices) return tier.balancer.betterOfTwo(servers, loadOf);
    return policy == BalancerPolicy::random ? tier.balancer.atRandom(servers) : tier.balancer.inTurn(servers);
}

std::size_t ServiceNetwork::askScript(Balancer::Servers servers) {
    if (!scriptError_.empty()) return servers.front();
    std::vector<ScriptBalancer::Candidate> candidates;
    for (const std::size_t each : servers) candidates.push_back({each, instances_[each].running, instances_[each].queue.size()});
    const Result<std::size_t> chosen = script_->choose(std::move(candidates));
    if (!chosen) scriptError_ = chosen.error().message();
    return chosen ? *chosen : servers.front();
}

void ServiceNetwork::deliver(std::uint32_t slot, std::size_t number) {
    Call& call = calls_[slot];
    Instance& instance = instances_[number];
    call.instance = static_cast<std::uint32_t>(number);
    if (instance.hasCrashed) {
        note(ServiceRule::unreachable, call, number);
        return end(slot, false);
    }
    if (instance.running < job_.tiers[call.tier].workers) return admit(slot, ServiceRule::admitted);
    note(ServiceRule::queued, call, number);
    instance.queue.push_back(slot);
}

void ServiceNetwork::forwardHeld(std::uint32_t number) {
    for (std::deque<std::uint32_t>& held = tiers_[number].held; !held.empty();) {
        const std::optional<std::size_t> instance = chooseInstance(number);
        if (!instance) return;
        const std::uint32_t slot = held.front();
        held.pop_front();
        note(ServiceRule::forwarded, calls_[slot], plan_.firstOfTier[number]);
        deliver(slot, *instance);
    }
}

void ServiceNetwork::admit(std::uint32_t slot, ServiceRule rule) {
    Call& call = calls_[slot];
    call.hasWorker = true;
    ++instances_[call.instance].running;
    note(rule, call, call.instance);
    takeStep(slot);
}

// Every step goes on from an event, so chains of calls do not deepen the stack.
void ServiceNetwork::takeStep(std::uint32_t slot) {
    const Call call = calls_[slot];
    const std::vector<ServiceStep>& steps = job_.tiers[call.tier].steps;
    if (call.hasFailed || call.step == steps.size()) return leave(slot);
    const ServiceStep& step = steps[calls_[slot].step++];
    if (step.callees.empty()) {
        const double seconds =
            load_.secondsOf(step, call.row, call.branch) / (step.computes ? plan_.instances[call.instance].speed : 1);
        if (plan_.isOnThreads) return workOnThread(slot, seconds, step.computes);
        instances_[call.instance].work[step.computes ? 1 : 0].add(slot, seconds, runtime_.now());
        return postWork(call.instance, step.computes);
    }
    constexpr std::uint64_t kBranches = 1'000'003;
    calls_[slot].awaited = static_cast<std::uint32_t>(step.callees.size());
    for (std::uint64_t branch = (call.branch * kBranches + step.number) * kBranches; const std::uint32_t callee : step.callees)
        post(runtime_.now(), Event::Kind::attempt,
             open({call.row, ++branch, call.request, call.user, callee, {slot, call.life}}));
}

// A thread cannot change its pace, so the speed at the beginning of the step counts. A pause holds its result back.
void ServiceNetwork::workOnThread(std::uint32_t slot, double seconds, bool computes) {
    const Call& call = calls_[slot];
    note(computes ? ServiceRule::computes : ServiceRule::sleeps, call, call.instance);
    runtime_.after(Time::fromSeconds(seconds / instances_[call.instance].speed), [this, slot, life = call.life] {
        if (calls_[slot].life != life) return;
        instances_[calls_[slot].instance].work[0].add(slot, 0, runtime_.now());
        postWork(calls_[slot].instance, false);
    });
}

void ServiceNetwork::postWork(std::size_t number, bool computes) {
    Instance& instance = instances_[number];
    const std::uint32_t version = ++instance.versions[computes ? 1 : 0];
    if (const Time at = instance.work[computes ? 1 : 0].nextEnd(); !at.isNever())
        post(at, computes ? Event::Kind::computed : Event::Kind::waited, {static_cast<std::uint32_t>(number), version});
}

void ServiceNetwork::leave(std::uint32_t slot) {
    const Call call = calls_[slot];
    Instance& instance = instances_[call.instance];
    assert(call.hasWorker && instance.running > 0);
    --instance.running;
    note(ServiceRule::left, call, call.instance);
    if (!instance.queue.empty()) {
        const std::uint32_t next = instance.queue.front();
        instance.queue.pop_front();
        admit(next, ServiceRule::dequeued);
    }
    forwardHeld(call.tier);
    end(slot, !call.hasFailed);
}

void ServiceNetwork::end(std::uint32_t slot, bool hasSucceeded) {
    const Call call = calls_[slot];
    close(slot);
    if (!call.isAbandoned) report(call, hasSucceeded);
}

// The caller learns the outcome of an attempt.
void ServiceNetwork::report(Errand errand, bool hasSucceeded) {
    const CallRef caller = errand.caller;
    if (caller.slot != kNone && calls_[caller.slot].life != caller.life) return;
    if (!hasSucceeded && errand.failures++ < plan_.policyOf(errand.tier).retries) {
        const std::vector<std::vector<double>>& pauses = job_.rows.pauses;
        const Time pause = errand.tier == 0 && errand.failures <= pauses.size()
                               ? Time::fromSeconds(pauses[errand.failures - 1U][errand.row])
                               : RetryGate(tiers_[errand.tier].retry, runtime_.scenario().file.seed, errand.tier)
                                     .waitAfter(TaskId(errand.request), errand.failures);
        return post(runtime_.now() + pause, Event::Kind::attempt, open(errand));
    }
    if (caller.slot != kNone) {
        calls_[caller.slot].hasFailed |= !hasSucceeded;
        if (--calls_[caller.slot].awaited == 0) takeStep(caller.slot);
        return;
    }
    runtime_.because(hasSucceeded ? ServiceRule::answered : ServiceRule::failed, {}, {}, {}, errand.request);
    ++ended_;
    // A user who does not think still needs a moment to see an error, or time would stand still.
    const Time reaction = Time::fromSeconds(hasSucceeded ? 0 : 1e-3);
    if (errand.user != ServiceLoad::kNoUser) expect(load_.nextOf(errand.user, runtime_.now() + reaction));
}

void ServiceNetwork::setOpen(std::size_t instance, bool isOpen) {
    std::vector<std::size_t>& open = tiers_.front().open;
    const auto place = ranges::lower_bound(open, instance);
    if (isOpen) instances_[instance].hasCrashed = false;
    if (isOpen == (place != open.end() && *place == instance)) return;
    isOpen ? open.insert(place, instance) : open.erase(place);
}

void ServiceNetwork::setSpeed(std::size_t instance, double speed) {
    if (speed > 0) instances_[instance].speed = speed;
    for (const bool computes : {false, true}) {
        instances_[instance].work[computes ? 1 : 0].setSpeed(speed, runtime_.now());
        postWork(instance, computes);
    }
}

// A resent call begins anew within the caller's attempt. It gets a new life, so its former callees report to nobody.
void ServiceNetwork::crash(std::size_t instance) {
    Instance& own = instances_[instance];
    if (std::exchange(own.hasCrashed, true)) return;
    if (plan_.resends) setOpen(instance, false);
    std::vector<std::uint32_t> lost;
    for (std::uint32_t slot = 0; slot < calls_.size(); ++slot)
        if (calls_[slot].hasWorker && calls_[slot].instance == instance) lost.push_back(slot);
    lost.insert(lost.end(), own.queue.begin(), own.queue.end());
    own.queue.clear();
    own.running = 0;
    for (const bool computes : {false, true}) {
        own.work[computes ? 1 : 0].clear();
        postWork(instance, computes);
    }
    for (const std::uint32_t slot : lost) {
        const Call call = calls_[slot];
        note(call.hasWorker ? ServiceRule::lostRunning : ServiceRule::lostWaiting, call, instance);
        if (!plan_.resends || call.isAbandoned) {
            end(slot, false);
            continue;
        }
        close(slot);
        const CallRef again = open(call);
        if (!(calls_[again.slot].deadline = call.deadline).isNever()) post(call.deadline, Event::Kind::timeout, again);
        route(again.slot);
    }
}

}  // namespace loom
