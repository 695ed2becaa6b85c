#include "app/window/picture.h"

#include <cstdio>
#include <vector>

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QEventLoop>
#include <QFileInfo>
#include <QTimer>

#include "app/common/picture/pace.h"
#include "app/frame/feature.h"
#include "app/pages/watch/scenes.h"
#include "app/features/lessons/session/lesson_player.h"
#include "app/features/lessons/session/lesson_stage.h"
#include "app/features/studies/tournament_study.h"
#include "app/text/text.h"
#include "app/features/formats/export_jobs.h"
#include "app/features/formats/export_widget.h"
#include "app/features/formats/record_figure.h"
#include "app/window/main_window.h"
#include "core/base/ranges.h"
#include "core/base/units.h"

namespace loom {

namespace {

// Handles events for at most `milliseconds` or until `done`.
template <class Condition>
bool waitFor(int milliseconds, Condition done) {
    QTimer tick;  // wakes the loop between two signals
    tick.start(20);
    QElapsedTimer clock;
    clock.start();
    while (!done()) {
        if (clock.elapsed() > milliseconds) return false;
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);  // the overload with a time limit never sleeps
    }
    return true;
}

// Shows the window until its first run is whole, or a file that is no scenario has been read.
Status awaitOpening(MainWindow& window, const PictureOrder& order) {
    Studio& studio = window.studio();
    Status opened = Done{};
    QObject listener;
    QObject::connect(&studio, &Studio::failed, &listener,
                     [&](const QString& sentence) { opened = failure(Message::verbatim(sentence.toStdString())); });
    QObject::connect(&studio, &Studio::openFailed, &listener,
                     [&](const QString& path, const Error& wrong) { opened = wrong.in(path.toStdString()); });
    window.setMinimumSize(window.minimumSize().boundedTo(order.size));
    window.resize(order.size);
    window.show();
    std::vector<FeatureFiles> files;
    for (const Feature& feature : features()) files.insert(files.end(), feature.files.begin(), feature.files.end());
    const auto withoutDocument = [&] {
        return studio.document().empty() && window.pages().current().tab != MainTab::watch && !studio.engine().busy() &&
               ranges::none_of(files, [&](const FeatureFiles& each) { return each.isBusy(studio); });
    };
    if (!waitFor(order.patience * 1000, [&] { return !opened || window.ready() || withoutDocument(); }))
        return failure("the run did not end within %1 s", {order.patience});
    for (const FeatureFiles& each : files)
        if (Status read = each.status(studio); !read) return read;
    if (const QString kept = studio.whyKept(order.file); opened && !kept.isEmpty())
        return failure(Message::verbatim(kept.toStdString()));
    studio.playback().setPlaying(false);
    return opened;
}

// Until nothing has been computed for a moment: pages start some work from timers.
void awaitPage(MainWindow& window) {
    const auto busy = [&] { return window.studio().engine().busy() || !window.page().idle(); };
    while (waitFor(150, busy)) waitFor(1000, [&] { return !busy(); });
}

// Something selected shows what the inspector can say.
void selectFirstTaskAtWork(ViewState& view) {
    const std::vector<TaskStatus>& tasks = view.replay()->tasks();
    const auto running = ranges::find(tasks, TaskState::running, &TaskStatus::state);
    if (running != tasks.end()) view.select(TaskId(static_cast<std::size_t>(running - tasks.begin())));
}

// False if no task or node has the name.
bool selectOrdered(MainWindow& window, const PictureOrder& order) {
    ViewState& view = window.studio().view();
    const std::string name = order.select.toStdString();
    const std::optional<TaskId> task = view.run()->scenario->graph->find(name);
    const NodeId node = view.run()->scenario->platform->find(name);
    if (!task && !node.valid()) return false;
    if (order.view.isEmpty()) window.showView("inspector");
    view.select(task ? Selection(*task) : Selection(node));
    return true;
}

bool takeLessonPicture(MainWindow& window, const PictureOrder& order, QString* error) {
    LessonPlayer& player = window.studio().part<LessonPlayer>();
    *error = player.problem();
    if (!error->isEmpty()) return false;
    player.stage().studio().playback().setPlaying(false);
    if (order.at)
        player.stage().studio().view().setCursor(Time::fromSeconds(*order.at));
    else if (player.stop()->reveal)
        player.stage().finish();
    player.stage().select(order.select.toStdString());
    awaitPage(window);
    window.finishRendering();
    return exportWidget(&window, order.file, error);
}

Status writeFigure(MainWindow& window, const FigureOrder& order, bool warns) {
    showOrderedMoment(window.studio().view(), order);
    awaitPage(window);
    Result<FigurePage> sheet = recordFigure(window.page(), order);
    if (!sheet) return sheet.error();
    if (warns && isHardToRead(*sheet))
        std::fprintf(stderr, "warning: the smallest text has %s pt, too small for print; give a larger --width or --height\n",
                     formatNumber(smallestText(*sheet), 2).c_str());
    if (const std::optional<Error>& input = window.studio().part<TournamentStudy>().outdated(); warns && input)
        std::fprintf(stderr, "warning: these are the recorded results; %s\n", input->text().c_str());
    Progress progress;
    const auto written = figureJob(std::move(*sheet), pictureFormatOf(order.output).value_or(PictureFormat::pdf))(
        order.output.toStdString(), progress);
    return written ? Status(Done{}) : written.error();
}

}  // namespace

