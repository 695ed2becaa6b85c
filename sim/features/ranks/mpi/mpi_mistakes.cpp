#include "sim/features/ranks/mpi/mpi_mistakes.h"

#include <map>

#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/features/ranks/gang/rank_rules.h"

namespace loom {

namespace {

constexpr std::size_t kMaxNamedWaits = 4;

Message rankCalled(std::uint32_t rank) { return Message("rank %1", {rank}); }
Message lineOfCall(const RankOperation& call) { return call.line == 0 ? Message() : Message(" (line %1)", {call.line}); }

Message envelopeOfCall(const RankOperation& call) {
    Message text;
    if (call.tag != 0) text = call.tag == RankOperation::kAny ? Message(" with any tag") : Message(" with tag %1", {call.tag});
    if (call.group != 0) text += Message(" in group %1", {call.group});
    return text;
}

// "send of 1 MB to rank 2 (line 4)"
Message describeMpiCall(const RankOperation& call) {
    if (call.kind == RankOperation::Kind::receive)
        return Message("receive from %1%2%3", {call.peer == RankOperation::kAny ? Message("any rank") : rankCalled(call.peer),
                                               envelopeOfCall(call), lineOfCall(call)});
    if (call.kind == RankOperation::Kind::send)
        return Message("%select{send of |synchronous send of }1%2 to %3%4%5",
                       {call.mode == SendMode::synchronous, formatQuantity(call.amount, Dimension::bytes), rankCalled(call.peer),
                        envelopeOfCall(call), lineOfCall(call)});
    const Collective& collective = call.collective;
    Message text = call.request == RankOperation::kBlocking ? Message() : Message("non-blocking ");
    text += collectiveNamesOf(collective.kind).title;
    if (collective.kind != CollectiveKind::barrier) text += Message(" of %1 B", {exactNumber(collective.bytes)});
    if (hasRoot(collective.kind)) text += Message(" with root %1", {collective.root});
    if (collective.algorithm != CollectiveAlgorithm::automatic)
        text += Message(" by %1", {collectiveNamesOf(collective.algorithm).title});
    if (collective.segments > 0) text += Message(" in %1 segments", {collective.segments});
    return Message("%1%2%3", {text, call.group == 0 ? Message() : Message(" in group %1", {call.group}), lineOfCall(call)});
}

class DeadlockFinder {
public:
    DeadlockFinder(const MpiState& state, const MpiCollectives& collectives) : state_(state), collectives_(collectives) {}

    MpiDeadlock find() {
        MpiDeadlock found;
        std::vector<Wait> chain;
        std::map<std::uint32_t, std::size_t> places;
        std::optional<std::uint32_t> rank = firstRankThat([](RankActivity activity) { return activity != RankActivity::ended; });
        while (rank && state_.ranks[*rank].activity != RankActivity::ended && places.try_emplace(*rank, chain.size()).second) {
            chain.push_back(waitOf(*rank));
            if (chain.back().other) found.waits.emplace_back(*rank, *chain.back().other);
            rank = chain.back().other;
        }
        const bool isCircle = rank && places.contains(*rank);
        if (isCircle) chain.erase(chain.begin(), chain.begin() + static_cast<std::ptrdiff_t>(places[*rank]));
        found.sentence =
            Message(kRanksInDeadlock, {describeChain(chain), describeEnd(chain, rank, isCircle), adviceOn(chain, isCircle)});
        return found;
    }

private:
    struct Wait {
        std::uint32_t rank = 0;
        const RankOperation* call = nullptr;  // null: a checkpoint
        std::optional<std::uint32_t> other = {};
    };

    template <class Is>
    [[nodiscard]] std::optional<std::uint32_t> firstRankThat(Is is) const {
        const auto found = ranges::find_if(state_.ranks, is, &MpiRank::activity);
        if (found == state_.ranks.end()) return std::nullopt;
        return static_cast<std::uint32_t>(found - state_.ranks.begin());
    }

    [[nodiscard]] Wait waitOf(std::uint32_t rank) const {
        const RequestStage stage = state_.requests.firstStage(rank);
        if (stage == RequestStage::done)
            return {rank, nullptr, firstRankThat([](RankActivity activity) { return activity == RankActivity::free; })};
        const std::vector<std::uint32_t>& awaited = state_.requests.awaitedBy(rank);
        const auto request = ranges::find_if(awaited, [&](std::uint32_t each) { return state_.requests[each].stage == stage; });
        const RankOperation& call = *state_.requests[*request].operation;
        if (call.kind != RankOperation::Kind::collective)
            return {rank, &call, call.peer == RankOperation::kAny ? std::nullopt : std::optional(call.peer)};
        const std::optional<MissedCollective> missed = collectives_.missed(call.group);
        return {rank, &call, missed ? std::optional(missed->missing) : std::nullopt};
    }

