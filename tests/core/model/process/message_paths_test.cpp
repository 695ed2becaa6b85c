// What became of messages, against a look at every record.
#include "core/model/process/message_paths.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "core/base/rng.h"

namespace loom {
namespace {

constexpr std::uint32_t kMembers = 5;
using Group = MessagePaths::Group;

const Program& talker() {
    static const Program program = [] {
        Program made;
        made.words.messages = {{"news", Tone::active}, {"beat", Tone::quiet}, {"thanks", Tone::answer}};
        return made;
    }();
    return program;
}

Population population() {
    Population all;
    ProgramInstance instance;
    instance.name = "talk";
    instance.program = &talker();
    instance.first = ProcessId(0);
    instance.count = kMembers;
    all.programs.push_back(instance);
    for (std::uint32_t i = 0; i < kMembers; ++i) all.processes.push_back({"talk.n" + std::to_string(i), 0, i, NodeId(i)});
    return all;
}

// Most messages take a few records, some very many; some are lost, arrive twice, or are still on their way at the end.
void talk(Trace& trace, std::size_t count, std::uint64_t seed) {
    RandomStream dice(seed, Purpose::test, 1);
    std::multiset<std::tuple<std::size_t, std::uint32_t>> due;  // step, number
    std::vector<Record> sent;
    for (std::size_t step = 0; step < count; ++step) {
        const Time now = Time::fromNanoseconds(static_cast<std::int64_t>(step));
        const auto number = static_cast<std::uint32_t>(sent.size());
        Record record{now,
                      RecordKind::messageSent,
                      0,
                      static_cast<std::uint16_t>(dice.below(3)),
                      number,
                      static_cast<std::uint32_t>(dice.below(kMembers)),
                      static_cast<std::uint32_t>(dice.below(kMembers))};
        if (dice.below(20) == 0) record.a = Record::kNone, record.extra = kInput;
        trace.append(record);
        sent.push_back(record);
        due.insert({step + dice.below(dice.below(50) == 0 ? count : 6), number});
        if (dice.below(10) == 0) due.insert({step + dice.below(40), number});
        while (!due.empty() && std::get<0>(*due.begin()) <= step) {
            Record end = sent[std::get<1>(*due.begin())];
            end.time = now;
            end.kind = dice.below(8) == 0 ? RecordKind::messageLost : RecordKind::messageArrived;
            if (end.kind == RecordKind::messageLost) end.extra = static_cast<std::uint16_t>(Reason::dropped);
            trace.append(end);
            due.erase(due.begin());
        }
    }
}

using Path = std::tuple<std::uint32_t, std::int64_t, std::int64_t, bool>;

std::vector<Path> foundBetween(const MessagePaths& paths, Group group, std::size_t begin, std::size_t end) {
    std::vector<MessagePath> found;
    paths.find(group, begin, end, 1'000'000, found);
    std::vector<Path> out;
    out.reserve(found.size());
    for (const MessagePath& path : found)
        out.emplace_back(path.number, path.sent.nanoseconds(), path.ended.nanoseconds(), path.lost);
    std::sort(out.begin(), out.end());
    return out;
}

std::vector<Path> expectedBetween(const Trace& trace, Group group, std::size_t begin, std::size_t end) {
    std::vector<Path> out;
    std::map<std::uint32_t, std::vector<std::size_t>> about;
    for (std::size_t e = 0; e < trace.size(); ++e) about[trace[e].subject].push_back(e);
    for (std::size_t s = 0; s < std::min(end, trace.size()); ++s) {
        const Record& sent = trace[s];
        const bool hidden = sent.extra == 1 || sent.extra == 2;
        if (sent.kind != RecordKind::messageSent || hidden != (group == Group::hidden)) continue;
        bool open = true;
        for (const std::size_t e : about[sent.subject]) {
            const bool lost = trace[e].kind == RecordKind::messageLost;
            if (e < s || (!lost && trace[e].kind != RecordKind::messageArrived)) continue;
            open = false;
            if (e >= begin) out.emplace_back(sent.subject, sent.time.nanoseconds(), trace[e].time.nanoseconds(), lost);
        }
        if (open) out.emplace_back(sent.subject, sent.time.nanoseconds(), Time::never().nanoseconds(), false);
    }
    std::sort(out.begin(), out.end());
    return out;
}

TEST(MessagePaths, FindsWhatIsUnderWayBetweenTwoMoments) {
    const Population all = population();
    for (std::uint64_t seed = 1; seed <= 3; ++seed) {
        Trace trace;
        MessagePaths paths(all, trace);
        talk(trace, 1500, seed);
        while (paths.update(333)) {
        }
        RandomStream dice(seed, Purpose::test, 2);
        for (int i = 0; i < 40; ++i) {
            const std::size_t begin = dice.below(trace.size()), end = begin + dice.below(i % 2 == 0 ? 20 : trace.size());
            for (const Group group : {Group::shown, Group::hidden})
                ASSERT_EQ(foundBetween(paths, group, begin, end), expectedBetween(trace, group, begin, end))
                    << begin << " " << end;
        }
    }
}

TEST(MessagePaths, StopsWhereThereAreTooMany) {
    const Population all = population();
    Trace trace;
    MessagePaths paths(all, trace);
    talk(trace, 2000, 5);
    paths.update();
    std::vector<MessagePath> found;
    paths.find(Group::shown, 0, trace.size(), 100, found);
    EXPECT_EQ(found.size(), 101u);
}

TEST(MessagePaths, CountsWhatEachSentAndLost) {
    const Population all = population();
    Trace trace;
    MessagePaths paths(all, trace);
    talk(trace, 2000, 6);
    paths.update();
    std::size_t sent = 0, lost = 0, inputs = 0, recordedSent = 0, recordedLost = 0;
    for (std::uint32_t p = 0; p < kMembers; ++p) {
        for (const Group group : {Group::shown, Group::hidden}) {
            sent += paths.sentBy(ProcessId(p), group).size();
            lost += paths.lostBy(ProcessId(p), group).size();
        }
    }
    for (std::size_t i = 0; i < trace.size(); ++i) {
        recordedSent += trace[i].kind == RecordKind::messageSent;
        inputs += trace[i].kind == RecordKind::messageSent && trace[i].a == Record::kNone;
        recordedLost += trace[i].kind == RecordKind::messageLost && trace[i].a != Record::kNone;
    }
    EXPECT_EQ(sent, recordedSent - inputs);
    EXPECT_EQ(lost, recordedLost);
}

TEST(MessagePaths, TheSecondArrivalIsADuplicate) {
    const Population all = population();
    Trace trace;
    for (const RecordKind kind : {RecordKind::messageSent, RecordKind::messageArrived, RecordKind::messageArrived})
        trace.append({Time::zero(), kind, 0, 0, 0, 0, 1});
    MessagePaths paths(all, trace);
    paths.update();
    EXPECT_FALSE(paths.pathEndedBy(1).isDuplicate);
    EXPECT_TRUE(paths.pathEndedBy(2).isDuplicate);
}

TEST(MessagePaths, SkipsWhatADamagedFileSays) {
    const Population all = population();
    Trace trace;
    const Time now = Time::zero();
    trace.append({now, RecordKind::messageArrived, 0, 0, 9, 0, 1});         // never sent
    trace.append({now, RecordKind::messageSent, 0, 0, 0xFFFFFFF0u, 0, 1});  // a number no trace of three records has
    trace.append({now, RecordKind::messageSent, 0, 0, 1, 0, kMembers});     // to nobody
    trace.append({now, RecordKind::messageSent, 0, 40, 2, 0, 1});           // of no known kind
    MessagePaths paths(all, trace);
    EXPECT_FALSE(paths.update());
    std::vector<MessagePath> found;
    paths.find(Group::shown, 0, trace.size(), 10, found);
    ASSERT_EQ(found.size(), 1u);
    EXPECT_EQ(found[0].number, 2u);
    MessagePath path;
    EXPECT_FALSE(paths.pathOf(9, path));
    EXPECT_TRUE(paths.pathOf(2, path));
    EXPECT_TRUE(path.ended.isNever());
}

}  // namespace
}  // namespace loom
