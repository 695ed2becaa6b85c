#include "core/features/crowd/model/dawid_skene.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <numbers>

#include "core/features/crowd/model/one_coin.h"

namespace loom {

namespace {

// Products of chances are kept as a value times kScale^-n. Four factors of at least kLeastFactor between two rescalings stay
// within a double.
constexpr double kLeastFactor = 0x1p-100, kScale = 0x1p400;
constexpr int kScaleBits = 400;
constexpr std::size_t kFactorsBetweenScalings = 4;

// The matrices may take 32 MB in any case, and up to 256 MB if there is an answer for every 64 cells; the posteriors 1 GB.
bool hasRoomForMatrices(const LabelSet& set) {
    const auto classes = static_cast<double>(set.classes.size());
    const double cells = std::clamp(64.0 * static_cast<double>(set.votes.size()), 0x1p22, 0x1p25);
    return static_cast<double>(set.workers.size()) * classes * classes <= cells &&
           static_cast<double>(set.items.size()) * classes <= 0x1p27;
}

// Among many items a few always go on moving, long after the labels have settled. So in a large set the mean change ends a fit
// too.
constexpr std::size_t kVotesOfLargeFit = 100'000;
constexpr double kSettledMeanChange = 1e-4;

// Summarises the largest posterior change of each item in one step.
struct PosteriorChanges {
    double greatest = 0, sum = 0, items = 0;
    void add(double change) {
        greatest = std::max(greatest, change);
        sum += change;
        ++items;
    }
};

// In both estimators, step() makes one M step and one E step.
class MatrixEstimator {
public:
    MatrixEstimator(const LabelSet& set, double smoothing, std::span<const Label> known)
        : byItem_(VoteGroups::byItem(set)),
          known_(known),
          classes_(set.classes.size()),
          smoothing_(smoothing),
          beliefs_(set.items.size() * classes_),
          matrices_(set.workers.size() * classes_ * classes_),
          products_(classes_),
          scalings_(classes_) {
        for (std::size_t item = 0; item < byItem_.size(); ++item) {
            if (isKnown(item))
                beliefOf(item)[known_[item]] = 1;
            else
                for (const VoteGroups::Entry& vote : byItem_[item])
                    beliefOf(item)[vote.label] += 1 / static_cast<double>(byItem_[item].size());
        }
    }

    PosteriorChanges step(DawidSkeneFit& fit) {
        countAnswers(fit.shares);
        for (std::size_t first = 0; first < matrices_.size(); first += classes_ * classes_) normaliseMatrix(&matrices_[first]);
        PosteriorChanges changes;
        double likelihood = 1, bits = 0;
        for (std::size_t item = 0; item < byItem_.size(); ++item) {
            if (byItem_[item].empty() || isKnown(item)) continue;
            prefetchAfter(item);
            const int scaled = multiplyChances(item, fit.shares);
            double sum = 0, change = 0;
            for (const double product : products_) sum += product;
            double* belief = beliefOf(item);
            for (std::size_t k = 0; k < classes_; ++k) {
                const double chance = products_[k] / sum;
                change = std::max(change, std::abs(chance - belief[k]));
                belief[k] = chance < 1 / kScale ? 0 : chance;  // subnormal numbers are slow
            }
            changes.add(change);
            int exponent = 0;
            likelihood = std::frexp(likelihood * sum, &exponent);
            bits += exponent - static_cast<double>(kScaleBits) * scaled;
        }
        fit.logLikelihood = std::log(likelihood) + bits * std::numbers::ln2;
        return changes;
    }

    Posteriors posteriors() {
        Posteriors all;
        std::vector<ClassChance> chances(classes_);
        for (std::size_t item = 0; item < byItem_.size(); ++item) {
            for (std::size_t k = 0; k < classes_; ++k) chances[k] = {static_cast<Label>(k), beliefOf(item)[k]};
            all.add(chances);
        }
        return all;
    }

private:
    [[nodiscard]] bool isKnown(std::size_t item) const { return !known_.empty() && known_[item] != kNoLabel; }
    double* beliefOf(std::size_t item) { return beliefs_.data() + item * classes_; }
    double* columnOf(const VoteGroups::Entry& vote) { return matrices_.data() + (vote.other * classes_ + vote.label) * classes_; }

    // The matrices of thousands of workers outgrow the caches.
    void prefetchAfter(std::size_t item) {
        if (item + 1 == byItem_.size()) return;
        for (const VoteGroups::Entry& vote : byItem_[item + 1]) {
            __builtin_prefetch(columnOf(vote));
            __builtin_prefetch(columnOf(vote) + classes_ - 1);
        }
    }

    void countAnswers(std::vector<double>& shares) {
        std::ranges::fill(matrices_, smoothing_);
        shares.assign(classes_, 0);
        double answered = 0;
        for (std::size_t item = 0; item < byItem_.size(); ++item) {
            if (byItem_[item].empty()) continue;
            prefetchAfter(item);
            ++answered;
            const double* belief = beliefOf(item);
            for (std::size_t k = 0; k < classes_; ++k) shares[k] += belief[k];
            for (const VoteGroups::Entry& vote : byItem_[item]) {
                double* column = columnOf(vote);
                for (std::size_t k = 0; k < classes_; ++k) column[k] += belief[k];
            }
        }
        for (double& share : shares) share /= std::max(answered, 1.0);
    }

