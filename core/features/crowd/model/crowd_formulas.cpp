#include "core/features/crowd/model/crowd_formulas.h"

#include <algorithm>
#include <cmath>
#include <vector>

#include "core/model/laws/numerics.h"
#include "core/features/crowd/model/redundancy.h"

namespace loom::laws {

double majorityAccuracy(double accuracy, int voters) {
    return (binomialTail(voters, voters / 2 + 1, accuracy) + binomialTail(voters, (voters + 1) / 2, accuracy)) / 2;
}

int votersFor(double accuracy, double target) {
    for (int n = 1; n <= 10001; n += 2)
        if (majorityAccuracy(accuracy, n) >= target) return n;
    return 0;
}

Sequential leadBy(double accuracy, int lead) {
    const double p = 1 / (1 + std::pow((1 - accuracy) / accuracy, lead));
    if (accuracy == 0.5) return {p, static_cast<double>(lead) * lead};
    return {p, lead * (2 * p - 1) / (2 * accuracy - 1)};
}

Sequential firstTo(double accuracy, int quorum) {
    Sequential out;
    const double wrong = 1 - accuracy;
    for (int j = 0; j < quorum; ++j) {
        const double ways = binomial(quorum - 1 + j, j);
        const double right = ways * std::pow(accuracy, quorum) * std::pow(wrong, j);
        const double bad = ways * std::pow(wrong, quorum) * std::pow(accuracy, j);
        out.accuracy += right;
        out.answers += (quorum + j) * (right + bad);
    }
    return out;
}

double answersForPoints(double accuracy, double missing) { return missing > 0 ? std::ceil(missing) / accuracy : 0; }

double trustedShare(double valid, int results, int needed) { return chanceOfTrust(valid, results, needed, 1); }

// The sum of n^-b as its first term and the integral over the rest.
double answeringTime(double answers, double people, double mean, double learning) {
    const double each = std::max(answers / people, 1.0), power = 1 - learning;
    return mean * (1 + (power == 0 ? std::log((each + 0.5) / 1.5) : (std::pow(each + 0.5, power) - std::pow(1.5, power)) / power));
}

double voteWeight(double accuracy, int classes) { return std::log((classes - 1) * accuracy / (1 - accuracy)); }

double goldPass(double accuracy, int questions, int needed) { return binomialTail(questions, needed, accuracy); }

double costPerItem(double answers, double fee, double platformShare, double goldShare) {
    return answers * fee * (1 + platformShare) / (1 - goldShare);
}

}  // namespace loom::laws
