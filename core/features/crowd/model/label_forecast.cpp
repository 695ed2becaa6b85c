#include "core/features/crowd/model/label_forecast.h"

#include <algorithm>
#include <cmath>
#include <limits>

#include "core/base/ranges.h"
#include "core/base/shuffle.h"
#include "core/base/stable_sort.h"
#include "core/features/crowd/model/label_model.h"

namespace loom {

namespace {

constexpr std::uint32_t kAllRecorded = std::numeric_limits<std::uint32_t>::max();
constexpr std::uint32_t kFewerAnswers[] = {1, 2, 3, 5, 10, 20, 50, 200};
constexpr std::uint32_t kMaxFurtherPoints = 5;
// Limits on answers times classes, for one draw and for all draws, unless the minimum of draws needs more. They allow about a
// second.
constexpr double kForecastWork = 5e5;
constexpr double kFewestDraws = 3, kMaxDraws = 40;
constexpr double kForecastTolerance = 1e-3;  // labels have settled long before posteriors do
constexpr std::size_t kFewestPools = 200;
constexpr int kTriesForAnotherWorker = 8;

// An item keeps at most `kept` of its answers and gets `more`.
struct AnswerBudget {
    std::uint32_t kept = kAllRecorded, more = 0;
};

std::vector<AnswerBudget> answerBudgets(double answersPerItem, std::uint32_t more) {
    std::vector<AnswerBudget> budgets;
    for (const std::uint32_t kept : kFewerAnswers)
        if (kept + 0.5 <= answersPerItem) budgets.push_back({kept, 0});
    const std::uint32_t steps = std::min(more, kMaxFurtherPoints);
    for (std::uint32_t step = 0; step <= steps; ++step) budgets.push_back({kAllRecorded, step * more / std::max(steps, 1U)});
    return budgets;
}

// The mean plus and minus 1.645 standard deviations. With few draws, the deviation is at least the binomial one.
ShareBand bandOfDraws(const std::vector<double>& shares, double items, double shift) {
    const auto draws = static_cast<double>(shares.size());
    double mean = 0, variance = 0;
    for (const double share : shares) mean += share / draws;
    for (const double share : shares) variance += (share - mean) * (share - mean) / (draws - 1);
    if (draws < 10) variance = std::max(variance, mean * (1 - mean) / items);
    const auto shifted = [&](double deviations) { return std::clamp(mean + shift + deviations * std::sqrt(variance), 0.0, 1.0); };
    return {shifted(0), shifted(-1.645), shifted(1.645)};
}

class AnswerForecaster {
public:
    AnswerForecaster(const LabelSet& set, const LabelStudy& study, const LabelStudySettings& settings)
        : set_(set),
          study_(study),
          settings_(settings),
          more_(std::min(settings.more, kMaxFurtherAnswers)),
          byItem_(VoteGroups::byItem(set)),
          items_(sampleOfItems()),
          model_(study, set.classes.size(), byItem_, items_),
          answers_(items_.size()),
          drawn_{std::vector<std::string>(items_.size()), {}, set.classes, {}, std::vector<Label>(items_.size())} {
        poolWorkers();
        for (const std::uint32_t item : items_)
            eases_.push_back(isKnown(item) ? model_.easesOf(set.truth[item], byItem_[item]) : model_.easesOf(0, {}));
        const bool onlyModels = study.modelAnswers == set.votes.size();
        for (const Vote& vote : set.votes)
            if (onlyModels || !set.workers[vote.worker].isModel) asked_.push_back(vote.worker);
    }

