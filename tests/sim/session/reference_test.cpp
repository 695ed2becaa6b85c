// The engine beside independent results: published makespans, and plans against their own simulation.
#include <fstream>

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "core/base/rng.h"
#include "core/files/runfile/load_scenario.h"
#include "core/features/checker/checker.h"
#include "core/results/trace/metrics/metrics.h"
#include "sim/session/session.h"
#include "tests/support/run_command.h"
#include "tests/support/shared_data.h"

namespace loom::test {
namespace {

using nlohmann::json;

// An instance of schedules.json as a scenario: unrelated or related machines, a private link a pair, no latency.
ScenarioFile scenarioOf(const json& instance) {
    const auto nodes = instance["m"].get<std::size_t>();
    InlinePlatform platform;
    for (std::size_t p = 0; p < nodes; ++p) platform.nodes.push_back({"p" + std::to_string(p), 1, 1, 0, {}, {}, false});
    platform.bandwidth.assign(nodes * nodes, 0);
    for (std::size_t i = 0; i < nodes; ++i)
        for (std::size_t k = 0; k < instance["bw"][i].size(); ++k)
            platform.bandwidth[i * nodes + i + 1 + k] = platform.bandwidth[(i + 1 + k) * nodes + i] = instance["bw"][i][k].get<double>();
    platform.latency = {0};
    InlineWorkload workload;
    for (std::size_t t = 0; t < instance["n"].get<std::size_t>(); ++t) {
        InlineTask task;
        task.id = "t" + std::to_string(t);
        for (std::size_t p = 0; p < nodes; ++p) {
            const double seconds = instance.contains("W") ? instance["W"][t][p].get<double>()
                                                          : instance["cost"][t].get<double>() / instance["speed"][p].get<double>();
            task.runtimes.emplace_back("p" + std::to_string(p), seconds);
        }
        workload.tasks.push_back(std::move(task));
    }
    for (const json& edge : instance["edges"])
        workload.edges.push_back({"t" + std::to_string(edge[0].get<int>()), "t" + std::to_string(edge[1].get<int>()), edge[2].get<double>()});
    ScenarioFile file;
    file.name = instance["id"];
    file.platform = std::move(platform);
    file.workload = std::move(workload);
    return file;
}

RunPtr simulated(const ScenarioFile& file) {
    const Result<ScenarioPtr> scenario = resolveScenario(file);
    if (!scenario) throw std::runtime_error(scenario.error().text());
    RunControl control;
    return simulate(*scenario, control).value();
}

TEST(Reference, SimulatedMakespansEqualThePlannedAndThePublishedOnes) {
    const json reference = json::parse(std::ifstream(referencePath("schedules.json")));
    const std::vector<std::pair<std::string, std::string>> algorithms{
        {"HEFT", "heft"}, {"CPOP", "cpop"}, {"PEFT", "peft"}, {"MinMin", "min-min"}, {"MaxMin", "max-min"}};
    std::size_t compared = 0, skipped = 0;
    for (const json& instance : reference["instances"]) {
        ScenarioFile file = scenarioOf(instance);
        for (const auto& [name, scheduler] : algorithms) {
            file.scheduler = Spec{scheduler, {}};
            const RunPtr run = simulated(file);
            ASSERT_EQ(run->outcome, Outcome::finished) << file.name << " " << scheduler;
            EXPECT_TRUE(checkTrace(*run).empty()) << file.name << " " << scheduler;
            const Metrics metrics = computeMetrics(*run);
            EXPECT_EQ(Time::fromSeconds(metrics.makespan), plannedMakespan(run->plan)) << file.name << " " << scheduler;
            const json fragile = instance.value("fragile", json::object()).value("paper", json::array());
            if (std::find(fragile.begin(), fragile.end(), name) != fragile.end()) {
                ++skipped;
                continue;
            }
            const double expected = instance["paper"][name]["makespan"].get<double>();
            EXPECT_NEAR(metrics.makespan / expected, 1, 1e-6) << file.name << " " << scheduler;
            ++compared;
        }
    }
    std::printf("compared %zu makespans exactly, left out %zu that change under rounding\n", compared, skipped);
    EXPECT_GT(compared, 400u);
}

// Nodes of several cores, two GPUs between them, some tasks released later.
ScenarioFile mixedScenario(std::uint64_t seed) {
    RandomStream random(seed, Purpose::test, 0);
    const auto upTo = [&](std::uint64_t most) { return static_cast<double>(random.below(most + 1)); };
    InlinePlatform platform;
    for (const char* name : {"a", "b", "c"})
        platform.nodes.push_back({name, 1 + upTo(1), static_cast<std::uint32_t>(1 + random.below(6)), 0, {}, {}, false});
    platform.nodes[0].cores = 4;
    platform.nodes[0].accelerators.push_back({"gpu", 1, 3});
    platform.nodes[1].accelerators.push_back({"gpu", 1, 2});
    platform.bandwidth = {1};
    platform.latency = {0};
    InlineWorkload workload;
    for (int t = 0; t < 40; ++t) {
        InlineTask task;
        task.id = "t" + std::to_string(t);
        task.work = 1 + upTo(9);
        if (random.below(3) == 0) task.accelerator = "gpu";
        if (random.below(5) == 0) task.release = upTo(20);
        for (int parent = 0; parent < t; ++parent)
            if (random.below(20) == 0) workload.edges.push_back({"t" + std::to_string(parent), task.id, upTo(5)});
        workload.tasks.push_back(std::move(task));
    }
    ScenarioFile file;
    file.platform = std::move(platform);
    file.workload = std::move(workload);
    return file;
}

TEST(Reference, PlansForCoresAndAcceleratorsEqualTheirSimulation) {
    for (std::uint64_t seed = 1; seed <= 12; ++seed) {
        ScenarioFile file = mixedScenario(seed);
        for (const char* scheduler : {"heft", "cpop", "peft", "min-min", "max-min", "etf", "dls", "hlfet", "mct", "sufferage", "round-robin"}) {
            file.scheduler = Spec{scheduler, {}};
            const RunPtr run = simulated(file);
            EXPECT_EQ(run->outcome, Outcome::finished) << scheduler;
            EXPECT_EQ(Time::fromSeconds(computeMetrics(*run).makespan), plannedMakespan(run->plan)) << scheduler << ", seed " << seed;
        }
    }
}

// The same with tasks of one to four cores and one to three parts.
ScenarioFile partedScenario(std::uint64_t seed) {
    ScenarioFile file = mixedScenario(seed);
    RandomStream random(seed, Purpose::test, 1);
    for (InlineNode& node : std::get<InlinePlatform>(file.platform).nodes) node.cores = static_cast<std::uint32_t>(4 + random.below(3));
    for (InlineTask& task : std::get<InlineWorkload>(file.workload).tasks) {
        task.cores = static_cast<std::uint32_t>(1 + random.below(4));
        if (task.accelerator.empty()) task.terms.parts = static_cast<std::uint32_t>(1 + random.below(3));
        task.terms.wholeNodes = random.below(8) == 0;
    }
    return file;
}

TEST(Reference, PlansForTasksOfSeveralPartsEqualTheirSimulation) {
    for (std::uint64_t seed = 1; seed <= 6; ++seed) {
        ScenarioFile file = partedScenario(seed);
        for (const RegistryEntry& entry : schedulerRegistry()) {
            const bool searches =
                std::any_of(entry.params.begin(), entry.params.end(), [](const ParamDef& p) { return p.name == "budget"; });
            file.scheduler = *parseSpec(entry.name + (searches ? "[budget=100]" : ""));
            if (!(*makeScheduler(file.scheduler))->isStatic()) continue;
            const RunPtr run = simulated(file);
            EXPECT_EQ(run->outcome, Outcome::finished) << entry.name;
            EXPECT_TRUE(checkTrace(*run).empty()) << entry.name << ", seed " << seed;
            EXPECT_EQ(Time::fromSeconds(computeMetrics(*run).makespan), plannedMakespan(run->plan)) << entry.name << ", seed " << seed;
        }
    }
}

TEST(Reference, PlansForTasksOfOneToFourCoresEqualTheirSimulation) {
    for (const char* scheduler : {"heft", "etf", "cpop", "min-min"}) {
        int equal = 0;
        for (std::uint64_t seed = 1; seed <= 300; ++seed) {
            ScenarioFile file = partedScenario(seed);
            for (InlineTask& task : std::get<InlineWorkload>(file.workload).tasks) {
                task.terms = {};
                task.accelerator.clear();
            }
            file.scheduler = Spec{scheduler, {}};
            const RunPtr run = simulated(file);
            equal += run->totals.lastCommit == plannedMakespan(run->plan) ? 1 : 0;
        }
        EXPECT_EQ(equal, 300) << scheduler;
    }
}

// 0.3 GiB is no whole number of bytes: a task that asks for all of it still fits, alone.
TEST(Reference, PlansForAllOfANodesMemoryEqualTheirSimulation) {
    const Result<ScenarioFile> file = parseScenario(
        R"({"clusterloom": 1, "platform": {"nodes": [{"id": "n", "speed": 1, "cores": 2, "memory": "0.3 GiB"}]},
            "workload": {"tasks": [{"id": "a", "work": 5, "memory": "0.3 GiB"}, {"id": "b", "work": 10, "memory": "0.3 GiB"}]}})", "s");
    ASSERT_TRUE(file.ok()) << file.error().text();
    for (const char* scheduler : {"heft", "etf", "min-min"}) {
        ScenarioFile under = *file;
        under.scheduler = *parseSpec(scheduler);
        const RunPtr run = simulated(under);
        EXPECT_EQ(plannedMakespan(run->plan), Time::fromSeconds(15)) << scheduler;
        EXPECT_EQ(run->totals.lastCommit, Time::fromSeconds(15)) << scheduler;
    }
}

TEST(Workflows, EveryFileRunsUnderThreeSchedulersAndTheJudgeAcceptsIt) {
    LOOM_NEEDS_SHARED("data/wfformat");
    std::size_t files = 0;
    for (const auto& entry : std::filesystem::directory_iterator(sharedFolder() / "data/wfformat")) {
        ++files;
        for (const char* scheduler : {"fifo", "heft", "min-min"}) {
            ScenarioFile file = loadScenarioFile(entry.path()).value();
            file.platform = parseSpec("star[nodes=16]").value();
            file.scheduler = Spec{scheduler, {}};
            const Result<ScenarioPtr> scenario = resolveScenario(file);
            if (!scenario) {
                // A task of more cores than a node has must be refused, not hang.
                EXPECT_NE(scenario.error().cause.english().find("core"), std::string::npos)
                    << entry.path() << ": " << scenario.error().text();
                file.platform = parseSpec("star[nodes=16,cores=64]").value();
            }
            const RunPtr run = simulated(file);
            EXPECT_EQ(run->outcome, Outcome::finished) << entry.path() << " " << scheduler << ": " << run->failure;
            for (const Violation& v : checkTrace(*run, 3)) ADD_FAILURE() << entry.path() << " " << scheduler << ": " << v.text;
            EXPECT_EQ(fingerprint(*run->trace), fingerprint(*simulated(file)->trace)) << entry.path() << " " << scheduler;
        }
    }
    EXPECT_GE(files, 15u);
}

}  // namespace
}  // namespace loom::test
