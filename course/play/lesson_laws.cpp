#include "course/play/lesson_laws.h"

#include <cmath>
#include <string>
#include <vector>

#include "core/base/nearest.h"
#include "core/base/units.h"
#include "core/laws/checkpoint.h"
#include "core/laws/crowd.h"
#include "core/laws/economy.h"
#include "core/laws/protocols.h"
#include "core/laws/queueing.h"
#include "core/laws/reliability.h"
#include "core/laws/speedup.h"
#include "core/laws/storage.h"
#include "core/laws/tails.h"
#include "core/laws/training.h"

namespace loom {

namespace {

constexpr LessonLaw kLessonLaws[] = {
    {"amdahl", "serial share, workers", "px", "", [](const double* a) { return laws::amdahl(a[0], a[1]); }},
    {"gustafson", "serial share, workers", "px", "", [](const double* a) { return laws::gustafson(a[0], a[1]); }},
    {"karp-flatt", "speed-up, workers", "xx", "%", [](const double* a) { return laws::karpFlatt(a[0], a[1]); }},
    {"usl", "contention, coherency, workers", "xxx", "", [](const double* a) { return laws::uslCapacity(a[0], a[1], a[2]); }},
    {"brent-lower", "work, span, workers", "xxx", "s", [](const double* a) { return laws::brent(a[0], a[1], a[2]).lower; }},
    {"brent-upper", "work, span, workers", "xxx", "s", [](const double* a) { return laws::brent(a[0], a[1], a[2]).upper; }},
    {"waves", "tasks, slots", "xx", "", [](const double* a) { return laws::waves(a[0], a[1]); }},
    {"little", "arrival rate, stay", "xx", "", [](const double* a) { return laws::little(a[0], a[1]); }},
    {"mm1", "arrival rate, service rate", "xx", "s", [](const double* a) { return laws::mm1(a[0], a[1]).systemTime; }},
    {"mmc", "arrival rate, service rate, servers", "xxn", "s",
     [](const double* a) { return laws::mmc(a[0], a[1], static_cast<int>(a[2])).systemTime; }},
    {"mg1", "arrival rate, mean service, squared variation", "xxx", "s",
     [](const double* a) { return laws::mg1(a[0], a[1], a[2]).systemTime; }},
    {"erlang-b", "offered load, servers", "xn", "%", [](const double* a) { return laws::erlangB(a[0], static_cast<int>(a[1])); }},
    {"barrier-exponential", "tasks", "n", "", [](const double* a) { return laws::barrierExponential(static_cast<int>(a[0])); }},
    {"fan-out-tail", "chance, servers", "px", "%", [](const double* a) { return laws::anyOf(a[0], a[1]); }},
    {"system-mtbf", "MTBF, parts", "xx", "s", [](const double* a) { return laws::systemMtbf(a[0], a[1]); }},
    {"no-failure", "MTBF, parts, time", "xxx", "%", [](const double* a) { return laws::noFailureProbability(a[0], a[1], a[2]); }},
    {"no-checkpoint", "work, MTBF, restart", "xxx", "s",
     [](const double* a) { return laws::withoutCheckpoint(a[0], a[1], a[2]); }},
    {"young", "cost of a save, MTBF", "xx", "s", [](const double* a) { return laws::youngInterval(a[0], a[1]); }},
    {"daly", "cost of a save, MTBF", "xx", "s", [](const double* a) { return laws::dalyInterval(a[0], a[1]); }},
    {"checkpoint-slowdown", "interval, cost of a save, MTBF, restart", "xxxx", "",
     [](const double* a) { return laws::checkpointSlowdown(a[0], a[1], a[2], a[3]); }},
    {"availability", "MTBF, MTTR", "xx", "%", [](const double* a) { return laws::availability(a[0], a[1]); }},
    {"copysets", "nodes, dead nodes, blocks", "nnx", "%",
     [](const double* a) { return laws::copysetLoss(static_cast<int>(a[0]), static_cast<int>(a[1]), a[2]); }},
    {"push-gossip", "members", "x", "", [](const double* a) { return laws::pushGossipRounds(a[0]); }},
    {"push-pull-gossip", "members", "x", "", [](const double* a) { return laws::pushPullGossipRounds(a[0]); }},
    {"raft-split", "latency over timeout range, live servers, servers", "pnn", "%",
     [](const double* a) { return laws::raftSplitVote(a[0], static_cast<int>(a[1]), static_cast<int>(a[2])); }},
    {"stale-descent", "staleness", "x", "", [](const double* a) { return laws::staleDescentLimit(a[0]); }},
    {"condorcet", "accuracy, voters", "pn", "%",
     [](const double* a) { return laws::majorityAccuracy(a[0], static_cast<int>(a[1])); }},
    {"error-budget", "objective, window", "px", "s", [](const double* a) { return laws::errorBudget(a[0], a[1]); }},
};

// What an argument of this kind must be; null: it is.
const char* unmetRange(char kind, double value) {
    if (kind == 'p') return value >= 0 && value <= 1 ? nullptr : "from 0 to 1";
    if (kind == 'n')
        return value >= 1 && value <= 10'000 && value == std::floor(value) ? nullptr : "a whole number from 1 to 10000";
    return value >= 0 && std::isfinite(value) ? nullptr : "at least 0";
}

}  // namespace

std::span<const LessonLaw> lessonLaws() { return kLessonLaws; }

Result<LessonMeasure> computeLaw(std::string_view id, std::span<const double> arguments) {
    std::vector<std::string> known;
    for (const LessonLaw& law : kLessonLaws) {
        known.emplace_back(law.id);
        if (id != law.id) continue;
        const std::string form = "law(\"" + known.back() + "\", " + law.arguments + ")";
        if (arguments.size() != law.kinds.size()) return failure("this law is written " + form);
        for (std::size_t i = 0; i < arguments.size(); ++i)
            if (const char* range = unmetRange(law.kinds[i], arguments[i]))
                return failure("number " + std::to_string(i + 1) + " of " + form + " must be " + range + ", not " +
                               formatNumber(arguments[i]));
        return LessonMeasure{law.compute(arguments.data()), law.unit};
    }
    return failure(unknownWord("law", id, known));
}

}  // namespace loom
