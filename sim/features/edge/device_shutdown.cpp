#include "sim/features/edge/device_shutdown.h"

#include <algorithm>
#include <utility>
#include <variant>

namespace loom {

DeviceShutdown::DeviceShutdown(const Run& run, bool othersTakeTurns)
    : devices_(*run.scenario->platform->edgeDevices()),
      meter_(run),
      alarms_(run.scenario->platform->nodeCount(), Time::never()),
      othersTakeTurns_(othersTakeTurns) {
    for (const EdgeDevice& device : devices_.all()) changed_.push_back(device.node);
}

void DeviceShutdown::read(const Record& record) {
    for (const NodeId node : meter_.fold(record)) changed_.push_back(node);
}

// Timers cannot be cancelled, so one that an earlier alarm has replaced still fires.
void DeviceShutdown::handle(const Event& event, Context& context) {
    const auto* timer = std::get_if<TimerFired>(&event);
    if (timer == nullptr || timer->id >= alarms_.size() || alarms_[timer->id] != context.now()) return;
    alarms_[timer->id] = Time::never();
    changed_.emplace_back(timer->id);
}

void DeviceShutdown::settle(Context& context) {
    const Time now = context.now();
    // One more round of this instant shows what the turns have begun.
    if (othersTakeTurns_ && (std::exchange(lastSettled_, now) != now || !changed_.empty()))
        context.request(Timer{NodeId::none().value, Time::zero(), true});
    for (const NodeId node : changed_) {
        if (!meter_.isUp(node)) continue;  // its repair brings it here again
        const Time empty = meter_.emptyAt(node), due = std::min(empty, devices_.find(node)->leaves);
        if (due <= now) {
            context.request(SwitchNode{node, SwitchNode::To::off, due == empty ? Reason::batteryEmpty : Reason::deviceLeft});
        } else if (due < alarms_[node.index()]) {
            alarms_[node.index()] = due;
            context.request(Timer{node.value, due - now, true});
        }
    }
    changed_.clear();
}

}  // namespace loom
