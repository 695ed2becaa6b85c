// The pages Failures, Scheduler and Text and the what-if sliders, in the window. The job is one task of 10 s on one node.
#include "app/features/panels/whatif_panel.h"
#include "app/session/workspace/workspace_file.h"
#include "app/text/language.h"
#include "app/text/scheduler_text.h"
#include "app/text/text.h"
#include "app/views/form/quantity_edit.h"
#include "core/base/file.h"
#include "core/features/alerts/scenario/alert_sentence.h"
#include "tests/app/build/build_room.h"
#include "tests/app/support/answer_dialogs.h"
#include "tests/app/support/menu_clicks.h"
#include "tests/app/support/qt_test.h"
#include "tests/app/support/reference_files.h"

namespace loom {

class TestBuildPages : public test::BuildRoom {
    Q_OBJECT

    void killAndRecover() {
        const QTemporaryDir folder;
        QVERIFY(studio().workspace().unsaved() && WorkspaceWriter(folder.path()).write(studio().workspace()));
        init();
        studio().restore(readWorkspace(folder.path()).value());
    }

private slots:
    void init() {
        window_.reset();
        installLanguage("en");
        window_ = std::make_unique<MainWindow>(Remember::no);
        auto job = std::make_shared<ScenarioFile>();
        job->scheduler = {"fifo", {}};
        job->platform = parseSpec("star[nodes=1,speed=1Gf]").value();
        InlineTask& task = job->workload.emplace<InlineWorkload>().tasks.emplace_back();
        task.id = "a";
        task.work = 1e10;
        studio().adopt(job, {});
        window_->resize(1440, 820);
        window_->showView("failures");
        window_->show();
        QVERIFY(QTest::qWaitForWindowActive(window_.get()));
        QCOMPARE(sentence(), "Your job takes 10 s on this cluster.");
    }
    void cleanup() { window_.reset(); }

    // 4 s are lost, the repair takes 3 s, then the task runs again.
    void aFailureIsTypedEditedAndTakenBack() {
        enter("typedFailure", "n0 dies at 4 s for 3 s");
        QCOMPARE(sentence(), "Your job takes 17 s on this cluster. Before “n0 dies at 4 s for 3 s” it took 10 s.");
        const auto* counts = child<QTableWidget>("failureCounts");
        QCOMPARE(counts->item(0, 1)->text(), "1");
        QCOMPARE(counts->item(counts->rowCount() - 2, 1)->text(), "4 s");
        undo();
        QVERIFY(file().failures.empty());
        child<QAction>("redoChange")->trigger();
        enter("failures.crashes.0.repair", "1 min");
        QCOMPARE(makespan(), 74.0);
        undo();
        QCOMPARE(makespan(), 17.0);
        enter("failures.crashes.0.at", "soon");
        auto* at = child<QuantityEdit>("failures.crashes.0.at");
        QVERIFY(at->wrong().startsWith("Write a time") && !window_->page().applyEdits());
        QTest::keyClick(at, Qt::Key_Escape);
        QTest::keyClick(at, Qt::Key_Up);
        QCOMPARE(makespan(), 18.0);
        QTest::keyClick(at, Qt::Key_Tab);
        QCOMPARE(QApplication::focusWidget()->objectName(), "failures.crashes.0.repair");
        click("failures.crashes.0/remove");
        QCOMPARE(makespan(), 10.0);
        const auto* changes = child<QTableWidget>("changeTable");
        QCOMPARE(changes->rowCount(), 3);
        QTest::mouseClick(changes->viewport(), Qt::LeftButton, {}, changes->visualItemRect(changes->item(1, 2)).center());
        QCOMPARE(makespan(), 17.0);
    }

