#include "app/session/engine/open_files.h"

#include <algorithm>
#include <atomic>
#include <filesystem>
#include <optional>

#include <QDateTime>
#include <QDir>
#include <QFileInfo>

#include "app/session/document/file_place.h"
#include "app/session/engine/session_hooks.h"
#include "core/base/ranges.h"
#include "core/extension/rows.h"
#include "core/files/runfile/load_scenario.h"
#include "core/files/runfile/run_file.h"
#include "core/import/importer.h"
#include "core/import/log_importer.h"
#include "core/io/archive/run_file_open.h"
#include "core/scenario/cluster/default_network.h"
#include "core/scenario/cluster/fold_cores.h"
#include "core/scenario/editing/unfinished.h"
#include "core/scenario/input_kind.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/workload/import_cache.h"
#include "core/scenario/workload/measured_model.h"
#include "core/scenario/workload/named_files.h"
#include "core/systems/system.h"
#include "sim/real/image_job.h"
#include "sim/real/kernels/image_set.h"
#include "sim/session/overrides.h"
#include "sim/session/recorded_runs.h"

namespace loom {

namespace {

std::atomic<bool> opensAsRunDoes = false;

// What cannot be read here at all, its own reader refuses in better words.
bool isPlatform(const std::string& path) {
    if (const std::string start = readBeginning(path); !mayHoldJsonObject(path) && importerOf(start) != nullptr && platformKind(start).empty())
        return false;
    const Result<std::string> content = readContent(path, {.bytes = 64u << 20});
    return content && !platformKind(*content).empty();
}

Status openRun(const std::string& path, OpenedFiles& opened) {
    const Result<RunPtr> run = loadRun(path);
    if (!run) return run.error().in(path);
    opened.run = *run;
    opened.scenario = (*run)->scenario;
    auto file = std::make_shared<ScenarioFile>(opened.scenario->file);
    file->modelRevision = ModelRevision::current;  // only the recorded run keeps the models that it was made with
    opened.file = std::move(file);
    opened.digest = makeDigest(**run, WithFormulas::yes);
    return Done{};
}

// Also a scenario that has no nodes or no tasks yet.
Result<ScenarioFile> loadForEditing(const std::string& path, ImportCache& imports, NamedKeys& named) {
    Result<ScenarioFile> whole = loadScenarioFile(path, &imports, &named);
    if (whole) return whole;
    const Result<std::string> content = readContent(path, {.bytes = 64u << 20});
    if (!content) return whole;
    Result<ScenarioFile> unfinished = parseUnfinishedScenario(*content, path);
    if (!unfinished) return whole;
    named = keysNamedIn(*content);
    unfinished->baseFolder = QFileInfo(QString::fromStdString(path)).absolutePath().toStdString();
    return unfinished;
}

// A workload that cannot be resolved is refused. A scenario opens, for it can be corrected in the window.
Status openScenario(const std::string& path, const QString& platform, OpenedFiles& opened) {
    const QDateTime modified = QFileInfo(opened.path).lastModified();
    const auto cache = std::make_shared<ImportCache>();
    ImportCache& imports = *cache;
    NamedKeys named;
    Result<ScenarioFile> read = loadForEditing(path, imports, named);
    if (!read) return read.error().in(path);
    opened.workload = isWorkloadAlone(*read, path);
    if (!opened.workload) opened.mark = contentMark(opened.path);
    if (QFileInfo(opened.path).lastModified() != modified) opened.mark.clear();  // what changed meanwhile is seen as changed
    Overrides overrides;
    if (opened.workload && !platform.isEmpty()) {
        overrides.platform = QFileInfo(platform).absoluteFilePath().toStdString();
        usePlatform(*read, FileReference{overrides.platform});
        opened.platform = platform;
    }
    if (const System* system = opened.workload ? systemOfLog(path) : nullptr) useSystem(*read, {system->entry.name, {}});
    ScenarioInput input{path, path, std::move(read), named, cache};
    const bool isLog = input.followJobLog(overrides), isForWindow = opened.workload && !isLog && !opensAsRunDoes;
    read = std::move(input.file);
    if (isForWindow) scheduleAsTasksCome(*read);
    Result<ScenarioPtr> scenario = resolveScenario(*read, nullptr, imports);
    if (!opened.workload)
        for (const std::string& file : filesOutside(path, scenario ? namedFiles(**scenario) : namedFiles(*read)))
            opened.outside << QString::fromStdString(file);
    if (!scenario && opened.workload && !isLog && !read->system) {
        if (ScenarioPtr other = firstAnswer(sessionHooks(), &SessionHooks::resolveOtherWorkload, *read, path)) {
            *read = other->file;
            scenario = std::move(other);
        }
    }
    if (scenario && isForWindow && platform.isEmpty() && ranges::any_of((*scenario)->warnings, tellsOfNarrowNodes)) {
        // The assumed nodes fit the widest task; else the first edit would write tasks of one core into the scenario.
        const Result<ImportedWorkload> tasks = imports.read(path, {});
        if (!tasks) return tasks.error();
        read->platform = assumedPlatform(*tasks->graph);
        scenario = resolveScenario(*read, nullptr, imports);
    }
    if (!scenario && opened.workload) return scenario.error().in(path);
    if (scenario && checkFinished(*read)) opened.scenario = std::move(*scenario);
    opened.file = std::make_shared<const ScenarioFile>(std::move(*read));
    return Done{};
}

Status openImageJob(const QStringList& paths, OpenedFiles& opened) {
    RealSpec real{{"inference", {}}, 0, {}};
    const auto isBesideModel = [folder = QFileInfo(*ranges::find_if(paths, isOnnxFile)).dir()](const QString& path) {
        return QFileInfo(path).dir() == folder && (path.endsWith("data") || path.endsWith("config.json"));  // the kernel finds these
    };
    for (const QString& path : paths) {
        const std::string whole = QFileInfo(path).absoluteFilePath().toStdString();
        const char* key = isOnnxFile(path) ? "model" : path.endsWith(".txt", Qt::CaseInsensitive) ? "labels" : nullptr;
        if (key != nullptr && real.kernel.find(key) == nullptr)
            real.kernel.set(key, whole);
        else if (real.images.empty() && QFileInfo(path).isDir())
            real.images = whole;
        else if (!isBesideModel(path))
            opened.ignored << path;
    }
    opened.path = QString::fromStdString(modelOf(real.kernel));
    if (real.images.empty()) return Error{modelOf(real.kernel), {}, Message("a model is opened together with a folder of images")};
    const Result<ScenarioFile> job = imageJob(real);
    const Result<ScenarioPtr> scenario = job ? resolveScenario(*job) : job.error();
    Result<ScenarioFile> timed = scenario ? withSampledTimes(**scenario) : scenario.error();
    if (!timed) return timed.error();
    opened.file = std::make_shared<const ScenarioFile>(std::move(*timed));
    opened.isImageJob = true;
    return Done{};
}

Status openByContent(const std::string& path, const QString& platform, OpenedFiles& opened) {
    if (looksLikeRun(path)) return openRun(path, opened);
    const std::optional<Status> own = firstAnswer(sessionHooks(), &SessionHooks::readOwnFile, path, opened);
    return own ? *own : openScenario(path, platform, opened);
}

// The files that `opened` ignores stay so unless all are further runs of its job.
Status joinFurtherRuns(const QString& platform, OpenedFiles& opened) {
    if (opened.ignored.isEmpty() || !opened.workload || !opened.scenario || !opened.scenario->report.isOfOneRun()) return Done{};
    std::vector<std::string> others;
    for (const QString& path : opened.ignored) others.push_back(path.toStdString());
    const std::string first = opened.path.toStdString();
    const Caller caller{false, [&](const Message& warning) { opened.remarks.push_back(warning); }};
    const auto imports = std::make_shared<ImportCache>();
    const Result<JoinedRuns> joined = joinRuns({first, first, loadScenarioFile(first, imports.get())}, others, {.imports = imports}, caller, Progress());
    if (!joined) {
        opened.remarks = {joined.error().message()};
        return Done{};
    }
    opened.ignored.clear();
    opened.path = QString::fromStdString(joined->input.path);
    if (Status read = openScenario(joined->input.path, platform, opened); !read) return read;
    if (joined->contention.empty()) {
        opened.remarks.push_back(firstAnswer(sessionHooks(), &SessionHooks::compareRecords, joined->records));
        return Done{};
    }
    ScenarioFile file = *opened.file;
    if (Status set = applySettings({.settings = {joined->contention}}, file, caller); !set) return set;
    const Result<ScenarioPtr> scenario = resolveScenario(file, nullptr, *imports);
    if (!scenario) return scenario.error();
    opened.scenario = *scenario;
    opened.file = std::make_shared<const ScenarioFile>(std::move(file));
    return Done{};
}

}  // namespace

PlatformSource assumedPlatform(const TaskGraph& tasks) {
    std::uint32_t widest = 1;
    for (const std::uint32_t cores : tasks.coreCounts()) widest = std::max(widest, cores);
    PlatformSource platform = ScenarioFile{}.platform;
    if (widest > 1) std::get<Spec>(platform).set("cores", std::to_string(widest));
    return platform;
}

void openWorkloadsAsRunDoes() { opensAsRunDoes = true; }

bool isOnnxFile(const QString& path) { return path.endsWith(".onnx", Qt::CaseInsensitive); }

bool mayBeFolderOfInputs(const QString& path, const Error& error) {
    return QFileInfo(path).isDir() && !QDir(path).isEmpty() && error.file == path.toStdString();
}

Result<OpenedFiles> openFiles(const QStringList& paths) {
    OpenedFiles opened;
    opened.began = QDateTime::currentDateTimeUtc();
    if (ranges::any_of(paths, isOnnxFile)) {
        const Status read = openImageJob(paths, opened);
        return read ? Result<OpenedFiles>(opened) : read.error();
    }
    QString platform;
    for (const QString& path : paths) {
        const std::string name = path.toStdString();
        QString& place = !looksLikeRun(name) && isPlatform(name) ? platform : opened.path;
        if (place.isEmpty())
            place = path;
        else
            opened.ignored << path;
    }
    if (opened.path.isEmpty()) {
        opened.platform = platform;
        return opened;
    }
    const Status read = openByContent(opened.path.toStdString(), platform, opened);
    if (!read && QFileInfo(opened.path).isDir() && imageFolder(opened.path.toStdString()))
        return Error{opened.path.toStdString(), {}, Message("a folder of images is opened together with a model (.onnx)")};
    if (!read) return read.error();
    if (const Status joined = joinFurtherRuns(platform, opened); !joined) return joined.error();
    if (!platform.isEmpty() && opened.platform.isEmpty()) opened.ignored << platform;
    return opened;
}

}  // namespace loom
