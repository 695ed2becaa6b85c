// One call of a study: the public arguments as sim/features/studies/study takes them, and what it warns of.
#pragma once

#include <set>
#include <span>
#include <string>
#include <vector>

#include "core/include/clusterloom/scenario.h"
#include "sim/session/overrides.h"

namespace clusterloom {

class StudyCall {
public:
    explicit StudyCall(std::span<const Scenario> scenarios);
    StudyCall(const StudyCall&) = delete;
    StudyCall& operator=(const StudyCall&) = delete;

    // One input per scenario. Those without a file are labelled by their name or their place in the list.
    [[nodiscard]] const std::vector<loom::ScenarioInput>& inputs() const { return inputs_; }
    [[nodiscard]] const loom::Caller& caller() const { return caller_; }
    // The distinct warnings, in the order in which they came.
    [[nodiscard]] const std::vector<std::string>& warnings() const { return warnings_; }
    // It names no file for a key that was changed since the file was read.
    [[nodiscard]] Error refusal(const loom::Error& error) const;

private:
    loom::ScenarioInput inputOf(const Scenario& scenario);

    std::vector<loom::ScenarioInput> inputs_;
    std::set<std::string, std::less<>> changedKeys_;
    std::vector<std::string> warnings_;
    std::set<std::string> warned_;
    loom::Caller caller_;
};

// Splits each text at its commas, unless it is the path of a file.
std::vector<std::string> wordsOfOption(const std::vector<std::string>& texts);

}  // namespace clusterloom
