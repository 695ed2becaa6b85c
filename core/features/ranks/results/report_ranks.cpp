// The time line of a run of ranks as SVG: a row a rank, its phases, and its messages as lines.
#include "core/features/ranks/results/report_ranks.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/formats/export/rank_messages.h"
#include "core/features/formats/export/report_parts.h"
#include "core/features/ranks/gang/rank_rules.h"
#include "core/features/ranks/results/rank_answer_model.h"
#include "core/io/text/text_escape.h"
#include "core/systems/system.h"

namespace loom {

namespace {

constexpr std::size_t kMaxRankRows = 48, kMaxRankArrows = 600;
constexpr double kRankTop = 6, kRankRow = 15;
constexpr double kNarrowestPhase = 1.5;  // units of the drawing; narrower ones share a mark

constexpr Text kRankRowsNote =
    Text("Each row is a rank, coloured by what it does. Pale is waiting; lines are messages, if they are few.");
constexpr Text kSimulatedStepsNote = Text("The steps that were simulated, up to the first that repeats them:");

const char* rankPhaseFill(AttemptPhase phase) {
    static constexpr std::pair<AttemptPhase, const char*> kFills[]{
        {AttemptPhase::computing, "#5b8c5a"},    {AttemptPhase::forward, "#3c9cf6"},    {AttemptPhase::backward, "#2e8b57"},
        {AttemptPhase::updating, "#8a7a2b"},     {AttemptPhase::repeating, "#9db8a0"},  {AttemptPhase::sending, "#7b5cc4"},
        {AttemptPhase::receiving, "#2fa7b8"},    {AttemptPhase::collective, "#1f4f8f"}, {AttemptPhase::lateSender, "#f5c79a"},
        {AttemptPhase::lateReceiver, "#d9cbf0"}, {AttemptPhase::waiting, "#f3e6a6"},    {AttemptPhase::saving, "#8c564b"},
        {AttemptPhase::restarting, "#f0b4b0"}};
    for (const auto& [key, text] : kFills)
        if (key == phase) return text;
    return "#8792a0";
}

class RankRows {
public:
    explicit RankRows(const ReportView& view)
        : view_(view), stretches_(phaseStretches(*view.run.trace)), messages_(rankMessages(view.run, view.bars)) {
        for (std::uint32_t rank = 0; rank < view.graph.taskCount() && rows_.size() < kMaxRankRows; ++rank)
            if (view.run.scenario->system->isShown(rank)) rows_.try_emplace(TaskId(rank), rows_.size());
        ranges::erase_if(stretches_, [this](const PhaseStretch& stretch) { return !rows_.contains(stretch.task); });
        ranges::erase_if(
            messages_, [this](const RankMessage& each) { return !rows_.contains(each.task) || !rows_.contains(each.receiver); });
    }

    [[nodiscard]] std::size_t count() const { return rows_.size(); }

    [[nodiscard]] std::string legend() const {
        std::set<AttemptPhase> phases;
        for (const PhaseStretch& stretch : stretches_) phases.insert(stretch.phase);
        std::string out = "<p class=\"legend\">";
        for (const AttemptPhase phase : phases) out += legendSwatch(rankPhaseFill(phase), titleOf(phase));
        return out + "</p>\n";
    }

    // Draws the first `seconds` of the run, which must be positive.
    [[nodiscard]] std::string draw(double seconds) const {
        const double height = static_cast<double>(rows_.size()) * kRankRow;
        std::string out =
            svgOpen(kRankTop + height + 20, view_.say(Text("Timeline of the nodes"))) + timeAxis(seconds, kRankTop, height);
        for (const auto& [rank, row] : rows_) out += axisLabel(topOf(rank) + 11, std::string(view_.graph.name(rank)));
        for (const auto& [phase, path] : phasePaths(seconds))
            out += "<path d=\"" + path + "\" stroke=\"" + rankPhaseFill(phase) + "\" stroke-width=\"" + svgNumber(kRankRow - 2) +
                   "\"><title>" + xmlText(titleOf(phase)) + "</title></path>\n";
        return out + arrows(seconds) + svgClose();
    }

private:
    [[nodiscard]] std::string titleOf(AttemptPhase phase) const { return view_.say(attemptPhaseText(phase).title); }
    [[nodiscard]] double topOf(TaskId rank) const { return kRankTop + static_cast<double>(rows_.at(rank)) * kRankRow; }
    [[nodiscard]] std::string middleOf(TaskId rank) const { return svgNumber(topOf(rank) + kRankRow / 2); }
    static double xAt(Time time, double seconds) { return kPlotLeft + kPlotWidth * std::min(1.0, time.seconds() / seconds); }

