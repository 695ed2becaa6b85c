// "Why here?" after a crash: the inspector speaks of the decision that counts at the cursor's time, and of what was lost.
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QSignalSpy>
#include <QTableView>
#include <QTemporaryDir>
#include <QTest>

#include "app/session/studio/run_headline.h"
#include "app/session/workspace/workspace_file.h"
#include "app/style/theme.h"
#include "app/text/language.h"
#include "app/views/inspector/inspector_panel.h"
#include "core/files/runfile/load_scenario.h"
#include "tests/app/support/network_studio.h"
#include "tests/app/support/qt_test.h"
#include "tests/app/support/reference_files.h"
#include "tests/app/support/shaped_window.h"

namespace loom {

namespace {

// It has saved at 3 s and 6 s when the node of its second part dies at 7 s.
const char* const kWideAndSaved = R"("scheduler": "fifo", "failures": {"crashes": [{"node": "n1", "at": 7}]},
    "workload": {"tasks": [{"id": "wide", "work": 10, "parts": 2, "save": {"every": 3}}]})";
const char* const kGang = R"("scheduler": "fifo", "failures": {"crashes": [{"node": "n1", "at": 2}]},
    "workload": {"tasks": [{"id": "<b>a", "work": 4, "together": "g"}, {"id": "b", "work": 4, "together": "g"}]})";
const char* const kHosted = R"("scheduler": {"use": "fifo", "on": "n2"},
    "failures": {"crashes": [{"node": "n2", "at": 2, "repair": 3}]}, "workload": {"tasks": [{"id": "a", "work": 4}]})";

}  // namespace

class TestTaskReasons : public QObject {
    Q_OBJECT

private:
    std::unique_ptr<Studio> studio_;
    std::unique_ptr<InspectorPanel> panel_;

    QString text(const char* label) { return panel_->findChild<QLabel*>(QString::fromLatin1(label))->text(); }
    QStringList compared() {
        QStringList nodes;
        const QAbstractItemModel* model = panel_->findChild<QTableView*>(QStringLiteral("whyTable"))->model();
        for (int row = 0; row < model->rowCount(); ++row) nodes << model->index(row, 0).data().toString();
        return nodes;
    }
    [[nodiscard]] TaskId task(const char* name) const { return *studio_->view().run()->scenario->graph->find(name); }
    QString headline() { return runHeadline(*studio_).text; }
    bool settle() {
        const bool there = test::waitForRun(*studio_);
        studio_->playback().setPlaying(false);
        return there;
    }
    bool openCrashExample() {
        studio_->adopt(std::make_shared<const ScenarioFile>(
                           loadScenarioFile(test::sourcePath("examples/05-node-crash/scenario.json")).value()),
                       {});
        return settle();
    }
    // One task of 10 s on one node.
    bool openOneTask() {
        const char* json = R"({"clusterloom": 1, "scheduler": "fifo", "platform": {"nodes": [{"id": "n", "speed": 1}]},
            "workload": {"tasks": [{"id": "a%1", "work": 10}]}})";
        studio_->adopt(std::make_shared<const ScenarioFile>(parseScenario(json, "").value()), {});
        return settle();
    }

