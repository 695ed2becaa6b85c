#include "app/features/programs/protocol_reason.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/features/programs/course/program_words.h"
#include "app/session/engine/change_factors.h"
#include "app/text/text.h"
#include "core/model/process/json_body.h"
#include "core/model/process/message_paths.h"
#include "core/model/record/figure.h"
#include "core/model/record/record_scan.h"

namespace loom {

namespace {

struct MessageTotals {
    struct OfType {
        double sent = 0;
        const Program* program = nullptr;
    };

    explicit MessageTotals(const Run& run) : population(*run.scenario->population) {
        using enum RecordKind;
        std::vector<Time> sentAt;  // by the number of the message
        double arrived = 0;
        for (const Record& record : RecordScan(*run.trace, {messageSent, messageArrived, messageLost})) {
            const ProcessId from(record.a);
            if (record.kind == messageSent) sentAt.push_back(record.time);
            if (record.kind == messageLost) ++lost[static_cast<Reason>(record.extra)];
            if (record.kind == messageLost || !from.valid() || record.subject >= sentAt.size()) continue;
            if (record.kind == messageArrived) {
                ++arrived;
                delay += (record.time - sentAt[record.subject]).seconds();
            } else if (const ProgramLabel* word = messageWord(population, from, {}, record.extra, run.messages.get())) {
                OfType& type = types[word->name];
                type = {type.sent + 1, population.programOf(from).program};
            }
        }
        delay = arrived > 0 ? delay / arrived : std::nan("");
        lost[Reason::nodeIsDown] += lost[Reason::processIsDown];
    }

