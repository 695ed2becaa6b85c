// Traces of two processes in which one thing cannot have happened.
#include "core/features/programs/results/process_rules.h"

#include <gtest/gtest.h>

#include "core/features/checker/checker.h"

namespace loom {
namespace {

using enum RecordKind;

ScenarioPtr scenario() {
    static const ScenarioPtr made = [] {
        const Result<ScenarioFile> file = parseScenario(R"({
            "clusterloom": 1, "platform": "star[nodes=2]", "until": 10, "programs": [{"name": "news", "run": "gossip"}],
            "failures": {"messages": [{"from": "news.n1", "duplicate": 0.5}]} })",
                                                        "two.json");
        return *resolveScenario(*file);
    }();
    return made;
}

Record at(int second, RecordKind kind, std::uint32_t subject, std::uint32_t a = Record::kNone, std::uint32_t b = Record::kNone,
          std::uint16_t extra = 0) {
    return Record{Time::fromSeconds(second), kind, 0, extra, subject, a, b};
}

// Both are up from the start.
std::vector<Violation> violationsOf(const std::vector<Record>& records) {
    Run run;
    run.scenario = scenario();
    run.trace = std::make_shared<Trace>();
    const std::uint32_t first = scenario()->population->processes[0].node.value;
    const std::uint32_t second = scenario()->population->processes[1].node.value;
    run.trace->append(at(0, processUp, 0, first, 0));
    run.trace->append(at(0, processUp, 1, second, 0));
    for (const Record& record : records) run.trace->append(record);
    return checkTrace(run);
}

std::string rulesIn(const std::vector<Record>& records) {
    std::string text;
    for (const Violation& each : violationsOf(records)) text += each.text + "\n";
    return text;
}

std::uint32_t home(std::size_t process) { return scenario()->population->processes[process].node.value; }

TEST(ProcessRules, AcceptWhatCanHappen) {
    EXPECT_EQ(rulesIn({at(1, messageSent, 0, 0, 1, 2), at(2, messageArrived, 0, 0, 1, 2), at(2, stateEntered, 1, 1, 1),
                       at(3, nodeDown, home(1)), at(3, processDown, 1, 1), at(4, nodeUp, home(1)),
                       at(4, processUp, 1, home(1), 1), at(4, valueSet, 1, 5, 0), at(10, runEnd, 0)}),
              "");
    // The second one's messages may be duplicated.
    EXPECT_EQ(rulesIn({at(1, messageSent, 0, 1, 0), at(2, messageArrived, 0, 1, 0), at(2, messageArrived, 0, 1, 0)}), "");
    // From outside the cluster.
    EXPECT_EQ(rulesIn({at(1, messageSent, 0, Record::kNone, 0), at(1, messageArrived, 0, Record::kNone, 0)}), "");
}

TEST(ProcessRules, NameWhatProcessesCannotHaveDone) {
    EXPECT_EQ(rulesIn({at(1, nodeDown, home(0)), at(2, valueSet, 0, 1, 0), at(2, processDown, 0, 1)}),
              "at 2 s news.n0 records something although its node is down\n"
              "at 2 s news.n0 lived on although its node was down\n");
    EXPECT_EQ(rulesIn({at(1, nodeDown, home(0)), at(1, processDown, 0, 1), at(1, stateEntered, 0, 1, 1)}),
              "at 1 s news.n0 records something although it is down\n");
    EXPECT_EQ(rulesIn({at(1, processUp, 0, home(0), 1)}), "at 1 s news.n0 begins to live although it lives\n");
    EXPECT_EQ(rulesIn({at(1, nodeDown, home(0)), at(1, processDown, 0, 1), at(2, processUp, 0, home(0), 1)}),
              "at 2 s news.n0 begins to live although its node is down\n"
              "at 2 s news.n0 begins a life that does not end with its node\n");
    EXPECT_EQ(
        rulesIn({at(1, nodeDown, home(0)), at(1, processDown, 0, 1), at(2, nodeUp, home(0)), at(2, processUp, 0, home(0), 3)}),
        "at 2 s news.n0 begins life 3, which should be 1\n");
    EXPECT_EQ(rulesIn({at(1, nodeDown, home(0)), at(2, runEnd, 0)}),
              "at 0 s news.n0 begins a life that does not end with its node\n");
    EXPECT_EQ(rulesIn({at(11, runEnd, 0)}), "at 11 s the run goes on, longer than its time limit\n");
}

TEST(ProcessRules, NameMessagesThatCannotHaveArrived) {
    const Record sent = at(1, messageSent, 0, 0, 1, 2), arrived = at(2, messageArrived, 0, 0, 1, 2);
    EXPECT_EQ(rulesIn({arrived}), "at 2 s message 0 arrives without having been sent\n");
    EXPECT_EQ(rulesIn({sent, arrived, arrived}), "at 2 s message 0 arrives although it has arrived or was lost before\n");
    EXPECT_EQ(rulesIn({sent, at(2, messageLost, 0, 0, 1, 13), arrived}),
              "at 2 s message 0 arrives although it has arrived or was lost before\n");
    EXPECT_EQ(rulesIn({sent, at(2, messageArrived, 0, 0, 1, 1)}),
              "at 2 s message 0 arrives with another sender, receiver or kind than it was sent with\n");
    EXPECT_EQ(rulesIn({sent, at(2, nodeDown, home(1)), at(2, processDown, 1, 1), arrived}),
              "at 2 s news.n1 receives a message although it is down\n");
    EXPECT_EQ(rulesIn({at(1, messageSent, 7, 0, 1)}), "at 1 s message 7 is sent, which should be number 0\n");
    EXPECT_EQ(rulesIn({at(1, messageSent, 0, 77, 1)}), "at 1 s message 0 is sent by a process that does not exist\n");
}

}  // namespace
}  // namespace loom
