#include "sim/features/programs/exercise_solution.h"

#include <set>

#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/features/programs/results/program_checks.h"
#include "core/model/process/happens_before.h"
#include "sim/session/session.h"

namespace loom {
namespace {

using StepKind = ExerciseStep::Kind;

struct BrokenRule {
    Message why{}, sentence{};
    Time at{};
};

// A rule that breaks only at the end says that something is unfinished, which an exercise may leave so.
std::optional<BrokenRule> brokenRuleOf(const Exercise& exercise, const Run& run) {
    const std::vector<ProgramCheck> checks = checkPrograms(run);
    if (checks.empty() || checks.front().validity != Validity::invalid || checks.front().at >= exercise.file.until) return {};
    const ProgramCheck& check = checks.front();
    const Message rule = Message::ofRegistry(check.rule);
    const ProcessId process = processOfRecord((*run.trace)[check.record]);
    if (run.scenario->population->hasJsonPrograms() || !process.valid())
        return BrokenRule{check.text, Message("The rule '%1' is broken: %2.", {rule, check.text}), check.at};
    // The texts of Raft's rules have names such as "exercise.B", which no script uses.
    const Message why("%1 breaks the rule '%2'", {exercise.processes[process.index()], rule});
    return BrokenRule{why, Message("%1.", {why}), check.at};
}

class StepChecker {
public:
    StepChecker(const Exercise& exercise, const Run& run) : exercise_(exercise), run_(run), ordered_(orderedRunOf(run)) {}

    // The mistake of the earliest line.
    std::optional<ExerciseMistake> check() {
        if (!ordered_.isWhole)
            blame(ordered_.events.back(), Message("the processes do not come to rest, or the exercise has more than %1 events",
                                                  {OrderedRun::kMaxEvents}));
        else if (!run_.failure.empty())
            blame(ordered_.events.back(), run_.failure);
        if (first_) return first_;
        for (const OrderedEvent& event : ordered_.events)
            if (exercise_.kind->objection != nullptr) blame(event, exercise_.kind->objection(exercise_, ordered_, event));
        for (const ExerciseStep& step : exercise_.steps) blame(step.line, whyImpossible(step));
        if (!first_) blameStartingState();
        return first_;
    }

private:
    // A correct algorithm breaks its rules only from a state that it cannot reach. Raft's faster kinds of reads may be stale.
    void blameStartingState() {
        int line = 0;
        for (const ExerciseStep& step : exercise_.steps)
            if (step.at == Time::zero() && step.kind == StepKind::input) line = step.line;
        const std::string* reads = exercise_.file.programs.front().run.find("reads");
        const bool isCorrect = plantedBugOf(exercise_).empty() && (reads == nullptr || *reads == "index");
        if (const auto broken = line > 0 ? brokenRuleOf(exercise_, run_) : std::nullopt;
            broken && (isCorrect || broken->at == Time::zero()))
            blame(line, unreachableStart(broken->why));
    }

    void blame(int line, const Message& why) {
        if (!why.empty() && (!first_ || line < first_->line)) first_ = {line, why};
    }

    // At time zero that is a line about the same process, or else the first one.
    void blame(const OrderedEvent& event, const Message& why) {
        int line = exercise_.firstLine;
        for (const ExerciseStep& step : exercise_.steps)
            if (step.at <= event.time && step.kind != StepKind::fault &&
                (step.at > Time::zero() || step.process == event.process))
                line = step.line;
        blame(line, why);
    }

    [[nodiscard]] bool fits(const MessageFault& rule, const OrderedMessage& message) const {
        const auto is = [&](const std::string& name, ProcessId process) {
            return name == "*" || name == run_.scenario->population->processes[process.index()].name;
        };
        const Time sent = ordered_.events[message.sent].time;
        return is(rule.from, ordered_.senderOf(message)) && is(rule.to, message.to) && sent >= rule.at &&
               sent - rule.at < rule.duration && (rule.type.empty() || message.content.fits(rule.type));
    }

