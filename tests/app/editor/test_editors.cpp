// The cluster editor and the workflow editor, by mouse and keys.
#include <QtTest>
#include <QtWidgets>

#include "app/features/editor/build/spec_editor.h"
#include "app/features/editor/drawing/cluster_page.h"
#include "app/features/editor/drawing/workflow_page.h"
#include "app/features/editor/edits/drawn_cluster.h"
#include "app/features/editor/edits/read_back.h"
#include "app/session/engine/open_files.h"
#include "app/session/studio/studio.h"
#include "core/scenario/cluster/compute_models.h"
#include "core/scenario/cluster/network_models.h"
#include "tests/app/support/qt_test.h"

namespace loom {

class TestEditors : public QObject {
    Q_OBJECT

    std::unique_ptr<Studio> studio_;
    std::unique_ptr<EditorPage> page_;
    DiagramCanvas* canvas_ = nullptr;

    template <class PageType>
    void open(const std::string& members) {
        studio_ = std::make_unique<Studio>();
        if (!members.empty())
            studio_->adopt(std::make_shared<ScenarioFile>(*parseScenario(R"({"clusterloom": 1, )" + members + "}", "")), {});
        page_ = std::make_unique<PageType>(studio_.get());
        page_->resize(1600, 900);
        page_->show();
        QVERIFY(QTest::qWaitForWindowActive(page_.get()));
        canvas_ = page_->findChild<DiagramCanvas*>();
        settle();
    }
    void openRacks() { open<ClusterPage>(R"("platform": "two-tier[bandwidth=1Gbps]", "workload": "map-reduce")"); }
    void settle() {
        page_->finishRendering();
        QVERIFY(test::waitUntil([&] { return page_->idle() && !studio_->engine().busy(); }));
        QCoreApplication::processEvents();
    }
    template <class Widget = QWidget>
    Widget* find(const char* name) {
        return page_->findChild<Widget*>(name);
    }
    const ScenarioFile& file() { return *studio_->document().effective(); }
    QUndoStack& history() { return studio_->document().undoStack(); }
    double makespan() { return studio_->simulated()->digest->metrics.makespan; }
    QRect shape(const QString& name) {
        for (int row = 0; row < canvas_->twinRowCount(); ++row)
            if (canvas_->twinCell(row, 0).text == name) return canvas_->twinRect(row).toRect();
        return {};
    }
    QPoint border(const QString& name) { return {shape(name).right(), shape(name).center().y()}; }
    void click(QWidget* widget, QPoint at = {}, Qt::KeyboardModifiers modifiers = {}) {
        QTest::mouseClick(widget, Qt::LeftButton, modifiers, at);
        settle();
    }
    void pick(const QString& name, Qt::KeyboardModifiers modifiers = {}) { click(canvas_, shape(name).center(), modifiers); }
    void doubleClick(QPoint at) {
        QTest::mouseClick(canvas_, Qt::LeftButton, {}, at);
        QTest::mouseDClick(canvas_, Qt::LeftButton, {}, at);
        settle();
    }
    void drag(QPoint from, QPoint to) {
        QTest::mousePress(canvas_, Qt::LeftButton, {}, from);
        QTest::mouseMove(canvas_, to);
        canvas_->repaint();
        QTest::mouseRelease(canvas_, Qt::LeftButton, {}, to);
        settle();
    }
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {}) {
        QTest::keyClick(QApplication::focusWidget(), key, modifiers);
        QCoreApplication::processEvents();
        settle();
    }
    void type(const QString& text) {
        for (const QChar c : text) QTest::keyClicks(QApplication::focusWidget(), QString(c));
    }
    bool fill(const char* field, const QString& text) {
        find(field)->setFocus();
        find<QLineEdit>(field)->selectAll();
        type(text);
        const bool applied = page_->applyEdits();
        settle();
        return applied;
    }
    void choose(const char* name, const QString& text) {
        auto* combo = find<QComboBox>(name);
        combo->setCurrentIndex(combo->findText(text));
        emit combo->activated(combo->currentIndex());
        page_->applyEdits();
        settle();
    }

private slots:
    void cleanup() {
        page_.reset();
        studio_.reset();
    }

