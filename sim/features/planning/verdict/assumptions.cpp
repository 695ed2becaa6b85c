#include "sim/features/planning/verdict/assumptions.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/scenario/workload/workload_sources.h"
#include "sim/features/planning/search/added_nodes.h"
#include "sim/features/planning/subject/log_subject.h"
#include "sim/features/planning/subject/round_values.h"

namespace loom {

namespace {

constexpr std::size_t kRunsOfCase = 100;
constexpr double kMaxTimesTheSize = 4;

// A number of the scenario that an assumption scales. `inverse`: twice the failure rate is half the time between failures.
struct AssumedNumber {
    AssumptionKind kind;
    const char* path;
    Dimension dimension;
    double worse;  // factor; the better one is as far on the other side
    bool inverse = false;
};
constexpr AssumedNumber kAssumedNumbers[]{
    {AssumptionKind::failures, kClusterMttf, Dimension::time, 2, true},
    {AssumptionKind::repair, kClusterMttr, Dimension::time, 2},
    {AssumptionKind::speed, kClusterSpeed, Dimension::speed, 0.8},
    {AssumptionKind::links, kClusterBandwidth, Dimension::bandwidth, 0.5},
    {AssumptionKind::load, "workload.load", Dimension::number, 1.2},
    {AssumptionKind::load, kPlanArrivals, Dimension::number, 1.2},
    {AssumptionKind::spotLosses, "failures.spot.0.every", Dimension::time, 2, true},
    {AssumptionKind::startUp, "autoscaler.startup", Dimension::time, 2},
    {AssumptionKind::price, "", Dimension::number, 1.2},
};

// Rates and times are rarely known better than within a factor of two; speeds, loads and prices within a fifth.
double betterFactor(double worse) { return worse == 2 || worse == 0.5 ? 1 / worse : 2 - worse; }

// The value at `path` in this configuration; 0 if the scenario has no such number.
double assumedValue(const PlanSubject& subject, const PlanPoint& point, const char* path, Dimension dimension) {
    if (path == std::string_view(kPlanArrivals)) {
        const TaskGraph& graph = *subject.scenario->graph;
        const bool independent = graph.edgeCount() == 0 && graph.dataCount() == 0 && hasOneSource(*subject.file);
        return subject.isJobQueue && independent && !std::holds_alternative<Spec>(subject.file->workload) ? 1 : 0;
    }
    if (const auto& system = subject.scenario->system; path == std::string_view(kClusterSpeed) && system && system->ignoresSpeed)
        return 0;
    // A speed is set relative to the largest node of the cluster as given, which a resized cluster may lack.
    PlanPoint unresized = point;
    if (path == std::string_view(kClusterSpeed))
        ranges::erase_if(unresized, [](const Setting& each) {
            return each.path == kClusterNodes || each.path == kClusterAdd || each.path == kClusterCores;
        });
    const Result<ScenarioFile> file = scenarioOfRun(subject, unresized, 0);
    const Result<std::string> text = unresized.empty() ? subject.variation->valueAt(path)
                                     : file            ? ScenarioVariation(*file).valueAt(path)
                                                       : file.error();
    const Result<double> value = text ? parseQuantity(*text, dimension) : text.error();
    return value ? *value : 0;
}

double relativeChange(double value, double base) {
    return value == base ? 0 : !std::isfinite(value) || base == 0 ? 1 : std::abs(value / base - 1);
}

class AssumptionTrial {
public:
    AssumptionTrial(const PlanResult& result, RunCache& cache, Progress& progress)
        : result_(result), cache_(cache), progress_(progress), runs_(std::min(kRunsOfCase, result.question.maxRuns)) {
        const Axis* axis = result.question.sizeAxis();
        if (axis == nullptr || result.question.subject->isLongLog()) return;
        path_ = axis->path;
        const auto index = static_cast<std::size_t>(axis - result.question.axes.data());
        least_ = settingNumber(result.varied(result.chosen)[index].value);
        const double step = path_ == kClusterNodes ? result.question.subject->cluster.nodeStep : 1;
        smallest_ = least_;
        for (const std::string& value : axis->values) smallest_ = std::min(smallest_, settingNumber(value));
        // A smaller mixed cluster would lose whichever nodes are listed last.
        const double kept = std::min<double>(smallest_, result.question.subject->cluster.nodes);
        const int first = result.question.choosesKinds() ? std::max(1, static_cast<int>(kept / step)) : 1;
        for (int i = first; i * step <= kMaxTimesTheSize * least_; ++i) sizes_.push_back(settingText(i * step));
        for (std::size_t value = 0; value < axis->values.size(); ++value)
            if (result.outcomes[result.along(result.chosen, index, value)].enough)
                least_ = std::min(least_, settingNumber(axis->values[value]));
        near_ = static_cast<std::size_t>(least_ / step) - static_cast<std::size_t>(first);
    }

