// Random scenarios with privacy rules, under every scheduler in turn. LOOM_SWARM_FIRST sets the first seed, LOOM_SWARM_COUNT how
// many.
#include <gtest/gtest.h>

#include <iostream>

#include "core/base/rng.h"
#include "core/features/alerts/scenario/monitoring.h"
#include "core/features/privacy/privacy.h"
#include "core/features/privacy/privacy_measures.h"
#include "sim/session/session.h"
#include "tests/support/directed_run.h"
#include "tests/support/environment.h"
#include "tests/support/paths.h"
#include "tests/support/random_trouble.h"

namespace loom::test {
namespace {

// Searches get a small budget, which changes nothing about where they may place a task.
Spec residencySwarmScheduler(std::uint64_t seed) {
    std::vector<Spec> all;
    for (const RegistryEntry& entry : schedulerRegistry()) {
        all.push_back({entry.name, {}});
        for (const ParamDef& param : entry.params)
            if (std::string_view(param.name) == "budget") all.back().set(param.name, "50");
    }
    for (const std::string script : {"fifo", "heft", "locality", "min-min"})
        all.push_back({sourcePath("examples/10-write-your-own/" + script + ".lua"), {}});
    return all[seed % all.size()];
}

// Three regions, which failures never stop for good.
ScenarioPtr drawRegionalScenario(RandomStream& draw, bool isOnline) {
    const auto oneOf = [&](const std::vector<const char*>& texts) { return texts[draw.below(texts.size())]; };
    std::string text = R"({"clusterloom": 1, "platform": {"sites": [{"name": "a", "nodes": 3, "cores": 1, "speed": 1e9},
        {"name": "b", "nodes": 3, "cores": 2, "speed": 2e9}, {"name": "c", "nodes": 2, "cores": 2, "speed": 4e9}]}, "workload": )";
    text += oneOf({R"("montage[images=4]")", R"("layered[tasks=24]")", R"("cholesky[tiles=3]")", R"("fork-join[stages=2]")"});
    text += oneOf({"", R"(, "secondAttempts": {"after": 1.2})", R"(, "copies": {"count": 2})", R"(, "fetch": "ahead")",
                   R"(, "savePoints": {"every": 0.3, "bytes": 1e6})",
                   R"(, "savePoints": {"every": 0.3, "bytes": 1e6, "to": "a-0", "coordinated": true})"});
    text += oneOf({"", R"(, "failures": {"stragglers": [{"factor": "pareto[shape=2]", "chance": 0.5}]})",
                   R"(, "failures": {"crashes": [{"region": "b", "at": 1, "repair": 9}, {"node": "a-1", "at": 2, "repair": 9}]})",
                   R"(, "retry": {"attempts": 30}, "failures": {"taskErrors": [{"chance": 0.2}]})"});
    if (isOnline && draw.below(2) == 0)
        text += oneOf({R"(, "autoscaler": "queue")", R"(, "autoscaler": "cluster-autoscaler")", R"(, "autoscaler": "dask")",
                       R"(, "autoscaler": "spark")", R"(, "autoscaler": "hpa")", R"(, "autoscaler": "burst[nodes=c]")",
                       R"(, "autoscaler": "failover[nodes=c]")"});
    else
        text +=
            oneOf({"", R"(, "storage": {"use": "hdfs[replicas=2,dead=6s,stale=4s]", "outputs": "all"})",
                   R"(, "storage": {"use": "object[cache=10MB,attempts=99]", "on": "*", "outputs": "all", "through": true})"});
    text += ", \"seed\": " + std::to_string(draw.below(1000)) + "}";
    return resolveScenario(parseScenario(text, "").value()).value();
}

