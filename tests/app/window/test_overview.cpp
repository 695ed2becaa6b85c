// The scene Overview at 1280x720: what a new user does first.
#include <QLabel>

#include "app/features/panels/slider_curve.h"
#include "app/features/planning/planned_run.h"
#include "app/pages/overview/real_run_panel.h"
#include "app/pages/overview/throughput_chart.h"
#include "app/session/document/examples.h"
#include "app/style/theme.h"
#include "app/views/answers/image_wall.h"
#include "app/views/dag/dag_view.h"
#include "app/views/timecanvas/time_canvas.h"
#include "app/views/whatif/slider_model.h"
#include "sim/real/collector.h"
#include "tests/app/support/opening_test.h"
#include "tests/app/support/qt_test.h"

using namespace loom;

class TestOverview : public test::OpeningTest {
    Q_OBJECT

    QString inSight() { return window_->page().viewsInSight().join(' '); }
    Canvas* throughput() { return qobject_cast<Canvas*>(window_->page().view("throughput")); }
    Canvas* measured() { return window_->page().view("real-run")->findChild<ThroughputChart*>(); }
    const Scenario& shown() { return *studio().view().run()->scenario; }
    QString detail() { return window_->page().sentence().detail; }
    bool triggerAndWait(const char* name) {
        child<QAction>(name)->trigger();
        return waitForRun() && test::waitUntil([&] { return !studio().real().running(); });
    }
    bool adoptWorkload(const char* workload) {
        ScenarioFile file = *test::plainScenario();
        file.workload = parseSpec(workload).value();
        studio().adopt(std::make_shared<const ScenarioFile>(file), {});
        return waitForRun();
    }

private slots:
    void init() {
        QVERIFY(installLanguage("en"));
        QVERIFY(show());
        window_->resize(1280, 720);
        studio().adopt(readCompiledIn(exampleFiles().filter("/02-image-recognition/").first()), {});
        QVERIFY(waitForRun());
        studio().playback().toEnd();
    }
    void cleanup() { closeWindow(); }

    void theCurveGrowsBesideGraphAndTimeline() {
        QTRY_COMPARE(inSight(), "timeline graph cluster throughput");
        studio().view().setCursor(Time::zero());
        QCOMPARE(throughput()->summary(), "Throughput (images per second): 0");
        // Each of four nodes recognises 20 images in 3.64 s.
        studio().view().setCursor(Time::fromSeconds(6));
        QCOMPARE(throughput()->summary(), "Throughput (images per second): 22");
        window_->showView("timeline");
        QCOMPARE(inSight(), "timeline");
        click("fold/graph");
        window_->showView("overview");
        QCOMPARE(inSight(), "timeline graph cluster throughput");
        QVERIFY(!child<QPushButton>("fold/graph")->isVisible());
    }

    void whatIfKeepsTheClusterAndGivesEachSliderItsCurve() {
        window_->showView("what-if");
        QTRY_COMPARE(inSight(), "timeline cluster throughput what-if");
        QVERIFY(waitForRun());
        const std::vector<SliderCurve::Point> points = child<SliderCurve>("costCurve")->points();
        QCOMPARE(points.size(), std::size_t{9});
        QCOMPARE(points[4].seconds, studio().digest()->metrics.makespan);  // the factor 1
        QVERIFY(points.front().seconds < points[4].seconds && points.back().seconds > 4 * points[4].seconds);
        QVERIFY(child<SliderCurve>("nodesCurve")->isVisible() && !child<SliderCurve>("nodesCurve")->points().empty());
        click("fold/what-if");
        QTRY_COMPARE(inSight(), "timeline graph cluster throughput");
    }

    void aPausedRunStaysPausedWhenANodeIsAdded() {
        studio().view().setCursor(Time::fromSeconds(6));
        QVERIFY(triggerAndWait("addNode"));
        QVERIFY(!studio().playback().playing() && studio().view().cursor() == Time::fromSeconds(6));
    }

