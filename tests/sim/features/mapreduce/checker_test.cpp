// The checker's rules of MapReduce: doctored traces break each, and random runs none.
#include <gtest/gtest.h>

#include <cstdlib>
#include <functional>
#include <initializer_list>
#include <set>
#include <string>
#include <vector>

#include "core/base/rng.h"
#include "tests/sim/features/mapreduce/mapreduce_run.h"

namespace loom::test {
namespace mapreduce_checker_test {

using MapReduceRecords = std::vector<Record>;

// Two jobs; the tasks of the first are 0 to 3 (maps, in two waves) and 4 and 5 (reduces).
std::set<std::string> rulesBrokenBy(const std::function<void(MapReduceRecords&)>& doctor) {
    static const MapReduceRun run("version=ideal", "star[nodes=2]",
                                  "{'datasets': [{'name': 'a', 'bytes': '4 MB', 'partitions': 4, 'work': 1e9},"
                                  "{'name': 'b', 'from': [{'dataset': 'a', 'by': 'shuffle'}], 'partitions': 2},"
                                  "{'name': 'c', 'from': [{'dataset': 'b', 'by': 'shuffle'}], 'partitions': 2}]}");
    MapReduceRecords records;
    for (std::size_t i = 0; i < run.run->trace->size(); ++i) records.push_back(run.at(i));
    doctor(records);
    const std::unique_ptr<RuleFold> fold = run.run->scenario->system->rules();
    for (std::size_t i = 0; i < records.size(); ++i) fold->read(i, records[i]);
    fold->finish();
    std::set<std::string> rules;
    for (const RuleBreach& breach : fold->breaches) rules.insert(breach.rule);
    return rules;
}

MapReduceRecords::iterator firstOfKind(MapReduceRecords& records, RecordKind kind, std::uint32_t subject) {
    return std::ranges::find_if(records, [&](const Record& each) { return each.kind == kind && each.subject == subject; });
}

TEST(MapReduceChecker, EachRuleNoticesItsBreach) {
    const auto breaks = [](const char* rule, const std::function<void(MapReduceRecords&)>& doctor) {
        EXPECT_TRUE(rulesBrokenBy(doctor).contains(rule)) << rule;
    };
    const auto without = [](RecordKind kind, std::uint32_t subject) {
        return [=](MapReduceRecords& all) { all.erase(firstOfKind(all, kind, subject)); };
    };
    EXPECT_TRUE(rulesBrokenBy([](MapReduceRecords&) {}).empty());
    breaks("slots", without(RecordKind::computeEnd, 0));
    breaks("slow start", without(RecordKind::computeEnd, 3));
    breaks("barrier", without(RecordKind::computeEnd, 3));
    breaks("split", without(RecordKind::computeEnd, 5));
    breaks("split", without(RecordKind::phaseEntered, 0));
    breaks("job order", [](MapReduceRecords& all) {
        std::erase_if(all, [](const Record& each) { return each.kind == RecordKind::jobChanged; });
    });
    breaks("one commit", [](MapReduceRecords& all) { all.push_back(Record(*firstOfKind(all, RecordKind::computeEnd, 0))); });
    breaks("one commit", [](MapReduceRecords& all) { all.push_back({all.back().time, RecordKind::taskRetry, 0, 0, 4}); });
    breaks("barrier", [](MapReduceRecords& all) {
        firstOfKind(all, RecordKind::phaseEntered, 4)->b = static_cast<std::uint32_t>(AttemptPhase::computing);
    });
    breaks("split", [](MapReduceRecords& all) {
        *firstOfKind(all, RecordKind::flowSize, 0) = amountRecord(RecordKind::flowSize, 0, 5, 1);
    });
    breaks("partition", [](MapReduceRecords& all) {
        *firstOfKind(all, RecordKind::flowSize, 4) = amountRecord(RecordKind::flowSize, 4, 5, 1);
    });
}

class MapReduceDice {
public:
    explicit MapReduceDice(std::uint64_t seed) : random_(seed, Purpose::test, 0) {}