Status takeFigure(MainWindow& window, const FigureOrder& order) {
    constexpr int kDay = 86'400;  // s: a figure takes as long as its run does
    PictureOrder opening;
    opening.file = order.output;
    opening.patience = kDay;
    if (Status opened = awaitOpening(window, opening); !opened) return opened;
    const ViewInfo& view = *findView(order.key);
    if (const QString absent = view.whyAbsent(window.studio()); !absent.isEmpty()) return failureOf(absent);
    window.pages().showView(view);
    if (Status shown = showOrderedRuns(window.studio(), order); !shown) return shown;
    awaitPage(window);
    for (const auto& side : window.studio().comparison().sides())
        if (!side->run && !side->wrong.isEmpty() && !side->isRefused()) return failure("--compare: %1", {side->wrong.toStdString()});
    if (VectorPaintable* figure = figureIn(window.page(), order.key); figure != nullptr && !order.options.isEmpty()) {
        window.finishRendering();
        figure->setFigureOptions(order.options);
        awaitPage(window);
        for (const auto& [name, value] : order.options.asKeyValueRange())
            if (!figure->figureOptions().contains(name))
                return failure(Message::verbatim(
                    QStringLiteral("--set: %1=%2 changes nothing in this figure").arg(name, value).toStdString()));
    }
    if (order.frames == 0) return writeFigure(window, order, true);
    if (!window.studio().view().run()) return failureOf("--frames needs a run");
    const PlaybackPace pace = window.studio().view().pace();
    const auto [begin, end] = order.range.value_or(TimeInterval{Time::zero(), window.studio().view().end()});
    for (int number = 0; number < order.frames; ++number) {
        FigureOrder frame = order;
        frame.at = number + 1 == order.frames ? end : pace.after(begin, (pace.playedAt(end) - pace.playedAt(begin)) * number / (order.frames - 1));
        frame.output.insert(frame.output.lastIndexOf(u'.'), QString::asprintf("-%04d", number));
        if (Status written = writeFigure(window, frame, number == 0); !written) return written;
    }
    return Done{};
}

bool takePicture(MainWindow& window, const PictureOrder& order, QString* error) {
    if (const Status opened = awaitOpening(window, order); !opened) {
        *error = QString::fromStdString(opened.error().text());
        return false;
    }
    if (window.inLesson()) return takeLessonPicture(window, order, error);
    Studio& studio = window.studio();
    if (!studio.view().run()) {
        if (const ViewInfo* view = findView(order.view)) window.pages().showView(*view);
        awaitPage(window);
        return exportWidget(&window, order.file, error);
    }
    // The time range that a scene opens with stays unless the moment lies outside it.
    const SceneInfo& scene = openingScene(studio.view().run().get());
    if (scene.opensZoomed) awaitPage(window);
    if (!scene.opensZoomed || (order.at && *order.at > studio.view().rangeEnd().seconds())) studio.view().fitRange();
    const Time end = studio.view().rangeEnd();
    const Time at = order.at ? Time::fromSeconds(*order.at) : Time::fromNanoseconds(end.nanoseconds() / 100 * 42);
    studio.view().setCursor(at);
    studio.view().finishTravelling();
    const auto awaitIdle = [&] { waitFor(order.patience * 1000, [&] { return window.page().idle(); }); };
    if (scene.pose != nullptr && !order.at) {
        awaitIdle();
        scene.pose(studio);
    }
    window.showView(order.view);
    const ViewInfo* view = findView(order.view);
    if (view != nullptr && view->pose != nullptr) {
        awaitIdle();
        view->pose(window.page(), studio);
        if (order.at) studio.view().setCursor(at);
    } else if (order.select.isEmpty() && !scene.inspectorFollowsSelection) {
        selectFirstTaskAtWork(studio.view());
    }
    if (!order.select.isEmpty() && !selectOrdered(window, order)) {
        *error = QStringLiteral("--select: no task or node is called '%1'").arg(order.select);
        return false;
    }
    awaitIdle();
    // A few rounds let timers that follow the cursor fire before the last drawing.
    waitFor(300, [] { return false; });
    window.finishRendering();
    waitFor(60, [] { return false; });
    return exportWidget(&window, order.file, error);
}

}  // namespace loom
