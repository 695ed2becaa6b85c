#include "app/features/crowd/course/crowd_laws.h"

#include <algorithm>
#include <cmath>

#include "core/features/crowd/model/crowd_formulas.h"
#include "core/features/crowd/model/redundancy.h"
#include "core/model/laws/tails.h"

namespace loom {

namespace {

using CrowdLawFigures = std::vector<LawFigure>;

int classesOfNumber(double number) { return std::max(static_cast<int>(number), 2); }

// The arguments are accuracy, limit, classes and maximum answers (0: unlimited). Asks until `count` of the votes reaches the
// limit.
laws::Sequential askedUntil(const double* a, double most, double (*count)(const laws::VoteCounts&)) {
    const auto outcome = laws::votingOutcome({a[0], classesOfNumber(a[2])}, [&](const laws::VoteCounts& votes) {
        const bool enough = count(votes) >= a[1] || (most > 0 && votes.answers >= most);
        return enough ? laws::AfterVotes::decide : laws::AfterVotes::askAnother;
    });
    return outcome ? laws::Sequential{outcome->right, outcome->answers} : laws::Sequential{NAN, NAN};
}

double pluralityOfNumbers(const double* a) {
    if (a[2] <= 2) return laws::majorityAccuracy(a[0], static_cast<int>(a[1]));
    return askedUntil(a, 0, [](const laws::VoteCounts& votes) { return static_cast<double>(votes.answers); }).accuracy;
}

laws::Sequential leadOfNumbers(const double* a) {
    if (a[2] <= 2 && a[3] == 0) return laws::leadBy(a[0], static_cast<int>(a[1]));
    return askedUntil(a, a[3], [](const laws::VoteCounts& votes) { return votes.first() - votes.second(); });
}

laws::Sequential quorumOfNumbers(const double* a) {
    if (a[2] <= 2 && a[3] == 0) return laws::firstTo(a[0], static_cast<int>(a[1]));
    return askedUntil(a, a[3], [](const laws::VoteCounts& votes) { return votes.first(); });
}

constexpr LessonLaw kLawsOfCrowds[] = {
    {"condorcet", "accuracy, voters[, classes]", "accuracy of the majority", "pnN", "%", pluralityOfNumbers},
    {"voters-for", "accuracy, target", "least odd number of voters", "pp", "",
     [](const double* a) -> double {
         const int voters = laws::votersFor(a[0], a[1]);
         return voters > 0 ? static_cast<double>(voters) : INFINITY;
     }},
    {"lead-by", "accuracy, lead[, classes, most answers]", "accuracy of the decision", "pnNN", "%",
     [](const double* a) { return leadOfNumbers(a).accuracy; },
     [](const double* a) {
         return CrowdLawFigures{{"answers", leadOfNumbers(a).answers}};
     }},
    {"first-to", "accuracy, quorum[, classes, most answers]", "accuracy of the decision", "pnNN", "%",
     [](const double* a) { return quorumOfNumbers(a).accuracy; },
     [](const double* a) {
         return CrowdLawFigures{{"answers", quorumOfNumbers(a).answers}};
     }},
    {"points", "accuracy, points[, points from models]", "answers", "pxX", "",
     [](const double* a) { return laws::answersForPoints(a[0], a[1] - a[2]); }},
    {"adaptive-replication", "chance of a valid result, results", "share that is not checked", "pn", "%",
     [](const double* a) { return laws::trustedShare(a[0], static_cast<int>(a[1])); }},
    {"weighted-vote", "accuracy[, classes]", "weight of a vote", "pN", "",
     [](const double* a) { return laws::voteWeight(a[0], classesOfNumber(a[1])); }},
    {"gold", "accuracy, questions, needed", "chance to pass", "pnz", "%",
     [](const double* a) { return laws::goldPass(a[0], static_cast<int>(a[1]), static_cast<int>(a[2])); }},
    {"answer-cost", "answers, pay[, fee, share of gold items]", "cost of an item", "xxXP", "",
     [](const double* a) { return laws::costPerItem(a[0], a[1], a[2], a[3]); }},
    {"response-time", "median, sigma, asked, needed", "mean wait", "xxnn", "s",
     [](const double* a) -> double {
         if (a[3] > a[2]) return NAN;
         return laws::orderStatisticLogNormal(static_cast<int>(a[2]), static_cast<int>(a[3]), std::log(a[0]), a[1]);
     }},
    {"answering-time", "answers, people, mean time[, learning]", "time for all", "xxxP", "s",
     [](const double* a) { return laws::answeringTime(a[0], a[1], a[2], a[3]); }},
};

}  // namespace

std::span<const LessonLaw> lawsOfCrowds() { return kLawsOfCrowds; }

}  // namespace loom