    void everyKindOfFailureCanBeAdded() {
        studio().open({test::sourceFile("examples/13-raft-partition/scenario.json")});
        show("failures");
        child<QAction>("removeFailures")->trigger();
        for (int round = 0; round < 2; ++round)
            for (QAction* kind : child<QAction>("addFailure")->menu()->actions()) kind->trigger();
        QVERIFY(settle() && !document().problem());
        QCOMPARE(QApplication::focusWidget()->objectName(), "failures.messages.1/1");
        enter("failures.partitions.1/1", "n0, n1 | \"a|b\"");
        QVERIFY(file().failures.partitions[1].groups == (std::vector<std::vector<std::string>>{{"n0", "n1"}, {"a|b"}}));
        QCOMPARE(sentence(), "This scenario cannot run yet. It can still be saved.");
        QVERIFY(child<QLabel>("failures.partitions.1/wrong")->text().contains("unknown node 'a|b'"));
    }

    void everyKindOfFailureRunsOnRacksWithTasks() {
        document().editFile("racks", [](ScenarioFile& changed) {
            changed.platform = parseSpec("two-tier[nodes=3]").value();
            changed.of<Storage>().use = Spec{"hdfs", {}};
        });
        int added = 0;
        for (QAction* kind : child<QAction>("addFailure")->menu()->actions()) {
            QVERIFY(settle());
            kind->trigger();
            if (file().failures.empty()) continue;
            ++added;
            QVERIFY2(settle() && !document().problem(), qPrintable(kind->text()));
            QVERIFY(QApplication::focusWidget()->objectName().startsWith("failures."));
            document().undoStack().undo();
        }
        QCOMPARE(added, 21);  // all but a region and messages
    }

    // The run begins 5 s before two o'clock, and the pause adds its length to the task's 10 s.
    void detailsAreAskedForAndClocksAreTyped() {
        document().editFile("clock", [](ScenarioFile& changed) { changed.begins = parseWallTime("01:59:55").value(); });
        enter("typedFailure", "n0 pauses for 20 s at 02:00");
        QCOMPARE(makespan(), 30.0);
        enter("failures.pauses.0/2", "02:01");
        QCOMPARE(makespan(), 10.0);
        enter("failures.pauses.0/2", "3 s");
        QVERIFY(child<QLineEdit>("failures.pauses.0.at")->text() == "3 s" && !child<QLineEdit>("failures.pauses.0.repeat"));
        click("failures.pauses.0/more");
        enter("failures.pauses.0.repeat", "5 s");
        QVERIFY(child<QLabel>("failures.pauses.0.repeat/wrong")->text().contains("at least 20 s"));
        enter("failures.pauses.0.repeat", "25 s");
        enter("failures.pauses.0.duration", "30 s");  // refused: it would outlast its repetition
        QCOMPARE(makespan(), 50.0);
        click("failures.pauses.0/more");
        QVERIFY(child<QLineEdit>("failures.pauses.0.repeat")->isVisible());
    }

    // Saved after 3 s of work for 1 s, the task loses 1 s at the crash and has 7 s and two more checkpoints to go at 6 s.
    void whatSavesTheRunIsChosenInSentences() {
        enter("typedFailure", "n0 dies at 5 s for 1 s");
        QCOMPARE(makespan(), 16.0);
        turnTo(1);
        choose("savePoints/1", "checkpoints at a fixed interval");
        QCOMPARE(QApplication::focusWidget()->objectName(), "savePoints/1");
        enter("savePoints.every", "3 s");
        enter("savePoints.cost", "1 s");
        QCOMPARE(makespan(), 15.0);
        enter("copies.count", "3");
        enter("copies.agree", "3");
        enter("copies.count", "2");
        QVERIFY(file().copies == (TaskReplication{2, 2}));
        click("retry/more");
        choose("retry.preset/1", "aws");
        choose("retry.breaker/1", "a circuit breaker");
        QVERIFY(file().retry.jitter == Jitter::full && file().retry.breaker);
        turnTo(2);
        choose("storage/1", "hdfs");
        enter("storage.replicas", "1");
        choose("storage.code/1", "a Reed–Solomon code");
        QCOMPARE(file().of<Storage>().use->text(), "hdfs[code=rs]");
        click("addStoredFile");
        click("addStoredRead");
        enter("storage.files.0/1", "logs");
        QCOMPARE(file().of<Storage>().reads.at(0).file, "logs");
        document().goBackTo(1);
        QCOMPARE(makespan(), 16.0);
    }

