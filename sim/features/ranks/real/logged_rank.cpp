#include "sim/features/ranks/real/logged_rank.h"

#include <algorithm>
#include <limits>
#include <string>

#include "core/base/packed_fields.h"
#include "core/base/units.h"

namespace loom {

template <class Fields>
void listFields(Fields& fields, RankEvent& event) {
    fields(event.kind, event.phase, event.purpose, event.synchronous, event.peer, event.tag, event.subject, event.bytes,
           event.begin, event.end);
}

LoggedRank::LoggedRank(ProcessGroup& group, const Progress& progress, double patience)
    : group_(group), progress_(progress), clock_(group), patience_(patience) {}

bool LoggedRank::goesOn() {
    if (progress_.cancelled()) group_.abandon(Message("the run was cancelled"));
    return !group_.abandoned();
}

// The first barrier sleeps, as rank 0 may be long in coming; the second lets all go at once.
void LoggedRank::start() {
    log_.clear();
    requests_.clear();
    group_.barrier();
    group_.barrier(Patience::spin);
    enter(AttemptPhase::starting);
}

std::vector<RankLog> LoggedRank::finish() {
    enter(AttemptPhase::waiting);
    group_.barrier();
    std::vector<RankLog> logs;
    std::int64_t origin = std::numeric_limits<std::int64_t>::max();
    for (const std::string& bytes : group_.gather(packFields(log_))) {
        if (!unpackFields(bytes, logs.emplace_back()) || group_.abandoned()) return {};
        origin = std::min(origin, logs.back().front().begin);
    }
    for (RankLog& log : logs)
        for (RankEvent& event : log) {
            event.end = (event.end == RankEvent::kOpen ? event.begin : event.end) - origin;
            event.begin -= origin;
        }
    return logs;
}

std::uint32_t LoggedRank::open(RankEvent event) {
    event.begin = clock_.now();
    log_.push_back(event);
    requests_.emplace_back();
    return static_cast<std::uint32_t>(log_.size() - 1);
}

std::uint32_t LoggedRank::send(RankEvent message, std::span<const std::byte> bytes) {
    message.kind = RankEvent::Kind::send;
    message.bytes = bytes.size();
    const std::uint32_t index = open(message);
    requests_[index] = group_.startSend(message.peer, message.tag, bytes, message.synchronous);
    return index;
}

std::uint32_t LoggedRank::receive(std::uint32_t from, std::uint32_t tag, std::span<std::byte> room) {
    const std::uint32_t index = open({.kind = RankEvent::Kind::receive});
    requests_[index] = group_.startReceive(from, tag, room);
    return index;
}

bool LoggedRank::isDone(std::uint32_t index) {
    RankEvent& event = log_[index];
    if (event.end != RankEvent::kOpen) return true;
    const std::optional<Postmark> postmark = group_.test(requests_[index]);
    if (!postmark) return false;
    close(index);
    if (event.kind == RankEvent::Kind::receive) {
        event.peer = postmark->from;
        event.tag = postmark->tag;
        event.bytes = postmark->bytes;
    }
    return true;
}

void LoggedRank::watch(std::uint32_t waiting) {
    if (!goesOn() || loggedSeconds(log_[waiting].begin, clock_.now()) <= patience_) return;
    group_.abandon(
        Message("rank %1 has waited for %2: the ranks are in a deadlock that the simulation does not have, as a receive from any "
                "rank can cause",
                {group_.rank(), formatQuantity(patience_, Dimension::time)}));
}

double loggedSeconds(const std::vector<RankLog>& logs) {
    std::int64_t last = 0;
    for (const RankLog& log : logs) last = std::max(last, log.back().begin);
    return loggedSeconds(0, last);
}

}  // namespace loom
