#include "sim/logic/coordinator/device_runtime.h"

#include <algorithm>
#include <cassert>
#include <utility>

#include "core/base/ranges.h"
#include "core/model/cost/estimator.h"
#include "core/model/record/device_records.h"
#include "core/systems/system_records.h"

namespace loom {

namespace {

void noteDevicePhase(const Compute& compute, AttemptPhase phase, Context& context) {
    context.note(RecordKind::phaseEntered, compute.task.value, compute.node.value, static_cast<std::uint32_t>(phase),
                 compute.attempt);
}

}  // namespace

// Skips empty stages other than the kernel, so that every attempt has a last compute.
DeviceRuntime::Stage DeviceRuntime::Attempt::nextStage() const {
    std::size_t next = std::size_t{stage} + 1;
    while (next != over && next != kernel && times[next] == Time::zero()) ++next;
    return static_cast<Stage>(next);
}

double DeviceRuntime::expectedSetup(PoolKey key, TaskId task) const {
    const auto pool = pools_.find(key);
    const KindId kind = graph_->kind(task);
    const bool isLoaded = pool == pools_.end() ? !startsEmpty(infoOf(key))
                                               : pool->second.lastKind == kind || pool->second.idle.isReadyFor({0, kind});
    return isLoaded ? 0 : infoOf(key).setupSeconds();
}

std::size_t DeviceRuntime::choose(TaskId task, NodeId node, Time now) const {
    std::size_t best = kOnCores;
    double least = processorCost(*graph_, *platform_, task, node, kOnCores).total;
    for (std::size_t i = 0; i < platform_->node(node).accelerators.size(); ++i) {
        double seconds = processorCost(*graph_, *platform_, task, node, i).total + expectedSetup({node, i}, task);
        if (const auto pool = pools_.find({node, i}); pool != pools_.end() && pool->second.attempts >= infoOf({node, i}).count)
            seconds += std::max(0.0, pool->second.expectedEnd.seconds() - now.seconds());
        if (seconds >= least) continue;
        least = seconds;
        best = i;
    }
    return best;
}

void DeviceRuntime::begin(const Compute& compute, const std::vector<NodeId>& parts, std::size_t processor, Time work,
                          Context& context) {
    assert(!attempts_.contains(compute.id));
    Attempt& attempt = attempts_[compute.id] = Attempt{compute};
    ProcessorCost slowest;
    for (const NodeId node : parts) {
        const PoolKey key{node, deviceFor(*graph_, *platform_, compute.task, node).value_or(processor)};
        const AcceleratorInfo& info = infoOf(key);
        const ProcessorCost cost = processorCost(*graph_, *platform_, compute.task, node, key.second);
        if (cost.total > slowest.total) slowest = cost;
        Pool& pool = pools_.try_emplace(key, Pool{DevicePool(info.count, startsEmpty(info))}).first->second;
        if (pool.attempts++ == 0 || pool.expectedEnd < context.now()) pool.expectedEnd = context.now();
        pool.expectedEnd += Time::fromSeconds((expectedSetup(key, compute.task) + cost.period(info.streams)) / info.count);
        pool.lastKind = graph_->kind(compute.task);
        attempt.pools.push_back(key);
    }
    // The ends are rounded, and not the lengths, so that the phases add up to the estimate.
    const Time copied = std::min(work, Time::fromSeconds(slowest.copyIn));
    const Time computed = std::min(work, Time::fromSeconds(slowest.copyIn + slowest.kernel));
    attempt.times = {Time::zero(), Time::zero(), copied, computed - copied, work - computed};
    attempt.compute.pauses = true;
    context.request(attempt.compute);
    attempt.compute.goesOn = true;
}

bool DeviceRuntime::pause(ActivityId id) {
    const auto found = attempts_.find(id);
    if (found == attempts_.end()) return false;
    Attempt& attempt = found->second;
    if (!attempt.compute.pauses) {
        drop(id);
        return false;
    }
    if (attempt.stage == arriving)
        pools_.at(attempt.pools[0]).waiting.push_back(id);
    else
        attempt.stage = attempt.nextStage();
    attempt.paused = true;
    changed_.insert(attempt.pools[0]);
    justPaused_.push_back(id);
    return true;
}

void DeviceRuntime::advance(Context& context) {
    for (const PoolKey& key : std::exchange(changed_, {})) {
        Pool& pool = pools_.at(key);
        while (!pool.waiting.empty() && admit(attempts_.at(pool.waiting.front()), context))
            pool.waiting.erase(pool.waiting.begin());
        for (const std::vector<ActivityId>& users : pool.units) startPhases(users, context);
    }
    for (const ActivityId id : justPaused_)
        if (const Attempt& attempt = attempts_.at(id); attempt.paused && !attempt.frozen)
            noteDevicePhase(attempt.compute, AttemptPhase::queueing, context);
    justPaused_.clear();
}

bool DeviceRuntime::mayJoin(PoolKey key, const std::vector<ActivityId>& users, TaskId task) const {
    const AcceleratorInfo& info = infoOf(key);
    double memory = graph_->terms(task).kernel.deviceMemory;
    for (const ActivityId id : users) {
        const Attempt& other = attempts_.at(id);
        if (other.stage == settingUp || (info.setupSeconds() > 0 && graph_->kind(other.compute.task) != graph_->kind(task)))
            return false;
        memory += graph_->terms(other.compute.task).kernel.deviceMemory;
    }
    return users.size() < info.streams && (info.memory == 0 || memory <= info.memory);
}

// Each part takes the device with the fewest attempts among those that have room for it.
bool DeviceRuntime::admit(Attempt& attempt, Context& context) {
    const TaskId task = attempt.compute.task;
    for (const PoolKey& key : attempt.pools) {
        Pool& pool = pools_.at(key);
        if (pool.units.size() < infoOf(key).count && pool.units.size() < pool.attempts) pool.units.emplace_back();
        std::vector<ActivityId>* best = nullptr;
        for (std::vector<ActivityId>& users : pool.units)
            if ((best == nullptr || users.size() < best->size()) && mayJoin(key, users, task)) best = &users;
        assert(best != nullptr || attempt.pools.size() == 1);  // the devices of several parts are booked, and never shared
        if (best == nullptr) return false;
        if (best->empty() && pool.idle.take({0, graph_->kind(task)}))
            attempt.times[settingUp] = std::max(attempt.times[settingUp], Time::fromSeconds(infoOf(key).setupSeconds()));
        best->push_back(attempt.compute.id);
        attempt.units.push_back(static_cast<std::uint32_t>(best - pool.units.data()));
        const DeviceNumber number{static_cast<std::uint32_t>(key.second), attempt.units.back()};
        context.note(RecordKind::deviceTaken, task.value, key.first.value, number.packed(), attempt.compute.attempt);
    }
    attempt.stage = attempt.nextStage();
    return true;
}

void DeviceRuntime::startPhases(const std::vector<ActivityId>& users, Context& context) {
    static constexpr std::array<AttemptPhase, over> kPhaseOfStage{
        AttemptPhase::starting, AttemptPhase::settingUp, AttemptPhase::copyingIn, AttemptPhase::kernel, AttemptPhase::copyingOut};
    std::array<bool, over> isBusy{};
    for (const ActivityId id : users)
        if (const Attempt& attempt = attempts_.at(id); !attempt.paused) isBusy[attempt.stage] = true;
    for (const ActivityId id : users) {
        Attempt& attempt = attempts_.at(id);
        if (!attempt.paused || attempt.frozen || std::exchange(isBusy[attempt.stage], true)) continue;
        attempt.paused = false;
        attempt.compute.duration = attempt.times[attempt.stage];
        attempt.compute.pauses = attempt.nextStage() != over;
        noteDevicePhase(attempt.compute, kPhaseOfStage[attempt.stage], context);
        context.request(attempt.compute);
    }
}

void DeviceRuntime::drop(ActivityId id) {
    const auto found = attempts_.extract(id);
    if (found.empty()) return;
    const Attempt& attempt = found.mapped();
    std::erase(justPaused_, id);
    for (std::size_t part = 0; part < attempt.pools.size(); ++part) {
        Pool& pool = pools_.at(attempt.pools[part]);
        --pool.attempts;
        changed_.insert(attempt.pools[part]);
        std::vector<ActivityId>& users = attempt.units.empty() ? pool.waiting : pool.units[attempt.units[part]];
        std::erase(users, id);
        // A setup that is cut short leaves nothing loaded.
        if (!attempt.units.empty() && users.empty())
            pool.idle.giveBack({0, attempt.stage == settingUp ? KindId() : graph_->kind(attempt.compute.task)});
    }
}

void DeviceRuntime::freeze(ActivityId id) {
    const auto found = attempts_.find(id);
    if (found == attempts_.end()) return;
    found->second.frozen = true;
    std::erase(pools_.at(found->second.pools[0]).waiting, id);
}

void DeviceRuntime::appendPausedOn(NodeId node, std::vector<ActivityId>& attempts) const {
    for (const auto& [id, attempt] : attempts_)
        if (attempt.paused && ranges::count(attempt.pools, node, &PoolKey::first) > 0) attempts.push_back(id);
}

void DeviceRuntime::reset(NodeId node) {
    for (auto pool = pools_.lower_bound({node, 0}); pool != pools_.end() && pool->first.first == node; ++pool) {
        pool->second.idle.unload();
        pool->second.lastKind = {};
    }
}

}  // namespace loom
