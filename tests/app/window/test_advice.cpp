// The overview of a user's own file at 1280x720, and the way there.
#include <QComboBox>

#include "app/features/analysis/advice_picture.h"
#include "app/features/analysis/advice_view.h"
#include "app/features/pictures/course/drawing_svg.h"
#include "app/views/canvas/task_groups.h"
#include "app/views/cluster/cluster_view.h"
#include "app/views/timeline/schedule_canvas.h"
#include "tests/app/support/opening_test.h"
#include "tests/app/support/qt_test.h"

using namespace loom;

class TestAdvice : public test::OpeningTest {
    Q_OBJECT

    AdviceView& advice() { return *child<AdviceView>("adviceView"); }
    double makespan() { return studio().digest()->metrics.makespan; }
    // The bars of the timeline's first row, by the second line of their tooltips.
    QStringList barsOfPath() {
        window_->finishRendering();
        const TimeScene& scene = child<ScheduleCanvas>("scheduleCanvas")->scene();
        QStringList bars;
        for (const auto& [bar, box] : scene.bars)
            if (scene.source.outline().rows[bar.place.row].isHead) bars << scene.source.describe(bar).section('\n', 1, 1);
        return bars;
    }

private slots:
    // Four nodes take "fetch" for 2 s and then four "align" for 10 s. The fifth follows, and "report" ends at 23 s.
    void init() {
        QVERIFY(installLanguage("en"));
        QVERIFY(show());
        window_->resize(1280, 720);
        QByteArray dot = R"(digraph g { fetch [size="2e9"]; report [size="1e9"];)";
        for (const char* task : {"align_1", "align_2", "align_3", "align_4", "align_5"})
            dot += QByteArray(R"( @ [size="10e9"]; fetch -> @; @ -> report;)").replace('@', task);
        QSignalSpy opened(&studio(), &Studio::opened);
        window_->openPaths({write("own.dot", dot + "}")});
        QVERIFY(opened.wait(test::kHangTimeout) && waitForRun());
        studio().playback().toEnd();
    }
    void cleanup() { closeWindow(); }

    void aWorkflowOpensWithTheAnswerOfAnalyze() {
        QCOMPARE(window_->page().viewsInSight().join(' '), "timeline graph cluster advice");
        QCOMPARE(document().effective()->scheduler.name, "fifo");
        QCOMPARE(window_->page().sentence().text, "On 4 nodes under fifo, the run takes 23 s; the load limits it, mostly align.");
        QCOMPARE(colorBy(), ColorBy::kind);
        QCOMPARE(child<QComboBox>("sceneCombo")->currentText(), "Overview");
        QVERIFY(child<QComboBox>("sceneCombo")->findText("Throughput") >= 0);
    }

    // Eight tasks take 10 s each on two workers, and 12 s on four.
    void twoRunsOpenTogetherAndShowTheirScaling() {
        QStringList paths;
        for (const auto& [workers, seconds] : {std::pair(2, 10), {4, 12}}) {
            QString log = "# ninja log v5\n";
            for (int task = 0, start = 0; task < 8; start = ++task / workers * seconds)
                log += QString("%1\t%2\t0\tf%3.o\t%3\n").arg(1000 * start).arg(1000 * (start + seconds)).arg(task);
            paths << write(QString("on%1.ninja_log").arg(workers), log.toUtf8());
        }
        QSignalSpy opened(&studio(), &Studio::opened);
        window_->openPaths(paths);
        QVERIFY(opened.wait(test::kHangTimeout) && waitForRun());
        QTRY_COMPARE_WITH_TIMEOUT(window_->page().sentence().text,
                                  "2 times the cores made the recorded run 1.7 times as fast: tasks slow each other.",
                                  test::kHangTimeout);
        QCOMPARE(window_->page().viewsInSight().join(' '), "advice");
        QCOMPARE(makespan(), 24);
    }

    // ALIGN takes 10 min on 9 cores and SORT 10 min on one, in four waves.
    void workCountsTheCoresAndTheCurveMarksBestCases() {
        QString trace = "name\tstatus\tcpus\tsubmit\tduration\trealtime\n";
        for (int wave = 0; wave < 4; ++wave)
            for (const auto& [step, cores] : {std::pair("ALIGN", 9), {"SORT", 1}})
                trace += QString("%1 (s%2)\tCOMPLETED\t%3\t2026-11-03 10:%4:00.000\t10m\t10m\n")
                             .arg(step)
                             .arg(wave)
                             .arg(cores)
                             .arg(10 * wave + 10);
        QSignalSpy opened(&studio(), &Studio::opened);
        window_->openPaths({write("trace.txt", trace.toUtf8())});
        QVERIFY(opened.wait(test::kHangTimeout) && waitForRun());
        const std::vector<double> work = workOfKinds(*studio().view().run()->scenario->graph);
        QCOMPARE(std::ranges::max(work), 9 * std::ranges::min(work));
        QTRY_VERIFY_WITH_TIMEOUT(advice().analysis() != nullptr, test::kHangTimeout);
        picture::Drawing out({0, 0, 900, 600}, picture::svgTypeface(Language::english));
        drawAdvice(out, *advice().analysis());
        QVERIFY(std::ranges::any_of(out.shapes(), [](const picture::Shape& shape) { return shape.text.starts_with("≥ "); }));
    }

