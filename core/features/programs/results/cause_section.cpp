#include "core/features/programs/results/cause_section.h"

#include <algorithm>

#include "core/base/stable_sort.h"
#include "core/model/process/happens_before.h"
#include "core/model/process/message_paths.h"

namespace loom {

namespace {

constexpr std::size_t kMaxCauseRows = 30;
constexpr std::size_t kMaxCauseBytes = 100;  // of a message that people read

// In the order in which they get rows.
enum CauseRank : std::uint8_t { outageCause, clientCause, lossCause, messageCause, heartbeatCause, causeRanks };

struct CauseEvent {
    std::size_t record = 0;
    Text what = {};
};

std::vector<std::vector<CauseEvent>> causesByRank(const Run& run, std::size_t last) {
    const Population& population = *run.scenario->population;
    const Causality causality = causalityOf(*run.trace, population.processes.size(), last);
    std::vector<std::vector<CauseEvent>> causes(causeRanks);
    std::vector<bool> hasArrived;
    for (std::size_t i = 0; i <= last; ++i) {
        const Record& record = (*run.trace)[i];
        const auto addIf = [&](RecordKind kind, CauseRank rank, const Text& what) {
            if (record.kind == kind) causes[rank].push_back({i, what});
        };
        addIf(RecordKind::nodeDown, outageCause, Text("crash", "event"));
        addIf(RecordKind::nodeUp, outageCause, Text("restart", "event"));
        addIf(RecordKind::nodePaused, outageCause, Text("paused", "event"));
        addIf(RecordKind::nodeResumed, outageCause, Text("resumed", "event"));
        addIf(RecordKind::partitionBegin, outageCause, Text("partition", "event"));
        addIf(RecordKind::partitionEnd, outageCause, Text("healed", "event"));
        addIf(RecordKind::messageLost, lossCause, Text("lost", "event"));
        if (record.kind != RecordKind::messageArrived) continue;
        const ProcessId from(record.a), to(record.b);
        if (!from.valid() && population.programOf(to).program->isFixture) continue;  // the client's request repeats it
        // A checker compares the operations of all clients, also where no message connects them.
        const bool isOfClient =
            !from.valid() || population.programOf(from).program->isFixture || population.programOf(to).program->isFixture;
        if (!isOfClient && causality.of(record.subject) != CausalOrder::receivedBefore) continue;
        const ProgramLabel* label = messageWord(population, from, to, record.extra, run.messages.get());
        const CauseRank rank = label != nullptr && label->tone == Tone::quiet ? heartbeatCause : messageCause;
        hasArrived.resize(std::max<std::size_t>(hasArrived.size(), record.subject + 1));
        if (hasArrived[record.subject])
            causes[lossCause].push_back({i, Text("duplicate", "event")});
        else
            causes[isOfClient ? clientCause : rank].push_back({i, Text("received", "event")});
        hasArrived[record.subject] = true;
    }
    return causes;
}

ReportRow causeRow(const Run& run, const MessagePaths& paths, const CauseEvent& event) {
    const Record& record = (*run.trace)[event.record];
    if (record.kind == RecordKind::partitionBegin || record.kind == RecordKind::partitionEnd) return {record.time, event.what};
    if (record.kind != RecordKind::messageArrived && record.kind != RecordKind::messageLost)
        return {record.time, event.what, run.scenario->platform->node(NodeId(record.subject)).name};
    MessagePath path;
    if (!paths.pathOf(record.subject, path)) return {record.time, event.what};
    const Population& population = *run.scenario->population;
    const auto nameOf = [&](ProcessId process) {
        if (!process.valid()) return std::string();
        const ProcessPlace& place = population.processes[process.index()];
        return place.address.empty() ? place.name : place.address;
    };
    const Program& program = *population.programOf(path.from.valid() ? path.from : path.to).program;
    const ProgramLabel* label = program.json ? nullptr : messageWord(population, path.from, path.to, path.kind);
    std::string text = label != nullptr ? label->name + " " : "";
    if (program.tell != nullptr && run.messages != nullptr) text += program.tell(path.kind, (*run.messages)[path.number]);
    std::size_t cut = std::min(text.size(), kMaxCauseBytes);
    while (cut > 0 && (text[cut] & 0xC0) == 0x80) --cut;  // not within a character
    return {record.time, event.what, nameOf(path.from), nameOf(path.to),
            ReportCell(text, text.substr(0, cut) + (cut < text.size() ? "..." : ""))};
}

}  // namespace

void addCauses(const Run& run, std::size_t record, ReportSection& section) {
    if (record >= run.trace->size()) return;
    std::vector<std::vector<CauseEvent>> causes = causesByRank(run, record);
    std::vector<CauseEvent> shown;
    // In the first pass no rank takes more than a part of the rows.
    for (const std::size_t quota : {kMaxCauseRows / 3, kMaxCauseRows})
        for (std::vector<CauseEvent>& rank : causes)
            for (std::size_t n = 0; n < quota && !rank.empty() && shown.size() < kMaxCauseRows; ++n, rank.pop_back())
                shown.push_back(rank.back());
    std::size_t total = shown.size();
    for (const std::vector<CauseEvent>& rank : causes) total += rank.size();
    stableSort(shown, [](const CauseEvent& a, const CauseEvent& b) { return a.record < b.record; });

    MessagePaths paths(*run.scenario->population, *run.trace);
    paths.update(record + 1);
    ReportTable table({{"time", Text("time"), [](double time) { return formatNumber(time, 6) + " s"; }, "s"},
                       {"event", Text("event")},
                       {"from", Text("from", "message")},
                       {"to", Text("to", "message")},
                       {"message", Text("message")}});
    for (const CauseEvent& event : shown) table.add(causeRow(run, paths, event));
    table.caption = total == shown.size() ? Message("The messages and faults that led there:")
                                          : Message("%1 of the %2 messages and faults that led there:", {shown.size(), total});
    section.data["causes"] = table.data();
    section.table(std::move(table));
}

}  // namespace loom
