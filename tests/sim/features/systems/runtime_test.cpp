// The runtime of systems, their files, and what is read from their records.
#include <nlohmann/json.hpp>

#include "core/features/formats/export/chrome_trace.h"
#include "core/features/formats/export/writers.h"
#include "core/features/formats/system_series.h"
#include "core/features/storage/storage_layout.h"
#include "core/results/bill/bill.h"
#include "core/results/trace/metrics/link_use.h"
#include "sim/world/flow/network_snapshot.h"
#include "sim/world/flow/rate_series.h"
#include "tests/sim/features/systems/bench_sort.h"

namespace loom::test {
namespace {

using Heard = std::vector<std::string>;

void computeForever(SystemRuntime& runtime) {
    const AttemptId attempt = runtime.begin(TaskId(0), NodeId(1), {});
    runtime.pause(attempt, Time::zero(), [&runtime, attempt] { runtime.compute(attempt, Time::fromSeconds(100), {}); });
}

Heard heardOf(const std::string& failures) {
    return ScriptedRun(benchRacks(1, 2, ",disk=1MBps") + R"(, "failures": {)" + failures + "}", computeForever).heard;
}

TEST(SystemRuntime, ASilentNodeIsMissedLateOrWhenItIsBack) {
    EXPECT_EQ(heardOf(R"("crashes": [{"node": "n1", "at": 5}])"), (Heard{"15 failed n1", "15 lost n1"}));
    EXPECT_EQ(heardOf(R"("crashes": [{"node": "n1", "at": 5, "repair": 2}])"),
              (Heard{"7 failed n1", "7 lost n1", "7 joined n1"}));
    EXPECT_EQ(heardOf(R"("pauses": [{"node": "n1", "at": 5, "duration": 9}])"), Heard{});
    EXPECT_EQ(heardOf(R"("pauses": [{"node": "n1", "at": 5, "duration": 20}])"),
              (Heard{"15 failed n1", "15 lost n1", "25 joined n1"}));
    EXPECT_EQ(heardOf(R"("crashes": [{"disk": "n1", "at": 5, "repair": 1}])"), Heard{"5 emptied n1"});
    EXPECT_EQ(heardOf(R"("taskErrors": [{"chance": 1, "after": 0.5}])"), Heard{"50 failed n1"});
}

TEST(SystemRuntime, TheFirstCommitStopsTheOtherAttemptAndItsFlows) {
    std::vector<bool> ends;
    double progress = 0;
    const ScriptedRun scripted(benchRacks(1, 2) + R"(, "failures": {"slowdowns": [{"node": "n0", "at": 1, "factor": 2}]})",
                               [&](SystemRuntime& runtime) {
                                   for (const NodeId node : {NodeId(0), NodeId(1)}) {
                                       const AttemptId attempt(node.value);
                                       runtime.begin(TaskId(0), node, [&, attempt] {
                                           runtime.compute(attempt, Time::fromSeconds(4), [&, attempt] {
                                               progress = runtime.progress(AttemptId(0));
                                               runtime.commit(attempt);
                                           });
                                       });
                                       runtime.atEnd(attempt, [&](bool commits) { ends.push_back(commits); });
                                   }
                                   runtime.move({.from = NodeId(1), .to = NodeId(0), .bytes = 1e9, .attempt = AttemptId(0)},
                                                [](Reason) { ADD_FAILURE(); });
                               });
    EXPECT_EQ(ends, (std::vector{true, false}));
    EXPECT_NEAR(progress, 2.5 / 4, 1e-9);
    EXPECT_EQ(scripted.run->trace->end(), Time::fromSeconds(4));
}

TEST(SystemRuntime, AnAttemptGoesOnOnlyWhenItsNodeDoes) {
    double heard = 0;
    const ScriptedRun scripted(benchRacks(1, 3) + R"(, "failures": {"pauses": [{"node": "n0", "at": 0.5, "duration": 4}]})",
                               [&](SystemRuntime& runtime) {
                                   const AttemptId attempt = runtime.begin(TaskId(0), NodeId(0), {});
                                   runtime.move({FlowPurpose::replica, NodeId(1), NodeId(2), 1e8, FlowDisks::none, attempt},
                                                [&](Reason) { heard = runtime.now().seconds(); });
                               });
    EXPECT_EQ(heard, 4.5);
}

// Task t0 on n0 reads 100 MB that lie on `places`, in two racks of two.
std::pair<FileRead, double> readOfPlaces(const std::vector<NodeId>& places, const std::string& crashes) {
    std::unique_ptr<JobFiles> files;
    std::pair<FileRead, double> read;
    const ScriptedRun scripted(benchRacks(2, 2, ",disk=200MBps") + R"(, "failures": {"crashes": [)" + crashes + "]}",
                               [&](SystemRuntime& runtime) {
                                   files = std::make_unique<JobFiles>(runtime);
                                   const JobFileId file = files->addInput({1e8, 3, {}, places});
                                   files->read(runtime.begin(TaskId(0), NodeId(0), {}), file, [&](const FileRead& result) {
                                       read = {result, runtime.now().seconds()};
                                   });
                                   runtime.after(Time::fromSeconds(100), {});
                               });
    return read;
}

TEST(JobFiles, AReadTakesTheNearestReplicaThatLives) {
    const auto check = [](const std::pair<FileRead, double>& read, Locality locality, double seconds) {
        EXPECT_EQ(read.first.reason, Reason::none);
        EXPECT_EQ(read.first.locality, locality);
        EXPECT_NEAR(read.second, seconds, 1e-8);
    };
    const NodeId own(0), near(1), far(2);
    check(readOfPlaces({far, near, own}, ""), Locality::node, 0.5);
    check(readOfPlaces({far, near, own}, R"({"disk": "n0", "at": 0.25})"), Locality::rack, 1.25);
    check(readOfPlaces({far, near}, R"({"node": "n1", "at": 0.5})"), Locality::any, 1.5);
    check(readOfPlaces({near}, R"({"node": "n1", "at": 0.5, "repair": 30})"), Locality::rack, 31.5);
    EXPECT_EQ(readOfPlaces({near}, R"({"node": "n1", "at": 0.5})").first.reason, Reason::outputLost);
}

TEST(JobFiles, APipelineSpansTwoRacksAndGoesOnWithoutANode) {
    const auto written = [](const std::string& crashes) {
        std::unique_ptr<JobFiles> files;
        std::vector<NodeId> holders;
        const ScriptedRun scripted(benchRacks(2, 2) + R"(, "failures": {"crashes": [)" + crashes + "]}",
                                   [&](SystemRuntime& runtime) {
                                       files = std::make_unique<JobFiles>(runtime);
                                       const JobFileId file = files->addOutput({1e8});
                                       files->write(runtime.begin(TaskId(0), NodeId(0), {}), file, [&, file](Reason) {
                                           EXPECT_TRUE(files->holders(file).empty());
                                           runtime.commit(AttemptId(0));
                                           holders = files->holders(file);
                                       });
                                   });
        std::sort(holders.begin(), holders.end());
        return holders;
    };
    EXPECT_EQ(written(""), (std::vector{NodeId(0), NodeId(2), NodeId(3)}));
    EXPECT_EQ(written(R"({"node": "n2", "at": 0.5})"), (std::vector{NodeId(0), NodeId(3)}));
    EXPECT_EQ(written(R"({"node": "n3", "at": 0.5})"), (std::vector{NodeId(0), NodeId(2)}));
}

double sumOfSteps(const SystemSeries& series, const std::vector<double>& values) {
    return series.step * std::accumulate(values.begin(), values.end(), 0.0);
}

TEST(JobFiles, WithAStoreTheyAreItsFiles) {
    const RunPtr run = BenchSort{8, {1, 1}, 1e8, 5, Shuffle::kMaxExactPairs, 1, true}.run(
        benchRacks(2, 2, ",disk=100MBps") + R"(, "storage": {"use": "hdfs", "outputs": "final"})");
    ASSERT_EQ(run->outcome, Outcome::finished) << run->failure;
    const SystemSeries series = systemSeries(*run->scenario->system, *run->trace, 50, run->scenario.get());
    for (const FlowPurpose purpose : {FlowPurpose::input, FlowPurpose::shuffle, FlowPurpose::output})
        EXPECT_NEAR(sumOfSteps(series, series.rates[static_cast<std::size_t>(purpose)]), 8e8, 1);
    EXPECT_TRUE(series.rates[static_cast<std::size_t>(FlowPurpose::replica)].empty());  // those are the store's blocks
}

TEST(JobFiles, OfTwoWritersTheStoreGetsTheFileOfTheOneThatCommits) {
    GraphBuilder tasks;
    tasks.addData("out", 1e8, tasks.addTask({}));
    const std::string members = benchRacks(1, 4) + R"(, "storage": {"use": "hdfs[replicas=2]", "outputs": "final", "on": "n2 n3"},
        "failures": {"pauses": [{"node": "n0", "at": 0.1, "duration": 1000}]})";
    std::unique_ptr<JobFiles> files;
    Heard heard;
    const auto script = [&](SystemRuntime& runtime) {
        files = std::make_unique<JobFiles>(runtime);
        const JobFileId file = files->addOutput({1e8, 1, DataId(0)});
        for (const NodeId node : {NodeId(0), NodeId(1)})
            files->write(runtime.begin(TaskId(0), node, {}), file, [&, node](Reason) {
                runtime.commit(AttemptId(node.value));
                runtime.finish();
            });
    };
    const RunPtr run = benchRun(benchScenario(members, std::move(tasks)),
                                [&](SystemRuntime& runtime) { return std::make_unique<ScriptedDriver>(runtime, script, heard); });
    EXPECT_EQ(run->outcome, Outcome::finished) << run->failure;
    EXPECT_NEAR(run->trace->end().seconds(), 1, 0.01);
}

// Eight nodes, each with 100 MB for all; the uplinks of two racks carry 100 MB/s for 2 s.
RunPtr saturatingShuffle(const std::string& more = "") {
    return BenchSort{8, std::vector(8, 1.0), 1e8}.run(benchRacks(2, 4, ",oversubscription=4") + more);
}

TEST(SystemFlows, AShuffleSaturatesTheUplinksInEveryReader) {
    const RunPtr run = saturatingShuffle();
    const Platform& platform = *run->scenario->platform;
    const std::vector<LinkUse> uses = linkUse(*run);
    const LinkId uplink(static_cast<std::size_t>(std::ranges::max_element(uses, {}, &LinkUse::bytes) - uses.begin()));
    EXPECT_NEAR(uses[uplink.index()].bytes, 2e8, 1);
    EXPECT_NEAR(computeMetrics(*run).bytesMoved, 7e8, 1);

    Replay replay(*run->scenario->graph, platform, *run->trace);
    replay.seekTime(run->trace->end());
    EXPECT_NEAR(replay.nodes()[3].bytesIn, 7e8 / 8, 1);
    replay.seekTime(Time::fromSeconds(1.5));
    ASSERT_EQ(replay.transfers().size(), 32U);
    const NetworkSnapshot snapshot =
        benchValue(networkSnapshot(run->scenario->file.network, platform, replay.transfers(), replay.time()));
    EXPECT_NEAR(snapshot.load[uplink.index()], 1e8, 1);
    for (const RateSeriesLimits& limits : {RateSeriesLimits{}, RateSeriesLimits{50'000, 10, 0}})
        EXPECT_NEAR(std::ranges::max(benchValue(linkLoadSeries(*run, uplink, nullptr, limits)).series.value), 1e8, 1);
    const ActiveTransfer& one = replay.transfers().front();
    const TransferSpan span{{}, one.from, one.to, one.since, run->trace->end(), one.flow.number};
    EXPECT_NEAR(std::ranges::max(benchValue(transferRateSeries(*run, span, nullptr)).series.value), 1e8 / 16, 1);
}

TEST(SystemFlows, ASnapshotKnowsDisksStreamsAndLimits) {
    const ScriptedRun scripted(benchRacks(1, 6, ",disk=40MBps"), [](SystemRuntime& runtime) {
        runtime.move({FlowPurpose::shuffle, NodeId(0), NodeId(1), 1e9, FlowDisks::read, {}, 3}, {});
        runtime.move({FlowPurpose::input, NodeId(0), NodeId(0), 1e9, FlowDisks::read}, {});
        runtime.move({FlowPurpose::result, NodeId(2), NodeId(3), 1e9, FlowDisks::none, {}, 1, 5e6}, {});
    });
    const Scenario& scenario = *scripted.run->scenario;
    Replay replay(*scenario.graph, *scenario.platform, *scripted.run->trace);
    replay.seekTime(Time::fromSeconds(1));
    const NetworkSnapshot snapshot =
        benchValue(networkSnapshot(scenario.file.network, *scenario.platform, replay.transfers(), replay.time()));
    ASSERT_EQ(snapshot.flows.size(), 3U);
    EXPECT_NEAR(snapshot.flows[0].rate, 3e7, 1);
    EXPECT_TRUE(snapshot.flows[0].heldByDisk);
    EXPECT_NEAR(snapshot.flows[1].rate, 1e7, 1);
    EXPECT_NEAR(snapshot.flows[2].rate, 5e6, 1);
}

TEST(SystemFlows, TrafficBetweenRacksIsBilled) {
    const RunPtr run = saturatingShuffle(
        R"(, "prices": {"date": "2026-03", "currency": "EUR", "nodes": [{"perHour": 0}], "traffic": [{"from": "rack0", "to": "rack1", "perGigabyte": 10}]})");
    EXPECT_NEAR(billOf(*run).value_or(Bill{}).cost.value_or(0), 2, 1e-9);
}

TEST(SystemFlows, ExportsHaveFlowsAndPhases) {
    const RunPtr run = saturatingShuffle();
    std::size_t flows = 0, phases = 0;
    const nlohmann::json trace = nlohmann::json::parse(chromeTrace(*run));
    for (const nlohmann::json& event : trace["traceEvents"]) {
        flows += event["ph"] == "b" && event["name"] == "shuffle" ? 1 : 0;
        phases += event["ph"] == "X" && event["name"] == "fetching" ? 1 : 0;
    }
    EXPECT_EQ(flows, 56U);
    EXPECT_EQ(phases, 8U);
    const std::string paje = writePaje(*run);
    EXPECT_NE(paje.find("15 0.000000000 transfer all f2 n1 "), std::string::npos);
    EXPECT_NE(paje.find(" k1\n12 0.000000000 task n0.1 p2\n"), std::string::npos) << paje;
}

TEST(SystemSeries, PhasesAndGaugesAreMeansOfSteps) {
    const ScriptedRun scripted(benchRacks(1, 2), [](SystemRuntime& runtime) {
        const AttemptId attempt = runtime.begin(TaskId(0), NodeId(0), {});
        runtime.gauge(0, 4, NodeId(0));
        runtime.after(Time::fromSeconds(1), [&, attempt] {
            runtime.enter(attempt, AttemptPhase::merging);
            runtime.gauge(0, 2, NodeId(1));
        });
        runtime.after(Time::fromSeconds(4), [&, attempt] { runtime.commit(attempt); });
    });
    const SystemPlan& plan = *scripted.run->scenario->system;
    const SystemSeries series = systemSeries(plan, *scripted.run->trace, 2);
    EXPECT_EQ(series.attempts[static_cast<std::size_t>(AttemptPhase::starting)], (std::vector{0.5, 0.0}));
    EXPECT_EQ(series.attempts[static_cast<std::size_t>(AttemptPhase::merging)], (std::vector{0.5, 1.0}));
    EXPECT_EQ(series.gauges[0], (std::vector{5.0, 6.0}));
    EXPECT_EQ(gaugeSeries(plan, *scripted.run->trace, 0).at(1).at(0).time, Time::fromSeconds(1));
}

// The first rule that is broken once the first record of the kind is replaced.
std::string brokenByDoctoring(RecordKind kind, const std::function<std::vector<Record>(Record)>& doctor) {
    const RunPtr run = saturatingShuffle();
    const std::unique_ptr<RuleFold> rules = run->scenario->system->rules();
    bool doctored = false;
    for (std::size_t i = 0; i < run->trace->size(); ++i) {
        const Record& record = (*run->trace)[i];
        const bool replaced = record.kind == kind && !std::exchange(doctored, true);
        for (const Record& each : replaced ? doctor(record) : std::vector{record}) rules->read(i, each);
    }
    return rules->breaches.empty() ? "" : rules->breaches.front().rule;
}

TEST(ShuffleRules, EachIsBrokenByADoctoredTrace) {
    const auto dropped = [](Record) { return std::vector<Record>(); };
    EXPECT_EQ(brokenByDoctoring(RecordKind::flowEnd, [](Record record) { return std::vector{record}; }), "");
    EXPECT_EQ(brokenByDoctoring(RecordKind::flowSize, dropped), "flow");
    EXPECT_EQ(brokenByDoctoring(RecordKind::flowBegin, dropped), "flow");
    EXPECT_EQ(brokenByDoctoring(RecordKind::flowEnd,
                                [](Record end) {
                                    return std::vector{Record{end.time, RecordKind::nodeDown, 0, 0, end.a, 0, 0}, end};
                                }),
              "flow");
    EXPECT_EQ(
        brokenByDoctoring(
            RecordKind::flowSize,
            [](Record size) { return std::vector{amountRecord(RecordKind::flowSize, size.subject, amountOf(size) * 0.99, 1)}; }),
        "partition");
    EXPECT_EQ(brokenByDoctoring(RecordKind::computeEnd, dropped), "map output");
}

}  // namespace
}  // namespace loom::test
