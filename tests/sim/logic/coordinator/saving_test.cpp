// Save points of a whole scenario: by hand, and against Daly's formulas and the reference cases FT-1 to FT-6.
#include <gmock/gmock.h>

#include <algorithm>
#include <cmath>
#include <fstream>
#include <nlohmann/json.hpp>
#include <stdexcept>
#include <string>

#include "core/features/checker/checker.h"
#include "core/model/record/recovery_records.h"
#include "core/results/prediction/save_outlook.h"
#include "core/results/trace/metrics/metrics.h"
#include "core/results/trace/metrics/recovery_times.h"
#include "core/scenario/failures/checkpoint_plan.h"
#include "tests/sim/logic/coordinator/told_run.h"
#include "tests/support/environment.h"
#include "tests/support/shared_data.h"

namespace loom::test {
namespace {

constexpr const char* kFailureCases = "programs/failures.json";

RunPtr savingRun(const std::string& points, const std::string& crashes, const std::string& workload,
                 const char* scheduler = "'fifo'") {
    return judgedRun(onNodes(3, 1, scheduler) + "'savePoints': {" + points + "}, 'failures': {'crashes': [" + crashes +
                     "]}, 'workload': " + workload);
}

TEST(CheckpointPolicy, PaysForSavePointsRestartsAndTheLastOne) {
    const std::string task = "{'tasks': [{'id': 'a', 'work': 30}]}", points = "'every': 10, 'cost': 1, 'restart': 3";
    EXPECT_EQ(lastEndOf(*savingRun(points, "", task)), 32);
    EXPECT_EQ(lastEndOf(*savingRun(points + ", 'last': true", "", task)), 33);
    EXPECT_EQ(lastEndOf(*savingRun(points, "{'node': 'n0', 'at': 5}", task)), 5 + 3 + 32);
    const RunPtr run = savingRun(points, "{'node': 'n0', 'at': 15}, {'node': 'n1', 'at': 17}", task);
    EXPECT_EQ(lastEndOf(*run), 17 + 3 + 21);
    EXPECT_EQ(computeMetrics(*run).wastedSeconds, 4 + 2);
}

TEST(CheckpointPolicy, StatesOfTheTasksMemoryPassTheLinks) {
    const RunPtr run = savingRun("'every': 10, 'bytes': 'memory', 'to': 'n2'", "{'node': 'n0', 'at': 16}",
                                 "{'tasks': [{'id': 'a', 'work': 20, 'memory': 4}]}");
    EXPECT_EQ(lastEndOf(*run), 16 + 4 + 10);
    EXPECT_EQ(computeMetrics(*run).savedBytes, 4);
}

TEST(CheckpointPolicy, TheCheckersRuleKeepsItsReleasedName) {
    const RunPtr sound = savingRun("'every': 10, 'cost': 1, 'coordinated': true", "", "{'tasks': [{'id': 'a', 'work': 30}]}");
    auto forged = *sound;
    forged.trace = std::make_shared<Trace>();
    for (std::size_t i = 0; i < sound->trace->size(); ++i) {
        const Record& record = (*sound->trace)[i];
        if (record.kind != RecordKind::groupSave || static_cast<GroupSaveStep>(record.extra) != GroupSaveStep::begun)
            forged.trace->append(record);
    }
    EXPECT_THAT(checkTrace(forged), testing::Contains(testing::Field(&Violation::rule, "save point")));
}

TEST(CheckpointPolicy, CoordinatedTasksAllRollBack) {
    const std::string tasks = "{'tasks': [{'id': 'a', 'work': 30}, {'id': 'b', 'work': 13}]}";
    for (const char* scheduler : kEachKind) {
        SCOPED_TRACE(scheduler);
        const RunPtr alone = savingRun("'every': 10, 'cost': 1", "{'node': 'n0', 'at': 15}", tasks, scheduler);
        EXPECT_EQ(alone->totals.commits, 2U);
        const RunPtr together =
            savingRun("'every': 10, 'cost': 1, 'coordinated': true", "{'node': 'n0', 'at': 15}", tasks, scheduler);
        EXPECT_EQ(recoveryTimes(*together).rollbacks, 1U);
        EXPECT_EQ(lastEndOf(*together, "b"), 15 + 3);
        EXPECT_EQ(together->totals.commits, 3U);
        EXPECT_EQ(computeMetrics(*together).wastedSeconds, 4 + 3);
    }
}

TEST(CheckpointPolicy, ACoordinatedSavePointWaitsForTheSlowestAndKeepsOutputs) {
    const RunPtr slow = judgedRun(onNodes(2, 1) + R"('savePoints': {'every': 10, 'cost': 1, 'coordinated': true},
        'failures': {'slowdowns': [{'node': 'n1', 'factor': 2}]}, 'workload': {'tasks': [{'id': 'a', 'work': 15}, {'id': 'b', 'work': 15}]})");
    EXPECT_EQ(lastEndOf(*slow, "a"), 20 + 2 + 5);
    const RunPtr chain = savingRun(
        "'every': 10, 'coordinated': true, 'to': 'n2'", "{'node': 'n0', 'at': 15}",
        "{'tasks': [{'id': 'a', 'work': 8}, {'id': 'b', 'work': 10}], 'edges': [{'from': 'a', 'to': 'b', 'bytes': 2}]}");
    EXPECT_EQ(lastEndOf(*chain, "a"), 8);
    EXPECT_EQ(lastEndOf(*chain, "b"), 15 + 2 + 8);
}

TEST(CheckpointPolicy, TheIntervalFollowsTheNodesThatTheWorkDependsOn) {
    const auto mtbf = [](const std::string& workload, const std::string& more = "", const std::string& random = "'nodes': '*'") {
        const ScenarioPtr scenario = scenarioFromKeys(
            "'platform': 'two-tier[racks=2,nodes=4,cores=2]', 'failures': {'random': [{'mttf': 8000, 'mttr': 1, " + random +
            "}]}, 'savePoints': {'every': 'young', 'cost': 2" + more + "}, 'workload': '" + workload + "'");
        const double every = savePointsOf(*scenario, TaskId(0)).every;
        return std::round(every * every / 4);
    };
    EXPECT_EQ(mtbf("fork-join[width=8]"), 8000);
    EXPECT_EQ(mtbf("fork-join[width=8]", ", 'coordinated': true"), 1000);
    EXPECT_EQ(mtbf("chain[parts=8]"), 2000);
    EXPECT_EQ(mtbf("chain[parts=8]", "", "'racks': '*'"), 8000);
    EXPECT_EQ(mtbf("chain", ", 'mtbf': 50"), 50);
}

TEST(CheckpointPolicy, RefusesWhatCannotWork) {
    const auto refusal = [](const std::string& keys) -> std::string {
        try {
            scenarioFromKeys(keys);
        } catch (const std::invalid_argument& error) {
            return error.what();
        }
        return {};
    };
    for (const auto& [keys, cause] :
         {std::pair("'savePoints': {'every': 'daly', 'cost': 1}", "need a time between failures"),
          {"'savePoints': {'every': 'daly', 'mtbf': 100}", "need checkpoints that take time"},
          {"'savePoints': {'every': 'dali'}", "must be a time, 'young' or 'daly'"},
          {"'savePoints': {'every': 1, 'to': 'n9'}", "savePoints.to: unknown node"},
          {"'savePoints': {'every': 1}, 'compute': 'sharing'", "savePoints: cannot be used"},
          {"'savePoints': {'every': '1 us'}, 'workload': 'chain[work=1Tflop]'", "more than a million"},
          {"'detection': 'heartbeat', 'platform': 'star[nodes=1]'", "needs two nodes"},
          {"'detection': 'gossip'", "failure detector"},
          {"'scheduler': {'use': 'fifo', 'standby': 'hot'}", "needs 'on'"},
          {"'scheduler': {'use': 'fifo', 'on': 'n0', 'standby': {'on': 'n0'}}", "own node"}})
        EXPECT_THAT(refusal(keys), testing::HasSubstr(cause)) << keys;
}

// Daly's job, on a node that is back at once.
ScenarioPtr dalysJob(double hours, const std::string& failures, const std::string& every, double restart = 600) {
    return scenarioFromKeys(
        "'platform': 'star[nodes=1,speed=1]', 'scheduler': 'fifo', 'workload': {'tasks': [{'id': 'a', 'work': " +
        std::to_string(hours * 3600) + "}]}, 'failures': {'random': [{'mttr': '1 ns', " + failures +
        "}]}, 'savePoints': {'cost': 300, 'last': true, 'restart': " + std::to_string(restart) + ", 'every': " + every + "}");
}

struct MeanMakespan {
    double mean = 0, error = 0;  // h; the standard error
};

// LOOM_SAVING_RUNS multiplies the number of runs.
MeanMakespan meanMakespanOf(const ScenarioPtr& scenario, std::uint64_t runs) {
    runs *= numberFrom("LOOM_SAVING_RUNS", 1);
    double sum = 0, squares = 0;
    for (std::uint64_t seed = 1; seed <= runs; ++seed) {
        ScenarioFile file = scenario->file;
        file.seed = seed;
        RunControl control;
        const double hours = makespanOf(resolveScenario(file, *scenario).value(), control).value() / 3600;
        sum += hours;
        squares += hours * hours;
    }
    const auto count = static_cast<double>(runs);
    return {sum / count, std::sqrt((squares - sum * sum / count) / (count - 1) / count)};
}

void expectFormulaHolds(const ScenarioPtr& scenario, std::uint64_t runs) {
    const SaveOutlook outlook = saveOutlook(*scenario).value();
    const MeanMakespan simulated = meanMakespanOf(scenario, runs);
    EXPECT_NEAR(simulated.mean, outlook.expected(outlook.interval) / 3600, 3 * simulated.error);
}

nlohmann::json failureCase(const std::string& id) {
    std::ifstream file(referencePath(kFailureCases));
    const nlohmann::json cases = nlohmann::json::parse(file)["cases"];
    for (const nlohmann::json& each : cases)
        if (each["id"] == id) return each;
    throw std::invalid_argument("no case is called " + id);
}

TEST(SavingTruth, DalysOptimumAndRunTime) {
    for (const auto& [id, runs] : {std::pair("FT-1", 50), {"FT-3", 8}}) {
        const nlohmann::json truth = failureCase(id);
        const double interval = truth["expected"][0]["value"], hours = truth["expected"][1]["value"];
        const ScenarioPtr job =
            dalysJob(truth["setup"]["work_h"], "'mttf': '" + truth["setup"]["mtbf_min"].dump() + " min'", "'daly'");
        const SaveOutlook outlook = saveOutlook(*job).value();
        EXPECT_NEAR(outlook.interval / 60, interval, 0.01 * interval) << id;
        EXPECT_NEAR(outlook.expected(outlook.interval) / 3600, hours, 0.001 * hours) << id;
        EXPECT_NEAR(meanMakespanOf(job, static_cast<std::uint64_t>(runs)).mean, hours, 0.02 * hours) << id;
    }
}

TEST(SavingTruth, BurstsOfFailures) {
    const nlohmann::json expected = failureCase("FT-6")["expected"][0];
    const ScenarioPtr job = dalysJob(500, "'mttf': '24 h', 'uptime': 'weibull[shape=0.7]'", "'116.69 min'");
    const double hours = expected["value"], tolerance = expected["tolerance"]["abs"];
    EXPECT_NEAR(saveOutlook(*job).value().expected(116.69 * 60) / 3600, hours, tolerance);
    EXPECT_NEAR(meanMakespanOf(job, 500).mean, hours, tolerance);
}

TEST(SavingTruth, SixteenThousandGpusTrainNineTenthsOfTheTime) {
    const nlohmann::json expected = failureCase("FT-4")["expected"];
    const double years = expected[1]["value"], hours = expected[0]["value"], share = expected[2]["value"];
    const ScenarioPtr job = scenarioFromKeys(
        "'platform': 'star[nodes=2064]', 'scheduler': 'fifo', 'workload': 'chain[tasks=1,work=360Tflop,parts=2048]', "
        "'savePoints': "
        "{'every': 'daly', 'cost': 5, 'restart': 300}, 'failures': {'random': [{'mttr': '1 h', 'mttf': " +
        std::to_string(years * 365.25 * 86400 / 8) + "}]}");
    const SaveOutlook outlook = saveOutlook(*job).value();
    EXPECT_NEAR(outlook.mtbf / 3600, hours, 0.01 * hours);
    EXPECT_GT(outlook.work / outlook.expected(outlook.interval), share);
    EXPECT_GT(100 / meanMakespanOf(job, 2).mean, share);
}

TEST(SavingTruth, MeansAreWithinThreeStandardErrorsOfTheFormula) {
    expectFormulaHolds(dalysJob(50, "'mttf': '6 h'", "'daly'"), 200);
    expectFormulaHolds(dalysJob(10, "'mttf': '10 h'", "'100 h'", 1800), 1000);
    expectFormulaHolds(
        scenarioFromKeys(R"('platform': 'star[nodes=4]', 'scheduler': 'fifo', 'workload': 'chain[tasks=1,work=72Tflop,parts=4]',
        'failures': {'random': [{'mttf': '8 h', 'mttr': '1 h'}]}, 'savePoints': {'every': 'young', 'cost': 300, 'restart': 600})"),
        200);
    expectFormulaHolds(scenarioFromKeys(R"('platform': 'star[nodes=4,speed=1]', 'scheduler': 'fifo', 'workload': {'tasks': [
        {'id': 'a', 'work': 72000}, {'id': 'b', 'work': 72000}, {'id': 'c', 'work': 72000}, {'id': 'd', 'work': 72000}]},
        'failures': {'random': [{'mttf': '8 h', 'mttr': '1 ns'}]},
        'savePoints': {'every': 'daly', 'cost': 300, 'restart': 600, 'coordinated': true})"),
                       100);
}

TEST(SavingTruth, TheBestIntervalOfASweepIsAsGoodAsDalys) {
    const auto hoursAt = [](const std::string& every) { return meanMakespanOf(dalysJob(100, "'mttf': '6 h'", every), 30).mean; };
    double best = hoursAt("600");
    for (const char* every : {"1200", "2400", "3600", "4800", "9600"}) best = std::min(best, hoursAt(every));
    EXPECT_NEAR(best, hoursAt("'daly'"), 0.01 * best);
}

}  // namespace
}  // namespace loom::test
