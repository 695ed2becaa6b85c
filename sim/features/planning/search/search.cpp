#include "sim/features/planning/search/search.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <set>
#include <tuple>
#include <utility>

#include "core/base/function.h"
#include "core/base/stable_sort.h"
#include "sim/features/planning/search/added_nodes.h"
#include "sim/features/planning/subject/log_subject.h"
#include "sim/features/planning/subject/round_values.h"

namespace loom {

namespace {

// A configuration is looked at a dozen times at most, so one that is enough is dropped with a probability of about 1 % at most.
constexpr double kHopelessLevel = 0.001;
constexpr double kWiderInterval = 1.7;  // from 95 % to 99.9 %, for the same reason
constexpr double kIndifference = 0.01;  // no runs are spent to find a gain below this share of the objective
constexpr double kShareSureWithin = 0.02;
constexpr std::size_t kLeastPairedRuns = 8, kRivalRuns = 200;
constexpr double kMaxGrowth = 64, kMaxGrownSize = 100'000;

// The mean of one configuration's objective minus another's under the same seeds, and half its 95 % interval.
struct ObjectiveGap {
    double mean = 0, half95 = 0;
};

// Each step returns false when the runner has stopped.
class CellRace {
public:
    CellRace(const PlanQuestion& question, RunCache& cache, Progress& progress, Function<void(const PlanResult&)> publish)
        : result_{question}, runner_(result_.question, cache, progress), publish_(std::move(publish)) {}

    Status run() {
        const double largest = question().growsSizes ? settingNumber(question().axes.front().values.back()) : 0;
        if (const std::optional<Setting> added = chooseNodes(runner_)) result_.question.settings.push_back(*added);
        while (!result_.settled && runEveryCellOnce()) {
            if (Status measured = checkMeasuresExist(); !measured) return measured;
            if (!race()) break;
            if (addSizes(largest)) continue;
            if (!confirm()) break;
        }
        publishNews();
        return runner_.status();
    }

private:
    [[nodiscard]] const PlanQuestion& question() const { return result_.question; }
    [[nodiscard]] std::string keyOf(std::size_t cell) const { return settingsText(cells_[cell].point); }

    // Publishes only before it has to simulate, so that steps whose runs are known do not flicker.
    void publishNews() {
        if (!std::exchange(news_, false)) return;
        result_.outcomes = cells_;
        result_.runs = 0;
        for (std::size_t cell = 0; cell < cells_.size(); ++cell) {
            result_.runs += cells_[cell].runs;
            const auto fresh = confirmed_.empty() ? confirmed_.end() : confirmed_.find(keyOf(cell));
            if (fresh == confirmed_.end()) continue;
            result_.outcomes[cell] = fresh->second;
            result_.runs += fresh->second.runs;
        }
        publish_(result_);
    }

    bool extend(const std::vector<std::pair<std::size_t, std::size_t>>& runsOfCells) {
        std::vector<RunRequest> requests;
        requests.reserve(runsOfCells.size());
        for (const auto& [cell, runs] : runsOfCells) requests.push_back({cells_[cell].point, 0, runs});
        if (runner_.cache().lacks(requests)) publishNews();
        std::vector<PlanOutcome> outcomes = runner_.outcomes(requests);
        if (runner_.stopped()) return false;
        for (std::size_t i = 0; i < outcomes.size(); ++i) cells_[runsOfCells[i].first] = std::move(outcomes[i]);
        choose();
        news_ = true;
        return true;
    }

    // Coarse to fine over the grid, so that an early answer is near the last.
    bool runEveryCellOnce() {
        const std::size_t count = question().cellCount();
        std::map<std::string, PlanOutcome> known;
        for (PlanOutcome& cell : cells_) known[settingsText(cell.point)] = std::move(cell);
        cells_.assign(count, {});
        for (std::size_t cell = 0; cell < count; ++cell) {
            cells_[cell].point = question().pointWith(result_.varied(cell));
            if (const auto found = known.find(keyOf(cell)); found != known.end()) cells_[cell] = std::move(found->second);
        }
        if (!known.empty()) choose();
        for (std::size_t stride = known.empty() ? std::bit_floor(count) : 1; stride > 0; stride /= 2) {
            std::vector<std::pair<std::size_t, std::size_t>> some;
            for (std::size_t back = 0; back < count; back += stride)
                if (cells_[count - 1 - back].runs == 0) some.emplace_back(count - 1 - back, 1);
            if (!extend(some)) return false;
        }
        return true;
    }

