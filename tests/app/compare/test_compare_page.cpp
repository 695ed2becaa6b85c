// The page Compare at 1280x720, by real clicks and keys, on work whose schedules follow by hand.
#include <QAbstractItemView>
#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>
#include <QPainter>
#include <QPushButton>

#include "app/features/formats/export_items.h"
#include "app/features/lessons/page/text_recorder.h"
#include "app/features/studies/compare/comparison.h"
#include "app/features/studies/compare/drawn_chart.h"
#include "app/features/studies/compare/pane_grid.h"
#include "app/features/studies/tournament_study.h"
#include "app/session/workspace/script_file.h"
#include "app/views/timeline/schedule_canvas.h"
#include "app/views/timeline/timeline_view.h"
#include "core/base/ranges.h"
#include "core/files/runfile/load_scenario.h"
#include "tests/app/support/opening_test.h"
#include "tests/app/support/qt_test.h"

using namespace loom;

class TestComparePage : public test::OpeningTest {
    Q_OBJECT

    Comparison& comparison() { return studio().part<Comparison>(); }
    Headline said() { return window_->page().sentence(); }
    bool settle() {
        return test::waitUntil([this] { return window_->ready() && window_->page().idle(); });
    }
    bool compare(const QString& name, const QByteArray& scenario) {
        studio().adopt(std::make_shared<const ScenarioFile>(loadScenarioFile(write(name, scenario).toStdString()).value()), {});
        if (!waitForRun()) return false;
        window_->showView("compare");
        return settle();
    }
    QStringList rowsOf(const char* name) {
        const auto* chart = child<DrawnChart>(name);
        QStringList rows;
        for (int row = 0; row < chart->twinRowCount(); ++row) {
            QStringList cells;
            for (int column = 0; column < chart->twinColumns().size(); ++column) cells << chart->twinCell(row, column).text;
            rows << cells.join(", ");
        }
        return rows;
    }
    bool clickRow(const char* name, const QString& text) {
        auto* chart = child<DrawnChart>(name);
        const auto row = static_cast<int>(rowsOf(name).indexOf(text));
        chart->repaint();
        QTest::mouseClick(chart, Qt::LeftButton, {}, chart->twinRect(row).center().toPoint());
        return row >= 0 && settle();
    }
    bool rankBy(const QString& metric) {
        QLineEdit* field = child<QComboBox>("compareMetric")->lineEdit();
        field->selectAll();
        QTest::keyClicks(field, metric);
        QTest::keyClick(field, Qt::Key_Return);
        QCoreApplication::processEvents();
        return settle();
    }
    bool chooseAxis(const QString& text) {
        auto* axis = child<QComboBox>("compareAxis");
        QTest::mouseClick(axis, Qt::LeftButton);
        const QPoint item = axis->view()->visualRect(axis->model()->index(axis->findText(text), 0)).center();
        // A list ignores a release that follows its opening as closely as a double click would.
        QTest::qWait(QApplication::doubleClickInterval() + 50);
        QTest::mouseMove(axis->view()->viewport(), item);
        QTest::mouseClick(axis->view()->viewport(), Qt::LeftButton, {}, item);
        QCoreApplication::processEvents();
        return settle() && axis->currentText() == text;
    }
    // The texts of the chart as a figure for one column of a paper.
    QStringList textsOfFigure(const char* name) {
        struct Figure : QWidget {
            DrawnChart* chart = nullptr;
            void paintEvent(QPaintEvent*) override {
                QPainter painter(this);
                chart->paintVector(painter, rect());
            }
        } figure;
        figure.chart = child<DrawnChart>(name);
        figure.resize(320, figure.chart->figureHeight(320));
        figure.show();
        QStringList texts;
        for (const DrawnText& drawn : TextRecorder::textsOf(figure)) texts << drawn.text;
        return texts;
    }

private slots:
    // fifo gives both nodes to the short tasks first, and ends at 13 s instead of 11 s.
    void init() {
        QVERIFY(installLanguage("en") && show());
        window_->resize(1280, 720);
        QVERIFY(compare("chain.json", R"({"clusterloom": 1, "scheduler": "fifo", "platform": "star[nodes=2,latency=0]",
            "workload": {"tasks": [{"id": "s1", "work": 2e9}, {"id": "s2", "work": 2e9}, {"id": "long", "work": 10e9},
                                   {"id": "tail", "work": 1e9}], "edges": [{"from": "long", "to": "tail"}]}})"));
    }
    void cleanup() { closeWindow(); }

