#include "core/files/export/exporter.h"

#include <filesystem>

#include "core/base/file.h"
#include "core/base/join.h"
#include "core/base/nearest.h"
#include "core/base/ranges.h"
#include "core/features/programs/protocols/checkers/history_file.h"
#include "core/features/programs/protocols/clients/clients.h"
#include "core/features/formats/export/chrome_trace.h"
#include "core/files/export/csv.h"
#include "core/files/export/export_losses.h"
#include "core/features/formats/export/player/player.h"
#include "core/features/alerts/results/series_text.h"
#include "core/files/export/without_names.h"
#include "core/features/formats/export/write_swf.h"
#include "core/features/formats/export/writers.h"
#include "core/io/report/write_data.h"
#include "core/files/runfile/run_file.h"
#include "core/results/sections/run_sections.h"
#include "core/features/programs/results/program_checks.h"
#include "core/systems/system_text.h"
#include "core/results/trace/metrics/metrics.h"

namespace loom {

namespace {

using enum WorkloadFeature;
constexpr WorkloadFeatures kWfFormat = names | kinds | cores | memory | sharedFiles | inputFiles | unreadFiles;
constexpr WorkloadFeatures kDot = names | byteFractions;
constexpr WorkloadFeatures kGraphMl = names | kinds | cores | memory | accelerators | byteFractions;
constexpr WorkloadFeatures kTaskList = static_cast<WorkloadFeatures>(byteFractions);
// Parts are written as cores; lossesOfSwf tells of the other terms.
constexpr WorkloadFeatures kSwf = cores | memory | releases | terms | estimates | users | queues;

Messages wfformatLosses(const ExportSource& s) { return workloadLosses(*s.graph, "WfFormat", kWfFormat); }
Messages dotLosses(const ExportSource& s) { return workloadLosses(*s.graph, "DOT", kDot); }
Messages graphmlLosses(const ExportSource& s) { return workloadLosses(*s.graph, "GraphML", kGraphMl); }
Messages taskListLosses(const ExportSource& s) { return workloadLosses(*s.graph, "the task list", kTaskList); }
Messages swfLosses(const ExportSource& s) {
    Messages losses = lossesOfSwf(*s.graph);
    bool numbered = true;  // as the importer calls them
    for (std::size_t t = 0; t < s.graph->taskCount() && numbered; ++t) numbered = s.graph->name(TaskId(t)) == "job" + std::to_string(t + 1);
    for (Message& loss : workloadLosses(*s.graph, "SWF", numbered ? kSwf | names : kSwf)) losses.push_back(std::move(loss));
    return losses;
}
Messages platformXmlLosses(const ExportSource& s) { return platformLosses(*s.platform, "SimGrid XML"); }

Result<Exported> wfformat(const ExportSource& source) {
    return Exported{writeWfFormat(*source.graph, source.name, source.recordedMakespan), wfformatLosses(source)};
}
Result<Exported> dot(const ExportSource& source) { return Exported{writeDot(*source.graph, source.name), dotLosses(source)}; }
Result<Exported> graphml(const ExportSource& source) {
    return Exported{writeGraphMl(*source.graph, source.name), graphmlLosses(source)};
}
Result<Exported> taskList(const ExportSource& source) { return Exported{writeTaskList(*source.graph), taskListLosses(source)}; }
Result<Exported> swf(const ExportSource& source) { return Exported{writeSwf(source), swfLosses(source)}; }
Result<Exported> platformXml(const ExportSource& source) {
    Result<std::string> text = writePlatformXml(*source.platform);
    if (!text) return text.error();
    return Exported{std::move(*text), platformXmlLosses(source)};
}
Status chrome(const ExportSource& source, const std::string& path, Progress&) { return writeChromeTrace(*source.run, path); }
Result<Exported> paje(const ExportSource& source) { return Exported{writePaje(*source.run), {}}; }
Result<Exported> html(const ExportSource& source) {
    return Exported{writeReport(fitToHandOn(*source.run), fitToHandOn(source.report, *source.run)), {}};
}
Status player(const ExportSource& source, const std::string& path, Progress& progress) {
    const RunBackground background = source.background != nullptr ? source.background(*source.run, progress) : RunBackground{};
    const std::string page = writePlayer(fitToHandOn(*source.run), background, fitToHandOn(source.report, *source.run), progress);
    if (progress.cancelled()) return failure("not written: it was cancelled");
    return writeFileAtomically(path, page);
}
Status savedRun(const ExportSource& source, const std::string& path, Progress&) {
    return saveRun(fitToHandOn(*source.run), path, source.report.version);
}
template <SeriesFormat format>
Status seriesOfRun(const ExportSource& source, const std::string& path, Progress& progress) {
    return saveSeries(*source.run, format, path, progress);
}
Status tables(const ExportSource& source, const std::string& path, Progress& progress) {
    return writeCsvFolder(*source.run, path, progress);
}
std::vector<const ProgramInstance*> clientProgramsOf(const Run& run) {
    std::vector<const ProgramInstance*> clients;
    if (run.scenario->population == nullptr) return clients;
    for (const ProgramInstance& each : run.scenario->population->programs)
        if (isClients(each)) clients.push_back(&each);
    return clients;
}
Messages historyLosses(const ExportSource& source) {
    const std::vector<const ProgramInstance*> clients = clientProgramsOf(*source.run);
    if (clients.empty()) return {Message("the history is empty, because the run has no program 'clients'")};
    return clients.size() > 1 ? Messages{Message("only the history of '%1' is written", {clients[0]->name})} : Messages{};
}
Result<Exported> clientHistory(const ExportSource& source) {
    const std::vector<const ProgramInstance*> clients = clientProgramsOf(*source.run);
    return Exported{clients.empty() ? "" : writeHistory(historyOfClients(*source.run, *clients[0])), historyLosses(source)};
}
Result<Exported> csvOfSystem(const ExportSource& source) {
    std::string names = runTableNames();
    for (SystemTable& table : systemTablesOf(*source.run)) {
        if (source.table == table.words.name) return Exported{writeTableCsv(reportTableOf(std::move(table)), "\r\n"), {}};
        names.append(", ").append(table.words.name);
    }
    return failure(source.table.empty() ? Message("a CSV file holds one table, and none was named; the tables: %1", {names})
                                        : Message("no table is called '%1'; the tables: %2", {source.table, names}));
}
Result<Exported> csv(const ExportSource& source) {
    const RunTableDef* table = findRunTable(source.table);
    if (table == nullptr) return csvOfSystem(source);
    Result<std::string> text = csvTable(*source.run, *table);
    if (!text) return text.error();
    return Exported{std::move(*text), {}};
}

std::string extensionOf(const std::string& path) {
    const std::string extension = std::filesystem::path(path).extension().string();
    return extension.empty() ? "" : extension.substr(1);
}

Message wordOf(ExportSubject subject) {
    switch (subject) {
        case ExportSubject::workload:
            return Message("a workload");
        case ExportSubject::platform:
            return Message("a platform");
        case ExportSubject::run:
            return Message("a saved run");
    }
    return Message();
}

}  // namespace

bool ExportSource::has(ExportSubject subject) const {
    switch (subject) {
        case ExportSubject::workload:
            return graph != nullptr;
        case ExportSubject::platform:
            return platform != nullptr;
        case ExportSubject::run:
            return run != nullptr;
    }
    return false;
}

std::span<const Exporter> exporters() {
    using enum ExportSubject;
    static const std::string swfLoses = "names, data, all dependencies of a task but one, places, priorities, deadlines";
    static const std::vector<Exporter> all{
        {"loom", "saved run of Clusterloom, to be opened again", {"loom"}, run, "", nullptr, nullptr, savedRun},
        {"html", "self-contained HTML report", {"html", "htm"}, run, "single events, long tables beyond their first rows", html},
        {"player",
         "HTML page that plays and explains the run",
         {"html", "htm"},
         run,
         "the graph's edges, the load of links, the logs of programs, and of a large run what the page names",
         nullptr,
         nullptr,
         player},
        {"chrome",
         "Chrome trace JSON, for Perfetto and chrome://tracing",
         {"json"},
         run,
         "decisions, links beyond the eight busiest, lanes beyond 256",
         nullptr,
         nullptr,
         chrome},
        {"paje", "Paje trace, for ViTE and pj_dump", {"trace", "paje"}, run, "decisions, links, lanes beyond 256", paje},
        {"csv", "CSV, one table per file (" + runTableNames() + ")", {"csv"}, run, "the other tables, the scenario", csv},
        {"tables", "CSV, all tables in a folder", {}, run, "the scenario", nullptr, nullptr, tables, true},
        {"prometheus", "the monitor's series in Prometheus's text format", {"prom"}, run, "what happens between two scrapes", nullptr,
         nullptr, seriesOfRun<SeriesFormat::prometheus>},
        {"openmetrics", "the monitor's series as OpenMetrics, for backfilling", {"om"}, run, "what happens between two scrapes", nullptr,
         nullptr, seriesOfRun<SeriesFormat::openMetrics>},
        {"history", "the clients' history as JSON lines", {"jsonl"}, run, "all but the clients' operations", clientHistory, historyLosses},
        {"swf-log", "SWF log of the run, with waits", {"swf"}, run, swfLoses, swf, swfLosses},
        {"wfformat", "WfFormat 1.5 (WfCommons JSON)", {"json"}, workload, notCarried(kWfFormat), wfformat, wfformatLosses},
        {"dot", "DOT with SimGrid's size attributes", {"dot", "gv"}, workload, notCarried(kDot), dot, dotLosses},
        {"graphml", "GraphML", {"graphml"}, workload, notCarried(kGraphMl), graphml, graphmlLosses},
        {"tasklist", "plain task list", {"txt"}, workload, notCarried(kTaskList), taskList, taskListLosses},
        {"swf", "Standard Workload Format (SWF)", {"swf"}, workload, swfLoses, swf, swfLosses},
        {"simgrid", "SimGrid platform XML", {"xml"}, platform, notCarriedOfPlatforms(), platformXml, platformXmlLosses},
    };
    return all;
}

ExportSource exportSource(const RunPtr& run) {
    ExportSource source = exportSource(*run->scenario);
    source.run = run;
    source.recordedMakespan = computeMetrics(*run).makespan;
    return source;
}

ExportSource exportSource(const Scenario& scenario) {
    ExportSource source;
    source.name = scenario.file.name;
    source.graph = scenario.graph;
    source.platform = scenario.platform;
    source.recordedMakespan = scenario.recordedMakespan.value_or(0);
    source.recorded = scenario.recorded;
    source.begins = scenario.begins();
    return source;
}

Result<Messages> exportTo(const Exporter& exporter, const ExportSource& source, const std::string& path,
                                          Progress& progress) {
    const Error stopped{path, {}, Message("not written: it was cancelled")};
    if (progress.cancelled()) return stopped;
    if (exporter.save != nullptr) {
        if (const Status saved = exporter.save(source, path, progress); !saved) return saved.error().in(path);
        return exporter.losses == nullptr ? Messages{} : exporter.losses(source);
    }
    Result<Exported> exported = exporter.write(source);
    if (!exported) return exported.error().in(path);
    if (progress.cancelled()) return stopped;
    if (const Status written = writeFileAtomically(path, exported->text); !written) return written.error();
    return std::move(exported->warnings);
}

std::vector<std::string> filesWritten(const Exporter& exporter, const std::string& path) {
    if (!exporter.folder) return {path};
    std::vector<std::string> files;
    for (const RunTableDef& table : runTableDefs()) files.push_back((std::filesystem::path(path) / (std::string(table.name) + ".csv")).string());
    return files;
}

Result<const Exporter*> chooseExporter(const ExportSource& source, const std::string& path, const std::string& format,
                                       const std::string& option) {
    const std::string extension = extensionOf(path);
    std::vector<std::string> known;
    for (const Exporter& exporter : exporters()) {
        const auto& own = exporter.extensions;
        const bool meant = format.empty() ? ranges::find(own, extension) != own.end() : exporter.name == format;
        if (meant && source.has(exporter.subject)) return &exporter;
        if (meant && !format.empty())
            return failure("format %1 needs %2, and the input has none", {format, wordOf(exporter.subject)});
        if (source.has(exporter.subject)) known.push_back(exporter.name);
    }
    if (!format.empty()) return failure(unknownWord(Message("format"), format, known));
    const std::string list = joinTexts(known, ", ");
    return failure("the extension '%1' names no format this input can be written in; say it with %2: %3", {extension, option, list});
}

}  // namespace loom
