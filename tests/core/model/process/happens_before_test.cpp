// Happens-before against vector clocks that travel with every message.
#include "core/model/process/happens_before.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "core/base/rng.h"

namespace loom {
namespace {

TEST(HappensBefore, FollowsAChainAndLeavesOutWhatWasLost) {
    Trace trace;
    const auto add = [&](RecordKind kind, std::uint32_t number, std::uint32_t from, std::uint32_t to) {
        trace.append(Record{Time::zero(), kind, 0, 0, number, from, to});
    };
    add(RecordKind::messageSent, 0, Record::kNone, 0);
    add(RecordKind::messageArrived, 0, Record::kNone, 0);
    add(RecordKind::messageSent, 1, 0, 2);
    add(RecordKind::messageLost, 1, 0, 2);
    add(RecordKind::messageSent, 2, 0, 1);
    add(RecordKind::messageSent, 3, 2, 0);
    add(RecordKind::messageArrived, 2, 0, 1);
    add(RecordKind::stateEntered, 1, 0, 0);
    add(RecordKind::messageSent, 4, 1, 2);
    const Causality found = causalityOf(trace, 3, 7);
    using enum CausalOrder;
    EXPECT_EQ(found.order, (std::vector{receivedBefore, sentBefore, receivedBefore, concurrent, after}));
    EXPECT_EQ(found.causes(), (std::vector<std::uint32_t>{0, 2}));
    EXPECT_EQ(found.vectorClock, (std::vector<std::uint32_t>{3, 1, 0}));
    EXPECT_EQ(found.lamportClock, 4U);
    EXPECT_EQ(causalityOf(trace, 3, trace.size()).vectorClock, (std::vector<std::uint32_t>{3, 2, 1}));
}

TEST(HappensBefore, AgreesWithVectorClocksUnderLossAndDuplication) {
    constexpr std::size_t processes = 12;
    using Clock = std::vector<std::uint32_t>;
    RandomStream dice(1, Purpose::test, 1);
    std::vector<MessageEvent> events;
    std::vector<Clock> now(processes, Clock(processes)), at;
    std::vector<std::size_t> sendings;
    while (events.size() < 300) {
        MessageEvent event{static_cast<std::uint32_t>(dice.below(processes)), static_cast<std::uint32_t>(sendings.size())};
        event.isReceipt = !sendings.empty() && dice.below(2) == 0;
        Clock& clock = now[event.process];
        if (event.isReceipt) {
            event.message = static_cast<std::uint32_t>(dice.below(sendings.size()));
            for (std::size_t i = 0; i < processes; ++i) clock[i] = std::max(clock[i], at[sendings[event.message]][i]);
        } else {
            sendings.push_back(events.size());
        }
        ++clock[event.process];
        at.push_back(clock);
        events.push_back(event);
    }
    const auto precedes = [&](std::size_t a, std::size_t b) { return std::ranges::equal(at[a], at[b], std::less_equal()); };
    std::vector<std::uint32_t> longestChain(events.size(), 1);
    for (std::size_t i = 0; i < events.size(); ++i) {
        std::vector<CausalOrder> expected(sendings.size());
        for (std::size_t j = 0; j < events.size(); ++j) {
            if (j < i && precedes(j, i)) longestChain[i] = std::max(longestChain[i], longestChain[j] + 1);
            if (precedes(j, i))
                expected[events[j].message] = events[j].isReceipt ? CausalOrder::receivedBefore : CausalOrder::sentBefore;
            else if (!events[j].isReceipt && precedes(i, j))
                expected[events[j].message] = CausalOrder::after;
        }
        const Causality found = causalityOf(events, processes, i + 1, ProcessId(events[i].process));
        ASSERT_EQ(found.order, expected) << i;
        ASSERT_EQ(found.vectorClock, at[i]) << i;
        ASSERT_EQ(found.lamportClock, longestChain[i]) << i;
    }
}

}  // namespace
}  // namespace loom
