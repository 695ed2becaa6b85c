// Hybrid loops against sums done by hand, published factors and queueing theory.
#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>

#include "core/features/quantum/quantum_messages.h"
#include "core/results/trace/path_split.h"
#include "core/systems/system.h"
#include "tests/support/run_command.h"
#include "tests/support/system_run.h"

namespace loom::test::quantum_test {

const std::string kUncalibrated = "calibration=0,dailyCalibration=0,";
constexpr double kExecution = 20 * (0.1 + 4096 * 300e-6);  // s of an iteration's circuits, by default

// `more` has further keys, with ' for ".
std::string loopText(const std::string& system, const std::string& loop, const std::string& platform = "qpus=1",
                     const std::string& more = "") {
    std::string text = "{'clusterloom': 1, 'system': 'quantum[" + system + "]', 'workload': 'variational[" + loop +
                       "]', 'platform': 'quantum[" + platform + "]'" + more + "}";
    std::ranges::replace(text, '\'', '"');
    return text;
}

double endOf(const RunPtr& run) { return run->totals.lastCommit.seconds(); }

TEST(Quantum, AHundredIterationsTakeTheSumOfTheirParts) {
    const RunPtr job = checkedRun(loopText(kUncalibrated + "mode=job", "iterations=100"));
    const RunPtr session = checkedRun(loopText(kUncalibrated + "mode=session", "iterations=100"));
    EXPECT_NEAR(endOf(job), 5827.6, 1e-6);
    EXPECT_NEAR(endOf(session), 2857.6, 1e-6);
    EXPECT_NEAR(systemFigure(*job, "billedTime"), 2657.6, 1e-6);
    EXPECT_NEAR(systemFigure(*session, "billedTime"), 2657.6 + 99 * 1.7, 1e-6);
    EXPECT_EQ(systemFigure(*job, "shotNoise"), 0.015625);
    EXPECT_NEAR(pathSplitOf(*job)[PathPart::waiting].seconds(), 3000, 1e-6);
}

TEST(Quantum, ASessionLimitWithoutASessionIsNamed) {
    const auto warnings = [](const char* system) {
        return joinSentences(checkedRun(loopText(system, "iterations=1"))->scenario->warnings).english();
    };
    EXPECT_EQ(warnings("mode=batch,sessionLimit=1h"), "quantum: 'sessionLimit' has no effect without 'mode=session'");
    EXPECT_EQ(warnings("mode=session,sessionLimit=1h"), "");
}

TEST(Quantum, FormulasAreExactForAFixedWait) {
    for (const char* mode : {"mode=job", "mode=batch", "mode=session", "mode=session,sessionLimit=0", "holdHosts=false"})
        for (const char* platform : {"qpus=1", "qpus=2,hosts=3,cores=4"}) {
            const RunPtr run = checkedRun(
                loopText(kUncalibrated + mode + ",maxCircuits=5,pricePerShot=0.001,pricePerJob=0.3", "iterations=7", platform));
            for (const ExpectedFigure& law : run->scenario->system->laws()) {
                const std::string& name = law.figure.name;
                EXPECT_NEAR(name == "makespan" ? endOf(run) : systemFigure(*run, name), law.figure.value, 1e-5)
                    << mode << " " << platform << " " << name;
            }
        }
}

TEST(Quantum, ModesQueuePerJobPerIterationOrOnce) {
    for (const auto& [mode, waits] : {std::pair("job", 12), {"batch", 3}, {"session", 1}, {"session,sessionLimit=40s", 2}})
        EXPECT_NEAR(systemFigure(*checkedRun(loopText(std::string("maxCircuits=5,mode=") + mode, "iterations=3")), "queueWait"),
                    30.0 * waits, 1e-6)
            << mode;
}

TEST(Quantum, AnIdleSessionEndsAtItsLimit) {
    const RunPtr run = checkedRun(loopText("mode=session,sessionLimit=3min", "iterations=3,classical=10min"));
    EXPECT_NEAR(systemFigure(*run, "billedTime"), 2 * 180 + kExecution, 1e-6);
    EXPECT_NEAR(systemFigure(*run, "queueWait"), 3 * 30, 1e-6);
    for (const ExpectedFigure& law : run->scenario->system->laws()) {
        const std::string& name = law.figure.name;
        EXPECT_NEAR(name == "makespan" ? endOf(run) : systemFigure(*run, name), law.figure.value, 1e-5) << name;
    }
}

// The factors are those of docs/explanation/index.rst in Qiskit/qiskit-addon-cutting.
TEST(Quantum, CutsMultiplyTheShotsAsPublished) {
    for (const auto& [cut, factor] : {std::pair("gateCuts=", 9), {"wireCuts=", 16}, {"communication=true,wireCuts=", 4}})
        for (int cuts = 1, overhead = factor; cuts <= 3; ++cuts, overhead *= factor) {
            const RunPtr run = checkedRun(loopText("mode=job", cut + std::to_string(cuts) + ",iterations=1,circuits=1,shots=10"));
            EXPECT_EQ(systemFigure(*run, "samplingOverhead"), overhead);
            EXPECT_EQ(systemFigure(*run, "shots"), 2 * 10 * overhead);
        }
    EXPECT_NEAR(systemFigure(*checkedRun(loopText("mode=job", "iterations=1,gateCuts=1,cutAngle=45")), "samplingOverhead"),
                5.828427, 1e-6);
}

TEST(Quantum, ACalibrationDelaysAStartButNotARunningJob) {
    const auto after = [](const std::string& wait) {
        return checkedRun(loopText("wait=" + wait, "iterations=1,classical=0", "latency=0"));
    };
    EXPECT_NEAR(endOf(after("3599s")), 3599 + kExecution, 1e-6);
    EXPECT_NEAR(endOf(after("1h")), 3720 + kExecution, 1e-6);
    EXPECT_NEAR(endOf(after("24h")), 88200 + kExecution, 1e-6);
    EXPECT_NEAR(systemFigure(*after("1h"), "fidelity"), std::pow(0.997, 100) * std::pow(0.99, 20), 1e-6);
    EXPECT_NEAR(systemFigure(*after("30min"), "fidelity"), std::pow(1 - 0.00303, 100) * std::pow(1 - 0.0101, 20), 1e-6);
}

// Rare, short jobs sample an M/M/1 queue. In order of arrival they wait rho S / (1 - rho), and with the highest priority rho S.
TEST(Quantum, TheSharedQueueAgreesWithQueueingTheory) {
    const auto meanWait = [](const std::string& queue, const std::string& loop) {
        return systemFigure(*checkedRun(loopText(kUncalibrated + "tenantLoad=0.6,tenantJob=10s,loadTime=0,queue=" + queue,
                                                 "iterations=4000," + loop, "latency=0")),
                            "meanQueueWait");
    };
    // The tolerances are three standard errors.
    EXPECT_NEAR(meanWait("fifo", "shots=1,classical=500s"), 15, 1.1);
    EXPECT_NEAR(meanWait("fair-share", "shots=1,classical=500s"), 6, 0.44);
    // A loop that always waits with a job of 60 s gets the share 1 - rho of the QPU.
    for (const char* queue : {"fifo", "fair-share"}) EXPECT_NEAR(meanWait(queue, "shots=10000,classical=0"), 90, 5) << queue;
}

TEST(Quantum, ACrashEndsTheSessionAndItsBilling) {
    const RunPtr run = checkedRun(loopText("mode=session", "iterations=1", "latency=0",
                                           ", 'failures': {'crashes': [{'node': 'qpu0', 'at': 40, 'repair': 60}]}"));
    EXPECT_NEAR(endOf(run), 100 + 30 + kExecution + 1.5, 1e-6);
    EXPECT_NEAR(systemFigure(*run, "billedTime"), 10 + kExecution, 1e-6);
    EXPECT_EQ(systemFigure(*run, "sessions"), 2);
}

TEST(Quantum, WorkMovesToTheNodesThatAreLeft) {
    for (const std::string failure :
         {"'crashes': [{'node': 'qpu0'", "'crashes': [{'node': 'host0'", "'cuts': [{'link': 'qpu0'"}) {
        const std::string more = ", 'failures': {" + failure + ", 'at': 40}]}";
        EXPECT_EQ(systemFigure(*checkedRun(loopText("mode=session", "iterations=5", "qpus=2,hosts=2", more)), "iterations"), 5)
            << failure;
        EXPECT_FALSE(checkedRun(loopText("mode=session", "iterations=5", "qpus=1", more))->complete()) << failure;
    }
}

TEST(Quantum, TheCheckerCatchesEachBrokenInvariant) {
    const RunPtr run = checkedRun(loopText("mode=session,maxCircuits=10", "iterations=2"));
    const auto enters = [](double at, std::uint32_t task, AttemptPhase phase = AttemptPhase::loading) {
        return Record{Time::fromSeconds(at), RecordKind::phaseEntered, 0, 0, task, 0, static_cast<std::uint32_t>(phase)};
    };
    const auto applies = [](QuantumRule rule) {
        return Record{Time::zero(), RecordKind::ruleApplied, 0, static_cast<std::uint16_t>(rule), 0, 0, 0};
    };
    const auto broken = [&](const std::vector<Record>& records) {
        const std::unique_ptr<RuleFold> rules = run->scenario->system->rules();
        for (std::size_t i = 0; i < records.size(); ++i) rules->read(i, records[i]);
        return rules->breaches.empty() ? "" : rules->breaches.front().rule;
    };
    const Record opens = applies(QuantumRule::sessionOpens), tenant = applies(QuantumRule::tenantRuns);
    EXPECT_EQ(broken({opens, enters(1, 0)}), "");
    EXPECT_EQ(broken({opens, enters(1, 0), enters(2, 1)}), "one job");
    EXPECT_EQ(broken({amountRecord(RecordKind::amountNoted, 0, 5), tenant, opens, enters(1, 0)}), "one job");
    EXPECT_EQ(broken({opens, enters(3601, 0)}), "calibration");
    EXPECT_EQ(broken({opens, tenant}), "session");
    EXPECT_EQ(broken({enters(1, 0)}), "session");
    EXPECT_EQ(broken({opens, enters(1, 3)}), "iteration");
    EXPECT_EQ(broken({enters(1, 2, AttemptPhase::computing)}), "iteration");
}

TEST(Quantum, ImpossibleInputsAreRefusedWithTheirPlace) {
    for (const auto& [option, sentence] : {std::pair("--platform star", "platform: a hybrid loop needs a node"),
                                           {"--set workload.qubits=200", "workload.qubits: a circuit needs 200 qubits"},
                                           {"--set workload.subcircuits=3", "3 subcircuits need"},
                                           {"--set workload.gates=1 --set workload.gateCuts=2", "must not exceed"},
                                           {"--set workload.qubits=1 --set workload.gateCuts=1", "too few 'qubits'"},
                                           {"--set workload.gateCuts=7", "workload: the loop would take more than thirty years"},
                                           {"--set workload.wireCuts=100", "make fewer cuts"},
                                           {"--set system.calibration=1h", "leaves none for the loop"}}) {
        const CommandResult result = clusterloom(std::string("run variational ") + option);
        EXPECT_NE(result.status, 0) << option;
        EXPECT_NE(result.errors.find(sentence), std::string::npos) << result.errors;
    }
}

TEST(Quantum, AnotherWorkloadIsWarnedThatItUsesAQpuAsANode) {
    EXPECT_NE(clusterloom("run montage --platform quantum").errors.find("'qpu0' counts as an ordinary node"), std::string::npos);
    EXPECT_EQ(clusterloom("run variational").errors, "");
}

}  // namespace loom::test::quantum_test
