// Random combinations of failures and of measures against them. A failing seed is printed with its scenario. LOOM_SWARM_FIRST
// sets the first seed, LOOM_SWARM_COUNT how many.
#include <gtest/gtest.h>

#include <cmath>
#include <iostream>
#include <map>
#include <set>
#include <string>

#include "core/results/trace/metrics/core_time.h"
#include "core/results/trace/metrics/metrics.h"
#include "core/results/trace/path_split.h"
#include "core/results/trace/words.h"
#include "core/systems/system_reasons.h"
#include "sim/real/kernels/sanitized.h"
#include "sim/session/session.h"
#include "tests/support/directed_run.h"
#include "tests/support/environment.h"
#include "tests/support/random_trouble.h"

namespace loom::test {
namespace {

std::string faultsOfEnd(const Run& run) {
    if (run.outcome == Outcome::timeUp) return run.trace->end() == run.scenario->file.until ? "" : "time is up too early\n";
    if (run.outcome == Outcome::finished) return "";
    const bool reasoned = !run.failure.empty() && run.failure.english().find("but work remains") == std::string::npos &&
                          run.failure.english().find("the trace is full") == std::string::npos;
    return reasoned ? "" : "it ends without a reason: " + run.failure.english() + "\n";
}

std::string faultsOfCommits(const Run& run) {
    std::set<TaskId> committed;
    for (std::size_t i = 0; i < run.trace->size(); ++i) {
        const Record& record = (*run.trace)[i];
        if (record.kind == RecordKind::taskRetry) committed.erase(record.task());
        if (record.kind == RecordKind::computeEnd && !committed.insert(record.task()).second) return "a task commits twice\n";
    }
    return committed.size() == computeMetrics(run).committed ? "" : "the measures count other commits than the trace holds\n";
}

// Core-seconds of nodes that were down before `end`, from the records of nodes alone.
double coreSecondsDown(const Run& run, Time end) {
    double down = 0;
    std::set<NodeId> nodes;
    for (std::size_t i = 0; i < run.trace->size() && (*run.trace)[i].time < end; ++i) {
        const Record& record = (*run.trace)[i];
        const bool goes = record.kind == RecordKind::nodeDown && nodes.insert(record.node()).second;
        const bool comes = record.kind == RecordKind::nodeUp && nodes.erase(record.node()) > 0;
        if (goes || comes)
            down += (goes ? 1 : -1) * (end - record.time).seconds() * run.scenario->platform->node(record.node()).cores;
    }
    return down;
}

std::string faultsOfAccounts(const Run& run) {
    const CoreTime time = coreTimeOf(run);
    const double capacity = time.makespan * time.cores, slack = 1e-6 * (1 + capacity);
    const double idle = time.inputs + time.waiting + time.finished;
    std::string faults;
    if (std::abs(time.work + time.programs + time.lost + idle + time.down - capacity) > slack ||
        std::min({time.work, time.lost, idle, time.down}) < -slack)
        faults += "useful, wasted, idle and down time are not capacity times time\n";
    const PathSplit split = pathSplitOf(run);
    if (std::abs(time.down - coreSecondsDown(run, Time::fromSeconds(time.makespan))) > slack)
        faults += "the down time is not that of the records\n";
    if (std::abs(split.total().seconds() - time.makespan) > 1e-6 || std::ranges::min(split.parts) < Time::zero())
        faults += "the critical path is not the makespan\n";
    return faults;
}

std::string faultsOfRepeat(const Run& run) {
    RunControl control;
    const ScenarioPtr again = resolveScenario(parseScenario(formatScenario(run.scenario->file), "again").value()).value();
    return fingerprint(*simulate(again, control).value()->trace) == fingerprint(*run.trace)
               ? ""
               : "saved and read, it runs differently\n";
}

// Every decision has a whole sentence in both languages, and every attempt a decision about its task. People get their items by
// the batch, so theirs is recorded with the answer.
std::string faultsOfSentences(const Run& run) {
    const bool ofPeople = run.scenario->system->system->family == "people";
    std::set<TaskId> explained, begun;
    for (std::size_t i = 0; i < run.trace->size(); ++i) {
        const Record& record = (*run.trace)[i];
        if (ofPeople ? record.kind == RecordKind::computeEnd || record.kind == RecordKind::resultChecked
                     : record.kind == RecordKind::computeBegin)
            begun.insert(record.task());
        if (record.kind != RecordKind::ruleApplied) continue;
        explained.insert(record.task());
        for (const bool chinese : {false, true}) {
            const std::string why =
                ruleSentence(*run.scenario->system, *run.trace, i).render({chinese ? Language::chinese : Language::english});
            if (why.empty() || why.find('?') != std::string::npos || why.find("4294967295") != std::string::npos)
                return "a sentence has a gap: " + why + "\n";
        }
    }
    for (const TaskId task : begun)
        if (!explained.contains(task)) return std::string(run.scenario->graph->name(task)) + " runs without a reason\n";
    return "";
}

// A gang beside an unnoticed loss (2707), a read from the store whose first sender pauses (4019), `near` after a false alarm
// (9156).
TEST(TroubleSwarm, RareCasesSatisfyTheCheckerToo) {
    for (const std::uint64_t seed : {2707, 4019, 9156}) {
        RunControl control;
        EXPECT_EQ(violations(*simulate(randomTrouble(seed), control).value()), "") << seed;
    }
}

TEST(TroubleSwarm, EveryRunEndsForAReasonAndItsBooksBalance) {
    const std::uint64_t first = numberFrom("LOOM_SWARM_FIRST", 0), count = numberFrom("LOOM_SWARM_COUNT", 200);
    std::map<std::string, std::uint64_t> outcomes, runsWith;
    for (std::uint64_t seed = first; seed < first + count; ++seed) {
        const ScenarioPtr scenario = randomTrouble(seed);
        RunControl control;
        const RunPtr run = simulate(scenario, control).value();
        const std::string faults =
            violations(*run) + faultsOfEnd(*run) + faultsOfCommits(*run) + faultsOfAccounts(*run) + faultsOfRepeat(*run);
        EXPECT_TRUE(faults.empty()) << "seed " << seed << ": " << faults << formatScenario(scenario->file);
        ++outcomes[outcomeWord(run->outcome)];
        std::set<RecordKind> kinds;
        for (std::size_t i = 0; i < run->trace->size(); ++i) kinds.insert((*run->trace)[i].kind);
        for (const RecordKind kind : kinds) runsWith[recordWord(kind)] += kind >= RecordKind::nodePaused ? 1 : 0;
    }
    for (const auto& [outcome, runs] : outcomes) std::cout << runs << " " << outcome << "\n";
    for (const auto& [kind, runs] : runsWith)
        if (runs > 0) std::cout << runs << " with " << kind << "\n";
    if (count < 200) return;
    EXPECT_GT(outcomes["finished"], count / 2);
    for (const char* kind : {"nodePaused", "diskDown", "resultCorrupted", "taskDropped", "resultChecked", "nodeSuspected",
                             "groupSave", "blockFlow", "alertChanged"})
        EXPECT_GE(runsWith[kind], count / 100) << kind;
}

TEST(SystemSwarm, EveryRunEndsForAReasonAndItsBooksBalance) {
    const std::uint64_t first = numberFrom("LOOM_SWARM_FIRST", 0),
                        count = numberFrom("LOOM_SWARM_COUNT", LOOM_SANITIZED ? 90 : 180);
    std::map<std::string, std::uint64_t> outcomes;
    std::uint64_t finished = 0;
    const std::uint64_t step = numberFrom("LOOM_SWARM_STEP", 1);  // the number of systems: only that of the first seed
    for (std::uint64_t seed = first; seed < first + count * step; seed += step) {
        const ScenarioPtr scenario = randomSystemTrouble(seed);
        RunControl control;
        const RunPtr run = simulate(scenario, control).value();
        const std::string faults = violations(*run) + faultsOfEnd(*run) + faultsOfCommits(*run) + faultsOfAccounts(*run) +
                                   faultsOfRepeat(*run) + faultsOfSentences(*run);
        EXPECT_TRUE(faults.empty()) << "seed " << seed << ": " << faults << formatScenario(scenario->file);
        ++outcomes[scenario->file.system->name + " " + outcomeWord(run->outcome)];
        finished += run->outcome == Outcome::finished ? 1 : 0;
    }
    for (const auto& [outcome, runs] : outcomes) std::cout << runs << " " << outcome << "\n";
    if (count >= 100) {
        EXPECT_GT(finished, count / 2);
    }
}

}  // namespace
}  // namespace loom::test