    Status checkMeasuresExist() {
        Message lack;
        for (const PlanOutcome& cell : cells_) {
            const PointRuns& pointRuns = runner_.cache().pointRuns(cell.point);
            if (pointRuns.lack.empty() && pointRuns.at(0).finished()) return Done{};
            if (!pointRuns.lack.empty()) lack = pointRuns.lack;
        }
        return lack.empty() ? Status(Done{}) : failure(lack);
    }

    // The place of a configuration among those of equal objective. Where more of the first axis takes longer, more of it is
    // preferred.
    [[nodiscard]] std::tuple<double, std::uint32_t, std::size_t> preference(std::size_t cell) const {
        if (question().objective) return {0, cells_[cell].nodes, cell};
        const Axis& first = question().axes.front();
        const auto index = static_cast<double>(question().indexOnAxis(0, cell));
        const bool listedDownwards = settingNumber(first.values.front()) > settingNumber(first.values.back());
        return {listedDownwards != moreTakesLonger_ ? -index : index, cells_[cell].nodes, cell};
    }

    [[nodiscard]] ObjectiveGap gap(std::size_t cell, std::size_t other) const {
        if (!question().objective) return {preference(cell) < preference(other) ? -1.0 : 1.0};
        const RunCache& cache = runner_.cache();
        const PointRuns &a = cache.pointRuns(cells_[cell].point), &b = cache.pointRuns(cells_[other].point);
        const std::size_t runs = a.fixed || b.fixed ? std::max(cells_[cell].runs, cells_[other].runs)
                                                    : std::min(cells_[cell].runs, cells_[other].runs);
        std::vector<double> differences;
        for (std::size_t run = 0; run < runs; ++run) {
            const double mine = cache.value(a.at(run), *question().objective, question());
            const double difference = mine - cache.value(b.at(run), *question().objective, question());
            if (!std::isnan(difference)) differences.push_back(std::abs(difference) < 1e-9 * std::abs(mine) ? 0 : difference);
        }
        return {mean(differences), halfWidth95(differences)};
    }

    [[nodiscard]] bool rejected(std::size_t cell) const { return !rejected_.empty() && rejected_.contains(keyOf(cell)); }

    // How far the usual run is from the goals, in shares of their limits.
    [[nodiscard]] double shortfall(const PlanOutcome& cell) const {
        double sum = 0;
        for (std::size_t i = 0; i < cell.goals.size(); ++i) {
            const PlanGoal& goal = question().goals[i];
            if (!goal.isMetBy(cell.goals[i].median()) || !std::isfinite(cell.goals[i].median()))
                sum += std::abs(cell.goals[i].median() - goal.limit) / (goal.limit > 0 ? goal.limit : 1);
        }
        return sum;
    }

    // A configuration takes the lead from a preferred one only where it is shown to be better.
    void choose() {
        const PlanOutcome &front = cells_.front(), &back = cells_.back();
        moreTakesLonger_ = question().axes.size() == 1 && !isClusterSetting({question().axes.front().path, {}}) &&
                           question().sizeAxis() == nullptr && front.enough && back.runs > 0 && front.median() < back.median();
        std::vector<std::size_t> order;
        for (std::size_t cell = 0; cell < cells_.size(); ++cell) {
            if (cells_[cell].runs > 0) order.push_back(cell);
            // A cluster is full when it first misses the goals, although more demand may meet them again by chance.
            if (moreTakesLonger_ && question().variesOnlyDemand() && cells_[cell].runs > 0 && !cells_[cell].enough) break;
        }
        stableSort(order, {}, [&](std::size_t cell) { return preference(cell); });
        leader_.reset();
        for (const std::size_t cell : order) {
            if (!cells_[cell].enough || rejected(cell)) continue;
            const ObjectiveGap against = leader_ ? gap(cell, *leader_) : ObjectiveGap{-1};
            if (against.mean + against.half95 < 0) leader_ = cell;
        }
        result_.chosen = leader_ ? *leader_ : *std::ranges::min_element(order, {}, [&](std::size_t cell) {
            const PlanOutcome& each = rejected(cell) ? confirmed_.at(keyOf(cell)) : cells_[cell];
            return std::tuple(each.nodes == 0, each.met == 0 ? 0 : -each.interval.low, shortfall(each));
        });
    }

