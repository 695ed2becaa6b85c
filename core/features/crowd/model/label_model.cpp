#include "core/features/crowd/model/label_model.h"

#include <algorithm>
#include <cmath>
#include <numeric>

#include "core/base/portable.h"
#include "core/base/ranges.h"
#include "core/features/crowd/model/class_tally.h"

namespace loom {

namespace {

// An assumed prior: the behaviour of all workers together weighs as much as this many of a worker's own answers.
constexpr double kPooledAnswers = 2;
constexpr double kSpreadStep = 0.25, kWidestSpread = 3;
constexpr std::size_t kMaxVotesForSpread = 20'000;

double deviationsOfEase(std::size_t ease) { return (static_cast<double>(ease) - (FittedAnswers::kEases - 1) / 2.0) / 2; }

// Draws a label in proportion to the row's errors; kNoLabel with the weight `others`.
Label drawErrorOfRow(std::span<const Confusion::Cell> row, double others, RandomStream& random) {
    double rest = others;
    for (const Confusion::Cell& cell : row) rest += cell.said != cell.truth ? cell.count : 0;
    rest *= random.uniform();
    for (const Confusion::Cell& cell : row)
        if (cell.said != cell.truth && (rest -= cell.count) < 0) return cell.said;
    return kNoLabel;
}

}  // namespace

FittedAnswers::FittedAnswers(const LabelStudy& study, std::size_t classes, const VoteGroups& byItem,
                             std::span<const std::uint32_t> items)
    : study_(study), classes_(classes) {
    for (Label label = 0; label < static_cast<Label>(classes); ++label)
        pooled_.push_back((study.confusion.count(label, label) + 0.5) / (study.confusion.answers(label) + 1));
    for (std::size_t ease = 0; ease < kEases; ++ease)
        priors_[ease] = portable(std::exp(-std::pow(deviationsOfEase(ease), 2) / 2));

    fitRepetition(byItem, items);
    // The likelihood has one peak.
    for (double best = -INFINITY, spread = 0; spread <= kWidestSpread; spread += kSpreadStep) {
        setSpread(spread);
        double bits = 0;
        EaseChances chances{};
        for (std::size_t i = 0, votes = 0; i < items.size() && votes < kMaxVotesForSpread; votes += byItem[items[i++]].size()) {
            bits += weighEases(study.reference.likeliest(items[i]).label, byItem[items[i]], chances);
            bits += portable(std::log2(std::accumulate(chances.begin(), chances.end(), 0.0)));
        }
        if (bits <= best) {
            setSpread(spread - kSpreadStep);
            break;
        }
        best = bits;
    }
}

// Fits the correlation of a Polya urn: how much more often two errors agree on one item than on two items of the same class.
void FittedAnswers::fitRepetition(const VoteGroups& byItem, std::span<const std::uint32_t> items) {
    std::vector<double> squares(classes_), errors(classes_);
    for (const Confusion::Cell& cell : study_.confusion.cells) {
        if (cell.said == cell.truth) continue;
        squares[cell.truth] += cell.count * cell.count;
        errors[cell.truth] += cell.count;
    }
    ClassTally tally(classes_);
    double pairs = 0, agreeing = 0, byChance = 0;
    for (const std::uint32_t item : items) {
        const Label truth = study_.reference.likeliest(item).label;
        double wrong = 0;
        for (const auto& [label, count] : tally.count(byItem[item])) {
            if (label == truth) continue;
            wrong += count;
            agreeing += count * (count - 1);
        }
        pairs += wrong * (wrong - 1);
        if (wrong > 1) byChance += wrong * (wrong - 1) * squares[truth] / (errors[truth] * errors[truth]);
    }
    repetition_ = std::clamp((agreeing - byChance) / (pairs - byChance + 1), 0.0, 1.0);
}

// Eases pull the mean accuracy towards a half. Steeper log odds make up for it (Zeger, Liang and Albert 1988).
void FittedAnswers::setSpread(double spread) {
    spread_ = spread;
    steepness_ = std::sqrt(1 + 0.346 * spread * spread);
    for (std::size_t ease = 0; ease < kEases; ++ease) factors_[ease] = portable(std::exp(spread * deviationsOfEase(ease)));
}

double FittedAnswers::oddsOfRight(std::uint32_t worker, Label truth) const {
    const Confusion& own = study_.workers[worker].confusion;
    const double right = (own.count(truth, truth) + kPooledAnswers * pooled_[truth]) / (own.answers(truth) + kPooledAnswers);
    return portable(std::pow(right / (1 - right), steepness_));
}

double FittedAnswers::weighEases(Label truth, Answers answers, EaseChances& chances) const {
    chances = priors_;
    std::array<int, kEases> bits{};
    for (const VoteGroups::Entry& answer : answers) {
        const double usual = oddsOfRight(answer.other, truth);
        for (std::size_t ease = 0; ease < kEases; ++ease) {
            const double odds = usual * factors_[ease];
            int exponent = 0;
            chances[ease] = std::frexp(chances[ease] * (answer.label == truth ? odds : 1) / (1 + odds), &exponent);
            bits[ease] += exponent;
        }
    }
    const int most = std::ranges::max(bits);
    for (std::size_t ease = 0; ease < kEases; ++ease) chances[ease] = std::ldexp(chances[ease], bits[ease] - most);
    return most;
}

FittedAnswers::EaseChances FittedAnswers::easesOf(Label truth, Answers answers) const {
    EaseChances chances{};
    weighEases(truth, answers, chances);
    return chances;
}

std::size_t FittedAnswers::drawEase(const EaseChances& chances, RandomStream& random) {
    double rest = random.uniform() * std::accumulate(chances.begin(), chances.end(), 0.0);
    std::size_t ease = 0;
    while (ease + 1 < kEases && (rest -= chances[ease]) > 0) ++ease;
    return ease;
}

Label FittedAnswers::drawAnswer(std::uint32_t worker, Label truth, std::size_t ease, Answers earlier,
                                RandomStream& random) const {
    const double odds = oddsOfRight(worker, truth) * factors_[ease];
    return classes_ < 2 || random.uniform() * (1 + odds) < odds ? truth : drawError(worker, truth, earlier, random);
}

// Draws a wrong label from the item's errors, else the worker's, else everybody's, else evenly.
Label FittedAnswers::drawError(std::uint32_t worker, Label truth, Answers earlier, RandomStream& random) const {
    const auto isWrong = [truth](const VoteGroups::Entry& answer) { return answer.label != truth; };
    double rest = random.uniform() * (static_cast<double>(ranges::count_if(earlier, isWrong) - 1) * repetition_ + 1);
    for (const VoteGroups::Entry& answer : earlier)
        if (isWrong(answer) && (rest -= repetition_) < 0) return answer.label;
    for (const Confusion* confusion : {&study_.workers[worker].confusion, &study_.confusion})
        if (const Label said = drawErrorOfRow(confusion->row(truth), kPooledAnswers, random); said != kNoLabel) return said;
    return static_cast<Label>((truth + 1 + random.below(classes_ - 1)) % classes_);
}

}  // namespace loom
