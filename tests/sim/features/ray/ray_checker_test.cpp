// The rules of the system ray: random runs keep them, and doctored traces break each.
#include <gmock/gmock.h>

#include <algorithm>
#include <cstdlib>
#include <functional>
#include <nlohmann/json.hpp>
#include <set>

#include "core/base/rng.h"
#include "tests/sim/features/ray/ray_runs.h"

namespace loom::test {
namespace {

using nlohmann::json;

class RayDraws {
public:
    explicit RayDraws(std::uint64_t seed) : stream_(seed, Purpose::workload, 0) {}
    std::string oneOf(const std::vector<std::string>& choices) { return choices[stream_.below(choices.size())]; }
    std::string joined(const std::vector<std::vector<std::string>>& parts) {
        std::string text;
        for (const std::vector<std::string>& choices : parts) text += oneOf(choices);
        return text;
    }

    // Functions call those before them, and methods of the actors that they start.
    json program() {
        json program = json::parse(R"({"groups": [{"name": "g", "bundles": [{"cpus": 1, "count": 2}]}]})");
        program["groups"][0]["strategy"] = oneOf({"PACK", "SPREAD", "STRICT_SPREAD"});
        program["actors"][0] =
            json::parse(joined({{R"({"name": "A", "time": 0.2)"},
                                {"", R"(, "cpus": 0.25)"},
                                {"", R"(, "maxConcurrency": 2)"},
                                {"", R"(, "maxRestarts": 5, "maxTaskRetries": 5)", R"(, "maxRestarts": 1)"},
                                {"}", "}", R"(, "detached": true})", R"(, "calls": [{"call": "f0"}, {"get": "f0"}]})"}}));
        for (int f = 0; f < 4; ++f) {
            json function = json::parse(
                joined({{R"({"time": 0.7)", R"({"time": 0.01)", R"({"time": 2, "variation": 1)"},
                        {"", R"(, "bytes": "50 kB")", R"(, "bytes": "150 MB")", R"(, "bytes": "90 MB", "outputs": 2)"},
                        {"", "", R"(, "uses": "500 MB")"},
                        {"", "", R"(, "maxRetries": 20)", R"(, "maxRetries": 0)"},
                        {"}", "}", "}", R"(, "strategy": "spread"})", R"(, "on": "n1", "soft": true})"}}));
            function["name"] = "f" + std::to_string(f);
            if (f > 0) function["calls"] = steps(f, stream_.below(4));
            if (f > 0 && stream_.below(3) == 0) function["gives"] = "x";
            program["functions"].push_back(function);
        }
        program["functions"].push_back({{"name", "member"}, {"time", 0.5}, {"bytes", "1 MB"}});
        program["calls"] = steps(4, 3 + stream_.below(6));
        return program;
    }

    json failures() {
        const std::vector<std::string> plans{
            R"({"random": [{"nodes": "n1..n2", "mttf": "15 s", "mttr": "2 s"}]})",
            R"({"crashes": [{"node": "n1", "at": 1.5}, {"node": "n2", "at": 3, "repair": 0.0000001}]})",
            R"({"crashes": [{"disk": "n0", "at": 2, "repair": 1, "repeat": 7}, {"disk": "n1", "at": 4}]})",
            R"({"pauses": [{"node": "n1", "every": "6 s", "duration": "2 s"}]})",
            R"({"cuts": [{"link": "n1", "at": 2, "repair": 70}]})",
            R"({"taskErrors": [{"chance": 0.05}], "stragglers": [{"chance": 0.1, "factor": 5}]})",
            R"({"spot": [{"nodes": "n1..n2", "every": "10 s", "notice": "2 s", "back": "3 s"}]})",
            R"({"slowdowns": [{"node": "n0", "at": 1, "factor": 5.0}]})"};
        json plan = json::object();
        for (std::uint64_t left = stream_.below(4); left > 0; --left) plan.update(json::parse(oneOf(plans)));
        return plan;
    }

private:
    json steps(int callable, std::uint64_t count) {
        json list = json::array({json::parse(oneOf({R"({"put": "x", "bytes": "60 MB"})", R"({"call": "f0", "as": "x"})"}))});
        for (; count > 0; --count) {
            const std::string call =
                R"({"as": "x", "call": "f)" + std::to_string(stream_.below(static_cast<std::uint64_t>(callable))) + "\"";
            const std::string more = oneOf(
                {call + R"(, "count": 3, "args": "x"})", call + R"(, "count": 2, "each": "x", "window": 1})",
                 call + R"(, "count": 2})", R"({"get": "x"})", R"({"get": "x", "catch": true})",
                 R"({"wait": "x"}, {"compute": 1})", R"({"start": "A"}, )" + call + R"(, "actor": "A", "count": 3, "each": "x"})",
                 R"({"start": "A", "args": "x"}, )" + call + R"(, "actor": "A"}, {"compute": 1}, {"kill": "A"})",
                 R"({"reserve": "g"}, {"call": "member", "group": "g", "count": 3, "args": "x"}, {"compute": 0.8}, {"remove": "g"})"});
            for (const json& step : json::parse("[" + more + "]")) list.push_back(step);
        }
        return list;
    }

