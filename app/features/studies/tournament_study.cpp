#include "app/features/studies/tournament_study.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QDir>
#include <QRegularExpression>

#include "app/features/studies/paced_checkpoint.h"
#include "app/session/engine/memory_watch.h"
#include "app/session/studio/recent_files.h"
#include "app/session/studio/recovery.h"
#include "app/session/studio/studio.h"
#include "app/text/scheduler_text.h"
#include "app/text/text.h"
#include "core/base/function.h"
#include "core/base/hash.h"
#include "core/base/ranges.h"
#include "core/features/studies/tournament_file.h"
#include "core/scenario/operations/saved_questions.h"
#include "core/scenario/scenario_paths.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/workload/workload_sources.h"
#include "core/schedule/own_schedulers.h"
#include "sim/features/studies/study/rivals.h"
#include "sim/features/studies/sweep/axis.h"
#include "sim/features/studies/sweep/tournament_run.h"

namespace loom {

namespace {

QString tournamentFolder() { return QFileInfo(Recovery::root()).path() + "/tournaments"; }
std::string runningVersion() { return QCoreApplication::applicationVersion().toStdString(); }

// The path depends only on the question, the inputs and the version.
QString automaticPath(const Tournament& tournament) {
    Hasher hasher;
    hasher.add(questionDigest(tournament) + tournament.version);
    const QRegularExpression unsafe("\\W+", QRegularExpression::UseUnicodePropertiesOption);
    return tournamentFolder() + '/' + toQString(tournament.question.name).left(40).replace(unsafe, "-") + '-' +
           toQString(hex64(hasher.value())) + ".json";
}

// Deletes only files that automaticPath() named.
void pruneEarlier() {
    constexpr int kDaysKept = 30;
    const QRegularExpression automatic("-[0-9a-f]{16}\\.json$");
    for (const QFileInfo& file : TournamentStudy::earlier().mid(TournamentStudy::kMaxEarlier))
        if (file.fileName().contains(automatic) && file.lastModified().daysTo(QDateTime::currentDateTime()) > kDaysKept)
            QFile::remove(file.filePath());
}

std::optional<Error> changedInput(const Tournament& tournament) {
    const Status inputs = tournament.runsDone() > 0 ? checkInputs(tournament) : Done{};
    return inputs ? std::nullopt : std::optional(inputs.error());
}

bool isWorkflowOf(const ScenarioFile& workflow, const ScenarioFile& open, const std::vector<TournamentCluster>& clusters) {
    ScenarioFile same = asTournamentWorkflow(open);
    followClusters(same, clusters);
    same.name = workflow.name;
    return settleRegistryTexts(same) && same == workflow;
}

}  // namespace

TournamentStudy::TournamentStudy(Studio* studio) : studio_(studio), choice_(usualChoice()), rivals_(splitList(kUsualSchedulers)) {
    connect(studio, &Studio::opened, this, [this] {
        if (busy() || !report_ || report_->unsaved) return;
        report_ = former_ = nullptr;  // the report is of another scenario, and is already saved
        outdated_.reset();
        if (choice_.workflows.front().held) {
            choice_ = usualChoice();
            rivals_ = splitList(kUsualSchedulers);
            hadTasks_ = true;
        }
        followDocument();
        emit changed();
    });
    connect(&job_, &BackgroundJob::busyChanged, this, &TournamentStudy::changed);
    connect(&studio->document(), &Document::modelChanged, this, &TournamentStudy::followDocument);
    connect(studio, &Studio::digestChanged, this, [this] {
        if (followRivals()) followDocument();
    });
    followDocument();
}

QFileInfoList TournamentStudy::earlier() { return QDir(tournamentFolder()).entryInfoList({"*.json"}, QDir::Files, QDir::Time); }

FilePtr TournamentStudy::openScenario() const { return studio_->original(); }

QString TournamentStudy::ownFolder() const {
    const QString folder = report_ ? QFileInfo(report_->path).absolutePath() : QString();
    return folder == QDir::cleanPath(tournamentFolder()) ? QString() : folder;
}

QString TournamentStudy::formerFile() const {
    if (!former_ || !report_ || former_->digest == report_->digest) return {};
    // Results of a different question must not overwrite runs that they do not repeat.
    const TournamentQuestion &saved = former_->tournament.question, &now = report_->tournament.question;
    const bool repeats = saved.schedulers == now.schedulers && saved.workflows == now.workflows &&
                         saved.clusters == now.clusters && saved.rankBy == now.rankBy && saved.seed == now.seed &&
                         saved.seeds <= now.seeds;
    return repeats ? former_->path : QString();
}

void TournamentStudy::checkInputsAgain() {
    if (!report_ || busy()) return;
    checking_.start([this, report = report_](Progress&, const BackgroundJob::Post& post) {
        post([this, report, found = changedInput(report->tournament)] {
            if (report != report_) return;
            outdated_ = found;
            emit changed();
        });
    });
}

// The contestants are those of the page Compare, or else those that suit the work.
bool TournamentStudy::followRivals() {
    const ScenarioPtr scenario = studio_->scenario();
    if (!scenario || choice_.workflows.front().held || studio_->original() != studio_->document().effective()) return false;
    std::vector<std::string> rivals = studio_->original()->of<ComparisonChoices>().schedulers;
    ranges::erase_if(rivals, [](const std::string& text) { return isSystemChoice({text, {}}); });
    if (rivals.size() < 2) {
        rivals.clear();
        for (const Spec& rival : usualRivals(*scenario, kUsualSchedulers)) rivals.push_back(rival.text());
    }
    if (std::exchange(rivals_, rivals) == rivals) return false;
    choice_.schedulers.clear();
    for (const std::string& rival : rivals) choice_.schedulers.push_back({toQString(rival)});
    ownScheduler_.clear();
    return true;
}

// Adds the document's scheduler. If the document has no tasks, the other workflows are selected.
void TournamentStudy::followDocument() {
    const FilePtr open = studio_->original();
    if (choice_.workflows.front().held) return;
    followRivals();
    const bool hasTasks = open && !hasNoTasks(*open);
    if (std::exchange(hadTasks_, hasTasks) != hasTasks)
        for (TournamentEntry& entry : choice_.workflows) entry.chosen = entry.word.isEmpty() == hasTasks;
    if (hasTasks) {
        Spec own = schedulersInUse(*open).front();
        if (namesScript(own)) own.name = absolutePath(own.name, open->baseFolder);
        if (const QString word = toQString(own.text()); word != ownScheduler_) {
            ranges::erase_if(choice_.schedulers, [&](const TournamentEntry& entry) { return entry.word == ownScheduler_; });
            ownScheduler_ = ranges::count(choice_.schedulers, word, &TournamentEntry::word) == 0 ? word : QString();
            if (!ownScheduler_.isEmpty()) choice_.schedulers.insert(choice_.schedulers.begin(), {word});
        }
    }
    emit choiceReplaced();
}

void TournamentStudy::work(Function<Status(Progress&, const BackgroundJob::Post&)> step) {
    error_.reset();
    job_.start([this, step = std::move(step)](Progress& progress, const BackgroundJob::Post& post) {
        const Status done = MemoryWatch::attempt([&] { return step(progress, post); });
        if (!done) post([this, done] { error_ = done.error(); });
    });
}

void TournamentStudy::publish(const Tournament& tournament, const QString& path, const Status& saved,
                              const BackgroundJob::Post& post) {
    TournamentReport made{tournament,
                          rankTournament(tournament),
                          tournament.runsDone(),
                          toQString(tournamentCitation(tournament)),
                          tournamentDigest(tournament),
                          path};
    if (!saved) made.unsaved = saved.error();
    post([this, report = std::make_shared<const TournamentReport>(std::move(made))] {
        if (report->unsaved && !(report_ && report_->unsaved && report_->path == report->path))
            emit studio_->failed(tr("The tournament is not saved: %1").arg(messageText(report->unsaved->message())));
        const bool otherFile = !report_ || report_->path != report->path;
        if (otherFile && !ownFolder().isEmpty()) former_ = report_;
        report_ = report;
        if (otherFile && !ownFolder().isEmpty()) {
            former_ = nullptr;
            studio_->recent().add(report->path, RecentFile::Kind::tournament);
        }
        emit changed();
    });
}

Status TournamentStudy::run(Tournament& tournament, const QString& path, Progress& progress, const BackgroundJob::Post& post) {
    post([this] { outdated_.reset(); });
    const auto keep = [&]() -> Status {
        publish(tournament, path, saveTournament(tournament, path.toStdString()), post);
        return Done{};  // what cannot be written here can still be saved elsewhere
    };
    return runTournament(tournament, 0, progress, pacedCheckpoint(keep));
}

void TournamentStudy::start() {
    work([this, choice = choice_, open = studio_->original(), version = runningVersion()](
             Progress& progress, const BackgroundJob::Post& post) -> Status {
        Result<TournamentQuestion> question = questionOf(choice, open);
        if (!question) return question.error();
        Tournament tournament{std::move(*question)};
        if (Status prepared = prepareTournament(tournament, version, progress); !prepared || progress.cancelled())
            return prepared;
        QDir().mkpath(tournamentFolder());
        const QString path = automaticPath(tournament);
        if (Result<Tournament> begun = loadTournament(path.toStdString());
            begun && questionDigest(*begun) == questionDigest(tournament))
            tournament.results = std::move(begun->results);
        pruneEarlier();
        return run(tournament, path, progress, post);
    });
}

void TournamentStudy::resume() {
    if (!report_) return;
    work([this, report = report_, version = runningVersion()](Progress& progress, const BackgroundJob::Post& post) -> Status {
        Tournament tournament = report->tournament;
        if (!report->unsaved && QFileInfo::exists(report->path)) {  // the command line or an editor may have changed it
            Result<Tournament> stored = loadTournament(report->path.toStdString());
            if (!stored) return stored.error();
            tournament = std::move(*stored);
        }
        if (Status prepared = prepareTournament(tournament, version, progress); !prepared) return prepared;
        return run(tournament, report->path, progress, post);
    });
}

void TournamentStudy::show(const std::shared_ptr<const Tournament>& tournament, const QString& path) {
    choice_ = choiceOf(tournament);
    ownScheduler_.clear();
    emit choiceReplaced();
    work([this, tournament, path](Progress&, const BackgroundJob::Post& post) -> Status {
        post([this, found = changedInput(*tournament)] { outdated_ = found; });
        publish(*tournament, path, Done{}, post);
        post([this] { former_ = nullptr; });  // an opened tournament does not replace an earlier file
        return Done{};
    });
}

QMap<QString, QString> TournamentStudy::options() const {
    if (!report_) return {};
    return {{"tournament", report_->path}};
}

void TournamentStudy::setOptions(const QMap<QString, QString>& options) {
    if (options.contains("tournament")) studio_->open({options.value("tournament")});
}

Status TournamentStudy::saveAndPublish(const Tournament& tournament, const QString& path, const BackgroundJob::Post& post) {
    Status saved = checkReplacesNone(path.toStdString(), namedFiles(tournament.question));
    if (saved) saved = saveTournament(tournament, path.toStdString());
    if (saved) publish(tournament, path, saved, post);
    return saved;
}

void TournamentStudy::saveAs(const QString& path) {
    if (!report_) return;
    work([this, report = report_, path](Progress&, const BackgroundJob::Post& post) {
        return saveAndPublish(report->tournament, path, post);
    });
}

void TournamentStudy::updateFormerFile() {
    if (formerFile().isEmpty()) return;
    work([this, report = report_, former = former_](Progress&, const BackgroundJob::Post& post) -> Status {
        const std::string path = former->path.toStdString();
        if (const Result<Tournament> there = loadTournament(path);
            QFileInfo::exists(former->path) && (!there || tournamentDigest(*there) != former->digest))
            return Error{
                path,
                {},
                Message::verbatim(
                    tr("another program has changed it; save the tournament under a name of your choice").toStdString())};
        Tournament tournament = report->tournament;
        tournament.question.name = former->tournament.question.name;  // the title that it is cited by
        return saveAndPublish(tournament, former->path, post);
    });
}

void TournamentStudy::watch(const TournamentReportPtr& report, const TournamentCell& cell) {
    opening_.start([this, report, open = studio_->original(), cell](Progress&, const BackgroundJob::Post& post) {
        const TournamentQuestion& question = report->tournament.question;
        const Status inputs = report->runsDone > 0 ? checkInputs(report->tournament) : Done{};
        Result<ScenarioFile> file = inputs ? question.scenarioOf(cell) : inputs.error();
        if (!file) return post([this, error = file.error()] { emit studio_->failed(errorText(error)); });
        const FilePtr of = open && isWorkflowOf(question.workflowOf(cell.caseIndex), *open, question.clusters) ? open : nullptr;
        file->baseFolder = of ? of->baseFolder : QFileInfo(report->path).absolutePath().toStdString();
        forEachPath(*file, [&](std::string& path) {
            if (const std::string below = relativePath(path, file->baseFolder); !below.starts_with("..")) path = below;
        });
        // Compare then shows the run beside that of the case's winner.
        bool isPaired = false;
        if (const std::size_t winner = report->ranking.cases[cell.caseIndex].order.front(); winner != cell.scheduler)
            if (const Result<ScenarioFile> best = question.scenarioOf({cell.caseIndex, winner, cell.repetition});
                best && namesBuiltInScheduler(best->scheduler)) {
                file->of<ComparisonChoices>().schedulers = {file->scheduler.text(), best->scheduler.text()};
                isPaired = true;
            }
        const QString title =
            tr("%1, seed %2").arg(withSchedulerTitles(question.schedulerName(cell.scheduler)), QString::number(file->seed));
        post([this, of, title, isPaired, made = std::make_shared<const ScenarioFile>(std::move(*file))] {
            studio_->showVariant(made, of, title);
            if (isPaired && *studio_->document().effective() == *made) emit studio_->viewWanted("compare");
        });
    });
}

}  // namespace loom