    void theErrorOfARuleStandsBelowIt() {
        turnTo(3);
        enter("typedRule", "when up ==");
        QVERIFY(child<QLabel>("understoodRule")->text().contains("column") && !file().of<MonitoringSettings>());
        enter("typedRule", "Busy: when utilisation > 0.9 for 2 s");
        QVERIFY(settle() && !document().problem());
        enter("monitoring.rules.0/2", "utilisatoin > 0.9");
        QVERIFY(settle() && child<QLabel>("monitoring.rules.0/wrong")->text().contains("'utilisation'"));
        enter("monitoring.rules.0/2", "rate(");
        QVERIFY(child<QLabel>("monitoring.rules.0/wrong")->text().contains("column 6"));
        enter("monitoring.rules.0/2", "up == 0");
        QCOMPARE(alertSentence(file().of<MonitoringSettings>()->rules[0]), "Busy: when up == 0 for 2 s");
        click("monitoring.notify/more");
        for (const char* adder : {"addAlertRule", "addServiceGoal", "addDerivedSeries", "addInhibition", "addSilence"}) {
            click(adder);
            QVERIFY2(settle() && !document().problem(), adder);
        }
    }

    // Young's interval is sqrt(2 x 1 s x 200 s) = 20 s, and the exact optimum a third of twice the cost less.
    void failuresBringTheirSlidersAndTheBestInterval() {
        enter("typedFailure", "a node fails every 200 s, back after 1 s");
        show("what-if");
        QCOMPARE(window_->findChild<WhatIfPanel*>()->findChild<QSlider*>()->objectName(), "failures.random.0.mttfSlider");
        QVERIFY(child<QSlider>("copies.countSlider") != nullptr && document().sliders() == suggestedSliders());
        child<QSlider>("savePoints.everySlider")->setFocus();
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_End);
        QCOMPARE(QApplication::focusWidget()->objectName(), "savePoints.everySlider");
        enter("savePoints.costValue", "1 s");
        QVERIFY(settle());
        QCOMPARE(child<QAbstractButton>("savePoints.everyBest")->text(), "▲ best: 19 s");
        click("savePoints.everyBest");
        QCOMPARE(file().savePoints.save.every, 19.0);
        click("resetWhatIf");
        QVERIFY(!file().savePoints.save.isOn());
        click("copies.countRemove");
        QVERIFY(child<QSlider>("copies.countSlider") == nullptr);
    }

    void anUnfinishedScenarioIsRecoveredSavedAndOpened() {
        document().editFile("emptied", [](ScenarioFile& changed) {
            changed.workload = InlineWorkload{};
            changed.platform = InlinePlatform{};
        });
        killAndRecover();
        QCOMPARE(sentence(), "The cluster has no nodes yet.");
        const QTemporaryDir folder;
        QString error;
        QVERIFY(document().save(folder.filePath("a.json"), &error));
        init();
        studio().open({folder.filePath("a.json")});
        show("failures");
        QCOMPARE(sentence(), "The cluster has no nodes yet.");
        QVERIFY(hasNoTasks(file().workload) && !studio().view().run());
        for (const ViewInfo& view : viewTable())
            if (view.kind == ViewKind::page) window_->showView(view.key);
    }

    void aSchedulerIsFoundAndTuned() {
        show("scheduler");
        QCOMPARE(QApplication::focusWidget()->objectName(), "schedulerSearch");
        enter("schedulerSearch", "topcuoglu upward");
        QCOMPARE(file().scheduler.text(), "heft");
        QVERIFY(child<QLabel>("schedulerPaper")->text().contains("2002"));
        child<QComboBox>("param_average")->setCurrentText("bandwidth");
        QTest::keyClick(child<QCheckBox>("param_insertion"), Qt::Key_Space);
        QVERIFY(settle());
        QCOMPARE(file().scheduler.text(), "heft[average=bandwidth,insertion=false]");
        undo();
        QVERIFY(child<QCheckBox>("param_insertion")->isChecked());
        enter("scheduler.start", "2 s");
        QCOMPARE(makespan(), 12.0);
        enter("seed/1", "18446744073709551615");
        QCOMPARE(file().seed, ~std::uint64_t{0});
        enter("schedulerText", "genetic");
        enter("param_population", "-7");
        QVERIFY(!window_->page().applyEdits() && child<QLabel>("help_population")->text().contains(u'⚠'));
        QCOMPARE(file().scheduler.text(), "genetic");
        for (const RegistryEntry& entry : schedulerRegistry()) {
            document().editFile("scheduler", [&](ScenarioFile& changed) { changed.scheduler = {entry.name, {}}; });
            QCOMPARE(child<QTableWidget>("schedulerTable")->selectedItems().first()->text(), withSchedulerTitles(entry.name));
            for (const ParamDef& param : entry.params) QVERIFY(child<QWidget>("param_" + toQString(param.name)) != nullptr);
        }
    }