private slots:
    // The canonical graph under HEFT: t5 runs on P3 from 28 s on, and a click crashes P3 at 30 s.
    void init() {
        studio_ = std::make_unique<Studio>();
        panel_ = std::make_unique<InspectorPanel>(studio_.get());
        panel_->resize(366, 700);
        panel_->show();
        QVERIFY(QTest::qWaitForWindowExposed(panel_.get()));
        const Result<ScenarioFile> file = loadScenarioFile(test::sourcePath("examples/01-canonical-graph/scenario.json"));
        QVERIFY(file.ok());
        studio_->adopt(std::make_shared<const ScenarioFile>(*file), {});
        QVERIFY(test::waitForRun(*studio_));
        studio_->playback().setPlaying(false);
        studio_->view().setCursor(Time::fromSeconds(30));
        studio_->view().select(studio_->view().run()->scenario->platform->find("P3"));
        auto* crash = panel_->findChild<QPushButton*>(QStringLiteral("inspectorCrash"));
        QTRY_VERIFY(crash->isVisible());
        const RunPtr before = studio_->view().run();
        QTest::mouseClick(crash, Qt::LeftButton);
        QTRY_VERIFY(studio_->view().run() != before);
        QVERIFY(test::waitForRun(*studio_));
        studio_->playback().setPlaying(false);
        studio_->view().select({});
    }
    void cleanup() {
        panel_.reset();
        studio_.reset();
        QVERIFY(installLanguage(QStringLiteral("en")));
    }

    void theDecisionFollowsTheCursor() {
        studio_->view().setCursor(Time::fromSeconds(31));
        studio_->view().select(task("t5"));
        QTRY_VERIFY2(text("whyTitle").contains(QStringLiteral("Recovery at 30 s")), qPrintable(text("whyTitle")));
        QVERIFY2(!compared().contains(QStringLiteral("P3")), "a dead node is compared with nobody");
        QCOMPARE(compared().size(), 2);
        QVERIFY2(text("whyRule").contains(QStringLiteral("At 30 s P3 went down and ended the attempt that had begun at 28 s.")),
                 qPrintable(text("whyRule")));
        studio_->view().setCursor(Time::fromSeconds(29));
        QTRY_VERIFY2(text("whyTitle").contains(QStringLiteral("Decision")), qPrintable(text("whyTitle")));
        QVERIFY(compared().contains(QStringLiteral("P3")));
        QVERIFY2(text("whyRule").contains(QStringLiteral("Its rank_u is 69.")), qPrintable(text("whyRule")));
        QVERIFY(!text("whyRule").contains(QStringLiteral("went down")));
    }

    void aTaskThatRunsAgainSaysWhyAndWhere() {
        studio_->view().setBookmarks({{Time::zero(), {}}});
        QVERIFY(openCrashExample());
        QVERIFY(studio_->view().bookmarks().empty());
        QCOMPARE(headline(), "n2 crashed at 20 s. The job ends at 57.6 s instead of 45.5 s.");
        studio_->view().setCursor(Time::fromSeconds(41));
        studio_->view().select(task("map_18"));
        LOOM_TRY_CONTAINS(text("whyAgain"), "At 20 s n2 went down; the task was waiting there and had not begun.");
        LOOM_TRY_CONTAINS(text("whyElsewhere"), "Here n2 was down at 35.6 s.");
        studio_->view().select(task("map_2"));
        LOOM_TRY_CONTAINS(text("whyAgain"), "stored only on n2, which went down at 20 s, and 8 reduce tasks still needed it.");
        QCOMPARE(text("inspectorTitle"), "<b>map_2 runs again, on n1</b>");
        LOOM_TRY_CONTAINS(text("whyThere"), "At 35.6 s fifo chose it by this rule: the first task in the queue");
        for (const bool open : {false, true}) {
            for (const char* name : {"whyRule", "inspectorFacts"}) QCOMPARE(panel_->findChild<QLabel*>(name)->isVisible(), open);
            QTest::mouseClick(panel_->findChild<QAbstractButton*>("whyDetails"), Qt::LeftButton);
        }
        QTest::mouseClick(panel_->findChild<QPushButton*>("whyCompared"), Qt::LeftButton);
        QVERIFY(panel_->findChild<QTableView*>("whyTable")->isVisible());
        auto* way = panel_->findChild<QTableView*>("taskWay");
        QCOMPARE(way->model()->index(4, 2).data().toString(), "goes to n1, loads 64 MB");
        QTest::mouseClick(way->viewport(), Qt::LeftButton, {}, way->visualRect(way->model()->index(3, 0)).center());
        QCOMPARE(studio_->view().cursor(), Time::fromSeconds(20));
        QTRY_COMPARE(text("inspectorTitle"), "<b>map_2 is to run again, on n1</b>");

        const RunPtr before = studio_->view().run();
        panel_->findChild<QPushButton*>("whyTryRule")->menu()->actions().front()->menu()->actions().front()->trigger();
        QVERIFY(settle());
        QCOMPARE(studio_->view().ghost(), before);
        QVERIFY(headline().startsWith("With heft instead of fifo, the job "));
        LOOM_TRY_CONTAINS(text("whyThere"), "At 20 s the plan was repaired");
    }

    void draggingACrashIsOneStepAgainstTheRunWithoutIt() {
        QVERIFY(openCrashExample());
        const RunPtr crashed = studio_->view().run(), ghost = studio_->view().ghost();
        for (const int second : {25, 30}) {
            studio_->faults().moveCrash(0, Time::fromSeconds(second), second == 30);
            QTRY_VERIFY(headline().startsWith(QStringLiteral("n2 crashed at %1 s.").arg(second)));
            QCOMPARE(studio_->view().ghost(), ghost);
        }
        QCOMPARE(studio_->document().undoStack().count(), 1);
        studio_->document().undoStack().undo();
        QCOMPARE(studio_->view().run(), crashed);
        QCOMPARE(studio_->view().ghost(), ghost);
        studio_->faults().removeCrash(1);
        QCOMPARE(studio_->view().run(), crashed);
        studio_->faults().removeCrash(0);
        QCOMPARE(studio_->view().run(), ghost);
        QVERIFY(runHeadline(*studio_).detail.startsWith("Only in the baseline: n2 crashed at 20 s. In the baseline, "));
        studio_->display().compareWith(-1);
        QCOMPARE(headline(), "A node crash: fifo finishes 40 tasks on 8 nodes in 45.5 s.");
    }

    void aNodeThatIsDownCannotFailAgain() {
        QVERIFY(openCrashExample());
        QSignalSpy notices(studio_.get(), &Studio::notice);
        studio_->injectFault({studio_->view().run()->scenario->platform->find("n2"), Time::fromSeconds(30)});
        QCOMPARE(studio_->document().undoStack().count(), 0);
        QCOMPARE(notices.value(0).value(0).toString(), "n2 is already down at 30 s.");
    }

    void aRecoveredCrashIsShownAgainstTheRunWithoutIt() {
        const QString before = headline();
        QVERIFY(before.contains("instead of 80 s"));
        const QTemporaryDir folder;
        QVERIFY(WorkspaceWriter(folder.path()).write(studio_->workspace()).ok());
        Studio recovered;
        recovered.restore(readWorkspace(folder.path()).value());
        QTRY_COMPARE(runHeadline(recovered).text, before);
        QCOMPARE(recovered.runs().entries().size(), std::size_t{2});
    }

    void everyFaultHasItsSentence() {
        using Kind = FaultRequest::Kind;
        for (const auto& [kind, sentence] :
             {std::pair(Kind::slowDown, "n became 4 times slower at 2 s. The job ends at 34 s instead of 10 s."),
              std::pair(Kind::pause, "n paused at 2 s for 1 s. The job ends at 11 s instead of 10 s."),
              std::pair(Kind::crashAndRepair, "n crashed at 2 s. The job ends at 13 s instead of 10 s."),
              std::pair(Kind::crash, "The run cannot end: it stops at 2 s.")}) {
            QVERIFY(openOneTask());
            emit studio_->view().faultRequested({NodeId(0), Time::fromSeconds(2), kind});
            QVERIFY(settle());
            QCOMPARE(headline(), sentence);
        }
        QCOMPARE(runHeadline(*studio_).detail, "1 of 1 tasks remain; a%1 has no live node to run on. n crashed at 2 s.");
        QVERIFY(installLanguage(QStringLiteral("zh_CN")));
        QCOMPARE(runHeadline(*studio_).detail,
                 QStringLiteral("1 个任务中还剩 1 个；没有可运行 a%1 的存活节点。n 在 2 s 时崩溃。"));
    }

    void itIsSaidInChinese() {
        QVERIFY(installLanguage(QStringLiteral("zh_CN")));
        studio_->view().setCursor(Time::fromSeconds(31));
        studio_->view().select(task("t3"));
        QTRY_VERIFY2(text("whyRule").contains(QString::fromUtf8("30 s 时它的输出随 P3 丢失，而 t7 仍然需要：重新执行。")),
                     qPrintable(text("whyRule")));
    }

    void aWideJobIsOneBarAndGoesOnFromItsSavedState() {
        test::ShapedWindow window;
        QVERIFY(window.open(kWideAndSaved));
        window.studio().display().compareWith(-1);  // thin lanes would stand between the rows
        window.studio().view().setCursor(Time::fromSeconds(1));
        const QImage image = window.gantt()->grab().toImage();
        for (QPoint at = window.onBar(0, 5); at.y() < window.onBar(1, 5).y(); ++at.ry())
            QCOMPARE(image.pixelColor(at), Theme::instance().style(TaskState::running).fill);
        QVERIFY(window.settle());
        LOOM_TRY_CONTAINS(window.tipAt(window.onBar(2, 9)), "resumes from 60 %");
        window.click(window.onBar(2, 9));
        LOOM_TRY_CONTAINS(window.label("whyRule"), "At 7 s n1 went down and ended the attempt that had begun at 0 s.");
        LOOM_TRY_CONTAINS(window.label("whyRule"), "At 7 s it began on 2 nodes at once: n0, n2.");
        LOOM_TRY_CONTAINS(window.label("whyRule"), "At 7 s it went on from 60 % on n0, with the state saved at 6 s.");
    }

    void whatWasStoppedSaysWhy() {
        test::ShapedWindow window;
        QVERIFY(window.open(kGang));
        LOOM_TRY_CONTAINS(window.tipAt(window.onBar(0, 1)), "&lt;b&gt;a");
        LOOM_TRY_CONTAINS(window.tipAt(window.onBar(0, 1)).simplified(), "stopped: another task of its group failed");
        window.click(window.onBar(0, 1));
        LOOM_TRY_CONTAINS(window.label("whyRule"), "At 2 s it was stopped on n0, because b of its group failed.");
        QVERIFY(window.open(kHosted));
        LOOM_TRY_CONTAINS(window.tipAt(window.onBar(0, 1)), "stopped: its scheduler was lost");
        LOOM_TRY_CONTAINS(window.tipAt(window.onNote(1)), "fifo on n2");
        LOOM_TRY_CONTAINS(window.tipAt(window.onNote(3)), "The scheduler went down with n2.\n2 s to 5 s");
        window.click(window.onBar(0, 7));
        LOOM_TRY_CONTAINS(window.label("whyRule"), "At 2 s its scheduler was lost with n2: the whole graph starts again.");
    }
};

LOOM_QT_TEST(TestTaskReasons)

}  // namespace loom

#include "test_task_reasons.moc"