    // Whether more runs of the configuration could change the answer. One that is passed over comes back when the leader falls.
    [[nodiscard]] bool isOpen(std::size_t cell) const {
        const PlanOutcome& own = cells_[cell];
        if (own.fixed || own.runs >= question().maxRuns) return false;
        if (own.runs < question().leastRuns) return true;
        if (rejected(cell) || binomialAtMost(own.met, own.runs, question().share) < kHopelessLevel) return false;
        if (!leader_) return true;
        if (cell == *leader_) return own.interval.low < question().share;
        if (!question().objective || question().objective->name == "nodes") return gap(cell, *leader_).mean < 0;
        if (own.runs < kLeastPairedRuns) return true;
        const ObjectiveGap against = gap(cell, *leader_);
        const double bestCase = against.mean - kWiderInterval * against.half95;
        if (preference(cell) < preference(*leader_) && !own.enough) return bestCase <= 0;
        return bestCase < -kIndifference * std::abs(cells_[*leader_].objective);
    }

    // Counts what was asked for, and not what the cache lacked, so that earlier questions do not change the answer.
    [[nodiscard]] std::size_t spentRuns() const {
        std::size_t runs = 0;
        for (const PlanOutcome& cell : cells_) runs += cell.runs;
        for (const auto& [point, fresh] : confirmed_) runs += fresh.runs;
        return runs;
    }

    // If `more` runs are not affordable, no configuration gets more than one has already. Returns whether that is a new limit.
    bool limitRuns(std::size_t more) {
        const std::size_t most = std::ranges::max(cells_, {}, &PlanOutcome::runs).runs;
        if (spentRuns() + more <= question().affordableRuns || most >= question().maxRuns) return false;
        result_.question.maxRuns = most;
        return result_.isCutShort = true;
    }

    bool race() {
        for (;;) {
            std::vector<std::pair<std::size_t, std::size_t>> more;
            std::size_t longest = 0;
            for (std::size_t cell = 0; cell < cells_.size(); ++cell) {
                if (!isOpen(cell)) continue;
                const std::size_t runs = cells_[cell].runs;
                const std::size_t most = runs < question().leastRuns ? question().leastRuns : question().maxRuns;
                more.emplace_back(cell, std::min({most, question().maxRuns, std::max<std::size_t>(4, 2 * runs)}));
                longest = std::max(longest, more.back().second);
            }
            if (more.empty()) return true;
            if (leader_ && question().objective && cells_[*leader_].runs < longest) more.emplace_back(*leader_, longest);
            std::size_t added = longest;  // the answer is confirmed with about as many
            for (const auto& [cell, runs] : more) added += runs - cells_[cell].runs;
            if (!limitRuns(added) && !extend(more)) return false;
        }
    }

