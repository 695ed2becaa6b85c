#include "core/scenario/editing/pseudonyms.h"

#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "core/model/graph/graph_builder.h"
#include "tests/support/trace_text.h"

namespace loom {
namespace {

Pseudonyms pseudonymsOfUsers(const std::vector<std::string>& users, const BatchRules& rules = {}) {
    GraphBuilder builder;
    TaskAttributes task;
    for (const std::string& user : users) {
        task.job.user = user;
        builder.addTask(task);
    }
    return {builder.build().value(), rules};
}

TEST(UserPseudonyms, ReplaceNamesInsideTexts) {
    const Pseudonyms names = pseudonymsOfUsers({"anna", "annabel", "li", "12", "user", "王伟"});
    EXPECT_EQ(names.in("runs/Annabel/annas_run"), "runs/user2/user1s_run");
    EXPECT_EQ(names.in("li_3 splits"), "user3_3 splits");
    EXPECT_EQ(names.in("job12 of user 12"), "job12 of user4");
    EXPECT_EQ(names.in("王伟的作业"), "user6的作业");
    EXPECT_EQ(names.in(names.in("the user anna")), "the user5 user1");
    EXPECT_EQ(names.of("12"), "user4");
}

TEST(UserPseudonyms, ThatAreThereAlreadyStay) {
    EXPECT_EQ(pseudonymsOfUsers({"user2", "user1"}).of("user2"), "user2");
    EXPECT_EQ(pseudonymsOfUsers({"user17", "user1"}).in("user17 user1"), "user1 user2");
    const Pseudonyms ruled = pseudonymsOfUsers({"anna", "user1"}, {.queues = {}, .users = {{.name = "user1"}}});
    EXPECT_EQ(ruled.in("anna user1"), "user2 user1");
}

TEST(UserPseudonyms, ReachTheKeysThatNameTasksAndWorkloads) {
    const char* const text = R"({"clusterloom": 1, "anonymise": true,
        "workloads": [{"name": "anna", "workload": {"tasks": [{"id": "anna-1", "work": 1, "user": "anna"}]}}],
        "failures": {"stragglers": [{"tasks": "anna-1"}]}, "monitoring": {"goals": [{"objective": 0.9, "workload": "anna"}]}})";
    const Result<ScenarioPtr> scenario = resolveScenario(parseScenario(text, "").value());
    ASSERT_TRUE(scenario.ok()) << scenario.error().text();
    EXPECT_EQ(formatScenario(fileWithoutUserNames(**scenario)).find("anna"), std::string::npos);
}

TEST(UserPseudonyms, HoldInEveryWorkloadAndAdditionAndWhenResolvedAgain) {
    const ScenarioFile file =
        parseScenario(R"({"clusterloom": 1, "anonymise": true, "users": [{"name": "boris", "share": 2}], "workloads": [
        {"name": "of anna", "workload": {"tasks": [{"id": "anna 1", "work": 1, "user": "anna"}, {"id": "Anna 1", "work": 1}],
                                         "files": [{"id": "anna.dat", "bytes": 5, "producer": "anna 1", "consumers": ["Anna 1"]}]},
         "additions": [{"name": "boris", "after": "anna 1", "workload": {"tasks": [{"id": "b", "work": 1, "user": "boris"}]}}]}]})",
                      "")
            .value();
    EXPECT_EQ(parseScenario(formatScenario(file), "").value(), file);
    const ScenarioPtr scenario = resolveScenario(file).value();
    const ScenarioFile handedOn = fileWithoutUserNames(*scenario);
    for (const char* name : {"nna", "boris"})
        EXPECT_EQ(formatScenario(handedOn).find(name), std::string::npos) << formatScenario(handedOn);
    for (const ScenarioFile& again : {scenario->file, handedOn}) {
        const ScenarioPtr same = resolveScenario(again).value();
        EXPECT_EQ(same->graph->name(TaskId(1)), "of user1/user1 1 (2)");
        EXPECT_EQ(same->graph->userName(same->graph->user(TaskId(2))), "user2");
        EXPECT_EQ(same->file.batch.users[0].name, "user2");
        EXPECT_EQ(same->graph->edgeCount(), scenario->graph->edgeCount());
    }
}

TEST(UserPseudonyms, WarnOfAPartitionThatIsCalledAfterAUser) {
    const ScenarioPtr scenario = test::scenarioFromKeys(
        "'anonymise': true, 'platform': {'nodes': [{'id': 'n', 'labels': ['anna-gpu']}]}, "
        "'workload': {'tasks': [{'id': 't', 'work': 1e9, 'user': 'anna', 'queue': 'anna-gpu'}]}");
    ASSERT_EQ(scenario->warnings.size(), 1u);
    EXPECT_TRUE(scenario->warnings[0].english().starts_with("anonymise: queue 'user1-gpu'")) << scenario->warnings[0];
}

}  // namespace
}  // namespace loom