    Result<std::vector<PlanAssumption>> rank() {
        std::vector<PlanAssumption> all;
        const std::optional<AssumptionCase> base = tryCase(result_.question, result_.answer().point);
        // The plan has not looked below its smallest size, so a smaller one here is not an effect of the fewer runs.
        if (const double nodes = base ? base->nodes.value_or(0) : 0; nodes > 0 && least_ == smallest_)
            least_ = std::min(least_, nodes);
        for (const AssumedNumber& number : kAssumedNumbers) {
            if (!base) break;
            if (std::optional<PlanAssumption> assumption = weigh(number, *base)) all.push_back(std::move(*assumption));
        }
        if (!status_) return status_.error();
        if (progress_.cancelled()) all.clear();
        stableSort(all, std::greater(), &PlanAssumption::weight);
        return all;
    }

    [[nodiscard]] bool isCutShort() const { return isCutShort_; }

private:
    std::optional<AssumptionCase> tryCase(PlanQuestion question, PlanPoint point) {
        isCutShort_ = result_.isCutShort || spentRuns_ > question.affordableRuns;
        if (isCutShort_) return std::nullopt;
        PlanRunner runner(question, cache_, progress_);
        const std::optional<PlanOutcome> outcome = runner.outcome({point, 0, runs_});
        // An answer that buys nothing has not chosen which nodes to add.
        if (outcome && !outcome->enough && !sizes_.empty() && question.variesOnlyNodes() &&
            ranges::none_of(point, [](const Setting& each) { return each.path == kClusterAdd && each.value != kSlowestNodes; })) {
            question.settings = point;
            if (const std::optional<Setting> added = chooseAddedNodes(runner)) point = changedPoint(point, {*added});
        }
        const std::optional<PlanOutcome> least =
            sizes_.empty() ? outcome : runner.leastEnough(point, path_, sizes_, near_, runs_);
        if (!runner.status()) status_ = runner.status();
        if (!outcome || !least) return std::nullopt;
        // The search for the least size also tries the next smaller one.
        spentRuns_ += (outcome->fixed ? 1 : outcome->runs) * (sizes_.empty() ? 1 : least->nodes == outcome->nodes ? 2 : 3);
        AssumptionCase tried{1, *outcome, std::nullopt, least->comparedCost};
        if (!sizes_.empty())
            tried.nodes = least->enough ? settingNumber(ranges::find(least->point, path_, &Setting::path)->value) : 0;
        return tried;
    }

    // The cases have fewer runs than the answer, so they count by how they differ from `base`, which has the same runs.
    std::optional<PlanAssumption> weigh(const AssumedNumber& number, const AssumptionCase& base) {
        const bool ofPrice = number.kind == AssumptionKind::price;
        const PlanPoint& point = result_.answer().point;
        const double value = ofPrice ? 1 : assumedValue(*result_.question.subject, point, number.path, number.dimension);
        const PlanSubject& subject = *result_.question.subject;
        // To a queue, slower nodes are much the same as a higher load, so a long log is spared their runs.
        const bool moot = (number.kind == AssumptionKind::links && subject.scenario->graph->dataCount() == 0) ||
                          (number.kind == AssumptionKind::speed && subject.isLongLog());
        if (moot || value <= 0 || !std::isfinite(value) || (ofPrice && result_.question.currency.empty())) return std::nullopt;
        PlanAssumption assumption{number.kind};
        for (const std::size_t side : {0, 1}) {
            const double factor = side == 0 ? number.worse : betterFactor(number.worse);
            PlanQuestion question = result_.question;
            if (ofPrice) question.price *= factor;
            const Setting changed{number.path, settingText(number.inverse ? value / factor : value * factor)};
            std::optional<AssumptionCase> tried = tryCase(question, ofPrice ? point : changedPoint(point, {changed}));
            if (!tried) return std::nullopt;
            tried->factor = factor;
            if (std::optional<double>& nodes = tried->nodes; nodes) {
                if (*nodes > 0 && base.nodes.value_or(0) > 0) *nodes = std::max(1.0, *nodes + least_ - base.nodes.value_or(0));
                assumption.weight[0] += std::abs((*nodes > 0 ? *nodes : kMaxTimesTheSize * least_) - least_);
            }
            assumption.weight[1] += std::abs(tried->outcome.share() - base.outcome.share());
            assumption.weight[2] += relativeChange(tried->outcome.median(), base.outcome.median()) +
                                    relativeChange(tried->outcome.comparedCost, base.outcome.comparedCost);
            assumption.cases[side] = std::move(*tried);
        }
        return assumption;
    }