    std::string pick(std::initializer_list<const char*> words) { return words.begin()[random_.below(words.size())]; }
    // Each '#' becomes a number from 1 to `most`.
    std::string fill(const std::string& text, std::uint64_t most) {
        std::string out;
        for (const char each : text) out += each == '#' ? std::to_string(1 + random_.below(most)) : std::string(1, each);
        return out;
    }
    // Each with a chance of one in `odds`, and a comma before it.
    std::string some(std::initializer_list<const char*> words, std::uint64_t odds, std::uint64_t most) {
        std::string out;
        for (const char* word : words)
            if (random_.below(odds) == 0) out += "," + fill(word, most);
        return out;
    }

private:
    RandomStream random_;
};

MapReduceRun randomMapReduceRun(std::uint64_t seed) {
    MapReduceDice dice(seed);
    std::string system = "version=" + dice.pick({"hadoop3", "hadoop2", "hadoop1", "google", "ideal"});
    system += ",speculation=" + dice.pick({"preset", "false", "remaining", "gap", "estimate"});
    system += dice.some(
        {"mapSlots=#", "reduceSlots=#", "heartbeat=#s", "slowStart=0.#", "parallelCopies=#", "expiry=#0s", "localityWait=#s",
         "outOfBand=true", "skipBadRecords=true", "heap=#0MB", "sortBuffer=#0MB", "fileSystemRate=#00MBps", "workerRamp=#s",
         "replicas=#", "backupShare=0.#", "compression=0.#", "fetchFailures=#", "nodeFailures=#"},
        4, 4);
    system += dice.some({"master=n0"}, 10, 1);
    std::string platform =
        dice.fill(dice.pick({"two-tier[racks=2,nodes=2", "two-tier[racks=3,nodes=3,oversubscription=#", "star[nodes=4"}), 4);
    platform += dice.some({"cores=#", "disk=#00MBps", "bandwidth=#Gbps", "heterogeneity=log-normal"}, 2, 3) + "]";
    const std::string workload =
        dice.fill(dice.pick({"sort[bytes=#GB,maps=#,reduces=#,skew=1]", "word-count[bytes=#00MB,maps=#,reduces=#]",
                             "join[reduces=#]", "join[strategy=broadcast]", "iterate[iterations=3,maps=#,model=#MB]",
                             "shuffle[maps=#,output=#0MB,rounds=2,work=#Gf]", "grep[maps=#]"}),
                  12);
    std::string more = "'seed': " + std::to_string(seed) + ", 'failures': {'need': 1";
    more +=
        dice.some(
            {"'crashes': [{'node': 'n1', 'at': #}, {'node': 'n2', 'at': #, 'repair': #}, {'disk': 'n3', 'at': #, 'repair': #}]",
             "'random': [{'nodes': '*', 'mttf': #00, 'mttr': #}]", "'pauses': [{'node': 'n3', 'at': #, 'duration': #}]",
             "'slowdowns': [{'node': 'n0', 'at': #, 'duration': #, 'factor': 9}]",
             "'cuts': [{'link': 'n2', 'at': #, 'repair': #0}]", "'stragglers': [{'chance': 0.1, 'factor': #}]",
             "'taskErrors': [{'chance': 0.1, 'after': 0.5}, {'chance': 0.01, 'permanent': true}]"},
            3, 90) +
        "}";
    more += dice.some({"'storage': {'use': 'hdfs[replicas=3]', 'outputs': 'all'}"}, 6, 1);
    SCOPED_TRACE(system + " " + platform + " " + workload + " " + more);
    MapReduceRun run(system, platform, workload, more);
    // Only the failures may end it: of a task, or of the master.
    const bool explained = !run.applied(MapReduceRule::attemptsUsedUp).empty() || !run.applied(MapReduceRule::masterLost).empty();
    EXPECT_TRUE(run.finished() || explained) << run.run->failure;
    return run;
}

// LOOM_MAPREDUCE_RUNS asks for more.
TEST(MapReduceChecker, RandomJobsUnderRandomFailuresEndAndBreakNoRule) {
    const char* asked = std::getenv("LOOM_MAPREDUCE_RUNS");
    const std::uint64_t runs = asked != nullptr ? std::stoull(asked) : 60;
    for (std::uint64_t seed = 1; seed <= runs && !HasFailure(); ++seed) {
        const MapReduceRun run = randomMapReduceRun(seed);
        for (std::size_t i = 0; i < run.run->trace->size(); ++i)
            for (const bool chinese : {false, true})
                ASSERT_EQ(ruleSentence(*run.run->scenario->system, *run.run->trace, i)
                              .render({chinese ? Language::chinese : Language::english})
                              .find('?'),
                          std::string::npos);
    }
    EXPECT_EQ(fingerprint(*randomMapReduceRun(7).run->trace), fingerprint(*randomMapReduceRun(7).run->trace));
    EXPECT_EQ(mapReduceTexts().rules.size(), static_cast<std::size_t>(MapReduceRule::bundled) + 1);
}

}  // namespace mapreduce_checker_test
}  // namespace loom::test
