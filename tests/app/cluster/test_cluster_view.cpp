// The cluster view: where nodes stand, and what clicking them does.
#include <QAction>
#include <QContextMenuEvent>
#include <QSignalSpy>
#include <QTest>

#include "app/style/theme.h"
#include "app/views/cluster/cluster_view.h"
#include "app/views/export/export_widget.h"
#include "tests/app/support/qt_test.h"
#include "tests/app/support/sample_run.h"

namespace loom {

class TestClusterView : public QObject {
    Q_OBJECT

private:
    ViewState state_;
    std::unique_ptr<ClusterView> view_;

    QPoint at(NodeId node) const { return view_->placeOf(node).topLeft().toPoint() + QPoint(8, 8); }
    int pixelsOf(const QRectF& box, const QColor& color) const {
        const QImage image = view_->grab().toImage().convertToFormat(QImage::Format_RGB32);
        int count = 0;
        for (int y = static_cast<int>(box.top()); y < box.bottom(); ++y) {
            for (int x = static_cast<int>(box.left()); x < box.right(); ++x) count += image.pixel(x, y) == color.rgb();
        }
        return count;
    }

private slots:
    void init() {
        Theme::instance().setDark(false);
        state_.setRun(nullptr);
        state_.setRun(test::choleskyRun());
        state_.select({});
        state_.setCursor(Time::fromSeconds(3));
        view_ = std::make_unique<ClusterView>(&state_);
        view_->resize(360, 280);
        view_->show();
        QVERIFY(QTest::qWaitForWindowExposed(view_.get()));
    }
    void cleanup() { view_.reset(); }

    void clickSelectsAndHoverIsShared() {
        QTest::mouseClick(view_.get(), Qt::LeftButton, Qt::NoModifier, at(NodeId(6)));
        QCOMPARE(state_.selection().node(), NodeId(6));
        QTest::mouseMove(view_.get(), QPoint(1, 1));
        QTest::mouseMove(view_.get(), at(NodeId(2)));
        QTRY_COMPARE(state_.hovered().node(), NodeId(2));
        QTest::keyClick(view_.get(), Qt::Key_Up, Qt::AltModifier);
        QCOMPARE(state_.selection().node(), NodeId(5));  // at this size a rack is one column
    }

    void busyAndDownNodesLookDifferent() {
        const Theme& theme = Theme::instance();
        const auto& nodes = state_.replay()->nodes();
        std::size_t busy = 0;
        while (busy < nodes.size() && nodes[busy].busyCores == 0) ++busy;
        QVERIFY(busy < nodes.size());
        QVERIFY(pixelsOf(view_->placeOf(NodeId(busy)), theme.style(TaskState::running).fill) > 50);
        const QRectF crashed = view_->placeOf(NodeId(5));
        QCOMPARE(pixelsOf(crashed.adjusted(-2, -2, 2, 2), theme.colors().down.outline), 0);
        state_.setCursor(Time::fromSeconds(10));
        QVERIFY(!state_.replay()->nodes()[5].up);
        QVERIFY(pixelsOf(crashed.adjusted(-2, -2, 2, 2), theme.colors().down.outline) > 20);
        QCOMPARE(pixelsOf(crashed, theme.style(TaskState::running).fill), 0);
    }

    void aRightClickSelectsAndOffersTheNodesFaults() {
        QSignalSpy spy(&state_, &ViewState::faultRequested);
        QContextMenuEvent event(QContextMenuEvent::Mouse, at(NodeId(3)), view_->mapToGlobal(at(NodeId(3))));
        QApplication::sendEvent(view_.get(), &event);
        QCOMPARE(state_.selection().node(), NodeId(3));
        view_->findChild<QAction*>(QStringLiteral("crashNode"))->trigger();
        QCOMPARE(spy.count(), 1);
        QCOMPARE(spy[0][0].value<FaultRequest>().node, NodeId(3));
    }

    void aNodeNamesItsTaskAndFollowsItsSelection() {
        state_.setCursor(Time::fromSeconds(0.1));
        state_.select(TaskId(0));
        const NodeId node = state_.replay()->tasks()[0].node;
        QCOMPARE(view_->selectedTwinRow(), static_cast<int>(node.value));
        QVERIFY(view_->tipAt(at(node)).endsWith("Task: POTRF(0)"));
        state_.setCursor(state_.end());
        QVERIFY(!view_->tipAt(at(node)).contains("Task:"));
        QVERIFY(view_->summary().contains("0 running, 84 of 84 done, n5 down"));
    }

    void oneOfTenThousandNodesIsSeenDownAndReachedByZooming() {
        test::SampleOptions options;
        options.crashNode = NodeId(5);
        state_.setRun(test::sampleRun(test::choleskyGraph(7), test::rackPlatform(10000, 1, 40), options));
        state_.setCursor(state_.end());
        QVERIFY(pixelsOf(view_->rect(), Theme::instance().colors().down.fill) > 30);
        QVERIFY(!view_->notice().isEmpty());
        state_.select(NodeId(7777));
        for (int step = 0; step < 17; ++step) QTest::keyClick(view_.get(), Qt::Key_W);
        QVERIFY(view_->rect().contains(view_->twinRect(7777).center().toPoint()));
        QCOMPARE(view_->at(view_->twinRect(7777).center()).node(), NodeId(7777));
        QTRY_COMPARE(view_->notice(), QString());
    }

    void exportsVectors() {
        QTemporaryDir folder;
        QString error;
        QVERIFY2(exportWidget(view_.get(), folder.filePath("c.svg"), &error), qPrintable(error));
        QFile svg(folder.filePath("c.svg"));
        QVERIFY(svg.open(QIODevice::ReadOnly));
        QVERIFY(svg.readAll().contains("n7"));
    }

    void emptyViewTakesEveryInput() {
        state_.setRun(nullptr);
        QVERIFY(!view_->grab().isNull());
        QTest::mouseClick(view_.get(), Qt::LeftButton);
        QTest::keyClick(view_.get(), Qt::Key_X);
        QTest::keyClick(view_.get(), Qt::Key_Left, Qt::AltModifier);
    }
};

LOOM_QT_TEST(TestClusterView)

}  // namespace loom

#include "test_cluster_view.moc"
