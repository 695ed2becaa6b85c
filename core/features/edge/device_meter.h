// The energy that edge devices use, read from records. The simulation empties batteries by the same meter.
#pragma once

#include <vector>

#include "core/model/platform/edge_devices.h"
#include "core/results/trace/metrics/metrics.h"
#include "core/results/trace/metrics/metrics_series.h"

namespace loom {

// In J. `computing` is what busy cores draw beyond the idle power.
struct DeviceJoules {
    double idle = 0, computing = 0, radio = 0, tail = 0;
    [[nodiscard]] double total() const { return idle + computing + radio + tail; }
};

// The run's platform must have edge devices, and its scenario must outlive the meter. Time only moves forward.
class DeviceMeter {
public:
    // `levels` may be null; otherwise it gets what batteryLevels() returns.
    explicit DeviceMeter(const Run& run, std::vector<Series>* levels = nullptr);

    // Returns the devices whose power the record has changed, until the next call.
    std::span<const NodeId> fold(const Record& record);
    // Folds all records of the run. A tail that outlasts the run is charged in full.
    void foldAll(const Trace& trace);
    // Charges every device until `end`, and if the run ends there, the rest of its tail.
    void advanceAll(Time end, bool endsRun);

    [[nodiscard]] const DeviceJoules& used(NodeId device) const { return rows_[device.index()].used; }
    [[nodiscard]] bool isUp(NodeId device) const { return rows_[device.index()].isUp; }
    [[nodiscard]] Time lastUp(NodeId device) const { return rows_[device.index()].lastUp; }
    // When the battery is empty if the device goes on as it is; never() without a battery.
    [[nodiscard]] Time emptyAt(NodeId device) const;

private:
    struct Row {
        const DevicePower* power = nullptr;  // null for a node that is no device
        double cores = 1;
        std::int64_t busy = 0, sending = 0, receiving = 0;
        bool isUp = true;
        Time since, tailEnd, lastUp;
        DeviceJoules used;

        [[nodiscard]] DeviceJoules perSecond() const;  // from `since` on
        [[nodiscard]] double joulesLeft() const;
    };
    Row* advance(NodeId node, Time now);
    void countTransfer(NodeId node, std::int64_t Row::*count, const Record& record);

    std::vector<Row> rows_;  // by node
    BusyCores busy_;
    std::vector<NodeId> changed_;
    std::vector<Series>* levels_;
};

// By node: the charge from 0 to 1, with straight lines between the points. A series is empty for a node without a battery, and
// where the run did not keep all records.
std::vector<Series> batteryLevels(const Run& run);
// The series must not be empty.
double batteryLevelAt(const Series& levels, Time time);

}  // namespace loom
