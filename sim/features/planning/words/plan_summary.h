// The form in which every planner answers: two lines, a chart, up to three options, and where the time goes.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/io/report/report.h"
#include "sim/features/planning/search/run_cache.h"

namespace loom {

struct PurchaseSummary;

// `likely`: the prediction meets the goals, but a part of its range does not.
enum class PlanVerdict : std::uint8_t { sure, likely, misses };

struct SummaryPoint {
    double size = 0;     // its place on the horizontal axis
    Message tick{};      // that place in words: "120"
    Message name{};      // "120 nodes"
    Prediction value{};  // infinite where the run does not finish
    Message cost{};
    PlanVerdict verdict = PlanVerdict::misses;
    std::size_t source = 0;   // by which the planner finds the configuration again
    Message reason{};         // why it misses, if its value does not show that
    double objective = 0;     // s; see PlanSummary::objectiveTitle
    Message caveat{};         // on its value; it is shown with the verdict
    std::uint32_t nodes = 0;  // see PlanSummary::nodesTitle
};

struct SummaryOption {
    Message action{};  // "Add 20 nodes"
    SummaryPoint point{};
    Message remark{};
};

struct PlanSummary {
    static constexpr std::size_t kMaxOptions = 3, kMaxWords = 20;
    // `counts` and `costs` have round ticks, and the others one for each point. A line joins `counts` and `quantities`.
    enum class Axis : std::uint8_t { counts, quantities, names, costs };

    Message answer{}, trust{};
    Messages warnings{};  // they bear on the answer, but do not change the decision

    Axis axis = Axis::counts;
    Message sizeTitle{}, metricTitle{};
    Message objectiveTitle{};  // of a time that is minimised within a budget; tables have it instead of a second cost
    Message nodesTitle{};      // of a further column, where the size of the cluster follows what is varied
    MeasureUnit unit = MeasureUnit::seconds;
    std::string currency{};
    std::optional<WallTime> clock{};  // of time 0, where the metric is a time of day
    std::optional<double> goal{};
    bool wantsLess = true;
    std::vector<SummaryPoint> points{};  // by rising size
    std::optional<SummaryPoint> record{};
    std::vector<SummaryOption> options{};  // the advised one first, or else the nearest to the goals

    Message partsTitle{};
    std::vector<TimePart> parts{};

    Messages risks{};  // the assumptions that could change the decision, the gravest first
    Message source{};  // of the data and the prices, with their dates
    std::shared_ptr<const PurchaseSummary> purchase{};

    // Ignores a configuration that is offered already. The last option gives way if there are too many.
    void offer(SummaryOption option);
    // With two digits where an option's range is wide, and else with three.
    [[nodiscard]] std::string valueText(const Prediction& value) const;
    [[nodiscard]] std::string valueText(double value, int digits) const;
    // "9.4 h to 23 h"; empty if both ends read the same.
    [[nodiscard]] Message rangeText(const Prediction& value) const;
    [[nodiscard]] Message verdictText(const SummaryPoint& point) const;
};

// A value in a table. A column of times has the unit of the first option, and no more decimals than that needs. Beside a goal of
// seconds, that unit is no smaller.
std::string columnText(const PlanSummary& summary, double value);
// Rounds the whole part of a number from a thousand on, which formatNumber() keeps.
double withDigits(double value, int digits);
// In the unit of the goal if it is near that. The goal may be 0 for none.
std::string durationBesideGoal(double seconds, double goal, int digits);

// The first wording that has at most PlanSummary::kMaxWords words in English, or else the last.
Message briefest(const Messages& wordings);

// Answers and actions are made of phrases, and get their capital letter when they are shown.
std::string capitalised(const Message& message, const Locale& locale = {});

ReportTable optionsTable(const PlanSummary& summary, const Locale& locale = {});
ReportTable pointsTable(const PlanSummary& summary);
ReportTable partsTable(const PlanSummary& summary);
// What a terminal prints, in at most 22 lines.
ReportSection summarySection(const PlanSummary& summary);

// Empty if `plan` keeps no answer, or one whose result `holds`.
Message keptAnswerSentence(const PlanKeys& plan, bool holds);
// All that can be said of an answer that was kept without a result.
Message earlierAnswerSentence(const std::string& sentence);
// Writes the members "answer" and "result" of the key "plan". Saved files hold the result, so its form must stay:
// "value=3392; enough=1; metric=5100000; goal=5184000".
void keepSummary(const PlanSummary& summary, const Message& sentence, PlanKeys& plan);
// Empty unless `plan` keeps an answer that may differ from the summary's.
Message keptAnswerSentence(const PlanKeys& plan, const PlanSummary& summary);
// Makes that the first warning.
void noteKeptAnswer(const PlanKeys& plan, PlanSummary& summary);

}  // namespace loom
