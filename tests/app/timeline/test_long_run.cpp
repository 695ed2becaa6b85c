// A run too long to be read at once: the window stays alive while it is read, and what is shown is always true. Work is
// counted in records and turns of the event loop, never in time.
#include <QPainter>
#include <QTest>

#include "app/style/theme.h"
#include "app/views/canvas/time_axis.h"
#include "app/views/canvas/time_range.h"
#include "app/views/timecanvas/time_scene.h"
#include "app/views/timeline/gantt_model.h"
#include "app/views/timeline/timeline_view.h"
#include "tests/app/support/qt_test.h"
#include "tests/app/support/sample_run.h"

namespace loom {

class TestLongRun : public QObject {
    Q_OBJECT

private:
    RunPtr long_, short_;
    std::unique_ptr<ViewState> state_;
    std::unique_ptr<TimelineView> view_;

    ScheduleCanvas* canvas() const { return view_->canvas(); }
    Time part(double share) const {
        return Time::fromNanoseconds(static_cast<std::int64_t>(share * static_cast<double>(state_->end().nanoseconds())));
    }
    // One turn of the event loop, in which something posted before is heard.
    bool turn() {
        bool heard = false;
        QMetaObject::invokeMethod(
            this, [&heard] { heard = true; }, Qt::QueuedConnection);
        QCoreApplication::processEvents();
        return heard;
    }
    void clickAxis(Time time) {
        QTest::mouseClick(canvas(), Qt::LeftButton, Qt::NoModifier, QPointF(canvas()->position(0, time).x(), canvas()->scene().layout.axis.center().y()).toPoint());
    }
    bool stateIsTrue() const {
        const Scenario& scenario = *state_->run()->scenario;
        Replay fresh(*scenario.graph, *scenario.platform, *state_->run()->trace);
        fresh.seekRecord(state_->replay()->position());
        for (std::size_t i = 0; i < kTaskStates; ++i) {
            const auto state = static_cast<TaskState>(i);
            if (fresh.countOf(state) != state_->replay()->countOf(state)) return false;
        }
        for (std::size_t i = 0; i < fresh.tasks().size(); ++i) {
            if (fresh.tasks()[i].state != state_->replay()->tasks()[i].state) return false;
        }
        return fresh.transfers().size() == state_->replay()->transfers().size();
    }

private slots:
    void initTestCase() {
        test::SampleOptions options;
        long_ = test::sampleRun(test::layeredGraph(1000, 256, 2), test::rackPlatform(16, 4, 16), options);
        short_ = test::choleskyRun();
        QVERIFY2(long_->trace->size() > 3 * ViewState::kSlice, qPrintable(QString::number(long_->trace->size())));
    }
    void init() {
        state_ = std::make_unique<ViewState>();
        view_ = std::make_unique<TimelineView>(state_.get());
        view_->resize(900, 340);
        view_->show();
        QVERIFY(QTest::qWaitForWindowExposed(view_.get()));
    }
    void cleanup() {
        view_.reset();
        state_.reset();
    }

    void openingReadsOneSliceATurn() {
        state_->setRun(long_);
        const std::size_t size = long_->trace->size();
        QCOMPARE(canvas()->model()->read(), ScheduleCanvas::kSlice);
        QVERIFY(canvas()->reading());
        std::size_t turns = 1;
        while (canvas()->reading()) {
            const std::size_t before = canvas()->model()->read();
            QVERIFY(turn());
            QVERIFY(canvas()->model()->read() - before <= ScheduleCanvas::kSlice);
            QVERIFY(++turns <= size / ScheduleCanvas::kSlice + 2);
        }
        QCOMPARE(canvas()->model()->read(), size);
        GanttModel fresh(long_);
        fresh.update();
        QCOMPARE(canvas()->model()->bars().size(), fresh.bars().size());
        for (std::size_t n = 0; n < long_->scenario->platform->nodeCount(); ++n)
            for (std::uint32_t lane = 0; lane < fresh.rowCount(NodeId(n)); ++lane) {
                const GanttRow &sliced = canvas()->model()->row(NodeId(n), lane), &whole = fresh.row(NodeId(n), lane);
                QCOMPARE(sliced.bars, whole.bars);
                QCOMPARE(sliced.summarised, whole.summarised);
                for (std::size_t i = 0; i < sliced.spans.size(); ++i) QCOMPARE(sliced.spans[i].end, whole.spans[i].end);
            }
    }

    void saysHowFarItHasRead() {
        state_->setRun(long_);
        const QImage reading = canvas()->grab().toImage();
        view_->finishRendering();
        QVERIFY(!canvas()->reading());
        QVERIFY(canvas()->grab().toImage() != reading);
    }

    void anotherRunEndsTheReading() {
        state_->setRun(long_);
        QVERIFY(turn());
        state_->setRun(short_);
        QVERIFY(!canvas()->reading());
        QCOMPARE(canvas()->model()->run(), short_);
        QCOMPARE(canvas()->model()->read(), short_->trace->size());
        state_->setRun(long_);
        QVERIFY(turn());
        state_->setRun(nullptr);
        for (int i = 0; i < 3; ++i) QVERIFY(turn());
        QVERIFY(canvas()->model() == nullptr);
    }

    void aClickWhileReadingMovesTheCursor() {
        state_->setRun(long_);
        clickAxis(part(0.05));
        QVERIFY(canvas()->reading());
        QVERIFY(std::abs(state_->cursor().seconds() / state_->end().seconds() - 0.05) < 0.01);
        QVERIFY(stateIsTrue());
    }

