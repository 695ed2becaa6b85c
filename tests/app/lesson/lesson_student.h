// Plays lessons with mouse and keyboard. With LOOM_LESSON_PICTURES the input goes through xdotool, and pictures go to that
// folder.
#pragma once

#include "app/features/lessons/session/lesson_player.h"
#include "app/features/lessons/session/lesson_stage.h"
#include "app/text/text.h"
#include "app/views/timecanvas/time_scene.h"
#include "app/views/timeline/schedule_canvas.h"
#include "tests/app/support/drawn_text.h"
#include "tests/app/support/opening_test.h"

namespace loom::test {

class LessonStudent : public OpeningTest {
protected:
    LessonPlayer& player() { return studio().part<LessonPlayer>(); }
    const PreparedStop& stop() { return *player().stop(); }

    void settle() {
        for (int round = 0; round < 2; ++round) {
            QVERIFY(QTest::qWaitFor([&] { return window_->ready(); }, 120'000));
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
    void crashByRightClick(NodeId node, Time at) {
        auto* canvas = inSight<ScheduleCanvas>("scheduleCanvas");
        clickAt(canvas, canvas->position(node, 0, at).toPoint(), Qt::RightButton);
        auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
        QVERIFY(menu != nullptr && menu->findChild<QAction*>("crashNode") != nullptr);
        picture();
        clickAt(menu, menu->actionGeometry(menu->findChild<QAction*>("crashNode")).center());
        QVERIFY(activate());
    }
    // As the lesson's `play` does it, but without "Show me".
    void fulfilRequest() {
        const DoBlock request = *stop().request;
        const ScenarioPtr scenario = player().stage().studio().view().run()->scenario;
        if (stop().wantsWatching()) hit("lessonPlay");
        for (const Setting& setting : request.play.settings)
            if (inSight("lessonControl/" + toQString(setting.path)) != nullptr) setControl(setting);
        if (const auto& crashes = stop().solution->file.failures.crashes; crashes.size() > scenario->file.failures.crashes.size())
            crashByRightClick(scenario->platform->find(crashes.back().node), crashes.back().at);
        if (const std::optional<TaskId> task = scenario->graph->find(request.play.select)) {
            auto* canvas = inSight<ScheduleCanvas>("scheduleCanvas");
            clickAt(canvas, canvas->scene().place(canvas->source().barsOf(*task)).at(0).box.center().toPoint());
        }
        finishPlaying();
        QVERIFY2(player().settled(), request.request.c_str());
    }
    void finishPlaying() {
        const Playback& playback = player().stage().studio().playback();
        if (playback.playing() && pictures_.isEmpty()) press("End");
        QTRY_VERIFY_WITH_TIMEOUT(!playback.playing(), 60'000);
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
