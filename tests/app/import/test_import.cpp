// The importer's report and its assumptions, by real clicks.
#include <QClipboard>
#include <QComboBox>
#include <QLineEdit>
#include <QMessageBox>
#include <QTextBrowser>

#include "app/features/editor/pasted_workflow.h"
#include "app/session/study/input_watch.h"
#include "app/features/planning/planner.h"
#include "app/views/canvas/canvas.h"
#include "app/text/text.h"
#include "tests/app/support/opening_test.h"
#include "tests/app/support/plan_evidence.h"
#include "tests/app/support/qt_test.h"

using namespace loom;
using namespace loom::test;

class TestImport : public OpeningTest {
    Q_OBJECT

    QString reportText() { return child<QTextBrowser>("importReport")->toPlainText(); }
    void type(const char* name, const char* text) {
        auto* field = child<QLineEdit>(name);
        field->setFocus();
        field->selectAll();
        QTest::keyClicks(field, QLatin1String(text));
    }
    const Assumptions& assumed() { return std::get<FileReference>(document().model().file->workload).assume; }
    Planner& planner() { return studio().part<Planner>(); }
    bool waitForPlan() {
        window_->showView("plan-chart");
        return waitUntil([&] { return planner().answer() && !planner().busy(); });
    }
    bool openPlan(const QByteArray& table) {
        QSignalSpy opened(&studio(), &Studio::opened);
        window_->resize(1280, 720);
        window_->openPaths({write("night.csv", table)});
        return opened.wait(kHangTimeout) && waitForPlan();
    }
    bool ask(const char* field, const QByteArray& text) {
        type(field, text + '\r');
        return waitForPlan();
    }
    // Writes the file while another window is active.
    bool editElsewhere(const QByteArray& table) {
        QWidget other;
        other.show();
        other.activateWindow();
        if (!QTest::qWaitForWindowActive(&other) || !waitUntil([&] { return !studio().part<InputWatch>().looking(); })) return false;
        write("night.csv", table);
        return activate();
    }
    Canvas* planView(const char* key) { return qobject_cast<Canvas*>(window_->page().view(key)); }

private slots:
    void initTestCase() { QVERIFY(installLanguage(QStringLiteral("en"))); }
    void init() { QVERIFY(show()); }
    void cleanup() { closeWindow(); }

    void aWorkloadThatLeavesThingsOutShowsItsReport() {
        window_->openPaths({write(QStringLiteral("g.dot"), kGraph)});
        QVERIFY(openImportReport());
        const QString report = reportText();
        QVERIFY2(report.contains(QStringLiteral("2 tasks have no runtime and count as 0 s (first: b)")), qPrintable(report));
        QVERIFY2(report.contains(QStringLiteral("format: ")), qPrintable(report));
        QVERIFY(!report.contains(QStringLiteral("--assume")));
        const QString counts = child<QLabel>("importCounts")->text();
        QVERIFY2(counts.contains(QStringLiteral("3 tasks · 2 dependencies")), qPrintable(counts));
        click("importCopy");
        const QString copied = QApplication::clipboard()->text();
        QVERIFY2(copied.contains(QStringLiteral("g.dot")) && copied.contains(QStringLiteral("2 tasks have no runtime")), qPrintable(copied));
        QVERIFY(!child<QPushButton>("importApply")->isEnabled());  // nothing to change yet
        QVERIFY(close("importDialog"));
        // It stays with the document.
        QVERIFY(activate());
        QTest::keyClick(window_.get(), Qt::Key_I, Qt::ControlModifier);
        QVERIFY(dialog("importDialog") != nullptr);
        QCOMPARE(reportText(), report);
    }

