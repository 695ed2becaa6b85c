// What all canvases share, tried on each of them as a screen reader and a keyboard meet it.
#include <QAccessible>
#include <QMenu>
#include <QPainter>
#include <QTableView>
#include <QtTest>

#include "app/features/pregel/frontier_view.h"
#include "app/features/programs/process_cluster.h"
#include "app/session/engine/engine.h"
#include "app/session/engine/network_watch.h"
#include "app/views/canvas/twin_window.h"
#include "app/views/cluster/cluster_view.h"
#include "app/views/cluster/network_view.h"
#include "app/views/dag/dag_view.h"
#include "sim/session/session.h"
#include "tests/app/support/qt_test.h"
#include "tests/app/support/raft_story.h"
#include "tests/app/support/sample_run.h"

namespace {
QList<QAccessible::Event> heard;
}  // namespace

// These two stand in for Qt's own. Qt delivers events only while a screen reader listens, and has no public way to feign one.
bool QAccessible::isActive() { return true; }
void QAccessible::updateAccessibility(QAccessibleEvent* event) {
    if (event->accessibleInterface() != nullptr) heard << event->type();
}

namespace loom {

class TestCanvases : public QObject {
    Q_OBJECT

    ViewState state_;
    NetworkWatch network_{&state_};
    ProgramRecords records_{&state_};
    std::unique_ptr<RunCanvas> canvas_;

    QAccessibleInterface* reader() const { return QAccessible::queryAccessibleInterface(canvas_.get()); }
    QAccessibleTableInterface* table() const { return reader()->tableInterface(); }
    QPoint place(int row) const { return canvas_->mapFromGlobal(table()->cellAt(row, 0)->rect().center()); }
    // A search from vertex 0 around a ring of four, each on a worker of its own.
    static RunPtr searchRun() {
        const char* json =
            R"({"clusterloom": 1, "system": "pregel", "platform": "star[nodes=4]", "workload": "bfs[graph=ring,vertices=4]"})";
        RunControl control;
        return simulate(resolveScenario(parseScenario(json, "search").value()).value(), control).value();
    }
    QImage figure() const {
        QImage image(700, 400, QImage::Format_RGB32);
        QPainter painter(&image);
        canvas_->paintVector(painter, image.rect());
        painter.end();
        return image;
    }

private slots:
    // Cholesky of two tiles is a chain of four tasks on eight nodes; Raft has five servers.
    void initTestCase_data() {
        QTest::addColumn<QString>("view");
        QTest::addColumn<int>("rows");
        QTest::addColumn<QString>("second");
        const auto links = static_cast<int>(test::rackPlatform(8, 1, 4)->linkCount());
        QTest::newRow("graph") << "graph" << 4 << "TRSM(1,0)";
        QTest::newRow("cluster") << "cluster" << 8 << "n1";
        QTest::newRow("network") << "network" << 8 + links << "n1";
        QTest::newRow("frontier") << "frontier" << 4 << "1";
        QTest::newRow("ring") << "ring" << 5 << QString::fromStdString(test::raftRun()->scenario->population->processes[1].name);
    }
    void init() {
        QFETCH_GLOBAL(QString, view);
        state_.setRun(nullptr);
        state_.setRun(view == "ring" ? test::raftRun() : view == "frontier" ? searchRun() : test::choleskyRun(2, false));
        state_.setCursor(state_.end());
        records_.finishReading();
        if (view == "graph") canvas_ = std::make_unique<DagView>(&state_);
        if (view == "cluster") canvas_ = std::make_unique<ClusterView>(&state_);
        if (view == "network") canvas_ = std::make_unique<NetworkView>(&state_, &network_);
        if (view == "frontier") canvas_ = std::make_unique<FrontierView>(&state_);
        if (view == "ring") canvas_ = std::make_unique<ProcessCluster>(&records_);
        canvas_->resize(760, 400);
        canvas_->show();
        canvas_->setFocus();
        QVERIFY(QTest::qWaitForWindowActive(canvas_.get()));
        QTRY_VERIFY(canvas_->twinRowCount() > 0);
    }
    void cleanup() { canvas_.reset(); }

