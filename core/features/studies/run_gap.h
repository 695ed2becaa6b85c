// Why one run of some work is worse than another: their difference, split into named parts that add up.
#pragma once

#include <cmath>
#include <vector>

#include "core/features/studies/rank_metric.h"
#include "core/results/causes/cause.h"
#include "core/results/trace/explain/task_reasons.h"

namespace loom {

inline constexpr Text kAllElse("all else");  // the name of the small parts together

struct GapPart {
    Message name;
    double amount = 0;  // negative where the worse run gains
    TaskId task = {};   // of the worse run, whose wait shows the part best; may be none()
};

struct RunGap {
    // The parts are waits on the critical path, idle cores where the load is the limit, or else groups of jobs, phases of a
    // request or items of the bill.
    enum class Kind : std::uint8_t { path, load, other };
    Kind kind = Kind::path;
    RankMetric metric{};           // what is split; for a percentile, the mean of its quantity
    double total = 0;              // the worse run's value minus the better one's
    std::vector<GapPart> parts{};  // the largest first, and then the rest as one; empty if the metric has no parts

    [[nodiscard]] std::string signedText(double amount) const { return (amount < 0 ? "−" : "+") + metric.text(std::abs(amount)); }
};

bool mayHaveParts(const Scenario& scenario, const std::string& metric);
// Both runs are complete. Their tasks are matched by name. Thread-safe.
// `bySteps` splits the computing of a makespan by kinds of task, for runs whose tasks differ.
RunGap gapBetween(const Run& worse, const Run& better, const std::string& metric, bool bySteps = false);
// Names the largest parts; empty if the runs are equal.
Message gapSentence(const RunGap& gap, const std::string& nameOfWorse);
// Names the cause, or else the part that loses most; empty if the runs are equal.
Message reasonSentence(const RunGap& gap, const GapCause& cause, const std::string& nameOfWorse);

struct ExplainedWait {
    Time since;  // when the task became ready
    NodeId node;
    Message text;
};
// When the task waited, what ran instead and by which rule. The text is empty if it never committed.
ExplainedWait explainWait(const Run& run, TaskId task, const TaskReasons& reasons);

}  // namespace loom
