#include "core/results/trace/metrics/device_usage.h"

#include "core/base/ranges.h"
#include "core/model/cost/device_cost.h"
#include "core/model/record/device_records.h"
#include "core/results/trace/record_fits.h"

namespace loom {

DeviceTally::DeviceTally(const Scenario& scenario) : scenario_(&scenario) {
    for (std::size_t n = 0; n < scenario.platform->nodeCount(); ++n)
        for (const AcceleratorInfo& device : scenario.platform->node(NodeId(n)).accelerators) {
            usage_.byKind[device.kind].devices += device.count;
            usage_.all.devices += device.count;
        }
}

const AcceleratorInfo& DeviceTally::infoOf(DeviceKey key) const {
    return scenario_->platform->node(key.first).accelerators[DeviceNumber::unpack(key.second).position];
}

void DeviceTally::add(DeviceKey key, double DeviceTimes::*member, double amount) {
    usage_.all.*member += amount;
    usage_.byKind[infoOf(key).kind].*member += amount;
}

void DeviceTally::fold(const Record& record) {
    charges_.clear();
    violation_ = nullptr;
    now_ = record.time;
    if (record.kind == RecordKind::deviceTaken) take(record);
    if (record.kind == RecordKind::phaseEntered && record.b < kAttemptPhases)
        enter(attempts_[{record.task(), record.extra}], static_cast<AttemptPhase>(record.b));
    if (record.kind == RecordKind::computeEnd || record.kind == RecordKind::computeFailed ||
        record.kind == RecordKind::computeStopped)
        end({record.task(), record.extra});
}

// Counts and checks the time since the device last changed. The records of one instant may come in any order.
void DeviceTally::catchUp(DeviceKey key) {
    Device& device = devices_[key];
    const double seconds = (now_ - std::exchange(device.since, now_)).seconds();
    if (seconds <= 0 || device.users.empty()) return;
    add(key, &DeviceTimes::held, seconds);
    double memory = 0;
    std::array<bool, kAttemptPhases> isBusy{};
    for (const AttemptKey& user : device.users) {
        memory += scenario_->graph->terms(user.first).kernel.deviceMemory;
        const AttemptPhase phase = attempts_.at(user).phase;
        if (phase < AttemptPhase::settingUp) continue;
        if (std::exchange(isBusy[static_cast<std::size_t>(phase)], true))
            violation_ = "an engine of a device serves two attempts at once";
        if (phase == AttemptPhase::settingUp && device.users.size() > 1) violation_ = "a device is set up while it is in use";
        add(key,
            phase == AttemptPhase::kernel      ? &DeviceTimes::busy
            : phase == AttemptPhase::settingUp ? &DeviceTimes::setup
                                               : &DeviceTimes::copy,
            seconds);
    }
    constexpr double kRounding = 1 + 1e-9;
    if (infoOf(key).memory > 0 && memory > infoOf(key).memory * kRounding)
        violation_ = "the memory of a device is oversubscribed";
    if (device.users.size() > infoOf(key).streams) violation_ = "a device holds more attempts than it has streams";
}

void DeviceTally::take(const Record& record) {
    const Platform& platform = *scenario_->platform;
    const DeviceNumber number = DeviceNumber::unpack(record.b);
    const DeviceKey key{record.node(), record.b};
    Attempt& attempt = attempts_[{record.task(), record.extra}];
    if (number.position >= platform.node(record.node()).accelerators.size() || number.unit >= infoOf(key).count ||
        ranges::count(attempt.devices, key) > 0 ||
        !processorCost(*scenario_->graph, platform, record.task(), record.node(), number.position).isPossible()) {
        violation_ = "an attempt takes a device that it cannot use";
        return;
    }
    catchUp(key);
    add(key, &DeviceTimes::attempts, attempt.devices.empty() ? 1 : 0);
    attempt.devices.push_back(key);
    if (devices_[key].users.empty()) charges_.push_back({record.task(), record.node(), 1});
    devices_[key].users.emplace_back(record.task(), record.extra);
}

void DeviceTally::enter(Attempt& attempt, AttemptPhase phase) {
    for (const DeviceKey& key : attempt.devices) {
        catchUp(key);
        if (phase == AttemptPhase::settingUp) add(key, &DeviceTimes::setups, 1);
    }
    if (attempt.phase == AttemptPhase::queueing) usage_.waiting += (now_ - attempt.since).seconds();
    attempt.phase = phase;
    attempt.since = now_;
}

void DeviceTally::end(AttemptKey key) {
    lastEnd_ = now_;
    const auto found = attempts_.find(key);
    if (found == attempts_.end()) return;
    enter(found->second, AttemptPhase::starting);
    for (const DeviceKey& device : found->second.devices) {
        std::vector<AttemptKey>& users = devices_[device].users;
        charges_.push_back({users.front().first, device.first, -1});
        std::erase(users, key);
        if (!users.empty()) charges_.push_back({users.front().first, device.first, 1});
    }
    attempts_.erase(found);
}

DeviceUsage DeviceTally::finish() {
    while (!attempts_.empty()) end(attempts_.begin()->first);
    usage_.all.available = usage_.all.devices * lastEnd_.seconds();
    for (auto& [kind, times] : usage_.byKind) times.available = times.devices * lastEnd_.seconds();
    return usage_;
}

DeviceUsage deviceUsageOf(const Run& run) {
    const RecordBounds bounds(*run.scenario->graph, *run.scenario->platform, 0);
    DeviceTally tally(*run.scenario);
    for (std::size_t i = 0; i < run.trace->size(); ++i)
        if (bounds.fit((*run.trace)[i])) tally.fold((*run.trace)[i]);
    return tally.finish();
}

}  // namespace loom