    void aCutLinkLeadsToARunThatEnds() {
        studio().injectFault({.at = Time::fromSeconds(6), .links = {LinkId(0), LinkId(1)}});
        QVERIFY(waitForRun() && studio().view().run()->complete());
        QTRY_VERIFY2(detail().contains("n0 is cut off, and counts as lost only at"), qPrintable(detail()));
    }

    void afterACrashTheGraphMarksTheTasksThatRunAgain() {
        studio().injectFault({NodeId(2), Time::fromSeconds(6)});
        QVERIFY(waitForRun());
        studio().playback().setPlaying(false);
        studio().view().setCursor(Time::fromSeconds(7));
        const auto* graph = child<DagView>("dagView");
        QStringList marked;
        for (int row = 0; row < graph->twinRowCount(); ++row)
            if (graph->twinCell(row, 1).text == "to be retried") marked << graph->twinCell(row, 0).text;
        marked.sort();
        QCOMPARE(marked, QStringList({"infer_1", "infer_5", "load_11"}));
    }

    void aMessageMovesNothing() {
        const QRect before = window_->page().geometry().translated(window_->pages().pos());
        emit studio().notice("Something has happened.");
        QCoreApplication::processEvents();
        const auto* bar = child<QWidget>("messageBar");
        QVERIFY(bar->isVisible() && window_->rect().contains(bar->geometry()));
        QCOMPARE(window_->page().geometry().translated(window_->pages().pos()), before);
    }

    void aRealRunCanBeFollowedBeforeItsTasksEnd() {
        ScenarioFile file = *document().effective();
        file.workload = parseSpec("image-recognition[images=1000000,partitions=2]").value();
        studio().adopt(std::make_shared<const ScenarioFile>(file), {});
        QVERIFY(waitForRun());
        studio().real().start({.anyLength = true, .isWatched = true});
        QVERIFY(test::waitUntil([&] { return studio().view().run()->world == WorldKind::real; }));
        QTRY_VERIFY(window_->page().sentence().text.contains(QLocale().toString(1'000'000) + " image"));
        QTRY_VERIFY(throughput()->twinRowCount() > 0 && throughput()->twinCell(throughput()->twinRowCount() - 1, 1).text != "0");
        const auto* timeline = window_->page().view("timeline")->findChild<TimeCanvas*>();
        QVERIFY(timeline != nullptr);
        const auto runsNow = [&] {
            const Time recorded = studio().view().run()->trace->end(), now = studio().view().end();
            const QPointF place = timeline->position(0, Time::fromSeconds((recorded + now).seconds() / 2));
            return (now - recorded).seconds() > 0.5 && timeline->at(place).task().valid();
        };
        QTRY_VERIFY(runsNow());
        studio().real().stop();
    }

    void oneClickRecognisesTheDigits() {
        const Model before = document().model();
        QVERIFY(!measured()->isVisible());
        child<QAction>("runOnThreads")->trigger();
        QVERIFY(test::waitUntil([&] { return studio().view().run()->world == WorldKind::real; }));
        QVERIFY(studio().real().running() && inSight().startsWith("timeline graph cluster"));
        QVERIFY(test::waitUntil([&] { return window_->page().viewsInSight().contains("answer-bars"); }));
        const SameJob job = studio().real().answer()->job;
        const std::size_t images = job.real.results.answers.size();
        QVERIFY(job.calibration.images == images && job.answers && job.answers->real && document().model() == before);
        QCOMPARE(studio().real().answer()->isEnlarged, images > 240);
        QVERIFY(expectedSeconds(job) > 1);
        QTRY_VERIFY(detail().startsWith("All three answer the same job: " + QLocale().toString(qulonglong{images}) + " images"));
        emit studio().viewWanted("watch");
        const auto* digits = child<ImageWall>("recognisedImages");
        const AnswerCounts counts = countAnswers(job.real.results);
        QVERIFY(counts.wrong >= 2 && counts.wrong < images / 50);
        QTRY_COMPARE(digits->summary(), QString("%L1 right, %L2 wrong").arg(counts.right).arg(counts.wrong));
        QVERIFY(digits->isVisible() && measured()->isVisible());
        QTRY_VERIFY(!digits->twinRect(0).isEmpty() && !digits->twinRect(digits->twinRowCount() - 1).isEmpty());
        QVERIFY(measured()->summary().startsWith("Images per second on 2 thread"));
        QCOMPARE(measured()->twinColumns().size(), 3);
        QCOMPARE(studio().real().answer()->simulatedDigest->rate.images, static_cast<double>(images));
        RealAnswer answer = *studio().real().answer();
        answer.job.answers->offCore = 0;
        QCOMPARE(RealRunPanel::statusOf(&answer), "");
        answer.job.answers->offCore = answer.job.answers->real->work / 2;
        QVERIFY(RealRunPanel::statusOf(&answer).startsWith("The threads waited for a core 50"));
        QVERIFY(child<QLabel>("realRunNote")->isVisible());
        QCOMPARE(measured()->twinColumns().last().title, "This computer, simulated");
        click("watchRealRun");
        QVERIFY(studio().view().run() == studio().simulated()->run && !studio().view().ghost());
        click("watchRealRun");
        QVERIFY(studio().view().run()->world == WorldKind::real && inSight().contains("cluster"));
        QVERIFY(triggerAndWait("addNode"));
        QCOMPARE(inSight(), "timeline graph cluster throughput");
    }