    void aLoneNodeIsNamedSavedAndDraggedIntoARack() {
        openRacks();
        const Model before = studio_->document().model();
        doubleClick({90, 70});
        QCOMPARE(page_->sentence().text, "n8 has no route to the other nodes.");
        const QTemporaryDir folder;
        QString error;
        QVERIFY(studio_->document().save(folder.filePath("a.json"), &error));
        QVERIFY(openFiles({folder.filePath("a.json")})->file->platform == file().platform);
        drag(shape("n8").center(), shape("rack1").bottomRight() - QPoint(40, 30));
        QVERIFY(shape("rack1").contains(shape("n8")));
        QCOMPARE(clusterOf(file()).graph->cables.back().bandwidth, 125e6);
        QVERIFY(page_->sentence().text.startsWith("Your job takes"));
        click(canvas_, shape("rack0").bottomLeft() + QPoint(50, -20));  // "+ add a node"
        QVERIFY(shape("rack0").contains(shape("n9")));
        drag(shape("n0").center(), {90, 70});
        QCOMPARE(page_->sentence().text, "n0 has no route to the other nodes.");
        drag(shape("n0").topRight() + QPoint(0, 30), shape("core").center());
        QCOMPARE(find<QLabel>("selectionTitle")->text(), "n0 to core");
        QCOMPARE(history().count(), 5);
        history().setIndex(0);
        settle();
        QVERIFY(studio_->document().model() == before && shape("n8").isNull());
    }

    // 1 s, then 1 Gbit over the link, then 1 s.
    void aFasterLinkShortensTheJob() {
        open<ClusterPage>(R"("platform": {"nodes": [{"id": "a"}, {"id": "b"}], "links": {"full": {"bandwidth": "1 Gbps"}}},
            "workload": {"tasks": [{"id": "x", "work": 1e9, "on": "a"}, {"id": "y", "work": 1e9, "on": "b"}],
                         "edges": [{"from": "x", "to": "y", "bytes": 125e6}]})");
        QCOMPARE(makespan(), 3.0);
        doubleClick(shape("a to b").center());
        type("10");
        press(Qt::Key_Return);
        QCOMPARE(makespan(), 2.1);
        QCOMPARE(find<QLabel>("transferBefore")->text() + ", " + find<QLabel>("transferNow")->text(), "1 s, 100 ms");
        press(Qt::Key_Tab);
        QVERIFY(find("field_latency")->hasFocus());
        choose("field_direction", "asymmetric");
        QVERIFY(fill("field_back", "2 Gbit/s"));
        QCOMPARE(clusterOf(file()).graph->cables[0].backBandwidth, 250e6);
        click(find("cutInRunButton"));
        QCOMPARE(file().failures.cuts.size(), 2u);
        pick("a");
        QVERIFY(!fill("field_name", "b"));
        QCOMPARE(page_->sentence().detail, "The name b is taken.");
        QVERIFY(fill("field_name", "<b>%1&"));
        QCOMPARE(find<QLabel>("selectionTitle")->text(), "<b>%1&");
        QCOMPARE(file().failures.cuts[1].link, "b-<b>%1&");
        while (history().index() > 1) history().undo();
        settle();
        QCOMPARE(find<QLabel>("transferBefore")->text(), "1 s");
    }

    void formAndTableChangeAllThatIsSelected() {
        openRacks();
        auto* table = find<QTableView>("nodes");
        click(table->viewport(), table->visualRect(table->model()->index(1, 4)).center());
        press(Qt::Key_Down, Qt::ShiftModifier);
        press(Qt::Key_Right);
        type("3 days");
        press(Qt::Key_Return);
        QVERIFY((file().failures.random == std::vector<RandomFailures>{{"n1", 259200, 25920}, {"n2", 259200, 25920}}));
        QVERIFY(std::holds_alternative<Spec>(file().platform));
        pick("n5", Qt::ShiftModifier);
        QCOMPARE(find<QLineEdit>("field_fails")->placeholderText(), "different");
        find("field_cores")->setFocus(Qt::TabFocusReason);
        type("4");
        pick("n7");
        QCOMPARE(studio_->scenario()->platform->totalCores(), 3 * 4 + 5u);
        QCOMPARE(history().count(), 2);
    }

    void aClusterIsBuiltFromNothingByKeyboard() {
        open<ClusterPage>({});
        QVERIFY(find("first_torus")->isVisible());
        canvas_->setFocus();
        for (const Qt::Key key : {Qt::Key_N, Qt::Key_N, Qt::Key_L, Qt::Key_Left, Qt::Key_Return}) press(key);
        QVERIFY(!shape("n1 to n0").isNull());
        press(Qt::Key_PageUp);
        press(Qt::Key_D, Qt::ControlModifier);
        press(Qt::Key_Down);
        press(Qt::Key_Down);
        QCOMPARE(clusterOf(file()).positions[2].y, clusterOf(file()).positions[1].y + 32);
        QCOMPARE(history().count(), 5);
        press(Qt::Key_A, Qt::ControlModifier);
        find<QAction>("align")->trigger();
        settle();
        QCOMPARE(shape("n2").top(), shape("n0").top());
        for (const char* tool : {"tool_rack", "tool_storage", "tool_switch"}) {
            QTest::keyClick(find(tool), Qt::Key_Space);
            press(Qt::Key_Return);
        }
        QVERIFY(!shape("storage to rack0").isNull() && !shape("switch").isNull());
        press(Qt::Key_Delete);
        QVERIFY(shape("switch").isNull());
        find<QAction>("tidyUp")->trigger();
        settle();
        QVERIFY(clusterOf(file()).positions.empty());
    }

