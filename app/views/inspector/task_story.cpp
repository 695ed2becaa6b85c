#include "app/views/inspector/task_story.h"

#include <algorithm>
#include <cmath>

#include "app/common/picture/fault_request.h"
#include "app/models/record_text.h"
#include "app/session/engine/job_ledger.h"
#include "app/text/job_messages.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/scheduler_text.h"
#include "app/text/system_text.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/results/trace/place_messages.h"
#include "core/scenario/scheduler_choice.h"
#include "core/schedule/decision_messages.h"
#include "core/schedule/own_schedulers.h"

namespace loom {

namespace {

using MomentKind = TaskMoment::Kind;

bool takesNode(const TaskMoment& moment) { return moment.kind == MomentKind::placed || moment.kind == MomentKind::began; }

}  // namespace

TaskStory::TaskStory(const ViewState& view, const TaskReasons& reasons)
    : view_(view),
      reasons_(reasons),
      scenario_(*view.run()->scenario),
      task_(view.selection().task()),
      status_(view.replay()->tasks()[task_.index()]),
      passed_(
          static_cast<std::size_t>(ranges::upper_bound(reasons.way, view.cursor(), {}, &TaskMoment::at) - reasons.way.begin())) {
    if (status_.state == TaskState::notAdded) return;
    const std::vector<TaskMoment>& way = reasons.way;
    const NodeId node = passed_ > 0 && takesNode(way[passed_ - 1]) ? way[passed_ - 1].node : status_.node;
    for (std::size_t i = passed_; i-- > 0 && move_ == nullptr;)
        if (takesNode(way[i]) && way[i].node == node) move_ = &way[i];
    for (std::size_t i = passed_; i < way.size() && move_ == nullptr; ++i)
        if (takesNode(way[i])) move_ = &way[i];
    if (move_ != nullptr) decision_ = reasons.behind(*move_);
}

QString TaskStory::nodeName(NodeId node) const { return RecordText::node(node, *scenario_.platform, view_.aliases()); }

QString TaskStory::timeText(Time time) const {
    return isOfJobs(scenario_) ? clockText(time, scenario_.begins()) : secondsTextBeside(time.seconds(), view_.end().seconds());
}

QString TaskStory::title() const {
    const QString task = view_.nameOf(scenario_.graph->name(task_));
    const NodeId place = move_ != nullptr ? move_->node : status_.node;
    if (!place.valid() || status_.state == TaskState::failed)
        return labelled(task, RecordText::state(status_.state, *scenario_.graph));
    const QString node = nodeName(place);
    const bool again = move_ != nullptr ? move_->attempt > 0 : status_.attempts > 1;
    if (status_.state == TaskState::running) return (again ? tr("%1 runs again, on %2") : tr("%1 runs on %2")).arg(task, node);
    if (status_.state == TaskState::done) return (again ? tr("%1 ran again, on %2") : tr("%1 ran on %2")).arg(task, node);
    return (again ? tr("%1 is to run again, on %2") : tr("%1 is to run on %2")).arg(task, node);
}

QString TaskStory::lostResult(const TaskMoment& moment) const {
    constexpr std::size_t kMaxNamed = 3;
    const TaskGraph& graph = *scenario_.graph;
    const std::vector<TaskId>& readers = moment.neededBy;
    const KindId kind = graph.kind(readers.front());
    QString who = tr("%1 tasks").arg(countText(readers.size()));
    if (readers.size() <= kMaxNamed) {
        QStringList names;
        for (const TaskId reader : readers) names << view_.nameOf(graph.name(reader));
        who = listed(names);
    } else if (ranges::all_of(readers, [&](TaskId reader) { return graph.kind(reader) == kind; })) {
        who = tr("%1 %2 tasks").arg(countText(readers.size()), taskKindText(view_.aliases().nameOf(graph.kindName(kind))));
    }
    return (moment.nodeDown ? tr("Its result was stored only on %1, which went down at %2, and %3 still needed it.")
                            : tr("The last replica of its result was lost with %1, and at %2 %3 needed it again."))
        .arg(nodeName(moment.node), secondsTextBeside(moment.at.seconds(), view_.end().seconds()), who);
}

TaskStory::Paragraph TaskStory::isItRight() const {
    constexpr qsizetype kMaxSaid = 4;
    QStringList said;
    for (const TaskStep& step : reasons_.steps)
        if (step.at <= view_.cursor() &&
            (step.event == TaskEvent::voted || step.event == TaskEvent::corrupted || step.event == TaskEvent::wrongInput))
            said << messageText(sentenceOf(step, scenario_));
    return {tr("Is it right?"), joinedSentences(said.last(std::min(kMaxSaid, said.size())))};
}

TaskStory::Paragraph TaskStory::whyAgain() const {
    if (scenario_.system) return {};  // a system gives its own reasons
    const TaskStep* loss = reasons_.lastLoss(view_.cursor());
    if (loss != nullptr && loss->event == TaskEvent::dropped)
        return {tr("Why was it dropped?"), messageText(sentenceOf(*loss, scenario_))};
    if (secondAttempt() && scenario_.file.copies.count > 1)
        return {tr("Why again?"), tr("The scenario runs %1 replicas of every task.").arg(scenario_.file.copies.count)};
    if (secondAttempt())
        return {tr("Why again?"),
                tr("The first attempt exceeded the scenario's straggler threshold, so a speculative attempt began at %1.")
                    .arg(secondsTextBeside(move_->at.seconds(), view_.end().seconds()))};
    if (loss == nullptr) return {};
    const QString question = move_ == nullptr || move_->attempt == 0 ? tr("What happened?") : tr("Why again?");
    for (const TaskMoment& moment : reasons_.way)
        if (moment.at == loss->at && !moment.neededBy.empty()) return {question, lostResult(moment)};
    return {question, messageText(sentenceOf(*loss, scenario_))};
}

TaskStory::Paragraph TaskStory::whyThere() const {
    if (move_ == nullptr || scenario_.system) return {};
    const QString node = nodeName(move_->node), question = tr("Why %1?").arg(node);
    if (const Spec& own = schedulerOf(scenario_, task_); namesOwnScheduler(own))
        return {question, tr("%1 chose it. It is a part of another program, and cannot be asked here.").arg(toQString(own.name))};
    if (decision_ == nullptr)
        return {question, view_.run()->world == WorldKind::real ? tr("Only a simulated run can be asked.")
                                                                : tr("No decision is recorded for this placement.")};
    const QString at = timeText(decision_->at), rule = messageText(decision_->decision.rule);
    if (decision_->recovery) return {question, tr("At %1 the plan was repaired by this rule: %2.").arg(at, rule)};
    const QString scheduler = withSchedulerTitles(schedulerOf(scenario_, task_).name);
    if (rule.isEmpty()) return {question, tr("At %1 %2 chose it and named no rule.").arg(at, scheduler)};
    return {question, tr("At %1 %2 chose it by this rule: %3.").arg(at, scheduler, rule)};
}

QString TaskStory::comparedWith(const std::string& node) const {
    const QString name = view_.nameOf(node);
    const NodeId id = scenario_.platform->find(node);
    if (!id.valid()) return tr("This cluster has no %1.").arg(name);
    if (decision_ == nullptr) return {};
    const Decision& decision = decision_->decision;
    const Time at = decision_->at;
    const auto other = ranges::find(decision.candidates, id, &Candidate::node);
    if (other == decision.candidates.end() || !std::isfinite(other->score)) {
        const bool down = ranges::any_of(scenario_.file.failures.crashes, [&](const NodeCrash& crash) {
            return isOfNode(crash, id, *scenario_.platform) && crash.at <= at && at - crash.at < crash.repair;
        });
        return (down ? tr("Here %1 was down at %2.") : tr("Here %1 was not among the possible nodes at %2."))
            .arg(name, secondsTextBeside(at.seconds(), view_.end().seconds()));
    }
    const Candidate* chosen = chosenOf(decision);
    if (chosen == nullptr || runnerUp(decision) == nullptr) return tr("This rule does not compare nodes.");
    return tr("Here the rule compared %1: %2 on %3 against %4 on %5.")
        .arg(messageText(decision.scoreName), toQString(formatNumber(chosen->score, 4)), nodeName(chosen->node),
             toQString(formatNumber(other->score, 4)), name);
}

TaskStory::Paragraph TaskStory::whyNotAsBefore() const {
    if (move_ == nullptr || move_->attempt > 0 || !view_.ghost()) return {};
    const auto there = ranges::find(reasons_.otherHistory, MomentKind::began, &TaskMoment::kind);
    if (there == reasons_.otherHistory.end()) return {};
    const std::string& node = view_.ghost()->scenario->platform->node(there->node).name;
    if (node == scenario_.platform->node(move_->node).name) return {};
    const QString before = tr("In the baseline it began on %1, at %2.")
                               .arg(view_.nameOf(node), secondsTextBeside(there->at.seconds(), view_.end().seconds()));
    return {tr("Why not %1?").arg(view_.nameOf(node)), joinedSentences({before, comparedWith(node)})};
}

QString TaskStory::momentPhrase(std::size_t index) const {
    const TaskMoment& moment = reasons_.way[index];
    const QString node = nodeName(moment.node);
    switch (moment.kind) {
        case MomentKind::placed:
            return moment.bytes > 0 ? tr("goes to %1, loads %2").arg(node, quantityText(moment.bytes, Dimension::bytes))
                                    : tr("goes to %1").arg(node);
        case MomentKind::began:
            return (moment.beside        ? tr("also runs on %1")
                    : moment.attempt > 0 ? tr("runs again on %1")
                                         : tr("runs on %1"))
                .arg(node);
        case MomentKind::done:
            return (scenario_.graph->outputs(task_).empty() ? tr("done on %1") : tr("done; the result is on %1")).arg(node);
        case MomentKind::failed:
            return (moment.nodeDown ? tr("%1 goes down, the attempt is lost") : tr("the attempt on %1 ends without a result"))
                .arg(node);
        case MomentKind::stopped:
            if (ranges::any_of(reasons_.steps, [&](const TaskStep& step) {
                    return step.event == TaskEvent::voted && step.at == moment.at && step.node == moment.node;
                }))
                return tr("the replica on %1 has voted").arg(node);
            return (scenario_.system ? tr("stopped on %1") : tr("stopped on %1: another attempt was first")).arg(node);
        case MomentKind::resultLost:
            return moment.nodeDown ? tr("%1 goes down, the result is lost").arg(node) : tr("its lost result is needed again");
        case MomentKind::takenBack:
            return moment.nodeDown ? tr("%1 goes down, the task starts over").arg(node) : tr("starts over");
    }
    return {};
}

}  // namespace loom