    void isATableForScreenReaders() {
        QFETCH_GLOBAL(int, rows);
        QFETCH_GLOBAL(QString, second);
        QCOMPARE(reader()->role(), QAccessible::Table);
        QVERIFY(!reader()->text(QAccessible::Name).isEmpty());
        QCOMPARE(table()->rowCount(), rows);
        QVERIFY(table()->cellAt(rows, 0) == nullptr);
        for (int child = 0; child < reader()->childCount(); ++child)
            QCOMPARE(reader()->indexOfChild(reader()->child(child)), child);
        for (int row = 0; row < rows; ++row) QVERIFY(table()->rowDescription(row).startsWith(table()->columnDescription(0)));
        QAccessibleInterface* cell = table()->cellAt(1, 0);
        QCOMPARE(cell->text(QAccessible::Name), second);
        QCOMPARE(cell->tableCellInterface()->columnHeaderCells().at(0)->role(), QAccessible::ColumnHeader);
        QCOMPARE(reader()->childAt(cell->rect().center().x(), cell->rect().center().y()), cell);
        cell->actionInterface()->doAction(QAccessibleActionInterface::pressAction());
        QCOMPARE(table()->selectedRows(), QList{1});
        QVERIFY(reader()->text(QAccessible::Description).contains("Selected: " + second));

        state_.setRun(nullptr);
        QCOMPARE(table()->rowCount(), 0);
        QVERIFY(!cell->isValid());
        QCOMPARE(cell->text(QAccessible::Name), QString());
    }

    void keysWalkTheRowsAndAreAnnounced() {
        QWidget parent;
        QCOMPARE(QAccessible::queryAccessibleInterface(new ClusterView(&state_, nullptr, &parent))->role(), reader()->role());
        heard.clear();
        for (const Qt::Key key : {Qt::Key_Down, Qt::Key_Down, Qt::Key_Down, Qt::Key_Up}) QTest::keyClick(canvas_.get(), key);
        QCOMPARE(reader()->focusChild(), table()->cellAt(1, 0));
        for (const auto type :
             {QAccessible::TableModelChanged, QAccessible::DescriptionChanged, QAccessible::SelectionAdd, QAccessible::Focus})
            QTRY_VERIFY(heard.contains(type));
        QTest::keyClick(canvas_.get(), Qt::Key_Escape);
        QVERIFY(state_.selection().empty());
    }

    void clicksSelectAndOpenButFiguresShowNoSelection() {
        QFETCH_GLOBAL(QString, second);
        const QImage before = figure(), screen = canvas_->grab().toImage();
        QSignalSpy opened(canvas_.get(), &RunCanvas::opened);
        QVERIFY(canvas_->tipAt(place(1)).startsWith(second));
        QTest::mouseClick(canvas_.get(), Qt::LeftButton, {}, place(1));
        QVERIFY(table()->isRowSelected(1));
        QTest::mouseDClick(canvas_.get(), Qt::LeftButton, {}, place(2));
        QTest::keyClick(canvas_.get(), Qt::Key_Return);
        QCOMPARE(opened.count(), 2);
        QCOMPARE(opened[0][0].value<Selection>(), canvas_->twinThing(2));
        QVERIFY(canvas_->grab().toImage() != screen);
        QCOMPARE(figure(), before);
    }

    void theMenuAsksForEachFaultAtTheTimeItNames() {
        using Kind = FaultRequest::Kind;
        QSignalSpy asked(&state_, &ViewState::faultRequested);
        table()->selectRow(1);
        const NodeId node = state_.nodeOf(state_.selection());
        QTest::keyClick(canvas_.get(), Qt::Key_X);
        QTest::keyClick(canvas_.get(), Qt::Key_F10, Qt::ShiftModifier);
        auto* menu = canvas_->findChild<QMenu*>();
        QVERIFY(menu != nullptr && menu->isVisible());
        state_.setCursor(Time::zero());
        for (const char* name : {"crashNode", "crashAndRepairNode", "slowDownNode", "pauseNode"})
            menu->findChild<QAction*>(name)->trigger();
        QCOMPARE(asked.count(), 5);
        for (const Kind kind : {Kind::crash, Kind::crash, Kind::crashAndRepair, Kind::slowDown, Kind::pause}) {
            const auto request = asked.takeFirst().at(0).value<FaultRequest>();
            QVERIFY(request.node == node && request.at == state_.end() && request.kind == kind);
        }
        state_.setRun(nullptr);
        menu->findChild<QAction*>("crashNode")->trigger();
        QCOMPARE(asked.count(), 0);
    }

