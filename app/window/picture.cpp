#include "app/window/picture.h"

#include <vector>

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QEventLoop>
#include <QTimer>

#include "app/frame/feature.h"
#include "app/pages/watch/scenes.h"
#include "app/text/text.h"
#include "app/views/export/export_widget.h"
#include "app/window/main_window.h"
#include "app/window/window_extension.h"
#include "core/base/ranges.h"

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

// Something selected shows what the inspector can say. It simulates the run again for that, so a long run needs --select.
void selectFirstTaskAtWork(ViewState& view) {
    constexpr std::size_t kMaxTasksToExplain = 100'000;
    const std::vector<TaskStatus>& tasks = view.replay()->tasks();
    if (tasks.size() > kMaxTasksToExplain) return;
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

bool takeStandalonePicture(MainWindow& window, const PictureOrder& order, QString* error) {
    for (WindowExtension* extension : window.parts().navigator.extensions()) {
        *error = extension->pose(order);
        if (!error->isEmpty()) return false;
    }
    awaitPage(window);
    window.finishRendering();
    return exportWidget(&window, order.file, error);
}

}  // namespace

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
    const auto withoutDocument = [&] {
        return studio.document().empty() && window.pages().current().tab != MainTab::watch && !studio.engine().busy() &&
               ranges::none_of(featureFiles(), [&](const FeatureFiles& each) { return each.isBusy(studio); });
    };
    // The views of a large run are never idle while it plays.
    const auto isOpen = [&] {
        studio.playback().setPlaying(false);
        return !opened || window.ready() || withoutDocument();
    };
    if (!waitFor(order.patience * 1000, isOpen)) return failure("the run did not end within %1 s", {order.patience});
    for (const FeatureFiles& each : featureFiles())
        if (Status read = each.status(studio); !read) return read;
    if (const QString kept = studio.whyKept(order.file); opened && !kept.isEmpty())
        return failure(Message::verbatim(kept.toStdString()));
    return opened;
}

void awaitPage(MainWindow& window) {
    const auto busy = [&] { return window.studio().engine().busy() || !window.page().idle(); };
    while (waitFor(150, busy)) waitFor(1000, [&] { return !busy(); });
}

bool takePicture(MainWindow& window, const PictureOrder& order, QString* error) {
    if (const Status opened = awaitOpening(window, order); !opened) {
        *error = QString::fromStdString(opened.error().text());
        return false;
    }
    if (window.onStandalonePage()) return takeStandalonePicture(window, order, error);
    Studio& studio = window.studio();
    if (!studio.view().run()) {
        if (const ViewInfo* view = findView(order.view)) window.pages().showView(*view);
        awaitPage(window);
        return exportWidget(&window, order.file, error);
    }
    // The time range that a scene opens with stays unless the moment lies outside it.
    const SceneInfo& scene = openingScene(studio.view().run().get());
    if (scene.opensZoomed) awaitPage(window);
    const bool isOutside =
        order.at && (*order.at < studio.view().rangeBegin().seconds() || *order.at > studio.view().rangeEnd().seconds());
    if (!scene.opensZoomed || isOutside) studio.view().fitRange();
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