    LabelForecast forecast(const Progress* progress) {
        const std::vector<AnswerBudget> budgets = answerBudgets(answersPerItem(kAllRecorded), more_);
        LabelForecast forecast{{}, 0, drawCount(), static_cast<std::uint32_t>(items_.size()), model_.spread()};
        std::vector<ByAggregation<std::vector<double>>> shares(budgets.size());
        for (std::uint32_t draw = 0; draw < forecast.draws; ++draw) {
            RandomStream random(settings_.seed, Purpose::answers, draw);
            for (std::size_t place = 0; place < items_.size(); ++place) drawItem(place, random);
            for (std::size_t point = 0; point < budgets.size(); ++point) {
                if (Progress::cancelled(progress)) return forecast;
                keepAnswers(budgets[point]);
                for (std::size_t method = 0; method < shares[point].size(); ++method)
                    shares[point][method].push_back(shareRight(kAggregations[method], progress));
            }
        }
        while (budgets[forecast.now].kept != kAllRecorded) ++forecast.now;
        for (std::size_t point = 0; point < budgets.size(); ++point)
            forecast.points.push_back(pointOf(budgets[point], shares[point], shares[forecast.now]));
        return forecast;
    }

private:
    [[nodiscard]] bool isKnown(std::uint32_t item) const { return !set_.truth.empty() && set_.truth[item] != kNoLabel; }
    [[nodiscard]] double answered() const { return static_cast<double>(study_.hardest.size()); }
    [[nodiscard]] double workOf(std::uint32_t item) const {
        const double classes = study_.fit.oneCoin ? 10 : static_cast<double>(set_.classes.size());
        return static_cast<double>(byItem_[item].size() + more_) * classes;
    }

    [[nodiscard]] double answersPerItem(std::uint32_t kept) const {
        double answers = 0;
        for (const ItemResult& item : study_.items) answers += std::min(item.answers, kept);
        return answers / answered();
    }

    [[nodiscard]] std::vector<std::uint32_t> sampleOfItems() const {
        std::vector<std::uint32_t> items = study_.hardest;
        RandomStream random(settings_.seed, Purpose::items, 0);
        randomShuffle(items, random);
        std::size_t count = 0;
        for (double work = 0; count < items.size() && work < kForecastWork;) work += workOf(items[count++]);
        items.resize(count);
        return items;
    }

    // In a sample each worker would have few answers, and be known less well than in the set. So workers of about the same
    // accuracy count as one, who has as many answers as each of them has in the set.
    void poolWorkers() {
        std::vector<std::uint32_t> order = study_.ranking;
        const std::vector<double>& accuracies = study_.by(Aggregation::dawidSkene).verdicts.accuracy;
        stableSort(order, {}, [&](std::uint32_t worker) { return study_.workers[worker].answers > 0 ? accuracies[worker] : 0; });
        pools_.resize(order.size());
        const std::size_t fewest = std::min(order.size(), kFewestPools);
        const std::size_t count = std::max(order.size() * items_.size() / study_.hardest.size(), fewest);
        for (std::size_t place = 0; place < order.size(); ++place)
            pools_[order[place]] = static_cast<std::uint32_t>(place * count / order.size());
        drawn_.workers.resize(count);
    }

    [[nodiscard]] std::uint32_t drawCount() const {
        const std::size_t classes = study_.fit.oneCoin ? 1 : set_.classes.size();
        auto work = static_cast<double>(drawn_.workers.size() * classes * classes);
        for (const std::uint32_t item : items_) work += workOf(item);
        return static_cast<std::uint32_t>(std::clamp(kForecastWork / work, kFewestDraws, kMaxDraws));
    }

    Label drawTruth(std::uint32_t item, RandomStream& random) const {
        double rest = random.uniform();
        for (const ClassChance& each : study_.reference[item])
            if ((rest -= each.chance) < 0) return each.label;
        return study_.reference.likeliest(item).label;
    }

    // Draws a worker in proportion to their number of answers. If nearly all have answered the item, one of them stands for a
    // similar new worker.
    std::uint32_t drawWorker(const std::vector<VoteGroups::Entry>& answers, RandomStream& random) const {
        for (int tries = 1;; ++tries) {
            const std::uint32_t worker = asked_[random.below(asked_.size())];
            if (tries == kTriesForAnotherWorker || ranges::find(answers, worker, &VoteGroups::Entry::other) == answers.end())
                return worker;
        }
    }

