// The window's comparison by real clicks and keys, offscreen.
#include <QCheckBox>
#include <QComboBox>
#include <QInputDialog>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPainter>
#include <QPushButton>
#include <QSpinBox>
#include <QSvgGenerator>
#include <QTableView>
#include <QTemporaryDir>
#include <QToolButton>
#include <QtTest>

#include "app/features/studies/compare/compare_view.h"
#include "app/features/studies/compare/comparison.h"
#include "app/features/studies/compare/drawn_chart.h"
#include "app/features/studies/compare/pane_legend.h"
#include "app/frame/controls.h"
#include "app/views/timecanvas/time_scene.h"
#include "app/views/timeline/timeline_view.h"
#include "app/window/main_window.h"
#include "sim/features/studies/study/rivals.h"
#include "tests/app/support/contended_window.h"
#include "tests/app/support/qt_test.h"

using namespace loom;

class TestCompareView : public QObject {
    Q_OBJECT

    std::unique_ptr<MainWindow> window_;

    Studio& studio() { return window_->studio(); }
    Comparison& comparison() { return studio().part<Comparison>(); }
    template <class Widget>
    Widget* child(const char* name) {
        return window_->findChild<Widget*>(QLatin1String(name));
    }
    bool waitForRuns() {
        return test::waitUntil([&] { return comparison().idle() && window_->ready(); });
    }
    ScheduleCanvas* gantt(const char* pane) { return child<TimelineView>(pane)->canvas(); }
    CompareView* view() { return child<CompareView>("compareView"); }
    QByteArray figure() {
        QBuffer buffer;
        QSvgGenerator svg;
        svg.setOutputDevice(&buffer);
        QPainter painter(&svg);
        view()->paintVector(painter, {0, 0, 1200, 700});
        painter.end();
        return buffer.data();
    }
    void key(Qt::Key key, Qt::KeyboardModifiers modifiers = {}) { QTest::keyClick(gantt("comparePaneA"), key, modifiers); }

private slots:
    void init() {
        window_ = test::contendedWindow();
        QVERIFY(window_ != nullptr);
        studio().view().setCursor(Time::zero());  // the run played until now, however long it took to get here
        window_->showView("compare");
        QVERIFY(child<CompareView>("compareView")->isVisible());
        comparison().showOnly({{{"round-robin", {}}}, {{"heft", {}}}});
        QVERIFY(waitForRuns());
    }
    void cleanup() { window_.reset(); }

    void manyRunsAreSmallMultiplesWithATable() {
        window_->resize(1280, 720);
        for (const Spec& rival : allRivals(*studio().scenario())) comparison().add({rival});
        QVERIFY(waitForRuns());
        QCOMPARE(comparison().sides().size(), Comparison::kMost);
        QCOMPARE(window_->size(), QSize(1280, 720));
        QTRY_COMPARE(gantt("comparePaneP")->visibleRegion().boundingRect(), gantt("comparePaneP")->rect());
        const Time at = Time::fromSeconds(5);
        QCOMPARE(gantt("comparePaneP")->position(NodeId(0), 0, at).x(), gantt("comparePaneA")->position(NodeId(0), 0, at).x());
        QVERIFY(figure().contains(">Utilisation<"));
        window_->showView("compare-table");
        auto* table = child<QTableView>("compareTable");
        comparison().remove(15);
        QTRY_COMPARE(table->model()->rowCount(), 15);
        QTest::mouseClick(table->viewport(), Qt::LeftButton, {}, table->visualRect(table->model()->index(1, 0)).center());
        QTest::keyClick(table, Qt::Key_Return);
        QVERIFY(waitForRuns());
        QVERIFY(!view()->isVisible() && !comparison().active());
        QCOMPARE(fingerprint(*studio().view().run()->trace), fingerprint(*comparison().sides()[1]->run->trace));
    }