    RandomStream stream_;
};

RunPtr randomRayRun(std::uint64_t seed) {
    RayDraws draws(seed);
    const std::string params = draws.joined({{"version=2.x", "version=2.x", "version=2.0"},
                                             {"", ",viewDelay=0", ",viewDelay=1s"},
                                             {"", ",deadAfter=1s,hungAfter=1s"},
                                             {"", ",maxRetries=30"},
                                             {"", "", ",headWorks=false"},
                                             {"", "", ",taskErrors=retried-exception"},
                                             {"", "", ",lineageBytes=5kB"},
                                             {"", ",bytesInFlight=1MB,pullTimeout=100ms"}});
    const std::string platform = draws.joined(
        {{"star[nodes=3", "star[nodes=5"}, {",cores=2", ",cores=4"}, {"", ",memory=1500MB"}, {",disk=300MBps,bandwidth=2Gbps]"}});
    const std::string program = draws.program().dump();
    const std::string workload =
        draws.oneOf({program, program, program, program, program, "layered[tasks=30]", "cholesky[tiles=4]", "sort[bytes=600MB]",
                     "fork-join[width=12,stages=2,bytes=90MB]", "fib[n=6,bytes=30MB]"});
    json more{{"seed", seed}, {"failures", draws.failures()}, {"until", "10 h"}};
    if (draws.oneOf({"", "", "", "", "scaled"}) == "scaled") more["autoscaler"] = "queue[nodes=n2,startup=1s,idle=1s,period=1s]";
    SCOPED_TRACE("seed " + std::to_string(seed));
    RunPtr run = rayRun(params, platform, workload, more.dump());
    // Only actors and placement groups can hold resources for ever.
    const bool mayHang = workload.find("\"start\"") != std::string::npos || workload.find("\"reserve\"") != std::string::npos;
    if (run->outcome != Outcome::finished && run->outcome != Outcome::failed) {
        EXPECT_THAT(
            run->failure.english(),
            testing::ContainsRegex(mayHang ? "waits for resources|placement group|no living|replica" : "no living|replica"))
            << rayScenario(params, platform, workload, more.dump());
    }
    return run;
}

// The sentence of a rule has every amount, and calls the record's task and nodes by their names.
void expectCompleteRaySentence(const loom::Run& run, std::size_t index, Language language) {
    const SystemPlan& plan = *run.scenario->system;
    const Record record = (*run.trace)[index];
    const RuleText& rule = plan.system->words.rules.at(record.extra);
    const std::string_view pattern = rule.sentence.english;
    const std::string sentence = ruleSentence(plan, *run.trace, index).render({language});
    SCOPED_TRACE(sentence);
    ASSERT_FALSE(sentence.empty());
    // These stand for an amount that was not noted, a placeholder that was not filled, and a missing id.
    for (const char* gap : {"?", "%", "4294967295"}) ASSERT_FALSE(sentence.contains(gap)) << gap;
    const auto expectName = [&](std::string_view placeholder, Noun noun, std::uint32_t id) {
        if (!pattern.contains(placeholder)) return;
        if (noun == Noun::task) {
            ASSERT_LT(id, plan.graph->taskCount());
            EXPECT_TRUE(sentence.contains(plan.graph->name(TaskId(id))));
        } else if (noun == Noun::node) {
            ASSERT_LT(id, plan.platform->nodeCount());
            EXPECT_TRUE(sentence.contains(plan.platform->node(NodeId(id)).name));
        }
    };
    expectName("%task", Noun::task, record.subject);
    expectName("%node", Noun::node, record.a);
    expectName("%other", rule.other, record.b);
}

// RAY_RANDOM_RUNS asks for more of them.
TEST(RayRandomRuns, EndKeepTheRulesAndSayWhy) {
    const char* asked = std::getenv("RAY_RANDOM_RUNS");
    const std::uint64_t runs = asked != nullptr ? std::strtoull(asked, nullptr, 10) : 60;
    for (std::uint64_t seed = 1; seed <= runs; ++seed) {
        const RunPtr run = randomRayRun(seed);
        for (std::size_t i = 0; i < run->trace->size() && seed <= 60; ++i) {
            if ((*run->trace)[i].kind != RecordKind::ruleApplied) continue;
            ASSERT_NO_FATAL_FAILURE(expectCompleteRaySentence(*run, i, seed % 2 == 0 ? Language::chinese : Language::english));
        }
    }
    EXPECT_EQ(rayTexts().rules.size(), static_cast<std::size_t>(RayRule::lostLineage) + 1);
}

using RayDoctor = std::function<void(std::vector<Record>&)>;

// The rules that the system finds broken after `doctor` has been at a run.
std::set<std::string> rayBreaches(const RayDoctor& doctor) {
    static const RunPtr run = rayRun("viewDelay=0,objectStore=1GB", "star[nodes=2,cores=4]", R"({
        "functions": [{"name": "leaf", "time": 1, "bytes": "1 MB"}, {"name": "m", "time": 1},
                      {"name": "parent", "on": "n1", "calls": [{"call": "leaf", "args": "x"}, {"get": "leaf"}]}],
        "actors": [{"name": "A", "cpus": 1}], "groups": [{"name": "g", "strategy": "STRICT_SPREAD", "bundles": [{"cpus": 1, "count": 2}]}],
        "calls": [{"put": "x", "bytes": "1 MB"}, {"call": "parent", "args": "x"}, {"get": "parent"}, {"reserve": "g"},
                  {"start": "A", "group": "g"}, {"call": "m", "actor": "A", "count": 2}]})",
                                     R"({"failures": {"taskErrors": [{"tasks": "leaf", "times": 1}]}})");
    std::vector<Record> records;
    records.reserve(run->trace->size());
    for (std::size_t i = 0; i < run->trace->size(); ++i) records.push_back((*run->trace)[i]);
    doctor(records);
    const std::unique_ptr<RuleFold> rules = run->scenario->system->rules();
    for (std::size_t i = 0; i < records.size(); ++i) rules->read(i, records[i]);
    std::set<std::string> broken;
    for (const RuleBreach& breach : rules->breaches) broken.insert(breach.rule);
    return broken;
}

