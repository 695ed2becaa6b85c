// The task graph as a person meets it: real mouse and key events on an offscreen window.
#include <QBuffer>
#include <QMenu>
#include <QPainter>
#include <QSignalSpy>
#include <QSvgGenerator>
#include <QTest>

#include "app/style/theme.h"
#include "app/views/dag/dag_view.h"
#include "app/views/export/export_widget.h"
#include "tests/app/support/menu_clicks.h"
#include "tests/app/support/qt_test.h"
#include "tests/app/support/sample_run.h"
#include "tests/app/support/shaped_window.h"

namespace loom {

namespace {

// a runs until 4 s; b and c are added at 6 s and run one after the other.
const char* const kGrowing = R"("scheduler": "fifo", "workload": {"tasks": [{"id": "a", "work": 4}]},
    "additions": [{"name": "more", "at": 6, "workload": {"tasks": [{"id": "b", "work": 2}, {"id": "c", "work": 2}],
                   "edges": [{"from": "a", "to": "b"}, {"from": "b", "to": "c"}]}}])";

}  // namespace

class TestDagView : public QObject {
    Q_OBJECT

private:
    ViewState state_;
    std::unique_ptr<DagView> view_;

    // How many pixels of the view have exactly this colour.
    int pixelsOf(const QColor& color) {
        const QImage image = view_->grab().toImage().convertToFormat(QImage::Format_RGB32);
        int count = 0;
        for (int y = 0; y < image.height(); ++y) {
            const QRgb* row = reinterpret_cast<const QRgb*>(image.constScanLine(y));
            count += static_cast<int>(std::count(row, row + image.width(), color.rgb()));
        }
        return count;
    }
    QPoint at(TaskId task) const { return view_->taskPosition(task).toPoint(); }
    void wheel(QPointF where, int delta) {
        QWheelEvent event(where, view_->mapToGlobal(where), {}, QPoint(0, delta), Qt::NoButton, Qt::NoModifier, Qt::NoScrollPhase,
                          false);
        QApplication::sendEvent(view_.get(), &event);
    }
    void showInStrip(std::shared_ptr<const TaskGraph> graph) {
        state_.setRun(test::sampleRun(std::move(graph), test::rackPlatform(8, 1, 4)));
        view_->setMode(GraphMode::automatic);
        view_->resize(1224, 110);
        view_->finishRendering();
    }

private slots:
    void init() {
        Theme::instance().setDark(false);
        state_.setRun(nullptr);
        state_.setRun(test::choleskyRun());
        state_.select({});
        state_.setPathShown(false);
        state_.setCursor(Time::fromSeconds(12));
        view_ = std::make_unique<DagView>(&state_);
        view_->setMode(GraphMode::tasks);
        view_->resize(960, 540);
        view_->show();
        view_->setFocus();
        QVERIFY(QTest::qWaitForWindowActive(view_.get()));
        view_->finishRendering();
    }
    void cleanup() { view_.reset(); }

    void layoutArrivesWithoutBlocking() {
        DagView fresh(&state_);
        fresh.resize(400, 300);
        QVERIFY(fresh.scene() == nullptr);
        fresh.show();
        QTRY_VERIFY(fresh.scene() != nullptr);
    }

    void wholeGraphIsVisibleAtFirst() {
        for (std::size_t i = 0; i < view_->scene()->layout.x.size(); ++i) QVERIFY(view_->rect().contains(at(TaskId(i))));
    }

    void showsStatesInTheirColours() {
        const Theme& theme = Theme::instance();
        QVERIFY(state_.replay()->countOf(TaskState::done) > 0);
        QVERIFY(state_.replay()->countOf(TaskState::running) > 0);
        QVERIFY(pixelsOf(theme.style(TaskState::done).fill) > 200);
        QVERIFY(pixelsOf(theme.style(TaskState::running).fill) > 50);
        state_.setCursor(state_.end());
        QCOMPARE(pixelsOf(theme.style(TaskState::running).fill), 0);
    }

