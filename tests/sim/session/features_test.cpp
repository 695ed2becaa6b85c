// Whole runs with what a scenario can switch on, against times worked out by hand. Every trace satisfies the judge.
#include <gtest/gtest.h>

#include "core/features/checker/checker.h"
#include "sim/session/session.h"

namespace loom {
namespace {

// Seconds of the last commit; -1 when the run did not finish.
double makespanOf(const std::string& members, std::string* failure = nullptr) {
    const Result<ScenarioFile> file = parseScenario("{\"clusterloom\": 1, " + members + "}", "");
    EXPECT_TRUE(file.ok()) << file.error().text();
    const Result<ScenarioPtr> scenario = resolveScenario(*file);
    EXPECT_TRUE(scenario.ok()) << scenario.error().text();
    RunControl control;
    const RunPtr run = simulate(*scenario, control).value();
    for (const Violation& v : checkTrace(*run)) ADD_FAILURE() << v.rule << ": " << v.text;
    if (failure != nullptr) *failure = run->failure.english();
    return run->outcome == Outcome::finished ? run->totals.lastCommit.seconds() : -1;
}

// A node of two cores of 1 flop/s with a disk of 10 B/s; two tasks of 5 s read one input of 100 B.
std::string oneNode(const std::string& more) {
    return R"("scheduler": "fifo", "platform": {"nodes": [{"id": "n", "speed": 1, "cores": 2, "disks": [{"read": 10, "write": 5}]}]},
        "workload": {"tasks": [{"id": "a", "work": 5}, {"id": "b", "work": 5}],
                     "files": [{"id": "in", "bytes": 100, "consumers": ["a", "b"]}]})" + more;
}

TEST(Features, InputsOnDiskAreReadOnceANode) {
    EXPECT_EQ(makespanOf(oneNode("")), 5);
    EXPECT_EQ(makespanOf(oneNode(R"(, "disks": {"inputs": "disk"})")), 15);
    EXPECT_EQ(makespanOf(oneNode(R"(, "disks": {"inputs": "disk", "transfers": "staged"})")), 15);
    // The node fails at 12 s for 1 s: it reads again until 23 s and computes until 28 s.
    EXPECT_EQ(makespanOf(oneNode(R"(, "disks": {"inputs": "disk"}, "failures": {"crashes": [{"node": "n", "at": 12, "repair": 1}]})")),
              28);
}

// One gpu of 10 flop/s behind 50 B/s: each task computes 2 s and copies 100 B in and nothing out, another 2 s.
std::string onGpu(const std::string& kinds, const std::string& device) {
    std::string tasks, consumers;
    for (std::size_t i = 0; i < kinds.size(); ++i) {
        const std::string id = "\"" + std::string(1, kinds[i]) + std::to_string(i) + "\"";
        tasks += (i > 0 ? ", " : "") + ("{\"id\": " + id) + R"(, "work": 20, "accelerator": "gpu"})";
        consumers += (i > 0 ? ", " : "") + id;
    }
    return R"("scheduler": "fifo", "platform": {"nodes": [{"id": "n", "speed": 1, "cores": 4,
        "accelerators": [{"kind": "gpu", "speed": 10)" + device + R"(}]}]}, "workload": {"tasks": [)" + tasks +
           R"(], "files": [{"id": "in", "bytes": 100, "consumers": [)" + consumers + "]}]}";
}

TEST(Features, ADeviceWaitsForCopiesOverItsLink) {
    EXPECT_EQ(makespanOf(onGpu("aa", "")), 4);
    EXPECT_EQ(makespanOf(onGpu("aa", R"(, "bandwidth": 50)")), 8);
}

// Set up for 3 s before each change of kind, not before the first task: a a b costs one set-up, a b a two.
TEST(Features, ADeviceIsSetUpForAnotherKindOfTask) {
    EXPECT_EQ(makespanOf(onGpu("aab", R"(, "setup": 3)")), 9);
    EXPECT_EQ(makespanOf(onGpu("aba", R"(, "setup": 3)")), 12);
    EXPECT_EQ(makespanOf(onGpu("aba", R"(, "setup": 3, "count": 2)")), 4) << "the second a goes to the device that ran a";
}

// a on n1 takes 2 s, its 30 B go to n2 over 10 B/s, b takes 2 s: 2 + 3 + 2 s.
std::string twoNodes(const std::string& profiles, const std::string& more) {
    return R"("scheduler": "heft", "platform": {"nodes": [{"id": "n1", "speed": 1}, {"id": "n2", "speed": 1}],
        "links": {"full": {"bandwidth": 10})" + profiles + R"(}}, "workload": {
        "tasks": [{"id": "a", "runtimes": {"n1": 2, "n2": 1000}}, {"id": "b", "runtimes": {"n1": 1000, "n2": 2}}],
        "edges": [{"from": "a", "to": "b", "bytes": 30}]})" + more;
}

