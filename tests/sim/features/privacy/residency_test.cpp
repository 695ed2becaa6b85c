// Privacy rules on cases that are small enough to work out on paper.
#include "core/features/privacy/residency.h"
#include "core/features/privacy/privacy_measures.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/features/privacy/privacy.h"
#include "core/files/runfile/run_file.h"
#include "core/results/measures/measures.h"
#include "core/scenario/inline_form.h"
#include "sim/session/logged_run.h"
#include "sim/session/measured_run.h"
#include "tests/support/directed_run.h"
#include "tests/support/run_command.h"

namespace loom::test {
namespace {

// Three tasks in a chain take 4 s each in eu, 2 s in ch and 1 s in us. Transfers take no time to speak of.
Result<ScenarioPtr> clinicWith(const std::string& privacy, const std::string& more = "") {
    const Result<ScenarioFile> file = parseScenario(R"({"clusterloom": 1,
        "platform": {"nodes": [{"id": "u", "speed": 4, "group": "us"}, {"id": "c", "speed": 2, "group": "ch"},
                               {"id": "e", "speed": 1, "group": "eu"}], "links": {"star": {"bandwidth": 1e15, "latency": 0}}},
        "workload": {"tasks": [{"id": "clean", "work": 4}, {"id": "count", "work": 4}, {"id": "plot", "work": 4}],
                     "edges": [{"from": "clean", "to": "count", "bytes": 10}, {"from": "count", "to": "plot", "bytes": 1}],
                     "files": [{"id": "patients", "bytes": 100, "consumers": ["clean"]},
                               {"id": "census", "bytes": 100, "consumers": ["count"]}]},
        "prices": {"currency": "EUR", "nodes": [{"perHour": 3600}]}, "privacy": {)" +
                                                        privacy + "}" + more + "}",
                                                    "");
    return file ? resolveScenario(*file) : file.error();
}

const std::string kPatientsInEu = R"("rules": [{"data": "pat*", "regions": "eu"}])";

RunPtr clinicRun(const std::string& privacy, const std::string& more = "") {
    RunControl control;
    return simulate(clinicWith(privacy, more).value(), control).value();
}

double clinicMetric(const RunPtr& run, const char* name) { return RunMeasures(*run).value(name).value().value; }

TEST(Residency, DerivedDataInheritsUntilItIsAnonymised) {
    const std::pair<std::string, double> cases[]{
        {kPatientsInEu, 4 + 4 + 4},
        {kPatientsInEu + R"(, "anonymisers": "count")", 4 + 4 + 1},
        {kPatientsInEu + R"(, "anonymisers": "clean")", 4 + 1 + 1},
        {R"("rules": [{"tasks": "count", "regions": "eu"}])", 1 + 4 + 4},
        {R"("rules": [{"data": "patients", "regions": ["eu", "ch"]}, {"inputsOf": "count", "regions": ["eu", "us"]}])",
         2 + 4 + 4},
        {R"("rules": [{"data": "census", "enclave": true}])", 1 + 1.25 + 1.25},
        {R"("rules": [{"data": "census", "enclave": true}], "enclaves": {"on": "ch", "slowdown": 1.5})", 1 + 3 + 3}};
    for (const auto& [privacy, makespan] : cases) {
        const RunPtr run = clinicRun(privacy);
        EXPECT_NEAR(clinicMetric(run, "makespan"), makespan, 1e-6) << privacy;
        EXPECT_EQ(violations(*run), "") << privacy;
        EXPECT_EQ(parseScenario(formatScenario(run->scenario->file), "").value().of<Privacy>(),
                  run->scenario->file.of<Privacy>());
    }
}

TEST(Residency, OnlyTheMetricsOfItsCostNeedTheBaseline) {
    const ScenarioPtr scenario = clinicWith(kPatientsInEu).value();
    RunControl control;
    const MeasuredRun with = simulateMeasured(scenario, control).value();
    const MeasuredRun without = simulateMeasured(scenario, control, RecordDetail::full, Baseline::skipped).value();
    for (const std::string& name : measureNames())
        EXPECT_EQ(baselineFor({name}) == Baseline::simulated,
                  with.measures.value(name).ok() && !without.measures.value(name).ok())
            << name;
    const PrivacyAudit* audit = measuredPrivacy(with.measures);
    ASSERT_NE(audit, nullptr);
    EXPECT_EQ(measuredPrivacy(with.measures), audit);
}

TEST(Residency, TheCostInTimeAndMoneyIsKeptInASavedRun) {
    const ScratchFolder folder;
    const std::string path = (folder.path() / "clinic.loom").string();
    const RunPtr fresh = clinicRun(kPatientsInEu);
    ASSERT_TRUE(saveRun(*fresh, path).ok());
    for (const RunPtr& run : {fresh, loadRun(path).value()}) {
        EXPECT_EQ(clinicMetric(run, "privacyDelay"), 12 - 3);
        EXPECT_NEAR(clinicMetric(run, "privacyCost"), 3 * (12 - 3), 1e-9);
        EXPECT_EQ(clinicMetric(run, "residencyBound"), 12);
        EXPECT_EQ(clinicMetric(run, "residencyViolations"), 0);
        EXPECT_THAT(run->scenario->warnings, testing::IsEmpty());
    }
}

TEST(Residency, TheRulesDoNotLeakIntoTheWorkloadAsWritten) {
    for (const InlineTask& task : inlineWorkload(*clinicWith(kPatientsInEu).value()->graph).tasks)
        EXPECT_TRUE(task.terms.isPlain());
}

TEST(Residency, AWrongSchedulerIsStoppedByTheEngineAndCaughtByTheChecker) {
    const ScenarioPtr guarded = clinicWith(kPatientsInEu).value();
    // As if the engine had forgotten to narrow the tasks' nodes.
    const auto unguarded = std::make_shared<Scenario>(*guarded);
    unguarded->graph = guarded->part<Residency>()->unrestricted->graph;
    struct AllInUs : Scheduler {
        [[nodiscard]] bool isStatic() const override { return false; }
        void react(const View& view, std::vector<Placement>& placements, DecisionLog*) override {
            for (const TaskId task : view.ready) placements.push_back({task, NodeId(0)});
        }
    } wrong;
    RunControl control;
    const RunPtr stopped = simulateUnder(wrong, guarded, control, {}, RecordDetail::full, nullptr).value();
    EXPECT_EQ(stopped->outcome, Outcome::stuck);
    EXPECT_EQ(violations(*stopped), "");
    const RunPtr caught = simulateUnder(wrong, unguarded, control, {}, RecordDetail::full, nullptr).value();
    EXPECT_THAT(violations(*caught), testing::HasSubstr("task 'plot' reaches node 'u', outside eu (privacy.rules[0])"));
    EXPECT_EQ(clinicMetric(caught, "residencyViolations"), 3);
}

TEST(Residency, TheCheckerSeesReplicasCheckpointsAndEnclaves) {
    const std::string lax = R"("enforce": false, "rules": [{"data": "pat*", "regions": "us", "enclave": true}])";
    const std::pair<const char*, const char*> cases[]{
        {"", "task 'clean' runs on node 'u' without an enclave"},
        {R"(, "storage": "hdfs")", "file 'patients' reaches node"},
        {R"(, "storage": {"use": "hdfs", "inputs": false, "outputs": "all"})", "the output of task 'clean' reaches node"},
        {R"(, "storage": "object")", "file 'patients' reaches an external store"},
        {R"(, "savePoints": {"every": 0.6, "bytes": 1, "to": "e"})", "a checkpoint of task 'clean' reaches node 'e'"}};
    for (const auto& [more, found] : cases) EXPECT_THAT(violations(*clinicRun(lax, more)), testing::HasSubstr(found));
}

TEST(Residency, WhatIsImpossibleIsExplainedBeforeTheRun) {
    const auto refuses = [](const std::string& privacy, const char* more, const char* why) {
        const Result<ScenarioPtr> scenario = clinicWith(privacy, more);
        EXPECT_THAT(scenario ? "accepted" : scenario.error().text(), testing::HasSubstr(why));
    };
    refuses(
        R"("rules": [{"data": "patients", "regions": "eu"}, {"data": "census", "regions": "us"}])", "",
        "task 'count': no node may run it: the output of task 'clean' must stay in eu (privacy.rules[0]) and file 'census' must "
        "stay in us (privacy.rules[1])");
    refuses(R"("rules": [{"data": "patient", "regions": "eu"}])", "", "rules[0].data: no file is called 'patient'; did you mean");
    refuses(R"("rules": [{"data": "*", "regions": "asia"}])", "", "privacy.rules[0].regions: no node");
    refuses(R"("rules": [{"data": "*", "regions": []}])", "", "privacy.rules[0].regions: is empty");
    refuses(R"("rules": [{"data": "*"}])", "", "restricts nothing");
    refuses(kPatientsInEu + R"(, "anonymisers": "cont")", "", "did you mean 'count'");
    refuses(kPatientsInEu, R"(, "system": "dask")", "privacy: cannot be used with the system dask; it places");
    refuses(kPatientsInEu, R"(, "savePoints": {"every": 1, "bytes": 1, "to": "u"})", "its checkpoints go to node 'u'");
    refuses(kPatientsInEu, R"(, "storage": "object")", "where the store has 0 nodes and needs 1");
    refuses(kPatientsInEu, R"(, "storage": "hdfs[code=rs,data=2,parity=1]")", "where the store has 1 node and needs 3");
    refuses(
        kPatientsInEu,
        R"(, "storage": {"use": "hdfs", "files": [{"name": "pathology", "size": 1}], "reads": [{"file": "pathology", "by": "u"}]})",
        "node 'u' may not hold, read or write it");
}

TEST(Residency, WorkWaitsForItsRegionAlthoughOthersAreUp) {
    const RunPtr run = clinicRun(kPatientsInEu, R"(, "failures": {"crashes": [{"node": "e", "at": 1, "repair": 100}]})");
    EXPECT_NEAR(clinicMetric(run, "makespan"), 1 + 100 + 12, 1e-6);
}

TEST(Residency, ALostReplicaIsNotRepairedAbroad) {
    for (const bool isEnforced : {true, false}) {
        const RunPtr run = clinicRun(
            std::string(R"("rules": [{"data": "archive", "regions": ["eu", "ch"]}], "enforce": )") +
                (isEnforced ? "true" : "false"),
            R"(, "until": "3 h", "failures": {"crashes": [{"node": "e", "at": 1}]}, "storage": {"use": "hdfs[replicas=2]", "inputs": false,
                 "files": [{"name": "archive", "size": 1e6, "on": "e c"}], "reads": [{"file": "archive", "by": "c", "at": "2 h"}]})");
        EXPECT_EQ(clinicMetric(run, "residencyViolations"), isEnforced ? 0 : 1);
        EXPECT_EQ(violations(*run).empty(), isEnforced);
    }
}

TEST(Residency, PatternsMatchWholeNamesOrTheirLastParts) {
    for (const char* pattern : {"*", "night/chr21.vcf", "chr*.vcf", "*.vcf", "c*r*1*f", "chr21.vcf**"})
        EXPECT_TRUE(matchesNamePattern("night/chr21.vcf", pattern)) << pattern;
    for (const char* pattern : {"night", "hr21.vcf", "chr2.vcf", "*.vc", "day/*"})
        EXPECT_FALSE(matchesNamePattern("night/chr21.vcf", pattern)) << pattern;
}

// S / min(B, r) for 1 GB and a disk of 12.5 GB/s.
TEST(EncryptionAtRest, LimitsTheDisk) {
    ScenarioFile file =
        parseScenario(R"({"clusterloom": 1, "platform": "star[nodes=1,disk=12.5GBps]", "disks": {"inputs": "disk"},
        "workload": {"tasks": [{"id": "t", "work": 0}], "files": [{"id": "f", "bytes": 1e9, "consumers": ["t"]}]}})",
                      "")
            .value();
    for (const auto& [rate, seconds] : {std::pair(4.68e9, 0.213675214), {3 * 4.68e9, 0.08}}) {
        file.disks.encryption = rate;
        RunControl control;
        EXPECT_NEAR(makespanOf(resolveScenario(file).value(), control).value(), seconds, 2e-9);
    }
}

}  // namespace
}  // namespace loom::test
