// The window's comparison by real clicks and keys, offscreen.
#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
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
#include "app/features/studies/compare/difference_strip.h"
#include "app/features/studies/compare/pane_legend.h"
#include "app/frame/controls.h"
#include "app/views/timecanvas/time_scene.h"
#include "app/views/timeline/timeline_view.h"
#include "app/window/main_window.h"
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
    void showDetail(int index) {
        QTest::mouseClick(child<Segments>("compareDetail")->button(index), Qt::LeftButton);
        QCoreApplication::processEvents();  // lays it out
    }
    QByteArray figure() {
        QBuffer buffer;
        QSvgGenerator svg;
        svg.setOutputDevice(&buffer);
        QPainter painter(&svg);
        view()->paintVector(painter, {0, 0, 1200, 700});
        painter.end();
        return buffer.data();
    }
    // A pane that was just made has no height until its row is laid out, and nobody clicks on what is not there.
    bool takeOut(const char* button) {
        if (!test::waitUntil([&] { return child<QToolButton>(button)->height() > 0; })) return false;
        QTest::mouseClick(child<QToolButton>(button), Qt::LeftButton);
        return true;
    }
    void key(Qt::Key key, Qt::KeyboardModifiers modifiers = {}) { QTest::keyClick(gantt("comparePaneA"), key, modifiers); }

