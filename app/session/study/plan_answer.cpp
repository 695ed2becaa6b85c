#include "app/session/study/plan_answer.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <span>

#include "sim/sweep/batch.h"
#include "sim/sweep/interval.h"

namespace loom {

namespace {

constexpr std::size_t kFirstNights = 20, kHeatMapNights = 100, kRateNights = 100;
constexpr std::size_t kMostCachedPoints = 2000;
constexpr double kSureWithin = 0.02;  // half the interval of the share in time
constexpr double kEndless = std::numeric_limits<double>::infinity();

bool meetsShare(std::size_t inTime, std::size_t nights, double share) {
    return static_cast<double>(inTime) >= share * static_cast<double>(nights) - 1e-9;
}

PlanOutcome outcomeOf(const PlanPoint& point, const NightCache::Point& known, std::size_t nights, const PlanInputs& inputs) {
    const std::span<const double> makespans = std::span(known.makespans).first(nights);
    const auto [shortest, longest] = std::ranges::minmax(makespans);
    const auto nightOf = [&](double makespan) {
        return static_cast<std::size_t>(std::ranges::find(makespans, makespan) - makespans.begin());
    };
    PlanOutcome outcome{deadlineFigures(makespans, inputs.deadline, known.nodes * inputs.price), point};
    const ShareInterval interval = wilson95(outcome.inTime, nights);
    outcome.shareLow = interval.low;
    outcome.shareHigh = interval.high;
    outcome.enough = meetsShare(outcome.inTime, nights, inputs.share);
    outcome.steady = shortest == longest;
    outcome.nodes = known.nodes;
    outcome.medianNight = nightOf(outcome.median());
    outcome.worstNight = nightOf(longest);
    if (outcome.unfinished > 0) outcome.failure = known.failure;
    return outcome;
}

std::size_t chosenColumn(const std::vector<PlanOutcome>& columns, const std::string& path) {
    auto chosen = std::ranges::find_if(columns, &PlanOutcome::enough);
    if (chosen == columns.end() || path == kPlanScheduler)
        chosen = std::ranges::min_element(columns, {}, [](const PlanOutcome& each) {
            return std::pair(each.enough ? 0 : each.nights - each.inTime, each.mean);
        });
    else if (!isClusterSetting({path, {}}) && columns.front().enough && columns.front().median() < columns.back().median())
        chosen = std::ranges::find_if_not(columns, &PlanOutcome::enough) - 1;  // more of this number takes longer
    return static_cast<std::size_t>(chosen - columns.begin());
}

// Each step returns false when the work was cancelled or has failed.
class PlanSolver {
public:
    PlanSolver(const PlanBasisPtr& basis, const PlanInputs& inputs, NightCache& cache, Progress& progress,
               std::function<void(PlanAnswerPtr)> publish)
        : answer_{basis, inputs, axisValues(inputs.axis, kMostPlanColumns, inputs, *basis),
                  axisValues(inputs.second, kMostPlanRows, inputs, *basis)},
          cache_(&cache),
          progress_(&progress),
          publish_(std::move(publish)) {}

    Status solve(bool withRates) {
        if (refineColumns() && compareLinks() && (!withRates || compareRates())) publishNews();
        return status_;
    }

private:
    [[nodiscard]] PlanPoint pointOf(const PlanPoint& varied) const { return planPoint(answer_.inputs, *answer_.basis, varied); }
    [[nodiscard]] std::size_t mostNights() const { return static_cast<std::size_t>(answer_.inputs.mostNights); }

    void publishNews() {
        if (std::exchange(news_, false)) publish_(std::make_shared<const PlanAnswer>(answer_));
    }