    void itOpensWithTheWinnerAndTheReason() {
        QCOMPARE(said().text, "heft ends after 11 s, and no scheduler can be faster. fifo needs 2 s more.");
        QCOMPARE(said().detail, "Under fifo, long starts at 2 s instead of 0 s, behind other tasks, and runs alone.");
        QCOMPARE(rowsOf("compareRanking").front(), "heft, 11 s");
        click("compareShowAll");
        QVERIFY(rowsOf("compareRanking").contains("genetic, 11 s"));
        for (const char* point : {"fifo, 1, 15 s", "fifo, 2, 13 s", "fifo, 3, 11 s", "heft, 2, 11 s"})
            QVERIFY2(rowsOf("compareCurves").contains(point), point);
        QVERIFY(!document().modified());
    }

    void theListsOfWatchLeadToThreeAnswersAndToTheRanking() {
        for (const auto& [list, key] : {std::pair("sceneCombo", "answers"), {"schedulerCombo", "compare"}}) {
            window_->showView("watch");
            auto* combo = child<QComboBox>(list);
            const QString before = combo->currentText();
            combo->showPopup();
            combo->view()->setCurrentIndex(combo->model()->index(combo->findData(key), 0));
            QTest::keyClick(combo->view(), Qt::Key_Return);
            QCOMPARE(&window_->pages().current(), &pageOf(*findView(key)));
            QCOMPARE(combo->currentText(), before);
        }
    }

    void theListOfWatchBeginsWithResults() {
        window_->showView("watch");
        auto* combo = child<QComboBox>("schedulerCombo");
        combo->showPopup();
        QTRY_COMPARE(combo->itemText(1), "heft: 11 s");
        QCOMPARE(combo->itemText(0), "fifo: 13 s");
        QTest::keyClick(combo->view(), Qt::Key_Down);
        QTest::keyClick(combo->view(), Qt::Key_Return);
        QCOMPARE(document().effective()->scheduler.name, "heft");
        QCOMPARE(combo->currentText(), "heft");
        QCOMPARE(combo->findText("fifo: 13 s"), -1);
    }

    void aPartLeadsToItsDecision() {
        child<QAction>("compareWhy")->trigger();
        QVERIFY(clickRow("compareGap", "long waits for a core, +2 s"));
        QVERIFY2(said().detail.contains("Meanwhile n0 runs s1. The rule: "), qPrintable(said().detail));
        for (const auto& side : comparison().sides()) QCOMPARE(side->view.selection().task(), TaskId(2));
        QCOMPARE(studio().view().cursor(), Time::zero());
    }

    void aPartOfAnUnsavedScriptNamesItsRule() {
        studio().script().start(ScriptFile::templateText("fifo") + "function explain() return {rule = 'the oldest first'} end",
                                "my.lua");
        window_->showView("script");
        child<QAction>("compareWhy")->trigger();
        QVERIFY(settle() && clickRow("compareGap", "long waits for a core, +2 s"));
        QVERIFY2(said().text.contains("my.lua") && said().detail.contains("the oldest first"), qPrintable(said().detail));
    }

