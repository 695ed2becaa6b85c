#include "sim/features/planning/words/plan_summary.h"

#include <algorithm>
#include <cassert>
#include <cmath>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/units.h"
#include "core/results/measures/measures.h"
#include "sim/features/planning/subject/goal.h"
#include "sim/features/planning/verdict/kept_answer.h"
#include "sim/features/planning/words/purchase_summary.h"
#include "sim/features/planning/words/sentence.h"

namespace loom {

namespace {

constexpr std::size_t kMaxSummaryRows = 5, kMaxSummaryWarnings = 4;

// A value near its goal has the unit in which the goal was stated.
TimeUnit unitBesideGoal(double seconds, double goal) {
    const TimeUnit stated = statedUnitFor(goal);
    return goal > 0 && seconds >= stated.seconds && seconds < 5 * goal ? stated : timeUnitFor(seconds);
}

std::string significantDigits(double value, int digits) { return formatNumber(withDigits(value, digits), digits); }

// Rounding must not take a value across the goal. Both are in the same unit.
int digitsBeside(double value, double goal, int digits) {
    const auto isOnItsSide = [&] {
        return (settingNumber(significantDigits(value, digits)) > goal * (1 + 1e-9)) == (value > goal);
    };
    while (goal > 0 && digits < 5 && std::abs(value - goal) > 1e-9 * goal && !isOnItsSide()) ++digits;
    return digits;
}

int digitsOf(const PlanSummary& summary) {
    constexpr double kWideRange = 0.1;  // of the value
    const auto isWide = [](const SummaryOption& option) {
        const Prediction& value = option.point.value;
        return value.high - value.low > kWideRange * std::abs(value.value);
    };
    return ranges::any_of(summary.options, isWide) ? 2 : 3;
}

// The rows' remarks are shown under `lastTitle`, if there is one.
ReportTable tableOfPoints(const PlanSummary& summary, const Message& title, const std::vector<SummaryOption>& rows,
                          const std::optional<Message>& lastTitle = {}) {
    const auto rangeOf = [&](const Prediction& value) {
        const std::string low = columnText(summary, value.low), high = columnText(summary, value.high);
        return low == high ? Message() : Message("%1 to %2", {low, high});
    };
    const bool hasRange = ranges::any_of(rows, [&](const SummaryOption& row) { return !rangeOf(row.point.value).empty(); });
    const bool hasCost = summary.unit != MeasureUnit::money &&
                         ranges::any_of(rows, [](const SummaryOption& row) { return !row.point.cost.empty(); });
    const bool hasVerdict =
        ranges::any_of(rows, [&](const SummaryOption& row) { return !summary.verdictText(row.point).empty(); });
    const bool hasObjective = !summary.objectiveTitle.empty();
    const auto costOf = [&](const SummaryPoint& point) {
        return !hasObjective ? point.cost
                             : Message::verbatim(std::isfinite(point.objective) ? formatDuration(point.objective) : kNoFigure);
    };
    ReportTable table({{.title = title},
                       {.title = summary.metricTitle},
                       {.title = titleIf(hasRange, Text("range", "of a prediction"))},
                       {.title = titleIf(hasCost || hasObjective, hasObjective ? summary.objectiveTitle : Text("cost"))},
                       {.title = titleIf(hasVerdict, Text("verdict", "on a cell"))},
                       {.title = lastTitle}});
    // The name of a configuration or an option says its size already.
    const bool hasNodes = !summary.nodesTitle.empty() && title == summary.sizeTitle;
    if (hasNodes) table.columns.insert(table.columns.begin() + 1, ReportColumn{.title = summary.nodesTitle});
    for (const auto& [action, point, remark] : rows) {
        ReportRow row{
            action, columnText(summary, point.value.value), rangeOf(point.value), costOf(point), summary.verdictText(point),
            remark};
        if (hasNodes) row.insert(row.begin() + 1, point.nodes > 0 ? ReportCell(point.nodes) : ReportCell());
        table.add(std::move(row));
    }
    return table;
}

// The options' own points, the size just below the first if that is too small, and then those that lie furthest from any that is
// taken.
PlanSummary withFewPoints(PlanSummary summary) {
    const std::vector<SummaryPoint> points = std::exchange(summary.points, {});
    std::vector<double> distance(points.size(), HUGE_VAL);
    const auto take = [&](std::size_t taken) {
        for (std::size_t i = 0; i < points.size(); ++i)
            distance[i] = std::min(distance[i], std::abs(static_cast<double>(i) - static_cast<double>(taken)));
    };
    for (std::size_t i = 0; i < points.size(); ++i)
        for (const SummaryOption& option : summary.options)
            if (option.point.source == points[i].source) take(i);
    for (std::size_t i = 1; i < points.size() && summary.axis == PlanSummary::Axis::counts; ++i)
        if (points[i].source == summary.options.front().point.source && points[i].verdict != PlanVerdict::misses &&
            points[i - 1].verdict == PlanVerdict::misses)
            take(i - 1);
    while (static_cast<std::size_t>(ranges::count(distance, 0.0)) < std::min(kMaxSummaryRows, points.size()))
        take(static_cast<std::size_t>(std::ranges::max_element(distance) - distance.begin()));
    for (std::size_t i = 0; i < points.size(); ++i)
        if (distance[i] == 0) summary.points.push_back(points[i]);
    return summary;
}

// A few points and the options, by rising size.
ReportTable overviewTable(const PlanSummary& summary) {
    const bool byName = summary.axis == PlanSummary::Axis::costs;
    std::vector<SummaryOption> rows;
    const auto add = [&](const SummaryPoint& point, const Message& action) {
        rows.push_back(
            {byName || point.tick.empty() ? point.name : point.tick, point, action == point.name ? Message() : action});
    };
    for (const SummaryPoint& point : withFewPoints(summary).points)
        if (ranges::none_of(summary.options, [&](const SummaryOption& option) { return option.point.source == point.source; }))
            add(point, {});
    for (const SummaryOption& option : summary.options) add(option.point, option.action);
    stableSort(rows, {}, [](const SummaryOption& row) { return row.point.size; });
    const bool hasActions = ranges::any_of(rows, [](const SummaryOption& row) { return !row.remark.empty(); });
    for (SummaryOption& row : rows) row.remark = Message::verbatim(capitalised(row.remark));
    return tableOfPoints(summary, byName ? Text("configuration") : summary.sizeTitle, rows,
                         titleIf(hasActions, Text("option", "of a plan")));
}

// Each with its share, the largest first.
std::vector<std::pair<Message, Message>> sharesOfParts(std::vector<TimePart> parts) {
    stableSort(parts, {}, [](const TimePart& part) { return -part.amount; });
    double sum = 0;
    for (const TimePart& part : parts) sum += part.amount;
    std::vector<std::pair<Message, Message>> shares;
    for (const auto& [name, amount] : parts)
        if (amount > 0.005 * sum) shares.emplace_back(name, Message(kInPercent, {std::lround(100 * amount / sum)}));
    return shares;
}

Message partsSentence(const PlanSummary& summary) {
    constexpr std::size_t kMaxNamedParts = 4;
    Messages named;
    for (const auto& [name, share] : sharesOfParts(summary.parts))
        if (named.size() < kMaxNamedParts) named.push_back(Message("%1 %2", {name, share}));
    return named.empty() ? Message() : Message("%1: %2.", {summary.partsTitle, joinMessages(named, Text("%1, %2", "list"))});
}

std::string resultOfSummary(const PlanSummary& summary) {
    constexpr int kKeptDigits = 3;  // smaller changes do not outdate an answer
    const SummaryPoint& point = summary.options.front().point;
    return "value=" + formatNumber(point.size) + "; enough=" + (point.verdict == PlanVerdict::misses ? "0" : "1") +
           "; metric=" + formatNumber(point.value.value, kKeptDigits) +
           (summary.goal ? "; goal=" + formatNumber(*summary.goal) : "");
}

}  // namespace

void PlanSummary::offer(SummaryOption option) {
    if (ranges::any_of(options, [&](const SummaryOption& each) { return each.point.source == option.point.source; })) return;
    if (options.size() == kMaxOptions) options.pop_back();
    options.push_back(std::move(option));
}

std::string PlanSummary::valueText(double value, int digits) const {
    if (!std::isfinite(value)) return kNoFigure;
    if (clock) return finishTimeText(*clock, value);
    if (unit != MeasureUnit::seconds) return formatMeasure({value, unit}, currency);
    return durationBesideGoal(value, goal.value_or(0), digits);
}

std::string PlanSummary::valueText(const Prediction& value) const { return valueText(value.value, digitsOf(*this)); }

Message PlanSummary::rangeText(const Prediction& value) const {
    const std::string low = valueText(value.low, digitsOf(*this)), high = valueText(value.high, digitsOf(*this));
    return low == high ? Message() : Message("%1 to %2", {low, high});
}

Message PlanSummary::verdictText(const SummaryPoint& point) const {
    if (point.reason.empty() && !goal && point.verdict == PlanVerdict::sure) return {};
    Message text = point.reason;
    if (text.empty())
        text = Message("%select{meets the goal|should meet the goal|misses the goal}1", {static_cast<int>(point.verdict)});
    if (!point.caveat.empty()) text += Message(Text(" (%1)", "plan"), {point.caveat});
    return text;
}

std::string columnText(const PlanSummary& summary, double value) {
    const double first = summary.options.front().point.value.value;
    const int digits = digitsOf(summary);
    const double usual = std::isfinite(first) && first > 0 ? first : summary.goal.value_or(0);
    if (summary.unit != MeasureUnit::seconds || summary.clock || !std::isfinite(value) || !(usual > 0))
        return summary.valueText(value, digits);
    const TimeUnit unit = unitBesideGoal(std::max(usual, std::min(1.0, summary.goal.value_or(0))), summary.goal.value_or(0));
    const int own = digitsBeside(value / unit.seconds, summary.goal.value_or(0) / unit.seconds, digits);
    const double step = std::pow(10, std::floor(std::log10(usual / unit.seconds)) - own);
    const double shown = value / unit.seconds;
    return significantDigits(shown < step * std::pow(10, own) ? std::round(shown / step) * step : shown, own) + " " + unit.symbol;
}

double withDigits(double value, int digits) {
    const double step = value < 1000 ? 0 : std::pow(10, std::floor(std::log10(value)) + 1 - digits);
    return step > 0 ? std::round(value / step) * step : value;
}

std::string durationBesideGoal(double seconds, double goal, int digits) {
    if (seconds == goal) return formatStatedDuration(goal);
    const TimeUnit unit = unitBesideGoal(seconds, goal);
    return significantDigits(seconds / unit.seconds, digitsBeside(seconds / unit.seconds, goal / unit.seconds, digits)) + " " +
           unit.symbol;
}

Message briefest(const Messages& wordings) {
    assert(!wordings.empty());
    return *std::find_if(wordings.begin(), wordings.end() - 1, [](const Message& each) {
        return static_cast<std::size_t>(ranges::count(each.english(), ' ')) < PlanSummary::kMaxWords;
    });
}

std::string capitalised(const Message& message, const Locale& locale) {
    std::string text = message.render(locale);
    if (!text.empty() && text[0] >= 'a' && text[0] <= 'z') text[0] = static_cast<char>(text[0] - 'a' + 'A');
    return text;
}

ReportTable optionsTable(const PlanSummary& summary, const Locale& locale) {
    std::vector<SummaryOption> rows = summary.options;
    for (SummaryOption& row : rows) row.action = Message::verbatim(capitalised(row.action, locale));
    return tableOfPoints(summary, Text("option", "of a plan"), rows);
}

ReportTable pointsTable(const PlanSummary& summary) {
    std::vector<SummaryOption> rows;
    rows.reserve(summary.points.size());
    for (const SummaryPoint& point : summary.points)
        rows.push_back({summary.axis == PlanSummary::Axis::costs ? point.name : point.tick, point});
    return tableOfPoints(summary, summary.axis == PlanSummary::Axis::costs ? Text("configuration") : summary.sizeTitle, rows);
}

ReportTable partsTable(const PlanSummary& summary) {
    ReportTable table({{.title = summary.partsTitle}, {.title = Text("share")}});
    for (const auto& [name, share] : sharesOfParts(summary.parts)) table.add({name, share});
    return table;
}

ReportSection summarySection(const PlanSummary& summary) {
    ReportSection section;
    section.lines({Message::verbatim(capitalised(summary.answer)), summary.trust});
    if (summary.purchase)
        section.table(summary.purchase->offers);
    else if (!summary.options.empty())
        section.table(overviewTable(summary));
    Messages notes{partsSentence(summary)};
    for (const Message& warning : summary.warnings)
        if (!warning.empty() && notes.size() <= kMaxSummaryWarnings) notes.push_back(warning);
    std::erase(notes, Message());
    section.paragraphOfLines(notes);
    return section;
}

void keepSummary(const PlanSummary& summary, const Message& sentence, PlanKeys& plan) {
    plan["answer"] = sentence.english();
    if (!summary.options.empty()) plan["result"] = resultOfSummary(summary);
}

Message keptAnswerSentence(const PlanKeys& plan, const PlanSummary& summary) {
    return keptAnswerSentence(
        plan, plan.contains("result") && !summary.options.empty() && plan.at("result") == resultOfSummary(summary));
}

void noteKeptAnswer(const PlanKeys& plan, PlanSummary& summary) {
    summary.warnings.insert(summary.warnings.begin(), keptAnswerSentence(plan, summary));
}

Message keptAnswerSentence(const PlanKeys& plan, bool holds) {
    if (!plan.contains("answer") || holds) return {};
    const std::string sentence = plan.at("answer").substr(0, 300);
    return plan.contains("result") ? Message("The scenario keeps: %1", {sentence}) : earlierAnswerSentence(sentence);
}

Message earlierAnswerSentence(const std::string& sentence) {
    return Message("An earlier version gave the kept answer: %1", {sentence});
}

}  // namespace loom
