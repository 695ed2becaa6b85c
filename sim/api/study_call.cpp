#include "sim/api/study_call.h"

#include <filesystem>

#include "core/api/access.h"
#include "core/scenario/json_paths.h"
#include "core/scenario/setting_text.h"
#include "sim/features/studies/sweep/axis.h"

namespace clusterloom {

StudyCall::StudyCall(std::span<const Scenario> scenarios) {
    caller_.warn = [this](const loom::Message& warning) {
        const std::string text = warning.english();
        if (warned_.insert(text).second) warnings_.push_back(text);
    };
    std::set<std::string> names;
    for (const Scenario& scenario : scenarios) {
        loom::ScenarioInput& input = inputs_.emplace_back(inputOf(scenario));
        if (!input.label.empty() || !input.file) continue;
        std::string& name = input.file->name;
        const std::string number = std::to_string(inputs_.size());
        if (name.empty()) name = scenarios.size() == 1 ? "scenario" : "scenario " + number;
        if (!names.insert(name).second) name += " #" + number;
        input.label = name;
    }
}

loom::ScenarioInput StudyCall::inputOf(const Scenario& scenario) {
    const Result<ScenarioHistory> history = ScenarioAccess::history(scenario);
    if (!history)
        return {{}, {}, loom::Error{history.error().file, history.error().place, loom::Message::verbatim(history.error().cause)}};
    loom::ScenarioInput input{history->source, history->source, history->file, history->named, history->imports};
    if (input.file->name.empty()) input.file->name = std::filesystem::path(input.path).stem().string();
    for (const loom::Setting& change : history->changes) changedKeys_.emplace(loom::topKeyOf(loom::canonicalPath(change.path)));
    return input;
}

Error StudyCall::refusal(const loom::Error& error) const {
    return {changedKeys_.contains(loom::topKeyOf(error.place)) ? "" : error.file, error.place, error.cause.english()};
}

std::vector<std::string> wordsOfOption(const std::vector<std::string>& texts) {
    std::vector<std::string> words;
    for (const std::string& text : texts) {
        const bool whole = text.starts_with('{') || loom::isFile(text);
        for (std::string& word : whole ? std::vector{text} : loom::splitList(text)) words.push_back(std::move(word));
    }
    return words;
}

}  // namespace clusterloom