private slots:
    void init() {
        window_ = test::contendedWindow();
        QVERIFY(window_ != nullptr);
        studio().view().setCursor(Time::zero());  // the run played until now, however long it took to get here
        window_->showView("compare");
        QVERIFY(child<CompareView>("compareView")->isVisible());
        QVERIFY(waitForRuns());
    }
    void cleanup() { window_.reset(); }

    void manyRunsAreSmallMultiplesWithATable() {
        window_->resize(1280, 720);
        auto* table = child<QTableView>("compareTable");
        for (std::size_t count = 3; count <= Comparison::kMost; ++count) {
            QTest::mouseClick(child<QPushButton>("compareAdd"), Qt::LeftButton);
            QCOMPARE(table->isVisible(), count > 4);
        }
        QVERIFY(waitForRuns());
        QVERIFY(!child<QPushButton>("compareAdd")->isEnabled());
        QCOMPARE(window_->size(), QSize(1280, 720));
        QTRY_COMPARE(gantt("comparePaneP")->visibleRegion().boundingRect(), gantt("comparePaneP")->rect());
        const Time at = Time::fromSeconds(5);
        QCOMPARE(gantt("comparePaneP")->position(NodeId(0), 0, at).x(), gantt("comparePaneA")->position(NodeId(0), 0, at).x());
        QVERIFY(figure().contains(">Utilisation<"));
        QVERIFY(takeOut("compareRemoveP"));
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
        QString error;
        QVERIFY(comparison().setScheduler(0, "fifo", &error) && waitForRuns());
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
        comparison().add();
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
        QVERIFY(child<QLabel>(faster)->text().contains(QStringLiteral("✓")));
        QVERIFY(child<QLabel>(slower)->text().contains(QLocale().toString(std::max(a, b) / std::min(a, b), 'f', 3)));
        QVERIFY(view()->headline().text.startsWith(a > b ? "heft ends first" : "round-robin ends first"));
        QCOMPARE(child<QComboBox>("compareChoiceB")->currentText(), QStringLiteral("heft"));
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
        QVERIFY(!child<QCheckBox>("compareLink")->isChecked());
        const Time still = b.rangeBegin();
        key(Qt::Key_D);
        QVERIFY(a.rangeBegin() != still);
        QCOMPARE(b.rangeBegin(), still);
        child<QCheckBox>("compareLink")->click();
        QVERIFY(comparison().linked());
        QCOMPARE(b.rangeBegin(), studio().view().rangeBegin());
        QCOMPARE(a.rangeBegin(), studio().view().rangeBegin());
    }

    void panesComeAndGo() {
        QTest::mouseClick(child<QPushButton>("compareAdd"), Qt::LeftButton);
        QTest::mouseClick(child<QPushButton>("compareAdd"), Qt::LeftButton);
        QVERIFY(waitForRuns());
        QVERIFY(child<TimelineView>("comparePaneD")->isVisible());
        // One time axis: the same moment is above the same pixel.
        const Time at = Time::fromNanoseconds(comparison().sides()[0]->view.end().nanoseconds() / 3);
        QCOMPARE(gantt("comparePaneD")->position(NodeId(0), 0, at).x(), gantt("comparePaneA")->position(NodeId(0), 0, at).x());
        QVERIFY(takeOut("compareRemoveC"));
        QVERIFY(test::waitUntil([&] { return comparison().sides().size() == 3; }));
        QVERIFY(takeOut("compareRemoveC"));
        QVERIFY(test::waitUntil([&] { return comparison().sides().size() == 2; }));
        QVERIFY(!child<QToolButton>("compareRemoveA")->isVisible());
    }

    void undoBringsAPaneBackAndShowsIt() {
        QTest::mouseClick(child<QPushButton>("compareAdd"), Qt::LeftButton);
        QVERIFY(waitForRuns());
        QVERIFY(takeOut("compareRemoveB"));
        QVERIFY(test::waitUntil([&] { return comparison().sides().size() == 2; }));
        window_->showView("timeline");
        QTest::keyClick(window_.get(), Qt::Key_Z, Qt::ControlModifier);
        QVERIFY(child<CompareView>("compareView")->isVisible());
        QVERIFY(waitForRuns());
        QCOMPARE(comparison().sides().size(), std::size_t{3});
        QVERIFY(test::waitUntil([&] { return child<TimelineView>("comparePaneC")->isVisible(); }));
        key(Qt::Key_Z, Qt::ControlModifier);
        QVERIFY(test::waitUntil([&] { return comparison().sides().size() == 2; }));
        key(Qt::Key_Z, Qt::ControlModifier | Qt::ShiftModifier);
        QVERIFY(test::waitUntil([&] { return comparison().sides().size() == 3; }));
        QVERIFY(!studio().document().modified());
    }

    void anotherSchedulerIsTypedIn() {
        auto* choice = child<QComboBox>("compareChoiceB");
        choice->lineEdit()->selectAll();
        QTest::keyClicks(choice->lineEdit(), QStringLiteral("heft[insertion=false]"));
        QTest::keyClick(choice->lineEdit(), Qt::Key_Return);
        QVERIFY(waitForRuns());
        QCOMPARE(comparison().sides()[1]->run->scenario->file.scheduler.text(), std::string("heft[insertion=false]"));
        choice->lineEdit()->setText(QStringLiteral("hefty"));
        QTest::keyClick(choice->lineEdit(), Qt::Key_Return);
        QVERIFY(child<QLabel>("messageText")->text().contains(QStringLiteral("heft")));
        QCOMPARE(choice->currentText(), QStringLiteral("heft[insertion=false]"));
    }

    // A run that failed before it placed anything does not "put every task on the same node".
    void aRunThatFailsIsSaidInItsPaneAndBelow() {
        QTemporaryDir folder;
        const QString path = folder.filePath(QStringLiteral("broken.lua"));
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(
            "function react(ready)\n  error('this student went home before lunch and left a very long sentence about it, "
            "twice')\nend\n");
        file.close();
        QString error;
        QVERIFY2(comparison().setScheduler(1, path, &error), qPrintable(error));
        QVERIFY(waitForRuns());
        QVERIFY(child<QLabel>("partingWords")->text().contains(QStringLiteral("went home")));
        auto* state = child<QLabel>("compareTitleB");
        QVERIFY(state->toolTip().contains(QStringLiteral("broken.lua:2")));
        QVERIFY(test::waitUntil([&] { return state->text().contains(QStringLiteral("broken.lua:2")); }));
        window_->resize(1000, 700);
        QVERIFY(test::waitUntil(
            [&] { return state->text().contains("twice") && state->heightForWidth(state->width()) <= state->height(); }));
        key(Qt::Key_N);  // leads nowhere and says no more than that
        QVERIFY(child<QLabel>("partingWords")->text().contains(QStringLiteral("went home")));
    }

    void nGoesToTheNextDivergentDecision() {
        key(Qt::Key_N);
        QVERIFY(waitForRuns());
        auto* a = child<QTableView>("partingTableA");
        auto* b = child<QTableView>("partingTableB");
        QVERIFY(a->isVisible() && b->isVisible());
        QCOMPARE(a->model()->rowCount(), b->model()->rowCount());
        const Parting first = comparison().diff().difference()->partings[0];
        QCOMPARE(studio().view().cursor(), first.at);
        QVERIFY(child<QLabel>("partingWords")->text().contains(QStringLiteral("1")));
        QVERIFY(!child<QLabel>("partingRuleB")->text().isEmpty());
        key(Qt::Key_N);
        QCOMPARE(comparison().diff().parting(), 1);
        key(Qt::Key_N, Qt::ShiftModifier);
        QCOMPARE(comparison().diff().parting(), 0);
        key(Qt::Key_N, Qt::ShiftModifier);
        QVERIFY(child<QLabel>("partingWords")->text().endsWith(QStringLiteral("before this.")));
        key(Qt::Key_N);
        QVERIFY(!child<QLabel>("partingWords")->text().contains(QStringLiteral("before this.")));
    }

    // A run that was played stands at its end.
    void theFirstStepFromTheEndLeadsSomewhere() {
        studio().view().setCursor(studio().view().end());
        key(Qt::Key_N);
        QCOMPARE(comparison().diff().parting(), 0);
        QCOMPARE(studio().view().cursor(), comparison().diff().difference()->partings[0].at);
        studio().view().setCursor(studio().view().end());
        key(Qt::Key_N);
        QCOMPARE(comparison().diff().parting(), 0);
        QVERIFY(child<QLabel>("partingWords")->text().endsWith(QStringLiteral("after this.")));
    }

    void aDecisionGoneToStaysWhenAPaneIsAdded() {
        key(Qt::Key_N);
        key(Qt::Key_N);
        QVERIFY(waitForRuns());
        QTest::mouseClick(child<QPushButton>("compareAdd"), Qt::LeftButton);
        QVERIFY(waitForRuns());
        QCOMPARE(comparison().diff().parting(), 1);
        showDetail(2);
        QVERIFY(child<QTableView>("partingTableA")->isVisible());
    }

    void aStepShowsTheRowsOfBothNodes() {
        window_->resize(1024, 600);
        showDetail(2);
        // Taller rows, so that they scroll.
        for (const char* pane : {"comparePaneA", "comparePaneB"}) {
            QWheelEvent wheel({20, 20}, {}, {}, {0, 1200}, Qt::NoButton, Qt::ControlModifier, Qt::NoScrollPhase, false);
            gantt(pane)->setFocus();
            QApplication::sendEvent(gantt(pane), &wheel);
        }
        bool scrolled = false;
        for (std::size_t i = 0; i < comparison().diff().difference()->partings.size(); ++i) {
            key(Qt::Key_N);
            const Parting parting = comparison().diff().difference()->partings[i];
            for (const auto& [pane, node] : {std::pair("comparePaneA", parting.a), std::pair("comparePaneB", parting.b)}) {
                const double y = gantt(pane)->position(node, 0, parting.at).y();
                QVERIFY2(y >= 0 && y <= gantt(pane)->scene().layout.plot.bottom(), qPrintable(QString::number(y)));
                scrolled = scrolled || gantt(pane)->scene().layout.scroll > 0;
            }
        }
        QVERIFY(scrolled);
    }

    void thePanesHaveMostOfTheRoom() {
        showDetail(2);
        QTRY_VERIFY(gantt("comparePaneA")->width() > view()->width() / 2);
    }

    void withoutAScenarioASentenceSaysWhatBelongsHere() {
        Studio own;
        CompareView empty(&own);
        empty.show();
        own.part<Comparison>().setActive(true);
        auto* sentence = empty.findChild<QLabel*>(QStringLiteral("compareEmpty"));
        QVERIFY(sentence->isVisible() && sentence->text().contains(QStringLiteral("Ctrl+O")));
        QVERIFY(empty.findChild<TimelineView*>() == nullptr);
        own.adopt(test::contendedScenario(), {});
        QVERIFY(test::waitForRun(own));
        QVERIFY(!sentence->isVisible());
        QVERIFY(empty.findChild<TimelineView*>()->isVisible());
    }

    void theStripPutsTheCursor() {
        showDetail(2);
        auto* strip = child<DifferenceStrip>("differenceStrip");
        QTest::mouseClick(strip, Qt::LeftButton, {}, QPoint(strip->width() / 2, strip->height() / 3));
        QVERIFY(comparison().sides()[1]->view.cursor() > Time::zero());
        QVERIFY(!strip->grab().isNull());
    }

    void ratiosAreMeasuredInTheBackground() {
        showDetail(3);
        child<QSpinBox>("ratioSeeds")->setValue(4);
        QTest::mouseClick(child<QPushButton>("ratioMeasure"), Qt::LeftButton);
        QVERIFY(!child<QPushButton>("ratioMeasure")->isEnabled());
        QVERIFY(test::waitUntil([&] { return !comparison().measuring(); }));
        auto* table = child<QTableView>("ratioTable");
        QCOMPARE(table->model()->rowCount(), 2);
        QVERIFY(table->model()->index(0, 2).data().toString().contains(QStringLiteral("±")));
        const auto isBold = [&](int row) { return table->model()->index(row, 0).data(Qt::FontRole).value<QFont>().bold(); };
        const int winner = table->model()->index(0, 5).data().toString() == "4 / 4" ? 0 : 1;
        QVERIFY(isBold(winner) && !isBold(1 - winner));
        // What was measured on another scenario does not pass for this one's.
        const QString stale = QStringLiteral("before the scenario was changed");
        QVERIFY(!child<QLabel>("ratioWords")->text().contains(stale));
        studio().nextSeed();
        QVERIFY(waitForRuns());
        QVERIFY(child<QLabel>("ratioWords")->text().contains(stale));
        // Long work can be stopped and keeps what is done.
        child<QSpinBox>("ratioSeeds")->setValue(1000);
        QTest::mouseClick(child<QPushButton>("ratioMeasure"), Qt::LeftButton);
        QVERIFY(child<QPushButton>("ratioStop")->isVisible());
        QTest::mouseClick(child<QPushButton>("ratioStop"), Qt::LeftButton);
        QVERIFY(test::waitUntil([&] { return !comparison().measuring(); }));
        QVERIFY(comparison().ratios()->seeds < 1000);
    }

    void languageAndThemeChangeWhileComparing() {
        key(Qt::Key_N);
        QVERIFY(waitForRuns());
        window_->setLanguage(QStringLiteral("zh_CN"));
        QVERIFY(test::waitUntil([&] { return child<QCheckBox>("compareLink")->text() != QStringLiteral("&Linked"); }));
        QVERIFY(child<CompareView>("compareView")->isVisible());
        QVERIFY(child<QTableView>("partingTableA")->isVisible());
        window_->parts().preferences.setDark(true);
        window_->parts().preferences.setDark(false);
        window_->setLanguage(QStringLiteral("en"));
        QVERIFY(test::waitUntil([&] { return child<QCheckBox>("compareLink")->text() == QStringLiteral("&Linked"); }));
    }

    void everyControlHasANameForScreenReaders() {
        for (const QWidget* widget : child<CompareView>("compareView")->findChildren<QWidget*>()) {
            const bool control = qobject_cast<const QComboBox*>(widget) || qobject_cast<const QTableView*>(widget) ||
                                 qobject_cast<const QSpinBox*>(widget) || qobject_cast<const QToolButton*>(widget) ||
                                 qobject_cast<const ScheduleCanvas*>(widget);
            if (control && !widget->objectName().isEmpty() && !widget->objectName().startsWith(QLatin1String("qt_")))
                QVERIFY2(!widget->accessibleName().isEmpty(), qPrintable(widget->objectName()));
        }
    }
};

LOOM_QT_TEST(TestCompareView)
#include "test_compare_view.moc"
