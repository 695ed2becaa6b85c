// A lesson whose runs have been made. It computes the numbers in the text, judges guesses and checks `do` blocks.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "app/features/lessons/course/format/lesson.h"
#include "app/features/lessons/course/play/lesson_run.h"
#include "core/base/progress.h"

namespace loom {

struct AskSolution {
    double right = 0;                // the choice, counted from 1, or the number in the question's unit
    std::string text{};              // the choice's words, or "9.297 s"
    std::vector<double> tempting{};  // in the question's unit
    bool moment = false;             // the number is a moment of a run, so guesses can be marked on its time axis
};

struct GuessVerdict {
    bool right = false;
    std::string reply{};  // the reply to a tempting answer; may be empty
    AskSolution solution{};
    std::optional<double> tempting{};  // the tempting answer that a wrong guess is near
};

// `tolerance` is a share of `target`; the bounds are inclusive.
bool isWithin(double guess, double target, double tolerance);

// `guess` is encoded like AskSolution::right. The computed numbers in the reply are not filled in.
GuessVerdict judgeGuess(const AskBlock& ask, const AskSolution& solution, double guess);

// Cheap to copy, and const members are thread-safe. Errors name the lesson's file and line.
class PlayedLesson {
public:
    // Makes every simulated run. Blocks; fails with the first fault, or when `progress` is cancelled.
    static Result<PlayedLesson> play(Lesson lesson, const Progress* progress = nullptr);
    // Makes the runs that can be made, and adds to `faults` why others cannot. Those that start from a missing one are left out
    // silently. `limit` holds for all simulated runs together, and later for each further run.
    static PlayedLesson playPossible(Lesson lesson, RunLimit limit, std::vector<Error>& faults,
                                     const Progress* progress = nullptr);

    // Copies share the lesson, so pointers to its blocks are valid for all of them.
    [[nodiscard]] const Lesson& lesson() const { return *lesson_; }
    // Null for an unknown name.
    [[nodiscard]] LessonRunPtr run(std::string_view name) const;
    [[nodiscard]] const LessonRuns& runs() const { return runs_; }
    // Whether a recipe can start from this name.
    [[nodiscard]] bool hasBase(std::string_view name) const { return runs_.contains(name) || scenarios_.contains(name); }

    // The real runs that a part shows or computes with and that are not made yet.
    [[nodiscard]] std::vector<std::string> missingRealRuns(const LessonPart& part) const;
    // A copy that has these real runs, too. Blocks while they run, one after another.
    [[nodiscard]] Result<PlayedLesson> withRealRuns(std::span<const std::string> names, const Progress* progress = nullptr,
                                                    RealRunCache* cache = nullptr) const;

    // Fills in the computed numbers and removes their comments. A number that cannot be computed, such as that of a missing real
    // run, stays as written.
    [[nodiscard]] std::string filled(std::string_view markdown) const;

    // Evaluates a `do` block's metric on the student's run, and formats it with its unit.
    [[nodiscard]] Result<std::string> figureOf(const RequestFigure& figure, const ShownLessonRun& inWindow) const;

    // Whether the right answer differs from computer to computer.
    [[nodiscard]] bool isMeasured(const AskBlock& ask) const;
    // Both fail while a real run of the question is missing. `guess`: as AskSolution::right; see parseGuess().
    [[nodiscard]] Result<AskSolution> solve(const AskBlock& ask) const;
    [[nodiscard]] Result<GuessVerdict> judge(const AskBlock& ask, double guess) const;

    // Resolves the recipe of a `play:` or `try:` line without running it.
    [[nodiscard]] Result<RunSetup> setupOf(const RunRecipe& recipe) const;
    // Returns the named run if the recipe changes nothing. Otherwise blocks while it makes a new one.
    [[nodiscard]] Result<LessonRunPtr> perform(const RunRecipe& recipe, const Progress* progress = nullptr) const;
    // The setup that a `do` block's controls start from. This is the opened run if the controls can turn it into `play`, and
    // otherwise `play` without the controls' settings.
    [[nodiscard]] Result<RunSetup> startOf(const DoBlock& request) const;
    // Whether `until` holds for the student's run. The run must also finish if that of `play` does. Make the run with the
    // `repeat` of startOf().
    [[nodiscard]] Result<bool> isDone(const DoBlock& request, const ShownLessonRun& inWindow) const;

private:
    // If a scenario and a run share a name, `run` blocks start from the scenario, and `play` and `try` from the run.
    [[nodiscard]] Result<RunSetup> baseOf(const RunRecipe& recipe, bool scenarioFirst) const;
    [[nodiscard]] Result<LessonRun> makeRun(const RunBlock& block, RunLimit limit, const Progress* progress) const;

    std::shared_ptr<const Lesson> lesson_;
    std::map<std::string, std::shared_ptr<const ScenarioFile>, std::less<>> scenarios_;
    LessonRuns runs_;
    RunLimit limit_;
};

}  // namespace loom
