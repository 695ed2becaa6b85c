// Plays lessons with mouse and keyboard. With LOOM_LESSON_PICTURES the input goes through xdotool, and pictures go to that
// folder.
#pragma once

#include "app/features/lessons/page/stage_marks.h"
#include "app/features/lessons/session/lesson_player.h"
#include "app/features/lessons/session/lesson_stage.h"
#include "app/text/text.h"
#include "app/views/cluster/cluster_view.h"
#include "app/views/timecanvas/time_scene.h"
#include "app/views/timeline/schedule_canvas.h"
#include "tests/app/support/drawn_text.h"
#include "tests/app/support/opening_test.h"
#include "tests/app/support/waiting.h"

namespace loom::test {

class LessonStudent : public OpeningTest {
protected:
    LessonPlayer& player() { return studio().part<LessonPlayer>(); }
    const PreparedStop& stop() { return *player().stop(); }

    // QTest::qWaitFor() would sleep 10 ms at a time, which is longer than most jobs of a lesson take.
    void settle() {
        const QDeadlineTimer deadline(kHangTimeout);
        for (int round = 0; round < 2 || !window_->ready(); ++round) {
            for (; !window_->ready(); QTest::qWait(0)) {
                QVERIFY(!deadline.hasExpired());
                QThread::usleep(300);
            }
            window_->finishRendering();
            for (int depth = 0; depth < 6; ++depth) QTest::qWait(0);
        }
    }
    bool begin(const QString& path) {
        window_->openPaths({path});
        settle();
        return player().stop() != nullptr;
    }
    template <class Widget = QWidget>
    Widget* inSight(const QString& name) {
        for (Widget* widget : window_->findChildren<Widget*>(name))
            if (widget->isVisible()) return widget;
        return nullptr;
    }

    // The first visible view of a kind that shows this run of the stage.
    template <class View>
    View* viewOfRun(std::size_t run) {
        for (RunCanvas* canvas : window_->page().findChildren<RunCanvas*>())
            if (auto* view = dynamic_cast<View*>(canvas);
                view != nullptr && view->isVisible() && view->state() == &player().stage().stateOf(run))
                return view;
        return nullptr;
    }
    // One line for each thing that the stop points to in vain.
    QStringList unseenThings() {
        QStringList findings;
        auto* marks = window_->findChild<StageMarks*>();
        if (marks != nullptr) marks->locate();
        for (const LessonRemark& note : stop().notes)
            if (const QString thing = toQString(note.task + note.text);
                !thing.isEmpty() && (marks == nullptr || !marks->shows(note)))
                findings << QStringLiteral("line %1: %2 is not visible at a legible size").arg(note.line).arg(thing);
        return findings;
    }

    void throughX(const QStringList& words) {
        QCOMPARE(QProcess::execute("xdotool", words), 0);
        QTest::qWait(250);
    }
    void clickAt(QWidget* widget, QPoint at, Qt::MouseButton button = Qt::LeftButton) {
        const QPoint global = widget->mapToGlobal(at);
        if (pictures_.isEmpty())
            QTest::mouseClick(widget->window()->windowHandle(), button, {}, widget->mapTo(widget->window(), at));
        else
            throughX({"mousemove", QString::number(global.x()), QString::number(global.y()), "click",
                      button == Qt::LeftButton ? "1" : "3"});
        settle();
    }
    void hit(const QString& name) {
        QWidget* widget = inSight(name);
        QVERIFY2(widget != nullptr && widget->isEnabled(), qPrintable(name));
        for (QScrollArea* area : window_->findChildren<QScrollArea*>()) area->ensureWidgetVisible(widget);
        clickAt(widget, widget->rect().center());
    }
    void press(const QString& keys) {
        for (const QString& key : keys.split(' ')) {
            QTest::keySequence(window_->windowHandle(), QKeySequence(key));
            settle();
        }
    }
    void type(const QString& text) {
        if (pictures_.isEmpty())
            QTest::keyClicks(window_->focusWidget(), text);
        else
            throughX({"type", text});
    }

    QString words() {
        QStringList all;
        for (const QLabel* label : window_->findChildren<QLabel*>())
            if (label->isVisible()) all << label->text();
        for (const DrawnText& drawn : TextRecorder::textsOf(*window_)) all << drawn.text;
        return all.join('\n').replace(QChar::Nbsp, ' ');
    }

