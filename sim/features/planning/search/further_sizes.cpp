#include "sim/features/planning/search/further_sizes.h"

#include <algorithm>
#include <cmath>

#include "core/base/ranges.h"
#include "core/model/platform/topologies.h"
#include "sim/features/planning/subject/round_values.h"

namespace loom {

namespace {

constexpr double kMaxGrowth = 64, kMaxGrownSize = kMostNodes - 1;  // a star's storage is one more node
constexpr double kResolutionOfHugeSizes = 0.05;                    // as a share of the size; their runs take long
constexpr std::size_t kMaxFilledSizes = 48;

class SizeChooser {
public:
    SizeChooser(const PlanQuestion& question, std::span<const PlanOutcome> cells)
        : question_(question),
          subject_(*question.subject),
          cells_(cells),
          step_(question.variesOnlyNodes() ? subject_.cluster.nodeStep : 1) {
        for (const std::string& value : question.axes.front().values) sizes_.push_back(settingNumber(value));
    }

    // Between a size that is too small and one that is too large, or else beyond the end that is nearer to the goals.
    std::set<double> withoutLeader() {
        for (std::size_t upper = 1; upper < cells_.size(); ++upper)
            if (missOtherGoals(cells_[upper - 1], cells_[upper])) bisectBelow(upper);
        // Where more nodes make the job slower again, the best size may lie on either side of the best that was tried.
        const auto shortfall = [&](const PlanOutcome& cell) { return cell.nodes > 0 ? shortfallOf(question_, cell) : HUGE_VAL; };
        const auto best = static_cast<std::size_t>(std::ranges::min_element(cells_, {}, shortfall) - cells_.begin());
        if (cells_[best].fixed && question_.limitsEnd() && !subject_.isCostly() &&
            (!subject_.file->taskChanges.contention.steps.empty() || shortfall(cells_.back()) > shortfall(cells_[best]) + 0.01))
            for (const std::size_t upper : {best, best + 1}) bisectBelow(upper);
        // Tasks that slow each other make the time rise between the sizes that save a wave.
        if (cells_[best].fixed && question_.limitsEnd() && question_.growsSizes &&
            !subject_.file->taskChanges.contention.steps.empty())
            fill(fewest(), subject_.roomyNodes);
        const auto firstStable =
            static_cast<std::size_t>(ranges::find(cells_, false, &PlanOutcome::isOverloaded) - cells_.begin());
        if (more_.empty() && question_.growsSizes && firstStable < cells_.size()) addBelowOverloadedSystem(firstStable);
        if (!more_.empty() || !question_.growsSizes) return more_;
        const PlanOutcome &front = cells_.front(), &last = cells_.back(),
                          &before = cells_[cells_.size() - std::min<std::size_t>(cells_.size(), 2)];
        const bool isTooSmall = last.tooSmall || (last.isOverloaded && last.bounds.coreLoad >= 1);
        const bool hasBudget = ranges::any_of(question_.goals, [](const PlanGoal& goal) { return goal.measure.isCost(); });
        if (last.fixed && (hasBudget || (question_.limitsEnd() && question_.goals.size() > 1)))
            fill(leastByBounds(last), subject_.roomyNodes);
        if (!more_.empty()) return more_;
        if (!isTooSmall && isTooLarge(last) && leastByBounds(last) <= sizes_.back()) {
            if (!front.isOverloaded && front.nodes > 0) add(fewest());
            return more_;
        }
        const bool gains = last.tooSmall || last.isOverloaded != before.isOverloaded || last.share() > before.share() ||
                           shortfallOf(question_, last) < 0.99 * shortfallOf(question_, before);
        if (last.fixed && !isTooSmall && subject_.roomyNodes <= sizes_.back()) fill(subject_.roomyNodes, subject_.roomyNodes);
        if (sizes_.back() >= largest() || leastByBounds(last) > kMaxGrownSize) return more_;
        // Where the last nodes have gained nothing, only the size with room for all tasks is left to ask.
        if (const double least = leastByBounds(last); least > sizes_.back())
            add(std::min(least, largest()));
        else if (gains || (sizes_.back() <= usualSizes(subject_, subject_.cluster.cores).to && !subject_.isLongLog()))
            add(std::min(2 * sizes_.back(), largest()));
        else if (!subject_.isCostly() && !subject_.isLongLog() && subject_.roomyNodes > sizes_.back())
            add(std::min(subject_.roomyNodes, largest()));
        return more_;
    }

    // Where nothing is enough, a smaller size may come as near as the nearest that was tried.
    std::set<double> belowNearest(std::size_t nearest) {
        const PlanOutcome& cell = cells_[nearest];
        if (cell.unfinished < cell.runs && !cell.isOverloaded && !subject_.isCostly() && !subject_.isLongLog())
            bisectBelow(nearest);
        // Where transfers slow a job down, the fewest nodes that can do its work may be the fastest.
        if (more_.empty() && question_.growsSizes && question_.limitsEnd() && !question_.keepsTodaysNodes() &&
            !subject_.isCostly() && subject_.scenario->graph->dataCount() > 0 && leastByBounds(cell) < sizes_.front())
            add(std::ceil(std::max(fewest(), leastByBounds(cell)) / step_) * step_);
        return more_;
    }

