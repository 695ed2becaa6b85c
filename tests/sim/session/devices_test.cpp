// Whole runs on CPUs, GPUs and FPGAs, against formulas and measurements. Every trace must satisfy the checker.
#include <gtest/gtest.h>

#include <cmath>
#include <random>

#include "core/features/checker/checker.h"
#include "core/files/runfile/run_file.h"
#include "core/results/measures/measures.h"
#include "core/results/prediction/scenario_facts.h"
#include "core/results/trace/committed_spans.h"
#include "core/scenario/variation.h"
#include "core/schedule/families.h"
#include "core/systems/system.h"
#include "sim/session/session.h"
#include "tests/support/environment.h"
#include "tests/support/random_recovery.h"
#include "tests/support/random_tries.h"
#include "tests/support/trace_text.h"

namespace loom::test {
namespace devices_test {

// One node whose cores do 1 flop/s.
std::string box(int cores, const std::string& devices, const std::string& kernels, const std::string& scheduler = "device-eft") {
    return "'platform': {'nodes': [{'id': 'n', 'speed': 1, 'cores': " + std::to_string(cores) + ", 'accelerators': [" + devices +
           "]}]}, 'workload': 'kernels[" + kernels + "]', 'scheduler': '" + scheduler + "'";
}

RunPtr checked(const ScenarioPtr& scenario) {
    RunControl control;
    RunPtr run = simulate(scenario, control).value();
    for (const Violation& each : checkTrace(*run)) ADD_FAILURE() << each.rule << ": " << each.text;
    return run;
}

double metric(const std::string& keys, const char* name = "makespan") {
    const RunPtr run = checked(scenarioFromKeys(keys));
    EXPECT_EQ(run->outcome, Outcome::finished);
    return RunMeasures(*run).value(name).value().value;
}

// The refusal of the scenario, or else its warnings.
std::string remarks(const std::string& keys) {
    try {
        std::string all;
        const ScenarioPtr scenario = scenarioFromKeys(keys);
        for (const Message& warning : scenario->warnings) all += "warning: " + warning.english();
        return all;
    } catch (const std::invalid_argument& refusal) {
        return refusal.what();
    }
}

// Eight tasks that copy in for 2 s, compute for 3 s and copy out for 1 s.
std::string pipeline(const std::string& device, const std::string& scheduler = "device-eft") {
    return box(4, "{'kind': 'gpu', 'speed': 10, 'bandwidth': 1, " + device + "}",
               "tasks=8,work=30,input=2,output=1,deviceMemory=4,devices=gpu", scheduler);
}

TEST(Devices, AKernelReachesTheRoofline) {
    for (const auto& [intensity, rate] :
         {std::pair("0.25", 388.75e9), {"2.5", 3887.5e9}, {"12.540192926", 19.5e12}, {"100", 19.5e12}})
        EXPECT_NEAR(1e14 / metric(box(1, "{'kind': 'gpu', 'speed': 19.5e12, 'memoryBandwidth': 1.555e12}",
                                      std::string("tasks=1,work=1e14,devices=gpu,intensity=") + intensity)),
                    rate, rate * 1e-9);
}

TEST(Devices, OffloadingCostsLaunchCopyAndKernel) {
    const std::string keys =
        "'platform': 'star[nodes=1,speed=1Tf,gpus=1,gpuSpeed=19.5Tf,gpuBandwidth=25GBps,gpuLaunch=10us]', "
        "'workload': 'kernels[tasks=1,input=1GB,output=0,";
    EXPECT_NEAR(metric(keys + "work=1e13]'"), 0.5528305128, 1e-9);
    EXPECT_EQ(metric(keys + "work=1e13,devices=cpu]'"), 10);
    EXPECT_EQ(metric(keys + "work=1e10]'"), 0.01);  // the copy alone would take 0.04 s
}

// Times in ms from microsoft/vidur, data/profiling/compute/a100 (MIT). The peaks are 312 Tflop/s and 2039 GB/s.
TEST(Devices, MatrixProductsFollowAnA100) {
    constexpr double kMeasured[10][4]{{1, 0.116, 0.06, 0.065},     {8, 0.111, 0.061, 0.063},    {32, 0.115, 0.065, 0.066},
                                      {64, 0.116, 0.068, 0.067},   {128, 0.157, 0.088, 0.0745}, {256, 0.229, 0.1095, 0.112},
                                      {512, 0.402, 0.229, 0.234},  {1024, 0.877, 0.431, 0.475}, {2048, 1.694, 0.851, 0.979},
                                      {4096, 3.3655, 1.604, 1.911}};
    constexpr double kShapes[3][2]{{4096, 22016}, {11008, 4096}, {4096, 12288}};
    const auto simulated = [&](double tokens, std::size_t shape, double compute, double memory, const char* smooth) {
        const auto [inner, outer] = kShapes[shape];
        const double flop = 2 * tokens * inner * outer, bytes = 2 * (inner * outer + tokens * (inner + outer));
        return 1e3 *
               metric(box(1,
                          "{'kind': 'gpu', 'rates': {'gemm': " + std::to_string(312e12 * compute) +
                              "}, 'memoryBandwidth': " + std::to_string(2039e9 * memory) + ", 'smoothRoofline': " + smooth + "}",
                          "tasks=1,devices=gpu,operation=gemm,work=" + std::to_string(flop) +
                              ",intensity=" + std::to_string(flop / bytes)));
    };
    const double compute = simulated(4096, 0, 1, 1, "false") / kMeasured[9][1],
                 memory = simulated(1, 0, 1, 1, "false") / kMeasured[0][1];
    EXPECT_NEAR(compute, 0.71, 0.04);
    EXPECT_NEAR(memory, 0.76, 0.04);
    for (const char* smooth : {"false", "true"})
        for (const auto& row : kMeasured)
            for (std::size_t shape = 0; shape < 3; ++shape)
                EXPECT_NEAR(simulated(row[0], shape, compute, memory, smooth) / row[shape + 1], 1, 0.35);
}

// Loading 30 MB at 400 MB/s takes 75 ms, and each task saves 6 ms: the FPGA pays from 12.5 tasks on.
TEST(Devices, AnFpgaIsLoadedOnlyBeyondTheBreakEven) {
    const std::string fpga = "{'kind': 'fpga', 'speed': 2.5, 'bitstream': '30MB'}";
    EXPECT_NEAR(metric(box(1, fpga, "work=0.01,devices=cpu;fpga,tasks=12")), 12 * 0.01, 1e-9);
    EXPECT_NEAR(metric(box(1, fpga, "work=0.01,devices=cpu;fpga,tasks=13")), 0.075 + 13 * 0.004, 1e-9);
}

// A setup of 7 s needs eight tasks to repay it. Eight kinds that alternate get so many only under a high age limit.
TEST(Devices, AnFpgaIsNotLoadedWhereTheAgeLimitWouldMakeItThrash) {
    const auto keys = [](const char* scheduler) {
        return box(1, "{'kind': 'fpga', 'speed': 10, 'bitstream': '2.8GB'}", "tasks=96,kinds=8,work=1,devices=cpu;fpga",
                   scheduler);
    };
    EXPECT_EQ(metric(keys("device-eft[skips=32]")), 96);
    EXPECT_NEAR(metric(keys("device-eft[skips=96]")), 8 * 7 + 96 * 0.1, 1e-6);
}

TEST(Devices, AffinitySavesSetupsWithinItsAgeLimit) {
    const auto keys = [](int skips, const std::string& count = "1") {
        return box(2, "{'kind': 'fpga', 'speed': 1, 'bitstream': '4GB', 'count': " + count + "}",
                   "tasks=24,kinds=2,work=1,devices=fpga", "device-eft[skips=" + std::to_string(skips) + "]");
    };
    EXPECT_EQ(metric(keys(0)), 24 * 11);
    EXPECT_EQ(metric(keys(11)), 24 + 2 * 10);
    EXPECT_EQ(metric(keys(3, "2"), "deviceSetups"), 2);
    for (const int skips : {1, 3, 7}) {
        const std::vector<CommittedSpan> spans = committedSpans(*checked(scenarioFromKeys(keys(skips))));
        std::ptrdiff_t most = 0;
        for (auto task = spans.begin(); task != spans.end(); ++task)
            most = std::max(
                most, std::count_if(task, spans.end(), [&](const CommittedSpan& other) { return other.start < task->start; }));
        EXPECT_EQ(most, skips);
    }
}

TEST(Devices, StreamsOverlapCopiesWithKernelsAsFarAsMemoryAllows) {
    for (const char* scheduler : {"device-eft", "fifo", "heft", "easy-count"}) {
        EXPECT_EQ(metric(pipeline("'streams': 1", scheduler)), 8 * 6) << scheduler;
        EXPECT_EQ(metric(pipeline("'streams': 3", scheduler)), 6 + 7 * 3) << scheduler;
        EXPECT_EQ(metric(pipeline("'streams': 3, 'memory': 7", scheduler)), 8 * 6) << scheduler;
    }
}

TEST(Devices, MetricsAndEnergyFollowThePhases) {
    const std::string keys = pipeline("'streams': 3, 'bitstream': '2GB'}, {'kind': 'fpga', 'speed': 1");
    EXPECT_EQ(metric(keys, "deviceBusySeconds"), 24);
    EXPECT_EQ(metric(keys, "deviceCopySeconds"), 24);
    EXPECT_EQ(metric(keys, "deviceSetupSeconds"), 5);
    EXPECT_EQ(metric(keys, "deviceIdleSeconds"), 32);
    EXPECT_EQ(metric(keys + ", 'power': {'nodes': [{'idle': 0, 'peak': 0, 'deviceIdle': 0, 'devicePeak': 100}]}", "energy"),
              3200);
}

TEST(Devices, ClassesRunOneAfterAnotherOnTheBestProcessor) {
    for (const std::string scheduler : {"device-eft", "heft"})
        EXPECT_NEAR(metric("'scheduler': '" + scheduler +
                           R"(', 'platform': {'nodes': [{'id': 'n', 'speed': 2, 'rates': {'gemm': 10}, 'accelerators': [
            {'kind': 'gpu', 'speed': 1, 'rates': {'gemm': 90}}, {'kind': 'fpga', 'rates': {'gemm': 1000}}]}]}, 'workload': {'tasks': [
            {'id': 'a', 'work': 100, 'operations': {'gemm': 9, 'scalar': 1}, 'devices': ['cpu', 'gpu', 'fpga']},
            {'id': 'b', 'work': 100, 'operations': {'gemm': 1, 'scalar': 1}, 'devices': ['cpu', 'gpu', 'fpga']},
            {'id': 'c', 'work': 100, 'operations': {'gemm': 1}, 'devices': ['cpu', 'gpu', 'fpga']}]})"),
                    (1 + 10) + (5 + 25) + 0.1, 1e-9);
}