    [[nodiscard]] Message whyNoArrival(const ExerciseStep& step) const {
        constexpr Text kReasons[]{Text("no such message has been sent"), Text("that message has arrived already"),
                                  Text("both copies of that message have arrived already, together"),
                                  Text("that message is lost"),
                                  Text("that message cannot overtake an earlier one on its channel")};
        int why = 0;
        for (const OrderedMessage& message : ordered_.messages) {
            if (!fits(step.messages, message)) continue;
            const Time reached = message.reached ? ordered_.events[*message.reached].time : Time::never();
            if (reached >= step.at && reached < step.at + Time::fromSeconds(0.5)) return {};
            why = std::max(why, reached < step.at ? (message.isDuplicate ? 2 : 1) : message.isLost ? 3 : 4);
        }
        return kReasons[why];
    }

    [[nodiscard]] Message whyNoFault(const MessageFault& rule) const {
        std::set<std::string> sent;
        bool isLost = false;
        for (const OrderedMessage& message : ordered_.messages) {
            if (fits({.at = rule.at, .duration = rule.duration}, message)) sent.insert(message.content.type);
            if (!fits(rule, message)) continue;
            if (rule.loss > 0 || !message.isDropped) return {};
            isLost = true;
        }
        if (isLost) return Message("that message is lost");
        return Message("no such message is sent%select{| in the step before this line}1%select{|; there are %3}2",
                       {rule.at > Time::zero(), !sent.empty(), joinTexts(sent, ", ")});
    }

    [[nodiscard]] Message whyImpossible(const ExerciseStep& step) const {
        if (step.kind == StepKind::arrival) return whyNoArrival(step);
        if (step.kind == StepKind::fault) return whyNoFault(step.messages);
        if ((step.kind != StepKind::input && step.kind != StepKind::timeout) || step.at == Time::zero()) return {};
        if (*exercise_.kind->program == 0) return {};  // one's own program may change what it does not show
        const auto hasEffect = [&](const OrderedEvent& each) {
            return each.time == step.at && each.process == step.process && each.hasEffect;
        };
        if (ranges::any_of(ordered_.events, hasEffect)) return {};
        return Message(step.kind == StepKind::timeout ? Text("%1 is not waiting for anything")
                                                      : Text("%1 does nothing in its present state"),
                       {exercise_.processes[step.process.index()]});
    }