    void eachChangeGetsItsReason() {
        QCOMPARE(window_->page().sentence().text, "Image recognition: fifo finishes 29 tasks on 4 nodes in 15.3 s.");
        QVERIFY(detail().contains("240 images") && triggerAndWait("addNode"));
        QCOMPARE(shown().platform->totalCores(), 5u);
        QCOMPARE(throughput()->twinColumns().last().title, "Baseline");
        QCOMPARE(detail(), "The main reason is that the 14 “infer” tasks take 3 rounds instead of 4.");
        QVERIFY(triggerAndWait("addNode") && triggerAndWait("whyColumn"));
        QVERIFY2(detail().contains("still take 3 rounds"), qPrintable(detail()));
        QCOMPARE(child<QLabel>("changeReason")->text(), detail());
        QVERIFY(child<QPushButton>("reasonLesson")->isVisible() && throughput()->isVisible());
        QCOMPARE(document().undoStack().count(), 2);
        QTRY_VERIFY(!child<QPushButton>("reasonLesson")->visibleRegion().isEmpty());
        click("reasonLesson");
        QTRY_VERIFY(window_->onStandalonePage());
    }

    void aLargeRunGetsItsReasonLater() {
        QVERIFY(adoptWorkload("chain[tasks=2000]"));
        QCOMPARE(inSight(), "timeline graph cluster advice");
        studio().edit(withSliderAt(document(), "cost", 2), "cost", -1);
        QTRY_COMPARE(detail(), "The main reason is that every task takes 2 times as long.");
        QVERIFY(window_->page().sentence().text.startsWith("With 2 times the task cost, the job ends at "));
    }

    void theLastNodeIsKeptAndManyKeepTheScene() {
        for (int nodes = 4; nodes > 1; --nodes) QVERIFY(triggerAndWait("removeNode"));
        QVERIFY(!child<QAction>("removeNode")->isEnabled() && child<QAction>("addNode")->isEnabled());
        studio().edit(withSliderAt(document(), "nodes", 16), "nodes", -1);
        QVERIFY(waitForRun() && triggerAndWait("addNode") && throughput()->isVisible());
        QCOMPARE(shown().platform->totalCores(), 17u);
        studio().adopt(readCompiledIn(exampleFiles().first()), {});  // its tasks have a time for each node
        QVERIFY(waitForRun() && triggerAndWait("addNode"));
        QCOMPARE(shown().platform->totalCores(), 4u);
        studio().adopt(readCompiledIn(exampleFiles().filter("/44-two-clouds/").first()), {});
        QVERIFY(!child<QAction>("addNode")->isEnabled());
    }

