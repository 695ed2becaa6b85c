#include <utility>

#include "app/cli/cli_feature.h"
#include "app/cli/commands.h"
#include "app/features/planning/cli/commands.h"
#include "core/base/units.h"
#include "core/results/measures/measures.h"
#include "core/results/sections/run_sections.h"
#include "core/systems/system.h"
#include "sim/features/planning/subject/calibrate/past_replay.h"
#include "sim/features/planning/subject/round_values.h"
#include "sim/features/planning/words/plan_data.h"

namespace loom {

namespace cli {

namespace {

// Waits and utilisation beside those of the log. Programs get them in the object "recorded".
ReportSection recordedWaitsSection(const RunSectionInput& input) {
    const std::optional<PastComparison> found = compareWithPast(input.run());
    if (!found || (input.isBrief && input.scenario().report.isOfOneRun())) return {};
    const PastComparison& past = *found;
    ReportSection section;
    section.data = recordedSection(input.scenario().recorded.get(), {}, input.measures.metrics().makespan).data;
    ReportTable table = ReportTable::ofFacts(Text("waits in reality"));
    const auto add = [&](const char* key, const char* title, NumberFormat format, double recorded, double simulated) {
        table.add(
            {title, Message("%1 (simulated: %2)",
                            {format(recorded), format == seconds ? formatDuration(simulated, 4, recorded) : format(simulated)})});
        section.data["recorded"][key] = ReportValue::object({{"recorded", recorded}, {"simulated", simulated}});
    };
    add("meanWait", "recorded mean wait", seconds, past.all.recordedWait, past.all.simulatedWait);
    add("p95Wait", "recorded wait, 95th percentile", seconds, past.all.recordedP95Wait, past.all.simulatedP95Wait);
    if (past.onGpus.jobs > 0)
        add("meanWaitForGpus", "recorded mean wait of jobs with GPUs", seconds, past.onGpus.recordedWait,
            past.onGpus.simulatedWait);
    add("utilisation", "utilisation of these cores by the record", percentOf, past.recordedUtilisation,
        past.simulatedUtilisation);
    section.table(std::move(table));
    return section;
}

// How far the answer holds where a recorded job ran under other conditions.
ReportSection whatIfSection(const RunSectionInput& input) {
    const SystemPlan* plan = input.scenario().system.get();
    if (!input.run().complete() || plan == nullptr || plan->evidence.recorded.empty()) return {};
    const double makespan = input.measures.metrics().makespan, low = makespan / plan->errorFactor,
                 high = makespan * plan->errorFactor;
    const Evidence& evidence = plan->evidence;
    ReportSection section;
    section.line(Message("With the model's error, the time lies between %1 and %2.", {roughDuration(low), roughDuration(high)}));
    section.details(evidence.sentences());
    section.data["range"] = ReportValue::object({{"low", low}, {"high", high}});
    section.data["evidence"] = planEvidenceData(evidence);
    return section;
}

void addRecordedRunSections(const RunSectionInput& input, Report& report) {
    report.push_back(recordedWaitsSection(input));
    report.push_back(whatIfSection(input));
}

constexpr CommandRow kPlanCommands[]{
    {"plan", declarePlan, "Find the cheapest cluster, number of GPUs or labelling strategy that meets your goals",
     "clusterloom plan scenario.json --deadline 10s --price '0.48 EUR'\n"
     "clusterloom plan scenario.json --begins 22:00 --goal 'end before 06:00' --check\n"
     "clusterloom plan LOG --goal 'p95(wait) < 10 min' --vary nodes=32..64 --vary scheduler=fcfs,easy-count\n"
     "clusterloom plan PREDICTIONS --accuracy 95% --deadline 'tomorrow 9:00'\n"
     "clusterloom plan 'llm[model=llama3-8b]' --rate 20 --goal 'p99(ttft) < 500 ms'\n"
     "clusterloom plan 'transformer[model=llama3-70b,tokens=15T]' --deadline 60d --price '3 USD'",
     nullptr, true},
};

void addPlanningCommands(Listing<CommandRow>& commands) { commands.add("tournament", inGroup(kStudyGroup, kPlanCommands)); }

}  // namespace

}  // namespace cli

CliFeature planningCliFeature() {
    CliFeature feature;
    feature.addCommands = cli::addPlanningCommands;
    feature.completionsOf = [](const std::string& option) {
        return option == "--minimise" ? measureNames() : std::vector<std::string>();
    };
    feature.addRunSections = cli::addRecordedRunSections;
    return feature;
}

}  // namespace loom