    // Where nobody was yet, the cursor travels; cursor and state belong together on every turn.
    void theCursorTravelsWhereNobodyWas() {
        state_->setRun(long_);
        clickAxis(part(0.9));
        QVERIFY(state_->cursorTravels());
        QVERIFY(state_->replay()->position() <= 2 * ViewState::kSlice);  // the run was opened, then clicked
        while (state_->cursorTravels()) {
            const std::size_t before = state_->replay()->position();
            QCOMPARE(state_->cursor(), state_->replay()->time());
            QVERIFY(turn());
            QVERIFY(state_->replay()->position() > before);
            QVERIFY(state_->replay()->position() - before <= ViewState::kSlice);
        }
        QVERIFY(std::abs(state_->cursor().seconds() / state_->end().seconds() - 0.9) < 0.01);
        QCOMPARE(state_->replay()->position(), long_->trace->upperBound(state_->cursor()));
        QVERIFY(stateIsTrue());
        // From now on every place before is one step away.
        for (const double share : {0.1, 0.85, 0.4, 0.6, 0.02}) {
            clickAxis(part(share));
            QVERIFY(!state_->cursorTravels());
            QVERIFY(std::abs(state_->cursor().seconds() / state_->end().seconds() - share) < 0.01);
        }
        QVERIFY(stateIsTrue());
    }

    void aLaterClickReplacesTheJourney() {
        state_->setRun(long_);
        state_->setCursor(state_->end());
        QVERIFY(state_->cursorTravels());
        clickAxis(part(0.1));
        QVERIFY(!state_->cursorTravels());
        QVERIFY(std::abs(state_->cursor().seconds() / state_->end().seconds() - 0.1) < 0.01);
        state_->setCursorRecord(long_->trace->size());
        state_->finishTravelling();
        QCOMPARE(state_->replay()->position(), long_->trace->size());
        QVERIFY(stateIsTrue());
    }

    void sameGraphKeepsWhereTheCursorWasGoing() {
        state_->setRun(long_);
        state_->setCursor(part(0.95));
        QVERIFY(state_->cursorTravels());
        state_->setRun(std::make_shared<Run>(*long_));
        state_->finishTravelling();
        QVERIFY(std::abs(state_->cursor().seconds() / state_->end().seconds() - 0.95) < 1e-6);
    }

    // The strip of transfers: the union of all transfer bars into a node.
    void transferTimesAreTheUnionOfTransfers() {
        const Scenario& scenario = *short_->scenario;
        Timeline timeline(*scenario.graph, *scenario.platform, *short_->trace);
        timeline.update();
        GanttModel model(short_);
        model.update();
        std::size_t seen = 0;
        for (std::size_t n = 0; n < scenario.platform->nodeCount(); ++n) {
            std::vector<TransferTimes::Span> expected;
            for (const Bar& bar : timeline.bars()) {
                if (bar.kind != BarKind::transfer || bar.node != NodeId(n)) continue;
                if (expected.empty() || expected.back().end < bar.begin)
                    expected.push_back({bar.begin, bar.end});
                else
                    expected.back().end = std::max(expected.back().end, bar.end);
            }
            const auto& spans = model.transfers(NodeId(n)).spans();
            QCOMPARE(spans.size(), expected.size());
            for (std::size_t i = 0; i < spans.size(); ++i) {
                QCOMPARE(spans[i].begin, expected[i].begin);
                QCOMPARE(spans[i].end, expected[i].end);
            }
            seen += spans.size();
        }
        QVERIFY(seen > 10);
    }

    // The engine's thread may add records while the views hear of the new run.
    void rangeFollowsARunThatGrewAsItWasSet() {
        auto growing = std::make_shared<Run>(*test::choleskyRun());
        const auto whole = std::exchange(growing->trace, std::make_shared<Trace>());
        const auto growTo = [&](std::size_t size) {
            while (growing->trace->size() < size) growing->trace->append((*whole)[growing->trace->size()]);
        };
        growTo(whole->size() / 3);
        ViewState state;
        connect(&state, &ViewState::runChanged, this, [&] { growTo(whole->size() / 2); });
        state.setRun(growing);
        QVERIFY(state.rangeEnd() < state.end());
        QVERIFY(state.isFitted());
        QCOMPARE(axisEnd(state), state.rangeEnd());
        state.announceGrowth();
        QCOMPARE(state.rangeEnd(), state.end());
        const Time zoomed = Time::fromSeconds(state.end().seconds() / 2);
        state.setRange(Time::zero(), zoomed);
        growTo(whole->size());
        state.announceGrowth();
        QCOMPARE(state.rangeEnd(), zoomed);
    }

    void aRunWithoutLengthIsNotZoomed() {
        ViewState state;
        for (const double factor : {0.5, 2.0}) {
            zoomRange(state, factor, Time::zero());
            QVERIFY(state.isFitted());
        }
    }

    void aLabelWiderThanItsAxisStartsAtTheLeftEdge() {
        const auto painted = [](int axisWidth) {
            QImage image(200, kTimeAxisHeight, QImage::Format_RGB32);
            image.fill(Theme::instance().colors().panel);
            QPainter painter(&image);
            const TimeScale oneTick{Time::fromNanoseconds(1), Time::fromNanoseconds(9), 0, 10};
            paintTimeAxis(painter, oneTick, QRect(0, 0, axisWidth, kTimeAxisHeight));
            painter.end();
            return image;
        };
        QCOMPARE(painted(10), painted(200));
    }
};

LOOM_QT_TEST(TestLongRun)

}  // namespace loom

#include "test_long_run.moc"
