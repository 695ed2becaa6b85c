#include <string_view>

#include "app/cli/cli_feature.h"
#include "app/cli/commands.h"
#include "app/cli/common/input.h"
#include "app/cli/common/output.h"
#include "app/cli/common/run_report.h"
#include "app/cli/common/unused_options.h"
#include "app/cli/feature_parts.h"
#include "app/cli/scenario_options.h"
#include "core/model/graph/graph_measures.h"
#include "core/model/graph/graph_summary.h"
#include "core/import/importer.h"
#include "core/results/sections/run_sections.h"
#include "core/scenario/input_kind.h"
#include "core/scenario/workload/import_cache.h"
#include "core/scenario/models_in_use.h"
#include "core/scenario/scheduler_choice.h"
#include "core/workloads/system_job.h"

namespace loom::cli {

namespace {

constexpr std::size_t kMostForAntichain = 2600;  // tasks; more take seconds

// Facts of a workload, from a workload file or from a scenario.
struct WorkloadFacts {
    std::string kind, format;
    GraphSummary summary;
    bool hasGraph = true;       // false where the tasks have neither work nor edges
    std::size_t antichain = 0;  // tasks none of which waits for another, at most; 0 = too many tasks to say
    std::uint64_t files = 0, bytes = 0;
    std::optional<double> recordedMakespan;
    std::shared_ptr<const RecordedRun> recorded;
    std::optional<WallTime> begins;
    ImportReport report;
    Messages warnings;
    UnknownValues unknown;                                // of workload files
    std::vector<std::pair<std::string, double>> special;  // what only their format has
    ScenarioPtr scenario;                                 // set for scenario files
};

Result<WorkloadFacts> gatherWorkload(const std::string& path, const Assumptions& assume, ImportCache& imports) {
    Result<ImportedWorkload> imported = imports.read(path, assume);
    if (!imported) return imported.error();
    WorkloadFacts facts;
    facts.kind = "workload";
    facts.format = std::move(imported->format);
    facts.summary = summarise(*imported->graph);
    facts.antichain = antichainWidth(*imported->graph, kMostForAntichain);
    facts.files = imported->fileCount;
    facts.bytes = imported->fileBytes;
    facts.recordedMakespan = imported->recordedMakespan();
    facts.begins = imported->begins;
    facts.unknown = imported->unknown;
    facts.recorded = std::move(imported->recorded);
    facts.report = std::move(imported->report);
    facts.warnings = std::move(imported->warnings);
    facts.special = std::move(imported->facts);
    return facts;
}

void gatherJob(const Scenario& scenario, bool standsAlone, WorkloadFacts& facts) {
    JobFacts job;
    callEach(cliFeatures(), &CliFeature::addJobFacts, scenario, job);
    if (standsAlone && job.format) {
        facts.kind = "workload";
        facts.format = *job.format;
    }
    const bool hasOwnFacts = !scenario.job->facts.empty();
    facts.special = hasOwnFacts ? scenario.job->facts : job.figures;
    facts.hasGraph = !hasOwnFacts && !job.items && (!scenario.system || scenario.system->graphShowsJob);
}

Result<WorkloadFacts> gather(const std::string& path, const Overrides& overrides) {
    ImportCache imports;
    Result<ScenarioFile> file = scenarioOfWord(path, &imports);
    if (!file) return file.error().in(path);
    if (const Status assumed = applyAssumptions(overrides.assume, *file, kCommandLine); !assumed) return assumed.error();
    if (const Status set = applySettings(overrides, *file); !set) return set.error();
    const auto* reference = std::get_if<FileReference>(&file->workload);
    if (reference != nullptr && overrides.settings.empty() && isWorkloadAlone(*file, path)) return gatherWorkload(path, reference->assume, imports);
    const Result<ScenarioPtr> scenario = resolveScenario(*file, nullptr, imports);
    if (!scenario) return scenario.error().in(path);
    WorkloadFacts facts;
    facts.kind = "scenario";
    facts.format = "clusterloom 1";
    facts.summary = summarise(*(*scenario)->graph);
    facts.antichain = antichainWidth(*(*scenario)->graph, kMostForAntichain);
    facts.files = facts.summary.files;
    facts.bytes = static_cast<std::uint64_t>(facts.summary.bytes);
    facts.recordedMakespan = (*scenario)->recordedMakespan;
    facts.begins = (*scenario)->file.begins ? (*scenario)->file.begins : (*scenario)->recordedBegin;
    facts.scenario = *scenario;
    facts.recorded = (*scenario)->recorded;
    facts.report = (*scenario)->report;
    facts.warnings = (*scenario)->warnings;
    if ((*scenario)->job != nullptr) gatherJob(**scenario, isWorkloadAlone(*file, path), facts);
    return facts;
}

// "coreSeconds" as people write it.
std::string inWords(std::string name) {
    for (std::size_t i = 0; i < name.size(); ++i)
        if (name[i] >= 'A' && name[i] <= 'Z') name.replace(i, 1, {' ', static_cast<char>(name[i] - 'A' + 'a')});
    return name;
}

// A row for people and a key for programs, of one fact each.
struct FactList {
    ReportTable table;
    ReportValue data = {};

