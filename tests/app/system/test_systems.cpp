// Runs under the systems in the window, with real clicks: what is shown, how one is chosen, and what is refused.
#include <QMenu>
#include <QtTest>
#include <QtWidgets>

#include "app/features/editor/drawing/diagram_canvas.h"
#include "app/features/studies/compare/comparison.h"
#include "app/features/systems/system_cells.h"
#include "app/features/systems/system_curves.h"
#include "app/models/event_log_model.h"
#include "app/pages/watch/watch_page.h"
#include "app/session/document/scenario_numbers.h"
#include "app/text/scheduler_text.h"
#include "app/text/system_text.h"
#include "app/text/text.h"
#include "app/views/dag/dag_view.h"
#include "app/views/timecanvas/time_scene.h"
#include "app/views/timeline/timeline_view.h"
#include "core/systems/system_figures.h"
#include "core/systems/system_reasons.h"
#include "core/systems/system_text.h"
#include "tests/app/support/drawn_text.h"
#include "tests/app/support/exported_headings.h"
#include "tests/app/support/menu_clicks.h"
#include "tests/app/support/opening_test.h"
#include "tests/app/support/qt_test.h"
#include "tests/app/support/reference_files.h"

using namespace loom;

namespace {

// With ' for ", since moc cannot read raw strings.
const std::string kSort = "'workload': 'sort[bytes=1GB,maps=8,reduces=4,hot=0.5]'";
const std::string kDatasets =
    "'workload': {'datasets': [{'name': 'lines', 'bytes': '400 MB', 'partitions': 4},"
    "{'name': 'counts', 'from': {'dataset': 'lines', 'by': 'shuffle'}, 'partitions': 2, 'workPerByte': 10}],"
    "'actions': [{'dataset': 'counts'}]}";

// Those of ranks run neither of these; tests/app/ranks has them.
const std::vector<std::string> kSystemsOfTasks{"mapreduce", "spark", "dask", "ray", "pregel"};

}  // namespace

class TestSystems : public test::OpeningTest {
    Q_OBJECT

    ViewState& view() { return studio().view(); }
    const Run& run() { return *view().run(); }
    const ScenarioFile& file() { return *document().model().file; }
    ScheduleCanvas* gantt() { return window_->watch().timeline()->canvas(); }
    SystemCurves* curves() { return child<SystemCurves>("systemCurves"); }
    QString sentence() { return window_->page().sentence().text + u' ' + window_->page().sentence().detail; }

    [[nodiscard]] bool settle() {
        if (!waitForRun()) return false;
        studio().playback().setPlaying(false);
        view().fitRange();
        view().setCursor(view().end());
        QTest::qWait(0);
        window_->finishRendering();
        return true;
    }
    [[nodiscard]] bool open(const std::string& system, const std::string& keys = kSort, int nodes = 4) {
        std::string text = "{'clusterloom': 1, 'system': '" + system + "', 'platform': 'star[nodes=" + std::to_string(nodes) +
                           ",cores=2,bandwidth=1Gbps,disk=200MBps]', " + keys + "}";
        std::ranges::replace(text, '\'', '"');
        const Result<ScenarioFile> read = parseScenario(text, "test");
        if (!read) return QTest::qVerify(false, "read", read.error().text().c_str(), __FILE__, __LINE__);
        studio().adopt(std::make_shared<const ScenarioFile>(*read), {});
        if (!settle()) return false;
        if (system == "spark") window_->showView("system");  // it opens with its cluster
        return settle();
    }
    void type(QWidget* field, const QString& text) {
        QTest::keyClick(field, Qt::Key_A, Qt::ControlModifier);
        QTest::keyClicks(field, text);
        QTest::keyClick(field, Qt::Key_Return);
    }
    [[nodiscard]] static bool chooseInMenu(const std::function<bool(const QAction*)>& wanted) {
        auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
        for (QAction* action : menu != nullptr ? menu->actions() : QList<QAction*>()) {
            if (!wanted(action)) continue;
            loom::test::clickMenuEntry(menu, action);
            return true;
        }
        return false;
    }
    std::vector<TimeScene::PlacedBar> stageBars() {
        std::vector<TimeScene::PlacedBar> bars = gantt()->scene().bars;
        std::erase_if(bars, [&](const auto& placed) { return !gantt()->source().outline().rows[placed.bar.place.row].isHead; });
        return bars;
    }
    // Summed over the cores, as they are drawn.
    double drawnSeconds(AttemptPhase phase) {
        const std::vector<TimeLegendEntry> legend = gantt()->source().legend({});
        const auto entry = std::ranges::find(legend, phaseText(phase), &TimeLegendEntry::text);
        double seconds = 0;
        for (const auto& [bar, box] : gantt()->scene().bars)
            if (entry != legend.end() && bar.inlay != BarInlay::none && gantt()->scene().looks[bar.look].fill == entry->look.fill)
                seconds += (bar.end - bar.begin).seconds();
        return seconds;
    }

private slots:
    void aReleasedKindIsShownByItsStandardName() {
        QCOMPARE(taskKindText("known item"), QStringLiteral("gold item"));
        QCOMPARE(taskKindText("map"), QStringLiteral("map"));
    }

