// The picture of tiers and regions, and the sliders of sites.
#include "app/session/document/scenario_numbers.h"
#include "app/views/cluster/cluster_view.h"
#include "tests/app/support/drawn_text.h"
#include "tests/app/support/opening_test.h"
#include "tests/app/support/qt_test.h"

using namespace loom;

namespace {

const std::string kCopyBetweenClouds =
    "'platform': {'sites': [{'name': 'eu', 'provider': 'alpha'}, {'name': 'us', 'provider': 'beta'}]}, 'prices': "
    "'example:multi-cloud', "
    "'workload': {'tasks': [{'id': 'make', 'work': 1e9, 'on': ['eu']}, {'id': 'use', 'work': 1e9, 'on': ['us']}], "
    "'edges': [{'from': 'make', 'to': 'use', 'bytes': '10 GB'}]}";

// With ' for ", since moc cannot read raw strings.
ScenarioFile fileOfSiteKeys(std::string keys) {
    std::ranges::replace(keys, '\'', '"');
    return *parseScenario("{\"clusterloom\": 1, " + keys + "}", "test");
}

}  // namespace

class TestRegionView : public test::OpeningTest {
    Q_OBJECT

    [[nodiscard]] bool open(const std::string& keys) {
        studio().adopt(std::make_shared<const ScenarioFile>(fileOfSiteKeys(keys)), {});
        const bool ran = waitForRun();
        studio().playback().setPlaying(false);
        return ran;
    }
    ClusterView& view() { return *child<ClusterView>("regionView"); }
    QString textsAt(double seconds) {
        studio().view().setCursor(Time::fromSeconds(seconds));
        window_->finishRendering();
        QString all;
        for (const DrawnText& drawn : TextRecorder::textsOf(view())) all += drawn.text;
        return all;
    }

private slots:
    void initTestCase() {
        QVERIFY(show());
        window_->resize(1280, 720);
    }
    void cleanupTestCase() { closeWindow(); }

    void dataAndItsPriceCountOnceItHasArrived() {
        QVERIFY(open(kCopyBetweenClouds));
        QTRY_VERIFY(window_->page().viewsInSight().contains("regions"));
        QVERIFY(textsAt(15).contains("Between sites so far: 0 B"));
        QVERIFY(textsAt(17).contains("10 GB · 0.90 USD"));
        QCOMPARE(view().twinRowCount(), 1);
        QCOMPARE(view().twinCell(0, 1).text, "us");
        QCOMPARE(test::unreadableTexts(view()), QStringList());
    }

    void dataThatBreaksARuleIsNamed() {
        QVERIFY(open(kCopyBetweenClouds + ", 'privacy': {'rules': [{'tasks': 'make', 'regions': ['eu']}], 'enforce': false}"));
        QVERIFY(textsAt(17).contains("10 GB against the rules"));
    }

    void aDeviceShowsItsBatteryAndMovesToItsNewSite() {
        QVERIFY(open(
            "'platform': 'edge-fog-cloud', 'workload': {'tasks': [{'id': 'a', 'work': 5e12, 'on': ['cloud']}]}, 'edgeDevices': "
            "[{'on': 'device0', 'wattHours': 0.1, 'idleWatts': 1.8, 'moves': [{'at': 60, 'to': 'site1'}]}]"));
        const auto sideOfDevice = [&] {
            for (int y = view().height(); y > 0; y -= 8)
                for (int x = 0; x < view().width(); x += 8)
                    if (view().at(QPointF(x, y)).node() == NodeId(0)) return 2 * x / view().width();
            return -1;
        };
        QVERIFY(textsAt(50).contains("device0"));
        QVERIFY(view().describe(NodeId(0)).endsWith("Battery: 75 %"));
        QCOMPARE(sideOfDevice(), 0);
        studio().view().setCursor(Time::fromSeconds(70));
        QCOMPARE(sideOfDevice(), 1);
        QVERIFY(view().describe(NodeId(0)).endsWith("Handed over to site1; it began at site0"));
    }

    void theHeadlineOfRequestsGivesTheirTimeAndEnergy() {
        QVERIFY(
            open("'platform': 'edge-fog-cloud', 'workload': 'requests[devices=1,count=1]', 'scheduler': 'offload-local', "
                 "'edgeDevices': [{'on': 'device0'}]"));
        QTRY_COMPARE(window_->page().sentence().text, "1 of 1 requests are answered. A request takes 2.5 s on average.");
        QVERIFY(window_->page().sentence().detail.contains("10 J per request"));
    }

    void aSliderChangesOnlyItsCopyOfTheSites() {
        const ScenarioFile file = fileOfSiteKeys(kCopyBetweenClouds);
        ScenarioFile changed = file;
        QVERIFY(setNumber(changed, "platform.sites.1.nodes", 3));
        QCOMPARE((*resolveScenario(changed))->platform->nodeCount(), 4U);
        QCOMPARE((*resolveScenario(file))->platform->nodeCount(), 2U);
    }
};

LOOM_QT_TEST(TestRegionView)
#include "test_region_view.moc"
