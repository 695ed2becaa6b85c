// Scenarios with a system or a job: what is shared, what is refused, settings, and saved runs.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <stdexcept>
#include <string>
#include <vector>

#include "core/files/runfile/load_scenario.h"
#include "core/files/runfile/run_file.h"
#include "core/scenario/variation.h"
#include "core/scenario/workload/job_sources.h"
#include "core/systems/system.h"
#include "sim/session/session.h"
#include "tests/support/run_command.h"
#include "tests/support/system_run.h"

namespace loom {
namespace {

using testing::HasSubstr;

const char* const kDescribedCount = R"("workload": {"datasets": [{"name": "text", "bytes": "1 GB", "workPerByte": 10},
    {"name": "counts", "from": {"dataset": "text", "by": "shuffle", "combine": 0.1}, "partitions": 2}]})";

std::string jobScenarioText(const std::string& members) { return R"({"clusterloom": 1, )" + members + "}"; }

Result<ScenarioFile> jobFileWith(const std::string& members, const std::vector<Setting>& settings = {}) {
    const Result<ScenarioFile> file = parseScenario(jobScenarioText(members), "");
    return file ? ScenarioVariation(*file).with(settings) : file;
}

std::string jobRefusal(const std::string& members, const std::vector<Setting>& settings = {}) {
    const Result<ScenarioFile> file = jobFileWith(members, settings);
    const Result<ScenarioPtr> scenario = file ? resolveScenario(*file) : file.error();
    return scenario ? "accepted" : scenario.error().text();
}

ScenarioPtr variedJob(const Scenario& like, const std::vector<Setting>& settings) {
    const Result<ScenarioFile> file = ScenarioVariation(like.file).with(settings);
    const Result<ScenarioPtr> scenario = file ? resolveScenario(*file, like) : file.error();
    if (!scenario) throw std::runtime_error(scenario.error().text());
    return *scenario;
}

TEST(Jobs, EveryDataflowRunsUnderEverySystemThatTakesOneAndUnderAScheduler) {
    for (const char* workload : {"sort", "grep", "word-count", "join", "join[strategy=broadcast]", "iterate[iterations=2]",
                                 "shuffle[maps=4,output=10MB,rounds=2]", "map-reduce"}) {
        for (const char* under :
             {R"("system": "mapreduce")", R"("system": "spark")", R"("system": "dask")", R"("system": "ray")", R"("seed": 1)"}) {
            const RunPtr run = test::checkedRun(jobScenarioText(std::string(under) + R"(, "workload": ")" + workload + "\""));
            ASSERT_NE(run, nullptr);
            EXPECT_EQ(run->outcome, Outcome::finished) << workload << " with " << under << ": " << run->failure;
        }
    }
}

TEST(Jobs, ASweepSharesTheJobAndThePlanWhereTheyStayTheSame) {
    const ScenarioPtr base = *resolveScenario(*jobFileWith(std::string(R"("system": "spark", )") + kDescribedCount));
    EXPECT_EQ(variedJob(*base, {{"network", "fair-share"}})->system, base->system);
    for (const Setting& setting :
         std::vector<Setting>{{"system", "dask"}, {"system.speculation", "true"}, {"platform.nodes", "2"}, {"seed", "2"}}) {
        const ScenarioPtr other = variedJob(*base, {setting});
        EXPECT_EQ(other->job, base->job) << setting.path;
        EXPECT_NE(other->system, base->system) << setting.path;
        EXPECT_EQ(other->system->platform, other->platform) << setting.path;
    }
    EXPECT_NE(variedJob(*base, {{"workload.datasets.counts.partitions", "3"}})->job, base->job);
    const ScenarioPtr plain = variedJob(*base, {{"system", "none"}});
    EXPECT_EQ(plain->system, nullptr);
    EXPECT_GT(plain->graph->dataCount(), 0U);
    EXPECT_EQ(variedJob(*plain, {{"system", "spark"}})->graph->taskCount(), base->graph->taskCount());
}

TEST(Jobs, APlanThatDependsOnTheNetworkIsMadeAgainForAnother) {
    for (const char* keys :
         {R"("system": "mpi", "workload": "collective")", R"("system": "federated", "workload": "training[model=resnet-50]")"}) {
        const Result<ScenarioPtr> base = resolveScenario(*jobFileWith(keys));
        ASSERT_TRUE(base.ok()) << base.error().text();
        EXPECT_EQ(variedJob(**base, {})->system, (*base)->system) << keys;
        EXPECT_NE(variedJob(**base, {{"network", "unshared"}})->system, (*base)->system) << keys;
    }
}