    void init() {
        QVERIFY(installLanguage("en"));
        QVERIFY(show());
    }
    void cleanup() { closeWindow(); }

    void everySystemOpensWithItsCurvesFiguresAndSentence() {
        for (const std::string& system : kSystemsOfTasks) {
            QVERIFY(open(system, system == "pregel" ? "'workload': 'pagerank[vertices=60,iterations=4]'" : kSort));
            QVERIFY2(sentence().startsWith("The system " + toQString(system) + " finishes"), qPrintable(sentence()));
            QVERIFY2(sentence().contains("of their time"), qPrintable(sentence()));
            const QStringList inSight = window_->page().viewsInSight();
            QVERIFY(inSight.contains("system") && inSight.contains("system-figures") && inSight.size() <= 5);
            QCOMPARE(inSight.contains("frontier"), system == "pregel");
            QVERIFY(curves()->scene().charts.size() >= 2 && !stageBars().empty());
            curves()->repaint();
            QCOMPARE(curves()->scene().layout.scale.left, gantt()->scene().layout.scale.left);
            QVERIFY(child<QTableWidget>("systemFigures")->rowCount() > 3);
        }
    }

    void exportsKeepTheirReleasedHeadings() {
        QVERIFY(open("pregel[checkpointEvery=2]", "'workload': 'pagerank[vertices=60,iterations=4]'"));
        QCOMPARE(test::exportedHeadings(child<QTableWidget>("systemFigures")->model()), "pregel;simulated;formula");
        QVERIFY(test::exportedHeadings(curves()->twin()).contains(";time saving so far [s]"));
        QVERIFY(open("ray"));
        CellTableView nodes("nodes", "Nodes");
        nodes.setTable(systemCellTable(run().scenario->system->tables(*studio().digest()->system).front()));
        QCOMPARE(test::exportedHeadings(nodes.model()),
                 "node;tasks;most CPUs;most workers;object store [B];most in it [B];most only on disk [B];most memory [B]");
    }

    void aQuantumJobShowsItsPhasesApart() {
        const Result<ScenarioFile> read = parseScenario(
            "{\"clusterloom\": 1, \"workload\": \"variational[iterations=1,shots=5000]\", \"platform\": \"quantum[latency=0]\","
            "\"system\": \"quantum[wait=40s,calibrationEvery=35s,calibration=15s,loadTime=1s]\"}",
            "test");
        studio().adopt(std::make_shared<const ScenarioFile>(read.value()), {});
        QVERIFY(settle());
        QCOMPARE(drawnSeconds(AttemptPhase::queueing), 40.0);
        QCOMPARE(drawnSeconds(AttemptPhase::calibrating), 10.0);
        QCOMPARE(drawnSeconds(AttemptPhase::loading), 20.0);
        QCOMPARE(drawnSeconds(AttemptPhase::sampling), 30.0);
        QVERIFY2(sentence().contains("queue for 40 s"), qPrintable(sentence()));
    }

