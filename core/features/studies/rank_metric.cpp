#include "core/features/studies/rank_metric.h"

#include <algorithm>
#include <cmath>
#include <string_view>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/trim.h"
#include "core/base/typed_text.h"
#include "core/base/units.h"
#include "core/results/measures/metric_title.h"
#include "core/results/measures/own_metric.h"
#include "core/scenario/operations/saved_questions.h"

namespace loom {

namespace {

// A guess for a user's own metric that states no direction.
bool soundsLikeGain(const std::string& name) {
    constexpr std::string_view kGains[]{"utilisation",    "throughput",  "goodput",   "speedup",  "efficiency",
                                        "availability",   "successrate", "locality",  "cachehit", "batterylife",
                                        "effectiveshare", "accuracy",    "committed", "mtbf"};
    const std::string key = lowerCase(name.substr(name.rfind('.') + 1));
    return ranges::any_of(kGains, [&](std::string_view word) { return key.find(word) != std::string::npos; });
}

}  // namespace

RankMetric::RankMetric(const std::string& metric, const Scenario* scenario) : name(metric) {
    if (const MeasureDef* listed = findMeasure(metric)) name = listed->name;
    const MeasureDef declared = declaredMetric(name, scenario);
    unit = declared.unit;
    title = scenario != nullptr ? metricTitle(*scenario, name) : metricTitle(name);
    if (scenario != nullptr) currency = currencyOfMeasure(*scenario, name);
    prefersMore = declared.better == Better::more ||
                  (declared.better == Better::unstated && soundsLikeGain(OwnMetric::named(name) ? title.english() : name));
    if (declared.better == Better::neither)
        assumption = Message("Neither more nor less of %1 is better; the least is ranked first.", {name});
    if (declared.better == Better::unstated && OwnMetric::named(name))
        assumption =
            Message("It is assumed that %select{less|more}2 of %1 is better; %1[better=%select{more|less}2] reverses that.",
                    {name, prefersMore});
    else if (declared.better == Better::unstated)
        assumption = Message(
            "It is assumed that %select{less|more}2 of %1 is better. A protocol states that with the key 'better' of its metric.",
            {name, prefersMore});
}

std::string RankMetric::text(double value) const {
    const bool isPartOfSecond = std::abs(value) < 1 && typical >= 1 && timeUnitFor(typical).seconds == 1;
    if (unit == MeasureUnit::seconds) return formatDuration(value, 3, isPartOfSecond ? 1 : typical);
    if (unit == MeasureUnit::share) return formatNumber(100 * value, 3) + " %";
    if (unit == MeasureUnit::number) return value < 999 ? formatNumber(value, 3) : formatNumber(std::round(value));
    return formatMeasure({value, unit}, currency);
}

std::pair<std::string, std::string> splitRankBy(const std::string& text) {
    const std::size_t comma = std::min(text.find(','), text.size());
    return {std::string(trim(text.substr(0, comma))), std::string(trim(text.substr(std::min(comma + 1, text.size()))))};
}

std::string defaultRankMetric(const Scenario& scenario) {
    const std::string saved = splitRankBy(scenario.file.of<ComparisonChoices>().rankBy).first;
    return saved.empty() ? scenario.work.metric : saved;
}

std::vector<std::size_t> paretoFront(const RankMetric& first, const RankMetric& second,
                                     std::span<const std::pair<double, double>> points) {
    // Equal bills may differ in the last bits of their sums.
    const auto beats = [](const RankMetric& metric, double a, double b) {
        return metric.isBetter(a, b) && std::abs(a - b) > 1e-12 * std::abs(b);
    };
    const auto leads = [&](const auto& a, const auto& b) {
        return beats(first, a.first, b.first) || beats(second, a.second, b.second);
    };
    std::vector<std::size_t> front;
    for (std::size_t each = 0; each < points.size(); ++each)
        if (ranges::none_of(points, [&](const auto& other) { return leads(other, points[each]) && !leads(points[each], other); }))
            front.push_back(each);
    stableSort(front, [&](std::size_t a, std::size_t b) { return first.isBetter(points[a].first, points[b].first); });
    return front;
}

CostScale::CostScale(const RankMetric& metric, std::span<const double> values) : inverts_(metric.prefersMore) {
    if (values.empty() || metric.isMakespan()) return;
    const auto [least, most] = std::ranges::minmax(values);
    if (least <= 0) shift_ = (most > least ? (most - least) / 100 : 1) - least;
}

double CostScale::valueOf(double cost) const {
    const double value = (inverts_ ? 1 / cost : cost) - shift_;
    return std::abs(value) < 1e-9 * shift_ ? 0 : value;  // the logarithm has rounded it
}

Message brokenConstraintsSentence(std::span<const RankedEntrant> entrants) {
    Messages names;
    for (const RankedEntrant& each : entrants)
        if (each.met < 1)
            names.push_back(each.met > 0 ? Message("%1 (in %2 % of its runs)", {each.name, formatNumber(100 - 100 * each.met, 3)})
                                         : Message::verbatim(each.name));
    return names.empty() ? Message()
                         : Message("%1 %plural{misses|miss}2 the deadline or the budget.", {joinAsList(names), names.size()});
}

Message unequalWorkSentence(const RankMetric& metric, std::span<const RankedEntrant> unfinished) {
    if (unfinished.empty() || metric.name == "missedDeadlines") return {};  // which counts them
    const auto [fewest, most] = std::ranges::minmax(unfinished, {}, &RankedEntrant::value);
    if (fewest.value == most.value) return {};
    return Message("They do different work: tasks that are dropped or killed number %1 under %2, and %3 under %4.",
                   {formatNumber(most.value), most.name, formatNumber(fewest.value), fewest.name});
}

Message unequalErrorsSentence(const RankMetric& metric, std::span<const RankedEntrant> errors) {
    constexpr double kNegligible = 0.01, kMany = 0.1;
    if (errors.empty() || metric.unit != MeasureUnit::seconds) return {};
    const RankedEntrant fewest = std::ranges::min(errors, {}, &RankedEntrant::value);
    if (errors.front().value <= fewest.value + kNegligible)
        return errors.front().value < kMany
                   ? Message()
                   : Message("Even under %1, %2 % of the requests fail. Latencies count only the answered ones.",
                             {errors.front().name, formatNumber(100 * errors.front().value, 3)});
    return Message(
        "%1 fails the fewest requests: %2 %, against %3 % under %4. Latencies count only the answered ones.",
        {fewest.name, formatNumber(100 * fewest.value, 3), formatNumber(100 * errors.front().value, 3), errors.front().name});
}

Message optimalityClause(const RankMetric& metric, double value, const LeastMakespan& least) {
    if (!metric.isMakespan() || !least.isReachedBy(value)) return {};
    return Message(", and no scheduler can be faster%select{| without preemption}1", {least.isOfSearch});
}

Message comparisonVerdict(RankMetric metric, const RankedEntrant& better, const RankedEntrant& worse,
                          const LeastMakespan& least) {
    metric.typical = better.value;
    const Message optimal = optimalityClause(metric, better.value, least);
    const std::string value = metric.text(better.value);
    if (better.met == 0)
        return Message("None keeps the deadline and the budget, so none is best. In %1, %2 has %3 and %4 has %5.",
                       {metric.title, better.name, value, worse.name, metric.text(worse.value)});
    if (better.met > worse.met && !metric.isBetter(better.value, worse.value))
        return Message(
            "%1 is best in %2 of those that keep the deadline and the budget%select{ most often|}6: %3. %4 has %5, but does not "
            "count.",
            {better.name, metric.title, value, worse.name, metric.text(worse.value), better.met == 1});
    if (better.value == worse.value)
        return Message("%1 and %2 are equal in %3: %4%5.", {better.name, worse.name, metric.title, value, optimal});
    if (!metric.isMakespan() && value == metric.text(worse.value))
        return Message("%1 and %2 are nearly equal in %3: %4.", {better.name, worse.name, metric.title, value});
    if (!metric.isMakespan())
        return Message("%1 leads in %3: %4, against %5 under %2.",
                       {better.name, worse.name, metric.title, value, metric.text(worse.value)});
    return Message("%1 ends after %3%4. %2 needs %5 more.",
                   {better.name, worse.name, value, optimal, metric.text(worse.value - better.value)});
}

}  // namespace loom
