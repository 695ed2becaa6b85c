// What alerts do to a run, that without actions they do nothing, and that the checker sees what is wrong with their records.
#include <gmock/gmock.h>

#include <functional>

#include "core/features/alerts/scenario/alert_sentence.h"
#include "core/features/alerts/scenario/monitoring.h"
#include "tests/sim/features/alerts/watched_run.h"
#include "tests/support/random_shapes.h"

namespace loom::test {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;

TEST(AlertActions, StopEndsTheRunThere) {
    const WatchedRun watched =
        runWatched(quietHour(R"({"rules": ["Down: up == 0 for 30s then stop"]})", R"({"crashes": [{"node": "n1", "at": 60}]})"));
    EXPECT_EQ(watched.run->outcome, Outcome::stopped);
    EXPECT_EQ(watched.run->trace->end().seconds(), 90);
    EXPECT_EQ(watched.run->failure, "the alert Down n1 stopped the run at 90 s");
}

TEST(AlertActions, ScaleOrdersAndGivesBackWithinTheLimits) {
    const WatchedRun watched = runWatched(
        scaledCluster(8, "alerts[startup=10s,max=6]") +
        scaledBag(12, R"("work": 100)", R"(, {"id": "last", "work": 1, "release": 900})") +
        R"(, "monitoring": {"rules": ["queue_length > 0 for 30s then scale[by=2,every=1min]", "utilisation < 0.1 for 1m then scale by -9"]})");
    EXPECT_EQ(sizesOf(watched.run), (Sizes{{30, 3}, {90, 5}, {150, 6}, {360, 1}}));
}

TEST(AlertActions, DrainLastsWhileTheAlertFiresAndSparesTheLastNode) {
    const auto cordons = [](const std::string& rule) {
        const WatchedRun watched =
            runWatched(scaledCluster(2, "none") + scaledBag(60, R"("work": 10)") + R"(, "monitoring": {"rules": [")" + rule +
                       R"("]}, "failures": {"slowdowns": [{"node": "n1", "at": 20, "duration": 100, "factor": 4}]})");
        EXPECT_EQ(watched.run->outcome, Outcome::finished);
        std::vector<double> times;
        for (std::size_t i = 0; i < watched.run->trace->size(); ++i)
            if (const Record& record = (*watched.run->trace)[i]; record.kind == RecordKind::nodeCordoned)
                times.push_back(record.time.seconds());
        return times;
    };
    EXPECT_THAT(cordons("node_speed < 0.5 then drain"), ElementsAre(30, 120));
    EXPECT_THAT(cordons("node_speed < 0.5 then drain[for=7s]"), ElementsAre(30, 37));
    EXPECT_THAT(cordons("up == 1 then drain"), ElementsAre(0));
}

TEST(AlertActions, FailOverMovesTasksAndTheSchedulerOffASickNode) {
    const std::string sick =
        R"("platform": "star[nodes=2,speed=1f]", "failures": {"slowdowns": [{"node": "n0", "at": 0, "factor": 100}]}, )" +
        scaledBag(1, R"("work": 100)") +
        R"(, "monitoring": {"rules": ["node_speed < 0.5 for 30s then fail over"]}, "scheduler": )";
    EXPECT_EQ(runWatched(sick + R"("fifo")").run->trace->end().seconds(), 130);
    EXPECT_NEAR(runWatched(sick + R"({"use": "fifo", "on": "n0", "takeover": 5})").run->trace->end().seconds(), 135, 0.01);
}

TEST(AlertActions, AnAlertThatEndsItsIncidentAtOnceIsRight) {
    const WatchedRun watched =
        runWatched(quietHour(R"({"rules": ["node_speed < 0.5 then fail over"]})",
                             R"({"slowdowns": [{"node": "n1", "at": 60, "duration": 100, "factor": 4}]})"));
    ASSERT_EQ(watched.analysis.episodes.size(), 1U);
    EXPECT_EQ(watched.analysis.episodes[0].verdict, AlertVerdict::right);
    EXPECT_EQ(watched.analysis.rules[0].timeToResolve, 15);
}

TEST(AlertActions, FailOverDoesNotWaitForTheDetector) {
    const WatchedRun watched = runWatched(
        R"("scheduler": "fifo", "platform": "star[nodes=2,speed=1f]", "detection": {"use": "heartbeat[interval=10s,timeout=1h]", "on": "n1"}, )" +
        scaledBag(1, R"("work": 100)") +
        R"(, "failures": {"crashes": [{"node": "n0", "at": 10}]}, "monitoring": {"rules": ["up == 0 then fail over"]})");
    EXPECT_EQ(watched.run->totals.lastCommit.seconds(), 115);
}

