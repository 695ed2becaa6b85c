// Every kind of work says why its result has moved.
#include <QtTest>

#include "app/session/document/examples.h"
#include "app/session/document/scenario_numbers.h"
#include "app/session/engine/change_factors.h"
#include "app/text/language.h"
#include "sim/session/session.h"
#include "tests/app/support/opening_test.h"
#include "tests/app/support/qt_test.h"

using namespace loom;

class TestChangeReasons : public test::OpeningTest {
    Q_OBJECT

    bool openExample(const QString& name) {
        if (!show()) return false;
        studio().adopt(readCompiledIn((exampleFiles() + galleryFiles()).filter(name).first()), {});
        return waitForRun();
    }
    QString said() { return window_->page().sentence().text + ' ' + window_->page().sentence().detail; }

private slots:
    void initTestCase() { QVERIFY(installLanguage("en")); }
    void cleanup() { closeWindow(); }

    void aFactorMustMoveVisiblyAndInTheRightDirection() {
        const ChangeFactor longer{{}, 2, 1}, falls{Text("a"), 1, 2}, hidden{Text("b"), 1.0001, 1},
            helpsLess{Text("c"), 1, 2, MeasureUnit::number, true};
        QVERIFY(reasonAmongFactors(longer, {falls, hidden}).empty() && reasonAmongFactors(hidden, {helpsLess}).empty());
        QCOMPARE(reasonAmongFactors(longer, {falls, hidden, helpsLess}).english(), "One reason is that c.");
        QCOMPARE(reasonAmongParts({{Text("a"), 0, 4}, {Text("b"), 3, 0}, {Text("c"), 2, 0}}).english(),
                 "The main reason is that b.");
    }

    void aChangedNumberGetsItsReason_data() {
        QTest::addColumn<QString>("example");
        QTest::addColumn<double>("value");
        QTest::addColumn<QString>("reason");
        QTest::newRow("platform.nodes") << "04-fraud" << 10.0 << "the job can process";
        QTest::newRow("platform.fogCores") << "05-traffic" << 4.0
                                           << "cores of a fog node” at 4 instead of 2. The main reason is that a request";
        QTest::newRow("system.checkpointInterval") << "06-smart" << 30.0 << "events are read again";
        QTest::newRow("edgeDevices.0.tail") << "08-edge" << 0.1 << "after transfers";
        QTest::newRow("system.maxNumSeqs") << "52-" << 8.0 << "a request waits for";
        QTest::newRow("platform.bandwidth") << "35-" << 1e7 << "on the critical path, waiting for data";
        QTest::newRow("system.lead") << "39-" << 1.0 << "an item gets";
    }
    void aChangedNumberGetsItsReason() {
        QFETCH(QString, example);
        QFETCH(double, value);
        QFETCH(QString, reason);
        QVERIFY(openExample(example));
        document().editFile("edit", [&](ScenarioFile& file) { QVERIFY(setNumber(file, QTest::currentDataTag(), value)); });
        QVERIFY(waitForRun());
        QTRY_VERIFY2(said().contains(reason), qPrintable(said()));
    }

    void aQueueNamesItsOrderOrItsLoad() {
        QVERIFY(openExample("19-"));
        studio().tryScheduler("fcfs");
        QTRY_VERIFY2(said().contains("jobs that overtake an earlier one is 0 instead of"), qPrintable(said()));
        document().editFile("nodes", [](ScenarioFile& file) { setNumber(file, "platform.nodes", 16); });
        QTRY_VERIFY2(said().contains("the arriving jobs need"), qPrintable(said()));
    }

    void aRepairIsNamedAndEndsTheComplaint() {
        QVERIFY(openExample("02-image"));
        document().editFile("cut", [](ScenarioFile& file) { file.failures.cuts = {{"storage", Time::fromSeconds(0.1)}}; });
        QTRY_VERIFY2(said().contains("storage, which is cut off for good"), qPrintable(said()));
        QVERIFY(!child<QWidget>("messageBar")->isVisible());
        document().editFile("repair", [](ScenarioFile& file) { file.failures.cuts[0].repair = Time::fromSeconds(0.9); });
        QTRY_VERIFY2(said().startsWith("The repair of storage came at 1 s."), qPrintable(said()));
        QVERIFY(!said().contains("Only in") && !child<QWidget>("messageBar")->isVisible());
    }

    void aProtocolCountsItsLostMessages() {
        QVERIFY(openExample("51-"));
        studio().injectFault({NodeId(1), Time::fromSeconds(1)});
        QTRY_VERIFY2(said().contains(QRegularExpression("down miss \\d+ messages instead of 0. Compared")), qPrintable(said()));
    }

    void aProtocolNamesOnlyCausesThatItsRunsShow() {
        const auto runOf = [](const std::string& star, const std::string& keys) {
            // With ' for ", since moc cannot read raw strings.
            std::string text = "{'clusterloom': 1, 'until': '5 s', 'programs': [{'name': 'log', 'run': 'raft'}], " + keys +
                               "'platform': 'star[" + star + "]'}";
            std::ranges::replace(text, '\'', '"');
            RunControl control;
            return *simulate(*resolveScenario(*parseScenario(text, {})), control);
        };
        const std::string five = "nodes=5,latency=5ms";
        const auto crashOf = [&](const std::string& node) {
            return runOf(five, "'failures': {'crashes': [{'at': '2 s', 'node': '" + node + "'}]},");
        };
        const RunPtr calm = runOf(five, "");
        const auto why = [&](const RunPtr& run) { return QString::fromStdString(featureReasonOf(*run, *calm).english()); };
        QVERIFY(why(crashOf("n2")).contains("because n2 went down in the role “leader”, which n4 took 985 ms later."));
        QVERIFY(why(crashOf("n0")).contains("because nodes that are down miss 30 messages instead of 0."));
        QVERIFY(why(runOf("nodes=7,latency=5ms", ""))
                    .contains("7 processes instead of 5, the number of “heartbeat” messages is 228"));
        QVERIFY(why(runOf("nodes=5,latency=10ms", "")).contains("because a message takes 20 ms instead of 10 ms"));
        QVERIFY(why(runOf(five, "'seed': 5,")).startsWith("Compared with the baseline"));
        const QString dropped = why(runOf(five, "'failures': {'messages': [{'to': 'log.n0', 'loss': 1, 'most': 1}]},"));
        QVERIFY2(dropped.startsWith("n2 still becomes “leader”, at "), qPrintable(dropped));
        QCOMPARE(why(calm), "");
    }
};

LOOM_QT_TEST(TestChangeReasons)
#include "test_change_reasons.moc"
