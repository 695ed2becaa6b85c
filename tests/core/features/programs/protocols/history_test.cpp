// The state of processes at any moment, against books kept record by record.
#include "core/features/programs/protocols/history.h"

#include <gtest/gtest.h>

#include <map>

#include "core/base/rng.h"

namespace loom {
namespace history_test {

constexpr std::uint32_t kServers = 4;
constexpr std::uint16_t kFacts = 2;  // values and lists of each

// What the records say, one after the other.
struct Books {
    struct Server {
        bool up = false;
        std::uint32_t state = Record::kNone, detail = 0;
        std::map<std::uint16_t, std::uint64_t> values;
        std::map<std::uint16_t, std::map<std::uint32_t, std::uint32_t>> lists;
    };
    std::vector<Server> servers{kServers};

    void read(const Record& record) {
        if (record.kind < RecordKind::processUp || record.kind > RecordKind::itemSet) return;
        Server& server = servers[record.subject];
        if (record.kind == RecordKind::valueSet) {
            server.values[record.extra] = valueOf(record);
        } else if (record.kind == RecordKind::itemSet) {
            auto& list = server.lists[record.extra];
            list.erase(list.lower_bound(record.a), list.end());
            if (record.b != Record::kNone) list[record.a] = record.b;
        } else {
            server.up = record.kind != RecordKind::processDown;
            server.state = record.kind == RecordKind::stateEntered ? record.a : Record::kNone;
            server.detail = record.kind == RecordKind::stateEntered ? record.b : 0;
        }
    }
};

Record recordOf(std::int64_t at, RecordKind kind, std::uint32_t subject, std::uint32_t a, std::uint32_t b,
                std::uint16_t extra = 0) {
    return Record{Time::fromNanoseconds(at), kind, 0, extra, subject, a, b};
}

// Lists mostly grow, are sometimes overwritten, cut, or continued behind a gap, as by a snapshot.
void writeSome(Trace& trace, std::size_t count, std::uint64_t seed) {
    RandomStream dice(seed, Purpose::test, 1);
    std::map<std::pair<std::uint32_t, std::uint16_t>, std::uint32_t> lengths;
    for (std::size_t i = 0; i < count; ++i) {
        const auto at = static_cast<std::int64_t>(i / 3);
        const auto server = static_cast<std::uint32_t>(dice.below(kServers));
        const auto which = static_cast<std::uint16_t>(dice.below(kFacts));
        const auto word = static_cast<std::uint32_t>(dice.below(1000));
        std::uint32_t& length = lengths[{server, which}];
        switch (dice.below(12)) {
            case 0:
                trace.append(recordOf(at, RecordKind::processDown, server, 1, Record::kNone));
                break;
            case 1:
                trace.append(recordOf(at, RecordKind::processUp, server, server, word));
                break;
            case 2:
                trace.append(recordOf(at, RecordKind::stateEntered, server, word % 3, word));
                break;
            case 3:
                trace.append(recordOf(at, RecordKind::valueSet, server, word, word % 2, which));
                break;
            case 4:
                length = static_cast<std::uint32_t>(dice.below(length + 1));
                trace.append(recordOf(at, RecordKind::itemSet, server, length, Record::kNone, which));
                break;
            case 5:
                length = static_cast<std::uint32_t>(dice.below(length + 4)) + 1;
                trace.append(recordOf(at, RecordKind::itemSet, server, length - 1, word, which));
                break;
            case 6:
                trace.append(recordOf(at, RecordKind::messageSent, static_cast<std::uint32_t>(i), server, 0));
                break;
            default:
                trace.append(recordOf(at, RecordKind::itemSet, server, length++, word, which));
        }
    }
}

void expectSame(const ProcessHistory& history, const Books& books, std::size_t moment) {
    for (std::uint32_t s = 0; s < kServers; ++s) {
        const ProcessId server(s);
        const Books::Server& kept = books.servers[s];
        const ProcessHistory::State state = history.stateAt(server, moment);
        ASSERT_EQ(state.up, kept.up) << moment;
        ASSERT_EQ(state.state, kept.state) << moment;
        ASSERT_EQ(state.detail, kept.detail) << moment;
        for (std::uint16_t which = 0; which < kFacts; ++which) {
            const auto value = kept.values.find(which);
            const std::optional<std::uint64_t> read = history.valueAt(server, which, moment);
            ASSERT_EQ(read, value == kept.values.end() ? std::nullopt : std::optional(value->second));
            const auto found = kept.lists.find(which);
            const std::map<std::uint32_t, std::uint32_t> list =
                found == kept.lists.end() ? std::map<std::uint32_t, std::uint32_t>() : found->second;
            const std::uint64_t length = list.empty() ? 0 : list.rbegin()->first + std::uint64_t{1};
            ASSERT_EQ(history.lengthAt(server, which, moment), length) << moment;
            for (const auto& [first, end] :
                 {std::pair{std::uint64_t{0}, length}, {length / 3, length / 2 + 1}, {length, length + 5}}) {
                std::map<std::uint32_t, std::uint32_t> items;
                for (const ProcessHistory::Item& item : history.itemsAt(server, which, moment, first, end))
                    items[item.index] = item.value;
                std::map<std::uint32_t, std::uint32_t> wanted(list.lower_bound(static_cast<std::uint32_t>(first)),
                                                              list.lower_bound(static_cast<std::uint32_t>(end)));
                ASSERT_EQ(items, wanted) << moment;
            }
        }
    }
}

TEST(History, EqualsBooksKeptRecordByRecord) {
    for (std::uint64_t seed = 1; seed <= 8; ++seed) {
        Trace trace;
        writeSome(trace, 3000, seed);
        ProcessHistory history(kServers, trace);
        EXPECT_FALSE(history.update());
        Books books;
        for (std::size_t moment = 0; moment <= trace.size(); ++moment) {
            if (moment % 37 == 0) expectSame(history, books, moment);
            if (moment < trace.size()) books.read(trace[moment]);
        }
        expectSame(history, books, trace.size());
    }
}

TEST(History, FollowsATraceThatGrows) {
    Trace trace;
    ProcessHistory history(kServers, trace);
    EXPECT_FALSE(history.update());
    EXPECT_FALSE(history.stateAt(ProcessId(0), 0).up);
    writeSome(trace, 1000, 3);
    EXPECT_TRUE(history.update(400));
    EXPECT_EQ(history.read(), 400u);
    while (history.update(100)) {
    }
    writeSome(trace, 500, 4);
    EXPECT_FALSE(history.update());
    Books books;
    for (std::size_t i = 0; i < trace.size(); ++i) books.read(trace[i]);
    expectSame(history, books, trace.size());
}

TEST(History, SkipsProcessesThatAreNotThere) {
    Trace trace;
    for (const RecordKind kind : {RecordKind::processUp, RecordKind::stateEntered, RecordKind::valueSet, RecordKind::itemSet})
        trace.append(recordOf(0, kind, 7, 0, 0));
    ProcessHistory history(2, trace);
    EXPECT_FALSE(history.update());
    EXPECT_TRUE(history.turns(ProcessId(1)).empty());
    EXPECT_EQ(history.lengthAt(ProcessId(7), 0, 4), 0u);
}

}  // namespace history_test
}  // namespace loom
