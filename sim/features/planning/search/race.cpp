#include "sim/features/planning/search/race.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <set>
#include <tuple>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "sim/features/planning/search/added_nodes.h"
#include "sim/features/planning/search/further_sizes.h"

namespace loom {

namespace {

// A configuration is looked at a dozen times at most, so one that is enough is dropped with a probability of about 1 % at most.
constexpr double kHopelessLevel = 0.001;
constexpr double kWiderInterval = 1.7;  // from 95 % to 99.9 %, for the same reason
constexpr double kIndifference = 0.01;  // no runs are spent to find a gain below this share of the objective
constexpr double kShareSureWithin = 0.02;
constexpr std::size_t kLeastPairedRuns = 8, kRivalRuns = 200, kMaxContenders = 3;

// The mean of one configuration's objective minus another's under the same seeds, and half its 95 % interval.
struct ObjectiveGap {
    double mean = 0, half95 = 0;
    // It is negative beyond its noise, and below the limit.
    [[nodiscard]] bool isBelow(double limit) const { return mean + half95 < 0 && mean < limit; }
};

// Each step returns false when the runner has stopped.
class CellRace {
public:
    CellRace(const PlanQuestion& question, RunCache& cache, Progress& progress, Function<void(const PlanResult&)> publish)
        : result_{question}, runner_(result_.question, cache, progress), publish_(std::move(publish)) {}

