// Colours by kind of task, node and workload: who shares one, that the canvases use them, and a window of several workloads.
#include <QComboBox>
#include <QSlider>
#include <QtTest>

#include "app/features/studies/compare/comparison.h"
#include "app/session/workspace/workspace_file.h"
#include "app/views/canvas/task_groups.h"
#include "app/views/dag/dag_view.h"
#include "app/views/timeline/schedule_canvas.h"
#include "tests/app/support/qt_test.h"
#include "tests/app/support/sample_run.h"
#include "tests/app/support/shaped_window.h"

using namespace loom;
using namespace loom::test;

namespace {

// night has one core: a and b run on n0 until 4 s and 8 s. day comes at 1 s, and c runs on n1 until 3 s.
const char* const kShared = R"("scheduler": {"use": "fifo", "on": "n2"}, "workloads": [
    {"name": "night", "most": 1, "workload": {"tasks": [{"id": "a", "work": 4}]},
     "additions": [{"at": 2, "workload": {"tasks": [{"id": "b", "work": 4, "on": "n0"}]}}]},
    {"name": "day", "submit": 1, "priority": 2, "scheduler": "fifo", "workload": {"tasks": [{"id": "c", "work": 2}]}}])";
const char* const kAlone = R"("workload": {"tasks": [{"id": "a", "work": 4}]})";

}  // namespace

class TestTaskGroups : public QObject {
    Q_OBJECT

    static TaskGroups groupsOf(const RunPtr& run, ColorBy by) { return {*run->scenario, by}; }
    static QStringList names(const TaskGroups& groups) {
        QStringList all;
        for (const TaskGroups::Entry& entry : groups.legend()) all << entry.name;
        return all;
    }
    static std::shared_ptr<const TaskGraph> graphOfKinds(int kinds) {
        GraphBuilder builder;
        for (int k = 0; k < kinds; ++k) {
            for (int i = 0; i <= k; ++i) {
                TaskAttributes task;
                task.name = "t" + std::to_string(k) + "_" + std::to_string(i);
                task.kind = "k" + std::to_string(k);
                task.work = 1e9;
                builder.addTask(task);
            }
        }
        return std::make_shared<const TaskGraph>(std::move(builder.build()).value());
    }
    static QColor pixel(QWidget& view, QPointF at) { return view.grab().toImage().pixelColor(at.toPoint()); }

private slots:
    void cleanup() { setColorBy(ColorBy::state); }

    void theKindsWithTheMostWorkHaveColoursOfTheirOwn() {
        const RunPtr run = sampleRun(graphOfKinds(11), rackPlatform(2, 1, 2));
        const TaskGroups groups = groupsOf(run, ColorBy::kind);
        QCOMPARE(names(groups).first(), QStringLiteral("k10"));
        QCOMPARE(names(groups).size(), 9);
        QVERIFY(names(groups).last().contains(QLatin1Char('3')));
        const auto of = [&](const char* task) { return groups.of(*run->scenario->graph->find(task), NodeId::none()); };
        QCOMPARE(of("t10_4"), std::uint8_t{0});
        QCOMPARE(of("t3_0"), std::uint8_t{7});
        QCOMPARE(of("t2_0"), kOtherGroup);
    }

    void nodesShareColoursRackByRackOrInBlocks() {
        const TaskGroups few = groupsOf(choleskyRun(3, false), ColorBy::node);
        QCOMPARE(names(few).size(), 8);
        QCOMPARE(few.of(TaskId(0), NodeId(5)), std::uint8_t{5});
        QCOMPARE(few.of(TaskId(0), NodeId::none()), kNoGroup);
        const RunPtr racks = sampleRun(choleskyGraph(3), rackPlatform(12, 1, 4));
        QCOMPARE(names(groupsOf(racks, ColorBy::node)), QStringList({"rack 0", "rack 1", "rack 2"}));
        QCOMPARE(groupsOf(racks, ColorBy::node).of(TaskId(0), NodeId(11)), std::uint8_t{2});
        const TaskGroups blocks = groupsOf(sampleRun(choleskyGraph(3), rackPlatform(20, 1, 1)), ColorBy::node);
        QCOMPARE(names(blocks).first(), QStringLiteral("n0 – n2"));
        QCOMPARE(names(blocks).last(), QStringLiteral("n18 – n19"));
        QCOMPARE(blocks.of(TaskId(0), NodeId(19)), std::uint8_t{6});
    }

