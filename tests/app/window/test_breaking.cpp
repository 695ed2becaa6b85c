// Breaking things with right-clicks and keys in the views of Watch, and what those then show. LOOM_PICTURES names a folder for
// a picture of each case.
#include <QtTest>
#include <QtWidgets>

#include "app/common/picture/failure_history.h"
#include "app/common/picture/recovery_arrows.h"
#include "app/features/editor/drawing/diagram_canvas.h"
#include "app/features/panels/cost_bars.h"
#include "app/features/panels/tables_panel.h"
#include "app/pages/watch/watch_page.h"
#include "app/style/theme.h"
#include "app/views/cluster/cluster_view.h"
#include "app/views/cluster/network_view.h"
#include "app/views/dag/dag_view.h"
#include "app/views/timecanvas/time_scene.h"
#include "tests/app/support/drawn_text.h"
#include "tests/app/support/menu_clicks.h"
#include "tests/app/support/qt_test.h"
#include "tests/app/support/shaped_window.h"

using namespace loom;

namespace {

const std::string kRacks = R"("scheduler": "fifo", "network": "fair-share",
    "platform": "two-tier[racks=3,nodes=4,bandwidth=1Gbps,latency=50us,oversubscription=4,speed=2Gf,storage=true]",
    "workload": "map-reduce[maps=48,reduces=8,block=64MB]")";
const std::string kRackFails = R"(, "failures": {"crashes": [{"rack": "rack1", "at": "24 s"}]})";
const std::string kBlocks = R"(, "storage": {"use": "hdfs[replicas=3,block=16MB,heartbeat=1s,dead=8s,recheck=1s]",
    "files": [{"name": "logs", "size": "16 MB", "count": 48}]})";
const std::string kPair = R"("scheduler": "fifo", "workload": {"tasks": [{"id": "a", "work": 10}, {"id": "b", "work": 10}],
    "edges": [{"from": "a", "to": "b"}]})";

Time s(double seconds) { return Time::fromSeconds(seconds); }

}  // namespace

class TestBreaking : public QObject {
    Q_OBJECT

    std::unique_ptr<test::ShapedWindow> window_;

    Studio& studio() { return window_->studio(); }
    ViewState& view() { return studio().view(); }
    const FailurePlan& plan() { return studio().document().model().file->failures; }
    const TimeScene& scene() { return window_->gantt()->scene(); }
    RecoveryArrows recoveries() {
        return RecoveryArrows::at(*view().run()->scenario->platform, *view().replay(), view().failures());
    }
    QString headline() { return window_->watch().sentence().text; }
    template <class Widget>
    Widget* shown(const char* key) {
        window_->showView(key);
        QTest::qWait(0);
        window_->finishRendering();
        auto* own = qobject_cast<Widget*>(window_->watch().view(key));
        return own != nullptr ? own : window_->watch().findChild<Widget*>();
    }

