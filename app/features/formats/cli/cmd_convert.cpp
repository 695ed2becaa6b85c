// convert: a workload, a platform or a saved run for other programs.
#include <algorithm>
#include <filesystem>
#include <utility>

#include "app/cli/common/output.h"
#include "app/cli/common/unused_options.h"
#include "app/cli/scenario_options.h"
#include "app/common/version.h"
#include "app/features/formats/cli/commands.h"
#include "core/base/ranges.h"
#include "core/io/archive/run_file_open.h"
#include "core/base/file.h"
#include "core/files/export/exporter.h"
#include "core/files/export/without_names.h"
#include "core/import/importer.h"
#include "core/files/runfile/run_file.h"
#include "core/scenario/input_kind.h"
#include "core/scenario/editing/pseudonyms.h"
#include "core/workloads/system_job.h"
#include "core/systems/system.h"
#include "sim/analysis/explain/background.h"

namespace loom::cli {

namespace {

struct ConvertOptions {
    std::string input, output;
    Overrides overrides{};
    std::string format;           // of exporters(); empty = by the output's extension
    std::string table;            // of a run, for CSV; empty = all of them, into a folder
    std::string language = "en";  // of the HTML report: en or zh
    std::string command;          // as typed
    bool json = false;
};

namespace fs = std::filesystem;

// As its file has it: a scenario would cut the tasks to the cores of the default platform.
Result<ExportSource> sourceOfWorkloadAlone(const std::string& input, bool anonymise) {
    const Result<ImportedWorkload> workload = importWorkload(input);
    if (!workload) return workload.error();
    ExportSource source;
    source.name = titleOf(input);
    source.graph = workload->graph;
    if (workload->inSlots != nullptr)
        reportWarning(Message("%1: %2", {input, Message("fractions of cores and GPUs are rounded up")}));
    source.recordedMakespan = workload->recordedMakespan().value_or(0);
    source.recorded = workload->recorded;
    source.begins = workload->begins;
    const Pseudonyms names(*source.graph, {});
    const std::string about = input + ": ";
    for (const Message& warning : workload->warnings)
        reportWarning(Message::verbatim(about + (anonymise ? names.in(warning.english()) : warning.english())));
    return anonymise ? withoutUserNames(std::move(source)) : source;
}

// `read` becomes the files that must outlive the command.
Result<ExportSource> sourceOf(const std::string& input, const Overrides& overrides, std::vector<NamedFile>& read) {
    ExportSource source;
    read = {inputRead(input)};
    source.name = fs::path(input).stem().string();
    if (looksLikeRun(input)) {
        if (const Status plain = checkNoSettings(overrides, "a saved run; 'run' takes it with --set and --save"); !plain) return plain.error();
        Result<RunPtr> run = loadRun(input);
        if (!run) return run.error();
        read = filesRead(input, *(*run)->scenario);
        if (const std::string restored = restoredWarning(**run).english(); !restored.empty())
            reportWarning(Message("%1: %2", {input, restored}));
        const std::string name = std::exchange(source, exportSource(*run)).name;
        if (source.name.empty()) source.name = name;
        return overrides.sets("anonymise") ? withoutUserNames(std::move(source)) : source;
    }
    if (!platformFormat(input).empty()) {
        if (const Status plain = checkNoSettings(overrides, "a platform"); !plain) return plain.error();
        Result<Platform> platform = loadPlatform(input);
        if (!platform) return platform.error();
        for (const Message& warning : platform->warnings()) reportWarning(Message("%1: %2", {input, warning.english()}));
        source.platform = std::make_shared<const Platform>(std::move(*platform));
        ScenarioFile file;
        Result<PlatformSource> named = platformSource(input);
        if (!named) return named.error();
        file.platform = std::move(*named);
        read = filesRead(input, file);
        return source;
    }
    if (!overrides.changesScenario())
        if (const Result<ScenarioFile> file = scenarioOfWord(input); file && !file->system && isWorkloadAlone(*file, input))
            return sourceOfWorkloadAlone(input, overrides.sets("anonymise"));
    const Result<ScenarioPtr> scenario = loadScenario(input, overrides);
    if (!scenario) return scenario.error();
    read = filesRead(input, **scenario);
    const std::string name = std::exchange(source, exportSource(**scenario)).name;
    if (source.name.empty()) source.name = name;
    if ((*scenario)->system == nullptr) return source;
    // A system's own graph leaves out the data that it moves.
    const JobForm<TaskGraph>::Made tasks = taskGraphOfJob(*(*scenario)->job);
    if (!tasks) return tasks.error().in(input);
    source.graph = *tasks;
    return source;
}

// All tables go into a folder: one that is there, or a name without extension.
bool meansFolder(const ConvertOptions& options) {
    if (!options.table.empty() || (!options.format.empty() && options.format != "csv")) return false;
    std::error_code failed;
    if (fs::is_directory(options.output, failed)) return true;
    return options.format == "csv" && fs::path(options.output).extension().empty();
}

int say(const ConvertOptions& options, const std::string& format, const std::string& title, const std::vector<std::string>& files,
        const Messages& warnings) {
    for (const Message& warning : warnings) reportWarning(Message("%1: %2", {options.input, warning.english()}));
    ReportSection section;
    if (files.size() != 1 || !isStandardOutput(files.front()))
        for (const std::string& file : files) section.line(Message("%1: %2", {file, title}));
    section.data = ReportValue::object({{"input", options.input}, {"format", format}, {"files", files}, {"warnings", warnings}});
    printReport({section}, options.json);
    return kDone;
}

std::string formatsHelp() {
    std::string help = "Formats:\n";
    for (const Exporter& exporter : exporters()) {
        std::string line = "  " + exporter.name;
        line.resize(14, ' ');
        for (const std::string& extension : exporter.extensions) line += "." + extension + " ";
        line.resize(std::max<std::size_t>(line.size(), 28), ' ');
        help += line + (exporter.subject == ExportSubject::run ? "run       " : exporter.subject == ExportSubject::workload ? "workload  " : "platform  ") +
                exporter.title + (exporter.loses.empty() ? "" : "\n" + std::string(38, ' ') + "leaves out: " + exporter.loses) + "\n";
    }
    return help;
}

int convert(const ConvertOptions& options) {
    if (const Status alone = checkOutput(options.output, options.json); !alone) return reportError(alone.error());
    std::vector<NamedFile> read;
    Result<ExportSource> source = sourceOf(options.input, options.overrides, read);
    if (!source) return reportError(source.error().in(options.input));
    source->table = options.table;
    source->background = backgroundOf;
    source->answer = answerOf;
    const Result<Language> language = parseReportLanguage(options.language);
    if (!language) return reportError(language.error());
    source->report = {*language, programVersion(), options.command};
    std::string format = options.format.empty() && !options.table.empty() ? "csv" : options.format;
    if (source->run != nullptr && meansFolder(options)) format = "tables";
    const Result<const Exporter*> exporter = chooseExporter(*source, options.output, format);
    if (!exporter) return reportError(exporter.error().in(options.output));
    if ((*exporter)->subject != ExportSubject::run) warnOfUnused("--fail --table", "a workload or a platform is written, and no run");
    if (ranges::find((*exporter)->extensions, "html") == (*exporter)->extensions.end())
        warnOfUnused("--language", "only HTML pages have a language");
    const std::vector<std::string> files = filesWritten(**exporter, options.output);
    for (const std::string& file : files)
        if (const Status free = checkReplacesNone(file, read); !free) return reportError(free.error());
    Progress progress;
    const Result<Messages> warnings = exportTo(**exporter, *source, options.output, progress);
    if (!warnings) return reportError(warnings.error());
    return say(options, (*exporter)->name, (*exporter)->title, files, *warnings);
}

}  // namespace

CommandAction declareConvert(CLI::App& command) {
    static ConvertOptions options;
    options.command = typedCommand();
    command.add_option("IN", options.input,
                       "workload, scenario, platform (file or specification) or saved run (.loom); - is standard input")->required()->transform(inputFile());
    command.add_option("OUT", options.output, "file to write; a folder for all CSV tables; - is standard output, with --to")
        ->required()->transform(outputFile());
    command.add_option("--to", options.format, "output format (default: by the extension of OUT)");
    addSettings(command, options.overrides);
    command.add_option("--table", options.table, "the table of a saved run to write as CSV");
    addLanguage(command, options.language);
    addJson(command, options.json);
    command.footer(formatsHelp() + "A warning names what the format cannot hold. Files are written whole or not at all.");
    return [](const CLI::App&) { return convert(options); };
}

}  // namespace loom::cli
