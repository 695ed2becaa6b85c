// Switches edge devices off permanently when their batteries are empty, or when they leave.
#pragma once

#include <vector>

#include "core/features/edge/device_meter.h"
#include "sim/loop/logic.h"

namespace loom {

// Must settle after the logics that compute and transfer, and be a reader of the loop's records.
class DeviceShutdown final : public Logic, public RecordReader {
public:
    // `othersTakeTurns`: some logic begins work after all have settled.
    DeviceShutdown(const Run& run, bool othersTakeTurns);

    void start(Context&) override {}
    void handle(const Event& event, Context& context) override;
    void settle(Context& context) override;
    void read(const Record& record) override;
    [[nodiscard]] bool finished() const override { return true; }
    [[nodiscard]] Outcome outcome() const override { return Outcome::finished; }

private:
    const EdgeDevices& devices_;
    DeviceMeter meter_;
    std::vector<NodeId> changed_;  // devices to look at in this instant
    std::vector<Time> alarms_;     // by node: when its timer fires; the id of that timer is the node
    bool othersTakeTurns_;
    Time lastSettled_ = Time::never();
};

}  // namespace loom