    Status run() {
        if (const std::optional<Setting> added = chooseNodes(runner_)) result_.question.settings.push_back(*added);
        while (!result_.settled && runEveryCellOnce()) {
            if (Status measured = checkMeasuresExist(); !measured) return measured;
            if (!race()) break;
            if (addSizes()) continue;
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
    // preferred. A scheduler costs nothing, so the faster one is preferred on the same nodes.
    [[nodiscard]] std::tuple<double, std::uint32_t, double, std::size_t> preference(std::size_t cell) const {
        const bool isFree = ranges::all_of(
            question().axes, [&](const Axis& axis) { return &axis == question().sizeAxis() || axis.path == kPlanScheduler; });
        const double time = isFree && question().axes.size() > 1 ? cells_[cell].median() : 0;
        if (question().objective) return {0, cells_[cell].nodes, time, cell};
        const Axis& first = question().axes.front();
        const auto index = static_cast<double>(question().indexOnAxis(0, cell));
        const bool listedDownwards = settingNumber(first.values.front()) > settingNumber(first.values.back());
        return {listedDownwards != moreTakesLonger_ ? -index : index, cells_[cell].nodes, time, cell};
    }

    [[nodiscard]] ObjectiveGap gapOf(const PlanMeasure& measure, const PlanOutcome& cell, const PlanOutcome& other) const {
        const RunCache& cache = runner_.cache();
        const PointRuns &a = cache.pointRuns(cell.point), &b = cache.pointRuns(other.point);
        const std::size_t runs = a.fixed || b.fixed ? std::max(cell.runs, other.runs) : std::min(cell.runs, other.runs);
        std::vector<double> differences;
        for (std::size_t run = 0; run < runs; ++run) {
            const double mine = runner_.valueOf(cell.point, a, cell.firstRun + run, measure);
            const double difference = mine - runner_.valueOf(other.point, b, other.firstRun + run, measure);
            if (!std::isnan(difference)) differences.push_back(std::abs(difference) < 1e-9 * std::abs(mine) ? 0 : difference);
        }
        return {mean(differences), halfWidth95(differences)};
    }

    [[nodiscard]] ObjectiveGap gap(std::size_t cell, std::size_t other) const {
        if (!question().objective) return {preference(cell) < preference(other) ? -1.0 : 1.0};
        return gapOf(*question().objective, cells_[cell], cells_[other]);
    }

    // The saving that more nodes must bring. Other configurations are told apart by any that is beyond their noise.
    [[nodiscard]] double leastSaving(std::size_t cell, std::size_t other) const {
        const bool ofCost = question().objective && question().objective->isCost();
        return ofCost && question().sizeAxis() != nullptr && cells_[cell].nodes != cells_[other].nodes
                   ? kIndifference * cells_[other].objective
                   : 0;
    }

    [[nodiscard]] bool rejected(std::size_t cell) const { return !rejected_.empty() && rejected_.contains(keyOf(cell)); }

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
        std::vector<std::size_t> enough = order;
        ranges::erase_if(enough, [&](std::size_t cell) { return !cells_[cell].enough || rejected(cell); });
        leader_.reset();
        for (const std::size_t cell : enough)
            if (!leader_ || gap(cell, *leader_).isBelow(0)) leader_ = cell;
        if (const std::optional<std::size_t> best = leader_)
            leader_ = *ranges::find_if(
                enough, [&](std::size_t cell) { return cell == *best || !gap(*best, cell).isBelow(-leastSaving(*best, cell)); });
        result_.chosen = leader_ ? *leader_ : nearestOf(order);
    }

    // Of configurations that never meet the goals, the preferred one among those that come as near as any.
    [[nodiscard]] std::size_t nearestOf(const std::vector<std::size_t>& order) const {
        const auto distance = [&](std::size_t cell) {
            const PlanOutcome& each = reported(cell);
            return std::tuple(each.nodes == 0, each.isOverloaded, each.met == 0 ? 0 : -each.interval.low,
                              shortfallOf(question(), each));
        };
        auto near = distance(*std::ranges::min_element(order, {}, distance));
        std::get<3>(near) *= 1 + kIndifference;
        return *ranges::find_if(order, [&](std::size_t cell) { return distance(cell) <= near; });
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
        if (preference(cell) < preference(*leader_) && !own.enough) return bestCase <= leastSaving(*leader_, cell);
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

    bool addSizes() {
        if (!question().fillsSizes) return false;
        if (leader_ && question().subject->isCostly() && spentRuns() >= question().affordableRuns) {
            result_.isCutShort = true;
            return false;
        }
        std::vector<std::string>& sizes = result_.question.axes.front().values;
        const std::set<double> more = furtherSizes(question(), cells_, result_.chosen, leader_.has_value());
        for (const double size : more) sizes.insert(ranges::lower_bound(sizes, size, {}, settingNumber), settingText(size));
        return !more.empty();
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
            if (smaller && (!cells_[other].enough || !reported(other).enough)) return other;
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

    [[nodiscard]] bool minimisesCost() const { return question().objective && question().objective->isCost(); }

    // By over 1 %; but of the cheapest, fewer nodes win unless they cost 1 % more.
    [[nodiscard]] bool seemsCheaper(const PlanOutcome& cell, const PlanOutcome& other) const {
        const double margin = minimisesCost() && cell.nodes < other.nodes ? kIndifference : -kIndifference;
        return cell.comparedCost < (1 + margin) * other.comparedCost;
    }

    // The configurations that may beat the answer, the cheapest first. Runs are spent only on sizes. An answer that was chosen by
    // its cost has contenders only because its fresh seeds give another cost than the search's.
    [[nodiscard]] std::vector<std::size_t> contendersOf(std::size_t answer) const {
        const PlanOutcome& own = reported(answer);
        const std::optional<PlanMeasure>& objective = question().objective;
        std::vector<std::size_t> all;
        if (minimisesCost() && (!confirmed_.contains(keyOf(answer)) || objective->name != question().costMeasure().name))
            return all;
        for (std::size_t cell = 0; cell < cells_.size(); ++cell) {
            const PlanOutcome& other = cells_[cell];
            const bool isNoWorse =
                minimisesCost() || (other.median() <= own.median() &&
                                    (!objective || objective->name == "nodes" || other.objective <= own.objective));
            if (cell != answer && other.enough && (other.fixed || question().sizeAxis() != nullptr) && !rejected(cell) &&
                isNoWorse && seemsCheaper(other, own))
                all.push_back(cell);
        }
        stableSort(all, {}, [&](std::size_t cell) { return static_cast<float>(cells_[cell].comparedCost); });
        all.resize(std::min(all.size(), kMaxContenders));
        return all;
    }

    // The contenders get the answer's fresh seeds, and the cheapest that they bear out is named or chosen.
    bool settleContenders(std::size_t answer) {
        for (const std::size_t cell : contendersOf(answer)) {
            const std::size_t runs = reported(answer).runs;
            if (!cells_[cell].fixed && (!confirmed_.contains(keyOf(answer)) || spentRuns() + runs > question().affordableRuns))
                continue;
            if (!runFresh(cell, runs)) return false;
            const PlanOutcome &own = reported(answer), &best = reported(result_.cheaper.value_or(*leader_)),
                              &other = reported(cell);
            if (!other.enough || other.interval.low < std::min(question().share, own.interval.low)) continue;
            const bool saves = gapOf(question().costMeasure(), other, best).isBelow(-kIndifference * best.comparedCost);
            if (minimisesCost() && (saves || (other.nodes < best.nodes && seemsCheaper(other, best))))
                leader_ = result_.chosen = cell;
            if (!minimisesCost() && saves && other.median() <= own.median()) result_.cheaper = cell;
        }
        return true;
    }

    [[nodiscard]] const PlanOutcome& reported(std::size_t cell) const {
        const auto fresh = confirmed_.find(keyOf(cell));
        return fresh != confirmed_.end() ? fresh->second : cells_[cell];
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
            if (leader_ && !settleContenders(*leader_)) return false;
            result_.usualRun = runner_.examine(reported(result_.chosen));
            if (runner_.stopped()) return false;
        }
        result_.rival = leader_ ? rivalOf(*leader_) : std::nullopt;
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
    bool moreTakesLonger_ = false, news_ = false;
};

}  // namespace

Status raceCells(const PlanQuestion& question, RunCache& cache, Progress& progress,
                 const Function<void(const PlanResult&)>& publish) {
    return CellRace(question, cache, progress, publish).run();
}

}  // namespace loom
