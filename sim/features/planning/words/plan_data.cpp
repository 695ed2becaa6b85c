#include "sim/features/planning/words/plan_data.h"

#include "sim/features/planning/words/sentence.h"

namespace loom {

ReportValue planHeadData(const PlanResult& result, const Message& sentence) {
    const PlanQuestion& question = result.question;
    ReportValue goals = ReportValue::list();
    for (const PlanGoal& goal : question.goals)
        goals.add(ReportValue::object({{"measure", goal.measure.name}, {"relation", goal.sign()}, {"limit", goal.limit}}));
    return ReportValue::object({{"scenario", question.subject->file->name},
                                {"sentence", sentence},
                                {"met", result.answer().enough},
                                {"settled", result.settled},
                                {"random", !result.steady()},
                                {"share", question.share},
                                {"goals", goals},
                                {"minimise", question.objective ? question.objective->name : question.axes.front().path},
                                {"time", question.timeMeasure().name},
                                {"currency", question.currency.empty() ? ReportValue() : question.currency},
                                {"runs", result.runs},
                                {"seeds", seedsOfAnswer(result)}});
}

ReportValue planShareData(const PlanOutcome& cell) {
    ReportValue data = ReportValue::object({{"runs", cell.runs},
                                            {"met", cell.met},
                                            {"share", cell.share()},
                                            {"shareLow", cell.interval.low},
                                            {"shareHigh", cell.interval.high}});
    if (cell.isSteadyState) data["metAsSimulated"] = cell.metAsSimulated;
    return data;
}

ReportValue planEvidenceData(const Evidence& evidence) {
    const auto orNull = [](const Message& text) { return text.empty() ? ReportValue() : ReportValue(text); };
    return ReportValue::object({{"recorded", orNull(evidence.recorded)},
                                {"backtest", orNull(evidence.backtest)},
                                {"assumptions", evidence.assumptions}});
}

ReportSection planCheckSection(const PlanResult& result, const std::optional<PlanCheck>& check) {
    ReportSection section;
    if (!check) return section;
    section.line(checkSentence(result, *check));
    section.data["check"] = planShareData(check->fresh);
    section.data["check"].merge(ReportValue::object({{"inside", check->inside}, {"holds", check->holds}}));
    return section;
}

}  // namespace loom
