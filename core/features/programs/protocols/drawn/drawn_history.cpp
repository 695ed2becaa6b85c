#include "core/features/programs/protocols/drawn/drawn_history.h"

#include <algorithm>
#include <cassert>

#include "core/base/ranges.h"
#include "core/features/programs/protocols/membership/membership.h"
#include "core/features/programs/protocols/raft/text.h"
#include "core/features/programs/protocols/raft/words.h"
#include "core/io/text/lines.h"
#include "core/model/process/json_body.h"

namespace loom {

namespace {

// Programs in C++ record numbers for their checkers. These three functions read their pictures from the same records.

DrawnCells recordedRaftLog(const ProcessHistory& history, ProcessId server, std::size_t moment) {
    const std::uint64_t end = history.lengthAt(server, raft::commands, moment);
    const std::uint64_t first = end - std::min<std::uint64_t>(end, DrawnHistory::kMaxCells);
    const std::uint64_t commit = history.valueAt(server, raft::commit, moment).value_or(0);
    DrawnCells cells;
    for (const ProcessHistory::Item& item : history.itemsAt(server, raft::commands, moment, first, end))
        cells[std::to_string(item.index)] = {raft::commandText(item.value), {}, item.index <= commit};
    for (const ProcessHistory::Item& item : history.itemsAt(server, raft::terms, moment, first, end))
        cells[std::to_string(item.index)].term = item.value;
    return cells;
}

std::vector<ProcessId> recordedRaftVotes(const ProcessHistory& history, const ProgramInstance& servers, ProcessId server,
                                         std::size_t moment) {
    std::vector<ProcessId> voters;
    const ProcessHistory::State own = history.stateAt(server, moment);
    if (own.state != raft::candidate && own.state != raft::leader) return voters;
    for (std::size_t member = 0; member < servers.count; ++member)
        if (const ProcessId voter = servers.process(member);
            history.stateAt(voter, moment).detail == own.detail &&
            history.valueAt(voter, raft::vote, moment) == server.value - servers.first.value + 1)
            voters.push_back(voter);
    return voters;
}

// Those whose last verdict in the records from `start` to `moment` is "suspected" or "dead".
std::vector<ProcessId> recordedSuspects(const ProcessHistory& history, const Trace& trace, const ProgramInstance& members,
                                        ProcessId observer, std::size_t start, std::size_t moment) {
    std::vector<ProcessId> suspects;
    if (history.stateAt(observer, moment).state == membership::seesAll) return suspects;
    std::map<std::uint32_t, std::uint32_t> last;  // the record, by member
    for (const membership::Value verdict : {membership::alive, membership::suspected, membership::dead})
        for (const std::uint32_t record : history.changes(observer, verdict))
            if (record >= start && record < moment) {
                std::uint32_t& known = last[trace[record].a];
                known = std::max(known, record);
            }
    for (const auto& [member, record] : last)
        if (member < members.count && trace[record].extra != membership::alive) suspects.push_back(members.process(member));
    return suspects;
}

}  // namespace

std::vector<DeclaredPicture> declaredPictures(const Scenario& scenario, DrawnVariable::As as) {
    std::vector<DeclaredPicture> all;
    if (!scenario.population) return all;
    for (const ProgramInstance& instance : scenario.population->programs)
        if (instance.program != nullptr)
            for (const DrawnVariable& variable : instance.program->pictures)
                if (variable.as == as) all.push_back({instance, variable});
    return all;
}

void DrawnHistory::update() {
    for (; recordsRead_ < history_.read(); ++recordsRead_) readRecord(recordsRead_);
    const MessageLog* log = run_.messages ? run_.messages->drawn.get() : nullptr;
    for (; log != nullptr && entriesRead_ < log->size(); ++entriesRead_) {
        const DrawnEntry entry = DrawnEntry::of((*log)[entriesRead_]);
        if (entry.json.empty())
            fullAt_ = entry.time;
        else
            add(entry.process, entry.slot, {entry.time, Record::kNone, entriesRead_});
    }
}

void DrawnHistory::readRecord(std::uint32_t index) {
    const Record record = (*run_.trace)[index];
    if (record.kind < RecordKind::processUp || record.kind > RecordKind::valueSet || record.subject >= starts_.size()) return;
    const ProcessId process = record.process();
    const Program* program = population().programOf(process).program;
    if (program == nullptr || program->pictures.empty()) return;
    if (record.kind == RecordKind::processUp) starts_[process.index()].push_back(index);
    const ProgramLabels& labels = labelsOf(*program, run_.messages.get());
    std::string_view name;
    if (program->json && record.kind == RecordKind::valueSet && record.extra < labels.values.size())
        name = labels.values[record.extra];
    if (!program->json && record.kind == RecordKind::stateEntered) {
        const std::span<const Change> earlier = changes(process, labels.detail);
        if (std::to_string(record.b) != (earlier.empty() ? "0" : jsonOf(earlier.back()))) name = labels.detail;
    }
    if (const auto slot = drawnSlotOf(*program, name)) add(process, *slot, {record.time, index});
}

void DrawnHistory::add(ProcessId process, std::uint16_t slot, const Change& change) {
    std::vector<Change>& all = changes_[{process.value, slot}];
    all.insert(ranges::upper_bound(all, change), change);
}

std::span<const DrawnHistory::Change> DrawnHistory::changes(ProcessId process, std::string_view name, Time until) const {
    const std::optional<std::uint16_t> slot = drawnSlotOf(programOf(process), name);
    const auto found = slot ? changes_.find({process.value, *slot}) : changes_.end();
    if (found == changes_.end()) return {};
    return {found->second.begin(), ranges::upper_bound(found->second, until, {}, &Change::time)};
}

std::string DrawnHistory::jsonOf(const Change& change) const {
    if (change.record == Record::kNone) return std::string(DrawnEntry::of((*run_.messages->drawn)[change.entry]).json);
    const Record record = (*run_.trace)[change.record];
    if (record.kind == RecordKind::stateEntered) return std::to_string(record.b);
    return valueText(programOf(record.process()), run_.messages.get(), valueOf(record));
}

std::string_view DrawnHistory::keyOf(const Change& change) const {
    return change.record == Record::kNone ? DrawnEntry::of((*run_.messages->drawn)[change.entry]).key : std::string_view();
}

std::string DrawnHistory::jsonAt(ProcessId process, std::string_view name, Time time) const {
    const std::span<const Change> past = changes(process, name, time);
    return past.empty() ? "null" : jsonOf(past.back());
}

DrawnCells DrawnHistory::cellsAt(ProcessId process, const DrawnVariable& list, Time time) const {
    if (!programOf(process).json) {
        assert(list.name == raft::kDrawnLog);
        return recordedRaftLog(history_, process, run_.trace->upperBound(time));
    }
    const std::span<const Change> past = changes(process, list.name, time);
    std::size_t whole = past.empty() ? 0 : past.size() - 1;  // the last change that has replaced the whole list
    while (whole > 0 && !keyOf(past[whole]).empty()) --whole;
    DrawnCells cells;
    for (const Change& change : past.subspan(whole)) readDrawnCells(jsonOf(change), keyOf(change), cells);
    if (!list.partner.empty()) {
        const std::uint64_t committed = readDrawnCount(jsonAt(process, list.partner, time)).value_or(0);
        for (std::uint64_t position = 0; auto& [key, cell] : cells)
            cell.committed = cell.committed.value_or(parseExactly<std::uint64_t>(key).value_or(++position) <= committed);
    }
    while (cells.size() > kMaxCells) cells.erase(cells.begin());
    return cells;
}

DrawnHistory::NodeSet DrawnHistory::setAt(ProcessId process, const DrawnVariable& set, Time time) const {
    const std::size_t moment = run_.trace->upperBound(time);
    const ProcessHistory::State state = history_.stateAt(process, moment);
    const std::vector<std::uint32_t>& starts = starts_[process.index()];
    const auto nextStart = ranges::lower_bound(starts, moment);
    if (!state.up || nextStart == starts.begin()) return {};
    const std::uint32_t start = *(nextStart - 1);
    if (const ProgramInstance& instance = population().programOf(process); !instance.program->json) {
        if (set.name == raft::kDrawnVotes) return {recordedRaftVotes(history_, instance, process, moment), state.since};
        assert(set.name == membership::kDrawnSuspects);
        return {recordedSuspects(history_, *run_.trace, instance, process, start, moment), state.since};
    }
    const std::span<const Change> past = changes(process, set.name, time);
    if (past.empty() || past.back().time < (*run_.trace)[start].time) return {};
    if (past.back().record == Record::kNone && time >= fullAt_) return {};  // it may be out of date
    return {readDrawnSet(jsonOf(past.back()), population()).value_or(std::vector<ProcessId>()), past.back().time};
}

}  // namespace loom