    void assumptionsReadTheFileAgainAsOneStep() {
        window_->openPaths({write(QStringLiteral("g.dot"), kGraph)});
        QVERIFY(openImportReport());
        QVERIFY(waitForRun());
        const RunPtr before = studio().view().run();
        type("assumeRuntime", "10 s");
        QVERIFY(child<QPushButton>("importApply")->isEnabled());
        click("importApply");
        QVERIFY(waitUntil([&] { return document().undoStack().count() == 1; }));
        QVERIFY(waitForRun());
        QCOMPARE(assumed().runtime->seconds, 10.0);
        QVERIFY(studio().view().run() != before);
        QVERIFY2(reportText().contains(QStringLiteral("count as 10 s")), qPrintable(reportText()));
        QCOMPARE(studio().view().run()->scenario->graph->work(TaskId(1)), 10e9);
        QVERIFY(!child<QPushButton>("importApply")->isEnabled());
        // The mean of the known ones, with the keyboard.
        auto* rule = child<QComboBox>("assumeRule");
        rule->setFocus();
        QTest::keyClick(rule, Qt::Key_Down);
        QVERIFY(!child<QLineEdit>("assumeRuntime")->isEnabled());
        QTest::keyClick(child<QDialog>("importDialog"), Qt::Key_Return);
        QVERIFY(waitUntil([&] { return document().undoStack().count() == 2; }));
        QVERIFY(waitForRun());
        QCOMPARE(studio().view().run()->scenario->graph->work(TaskId(1)), 3e9);
        document().undoStack().undo();
        document().undoStack().undo();
        QCOMPARE(studio().view().run(), before);
        QVERIFY(assumed().empty());
        QVERIFY(child<QLineEdit>("assumeRuntime")->text().isEmpty());
        QVERIFY(reportText().contains(QStringLiteral("count as 0 s")));
    }

    void aWrongAssumptionIsSaidAtOnce() {
        window_->openPaths({write(QStringLiteral("g.dot"), kGraph)});
        QVERIFY(openImportReport());
        for (const auto& [field, text] : {std::pair("assumeRuntime", "10 furlongs"), std::pair("assumeSize", "much"),
                                          std::pair("assumeCores", "1.5"), std::pair("assumeSizeFactor", "0")}) {
            type(field, text);
            const auto* state = child<QLabel>("importState");
            QVERIFY2(state->isVisible() && state->text().contains(QStringLiteral("⚠")), text);
            QVERIFY(!child<QPushButton>("importApply")->isEnabled());
            child<QLineEdit>(field)->clear();
            QVERIFY(!state->isVisible());
        }
    }

    void anImpossibleAssumptionChangesNothing() {
        window_->openPaths({write(QStringLiteral("g.dot"), "digraph g { a; b; a -> b; }")});
        QVERIFY(openImportReport());
        QVERIFY(waitForRun());
        const Model before = document().model();
        child<QComboBox>("assumeRule")->setCurrentIndex(1);
        click("importApply");
        QVERIFY(dialog("openFailure") != nullptr);
        QVERIFY(child<QLabel>("failureCause")->text().contains(QStringLiteral("no runtime at all")));
        QVERIFY(document().model() == before);
        QVERIFY(!document().undoStack().canUndo() && !document().undoStack().canRedo());
        QVERIFY(child<QPushButton>("importApply")->isEnabled());  // to be tried otherwise
    }

    void scenariosHaveNothingToReport() {
        const QString path = folder_->filePath(QStringLiteral("s.json"));
        QVERIFY(saveScenarioFile(*plainScenario(), path.toStdString()).ok());
        QSignalSpy opened(&studio(), &Studio::opened);
        window_->openPaths({path});
        QVERIFY(opened.wait(kHangTimeout));
        QVERIFY(waitForRun());
        QVERIFY(child<QDialog>("importDialog") == nullptr);
        QTest::keyClick(window_.get(), Qt::Key_I, Qt::ControlModifier);
        QVERIFY(dialog("importDialog") != nullptr);
        QVERIFY(reportText().isEmpty());
        QVERIFY(!child<QPushButton>("importApply")->isEnabled() && !child<QPushButton>("importCopy")->isEnabled());
    }

    void theAssumedNodesFitTheWidestTask() {
        window_->openPaths({write("wide.csv", "task,hours,cores\na,1,8\n")});
        QVERIFY(openImportReport() && waitForRun());
        QCOMPARE(studio().scenario()->graph->cores(TaskId(0)), 8u);
    }

    void cellsOfASpreadsheetArePasted() {
        QApplication::clipboard()->setText("Task\tHours\tAfter\na\t1\tx\n");
        QTest::keyClick(window_.get(), Qt::Key_V, Qt::ControlModifier);
        QTRY_COMPARE(child<QLabel>("messageText")->text(), "Not pasted, line 2: no task is called 'x'");
        QApplication::clipboard()->setText("Task\tHours\tAfter\tCores\na\t1,5\t\t8\nb\t1\ta\t2\n");
        QTest::keyClick(window_.get(), Qt::Key_V, Qt::ControlModifier);
        QTRY_VERIFY(document().modified());
        QVERIFY(waitForRun());
        QCOMPARE(studio().simulated()->run->totals.lastCommit.seconds(), 9000.0);
        window_->showView("workflow-drawing");
        QApplication::clipboard()->setText("Task\tHours\tAfter\nc\t1\tb\n");
        QTest::keyClick(window_.get(), Qt::Key_V, Qt::ControlModifier);
        QTRY_VERIFY(child<QLabel>("messageText")->text().contains("among the pasted rows, no task is called 'b'"));
    }