    void shapesStayGeneratorsWhileParametersChange() {
        openRacks();
        studio_->edit({studio_->document().model().file, {.nodes = 2}}, "nodes", 1);
        page_->reveal("shapes");
        choose("sourceNames", "star");
        fill("param_nodes", "7");
        QCOMPARE(studio_->scenario()->platform->nodeCount(), 7u);
        find<QAction>("source_stock:rack-row")->trigger();
        settle();
        QCOMPARE(find<QLineEdit>("param_racks")->text(), "4");
        QVERIFY(find<QLabel>("help_bandwidth")->text().contains("> 0") && find<QLabel>("help_racks")->text().contains("1 … "));
        for (const QLabel* help : page_->findChildren<QLabel*>()) QVERIFY(!help->text().contains("e-0"));
        fill("param_racks", "0");
        QCOMPARE(std::get<Spec>(file().platform).name, "stock:rack-row");
        click(find("reset_racks"));
        QVERIFY(!find("reset_racks")->isEnabled());
        QCOMPARE(std::get<Spec>(file().platform).name, "two-tier");
        QCOMPARE(studio_->scenario()->platform->nodeCount(), 81u);
        find<QAction>("source_stock:two-sites")->trigger();
        settle();
        QVERIFY(find<QLabel>("sourceSentence")->text().contains("stock:two-sites"));
        click(find("start_fat-tree"));
        QVERIFY(find<QLabel>("editorRemark")->text().contains("shortest route"));
        page_->reveal("models");
        choose("networkNames", "fair-share");
        choose("computeNames", "sharing");
        fill("param_degree", "3");
        QCOMPARE(file().network.name, "fair-share");
        QCOMPARE(studio_->scenario()->platform->lanes(NodeId(0)), 3u);
    }

    // Every entry of all registries can be chosen, and untouched stands for its defaults.
    void everyEntryHasAForm() {
        for (const auto* registry : {&platformRegistry(), &networkRegistry(), &computeRegistry()}) {
            SpecEditor editor(*registry, QStringLiteral("Entry"));
            for (const RegistryEntry& entry : *registry) {
                editor.setSpec({entry.name, {}});
                QCOMPARE(editor.spec(), (Spec{entry.name, {}}));
                QVERIFY2(editor.wrong().isEmpty(), qPrintable(editor.wrong()));
                for (const ParamDef& param : entry.params) {
                    auto* field = editor.findChild<QWidget*>(QStringLiteral("param_") + QString::fromStdString(param.name));
                    QVERIFY2(field, param.name.c_str());
                    QCOMPARE(field->accessibleDescription().toStdString(), param.help);
                    QVERIFY(field->focusPolicy() & Qt::TabFocus);
                }
            }
        }
    }

    void aWorkflowIsDrawnAndCyclesAreRefused() {
        open<WorkflowPage>({});
        doubleClick({60, 60});
        drag(border("task1"), {900, 60});
        doubleClick({60, 260});
        QVERIFY(fill("field_duration", "2 h"));
        QTRY_VERIFY(std::ranges::count(std::get<InlineWorkload>(file().workload).tasks, 7200e9, &InlineTask::work) > 0);
        QVERIFY(fill("field_work", "3 Gflop"));
        QCOMPARE(makespan(), 3.0);
        drag(border("task2"), shape("task3").center());
        QVERIFY(fill("field_bytes", "2 MB"));
        QCOMPARE(makespan(), 5.0);
        QCOMPARE(studio_->scenario()->graph->edgeBytes(EdgeId(1)), 2e6);
        drag(border("task3"), shape("task1").center());
        QCOMPARE(page_->sentence().detail, "That would make a cycle: task3 → task1 → task2 → task3.");
        QCOMPARE(history().count(), 7);
        pick("task1 to task2");
        press(Qt::Key_Delete);
        QCOMPARE(makespan(), 4.0);
    }

    void aDragOutlastsTheEditThatItsPressApplies() {
        open<WorkflowPage>({});
        doubleClick({60, 60});
        find("field_work")->setFocus();
        find<QLineEdit>("field_work")->selectAll();
        type("3 Gflop");
        QTest::mousePress(canvas_, Qt::LeftButton, {}, border("task1"));
        settle();
        QCOMPARE(makespan(), 3.0);
        QTest::mouseMove(canvas_, {900, 60});
        QTest::mouseRelease(canvas_, Qt::LeftButton, {}, {900, 60});
        settle();
        QVERIFY(makespan() > 3.0);
        QCOMPARE(studio_->scenario()->graph->edgeCount(), 1U);
    }

