// Spark's rules: broken one by one in doctored traces, and kept by random jobs under random failures.
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <functional>
#include <set>

#include "core/base/rng.h"
#include "core/scenario/scenario.h"
#include "core/systems/system.h"
#include "core/systems/system_reasons.h"
#include "tests/sim/features/spark/spark_runs.h"

namespace loom::test {
namespace {

using Doctor = std::function<void(Record&)>;

bool isSparkRule(const Record& record, SparkRule rule) {
    return record.kind == RecordKind::ruleApplied && record.extra == static_cast<unsigned>(rule);
}

Doctor swappingRule(SparkRule rule, SparkRule other) {
    return [=](Record& record) {
        if (isSparkRule(record, rule)) record.extra = static_cast<std::uint16_t>(other);
    };
}

// The rules that the doctored trace of a scenario breaks, by the plan of `judged` if that is given.
std::set<std::string> brokenRules(const std::string& scenario, const Doctor& doctor, const std::string& judged = "") {
    const RunPtr run = checkedRun(scenario), other = judged.empty() ? run : checkedRun(judged);
    if (run == nullptr || other == nullptr) return {};
    const std::unique_ptr<RuleFold> rules = other->scenario->system->rules();
    for (std::size_t i = 0; i < run->trace->size(); ++i) {
        Record record = (*run->trace)[i];
        if (doctor) doctor(record);
        rules->read(i, record);
    }
    std::set<std::string> names;
    for (const RuleBreach& breach : rules->breaches) names.insert(breach.rule);
    return names;
}

std::string threeStages(const std::string& parameters, const std::string& more = "") {
    return sparkScenario(parameters, "star[nodes=8]", kThreeSparkStages, more);
}

TEST(SparkChecker, FindsStagesThatRunTooEarlyOrTooMuch) {
    const auto loseCommit = [](Record& record) {
        if (record.kind == RecordKind::computeEnd && record.subject == 0) record.kind = RecordKind::computeStopped;
    };
    EXPECT_TRUE(brokenRules(threeStages(""), loseCommit).contains("barrier"));
    const std::string loss = threeStages("killExecutor=n3,killAt=25s");
    const auto submitAll = [](Record& record) { record.b = record.kind == RecordKind::stageChanged ? 8 : record.b; };
    EXPECT_TRUE(brokenRules(loss, submitAll).contains("missing partitions"));
    const auto loseAnother = [](Record& record) { record.a = isSparkRule(record, SparkRule::outputsLost) ? 4 : record.a; };
    EXPECT_TRUE(brokenRules(loss, loseAnother).contains("missing partitions"));
    EXPECT_TRUE(brokenRules(loss, nullptr, threeStages("maxStageAttempts=1")).contains("stage attempts"));
}

TEST(SparkChecker, FindsTriesAndCopiesBeyondTheLimits) {
    const std::string errors = threeStages("", R"("failures": {"taskErrors": [{"tasks": "a.0", "times": 2}]})");
    EXPECT_TRUE(brokenRules(errors, nullptr, threeStages("maxFailures=2")).contains("task failures"));
    const std::string slow = threeStages("speculation=true", R"("failures": {"stragglers": [{"nodes": "n0", "factor": 9}]})");
    EXPECT_TRUE(brokenRules(slow, swappingRule(SparkRule::speculatable, SparkRule::efficient)).contains("speculation"));
    EXPECT_TRUE(brokenRules(slow, nullptr, threeStages("speculation=true,quantile=1")).contains("speculation"));
}

TEST(SparkChecker, FindsImpatienceFalseHitsAndOverfullMemory) {
    const auto cached = [](const std::string& parameters) {
        return sparkScenario(parameters, "star[nodes=2]", R"({"datasets": [{"name": "a", "partitions": 2, "bytes": "2 GB",
            "work": "20 Gflop", "generated": true, "places": ["n0"], "cache": "memory"}],
            "actions": [{"name": "x", "dataset": "a", "output": "discard"}, {"dataset": "a", "output": "discard", "after": "x"}]})");
    };
    EXPECT_TRUE(brokenRules(cached(""), nullptr, cached("localityWait=5s")).contains("locality"));
    EXPECT_TRUE(brokenRules(cached(""), swappingRule(SparkRule::cachedInMemory, SparkRule::notCached)).contains("cache"));
    EXPECT_TRUE(brokenRules(cached(""), nullptr, cached("executorMemory=1GiB")).contains("memory"));
}

class RandomSparkScenario {
public:
    explicit RandomSparkScenario(std::uint64_t seed) : random_(seed, Purpose::system, 77) {}

    std::string text() {
        const std::string system = parameters();
        const std::string platform = pick({"star[nodes=5,cores=2]", "star[nodes=6,cores=3,disk=200MBps,memory=1GB]",
                                           "two-tier[racks=2,nodes=3,cores=2,disk=100MBps]"});
        const std::string job = dataflow();
        std::string more = R"("failures": {)" + failures() + "}";
        more += pick({"", "", "", R"(, "autoscaler": "spark[startup=3s,idle=4s]")", R"(, "storage": "hdfs[replicas=2]")"});
        return sparkScenario(system, platform, job, more);
    }

private:
    std::string pick(const std::vector<std::string>& choices) { return choices[random_.below(choices.size())]; }
    std::string number(std::uint64_t least, std::uint64_t most) {
        return std::to_string(least + random_.below(most - least + 1));
    }
    // Each # becomes a time, each @ a node.
    std::string filled(const std::string& pattern) {
        std::string out;
        for (const char letter : pattern)
            out += letter == '#' ? number(1, 40) : letter == '@' ? "n" + number(0, 4) : std::string(1, letter);
        return out;
    }