// The GPU does a task a second, and so do the four cores that do not drive it.
TEST(Devices, CoresTakeWhatTheDeviceCannotFinishSooner) {
    EXPECT_NEAR(metric(box(5, "{'kind': 'gpu', 'speed': 4}", "tasks=200,work=4")), 100, 4);
}

TEST(Devices, FailuresReachTheDevices) {
    EXPECT_EQ(metric(pipeline("'streams': 3") + ", 'failures': {'slowdowns': [{'node': 'n', 'at': 0, 'factor': 2}]}"), 2 * 27);
    const std::string crash = ", 'failures': {'crashes': [{'node': 'n', 'at': 8, 'repair': 2}]}";
    EXPECT_EQ(metric(pipeline("'streams': 3, 'bitstream': '2GB'") + crash), 10 + 5 + 27);
    EXPECT_EQ(
        metric(
            R"('platform': {'nodes': [{'id': 'n', 'speed': 1, 'accelerators': [{'kind': 'gpu', 'speed': 10}]}, {'id': 'm', 'speed': 1}],
        'links': {'star': {'bandwidth': 1}}}, 'workload': 'kernels[tasks=2,work=20]', 'scheduler': 'device-eft', 'failures': {'crashes': [{'node': 'n', 'at': 1}]})"),
        1 + 2 * 20);
}

