// The scene Overview at 1280x720, by mouse: what a new user does first.
#include <QLabel>

#include "app/features/overview/real_run_panel.h"
#include "app/features/overview/throughput_chart.h"
#include "app/frame/controls.h"
#include "app/picture/failure_history.h"
#include "app/session/document/examples.h"
#include "app/views/answers/image_wall.h"
#include "tests/app/support/opening_test.h"
#include "tests/app/support/qt_test.h"

using namespace loom;

class TestOverview : public test::OpeningTest {
    Q_OBJECT

    QString inSight() { return window_->page().viewsInSight().join(' '); }
    Canvas* throughput() { return qobject_cast<Canvas*>(window_->page().view("throughput")); }
    Canvas* measured() { return window_->page().view("real-run")->findChild<ThroughputChart*>(); }
    const Scenario& shown() { return *studio().view().run()->scenario; }
    bool clickAndWait(const char* name) {
        // A scene that has just opened is laid out in the next round of events.
        if (!QTest::qWaitFor([&] { return !child<QPushButton>(name)->visibleRegion().isEmpty(); })) return false;
        click(name);
        return waitForRun() && QTest::qWaitFor([&] { return !studio().real().running(); }, 60'000);
    }
    bool adoptWithOverview(const char* workload) {
        ScenarioFile file = *test::plainScenario();
        file.workload = parseSpec(workload).value();
        studio().adopt(std::make_shared<const ScenarioFile>(file), {});
        if (!waitForRun()) return false;
        window_->showView("overview");
        return true;
    }

private slots:
    void init() {
        QVERIFY(show());
        window_->resize(1280, 720);
        studio().adopt(readCompiledIn(exampleFiles().filter("/02-image-recognition/").first()), {});
        QVERIFY(waitForRun());
        studio().playback().toEnd();
    }
    void cleanup() { closeWindow(); }

    void theCurveGrowsBesideGraphAndTimeline() {
        QTRY_COMPARE(inSight(), "timeline graph throughput overview real-run");
        studio().view().setCursor(Time::zero());
        QCOMPARE(throughput()->summary(), "Throughput (images per second): 0");
        // Each of four nodes recognises 20 images in 3.64 s.
        studio().view().setCursor(Time::fromSeconds(6));
        QCOMPARE(throughput()->summary(), "Throughput (images per second): 22");
        window_->showView("timeline");
        QCOMPARE(inSight(), "timeline");
        click("fold/graph");
        window_->showView("overview");
        QCOMPARE(inSight(), "timeline graph throughput overview real-run");
        QVERIFY(!child<QPushButton>("fold/graph")->isVisible());
    }

    void oneClickRecognisesTheDigits() {
        QVERIFY(!measured()->isVisible() && clickAndWait("runOnThreads"));
        const auto* digits = child<ImageWall>("recognisedImages");
        QTRY_COMPARE(digits->summary(), "238 right, 2 wrong");
        QVERIFY(digits->isVisible() && measured()->isVisible());
        QTRY_VERIFY(!digits->twinRect(0).isEmpty() && !digits->twinRect(digits->twinRowCount() - 1).isEmpty());
        QVERIFY(measured()->summary().startsWith("Images per second on 2 thread"));
        QCOMPARE(measured()->twinColumns().size(), 3);
        QCOMPARE(studio().real().answer()->simulatedDigest->rate.images, 240.0);
        RealAnswer answer = *studio().real().answer();
        answer.job.answers->offCore = 0;
        QCOMPARE(RealRunPanel::statusOf(&answer), "");
        answer.job.answers->offCore = answer.job.answers->real->work / 2;
        QVERIFY(RealRunPanel::statusOf(&answer).startsWith("The threads waited for a core 50"));
        QVERIFY(clickAndWait("moreNodes") && !measured()->isVisible());
    }

    void oneClickMakesEachChange() {
        QVERIFY(clickAndWait("moreNodes"));
        QCOMPARE(shown().platform->totalCores(), 5u);
        QCOMPARE(throughput()->twinColumns().last().title, "Baseline");
        const auto* schedulers = child<Segments>("quickSchedulers");
        QTest::mouseClick(schedulers->button(2), Qt::LeftButton);
        QVERIFY(waitForRun());
        QVERIFY(shown().file.scheduler.name == "round-robin");
        studio().playback().toEnd();
        QVERIFY(clickAndWait("crashBusyNode"));
        QCOMPARE(shown().file.failures.crashes.size(), 1u);
        studio().playback().toEnd();
        QVERIFY(studio().view().run()->complete() && !studio().view().failures().redos().empty());
        QCOMPARE(document().undoStack().count(), 3);
        studio().tryScheduler("work-stealing");
        QCOMPARE(schedulers->current(), -1);
    }

    void theLastNodeIsKept() {
        for (int nodes = 4; nodes > 1; --nodes) QVERIFY(clickAndWait("fewerNodes"));
        QVERIFY(!child<QPushButton>("fewerNodes")->isEnabled());
        const QSignalSpy notices(&studio(), &Studio::notice);
        QVERIFY(clickAndWait("crashBusyNode"));
        QCOMPARE(notices.size(), 1);
        QVERIFY(shown().file.failures.crashes.empty());
    }

    void anyTaskGraphRunsOrSaysWhyNot() {
        QVERIFY(adoptWithOverview("chain[tasks=2,work=1e7]") && clickAndWait("runOnThreads"));
        QVERIFY(measured()->isVisible() && measured()->summary().startsWith("Tasks per second"));
        QVERIFY(!child<ImageWall>("recognisedImages")->isVisible());
        QVERIFY(adoptWithOverview("chain[tasks=2,work=1e12]") && clickAndWait("runOnThreads"));
        QVERIFY(child<QLabel>("realRunStatus")->text().startsWith("This job would take about"));
        QVERIFY(clickAndWait("openAnswers"));
        QVERIFY(window_->page().view("answer-bars") != nullptr);
    }
};

LOOM_QT_TEST(TestOverview)
#include "test_overview.moc"
