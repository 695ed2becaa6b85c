// Runs a driver of a test on the runtime, without a system of the registry.
#pragma once

#include <gtest/gtest.h>

#include <functional>
#include <memory>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include "core/features/checker/checker.h"
#include "core/features/dataflow/model/shuffle_rules.h"
#include "core/features/storage/storage.h"
#include "core/features/storage/storage_file.h"
#include "core/features/storage/storage_layout.h"
#include "core/model/graph/graph_builder.h"
#include "core/scenario/failures/failures_file.h"
#include "sim/features/storage/storage_service.h"
#include "sim/features/systems/system_runtime.h"
#include "sim/loop/run_loop.h"
#include "sim/world/virtual/sim_world.h"

namespace loom::test {

struct BenchPlan final : SystemPlan {
    [[nodiscard]] std::vector<Figure> figures(const SystemTotals&) const override { return {}; }
    [[nodiscard]] std::vector<ExpectedFigure> laws() const override { return {}; }
    [[nodiscard]] std::unique_ptr<RuleFold> rules() const override { return std::make_unique<ShuffleRules>(*this, facts); }
    ShuffleFacts facts;
};

template <class Value>
Value benchValue(Result<Value> result) {
    if (!result) throw std::runtime_error(result.error().text());
    return std::move(*result);
}

// `members` are keys of a scenario file: the platform, failures, a store.
inline ScenarioPtr benchScenario(const std::string& members, GraphBuilder tasks, ShuffleFacts facts = {}) {
    static const System system{{"bench", "", "", {}}, {Text("stage"), {}, {{{"level", Text("level")}, Dimension::number, true}}}};
    ScenarioFile file = benchValue(parseScenario(
        R"({"clusterloom": 1, "network": "max-min", "scheduler": "fifo", "workload": {"tasks": [{"id": "t", "work": 1}]}, )" +
            members + "}",
        ""));
    auto storage = std::exchange(file.of<Storage>(), {});
    const auto scenario = std::make_shared<Scenario>(*benchValue(resolveScenario(std::move(file))));
    const auto plan = std::make_shared<BenchPlan>();
    plan->system = &system;
    plan->platform = scenario->platform;
    plan->graph = scenario->graph = std::make_shared<const TaskGraph>(benchValue(tasks.build()));
    plan->facts = std::move(facts);
    scenario->system = plan;
    scenario->file.system.emplace().name = system.entry.name;
    scenario->file.of<Storage>() = std::move(storage);
    if (const Status stored = resolveStorage(*scenario); !stored) throw std::runtime_error(stored.error().text());
    return scenario;
}

// The test fails for every violation that the checker finds.
inline RunPtr benchRun(const ScenarioPtr& scenario, const SystemRuntime::DriverMaker& maker, bool batched = true) {
    const Platform& platform = *scenario->platform;
    DiskModel disks = scenario->file.disks;
    disks.savedStates = true;
    const FailurePlan failures = settledFailures(*scenario);
    SimWorld world(platform,
                   benchValue(makeNetworkModel(scenario->file.network, platform,
                                               SimWorld::capacitiesBeyondLinks(platform, disks, failures), batched)),
                   failures, scenario->file.seed, Disks(platform, disks, true), nullptr, scenario->graph.get());
    Bookings bookings(platform, false);
    const auto store = scenario->part<StorageLayout>() != nullptr ? std::make_unique<StorageService>(*scenario) : nullptr;
    SystemRuntime runtime(*scenario, bookings, store ? &store->port(0) : nullptr, maker);
    std::vector<Logic*> logics{&runtime};
    if (store) logics.push_back(store.get());
    const auto run = std::make_shared<Run>();
    run->scenario = scenario;
    run->trace = std::make_shared<Trace>();
    RunControl control;
    const LoopResult result = runLoop(world, logics, *run->trace, control, {scenario->file.seed});
    run->outcome = result.outcome;
    run->failure = result.failure;
    run->totals = result.totals;
    runtime.waits().addFlowsTo(run->totals);
    for (const Violation& violation : checkTrace(*run, 3)) ADD_FAILURE() << violation.rule << ": " << violation.text;
    return run;
}

// Racks of nodes n0, n1 ... with two cores, and links of 100 MB/s that take no time.
inline std::string benchRacks(int racks, int nodes, const std::string& more = "") {
    return R"("platform": "two-tier[bandwidth=100MBps,latency=0,uplinkLatency=0,cores=2,racks=)" + std::to_string(racks) +
           ",nodes=" + std::to_string(nodes) + more + "]\"";
}

// Does what it is told at the start, and notes what it hears: "12 lost n1".
class ScriptedDriver final : public SystemDriver {
public:
    ScriptedDriver(SystemRuntime& runtime, std::function<void(SystemRuntime&)> script, std::vector<std::string>& heard)
        : runtime_(runtime), script_(std::move(script)), heard_(heard) {}
    void start() override { script_(runtime_); }
    void schedule() override {}
    void attemptFailed(AttemptId attempt, Reason) override { hear("failed", runtime_.facts(attempt).node); }
    void nodeLost(NodeId node, Reason) override { hear("lost", node); }
    void nodeJoined(NodeId node) override { hear("joined", node); }
    void diskLost(NodeId node) override { hear("emptied", node); }
    [[nodiscard]] Time expiry() const override { return Time::fromSeconds(10); }
    [[nodiscard]] Message waitsFor() const override { return Message("the script is over"); }

private:
    void hear(const std::string& what, NodeId node) {
        heard_.push_back(formatNumber(runtime_.now().seconds()) + " " + what + " " + runtime_.platform().node(node).name);
    }

    SystemRuntime& runtime_;
    std::function<void(SystemRuntime&)> script_;
    std::vector<std::string>& heard_;
};

// On tasks t0 to t7, which may stay undone.
struct ScriptedRun {
    ScriptedRun(const std::string& members, const std::function<void(SystemRuntime&)>& script) {
        GraphBuilder tasks;
        for (int t = 0; t < 8; ++t) tasks.addTask({});
        run = benchRun(benchScenario(members, std::move(tasks)),
                       [&](SystemRuntime& runtime) { return std::make_unique<ScriptedDriver>(runtime, script, heard); });
    }
    std::vector<std::string> heard;
    RunPtr run;
};

}  // namespace loom::test