    void oneWorkloadGetsItsOwnScheduler() {
        studio().open({test::sourceFile("examples/18-shared-cluster/scenario.json")});
        show("scheduler");
        const WorkloadSpec second = file().workloads[1];
        QTest::keyClick(child<QComboBox>("schedulerWorkload"), Qt::Key_Down);
        enter("schedulerSearch", "round-robin");
        enter("workloads.0.priority", "-3");
        QCOMPARE(file().workloads[0].scheduler->name, "round-robin");
        QCOMPARE(file().workloads[0].priority, -3.0);
        QVERIFY(file().workloads[1] == second);
    }

    void validTextIsOneStepAndFollowsOtherEdits() {
        show("text");
        retype("1Gf", "2.5Gf");
        QCOMPARE(makespan(), 4.0);
        QCOMPARE(document().undoStack().undoText(), "text, line 6");
        const int column = editor()->textCursor().positionInBlock();
        document().editFile("name", [](ScenarioFile& changed) { changed.name = "x"; });
        QVERIFY(settle());
        QCOMPARE(editor()->textCursor().blockNumber(), 6);
        QCOMPARE(editor()->textCursor().positionInBlock(), column);
        undo();
        undo();
        QCOMPARE(makespan(), 10.0);
        QVERIFY(editor()->toPlainText().contains("=1Gf") && !document().modified());
        retype("fifo", "fofi");
        QVERIFY(window_->page().sentence().detail.startsWith("Line 4, column 17: unknown scheduler"));
        QCOMPARE(editor()->extraSelections().last().cursor.selectedText(), "fofi");
        child<QAction>("discardText")->trigger();
        QVERIFY(settle() && editor()->toPlainText().contains("fifo") && !document().modified());
    }

    void invalidTextIsNeverLost() {
        show("text");
        retype("\"seed\": 1", "\"seed\": oops");
        QCOMPARE(editor()->wrongLine(), 3);
        QVERIFY(document().modified() && !window_->parts().saver.save());
        show("failures");
        enter("typedFailure", "n0 dies at 4 s for 3 s");
        window_->setLanguage("zh_CN");
        QCoreApplication::processEvents();
        show("text");
        QVERIFY(editor()->toPlainText().contains("oops"));
        killAndRecover();
        show("text");
        QCOMPARE(sentence(), "This text is not applied yet.");
        retype("oops", "7");
        QCOMPARE(file().seed, 7u);
        QCOMPARE(makespan(), 17.0);
        QVERIFY(editor()->toPlainText().contains("crashes"));
    }

    void anyNumberBecomesASlider() {
        show("text");
        QVERIFY(editor()->find("speed=1"));
        emit editor()->customContextMenuRequested(editor()->cursorRect().center());
        test::clickFirstEntryOfOpenMenu();
        QTest::keyClick(child<QSlider>("platform.speedSlider"), Qt::Key_End);  // eight times
        QCOMPARE(makespan(), 1.25);
        enter("costValue", "4");
        QCOMPARE(makespan(), 5.0);
        child<QLineEdit>("addSlider")->setFocus();
        QTest::keyClicks(child<QLineEdit>("addSlider"), "task release");
        QTest::keyClick(QApplication::activePopupWidget(), Qt::Key_Return);
        enter("workload.tasks.0.releaseValue", "1 min");
        QCOMPARE(makespan(), 65.0);
        click("nodesRemove");
        studio().view().setBookmarks({{Time::fromSeconds(1), "here"}});
        killAndRecover();
        show("what-if");
        QCOMPARE(studio().view().bookmarks().at(0).name, "here");
        QVERIFY(child<QSlider>("nodesSlider") == nullptr);
        QCOMPARE(child<QLineEdit>("platform.speedValue")->text(), "8 Gflop/s");
        click("resetWhatIf");
        QCOMPARE(makespan(), 10.0);
    }

