// The parts that the reports of several planners have. SI base units; costs in the currency, or in node-hours where that is null.
#pragma once

#include <cstdint>
#include <optional>

#include "core/io/report/evidence.h"
#include "core/io/report/report.h"
#include "sim/features/planning/search/search.h"

namespace loom {

// The parts of a report, in their order. A plan skips those that it does not have.
enum class PlanStage : std::uint8_t { explained, replayed, fitted, answered, checked, weighed };
inline constexpr PlanStage kReportedStages[]{PlanStage::explained, PlanStage::replayed, PlanStage::fitted,
                                             PlanStage::answered,  PlanStage::checked,  PlanStage::weighed};

// What people read of a ClusterStudy or a LabellingStudy beyond its summary. Of a large grid, they see every configuration only
// with `allCells`.
template <class Study>
Report reportOfStudy(const Study& study, bool allCells) {
    Report report;
    for (const PlanStage stage : kReportedStages)
        for (ReportSection& section : reportOfStage(study, stage, allCells)) report.push_back(std::move(section));
    return report;
}

// The data of the whole report on a ClusterStudy or a LabellingStudy. It refers to the study.
template <class Study>
ReportValue dataOfStudy(const Study& study) {
    ReportValue data;
    for (const PlanStage stage : kReportedStages) data.merge(dataOf(reportOfStage(study, stage)));
    return data;
}

// The sentence and the question, with which the JSON of a race begins.
ReportValue planHeadData(const PlanResult& result, const Message& sentence);
ReportValue planShareData(const PlanOutcome& cell);
ReportValue planEvidenceData(const Evidence& evidence);
// Empty without a check.
ReportSection planCheckSection(const PlanResult& result, const std::optional<PlanCheck>& check);

}  // namespace loom