    [[nodiscard]] bool openRacks(const std::string& more = {}) {
        const Result<ScenarioFile> file = parseScenario(R"({"clusterloom": 1, )" + kRacks + more + "}", "test");
        if (!file) return QTest::qVerify(false, "file", file.error().text().c_str(), __FILE__, __LINE__);
        studio().adopt(std::make_shared<const ScenarioFile>(*file), {});
        if (!window_->settle()) return false;
        window_->showView("timeline");
        QTest::qWait(0);
        return window_->settle();
    }
    void goTo(double seconds) {
        view().setCursor(s(seconds));
        window_->finishRendering();
    }
    // A right-click, then a click on the entry; in a submenu that is opened first.
    [[nodiscard]] bool choose(QWidget* widget, QPointF position, const char* entry) {
        QContextMenuEvent event(QContextMenuEvent::Mouse, position.toPoint(), widget->mapToGlobal(position.toPoint()));
        QApplication::sendEvent(widget, &event);
        return chooseInOpenMenu(entry);
    }
    [[nodiscard]] bool chooseInOpenMenu(const char* entry) {
        auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
        auto* action = menu != nullptr ? menu->findChild<QAction*>(entry) : nullptr;
        if (action == nullptr) return false;
        auto* owner = qobject_cast<QMenu*>(action->parent());
        if (owner != menu) menu->setActiveAction(owner->menuAction());
        loom::test::clickMenuEntry(owner, action);
        return window_->settle();
    }
    void press(const char* button) { QTest::mouseClick(window_->findChild<QAbstractButton*>(button), Qt::LeftButton); }
    // In the timeline's row of that name.
    QPointF onRow(const char* name, double seconds) {
        const std::vector<TimeRow>& rows = scene().source.outline().rows;
        const auto row = std::ranges::find(rows, QString(name), &TimeRow::name);
        return row == rows.end() ? QPointF()
                                 : window_->gantt()->position(static_cast<std::uint32_t>(row - rows.begin()), s(seconds));
    }
    QString tipOn(const char* row, double seconds) { return window_->gantt()->tipAt(onRow(row, seconds)); }
    BarShape shapeOn(const char* row, double seconds) {
        const std::optional<TimeBar> bar = scene().barAt(onRow(row, seconds));
        return bar ? scene().looks[bar->look].shape : BarShape::slim;
    }
    // No text is cut, covered or too pale.
    void look(const QString& name = {}) {
        QTest::qWait(0);
        QTRY_VERIFY(window_->page().idle());
        window_->finishRendering();
        window_->grab();  // canvases learn what they leave out while they paint, and the status line follows
        QTest::qWait(0);
        if (const QString folder = qEnvironmentVariable("LOOM_PICTURES"); !folder.isEmpty())
            window_->grab().save(folder + u'/' + QTest::currentTestFunction() + name + ".png");
        const QStringList findings = test::unreadableTexts(*window_);
        QVERIFY2(findings.isEmpty(), qPrintable(name + findings.join(u'\n')));
    }

private slots:
    void init() {
        window_ = std::make_unique<test::ShapedWindow>();
        window_->resize(1280, 720);
        window_->showView("watch");
        QVERIFY(QTest::qWaitForWindowActive(window_.get()));
        QVERIFY(test::waitForRun(studio()));
    }
    void cleanup() {
        window_.reset();
        Theme::instance().setDark(false);
    }

    void aRackFailsInThePastAndUndoTakesItBack() {
        QVERIFY(openRacks());
        const RunPtr before = view().run();
        QVERIFY(choose(window_->gantt(), onRow("n5", 24), "crashRack"));
        const NodeCrash crash = plan().crashes.at(0);
        QVERIFY(crash.node == "rack1" && crash.scope == FaultScope::rack && std::abs(crash.at.seconds() - 24) < 0.2);
        QCOMPARE(view().ghost(), before);
        LOOM_TRY_CONTAINS(headline(), "rack1 failed as a whole at 24 s. The job ends at");
        for (std::size_t i = 0; (*before->trace)[i].time < crash.at; ++i)
            QVERIFY((*before->trace)[i] == (*view().run()->trace)[i]);
        // Each of its four nodes had finished two maps, which nobody had read.
        QCOMPARE(scene().marks.size(), std::size_t{1});
        QVERIFY(scene().callouts.at(0).callout.title.startsWith("Lost with rack1: 8 result"));
        QCOMPARE(scene().repeats.size(), std::size_t{8});
        for (const auto& [lost, again] : scene().repeats) {
            QVERIFY(lost.place.row >= 4 && lost.place.row < 8 && lost.end <= crash.at && again.begin > crash.at);
            QCOMPARE(scene().source.thingOf(lost), scene().source.thingOf(again));
        }
        QVERIFY(choose(window_->gantt(), onRow("n6", 40), "pauseNode"));
        QVERIFY(plan().pauses.empty());  // it is down then
        window_->runCommand("undo");
        QTRY_COMPARE(view().run(), before);
    }

