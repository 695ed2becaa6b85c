#include "core/features/privacy/privacy_section.h"

#include <cmath>

#include "core/features/privacy/privacy.h"
#include "core/features/privacy/privacy_measures.h"
#include "core/features/privacy/residency.h"
#include "core/systems/system.h"

namespace loom {

namespace {

ReportTable privacyRuleTable(const Scenario& scenario) {
    const Privacy& privacy = scenario.file.of<Privacy>();
    ReportTable table({{"regions", Text("data must stay in")},
                       {"enclave", Text("enclave")},
                       {"bytes", Text("restricted data")},
                       {"tasks", Text("restricted tasks")},
                       {"nodes", Text("allowed nodes")},
                       {"bound", Text("formula: work / speed")}});
    table.maxPrintedRows = 20;
    std::uint32_t rule = 0;
    for (const PrivacyRuleExtent& extent : privacyRuleExtents(scenario)) {
        table.add({scenario.part<Residency>()->regionsText({{rule}, {}}), privacy.rules[rule].enclave,
                   ReportCell(extent.bytes, formatMeasure({extent.bytes, MeasureUnit::bytes}, scenario)), extent.tasks,
                   extent.nodes, ReportCell(extent.bound, formatMeasure({extent.bound, MeasureUnit::seconds}, scenario))});
        ++rule;
    }
    return table;
}

Message privacyVerdict(const Run& run, const PrivacyAudit& audit) {
    if (audit.violations > 0)
        return Message(
            "The checker found %1 %plural{violation|violations}1 of the privacy rules%select{, which are not enforced|}2.",
            {audit.violations, run.scenario->file.of<Privacy>().enforce});
    if (run.detail != RecordDetail::full) return Message("To check the privacy rules needs all records%hint{ (--record full)}.");
    return Message("The checker found no violation of the privacy rules.");
}

// Fewer choices can lead a heuristic to a better schedule, and they often save egress, so a difference may be negative.
Message privacyPrice(const RunSectionInput& input, const char* metric, std::optional<double> baseline) {
    const Result<MeasureValue> more = input.measures.value(metric);
    if (!more || !baseline) return {};
    const auto shown = [&](double value) { return formatMeasure({value, more->unit}, input.scenario()); };
    return Message("The rules %select{cost|saved}1 %2: the %select{makespan|bill}3 is %4 with them and %5 without.",
                   {more->value < 0, shown(std::abs(more->value)), more->unit == MeasureUnit::money,
                    shown(*baseline + more->value), shown(*baseline)});
}

}  // namespace

ReportSection privacySection(const RunSectionInput& input) {
    const Run& run = input.run();
    const bool isEnforced = input.scenario().file.of<Privacy>().enforce;
    const PrivacyAudit& audit = *measuredPrivacy(input.measures);
    const ReportTable rules = privacyRuleTable(input.scenario());
    ReportSection section(Text("Privacy"));
    section.table(rules);
    section.paragraph(privacyVerdict(run, audit));
    section.details(audit.firstViolations);
    section.data["privacy"] =
        ReportValue::object({{"enforced", isEnforced}, {"rules", rules.data()}, {"verdict", privacyVerdict(run, audit)}});
    if (!isEnforced || !run.complete() || input.scenario().graph->taskCount() == 0) return section;
    if (const Message remark = input.scenario().system ? input.scenario().system->baselineNote : Message(); !remark.empty()) {
        section.line(remark);
        const Result<MeasureValue> delay = input.measures.value("privacyDelay");
        if (delay && delay->value == 0) return section;
    }
    section.line(privacyPrice(input, "privacyDelay", run.baselineMakespan));
    section.line(privacyPrice(input, "privacyCost", run.baselineCost));
    if (!run.baselineMakespan)
        section.line(Message("To see what the rules cost, compare this run with one that has \"enforce\": false."));
    else if (!run.baselineCost)
        section.line(Message("Their cost in money needs the key 'prices'."));
    return section;
}

}  // namespace loom
