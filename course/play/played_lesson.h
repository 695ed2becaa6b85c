// A lesson with its runs made: figures for its text, verdicts on guesses, the state of its requests.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/progress.h"
#include "core/trace/run.h"
#include "course/format/lesson.h"

namespace loom {

// A recipe with its base looked up and its settings made.
struct RunSetup {
    ScenarioFile file{};
    bool real = false;
    std::uint32_t repeat = 1;  // seeds, counted up from the file's
};

struct LessonMeasure {
    double value = 0;    // SI base unit
    std::string unit{};  // "s", "B", "%" for a share, empty for a count
};

// A run as expressions see it.
struct LessonRun {
    std::string label{};  // its `label:`, else its name; empty where it has no `run` block
    RunSetup setup{};
    RunPtr run{};                                                  // of the first seed; null: a real run that is not made yet
    std::map<std::string, LessonMeasure, std::less<>> measures{};  // means over the seeds
};
using LessonRunPtr = std::shared_ptr<const LessonRun>;

// Simulates, or runs for real. Blocks until it is done or `progress`, which may be null, is cancelled.
Result<LessonRunPtr> makeLessonRun(RunSetup setup, const Progress* progress = nullptr);
// The same of a run that has ended elsewhere; the further seeds of `repeat` are simulated.
Result<LessonRunPtr> adoptLessonRun(RunPtr run, std::uint32_t repeat = 1, const Progress* progress = nullptr);

// `shown` in a condition.
struct ShownLessonRun {
    LessonRunPtr run{};
    bool watched = false;    // played to its end
    std::string selected{};  // name of a task or node; may be empty
};

struct AskSolution {
    double right = 0;                // the choice, counted from 1, or the number in the question's unit
    std::string text{};              // the choice's words, or "9.297 s"
    std::vector<double> tempting{};  // in the question's unit
    bool moment = false;             // the number is a moment of a run, so guesses can be marked on its time axis
};

struct GuessVerdict {
    bool right = false;
    std::string reply{};  // to a tempting answer; may be empty
    AskSolution solution{};
};

// Cheap to copy; const members are thread-safe. Errors name the lesson's file and line.
class PlayedLesson {
public:
    // Makes every simulated run. Blocks; fails with the first fault, or when `progress` is cancelled.
    static Result<PlayedLesson> play(Lesson lesson, const Progress* progress = nullptr);

    // Copies share it, so pointers to its blocks hold for all of them.
    [[nodiscard]] const Lesson& lesson() const { return *lesson_; }
    // Null for an unknown name.
    [[nodiscard]] LessonRunPtr run(std::string_view name) const;

    // The real runs that a part shows or computes with and that are not made yet.
    [[nodiscard]] std::vector<std::string> missingRealRuns(const LessonPart& part) const;
    // A copy that has these real runs, too. Blocks while they run, one after another.
    [[nodiscard]] Result<PlayedLesson> withRealRuns(std::span<const std::string> names, const Progress* progress = nullptr) const;

    // Markdown or a block's words with the runs' figures and without their comments. A figure that cannot be computed, such
    // as one of a missing real run, stays as written.
    [[nodiscard]] std::string filled(std::string_view markdown) const;

    // Both fail while a real run of the question is missing. `guess`: as AskSolution::right; see parseGuess().
    [[nodiscard]] Result<AskSolution> solve(const AskBlock& ask) const;
    [[nodiscard]] Result<GuessVerdict> judge(const AskBlock& ask, double guess) const;

    // What `play:` or `try:` stands for. Runs nothing.
    [[nodiscard]] Result<RunSetup> setupOf(const RunRecipe& recipe) const;
    // Its run: the named one if nothing is changed, else a new one, for which it blocks.
    [[nodiscard]] Result<LessonRunPtr> perform(const RunRecipe& recipe, const Progress* progress = nullptr) const;
    // What a request's controls start from: the opened run if they lead from it to `play`, else `play` without their settings.
    [[nodiscard]] Result<RunSetup> startOf(const DoBlock& request) const;
    // Whether `until` holds. Make `shown` with the `repeat` of startOf().
    [[nodiscard]] Result<bool> isDone(const DoBlock& request, const ShownLessonRun& shown) const;

private:
    std::shared_ptr<const Lesson> lesson_;
    std::map<std::string, std::shared_ptr<const ScenarioFile>, std::less<>> scenarios_;
    std::map<std::string, LessonRunPtr, std::less<>> runs_;
};

}  // namespace loom
