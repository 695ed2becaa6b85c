#include "sim/plan/default_question.h"

#include <algorithm>

#include "core/base/ranges.h"
#include "core/scenario/input_kind.h"
#include "core/scenario/own_system.h"
#include "core/systems/system.h"
#include "sim/plan/round_values.h"

namespace loom {

namespace {

bool hasAssumedCluster(const PlanSubject& subject) {
    const ScenarioFile& file = *subject.file;
    const auto* log = std::get_if<FileReference>(&file.workload);
    if (const auto* nodes = std::get_if<FileReference>(&file.platform)) return log != nullptr && nodes->path == log->path;
    const auto* given = std::get_if<Spec>(&file.platform);
    if (given == nullptr) return false;
    if (*given == clusterOfLog(subject.scenario->report) || *given == fittingPlatform(file)) return true;
    Spec builder = *given;
    // A workflow that is opened alone gets the cores of its widest task.
    ranges::erase_if(builder.arguments, [&](const auto& argument) {
        return argument.first == "cores" && subject.cluster.cores == subject.leastCores;
    });
    return builder == std::get<Spec>(ScenarioFile{}.platform);
}

}  // namespace

std::string statedGoal(const ScenarioFile& file) { return file.question ? file.question->goal : std::string(); }

std::optional<Axis> statedAxis(const PlanSubject& subject) {
    const std::optional<ScenarioQuestion>& question = subject.file->question;
    if (!question || question->goal.empty() || !subject.variation->valueAt(question->slider)) return std::nullopt;
    return Axis{question->slider, question->values};
}

std::string usualGoal(const PlanSubject& subject) {
    if (std::string stated = statedGoal(*subject.file); !stated.empty()) return stated;
    const std::string& stated = subject.defaultGoals.stated;
    const std::optional<RelativeGoal>& goal = subject.defaultGoals.relative;
    if (!goal) return stated;
    return stated + (stated.empty() ? "" : "; ") + goal->wording +
           durationPhrase(roundedUpTime(std::max(goal->today * goal->factor, goal->least)));
}

std::optional<Axis> usualSystemAxis(const PlanSubject& subject) {
    const auto& plan = subject.scenario->system;
    if (plan == nullptr || !plan->system->variesByDefault || subject.ofPeople) return std::nullopt;
    return Axis{std::string("system.") + plan->system->variedParameter, plan->system->variedValues};
}

Message assumedGoalSentence(const PlanSubject& subject) {
    return Message("No goal was given, so this assumes %hint{--goal }'%1'.", {usualGoal(subject)});
}

Message assumedClusterSentence(const PlanSubject& subject) {
    if (!hasAssumedCluster(subject)) return {};
    return Message("Today's cluster is assumed to have %1 %plural{node|nodes}1, with %2 %plural{core|cores}2 in all.",
                   {subject.cluster.nodes, subject.cores});
}

}  // namespace loom
