#include "core/features/programs/protocols/membership/swim_state.h"

#include <algorithm>
#include <cassert>
#include <utility>

#include "core/base/ranges.h"

namespace loom::membership {

std::vector<std::uint32_t> MemberTable::listed() const {
    std::vector<std::uint32_t> members = entries_.keys();
    std::sort(members.begin(), members.end());
    return members;
}

const MemberTable::Entry* MemberTable::find(std::uint32_t member) const { return entries_.find(member); }

std::uint32_t MemberTable::incarnationOf(std::uint32_t member) const {
    const Entry* entry = find(member);
    return entry == nullptr ? 0 : entry->incarnation;
}

Verdict MemberTable::update(const News& news, Time now) {
    Entry& entry = entries_[news.member];
    assert(news.incarnation >= entry.incarnation);
    if (entry.forgotten) ++size_;
    return std::exchange(entry, {news.verdict, false, news.incarnation, now}).verdict;
}

std::uint32_t MemberTable::renew(std::uint32_t member, std::uint32_t accused) {
    Entry& entry = entries_[member];
    entry.incarnation = std::max(entry.incarnation, accused) + 1;
    return entry.incarnation;
}

void MemberTable::forgetDead(Time now, Time after) {
    for (const std::uint32_t member : entries_.keys()) {
        Entry& entry = entries_[member];
        if (entry.verdict != Verdict::dead || entry.forgotten || now - entry.since <= after) continue;
        entry.forgotten = true;
        --size_;
    }
}

void Suspicions::begin(const News& news, const laws::SuspicionTimer& timer, ProcessContext& context) {
    assert(suspicions_.find(news.member) == nullptr);
    Suspicion& suspicion = suspicions_[news.member];
    suspicion = {context.now(), 0, timer, {news.from}};
    await(suspicion, news.member, context);
}

bool Suspicions::confirm(const News& news, ProcessContext& context) {
    assert(suspicions_.find(news.member) != nullptr);
    Suspicion& suspicion = suspicions_[news.member];
    if (static_cast<int>(suspicion.accusers.size()) > suspicion.timer.confirmations ||
        ranges::find(suspicion.accusers, news.from) != suspicion.accusers.end())
        return false;
    suspicion.accusers.push_back(news.from);
    context.cancel(suspicion.wait);
    suspicionWaits_.erase(suspicion.wait);
    await(suspicion, news.member, context);
    return true;
}

void Suspicions::await(Suspicion& suspicion, std::uint32_t member, ProcessContext& context) {
    const Time lasts = Time::fromSeconds(suspicion.timer.after(static_cast<int>(suspicion.accusers.size()) - 1));
    suspicion.wait = context.after(std::max(Time::zero(), suspicion.began + lasts - context.now()));
    suspicionWaits_[suspicion.wait] = member;
}

void Suspicions::end(std::uint32_t member, ProcessContext& context) {
    const Suspicion* known = suspicions_.find(member);
    if (known == nullptr) return;
    context.cancel(known->wait);
    suspicionWaits_.erase(known->wait);
    suspicions_.erase(member);
}

std::optional<std::uint32_t> Suspicions::memberOf(WaitId wait) const {
    const std::uint32_t* found = suspicionWaits_.find(wait);
    return found == nullptr ? std::nullopt : std::optional(*found);
}

}  // namespace loom::membership