    void graphAndTimelineShowTheGroups() {
        ViewState state;
        state.setRun(choleskyRun(4, false));
        state.setCursor(state.end());
        const ThemeColors& colors = Theme::instance().colors();
        const TaskId task = *state.run()->scenario->graph->find("TRSM(1,0)");
        DagView dag(&state);
        dag.setMode(GraphMode::tasks);
        dag.resize(1600, 400);
        dag.finishRendering();
        ScheduleCanvas gantt(&state);
        gantt.resize(500, 400);
        const TaskStatus status = state.replay()->tasks()[task.index()];
        const QPointF onBar =
            gantt.position(status.node, status.lane, status.since - Time::fromSeconds(0.5)) - QPointF(0, 8);
        const QPointF onNode = dag.taskPosition(task) - QPointF(0, kNodeHeight * 0.39 * dag.map().camera().scale);
        QCOMPARE(pixel(gantt, onBar), colors.state[static_cast<int>(TaskState::done)].fill);
        for (const ColorBy by : {ColorBy::kind, ColorBy::node}) {
            setColorBy(by);
            const std::uint8_t group = groupsOf(state.run(), by).of(task, status.node);
            QCOMPARE(pixel(gantt, onBar), groupColor(group));
            QCOMPARE(pixel(dag, onNode), groupColor(group));
        }
    }

    void rowsOfManyBarsShowTheKindInTheMiddleOfAPixel() {
        setColorBy(ColorBy::kind);
        ViewState state;
        state.setRun(sampleRun(graphOfKinds(60), rackPlatform(1, 1, 1)));  // 1830 bars in one row, kind after kind
        state.setCursor(state.end());
        ScheduleCanvas gantt(&state);
        gantt.resize(400, 200);
        gantt.finishRendering();
        const double end = state.end().seconds();
        const auto at = [&](double share) { return pixel(gantt, gantt.position(NodeId(0), 0, Time::fromSeconds(end * share))); };
        QCOMPARE(at(0.99), groupColor(0));
        QCOMPARE(at(0.955), groupColor(1));
        QCOMPARE(at(0.2), Theme::instance().colors().ghost);
    }

    void severalWorkloadsAreColouredListedAndCounted() {
        ShapedWindow window;
        QVERIFY(window.open(kShared));
        QCOMPARE(colorBy(), ColorBy::workload);
        QCOMPARE(pixel(*window.gantt(), window.onBar(0, 2.8)), groupColor(0));
        QCOMPARE(pixel(*window.gantt(), window.onBar(1, 2.8)), groupColor(1));
        window.showView("summary");
        for (const char* text : {"night", "at most 1 core(s)", "submitted at 1 s", "priority 2", "runs on n2", "fair shares"})
            QVERIFY2(window.line(text) != nullptr, text);
        LOOM_TRY_CONTAINS(window.label("inspectorFacts"), "8 s, 80 %");
        window.click(window.onBar(0, 6));
        LOOM_TRY_CONTAINS(window.label("inspectorFacts"), "fifo of night");
        LOOM_TRY_CONTAINS(window.label("whyRule"), "It waited from 2 s until 4 s: its workload was at its limit of cores.");
        QVERIFY(window.open(kAlone));
        QCOMPARE(colorBy(), ColorBy::state);
    }

    void editsReachAllWorkloadsAndOutliveTheWindow() {
        ShapedWindow window;
        QVERIFY(window.open(kShared));
        Studio& studio = window.studio();
        auto* box = window.findChild<QComboBox*>(QStringLiteral("schedulerCombo"));
        box->setEditText(QStringLiteral("list"));
        QTest::keyClick(box, Qt::Key_Return);
        QVERIFY(window.settle());
        for (const WorkloadFigures& each : studio.digest()->workloads) QCOMPARE(each.scheduler, std::string("list"));
        window.showView("scheduler");
        QTest::keyClick(window.findChild<QComboBox*>("schedulerWorkload"), Qt::Key_Down);
        auto* search = window.findChild<QWidget*>("schedulerSearch");
        QTest::keyClicks(search, "round-robin");
        QTest::keyClick(search, Qt::Key_Return);
        window.showView("watch");
        QVERIFY(window.settle());
        QVERIFY(studio.document().model().file->workloads[0].scheduler.has_value());
        QCOMPARE(studio.document().model().file->workloads[0].host.on, std::string("n2"));
        QVERIFY2(box->currentText().endsWith(QStringLiteral(" + list")), qPrintable(box->currentText()));
        window.showView("what-if");
        QTest::keyClick(window.findChild<QSlider*>(QStringLiteral("costSlider")), Qt::Key_End);  // eight times
        QVERIFY(window.settle());
        QCOMPARE(studio.digest()->workloads[0].coreSeconds, 64.0);
        QCOMPARE(studio.digest()->workloads[1].coreSeconds, 16.0);
        window.showView("compare");
        QTRY_VERIFY(studio.part<Comparison>().idle());
        for (const auto& side : studio.part<Comparison>().sides())
            for (const WorkloadFigures& each : side->digest->workloads) QCOMPARE(each.scheduler, side->scheduler.text());
        const QTemporaryDir folder;
        QVERIFY(WorkspaceWriter(folder.path()).write(studio.workspace()).ok());
        const Result<Workspace> recovered = readWorkspace(folder.path());
        QVERIFY(recovered.ok());
        QCOMPARE(recovered->runs.size(), std::size_t{4});
        QCOMPARE(formatScenario(*recovered->document.model.file), formatScenario(*studio.document().model().file));
    }
};

LOOM_QT_TEST(TestTaskGroups)
#include "test_task_groups.moc"