    const Exercise& exercise_;
    const Run& run_;
    OrderedRun ordered_;
    std::optional<ExerciseMistake> first_;
};

void solveHistory(ExerciseSolution& made) {
    const ClientHistory& history = *made.exercise.history;
    const bool hasTimes = made.exercise.hasTimes;
    const RegisterOrder strict =
        hasTimes ? findRegisterOrder(history, ConsistencyModel::linearizable) : RegisterOrder{Validity::invalid};
    made.isLinearizable = strict.validity == Validity::valid;
    const RegisterOrder loose = made.isLinearizable ? strict : findRegisterOrder(history, ConsistencyModel::sequential);
    const bool isSequential = loose.validity == Validity::valid;
    if (isSequential) made.order = loose.operations;
    if (loose.validity == Validity::invalid) made.conflict = loose.stuck;
    if (isSequential && hasTimes && strict.validity == Validity::invalid) made.conflict = strict.stuck;
    made.conclusion.answer =
        strict.validity == Validity::undecided || loose.validity == Validity::undecided
            ? Message("There are too many orders to try.")
        : made.isLinearizable ? Message("The history is linearizable, and so it is sequentially consistent too.")
        : !isSequential       ? Message("The history is not sequentially consistent, and so it is not linearizable either.")
        : hasTimes            ? Message("The history is sequentially consistent, but not linearizable.")
                   : Message("The history is sequentially consistent. Without times, its linearizability cannot be judged.");
    made.conclusion.detail =
        Message("%select{Each register is 0 at first|Each register has no value at first}1.", {history.initial != "0"});
    const auto readsZero = [](const ClientOperation& each) { return each.function == "read" && each.result == "0"; };
    const auto writesZero = [](const ClientOperation& each) { return each.argument == "0" || each.argument.ends_with(",0]"); };
    if (history.initial != "0" && ranges::any_of(history.operations, readsZero) &&
        ranges::none_of(history.operations, writesZero))
        made.conclusion.detail = joinSentences(
            {made.conclusion.detail,
             Message("A read returns 0, which nobody writes. If a register starts at 0, begin the history with a write of 0.")});
}

// Says where the partitions act otherwise than a reader may expect.
void addPartitionNotes(ExerciseSolution& made) {
    Messages notes{made.conclusion.detail};
    Time healed;
    for (const Partition& partition : made.exercise.file.failures.partitions) {
        const int line = ranges::find(made.exercise.steps, partition.at, &ExerciseStep::at)->line;
        if (partition.at < healed)
            notes.push_back(Message("The partition in line %1 adds to the earlier one, which has not healed.", {line}));
        healed = partition.at + partition.duration;
        std::vector<std::string> outside = made.exercise.processes;
        for (const std::vector<std::string>& side : partition.groups)
            for (const std::string& name : side)
                ranges::erase_if(outside, [&](const std::string& each) { return name == "*" || name == each; });
        if (!outside.empty())
            notes.push_back(Message("The partition in line %1 does not name %2, which can therefore reach every side.",
                                    {line, joinAsList(verbatim(outside))}));
    }
    made.conclusion.detail = joinSentences(notes);
}

// A script states the receivers of its own messages and of proposals. Any other message is part of the solution.
void markWhatIsGiven(const Exercise& exercise, OrderedRun& ordered) {
    using Kind = OrderedEvent::Kind;
    const bool sendsItself = *exercise.kind->plainType != 0;
    for (OrderedMessage& message : ordered.messages)
        message.isGiven = (sendsItself || exercise.kind->hasProposers) && ordered.events[message.sent].kind == Kind::input &&
                          !message.content.values.empty();
    for (OrderedEvent& event : ordered.events) {
        const auto setsUp = [&](const ExerciseStep& step) { return step.at == Time::zero() && step.process == event.process; };
        event.isGiven = event.message               ? ordered.messages[*event.message].isGiven
                        : event.kind == Kind::start ? sendsItself || ranges::any_of(exercise.steps, setsUp)
                                                    : event.kind != Kind::timer;
    }
}

// The text before a line.
std::string_view textBefore(std::string_view text, int line) {
    std::size_t end = 0;
    for (int i = 1; i < line; ++i) end = std::min(text.find('\n', end), text.size() - 1) + 1;
    return text.substr(0, end);
}

}  // namespace

OrderedRun ExerciseSolution::diagram(const Wording& wording) const {
    OrderedRun ordered = orderedRunOf(*run, Time::never(), wording);
    markWhatIsGiven(exercise, ordered);
    if (*exercise.kind->plainType == 0) return ordered;
    const std::string plain = wording ? wording(exercise.kind->plainType) : exercise.kind->plainType;
    for (OrderedMessage& message : ordered.messages)
        if (message.content.type == plain) message.content.type.clear();
    for (OrderedEvent& event : ordered.events)
        if (event.input.type != (wording ? wording("start") : "start")) event.title.clear();
    for (const ExerciseStep& step : exercise.steps)
        if (const auto first = ranges::lower_bound(ordered.events, step.at, {}, &OrderedEvent::time);
            !step.name.empty() && first != ordered.events.end())
            first->title = step.name;
    return ordered;
}

ExerciseSolution solveExercise(std::string_view text, const std::string& folder, const Progress* progress) {
    ExerciseSolution made{readExercise(text, folder)};
    if (made.exercise.history) solveHistory(made);
    if (made.exercise.kind == nullptr) return made;
    std::optional<ExerciseMistake> mistake = made.exercise.mistake;
    if (!mistake) {
        RunControl control;
        if (progress != nullptr) control.progress.isPartOf(*progress);
        const Result<ScenarioPtr> scenario = resolveScenario(made.exercise.file);
        const Result<RunPtr> run = scenario ? simulate(*scenario, control) : scenario.error();
        if (progress != nullptr && progress->cancelled()) return {};
        mistake = run ? StepChecker(made.exercise, **run).check() : ExerciseMistake{made.exercise.firstLine, run.error().cause};
        if (run) made.run = *run;
    }
    if (mistake) {
        made = solveExercise(textBefore(text, mistake->line), folder, progress);
        if (!made.exercise.mistake) made.exercise.mistake = mistake;
        return made;
    }
    made.conclusion = made.exercise.kind->conclude(made.exercise, made.diagram());
    if (const std::string bug = plantedBugOf(made.exercise); !bug.empty())
        made.conclusion.detail = Message("The program has the bug '%1', so the right algorithm may give other results.", {bug});
    made.conclusion.detail = joinSentences({brokenRuleOf(made.exercise, *made.run).value_or(BrokenRule()).sentence,
                                            made.exercise.assumption, made.conclusion.detail});
    addPartitionNotes(made);
    return made;
}

}  // namespace loom
