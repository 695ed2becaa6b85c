// Turns the lines of an exercise about a program into its steps and its scenario.
#pragma once

#include <set>

#include "core/features/programs/exercise/exercise_kinds.h"
#include "core/features/programs/exercise/sentence_pattern.h"

namespace loom {

class ScriptReader {
public:
    // `exercise` has its kind, its processes and its file without any steps, and outlives the reader. `names` is that file.
    ScriptReader(Exercise& exercise, ScenarioPtr names) : made_(exercise), names_(std::move(names)) {}

    Status read(std::string_view line, int number);
    // Completes the scenario.
    void finish();

private:
    struct Said {
        const ExerciseSentence* sentence;
        PatternSlots slots;
    };

    // Empty unless the whole line consists of sentences.
    [[nodiscard]] std::vector<Said> sentencesOf(LineWords words) const;
    [[nodiscard]] Error notUnderstood(const LineWords& words) const;
    [[nodiscard]] ProgramSpec& program() const { return made_.file.programs.front(); }
    [[nodiscard]] std::string processIn(const PatternSlots& slots, const char* slot) const;
    ExerciseStep& addStep(ExerciseStep::Kind kind, bool takesTime);
    Status useOnce(const std::string& what, const std::string& value);

    Status apply(const Said& said);
    Status addInput(const Said& said);
    Result<std::string> bodyOf(const Said& said);
    Result<std::string> startingStateOf(const Said& said);
    Status setParameter(const Said& said);
    Status addArrival(const PatternSlots& slots);
    Status changeLife(const std::string& node, bool comesUp);
    Status readFailure(const LineWords& words, std::string_view line);

    Exercise& made_;
    ScenarioPtr names_;
    int line_ = 0;
    Time now_;                                   // of the last step
    std::vector<MessageFault> arrivals_, late_;  // the rules that hold messages
    std::set<std::string> used_;
};

}  // namespace loom
