#include "core/features/programs/exercise/paxos_exercise.h"

#include <map>
#include <set>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/features/programs/protocols/canonical_json.h"
#include "core/io/text/lines.h"

namespace loom {
namespace {

struct PaxosProposal {
    double ballot = 0;
    std::string value{};
    auto operator<=>(const PaxosProposal&) const = default;
};

// What the process has accepted after the event. Its state shows that as "ballot: value".
std::optional<PaxosProposal> acceptedAfter(const OrderedEvent& event) {
    const std::string accepted = valueIn(event.state, "accepted");
    const std::size_t colon = accepted.find(": ");
    if (colon == std::string::npos) return std::nullopt;
    return PaxosProposal{finiteNumber(accepted.substr(0, colon)).value_or(0), accepted.substr(colon + 2)};
}

// Of the promises that the proposer had when it sent the accept, the first with the highest accepted ballot.
std::optional<std::size_t> decidingPromise(const OrderedRun& run, const OrderedMessage& accept) {
    std::optional<std::size_t> deciding;
    double highest = 0;
    for (const OrderedEvent& event : std::span(run.events).first(accept.sent + 1)) {
        if (event.kind != OrderedEvent::Kind::arrival) continue;
        const MessageContent& promise = run.messages[*event.message].content;
        if (!promise.fits("promise(" + accept.content.values.front() + ')')) continue;
        const std::string& accepted = promise.values.back();
        if (const double ballot = finiteNumber(accepted.substr(0, accepted.find(':'))).value_or(0); ballot > highest)
            std::tie(deciding, highest) = std::pair(event.message, ballot);
    }
    return deciding;
}

// The last of the proposals with a majority whose value its proposer did not want.
void explainAdoption(const Exercise& exercise, const OrderedRun& run, const std::string& chosen,
                     const std::set<PaxosProposal>& winners, ExerciseConclusion& made) {
    for (const OrderedMessage& accept : run.messages) {
        const OrderedEvent& proposal = run.events[run.events[accept.sent].cause];
        if (accept.content.type != "accept" ||
            !winners.contains({finiteNumber(accept.content.values.front()).value_or(0), accept.content.values.back()}) ||
            proposal.input.values.back() == chosen)
            continue;
        made.answer = Message("%1 is chosen, although %2 wanted %3.",
                              {chosen, processNameIn(exercise, proposal.process), proposal.input.values.back()});
        made.detail = Message("A proposer must take over the accepted value with the highest ballot that it hears of.");
        made.keyMessage = decidingPromise(run, accept);
        if (made.keyMessage)
            made.answer = Message("%1 is chosen, although %2 wanted %3: the promise of %4 tells %2 about %1.",
                                  {chosen, processNameIn(exercise, proposal.process), proposal.input.values.back(),
                                   processNameIn(exercise, run.senderOf(run.messages[*made.keyMessage]))});
    }
}

// Whether an acceptor starts otherwise than a line says.
bool contradictsStart(const Exercise& exercise, const OrderedEvent& start) {
    return ranges::any_of(exercise.file.programs.front().inputs, [&](const ProgramInput& input) {
        if (input.at > Time::zero() || !input.to.ends_with('.' + processNameIn(exercise, start.process))) return false;
        const std::string ballot(jsonMember(input.word, "ballot")), value(jsonUnquoted(jsonMember(input.word, "value")));
        return value.empty() ? finiteNumber(ballot) != finiteNumber(valueIn(start.state, "promised"))
                             : !valueIn(start.state, "accepted").ends_with(": " + value);
    });
}

// With its acceptors, each proposal that has been accepted up to and in `last`.
std::map<PaxosProposal, std::set<ProcessId>> acceptedUpTo(const OrderedRun& run, const OrderedEvent& last) {
    std::map<PaxosProposal, std::set<ProcessId>> acceptors;
    for (const OrderedEvent& event : std::span(run.events.data(), &last + 1))
        if (const std::optional<PaxosProposal> accepted = acceptedAfter(event)) acceptors[*accepted].insert(event.process);
    return acceptors;
}

// A ballot has one value, and all ballots above a chosen one have its value (Lamport, Paxos Made Simple, P2).
Message objectToProposals(const Exercise& exercise, const OrderedRun& run, const OrderedEvent& event) {
    auto proposals = acceptedUpTo(run, event);
    for (const ProgramInput& input : exercise.file.programs.front().inputs)
        if (event.kind == OrderedEvent::Kind::input && input.at == event.time) {
            PaxosProposal stated{finiteNumber(jsonMember(input.word, "ballot")).value_or(0),
                                 std::string(jsonUnquoted(jsonMember(input.word, "value")))};
            if (ranges::any_of(proposals, [&](const auto& each) { return each.first.ballot == stated.ballot; }))
                proposals.try_emplace(std::move(stated));
        }
    for (const auto& [lower, acceptors] : proposals)
        for (const auto& [higher, others] : proposals) {
            if (higher.ballot < lower.ballot || higher.value == lower.value) continue;
            if (higher.ballot == lower.ballot)
                return Message("the ballot %1 is used already, and no two proposals may share one",
                               {formatNumber(lower.ballot, 15)});
            if (2 * acceptors.size() > exercise.listed && plantedBugOf(exercise).empty())
                return unreachableStart(
                    Message("a majority accepts %1 with ballot %2, so ballot %3 cannot have the value %4",
                            {lower.value, formatNumber(lower.ballot, 15), formatNumber(higher.ballot, 15), higher.value}));
        }
    return {};
}

}  // namespace

ExerciseConclusion concludePaxos(const Exercise& exercise, const OrderedRun& run) {
    std::map<PaxosProposal, std::set<ProcessId>> acceptors;
    std::set<PaxosProposal> winners;
    std::vector<std::string> chosen;
    Message first;
    const auto namesOf = [&](const std::set<ProcessId>& processes) {
        Messages names;
        for (const ProcessId each : processes) names.push_back(Message::verbatim(processNameIn(exercise, each)));
        return joinAsList(names);
    };
    for (const OrderedEvent& event : run.events) {
        const std::optional<PaxosProposal> proposal = acceptedAfter(event);
        if (!proposal) continue;
        acceptors[*proposal].insert(event.process);
        if (2 * acceptors[*proposal].size() <= exercise.listed) continue;
        winners.insert(*proposal);
        if (ranges::count(chosen, proposal->value) > 0) continue;
        chosen.push_back(proposal->value);
        first = Message("The first majority for it is %1, with ballot %2.",
                        {namesOf(acceptors[*proposal]), formatNumber(proposal->ballot, 15)});
    }
    if (chosen.empty()) {
        Messages reasons{Message("No majority has accepted the same ballot.")};
        for (const auto& [proposal, processes] : acceptors)
            reasons.push_back(
                Message("Ballot %1 is accepted only by %2.", {formatNumber(proposal.ballot, 15), namesOf(processes)}));
        return {Message("No value is chosen."), joinSentences(reasons)};
    }
    if (chosen.size() > 1)
        return {Message("Both %1 and %2 are chosen, which correct Paxos never allows.", {chosen[0], chosen[1]})};
    ExerciseConclusion made{Message("%1 is chosen.", {chosen.front()})};
    explainAdoption(exercise, run, chosen.front(), winners, made);
    made.detail = joinSentences({first, made.detail});
    return made;
}

Message objectToPaxos(const Exercise& exercise, const OrderedRun& run, const OrderedEvent& event) {
    if (event.kind == OrderedEvent::Kind::start && contradictsStart(exercise, event))
        return Message("this contradicts another line: a promise is at least the accepted ballot");
    const bool isAsked = event.message && run.messages[*event.message].content.type == "prepare";
    const bool hasState = event.kind == OrderedEvent::Kind::start && !event.state.empty();
    if ((isAsked || hasState) && event.process.index() >= exercise.listed)
        return Message("%1 is no acceptor", {processNameIn(exercise, event.process)});
    const bool acceptsAnew =
        ranges::any_of(event.state, [](const StateLine& line) { return line.isNew && line.name == "accepted"; });
    if (event.kind == OrderedEvent::Kind::arrival && !acceptsAnew) return {};
    // Only the event that brings a conflict about is blamed for it.
    const Message conflict = objectToProposals(exercise, run, event);
    return conflict.empty() || &event == run.events.data() || objectToProposals(exercise, run, *(&event - 1)).empty() ? conflict
                                                                                                                      : Message();
}

}  // namespace loom