    void setControl(const Setting& setting) {
        const QString name = "lessonControl/" + toQString(setting.path), value = toQString(setting.value);
        hit(name);
        if (auto* list = inSight<QComboBox>(name); list != nullptr && !list->isEditable()) {
            const QModelIndex row = list->model()->index(list->findData(value), 0);
            QVERIFY2(row.isValid(), qPrintable(value));
            list->view()->setCurrentIndex(row);
            QTest::keyClick(list->view(), Qt::Key_Return);
            QVERIFY(activate());
            return settle();
        }
        press("Ctrl+A");
        type(value);
        press("Return");
    }
    void chooseByRightClick(QWidget* view, QPointF at, const QString& action) {
        clickAt(view, at.toPoint(), Qt::RightButton);
        auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
        QVERIFY(menu != nullptr);
        const QList<QAction*> offered = menu->actions();
        const auto chosen = std::ranges::find(offered, action, &QAction::objectName);
        QVERIFY2(chosen != offered.end(), qPrintable(action));
        picture();
        clickAt(menu, menu->actionGeometry(*chosen).center());
        QVERIFY(activate());
    }
    void chooseInCluster(std::size_t run, NodeId node, Time at, const QString& action) {
        auto* cluster = viewOfRun<ClusterView>(run);
        QVERIFY2(cluster != nullptr && node.valid(), "the fault needs the live cluster, and a single node");
        cluster->state()->setCursor(at);
        settle();
        // A message may pass over any one point of the node.
        const QRectF box = cluster->placeOf(node);
        QPointF point = box.center();
        while (point.y() > box.top() && cluster->state()->nodeOf(cluster->at(point.toPoint())) != node) point.ry() -= 2;
        chooseByRightClick(cluster, point, action);
    }
    void breakByRightClick(NodeId node, Time at, const QString& action) {
        auto* canvas = viewOfRun<ScheduleCanvas>(player().stage().focus());
        if (canvas == nullptr) return chooseInCluster(player().stage().focus(), node, at, action);
        chooseByRightClick(canvas, canvas->position(node, 0, at), action);
    }
    void crashByRightClick(NodeId node, Time at) { breakByRightClick(node, at, "crashNode"); }
    // Nodes are crashed, repaired and slowed down by clicks. Faults of the network go straight to the editor behind the menus.
    void injectFaults(const FailurePlan& wanted) {
        Studio& own = player().stage().studio();
        const ScenarioPtr scenario = own.view().run()->scenario;
        const FailurePlan& given = scenario->file.failures;
        if (wanted.cuts.size() > given.cuts.size() || wanted.partitions.size() > given.partitions.size() ||
            wanted.messages.size() > given.messages.size()) {
            own.faults().fork(Time::zero(), {}, wanted);
            return settle();
        }
        for (std::size_t i = 0; i < wanted.crashes.size(); ++i) {
            const NodeCrash& crash = wanted.crashes[i];
            const NodeId node = scenario->platform->find(crash.node);
            if (i >= given.crashes.size()) crashByRightClick(node, crash.at);
            if (crash.repair < (i < given.crashes.size() ? given.crashes[i].repair : Time::never()))
                chooseInCluster(player().stage().focus(), node, crash.at + crash.repair, "repairFault");
        }
        for (std::size_t i = given.slowdowns.size(); i < wanted.slowdowns.size(); ++i)
            breakByRightClick(scenario->platform->find(wanted.slowdowns[i].node), wanted.slowdowns[i].at, "slowDownNode");
    }
    // As the lesson's `play` does it, but without "Show me".
    void fulfilRequest() {
        const DoBlock request = *stop().request;
        const ScenarioPtr scenario = player().stage().studio().view().run()->scenario;
        if (stop().wantsWatching()) hit("lessonPlay");
        for (const Setting& setting : request.play.settings)
            if (inSight("lessonControl/" + toQString(setting.path)) != nullptr) setControl(setting);
        if (player().stage().editable()) injectFaults(stop().solution->file.failures);
        if (const std::optional<TaskId> task = scenario->graph->find(request.play.select)) {
            auto* canvas = inSight<ScheduleCanvas>("scheduleCanvas");
            QVERIFY2(canvas != nullptr, "selecting a task needs the timeline");
            clickAt(canvas, canvas->scene().place(canvas->source().barsOf(*task)).at(0).box.center().toPoint());
        }
        finishPlaying();
        QVERIFY2(player().settled(), request.request.c_str());
    }
    void finishPlaying() {
        const Playback& playback = player().stage().studio().playback();
        if (playback.playing() && pictures_.isEmpty()) press("End");
        QTRY_VERIFY(!playback.playing());
        settle();
    }
    void guessSomething() {
        hit(stop().ask->number ? "lessonNumber" : "lessonChoice1");
        if (stop().ask->number) {
            const Result<AskSolution> solution = player().played().solve(*stop().ask);
            type(QString::number(solution && !solution->tempting.empty() ? solution->tempting.front() : 4, 'f', 1));
        }
        hit("lessonSure3");
    }
    void picture() {
        if (pictures_.isEmpty()) return;
        const QString name =
            QStringLiteral("%1/%2-%3.png").arg(pictures_, QTest::currentDataTag()).arg(++pictured_, 2, 10, QChar('0'));
        QTest::qWait(150);
        QVERIFY(window_->screen()->grabWindow(0).save(name));
    }

    const QString pictures_ = qEnvironmentVariable("LOOM_LESSON_PICTURES");
    int pictured_ = 0;
};

}  // namespace loom::test