    void theChoicesAreSavedAndUndoneWithTheScenario() {
        const RunPtr run = comparison().sides()[1]->run;
        QVERIFY(clickRow("compareRanking", "min-min, 13 s") && settle() && said().text.endsWith("fifo needs 2 s more."));
        QVERIFY(clickRow("compareRanking", "fifo, 13 s"));
        QVERIFY(chooseAxis("By load (task times)") && rowsOf("compareCurves").contains("heft, ×2, 22 s"));
        QVERIFY(rankBy("utilisation"));
        const QString verdict = "heft leads in utilisation: 68.2 %, against 57.7 % under min-min.";
        QCOMPARE(said().text, verdict);
        const std::string saved = formatScenario(*document().effective());
        document().undoStack().setIndex(0);
        QVERIFY(settle() && said().text.endsWith("fifo needs 2 s more."));
        QCOMPARE(comparison().sides()[comparison().placeOf({"heft", {}})]->run, run);
        QCOMPARE(studio().runs().entries().size(), std::size_t{1});
        QVERIFY(compare("saved.json", QByteArray::fromStdString(saved)));
        QCOMPARE(said().text, verdict);
        QCOMPARE(child<QComboBox>("compareAxis")->currentIndex(), 2);
    }

    // Both tasks on n0 take 12 s, and the 1 GB stays there. Moving it takes 1 s, and ends the run after 8 s.
    void aSecondMetricGivesTheParetoFront() {
        QVERIFY(
            compare("fork.json", R"({"clusterloom": 1, "scheduler": "heft", "platform": "star[nodes=2,latency=0,bandwidth=1GB/s]",
            "workload": {"tasks": [{"id": "a", "work": 2e9}, {"id": "b", "work": 5e9}, {"id": "c", "work": 5e9}],
                         "edges": [{"from": "a", "to": "b", "bytes": 1e9}, {"from": "a", "to": "c", "bytes": 1e9}]}})"));
        QVERIFY(chooseAxis("Pareto front with bytes moved"));
        const QStringList points = rowsOf("compareCurves");
        for (const char* point : {"heft, 8 s, 1 GB, on the Pareto front", "met, 12 s, 0 B, on the Pareto front"})
            QVERIFY2(points.contains(point), qPrintable(points.join('\n')));
        QVERIFY(!points.filter("dominated").isEmpty() && points.filter(", 8 s, 1 GB, dominated").isEmpty());
        QCOMPARE(child<QPushButton>("compareShowAll")->text(), QStringLiteral("Show all %1").arg(points.size()));
        const QStringList legend = textsOfFigure("compareCurves").replaceInStrings(QRegularExpression("[*,]+$"), "");
        for (const QString& point : points) QVERIFY2(legend.contains(point.section(',', 0, 0)), qPrintable(point));

        const QString slow = points.filter(", 12 s, 0 B").front();
        QVERIFY(clickRow("compareCurves", slow));
        QCOMPARE(comparison().nameOf(*comparison().sides().back()), slow.section(',', 0, 0));
        QVERIFY(rankBy("utilisation"));
        QCOMPARE(comparison().choices().rankBy, "utilisation,bytesMoved");
        QVERIFY(compare("saved.json", QByteArray::fromStdString(formatScenario(*document().effective()))));
        QVERIFY(rowsOf("compareCurves").contains("met, 50 %, 0 B, on the Pareto front"));
        QVERIFY(chooseAxis("By cluster size") && rowsOf("compareCurves").contains("heft, 1, 100 %"));
        QCOMPARE(comparison().choices().rankBy, "utilisation");
    }

    void aMissingSecondMetricLeavesTheRanking() {
        QVERIFY(rankBy("makespan,missedDeadlines"));
        QCOMPARE(rowsOf("compareRanking").front(), "heft, 11 s");
        QVERIFY(child<DrawnChart>("compareCurves")->summary().contains("deadline"));
    }

    void theRankingMarksThoseThatKnowTheRunTimes() {
        const QStringList texts = textsOfFigure("compareRanking");
        QVERIFY(texts.contains("heft *") && texts.contains("fifo") && texts.contains("* knows the true run times"));
    }

    void eachPaneIsOfferedAsAScreenshot() {
        const QList<ExportItem> items = exportItems(studio(), window_->pages(), window_->pages().current());
        const auto pane = ranges::find(items, "picture/comparePaneB", &ExportItem::key);
        QVERIFY(pane != items.end() && pane->widget == child<TimelineView>("comparePaneB"));
        QCOMPARE(pane->title, "Timeline of heft");
    }

