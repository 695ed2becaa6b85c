// Lives, disks, work, messages and their faults, with processes that do one thing each.
#include "sim/features/programs/host/program_host.h"

#include <gtest/gtest.h>

#include <functional>

#include "core/base/units.h"
#include "tests/sim/features/programs/host/program_run.h"

namespace loom::test {
namespace {

// What a test wants its processes to do; each gets its member number.
struct Acts {
    std::function<void(std::size_t, ProcessContext&)> start, elapsed;
    std::function<void(std::size_t, const ProcessMessage&, ProcessContext&)> hear;
    bool finished = true;
};
Acts* acts = nullptr;

class Actor final : public Process {
public:
    explicit Actor(std::size_t member) : member_(member) {}
    void start(ProcessContext& context) override {
        if (acts->start) acts->start(member_, context);
    }
    void hear(const ProcessMessage& letter, ProcessContext& context) override {
        if (acts->hear) acts->hear(member_, letter, context);
    }
    void elapsed(WaitId, ProcessContext& context) override {
        if (acts->elapsed) acts->elapsed(member_, context);
    }
    [[nodiscard]] bool finished() const override { return acts->finished; }

private:
    std::size_t member_;
};

const Program& actorProgram() {
    static const Program program = [] {
        Program made;
        made.entry = {"actor", "", "", {}};
        made.make = [](const Population&, const ProgramInstance&, std::size_t member) -> std::unique_ptr<Process> {
            return std::make_unique<Actor>(member);
        };
        return made;
    }();
    return program;
}

// Two nodes of 1 ms one way; `more` continues the scenario. Gossip stands in for the program until it is resolved.
RunPtr playedWith(Acts& what, const std::string& more = "",
                  const std::string& platform = "star[nodes=2,latency=500us,bandwidth=1MBps]") {
    const ScenarioPtr plain = scenarioOf(R"({"clusterloom": 1, "until": "10 s", "platform": ")" + platform +
                                         R"(", "programs": [{"name": "p", "run": "gossip"}])" + more + "}");
    auto scenario = std::make_shared<Scenario>(*plain);
    auto population = std::make_shared<Population>(*plain->population);
    population->programs[0].program = &actorProgram();
    scenario->population = population;
    acts = &what;
    return played(scenario);
}

// "MILLISECONDS kind subject" of the kinds asked for.
std::string told(const Run& run, std::initializer_list<RecordKind> kinds) {
    std::string out;
    for (std::size_t i = 0; i < run.trace->size(); ++i) {
        const Record& r = (*run.trace)[i];
        if (std::find(kinds.begin(), kinds.end(), r.kind) == kinds.end()) continue;
        out += (out.empty() ? "" : ", ") + formatNumber(r.time.seconds() * 1000, 9) + " " + recordWord(r.kind) + " " +
               std::to_string(r.subject);
        if (r.kind == RecordKind::valueSet) out += "=" + std::to_string(valueOf(r));
        if (r.kind == RecordKind::messageLost) out += " (" + std::string(reasonWord(static_cast<Reason>(r.extra))) + ")";
    }
    return out;
}

TEST(ProgramHost, WhatIsSavedOutlivesACrashAndWhatIsNotYetOnDiskDoesNot) {
    Acts what;
    what.start = [](std::size_t member, ProcessContext& context) {
        if (member != 0) return;
        context.set(0, context.stored().size());
        const std::uint64_t word = 7;
        if (context.stored().size() > 0) return;
        context.save({&word, 1}, Time::fromSeconds(1));
        context.save({&word, 1}, Time::fromSeconds(3));  // the node is down by then
    };
    const RunPtr run = playedWith(what, R"(, "failures": {"crashes": [{"node": "n0", "at": 2, "repair": 2}]})");
    EXPECT_EQ(told(*run, {RecordKind::processUp, RecordKind::processDown, RecordKind::valueSet}),
              "0 processUp 0, 0 valueSet 0=0, 0 processUp 1, 2000 processDown 0, 4000 processUp 0, 4000 valueSet 0=1");
    EXPECT_EQ(run->outcome, Outcome::finished);
    EXPECT_EQ(run->trace->end(), Time::fromSeconds(10));
}

TEST(ProgramHost, AnElapsedWaitOfAFormerLifeIsNotHeard) {
    Acts what;
    what.start = [](std::size_t, ProcessContext& context) { context.after(Time::fromSeconds(5)); };
    what.elapsed = [](std::size_t member, ProcessContext& context) { context.set(0, member); };
    const RunPtr run = playedWith(what, R"(, "failures": {"crashes": [{"node": "n0", "at": 2, "repair": 1}]})");
    EXPECT_EQ(told(*run, {RecordKind::valueSet}), "5000 valueSet 1=1, 8000 valueSet 0=0");
}

