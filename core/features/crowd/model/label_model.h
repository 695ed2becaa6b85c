// A model of the answers of a label set, from which further ones are drawn. Inside core/features/crowd/model only.
#pragma once

#include <array>
#include <span>

#include "core/base/rng.h"
#include "core/features/crowd/model/label_study.h"

namespace loom {

// A worker is right on a class as often as the study found; an item adds its ease to everybody's log odds (Rasch 1960), and eases
// are normal. The study must outlive this object.
class FittedAnswers {
public:
    static constexpr std::size_t kEases = 11;  // evenly from -2.5 to 2.5 deviations
    using EaseChances = std::array<double, kEases>;
    using Answers = std::span<const VoteGroups::Entry>;

    // Fits the standard deviation of the eases to the answers to `items` by maximum likelihood.
    FittedAnswers(const LabelStudy& study, std::size_t classes, const VoteGroups& byItem, std::span<const std::uint32_t> items);

    [[nodiscard]] double spread() const { return spread_; }
    // The distribution of the ease of an item with these answers, which may be none.
    [[nodiscard]] EaseChances easesOf(Label truth, Answers answers) const;
    static std::size_t drawEase(const EaseChances& chances, RandomStream& random);
    // A wrong answer tends to repeat a wrong one of `earlier`.
    Label drawAnswer(std::uint32_t worker, Label truth, std::size_t ease, Answers earlier, RandomStream& random) const;

private:
    void fitRepetition(const VoteGroups& byItem, std::span<const std::uint32_t> items);
    void setSpread(double spread);
    [[nodiscard]] double oddsOfRight(std::uint32_t worker, Label truth) const;
    // P(ease and answers) is chances[ease] 2^result.
    double weighEases(Label truth, Answers answers, EaseChances& chances) const;
    Label drawError(std::uint32_t worker, Label truth, Answers earlier, RandomStream& random) const;

    const LabelStudy& study_;
    std::size_t classes_;
    std::vector<double> pooled_;  // by class: the accuracy of all workers
    double spread_ = 0, steepness_ = 1;
    double repetition_ = 0;             // the chance that an item's second error is drawn as a copy of its first
    EaseChances priors_{}, factors_{};  // the factors multiply the odds
};

}  // namespace loom
