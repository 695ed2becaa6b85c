#include "sim/features/crowd/driver/item_queue.h"

#include <algorithm>
#include <bit>

#include "core/base/ranges.h"

namespace loom {

ItemQueue::ItemQueue(const CrowdPlan& plan) : plan_(plan), rows_(plan.items()), readers_(plan.people.size()) {
    std::array<std::uint32_t, 2> anyItem{};
    for (std::size_t person = 0; person < plan.people.size(); ++person) {
        if (plan.people[person].replays)
            readers_[person].own.resize(kLanes + 1);
        else
            ++anyItem[plan.people[person].adjudicates];
    }
    for (std::uint32_t item = 0; item < plan.items(); ++item) {
        rows_[item].untaken = anyItem;
        for (const KeptAnswer& answer : plan.kept[item])
            if (const CrowdMember& member = plan.people[answer.person]; member.replays) ++rows_[item].untaken[member.adjudicates];
    }
}

void ItemQueue::post(std::uint32_t item, std::uint8_t lane) {
    Row& row = rows_[item];
    if (row.lane == lane) return;
    remove(item);
    row.lane = lane;
    ++standing_[lane];
    filled_ |= 1U << lane;
    ++posts_;
    const auto append = [&](Log& log) { log.push_back({item, row.post, static_cast<std::uint32_t>(log.size() + 1)}); };
    append(common_[lane]);
    for (const KeptAnswer& answer : plan_.kept[item]) {
        const CrowdMember& member = plan_.people[answer.person];
        if (!member.replays || member.adjudicates != (lane == kTieLane) || hasTaken(item, answer.person)) continue;
        append(readers_[answer.person].own[lane]);
        called_.push_back(answer.person);
    }
}

void ItemQueue::remove(std::uint32_t item) {
    Row& row = rows_[item];
    if (row.lane == kNoLane) return;
    if (--standing_[row.lane] == 0) filled_ &= ~(1U << row.lane);
    row.lane = kNoLane;
    ++row.post;
}

std::uint32_t ItemQueue::skipStale(Log& log, std::uint32_t from) const {
    std::uint32_t live = from;
    while (live < log.size() && log[live].post != rows_[log[live].item].post) live = log[live].next;
    while (from < live) from = std::exchange(log[from].next, live);
    return live;
}

void ItemQueue::offer(std::uint32_t person, std::size_t most, bool leastUrgentFirst, std::vector<std::uint32_t>& items) {
    items.clear();
    Reader& reader = readers_[person];
    for (std::uint32_t lanes = filled_ & lanesOf(plan_.people[person].adjudicates); lanes != 0 && items.size() < most;) {
        const auto lane = static_cast<std::size_t>(leastUrgentFirst ? 31 - std::countl_zero(lanes) : std::countr_zero(lanes));
        lanes &= ~(1U << lane);
        Log& log = reader.own.empty() ? common_[lane] : reader.own[lane];
        const std::size_t before = items.size();
        for (std::uint32_t at = reader.places[lane]; items.size() < most && (at = skipStale(log, at)) < log.size(); ++at) {
            if (!hasTaken(log[at].item, person)) items.push_back(log[at].item);
            if (items.size() == before) reader.places[lane] = at + 1;
        }
    }
}

bool ItemQueue::hasTaken(std::uint32_t item, std::uint32_t person) const {
    return std::ranges::binary_search(rows_[item].takers, person);
}

void ItemQueue::take(std::uint32_t item, std::uint32_t person) {
    Row& row = rows_[item];
    row.takers.insert(ranges::lower_bound(row.takers, person), person);
    --row.untaken[plan_.people[person].adjudicates];
}

void ItemQueue::untake(std::uint32_t item, std::uint32_t person) {
    std::erase(rows_[item].takers, person);
    ++rows_[item].untaken[plan_.people[person].adjudicates];
    remove(item);
}

bool ItemQueue::isExhausted(std::uint32_t item, bool ofExperts) const { return rows_[item].untaken[ofExperts] == 0; }

}  // namespace loom