    void aMetricThatIsUnknownOrMissingSaysSo() {
        QVERIFY(rankBy("utilisatio"));
        QVERIFY(child<QLabel>("messageText")->text().contains("utilisation") && comparison().metric().isMakespan());
        QVERIFY(rankBy("missedDeadlines"));
        QCOMPARE(said().text, "None of these runs has a result.");
        QVERIFY2(said().detail.contains("deadline"), qPrintable(said().detail));
    }

    void aDraggedTaskGivesAScheduleBesideTheOriginal() {
        studio().playback().toEnd();
        window_->finishRendering();
        ScheduleCanvas* canvas = child<TimelineView>("comparePaneA")->canvas();
        const QPoint to = canvas->position(NodeId(1), 0, Time::fromSeconds(4)).toPoint();
        QTest::mousePress(canvas, Qt::LeftButton, {}, canvas->position(NodeId(0), 0, Time::fromSeconds(1)).toPoint());
        QTest::mouseMove(canvas, to);
        QTest::mouseRelease(canvas, Qt::LeftButton, {}, to);
        QTRY_VERIFY(rowsOf("compareRanking").contains("fifo, changed by hand, 11 s"));
        QVERIFY(rowsOf("compareRanking").contains("fifo, 13 s"));
        QVERIFY(settle());
        QCOMPARE(said().text, "Your move gains 2 s: 11 s, where fifo has 13 s.");
        QVERIFY2(said().detail.contains("earliest start") && said().detail.split(u' ').size() <= 20, qPrintable(said().detail));
        QString error;
        QVERIFY(document().save(folder_->filePath("moved.json"), &error));
        document().undoStack().undo();
        QVERIFY(settle());
        QCOMPARE(comparison().sides().size(), std::size_t{2});
        studio().adopt(
            std::make_shared<const ScenarioFile>(loadScenarioFile(folder_->filePath("moved.json").toStdString()).value()), {});
        window_->showView("compare");
        QTRY_VERIFY(rowsOf("compareRanking").contains("fifo, changed by hand, 11 s"));
    }

    void aFurtherMoveIsJudgedAgainstTheScheduleBeforeIt() {
        comparison().moveTask(0, TaskId(0), NodeId(1), Time::fromSeconds(4));
        QTRY_COMPARE(said().text, "Your move gains 2 s: 11 s, where fifo has 13 s.");
        comparison().moveTask(comparison().manualPair().front(), TaskId(1), NodeId(0), Time::zero());
        QTRY_COMPARE(said().text, "Your move costs 2 s: 13 s instead of 11 s, where fifo has 13 s.");
        QVERIFY2(said().detail.contains("A moved task starts once"), qPrintable(said().detail));
    }

    void aMoveInAnotherScheduleReplacesTheManualOne() {
        comparison().moveTask(0, TaskId(0), NodeId(1), Time::fromSeconds(4));
        QTRY_COMPARE(comparison().manualPair().size(), std::size_t{2});
        // A headline that gains a line resizes the panes while one of their sides has left the list.
        auto grid = std::make_unique<PaneGrid>(&comparison());
        grid->show();
        const auto resizeAndDrop = [&] {
            grid->resize(grid->size() + QSize(10, 10));
            grid.reset();
        };
        connect(&comparison(), &Comparison::sidesChanged, this, resizeAndDrop, Qt::SingleShotConnection);
        comparison().moveTask(1, TaskId(0), NodeId(0), Time::fromSeconds(4));
        QTRY_VERIFY2(said().text.contains("where heft has"), qPrintable(said().text));
        QVERIFY(grid == nullptr);
    }