    void aLongNoticeCoversNoPartOfThePage() {
        emit studio().notice(QString("Something has happened. ").repeated(20));
        const auto* bar = child<QWidget>("messageBar");
        QTRY_VERIFY(window_->page().mapTo(&*window_, QPoint(0, window_->page().height())).y() <= bar->y());
    }

    void theTimelineBeginsWithThePathAndItsWaits() {
        QCOMPARE(barsOfPath(), QStringList({"runs: 2 s", "waiting for a core: 10 s", "runs: 10 s", "runs: 1 s"}));
        child<QAction>("criticalPath")->trigger();
        QCOMPARE(barsOfPath(), QStringList());
    }

    // The plan sends the data as soon as it is made, for 5 s, while "long" has the core.
    void aPlannedTransferComesBeforeTheWaitForACore() {
        QSignalSpy opened(&studio(), &Studio::opened);
        window_->openPaths(
            {write("plan.json", R"({"clusterloom": 1, "scheduler": "heft", "platform": "star[nodes=2,bandwidth=1GBps,latency=0]",
            "workload": {"tasks": [{"id": "a", "work": "2 Gflop", "on": "n0"}, {"id": "long", "work": "20 Gflop", "on": "n1"},
                                   {"id": "b", "work": "1 Gflop", "on": "n1"}],
                         "edges": [{"from": "a", "to": "b", "bytes": "5 GB"}]}})")});
        QVERIFY(opened.wait(test::kHangTimeout) && waitForRun());
        QCOMPARE(barsOfPath(), QStringList({"runs: 2 s", "waiting for data: 5 s", "waiting for a core: 13 s", "runs: 1 s"}));
        studio().playback().setPlaying(false);
        for (const auto& [seconds, state] : {std::pair(4, "waiting for data"), {10, "waiting for a core"}}) {
            studio().view().setCursor(Time::fromSeconds(seconds));
            QCOMPARE(qobject_cast<Canvas*>(window_->page().view("graph"))->twinCell(2, 1).text, state);
        }
    }

    void aScenarioWithoutASchedulerMeansHeft() {
        QSignalSpy opened(&studio(), &Studio::opened);
        window_->openPaths({write("wide.json", R"({"clusterloom": 1, "workload": "fork-join[width=400]"})")});
        QVERIFY(opened.wait(test::kHangTimeout) && waitForRun());
        QCOMPARE(window_->page().viewsInSight().join(' '), "timeline graph cluster advice");
        QCOMPARE(document().effective()->scheduler.name, "heft");
        QVERIFY(!document().modified() && window_->page().sentence().text.endsWith("the load limits it, mostly branch."));
    }

    void oneRunOfAPipelineIsAWorkflow() {
        QSignalSpy opened(&studio(), &Studio::opened);
        window_->openPaths({write("tasks.csv",
                                  "dag_id,task_id,start_date,end_date\n"
                                  "shop,load,2026-03-01 10:00:00,2026-03-01 10:01:00\n"
                                  "shop,mail,2026-03-01 10:01:00,2026-03-01 10:01:10\n")});
        QVERIFY(opened.wait(test::kHangTimeout) && waitForRun());
        QVERIFY2(window_->page().sentence().text.endsWith("mostly load."), qPrintable(window_->page().sentence().text));
    }

    void theDoorToAComparisonOpensAnExampleForIt() {
        window_ = std::make_unique<MainWindow>(Remember::no);
        window_->show();
        click("compareLink");
        QVERIFY(waitForRun());
        QTRY_VERIFY(window_->page().viewsInSight().contains("compare"));
    }

    void theClusterShortensNamesAndDropsNone() {
        QSignalSpy opened(&studio(), &Studio::opened);
        window_->openPaths({write("names.json", R"({"clusterloom": 1, "scheduler": "fifo",
            "platform": {"nodes": [{"id": "gke-production-default-pool-1a2b3c4d-x7ka"}, {"id": "b"}, {"id": "c"}, {"id": "d"}],
                         "links": {"star": {"bandwidth": "1 Gbps"}}},
            "workload": {"tasks": [{"id": "read I/O", "work": "5 Gflop"}]}})")});
        QVERIFY(opened.wait(test::kHangTimeout) && waitForRun());
        studio().playback().setPlaying(false);
        studio().view().setCursor(Time::fromSeconds(2));
        QString texts;
        for (const picture::Shape& shape : child<ClusterView>("clusterView")->drawing().shapes())
            texts += QString::fromStdString(shape.text);
        QVERIFY2(texts.contains("x7ka") && texts.contains("read I/O"), qPrintable(texts));
    }

    void aClickTriesEachChangeAndGivesThePromisedTime() {
        QCOMPARE(advice().twinCell(0, 0).text, "Use 5 nodes");
        for (int row = 0; row < advice().twinRowCount(); ++row) {
            advice().repaint();
            const double promised = advice().twinCell(row, 1).bare.toDouble();
            QTest::mouseClick(&advice(), Qt::LeftButton, {}, advice().twinRect(row).center().toPoint());
            QVERIFY(waitForRun());
            QCOMPARE(makespan(), promised);
            const QString said = window_->page().sentence().text;
            QVERIFY2(said.startsWith("With ") && said.contains("23 s"), qPrintable(said));
            child<QAction>("undo")->trigger();
            QVERIFY(waitForRun());
            QCOMPARE(makespan(), 23);
            QVERIFY(window_->page().sentence().text.startsWith("On 4 nodes under fifo, the run takes 23 s"));
        }
    }
};

LOOM_QT_TEST(TestAdvice)

#include "test_advice.moc"
