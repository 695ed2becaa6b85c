#include "core/features/programs/exercise/paxos_exercise.h"

#include <map>
#include <set>

#include "core/base/ranges.h"
#include "core/features/programs/protocols/canonical_json.h"
#include "core/io/text/lines.h"

namespace loom {
namespace {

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
                     const std::set<std::string>& winners, ExerciseConclusion& made) {
    for (const OrderedMessage& accept : run.messages) {
        const OrderedEvent& proposal = run.events[run.events[accept.sent].cause];
        if (accept.content.type != "accept" ||
            !winners.contains(accept.content.values.front() + ": " + accept.content.values.back()) ||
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

// Whether an acceptor starts otherwise than a line says, or with another value than an earlier one has under the same ballot.
bool contradictsStart(const Exercise& exercise, const OrderedRun& run, const OrderedEvent& start) {
    const std::string accepted = valueIn(start.state, "accepted");
    for (const ProgramInput& input : exercise.file.programs.front().inputs) {
        if (input.at > Time::zero() || !input.to.ends_with('.' + processNameIn(exercise, start.process))) continue;
        const std::string ballot(jsonMember(input.word, "ballot")), value(jsonUnquoted(jsonMember(input.word, "value")));
        if (value.empty() ? finiteNumber(ballot) != finiteNumber(valueIn(start.state, "promised"))
                          : !accepted.ends_with(": " + value))
            return true;
    }
    return accepted.find(':') != std::string::npos && std::any_of(run.events.data(), &start, [&](const OrderedEvent& other) {
               const std::string theirs = valueIn(other.state, "accepted");
               return theirs != accepted && theirs.starts_with(accepted.substr(0, accepted.find(':') + 1));
           });
}

}  // namespace

ExerciseConclusion concludePaxos(const Exercise& exercise, const OrderedRun& run) {
    std::map<std::string, std::set<ProcessId>> acceptors;  // by "ballot: value"
    std::set<std::string> winners;
    std::vector<std::string> chosen;
    Message first;
    for (const OrderedEvent& event : run.events) {
        const std::string proposal = valueIn(event.state, "accepted");
        const std::size_t colon = proposal.find(": ");
        if (colon == std::string::npos) continue;
        acceptors[proposal].insert(event.process);
        if (2 * acceptors[proposal].size() <= exercise.listed) continue;
        winners.insert(proposal);
        if (ranges::count(chosen, proposal.substr(colon + 2)) > 0) continue;
        chosen.push_back(proposal.substr(colon + 2));
        Messages majority;
        for (const ProcessId each : acceptors[proposal]) majority.push_back(Message::verbatim(processNameIn(exercise, each)));
        first = Message("The first majority for it is %1, with ballot %2.", {joinAsList(majority), proposal.substr(0, colon)});
    }
    if (chosen.empty()) return {Message("No value is chosen."), Message("No majority has accepted the same ballot.")};
    if (chosen.size() > 1)
        return {Message("Both %1 and %2 are chosen, which correct Paxos never allows.", {chosen[0], chosen[1]})};
    ExerciseConclusion made{Message("%1 is chosen.", {chosen.front()})};
    explainAdoption(exercise, run, chosen.front(), winners, made);
    made.detail = joinSentences({first, made.detail});
    return made;
}

Message objectToPaxos(const Exercise& exercise, const OrderedRun& run, const OrderedEvent& event) {
    if (event.kind == OrderedEvent::Kind::start && contradictsStart(exercise, run, event))
        return Message("this contradicts another line: a promise is at least the accepted ballot, and a ballot has one value");
    const bool isAsked = event.message && run.messages[*event.message].content.type == "prepare";
    const bool hasState = event.kind == OrderedEvent::Kind::start && !event.state.empty();
    return (isAsked || hasState) && event.process.index() >= exercise.listed
               ? Message("%1 is no acceptor", {processNameIn(exercise, event.process)})
               : Message();
}

}  // namespace loom
