// One cause is planted in a random scenario, and the reason must name it.
#include "core/results/causes/cause.h"

#include <algorithm>
#include <random>

#include <gtest/gtest.h>

#include "core/base/function.h"
#include "core/scenario/inline_form.h"
#include "sim/session/session.h"

namespace loom::cause_test {
namespace {

using Kind = GapCause::Kind;

RunPtr runOf(const ScenarioFile& file) {
    RunControl control;
    return simulate(resolveScenario(file).value(), control).value();
}

// Random layers on 3 to 6 equal nodes.
struct Planting {
    explicit Planting(std::uint32_t seed) : dice(seed), nodes(3 + dice() % 4), victim(dice() % nodes) {
        better.seed = seed;
        better.scheduler = {"fifo", {}};
        better.platform = Spec{"star", {{"nodes", std::to_string(nodes)}}};
        better.workload =
            Spec{"layered", {{"tasks", std::to_string(20 + dice() % 40)}, {"width", std::to_string(4 + dice() % 8)}}};
        const RunPtr run = runOf(better);
        seconds = run->totals.lastCommit.seconds();
        better.workload = inlineWorkload(*run->scenario->graph);
        worse = better;
    }
    [[nodiscard]] std::string node() const { return "n" + std::to_string(victim); }
    [[nodiscard]] Time at(double share) const { return Time::fromSeconds(share * seconds); }
    static InlineWorkload& drawn(ScenarioFile& file) { return std::get<InlineWorkload>(file.workload); }
    // A value of the star for each node, in which the victim differs.
    [[nodiscard]] std::string listOf(const std::string& usual, const std::string& own) const {
        std::string list;
        for (std::size_t each = 0; each < nodes; ++each) list += (each > 0 ? ";" : "") + (each == victim ? own : usual);
        return list;
    }

    std::minstd_rand dice;
    std::size_t nodes, victim;
    double seconds = 0;
    ScenarioFile better, worse;
};

// A planting that costs less than a twentieth of the makespan is no cause, and does not count.
void expectNamed(const Function<void(Planting&)>& plant, const Function<bool(const GapCause&, const Planting&)>& isNamed) {
    int planted = 0, named = 0;
    std::string misses;
    for (std::uint32_t seed = 1; seed <= 60; ++seed) {
        Planting planting(seed * 7919);
        plant(planting);
        const RunPtr worse = runOf(planting.worse), better = runOf(planting.better);
        ASSERT_TRUE(worse->complete() && better->complete()) << seed;
        if (worse->totals.lastCommit.seconds() < 1.05 * better->totals.lastCommit.seconds()) continue;
        const GapCause cause = causeOfGap(*worse, *better, "makespan");
        EXPECT_LT(std::ranges::count(cause.clause.english(), ' '), 18) << cause.clause.english();
        ++planted;
        if (isNamed(cause, planting))
            ++named;
        else
            misses += std::to_string(seed) + ": " + cause.clause.english() + "\n";
    }
    testing::Test::RecordProperty("named", std::to_string(named) + " of " + std::to_string(planted));
    EXPECT_GE(planted, 30);
    EXPECT_GE(10 * named, 9 * planted) << misses;
}

bool namesVictim(const GapCause& cause, const Planting& planting) {
    return cause.clause.english().find(planting.node()) != std::string::npos;
}

TEST(PlantedCause, ASlowNode) {
    expectNamed([](Planting& p) { std::get<Spec>(p.worse.platform).set("speeds", p.listOf("1Gf", "0.2Gf")); },
                [](const GapCause& cause, const Planting& p) { return cause.kind == Kind::slowNode && namesVictim(cause, p); });
}

TEST(PlantedCause, ACrash) {
    expectNamed(
        [](Planting& p) {
            p.worse.failures.crashes.push_back({p.node(), p.at(0.5), p.at(0.3)});
        },
        [](const GapCause& cause, const Planting& p) {
            return (cause.kind == Kind::lostWork || cause.kind == Kind::downNode) && namesVictim(cause, p);
        });
}

TEST(PlantedCause, ARepairedNodeThatAPlanNeverUsesAgain) {
    expectNamed(
        [](Planting& p) {
            std::get<Spec>(p.better.platform).set("speeds", p.listOf("1Gf", "3Gf"));
            p.better.failures.crashes.push_back({p.node(), p.at(0.01), p.at(0.01)});
            p.worse = p.better;
            p.worse.scheduler = {"heft", {}};
        },
        [](const GapCause& cause, const Planting& p) { return cause.kind == Kind::idleNode && namesVictim(cause, p); });
}

TEST(PlantedCause, SlowLinks) {
    expectNamed(
        [](Planting& p) {
            for (InlineEdge& edge : Planting::drawn(p.better).edges) edge.bytes = 1e6;
            for (InlineFile& data : Planting::drawn(p.better).files) data.bytes = 1e6;
            p.worse = p.better;
            std::get<Spec>(p.worse.platform).set("bandwidth", "1MBps");
        },
        [](const GapCause& cause, const Planting&) { return cause.kind == Kind::slowLink; });
}

TEST(PlantedCause, ALongTaskThatStartsLate) {
    expectNamed(
        [](Planting& p) {
            InlineWorkload& tasks = Planting::drawn(p.better);
            tasks.edges.clear();
            tasks.files.clear();
            InlineTask& last = tasks.tasks.emplace_back();
            last.id = "giant";
            last.work = p.seconds * 1e9;
            p.worse = p.better;
            p.better.scheduler = {"heft", {}};
        },
        [](const GapCause& cause, const Planting&) {
            return cause.kind == Kind::lateStart && cause.clause.english().starts_with("giant");
        });
}

TEST(PlantedCause, ASerialStretch) {
    expectNamed(
        [](Planting& p) {
            Planting::drawn(p.better).edges.clear();
            Planting::drawn(p.better).files.clear();
            p.worse = p.better;
            InlineWorkload& tasks = Planting::drawn(p.worse);
            for (std::size_t task = 1; task < tasks.tasks.size() * 2 / 3; ++task)
                tasks.edges.push_back({tasks.tasks[task - 1].id, tasks.tasks[task].id, 0});
        },
        [](const GapCause& cause, const Planting&) { return cause.kind == Kind::serial; });
}

}  // namespace
}  // namespace loom::cause_test
