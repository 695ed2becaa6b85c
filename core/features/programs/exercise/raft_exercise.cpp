#include "core/features/programs/exercise/raft_exercise.h"

#include <set>

#include "core/base/ranges.h"
#include "core/features/programs/protocols/raft/text.h"
#include "core/features/sentences/typed_phrases.h"
#include "core/io/text/lines.h"

namespace loom {
namespace {

// What the starting state says of the terms.
struct StartingTerms {
    std::vector<std::uint64_t> ofServer{};
    std::uint64_t newest = 0;  // of any entry
    ProcessId holder{};        // of such an entry
    bool hasMajority = false;  // whether one has reached the newest term
};

std::string inputNameOf(const Exercise& exercise, std::size_t server) {
    return exercise.file.programs.front().name + '.' + exercise.processes[server];
}

StartingTerms startingTermsOf(const Exercise& exercise) {
    const ProgramSpec& program = exercise.file.programs.front();
    StartingTerms made{std::vector<std::uint64_t>(exercise.listed)};
    for (std::size_t i = 0; i < exercise.listed; ++i)
        for (const ProgramInput& input : program.inputs) {
            if (input.at > Time::zero() || input.to != inputNameOf(exercise, i)) continue;
            const std::vector<std::uint64_t> given = *raft::readInput(input.word);  // the server's term, and then the entries
            made.ofServer[i] = static_cast<std::uint32_t>(given.front());
            if (given.size() > 1 && given.back() > made.newest)
                std::tie(made.newest, made.holder) = std::pair(given.back(), ProcessId(i));
        }
    const std::string* stated = program.run.find("voters");
    const std::size_t voters =
        std::min<std::size_t>(exercise.listed, wholeNumber(stated != nullptr ? *stated : "").value_or(exercise.listed));
    const auto reached =
        ranges::count_if(std::span(made.ofServer).first(voters), [&](std::uint64_t term) { return term >= made.newest; });
    made.hasMajority = 2 * static_cast<std::size_t>(reached) > voters;
    return made;
}

// A role is written as "leader, term 2".
std::string raftTermAfter(const OrderedEvent& event) {
    const std::string role = valueIn(event.state);
    return role.substr(role.rfind(' ') + 1);
}

Message electionSentence(const Exercise& exercise, const OrderedRun& run, std::size_t begin) {
    const ProcessId candidate = run.events[begin].process;
    const std::string &own = processNameIn(exercise, candidate), term = raftTermAfter(run.events[begin]);
    std::set<ProcessId> voters, heard{candidate};
    bool wins = false;
    for (const OrderedEvent& later : std::span(run.events).subspan(begin)) {
        if (raftTermAfter(later) != term) continue;
        if (valueIn(later.state, "vote") == own) voters.insert(later.process);
        if (later.process != candidate || valueIn(later.state).starts_with("follower")) continue;
        wins = wins || valueIn(later.state).starts_with("leader");
        if (later.kind == OrderedEvent::Kind::arrival &&
            run.messages[*later.message].content.fits("voted(term " + term + ", yes)"))
            heard.insert(run.senderOf(run.messages[*later.message]));
    }
    Messages counted, missed;
    for (const ProcessId each : voters)
        (heard.contains(each) ? counted : missed).push_back(Message::verbatim(processNameIn(exercise, each)));
    Message outcome("%1 %select{does not become|becomes}2 the leader of term %3; it has the %plural{vote|votes}5 of %4.",
                    {own, wins, term, joinAsList(counted), counted.size()});
    if (missed.empty()) return outcome;
    return joinSentences(
        {outcome,
         Message("%1 also %plural{votes|vote}2 for %3, but %plural{its reply does|their replies do}2 not arrive in time.",
                 {joinAsList(missed), missed.size(), own})});
}

}  // namespace

void assumeRaftTerms(Exercise& exercise) {
    const StartingTerms terms = startingTermsOf(exercise);
    if (terms.hasMajority) return;
    const int line =
        ranges::find_if(exercise.steps, [&](const ExerciseStep& step) { return step.process == terms.holder; })->line;
    std::vector<ProgramInput>& inputs = exercise.file.programs.front().inputs;
    Messages raised;
    for (std::size_t i = 0; i < exercise.listed; ++i) {
        if (terms.ofServer[i] >= terms.newest) continue;
        auto input = ranges::find(inputs, inputNameOf(exercise, i), &ProgramInput::to);
        if (input == inputs.end() || input->at > Time::zero()) {
            input = inputs.insert(inputs.begin(), {Time::zero(), inputNameOf(exercise, i), "log"});
            exercise.steps.insert(exercise.steps.begin(), {ExerciseStep::Kind::input, line, Time::zero(), ProcessId(i)});
        }
        if (saysPhrase(input->word, "term")) continue;
        input->word += " term " + std::to_string(terms.newest);
        raised.push_back(Message::verbatim(exercise.processes[i]));
    }
    if (!raised.empty())
        exercise.assumption =
            Message("%1 %plural{is|are}2 assumed to start in term %3, because a majority has elected the leader of that term.",
                    {joinAsList(raised), raised.size(), terms.newest});
}

ExerciseConclusion concludeRaft(const Exercise& exercise, const OrderedRun& run) {
    Messages sentences;
    for (std::size_t i = 0; i < run.events.size(); ++i) {
        // After a pre-vote, an election begins at a reply. A single voter leads at once.
        const StateLine& role = run.events[i].state.front();
        const bool leadsAtOnce = run.events[i].kind == OrderedEvent::Kind::timeout && role.value.starts_with("leader");
        if (role.isNew && (role.value.starts_with("candidate") || leadsAtOnce))
            sentences.push_back(electionSentence(exercise, run, i));
    }
    return {sentences.empty() ? Message("No server has started an election.") : joinSentences(sentences),
            Message("A log is written as the terms of its entries. A new leader appends an empty entry of its own term.")};
}

Message objectToRaft(const Exercise& exercise, const OrderedRun&, const OrderedEvent& event) {
    const std::string& own = processNameIn(exercise, event.process);
    const bool leads = valueIn(event.state).starts_with("leader");
    if (event.kind == OrderedEvent::Kind::input && !event.hasEffect && !leads)
        return Message("%1 knows no leader that could take the command; an election begins when a server times out", {own});
    if (!leads && event.kind != OrderedEvent::Kind::start) return {};
    const StartingTerms terms = startingTermsOf(exercise);
    if (wholeNumber(raftTermAfter(event)).value_or(0) + (leads ? 0 : 1) > terms.newest) return {};
    const std::string& holder = processNameIn(exercise, terms.holder);
    if (leads)
        return Message(
            "%1 would be a second leader of term %2, of which %3 has an entry. A starting state has no votes, so let %1 start in "
            "term %2",
            {own, terms.newest, holder});
    return terms.hasMajority ? Message()
                             : unreachableStart(Message("%1 has an entry of term %2, so a majority must have reached that term",
                                                        {holder, terms.newest}));
}

}  // namespace loom
