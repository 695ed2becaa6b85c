// Additions and several workloads: what is made of them, and what is refused in which words.
#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

#include "core/features/studies/reorder.h"
#include "core/files/runfile/run_file_parts.h"
#include "core/scenario/inline_form.h"
#include "core/scenario/replace_key.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/variation.h"

namespace loom {
namespace {

Result<ScenarioPtr> resolveKeys(const std::string& keys) {
    const Result<ScenarioFile> file = parseScenario(R"({"clusterloom": 1, )" + keys + "}", "");
    if (!file) return file.error();
    return resolveScenario(*file);
}

std::string refusalOfKeys(const std::string& keys) {
    const Result<ScenarioPtr> scenario = resolveKeys(keys);
    return scenario ? "" : scenario.error().text();
}

// Task a writes the file f; task b is added.
std::string addingB(const std::string& rest) {
    return R"("workload": {"tasks": [{"id": "a", "work": 1}], "files": [{"id": "f", "bytes": 9, "producer": "a"}]},
              "additions": [{"at": 2, "workload": {"tasks": [{"id": "b", "work": 1, "release": 1}], )" +
           rest + "}}]";
}

ScenarioPtr dayAndNight() {
    return *resolveKeys(R"("workloads": [{"name": "day", "workload": "layered[tasks=4,width=2,deps=2]"},
        {"name": "night", "workload": "layered[tasks=4,width=2,deps=2]", "submit": 3, "scheduler": {"use": "fifo", "tell": 1}, "additions": [
            {"after": "t1", "workload": "chain[tasks=2]"}, {"name": "late", "at": 8, "workload": "chain[tasks=2]"}]}])");
}

TEST(Additions, StandBehindTheirWorkloadInTheUnitedGraph) {
    const ScenarioPtr scenario = dayAndNight();
    const TaskGraph& all = *scenario->graph;
    const std::vector<Addition> expected{{"night", TaskId(4), 4, DataId(4), 4, 3, {}},
                                         {"night/add1", TaskId(8), 2, DataId(8), 1, 3, TaskId(5)},
                                         {"night/late", TaskId(10), 2, DataId(9), 1, 8, {}}};
    EXPECT_EQ(std::vector(all.additions().begin(), all.additions().end()), expected);
    EXPECT_EQ(all.name(TaskId(8)), "night/t4");
    EXPECT_EQ(all.name(TaskId(10)), "night/late/t0");
    const ScenarioPtr alone = *resolveKeys(R"("workload": "layered[tasks=4,width=2,deps=2]")");
    for (std::uint32_t t = 0; t < 8; ++t) EXPECT_EQ(all.work(TaskId(t)), alone->graph->work(TaskId(t % 4)));
    EXPECT_EQ(schedulerOf(*scenario, TaskId(3)).name, "heft");
    EXPECT_EQ(schedulerOf(*scenario, TaskId(4)).name, "fifo");
}

TEST(Additions, ReadEarlierFilesAndChangeNoEarlierTask) {
    const ScenarioPtr scenario = *resolveKeys(addingB(R"("files": [{"id": "f", "consumers": ["b"]}])"));
    EXPECT_EQ(scenario->graph->dataCount(), 1u);
    EXPECT_EQ(scenario->graph->edgeBytes(EdgeId(0)), 9);
    EXPECT_EQ(scenario->graph->release(TaskId(1)), 3);
    EXPECT_EQ((*resolveKeys(addingB(R"("files": [{"id": "g", "consumers": ["b"]}])")))->warnings.at(0),
              "additions[0].workload: no earlier file is called 'g', so it is a new input of 0 bytes");
    for (const auto& [rest, place] : {std::pair(R"("edges": [{"from": "a", "to": "b", "bytes": 1}])", "edges[0].bytes"),
                                      {R"("edges": [{"from": "b", "to": "a"}])", "edges[0].to"},
                                      {R"("files": [{"id": "f", "bytes": 1}])", "files[0].id"},
                                      {R"("files": [{"id": "g", "producer": "a"}])", "files[0].producer"},
                                      {R"("files": [{"id": "g", "consumers": ["a"]}])", "files[0].consumers"}})
        EXPECT_TRUE(refusalOfKeys(addingB(rest)).starts_with(std::string("additions[0].workload.") + place + ": ")) << rest;
}

TEST(Additions, HaveAnInlineFormThatGivesTheSameGraph) {
    for (const ScenarioPtr& scenario : {dayAndNight(), *resolveKeys(addingB(R"("files": [{"id": "f", "consumers": ["b"]}])")),
                                        *resolveKeys(addingB(R"("edges": [{"from": "a", "to": "b"}])"))}) {
        ScenarioFile file = scenario->file;
        inlineWorkloads(*scenario, file);
        const Result<ScenarioPtr> again = resolveScenario(file);
        ASSERT_TRUE(again) << again.error().text();
        EXPECT_EQ(workloadHash(*(*again)->graph), workloadHash(*scenario->graph));
    }
}

TEST(Additions, KeepTheirTasksInAnotherOrder) {
    std::vector<TaskId> backwards;
    for (std::uint32_t t = 12; t-- > 0;) backwards.emplace_back(t);
    const ScenarioPtr other = *reordered(*dayAndNight(), backwards, std::vector{NodeId(0), NodeId(1), NodeId(2), NodeId(3)});
    EXPECT_EQ(other->graph->name(TaskId(0)), "day/t3");
    EXPECT_EQ(other->graph->name(TaskId(8)), "night/t5");
    EXPECT_EQ(other->members[1].graph->additions()[1].after, TaskId(2));
}

TEST(Workloads, ShareTheirGraphsUnlessTheSeedChanges) {
    const ScenarioPtr first = dayAndNight();
    ScenarioFile file = first->file;
    file.workloads[0].most = 2;
    EXPECT_EQ((*resolveScenario(file, *first))->graph, first->graph);
    ASSERT_TRUE(replaceKey(file, "seed", "2"));
    EXPECT_EQ(file.workloads[0].most, 2u);
    EXPECT_NE((*resolveScenario(file, *first))->graph->work(TaskId(0)), first->graph->work(TaskId(0)));
}

TEST(Workloads, AreVariedByName) {
    const std::vector<Setting> settings{{"workloads.night.most", "2"},         {"workloads.night.additions.late.at", "9 s"},
                                        {"workloads.night.scheduler", "dask"}, {"scheduler.tell", "2 s"},
                                        {"scheduler.insertion", "false"},      {"workloads.day.scheduler.hear", "3"},
                                        {"secondAttempts.after", "1.5"}};
    const Result<ScenarioFile> file = ScenarioVariation(dayAndNight()->file).with(settings);
    ASSERT_TRUE(file) << file.error().text();
    EXPECT_EQ(schedulersText(*file), "heft[insertion=false] + dask");
    EXPECT_EQ(file->workloads[0].host, (SchedulerHost{"", 3, 2}));
    EXPECT_EQ(file->workloads[1].host.tell, 1);
    EXPECT_EQ(file->workloads[1].most, 2u);
    EXPECT_EQ(file->workloads[1].additions[1].at, 9);
    EXPECT_EQ(file->secondAttempts.after, 1.5);
}

TEST(Workloads, WhatCannotRunIsRefusedWithItsPlace) {
    const auto task = [](const std::string& terms) {
        return R"("workload": {"tasks": [{"id": "a", "work": 2e9, )" + terms + "}]}";
    };
    const std::string pair = task(R"("together": "g", "on": "n0"}, {"id": "b", "work": 1, "together": "g", "on": "n0")");
    const std::string oneWay =
        R"("platform": {"nodes": [{"id": "x"}, {"id": "y"}], "links": {"full": {"bandwidth": [[0, 1], [0, 0]]}}}, )";
    const std::string limited = R"("platform": "star[cores=2]", "workloads": [{"name": "w", "most": 1, )";
    const std::string shared = R"("compute": "sharing", )",
                      slots = ": cannot be used with the compute model 'sharing'; use 'slots'";
    const std::string never = "together: the tasks of 'g' can never begin together: ";
    const std::vector<std::pair<std::string, std::string>> cases{
        {R"("additions": [{"workload": "chain"}])", "workload: names no task"},
        {R"("workload": "chain", "additions": [{"after": "t10", "workload": "chain"}])",
         "additions[0].after: no earlier task is called 't10'"},
        {R"("workload": "chain", "additions": [{"at": 2, "workload": "chain"}, {"at": 1, "workload": "chain"}])",
         "additions[1].at: is before the addition before it (2 s)"},
        {R"("workloads": [{"name": "w", "submit": 2, "workload": "chain", "additions": [{"at": 1, "workload": "chain"}]}])",
         "workloads[0].additions[0].at: is before the workload's 'submit' (2 s)"},
        {R"("workload": "chain", "additions": [{"workload": {"tasks": [{"id": "t1", "work": 1}]}}])",
         "additions[0].workload: an earlier task is called 't1', too"},
        {R"("workloads": [{"name": "a/b", "workload": "chain"}])",
         "workloads[0].name: may hold no '/', '.' or control character"},
        {R"("workloads": [{"name": "w", "workload": "chain"}, {"name": "w", "workload": "chain"}])",
         "workloads[1].name: two workloads are called 'w'"},
        {pair, "task 'a', " + never + "no placement was found for all 2 on the idle nodes"},
        {task(R"("together": "g")") + R"(, "additions": [{"workload": {"tasks": [{"id": "b", "work": 1, "together": "g"}]}}])",
         "task 'b', " + never + "this one is added later than 'a'"},
        {limited + pair + "}]", "workloads[0].most: is 1, but the tasks of 'g' need 2 cores at once"},
        {limited + task(R"("wholeNodes": true)") + "}]",
         "workloads[0].most: is 1, but task 'a' takes whole nodes with up to 2 cores at once"},
        {task(R"("together": "g", "near": "f")"),
         "task 'a', near: cannot be used with 'together': the group might never fit near the data; name the nodes with 'on'"},
        {task(R"("save": {"every": 1, "to": "archive"})"), "task 'a', save.to: unknown node 'archive'"},
        {task(R"("save": {"every": 1.5e-6})"), "task 'a', save.every: gives more than a million checkpoints in the task's 2 s"},
        {oneWay + task(R"("save": {"every": 1, "bytes": 1, "to": "y"})"), "task 'a', save.to: no route leads from 'y' to 'x'"},
        {oneWay + R"("scheduler": {"use": "fifo", "on": "y"})", "scheduler.on: no route leads from 'y' to 'x'"},
        {R"("scheduler": {"use": "fifo", "takeover": 1})",
         "scheduler.takeover: needs 'on': only a scheduler that runs on a node can fail"},
        {shared + task(R"("parts": 2)"), "task 'a', parts" + slots},
        {shared + task(R"("wholeNodes": true)"), "task 'a', wholeNodes" + slots},
        {shared + task(R"("save": {"every": 1})"), "task 'a', save" + slots},
        {shared + R"("secondAttempts": {"after": 2})", "secondAttempts" + slots},
        {shared + R"("scheduler": {"use": "fifo", "start": 1})", "scheduler.start" + slots},
    };
    for (const auto& [keys, refusal] : cases) EXPECT_EQ(refusalOfKeys(keys), refusal) << keys;
}

}  // namespace
}  // namespace loom