    // An empty key or title leaves the fact out for those readers.
    void add(std::string_view key, const std::string& title, const ReportCell& cell) {
        if (!key.empty()) data[key] = cell.value();
        if (!title.empty()) table.add({title, cell});
    }
};

void addGraphFacts(FactList& list, const WorkloadFacts& facts) {
    const auto add = [&](const char* key, const char* title, const ReportCell& cell) {
        list.add(key, facts.hasGraph ? title : "", cell);
    };
    const GraphSummary& summary = facts.summary;
    add("tasks", "tasks", summary.tasks);
    add("edges", "edges", summary.edges);
    add("files", "files", facts.files);
    add("bytes", "bytes", ReportCell(facts.bytes, bytesText(static_cast<double>(facts.bytes))));
    add("runtimeSum", "sum of runtimes", ReportCell(summary.runtimeSum, seconds(summary.runtimeSum)));
    add("criticalPath", "critical path", ReportCell(summary.criticalPath, seconds(summary.criticalPath)));
    add("levels", "levels", summary.levels);
    add("maxLevelWidth", "widest level", summary.maxLevelWidth);
    if (facts.antichain > 0) add("antichain", "tasks that can run at once", facts.antichain);
    if (!facts.hasGraph && facts.special.empty()) list.add("", "ranks", summary.tasks);
}

void addScenarioFacts(FactList& list, const Scenario& scenario) {
    const Platform& platform = *scenario.platform;
    const ScenarioFile& file = scenario.file;
    const Messages models = modelsInUse(scenario);
    list.add("name", "", file.name);
    list.add("", "platform", platform.description());
    list.add("scheduler", "scheduler", schedulersText(file));
    list.add("network", "network", file.network.text());
    if (file.compute != ScenarioFile{}.compute) list.add("compute", "", file.compute.text());
    for (const Message& model : models) list.add("", "model", model);
    list.data.merge(ReportValue::object({{"models", models},
                                         {"platform", platform.description()},
                                         {"nodes", platform.nodeCount()},
                                         {"cores", platform.totalCores()},
                                         {"links", platform.linkCount()}}));
}

ReportSection workloadFactsSection(const WorkloadFacts& facts) {
    FactList list{ReportTable::ofFacts(Message::verbatim(facts.kind), Message::verbatim(facts.format)),
                  ReportValue::object({{"kind", facts.kind}, {"format", facts.format}})};
    addGraphFacts(list, facts);
    for (const auto& [name, value] : facts.special)
        list.add(name, inWords(name), ReportCell(ReportValue::wholeIfExact(value), formatNumber(value, 13)));
    if (facts.begins) list.add("begins", "begins", formatWallTime(*facts.begins));
    if (facts.recordedMakespan) addRecordedFacts(list.table, facts.recorded.get(), *facts.recordedMakespan, {});
    list.data.merge(recordedSection(facts.recorded.get(), facts.recordedMakespan, {}).data);
    if (facts.scenario)
        addScenarioFacts(list, *facts.scenario);
    else
        list.data["unknown"] = ReportValue::object(
            {{"runtimes", facts.unknown.runtimes}, {"sizes", facts.unknown.sizes}, {"cores", facts.unknown.cores}});
    ReportSection section;
    section.table(list.table);
    section.data = list.data;
    return section;
}

// What the importer did with the file.
ReportSection importNotesSection(const WorkloadFacts& facts) {
    const ImportReport& notes = facts.report;
    ReportSection section;
    for (const Message& line : notes.read) section.line(Message("read      %1", {line}));
    for (const Message& line : notes.assumed) section.line(Message("assumed   %1", {line}));
    for (const Message& line : notes.dropped) section.line(Message("dropped   %1", {line}));
    if (!facts.scenario || !notes.empty())
        section.data["report"] =
            ReportValue::object({{"read", notes.read}, {"assumed", notes.assumed}, {"dropped", notes.dropped}});
    section.data["warnings"] = facts.warnings;
    return section;
}

int infoOfPlatform(const std::string& word, const std::string& format, bool json) {
    const Result<Platform> platform = loadPlatform(word);
    if (!platform) return reportError(platform.error());
    for (const Message& warning : platform->warnings()) reportWarning(Message("%1: %2", {word, warning}));
    std::size_t hosts = 0, gpus = 0;
    double speed = 0;
    for (std::size_t n = 0; n < platform->nodeCount(); ++n) {
        const NodeInfo& node = platform->node(NodeId(n));
        hosts += node.cores > 0 ? 1 : 0;
        speed += node.speed * node.cores;
        for (const AcceleratorInfo& devices : node.accelerators) gpus += devices.kind == "gpu" ? devices.count : 0;
    }
    FactList list{ReportTable::ofFacts(Text("platform"), Message::verbatim(platform->description())),
                  ReportValue::object({{"kind", "platform"}})};
    list.add("format", "format", format);
    list.add("hosts", "computing nodes", hosts);
    const std::optional<NodeGroupFact> group = firstAnswer(cliFeatures(), &CliFeature::describeNodeGroup, *platform);
    if (group) list.add("", group->title, group->text);
    list.add("cores", "cores", platform->totalCores());
    if (gpus > 0) list.add("gpus", "GPUs", gpus);
    if (group) list.add(group->key, "", group->count);
    list.add("links", "links (directions)", platform->linkCount());
    list.add("speed", "speed of all cores", ReportCell(speed, formatQuantity(speed, Dimension::speed)));
    list.data["storage"] = nullptr;
    if (platform->storage().valid()) list.add("storage", "storage node", platform->node(platform->storage()).name);
    list.data.merge(ReportValue::object({{"description", platform->description()}, {"warnings", platform->warnings()}}));
    ReportSection section;
    section.table(list.table);
    section.data = list.data;
    printReport({section}, json);
    return kDone;
}

int info(const std::string& path, const Overrides& overrides, bool json) {
    if (const std::string format = platformFormat(path); !format.empty()) {
        warnOfUnused("--assume", "a platform has no tasks");
        const Status plain = checkNoSettings(overrides, "a platform");
        return plain ? infoOfPlatform(path, format, json) : reportError(plain.error().in(path));
    }
    const Result<WorkloadFacts> facts = gather(path, overrides);
    if (!facts) return reportError(facts.error());
    for (const Message& warning : facts->warnings) reportWarning(Message("%1: %2", {path, warning}));
    Report report{workloadFactsSection(*facts)};
    if (const Scenario* scenario = facts->scenario.get()) {
        report.insert(report.begin(), understoodFailuresSection(overrides, scenario->file));
        report.push_back(workloadsSection(*scenario, nullptr, audienceOf(json)));
        report.push_back(additionsSection(*scenario, nullptr, audienceOf(json)));
    }
    report.push_back(importNotesSection(*facts));
    printReport(report, json);
    return kDone;
}

}  // namespace

CommandAction declareInfo(CLI::App& command) {
    static std::string path;
    static Overrides overrides;
    static bool json = false;
    command.add_option("FILE", path, "a file, or a platform such as fat-tree[k=4]; - is standard input")
        ->required()->transform(inputFile());
    addJson(command, json);
    addAssume(command, overrides.assume);
    addSettings(command, overrides);
    return [](const CLI::App&) { return info(path, overrides, json); };
}

}  // namespace loom::cli