TEST(AlertActions, ARunThatNoActionCanHelpEnds) {
    const WatchedRun watched =
        runWatched(scaledCluster(2, "none") + scaledBag(1, R"("work": 100, "on": ["n1"], "release": 5)") +
                   R"(, "monitoring": {"rules": ["up{node='n1'} == 1 then drain"], "goals": [{"objective": 0.9}]})");
    EXPECT_EQ(watched.run->outcome, Outcome::stuck);
    EXPECT_LT(watched.run->trace->end().seconds(), 100);  // the windows of rules that only notify keep nobody waiting
}

RunPtr runWithRules(const Scenario& scenario, double scrape, const std::vector<const char*>& rules) {
    ScenarioFile file = scenario.file;
    if (!rules.empty()) {
        file.of<MonitoringSettings>().emplace().scrape = scrape;
        file.of<MonitoringSettings>()->defaults = true;
        file.of<MonitoringSettings>()->goals = {{}};
        file.of<MonitoringSettings>()->notify = {.wait = scrape, .interval = 3 * scrape};
    }
    for (const char* sentence : rules) {
        AlertRuleSpec& rule = file.of<MonitoringSettings>()->rules.emplace_back(*parseAlertSentence(sentence));
        rule.pending *= scrape;
        // An action may undo the same work again and again.
        if (!rule.actions.empty()) file.until = std::min(file.until, Time::fromSeconds(100 * scrape));
    }
    RunControl control;
    return *simulate(*resolveScenario(std::move(file), scenario), control);
}

TEST(AlertActions, RandomRunsAreUnchangedWithoutThemAndSoundWithThem) {
    for (std::uint64_t seed = 1; seed <= 60; ++seed) {
        SCOPED_TRACE(seed);
        const ScenarioPtr scenario = *randomShapes(seed);
        const RunPtr plain = runWithRules(*scenario, 0, {});
        const double scrape = std::max(1e-3, plain->trace->end().seconds() / 20);
        const RunPtr watched = runWithRules(
            *scenario, scrape, {"up == 0", "queue_length > 0 for 1", "rate(node_cpu_seconds_total[1m]) > 0.3 for 2"});
        analysedRun(watched);
        Trace others;
        for (std::size_t i = 0; i < watched->trace->size(); ++i)
            if (const Record& record = (*watched->trace)[i];
                record.kind != RecordKind::alertChanged && record.kind != RecordKind::alertActed)
                others.append(record);
        EXPECT_EQ(fingerprint(others), fingerprint(*plain->trace));
        const RunPtr acting =
            runWithRules(*scenario, scrape,
                         {seed % 2 == 0 ? "node_utilisation > 0.4 for 1 then drain"
                                        : "node_errors_total > 0 or node_attempts_total == 2 then fail-over[back=2s]"});
        analysedRun(acting);
        for (const RunPtr& run : {watched, acting})
            for (const Violation& violation : checkTrace(*run)) ADD_FAILURE() << violation.rule << ": " << violation.text;
    }
}

TEST(AlertRecords, TheCheckerFindsWhatCannotHaveHappened) {
    const RunPtr sound =
        runScaled(quietHour(R"({"rules": ["up == 0 for 1m"]})", R"({"crashes": [{"node": "n1", "at": 7, "repair": 200}]})"));
    const auto blamed = [&](AlertState state, const std::function<void(AlertMark&)>& change) {
        loom::Run forged = *sound;
        forged.trace = std::make_shared<Trace>();
        for (std::size_t i = 0; i < sound->trace->size(); ++i) {
            Record record = (*sound->trace)[i];
            if (AlertMark mark = alertMarkOf(record); record.kind == RecordKind::alertChanged && mark.state == state) {
                change(mark);
                record = recordOf(mark);
            }
            forged.trace->append(record);
        }
        std::vector<std::string> texts;
        for (const Violation& violation : checkTrace(forged)) texts.push_back(violation.text);
        return texts;
    };
    const auto movedTo = [](double seconds) { return [seconds](AlertMark& mark) { mark.time = Time::fromSeconds(seconds); }; };
    EXPECT_THAT(blamed(AlertState::firing, movedTo(60)), Contains(HasSubstr("fires before it has been pending")));
    EXPECT_THAT(blamed(AlertState::firing, movedTo(90)), Contains(HasSubstr("fires later than")));
    EXPECT_THAT(blamed(AlertState::pending, movedTo(14)), Contains(HasSubstr("between two evaluations")));
    EXPECT_THAT(blamed(AlertState::firing, [](AlertMark& mark) { mark.state = AlertState::dropped; }),
                Contains(HasSubstr("acts although it does not fire")));
    EXPECT_THAT(blamed(AlertState::resolved, [](AlertMark& mark) { mark.rule = 7; }),
                Contains(HasSubstr("a rule that the scenario does not have")));
    EXPECT_THAT(blamed(AlertState::resolved,
                       [](AlertMark& mark) { mark = {.time = mark.time, .acted = true, .action = AlertAction::stop}; }),
                Contains(HasSubstr("does what its rule does not say")));
}

}  // namespace
}  // namespace loom::test