TEST(Jobs, ASystemThatIsSetBringsItsNetwork) {
    EXPECT_EQ(jobFileWith(kDescribedCount, {{"system", "Spark"}})->network.name, "max-min");
    EXPECT_EQ(jobFileWith(kDescribedCount, {{"system", "Spark"}})->system->name, "spark");
    EXPECT_EQ(jobFileWith(kDescribedCount, {{"system", "spark"}, {"network", "unshared"}})->network.name, "unshared");
    EXPECT_EQ(jobFileWith(R"("system": "dask", "network": "unshared")", {{"system", "ray"}})->network.name, "unshared");
    const ScenarioFile file = *jobFileWith(kDescribedCount, {{"system", "spark"}, {"workload.datasets.text.bytes", "2 GB"}});
    EXPECT_EQ(*parseScenario(formatScenario(file), ""), file);
    EXPECT_EQ(*ScenarioVariation(file).valueAt("workload.datasets.text.bytes"), "2 GB");
}

TEST(Jobs, WhatASystemCannotHonourIsRefused) {
    const std::string spark = R"("system": "spark", "workload": "sort")";
    EXPECT_THAT(jobRefusal(spark + R"(, "retry": {"attempts": 2})"), HasSubstr("retry: cannot be used with the system spark; "));
    EXPECT_THAT(jobRefusal(spark + R"(, "additions": [{"workload": "chain"}])"), HasSubstr("several 'actions'"));
    EXPECT_THAT(jobRefusal(spark, {{"scheduler", "fifo"}}), HasSubstr("system=none"));
    EXPECT_THAT(jobRefusal(kDescribedCount, {{"system.version", "3.5"}}), HasSubstr("set system first"));
    EXPECT_THAT(jobRefusal(R"("system": "sprak")"), HasSubstr("spark"));
    EXPECT_THAT(jobRefusal(R"("system": "spark", "workload": "chain")"),
                HasSubstr("a task graph, which runs under dask and ray"));
    EXPECT_THAT(jobRefusal(R"("system": "pregel", "workload": "sort")"), HasSubstr("runs under mapreduce, spark"));
    EXPECT_THAT(jobRefusal(R"("system": "dask", "workload": "chain[parts=2]")"),
                HasSubstr("'parts' cannot be used with the system dask"));
    EXPECT_THAT(jobRefusal(R"("workload": "sort[bytes=1TB]")"), HasSubstr("mapreduce and spark run it as it is"));
    EXPECT_EQ(jobRefusal(R"("system": "spark", "workload": "map-reduce[maps=15000,reduces=4000]")"), "accepted");
}

TEST(Jobs, AJobCanBeOneOfSeveralWorkloads) {
    const RunPtr run = test::checkedRun(jobScenarioText(
        std::string(R"("workloads": [{"name": "a", "workload": "sort"}, {"name": "b", )") + kDescribedCount + "}]"));
    ASSERT_NE(run, nullptr);
    EXPECT_TRUE(run->scenario->graph->find("b/counts.1"));
}

TEST(Jobs, ASavedRunKeepsTheGraphAndTheFilesBesideIt) {
    for (const char* workload : {R"("wcc[graph=data/g.e]")", R"({"algorithm": "wcc", "graph": "data/g.e"})"}) {
        const test::ScratchFolder folder;
        std::filesystem::create_directories(folder.path() / "data");
        folder.write("data/g.e", "1 2\n2 3\n");
        folder.write("data/g.v", "1\n2\n3\n4\n5\n");
        const ScenarioFile file = *loadScenarioFile(
            folder.write("s.json", jobScenarioText(std::string(R"("system": "pregel", "workload": )") + workload)).string());
        EXPECT_EQ(workloadPathOf(seenFrom(file, (folder.path() / "data").string()).workload), "g.e");
        RunControl control;
        const RunPtr run = *simulate(*resolveScenario(file), control);
        const std::string saved = (folder.path() / "run.loom").string();
        ASSERT_TRUE(saveRun(*run, saved));
        std::filesystem::remove_all(folder.path() / "data");
        const Result<RunPtr> loaded = loadRun(saved);
        ASSERT_TRUE(loaded) << loaded.error().text();
        EXPECT_EQ(restoredWarning(**loaded), "");
        EXPECT_EQ((*loaded)->scenario->job->files.size(), 2U);
    }
}

}  // namespace
}  // namespace loom
