#include "core/features/programs/results/cause_section.h"

#include <algorithm>

#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/features/programs/protocols/canonical_json.h"
#include "core/model/process/json_body.h"
#include "core/model/process/message_paths.h"

namespace loom {

namespace {

constexpr std::size_t kMaxCauseBytes = 130;   // of a message that people read
constexpr std::size_t kMinRequestBytes = 50;  // that remain of a request behind its reply
constexpr std::size_t kMinMemberBytes = 16;   // that remain of a shortened member

std::string cutAfterBytes(std::string_view text, std::size_t most) {
    if (text.size() <= most + 3) return std::string(text);
    while (most > 0 && (text[most] & 0xC0) == 0x80) --most;  // not within a character
    return std::string(text.substr(0, most)) + "...";
}

// An object loses the ends of its longest members, because a short one such as a view's number often decides.
std::string abridgedText(const std::string& text, std::size_t bytes) {
    const auto members = jsonMembers(text);
    std::string shown = text;
    for (std::size_t most = bytes; !members.empty() && shown.size() > bytes && most >= kMinMemberBytes; --most)
        shown =
            '{' +
            joinTexts(members, ",",
                      [&](const auto& member) { return std::string(member.first) + ':' + cutAfterBytes(member.second, most); }) +
            '}';
    return cutAfterBytes(shown, bytes);
}

ReportCell abridgedCause(const std::string& text) { return {text, abridgedText(text, kMaxCauseBytes)}; }

// The request of the JSON reply in that record. It is empty if the request has a row of its own.
std::string requestWithoutRow(const Run& run, const CauseEvents& events, std::size_t index) {
    const Record reply = (*run.trace)[index];
    const std::string id(jsonMember(bodyText((*run.messages)[reply.subject]), "in_reply_to"));
    bool isBeforeReply = false;  // an id may be used again after a restart
    for (std::size_t i = index; !id.empty() && i-- > 0;) {
        const Record record = (*run.trace)[i];
        isBeforeReply = isBeforeReply || (record.kind == RecordKind::messageSent && record.subject == reply.subject);
        if (!isBeforeReply || record.kind != RecordKind::messageArrived || record.a != reply.b || record.b != reply.a) continue;
        std::string request(bodyText((*run.messages)[record.subject]));
        if (jsonMember(request, "msg_id") != id) continue;
        return ranges::count(events.chosen, i, &CauseEvent::record) > 0 ? "" : request;
    }
    return {};
}

// The new role, or the variable with its value.
std::string shownByRecord(const Run& run, const Record& record) {
    const Program& program = *run.scenario->population->programOf(record.process()).program;
    const ProgramLabels& labels = labelsOf(program, run.messages.get());
    if (record.kind == RecordKind::stateEntered) return record.a < labels.states.size() ? labels.states[record.a].name : "";
    if (record.extra >= labels.values.size()) return {};
    return labels.values[record.extra] + " = " + valueText(program, run.messages.get(), valueOf(record));
}

ReportRow causeRow(const Run& run, const MessagePaths& paths, const CauseEvents& events, const CauseEvent& event) {
    const Record& record = (*run.trace)[event.record];
    if (record.kind == RecordKind::partitionBegin || record.kind == RecordKind::partitionEnd) {
        const std::vector<Partition>& partitions = run.scenario->file.failures.partitions;
        if (record.subject >= partitions.size()) return {record.time, event.what};
        std::vector<std::string> sides;
        for (const std::vector<std::string>& group : partitions[record.subject].groups) sides.push_back(joinTexts(group, " "));
        return {record.time, event.what, "", "", abridgedCause(joinTexts(sides, " | "))};
    }
    const Population& population = *run.scenario->population;
    const auto nameOf = [&](ProcessId process) {
        if (!process.valid()) return std::string();
        const ProcessPlace& place = population.processes[process.index()];
        return place.address.empty() ? place.name : place.address;
    };
    if (record.kind == RecordKind::stateEntered || record.kind == RecordKind::valueSet)
        return {record.time, event.what, nameOf(record.process()), "", abridgedCause(shownByRecord(run, record))};
    if (record.kind != RecordKind::messageArrived && record.kind != RecordKind::messageLost &&
        record.kind != RecordKind::messageSent)
        return {record.time, event.what, run.scenario->platform->node(NodeId(record.subject)).name};
    MessagePath path;
    if (!paths.pathOf(record.subject, path)) return {record.time, event.what};
    const Program& program = *population.programOf(path.from.valid() ? path.from : path.to).program;
    const ProgramLabel* label = program.json ? nullptr : messageWord(population, path.from, path.to, path.kind);
    std::string text = label != nullptr ? label->name + " " : "";
    if (program.tell != nullptr && run.messages != nullptr) text += program.tell(path.kind, (*run.messages)[path.number]);
    ReportCell cell = abridgedCause(text);
    const std::string request = program.json && run.messages != nullptr ? requestWithoutRow(run, events, event.record) : "";
    if (!request.empty()) {
        const std::string reply = abridgedText(text, kMaxCauseBytes);
        cell = {text, Message("%1 answers %2",
                              {reply, abridgedText(request, std::max(kMinRequestBytes,
                                                                     kMaxCauseBytes - std::min(kMaxCauseBytes, reply.size())))})};
    }
    return {record.time, event.what, nameOf(path.from), nameOf(path.to), cell};
}

}  // namespace

ReportTable causeTable(const Run& run, const CauseEvents& events) {
    const auto& [shown, total, repeats] = events;
    MessagePaths paths(*run.scenario->population, *run.trace);
    paths.update(shown.empty() ? 0 : shown.back().record + 1);
    ReportTable table({{"time", Text("time"), [](double time) { return formatNumber(time, 6) + " s"; }, "s"},
                       {"event", Text("event")},
                       {"from", Text("from", "message")},
                       {"to", Text("to", "message")},
                       {"message", Text("message")}});
    for (const CauseEvent& event : shown) table.add(causeRow(run, paths, events, event));
    table.caption = total == shown.size() ? Message("The messages and faults that led there:")
                                          : Message("%1 of the %2 messages and faults that led there:", {shown.size(), total});
    return table;
}

void addCauses(const Run& run, std::size_t record, ReportSection& section) {
    if (record >= run.trace->size()) return;
    const CauseEvents events = causeEventsOf(run, record);
    ReportTable table = causeTable(run, events);
    section.data["causes"] = table.data();
    section.table(std::move(table));
    if (events.repeats > 0)
        section.line(Message(
            "Not counted are the messages that cannot have led there, and %1 %plural{repeat|repeats}1 such as heartbeats.",
            {events.repeats}));
}

}  // namespace loom