    void aChangedWorkflowIsReadAgainUnderTheSameQuestion() {
        QVERIFY(openPlan("task,hours\na,1\nb,1\n") && ask("planDeadline", "3 h"));
        const PlanInputs asked = planner().inputs();
        QCOMPARE(planner().stored("mttr").toDouble(), asked.mttr);
        window_->page().findChild<QAction*>("keepPlan")->trigger();
        QVERIFY(waitForPlan() && window_->page().notice().startsWith("Kept in the scenario: 1 node"));
        QVERIFY(editElsewhere("task,hours\na,5\nb,1\n"));
        QTRY_VERIFY(child<QLabel>("messageText")->text().startsWith("night.csv has changed and was read again."));
        QVERIFY(waitForPlan() && waitForRun());
        QVERIFY(evidenceOn(window_->page()).text.contains("can finish within 3 h; at best"));
        QVERIFY(window_->page().sentence().detail.contains("The limit is the longest chain of tasks, 5 h from the start"));
        QCOMPARE(studio().simulated()->run->totals.lastCommit.seconds(), 5 * 3600.0);
        QVERIFY(planner().inputs() == asked);
        QVERIFY(window_->page().notice().contains("differs from the present one"));
        QVERIFY(editElsewhere("task,hours\na,five\n"));
        QTRY_VERIFY(child<QLabel>("messageText")->text().startsWith("night.csv has changed and cannot be used"));
        QVERIFY(editElsewhere("task,hours\na,5\nb,1\n"));
        QTRY_VERIFY(child<QLabel>("messageText")->text().startsWith("night.csv has changed and was read again."));
        while (document().undoStack().canUndo()) document().undoStack().undo();
        QVERIFY(waitForRun() && !document().modified());
        QCOMPARE(studio().simulated()->run->totals.lastCommit.seconds(), 5 * 3600.0);
    }

    void aChangeFoundDuringALoadIsReadAfterIt() {
        QVERIFY(openPlan("task,hours\na,1\n") && waitForRun());
        auto& watch = studio().part<InputWatch>();
        QTRY_VERIFY(!watch.looking());
        write("night.csv", "task,hours\na,5\n");
        watch.look();
        QTest::qSleep(200);  // handles no events, so the change is reported while the following load is in progress
        studio().engine().check(std::make_shared<const ScenarioFile>(*document().model().file));
        QTRY_VERIFY(child<QLabel>("messageText")->text().startsWith("night.csv has changed and was read again."));
        QVERIFY(waitForRun());
        QCOMPARE(studio().simulated()->run->totals.lastCommit.seconds(), 5 * 3600.0);
    }

    void aFileRewrittenWhileItIsOpenedIsReadAgain() {
        const auto rewrite = [&] {
            QTest::qSleep(50);  // longer than a tick of the file system's clock
            write("night.csv", "task,hours\na,5\n");
        };
        // The document changes after the load has read the file, and before the file is hashed.
        connect(&document(), &Document::modelChanged, this, rewrite, Qt::SingleShotConnection);
        window_->openPaths({write("night.csv", "task,hours\na,1\n")});
        QTRY_VERIFY(child<QLabel>("messageText")->text().startsWith("night.csv has changed and was read again."));
        QVERIFY(waitForRun());
        QCOMPARE(studio().simulated()->run->totals.lastCommit.seconds(), 5 * 3600.0);
    }

    void aChangeIsReadAfterTheLoadThatInterruptedIt() {
        QVERIFY(openPlan("task,hours\na,1\n") && waitForRun());
        auto& watch = studio().part<InputWatch>();
        QTRY_VERIFY(!watch.looking());
        bool interrupted = false;
        const QObject listener;
        connect(&studio().engine(), &Engine::busyChanged, &listener, [&] {
            if (studio().engine().loading() && !std::exchange(interrupted, true))
                studio().engine().check(std::make_shared<const ScenarioFile>(*document().model().file));
        });
        write("night.csv", "task,hours\na,5\n");
        watch.look();
        QTRY_VERIFY(child<QLabel>("messageText")->text().startsWith("night.csv has changed and was read again."));
        QVERIFY(waitForRun());
        QCOMPARE(studio().simulated()->run->totals.lastCommit.seconds(), 5 * 3600.0);
    }