    void keyTShowsATableThatSelectsAndSaves() {
        QFETCH_GLOBAL(int, rows);
        QFETCH_GLOBAL(QString, second);
        QTest::keyClick(canvas_.get(), Qt::Key_T);
        auto* shown = canvas_->findChild<QTableView*>();
        QVERIFY(shown != nullptr && shown->isVisible());
        QTest::mouseClick(shown->viewport(), Qt::LeftButton, {}, shown->visualRect(shown->model()->index(2, 0)).center());
        QCOMPARE(state_.selection(), canvas_->twinThing(2));
        state_.select(canvas_->twinThing(3));
        QTRY_COMPARE(shown->currentIndex().row(), 3);
        const QTemporaryDir folder;
        QFile file(folder.filePath("twin.csv"));
        canvas_->findChild<TwinWindow*>()->saveCsv(file.fileName());
        QTRY_VERIFY(file.exists());
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QStringList lines = QString::fromUtf8(file.readAll()).split("\r\n", Qt::SkipEmptyParts);
        QCOMPARE(lines.size(), rows + 1);
        QVERIFY(lines[2].contains(second));
        state_.setRun(nullptr);
        QVERIFY(!shown->grab().isNull());
    }

    void theFrontierFollowsTheCursor() {
        auto* view = qobject_cast<FrontierView*>(canvas_.get());
        if (view == nullptr) return;
        const auto column = [&](int which) {
            QStringList cells;
            for (int row = 0; row < view->twinRowCount(); ++row) cells << view->twinCell(row, which).text;
            return cells.join(u' ');
        };
        QCOMPARE(column(1), "0 1 2 1");
        state_.setCursor(Time::fromSeconds(0.008));  // a barrier takes 5 ms
        QCOMPARE(column(1), "0 1 ∞ 1");
        QCOMPARE(column(2), "halted sending not reached sending");
        const QImage byValue = figure();
        QTest::keyClick(view, Qt::Key_C);
        QCOMPARE(view->figureOptions().value("colour"), "state");
        QVERIFY(figure() != byValue);
    }

    void randomInputBetweenRunsKeepsTheTwinConsistent() {
        const std::array runs{RunPtr(), test::raftRun(), test::choleskyRun(3), searchRun(),
                              test::sampleRun(test::layeredGraph(4, 90, 1), test::rackPlatform(30, 2, 4))};
        const std::array keys{Qt::Key_W, Qt::Key_S,    Qt::Key_A,      Qt::Key_Z,      Qt::Key_V,
                              Qt::Key_C, Qt::Key_Down, Qt::Key_Return, Qt::Key_Escape, Qt::Key_BracketRight};
        test::Dice dice;
        const auto below = [&](int limit) { return static_cast<int>(dice.below(static_cast<std::uint32_t>(limit))); };
        for (std::size_t step = 0; step < 240; ++step) {
            if (step % 20 == 0) state_.setRun(runs[step / 20 % runs.size()]);
            if (step % 7 == 0) canvas_->resize(QSize{1 + below(900), 1 + below(300)});
            if (step % 4 == 3) QVERIFY(!figure().isNull() && !canvas_->grab().isNull());
            QTest::mouseDClick(canvas_.get(), Qt::LeftButton, {}, QPoint{below(canvas_->width()), below(canvas_->height())});
            QTest::keyClick(canvas_.get(), keys[dice.below(std::uint32_t{keys.size()})]);
            QVERIFY(canvas_->selectedTwinRow() < table()->rowCount());
            QVERIFY(!reader()->text(QAccessible::Description).isEmpty());
        }
    }
};

LOOM_QT_TEST(TestCanvases)

}  // namespace loom

#include "test_canvases.moc"
