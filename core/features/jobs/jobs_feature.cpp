#include <utility>

#include "core/extension/core_feature.h"
#include "core/features/jobs/clusters/check_limits.h"
#include "core/features/jobs/clusters/cluster_formats.h"
#include "core/features/jobs/clusters/logged_failures.h"
#include "core/features/jobs/clusters/slurm_cluster.h"
#include "core/features/jobs/clusters/slurm_limits.h"
#include "core/features/jobs/log_formats.h"
#include "core/features/jobs/logs/squeue_output.h"
#include "core/features/jobs/schedule/batch_options.h"
#include "core/features/jobs/workload/job_generators.h"
#include "core/features/readers/workbook.h"
#include "core/io/archive/run_schema.h"
#include "core/scenario/key_group.h"
#include "core/scenario/resolve/resolve_steps.h"
#include "core/scenario/scenario.h"
#include "core/schedule/families.h"

namespace loom {

namespace {

std::optional<Status> decodeWorkbook(std::string& content, std::uint64_t limit) {
    if (!isWorkbook(content)) return {};
    Result<std::string> csv = workbookAsCsv(content, limit);
    if (!csv) return csv.error();
    content = std::move(*csv);
    return Done{};
}

void addJobsFailureKeys(Listing<KeyGroup<FailurePlan>>& keys) { keys.add("domains", {{"log", describeFailureLog}}); }

void warnOfSlowedJobs(Scenario& scenario) {
    const Spec& scheduler = scenario.file.scheduler;
    if (scenario.file.failures.slowdowns.empty() || familyOf(scheduler.name) != "batch queues") return;
    const std::string *overrun = scheduler.find("overrun"), *estimates = scheduler.find("estimates");
    if ((overrun != nullptr && *overrun != "kill") || (estimates != nullptr && *estimates != "stated")) return;
    for (std::size_t task = 0; task < scenario.graph->taskCount(); ++task)
        if (scenario.graph->estimate(TaskId(task)) > 0)
            return scenario.warnings.push_back(
                Message("time limits count computing at nominal speed, so a job on a slowed node may outlast its estimate "
                        "without being killed"));
}

Status addSlurmLimits(ScenarioFile& file, const std::string& path) {
    const Result<std::string> content = readContent(path, {.bytes = 64U << 20});
    if (!content) return content.error();
    const Status read = readSlurmLimits(*content, file.batch);
    return read ? read : Status(read.error().in(path));
}

void addJobsResolveSteps(Listing<ResolveStep>& steps) {
    steps.add("unusedClusterKeys", {{"slowedJobs", warningStep<warnOfSlowedJobs>}, {"accounts", checkJobLimits}});
    steps.add("failures", {{.name = "failures.log", .resolve = readLoggedFailures, .reuse = reuseLoggedFailures}});
}

}  // namespace

CoreFeature jobsCoreFeature() {
    CoreFeature feature;
    feature.addSchedulers = [](Listing<SchedulerRow>& list) {
        std::vector<SchedulerRow> rows;
        addBatchRows(rows);
        list.add(kAtEnd, std::move(rows));
    };
    feature.addSchedulerFamilies = [](Listing<SchedulerFamily>& list) {
        list.add("online policies",
                 {SchedulerFamily{.title = "batch queues",
                                  .members = {"fcfs", "easy-count", "easy-machines", "conservative-count",
                                              "conservative-machines", "sjf", "multifactor", "kube-scheduler"},
                                  .readsBatchRules = true,
                                  .titles = {{"easy-count", Text("EASY backfilling")},
                                             {"easy-machines", Text("EASY backfilling by machine")},
                                             {"conservative-count", Text("conservative backfilling")},
                                             {"conservative-machines", Text("conservative backfilling by machine")}}}});
    };
    feature.addGenerators = [](Listing<Generator>& list) {
        list.add("image-recognition", savedSince(kWithJobs, {arrivalsGenerator(), jobsGenerator()}));
        list.add("anomaly", savedSince(kWithSystems, {backlogGenerator()}));
        list.add("variational", savedSince(kWithSites, {requestsGenerator()}));
    };
    feature.addImporters = [](Listing<const WorkloadImporter*>& list) {
        list.add(kAtEnd, {&kSwfImporter, &kAlibabaImporter});
        for (const WorkloadImporter& other : recognisedOnly()) list.add(kAtEnd, {&other});
        list.add(kAtEnd, {&kBatsimImporter, &kKubernetesPodsImporter, &kGoogleEventsImporter, &kPbsImporter, &kLsfImporter,
                          &kGridEngineImporter, &kCondorImporter, &kPodListImporter, &kSacctImporter, &kSqueueOutput,
                          &kJobTableImporter});
    };
    feature.decodeBinary = decodeWorkbook;
    feature.foreignKind = [](std::string_view content) {
        return slurmClusterKind(content).empty() ? Message() : Message("a platform; it is given with --platform");
    };
    feature.addPlatformFormats = [](Listing<PlatformFormat>& list) {
        list.add(kAtEnd, {{"log", readRecordedPlatform, nullptr, readLongLogAsPlatform},
                          {"slurm", readSlurmPlatform, slurmPlatformKind}});
    };
    feature.addFailureKeys = addJobsFailureKeys;
    feature.addLimitsOfFile = addSlurmLimits;
    feature.addResolveSteps = addJobsResolveSteps;
    return feature;
}

}  // namespace loom