    void normaliseMatrix(double* matrix) {
        double* sums = products_.data();
        std::fill_n(sums, classes_, 0);
        double* const end = matrix + classes_ * classes_;
        for (const double* column = matrix; column != end; column += classes_)
            for (std::size_t k = 0; k < classes_; ++k) sums[k] += column[k];
        for (double* column = matrix; column != end; column += classes_)
            for (std::size_t k = 0; k < classes_; ++k)
                column[k] = column[k] > 0 ? std::max(column[k] / sums[k], kLeastFactor) : 0;
    }

    void rescale() {
        for (std::size_t k = 0; k < classes_; ++k)
            if (products_[k] < 1 / kScale && products_[k] > 0) {
                products_[k] *= kScale;
                ++scalings_[k];
            }
    }

    // Leaves P(class and answers) kScale^n in products_, and gives n.
    int multiplyChances(std::size_t item, const std::vector<double>& shares) {
        double* products = products_.data();
        for (std::size_t k = 0; k < classes_; ++k) products[k] = shares[k] > 0 ? std::max(shares[k], kLeastFactor) : 0;
        std::ranges::fill(scalings_, 0);
        std::size_t factors = 1;
        for (const VoteGroups::Entry& vote : byItem_[item]) {
            if (factors++ % kFactorsBetweenScalings == 0) rescale();
            const double* column = columnOf(vote);
            for (std::size_t k = 0; k < classes_; ++k) products[k] *= column[k];
        }
        rescale();
        int least = std::numeric_limits<int>::max();
        for (std::size_t k = 0; k < classes_; ++k)
            if (products[k] > 0) least = std::min(least, scalings_[k]);
        for (std::size_t k = 0; k < classes_; ++k)
            if (scalings_[k] > least) products[k] = scalings_[k] == least + 1 ? products[k] / kScale : 0;
        return least;
    }

    const VoteGroups byItem_;
    const std::span<const Label> known_;
    const std::size_t classes_;
    const double smoothing_;
    std::vector<double> beliefs_;   // [item][class]
    std::vector<double> matrices_;  // [worker][said][truth]
    std::vector<double> products_;  // products and scalings are indexed by class
    std::vector<int> scalings_;
};

class OneCoinEstimator {
public:
    OneCoinEstimator(const LabelSet& set, std::span<const Label> known)
        : set_(set), byItem_(VoteGroups::byItem(set)), known_(known), posteriors_(voteShares(byItem_, set.classes.size())) {}

    // Laplace's rule keeps accuracies and shares from 0, for there are few answers to each.
    PosteriorChanges step(DawidSkeneFit& fit) {
        fit.shares.assign(set_.classes.size(), 1);
        auto sum = static_cast<double>(set_.classes.size());
        for (std::size_t item = 0; item < posteriors_.size(); ++item)
            for (const ClassChance& each : posteriors_[item]) {
                fit.shares[each.label] += each.chance;
                sum += each.chance;
            }
        for (double& share : fit.shares) share /= sum;
        WeighedVotes next = weighVotes(byItem_, accuraciesBy(set_, posteriors_, 1), fit.shares, known_);
        PosteriorChanges changes;
        for (std::size_t item = 0; item < posteriors_.size(); ++item) {
            double change = 0;
            for (const ClassChance& each : next.posteriors[item])
                change = std::max(change, std::abs(each.chance - posteriors_.chance(item, each.label)));
            if (!byItem_[item].empty()) changes.add(change);
        }
        posteriors_ = std::move(next.posteriors);
        fit.logLikelihood = next.logLikelihood;
        return changes;
    }

    Posteriors posteriors() { return std::move(posteriors_); }

private:
    const LabelSet& set_;
    const VoteGroups byItem_;
    const std::span<const Label> known_;
    Posteriors posteriors_;
};

template <class Estimator>
DawidSkeneFit maximiseLikelihood(Estimator estimator, bool isLarge, const DawidSkeneSettings& settings,
                                 const Progress* progress) {
    DawidSkeneFit fit;
    do {
        const PosteriorChanges changes = estimator.step(fit);
        fit.converged = changes.greatest < settings.tolerance || (isLarge && changes.sum < kSettledMeanChange * changes.items);
    } while (++fit.iterations < settings.iterations && !fit.converged && !Progress::cancelled(progress));
    fit.posteriors = estimator.posteriors();
    return fit;
}

}  // namespace

DawidSkeneFit fitDawidSkene(const LabelSet& set, const DawidSkeneSettings& settings, std::span<const Label> known,
                            const Progress* progress) {
    const bool isLarge = set.votes.size() >= kVotesOfLargeFit;
    if (hasRoomForMatrices(set))
        return maximiseLikelihood(MatrixEstimator(set, settings.smoothing, known), isLarge, settings, progress);
    DawidSkeneFit fit = maximiseLikelihood(OneCoinEstimator(set, known), isLarge, settings, progress);
    fit.oneCoin = true;
    return fit;
}

}  // namespace loom