    void aStreamJobShowsItsOperatorsWithTheirEdges() {
        open<WorkflowPage>(R"("system": "streaming", "platform": "star[nodes=2,cores=4]", "workload": {"duration": "1 min",
            "operators": [{"name": "a", "rate": 10}, {"name": "b", "time": "1 ms", "parallelism": 3},
                          {"name": "c", "inputs": "a", "time": "1 ms"}]})");
        QCOMPARE(canvas_->twinRowCount(), 5);
        QVERIFY(!shape("a to b").isNull() && !shape("a to c").isNull() && shape("a").right() < shape("c").left());
        QVERIFY(canvas_->twinCell(1, 1).text.startsWith("3 task"));
    }

    void oneOfSeveralWorkloadsIsEditedFolded() {
        open<WorkflowPage>(
            R"("workloads": [{"name": "a", "workload": "chain"}, {"name": "b", "workload": "map-reduce[maps=300,reduces=2]"}])");
        choose("editedWorkload", "b");
        page_->reveal("templates");
        fill("param_maps", "400");
        doubleClick(shape("map").center());
        QVERIFY(find("tasks")->hasFocus() && !page_->notice().isEmpty());
        QCOMPARE(find<QLabel>("selectionTitle")->text(), "400 tasks");
        QVERIFY(fill("field_work", "7 Gflop"));
        QVERIFY(std::holds_alternative<Spec>(file().workloads[0].workload));
        QCOMPARE(std::ranges::count(std::get<InlineWorkload>(file().workloads[1].workload).tasks, 7e9, &InlineTask::work), 400);
    }

    void editsInQuickSuccessionAreAllKept() {
        openRacks();
        for (int i = 0; i < 5; ++i) QTest::keyClick(canvas_, Qt::Key_N);
        studio_->nextSeed();
        QVERIFY(page_->applyEdits());
        QCOMPARE(clusterOf(file()).nodes.size(), 13u);
        QCOMPARE(file().seed, 2u);
    }

    void movingABoxNeverChangesTheRun() {
        open<ClusterPage>(R"("platform": "fat-tree[k=4]", "workload": "map-reduce")");
        canvas_->setFocus();
        canvas_->selectTwinRow(0);
        press(Qt::Key_Down);
        QVERIFY(page_->sentence().detail.startsWith("Positions are kept only"));
        QVERIFY(!studio_->document().modified());
    }

    void undoTakesBackTheEditThatIsStillBeingApplied() {
        openRacks();
        page_->addAction("Undo", QKeySequence::Undo, &history(), &QUndoStack::undo);
        studio_->nextSeed();
        canvas_->setFocus();
        find<QAction>("addItem")->trigger();
        press(Qt::Key_Z, Qt::ControlModifier);
        find<QAction>("addItem")->trigger();
        find<QAction>("undoChange")->trigger();
        settle();
        QCOMPARE(file().seed, 2u);
        QVERIFY(std::holds_alternative<Spec>(file().platform));
    }

    void aDrawnClusterGrowsAndShrinksInItsRacks() {
        openRacks();
        click(find("tool_storage"));
        click(canvas_, {90, 70});
        const QAbstractItemModel* table = find<QTableView>("nodes")->model();
        QCOMPARE(table->index(8, 1).data().toString(), "none (storage)");
        QCOMPARE(whatIfLimits(file()).maxNodes, 32u);
        for (const std::uint32_t nodes : {5u, 11u}) {
            studio_->edit({studio_->document().model().file, {.nodes = nodes}}, "nodes", -1);
            settle();
            QCOMPARE(rackPositions(clusterOf(file())).size(), nodes);
            QCOMPARE(clusterOf(file()).graph->switches.size(), 3u);
            QCOMPARE(clusterOf(file()).graph->cables.size(), nodes + 3);
        }
    }

    void onlyChangedTasksAreReadBack() {
        open<WorkflowPage>(R"("workload": "map-reduce[maps=300,reduces=2]")");
        doubleClick({60, 60});
        ScenarioFile edited = file();
        InlineTask& task = std::get<InlineWorkload>(edited.workload).tasks[100];
        task.work = 7;
        QVERIFY(*checkReadsBack(edited, file(), 2000) < 2000);
        task.id.clear();
        QVERIFY(checkReadsBack(edited, file(), 2000).error().text().find("tasks[100]") != std::string::npos);
    }

    void theFigureIgnoresSelectionAndZoom() {
        openRacks();
        const auto figure = [&] {
            QImage image(900, 500, QImage::Format_RGB32);
            QPainter painter(&image);
            canvas_->paintVector(painter, image.rect());
            return image;
        };
        const QImage plain = figure();
        pick("n1");
        press(Qt::Key_W);
        QCOMPARE(figure(), plain);
    }
};

LOOM_QT_TEST(TestEditors)

}  // namespace loom

#include "test_editors.moc"
