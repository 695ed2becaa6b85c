// The fluid model of streams beside a simulation of every event.
#include <gtest/gtest.h>

#include <cmath>
#include <iostream>
#include <set>
#include <sstream>

#include "core/base/rng.h"
#include "core/systems/system.h"
#include "tests/sim/features/streams/event_simulation.h"
#include "tests/support/system_run.h"

namespace loom::test {
namespace {

// Each subtask gets a node of its own, in order. Keys are dealt out in turn, and events are sent at once.
std::string scenarioOfEventJob(const EventJob& job) {
    std::ostringstream text;
    text << R"({"clusterloom": 1, "platform": "star[nodes=40,cores=1,latency=0]", "system": "streaming[checkpointInterval=)"
         << job.checkpointInterval << ",timeout=" << job.timeout << ",restart=" << job.restart
         << R"(,slotSharing=false,keyGroups=0,bufferTimeout=0]", )";
    if (job.crash > 0)
        text << R"("failures": {"crashes": [{"node": "n)" << job.operators[0].parallelism << R"(", "at": )" << job.crash
             << "}]}, ";
    text << R"("workload": {"duration": )" << job.duration << (job.isExponential ? R"(, "variability": "exponential")" : "")
         << R"(, "operators": [)";
    for (std::size_t o = 0; o < job.operators.size(); ++o) {
        const EventOperator& op = job.operators[o];
        text << (o > 0 ? "," : "") << R"({"name": "o)" << o << R"(", "time": )" << op.time << R"(, "parallelism": )"
             << op.parallelism << R"(, "selectivity": )" << op.selectivity;
        if (op.keys > 0) text << R"(, "keys": )" << op.keys << R"(, "skew": )" << op.skew;
        if (op.rate > 0)
            text << R"(, "rate": )" << op.rate << R"(, "changes": [{"at": )" << job.duration / 6 << R"(, "factor": )" << job.burst
                 << R"(}, {"at": )" << job.duration / 3 << R"(, "factor": 1})";
        else
            text << R"(, "buffer": )" << op.buffer << R"(, "inputs": [)";
        for (std::size_t i = 0; i < op.inputs.size(); ++i) text << (i > 0 ? "," : "") << "\"o" << op.inputs[i] << '"';
        text << "]}";
    }
    return text.str() + "]}}";
}

TEST(StreamAccuracy, AgreesWithTheSimulationOfEveryEventWithinThreePerCent) {
    const EventOperator source{.rate = 1000}, sink{.inputs = {1}};
    const EventJob jobs[]{
        {"light load", {source, {{0}, 0, 1e-3, 2}, sink}},
        {"light load, exponential", {source, {{0}, 0, 1e-3, 2, 1, 2}, sink}, 300, true},
        // With a round service time, latencies would take few values, and a percentile could jump between two of them.
        {"light load, skew", {source, {{0}, 0, 1.37e-3, 4, 1, 100, 1.2}, {{1}, 0, 1e-5}}},
        {"light load, five outputs", {{.rate = 200}, {{0}, 0, 1e-4, 1, 5}, {{1}, 0, 1e-3, 2}}},
        {"overload", {source, {{0}, 0, 1e-4, 1, 2}, {{1}, 0, 2e-3, 3}}},
        {"overload, exponential", {source, {{0}, 0, 2e-3}, sink}, 120, true},
        {"burst", {source, {{0}, 0, 1.4e-3, 2}, sink}, 60, false, 3},
        {"skew", {source, {{0}, 0, 4e-3, 4, 1, 100, 1.2, 2000}, sink}, 180},
        {"fan-in", {source, {.rate = 300}, {{0, 1}, 0, 2e-3, 2}}},
        {"fan-out", {source, {{0}, 0, 2e-4, 1, 0.25}, {{0}, 0, 1.5e-3}, sink}},
        {"fan-out and fan-in", {source, {{0}}, {{0}, 0, 2e-4, 4, 2}, {{1, 2}, 0, 1e-3, 2}}},
        {"failure", {source, {{0}, 0, 1.6e-3, 2}, sink}, 75, false, 1, 16},
        {"failure with fan-out", {source, {{0}, 0, 1.4e-3, 2}, {{0}, 0, 8e-4}}, 75, false, 1, 16},
    };
    for (const EventJob& job : jobs) {
        const RunPtr run = checkedRun(scenarioOfEventJob(job));
        ASSERT_NE(run, nullptr) << job.name;
        const EventResult truth = simulateEachEvent(job);
        const auto compare = [&](const char* metric, double expected) {
            const double ours = systemFigure(*run, metric);
            std::cout << " | " << metric << " " << ours << " : " << expected;
            EXPECT_NEAR(ours, expected, 0.03 * expected) << job.name << ", " << metric;
        };
        std::cout << job.name;
        compare("throughput", truth.throughput);
        // The few events that random arrivals leave at a source count towards the model's latency, but not towards its lag.
        if (!job.isExponential || truth.meanLag > 1) {
            compare("maxLag", truth.maxLag);
            compare("meanLag", truth.meanLag);
        }
        compare("meanLatency", truth.meanLatency);
        compare("p50Latency", truth.p50Latency);
        compare("p99Latency", truth.p99Latency);
        compare("catchUpTime", truth.catchUpTime);
        std::cout << "\n";
    }
}

// checkedRun() fails where a buffer overflows or events are lost. LOOM_STREAM_GRAPHS sets the number of graphs.
TEST(StreamAccuracy, RandomGraphsKeepTheirBuffersAndAgreeOrWarn) {
    const char* given = std::getenv("LOOM_STREAM_GRAPHS");
    // Graph 50 has uneven arrivals. In the others, senders miss turns at a full buffer.
    std::set<std::uint64_t> seeds{50, 144, 182, 193};
    for (std::uint64_t seed = 0; seed < (given != nullptr ? std::stoull(given) : 10); ++seed) seeds.insert(seed);
    std::size_t compared = 0;
    for (const std::uint64_t seed : seeds) {
        RandomStream random(seed, Purpose::test, 0);
        EventJob job{.operators = {{.rate = 300}}, .burst = 2};
        for (std::size_t o = 1; o < 7; ++o) {
            EventOperator& op = job.operators.emplace_back();
            if (o == 1 && seed % 2 == 0) {
                op.rate = 100;
                continue;
            }
            op.inputs = {random.below(o)};
            if (const std::size_t other = random.below(o); other != op.inputs[0]) op.inputs.push_back(other);
            op.time = random.uniform(1e-4, 8e-3);
            op.parallelism = 1 + random.below(4);
            op.selectivity = 0.25 * static_cast<double>(1 + random.below(6));
            op.keys = random.below(3) == 0 ? 20 : 0;
            op.skew = 1;
        }
        const RunPtr run = checkedRun(scenarioOfEventJob(job));
        ASSERT_NE(run, nullptr) << seed;
        const EventResult truth = simulateEachEvent(job);
        EXPECT_NEAR(systemFigure(*run, "throughput"), truth.throughput, 0.03 * truth.throughput) << seed;
        const bool warns = !run->scenario->system->warnings.empty();
        if (given != nullptr)
            std::cout << "graph " << seed << " | meanLatency " << systemFigure(*run, "meanLatency") << " : " << truth.meanLatency
                      << (warns ? " | warned\n" : "\n");
        if (warns) continue;
        ++compared;
        EXPECT_NEAR(systemFigure(*run, "meanLatency"), truth.meanLatency, 0.03 * truth.meanLatency) << seed;
    }
    EXPECT_GE(compared, seeds.size() / 4);
}

}  // namespace
}  // namespace loom::test