Privacy drawPrivacy(const Scenario& scenario, RandomStream& draw) {
    const TaskGraph& graph = *scenario.graph;
    const auto anyTask = [&] {
        const TaskId task(draw.below(graph.taskCount()));
        return std::string(draw.below(3) == 0 ? graph.kindName(graph.kind(task)) : graph.name(task));
    };
    const auto anyPlaces = [&] {
        std::vector<std::string> words(1 + draw.below(3));
        for (std::string& word : words) {
            const NodeInfo& node = scenario.platform->node(NodeId(draw.below(scenario.platform->nodeCount())));
            word = node.group.empty() ? node.name : node.group;
        }
        return words;
    };
    Privacy privacy;
    privacy.rules.resize(1 + draw.below(3));
    for (PrivacyRule& rule : privacy.rules) {
        const std::string file(graph.dataCount() > 0 ? graph.dataName(DataId(draw.below(graph.dataCount()))) : "");
        if (!file.empty() && draw.below(2) == 0)
            rule.data = {file.substr(0, file.size() - 1) + "*"};
        else
            (draw.below(4) == 0 ? rule.inputsOf : rule.tasks).push_back(anyTask());
        rule.regions = anyPlaces();
        rule.enclave = draw.below(5) == 0;
    }
    if (draw.below(2) == 0) privacy.anonymisers = {anyTask()};
    if (draw.below(2) == 0) privacy.enclaves.on = anyPlaces();
    return privacy;
}

// What is refused before the run is drawn again.
RunPtr runWithDrawnRules(std::uint64_t seed, bool isRegional) {
    RandomStream draw(seed, Purpose::test, 46);
    const Spec scheduler = residencySwarmScheduler(seed / 2);
    const bool isOnline = !namesScript(scheduler) && !makeScheduler(scheduler).value()->isStatic();
    for (int scenarios = 0; scenarios < 100; ++scenarios) {
        const ScenarioPtr plain = isRegional ? drawRegionalScenario(draw, isOnline) : randomTrouble(draw.below(1'000'000));
        ScenarioFile file = plain->file;
        file.scheduler = scheduler;
        // An alert can fence the only allowed node again whenever it returns.
        if (file.of<MonitoringSettings>()) file.until = std::min(file.until, Time::fromSeconds(600));
        for (WorkloadSpec& workload : file.workloads) workload.scheduler.reset();
        for (int rules = 0; rules < 10 && plain->graph->taskCount() > 0; ++rules) {
            file.of<Privacy>() = drawPrivacy(*plain, draw);
            RunControl control;
            if (const Result<ScenarioPtr> scenario = resolveScenario(file, *plain))
                if (const Result<RunPtr> run = simulate(*scenario, control)) return *run;
        }
    }
    return nullptr;
}

TEST(ResidencySwarm, NoSchedulerBreaksARule) {
    const std::uint64_t first = numberFrom("LOOM_SWARM_FIRST", 0);
    const std::uint64_t count = numberFrom("LOOM_SWARM_COUNT", 2 * (schedulerRegistry().size() + 4));
    std::uint64_t finished = 0, binding = 0;
    for (std::uint64_t seed = first; seed < first + count; ++seed) {
        const bool isRegional = seed % 2 == 0;
        const RunPtr run = runWithDrawnRules(seed, isRegional);
        ASSERT_NE(run, nullptr) << "seed " << seed;
        ScenarioFile file = run->scenario->file;
        EXPECT_EQ(violations(*run), "") << "seed " << seed << "\n" << formatScenario(file);
        EXPECT_TRUE(run->complete() || !isRegional || !run->baselineMakespan)
            << "seed " << seed << ", " << file.scheduler.text() << ": " << run->failure << "\n"
            << formatScenario(file);
        finished += run->complete() ? 1 : 0;
        file.of<Privacy>().enforce = false;
        for (PrivacyRule& rule : file.of<Privacy>().rules) rule.enclave = false;
        RunControl control;
        binding += auditPrivacy(*simulate(resolveScenario(file, *run->scenario).value(), control).value()).violations > 0 ? 1 : 0;
    }
    std::cout << count << " scenarios: " << finished << " finished, and " << binding
              << " leave their regions when not enforced\n";
    EXPECT_GE(binding, count / 3);
}

}  // namespace
}  // namespace loom::test