    void aRackFailureTeachesInThreeViews() {
        QVERIFY(openRacks(kRackFails + kBlocks));
        for (const bool dark : {false, true}) {
            Theme::instance().setDark(dark);
            goTo(view().end().seconds() * 0.85);
            for (const char* key : {"timeline", "cluster", "network", "graph"}) {
                window_->pages().reset();
                window_->showView(key);
                look(QStringLiteral("-%1%2").arg(key, dark ? "-dark" : ""));
            }
        }
        goTo(23);
        QVERIFY(recoveries().targets.empty());
        LOOM_TRY_CONTAINS(shown<ClusterView>("cluster")->summary(), "no under-replicated blocks");
        goTo(25);
        QTRY_VERIFY(shown<ClusterView>("cluster")->summary().contains(QRegularExpression("\\d block\\S* under-replicated")));
        LOOM_TRY_CONTAINS(tipOn("under-replicated", 25), "under-replicated");
        goTo(view().end().seconds());
        const RecoveryArrows arrows = recoveries();
        std::size_t tasks = 0, blocks = 0;
        for (const auto& [node, target] : arrows.targets) {
            QVERIFY(target.sources.size() == 1 && target.sources.begin()->isRack && view().replay()->nodes()[node.index()].up);
            tasks += target.tasks;
            blocks += target.blocks;
        }
        QCOMPARE(tasks, studio().digest()->metrics.attempts - studio().digest()->metrics.tasks);
        QVERIFY(blocks > 0);
    }

    void theClusterOffersRacksDisksAndItsSwitch() {
        QVERIFY(openRacks());
        auto* cluster = shown<ClusterView>("cluster");
        goTo(8);
        QVERIFY(choose(cluster, toQt(cluster->cluster().layout().groups()[2].caption.centre()), "pauseRack"));
        QVERIFY(plan().pauses.at(0).node == "rack2" && plan().pauses[0].scope == FaultScope::rack && plan().pauses[0].at == s(8));
        QCOMPARE(shapeOn("n9", 10), BarShape::barred);
        goTo(12);
        QVERIFY(choose(cluster, cluster->placeOf(NodeId(1)).center(), "failDisk"));
        QCOMPARE(plan().crashes.at(0).scope, FaultScope::disk);
        LOOM_TRY_CONTAINS(tipOn("disks", 14), "n1: disk failed");
        goTo(12.5);
        QVERIFY(choose(cluster, cluster->placeOf(NodeId(5)).center(), "cutOffNode"));
        LOOM_TRY_CONTAINS(tipOn("partition", 14), "n5: cut off");
        goTo(13);
        LOOM_TRY_CONTAINS(cluster->describe(NodeId(9)), "paused");
        look();
        const auto& vertices = cluster->cluster().wiring().topology.vertices;
        const auto core =
            static_cast<std::uint32_t>(std::ranges::find(vertices, "core", &Topology::Vertex::name) - vertices.begin());
        QVERIFY(choose(cluster, toQt(cluster->cluster().layout().box(core).centre()), "cutAndRepairLink"));
        QCOMPARE(plan().cuts.at(0).link, std::string("core"));
        window_->findChild<QAction*>("undoFailure")->trigger();
        QVERIFY(plan().cuts.empty());
    }

    void aCableIsCutInBothDirectionsByClickOrKey() {
        QVERIFY(openRacks());
        auto* network = shown<NetworkView>("network");
        goTo(2);
        const LinkId link = network->cluster().wiring().cables.front().links.front();
        QVERIFY(choose(network, network->placeOf(link).center(), "cutAndRepairLink"));
        QCOMPARE(plan().cuts.size(), std::size_t{2});
        goTo(3);
        LOOM_TRY_CONTAINS(network->describe(link), "link cut");
        QCOMPARE(shapeOn("links", 4), BarShape::hatched);
        LOOM_TRY_CONTAINS(headline(), "were cut at 2 s");
        look();
        view().select(network->cluster().wiring().cables.back().links.front());
        QTest::keyClick(network, Qt::Key_X);
        QVERIFY(plan().cuts.size() == 4 && plan().cuts.back().repair.isNever());
    }

    void aFinishedTaskIsBrokenInTheGraphAndInATable() {
        QVERIFY(window_->open(kPair));
        auto* graph = shown<DagView>("graph");
        QVERIFY(choose(graph, graph->taskPosition(TaskId(0)), "failTask"));
        QCOMPARE(headline(), "a ended with an error once. The job ends at 30 s instead of 20 s.");
        QCOMPARE(scene().repeats.size(), std::size_t{1});
        look("-error");
        auto* tables = shown<TablesPanel>("tables");
        tables->finishReading();
        auto* table = tables->findChild<QTableView*>();
        QVERIFY(choose(table->viewport(), table->visualRect(table->model()->index(0, 1)).center(), "corruptTask"));
        QCOMPARE(headline(), "Undetected wrong results: 2.");
        LOOM_TRY_CONTAINS(tipOn("n0", 25), "wrong input");
        window_->showView("inspector");
        LOOM_TRY_CONTAINS(window_->label("isItRight"), "Is it right?");
        look("-wrong");
    }