    void pastedTasksKeepTheQuestion() {
        QVERIFY(openPlan("task,hours,cores\na,1,8\n") && ask("planNights", "5") && ask("planMttf", "2 days"));
        const PlanInputs asked = planner().inputs();
        QApplication::clipboard()->setText("Task\tHours\na\t3\nb\t3\n");
        QTimer discard;
        discard.callOnTimeout([&] {
            if (auto* box = window_->findChild<QMessageBox*>()) QTest::mouseClick(box->button(QMessageBox::Discard), Qt::LeftButton);
        });
        discard.start(20);
        window_->runCommand("pasteWorkflow");
        QTRY_VERIFY(planner().basis() && planner().basis()->tasks == 2);
        QVERIFY(waitForPlan() && planner().inputs() == asked);
    }

    void thePlanSaysOnlyWhatApplies() {
        QVERIFY(openPlan("task,minutes,memory (GB),after\na,70,24\nb,70,1\nc,70,1\nd,1,1,a\n"));
        studio().tryScheduler("heft");
        QVERIFY(waitForRun() && waitForPlan() && ask("planMemory", "8"));
        QVERIFY(window_->page().sentence().detail.contains("No number of nodes can run the job: a task needs 24 GB of memory."));
        QVERIFY(evidenceOn(window_->page()).detail.startsWith(
            "No number of nodes can run the job: a task needs 24 GB of memory. No goal was given, so this assumes "
            "'end within 90 min'. Today's cluster is assumed to have 4 nodes, with 4 cores in all."));
        QVERIFY(ask("planShare", "5h"));
        QTRY_VERIFY(child<QLabel>("planMistakes")->isVisible());
        QCOMPARE(child<QLabel>("planMistakes")->text(), "Runs within goals: Write a percentage, such as 95 %.");
        QCoreApplication::processEvents();
        // Each layout around the form takes a turn of the event loop to make room for the label.
        for (const QWidget* field : child<QLabel>("planMistakes")->parentWidget()->findChildren<QComboBox*>())
            QTRY_VERIFY2(field->parentWidget()->height() >= field->sizeHint().height(), qPrintable(field->objectName()));
        QVERIFY(ask("planShare", "90") && !child<QLabel>("planMistakes")->isVisible());
        QVERIFY(!planView("plan-report")->summary().contains("plans once"));
        QVERIFY(ask("planMemory", "64") && ask("planNights", "20") && ask("planMttf", "30 days"));
        QVERIFY(window_->page().notice().startsWith("heft plans once"));
        const QString report = planView("plan-report")->summary();
        QVERIFY2(report.contains("4 tasks from night.csv") && report.contains("heft plans once"), qPrintable(report));
        QVERIFY2(!report.contains("today") && !report.contains("crash"), qPrintable(report));
        QCOMPARE(planView("plan-report")->twinCell(0, 1).text, "140 min");
        QCOMPARE(planView("plan-report")->twinCell(1, 1).text, "71 min");
    }

    void commonMistakesAreSaidInChinese() {
        window_->setLanguage(QStringLiteral("zh_CN"));
        for (const char* rows : {"a;1;b\nb;1;a", "a;1;a", "a;x", "a;-1", "a;1 xy", "a;5 m", "a;1:30", "a;1.500", "a;1;b", "a;1\na;1", ";1", "a;1;b;c", "\"a", ""}) {
            const QString said = messageText(readPastedWorkflow(std::string("任务;耗时;依赖\n") + rows).error().cause);
            QVERIFY2(!said.contains(QRegularExpression("[a-z]{4}|not")), qPrintable(said));
        }
        window_->setLanguage(QStringLiteral("en"));
    }

    void theReportSpeaksChinese() {
        window_->setLanguage(QStringLiteral("zh_CN"));
        window_->openPaths({write(QStringLiteral("g.dot"), kGraph)});
        QVERIFY(openImportReport());
        QVERIFY2(reportText().contains(QString::fromUtf8("2 个任务没有运行时间，按 0 s 计（第一个：b）")), qPrintable(reportText()));
        QCOMPARE(child<QDialog>("importDialog")->windowTitle(), QString::fromUtf8("导入报告"));
        window_->setLanguage(QStringLiteral("en"));
    }
};

LOOM_QT_TEST(TestImport)
#include "test_import.moc"