    std::string parameters() {
        std::string all = pick({"version=2.4", "version=3.3", "version=4.0"});
        for (const char* each :
             {",speculation=true,quantile=0.3,multiplier=1.1", ",shuffleService=true", ",timeout=#s", ",cpusPerTask=2",
              ",killExecutor=@,killAt=#s", ",reviveInterval=0", ",overlap=0.5", ",excludeOnFailure=true", ",fetchRetries=0",
              ",executorMemory=600MiB", ",taskOverhead=50ms", ",skewThreshold=50MB,skewFactor=1"})
            all += random_.below(3) == 0 ? filled(each) : "";
        return all;
    }

    std::string dataset(std::uint64_t index, const std::string& partitions) {
        std::string set = R"({"name": "d)" + std::to_string(index) + R"(", "partitions": )" + partitions;
        set += filled(R"(, "work": "# Gflop", "bytes": "#0 MB")");
        set += pick({"", "", "", R"(, "cache": "memory")", R"(, "cache": "memory-and-disk")", R"(, "cache": "disk")"});
        if (index == 0 || random_.below(6) == 0)
            return set + filled(pick({"}", R"(, "generated": true, "places": ["@", "@"]})"}));
        const std::string first = pick({"shuffle", "shuffle", "partition"});
        set += R"(, "from": [{"dataset": "d)" + std::to_string(index - 1) + R"(", "by": ")" + first + "\"}";
        if (index > 1 && random_.below(2) == 0) {
            set += R"(, {"dataset": "d)" + number(0, index - 2);
            set += R"(", "by": ")" + pick({"shuffle", "partition", "broadcast"}) + "\"}";
        }
        return set + (first == "shuffle" ? pick({"]}", R"(], "skew": 2})"}) : "]}");
    }

    std::string dataflow() {
        const std::uint64_t datasets = 2 + random_.below(5), actions = 1 + random_.below(3);
        const std::string partitions = number(1, 14);
        std::string flow = R"({"datasets": [)";
        for (std::uint64_t d = 0; d < datasets; ++d) flow += (d > 0 ? ", " : "") + dataset(d, partitions);
        flow += R"(], "actions": [)";
        for (std::uint64_t a = 0; a < actions; ++a) {
            flow += std::string(a > 0 ? ", " : "") + R"({"name": "j)" + std::to_string(a) + R"(", "dataset": "d)";
            flow += number(datasets - 2, datasets - 1);
            flow += R"(", "output": ")" + pick({"store", "collect", "discard"}) + "\"";
            flow += filled(pick({"", R"(, "pool": "p")", R"(, "submit": #)"}));
            flow += a > 0 ? pick({"}", R"(, "after": "j0"})"}) : "}";
        }
        return flow + "]}";
    }

    std::string failures() {
        std::string all = R"("stallTimeout": 10)";
        for (const char* each :
             {R"("crashes": [{"node": "@", "at": #, "repair": #}, {"node": "@", "at": #}])",
              R"("random": [{"nodes": "*", "mttf": 150, "mttr": #}, {"disks": "*", "mttf": 400, "mttr": 1}])",
              R"("pauses": [{"node": "@", "at": #, "duration": #}])", R"("taskErrors": [{"chance": 0.08}])",
              R"("stragglers": [{"chance": 0.2, "factor": 6}])", R"("cuts": [{"link": "@", "at": #, "repair": #}])",
              R"("spot": [{"nodes": "@", "at": [#], "notice": 1, "back": #}])"})
            all += random_.below(3) == 0 ? ", " + filled(each) : "";
        return all;
    }

    RandomStream random_;
};

void expectWholeSentences(const loom::Run& run) {
    for (std::size_t i = 0; i < run.trace->size(); ++i)
        for (const bool chinese : {false, true}) {
            const std::string sentence =
                ruleSentence(*run.scenario->system, *run.trace, i).render({chinese ? Language::chinese : Language::english});
            ASSERT_EQ(sentence.empty(), (*run.trace)[i].kind != RecordKind::ruleApplied);
            ASSERT_TRUE(sentence.find('?') == std::string::npos && sentence.find("4294967295") == std::string::npos) << sentence;
        }
}

// LOOM_SPARK_CASES sets how many.
TEST(SparkChecker, RandomJobsUnderRandomFailuresEndAndKeepTheRules) {
    const char* asked = std::getenv("LOOM_SPARK_CASES");
    const std::uint64_t cases = asked == nullptr ? 40 : std::strtoull(asked, nullptr, 10);
    for (std::uint64_t seed = 0; seed < cases && !HasFailure(); ++seed) {
        const std::string scenario = RandomSparkScenario(seed).text();
        const RunPtr run = checkedRun(scenario);
        ASSERT_NE(run, nullptr);
        const bool isAborted = run->failure.english().find("is aborted") != std::string::npos;
        const bool lacksInput = run->failure.english().find("partitions: ") != std::string::npos;
        EXPECT_TRUE(run->outcome == Outcome::finished || isAborted || lacksInput) << run->failure << "\n" << scenario;
        if (seed < 10 || asked != nullptr) expectWholeSentences(*run);
    }
}

}  // namespace
}  // namespace loom::test
