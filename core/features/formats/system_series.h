// A run under a system over time: the rates of its flows, its attempts by phase, and its gauges.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "core/model/record/trace.h"
#include "core/systems/system.h"

namespace loom {

struct Scenario;

// Means over equal steps from time 0 to the end of the run. Step i begins at i x `step`. What never occurs has no values.
struct SystemSeries {
    double step = 0;  // s
    std::size_t steps = 0;
    // B/s by FlowPurpose. The bytes of a flow that arrived are spread evenly over its time; one that broke counts nothing. Reads
    // and writes of a store count as input and output, transfers of objects as `object`.
    std::array<std::vector<double>, kFlowPurposes> rates{};
    std::array<std::vector<double>, kAttemptPhases> attempts{};  // by AttemptPhase
    std::vector<std::vector<double>> gauges = {};                // by gauge; of one by node, the sum of all nodes
};

// O(records + steps). Records that do not fit the plan are skipped. Without `scenario`, writes to its store are left out.
SystemSeries systemSeries(const SystemPlan& plan, const Trace& trace, std::size_t steps, const Scenario* scenario = nullptr);

// A gauge has this value from then on.
struct GaugePoint {
    Time time;
    double value = 0;
};
// The last value of the gauge in each instant: by node, or in one list for a gauge of the whole system. O(records).
std::vector<std::vector<GaugePoint>> gaugeSeries(const SystemPlan& plan, const Trace& trace, std::uint16_t gauge);

}  // namespace loom