    void barsCurvesAndTablesAgreeWithTheTally() {
        QVERIFY(open("spark"));
        const StageTotals& all = studio().digest()->system->all;
        const double fetching = all.seconds(AttemptPhase::fetching);
        QVERIFY(fetching > 1 && std::abs(drawnSeconds(AttemptPhase::fetching) - fetching) < 0.01 * fetching);
        const QList<TwinColumn> columns = curves()->twinColumns();
        const auto column =
            static_cast<int>(std::ranges::find(columns, "data exchanged: shuffle", &TwinColumn::title) - columns.begin());
        double rates = 0;
        for (int row = 0; row < curves()->twinRowCount(); ++row) rates += curves()->twinCell(row, column).bare.toDouble();
        const double bytes = rates * run().trace->end().seconds() / curves()->twinRowCount();
        QVERIFY(std::abs(bytes / all.bytesOf(FlowPurpose::shuffle) - 1) < 1e-3);

        QTest::mouseClick(curves()->findChild<QToolButton*>("chooseCurves"), Qt::LeftButton);
        const std::size_t shown = curves()->source().outline().rows.size();
        QVERIFY(chooseInMenu([](const QAction* action) { return action->objectName() == "curve/attempts"; }));
        QCOMPARE(curves()->source().outline().rows.size(), shown - 1);
        QVERIFY(curves()->figureOptions().contains("curves"));

        click("fold/system-tables");
        window_->finishRendering();
        auto* table = child<QTableView>("systemTable");
        QCOMPARE(table->model()->rowCount(), 2);
        QTest::mouseClick(table->viewport(), Qt::LeftButton, {}, table->visualRect(table->model()->index(1, 0)).center());
        QCOMPARE(view().cursor(), studio().digest()->system->stages[1].firstBegin);
    }

    void aStageLeadsToItsSlowestTaskAndThatToItsReasons() {
        QVERIFY(open("spark"));
        QCOMPARE(stageBars().size(), std::size_t{2});
        const TimeScene::PlacedBar reduces = stageBars().back();
        QVERIFY(gantt()->tipAt(reduces.box.center()).contains("done, busy for"));
        QTest::mouseClick(gantt(), Qt::LeftButton, {}, reduces.box.center().toPoint());
        const TaskId hot = view().selection().task();
        QCOMPARE(hot, TaskId(8));
        window_->finishRendering();
        const QString said = QTextDocumentFragment::fromHtml(child<QLabel>("systemReasons")->text()).toPlainText();
        qsizetype at = 0;
        for (const std::size_t index : rulesAbout(*run().scenario->system, *run().trace, hot))
            QVERIFY2((at = said.indexOf(ruleText(run(), index), at)) > 0, qPrintable(said));
        QVERIFY(at > 0 && child<QLabel>("whyThere")->isHidden());
        QTest::mouseDClick(gantt(), Qt::LeftButton, {}, reduces.box.center().toPoint());
        QVERIFY(view().rangeBegin() > Time::zero() && view().rangeBegin() <= reduces.bar.begin);
    }

    void manyStagesAndNodesFold() {
        QVERIFY(open("spark", "'workload': 'iterate[iterations=150,maps=4,bytes=40MB]'", 120));
        QVERIFY(stageBars().size() < 300 && gantt()->scene().layout.isGrouped);
        QVERIFY(!gantt()->scene().loads.front().layers.empty());
        view().setRange(view().end() - Time::fromSeconds(view().end().seconds() / 50), view().end());
        QVERIFY(std::ranges::all_of(stageBars(), [](const auto& placed) { return placed.bar.id >> 32U == 1; }));
        window_->showView("graph");
        window_->finishRendering();
        QCOMPARE(child<QToolButton>("graphMode")->text(), QString::fromUtf8("Kinds ▾"));

        std::string tasks;
        for (const char kind : std::string("abcde"))
            tasks += std::string(tasks.empty() ? "" : ", ") + "{'work': 5e9, 'id': '" + kind + "', 'kind': '" + kind + "'}";
        QVERIFY(open("dask", "'workload': {'tasks': [" + tasks + "]}"));
        QCOMPARE(stageBars().size(), std::size_t{2});
        QTest::mouseClick(gantt(), Qt::LeftButton, {}, QPoint(20, qRound(stageBars().front().box.center().y())));
        QCOMPARE(stageBars().size(), std::size_t{5});
    }