    void theFigureNamesTheRunsAndHasNoControlsOrCursor() {
        const QByteArray plain = figure();
        QVERIFY(plain.contains("round-robin") && plain.contains("heft") && !plain.contains("Linked"));
        studio().view().setCursor(Time::fromSeconds(5));
        studio().view().select(TaskId(0));
        QCOMPARE(figure(), plain);
    }

    // Under fifo a task loads its data in its slot; under heft the node receives them before.
    void oneLegendExplainsAllPanes() {
        comparison().showOnly({{{"fifo", {}}}, {{"heft", {}}}});
        QVERIFY(waitForRuns());
        view()->finishRendering();
        const auto* legend = view()->findChild<PaneLegend*>();
        QVERIFY(!legend->visibleRegion().isEmpty());
        for (const char* pane : {"comparePaneA", "comparePaneB"}) {
            QVERIFY(gantt(pane)->scene().layout.legend.empty());
            for (const TimeLegendEntry& entry : gantt(pane)->source().legend({})) QVERIFY(legend->accessibleName().contains(entry.text));
            for (const TimeLegendEntry& entry : gantt(pane)->source().legend({.hasCursor = false}))
                QCOMPARE(figure().count('>' + entry.text.toUtf8() + '<'), 1);
        }
    }

    void panesWithAndWithoutTheAxisAreLaidOutAlike() {
        studio().injectFault({NodeId(2), Time::fromSeconds(1)});
        QVERIFY(waitForRuns());
        window_->showView("compare");
        comparison().add({{"fifo", {}}});
        QVERIFY(waitForRuns());
        view()->finishRendering();
        for (int height = 600; height < 900; height += 30) {
            window_->resize(1280, height);
            QCoreApplication::processEvents();
            QCOMPARE(gantt("comparePaneA")->scene().layout.plot.top(), gantt("comparePaneC")->scene().layout.plot.top());
        }
    }

    void aRunOpenedFromAStudyIsShownAlone() {
        studio().showVariant(studio().original(), studio().original(), "cell");
        QVERIFY(!view()->isVisible());
    }

    void headersSayWhoIsHowFarFromTheBest() {
        const double a = comparison().sides()[0]->digest->metrics.makespan, b = comparison().sides()[1]->digest->metrics.makespan;
        QVERIFY(a != b);
        const char* slower = a > b ? "compareTitleA" : "compareTitleB";
        const char* faster = a > b ? "compareTitleB" : "compareTitleA";
        QVERIFY(child<QLabel>(faster)->font().bold() && !child<QLabel>(slower)->font().bold());
        QVERIFY(child<QLabel>(slower)->text().contains(comparison().valueText(std::max(a, b))));
        QVERIFY(window_->page().sentence().text.startsWith(a > b ? "heft ends after" : "round-robin ends after"));
    }

    void onePaneMovesTheOthersUntilUnlinked() {
        ViewState& a = comparison().sides()[0]->view;
        ViewState& b = comparison().sides()[1]->view;
        QCOMPARE(a.rangeEnd(), b.rangeEnd());
        const Time goal = Time::fromNanoseconds(a.end().nanoseconds() / 2);
        const QPointF at = gantt("comparePaneA")->position(NodeId(0), 0, goal);
        QTest::mouseDClick(gantt("comparePaneA"), Qt::LeftButton, {}, at.toPoint());
        QCOMPARE(b.cursor(), a.cursor());
        QVERIFY(std::abs((a.cursor() - goal).seconds()) < a.end().seconds() / 50);
        QCOMPARE(studio().view().cursor(), a.cursor());
        key(Qt::Key_W);  // zooms
        QVERIFY(b.rangeEnd() < b.end());
        QCOMPARE(b.rangeBegin(), a.rangeBegin());
        key(Qt::Key_L);
        QVERIFY(!comparison().linked());
        const Time still = b.rangeBegin();
        key(Qt::Key_D);
        QVERIFY(a.rangeBegin() != still);
        QCOMPARE(b.rangeBegin(), still);
        key(Qt::Key_L);
        QVERIFY(comparison().linked());
        QCOMPARE(b.rangeBegin(), studio().view().rangeBegin());
        QCOMPARE(a.rangeBegin(), studio().view().rangeBegin());
    }

