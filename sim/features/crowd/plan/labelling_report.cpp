// The report of a plan for a job that people label. Its data has a flat object for each configuration that was tried under
// "cells".
#include <utility>

#include "sim/features/crowd/plan/labelling_messages.h"
#include "sim/features/crowd/plan/labelling_study.h"
#include "sim/features/planning/words/plan_data.h"

namespace loom {

namespace {

ReportValue configMetricsData(const PlanOutcome& outcome) {
    constexpr const char* kKeysOfConfig[]{"accuracy", "cost", "time", "answersPerItem", "modelLabelled"};
    ReportValue data = planShareData(outcome);
    for (std::size_t i = 0; i < outcome.observed.size(); ++i) data[kKeysOfConfig[i]] = outcome.observed[i].mean;
    data["accuracyLow"] = figureOf(outcome, ConfigMetric::accuracy).low;
    data["time95"] = outcome.time.back();
    return data;
}

ReportValue triedConfigData(const LabellingStudy& study, const TriedConfig& tried) {
    ReportValue data = ReportValue::object({{"way", LabellingMessages(study.plan).name(tried)},
                                            {"system", tried.space->systemOf(tried.way).text()},
                                            {"people", tried.way.people},
                                            {"enough", tried.outcome.enough}});
    data.merge(configMetricsData(tried.outcome));
    data["command"] = commandOfConfig(study, tried);
    if (!tried.outcome.failure.empty()) data["failure"] = tried.outcome.failure;
    return data;
}

ReportValue triedConfigsData(const LabellingStudy& study, std::size_t first, std::size_t count) {
    ReportValue all = ReportValue::list();
    for (std::size_t i = first; i < first + count; ++i) all.add(triedConfigData(study, study.plan.ways[i]));
    return all;
}

ReportSection bestConfigSection(const LabellingStudy& study) {
    const LabellingPlan& plan = study.plan;
    const LabellingMessages words(plan);
    const PlanQuestion& question = plan.question();
    ReportSection section = words.answer();
    ReportValue& data = section.data;
    data = planHeadData(plan.race, words.sentence());
    if (question.objective && question.objective->complement) data["minimise"] = "wrongLabels";
    data["begins"] = formatWallTime(question.begins.value_or(WallTime{}));
    data["runs"] = plan.runs;
    data["notes"] = words.remarks();
    data["singleAccuracy"] = plan.singleAccuracy;
    data["answer"] = triedConfigData(study, plan.answer());
    if (plan.limit != LabellingLimit::none)
        data.merge(ReportValue::object({{"limit", words.limit()}, {"limitKind", keyOfLimit(plan.limit)}}));
    if (plan.withMorePeople) data["withMorePeople"] = triedConfigData(study, *plan.withMorePeople);
    if (plan.withinLimits) data["withinLimits"] = triedConfigData(study, *plan.withinLimits);
    return section;
}

ReportSection triedConfigsSection(const LabellingStudy& study, bool all) {
    const LabellingPlan& plan = study.plan;
    ReportSection section;
    section.data["runnersUp"] = triedConfigsData(study, 1, plan.runnersUp);
    section.data["cells"] = triedConfigsData(study, 0, plan.ways.size());
    if (plan.limit == LabellingLimit::cannotRun) return section;
    section.table(LabellingMessages(plan).ways(all ? plan.ways.size() : plan.runnersUp + 1));
    section.line(Message("%1 configurations were tried in %2 runs%select{%hint{; --all prints them}|}3.",
                         {plan.ways.size(), plan.runs, all}));
    section.paragraph(Text("This runs it:"));
    section.command(commandOfConfig(study, plan.answer()));
    return section;
}

ReportSection labellingCasesSection(const LabellingPlan& plan) {
    ReportSection section;
    section.table(LabellingMessages(plan).cases());
    section.data["assumptions"] = ReportValue::list();
    for (const auto& [lever, answer, retuned] : plan.cases) {
        ReportValue each = ReportValue::object({{"name", wordsOf(lever).name}});
        each.merge(configMetricsData(answer));
        each["then"] = retuned ? configMetricsData(retuned->outcome) : ReportValue();
        if (retuned) each["then"]["system"] = retuned->space->systemOf(retuned->way).text();
        section.data["assumptions"].add(std::move(each));
    }
    return section;
}

}  // namespace

Report reportOfStage(const LabellingStudy& study, PlanStage stage, bool allConfigs) {
    if (stage == PlanStage::answered) return {bestConfigSection(study)};
    if (stage == PlanStage::checked)
        return {planCheckSection(study.plan.race, study.check), triedConfigsSection(study, allConfigs)};
    if (stage == PlanStage::weighed) return {labellingCasesSection(study.plan)};
    return {};
}

}  // namespace loom
