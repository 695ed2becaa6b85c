// Whole runs of heartbeat and swim: what they find out under crashes, loss and partitions, and what the rules say of members that
// do not keep to the protocol.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cmath>
#include <cstdlib>
#include <set>

#include "core/features/programs/protocols/membership/swim.h"
#include "core/model/laws/protocols.h"
#include "tests/sim/features/programs/host/doubts.h"
#include "tests/sim/features/programs/host/program_run.h"

namespace loom::test {
namespace {

using membership::Verdict;

std::string scenarioText(const std::string& program, int members, int seconds, const std::string& failures, int seed = 1) {
    return R"({"clusterloom": 1, "seed": )" + std::to_string(seed) + R"(, "until": ")" + std::to_string(seconds) +
           R"( s", "platform": "star[nodes=)" + std::to_string(members) +
           R"(,latency=1ms]", "programs": [{"name": "members", "run": ")" + program + R"("}], "failures": {)" + failures + "}}";
}

bool hasFigure(const Run& run, const std::string& name) {
    for (const Figure& each : run.figures.at(0))
        if (each.name == name) return true;
    return false;
}

TEST(Membership, WithoutTroubleNobodyIsSuspected) {
    for (const char* program : {"swim", "swim[preset=wan]", "swim[preset=local]", "heartbeat", "heartbeat[to=3]"}) {
        const RunPtr run = played(scenarioOf(scenarioText(program, 20, 100, "")));
        EXPECT_EQ(figureOf(*run, "false suspicions"), 0) << program;
        EXPECT_FALSE(hasFigure(*run, "time to first suspicion")) << program;
        EXPECT_EQ(violationsOf(*run), "") << program;
    }
}