    void aResultThatMissesTheBudgetIsNotTheBest() {
        QVERIFY(compare("budget.json",
                        R"({"clusterloom": 1, "scheduler": "heft", "workload": {"tasks": [{"id": "a", "work": 3600e9}]},
            "platform": {"nodes": [{"id": "slow"}, {"id": "fast", "speed": 2e9}], "links": {"star": {"bandwidth": 1e9}}}, "plan": {"budget": "2 EUR"},
            "prices": {"currency": "EUR", "rented": true, "nodes": [{"on": "slow", "perHour": 1}, {"on": "fast", "perHour": 10}]},
            "comparison": {"schedulers": ["heft", "fifo"]}})"));
        QVERIFY2(said().text.startsWith("fifo is best in makespan of those that keep the deadline and the budget"),
                 qPrintable(said().text));
        QVERIFY2(said().detail.contains("heft misses"), qPrintable(said().detail));
        QVERIFY(rowsOf("compareRanking").contains("heft (late or over budget), 30 min"));
    }

    void aFileOfPythonRunsOnlyAfterItIsConfirmed() {
        const QString mark = folder_->filePath("has-run");
        write("first.py", "open(r'" + mark.toUtf8() + R"(', 'w').close()
def first(view):
    for task in reversed(view.ready):
        if (node := view.nodes.first_fitting(task)) is not None:
            view.place(task, node)
)");
        comparison().add({{folder_->filePath("first.py").toStdString(), {}}});
        QTRY_VERIFY(window_->findChild<QPushButton*>("pythonRun") != nullptr);
        QVERIFY(settle() && !QFile::exists(mark));
        QTest::mouseClick(window_->findChild<QPushButton*>("pythonRun"), Qt::LeftButton);
        const CompareSide& side = *comparison().sides().back();
        QVERIFY(test::waitUntil([&] { return side.value || side.wrong.contains("needs the Python module"); }));
        if (!side.value) QSKIP("the Python module is not built");
        QVERIFY(QFile::exists(mark) && rowsOf("compareRanking").contains("first.py, 11 s"));
    }

    void theRankingIsRepeatedUnderOtherConditions() {
        auto& study = studio().part<TournamentStudy>();
        study.choice().seeds = 3;
        for (const char* box : {"compareCondition1", "compareCondition2", "compareCondition4"}) {
            QTest::keyClick(child<QCheckBox>(box), Qt::Key_Space);
            QVERIFY(settle());
        }
        QVERIFY2(child<QLabel>("compareHolds")->text().contains("is best on average"),
                 qPrintable(child<QLabel>("compareHolds")->text()));
        QVERIFY(study.choice().seeds == 3 && study.choice().schedulers.size() == 6 && !study.report());
        click("compareHoldsDetails");
        QVERIFY(settle() && study.report());
        QCOMPARE(&window_->pages().current(), findView("tournament"));
        const Tournament& held = study.report()->tournament;
        // The scenario and its two variants, each on the two other clusters.
        QVERIFY(held.complete() && held.question.cases() == 6 && held.question.schedulers.size() == 2);
        QVERIFY(held.results[held.question.runOf({4, 1})].makespan > 11);  // the crash hits "long"
    }

    // The bounded slowdowns are 1, 1.09 and 11.8 under fcfs, and 1, 1.19 and 1.8 under sjf. Both end at 120 s.
    void aQueueIsRankedByWhatItsJobsExperience() {
        QVERIFY(compare("queue.json", R"({"clusterloom": 1, "scheduler": "fcfs", "platform": "star[nodes=1]",
            "workload": {"tasks": [{"id": "a", "work": 10e9}, {"id": "b", "work": 100e9, "release": 1},
                                   {"id": "c", "work": 10e9, "release": 2}]}})"));
        QVERIFY2(said().text.startsWith("sjf leads in mean bounded slowdown: 1.33, against 4.63"), qPrintable(said().text));
        QVERIFY(rowsOf("compareRanking").filter("heft").isEmpty());
        QVERIFY(rowsOf("compareDistribution").contains("fcfs, 100, 11.8"));
        QCOMPARE(studio().part<TournamentStudy>().choice().schedulers.back().word, "sjf");
        // At half the rate, b and c arrive at 2 s and 4 s: (1 + 1.08 + 11.6) / 3.
        QVERIFY(chooseAxis("By load (arrival rate)") && rowsOf("compareCurves").contains("fcfs, ×0.5, 4.56"));
    }
};

LOOM_QT_TEST(TestComparePage)
#include "test_compare_page.moc"
