#include "core/features/programs/exercise/exercise_kinds.h"

#include <map>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/features/programs/exercise/paxos_exercise.h"
#include "core/features/programs/exercise/raft_exercise.h"
#include "core/features/programs/protocols/canonical_json.h"
#include "core/io/text/lines.h"

namespace loom {
namespace {

using Does = ExerciseSentence::Does;
using EventKind = OrderedEvent::Kind;

// The processes by a text that is made of their last event.
std::map<std::string, Messages> groupsBy(const Exercise& exercise, const OrderedRun& run,
                                         const Function<std::string(const OrderedEvent&)>& textOf) {
    std::map<std::string, Messages> groups;
    for (std::size_t i = 0; i < exercise.processes.size(); ++i)
        groups[textOf(*run.lastOf(ProcessId(i)))].push_back(Message::verbatim(exercise.processes[i]));
    return groups;
}

// --- clocks ---

bool isAtMost(std::string_view first, std::string_view second) {
    return std::ranges::equal(jsonElements(first), jsonElements(second),
                              [](std::string_view a, std::string_view b) { return wholeNumber(a) <= wholeNumber(b); });
}

ExerciseConclusion concludeClocks(const Exercise& exercise, const OrderedRun& run) {
    std::vector<std::pair<Message, const OrderedEvent*>> events;
    Messages last;
    for (const OrderedEvent& event : run.events) {
        if (event.kind != EventKind::input && event.kind != EventKind::arrival) continue;
        const std::string& process = processNameIn(exercise, event.process);
        events.emplace_back(!event.title.empty() ? Message::verbatim(event.title)
                            : event.message
                                ? Message("%1 receives %2", {process, run.messages[*event.message].content.values.front()})
                            : event.input.values.empty() ? Message("event of %1", {process})
                                                         : Message("%1 sends %2", {process, event.input.values.front()}),
                            &event);
    }
    for (std::size_t i = 0; i < exercise.processes.size(); ++i)
        last.push_back(Message("%1 at %2", {valueIn(run.lastOf(ProcessId(i))->state), exercise.processes[i]}));
    const bool areVectors = valueIn(run.events.front().state).starts_with('[');
    ExerciseConclusion made{Message("The clocks end as %1.", {joinAsList(last)}),
                            Message("Each event adds 1 to its process's %select{clock|own entry}1. A receipt first takes the "
                                    "%select{maximum with the message's timestamp|maximum of each entry with the message's}1.",
                                    {areVectors}),
                            ReportTable({{"event", Text("Event", "of a process")},
                                         {"timestamp", Text("Timestamp")},
                                         {"concurrent", titleIf(areVectors, Text("Concurrent with"))}})};
    for (const auto& [name, event] : events) {
        const std::string own = valueIn(event->state);
        Messages concurrent;
        for (const auto& [otherName, other] : events)
            if (areVectors && !isAtMost(own, valueIn(other->state)) && !isAtMost(valueIn(other->state), own))
                concurrent.push_back(otherName);
        made.table.add({name, own, joinMessages(concurrent, Text("%1, %2", "list"))});
    }
    return made;
}

Message objectToVectors(const Exercise& exercise, const OrderedRun& run, const OrderedEvent& event) {
    if (event.kind != EventKind::start) return {};
    for (const OrderedEvent& other : run.events) {
        const auto entryIn = [&](const OrderedEvent& start) {
            return wholeNumber(jsonElements(valueIn(start.state))[other.process.index()]);
        };
        if (other.kind == EventKind::start && entryIn(event) > entryIn(other))
            return Message("%1 counts more events of %2 than %2 itself does",
                           {processNameIn(exercise, event.process), processNameIn(exercise, other.process)});
    }
    return {};
}

std::vector<ExerciseSentence> sentencesOfClocks(const ExerciseSentence& start) {
    return {{"{at} has [local|internal] event [{event}]", Does::input, "event", "P has event a"},
            {"{at} sends {name} to {to} [as|at {event}]", Does::input, "send", "P sends m1 to Q as b"},
            {"{at} receives|gets {message} [from {from}] [as|at {event}]", Does::arrival, "", "Q receives m1 as c"},
            start};
}

// --- snapshots ---

ExerciseConclusion concludeSnapshot(const Exercise& exercise, const OrderedRun& run) {
    ExerciseConclusion made{.table = ReportTable({{"part", Text("Recorded")}, {"amount", Text("Amount")}})};
    double money = 0, recorded = 0, inTransit = 0;
    std::size_t recorders = 0;
    for (const OrderedEvent& event : run.events) {
        if (event.kind == EventKind::start) money += finiteNumber(valueIn(event.state)).value_or(0);
        if (event.recorded.empty()) continue;
        recorded += finiteNumber(valueIn(event.recorded)).value_or(0);
        made.table.add({processNameIn(exercise, event.process), valueIn(event.recorded)});
        ++recorders;
    }
    bool awaitsMarker = false;
    for (const OrderedMessage& message : run.messages) {
        awaitsMarker = awaitsMarker || (message.content.values.empty() && (!message.reached || message.isLost));
        if (!message.isInTransit || message.isDuplicate || message.content.values.empty() ||
            plantedBugOf(exercise) == "no-channel-state")
            continue;
        inTransit += finiteNumber(message.content.values.front()).value_or(0);
        made.table.add({Message("in transit, %1 to %2",
                                {processNameIn(exercise, run.senderOf(message)), processNameIn(exercise, message.to)}),
                        message.content.values.front()});
    }
    const auto text = [](double amount) { return formatNumber(amount, 14); };
    const bool isFinished = recorders == exercise.processes.size() && !awaitsMarker;
    if (isFinished) made.table.add({Message(Text("in all", "cost")), text(recorded + inTransit)});
    made.answer = recorders == 0 ? Message("Nobody has started a snapshot.")
                  : !isFinished
                      ? Message("The snapshot is not finished: not every process has had all its markers.")
                      : Message("The snapshot finds %select{%1 instead of %2|all %2}4, of which %3 %select{is|are}5 in transit.",
                                {text(recorded + inTransit), text(money), text(inTransit),
                                 text(recorded + inTransit) == text(money), inTransit != 1});
    made.detail = Message("A process records at its first marker. What then arrives ahead of a channel's marker was in transit.");
    return made;
}

Message objectToSnapshot(const Exercise& exercise, const OrderedRun& run, const OrderedEvent& event) {
    const std::string& own = processNameIn(exercise, event.process);
    if (valueIn(event.state).starts_with('-')) return Message("%1 does not have that much", {own});
    if (event.kind == EventKind::input && event.input.type == "start" && !event.hasEffect)
        return Message("%1 has recorded its state already, and an exercise has one snapshot", {own});
    if (event.kind == EventKind::crash ||
        ranges::any_of(run.messages, [&](const OrderedMessage& each) { return each.isLost && &run.events[each.sent] == &event; }))
        return Message("the algorithm assumes that no process crashes and no message is lost");
    if (plantedBugOf(exercise) == "no-fifo")
        return Message("the channels of an exercise keep their order, so bug=no-fifo would change nothing");
    const std::string* channels = exercise.file.programs.front().run.find("channels");
    for (const OrderedMessage& message : run.messages) {
        if (channels == nullptr || &run.events[message.sent] != &event) continue;
        const std::string& other = processNameIn(exercise, message.to);
        const auto has = [&](const std::string& channel) {
            return ('+' + *channels + '+').find('+' + channel + '+') != std::string::npos;
        };
        if (!has(own + '>' + other) && !has(own + '-' + other) && !has(other + '-' + own))
            return Message("there is no channel from %1 to %2", {own, other});
    }
    return {};
}

// --- the others ---

ExerciseConclusion concludeCommit(const Exercise& exercise, const OrderedRun& run) {
    std::map<std::string, Messages> groups = groupsBy(exercise, run, [&](const OrderedEvent& last) {
        std::string outcome = valueIn(last.state, "last");
        for (const OrderedMessage& message : run.messages)  // a coordinator without a record presumes an abort
            if (outcome.empty() && message.content.type == "decision" && run.senderOf(message) == last.process)
                outcome = message.content.values.front();
        if (!outcome.empty()) return outcome.substr(0, outcome.find(' '));
        return std::string(last.isDown() ? "down" : valueIn(last.state) == "in doubt" ? "in doubt" : "undecided");
    });
    Messages sentences;
    if (groups.contains("commit") && groups.contains("abort")) sentences.push_back(Message("The transaction is not atomic."));
    for (const auto& [key, text] : {std::pair("commit", Text("%1 %plural{commits|commit}2.")),
                                    {"abort", Text("%1 %plural{aborts|abort}2.")},
                                    {"in doubt", Text("%1 %plural{is|are}2 in doubt, and must wait for the coordinator.")},
                                    {"undecided", Text("%1 %plural{has|have}2 not decided.")},
                                    {"down", Text("%1 %plural{is|are}2 down, without a decision.")}})
        if (groups.contains(key)) sentences.push_back(Message(text, {joinAsList(groups[key]), groups[key].size()}));
    return {joinSentences(sentences), Message("A participant in doubt asks only the coordinator, and only when it times out. A "
                                              "transaction without a record counts as aborted.")};
}

ExerciseConclusion concludeBully(const Exercise& exercise, const OrderedRun& run) {
    Messages sentences;
    for (const auto& [text, names] : groupsBy(exercise, run, [](const OrderedEvent& last) {
             const std::string role = valueIn(last.state);
             return last.isDown() ? "" : role == "candidate" || role == "waiting" ? " " : valueIn(last.state, "coordinator");
         }))
        if (!text.empty())
            sentences.push_back(text == " " ? Message("%1 still %plural{waits|wait}2 for a message or a timeout.",
                                                      {joinAsList(names), names.size()})
                                            : Message("%1 is the coordinator for %2.", {text, joinAsList(names)}));
    if (sentences.empty()) return {Message("No coordinator is known.")};
    const auto countOf = [&](const char* type) {
        return ranges::count_if(run.messages,
                                [&](const OrderedMessage& each) { return each.content.type == type && !each.isDuplicate; });
    };
    return {joinSentences(sentences),
            Message("Messages sent, also to processes that are down: %1 election, %2 answer and %3 coordinator.",
                    {countOf("election"), countOf("answer"), countOf("coordinator")})};
}

std::uint64_t bitsOf(const Exercise& exercise) {
    return wholeNumber(*exercise.file.programs.front().run.find("bits")).value_or(0);
}

ExerciseConclusion concludeChord(const Exercise& exercise, const OrderedRun& run) {
    Messages sentences;
    for (std::size_t i = 0; i < run.events.size(); ++i) {
        if (run.events[i].kind != EventKind::input) continue;
        const std::string& key = run.events[i].input.values.front();
        Message path = Message::verbatim(processNameIn(exercise, run.events[i].process));
        for (const OrderedMessage& message : run.messages)
            if (run.events[message.sent].cause == i && message.content.type == "lookup")
                path += Message::verbatim(" → " + processNameIn(exercise, message.to));
        std::string found;
        for (const OrderedEvent& event : run.events) {
            if (event.cause != i || event.kind == EventKind::loss) continue;
            const auto passesOn = [&](const OrderedMessage& each) { return &run.events[each.sent] == &event; };
            if (event.process == run.events[i].process && ranges::none_of(run.messages, passesOn) &&
                valueIn(event.state, "found").starts_with(key + ": "))
                found = valueIn(event.state, "found").substr(key.size() + 2);
        }
        sentences.push_back(found.empty() ? Message("The lookup of key %1 goes %2, and gets no answer.", {key, path})
                                          : Message("Key %1 belongs to %2; the lookup goes %3.", {key, found, path}));
    }
    return {
        sentences.empty() ? Message("Nobody has looked up a key.") : joinSentences(sentences),
        Message("Ids have %1 bits. A lookup ends at the node before the key, which names its successor.", {bitsOf(exercise)})};
}

Message objectToChord(const Exercise& exercise, const OrderedRun&, const OrderedEvent& event) {
    const std::string& name =
        event.kind == EventKind::input ? event.input.values.front() : processNameIn(exercise, event.process);
    const std::optional<std::uint64_t> id = event.kind == EventKind::input ? wholeNumber(name) : idInName(name);
    return id && *id >> bitsOf(exercise) == 0
               ? Message()
               : Message("%1 is no id of %2 bits; say 'Ids have 8 bits' for another length", {name, bitsOf(exercise)});
}

ExerciseConclusion concludeAny(const Exercise&, const OrderedRun& run) {
    return {Message("The processes send %1 %plural{message|messages}1.",
                    {ranges::count(run.messages, false, &OrderedMessage::isDuplicate)})};
}

}  // namespace

std::string valueIn(const std::vector<StateLine>& state, std::string_view name) {
    const auto found = ranges::find(state, name, &StateLine::name);
    return found == state.end() ? std::string() : found->value;
}

const std::string& processNameIn(const Exercise& exercise, ProcessId process) { return exercise.processes[process.index()]; }

std::string plantedBugOf(const Exercise& exercise) {
    const std::string* bug = exercise.file.programs.front().run.find("bug");
    return bug == nullptr || *bug == "none" ? std::string() : *bug;
}

Message unreachableStart(const Message& why) { return Message("the algorithm cannot reach this starting state: %1", {why}); }

std::span<const ExerciseKind> exerciseKinds() {
    static const std::vector<ExerciseKind> kinds{
        {.names = "paxos",
         .program = "paxos[backoff=0s]",
         .sentences = {{"{at} proposes {value} with ballot|number {ballot} [to {to}]", Does::input, "propose",
                        "P proposes x with ballot 2 to A, B"},
                       {"{at} has promised [ballot] {ballot}", Does::start, "assume", "A has promised 3"},
                       {"{at} has accepted {value} with ballot|number {ballot}", Does::start, "assume",
                        "A has accepted x with ballot 2"}},
         .conclude = concludePaxos,
         .objection = objectToPaxos,
         .hasProposers = true},
        {.names = "raft",
         .program = "raft[preset=paper,sync=0s]",
         .sentences = {{"{at} has log {rest}", Does::start, "log", "S1 has log 1 1 2 in term 3"},
                       {"{at} is in term {rest}", Does::start, "log term", ""},
                       {"{at} gets command|request {rest}", Does::input, "", "S1 gets command x=7"}},
         .conclude = concludeRaft,
         .objection = objectToRaft,
         .assume = assumeRaftTerms,
         .hasTimeouts = true},
        {.names = "two-phase commit|two phase commit|2pc",
         .program = "two-phase-commit[coordinator=decides]",
         .sentences = {{"{at} will vote no", Does::start, "refuse", "B will vote no"},
                       {"{at} starts|coordinates transaction", Does::once, "transact", "C starts the transaction"}},
         .conclude = concludeCommit,
         .firstInput = R"({"type":"expect"})",
         .hasTimeouts = true},
        {.names = "lamport clocks|logical clocks",
         .program = "lamport-clocks",
         .sentences = sentencesOfClocks({"{at} has [clock] {clock}", Does::start, "assume", "P has clock 5"}),
         .conclude = concludeClocks,
         .plainType = "note"},
        {.names = "vector clocks",
         .program = "vector-clocks",
         .sentences = sentencesOfClocks({"{at} has [clock] {vector}", Does::start, "assume", "P has clock [2,0,0]"}),
         .conclude = concludeClocks,
         .objection = objectToVectors,
         .plainType = "note"},
        {.names = "chandy-lamport|snapshot",
         .program = "snapshot",
         .sentences = {{"channels are {rest}", Does::parameter, "channels", "The channels are A-B, B->C"},
                       {"{at} has {amount}", Does::start, "open", "A has 100"},
                       {"{at} sends {amount} to {to}", Does::input, "send", "A sends 10 to B"},
                       {"{at} starts snapshot", Does::input, "start", "B starts the snapshot"}},
         .conclude = concludeSnapshot,
         .objection = objectToSnapshot,
         .plainType = "transfer",
         .isFifo = true},
        {.names = "bully",
         .program = "bully[starter=0]",
         .sentences = {{"{at} starts election", Does::input, "elect", "P4 starts an election"}},
         .conclude = concludeBully,
         .hasTimeouts = true,
         .hasIds = true},
        {.names = "chord",
         .program = "chord[ids=names,bits=6]",
         .sentences = {{"ids have {bits} bits", Does::parameter, "bits", "Ids have 6 bits"},
                       {"{at} looks up [key] {key}", Does::input, "find", "N8 looks up 54"}},
         .conclude = concludeChord,
         .objection = objectToChord,
         .hasIds = true},
        {.names = "protocol",
         .sentences = {{"{at} gets input {rest}", Does::input, "", R"(A gets input {"type": "write", "value": 7})"}},
         .conclude = concludeAny,
         .hasTimeouts = true}};
    return kinds;
}

}  // namespace loom
