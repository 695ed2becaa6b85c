// One run of a lesson, with its metrics.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>

#include "core/base/progress.h"
#include "core/results/trace/run.h"

namespace loom {

// A recipe with its base resolved and its settings applied.
struct RunSetup {
    ScenarioFile file{};
    bool real = false;
    std::uint32_t repeat = 1;  // the number of seeds, counting up from the scenario's seed
};

struct LessonMeasure {
    double value = 0;    // SI base unit
    std::string unit{};  // "s", "B", "%" for a share, empty for a number
    bool whole = false;  // the value is a count
};

struct MeasureValue;
LessonMeasure lessonMeasure(const MeasureValue& measure);

// A run as expressions see it.
struct LessonRun {
    std::string label{};  // its `label:`, else its name; empty where it has no `run` block
    RunSetup setup{};
    RunPtr run{};  // the run of the first seed; null: a real run that is not made yet
    std::map<std::string, LessonMeasure, std::less<>> measures{};  // means over the seeds
    Message failure{};                                             // why a seed's run failed or got stuck; empty if all finished
    double seconds = 0;                                            // processor time that simulating took
};
using LessonRunPtr = std::shared_ptr<const LessonRun>;

using LessonRuns = std::map<std::string, LessonRunPtr, std::less<>>;

// Real runs take seconds, so translations of a lesson share them. The key is the scenario and its folder.
using RealRunCache = std::map<std::string, LessonRun>;

// The limits beyond which a run is stopped with an error.
struct RunLimit {
    double simulated = 60;  // s of processor time
    double real = 600;      // s
};

// Simulates, or runs for real. Blocks until it is done or `progress`, which may be null, is cancelled.
Result<LessonRunPtr> makeLessonRun(RunSetup setup, const Progress* progress = nullptr, RunLimit limit = {});
// Wraps a run that was made elsewhere, and simulates the further seeds of `repeat`.
Result<LessonRunPtr> adoptLessonRun(const RunPtr& run, std::uint32_t repeat = 1, const Progress* progress = nullptr);

// Copies the run up to `cut`, without plan, totals, metrics and outcome. At time zero no record is kept, except with `keepsStart`
// those of a run without tasks.
RunPtr pastOfRun(const Run& run, Time cut, bool keepsStart = false);

// The value of the variable `shown` in a condition.
struct ShownLessonRun {
    LessonRunPtr run{};
    bool watched = false;    // played to its end
    std::string selected{};  // name of a task or node; may be empty
};

}  // namespace loom
