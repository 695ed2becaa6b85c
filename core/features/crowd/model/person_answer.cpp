#include "core/features/crowd/model/person_answer.h"

#include <algorithm>
#include <cmath>

#include "core/base/hash.h"
#include "core/base/portable.h"
#include "core/base/rng.h"

namespace loom {
namespace {

// An adversary's accuracy as a share of the accuracy of guessing. With two classes, an adversary is wrong as often as a normal
// person is right.
constexpr double kAdversaryShare = 0.4;
constexpr double kShortestAnswer = 1e-6;  // s

double guessingChance(std::size_t classes) { return 1 / static_cast<double>(classes); }

double restedAccuracy(const Person& person, std::size_t classes, Label truth) {
    const double unstated = guessingChance(classes) * (person.kind == PersonKind::adversary ? kAdversaryShare : 1);
    return (truth == 0 ? person.specificity : person.sensitivity).value_or(person.accuracy.value_or(unstated));
}

// The accuracy of the answers that do not come from bias. The curve is Birnbaum's three-parameter logistic model of item response
// theory.
double unbiasedChance(const Person& person, const AskedItem& item, double tiredness) {
    if (item.classes < 2) return 1;
    const double guessing = guessingChance(item.classes);
    double right = restedAccuracy(person, item.classes, item.truth);
    if (item.difficulty != 0) {
        const double best = right >= guessing ? 1 : 0;
        const double known = (right - guessing) / (best - guessing);  // logistic(skill)
        const double odds = portable(std::exp(std::clamp(item.difficulty, -80.0, 80.0)));
        right = guessing + (best - guessing) * known / (known + (1 - known) * odds);
    }
    return right > guessing ? std::max(guessing, right - tiredness) : std::min(guessing, right + tiredness);
}

Label favouriteOf(const Person& person, std::size_t classes) { return static_cast<Label>(person.favourite % classes); }

}  // namespace

void Practice::note(const Person& person, Time shown, Time answered) {
    if (answers_ == 0 || shown - last_ >= kBreak) {
        began_ = shown;
        tiredAnswers_ = 0;
    }
    ++answers_;
    if ((answered - began_).seconds() > person.fresh) ++tiredAnswers_;
    last_ = answered;
}

double Practice::tiredness(const Person& person, Time shown) const {
    return shown - last_ >= kBreak ? 0 : std::min(person.tiredBy, person.tiring * tiredAnswers_ / 10);
}

PersonReply replyOf(const Person& person, const AskedItem& item, std::uint64_t seed, const Practice& practice, Time shown) {
    // Every draw is made, used or not, so that one trait does not move the draws of another.
    RandomStream random(seed, Purpose::answers, mix64(person.key) + item.number);
    const bool right = random.uniform() < unbiasedChance(person, item, practice.tiredness(person, shown));
    const bool biased = random.uniform() < person.bias;
    const bool abandoned = random.uniform() < person.abandon;
    const double luck = portable(random.logNormal(0, person.sigma));
    const std::size_t wrong = (item.truth + 1 + random.below(std::max<std::size_t>(item.classes, 2) - 1)) % item.classes;
    const double learnt = person.learning == 0 ? 1 : portable(std::pow(practice.answers() + 1.0, -person.learning));
    const Label honest = right ? item.truth : static_cast<Label>(wrong);
    return {.label = biased ? favouriteOf(person, item.classes) : honest,
            .seconds = std::max(kShortestAnswer, person.time * item.length * learnt * luck),
            .abandoned = abandoned};
}

double chanceOfRight(const Person& person, const AskedItem& item, double tiredness) {
    const double byBias = favouriteOf(person, item.classes) == item.truth ? person.bias : 0;
    return byBias + (1 - person.bias) * unbiasedChance(person, item, tiredness);
}

double accuracyOf(const Person& person, std::size_t classes) {
    const double first = unbiasedChance(person, {.classes = classes, .truth = 0}, 0);
    const double others = unbiasedChance(person, {.classes = classes, .truth = 1}, 0);
    const double share = guessingChance(classes);
    return person.bias * share + (1 - person.bias) * (others + (first - others) * share);
}

bool isOneCoin(const Person& person) {
    const auto stated = [&](const std::optional<double>& own) { return own ? own : person.accuracy; };
    return person.bias == 0 && stated(person.specificity) == stated(person.sensitivity);
}

double meanAnswerTime(const Person& person, double answers) {
    // The sum of n^-b: its first terms, and the midpoint rule's integral for the rest.
    constexpr int kExactTerms = 8;
    const double count = std::max(1.0, answers), b = person.learning;
    const int terms = static_cast<int>(std::min<double>(count, kExactTerms));
    const auto integral = [b](double n) { return b == 1 ? std::log(n) : std::pow(n, 1 - b) / (1 - b); };
    double sum = integral(count + 0.5) - integral(terms + 0.5);
    for (int n = 1; n <= terms; ++n) sum += std::pow(n, -b);
    return person.time * portable(std::exp(person.sigma * person.sigma / 2) * sum / count);
}

}  // namespace loom