    // Halves the gaps beside the answer; or doubles the largest size while none is enough and the last ones still gained.
    bool addSizes(double largestGiven) {
        if (!question().fillsSizes) return false;
        std::vector<std::string>& sizes = result_.question.axes.front().values;
        if (!leader_) {
            const double next = 2 * settingNumber(sizes.back());
            const PlanOutcome &last = cells_.back(), &before = cells_[cells_.size() - std::min<std::size_t>(cells_.size(), 2)];
            const bool gains = last.tooSmall || last.share() > before.share() || shortfall(last) < 0.99 * shortfall(before);
            if (((doubled_ || question().subject->isLongLog()) && !gains) ||
                next > std::min(kMaxGrowth * largestGiven, kMaxGrownSize))
                return false;
            sizes.push_back(settingText(next));
            doubled_ = true;
            return true;
        }
        if (question().subject->isCostly() && spentRuns() >= question().affordableRuns) {
            result_.isCutShort = true;
            return false;
        }
        const std::size_t before = sizes.size();
        const double step = question().variesOnlyNodes() ? question().subject->cluster.nodeStep : 1;
        const bool isLong = question().subject->isLongLog();
        const std::optional<PlanMeasure>& objective = question().objective;
        const bool largerMayBeBetter = objective && objective->name != "nodes" && !(isLong && objective->isMonthlyCost());
        for (const std::size_t upper : {*leader_ + 1, *leader_}) {
            if (upper == 0 || upper >= before || (upper > *leader_ && !largerMayBeBetter)) continue;
            const double below = settingNumber(sizes[upper - 1]);
            const double half = std::floor((settingNumber(sizes[upper]) - below) / step / 2) * step;
            if (2 * half > sizeResolutionAt(below, *question().subject))
                sizes.insert(sizes.begin() + static_cast<std::ptrdiff_t>(upper), settingText(below + half));
        }
        if (const double least = leastNodesFor(*question().subject, question().subject->cluster.cores);
            question().growsSizes && !(question().choosesKinds() && question().subject->isJobQueue) && *leader_ == 0 &&
            settingNumber(sizes.front()) > least)
            sizes.insert(sizes.begin(),
                         settingText(question().subject->isCostly()
                                         ? std::max(least, std::floor(settingNumber(sizes.front()) / step / 2) * step)
                                         : least));
        return sizes.size() > before;
    }

    // The number of confirming runs is fixed in advance, so that neither selection nor a stopping rule biases their share.
    [[nodiscard]] std::size_t freshRunsFor(const PlanOutcome& cell) const {
        const double share = (static_cast<double>(cell.met) + 0.5) / (static_cast<double>(cell.runs) + 1);
        std::size_t runs = 100;
        for (; runs < question().maxRuns; runs += 100) {
            const double usual = share * static_cast<double>(runs);
            const ShareInterval expected = wilson95(static_cast<std::size_t>(std::lround(usual)), runs);
            // Runs that come out a standard deviation worse must still show that the configuration is enough.
            const double unlucky = std::max(0.0, usual - std::sqrt(usual * (1 - share)));
            if (expected.high - expected.low <= 2 * kShareSureWithin &&
                wilson95(static_cast<std::size_t>(unlucky), runs).low >= question().share)
                break;
        }
        return std::min(runs, question().maxRuns);
    }

    [[nodiscard]] std::optional<std::size_t> rivalOf(std::size_t cell) const {
        const std::vector<Axis>& axes = question().axes;
        if (axes.empty()) return std::nullopt;
        const auto axis = question().sizeAxis() == nullptr ? 0 : static_cast<std::size_t>(question().sizeAxis() - axes.data());
        const std::size_t index = question().indexOnAxis(axis, cell);
        for (const std::size_t value : {index - 1, index + 1}) {
            if (value >= axes[axis].values.size()) continue;
            const std::size_t other = result_.along(cell, axis, value);
            const bool smaller = question().sizeAxis() == nullptr || cells_[other].nodes < cells_[cell].nodes;
            if (smaller && (!cells_[other].enough || rejected(other))) return other;
        }
        return std::nullopt;
    }

    bool runFresh(std::size_t cell, std::size_t runs) {
        if (cells_[cell].fixed || confirmed_.contains(keyOf(cell))) return true;
        const std::vector<RunRequest> request{{cells_[cell].point, kFirstConfirmingRun, runs}};
        if (runner_.cache().lacks(request)) publishNews();
        const std::optional<PlanOutcome> fresh = runner_.outcome(request.front());
        if (fresh) confirmed_[keyOf(cell)] = *fresh;
        news_ = news_ || fresh.has_value();
        return fresh.has_value();
    }