    void keyFAndTheInspectorOfferWhatIsSelected() {
        QVERIFY(window_->open(kPair));
        goTo(4);
        view().select(NodeId(0));
        QTest::keyClick(window_->windowHandle(), Qt::Key_F);
        QVERIFY(chooseInOpenMenu("pauseNode"));
        QCOMPARE(headline(), "n0 paused at 4 s for 2 s. The job ends at 22 s instead of 20 s.");
        goTo(5);
        window_->showView("inspector");
        LOOM_TRY_CONTAINS(window_->label("inspectorTitle"), "paused");
        QVERIFY(choose(window_->watch().view("inspector"), {4, 4}, "crashNode"));
        QCOMPARE(plan().crashes.at(0).at, s(5));
    }

    void theDrawingOfTheClusterBreaksItsRacks() {
        QVERIFY(openRacks());
        goTo(9);
        window_->showView("build");
        auto* drawing = window_->page().findChild<DiagramCanvas*>();
        QTRY_VERIFY(std::ranges::count(drawing->diagram().boxes, QString("rack2"), &DiagramBox::title) > 0);
        const auto rack =
            std::ranges::find(drawing->diagram().boxes, QString("rack2"), &DiagramBox::title) - drawing->diagram().boxes.begin();
        drawing->selectTwinRow(static_cast<int>(rack));
        QTest::keyClick(drawing, Qt::Key_F10, Qt::ShiftModifier);
        QVERIFY(chooseInOpenMenu("crashAndRepairRack"));
        QVERIFY(plan().crashes.at(0).node == "rack2" && plan().crashes[0].at == s(9));
        QVERIFY(window_->watch().isVisible());
    }

