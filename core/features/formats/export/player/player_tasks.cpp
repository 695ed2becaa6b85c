// What the player says about each task.
#include <algorithm>
#include <utility>

#include "core/features/formats/export/player/player_data.h"
#include "core/scenario/task_workload.h"
#include "core/systems/system_reasons.h"

namespace loom {

namespace {

constexpr std::size_t kMaxProgressGroups = 6;

// Progress is shown by workload, or by kind of task; the last group takes all that remain and has no name.
PlayerList progressGroups(const Scenario& scenario) {
    const std::size_t count = scenario.members.empty() ? scenario.graph->kindCount() : scenario.members.size();
    PlayerList names;
    for (std::size_t i = 0; i < std::min(count, kMaxProgressGroups); ++i) {
        if (count > kMaxProgressGroups && i + 1 == kMaxProgressGroups)
            names.add(nullptr);
        else if (scenario.members.empty())
            names.add(scenario.graph->kindName(KindId(i)));
        else
            names.add(scenario.members[i].name);
    }
    return names;
}

std::size_t progressGroupOf(const Scenario& scenario, TaskId task) {
    return std::min(scenario.members.empty() ? scenario.graph->kind(task).index() : workloadOf(scenario, task),
                    kMaxProgressGroups - 1);
}

bool causesAnotherAttempt(TaskEvent event) {
    using enum TaskEvent;
    return event == attemptLost || event == attemptFailed || event == outputLost || event == joined || event == groupFailed ||
           event == schedulerLost;
}

// One row a placement: when and where, and the decision if it is known.
PlayerList placementsOf(PlayerData& data, const TaskReasons& reasons) {
    PlayerList placements;
    for (const TaskStep& step : reasons.steps) {
        if ((step.event != TaskEvent::placed && step.event != TaskEvent::joined) || step.at > data.end) continue;
        PlayerList row;
        row.add(step.at, step.node);
        if (const MadeDecision* made =
                reasons.behind({.at = step.at, .node = step.node, .beside = step.event == TaskEvent::joined})) {
            PlayerList candidates;
            for (const Candidate& candidate : made->decision.candidates) candidates.addRow(candidate.node, candidate.score);
            const std::size_t rule = data.text(made->decision.rule);
            row.add(made->at, made->recovery, rule, data.text(made->decision.scoreName), candidates);
        }
        placements.add(row);
    }
    return placements;
}

// By task, under a system: the rules that it applied. Counts them all.
std::vector<PlayerList> ruleSteps(PlayerData& data, std::size_t& sentences) {
    const SystemPlan* plan = data.run.scenario->system.get();
    if (plan == nullptr) return {};
    const Trace& trace = *data.run.trace;
    std::vector<PlayerList> steps(plan->graph->taskCount());
    for (std::size_t i = 0; i < trace.size() && trace[i].time <= data.end; ++i) {
        if (trace[i].kind != RecordKind::ruleApplied || trace[i].subject >= steps.size() || ++sentences > data.limits.steps)
            continue;
        const std::size_t text = data.text(ruleSentence(*plan, trace, i));
        steps[trace[i].subject].addRow(trace[i].time, false, text, PlayerList());
    }
    return steps;
}

}  // namespace

void addTasks(PlayerData& data, const RunBackground& background) {
    const Scenario& scenario = *data.run.scenario;
    std::vector<std::vector<TaskStep>> accounts = taskAccounts(data.run, data.progress);
    const TaskDecisions none;
    PlayerList tasks;
    std::size_t sentences = 0, shown = 0, placed = 0, explained = 0;
    std::vector<PlayerList> applied = ruleSteps(data, sentences);
    for (std::size_t t = 0; t < accounts.size() && !data.progress.cancelled(); ++t) {
        const TaskDecisions& decided = t < background.decisions.size() ? background.decisions[t] : none;
        const TaskReasons reasons{decided.made, std::move(accounts[t]), decided.secondAttempts};
        PlayerList steps = applied.empty() ? PlayerList() : std::move(applied[t]);
        for (const TaskStep& step : reasons.steps) {
            if (step.at > data.end && !step.at.isNever()) continue;
            const Message sentence = sentenceOf(step, scenario);
            const bool cause = causesAnotherAttempt(step.event);
            if (sentence.empty() || (++sentences > data.limits.steps && !cause)) continue;
            PlayerList parts;
            for (const Message& part : sentence.arguments()) parts.add(part.english());
            steps.addRow(step.at, cause, data.text(sentence.pattern()), parts);
        }
        const PlayerList placements = placementsOf(data, reasons);
        shown += steps.size();
        if (placements.size() > 0) ++placed;
        if (placements.size() > 0 && !decided.made.empty()) ++explained;
        tasks.addRow(scenario.graph->name(TaskId(t)), progressGroupOf(scenario, TaskId(t)), steps, placements);
    }
    data.leaveOut(shown, sentences, Text("Of %2 steps in the tasks' histories, %1 are included."));
    data.leaveOut(explained, placed, Text("The scheduler's decisions are included for %1 of %2 tasks."));
    data.set("groups", progressGroups(scenario));
    data.set("tasks", tasks);
}

}  // namespace loom