TEST(Devices, AllPartsOfATaskGoThroughThePhasesTogether) {
    const std::string keys =
        R"('platform': 'star[nodes=2,cores=2,gpus=2,gpuSpeed=10,gpuSetup=3,gpuLaunch=1]', 'workload': {'tasks': [
        {'id': 'a1', 'work': 10, 'accelerator': 'gpu', 'parts': 4}, {'id': 'b1', 'work': 10, 'accelerator': 'gpu', 'parts': 3}]})";
    EXPECT_EQ(metric(keys), 2 + 3 + 2);  // without a bitstream, only a change of kind needs a setup
    EXPECT_EQ(metric(keys, "deviceBusySeconds"), 7 * 2);
}

TEST(Devices, WhatCannotWorkIsSaid) {
    const std::string gpu = "{'kind': 'gpu', 'rates': {'gemm': 1}}";
    for (const auto& [keys, words] :
         {std::pair(pipeline("'memory': 3"), "it needs 4 B of device memory"),
          {pipeline("'streams': 2") + ", 'compute': 'sharing'", "'streams' cannot be combined with shared cores"},
          {pipeline("'streams': 1") + ", 'compute': 'sharing'", "warning: with shared cores"},
          {pipeline("'streams': 5"), "only 4 of its 5 streams"},
          {box(1, gpu, "devices=gpu"), "has a rate above 0"},
          {box(1, gpu, "devices=tpu;fpga"), "has one of its 'devices'"},
          {box(1, gpu, "operation=gem"), "'gemm'"}})
        EXPECT_NE(remarks(keys).find(words), std::string::npos) << remarks(keys);
}