    std::set<double> around(std::size_t leader) {
        const std::optional<PlanMeasure>& objective = question_.objective;
        const bool ofCost = objective && objective->isCost();
        // A steady load pays for each node, unless an autoscaler lets it go.
        const bool largerMayBeBetter =
            objective && objective->name != "nodes" &&
            !(objective->isMonthlyCost() && !subject_.file->autoscaling.rule && subject_.scenario->system == nullptr);
        bisectBelow(leader);
        if (largerMayBeBetter) bisectBelow(leader + 1);
        if (!question_.growsSizes) return more_;
        if (more_.empty()) addBelowOverloadedSystem(leader);
        if (leader == 0 && !question_.keepsTodaysNodes())
            add(subject_.isCostly() ? std::max(fewest(), std::floor(sizes_.front() / step_ / 2) * step_) : fewest());
        const double most = objective && objective->isEnd() && cells_[leader].fixed ? largestForSpeed() : largest();
        if (largerMayBeBetter && !ofCost && sizes_[leader] < most) add(std::min(2 * sizes_[leader], most));
        // The size that also meets the deadline at the far end of a sample's range.
        if (const ModelError& error = subject_.errorOfEnd;
            more_.empty() && error.isKnown() && error.ratios.empty() && question_.limitsEnd())
            add(std::min(std::ceil(error.factor * sizes_[leader]), largest()));
        if (more_.empty() && ofCost && objective->name == kPlanCost) addCheaperSizes(cells_[leader]);
        // Whether a job stays within a budget jumps with its waves of tasks too.
        const auto isNoTime = [](const PlanGoal& goal) { return !goal.measure.isTime(); };
        if (more_.empty() && cells_[leader].fixed && ranges::any_of(question_.goals, isNoTime))
            largerMayBeBetter && !ofCost ? fill(sizes_[leader], subject_.roomyNodes)
                                         : fill(leastByBounds(cells_[leader]), sizes_[leader]);
        return more_;
    }

private:
    [[nodiscard]] double fewest() const { return leastNodesFor(subject_, subject_.cluster.cores); }

    // Spare nodes and their links may help beyond the size with room for every task, but not without limit.
    [[nodiscard]] double largest() const {
        const double least = leastByBounds(cells_.back()),
                     usual = std::max(least, usualSizes(subject_, subject_.cluster.cores).to);
        // What an autoscaler lacks beyond that is a higher maximum or minimum.
        if (const Autoscaling& scaling = subject_.file->autoscaling; scaling.rule && scaling.pools.empty())
            return 2 * std::max(leastByBounds(cells_.front()), usualSizes(subject_, subject_.cluster.cores).to);
        const double roomy =
            subject_.roomyNodes > 0 ? 2 * std::max(subject_.roomyNodes, least) + subject_.cluster.nodes : HUGE_VAL;
        return std::min({roomy, kMaxGrowth * usual, kMaxGrownSize});
    }

    // Where one run stands for all, the fastest size is sought up to the one with room. Most schedulers weigh every node for
    // every task.
    [[nodiscard]] double largestForSpeed() const {
        constexpr double kMostPairs = 1e8;
        const double affordable = subject_.file->scheduler.name == "fifo"
                                      ? kMaxGrownSize
                                      : std::floor(kMostPairs / static_cast<double>(subject_.tasks + 1));
        return std::max(largest(), subject_.isCostly() ? 0 : std::min({subject_.roomyNodes, affordable, kMaxGrownSize}));
    }

    // No fewer nodes like these keep up with the load, or do the work by the deadline.
    [[nodiscard]] double leastByBounds(const PlanOutcome& cell) const {
        double factor = question_.countsMonths() ? cell.bounds.coreLoad : 0;
        for (const PlanGoal& goal : question_.goals)
            if (goal.isDeadline()) factor = std::max(factor, cell.bounds.work / std::max(goal.limit, subject_.longestChain));
        // Nodes that the autoscaler may not use, or that all crash, leave the load as it is.
        const double before = cells_.front().bounds.coreLoad;
        return cells_.size() > 1 && cell.isOverloaded && cell.bounds.coreLoad >= before && before > 0
                   ? 0
                   : std::ceil(factor * cell.nodes);
    }

    [[nodiscard]] bool misses(const PlanOutcome& cell, std::size_t goal) const {
        return !reachesShare(cell.goals[goal].met, cell.runs, question_.share);
    }

    [[nodiscard]] bool missOtherGoals(const PlanOutcome& smaller, const PlanOutcome& larger) const {
        if (larger.nodes == 0 || larger.isOverloaded || larger.enough || smaller.enough) return false;
        if (smaller.nodes == 0 || smaller.isOverloaded) return isTooLarge(larger);
        for (std::size_t goal = 0; goal < question_.goals.size(); ++goal)
            if (misses(smaller, goal) && misses(larger, goal)) return false;
        return true;
    }