    void theLogHasWordsForEveryRecord() {
        QVERIFY(open("spark"));
        click("fold/log");
        const auto* log = qobject_cast<EventLogModel*>(child<QTableView>("logTable")->model());
        QVERIFY(log->shown() == log->total() && log->shown() < run().trace->size());
        for (int row = 0; row < log->rowCount(); ++row) {
            QVERIFY(log->record(row).kind != RecordKind::amountNoted && log->record(row).kind != RecordKind::flowSize);
            QVERIFY(!log->index(row, EventLogModel::subjectColumn).data().toString().startsWith(u'#'));
            QVERIFY(!isSystemRecord(log->record(row)) ||
                    !log->index(row, EventLogModel::detailColumn).data().toString().isEmpty());
        }
        QTest::keyClicks(child<QLineEdit>("logFilter"), "fetching");
        QVERIFY(log->rowCount() >= 4 && log->shown() < log->total());
    }

    void aCrashForksTheRunAndAStageIsBegunAgain() {
        QVERIFY(open("spark"));
        const StageTotals reduces = studio().digest()->system->stages[1];
        view().setCursor(reduces.firstBegin + Time::fromSeconds(0.2));
        view().select(NodeId(1));
        click("inspectorCrash");
        QVERIFY(settle());
        QVERIFY2(sentence().contains("Under spark the job ends at") && sentence().contains("Re-executed tasks"),
                 qPrintable(sentence()));
        QVERIFY(view().ghost() && window_->page().viewsInSight().contains("system"));
        QVERIFY(std::ranges::any_of(
            stageBars(), [&](const auto& placed) { return gantt()->tipAt(placed.box.center()).contains("resubmitted"); }));
    }

    void whatNeedsASchedulerSaysSo() {
        QVERIFY(open("spark"));
        for (const char* page : {"answers", "tournament"}) {
            window_->showView(page);
            QTRY_VERIFY2(sentence().contains("system spark"), qPrintable(sentence()));
        }
    }

    void slidersReachTheSystemAndTheJob() {
        QVERIFY(open("spark", kDatasets));
        click("fold/what-if");
        click("workloadParameters");
        QVERIFY(chooseInMenu([](const QAction* action) { return action->text().contains("counts: partitions"); }));
        type(child<QLineEdit>("workload.datasets.1.partitionsValue"), "6");
        QVERIFY(settle());
        QCOMPARE(run().scenario->graph->taskCount(), std::size_t{10});
        QVERIFY(child<QPushButton>("systemParameters")->isVisible());
        ScenarioFile changed = file();
        QVERIFY(setNumber(changed, "system.localityWait", 0.0) && changed.system->find("localityWait") != nullptr);
        QVERIFY(!findNumber(file(), "scheduler.perTask"));
    }

    void aSystemIsChosenWhereASchedulerIs() {
        QVERIFY(open("spark"));
        QLineEdit* choice = child<QComboBox>("schedulerCombo")->lineEdit();
        QCOMPARE(choice->text(), "system spark");
        type(choice, "spark");
        QVERIFY(settle() && !file().system && file().scheduler.name == "spark");
        QVERIFY(!window_->page().viewsInSight().contains("system"));
        window_->showView("system");
        QVERIFY(child<QLabel>("messageText")->text().contains("no system"));
        type(choice, "mapreduce");
        QVERIFY(settle() && run().scenario->system && window_->page().viewsInSight().contains("system"));
        type(choice, "system sprak");
        QVERIFY(child<QLabel>("messageText")->text().contains("spark") && file().system->name == "mapreduce");

        window_->showView("scheduler");
        QVERIFY(child<QLabel>("schedulerPaper")->text().contains("Dean"));
        type(child<QLineEdit>("schedulerSearch"), "system spark");
        QVERIFY(settle());
        child<QComboBox>("param_version")->setFocus();
        QTest::keyClick(child<QComboBox>("param_version"), Qt::Key_Down);
        QTRY_VERIFY(file().system->find("version") != nullptr);
        type(child<QLineEdit>("schedulerSearch"), "fifo");
        QVERIFY(settle() && !file().system);
    }

