// The columns that a sweep has only where its scenario has several workloads, speculative attempts, checkpoints or a hosted
// scheduler.
#pragma once

#include <string>
#include <vector>

#include "core/results/trace/metrics/metrics.h"
#include "core/results/trace/run.h"

namespace loom {

struct ShapeFigure {
    std::string key;    // in JSON and CSV: "night.response"
    std::string title;  // in tables; empty: not shown there
    double value = 0;   // NaN if the run has no such value
    bool isSeconds = false;
};

// The same keys for every seed of a scenario. Needs the records of attempts.
std::vector<ShapeFigure> shapeFigures(const Run& run, const Metrics& metrics);

}  // namespace loom