    // Phases too narrow to be seen are gathered, and drawn as the one that is owed most room.
    [[nodiscard]] std::map<AttemptPhase, std::string> phasePaths(double seconds) const {
        std::map<AttemptPhase, std::string> paths;
        std::array<double, kAttemptPhases> owed{};
        double gathered = 0;
        for (std::size_t i = 0; i < stretches_.size(); ++i) {
            const PhaseStretch& stretch = stretches_[i];
            const double right = xAt(stretch.end, seconds), width = right - xAt(stretch.begin, seconds);
            const auto mark = [&](AttemptPhase phase, double wide) {
                paths[phase] += "M" + svgNumber(right - wide) + " " + middleOf(stretch.task) + "h" + svgNumber(wide);
            };
            owed[static_cast<std::size_t>(stretch.phase)] += width < kNarrowestPhase ? width : 0;
            gathered += width < kNarrowestPhase ? width : 0;
            if (width >= kNarrowestPhase) mark(stretch.phase, width);
            const PhaseStretch* next = i + 1 < stretches_.size() ? &stretches_[i + 1] : nullptr;
            const bool goesOn = next != nullptr && next->task == stretch.task && next->begin == stretch.end;
            if (gathered == 0 || (goesOn && gathered < kNarrowestPhase && xAt(next->end, seconds) - right < kNarrowestPhase))
                continue;
            const auto most = std::max_element(owed.begin(), owed.end());
            mark(static_cast<AttemptPhase>(most - owed.begin()), gathered);
            *most -= std::exchange(gathered, 0);
            if (!goesOn) owed = {};
        }
        return paths;
    }

    [[nodiscard]] std::string arrows(double seconds) const {
        const auto later =
            std::ranges::partition_point(messages_, [&](const RankMessage& each) { return each.end.seconds() <= seconds; });
        if (later == messages_.begin() || static_cast<std::size_t>(later - messages_.begin()) > kMaxRankArrows) return {};
        std::string lines, heads;
        for (auto each = messages_.begin(); each != later; ++each) {
            const std::string end = svgNumber(xAt(each->end, seconds)) + " " + middleOf(each->receiver);
            lines += "M" + svgNumber(xAt(each->begin, seconds)) + " " + middleOf(each->task) + "L" + end;
            heads += "M" + end + "h0";
        }
        return "<path d=\"" + lines + "\" stroke=\"#1b1f24\" stroke-width=\"0.6\" fill=\"none\"/>\n<path d=\"" + heads +
               "\" stroke=\"#1b1f24\" stroke-width=\"3.5\" stroke-linecap=\"round\"/>\n";
    }

    const ReportView& view_;
    std::vector<PhaseStretch> stretches_;
    std::vector<RankMessage> messages_;
    std::map<TaskId, std::size_t> rows_;
};

// The time in seconds at which steps begin to be reused; 0 if none is.
double untilStepsAreRepeated(const Run& run) {
    for (std::size_t i = 0, count = run.trace->size(); i < count; ++i)
        if (const Record& record = (*run.trace)[i];
            record.kind == RecordKind::ruleApplied && record.extra == static_cast<std::uint16_t>(GangRule::repeats))
            return record.time.seconds();
    return 0;
}

}  // namespace

std::optional<std::string> ranksSvg(const ReportView& view, bool withNote) {
    if (!isOfRanks(*view.run.scenario)) return std::nullopt;
    if (!(view.end() > 0)) return std::string();
    const RankRows rows(view);
    std::string out = (withNote ? paragraph(view.say(kRankRowsNote)) : "") + rows.legend() + rows.draw(view.end());
    if (const double simulated = untilStepsAreRepeated(view.run); simulated > 0 && simulated < view.end() / 2)
        out += paragraph(view.say(kSimulatedStepsNote)) + rows.draw(simulated);
    return out + leftOut(view, rows.count(), view.graph.taskCount());
}

}  // namespace loom
