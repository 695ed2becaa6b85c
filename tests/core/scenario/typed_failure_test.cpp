#include "core/features/sentences/typed_failure.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck.h>

#include <string>
#include <utility>
#include <vector>

#include "core/scenario/variation.h"
#include "tests/core/scenario/said_failures.h"

namespace loom {
namespace {

using testing::HasSubstr;

ScenarioFile typedInto(const std::string& keys) { return parseScenario("{\"clusterloom\": 1, " + keys + "}", "").value(); }

const Scenario& scenarioForTyping() {
    static const ScenarioPtr scenario = resolveScenario(typedInto(test::kScenarioOfSaidFailures)).value();
    return *scenario;
}

Result<ScenarioFile> withPaths(const std::string& keys, const std::vector<Setting>& settings) {
    return ScenarioVariation(typedInto(keys)).with(settings);
}

TEST(TypedFailure, EveryKindIsReadInEnglishAndChinese) {
    for (const auto& [said, json] : test::kSaidFailures) {
        const Result<TypedFailure> read = readFailureSentence(said, scenarioForTyping());
        EXPECT_TRUE(read) << said << ": " << (read ? Message() : read.error().cause);
        if (!read) continue;
        ScenarioFile alone, whole = scenarioForTyping().file;
        read->addTo(alone);
        EXPECT_EQ(formatScenario(alone), formatScenario(typedInto(std::string("\"failures\": {") + json + "}"))) << said;
        read->addTo(whole);
        const Result<ScenarioPtr> resolved = resolveScenario(whole);
        EXPECT_TRUE(resolved || !read->added.log.empty()) << said << ": " << (resolved ? "" : resolved.error().text());
    }
}

TEST(TypedFailure, RetriesKeepWhatTheSentenceLeavesOut) {
    Scenario scenario;
    scenario.file.retry.cap = 9;
    EXPECT_TRUE(readFailureSentence("retry 5 times after 2 s", scenario).value().retry == (RetryPolicy{6, 2, 2, 9}));
    EXPECT_EQ(readFailureSentence("重试三次", scenario).value().retry.value_or(RetryPolicy{0}).maxAttempts, 4u);
    EXPECT_EQ(readFailureSentence("a task gets 7 attempts", scenario).value().retry.value_or(RetryPolicy{0}).maxAttempts, 7u);
}

TEST(TypedFailure, WhatIsUnclearIsRefused) {
    for (const char* said : {"",
                             "hello",
                             "n17 crashes at 3 s",
                             "bob fails every 3 days",
                             "a node fails every 3",
                             "a node fails every 0 s",
                             "n1 crashes",
                             "n1 crashes at -3 s",
                             "n1 crashes at 3 s at 4 s",
                             "n1 is down from 8 s to 5 s",
                             "n1 is slow",
                             "150% of messages are lost",
                             "some nodes crash at 3 s",
                             "n1 never fails every day",
                             "the network splits",
                             "n1 crashes at 1e30 s",
                             "a node fails every 1,5 days",
                             "n1 pauses",
                             "rack7 fails at 3 s",
                             "a region fails at 3 s",
                             "attempts fail",
                             "5 % of the attempts of task bob fail",
                             "a disk fails every 6 months",
                             "a node fails every 3 days, Pareto",
                             "a node fails every 3 days, Weibull 900",
                             "99 nodes crash at 3 s",
                             "n1 crashes at 25:00",
                             "a disk pauses for 3 s",
                             "n1 crashes every day at 02:00",
                             "n1 crashes every day at 02:00 for 2 days",
                             "n1 is down from 02:00 to 9 s",
                             "the disk n1/nvme fails at 3 s",
                             "n1 crashes at 2026-03-03 02:00",
                             "every node but n0 fails every hour",
                             "all nodes except n0 crash at 10 s",
                             "除 n0 以外的节点在 10 秒时崩溃",
                             "the last node crashes at 10 s",
                             "第二个节点在 10 秒时崩溃",
                             "restart 0 at a time"})
        EXPECT_FALSE(readFailureSentence(said, scenarioForTyping())) << said;
    EXPECT_FALSE(readFailureSentence("a node fails every 3 days" + std::string(kLongestTypedFailure, ' '), scenarioForTyping()));
}

TEST(TypedFailure, AnyMixOfWordsIsRefusedOrCanBeSaved) {
    EXPECT_TRUE(rc::check([] {
        std::string text;
        for (int piece = 0; piece < 3; ++piece) {
            const std::string said = test::kSaidFailures[*rc::gen::inRange<std::size_t>(0, std::size(test::kSaidFailures))].first;
            text += said.substr(piece == 0 ? 0 : *rc::gen::inRange<std::size_t>(0, said.size()),
                                *rc::gen::inRange<std::size_t>(0, 60));
        }
        const Result<TypedFailure> read = readFailureSentence(text, scenarioForTyping());
        ScenarioFile file;
        if (read) read->addTo(file);
        if (!read) RC_ASSERT(!read.error().cause.empty());
        RC_ASSERT(parseScenario(formatScenario(file), "").value() == file);
    }));
}

TEST(FailurePaths, WordsComeAfterTheOtherSettings) {
    const ScenarioFile file =
        withPaths(R"("savePoints": {"every": "daly", "cost": 1})", {{"fail", "n7 fails every hour, back after 1 s"},
                                                                    {"fail", "n0 and n1 share a power feed"},
                                                                    {"fail", "domain1 fails at 5 s"},
                                                                    {"platform.nodes", "8"}})
            .value();
    EXPECT_EQ(file.failures.random.at(0).nodes, "n7");
    EXPECT_EQ(file.failures.crashes.at(0).scope, FaultScope::domain);
    EXPECT_TRUE(resolveScenario(file));
    EXPECT_THAT(withPaths(R"("seed": 1)", {{"fail", "n7 crashes at 3 s"}}).error().text(), HasSubstr("'n7' is neither a name"));
}

TEST(FailurePaths, ReachIntoShortFormsAndRegistryTexts) {
    struct Case {
        const char* before;
        Setting setting;
        const char* after;
    };
    const Case cases[]{
        {R"("storage": "hdfs")", {"storage.replicas", "2"}, R"("storage": "hdfs[replicas=2]")"},
        {R"("seed": 1)", {"storage.replicas", "2"}, R"("storage": "hdfs[replicas=2]")"},
        {R"("storage": "hdfs")", {"storage.outputs", "all"}, R"("storage": {"use": "hdfs", "outputs": "all"})"},
        {R"("storage": {"use": "hdfs", "on": "n1"})",
         {"storage.code", "rs"},
         R"("storage": {"use": "hdfs[code=rs]", "on": "n1"})"},
        {R"("storage": {"use": "hdfs", "on": "n1"})",
         {"storage", "hdfs[replicas=1]"},
         R"("storage": {"use": "hdfs[replicas=1]", "on": "n1"})"},
        {R"("storage": {"use": "hdfs", "on": "n1"})", {"storage", "none"}, R"("seed": 1)"},
        {R"("storage": "hdfs[placement=copysets]")",
         {"storage.placement.scatter", "4"},
         R"("storage": "hdfs[placement=copysets[scatter=4]]")"},
        {R"("detection": {"use": "phi", "on": "n1"})",
         {"detection.threshold", "3"},
         R"("detection": {"use": "phi[threshold=3]", "on": "n1"})"},
        {R"("detection": "swim")", {"detection.actOn", "suspect"}, R"("detection": {"use": "swim", "actOn": "suspect"})"},
        {R"("copies": {"count": 3, "agree": 2})", {"copies", "5"}, R"("copies": {"count": 5, "agree": 2})"},
        {R"("retry": "aws")", {"retry.breaker.pause", "9"}, R"("retry": {"preset": "aws", "breaker": {"pause": 9}})"},
        {R"("scheduler": {"use": "fifo", "on": "n0", "takeover": 3})",
         {"scheduler.standby", "hot"},
         R"("scheduler": {"use": "fifo", "on": "n0", "standby": "hot"})"},
        {R"("savePoints": {"every": "daly", "cost": 2})",
         {"savePoints.every", "1h"},
         R"("savePoints": {"every": 3600, "cost": 2})"},
        {R"("failures": {"random": [{"mttf": 9}]})",
         {"failures.random.0.uptime.shape", "2"},
         R"("failures": {"random": [{"mttf": 9, "uptime": "weibull[shape=2]"}]})"},
        {R"("failures": {"random": [{"mttf": 9}]})",
         {"failures.random.0.afr", "2%"},
         R"("failures": {"random": [{"afr": 0.02}]})"},
        {R"("failures": {"stragglers": [{}]})",
         {"failures.stragglers.0.factor.sigma", "1"},
         R"("failures": {"stragglers": [{"factor": "lognormal[sigma=1]"}]})"},
        {R"("monitoring": {"rules": ["Hot: when up == 0 then drain"]})",
         {"monitoring.rules.Hot.do.0.for", "9s"},
         R"("monitoring": {"rules": ["Hot: when up == 0 then drain[for=9s]"]})"},
        {R"("programs": [{"name": "p", "run": "gossip"}])",
         {"programs.p.k", "3"},
         R"("programs": [{"name": "p", "run": "gossip[k=3]"}])"},
        {R"("monitoring": {"rules": ["up == 0"]})",
         {"monitoring.rules.rule1.for", "9"},
         R"("monitoring": {"rules": ["up == 0 for 9 s"]})"}};
    const std::string tasks = R"("workload": "chain", )";  // a file with a store and without them has none
    for (const Case& each : cases) {
        const Result<ScenarioFile> set = withPaths(tasks + each.before, {each.setting});
        EXPECT_EQ(set ? formatScenario(*set) : set.error().text(), formatScenario(typedInto(tasks + each.after)))
            << each.setting.path;
    }
    const ScenarioVariation defaults(
        typedInto(R"("storage": {"use": "hdfs[placement=copysets]", "on": "n1"}, "detection": "phi")"));
    EXPECT_EQ(defaults.valueAt("storage.replicas").value(), "3");
    EXPECT_EQ(defaults.valueAt("storage.placement.scatter").value(), "10");
    EXPECT_EQ(defaults.valueAt("detection.on").value(), "null");
    EXPECT_THAT(defaults.valueAt("storage.replica").error().cause, HasSubstr("'replicas'"));
    EXPECT_THAT(defaults.with(std::vector<Setting>{{"replicas", "2"}}).error().cause, HasSubstr("storage.replicas"));
}

}  // namespace
}  // namespace loom