    const PlanResult& result_;
    RunCache& cache_;
    Progress& progress_;
    std::size_t runs_;
    std::string path_;                // path of the cluster's size
    std::vector<std::string> sizes_;  // sizes to try; empty if the size is not varied
    double least_ = 0;                // smallest sufficient size, all else as in the answer
    double smallest_ = 0;             // smallest size that the plan has tried
    std::size_t near_ = 0;
    std::size_t spentRuns_ = 0;  // also those that the cache had, so that earlier questions do not change the result
    bool isCutShort_ = false;
    Status status_ = Done{};
};

struct LiftedCause {
    LimitKind kind;
    PlanPoint changes;
};

bool goalsExcludeEachOther(const PlanResult& result) {
    for (std::size_t goal = 0; goal < result.question.goals.size(); ++goal)
        if (ranges::none_of(result.outcomes, [&](const PlanOutcome& cell) {
                return cell.runs > 0 &&
                       (!cell.isOverloaded || !result.question.goals[goal].measure.name.starts_with("system.")) &&
                       reachesShare(cell.goals[goal].met, cell.runs, result.question.share);
            }))
            return false;
    return result.question.goals.size() > 1;
}

bool missesOnlyCost(const PlanQuestion& question, const PlanOutcome& cell) {
    for (std::size_t goal = 0; goal < cell.goals.size(); ++goal)
        if (!question.goals[goal].measure.isCost() && !reachesShare(cell.goals[goal].met, cell.runs, question.share))
            return false;
    return cell.runs > 0 && cell.unfinished == 0 && !cell.isOverloaded;
}

// The configuration `ample`, which is enough, on the least number of nodes above `tooFew` that is.
PlanOutcome withFewestNodes(const PlanOutcome& ample, std::uint32_t tooFew, std::size_t runs, PlanRunner& runner) {
    const std::uint32_t step = std::max<std::uint32_t>(1, runner.question().subject->cluster.nodeStep);
    std::vector<std::string> sizes;
    for (std::uint32_t nodes = tooFew + step; nodes < ample.nodes; nodes += step) sizes.push_back(settingText(nodes));
    const std::optional<PlanOutcome> least = runner.leastEnough(ample.point, kClusterNodes, sizes, 0, runs);
    return least && least->enough ? *least : ample;
}

// The most nodes that have missed a goal other than the cost.
std::uint32_t largestTooSmall(const PlanResult& result) {
    std::uint32_t most = 0;
    for (const PlanOutcome& cell : result.outcomes)
        if (cell.runs > 0 && !missesOnlyCost(result.question, cell)) most = std::max(most, cell.nodes);
    return most;
}

// The changes that would each lift one cause of missing the goals. That of the rules comes first.
std::vector<LiftedCause> remediesOf(const PlanResult& result) {
    const PlanQuestion& question = result.question;
    const PlanSubject& subject = *question.subject;
    const PlanOutcome& nearest = result.answer();
    const auto scaled = [&](const char* path, Dimension dimension, double factor) {
        const double value = assumedValue(subject, nearest.point, path, dimension);
        return value > 0 ? PlanPoint{{path, settingText(value * factor)}} : PlanPoint();
    };
    const BatchRules& rules = subject.file->batch;
    const bool hasRules = !rules.users.empty() || !rules.queues.empty() || !rules.accounts.empty() || !rules.qos.empty();
    const std::optional<Spec>& scaler = subject.file->autoscaling.rule;
    const double largest = std::ranges::max(result.outcomes, {}, &PlanOutcome::nodes).nodes;
    const std::string raised = settingText(question.variesOnlyMinimum() ? 2 * largest : largest);
    const auto liftsMaximum = [&](const Axis& axis) {
        return axis.path == "autoscaler.max" && settingNumber(axis.values.back()) >= largest;
    };
    PlanPoint withoutFailures = scaled(kClusterMttf, Dimension::time, 0);
    if (!subject.file->failures.empty()) withoutFailures.push_back({"failures", "{}"});
    std::vector<LiftedCause> remedies{
        {LimitKind::rules,
         hasRules ? PlanPoint{{"users", "[]"}, {"queues", "[]"}, {"accounts", "[]"}, {"qos", "[]"}} : PlanPoint()},
        {LimitKind::autoscaler, scaler && scaler->find("max") != nullptr && ranges::none_of(question.axes, liftsMaximum)
                                    ? PlanPoint{{kClusterNodes, raised}, {"autoscaler.max", raised}}
                                    : PlanPoint()},
        {LimitKind::nodes, {{kClusterNodes, settingText(std::min(kMaxTimesTheSize * largest, 100'000.0))}}},
        {LimitKind::links, scaled(kClusterBandwidth, Dimension::bandwidth, 10)},
        {LimitKind::failures, withoutFailures},
        {LimitKind::speed, scaled(kClusterSpeed, Dimension::speed, 2)}};
    ranges::erase_if(remedies, [](const LiftedCause& each) { return each.changes.empty(); });
    return remedies;
}

}  // namespace

Result<std::vector<PlanAssumption>> rankAssumptions(PlanResult& result, RunCache& cache, Progress& progress) {
    if (!result.answer().enough) return std::vector<PlanAssumption>();
    AssumptionTrial trial(result, cache, progress);
    Result<std::vector<PlanAssumption>> ranked = trial.rank();
    result.hasUnweighedAssumptions = trial.isCutShort();
    return ranked;
}

PlanLimit findPlanLimit(const PlanResult& result, PlanRunner& runner) {
    const PlanQuestion& question = result.question;
    const PlanSubject& subject = *question.subject;
    const PlanOutcome& nearest = result.answer();
    if (nearest.nodes == 0) return {LimitKind::cannotRun};
    const bool onlySize = question.axes.size() == 1 && question.sizeAxis() != nullptr;
    // The tasks of a what-if on a Spark log change with the size.
    for (const PlanGoal& goal : question.goals)
        if (onlySize && !goal.measure.error.isKnown() && goal.endsBefore(subject.longestChain) && nearest.met == 0)
            return {LimitKind::chain};
    if (ranges::any_of(question.goals, [&](const PlanGoal& goal) { return goal.endsBefore(result.usualRun.link.seconds); }))
        return {LimitKind::transfer};
    if (nearest.isOverloaded && nearest.bounds.coreLoad < 1) return {LimitKind::overload};
    if (goalsExcludeEachOther(result)) return {LimitKind::conflict};
    if (subject.isCostly()) return {};
    if (subject.isLongLog()) return {};  // the causes of its waits tell as much as further runs
    std::vector<LiftedCause> remedies = remediesOf(result);
    const bool hasRules = !remedies.empty() && remedies.front().kind == LimitKind::rules;
    const std::size_t runs = std::min(kRunsOfCase, question.maxRuns);
    const auto tried = [&](const std::vector<LiftedCause>& some) {
        PlanLimit limit{some.size() == 1 ? some.front().kind : LimitKind::several};
        PlanPoint point = nearest.point;
        for (const LiftedCause& each : some) {
            point = changedPoint(point, each.changes);
            limit.together.push_back(each.kind);
        }
        limit.lifted = runner.outcomeUnlessShort(point, runs).value_or(PlanOutcome{});
        return limit;
    };
    for (const LiftedCause& each : remedies) {
        PlanLimit alone = tried({each});
        // A trial with misses of its own may have been only luckier than the many runs of the search.
        if (alone.lifted.enough && alone.lifted.met < alone.lifted.runs && alone.lifted.interval.low <= nearest.share()) continue;
        if (alone.lifted.enough && each.kind == LimitKind::nodes && !subject.isMixed)
            alone.lifted = withFewestNodes(
                alone.lifted, question.variesOnlyNodes() ? std::max(nearest.nodes, largestTooSmall(result)) : nearest.nodes, runs,
                runner);
        // Failures may make the nearest size one that is too small even without them.
        if (!alone.lifted.enough && each.kind == LimitKind::failures && question.variesOnlyNodes())
            alone = tried({{each.kind, changedPoint(result.outcomes.back().point, each.changes)}});
        if (alone.lifted.enough) return alone;
        if (each.kind == LimitKind::nodes && missesOnlyCost(question, alone.lifted)) return {LimitKind::budget};
        // Faster nodes would get round a limit and a shortage of nodes alike, and so hide both.
        PlanLimit both = hasRules && each.kind == LimitKind::nodes ? tried({remedies.front(), each}) : PlanLimit{};
        if (!both.lifted.enough) continue;
        if (question.variesOnlyNodes())
            if (const auto least = runner.leastEnough(both.lifted.point, kClusterNodes, question.axes.front().values, 0, runs);
                least && least->enough)
                both.lifted = *least;
        return both;
    }
    if (PlanLimit limit = tried(remedies); limit.lifted.enough) {
        for (std::size_t i = remedies.size(); i-- > 0 && remedies.size() > 2;) {
            std::vector<LiftedCause> fewer = remedies;
            fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(i));
            if (PlanLimit without = tried(fewer); without.lifted.enough) std::tie(limit, remedies) = std::pair(without, fewer);
        }
        return limit;
    }
    return {nearest.unfinished == nearest.runs ? LimitKind::cannotRun : LimitKind::unknown};
}

}  // namespace loom
