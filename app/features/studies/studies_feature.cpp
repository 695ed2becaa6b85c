// Comparisons of runs, the search for a worst instance, and tournaments.
#include <memory>
#include <optional>
#include <utility>

#include <QDir>
#include <QLabel>
#include <QLayout>
#include <array>

#include "app/features/formats/export_hooks.h"
#include "app/features/formats/figure_inputs.h"
#include "app/features/studies/compare/comparison_rows.h"
#include "app/features/studies/tournament_page.h"
#include "app/features/studies/tournament_study.h"
#include "app/frame/controls.h"
#include "app/frame/feature.h"
#include "app/pages/start/door_pictures.h"
#include "app/pages/watch/watch_page.h"
#include "app/session/studio/studio.h"
#include "app/text/text.h"
#include "core/features/studies/run_gap.h"
#include "core/features/studies/tournament_file.h"

namespace loom {

namespace {

// Three schedules of one job, each with its critical path in the first row.
void drawComparingDoor(picture::Drawing& out) {
    picture::Rect room = out.bounds().inset(0.5 * out.lineHeight(), 0.3 * out.lineHeight());
    const double height = room.h / 3;
    const auto schedule = [&](const std::string& name, std::initializer_list<std::string_view> rows) {
        picture::Rect own = room.takeTop(height);
        out.text(own.takeLeft(4.5 * out.lineHeight()), name, {.bold = true});
        drawBarRows(out, own.inset(0, 0.1 * height), rows);
    };
    schedule("heft", {"ddDDDDddddDDD           ", "gggGGgggGGg", "ggGGGGggGG"});
    schedule("fifo", {"wrrwRRRRwrrrrwRRR       ", "gggGGgggGGg", "ggGGGGggGG"});
    schedule("min-min", {"www44wwww4444www4444w444", "gggGGgggGGg", "ggGGGGggGG"});
}

std::optional<Status> openTournament(const std::string& path, OpenedFiles& opened) {
    if (!isTournamentFile(path)) return std::nullopt;
    Result<Tournament> read = loadTournament(path);
    if (!read) return Status(read.error());
    opened.show = [tournament = std::make_shared<const Tournament>(std::move(*read)), file = opened.path](Studio& studio) {
        if (studio.document().empty()) studio.adopt(FilePtr(tournament, &tournament->question.workflows.front()), {});
        studio.part<TournamentStudy>().show(tournament, file);
        emit studio.viewWanted(QStringLiteral("tournament"));
    };
    return Status(Done{});
}

// A tournament's paths are relative to its folder, so a plain copy would break them.
QString takeTournamentInput(FigureOrder& order, FigureFiles& beside) {
    QString file = order.options.take("tournament");
    if (file.isEmpty() || QFileInfo(file).absoluteDir() == beside.figure.absoluteDir()) return file;
    return beside.add("tournament." + QFileInfo(file).suffix(), [from = file.toStdString()](const std::string& path) -> Status {
        const Result<Tournament> tournament = loadTournament(from);
        return tournament ? saveTournament(*tournament, path) : tournament.error();
    });
}

// The parts of the difference between the displayed run and its baseline, below the cause in Watch.
void addPartsOfChange(WatchPage& page, QWidget& box, QObject* owner) {
    QLabel* parts = mutedLabel();
    parts->setObjectName("changeParts");
    box.layout()->addWidget(parts);
    auto* job = new BackgroundJob;
    job->setParent(parts);
    const auto shown = std::make_shared<std::array<std::weak_ptr<const Run>, 2>>();
    QObject::connect(&page, &WatchPage::sentenceShown, owner, [&page, &box, parts, job, shown] {
        const RunPtr run = page.studio().view().run(), baseline = page.studio().view().ghost();
        if (box.isHidden() || (shown->front().lock() == run && shown->back().lock() == baseline)) return;
        *shown = {run, baseline};
        job->cancel();
        parts->hide();
        for (const RunPtr& each : {run, baseline})
            if (!each || !each->complete() || each->scenario->system) return;
        job->compute([run, baseline, parts](RunControl&, const BackgroundJob::Post&) -> BackgroundJob::Action {
            const std::string& metric = run->scenario->work.metric;
            RunGap gap = gapBetween(*run, *baseline, metric);
            const bool isWorse = gap.total > 0;
            if (!isWorse) gap = gapBetween(*baseline, *run, metric);
            return [gap, isWorse, parts] {
                const QString worse = isWorse ? WatchPage::tr("this run") : WatchPage::tr("the baseline");
                parts->setText(messageText(gapSentence(gap, worse.toStdString())));
                parts->setVisible(!parts->text().isEmpty());
            };
        });
    });
}

}  // namespace

Feature studiesFeature() {
    Feature feature;
    addComparisonRows(feature);
    feature.addPage(MainTab::compare,
                    {.key = "tournament",
                     .english = QT_TRANSLATE_NOOP("Views", "Tournament"),
                     .make = makeWithStudio<TournamentPage>,
                     .isUnlisted = true,
                     .manual = "explanations/tournaments.md"},
                    {figureRow("tournament-ranks", QT_TRANSLATE_NOOP("Views", "Ranks of schedulers")),
                     figureRow("tournament-cases", QT_TRANSLATE_NOOP("Views", "Who wins where")),
                     panelRow("tournament-table", QT_TRANSLATE_NOOP("Views", "Table of ranks")),
                     panelRow("tournament-runs", QT_TRANSLATE_NOOP("Views", "All runs")),
                     panelRow("tournament-citation", QT_TRANSLATE_NOOP("Views", "Citation and method"))});
    feature.doors = {{"compare", QT_TRANSLATE_NOOP("Views", "Compare schedulers"),
                      QT_TRANSLATE_NOOP("Views", "See which one wins and why, or write your own."), drawComparingDoor}};
    feature.questions = {{.key = "compare", .english = QT_TRANSLATE_NOOP("Views", "See a comparison"), .door = "compare"}};
    feature.extendReason = addPartsOfChange;
    feature.readOwnFile = openTournament;
    ExportHooks& exports = feature.of<ExportHooks>();
    exports.takeInput = takeTournamentInput;
    exports.changedInput = [](Studio& studio) { return studio.part<TournamentStudy>().outdated(); };
    exports.suggestFolder = [](Studio& studio) { return studio.part<TournamentStudy>().ownFolder(); };
    return feature;
}

}  // namespace loom
