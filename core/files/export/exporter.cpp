#include "core/files/export/exporter.h"

#include <filesystem>

#include "core/base/file.h"
#include "core/base/join.h"
#include "core/base/nearest.h"
#include "core/base/ranges.h"
#include "core/extension/core_feature.h"
#include "core/files/export/without_names.h"
#include "core/files/runfile/run_file.h"
#include "core/files/runfile/run_tables.h"
#include "core/results/trace/metrics/metrics.h"

namespace loom {

namespace {

Status savedRun(const ExportSource& source, const std::string& path, Progress&) {
    return saveRun(fitToHandOn(*source.run), path, source.report.version);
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
    static const std::vector<Exporter> all = collectItems(coreFeatures(), &CoreFeature::addExporters,
        {{"loom", "saved run of Clusterloom, to be opened again", {"loom"}, ExportSubject::run, "", nullptr, nullptr, savedRun}}, [](const Exporter& row) { return row.name; });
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

Result<Language> parseReportLanguage(const std::string& word) {
    if (word == "en") return Language::english;
    if (word == "zh") return Language::chinese;
    return failure("unknown language '%1'; known: en, zh", {word});
}

}  // namespace loom