    const Population& population;
    std::map<std::string, OfType> types;  // by name, because each run numbers the types of a script as they occur
    std::map<Reason, double> lost;
    double delay = 0;  // s, the mean
};

// The kind of fault whose losses have changed most; empty if none have.
Message changedLosses(MessageTotals& now, MessageTotals& before) {
    ChangeFactor most;
    for (const auto& [reason, clause] :
         {std::pair(Reason::partitioned, Text("the partition loses %1 %plural{message|messages}1 instead of %2")),
          {Reason::nodeIsDown, Text("nodes that are down miss %1 %plural{message|messages}1 instead of %2")},
          {Reason::linkIsDown, Text("cut links lose %1 %plural{message|messages}1 instead of %2")},
          {Reason::dropped, Text("the network drops %1 %plural{message|messages}1 instead of %2")}})
        if (std::abs(now.lost[reason] - before.lost[reason]) > std::abs(most.now - most.before))
            most = {clause, now.lost[reason], before.lost[reason], MeasureUnit::count};
    return most.hasMoved() ? most.text() : Message();
}

// The type of message whose number has changed most; empty if none has. With another number of processes, only a change in the
// same direction counts.
Message changedTraffic(MessageTotals& now, MessageTotals& before) {
    const std::size_t processes = now.population.processes.size(), earlier = before.population.processes.size();
    for (const auto& [name, type] : before.types) now.types.try_emplace(name, MessageTotals::OfType{0, type.program});
    Message most;
    double largest = 0;
    for (const auto& [name, type] : now.types) {
        const double old = before.types[name].sent;
        if (std::abs(type.sent - old) <= largest || (processes != earlier && (processes > earlier) != (type.sent > old)))
            continue;
        largest = std::abs(type.sent - old);
        most = Message(
            processes == earlier ? Text("the number of “%1” messages is %2")
                                 : Text("with %3 %plural{process|processes}3 instead of %4, the number of “%1” messages is %2"),
            {picture::programWord(now.population, *type.program, name, {}),
             ChangeFactor{Text("%1 instead of %2", "times"), type.sent, old, MeasureUnit::count}.text(), processes, earlier});
    }
    return most;
}

bool hasCrashOf(const Run& run, const std::string& process, Time at) {
    const std::vector<ProcessPlace>& places = run.scenario->population->processes;
    const std::size_t first = at > Time::zero() ? run.trace->upperBound(at - Time::fromNanoseconds(1)) : 0;
    for (const Record& record : RecordScan(*run.trace, {RecordKind::processDown}, first, run.trace->upperBound(at)))
        if (record.subject < places.size() && places[record.subject].name == process) return true;
    return false;
}

const std::string& nodeOfProcess(const Run& run, const Record& record) {
    return run.scenario->platform->node(run.scenario->population->processes[record.subject].node).name;
}

// Says who next takes the role that a process lost by the record `crash`.
Message successionOf(const Run& run, std::size_t crash, std::uint32_t role) {
    const Population& population = *run.scenario->population;
    const Record down = (*run.trace)[crash];
    const ProgramInstance& program = population.programOf(down.process());
    const std::vector<ProgramLabel>& roles = labelsOf(*program.program, run.messages.get()).states;
    if (role >= roles.size()) return {};
    const Message word = picture::programWord(population, *program.program, roles[role].name, {});
    for (const Record& next : RecordScan(*run.trace, {RecordKind::stateEntered}, crash))
        if (next.a == role && program.has(next.process()))
            return Message(
                "%1 went down in the role “%2”, which %3 took %4 later",
                {nodeOfProcess(run, down), word, nodeOfProcess(run, next), momentText(next.time - down.time).toStdString()});
    return Message("%1 went down in the role “%2”, which no node took afterwards", {nodeOfProcess(run, down), word});
}

// Describes the first crash that `other` does not have and that hits the last holder of a role; empty if there is none.
Message vacatedRole(const Run& run, const Run& other) {
    const std::vector<ProcessPlace>& places = run.scenario->population->processes;
    std::vector<std::uint32_t> roles(places.size(), Record::kNone);
    std::map<std::pair<std::uint32_t, std::uint32_t>, int> holders;  // by program and role
    RecordScan scan(*run.trace, {RecordKind::stateEntered, RecordKind::processDown});
    for (const Record& record : scan) {
        if (record.subject >= places.size()) continue;
        const ProcessPlace& place = places[record.subject];
        std::uint32_t& role = roles[record.subject];
        if (role != Record::kNone && --holders[{place.program, role}] == 0 && record.kind == RecordKind::processDown) {
            const Program* program = run.scenario->population->programs[place.program].program;
            if (program != nullptr && !program->isFixture && !hasCrashOf(other, place.name, record.time))
                return successionOf(run, scan.indexOf(record), role);
        }
        role = record.kind == RecordKind::stateEntered ? record.a : Record::kNone;
        ++holders[{place.program, role}];
    }
    return {};
}

// The first record from that time on by which a process takes a leading role.
std::optional<Record> nextLeadingRole(const Run& run, Time since) {
    const Population& population = *run.scenario->population;
    for (const Record& record : RecordScan(*run.trace, {RecordKind::stateEntered}, run.trace->upperBound(since))) {
        if (record.subject >= population.processes.size()) continue;
        const Program* program = population.programOf(record.process()).program;
        if (program == nullptr) continue;
        const std::vector<ProgramLabel>& roles = labelsOf(*program, run.messages.get()).states;
        if (record.a < roles.size() && roles[record.a].tone == Tone::strong) return record;
    }
    return std::nullopt;
}

// Says who leads next after a message has been dropped; empty if the runs differ in more, or if nobody does in one of them.
Message leaderAfterDrop(const Run& run, const Run& baseline) {
    FailurePlan earlier = run.scenario->file.failures;
    if (earlier.messages.empty() || run.scenario->file.programs != baseline.scenario->file.programs) return {};
    const Time at = earlier.messages.back().at;
    earlier.messages.pop_back();
    if (earlier != baseline.scenario->file.failures || run.scenario->file.seed != baseline.scenario->file.seed) return {};
    const std::optional<Record> now = nextLeadingRole(run, at), before = nextLeadingRole(baseline, at);
    if (!now || !before) return {};
    const Population& population = *run.scenario->population;
    const Program& program = *population.programOf(now->process()).program;
    const Message role = picture::programWord(population, program, labelsOf(program, run.messages.get()).states[now->a].name, {});
    const std::string &node = nodeOfProcess(run, *now), &other = nodeOfProcess(baseline, *before);
    const std::string time = momentText(now->time).toStdString();
    return node == other ? Message("%1 still becomes “%2”, at %3.", {node, role, time})
                         : Message("%1 becomes “%2” in place of %4, at %3.", {node, role, time, other});
}

// The metric of a program with the largest relative change; empty if none has moved by about a hundredth.
Message mostChangedFigure(const Run& run, const Run& baseline) {
    Message most;
    double largest = 0.005;
    for (std::size_t program = 0; program < std::min(run.figures.size(), baseline.figures.size()); ++program)
        for (const Figure& figure : run.figures[program]) {
            const MeasureUnit unit =
                declarationOf(run.scenario->population->programs[program].program->words.figures, figure.name).unit;
            const ChangeFactor change{Text("%1 instead of %2", "times"), figure.value,
                                      figureValue(baseline.figures[program], figure.name).value_or(figure.value),
                                      unit == MeasureUnit::seconds ? unit : MeasureUnit::count};
            if (!change.hasMoved()) continue;
            const double size = std::abs(change.now - change.before) / (std::abs(change.now) + std::abs(change.before));
            if (size > largest) most = Message("“%1” is %2", {Message::ofRegistry(figure.name), change.text()});
            largest = std::max(largest, size);
        }
    return most;
}

// An effect counts as a cause only if the scenarios differ in something that produces it.
Message causeOfChangedProtocol(const Run& run, const Run& baseline, MessageTotals& now, MessageTotals& before) {
    const ScenarioFile &file = run.scenario->file, &earlier = baseline.scenario->file;
    if (file.seed != earlier.seed) return {};
    if (file.failures != earlier.failures) {
        if (Message role = vacatedRole(run, baseline); !role.empty()) return role;
        if (Message losses = changedLosses(now, before); !losses.empty()) return losses;
    }
    const ChangeFactor length{Text("the run lasts %1 instead of %2"), run.trace->end().seconds(), baseline.trace->end().seconds(),
                              MeasureUnit::seconds};
    if (file.until != earlier.until && length.hasMoved()) return length.text();
    if (now.population.processes.size() != before.population.processes.size()) return changedTraffic(now, before);
    constexpr double kLeastShift = 0.05;  // another mix of messages moves their mean delay a little, too
    const bool canDelay = file.platform != earlier.platform || file.network != earlier.network ||
                          file.failures.messages != earlier.failures.messages || file.failures.pauses != earlier.failures.pauses;
    if (canDelay && std::abs(now.delay - before.delay) > kLeastShift * before.delay)
        return ChangeFactor{Text("a message takes %1 instead of %2 on average"), now.delay, before.delay, MeasureUnit::seconds}
            .text();
    return {};
}

}  // namespace

// Nothing is known of how a program computes its metrics, so the cause is that of the difference between the runs as a whole.
Message explainChangedProtocol(const Run& run, const Run& baseline) {
    for (const Run* each : {&run, &baseline})
        if (each->scenario->file.programs.empty() || !each->scenario->population || each->scenario->graph->taskCount() > 0)
            return {};
    MessageTotals now(run), before(baseline);
    const Message cause = causeOfChangedProtocol(run, baseline, now, before);
    const Message effects =
        joinMessages({cause.empty() ? changedTraffic(now, before) : Message(), mostChangedFigure(run, baseline)},
                     Text("%1, and %2", "reasons"));
    return joinSentences({leaderAfterDrop(run, baseline), cause.empty() ? cause : Message("The runs differ because %1.", {cause}),
                          effects.empty() ? effects : Message("Compared with the baseline, %1.", {effects})});
}

}  // namespace loom
