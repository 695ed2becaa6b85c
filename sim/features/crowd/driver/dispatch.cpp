#include "sim/features/crowd/driver/dispatch.h"

#include <algorithm>
#include <utility>

namespace loom {

CrowdDispatch::CrowdDispatch(SystemRuntime& runtime, CrowdBoard& board, ItemQueue& queue, AskingPolicy& policy,
                             ItemTracker& tracker, GoldItems& known, Roster& roster, CrowdLeases& leases)
    : runtime_(runtime),
      board_(board),
      plan_(board.plan),
      queue_(queue),
      policy_(policy),
      tracker_(tracker),
      known_(known),
      roster_(roster),
      leases_(leases),
      lowestPrice_(board.priceOf(0)),
      declinedAt_(board.people.size()) {
    for (std::uint32_t person = 0; person < board.people.size(); ++person)
        lowestPrice_ = std::min(lowestPrice_, board.priceOf(person));
}

void CrowdDispatch::offerNews() {
    const bool posted = std::exchange(posts_, queue_.posts()) != queue_.posts();
    const std::vector<std::uint32_t> called = roster_.takeNewlyIdle(queue_.takeCalled());
    if (!posted && called.empty()) return;
    if (plan_.you != kNoPerson) offer(plan_.you);
    if (posted)
        for (const bool ofExperts : {false, true}) offerToLine(ofExperts);
    for (const std::uint32_t person : called) offer(person);
}

void CrowdDispatch::offerToUnpaid() {
    if (!plan_.settings.budget) return;
    for (std::uint32_t person = 0; person < plan_.people.size() && board_.affords(lowestPrice_); ++person) offer(person);
}

// Only those who have had every item of the queue are passed over, and they are no more than the answers to one.
void CrowdDispatch::offerToLine(bool ofExperts) {
    const Roster::Line& line = roster_.line(ofExperts);
    for (auto next = line.begin(); next != line.end() && queue_.hasItems(ofExperts) && board_.affords(lowestPrice_);)
        offer((next++)->second);
}

bool CrowdDispatch::hasWork(std::uint32_t person) {
    if (declinedAt_[person] == queue_.posts()) return false;
    queue_.offer(person, 1, false, offered_);
    return !offered_.empty();
}

void CrowdDispatch::offer(std::uint32_t person) {
    const double price = board_.priceOf(person);
    if (!roster_.isIdle(person) || !board_.affords(price) || !hasWork(person)) return;
    std::vector<std::uint32_t> tasks;
    while (tasks.size() < plan_.settings.batch && board_.affords(price)) {
        std::optional<std::uint32_t> task = known_.next(person, tasks.size());
        if (!task && known_.isScreening(person)) {
            if (!tasks.empty()) break;
            if (!known_.endScreening(person)) return roster_.retire(person);
        }
        if (!task) task = chooseItem(person);
        if (!task) break;
        tasks.push_back(*task);
        board_.pledged += price;
    }
    if (tasks.empty())
        declinedAt_[person] = queue_.posts();
    else
        leases_.begin(person, std::move(tasks));
}

std::optional<std::uint32_t> CrowdDispatch::chooseItem(std::uint32_t person) {
    const bool getsEasyOnes =
        plan_.settings.order == AskingOrder::skill && board_.reputation(person) < board_.moments.prior().mean;
    queue_.offer(person, policy_.choices(), getsEasyOnes, offered_);
    if (offered_.empty()) return std::nullopt;
    const Result<std::optional<std::size_t>> choice = policy_.choose(person, offered_);
    if (!choice) runtime_.fail(choice.error().message());
    if (!choice || !*choice) return std::nullopt;
    const std::uint32_t item = offered_[**choice];
    tracker_.lend(item, person);
    known_.countOther(person);
    return item;
}

CrowdDispatch::Outlook CrowdDispatch::outlook() {
    Outlook outlook;
    const auto count = static_cast<std::uint32_t>(plan_.people.size());
    for (std::uint32_t step = 0; step < count; ++step) {
        const std::uint32_t person = (awaited_ + step) % count;
        const NodeId node = plan_.people[person].node;
        if (roster_.isRetired(person) || runtime_.nodes().isGone(node) || roster_.staysFrom(person).isNever() || !hasWork(person))
            continue;
        if (!board_.affords(board_.priceOf(person))) {
            outlook.lacksMoney = true;
        } else if (!runtime_.nodes().isOpen(node)) {
            outlook.closed = node;
        } else {
            awaited_ = person;
            return {roster_.staysFrom(person)};
        }
    }
    return outlook;
}

}  // namespace loom