    static Message describeWait(const Wait& wait) {
        const bool isOfAll = wait.call == nullptr || wait.call->kind == RankOperation::Kind::collective;
        return Message("%1 waits %2%3",
                       {rankCalled(wait.rank), isOfAll && wait.other ? Message("for %1 ", {rankCalled(*wait.other)}) : Message(),
                        wait.call == nullptr ? Message("at a checkpoint") : Message("in its %1", {describeMpiCall(*wait.call)})});
    }

    static Message describeChain(const std::vector<Wait>& chain) {
        const bool isLong = chain.size() > kMaxNamedWaits + 1;
        Messages waits;
        for (std::size_t i = 0; i < (isLong ? kMaxNamedWaits - 1 : chain.size()); ++i) waits.push_back(describeWait(chain[i]));
        if (isLong)
            waits.push_back(
                Message("so on through %1 more ranks; %2", {chain.size() - kMaxNamedWaits, describeWait(chain.back())}));
        return joinMessages(waits, Text("%1; %2"));
    }

    static Message describeEnd(const std::vector<Wait>& chain, std::optional<std::uint32_t> last, bool isCircle) {
        if (isCircle)
            return chain.size() == 1 ? Message(". It waits for itself.") : Message(". They wait for each other in a circle.");
        return last ? Message("; but %1 has ended.", {rankCalled(*last)}) : Message("; but no rank is left to send it.");
    }

    // A message that is there, but is not the one asked for.
    [[nodiscard]] Message nearMissOf(const Wait& wait) const {
        if (wait.call == nullptr || wait.call->kind != RankOperation::Kind::receive) return {};
        for (const std::uint32_t send : state_.requests.unreceived(wait.rank))
            if (const auto& message = state_.requests[send]; wait.other.value_or(message.rank) == message.rank)
                return Message(" The %1 of %2 has another %select{group|tag}3 than that receive.",
                               {describeMpiCall(*message.operation), rankCalled(message.rank),
                                message.operation->group == wait.call->group});
        return {};
    }

    [[nodiscard]] Message adviceOn(const std::vector<Wait>& chain, bool isCircle) const {
        for (const Wait& wait : chain)
            if (Message miss = nearMissOf(wait); !miss.empty()) return miss;
        const auto isLargeSend = [](const Wait& wait) {
            return wait.call != nullptr && wait.call->kind == RankOperation::Kind::send && wait.call->mode == SendMode::standard;
        };
        if (!isCircle || ranges::none_of(chain, isLargeSend)) return {};
        return Message(
            " A send above the eager limit waits for its receive, so this program works only with smaller messages or a larger "
            "eagerLimit. Let one rank receive first, or use non-blocking sends.");
    }

    const MpiState& state_;
    const MpiCollectives& collectives_;
};

}  // namespace

Message mismatchSentence(std::uint32_t first, const RankOperation& ofFirst, std::uint32_t second, const RankOperation& ofSecond) {
    return Message(
        "collectives do not match: the %1 of %2 meets the %3 of %4. All ranks of a group must make the same collectives in the "
        "same order.",
        {describeMpiCall(ofFirst), rankCalled(first), describeMpiCall(ofSecond), rankCalled(second)});
}

Message missedSentence(const MissedCollective& missed, const Message& when) {
    return Message("collectives do not match: %1 has not entered the %2 of %3 %4.",
                   {rankCalled(missed.missing), describeMpiCall(*missed.operation), rankCalled(missed.entered), when});
}

std::optional<Message> leftoverSentence(const MpiState& state, const MpiCollectives& collectives) {
    if (const std::optional<MissedCollective> missed = collectives.missed())
        return missedSentence(*missed, Message("by the end of its program"));
    std::vector<std::uint32_t> sends;
    for (std::uint32_t rank = 0; rank < state.ranks.size(); ++rank)
        for (const std::uint32_t send : state.requests.unreceived(rank)) sends.push_back(send);
    if (sends.empty()) return std::nullopt;
    const auto& first = state.requests[sends.front()];
    return Message(
        "the ranks have ended, but %plural{a message was never received:|%1 messages were never received, such as}1 the %2 of "
        "%3.",
        {sends.size(), describeMpiCall(*first.operation), rankCalled(first.rank)});
}

MpiDeadlock findMpiDeadlock(const MpiState& state, const MpiCollectives& collectives) {
    return DeadlockFinder(state, collectives).find();
}

}  // namespace loom