    // The best of many looks better than it is, so what is said of it comes from runs that did not help to choose it. Leaves
    // the result unsettled where the race must go on.
    bool confirm() {
        const std::optional<std::size_t> rival = leader_ ? rivalOf(*leader_) : std::nullopt;
        const std::size_t freshRuns = leader_ && !cells_[*leader_].fixed ? freshRunsFor(cells_[*leader_]) : 0;
        // A configuration that was dropped early has too few runs to be reported.
        if (const std::optional<std::size_t> named = leader_ ? rival : result_.chosen) {
            const PlanOutcome& cell = cells_[*named];
            const std::size_t runs = std::min(cell.met == 0 ? kRivalRuns / 10 : kRivalRuns, question().maxRuns);
            if (!cell.fixed && cell.runs < runs) return limitRuns(runs - cell.runs + freshRuns) || extend({{*named, runs}});
        }
        if (freshRuns > 0) limitRuns(freshRuns);
        if (leader_ && !(result_.isCutShort && question().maxRuns == 1)) {  // a single fresh run would confirm nothing
            const std::size_t cell = *leader_;
            if (!runFresh(cell, freshRunsFor(cells_[cell]))) return false;
            if (!cells_[cell].fixed && !confirmed_.at(keyOf(cell)).enough) {
                rejected_.insert(keyOf(cell));
                choose();
                return true;
            }
        }
        if (question().listed.empty()) {
            const auto fresh = confirmed_.find(keyOf(result_.chosen));
            const ExaminedRun usual = runner_.examine(fresh != confirmed_.end() ? fresh->second : cells_[result_.chosen]);
            for (const Shortcoming& each : usual.shortcomings) result_.shortcomings.push_back(each.clause);
            result_.timeParts = usual.timeParts;
            if (runner_.stopped()) return false;
        }
        result_.rival = rival;
        result_.settled = news_ = true;
        return true;
    }

    PlanResult result_;
    PlanRunner runner_;
    Function<void(const PlanResult&)> publish_;
    std::vector<PlanOutcome> cells_;  // of the search's own runs
    std::optional<std::size_t> leader_;
    std::map<std::string, PlanOutcome> confirmed_;  // of fresh runs, by point
    std::set<std::string> rejected_;                // points whose fresh runs missed the goals
    bool moreTakesLonger_ = false, doubled_ = false, news_ = false;
};

}  // namespace

Status searchPlan(const PlanQuestion& question, RunCache& cache, Progress& progress,
                  const Function<void(const PlanResult&)>& publish) {
    cache.openFor(question);
    return CellRace(question, cache, progress, publish).run();
}

// Newcombe's interval of a difference of two shares (Statistics in Medicine 17, 1998, method 10) must hold 0.
std::optional<PlanCheck> checkPlan(const PlanResult& result, std::size_t runs, PlanRunner& runner) {
    const PlanOutcome& said = result.answer();
    const std::optional<PlanOutcome> fresh = runner.outcome({said.point, kFirstCheckingRun, runs});
    if (!fresh) return std::nullopt;
    const PlanOutcome &high = said.share() > fresh->share() ? said : *fresh, &low = &high == &said ? *fresh : said;
    const double allowed = std::hypot(high.share() - high.interval.low, low.interval.high - low.share());
    return PlanCheck{*fresh, said.interval.low <= fresh->share() && fresh->share() <= said.interval.high,
                     high.share() - low.share() <= allowed};
}

std::optional<PlanResult> preliminaryResultOf(const PlanSubject& plain, const PlanKeys& keys, unsigned threads,
                                              const Progress& progress) {
    constexpr std::size_t kPreliminaryRuns = 4;
    std::optional<PlanSubject> subject = progress.cancelled() ? std::nullopt : preliminarySubjectOf(plain);
    if (!subject) return std::nullopt;
    const Result<PlanQuestion> question =
        planQuestionOf(keys, std::make_shared<const PlanSubject>(std::move(*subject)), &progress);
    if (!question) return std::nullopt;
    Progress searching;
    searching.isPartOf(progress);
    RunCache cache(threads);
    std::optional<PlanResult> result;
    const Status searched = searchPlan(*question, cache, searching, [&](const PlanResult& better) {
        result.emplace(better).settled = false;
        if (better.runs >= kPreliminaryRuns) searching.cancel();
    });
    return searched && !progress.cancelled() ? result : std::nullopt;
}

}  // namespace loom