TEST(Devices, KeysWithoutEffectAreNamed) {
    const auto said = [](const std::string& device, const std::string& task) {
        return remarks("'platform': {'nodes': [{'id': 'n', 'accelerators': [{'kind': 'gpu', " + device +
                       "}]}]}, 'workload': {'tasks': [{'id': 't', 'work': 100, " + task + "}]}");
    };
    const std::string pinned = "'accelerator': 'gpu'", fft = "'rates': {'fft': 9}";
    for (const auto& [text, words] :
         {std::pair(said("'speed': 1, " + fft, pinned), "'rates' has no effect"),
          {said(fft, pinned), "it states no 'operations'"},
          {said(fft, "'operations': {'fft': 1}"), "all tasks run on cores"},
          {said("'speed': 1", "'deviceMemory': 1"), "all tasks run on cores"},
          {said("'speed': 1, 'memoryBandwidth': 1", pinned), "no task states its 'intensity'"},
          {said("'speed': 1, 'smoothRoofline': true", pinned), "without 'memoryBandwidth'"},
          {said("'speed': 1, 'reconfigurationBandwidth': 1", pinned), "without 'bitstream'"},
          {said("'speed': 1}, {'kind': 'gpu', 'speed': 1, 'memory': 1", pinned), "only the first entry"}})
        EXPECT_NE(text.find(words), std::string::npos) << words << " is not in: " << text;
    EXPECT_EQ(said(fft, pinned + ", 'operations': {'fft': 1}"), "");
}

// Six tasks that take 10 s each on the node n2, and a node n1 with these keys.
std::string besideFftNode(const std::string& first) {
    return "'workload': 'kernels[tasks=6,work=100,operation=fft,devices=cpu,input=0,output=0]', 'platform': {'nodes': [{'id': "
           "'n1', " +
           first + "}, {'id': 'n2', 'speed': 1, 'rates': {'fft': 10}}], 'links': {'full': {'bandwidth': 1e9}}}";
}

TEST(Devices, SystemsAndAutoscalersAvoidNodesThatCannotRunATask) {
    const std::string keys = besideFftNode("'rates': {'fft': 0}");
    const std::string scaled = ", 'scheduler': 'fifo', 'autoscaler': 'queue[nodes=n1..n2,startup=10s]'";
    EXPECT_NEAR(metric(keys + ", 'system': 'ray'"), 60, 1);
    EXPECT_NEAR(metric(keys + ", 'system': 'dask'"), 60, 1);
    EXPECT_EQ(metric(keys + scaled), 10 + 60);
    EXPECT_EQ(metric(R"('workload': 'kernels[tasks=2,work=10,deviceMemory=5,devices=gpu]', 'platform': {'nodes': [
        {'id': 'n1', 'accelerators': [{'kind': 'gpu', 'speed': 1, 'memory': 4}]},
        {'id': 'n2', 'accelerators': [{'kind': 'gpu', 'speed': 1, 'memory': 8}]}], 'links': {'full': {'bandwidth': 1}}})" +
                     scaled),
              10 + 20);
}

TEST(Devices, FormulasAndTheClusterSpeedFollowTheRates) {
    const std::string keys = besideFftNode("'speed': 100, 'rates': {'fft': 5}");
    EXPECT_EQ(scenarioFromKeys(keys + ", 'system': 'dask'")->system->laws().front().figure.value, 6 * 10 / 2);
    const ScenarioPtr unequal = scenarioFromKeys(besideFftNode("'speed': 1, 'rates': {'fft': 5}"));
    EXPECT_TRUE(measureScenario(*unequal).heterogeneous);
    const Setting doubled[]{{"cluster.speed", "2"}};
    const ScenarioPtr faster = resolveScenario(ScenarioVariation(unequal->file).with(doubled).value()).value();
    EXPECT_EQ(checked(faster)->trace->end().seconds(), 600.0 / (10 + 20));
}

TEST(Devices, TheCheckerCatchesAnOverloadedDevice) {
    loom::Run run = *checked(scenarioFromKeys(pipeline("'streams': 3")));
    run.scenario = scenarioFromKeys(pipeline("'streams': 3, 'memory': 7"));
    const std::vector<Violation> found = checkTrace(run);
    ASSERT_FALSE(found.empty());
    EXPECT_NE(found[0].text.find("oversubscribed"), std::string::npos);
}