    void followsTheCursor() {
        const Theme& theme = Theme::instance();
        state_.setCursor(Time::fromSeconds(4));
        const int early = pixelsOf(theme.style(TaskState::done).fill);
        state_.setCursor(state_.end());
        QVERIFY(pixelsOf(theme.style(TaskState::done).fill) > 2 * early);
    }

    void dataMovesAlongEdgesBetweenEvents() {
        test::ShapedWindow window;
        QVERIFY(window.open(R"("scheduler": "fifo", "workload": {"tasks": [{"id": "a", "kind": "a", "work": 1},
            {"id": "b", "kind": "b", "work": 9}],
            "edges": [{"from": "a", "to": "b", "bytes": 8}]})"));
        state_.setRun(window.studio().view().run());
        for (const GraphMode mode : {GraphMode::kinds, GraphMode::tasks}) {
            view_->setMode(mode);
            view_->finishRendering();
            state_.setCursor(Time::fromSeconds(0.54 * state_.end().seconds()));
            const std::size_t records = state_.replay()->position();
            const QImage before = view_->grab().toImage();
            state_.setCursor(Time::fromSeconds(0.55 * state_.end().seconds()));
            QCOMPARE(state_.replay()->position(), records);
            QVERIFY(view_->grab().toImage() != before);
        }
    }

    void drawsInTheDarkThemeToo() {
        Theme::instance().setDark(true);
        view_->finishRendering();
        QVERIFY(pixelsOf(Theme::instance().style(TaskState::done).fill) > 200);
        QVERIFY(pixelsOf(Theme::instance().colors().panel) > 10000);
    }

    void clickSelectsTaskAndItsNode() {
        const TaskId task(0);
        QSignalSpy spy(&state_, &ViewState::selectionChanged);
        QTest::mouseClick(view_.get(), Qt::LeftButton, Qt::NoModifier, at(task));
        QCOMPARE(state_.selection().task(), task);
        QCOMPARE(state_.nodeOf(state_.selection()), state_.replay()->tasks()[0].node);
        QVERIFY(spy.count() >= 1);
        QTest::mouseClick(view_.get(), Qt::LeftButton, Qt::NoModifier, QPoint(3, 270));
        QVERIFY(!state_.selection().task().valid());
    }

    void theFocusRingIsForTheKeyboard() {
const auto hasRing = [&] { return view_->grab().toImage().pixelColor(1, 270) == Theme::instance().colors().accent; };
QVERIFY(!hasRing());
QTest::keyClick(view_.get(), Qt::Key_Down);
QVERIFY(hasRing());
QTest::mouseClick(view_.get(), Qt::LeftButton);
QVERIFY(!hasRing());
}

    void keyCShowsTheCriticalPathInBothPictures() {
        showInStrip(test::choleskyRun(7, false)->scenario->graph);
        view_->resize(1224, 400);
        for (const GraphMode mode : {GraphMode::kinds, GraphMode::tasks}) {
            state_.setPathShown(false);
            view_->setMode(mode);
            const int before = pixelsOf(Theme::instance().colors().text);
            QTest::keyClick(view_.get(), Qt::Key_C);
            QVERIFY(pixelsOf(Theme::instance().colors().text) > before + 100);
        }
    }

    void hoverIsShared() {
        QTest::mouseMove(view_.get(), QPoint(2, 2));
        QTest::mouseMove(view_.get(), at(TaskId(3)));
        QTRY_COMPARE(state_.hovered().task(), TaskId(3));
    }

    void dragPans() {
        const QPointF before = view_->taskPosition(TaskId(0));
        QTest::mousePress(view_.get(), Qt::LeftButton, Qt::NoModifier, QPoint(500, 500));
        for (int i = 1; i <= 6; ++i) {
            QMouseEvent move(QEvent::MouseMove, QPointF(500 + 10 * i, 500), view_->mapToGlobal(QPointF(500 + 10 * i, 500)),
                             Qt::NoButton, Qt::LeftButton, Qt::NoModifier);
            QApplication::sendEvent(view_.get(), &move);
        }
        QTest::mouseRelease(view_.get(), Qt::LeftButton, Qt::NoModifier, QPoint(560, 500));
        QCOMPARE(view_->taskPosition(TaskId(0)).x(), before.x() + 60);
        QVERIFY(!state_.selection().task().valid());
    }

    void wheelZoomsAtThePointer() {
        const QPointF fixed = view_->taskPosition(TaskId(10));
        const double before = view_->map().camera().scale;
        wheel(fixed, 120);
        QVERIFY(view_->map().camera().scale > before * 1.1);
        const QPointF after = view_->taskPosition(TaskId(10));
        QVERIFY((after - fixed).manhattanLength() < 0.01);
        QTest::keyClick(view_.get(), Qt::Key_Z);
        QCOMPARE(view_->map().camera().scale, before);
    }

    void keysWalkAlongEdges() {
        const TaskGraph& graph = *view_->scene()->graph;
        state_.select(TaskId(0));
        QTest::keyClick(view_.get(), Qt::Key_BracketRight);
        const TaskId next = state_.selection().task();
        bool successor = false;
        for (const TaskId task : graph.successors(TaskId(0))) successor = successor || task == next;
        QVERIFY(successor);
        QTest::keyClick(view_.get(), Qt::Key_BracketLeft);
        QCOMPARE(state_.selection().task(), TaskId(0));
        QTest::keyClick(view_.get(), Qt::Key_Right, Qt::AltModifier);
        QCOMPARE(state_.selection().task(), next);
    }

    // 32 maps feed 8 reduces each. At the start each of the eight nodes runs a map.
    void aClickOpensAKindIntoItsTasks() {
        GraphBuilder builder;
        for (int i = 0; i < 40; ++i) {
            TaskAttributes task;
            task.name = i < 32 ? "map_" + std::to_string(i) : "reduce_" + std::to_string(i - 32);
            task.kind = i < 32 ? "map" : "reduce";
            task.work = 4e9;
            const TaskId id = builder.addTask(task);
            for (std::size_t map = 0; i >= 32 && map < 32; ++map) builder.addEdge(TaskId(map), id);
        }
        showInStrip(std::make_shared<const TaskGraph>(std::move(builder.build()).value()));
        QCOMPARE(view_->sizeHint().height(), 110);
        QCOMPARE(view_->kinds().boxes.size(), std::size_t{2});
        QCOMPARE(view_->twinCell(0, 0).text, QStringLiteral("32 × map"));
        QCOMPARE(view_->tipAt(toQt(picture::pathUntil(view_->kinds().edges.at(0).path, 0.5).back())), "256 edge(s) from map to reduce");
        QCOMPARE(view_->twinCell(0, 1).text, "8 running, 24 waiting for a core");
        QCOMPARE(view_->twinCell(1, 1).text, "8 waiting");
        for (std::size_t task = 0; task < 40; ++task) {
            QTest::mouseClick(view_.get(), Qt::LeftButton, {}, at(TaskId(task)));
            QCOMPARE(view_->board().chips(), std::size_t{task < 32 ? 32U : 8U});
            QVERIFY(view_->rect().contains(at(TaskId(task))));
            QTest::mouseClick(view_.get(), Qt::LeftButton, {}, at(TaskId(task)));
            QCOMPARE(state_.selection().task(), TaskId(task));
            QTest::keyClick(view_.get(), Qt::Key_Escape);
        }
    }

    void everyTaskOfALargeKindCanBeReachedAndEscGoesBack() {
        showInStrip(test::choleskyGraph(30));
        const TaskGraph& graph = *view_->scene()->graph;
        const TaskId task = graph.find("GEMM(29,28,27)").value();
        const QPoint box = at(task);
        QTest::mouseClick(view_.get(), Qt::LeftButton, {}, box);
        QTest::mouseDClick(view_.get(), Qt::LeftButton, {}, box);
        QVERIFY(state_.selection().empty());
        QCOMPARE(view_->twinRowCount(), 30 * 29 * 28 / 6);
        QTest::keyClick(view_.get(), Qt::Key_Escape);
        QCOMPARE(view_->kinds().boxes.size(), std::size_t{4});
        QTest::keyClick(view_.get(), Qt::Key_Return);  // the box that was left is the current one
        QCOMPARE(view_->board().tasks().size(), std::size_t{30 * 29 * 28 / 6});
        for (const TaskId other : {TaskId(0), task}) {
            view_->centreOn(other);
            QCOMPARE(view_->at(at(other)).task(), other);
        }
    }

    // Cholesky of 7 tiles has 7 POTRF, 21 TRSM, 21 SYRK and 35 GEMM.
    void theButtonAndKeyVChooseTheGrouping() {
        QTest::mouseClick(view_->findChild<QWidget*>("graphMode"), Qt::LeftButton);
        auto* menu = view_->findChild<QMenu*>();
        loom::test::clickMenuEntry(menu, menu->actions().at(2));
        QCOMPARE(view_->mode(), GraphMode::kinds);
        QCOMPARE(view_->twinRowCount(), 4 + 84);
        QCOMPARE(view_->twinCell(0, 0).text, QStringLiteral("35 × GEMM"));
        QTest::keyClick(view_.get(), Qt::Key_V);
        QCOMPARE(view_->mode(), GraphMode::automatic);
    }

    void theOptionsOfEarlierFiguresShowKinds() {
        for (const char* show : {"stages", "levels"}) {
            view_->setFigureOptions({{"show", show}});
            QCOMPARE(view_->kinds().boxes.size(), std::size_t{4});
        }
        view_->setFigureOptions({{"show", "kinds"}, {"group", "7,28"}});
        QCOMPARE(view_->board().tasks().size(), std::size_t{21});
        QCOMPARE(view_->twinCell(0, 5).text, "TRSM");
        const FigureOptions options = view_->figureOptions();
        QCOMPARE(options["group"], "7,28");
        view_->fit();
        view_->setFigureOptions(options);
        QCOMPARE(view_->twinCell(0, 5).text, "TRSM");
    }

    void aGraphOfOneKindShowsItsTasks() {
        showInStrip(test::layeredGraph(20, 300, 1));
        QVERIFY(view_->kinds().boxes.empty());
        QVERIFY(at(TaskId(0)).x() < at(TaskId(5999)).x());
    }

    void zoomingIntoKindsShowsTasksAndAMinimap() {
        showInStrip(test::choleskyGraph(20));
        const TaskId last(view_->scene()->graph->taskCount() - 1);
        QVERIFY(view_->map().minimap().isEmpty());
        QTest::keyClick(view_.get(), Qt::Key_W);
        QVERIFY(view_->kinds().boxes.empty());
        QVERIFY(at(last).x() > view_->width());
        QTest::mouseClick(view_.get(), Qt::LeftButton, {}, view_->map().minimap().toRect().bottomRight());
        QVERIFY(std::abs(at(last).x() - view_->width() / 2) < 50);
        QTest::mouseClick(view_->findChild<QWidget*>("graphBack"), Qt::LeftButton);
        QVERIFY(!view_->kinds().boxes.empty());
    }

    void figuresStaySmallInEveryMode() {
        for (const std::size_t width : {12U, 150U, 400U}) {
            showInStrip(test::layeredGraph(20, width, 1));
            state_.setCursor(state_.end());
            for (const GraphMode mode : {GraphMode::automatic, GraphMode::tasks, GraphMode::kinds}) {
                view_->setMode(mode);
                QBuffer file;
                QSvgGenerator svg;
                svg.setOutputDevice(&file);
                QPainter painter(&svg);
                view_->paintVector(painter, {0, 0, 1600, 900});
                painter.end();
                QVERIFY2(file.size() > 5000 && file.size() < 1'000'000, QByteArray::number(file.size()));
            }
        }
    }

    void sameShapeKeepsTheScene() {
        const LayeredLayout before = view_->scene()->layout;
        state_.setRun(test::choleskyRun(7, false));
        QVERIFY(view_->scene() != nullptr);
        QCOMPARE(view_->scene()->layout.x, before.x);
        QCOMPARE(view_->scene()->graph, state_.run()->scenario->graph);
    }

    void exportsVectorsAndPixels() {
        QTemporaryDir folder;
        QString error;
        QVERIFY2(exportWidget(view_.get(), folder.filePath("dag.svg"), &error), qPrintable(error));
        QVERIFY2(exportWidget(view_.get(), folder.filePath("dag.png"), &error), qPrintable(error));
        QFile svg(folder.filePath("dag.svg"));
        QVERIFY(svg.open(QIODevice::ReadOnly));
        const QByteArray text = svg.readAll();
        QVERIFY(text.contains("<path"));
        QVERIFY(!text.contains("<image"));
        QCOMPARE(QImage(folder.filePath("dag.png")).size(), view_->size() * view_->devicePixelRatioF());
        QVERIFY(!exportWidget(view_.get(), folder.filePath("no/such/folder/x.svg"), &error));
        QVERIFY(error.contains("x.svg"));
    }

    void emptyViewSaysWhatToDo() {
        state_.setRun(nullptr);
        QVERIFY(view_->scene() == nullptr);
        QVERIFY(!view_->grab().isNull());
        QTest::keyClick(view_.get(), Qt::Key_Z);
        QTest::keyClick(view_.get(), Qt::Key_BracketRight);
        QTest::mouseClick(view_.get(), Qt::LeftButton);
    }

    void tasksAreNotThereUntilTheyAreAdded() {
        test::ShapedWindow window;
        QVERIFY(window.open(kGrowing));
        window.showView("timeline");
        window.showView("summary");
        QVERIFY(window.line("+ more: at 6 s, 2 task(s)") != nullptr);
        auto* dag = window.findChild<DagView*>();
        const auto hasEdge = [&] {
            dag->finishRendering();
            const QPoint between = ((dag->taskPosition(TaskId(1)) + dag->taskPosition(TaskId(2))) / 2).toPoint();
            const QImage image = dag->grab().toImage();
            return std::ranges::any_of(std::array{-1, 0, 1}, [&](int dy) {
                return image.pixelColor(between + QPoint(0, dy)) != Theme::instance().colors().panel;
            });
        };
        QVERIFY(hasEdge());
        QTest::mouseDClick(window.gantt(), Qt::LeftButton, Qt::NoModifier, window.onBar(2, 2));  // back in time
        QCOMPARE(window.studio().view().replay()->countOf(TaskState::notAdded), std::size_t{2});
        QVERIFY(!hasEdge());
        window.showView("tables");
        LOOM_TRY_CONTAINS(window.label("runTableWords"), "2 not added yet");
        QTest::mouseClick(dag, Qt::LeftButton, Qt::NoModifier, dag->taskPosition(TaskId(1)).toPoint());
        LOOM_TRY_CONTAINS(window.label("inspectorTitle"), "Not added yet");
        QTRY_COMPARE(window.label("whyRule"), QStringLiteral("It is not added yet: it comes with more, at 6 s at the earliest."));
        window.click(window.onNote(6));
        QCOMPARE(window.studio().view().cursor(), Time::fromSeconds(6));
        QCOMPARE(window.studio().view().replay()->countOf(TaskState::notAdded), std::size_t{0});
        LOOM_TRY_CONTAINS(window.label("whyRule"), "At 6 s it was added to the graph with more.");
    }

    void aThousandPiecesLeaveOldTasksWhereTheyWere() {
        ScenarioFile file;
        file.workload = parseSpec("cholesky[tiles=4]").value();
        const LayeredLayout alone = layOut(*resolveScenario(file).value()->graph);
        file.additions.assign(1000, {"", parseSpec("cholesky[tiles=2]").value(), 1, ""});
        const ScenarioPtr grown = resolveScenario(file).value();
        const DagScenePtr scene = buildScene(grown->graph, nullptr, taskBlocks(*grown));
        QVERIFY(std::equal(alone.x.begin(), alone.x.end(), scene->layout.x.begin()));
        QVERIFY(std::equal(alone.y.begin(), alone.y.end(), scene->layout.y.begin()));
        QCOMPARE(scene->frames.size(), std::size_t{1001});
        for (std::size_t b = 1; b < scene->frames.size(); ++b) QVERIFY(scene->frames[b].left() > scene->frames[b - 1].right());
    }
};

LOOM_QT_TEST(TestDagView)

}  // namespace loom

#include "test_dag_view.moc"