TEST(ProgramHost, WhatComesDuringWorkWaitsForItsEnd) {
    Acts what;
    what.start = [](std::size_t member, ProcessContext& context) {
        if (member == 1)
            for (const std::uint64_t word : {1, 2}) context.send(ProcessId(0), 0, {&word, 1}, 0);
    };
    what.hear = [](std::size_t, const ProcessMessage& letter, ProcessContext& context) {
        context.set(0, letter.words[0]);
        context.spend(Time::fromSeconds(1));
        context.set(1, letter.words[0]);
    };
    const RunPtr run = playedWith(what);
    EXPECT_EQ(told(*run, {RecordKind::valueSet}), "1 valueSet 0=1, 1001 valueSet 0=1, 1001 valueSet 0=2, 2001 valueSet 0=2");
}

TEST(ProgramHost, MessagesSufferWhatThePlanSays) {
    Acts what;
    what.start = [](std::size_t member, ProcessContext& context) {
        if (member == 0)
            for (int i = 0; i < 3; ++i) context.send(ProcessId(1), 0, {}, 0);
        if (member == 1) context.send(ProcessId(0), 0, {}, 0);
    };
    const RunPtr run = playedWith(what, R"(, "failures": {"messages": [{"from": "p.n0", "to": "p.n1", "most": 1, "loss": 1},
        {"from": "p.n1", "duplicate": 1, "delay": "2 ms"}]})");
    EXPECT_EQ(told(*run, {RecordKind::messageArrived, RecordKind::messageLost}),
              "0 messageLost 0 (dropped), 1 messageArrived 1, 1 messageArrived 2, 3 messageArrived 3, 3 messageArrived 3");
}

TEST(ProgramHost, AProcessThatIsDownAndAPartedNetworkLoseMessages) {
    Acts what;
    what.start = [](std::size_t member, ProcessContext& context) {
        if (member == 0) context.after(Time::fromSeconds(1));
    };
    what.elapsed = [](std::size_t, ProcessContext& context) {
        context.send(ProcessId(1), 0, {}, 0);
        if (context.now() < Time::fromSeconds(3)) context.after(Time::fromSeconds(1));
    };
    const RunPtr run = playedWith(what, R"(, "failures": {"crashes": [{"node": "n1", "at": 0.5, "repair": 1}],
        "partitions": [{"at": 1.9, "duration": 1, "groups": [["n0"], ["n1"]]}]})");
    EXPECT_EQ(told(*run, {RecordKind::messageArrived, RecordKind::messageLost}),
              "1001 messageLost 0 (node is down), 2000 messageLost 1 (partitioned), 3001 messageArrived 2");
}

// 1 MB/s: 2 MB from each of two senders to one take 4 s, as transfers over its link do.
TEST(ProgramHost, LargeMessagesCompeteForLinks) {
    Acts what;
    what.start = [](std::size_t member, ProcessContext& context) {
        if (member > 0) context.send(ProcessId(0), 0, {}, 2e6);
    };
    const RunPtr run = playedWith(what, R"(, "network": "max-min")", "star[nodes=3,latency=0,bandwidth=1MBps]");
    EXPECT_EQ(told(*run, {RecordKind::messageArrived}), "4000 messageArrived 0, 4000 messageArrived 1");
}

TEST(ProgramHost, AFloodIsStoppedWithASentence) {
    Acts what;
    what.start = [](std::size_t member, ProcessContext& context) {
        if (member == 0) context.send(ProcessId(1), 0, {}, 0);
    };
    what.hear = [](std::size_t, const ProcessMessage& letter, ProcessContext& context) { context.send(letter.from, 0, {}, 0); };
    const ScenarioPtr plain = scenarioOf(R"({"clusterloom": 1, "until": "10 s", "platform": "star[nodes=2,latency=0]",
        "programs": [{"name": "p", "run": "gossip"}]})");
    auto scenario = std::make_shared<Scenario>(*plain);
    auto population = std::make_shared<Population>(*plain->population);
    population->programs[0].program = &actorProgram();
    scenario->population = population;
    acts = &what;
    const RunPtr run = played(scenario, RecordDetail::none);
    EXPECT_EQ(run->outcome, Outcome::failed);
    EXPECT_NE(run->failure.english().find("without any time passing"), std::string::npos) << run->failure;
}

// What a program does beside a task graph changes none of the graph's records where they share no link.
TEST(ProgramHost, TasksDoNotNoticeAProgramBesideThem) {
    const std::string tasks = R"("clusterloom": 1, "seed": 4, "platform": "star[nodes=12,cores=2]", "network": "max-min",
        "workload": "layered[tasks=60,width=8]", "scheduler": "min-min", "failures": {"random": [{"mttf": 60, "mttr": 5}]})";
    const RunPtr alone = played(scenarioOf("{" + tasks + "}"));
    const RunPtr beside = played(
        scenarioOf("{" + tasks + R"(, "programs": [{"name": "log", "run": "raft", "on": ["n0", "n1", "n2", "n3", "n4"]}]})"));
    std::vector<Record> kept;
    for (std::size_t i = 0; i < beside->trace->size(); ++i)
        if (const Record& record = (*beside->trace)[i]; record.kind < RecordKind::processUp) kept.push_back(record);
    ASSERT_EQ(kept.size(), alone->trace->size());
    for (std::size_t i = 0; i < kept.size(); ++i) ASSERT_EQ(kept[i], (*alone->trace)[i]) << i;
}

}  // namespace
}  // namespace loom::test