TEST(Devices, ASavedRunOpensWhole) {
    const RunPtr run =
        checked(scenarioFromKeys(pipeline("'streams': 2, 'bitstream': 8, 'reconfigurationBandwidth': 4, 'rates': {'fft': 0}")));
    const std::string path = testing::TempDir() + "devices.loom";
    ASSERT_TRUE(saveRun(*run, path).ok());
    const RunPtr loaded = loadRun(path).value();
    std::remove(path.c_str());
    EXPECT_EQ(loaded->scenario->file.platform, run->scenario->file.platform);
    EXPECT_EQ(RunMeasures(*loaded).value("deviceSetupSeconds").value().value, 2);
}

ScenarioFile randomDevices(std::uint64_t seed) {
    std::mt19937_64 dice(seed);
    const auto below = [&](std::uint32_t end) { return static_cast<std::uint32_t>(dice() % end); };
    ScenarioFile file = scenarioFromKeys(
                            "'platform': {'nodes': [{'id': 'a'}, {'id': 'b'}, {'id': 'c'}], 'links': {'star': {'bandwidth': "
                            "4}}}, 'workload': 'chain'")
                            ->file;
    const bool shares = below(4) > 0;
    for (InlineNode& node : std::get<InlinePlatform>(file.platform).nodes) {
        node.speed = 1;
        node.cores = 1 + below(5);
        for (const char* kind : {"gpu", "fpga"})
            if (node.id == "a" || below(2) == 0)
                node.accelerators.push_back({kind,
                                             1 + below(2),
                                             2,
                                             1.0 * below(3),
                                             1.0 * below(3),
                                             {{{"fft", node.id == "a" ? 4 : 4.0 * below(2)}}},
                                             node.id == "a" ? 4.0 : below(4),
                                             0,
                                             shares ? 1 + below(3) : 1});
        if (below(2) == 0)
            file.failures.crashes.push_back({node.id, Time::fromSeconds(below(20)), Time::fromSeconds(1 + below(5))});
    }
    InlineWorkload workload;
    for (std::uint32_t t = 0; t < 16; ++t) {
        InlineTask& task = workload.tasks.emplace_back();
        task.id = "t" + std::to_string(t);
        task.kind = below(2) == 0 ? "x" : "y";
        task.work = 2.0 * below(5);
        task.terms.kernel = {{{below(2) == 0 ? "fft" : "scalar", 1}}, 0, 1.0 * below(4), {}};
        if (shares && below(2) == 0)
            task.terms.kernel.devices = {below(2) == 0 ? "cpu" : "fpga", "gpu"};
        else
            task.accelerator = below(2) == 0 ? "gpu" : "fpga";
        if (!shares && below(8) == 0) task.terms.parts = 2;
        if (t < 2 && seed % 5 == 0) task.terms.together = "pair";
        if (t > 2 && below(2) == 0) workload.edges.push_back({"t" + std::to_string(below(t)), task.id, 1.0 * below(4)});
    }
    file.workload = workload;
    file.scheduler = {seed % 3 == 0 ? "device-eft" : schedulerRegistry()[dice() % schedulerRegistry().size()].name, {}};
    if (familyOf(file.scheduler.name) == familyOf("genetic") || file.scheduler.name == "branch-and-bound")
        file.scheduler.name = "heft";
    if (below(4) == 0) drawTries(file, 4, seed);
    if (const Result<ScenarioPtr> plain = resolveScenario(file); plain && below(3) == 0)
        drawRecovery(file, *(*plain)->platform, 30, seed);
    return file;
}

TEST(Devices, RandomScenariosWithFailuresBreakNoRule) {
    const std::uint64_t seeds = numberFrom("LOOM_DEVICE_SEEDS", 300);
    std::uint64_t finished = 0;
    for (std::uint64_t seed = 1; seed <= seeds && !HasFailure(); ++seed) {
        const ScenarioFile file = randomDevices(seed);
        const Result<ScenarioPtr> scenario = resolveScenario(file);
        if (!scenario) continue;
        SCOPED_TRACE(formatScenario(file));
        const RunPtr run = checked(*scenario);
        EXPECT_NE(run->outcome, Outcome::stuck) << run->failure.english();
        finished += run->outcome == Outcome::finished ? 1 : 0;
    }
    EXPECT_GT(finished, seeds / 2);
}

}  // namespace devices_test
}  // namespace loom::test
