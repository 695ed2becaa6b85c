// What became of the requests and the edge devices of a run.
#pragma once

#include <array>
#include <optional>
#include <vector>

#include "core/features/edge/device_meter.h"

namespace loom {

struct DeviceSummary {
    NodeId node;
    DeviceJoules used;
    std::optional<double> charge = {};  // at the end, from 0 to 1; none without a battery
    std::optional<double> life = {};    // s that the battery lasts at the device's mean power
    std::uint64_t handovers = 0;
    Reason gone = Reason::none;  // or batteryEmpty, or deviceLeft
};

struct EdgeSummary {
    std::size_t requests = 0;
    std::vector<double> requestTimes;          // s from release to result, of the answered requests, ascending
    std::array<std::size_t, 3> tasksByTier{};  // by NodeTier: finished tasks that originate on a device and are not pinned
    std::size_t offloaded = 0;                 // those of them that ran on another node than their origin
    std::vector<DeviceSummary> devices;        // empty unless the run kept all records
};

// Whether the scenario has edge devices, or requests of devices.
bool isEdgeScenario(const Scenario& scenario);
bool hasDeviceRequests(const Scenario& scenario);
// By task, in s: the latest release of the task and its ancestors. A graph may state a request's arrival on its first task only.
std::vector<double> requestArrivals(const TaskGraph& graph);
// The run must have kept the records of tasks.
EdgeSummary edgeSummaryOf(const Run& run);

}  // namespace loom