    // Empty when cancelled. Publishes only before it has to simulate, so that cached steps do not flicker.
    std::vector<PlanOutcome> measure(const std::vector<PlanPoint>& points, std::size_t nights) {
        std::vector<NightCache::Point*> known;
        std::vector<std::pair<std::size_t, std::size_t>> missing;  // point, night
        for (const PlanPoint& point : points) {
            std::vector<double>& makespans = known.emplace_back(&cache_->points[settingsText(point)])->makespans;
            makespans.resize(std::max(makespans.size(), nights), std::nan(""));
            for (std::size_t night = 0; night < nights; ++night)
                if (std::isnan(makespans[night])) missing.emplace_back(known.size() - 1, night);
        }
        if (!missing.empty()) publishNews();
        const auto scenario = [&](std::size_t run) {
            return nightScenario(*answer_.basis, points[missing[run].first], missing[run].second);
        };
        const auto take = [&](std::size_t run, BatchSample sample) {
            NightCache::Point& point = *known[missing[run].first];
            const std::size_t night = missing[run].second;
            point.makespans[night] = sample.failure.empty() ? sample.makespan : kEndless;
            point.nodes = std::max(point.nodes, sample.nodes);
            if (sample.failure.empty() || point.firstFailed.value_or(night) < night) return;
            point.firstFailed = night;
            point.failure = std::move(sample.failure);
        };
        status_ = runBatch({missing.size(), scenario, take}, 0, *progress_);
        std::vector<PlanOutcome> outcomes;
        if (!status_ || progress_->cancelled()) return outcomes;
        for (std::size_t i = 0; i < points.size(); ++i)
            outcomes.push_back(outcomeOf(points[i], *known[i], nights, answer_.inputs));
        return outcomes;
    }

    // Of the chosen column, and of every one that could fall on either side of the share asked for.
    [[nodiscard]] bool sharesAreSure() const {
        return std::ranges::all_of(answer_.columns, [&](const PlanOutcome& column) {
            const bool open = column.shareLow <= answer_.inputs.share && answer_.inputs.share <= column.shareHigh;
            return (!open && &column != &answer_.columns[answer_.chosen]) ||
                   column.shareHigh - column.shareLow <= 2 * kSureWithin;
        });
    }

    // Halves the gap between the least size that is enough and the one tried before it; false where there is none.
    bool addSizeBetween(std::vector<std::string>& sizes) const {
        const std::size_t chosen = answer_.chosen;
        if (answer_.inputs.axis.path != kClusterNodes || chosen == 0 || !answer_.columns[chosen].enough) return false;
        const double step = answer_.basis->cluster.nodeStep, below = settingNumber(sizes[chosen - 1]);
        const double half = std::floor((settingNumber(sizes[chosen]) - below) / step / 2) * step;
        if (half > 0) sizes.insert(sizes.begin() + static_cast<std::ptrdiff_t>(chosen), settingText(below + half));
        return half > 0;
    }

    // The columns, then the cells.
    [[nodiscard]] std::vector<PlanPoint> gridOf(const std::vector<std::string>& values) const {
        const PlanInputs& inputs = answer_.inputs;
        std::vector<PlanPoint> points;
        for (const std::string& value : values) points.push_back(pointOf({{inputs.axis.path, value}}));
        for (const std::string& second : answer_.secondValues)
            for (const std::string& value : values)
                points.push_back(pointOf({{inputs.axis.path, value}, {inputs.second.path, second}}));
        return points;
    }

    bool refineColumns() {
        const PlanInputs& inputs = answer_.inputs;
        std::vector<std::string> values = answer_.values;
        const FailurePlan& failures = answer_.basis->file->failures;
        const bool failing = inputs.mttf > 0 || inputs.varies(kClusterMttf) || !failures.randomCuts.empty() ||
                             failures.random.size() > (answer_.basis->cluster.mttf > 0 ? 1u : 0u);
        const std::size_t most = answer_.secondValues.empty() ? mostNights() : std::min(mostNights(), kHeatMapNights);
        for (std::size_t nights = 1; !answer_.settled;) {
            const std::vector<PlanOutcome> outcomes = measure(gridOf(values), nights);
            if (outcomes.empty()) return false;
            answer_.values = values;
            const auto cells = outcomes.begin() + std::ssize(answer_.values);
            answer_.columns.assign(outcomes.begin(), cells);
            answer_.cells.assign(cells, outcomes.end());
            answer_.chosen = chosenColumn(answer_.columns, inputs.axis.path);
            answer_.steady = nights > 1 && !failing && std::ranges::all_of(outcomes, &PlanOutcome::steady);
            if (nights == most || answer_.steady || sharesAreSure())
                answer_.settled = !addSizeBetween(values);
            else
                nights = std::min(most, nights == 1 ? kFirstNights : nights == kFirstNights ? 50 : 2 * nights);
            news_ = true;
        }
        return true;
    }

