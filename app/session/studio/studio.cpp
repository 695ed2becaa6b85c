#include "app/session/studio/studio.h"

#include <QDir>
#include <QFileInfo>

#include "app/session/document/examples.h"
#include "app/session/studio/file_holder.h"
#include "app/session/studio/overwrite_guard.h"
#include "app/session/studio/recent_files.h"
#include "app/text/import_text.h"
#include "app/text/marks.h"
#include "app/text/scheduler_text.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/model/platform/computing_nodes.h"
#include "core/scenario/cluster/default_network.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/task_workload.h"
#include "core/schedule/scheduler.h"
#include "core/systems/system.h"

namespace loom {

namespace {

bool namesMachines(const Scenario& scenario) { return scenario.recorded && !scenario.recorded->machines.empty(); }

// Empty for a recorded run or a log of jobs that runs on the machines that it states.
QString assumedCluster(const Scenario& scenario) {
    if (scenario.report.replay ? !scenario.report.replay->assumesWorkers : scenario.report.cluster && namesMachines(scenario)) return {};
    const QString nodes = Studio::tr("%Ln node(s)", nullptr, computingNodeCount(*scenario.platform));
    if (scenario.graph->dataCount() == 0) return Studio::tr("Assumed: a cluster of %1. You can change it on the Build page.").arg(nodes);
    return Studio::tr("Assumed: a cluster of %1, with the network model %2. You can change both on the Build page.")
        .arg(nodes, toQString(scenario.file.network.name));
}

}  // namespace

Studio::Studio(QObject* parent)
    : QObject(parent),
      playback_(&view_),
      network_(&view_, &engine_),
      display_(view_, runs_, playback_, engine_),
      runner_(document_, runs_, view_, playback_, engine_, script_, display_),
      real_(document_, runs_, view_, engine_, display_),
      faults_(document_, runs_, view_, runner_, display_),
      loader_(document_, engine_) {
    recent_ = std::make_unique<RecentFiles>(this);
    connect(&display_, &RunDisplay::answersChanged, this, &Studio::answersChanged);
    connect(&display_, &RunDisplay::digestChanged, this, &Studio::digestChanged);
    connect(&runner_, &DocumentRunner::answersChanged, this, &Studio::answersChanged);
    connect(&runner_, &DocumentRunner::notice, this, &Studio::notice);
    connect(&real_, &RealRunner::answersChanged, this, &Studio::answersChanged);
    connect(&real_, &RealRunner::notice, this, &Studio::notice);
    connect(&faults_, &FaultEditor::notice, this, &Studio::notice);
    connect(&loader_, &FileLoader::platformOpened, this, [this](const QString& path, const ScenarioPtr& resolved) {
        emit platformOpened(path);
        if (!resolved->warnings.empty()) emit notice(importWarningsText(*resolved));
    });
    connect(&loader_, &FileLoader::failed, this, &Studio::openFailed);

    connect(&document_, &Document::modelChanged, this, &Studio::followScript);
    connect(&document_, &Document::modelChanged, this, [this] { runner_.followDocument(); });
    connect(&view_, &ViewState::faultRequested, this, &Studio::injectFault);
    connect(&engine_, &Engine::opened, this, &Studio::take);
    connect(&engine_, &Engine::failed, this, [this](quint64 request, const Error& error) {
        if (loader_.handleFailure(request, error)) return;
        const QString sentence = errorText(error);
        real_.handleFailure(request);
        if (!runner_.handleFailure(request, error)) return;
        script_.takeFailure(sentence);
        emit failed(sentence);
        emit answersChanged();
    });
    connect(&engine_, &Engine::cancelled, this, [this] {
        real_.stop();
        runner_.forgetRequest();
        loader_.forgetRequest();
        display_.forgetRequest();
        emit notice(tr("Cancelled."));
        emit answersChanged();
    });
}

Studio::~Studio() {
    // Members go in reverse order; none of their last words may reach a half-gone studio.
    engine_.disconnect(this);
    document_.disconnect(this);
    view_.disconnect(this);
    view_.disconnect(&display_);
}

// --- another document ---

bool Studio::mayReplace() const { return document_.empty() || !mayReplace_ || mayReplace_(); }

void Studio::forgetDocument(bool fresh) {
    emit aboutToReplace();
    runs_.clear();
    real_.stop();
    faults_.endDrag();
    display_.clear();
    runner_.reset(fresh);
    cameOfARun_ = false;
}

void Studio::adopt(FilePtr file, const QString& path, const QByteArray& mark) {
    forgetDocument(true);
    document_.reset(std::move(file), path, {}, mark);
    emit answersChanged();
    emit digestChanged();
}

void Studio::adoptRun(const FilePtr& file, const RunPtr& run, const DigestPtr& digest, const QString& path) {
    forgetDocument(false);
    cameOfARun_ = true;
    RunEntry entry;
    entry.title = run->world == WorldKind::real ? tr("real run") : runTitle(*file);
    entry.model = {file, {}};
    entry.run = run;
    entry.digest = digest;
    const int serial = runs_.add(std::move(entry));
    // A simulated run is found as the answer to the document; beside a real one its simulation is made.
    document_.reset(file, {}, path);
    if (run->world == WorldKind::real) display_.show(RunEntry(*runs_.bySerial(serial)), nullptr);
}

Workspace Studio::workspace() const {
    DocumentState state = document_.state();
    // A sitting has no history that could lead back from a variant.
    if (original() != document_.effective()) state.model = {original(), {}};
    return {state, runs_.entries(), script_.state(), view_.cursor(), cameOfARun_, view_.bookmarks(), programScript_.state()};
}

void Studio::restore(const Workspace& workspace) {
    forgetDocument(false);
    cameOfARun_ = workspace.cameOfARun;
    script_.restore(workspace.script);
    programScript_.restore(workspace.programScript);
    runs_.restore(workspace.runs);
    view_.setBookmarks(workspace.bookmarks);
    runner_.resumeAt(workspace.cursor);
    document_.restore(workspace.document);
    emit answersChanged();
    emit digestChanged();
}

void Studio::showVariant(const FilePtr& file, const FilePtr& of, const QString& title, const Headline& note) {
    if (of && of == original()) {
        variants_.add(file, of, note);
        edit({file, {}}, title, newDrag());
    } else {
        if (!mayReplace()) return;
        adopt(file, {});
    }
    // The schedule of tasks that last for the whole run shows nothing.
    const System* system = file->system ? findSystem(file->system->name) : nullptr;
    emit viewWanted(system != nullptr && system->runsContinuously ? QStringLiteral("watch") : QStringLiteral("timeline"));
}

// --- files ---

void Studio::open(const QStringList& paths) {
    if (paths.isEmpty()) return;
    if (!paths.first().startsWith(QLatin1Char(':'))) return loader_.load(paths);
    const FilePtr file = readCompiledIn(paths.first());
    if (!file) {
        emit failed(tr("%1 cannot be read.").arg(paths.first()));
        return;
    }
    openScenario(file);
}

bool Studio::openScenario(FilePtr file) {
    if (!mayReplace()) return false;
    adopt(std::move(file), {});
    emit opened({});
    return true;
}

void Studio::askIfAmbiguous() { loader_.setPurpose(FileLoader::Purpose::openOrAsk); }

void Studio::openFirstExample() {
    const QStringList examples = exampleFiles();
    if (!examples.isEmpty()) return open({examples.first()});
    adopt(plainExample(), {});
    emit opened({});
}

void Studio::take(quint64 request, const OpenedFilesPtr& files) {
    if (!loader_.isNewest(request)) return;
    const FileLoader::Purpose purpose = loader_.purpose();
    if (purpose == FileLoader::Purpose::compare) return takeForComparison(*files);
    if (files->show) {
        files->show(*this);
    } else if (files->path.isEmpty()) {
        if (document_.empty()) adopt(plainExample(), {});
        usePlatform(files->platform);
    } else if (purpose == FileLoader::Purpose::openOrAsk && !document_.empty() && files->workload &&
               namesMachines(*files->scenario)) {
        emit ambiguous(files->path);
    } else {
        if (!mayReplace()) return;
        if (!loader_.isNewest(request)) return;  // something else was opened while that was asked
        if (files->run)
            adoptRun(files->file, files->run, files->digest, files->path);
        else
            adopt(files->file, files->isImageJob ? QString() : files->path, files->mark);
        if (files->isImageJob) real_.startOnceSimulated();
        if (!files->platform.isEmpty()) emit platformOpened(files->platform);
        emit opened(files->path);
        if (files->workload) {
            emit imported();
            QStringList lines{importWarningsText(*files->scenario)};
            if (files->platform.isEmpty()) lines << assumedCluster(*files->scenario);
            lines.removeAll(QString());
            if (!lines.isEmpty()) emit notice(lines.join(QStringLiteral(" · ")));
        }
    }
    if (!files->outside.isEmpty())
        emit notice(tr("The scenario reads files outside its folder, and a saved run or an export may hold their content: %1")
                        .arg(files->outside.join(QStringLiteral(", "))));
    const QString remarks = messageText(joinMessages(files->remarks, Text("%1; %2", "list")));
    if (files->ignored.isEmpty() && !remarks.isEmpty()) emit notice(remarks);
    if (files->ignored.isEmpty()) return;
    QStringList names;
    for (const QString& path : files->ignored) names << QFileInfo(path).fileName();
    emit notice(!remarks.isEmpty() ? tr("Not opened: %1. %2").arg(names.join(QStringLiteral(", ")), remarks)
                : tr("Not opened: %1. A workload and a platform, or several runs of one job, can be opened together.").arg(names.join(QStringLiteral(", "))));
}

void Studio::compareWithFile(const QString& path) {
    open({path});
    if (!document_.empty()) loader_.setPurpose(FileLoader::Purpose::compare);
}

void Studio::takeForComparison(const OpenedFiles& files) {
    if (!files.run) {
        emit failed(tr("%1 is not a saved run.").arg(loader_.path()));
        return;
    }
    RunEntry entry;
    entry.title = QFileInfo(files.path).fileName();
    entry.model = {files.file, {}};
    entry.run = files.run;
    entry.digest = files.digest;
    const int serial = runs_.addBeside(std::move(entry));
    display_.compareWith(serial);
    emit baselineOpened(serial);
}

void Studio::usePlatform(const QString& path) {
    if (!document_.empty()) loader_.usePlatform(path);
}

void Studio::assume(const Assumptions& assumptions) {
    if (const QString path = workloadPath(); !path.isEmpty()) loader_.assume(path, assumptions);
}

ScenarioPtr Studio::scenario() const {
    if (document_.empty()) return nullptr;
    if (const RunEntry* entry = simulated()) return entry->run->scenario;
    return engine_.resolved(document_.effective());
}

QString Studio::workloadPath() const {
    if (document_.empty()) return {};
    const ScenarioFile& file = *document_.model().file;
    const auto* reference = std::get_if<FileReference>(&file.workload);
    return reference == nullptr ? QString()
                                : QFileInfo(QDir(toQString(file.baseFolder)), toQString(reference->path)).absoluteFilePath();
}

QString Studio::whyKept(const QString& path, const QString& own) const {
    QStringList held{document_.path(), script_.path(), programScript_.path()};
    for (const auto& [name, kept] : parts_)
        if (const auto* holder = dynamic_cast<const FileHolder*>(kept.get())) held << holder->heldFile();
    return OverwriteGuard(document_, runs_, scenario(), held).whyKept(path, own);
}

// --- edits ---

bool Studio::setScheduler(const QString& text, QString* error) {
    const Result<Spec> spec = readChoice(text);
    if (!spec) {
        *error = errorText(spec.error());
        return false;
    }
    const QString what =
        isSystemChoice(*spec) ? tr("system %1").arg(toQString(systemOfChoice(*spec).text()))
                              : tr("scheduler %1").arg(withSchedulerTitles(text.toStdString()));
    document_.editFile(what, [&](ScenarioFile& file) { useChoice(file, *spec); });
    return true;
}

void Studio::setSchedulerOf(std::size_t workload, const QString& text) {
    const Result<Spec> spec = readScheduler(text);
    if (!spec) {
        emit failed(errorText(spec.error()));
        return;
    }
    const ScenarioFile& now = *document_.model().file;
    if (workload >= now.workloads.size() || *spec == schedulerOf(now, workload)) return;
    document_.editFile(labelled(toQString(now.workloads[workload].name), text), [&](ScenarioFile& file) {
        file.workloads[workload].host = hostOf(file, workload);
        file.workloads[workload].scheduler = *spec;
    });
}

bool Studio::runScript(const QString& path, QString* error) {
    if (document_.empty()) adopt(Document::blank(), {});
    const QString folder = toQString(document_.model().file->baseFolder);
    const QString below = QDir(folder).relativeFilePath(path);
    const QString text = folder.isEmpty() || below.startsWith(QLatin1String("..")) ? path : below;
    const auto isIt = [&](const Spec& each) { return toQString(each.name) == text; };
    if (ranges::none_of(choicesInUse(*document_.model().file), isIt)) return setScheduler(text, error);
    document_.editFile(tr("changes in %1").arg(QFileInfo(path).fileName()), [](ScenarioFile&) {});
    return true;
}

// The editor shows the document's script, unless something else in it would be lost.
void Studio::followScript() {
    if (document_.empty() || script_.modified() || script_.mistake()) return;
    const ScenarioFile& file = *document_.model().file;
    const std::vector<Spec> schedulers = choicesInUse(file);
    const auto script = ranges::find_if(schedulers, [](const Spec& each) { return namesLuaScript(each); });
    if (script == schedulers.end()) return;
    const QString path = QFileInfo(QDir(toQString(file.baseFolder)), toQString(script->name)).absoluteFilePath();
    QString error;
    // What cannot be read the engine reports.
    if (path != script_.path()) script_.open(path, &error);
}

bool Studio::setNetwork(const QString& text, QString* error) {
    const Result<Spec> spec = parseSpec(text.toStdString());
    if (!spec) {
        *error = errorText(spec.error());
        return false;
    }
    // Whether the model exists the engine says when it resolves the scenario.
    document_.editFile(tr("network %1").arg(text), [&](ScenarioFile& file) { useNetwork(file, *spec); });
    return true;
}

void Studio::tryScheduler(const QString& text) {
    if (document_.empty()) return;
    if (QString error; !setScheduler(text, &error)) emit failed(error);
}

void Studio::edit(Model after, const QString& what, int mergeKey) {
    if (after == document_.model()) return;
    RunEntry draft;
    draft.title = what;
    draft.mergeKey = mergeKey;
    runner_.edit(std::move(after), what, std::move(draft));
}

void Studio::nextSeed() {
    const std::uint64_t seed = document_.model().file->seed + 1;
    document_.editFile(tr("seed %1").arg(seed), [&](ScenarioFile& file) { file.seed = seed; });
}

void Studio::showRun(int serial) {
    const RunEntry* entry = runs_.bySerial(serial);
    if (entry == nullptr || serial == runs_.current()) return;
    const RunEntry wanted = *entry;
    if (!wanted.run && wanted.model == document_.model()) return;  // it is being made
    if (wanted.model == document_.model()) return display_.showAgainstBaseline(wanted, runs_.bySerial(runs_.current()));
    // The inputs come back with the run; the runner then finds and shows it.
    document_.edit(wanted.model, tr("back to run %1").arg(wanted.label));
}

void Studio::injectFault(const FaultRequest& request) {
    if (!view_.run()) return;
    if (view_.run()->world == WorldKind::real) return real_.injectFault(request);
    faults_.inject(request);
}

}  // namespace loom