    void detectionAndFalseAlarmsAreToldApart() {
        QVERIFY(window_->open(kPair + R"(, "detection": {"use": "heartbeat[interval=1s,timeout=4s]", "on": "n2"},
            "failures": {"crashes": [{"node": "n0", "at": 3.5}], "partitions": [{"groups": [["n1"], ["*"]], "at": 10, "duration": 9}]})"));
        window_->showView("timeline");
        QCOMPARE(shapeOn("n0", 5), BarShape::crossed);
        QCOMPARE(shapeOn("n0", 12), BarShape::hatched);
        QCOMPARE(shapeOn("n1", 17), BarShape::slanted);
        LOOM_TRY_CONTAINS(tipOn("n1", 17), "wrongly suspected");
        goTo(17);
        window_->showView("cluster");
        look();
    }

    void alertsHaveARowForEachRule() {
        QVERIFY(window_->open(kPair + R"(, "failures": {"crashes": [{"node": "n1", "at": 2.5, "repair": 12}]},
            "monitoring": {"scrape": 1, "evaluate": 1, "rules": [{"name": "Down", "when": "up == 0", "for": 4}]})"));
        QCOMPARE(onRow("Down", 1).isNull(), false);
        LOOM_TRY_CONTAINS(tipOn("Down", 5), "Down n1: alert pending");
        LOOM_TRY_CONTAINS(tipOn("Down", 10), "resolved at 15 s");
        window_->click(onRow("Down", 10).toPoint());
        QCOMPARE(view().selection().node(), NodeId(1));
        look();
    }

    void theHeadlineNamesWhatIsLostForGood() {
        QVERIFY(window_->open(R"("scheduler": "fifo", "workload": {"tasks": [{"id": "a", "work": 10}, {"id": "b", "work": 20}]},
            "retry": {"attempts": 1, "then": "drop"}, "failures": {"taskErrors": [{"chance": 1, "tasks": "a"}]})"));
        QCOMPARE(headline(), "Dropped tasks: 1 of 2.");
        window_->click(onRow("dropped", 10).toPoint());
        window_->showView("inspector");
        LOOM_TRY_CONTAINS(window_->label("whyAgain"), "Why was it dropped?");
        look("-dropped");
        QVERIFY(openRacks(kRackFails +
                          R"(, "storage": {"use": "hdfs[replicas=1]", "files": [{"name": "f", "size": "1 MB", "count": 30}]})"));
        LOOM_TRY_CONTAINS(headline(), "Data was lost at 24 s");
        LOOM_TRY_CONTAINS(tipOn("data lost", 24), "data lost");
        window_->showView("cluster");
        look("-data");
    }

    void copiesShowTheirVotes() {
        QVERIFY(window_->open(kPair + R"(, "copies": {"count": 3, "agree": 2},
            "failures": {"corruption": [{"chance": 1, "tasks": "a", "nodes": "n0"}]})"));
        LOOM_TRY_CONTAINS(tipOn("n0", 5), "corrupt, caught");
        LOOM_TRY_CONTAINS(tipOn("n1", 5) + tipOn("n2", 5), "vote 2 of 2");
        look();
    }

    void theCostIsSplitAndAMeasureIsApplied() {
        QVERIFY(window_->open(kPair + R"(, "failures": {"taskErrors": [{"chance": 1, "tasks": "b", "times": 1}]})"));
        press("fold/costs");
        press("costsCompare");
        LOOM_TRY_CONTAINS(window_->label("costsSentence"), "The failures cost 10 s (+50.0 %)");
        auto* bars = window_->findChild<CostBars*>();
        QCOMPARE(bars->twinRowCount(), 10);
        for (const auto& [row, seconds] : {std::pair(0, 20.0), {4, 0.0}, {5, 20.0}, {9, 10.0}})
            QCOMPARE(bars->twinCell(row, 2).bare.toDouble(), seconds);
        look("-bars");
        QVERIFY(window_->open(
            kPair + R"(, "retry": {"attempts": 1}, "failures": {"taskErrors": [{"chance": 1, "tasks": "b", "times": 1}]})"));
        const RunPtr failed = view().run();
        QVERIFY(!failed->complete());
        window_->showView("costs");
        press("findRemedies");
        LOOM_TRY_CONTAINS(window_->label("remedyVerdict"), "The cheapest that saves it");
        look("-measures");
        press("applyRemedy");
        QVERIFY(window_->settle() && view().run()->complete());
        window_->runCommand("undo");
        QTRY_COMPARE(view().run(), failed);
    }

    void aFailoverIsAStackedBar() {
        QVERIFY(window_->open(
            R"("workload": {"tasks": [{"id": "a", "work": 10}, {"id": "b", "work": 10}], "edges": [{"from": "a", "to": "b"}]},
            "scheduler": {"use": "fifo", "on": "n2", "standby": {"kind": "warm", "detect": 4, "elect": 2, "load": 3, "redirect": 1}},
            "failures": {"crashes": [{"node": "n2", "at": 5}]})"));
        auto* bars = shown<CostBars>("costs");
        QTRY_COMPARE(bars->twinRowCount(), 14);
        for (const auto& [row, seconds] : {std::pair(10, 4.0), {11, 2.0}, {12, 3.0}, {13, 1.0}})
            QCOMPARE(bars->twinCell(row, 2).bare.toDouble(), seconds);
        look();
    }

    void thousandsOfFailuresDrawWhatThePixelsHold() {
        const Result<ScenarioFile> file = parseScenario(R"({"clusterloom": 1, "scheduler": "fifo", "retry": {"attempts": 100},
            "platform": "two-tier[racks=4,nodes=5,speed=1Gf]", "workload": "layered[tasks=3000,deps=0]",
            "failures": {"random": [{"mttf": 12, "mttr": 1}], "pauses": [{"node": "*", "every": 2, "duration": 0.05}]}})",
                                                        "test");
        QVERIFY2(file.ok(), file ? "" : file.error().text().c_str());
        studio().adopt(std::make_shared<const ScenarioFile>(*file), {});
        QVERIFY(window_->settle());
        goTo(view().end().seconds() / 2);
        window_->showView("cluster");
        look();
        QVERIFY(scene().hidesRepeats && scene().repeats.empty());
        QVERIFY(scene().source.itemCount() > 4000);
        QVERIFY(static_cast<double>(scene().marks.size()) <= scene().layout.plot.width() / 3 + 1);
        const Redo& redo = view().failures().redos().front();
        QVERIFY(!scene().source.repeatsOf(redo.task).empty());
    }
};

LOOM_QT_TEST(TestBreaking)
#include "test_breaking.moc"