    void theGraphShowsEachTaskWithItsEdges() {
        window_->finishRendering();
        const auto* graph = child<DagView>("dagView");
        for (std::size_t batch = 0; batch < 14; ++batch) {
            const auto placeOf = [&](const char* kind) {
                return graph->taskPosition(shown().graph->find(kind + std::to_string(batch)).value());
            };
            QVERIFY(std::abs(placeOf("load_").y() - placeOf("infer_").y()) < 3);
            QCOMPARE(graph->at(placeOf("infer_")).task(), shown().graph->find("infer_" + std::to_string(batch)).value());
        }
    }

    void theViewsFillTheWindowAndAPanelLeavesTheTimelineItsRoom() {
        auto* graph = child<DagView>("dagView");
        for (const QSize size : {QSize(2560, 1440), QSize(1280, 720)}) {
            window_->resize(size);
            QTRY_VERIFY(std::abs(window_->page().view("cluster")->width() - 0.6 * size.width()) < 40);
            window_->finishRendering();
            QPolygonF tasks;
            for (std::size_t task = 0; task < shown().graph->taskCount(); ++task) tasks << graph->taskPosition(TaskId(task));
            QVERIFY(tasks.boundingRect().width() > 0.6 * graph->width() && tasks.boundingRect().height() > 0.4 * graph->height());
        }
        click("fold/log");
        QTRY_COMPARE(inSight(), "timeline cluster throughput log");
        QTRY_VERIFY(window_->page().view("timeline")->height() > 280);
        window_->showView("graph");
        QCOMPARE(inSight(), "timeline graph cluster throughput");
    }

    void noLineCrossesTheLabelOfTheEnd() {
        studio().tryScheduler("round-robin");
        QVERIFY(waitForRun());
        window_->finishRendering();
        auto* canvas = window_->page().view("timeline")->findChild<TimeCanvas*>();
        const QImage image = canvas->grab().toImage();
        const QRect label = canvas->scene().mainEndLabel.toRect();
        QVERIFY(!label.isEmpty());
        for (int x = label.left() + 1; x < label.right(); ++x)
            for (int y = label.top(); y < label.bottom(); ++y)
                QVERIFY(image.pixelColor(x, y) != Theme::instance().colors().warning);
    }

    void seedAndEventsAreBehindAClick() {
        const auto* status = child<QLabel>("statusText");
        QTRY_VERIFY(status->text().contains("scheduler fifo (") && !status->text().contains("seed"));
        click("statusDetails");
        studio().playback().toStart();
        QTRY_VERIFY(status->text().contains("random seed 1") && status->text().contains("events per second"));
    }

    void aPlannedRunHasItsDeadlineAndItsOwnBaseline() {
        auto night = std::make_shared<ScenarioFile>(*test::plainScenario());
        night->failures.random.push_back({"*", 100, 1});
        showPlannedRun(studio(), night, studio().original(), "a bad night", 0.001);
        QVERIFY(waitForRun() && studio().view().ghost());
        const ScenarioFile& baseline = studio().view().ghost()->scenario->file;
        QVERIFY(baseline.platform == night->platform && baseline.failures.empty());
        QVERIFY(studio().view().bookmarks() == std::vector<Bookmark>({{Time::fromSeconds(0.001), "deadline"}}));
        QVERIFY(child<QLabel>("messageText")->text().startsWith("This run misses the deadline by"));
    }

    void anyTaskGraphRunsOrSaysWhyNot() {
        const auto runOnThreads = [&](const char* workload) {
            if (!adoptWorkload(workload)) return false;
            window_->showView("throughput");
            return triggerAndWait("runOnThreads");
        };
        QVERIFY(runOnThreads("chain[tasks=2,work=1e7]"));
        QTRY_VERIFY(window_->page().view("answer-bars") != nullptr);
        emit studio().viewWanted("watch");
        QVERIFY(measured()->isVisible() && measured()->summary().startsWith("Tasks per second"));
        QVERIFY(!child<ImageWall>("recognisedImages")->isVisible());
        QVERIFY(runOnThreads("chain[tasks=2,work=1e12]"));
        QVERIFY(child<QLabel>("realRunStatus")->text().startsWith("This job would take about"));
        click("openAnswers");
        QVERIFY(window_->page().view("answer-bars") != nullptr);
    }
};

LOOM_QT_TEST(TestOverview)
#include "test_overview.moc"
