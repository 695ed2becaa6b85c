#include "core/scenario/scenario_fields.h"

#include <nlohmann/json.hpp>

#include "core/extension/core_feature.h"
#include "core/io/fields/json_values.h"
#include "core/scenario/cluster/compute_models.h"
#include "core/scenario/cluster/default_network.h"
#include "core/scenario/cluster/network_models.h"
#include "core/scenario/failures/attempts_file.h"
#include "core/scenario/failures/failures_file.h"
#include "core/scenario/failures/recovery_file.h"
#include "core/scenario/information_modes.h"
#include "core/scenario/key_group.h"
#include "core/scenario/operations/billing_file.h"
#include "core/scenario/operations/billing_renaming.h"
#include "core/scenario/operations/plan_fields.h"
#include "core/scenario/operations/saved_questions.h"
#include "core/scenario/own_system.h"
#include "core/scenario/scenario_parts.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/system_file.h"
#include "core/scenario/workload/job_sources.h"
#include "core/scenario/workload/measured_model.h"
#include "core/scenario/workload/task_changes.h"
#include "core/schedule/batch/batch_fields.h"
#include "core/systems/system.h"

namespace loom {

namespace {

constexpr std::uint64_t kScenarioVersion = 1;
constexpr std::uint32_t kMaxRealWorkers = 1024;

void declareScenarioVersion(FieldDef field) {
    const auto read = [&](const Json& value) -> Status {
        if (field.givenNumber() == static_cast<double>(kScenarioVersion)) return Done{};
        return failure("the format's version must be %1, found %2", {kScenarioVersion, kindOf(value)});
    };
    const std::string schema = R"({"const": )" + std::to_string(kScenarioVersion) + "}";
    field.required().readBy(read).schema(schema.c_str()).custom([] { return Json(kScenarioVersion); });
}

void describeScenarioWords(Fields& f, ScenarioWords& words) {
    f.key("name", "the scenario's name in this language").names(Referent::text).text(words.name);
    f.key("description", "the scenario's description in this language").names(Referent::text).text(words.description);
    f.key("question", "question.text in this language").names(Referent::text).since(kWithSites).text(words.question);
    f.key("answer", "question.answer in this language").names(Referent::text).since(kWithSites).text(words.answer);
    f.key("sources", "question.sources in this language").names(Referent::text).since(kWithSites).text(words.sources);
}

void describeScenarioQuestion(Fields& f, ScenarioQuestion& question) {
    f.key("text", "the question").names(Referent::text).required().notEmpty().text(question.text);
    f.key("slider", "path of the number that is varied, such as platform.nodes")
        .names(Referent::text)
        .required()
        .notEmpty()
        .text(question.slider);
    f.key("values", "values of that number, which 'sweep' runs if nothing else is varied")
        .required()
        .notEmpty()
        .list(question.values, [](FieldDef& each, std::string& value) { each.orNumber().text(value); });
    f.key("metrics", "metrics that answer the question; see 'clusterloom metrics'").texts(question.metrics);
    f.key("goal", "what the application needs, such as 'missedDeadlines <= 5 %'; 'plan' finds the value that meets it")
        .since(kWithSlotSharing)
        .text(question.goal);
    f.key("answer", "the answer for the scenario as it is written").names(Referent::text).text(question.answer);
    f.key("sources", "where the scenario's numbers come from, and which are assumed")
        .names(Referent::text)
        .text(question.sources);
}

void declareWallTime(FieldDef field, std::optional<WallTime>& time) {
    std::string text = time.has_value() ? formatWallTime(*time) : std::string();
    field.text(text);
    if (field.given() == nullptr) return;
    const Result<WallTime> read = parseWallTime(text);
    if (!read) return field.fail(read.error().cause);
    time = *read;
}

void describeDiskModel(Fields& f, DiskModel& disks) {
    f.key(
         "inputs",
         "where workflow inputs are: on the storage node, or else in every node's memory (platform); on every node's disk (disk)")
        .choice(disks.inputsOnDisk, {"platform", "disk"});
    f.key("transfers",
          "transfers bypass the disks (memory), run at the slowest of disks and network (stream), or use them in turn (staged)")
        .choice(disks.transfers, {"memory", "stream", "staged"});
    f.key("encryption", "encryption at rest: rate of the cipher, which limits each disk's reads and writes; default: none")
        .since(kWithSites)
        .slidersIf(disks.encryption > 0)
        .slider(Text("Encryption at rest"))
        .quantity(disks.encryption, Dimension::bandwidth);
}

// The registry of kernels belongs to sim, so the window adds the sliders of "kernel".
void describeRealSpec(Fields& f, RealSpec& real) {
    f.key("kernel", "what a task executes; 'clusterloom kernels' lists them").byDefault(RealSpec().kernel).spec(real.kernel);
    f.key("workers", "number of threads; 0: one for each core of the platform, at most this computer's cores")
        .slider(Text("worker threads"))
        .whole(real.workers, 0, kMaxRealWorkers);
    f.key("images", "folder or list of images, relative to the scenario file; absent: generated").text(real.images);
    f.key("shaped", "transfers are delayed by the modelled network").boolean(real.shaped);
    f.key("command", "what the kernel 'command' runs for each input, once the user has confirmed it")
        .since(kWithContention)
        .text(real.command);
    f.key("inputs", "the folder of its inputs, relative to the scenario file").since(kWithContention).text(real.inputs);
}

void describeManualSchedule(Fields& f, ManualSchedule& manual) {
    f.key("scheduler", "the scheduler whose schedule was changed").required().text(manual.scheduler);
    f.key("tasks", "the tasks in the order of the plan")
        .objects("manualPlacement", manual.tasks, [](Fields& keys, ManualSchedule::Entry& entry) {
            keys.key("task", "the task's name").required().names(Referent::taskPattern, IfDeleted::keep).text(entry.task);
            keys.key("node", "the node on which it is planned")
                .required()
                .names(Referent::place, IfDeleted::keep)
                .text(entry.node);
            keys.key("moved", "whether the user has dragged it there").boolean(entry.isMoved);
        });
}

void describeComparisonChoices(Fields& f, ComparisonChoices& choices) {
    f.key("rankBy",
          "the metric by which schedulers are ranked, and after a comma one for the Pareto front; default: one that suits the "
          "work")
        .text(choices.rankBy);
    f.key("schedulers", "the schedulers that are compared; a system is written 'system NAME'").texts(choices.schedulers);
    f.key("against", "the axis of the window's curves").choice(choices.against, {"nodes", "bandwidth", "load"});
    f.key("manual", "a schedule that was changed by hand; only the window shows it")
        .since(kWithContention)
        .writtenIf(choices.manual != ManualSchedule())
        .object("manualSchedule", choices.manual, describeManualSchedule);
}

void describeComparison(Fields& f, ComparisonChoices& choices) {
    f.key("comparison", "the choices of the page Compare, and the defaults of 'clusterloom compare'")
        .since(kWithSpeedups)
        .mayHaveNoEffect("only comparisons read it")
        .writtenIf(choices != ComparisonChoices())
        .object("comparison", choices, describeComparisonChoices);
}

void describeScenarioTexts(Fields& f, ScenarioFile& file) {
    f.key("name", "title of the scenario").names(Referent::text).text(file.name);
    f.key("description", "what the scenario shows, for its readers; no run depends on it")
        .mayHaveNoEffect("it is text for readers")
        .names(Referent::text)
        .text(file.description);
    f.key("question", "what the scenario was written to find out, with a slider and the answer; no run depends on it")
        .since(kWithSites)
        .mayHaveNoEffect("only sweep, plan and the window read it")
        .object("question", file.question, describeScenarioQuestion);
    f.key("translations", "name, description and question in other languages, by code such as zh")
        .since(kWithPrograms)
        .mayHaveNoEffect("it is text for readers")
        .expects(Text("an object with one member per language, such as \"zh\""))
        .map(file.translations,
             [](FieldDef& each, ScenarioWords& words) { each.object("translation", words, describeScenarioWords); });
}

void describeScenarioHead(Fields& f, ScenarioFile& file) {
    declareScenarioVersion(f.key("clusterloom", "version of the format"));
    describeScenarioTexts(f, file);
    f.key("seed", "seed of all random streams; default 1")
        .alwaysWritten()
        .schemaPatch(R"({"maximum": 18446744073709551615})")
        .slider(Text("Seed", "slider"), {Dimension::number, 0, 9e15, true})
        .whole(file.seed);
}

// The system, the scheduler, the network and the platform.
void describeScenarioModels(Fields& f, ScenarioFile& file) {
    static const ScenarioFile absent;
    const bool hasSystem = file.system.has_value();
    f.key(
         "system",
         "a system such as spark or mpi, which runs the workload in place of the scheduler; the network then defaults to max-min")
        .since(kWithSystems)
        .registry(systemEntries)
        .slider(Text("System"))
        .spec(file.system);
    declareScheduler(
        f.key("scheduler", "scheduling algorithm; default heft")
            .writtenIf(!hasSystem || file.scheduler != absent.scheduler || file.schedulerHost != absent.schedulerHost)
            .slidersIf(!hasSystem && usesOwnScheduler(file)),
        file.scheduler, file.schedulerHost);
    describeBatchRules(f, file.batch);
    f.key("network",
          "unshared (default), fair-share, max-min[tcp=none|cm02|lv08] (default for systems, sites and edge platforms)")
        .registry(networkRegistry)
        .slider(Text("Network"))
        .spec(file.network);
    f.key("compute", "slots (default): a task has its cores to itself; sharing[degree=4]: tasks share their node's cores")
        .byDefault(absent.compute)
        .registry(computeRegistry)
        .slider(Text("Sharing of cores"))
        .spec(file.compute);
    declarePlatformSource(f.key("platform", "the cluster: a builder, a file's path or an object; default star[nodes=4]"),
                          file.platform);
    f.key("deployment", "the servers that are rented, such as edge, cloud or edge+eu; the others take no tasks and cost nothing")
        .since(kWithSites)
        .text(file.deployment);
}

// A job may have a system of its own, and a system has its own network and fits the platform to the job.
void followSystemDefaults(const Fields& f, ScenarioFile& file) {
    if (const char* own = file.system || f.has("scheduler") ? nullptr : ownSystemOf(file.workload)) file.system = Spec{own, {}};
    if (file.system && !f.has("network")) file.network = networkOfSystems();
    const bool fitsUnread = workloadPathOf(file.workload).empty() || ownPlatformOf(file.workload) != nullptr;
    if (file.system && !f.has("platform") && fitsUnread) fitPlatform(file);
    if (!f.has("platform")) useUsualPlatform(file);
    // The folder of a platform file is not known here; see settleNetwork().
    if (!f.has("network") && !std::holds_alternative<FileReference>(file.platform)) followPlatform(file, ScenarioFile{}.platform);
}

// Where this is false, a missing "workload" means the default generator, and else no tasks.
bool worksWithoutWorkload(const ScenarioFile& file) {
    return runsWithoutTasks(file) || !file.workloads.empty() || !file.additions.empty();
}

void describeScenarioWork(Fields& f, ScenarioFile& file) {
    f.schemaPatch(R"({"dependentSchemas": {"workloads": {"properties": {"workload": false, "additions": false}}}})");
    declareWorkloadSource(f.key("workload", "the work: a generator, a file's path or an object")
                              .writtenIf(!worksWithoutWorkload(file) || !hasNoTasks(file.workload))
                              .slidersIf(file.workloads.empty()),
                          file.workload, true);
    if (f.reads()) followSystemDefaults(f, file);
    declareAdditions(f, file.additions, file.workloads.empty());
    f.key("workloads", "several task graphs on the same nodes, instead of workload")
        .since(kWithShapes)
        .notEmpty(Text("names no workload"))
        .objects("workloadSpec", file.workloads, describeWorkloadSpec);
    if (f.has("workloads") && f.has("workload")) f.fail("workloads", Message("cannot be combined with 'workload'"));
    f.key("sharing",
          "which of several workloads of equal priority gets a free core: the one with the fewest cores (fair), or the first "
          "(order)")
        .since(kWithShapes)
        .choice(file.sharing, {"fair", "order"});
    declareSpeculation(f, file.secondAttempts, !file.system.has_value());
    describeTaskChanges(f, file.taskChanges);
}

void describeScenarioRun(Fields& f, ScenarioFile& file) {
    static const ScenarioFile absent;
    declareWallTime(
        f.key("begins", "wall-clock time at the start: 2026-03-02 22:00, Fri 22:00 or 22:00; default: from the workload's file")
            .since(kWithJobs),
        file.begins);
    f.key("anonymise", "replaces user names with user1, user2 ... in all output").since(kWithJobs).boolean(file.anonymise);
    f.key("until", "time limit of the run; absent: the run ends when all work is done")
        .since(kWithPrograms)
        .byDefault(Time::never())
        .notZero(Text("must be later than the start"))
        .slider(Text("End of the run"), kPositiveTime)
        .time(file.until);
    f.key("failures", "the faults to inject, such as crashes, slowdowns and network partitions")
        .writtenIf(file.failures != absent.failures)
        .object("failures", file.failures, describeFailurePlan);
    describeAttempts(f, file);
    f.key("information", "what schedulers know of task times: exact (default), noisy[sigma=0.3], mean or blind")
        .byDefault(absent.information)
        .registry(informationRegistry)
        .slider(Text("Estimates"))
        .spec(file.information);
    f.key("viewDelay", "how far the scheduler's view lags; default 0")
        .slider(Text("Age of what the scheduler sees"))
        .slidersIf(!file.system.has_value())
        .seconds(file.viewDelay);
    f.key("fetch", "when online schedulers fetch inputs: at assignment, or as soon as a task is ready (ahead)")
        .choice(file.fetchAhead, {"assignment", "ahead"});
    f.key("disks", "how inputs and transfers use the nodes' disks")
        .writtenIf(file.disks.inputsOnDisk || file.disks.transfers != absent.disks.transfers || file.disks.encryption > 0)
        .object("disks", file.disks, describeDiskModel);
    f.key("real", "settings of a real run, which executes the tasks on this computer's threads")
        .mayHaveNoEffect("only real runs read it")
        .writtenIf(file.real != absent.real)
        .title(Text("Real run"))
        .object("real", file.real, describeRealSpec);
}

// It follows all keys on which runsWithoutTasks() depends.
void settleMissingWorkload(Fields& f, ScenarioFile& file) {
    if (f.reads() && !f.has("workload") && worksWithoutWorkload(file)) file.workload = InlineWorkload{};
    if (f.has("workload") && hasNoTasks(file.workload) && runsWithoutTasks(file))
        f.fail("workload.tasks", Message("names no task"));
}

void describeScenarioBilling(Fields& f, ScenarioFile& file) {
    describeBilling(f, file.billing);
    if (const NameChange* change = f.nameChange()) renameInBilling(file.billing, *change);
}

}  // namespace

void describeScenarioFile(Fields& f, ScenarioFile& file) {
    static const auto groups = collectItems(coreFeatures(), &CoreFeature::addScenarioKeys,
                                            {{"seed", describeScenarioHead},
                                             {"deployment", describeScenarioModels},
                                             {"secondAttempts", describeScenarioWork},
                                             {"real", describeScenarioRun},
                                             {"lineage", describeRecovery},
                                             {"missingWorkload", settleMissingWorkload},
                                             {"power", describeScenarioBilling}},
                                            [](const auto& group) { return group.name; });
    for (const KeyGroup<ScenarioFile>& group : groups) group.describe(f, file);
    declareCapacityQuestion(f.key("plan", "goals and options of 'clusterloom plan', and its saved answer")
                                .since(kWithJobs)
                                .mayHaveNoEffect("only plans read it"),
                            file.plan);
    describeSettings<ComparisonChoices, describeComparison>(f, file);
    describeSettings<MeasuredModel, describeMeasuredModel>(f, file);
}

const FormatOutline& scenarioOutline() {
    static const FormatOutline outline = [] {
        ScenarioFile filled;
        return outlineFormat([&](Fields& f) { describeScenarioFile(f, filled); });
    }();
    return outline;
}

}  // namespace loom
