// The closed forms of retries, backoff, copies and loss systems, met by simulation within three standard errors.
#include <gtest/gtest.h>

#include <cmath>
#include <functional>
#include <numeric>
#include <string>
#include <utility>
#include <vector>

#include "core/model/laws/queueing.h"
#include "core/model/laws/reliability.h"
#include "core/model/laws/tails.h"
#include "core/results/trace/task_fates.h"
#include "tests/sim/logic/coordinator/told_run.h"

namespace loom::test {
namespace {

void expectMeanOf(const std::vector<double>& values, double law) {
    const auto count = static_cast<double>(values.size());
    const double mean = std::accumulate(values.begin(), values.end(), 0.0) / count;
    double squares = 0;
    for (const double value : values) squares += (value - mean) * (value - mean);
    const double error = std::sqrt(squares / (count - 1) / count);
    EXPECT_NEAR(mean, law, 3 * error + 1e-6);
    EXPECT_LT(error, 0.05 * law) << "too few runs to tell";
}

std::vector<double> overSeeds(const std::string& keys, std::uint64_t seeds, const std::function<double(const Run&)>& measure) {
    const ScenarioPtr like = scenarioFromKeys(keys);
    ScenarioFile file = like->file;
    std::vector<double> values;
    for (file.seed = 1; file.seed <= seeds; ++file.seed) {
        RunControl control;
        values.push_back(measure(*simulate(resolveScenario(file, *like).value(), control).value()));
    }
    return values;
}

double lastCommitOf(const Run& run) { return run.totals.lastCommit.seconds(); }

std::string bagOf(int tasks, int work) {
    std::string keys = "'workload': {'tasks': [";
    for (int t = 0; t < tasks; ++t)
        keys += (t == 0 ? "{'id': 't" : ", {'id': 't") + std::to_string(t) + "', 'work': " + std::to_string(work) + "}";
    return keys + "]},";
}

const std::string kExponentialTimes = "'failures': {'stragglers': [{'factor': 'exponential'}]}";

TEST(TryLaws, Retry) {
    const std::string keys =
        onNodes(1, 8) + bagOf(500, 1) + "'retry': {'attempts': 4, 'then': 'drop'}, 'failures': {'taskErrors': [{'chance': ";
    expectMeanOf(overSeeds(keys + "0.1}]}", 20, [](const loom::Run& run) { return taskFates(run).amplification().value_or(0); }),
                 laws::expectedAttempts(0.1, 4));
    expectMeanOf(
        overSeeds(keys + "0.6}]}", 20, [](const loom::Run& run) { return static_cast<double>(taskFates(run).dropped) / 500.0; }),
        laws::allAttemptsFail(0.6, 4));
}

TEST(TryLaws, Backoff) {
    const std::vector<double> waits = laws::backoffWaits(0.1, 2, 5, 8);
    const double total = std::accumulate(waits.begin(), waits.end(), 0.0);
    const std::string keys = onNodes(1, 1) + bagOf(1, 1) + "'failures': {'taskErrors': [{'chance': 1, 'times': ";
    const auto waited = [](const loom::Run& run) { return lastCommitOf(run) - static_cast<double>(run.totals.attempts); };
    for (const auto& [jitter, share] : {std::pair("none", 1.0), {"full", 0.5}, {"equal", 0.75}, {"proportional", 1.0}}) {
        SCOPED_TRACE(jitter);
        expectMeanOf(
            overSeeds(keys + "8}]}, 'retry': {'attempts': 9, 'backoff': 0.1, 'cap': 5, 'jitter': '" + jitter + "'}", 200, waited),
            share * total);
    }
    // Without a cap each mean is (backoff + 3 x the one before) / 2.
    expectMeanOf(overSeeds(keys + "3}]}, 'retry': {'backoff': 1, 'jitter': 'decorrelated'}", 400, waited), 2 + 3.5 + 5.75);
}

TEST(TryLaws, ReplicatedBarrier) {
    expectMeanOf(overSeeds(onNodes(40, 1) + bagOf(20, 1) + "'copies': 2," + kExponentialTimes, 150, lastCommitOf),
                 laws::replicatedBarrier(20, 2));
}

TEST(TryLaws, OrderStatistics) {
    for (const int k : {1, 5, 8, 10})
        expectMeanOf(overSeeds(onNodes(10, 1) + bagOf(1, 1) + "'copies': {'count': 10, 'agree': " + std::to_string(k) + "}," +
                                   kExponentialTimes,
                               k == 1 ? 600 : 200, lastCommitOf),
                     laws::orderStatisticExponential(10, k));
}

TEST(TryLaws, Speculation) {
    const std::string slow = "'failures': {'stragglers': [{'factor': 'fixed[factor=5]', 'times': 1, 'chance': ";
    const std::string backed = "}]}, 'secondAttempts': {'after': 1.5}";
    EXPECT_EQ(lastCommitOf(*judgedRun(onNodes(2, 1) + bagOf(1, 10) + slow + "1" + backed)), laws::speculativeFinish(10, 5, 1.5));
    const laws::SpeculatedBarrier law = laws::speculatedBarrier(100, 0.02, 10, 5, 1.5);
    const std::string barrier = onNodes(10, 10) + bagOf(100, 10) + slow + "0.02";
    expectMeanOf(overSeeds(barrier + "}]}", 100, lastCommitOf), law.without);
    expectMeanOf(overSeeds(barrier + backed, 100, lastCommitOf), law.with);
}

// Triple modular redundancy: wrong with 3 p^2 - 2 p^3 where wrong results agree.
TEST(TryLaws, MajorityOfThree) {
    const std::string keys =
        onNodes(6, 1) + bagOf(200, 1) +
        "'copies': {'count': 3, 'agree': 2, 'wrongAgree': true}, 'failures': {'corruption': [{'chance': 0.3}]}";
    expectMeanOf(overSeeds(keys, 15, [](const loom::Run& run) { return static_cast<double>(taskFates(run).wrong) / 200.0; }),
                 3 * 0.09 - 2 * 0.027);
}

TEST(TryLaws, AQueueOfNoneLosesErlangB) {
    const std::string keys =
        onNodes(1, 4) + "'workload': 'jobs[tasks=1000,width=1,gap=1,time=3,times=exponential,speed=1]', 'shedding': 0";
    expectMeanOf(overSeeds(keys, 15, [](const loom::Run& run) { return static_cast<double>(taskFates(run).dropped) / 1000.0; }),
                 laws::erlangB(3, 4));
}

}  // namespace
}  // namespace loom::test
