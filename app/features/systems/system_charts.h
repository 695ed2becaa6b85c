// The curves of a run under a system, grouped into charts. Plain data; any thread.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include <QString>

#include "core/results/trace/run.h"
#include "core/systems/system_records.h"

namespace loom {

// The colours of curves: of each phase as in the timeline, of each phase at full strength, and of single nodes.
inline constexpr std::uint8_t kFirstStrongInk = kAttemptPhases, kFirstNodeInk = 2 * kAttemptPhases;

struct SystemCurve {
    QString name{};  // empty if the chart's title names the curve
    std::uint8_t ink = 0;
    std::vector<double> values{};  // by step
    bool isLine = false;           // a line of each step's peak, instead of a stacked area of means
    QString exportName{};          // what names the curve in exports, if that differs
};

struct SystemChart {
    struct Point {
        double seconds = 0, value = 0;
    };
    QString key{};  // stable: command lines hold it
    QString title{};
    Dimension dimension = Dimension::number;
    std::vector<SystemCurve> curves{};
    std::vector<Point> published{};
    QString publishedBy{};
    bool isUsual = true;  // shown by default
};

struct SystemCharts {
    RunPtr run{};
    double step = 0;  // s
    std::size_t steps = 0;
    std::vector<SystemChart> charts{};
};
using SystemChartsPtr = std::shared_ptr<const SystemCharts>;

// Reads the records published so far. O(records) for each per-node gauge.
SystemChartsPtr readSystemCharts(const RunPtr& run);

}  // namespace loom
