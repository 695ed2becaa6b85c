// Breaking and repairing things by clicking them in the live cluster, and by keyboard.
#include <QTest>

#include "app/views/cluster/cluster_view.h"
#include "core/base/ranges.h"
#include "tests/app/support/network_studio.h"
#include "tests/app/support/qt_test.h"
#include "tests/app/support/reference_files.h"

using namespace loom;

class TestClusterCommands : public QObject {
    Q_OBJECT

    std::unique_ptr<Studio> studio_;
    std::unique_ptr<ClusterView> view_;

    ViewState& state() { return studio_->view(); }
    const FailurePlan& plan() { return studio_->document().model().file->failures; }
    void goTo(double seconds) {
        QVERIFY(test::waitForRun(*studio_));
        studio_->playback().setPlaying(false);
        state().setCursor(Time::fromSeconds(seconds));
    }
    void open(const char* example) {
        studio_->open({test::sourceFile(("examples/" + std::string(example) + "/scenario.json").c_str())});
    }
    void click(QPointF place) { QTest::mouseClick(view_.get(), Qt::LeftButton, {}, place.toPoint()); }
    // The first text of these words within the area.
    void press(const char* words, const QRectF& area = {0, 0, 900, 450}) {
        const std::vector<picture::Shape> shapes = view_->drawing().shapes();
        const auto text = ranges::find_if(
            shapes, [&](const picture::Shape& shape) { return shape.text == words && area.contains(toQt(shape.rect)); });
        QVERIFY2(text != shapes.end(), words);
        click(toQt(text->rect.centre()));
    }

private slots:
    void init() {
        studio_ = std::make_unique<Studio>();
        view_ = std::make_unique<ClusterView>(&state());
        view_->resize(900, 450);
        view_->show();
        QVERIFY(QTest::qWaitForWindowExposed(view_.get()));
        open("02-image-recognition");
        goTo(2);
    }
    void cleanup() {
        view_.reset();
        studio_.reset();
    }

    void aNodeIsCrashedRepairedAndSlowedDown() {
        press("Crash", view_->placeOf(NodeId(1)));
        goTo(3);
        QVERIFY(state().replay()->nodes()[1].hasFailed());
        press("Repair");
        goTo(4);
        QVERIFY(plan().crashes == std::vector<NodeCrash>({{"n1", Time::fromSeconds(2), Time::fromSeconds(1)}}));
        press("n1");
        press("Slow down");
        goTo(5);
        QCOMPARE(state().replay()->nodes()[1].speedFactor, 0.25);
        QTest::keyClick(view_.get(), Qt::Key_X, Qt::ShiftModifier);
        goTo(6);
        QCOMPARE(state().replay()->nodes()[1].speedFactor, 1.0);
        const QSignalSpy notices(studio_.get(), &Studio::notice);
        QTest::keyClick(view_.get(), Qt::Key_X, Qt::ShiftModifier);
        QCOMPARE(studio_->document().undoStack().count(), 4);
        QVERIFY(notices.value(0).value(0).toString().contains("take their repair time from a rule"));
    }

    void aCrashAfterTheEndHitsTheMiddleOfTheRun() {
        const double end = state().end().seconds();
        goTo(end);
        press("Crash");
        QVERIFY(std::abs(plan().crashes.at(0).at.seconds() - end / 2) < 1e-6);
    }

    void theLinkOfANodeIsCutAndRepaired() {
        for (const Qt::Key key : {Qt::Key_Down, Qt::Key_Down, Qt::Key_L}) QTest::keyClick(view_.get(), key);
        const LinkId link = state().selection().link();
        QCOMPARE(view_->cluster().wiring().cableOf(link)->a, 1U);
        press("Cut the link");
        goTo(3);
        QVERIFY(picture::isCut(*state().replay(), link));
        state().select({});
        click(view_->placeOf(link).center());
        press("Repair");
        goTo(4);
        QVERIFY(plan().cuts.size() == 2 && !picture::isCut(*state().replay(), link) && state().run()->complete());
    }

    void aMessageInFlightIsDropped() {
        open("13-raft-partition");
        QTRY_VERIFY(state().run()->scenario->population);
        goTo(0);
        QVERIFY(studio_->playback().stepMessage(1));
        state().select({});
        const double sent = state().cursor().seconds();
        goTo(sent + 0.02);
        press("request vote");
        // The first request of its instant is dropped, so that others follow it in the trace.
        MessageKey message = state().selection().message();
        for (const picture::Shape& shape : view_->drawing().shapes())
            message.value = std::min(message.value, shape.target.thing.message().value);
        state().select(message);
        view_->repaint();
        press("Drop the message");
        goTo(sent + 0.1);
        std::vector<std::uint32_t> lost;
        for (std::size_t i = 0; i < state().replay()->position(); ++i)
            if (const Record record = (*state().run()->trace)[i]; record.kind == RecordKind::messageLost)
                lost.push_back(record.subject);
        QVERIFY(lost == std::vector{message.value});
        goTo(state().end().seconds() / 2);
        view_->repaint();
        QVERIFY(ranges::any_of(view_->drawing().shapes(), [&](const picture::Shape& shape) {
            return shape.target.thing == message && shape.stroke.ink == picture::Ink::failed;
        }));
    }

    void timeGoesOnBetweenTheRecordsOfARealRun() {
        goTo(5);  // each node has finished a batch, which tells how long the next will take
        auto live = std::make_shared<Run>(*state().run());
        auto slow = std::make_shared<Scenario>(*live->scenario);
        slow->platform =
            std::make_shared<const Platform>(*resolvePlatform(*parseSpec("star[nodes=4,speed=1f,storage=true]"), "", 1));
        live->scenario = slow;
        live->world = WorldKind::real;
        live->trace = std::make_shared<Trace>();
        for (std::size_t i = 0; i < state().replay()->position(); ++i) live->trace->append((*state().run()->trace)[i]);
        studio_->display().showLive(live);
        const auto showsProgress = [](const picture::Shape& shape) {
            return shape.text.ends_with(" %") && std::atoi(shape.text.c_str()) > 2;
        };
        QVERIFY(ranges::none_of(view_->drawing().shapes(), showsProgress));
        QTRY_VERIFY(ranges::any_of(view_->drawing().shapes(), showsProgress));
        studio_->display().show(RunEntry(studio_->runs().entries().front()), nullptr);
        QCOMPARE(state().horizon(), Time::zero());
    }

    void aNodeShowsTheImagesOfItsTask() {
        const TaskGraph& graph = *state().run()->scenario->graph;
        const TaskId task = view_->cluster().history().coresOf(NodeId(1)).front().task;
        QRect first;
        for (const picture::Shape& shape : view_->drawing().shapes()) {
            if (shape.kind != picture::Shape::Kind::image || !view_->placeOf(NodeId(1)).contains(toQt(shape.rect))) continue;
            QVERIFY(shape.item - graph.firstItem(task) < graph.itemCount(task));
            if (first.isNull()) first = toQt(shape.rect).toRect();
        }
        QVERIFY(first.isValid());
        QTRY_VERIFY(view_->grab(first).toImage().pixelColor(0, 0).lightness() < 30);  // digits are white on black
    }
};

LOOM_QT_TEST(TestClusterCommands)
#include "test_cluster_commands.moc"