// Made at 2 s, sent until 5 s, written at 5 B/s until 11 s although the link is cut at 6 s; b ends at 13 s.
TEST(Features, WhatIsStagedMayBeWrittenWhileTheLinkIsDown) {
    EXPECT_EQ(makespanOf(R"("scheduler": "heft", "platform": {"nodes": [{"id": "n1", "speed": 1}, {"id": "n2", "speed": 1,
        "disks": [{"read": 10, "write": 5}]}], "links": {"full": {"bandwidth": 10}}}, "workload": {
        "tasks": [{"id": "a", "runtimes": {"n1": 2, "n2": 1000}}, {"id": "b", "runtimes": {"n1": 1000, "n2": 2}}],
        "edges": [{"from": "a", "to": "b", "bytes": 30}]}, "disks": {"transfers": "staged"},
        "failures": {"cuts": [{"link": "n1-n2", "at": 6}]})"), 13);
}

TEST(Features, LinksFailAndChange) {
    EXPECT_EQ(makespanOf(twoNodes("", "")), 7);
    EXPECT_EQ(makespanOf(twoNodes("", R"(, "failures": {"cuts": [{"link": "n1-n2", "at": 3, "repair": 4}]})")), 11);
    // Stands still for 2 s at a time: asked for again at 5 s and, in vain, at 7 s; at 8 s the link heals: 8 + 3 + 2 s.
    EXPECT_EQ(makespanOf(twoNodes("", R"(, "failures": {"cuts": [{"link": "n1-n2", "at": 3, "repair": 5}], "stallTimeout": 2})")), 13);
    // 10 B/s until 3 s, then 5 B/s: 10 B and 4 s for 20 B.
    EXPECT_EQ(makespanOf(twoNodes(R"(, "profiles": [{"link": "n1-n2", "bandwidth": {"points": [[3, 5]]}}])", "")), 9);
    EXPECT_EQ(makespanOf(twoNodes(R"(, "profiles": [{"link": "n1-n2", "latency": {"points": [[1, 0.5]]}}])", "")), 7.5);
    std::string failure;
    EXPECT_EQ(makespanOf(twoNodes("", R"(, "failures": {"cuts": [{"link": "n1-n2", "at": 3}]})"), &failure), -1);
    EXPECT_EQ(failure, "no route leads to node n2 for data it needs");
}

TEST(Features, ANodeThatIsCutOffForGoodCountsAsLost) {
    const auto job = [](const std::string& scheduler, const std::string& failures) {
        return R"("platform": "star[nodes=4,storage=true,speed=20Gf,bandwidth=200Mbps]", "network": "fair-share", "scheduler": ")" + scheduler +
               R"(", "workload": "image-recognition[images=240,partitions=14]", "failures": {)" + failures + "}";
    };
    for (const std::string scheduler : {"fifo", "heft"})
        for (const std::string link : {"n0", "n1.up", "n2.down", "n3"})
            for (const std::string at : {"0.5", "2", "6", "10"}) {
                std::string failure;
                const double end = makespanOf(job(scheduler, R"("cuts": [{"link": ")" + link + R"(", "at": )" + at + "}]"), &failure);
                EXPECT_TRUE(end > 13 && end < 100) << scheduler << ", " << link << " at " << at << ": " << end << " " << failure;
            }
    EXPECT_GT(makespanOf(job("fifo", R"("partitions": [{"groups": [["n0", "n1"], ["*"]], "at": 2}])")), 62);
    EXPECT_GT(makespanOf(job("fifo", R"("cuts": [{"link": "n0", "at": 6}, {"link": "n3", "at": 6}])")), 66);
    EXPECT_GT(makespanOf(job("fifo", R"("cuts": [{"link": "n1", "at": 6}], "stallTimeout": 1)") + R"(, "detection": "heartbeat")"), 15);
    std::string failure;
    EXPECT_EQ(makespanOf(job("fifo", R"("cuts": [{"link": "storage", "at": 0}])"), &failure), -1);
    EXPECT_EQ(failure, "node n0 needs data from storage, which is cut off for good; give the link a repair time");
}

TEST(Features, NodesFollowTheirProfiles) {
    const auto node = [](const std::string& profile) {
        return R"("platform": {"nodes": [{"id": "n", "speed": 1, )" + profile + R"(}]}, "workload": {"tasks": [{"id": "a", "work": 10}]})";
    };
    // 2 s, 2 s of work in 4 s, 6 s.
    EXPECT_EQ(makespanOf(node(R"("speedProfile": {"points": [[2, 0.5], [6, 1]]})")), 12);
    // Off from 4 s to 6 s: begun again.
    EXPECT_EQ(makespanOf(node(R"("stateProfile": {"points": [[4, 0], [6, 1]]})")), 16);
}

TEST(Features, TasksScaleWithTheirCores) {
    // 8 s on one core, a quarter of it serial: 8 (0.25 + 0.75 / 3) = 4 s on three.
    EXPECT_EQ(makespanOf(R"("platform": {"nodes": [{"id": "n", "speed": 1, "cores": 3}]},
        "workload": {"tasks": [{"id": "a", "work": 8, "cores": 3, "serialFraction": 0.25}]})"), 4);
}

}  // namespace
}  // namespace loom
