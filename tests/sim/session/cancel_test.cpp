// A run that is cancelled while its scheduler still plans. How soon it ends is measured in tests/bench/cancel_bench.cpp.
#include <utility>

#include <gtest/gtest.h>

#include "core/scenario/scenario.h"
#include "core/schedule/scheduler.h"
#include "sim/session/session.h"
#include "tests/support/run_command.h"

namespace loom::test {

namespace {

ScenarioFile largeScenario(const Spec& scheduler, const char* tasks) {
    ScenarioFile file;
    file.workload = Spec{"layered", {{"tasks", tasks}, {"width", "200"}}};
    file.platform = Spec{"star", {{"nodes", "32"}}};
    file.scheduler = scheduler;
    return file;
}

struct Ended {
    Result<RunPtr> run = failure("not run");
    bool wasCancelled = false;
};

// The run's own polls call the watcher, which cancels at its call number `call`. So the cancel meets the same work on any machine.
Ended runAndCancel(const ScenarioPtr& scenario, int call) {
    RunControl control;
    Ended ended;
    control.progress.whenPolled([&] {
        if (--call != 0) return;
        control.progress.cancel();
        ended.wasCancelled = true;
    });
    ended.run = simulate(scenario, control);
    return ended;
}

// The budget makes those that search take minutes where nothing stops them.
std::vector<Spec> everyScheduler() {
    std::vector<Spec> specs;
    for (const RegistryEntry& entry : schedulerRegistry()) {
        Spec spec{entry.name, {}};
        for (const ParamDef& param : entry.params)
            if (param.name == "budget") spec.arguments.emplace_back("budget", "1000000");
        specs.push_back(std::move(spec));
    }
    return specs;
}

// The early cancel meets the first plan. The late one meets a search that improves on that plan, or a run that is over by then.
TEST(Cancel, EndsEverySchedulerAtOnce) {
    for (const auto& [tasks, call] : {std::pair("5000", 1), std::pair("400", 100)}) {
        const ScenarioPtr base = *resolveScenario(largeScenario(Spec{"fifo", {}}, tasks));
        for (const Spec& scheduler : everyScheduler()) {
            SCOPED_TRACE(scheduler.text() + " with " + tasks + " tasks");
            const Result<ScenarioPtr> scenario = resolveScenario(largeScenario(scheduler, tasks), *base);
            ASSERT_TRUE(scenario.ok());
            const Ended ended = runAndCancel(*scenario, call);
            ASSERT_TRUE(ended.run.ok()) << ended.run.error().text();
            EXPECT_TRUE(ended.wasCancelled || call > 1);
            EXPECT_EQ((*ended.run)->outcome, ended.wasCancelled ? Outcome::cancelled : Outcome::finished);
        }
    }
}

TEST(Cancel, BeforeTheFirstDecisionIsACancelledRunUnderEveryScheduler) {
    const ScenarioPtr base = *resolveScenario(largeScenario(Spec{"fifo", {}}, "40"));
    for (const Spec& scheduler : everyScheduler()) {
        SCOPED_TRACE(scheduler.text());
        RunControl control;
        control.progress.cancel();
        const Result<RunPtr> run = simulate(*resolveScenario(largeScenario(scheduler, "40"), *base), control);
        ASSERT_TRUE(run.ok()) << run.error().text();
        EXPECT_EQ((*run)->outcome, Outcome::cancelled);
        EXPECT_EQ((*run)->failure, "the run was cancelled");
        EXPECT_TRUE((*run)->plan.empty());
        EXPECT_FALSE((*run)->search.has_value()) << "a search that was cut short proves nothing";
    }
}

TEST(Cancel, OfAScriptIsNoErrorOfTheScript) {
    ScratchFolder folder;
    for (const char* body : {"function plan()\n  while true do end\nend", "function react()\n  while true do end\nend"}) {
        SCOPED_TRACE(body);
        folder.write("slow.lua", body);
        ScenarioFile file = largeScenario(Spec{"slow.lua", {}}, "40");
        file.baseFolder = folder.path().string();
        // Only polls from inside the script can lead to a fourth call.
        const Ended ended = runAndCancel(*resolveScenario(file), 4);
        ASSERT_TRUE(ended.run.ok()) << ended.run.error().text();
        EXPECT_EQ((*ended.run)->outcome, Outcome::cancelled);
        EXPECT_EQ((*ended.run)->failure, "the run was cancelled");
    }
}

}  // namespace

}  // namespace loom::test