RayDoctor rayWithout(RecordKind kind) {
    return
        [=](std::vector<Record>& records) { std::erase_if(records, [&](const Record& record) { return record.kind == kind; }); };
}

// Changes the record that stands `offset` from each application of the rule.
RayDoctor rayChanging(RayRule rule, const std::function<void(Record&)>& change, std::ptrdiff_t offset = 0) {
    return [=](std::vector<Record>& records) {
        for (auto each = records.begin(); each != records.end(); ++each)
            if (isRayRule(*each, rule)) change(*(each + offset));
    };
}

TEST(RayRules, FindNothingInATrueTraceOfAnyDetail) {
    EXPECT_TRUE(rayBreaches([](std::vector<Record>&) {}).empty());
    const auto brief = [](std::vector<Record>& records) {
        std::erase_if(records, [](const Record& record) { return !keeps(RecordDetail::tasks, record.kind); });
    };
    EXPECT_THAT(rayBreaches(brief), testing::IsEmpty());
}

TEST(RayRules, FindEachBreach) {
    const auto becomes = [](RayRule rule) { return [rule](Record& record) { record.extra = static_cast<std::uint16_t>(rule); }; };
    const auto append = [](Record record) { return [record](std::vector<Record>& records) { records.push_back(record); }; };
    const auto orphan = [](std::vector<Record>& records) {
        const auto begin = std::ranges::find(records, RecordKind::computeBegin, &Record::kind);
        records.insert(
            begin, {begin->time, RecordKind::ruleApplied, 0, static_cast<std::uint16_t>(RayRule::diedWithOwner), begin->subject});
    };
    const std::vector<std::pair<RayDoctor, std::string>> cases{
        {rayWithout(RecordKind::transferEnd), "arguments"},
        {rayWithout(RecordKind::computeEnd), "parts"},
        {rayWithout(RecordKind::computeEnd), "actor"},
        {rayChanging(RayRule::leaseNew, [](Record& record) { record.a = 1 - record.a; }), "lease"},
        {orphan, "owner"},
        {rayChanging(
             RayRule::retried, [](Record& record) { record = amountRecord(RecordKind::amountNoted, 0, 4); }, -2),
         "retries"},
        {append({Time::zero(), RecordKind::transferBegin, 0, 0, 0, 0, 1}), "freed"},
        {rayChanging(RayRule::spilledAffinity, becomes(RayRule::rejected)), "view"},
        {rayChanging(RayRule::bundlePlaced, [](Record& record) { record.a = 0; }), "bundles"},
        {append(amountRecord(RecordKind::gaugeSet, 0, 2e9, static_cast<std::uint16_t>(RayGauge::store))), "store"}};
    for (const auto& [doctor, rule] : cases) EXPECT_THAT(rayBreaches(doctor), testing::Contains(rule));
}

}  // namespace
}  // namespace loom::test