    void aWorkflowParameterBecomesASlider() {
        ScenarioFile file;
        file.workload = Spec{"chain", {{"tasks", "3"}}};
        studio().edit({std::make_shared<ScenarioFile>(file), {}}, "chain", -1);
        show("what-if");
        click("workloadParameters");
        test::clickFirstEntryOfOpenMenu();
        enter("workload.tasksValue", "5");
        QCOMPARE(makespan(), 5.0);
        QCOMPARE(studio().simulated()->digest->responses->mean, 3.0);
        QCOMPARE(*studio().simulated()->digest->planned, 5.0);
    }

    void slidersStayWithTheirEntries() {
        enter("typedFailure", "n0 dies at 1 s for 1 s");
        enter("typedFailure", "n0 dies at 4 s for 3 s");
        for (const char* path : {"failures.crashes.0.at", "failures.crashes.1.repair"}) document().addSlider(path);
        const std::vector<ChosenSlider> both = document().sliders();
        click("failures.crashes.0/remove");
        QCOMPARE(document().sliders().size(), both.size() - 1);
        show("what-if");
        enter("failures.crashes.0.repairValue", "5 s");
        QCOMPARE(makespan(), 19.0);
        click("resetWhatIf");
        QCOMPARE(makespan(), 17.0);
        document().goBackTo(2);
        QVERIFY(std::ranges::is_permutation(document().sliders(), both));
    }

    void aCopyLeavesTheDocumentAsItIs() {
        enter("typedFailure", "a node fails every 3 days");
        QVERIFY(settle() && window_->page().sentence().detail.contains("with seed 1."));
        const QTemporaryDir folder;
        test::DialogAnswers answers;
        answers.name(folder.filePath("copy"));
        child<QAction>("saveCopy")->trigger();
        QVERIFY(answers.done() && document().modified() && document().path().isEmpty());
        QFile copy(folder.filePath("copy.json"));
        QVERIFY(copy.open(QFile::ReadOnly));
        QVERIFY(parseScenario(copy.readAll().toStdString(), "")->failures == file().failures);
    }

    void aWatchedNightDoesNotReplaceTheScenario() {
        enter("typedFailure", "n0 dies at 4 s for 3 s");
        for (const std::uint64_t seed : {7u, 8u}) {
            auto night = std::make_shared<ScenarioFile>(file());
            night->seed = seed;
            studio().showVariant(night, studio().original(), "night");
        }
        show("failures");
        QVERIFY(child<QAction>("leaveVariant")->isVisible());
        child<QAction>("leaveVariant")->trigger();
        QCOMPARE(file().seed, 1u);
        document().undoStack().redo();
        killAndRecover();
        QCOMPARE(file().seed, 1u);
        QCOMPARE(makespan(), 17.0);
    }

    void aWorkspaceOfAnEarlierVersionOpens() {
        const QTemporaryDir folder;
        QVERIFY(writeFileAtomically(folder.filePath("scenario-1.json").toStdString(), formatScenario(file())));
        QVERIFY(writeFileAtomically(folder.filePath("sitting.json").toStdString(),
                                    "{\"sitting\": 1, \"scenarios\": {\"1\": {\"workloadIn\": 1}}, \"model\": {\"scenario\": 1, "
                                    "\"sliders\": {\"cost\": 2}}}"));
        studio().restore(readWorkspace(folder.path()).value());
        show("what-if");
        QCOMPARE(makespan(), 20.0);
        QCOMPARE(child<QSlider>("costSlider")->value(), 8);
    }
};

LOOM_QT_TEST(TestBuildPages)

}  // namespace loom

#include "test_build_pages.moc"