    void anotherSchedulerIsTypedIn() {
        emit child<QAction>("compareAdd")->menu()->aboutToShow();
        for (const char* text : {"heft[insertion=false]", "hefty"}) {
            QTimer::singleShot(0, this, [this, text] {
                auto* field = window_->findChild<QInputDialog*>()->findChild<QLineEdit*>();
                QTest::keyClicks(field, text);
                QTest::keyClick(field, Qt::Key_Return);
            });
            child<QAction>("compareTyped")->trigger();
            QVERIFY(waitForRuns());
            QCOMPARE(comparison().sides().back()->run->scenario->file.scheduler.text(), std::string("heft[insertion=false]"));
        }
        QVERIFY(child<QLabel>("messageText")->text().contains(QStringLiteral("heft")));
    }

    void aRunThatFailsIsSaidInItsPane() {
        QTemporaryDir folder;
        const QString path = folder.filePath(QStringLiteral("broken.lua"));
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(
            "function react(ready)\n  error('this student went home before lunch and left a very long sentence about it, "
            "twice')\nend\n");
        file.close();
        comparison().showOnly({{{"heft", {}}}, {{path.toStdString(), {}}}});
        QVERIFY(waitForRuns());
        auto* state = child<QLabel>("compareTitleB");
        QVERIFY(state->toolTip().contains(QStringLiteral("broken.lua:2")));
        QVERIFY(test::waitUntil([&] { return state->text().contains(QStringLiteral("broken.lua:2")); }));
        window_->resize(1000, 700);
        QVERIFY(test::waitUntil(
            [&] { return state->text().contains("twice") && state->heightForWidth(state->width()) <= state->height(); }));
        key(Qt::Key_N);  // leads nowhere and says no more than that
        QVERIFY(window_->page().sentence().text.startsWith("heft: "));
    }

    void thePanesHaveMostOfTheRoom() {
        QTRY_VERIFY(gantt("comparePaneA")->width() > window_->width() / 2);
    }

    void languageAndThemeChangeWhileComparing() {
        key(Qt::Key_N);
        QVERIFY(waitForRuns());
        window_->setLanguage(QStringLiteral("zh_CN"));
        QVERIFY(test::waitUntil([&] { return child<QAction>("compareAdd")->text() != "Add…"; }));
        QVERIFY(child<CompareView>("compareView")->isVisible());
        QVERIFY(waitForRuns() && child<DrawnChart>("compareGap")->twinRowCount() > 0);
        child<QAction>("compareWhy")->trigger();  // N has opened the parts in place of the other charts
        QTRY_VERIFY(child<QCheckBox>("compareCondition1")->isVisible());
        window_->parts().preferences.setDark(true);
        window_->parts().preferences.setDark(false);
        window_->setLanguage(QStringLiteral("en"));
        QVERIFY(test::waitUntil([&] { return child<QAction>("compareAdd")->text() == "Add…"; }));
    }

    void everyControlHasANameForScreenReaders() {
        for (const QWidget* widget : child<QSplitter>("compareColumns")->findChildren<QWidget*>()) {
            const bool control = qobject_cast<const QComboBox*>(widget) || qobject_cast<const QTableView*>(widget) ||
                                 qobject_cast<const QSpinBox*>(widget) || qobject_cast<const DrawnChart*>(widget) ||
                                 qobject_cast<const ScheduleCanvas*>(widget);
            if (control && !widget->objectName().isEmpty() && !widget->objectName().startsWith(QLatin1String("qt_")))
                QVERIFY2(!widget->accessibleName().isEmpty(), qPrintable(widget->objectName()));
        }
    }
};

LOOM_QT_TEST(TestCompareView)
#include "test_compare_view.moc"