    bool compareLinks() {
        const PlanInputs& inputs = answer_.inputs;
        for (const double factor : {0.1, 0.5, 1.0, 10.0}) {
            const double bandwidth = inputs.bandwidth * factor;
            PlanPoint varied;
            if (inputs.axis.path != kClusterBandwidth) varied.push_back({inputs.axis.path, answer_.values[answer_.chosen]});
            if (factor != 1 || inputs.axis.path != kClusterNodes || inputs.variesPlatform())
                varied.push_back({kClusterBandwidth, settingText(bandwidth)});
            const std::vector<PlanOutcome> outcomes = measure({pointOf(varied)}, answer_.nights());
            if (outcomes.empty()) return false;
            answer_.links.push_back({bandwidth, outcomes.front()});
            news_ = true;
        }
        return true;
    }

    // Gives a size up as soon as it is late too often.
    std::optional<PlanOutcome> leastSize(const PlanInputs& inputs, std::size_t nights) {
        const std::vector<std::string> sizes =
            inputs.axis.path == kClusterNodes
                ? answer_.values
                : axisValues(answer_.basis->defaults.axis, kMostPlanColumns, inputs, *answer_.basis);
        std::vector<PlanOutcome> tried;
        for (const std::string& size : sizes) {
            const PlanPoint point = planPoint(inputs, *answer_.basis, {{kClusterNodes, size}});
            for (std::size_t some = std::min(nights, kFirstNights / 2);; some = std::min(nights, 2 * some)) {
                tried = measure({point}, some);
                if (tried.empty()) return std::nullopt;
                if (!meetsShare(tried.front().inTime + nights - some, nights, inputs.share)) break;
                if (some == nights) return tried.front();
            }
        }
        return tried.front();
    }

    bool compareRates() {
        const double own = answer_.inputs.mttf, middle = own > 0 ? own : answer_.basis->noticeableMttf;
        for (const double mttf : {0.0, roundedUpTime(3 * middle), middle, roundedUpTime(middle / 3)}) {
            PlanInputs inputs = answer_.inputs;
            inputs.mttf = mttf;
            const std::optional<PlanOutcome> least =
                leastSize(inputs, mttf == own ? answer_.nights() : std::min(mostNights(), kRateNights));
            if (!least) return false;
            answer_.rates.push_back({mttf, *least});
            news_ = true;
        }
        return true;
    }

    PlanAnswer answer_;
    NightCache* cache_;
    Progress* progress_;
    std::function<void(PlanAnswerPtr)> publish_;
    Status status_ = Done{};
    bool news_ = false;
};

std::string commaSeparated(const std::vector<std::string>& values) {
    std::string text;
    for (const std::string& value : values) text += (text.empty() ? "" : ",") + value;
    return text;
}

}  // namespace

Status answerPlan(const PlanBasisPtr& basis, const PlanInputs& inputs, bool withRates, NightCache& cache, Progress& progress,
                  const std::function<void(PlanAnswerPtr)>& publish) {
    if (cache.points.size() > kMostCachedPoints) cache.points.clear();
    return PlanSolver(basis, inputs, cache, progress, publish).solve(withRates);
}

std::vector<std::string> sweepOptions(const PlanAnswer& answer) {
    PlanPoint varied{{answer.inputs.axis.path, commaSeparated(answer.values)}};
    if (!answer.cells.empty()) varied.push_back({answer.inputs.second.path, commaSeparated(answer.secondValues)});
    std::vector<std::string> words;
    for (const Setting& setting : planPoint(answer.inputs, *answer.basis, varied)) {
        const bool scheduler = setting.path == kPlanScheduler;
        words.emplace_back(scheduler ? "--schedulers" : "--vary");
        words.push_back(scheduler ? setting.value : setting.path + "=" + setting.value);
    }
    words.insert(words.end(), {"--repeat", std::to_string(answer.nights()), "--deadline",
                               settingText(answer.inputs.deadline) + "s", "--price", settingText(answer.inputs.price)});
    return words;
}

}  // namespace loom