TEST(Membership, SwimFindsCrashesUnderLossAndAgreesAfterAPartition) {
    std::string groups[2];
    for (int node = 0; node < 40; ++node) groups[node / 20] += (node % 20 == 0 ? "\"n" : ", \"n") + std::to_string(node) + "\"";
    const RunPtr run = played(scenarioOf(scenarioText("swim", 40, 400,
                                                      R"("crashes": [{"node": "n5", "at": "20 s", "repair": "60 s"},
        {"node": "n9", "at": "150 s"}], "messages": [{"loss": 0.02}],
        "partitions": [{"at": "200 s", "duration": "40 s", "groups": [[)" +
                                                          groups[0] + "], [" + groups[1] + "]]}]")));
    EXPECT_EQ(violationsOf(*run), "");
    EXPECT_LT(figureOf(*run, "time to first suspicion"), 10);
    // log10(40) * 4 s at least, six times that when nobody confirms.
    EXPECT_GT(figureOf(*run, "time to first declared dead"), 6.4);
    EXPECT_LT(figureOf(*run, "time until all know"), 48);
    EXPECT_GE(figureOf(*run, "false deaths"), 39) << "the halves lose sight of each other";
    EXPECT_EQ(doubtedAtEnd(*run), "");
}

TEST(Membership, HeartbeatsNoticeACrashAndAReturn) {
    for (const char* program : {"heartbeat", "heartbeat[to=0]"}) {
        const RunPtr run =
            played(scenarioOf(scenarioText(program, 10, 60, R"("crashes": [{"node": "n5", "at": 20, "repair": 20}])")));
        EXPECT_EQ(violationsOf(*run), "") << program;
        EXPECT_EQ(figureOf(*run, "false suspicions"), 0) << program;
        EXPECT_GE(figureOf(*run, "time to first suspicion"), 4) << program;
        EXPECT_LE(figureOf(*run, "time to first suspicion"), 5.01) << program;
        EXPECT_EQ(doubtedAtEnd(*run), "") << program;
    }
}

TEST(Membership, AMemberThatDiesAfterItsFirstHeartbeatIsSuspectedInTime) {
    const auto crashAt = [](const std::string& time) {
        return played(
            scenarioOf(scenarioText("heartbeat", 10, 30, R"("crashes": [{"node": "n5", "repair": 10, "at": )" + time + "}]")));
    };
    // Both crashes come equally long after the member's last heartbeat.
    const RunPtr later = crashAt("3");
    EXPECT_NEAR(figureOf(*crashAt("1"), "time to first suspicion"), figureOf(*later, "time to first suspicion"), 1e-9);
    EXPECT_EQ(fingerprint(*later->trace), "c40b740f99838203") << "released versions give this run";
}

// Reference case GO-19 by simulation: within three standard errors.
TEST(Membership, LossAloneFailsAsManyProbesAsPublished) {
    const char* more = std::getenv("LOOM_SWARM_COUNT");
    const int seconds = more != nullptr ? 20000 : 1000;
    for (const int helpers : {1, 3})
        for (const char* loss : {"0.01", "0.05", "0.1"}) {
            const std::string program = "swim[helpers=" + std::to_string(helpers) + ",suspicion=1000,health=1]";
            const RunPtr run =
                played(scenarioOf(scenarioText(program, 15, seconds, R"("messages": [{"loss": )" + std::string(loss) + "}]")),
                       RecordDetail::none);
            const double expected = laws::swimFailedProbes(std::atof(loss), helpers), probes = figureOf(*run, "probes");
            EXPECT_GT(probes, 14.5 * seconds);
            EXPECT_NEAR(figureOf(*run, "failed probes"), expected, 3 * std::sqrt(expected * (1 - expected) / probes) + 1 / probes)
                << "loss " << loss << ", " << helpers << " helpers, " << probes << " probes";
        }
}

TEST(Membership, TheFirstPingComesWhenTheFormulaSays) {
    const char* more = std::getenv("LOOM_SWARM_COUNT");
    const int runs = more != nullptr ? 4000 : 200;
    double sum = 0, squares = 0;
    for (int seed = 1; seed <= runs; ++seed) {
        const RunPtr run = played(scenarioOf(scenarioText("swim", 30, 20, R"("crashes": [{"node": "n5", "at": 5.5}])", seed)),
                                  RecordDetail::none);
        const double periods = figureOf(*run, "probe periods to the first ping");
        sum += periods;
        squares += periods * periods;
    }
    const double mean = sum / runs;
    EXPECT_NEAR(mean, laws::swimDetectionPeriods(30), 3 * std::sqrt((squares / runs - mean * mean) / runs));
}

// Members that hear wrongly, or say what is not so.
enum class Wrong { hasty, inventive, forgiving, deaf, forgetful };

class WrongMember final : public Process {
public:
    WrongMember(std::unique_ptr<Process> right, Wrong wrong) : right_(std::move(right)), wrong_(wrong) {}
    void start(ProcessContext& context) override { right_->start(context); }
    void elapsed(WaitId wait, ProcessContext& context) override { right_->elapsed(wait, context); }
    void hear(const ProcessMessage& letter, ProcessContext& context) override {
        std::vector<std::uint64_t> words(letter.words.begin(), letter.words.begin() + membership::kHead);
        std::optional<std::uint32_t> suspected;
        for (std::size_t i = membership::kHead; i + 1 < letter.words.size(); i += 2) {
            std::optional<membership::News> news = membership::News::read(letter.words[i], letter.words[i + 1], 1000);
            const bool alive = news->verdict == Verdict::alive;
            if (news->verdict == Verdict::suspect) suspected = news->member;
            if (wrong_ == Wrong::hasty && !alive) news->verdict = Verdict::dead;
            if (wrong_ == Wrong::inventive) news->incarnation += 1;
            if (wrong_ == Wrong::deaf && alive) continue;
            news->appendTo(words);
        }
        right_->hear({letter.from, letter.kind, words}, context);
        if (wrong_ == Wrong::forgiving && suspected) context.set(membership::alive, *suspected);
        if (wrong_ == Wrong::forgetful) context.enter(membership::seesAll, 0);
    }

private:
    std::unique_ptr<Process> right_;
    Wrong wrong_;
};

template <Wrong kWrong>
std::string rulesBrokenBy() {
    static const Program program = [] {
        Program wrong = swimProgram();
        wrong.make = [](const Population& population, const ProgramInstance& instance, std::size_t member) {
            std::unique_ptr<Process> right = membership::makeSwimMember(population, instance, member);
            return member % 4 == 0 ? std::make_unique<WrongMember>(std::move(right), kWrong) : std::move(right);
        };
        return wrong;
    }();
    auto scenario = std::make_shared<Scenario>(
        *scenarioOf(scenarioText("swim", 20, 100, R"("crashes": [{"node": "n5", "at": 20}], "messages": [{"loss": 0.2}])")));
    auto population = std::make_shared<Population>(*scenario->population);
    population->programs[0].program = &program;
    scenario->population = population;
    std::set<std::string> rules;
    for (const Violation& violation : checkTrace(*played(scenario))) rules.insert(violation.rule);
    std::string all;
    for (const std::string& rule : rules) all += (all.empty() ? "" : ", ") + rule;
    return all;
}

TEST(Membership, RulesFindWrongMembers) {
    using ::testing::HasSubstr;
    EXPECT_THAT(rulesBrokenBy<Wrong::hasty>(), HasSubstr("suspected first"));
    EXPECT_THAT(rulesBrokenBy<Wrong::inventive>(), HasSubstr("own incarnation"));
    EXPECT_THAT(rulesBrokenBy<Wrong::forgiving>(), HasSubstr("old news"));
    EXPECT_THAT(rulesBrokenBy<Wrong::deaf>(), HasSubstr("objection heard"));
    EXPECT_THAT(rulesBrokenBy<Wrong::forgetful>(), HasSubstr("incarnations grow"));
}

}  // namespace
}  // namespace loom::test
