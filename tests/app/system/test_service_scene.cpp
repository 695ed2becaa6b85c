// The scene of a service at 1280x720: what it shows, and what its buttons do.
#include <QMenu>

#include "app/features/pictures/picture_view.h"
#include "app/features/services/remedies_view.h"
#include "app/frame/panel_bar.h"
#include "app/session/document/scenario_numbers.h"
#include "core/features/services/service_plan.h"
#include "tests/app/support/opening_test.h"
#include "tests/app/support/qt_test.h"

using namespace loom;

class TestServiceScene : public test::OpeningTest {
    Q_OBJECT

    PictureView& view() { return *child<PictureView>("servicePicture"); }
    const ServicePlan& plan() { return *servicePlanIn(*studio().view().run()->scenario); }
    double figure(const char* name) { return figureValue(studio().view().run()->systemFigures, name).value_or(-1); }
    // Of the last text that begins so; empty without one.
    QRectF placeOf(const std::string& text) {
        QRectF place;
        for (const picture::Shape& shape : view().drawing().shapes())
            if (shape.text.starts_with(text)) place = toQt(shape.rect);
        return place;
    }
    void press(const std::string& text) { QTest::mouseClick(&view(), Qt::LeftButton, {}, placeOf(text).center().toPoint()); }

private slots:
    // The pool passes 80 requests a second, and 100 arrive from 15 s to 30 s.
    void init() {
        QVERIFY(installLanguage("en"));
        QVERIFY(show());
        window_->resize(1280, 720);
        QSignalSpy opened(&studio(), &Studio::opened);
        window_->openPaths({write("shop.json", R"({"clusterloom": 1, "workload":
            "service[rate=55,spike=100,time=30ms,spread=0.5,workers=8,pool=8,query=100ms]"})")});
        QVERIFY(opened.wait(test::kHangTimeout) && waitForRun());
        studio().playback().toEnd();
        studio().view().setCursor(Time::fromSeconds(25));
    }
    void cleanup() { closeWindow(); }

    void theBottleneckIsMarkedWhileItLasts() {
        QCOMPARE(window_->page().sentence().text,
                 "Bottleneck: the workers of 'database' pass 80 requests a second, and 100 arrive at the peak.");
        QCOMPARE(placeOf("Bottleneck").center().y(), placeOf("database").center().y());
        studio().view().setCursor(Time::fromSeconds(10));
        QVERIFY(placeOf("Bottleneck").isEmpty());
    }

    void thePoolGrowsAtItsButton() {
        const std::uint32_t instances = plan().instancesOf(0);
        press("+");
        QTRY_COMPARE_WITH_TIMEOUT(plan().job->tiers.back().workers, 9U, test::kHangTimeout);
        QCOMPARE(plan().instancesOf(0), instances);
    }

    void aSliderKeepsTheWorkersOfALog() {
        const QString log = write("results.jtl", "timeStamp,elapsed\n1799091514000,1000\n");
        ScenarioFile file;
        file.workload = Spec{"service", {{"requests", log.toStdString()}, {"workers", "2"}}};
        QVERIFY(setNumber(file, "workload.workers", 3) && setNumber(file, "workload.workers", 4));
        QCOMPARE(findNumber(file, "workload.loggedWorkers").value().value.value_or(0), 2.0);
    }

    void theRateAlsoChangesAfterTheSpike() {
        QSignalSpy opened(&studio(), &Studio::opened);
        window_->openPaths({write("tiers.json", R"({"clusterloom": 1, "workload": {"rate": 10, "duration": "30 s",
            "changes": [{"at": 10, "rate": 20}, {"at": 20, "rate": 10}], "tiers": [{"name": "web", "steps": [{"time": 0.1}]}]}})")});
        QVERIFY(opened.wait(test::kHangTimeout) && waitForRun());
        const auto plus = std::ranges::find(view().drawing().shapes(), "+", &picture::Shape::text);
        QTest::mouseClick(&view(), Qt::LeftButton, {}, toQt(plus->rect).center().toPoint());
        QTRY_COMPARE_WITH_TIMEOUT(plan().job->rateAt(25), 11.0, test::kHangTimeout);
        QCOMPARE(plan().job->rateAt(15), 20.0);
    }

    void theBalancerIsChosenFromAMenu() {
        press("round-robin");
        auto* menu = view().findChild<QMenu*>();
        QVERIFY(menu != nullptr);
        QTest::mouseClick(menu, Qt::LeftButton, {}, menu->actionGeometry(menu->actions().last()).center());
        QTRY_VERIFY_WITH_TIMEOUT(plan().policy.balancer == BalancerPolicy::oneQueue, test::kHangTimeout);
    }

    void theLatencyHasTheLineOfAStatedGoal() {
        const auto hasGoal = [this] {
            return std::ranges::contains(child<PictureView>("latencyPicture")->drawing().shapes(), "goal for p99: 800 ms",
                                         &picture::Shape::text);
        };
        QVERIFY(!hasGoal());
        studio().document().editFile("goal", [](ScenarioFile& file) { file.plan["goals"] = "errorRate < 1 %; p99 <= 800 ms"; });
        QTRY_VERIFY_WITH_TIMEOUT(hasGoal(), test::kHangTimeout);
    }

    void autoscalingLeadsToItsPage() {
        press("Autoscale");
        QVERIFY(window_->page().inherits("loom::OperationPage"));
    }

    void theThreeAnswersCountInstancesInThePlural() {
        emit window_->page().viewRequested("answers");
        QTRY_VERIFY_WITH_TIMEOUT(window_->page().sentence().text.startsWith("The formula says"), test::kHangTimeout);
        QVERIFY(window_->page().sentence().detail.endsWith(" instances."));
    }

    // Two workers take 0.1 s for each of six requests, and the last two time out.
    void theThreeAnswersOfABacklogAreLatencies() {
        QSignalSpy opened(&studio(), &Studio::opened);
        window_->openPaths({write("backlog.json", R"({"clusterloom": 1, "system": "service[timeout=250ms]",
            "workload": "service[backlog=6,time=100ms,spread=0,workers=2,instances=1]"})")});
        QVERIFY(opened.wait(test::kHangTimeout) && waitForRun());
        emit window_->page().viewRequested("answers");
        QTRY_COMPARE_WITH_TIMEOUT(window_->page().sentence().text, "The simulation says 150 ms.", test::kHangTimeout);
        QVERIFY(window_->page().sentence().detail.endsWith("Failed requests are left out: 2 in the simulation."));
        QVERIFY(!window_->page().findChild<PanelBar*>()->offers("image-answers"));
    }

    void aCrashFailsRequests() {
        press("Crash");
        QTRY_VERIFY_WITH_TIMEOUT(figure("failedRequests") > 0, test::kHangTimeout);
    }

    void aRemedyGivesWhatItPromises() {
        RemediesView& remedies = *child<RemediesView>("remediesView");
        QTRY_VERIFY_WITH_TIMEOUT(remedies.twinRowCount() > 0, test::kHangTimeout);
        QCOMPARE(remedies.twinCell(0, 0).text, "12 workers in database");
        const double promised = remedies.twinCell(0, 1).bare.toDouble();
        remedies.repaint();
        QTest::mouseClick(&remedies, Qt::LeftButton, {}, remedies.twinRect(0).center().toPoint());
        QTRY_COMPARE_WITH_TIMEOUT(figure("p99Latency"), promised, test::kHangTimeout);
    }
};

LOOM_QT_TEST(TestServiceScene)

#include "test_service_scene.moc"
