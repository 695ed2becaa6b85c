// A run as a file, and as a picture.
#include <filesystem>

#include "core/api/access.h"
#include "core/api/guarded.h"
#include "core/base/file.h"
#include "core/features/formats/export/run_pictures.h"
#include "core/files/export/exporter.h"
#include "core/include/clusterloom/export.h"
#include "core/io/archive/input_file.h"
#include "core/scenario/workload/named_files.h"
#include "sim/analysis/explain/background.h"
#include "sim/api/watched_threads.h"

namespace clusterloom {

namespace {

constexpr const char* kTimelineStyle =
    "<style>.clusterloom-timeline{max-width:60em;padding:.5em;background:#fff;color:#1b1f24;font:13px sans-serif}"
    ".clusterloom-timeline svg{display:block;width:100%;height:auto;overflow:visible}"
    ".clusterloom-timeline .legend span{margin-right:1em;white-space:nowrap}"
    ".clusterloom-timeline .legend i{display:inline-block;width:.9em;height:.9em;margin-right:.3em}</style>";

std::string formatMeant(const std::string& path, const SaveOptions& options) {
    if (!options.format.empty()) return options.format;
    if (!options.table.empty()) return "csv";
    return path.ends_with('/') || std::filesystem::is_directory(path) ? "tables" : "";
}

loom::Status checkKeepsInputs(const Run& run, const std::vector<std::string>& outputs, const SaveOptions& options) {
    std::vector<loom::NamedFile> inputs = loom::namedFiles(*RunAccess::inside(run)->scenario);
    std::vector<std::string> sources = options.inputs;
    sources.push_back(RunAccess::origin(run).file);
    for (const std::string& source : sources)
        if (!source.empty()) inputs.insert(inputs.begin(), {loom::FileRole::input, loom::fileHolding(source)});
    for (const std::string& output : outputs)
        if (loom::Status free = loom::checkReplacesNone(output, inputs); !free) return free;
    return loom::Done{};
}

loom::Result<std::vector<std::string>> saveInFormat(const Run& run, const std::string& path, const SaveOptions& options) {
    const loom::Result<loom::Language> language = loom::parseReportLanguage(options.language);
    if (!language) return loom::failureAt("language", "expected en or zh, got '%1'", {options.language});
    loom::ExportSource source = loom::exportSource(RunAccess::inside(run));
    if (source.name.empty()) source.name = std::filesystem::path(path).stem().string();
    source.table = options.table;
    source.background = loom::backgroundOf;
    source.answer = loom::answerOf;
    source.report = {*language, options.version, {}};
    const auto chosen = loom::chooseExporter(source, path, formatMeant(path, options), "'format'");
    if (!chosen) return chosen.error();
    const loom::Exporter& exporter = **chosen;
    if (!options.table.empty() && exporter.name != "csv") return loom::failureAt("table", "only the format csv holds one table");
    if (exporter.subject == loom::ExportSubject::run)
        if (auto lacking = checkRecorded(*source.run, loom::RecordDetail::full, "the format " + exporter.name))
            return loom::failure(loom::Message::verbatim(lacking->cause));
    if (const loom::Status free = checkKeepsInputs(run, loom::filesWritten(exporter, path), options); !free) return free.error();
    if (const std::string& saved = RunAccess::origin(run).savedForm; exporter.name == "loom" && !saved.empty()) {
        if (const loom::Status written = loom::writeFileAtomically(path, saved); !written) return written.error();
        return std::vector<std::string>();
    }
    loom::Progress progress;
    watchHere(progress, options.watcher, "writing");
    const loom::Result<loom::Messages> losses = loom::exportTo(exporter, source, path, progress);
    if (!losses) return losses.error();
    return loom::inEnglish(*losses);
}

}  // namespace

Result<std::vector<std::string>> save(const Run& run, const std::string& path, const SaveOptions& options) {
    return guarded(path, [&]() -> Result<std::vector<std::string>> {
        loom::Result<std::vector<std::string>> losses = saveInFormat(run, path, options);
        if (!losses) return errorOf(losses.error().in(path));
        return std::move(*losses);
    });
}

Result<std::string> timelineHtml(const Run& run) {
    return guarded({}, [&]() -> Result<std::string> {
        const loom::Run& inner = *RunAccess::inside(run);
        if (auto lacking = checkRecorded(inner, loom::RecordDetail::tasks, "the timeline")) return *lacking;
        return std::string("<div class=\"clusterloom-timeline\">") + kTimelineStyle +
               loom::timelinePicture(inner, loom::Language::english, 0, {}) + "</div>";
    });
}

}  // namespace clusterloom
