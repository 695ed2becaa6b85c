// Tasks that say where they run, under every scheduler.
#include <gtest/gtest.h>

#include "core/features/checker/checker.h"
#include "core/model/cost/places.h"
#include "core/scenario/scenario.h"
#include "core/schedule/scheduler.h"
#include "sim/session/session.h"

namespace loom::test {
namespace {

// Three layers of tasks that read each other's results; every other one asks for nodes, also for those that are slow or far.
ScenarioFile choosyLayers(const std::string& scheduler) {
    InlineWorkload workload;
    const std::vector<std::string> wishes[] = {{}, {"rack1"}, {"n0", "n5"}, {}, {"n4"}, {"rack0", "n3"}};
    for (int t = 0; t < 18; ++t) {
        InlineTask& task = workload.tasks.emplace_back();
        task.id = "t" + std::to_string(t);
        task.work = 1e9 * (1 + t % 4);
        task.terms.on = wishes[t % 6];
        for (int before = t - 6; before >= 0 && before > t - 9; --before)
            workload.edges.push_back({"t" + std::to_string(before), task.id, 1e6});
    }
    ScenarioFile file;
    file.workload = std::move(workload);
    file.platform = parseSpec("two-tier[racks=2,nodes=3,cores=2]").value();
    file.scheduler = Spec{scheduler, {}};
    return file;
}

TEST(Places, EverySchedulerPutsTasksWhereTheyAskTo) {
    for (const RegistryEntry& entry : schedulerRegistry()) {
        SCOPED_TRACE(entry.name);
        const ScenarioPtr scenario = resolveScenario(choosyLayers(entry.name)).value();
        RunControl control;
        const Result<RunPtr> run = simulate(scenario, control);
        ASSERT_TRUE(run.ok()) << run.error().text();
        EXPECT_EQ((*run)->outcome, Outcome::finished) << (*run)->failure;
        std::size_t begun = 0;
        for (std::size_t i = 0; i < (*run)->trace->size(); ++i) {
            const Record& record = (*(*run)->trace)[i];
            if (record.kind != RecordKind::computeBegin) continue;
            ++begun;
            EXPECT_TRUE(isNamed(scenario->graph->terms(record.task()), scenario->platform->node(record.node())))
                << scenario->graph->name(record.task()) << " on " << scenario->platform->node(record.node()).name;
        }
        EXPECT_EQ(begun, 18u);
    }
}

// Jobs of one or two groups of 1 to 4 GPUs, on nodes of 1, 3, 4 and 4. The checker blames a group that is torn apart.
TEST(Places, EverySchedulerKeepsThePartsOfANodeTogether) {
    InlinePlatform platform;
    platform.bandwidth = {1e9};
    platform.latency = {0};
    for (const std::uint32_t gpus : {1U, 3U, 4U, 4U}) {
        InlineNode& node = platform.nodes.emplace_back();
        node.id = "n" + std::to_string(platform.nodes.size());
        node.cores = 8;
        AcceleratorInfo& device = node.accelerators.emplace_back();
        device.kind = "gpu";
        device.count = gpus;
        device.speed = 1e9;
    }
    InlineWorkload workload;
    for (std::uint32_t t = 0; t < 12; ++t) {
        InlineTask& task = workload.tasks.emplace_back();
        task.id = "t" + std::to_string(t);
        task.work = 1e9 * (1 + t % 5);
        task.accelerator = "gpu";
        task.terms.partsPerNode = 1 + t * 7 % 4;
        task.terms.parts = task.terms.partsPerNode * (t % 3 == 0 ? 2 : 1);
    }
    ScenarioFile file;
    file.workload = std::move(workload);
    file.platform = std::move(platform);
    for (const RegistryEntry& entry : schedulerRegistry()) {
        SCOPED_TRACE(entry.name);
        file.scheduler = Spec{entry.name, {}};
        RunControl control;
        const Result<RunPtr> run = simulate(resolveScenario(file).value(), control);
        ASSERT_TRUE(run.ok()) << run.error().text();
        EXPECT_EQ((*run)->outcome, Outcome::finished) << (*run)->failure;
        for (const auto& violation : checkTrace(**run, 1)) ADD_FAILURE() << violation.text;
    }
}

}  // namespace
}  // namespace loom::test