    // Draws the recorded answers in random order, followed by the additional ones.
    void drawItem(std::size_t place, RandomStream& random) {
        const std::uint32_t item = items_[place];
        const Label truth = drawn_.truth[place] = drawTruth(item, random);
        const std::size_t ease = FittedAnswers::drawEase(eases_[place], random);
        std::vector<VoteGroups::Entry>& answers = answers_[place];
        answers.assign(byItem_[item].begin(), byItem_[item].end());
        randomShuffle(answers, random);
        if (!isKnown(item))
            for (VoteGroups::Entry& answer : answers) answer.label = model_.drawAnswer(answer.other, truth, ease, {}, random);
        for (std::uint32_t added = 0; added < more_; ++added) {
            const std::uint32_t worker = drawWorker(answers, random);
            answers.push_back({worker, model_.drawAnswer(worker, truth, ease, answers, random)});
        }
    }

    void keepAnswers(const AnswerBudget& budget) {
        drawn_.votes.clear();
        for (std::uint32_t place = 0; place < items_.size(); ++place) {
            const std::size_t count = std::min(study_.items[items_[place]].answers, budget.kept) + budget.more;
            for (const VoteGroups::Entry& answer : std::span(answers_[place]).first(count))
                drawn_.votes.push_back({place, pools_[answer.other], answer.label});
        }
    }

    double shareRight(Aggregation method, const Progress* progress) const {
        DawidSkeneSettings quick = settings_.dawidSkene;
        quick.tolerance = std::max(quick.tolerance, kForecastTolerance);
        const std::vector<Label> labels = aggregate(drawn_, method, quick, progress).labels;
        double right = 0;
        for (std::size_t place = 0; place < labels.size(); ++place) right += labels[place] == drawn_.truth[place];
        return right / static_cast<double>(labels.size());
    }

    // Where all truths are known, the curve of a sample is moved to pass through what the whole set gave.
    [[nodiscard]] ForecastPoint pointOf(const AnswerBudget& budget, const ByAggregation<std::vector<double>>& shares,
                                        const ByAggregation<std::vector<double>>& now) const {
        const bool allKnown = study_.judged == study_.hardest.size();
        const double answers = answersPerItem(budget.kept) + budget.more;
        const double paid =
            budget.more > 0 ? 1 : 1 - static_cast<double>(study_.modelAnswers) / static_cast<double>(set_.votes.size());
        ForecastPoint point{answers,
                            budget.more,
                            settings_.price((answers - answersPerItem(kAllRecorded)) * answered() * paid),
                            allKnown && budget.more == 0,
                            {}};
        for (std::size_t method = 0; method < shares.size(); ++method) {
            const double found = study_.methods[method].right / answered();
            point.accuracy[method] =
                point.measured && budget.kept == kAllRecorded
                    ? ShareBand{found, found, found}
                    : bandOfDraws(shares[method], static_cast<double>(items_.size()), allKnown ? found - now[method].front() : 0);
        }
        return point;
    }

    const LabelSet& set_;
    const LabelStudy& study_;
    const LabelStudySettings& settings_;
    const std::uint32_t more_;
    const VoteGroups byItem_;
    const std::vector<std::uint32_t> items_;  // the sampled items; the members below are indexed by position here
    const FittedAnswers model_;
    std::vector<FittedAnswers::EaseChances> eases_;
    std::vector<std::vector<VoteGroups::Entry>> answers_;
    LabelSet drawn_;
    std::vector<std::uint32_t> pools_;  // maps a worker of the set to the pooled worker in drawn_
    std::vector<std::uint32_t> asked_;  // the worker of each answer of a person
};

}  // namespace

LabelForecast forecastAnswers(const LabelSet& set, const LabelStudy& study, const LabelStudySettings& settings,
                              const Progress* progress) {
    return study.hardest.empty() || Progress::cancelled(progress) ? LabelForecast{}
                                                                  : AnswerForecaster(set, study, settings).forecast(progress);
}

}  // namespace loom