    void allSystemsAreRanked() {
        QVERIFY(open("spark"));
        window_->showView("compare");
        Comparison& comparison = studio().part<Comparison>();
        QVERIFY(settle());
        const auto* ranking = window_->findChild<Canvas*>("compareRanking");
        QCOMPARE(ranking->twinRowCount(), std::ssize(kSystemsOfTasks));
        for (int row = 0; row < ranking->twinRowCount(); ++row)
            QCOMPARE(ranking->twinCell(row, 1).bare.isValid(), ranking->twinCell(row, 0).text != "pregel");

        studio().adopt(test::plainScenario("2"), {});
        QVERIFY(settle());
        window_->showView("compare");
        emit window_->findChild<QAction*>("compareAdd")->menu()->aboutToShow();
        window_->findChild<QAction*>("compareSystems")->trigger();
        comparison.add({{"system dask", {}}});
        QVERIFY(settle());
        QCOMPARE(ranking->twinCell(ranking->twinRowCount() - 1, 0).text, "system pregel");
        QVERIFY2(sentence().contains("dask") && sentence().contains("networks differ"), qPrintable(sentence()));
    }

    void aJobIsNeverTurnedIntoTasksUnderASystem() {
        QVERIFY(open("spark", kDatasets));
        window_->showView("summary");
        window_->showView("workflow");
        window_->finishRendering();
        auto* drawing = window_->page().findChild<DiagramCanvas*>();
        QCOMPARE(drawing->diagram().boxes.size(), std::size_t{2});
        QTest::mouseDClick(drawing, Qt::LeftButton, {}, QPoint(8, 8));
        window_->finishRendering();
        QVERIFY2(sentence().startsWith("Nothing was changed. The system spark"), qPrintable(sentence()));
        QVERIFY(!document().modified());
        window_->showView("templates");
        child<QAction>("source_word-count")->trigger();
        window_->finishRendering();
        QVERIFY(settle() && file().system && std::get<Spec>(file().workload).name == "word-count");

        QVERIFY(open("dask", "'workload': 'chain[tasks=3]'"));
        window_->showView("workflow");
        window_->finishRendering();
        QTest::mouseDClick(drawing, Qt::LeftButton, {}, QPoint(8, 8));
        window_->finishRendering();
        QVERIFY(settle() && run().scenario->system);
        QCOMPARE(std::get<InlineWorkload>(file().workload).tasks.size(), std::size_t{4});
    }

    void anEdgeListOpensUnderPregelAndIsKept() {
        const QString path = write("web.txt", "# from to\n0\t1\n1\t2\n2\t0\n2\t3\n3\t0\n");
        window_->openPaths({path});
        QTRY_VERIFY(file().system.has_value());
        QVERIFY(settle() && file().system->name == "pregel");
        QCOMPARE(document().source(), path);
        QVERIFY(!studio().whyKept(path).isEmpty());
        window_->showView("frontier");
        QCOMPARE(child<QComboBox>("sceneCombo")->currentText(), "Graph");
    }

    void aSparkLogOpensUnderSpark() {
        const QString path = test::referenceFolder() + "/spark/udf_func_eventlog";
        if (!QFileInfo::exists(path)) QSKIP("the reference files are not there");
        window_->openPaths({path});
        QTRY_VERIFY(file().system.has_value());
        QVERIFY(settle() && file().system->name == "spark" && run().complete());
    }

    void itCanBeReadInBothLanguagesAndThemes() {
        for (const bool chinese : {false, true}) {
            closeWindow();
            QVERIFY(installLanguage(chinese ? "zh_CN" : "en") && show());
            window_->resize(1280, 720);
            window_->parts().preferences.setDark(chinese);
            QVERIFY(open("mapreduce"));
            view().setCursor(Time::fromSeconds(view().end().seconds() * 0.7));
            view().select(TaskId(8));
            for (const char* key : {"system", "inspector", "system-tables", "workflow"}) {
                window_->showView(key);
                QVERIFY(waitForRun());
                window_->finishRendering();
                const QStringList findings = test::unreadableTexts(*window_);
                QVERIFY2(findings.isEmpty(), qPrintable(findings.join(u'\n')));
            }
        }
        window_->parts().preferences.setDark(false);
    }
};

LOOM_QT_TEST(TestSystems)
#include "test_systems.moc"
