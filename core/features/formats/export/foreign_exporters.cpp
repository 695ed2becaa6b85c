#include "core/features/formats/export/foreign_exporters.h"

#include <utility>

#include "core/base/file.h"
#include "core/features/formats/export/chrome_trace.h"
#include "core/features/formats/export/csv.h"
#include "core/features/formats/export/export_losses.h"
#include "core/features/formats/export/player/player.h"
#include "core/features/formats/export/report.h"
#include "core/features/formats/export/write_swf.h"
#include "core/features/formats/export/writers.h"
#include "core/files/export/without_names.h"
#include "core/io/report/write_data.h"
#include "core/results/sections/run_sections.h"
#include "core/systems/system_text.h"

namespace loom {

namespace {

using Carried = WorkloadFeature;
constexpr WorkloadFeatures kWfFormat = Carried::names | Carried::kinds | Carried::cores | Carried::memory | Carried::sharedFiles |
                                       Carried::inputFiles | Carried::unreadFiles;
constexpr WorkloadFeatures kDot = Carried::names | Carried::byteFractions;
constexpr WorkloadFeatures kGraphMl =
    Carried::names | Carried::kinds | Carried::cores | Carried::memory | Carried::accelerators | Carried::byteFractions;
constexpr WorkloadFeatures kTaskList = static_cast<WorkloadFeatures>(Carried::byteFractions);
// Parts are written as cores; lossesOfSwf tells of the other terms.
constexpr WorkloadFeatures kSwf =
    Carried::cores | Carried::memory | Carried::releases | Carried::terms | Carried::estimates | Carried::users | Carried::queues;

Messages wfformatLosses(const ExportSource& s) { return workloadLosses(*s.graph, "WfFormat", kWfFormat); }
Messages dotLosses(const ExportSource& s) { return workloadLosses(*s.graph, "DOT", kDot); }
Messages graphmlLosses(const ExportSource& s) { return workloadLosses(*s.graph, "GraphML", kGraphMl); }
Messages taskListLosses(const ExportSource& s) { return workloadLosses(*s.graph, "the task list", kTaskList); }
Messages swfLosses(const ExportSource& s) {
    Messages losses = lossesOfSwf(*s.graph);
    bool numbered = true;  // as the importer calls them
    for (std::size_t t = 0; t < s.graph->taskCount() && numbered; ++t)
        numbered = s.graph->name(TaskId(t)) == "job" + std::to_string(t + 1);
    for (Message& loss : workloadLosses(*s.graph, "SWF", numbered ? kSwf | Carried::names : kSwf))
        losses.push_back(std::move(loss));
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
    const Messages answer = source.answer != nullptr ? source.answer(*source.run) : Messages();
    return Exported{writeReport(fitToHandOn(*source.run), fitToHandOn(source.report, *source.run), answer), {}};
}
Status player(const ExportSource& source, const std::string& path, Progress& progress) {
    const RunBackground background = source.background != nullptr ? source.background(*source.run, progress) : RunBackground{};
    const std::string page = writePlayer(fitToHandOn(*source.run), background, fitToHandOn(source.report, *source.run), progress);
    if (progress.cancelled()) return failure("not written: it was cancelled");
    return writeFileAtomically(path, page);
}
Status tables(const ExportSource& source, const std::string& path, Progress& progress) {
    return writeCsvFolder(*source.run, path, progress);
}
Result<Exported> csvOfSystem(const ExportSource& source) {
    std::string names = runTableNames();
    for (const ReportTable& table : systemTablesOf(*source.run)) {
        if (source.table == table.name) return Exported{writeTableCsv(table, "\r\n"), {}};
        names.append(", ").append(table.name);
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

}  // namespace

std::vector<Exporter> foreignExporters() {
    using enum ExportSubject;
    const std::string swfLoses = "names, data, all dependencies of a task but one, places, priorities, deadlines";
    return {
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
        {"swf-log", "SWF log of the run, with waits", {"swf"}, run, swfLoses, swf, swfLosses},
        {"wfformat", "WfFormat 1.5 (WfCommons JSON)", {"json"}, workload, notCarried(kWfFormat), wfformat, wfformatLosses},
        {"dot", "DOT with SimGrid's size attributes", {"dot", "gv"}, workload, notCarried(kDot), dot, dotLosses},
        {"graphml", "GraphML", {"graphml"}, workload, notCarried(kGraphMl), graphml, graphmlLosses},
        {"tasklist", "plain task list", {"txt"}, workload, notCarried(kTaskList), taskList, taskListLosses},
        {"swf", "Standard Workload Format (SWF)", {"swf"}, workload, swfLoses, swf, swfLosses},
        {"simgrid", "SimGrid platform XML", {"xml"}, platform, notCarriedOfPlatforms(), platformXml, platformXmlLosses},
    };
}

}  // namespace loom