    // It misses a goal from which more nodes lead away: a budget, a number of nodes, or a share of busy cores.
    [[nodiscard]] bool isTooLarge(const PlanOutcome& cell) const {
        for (std::size_t i = 0; i < question_.goals.size(); ++i) {
            const PlanGoal& goal = question_.goals[i];
            const double nearer = (cells_.front().goals[i].median() - cell.goals[i].median()) * (goal.wantsLess() ? -1 : 1);
            const bool growsWithSize =
                goal.measure.isCost() || goal.measure.name == "nodes" || goal.measure.name == "utilisation";
            if (misses(cell, i) && !goal.measure.isTime() && (nearer > 0 || (growsWithSize && !std::isfinite(nearer))))
                return true;
        }
        return false;
    }

    void add(double size) {
        size = std::ceil(size / step_) * step_;
        if (!std::ranges::binary_search(sizes_, size)) more_.insert(size);
    }

    void bisectBelow(std::size_t upper) {
        if (upper == 0 || upper >= sizes_.size()) return;
        // The last size that the load rules out is a better guess than the middle.
        const double overloaded = std::floor(cells_[upper - 1].bounds.coreLoad * sizes_[upper - 1] / step_) * step_;
        if (subject_.coreLoad >= 1 && sizes_[upper - 1] < overloaded && overloaded < sizes_[upper]) return add(overloaded);
        const double half = std::floor((sizes_[upper] - sizes_[upper - 1]) / step_ / 2) * step_;
        const double coarse = sizes_[upper - 1] >= largest() ? kResolutionOfHugeSizes * sizes_[upper - 1] : 0;
        if (2 * half > std::max(coarse, sizeResolutionAt(sizes_[upper - 1], subject_))) add(sizes_[upper - 1] + half);
    }

    // A system's partitions spread unevenly over some sizes, so one that is overloaded does not rule out the next smaller ones.
    void addBelowOverloadedSystem(std::size_t stable) {
        if (stable == 0 || cells_[stable - 1].bounds.systemOverload.empty() || subject_.isCostly()) return;
        for (int fewer = 1; fewer <= std::min(4.0, sizes_[stable] / step_ / 4); ++fewer) add(sizes_[stable] - fewer * step_);
    }

    // The bill of a job jumps with its waves of tasks, so bisection can miss the cheapest size, or a smaller one that costs as
    // much. No size is paid for less than the work or for less than the longest chain, which leaves few to try.
    void addCheaperSizes(const PlanOutcome& leader) {
        const double paid = 0.99 * leader.nodes * leader.length;
        const double cheaper = leader.nodes * leader.bounds.work < paid ? paid / std::max(subject_.longestChain, 1e-9) : 0;
        if (leader.fixed) fill(leastByBounds(leader), std::max<double>(leader.nodes, std::min(cheaper, subject_.roomyNodes)));
        // A single wave may end before a failure.
        if (leader.fixed && !subject_.file->failures.empty()) fill(subject_.roomyNodes, std::min(cheaper, subject_.roomyNodes));
    }

    // Adds the sizes of one job from `first` on, as far as they are affordable.
    void fill(double first, double last) {
        if (subject_.isCostly() || subject_.isJobQueue || subject_.roomyNodes == 0) return;
        first = std::ceil(std::max(fewest(), first) / step_) * step_;
        last = std::min(last, largest());
        for (std::size_t i = 0; i < std::min(kMaxFilledSizes, question_.affordableRuns / 2); ++i)
            if (const double size = first + static_cast<double>(i) * step_; size <= last) add(size);
    }

    const PlanQuestion& question_;
    const PlanSubject& subject_;
    std::span<const PlanOutcome> cells_;
    double step_;
    std::vector<double> sizes_;  // by cell
    std::set<double> more_;
};

}  // namespace

double shortfallOf(const PlanQuestion& question, const PlanOutcome& cell) {
    if (cell.isOverloaded && cell.bounds.systemOverload.empty()) return std::max(cell.bounds.coreLoad, cell.bounds.linkLoad);
    double sum = 0;
    for (std::size_t i = 0; i < cell.goals.size(); ++i) {
        const PlanGoal& goal = question.goals[i];
        if (const double judged = cell.goals[i].judged; !goal.isMetBy(judged) || !std::isfinite(judged))
            sum += std::abs(judged - goal.limit) / (goal.limit > 0 ? goal.limit : 1);
    }
    return sum;
}

std::set<double> furtherSizes(const PlanQuestion& question, std::span<const PlanOutcome> cells, std::size_t best, bool isEnough) {
    SizeChooser chooser(question, cells);
    if (isEnough) return chooser.around(best);
    const std::set<double> more = chooser.withoutLeader();
    return more.empty() ? chooser.belowNearest(best) : more;
}

}  // namespace loom
