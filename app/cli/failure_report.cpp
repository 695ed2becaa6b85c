#include "app/cli/failure_report.h"

#include <cstdio>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "app/cli/output.h"
#include "core/faults/availability.h"
#include "core/faults/plan_words.h"
#include "core/measures/failure_measures.h"
#include "core/scenario/failures_file.h"
#include "core/scenario/setting_text.h"

namespace loom::cli {

void addFailuresJson(const RunMeasures& measures, nlohmann::ordered_json& json) {
    if (measures.run().scenario->file.failures.empty() || measures.run().detail == RecordDetail::none) return;
    for (const MeasureDef& measure : failureMeasures())
        if (const std::optional<double> value = measure.read(measures)) json["failures"][measure.name] = *value;
}

void printFailures(const RunMeasures& measures) {
    const Run& run = measures.run();
    if (run.detail == RecordDetail::none || !hasNewerFailures(run.scenario->file.failures, *run.scenario->platform)) return;
    std::string counts;
    for (const auto& [name, one, many] : {std::tuple("nodeFailures", "failure of a node", "failures of nodes"),
                                          {"diskFailures", "failure of a disk", "failures of disks"},
                                          {"pauses", "pause", "pauses"},
                                          {"corruptResults", "corrupt result", "corrupt results"}})
        if (const Result<MeasureValue> count = measures.value(name); count && count->value > 0)
            counts += (counts.empty() ? "" : ", ") + formatNumber(count->value) + " " + (count->value == 1 ? one : many);
    if (counts.empty()) return;
    std::printf("\nwhat broke: %s\n", counts.c_str());
    const Availability up = availabilityOf(*run.scenario, *run.trace);
    if (up.failures == 0) return;
    const std::optional<double> repair = up.meanTimeToRepair();
    std::printf("availability of a node %s %%, of all at once %s %%; MTBF %s%s\n", formatNumber(100 * up.node).c_str(),
                formatNumber(100 * up.series).c_str(), seconds(up.meanTimeBetweenFailures().value_or(0)).c_str(),
                repair ? (", MTTR " + seconds(*repair)).c_str() : "");
}

void printUnderstoodFailures(const Overrides& overrides, const ScenarioFile& file) {
    if (!overrides.sets(kFailPath)) return;
    std::vector<std::string> sentences = failurePlanSentences(file.failures, false);
    if (const RetryPolicy& retry = file.retry; retry != RetryPolicy() || sentences.empty())
        sentences.push_back("a task has at most " + std::to_string(retry.maxAttempts) +
                            (retry.maxAttempts == 1 ? " attempt" : " attempts") +
                            (retry.backoff > 0 ? ", with a backoff of " + faultTime(retry.backoff) : ""));
    if (file.failures.stallTimeout != FailurePlan().stallTimeout)
        sentences.push_back("a stalled transfer fails after " + faultTime(file.failures.stallTimeout));
    std::puts("The failures, as they were understood:");
    for (const std::string& sentence : sentences) std::printf("  %s\n", oneLine(sentence).c_str());
    std::puts("");
}

}  // namespace loom::cli
