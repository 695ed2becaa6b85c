#include "app/features/lessons/course/play/lesson_laws.h"

#include <algorithm>
#include <cctype>
#include <cmath>
#include <string>
#include <utility>
#include <vector>

#include "app/common/course/course_feature.h"
#include "app/features/lessons/course/play/failure_laws.h"
#include "core/base/nearest.h"
#include "core/base/units.h"
#include "core/model/laws/checkpoint.h"
#include "core/model/laws/economy.h"
#include "core/model/laws/protocols.h"
#include "core/model/laws/queueing.h"
#include "core/model/laws/speedup.h"
#include "core/model/laws/storage.h"
#include "core/model/laws/tails.h"
#include "core/model/laws/training.h"

namespace loom {

namespace {

constexpr LessonLaw kLessonLaws[] = {
    {"amdahl", "serial fraction, workers", "speed-up", "px", "", [](const double* a) { return laws::amdahl(a[0], a[1]); }},
    {"gustafson", "serial fraction, workers", "scaled speed-up", "px", "",
     [](const double* a) { return laws::gustafson(a[0], a[1]); }},
    {"karp-flatt", "speed-up, workers", "serial fraction", "xx", "%",
     [](const double* a) { return laws::karpFlatt(a[0], a[1]); }},
    {"usl", "contention, coherency, workers", "speed-up", "xxx", "",
     [](const double* a) { return laws::uslCapacity(a[0], a[1], a[2]); }},
    {"brent-lower", "work, span, workers", "lower bound on the makespan", "xxx", "s",
     [](const double* a) { return laws::brent(a[0], a[1], a[2]).lower; }},
    {"brent-upper", "work, span, workers", "longest greedy makespan", "xxx", "s",
     [](const double* a) { return laws::brent(a[0], a[1], a[2]).upper; }},
    {"waves", "tasks, slots", "rounds", "xx", "", [](const double* a) { return laws::waves(a[0], a[1]); }},
    {"little", "arrival rate, response time", "jobs in the system", "xx", "",
     [](const double* a) { return laws::little(a[0], a[1]); }},
    {"mm1", "arrival rate, service rate", "mean response time", "xx", "s",
     [](const double* a) { return laws::mm1(a[0], a[1]).systemTime; }},
    {"mmc", "arrival rate, service rate, servers", "mean response time", "xxn", "s",
     [](const double* a) { return laws::mmc(a[0], a[1], static_cast<int>(a[2])).systemTime; }},
    {"mg1", "arrival rate, mean service, squared variation", "mean response time", "xxx", "s",
     [](const double* a) { return laws::mg1(a[0], a[1], a[2]).systemTime; }},
    {"erlang-b", "offered load, servers", "blocking probability", "xn", "%",
     [](const double* a) { return laws::erlangB(a[0], static_cast<int>(a[1])); }},
    {"erlang-c", "offered load, servers", "probability of waiting", "xn", "%",
     [](const double* a) { return laws::erlangC(a[0], static_cast<int>(a[1])); }},
    {"erlang-b-traffic", "servers, loss", "offered load in erlangs", "np", "",
     [](const double* a) { return laws::erlangBTraffic(static_cast<int>(a[0]), a[1]); }},
    {"barrier-exponential", "tasks", "slowest over mean", "n", "",
     [](const double* a) { return laws::barrierExponential(static_cast<int>(a[0])); }},
    {"fan-out-tail", "chance, servers", "chance of any", "px", "%", [](const double* a) { return laws::anyOf(a[0], a[1]); }},
    {"system-mtbf", "MTBF, parts", "MTBF of all", "xx", "s", [](const double* a) { return laws::systemMtbf(a[0], a[1]); }},
    {"no-failure", "MTBF, parts, time", "chance of no failure", "xxx", "%",
     [](const double* a) { return laws::noFailureProbability(a[0], a[1], a[2]); }},
    {"no-checkpoint", "work, MTBF, restart", "expected time", "xxx", "s",
     [](const double* a) { return laws::withoutCheckpoint(a[0], a[1], a[2]); }},
    {"young", "checkpoint cost, MTBF", "best interval", "xx", "s",
     [](const double* a) { return laws::youngInterval(a[0], a[1]); }},
    {"daly", "checkpoint cost, MTBF", "best interval", "xx", "s", [](const double* a) { return laws::dalyInterval(a[0], a[1]); }},
    {"copysets", "nodes, dead nodes, blocks", "chance of a loss", "nnx", "%",
     [](const double* a) { return laws::copysetLoss(static_cast<int>(a[0]), static_cast<int>(a[1]), a[2]); }},
    {"push-gossip", "members", "rounds", "x", "", [](const double* a) { return laws::pushGossipRounds(a[0]); }},
    {"push-pull-gossip", "members", "rounds", "x", "", [](const double* a) { return laws::pushPullGossipRounds(a[0]); }},
    {"raft-split", "latency over timeout range, live servers, servers", "chance of a split vote", "pnn", "%",
     [](const double* a) { return laws::raftSplitVote(a[0], static_cast<int>(a[1]), static_cast<int>(a[2])); }},
    {"stale-descent", "staleness", "largest stable step", "x", "", [](const double* a) { return laws::staleDescentLimit(a[0]); }},
    {"error-budget", "objective, window", "time allowed down", "px", "s",
     [](const double* a) { return laws::errorBudget(a[0], a[1]); }},
};

// The range that an argument of this kind must be in; empty if the value is in it.
Message unmetRange(char kind, double value) {
    if (kind == 'p') return value >= 0 && value <= 1 ? Message() : Message("from 0 to 1");
    const bool whole = value <= 10'000 && value == std::floor(value);
    if (kind == 'n') return whole && value >= 1 ? Message() : Message("a whole number from 1 to 10000");
    if (kind == 'z') return whole && value >= 0 ? Message() : Message("a whole number from 0 to 10000");
    return value >= 0 && std::isfinite(value) ? Message() : Message("at least 0");
}

std::vector<double> filledArguments(const LessonLaw& law, std::span<const double> arguments) {
    std::vector<double> filled(arguments.begin(), arguments.end());
    filled.resize(law.kinds.size());
    return filled;
}

}  // namespace

std::span<const LessonLaw> lessonLaws() {
    static const std::vector<LessonLaw> all = [] {
        std::vector<LessonLaw> rows(std::begin(kLessonLaws), std::end(kLessonLaws));
        rows.insert(rows.end(), lawsOfFailures().begin(), lawsOfFailures().end());
        return collectItems(courseFeatures(), &CourseFeature::addLaws, std::move(rows),
                            [](const LessonLaw& law) { return law.id; });
    }();
    return all;
}

const LessonLaw* findLessonLaw(std::string_view id) {
    for (const LessonLaw& law : lessonLaws())
        if (id == law.id) return &law;
    return nullptr;
}

Result<LessonMeasure> computeLaw(std::string_view id, std::span<const double> arguments) {
    const LessonLaw* law = findLessonLaw(id);
    if (law == nullptr) {
        std::vector<std::string> known;
        for (const LessonLaw& each : lessonLaws()) known.emplace_back(each.id);
        return failure(unknownWord(Message("formula"), id, known));
    }
    const std::string form = "law(\"" + std::string(id) + "\", " + law->arguments + ")";
    if (arguments.size() > law->kinds.size() || arguments.size() < std::min(law->kinds.find_first_of("XPNZ"), law->kinds.size()))
        return failure("this formula is written %1", {form});
    for (std::size_t i = 0; i < arguments.size(); ++i)
        if (const Message range = unmetRange(static_cast<char>(std::tolower(law->kinds[i])), arguments[i]); !range.empty())
            return failure("number %1 of %2 must be %3, not %4", {i + 1, form, range, formatNumber(arguments[i])});
    return LessonMeasure{law->compute(filledArguments(*law, arguments).data()), law->unit};
}

std::vector<LawFigure> figuresBesideLaw(const LessonLaw& law, std::span<const double> arguments) {
    return law.beside != nullptr ? law.beside(filledArguments(law, arguments).data()) : std::vector<LawFigure>{};
}

}  // namespace loom
