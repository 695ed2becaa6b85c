#include "sim/features/ranks/real/matched_logs.h"

#include <algorithm>
#include <deque>
#include <map>
#include <tuple>
#include <utility>

namespace loom {

MatchedLogs::MatchedLogs(const std::vector<RankLog>& logs) : logs_(logs) {
    for (const RankLog& log : logs) partners_.emplace_back(log.size(), kUnmatched);
    matchMessages();
    findMeetings();
    for (std::uint32_t rank = 0; rank < logs.size(); ++rank)
        for (const RankEvent& event : logs[rank])
            if (event.kind == RankEvent::Kind::await)
                if (const Delay delay = delayOf(rank, event); delay.end > delay.begin) delays_.push_back(delay);
}

// Messages of one sender, receiver and tag do not overtake each other.
void MatchedLogs::matchMessages() {
    std::map<std::tuple<std::uint32_t, std::uint32_t, std::uint32_t>, std::deque<std::uint32_t>> sends;
    for (std::uint32_t rank = 0; rank < logs_.size(); ++rank)
        for (std::uint32_t index = 0; index < logs_[rank].size(); ++index)
            if (const RankEvent& send = logs_[rank][index]; send.kind == RankEvent::Kind::send)
                sends[{rank, send.peer, send.tag}].push_back(index);
    for (std::uint32_t rank = 0; rank < logs_.size(); ++rank)
        for (std::uint32_t index = 0; index < logs_[rank].size(); ++index) {
            const RankEvent& receive = logs_[rank][index];
            if (receive.kind != RankEvent::Kind::receive) continue;
            std::deque<std::uint32_t>& waiting = sends[{receive.peer, rank, receive.tag}];
            if (waiting.empty()) continue;
            partners_[rank][index] = waiting.front();
            partners_[receive.peer][waiting.front()] = index;
            waiting.pop_front();
        }
}

void MatchedLogs::findMeetings() {
    std::map<std::pair<std::uint32_t, std::size_t>, std::size_t> known;  // by communicator and number in it
    for (std::uint32_t rank = 0; rank < logs_.size(); ++rank) {
        std::map<std::uint32_t, std::size_t> entered;
        for (std::uint32_t index = 0; index < logs_[rank].size(); ++index) {
            const RankEvent& entry = logs_[rank][index];
            if (entry.kind != RankEvent::Kind::collective) continue;
            const auto [found, isNew] = known.try_emplace({entry.peer, entered[entry.peer]++}, meetings_.size());
            if (isNew) meetings_.push_back({&entry, rank, rank, 0, entry.begin, entry.end});
            partners_[rank][index] = static_cast<std::uint32_t>(found->second);
            Meeting& meeting = meetings_[found->second];
            ++meeting.ranks;
            meeting.begin = std::min(meeting.begin, entry.begin);
            if (entry.begin > meeting.entry->begin) std::tie(meeting.entry, meeting.lastIn) = std::pair(&entry, rank);
            if (entry.end > meeting.end) std::tie(meeting.end, meeting.lastOut) = std::pair(entry.end, rank);
        }
    }
}

std::vector<std::int64_t> MatchedLogs::stepEnds() const {
    std::vector<std::int64_t> ends;
    for (const RankLog& log : logs_) {
        std::size_t step = 0;
        for (const RankEvent& event : log) {
            if (event.kind != RankEvent::Kind::mark) continue;
            ends.resize(std::max(ends.size(), step + 1));
            ends[step] = std::max(ends[step], event.begin);
            ++step;
        }
    }
    return ends;
}

MatchedLogs::Delay MatchedLogs::delayOf(std::uint32_t rank, const RankEvent& await) const {
    const RankEvent& awaited = logs_[rank][await.subject];
    const std::uint32_t partner = partners_[rank][await.subject];
    Delay delay{rank, awaited.peer, AttemptPhase::waiting, &awaited, await.begin, await.begin};
    if (partner == kUnmatched) return delay;
    const bool meets = awaited.kind == RankEvent::Kind::collective;
    if (meets)
        delay.culprit = meetings_[partner].lastIn;
    else
        delay.phase = awaited.kind == RankEvent::Kind::send ? AttemptPhase::lateReceiver : AttemptPhase::lateSender;
    const RankEvent& other = meets ? *meetings_[partner].entry : logs_[awaited.peer][partner];
    // A rank that finishes before the other side begins has not waited for it, unless the clocks are off.
    if (other.begin <= await.end) delay.end = std::max(other.begin, await.begin);
    return delay;
}

void MatchedLogs::tellAwait(TraceScript& script, std::uint32_t rank, const RankEvent& await) const {
    const Delay delay = delayOf(rank, await);
    const RankEvent::Kind kind = delay.awaited->kind;
    if (delay.end > delay.begin) script.enter(delay.begin, rank, delay.phase);
    script.enter(delay.end, rank,
                 kind == RankEvent::Kind::send      ? AttemptPhase::sending
                 : kind == RankEvent::Kind::receive ? AttemptPhase::receiving
                                                    : AttemptPhase::collective);
}

void MatchedLogs::tell(TraceScript& script) const {
    for (std::uint32_t rank = 0; rank < logs_.size(); ++rank)
        for (std::uint32_t index = 0; index < logs_[rank].size(); ++index) {
            const RankEvent& event = logs_[rank][index];
            if (event.kind == RankEvent::Kind::phase) script.enter(event.begin, rank, event.phase);
            if (event.kind == RankEvent::Kind::await) tellAwait(script, rank, event);
            if (event.kind != RankEvent::Kind::send || partners_[rank][index] == kUnmatched) continue;
            const RankEvent& receive = logs_[event.peer][partners_[rank][index]];
            script.move(event.synchronous ? std::max(event.begin, receive.begin) : event.begin, receive.end,
                        {rank, event.peer, event.purpose, static_cast<double>(event.bytes)});
        }
}

}  // namespace loom
