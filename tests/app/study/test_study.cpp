// The planner, the tournament and the charts, clicked. Twelve independent tasks of 1 h take ceil(12 / n) h on n nodes.
#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>
#include <QPainter>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSvgGenerator>
#include <QToolButton>
#include <QtTest>

#include "app/features/formats/figure_inputs.h"
#include "app/features/formats/record_figure.h"
#include "app/features/panels/charts_panel.h"
#include "app/features/planning/plan_page.h"
#include "app/features/planning/planner.h"
#include "app/features/studies/tournament_page.h"
#include "app/features/studies/tournament_study.h"
#include "app/frame/controls.h"
#include "app/session/studio/recent_files.h"
#include "app/session/studio/studio.h"
#include "app/style/theme.h"
#include "app/text/language.h"
#include "core/base/file.h"
#include "core/features/studies/tournament_file.h"
#include "core/files/runfile/load_scenario.h"
#include "core/scenario/workload/workload_sources.h"
#include "sim/features/studies/sweep/sweep.h"
#include "tests/app/support/plan_evidence.h"
#include "tests/app/support/qt_test.h"
#include "tests/app/support/reference_files.h"
#include "tests/app/support/twelve_hours.h"

using namespace loom;
using loom::test::twelveHours;

class TestStudy : public QObject {
    Q_OBJECT

    QTemporaryDir folder_;
    std::unique_ptr<Studio> studio_;
    std::unique_ptr<Page> page_;

    template <class PageType>
    void open(const FilePtr& file) {
        page_.reset();
        studio_ = std::make_unique<Studio>();
        if (file) studio_->adopt(file, {});
        page_ = std::make_unique<PageType>(studio_.get());
        page_->resize(1280, 660);
        page_->setCompact(true);
        page_->show();
        settle();
    }
    void settle() {
        QVERIFY(test::waitUntil([&] { return page_->idle(); }));
        QCoreApplication::processEvents();
    }
    void type(const char* name, const QString& text) {
        auto* field = page_->findChild<QLineEdit*>(name);
        field->selectAll();
        QTest::keyClicks(field, text + '\r');
    }
    void press(const char* name) {
        for (QToolButton* button : page_->findChildren<QToolButton*>())
            if (button->defaultAction() != nullptr && button->defaultAction()->objectName() == name && button->isVisible())
                return QTest::mouseClick(button, Qt::LeftButton);
        auto* link = page_->findChild<QPushButton*>(name);
        QVERIFY2(link != nullptr && link->isVisible(), name);
        QTest::mouseClick(link, Qt::LeftButton);
    }
    Canvas* canvas(const char* key) { return qobject_cast<Canvas*>(page_->view(key)); }
    void click(const char* key, int row) {
        QTest::mouseClick(canvas(key), Qt::LeftButton, {}, canvas(key)->twinRect(row).center().toPoint());
    }
    QString said() {
        settle();
        return page_->inherits("loom::PlanPage") ? test::evidenceOn(*page_).text : page_->sentence().text;
    }
    // Of the run that is about to be opened.
    double watchedSeconds() {
        QSignalSpy wanted(studio_.get(), &Studio::viewWanted);
        const bool there = wanted.wait(test::kHangTimeout) && test::waitUntil([&] { return studio_->simulated() != nullptr; });
        return there ? studio_->simulated()->run->totals.lastCommit.seconds() : -1;
    }
    static QImage figureOf(Canvas* view) {
        QImage image(700, 500, QImage::Format_RGB32);
        QPainter painter(&image);
        view->paintVector(painter, image.rect());
        painter.end();
        return image;
    }

private slots:
    void initTestCase() {
        qputenv("XDG_STATE_HOME", folder_.path().toUtf8());
        Theme::instance().setDark(false);
        installLanguage("en");
    }
    void cleanup() {
        page_.reset();
        studio_.reset();
    }

    void theLeastSizeIsNamedAndEveryColumnOpens() {
        open<PlanPage>(twelveHours());
        QCOMPARE(said(), "3 nodes finish within 4 h (4 h), for 12 node-hours; 2 are done after 6 h.");
        const QImage figure = figureOf(canvas("plan-chart"));
        click("plan-chart", 0);
        QCOMPARE(said(), "2 nodes are done after 6 h, for 12 node-hours.");
        QCOMPARE(figureOf(canvas("plan-chart")), figure);
        const PlanBasisPtr basis = studio_->part<Planner>().basis();
        press("planOption3-watch");
        QCOMPARE(watchedSeconds(), 6 * 3600.0);
        QCOMPARE(studio_->part<Planner>().basis(), basis);
        studio_->document().undoStack().undo();
        QVERIFY(!studio_->document().modified());
        type("planDeadline", "90 min");
        QVERIFY(said().startsWith("12 nodes"));  // the usual sizes grow, and stated ones do not
        studio_->part<Planner>().edit([](PlanInputs& inputs) { inputs.axis.to = 7; });
        QCOMPARE(said(), "No size up to 7 nodes can finish within 90 min; at best, 6 nodes are done after 120 min.");
        press("planAdvice");
        type("planPrice", "2");
        QCOMPARE(said(), "12 nodes finish within 90 min (60 min), for 24 EUR; 11 are done after 120 min.");
        const FigureOptions options = canvas("plan-report")->figureOptions();
        const QImage report = figureOf(canvas("plan-report"));
        open<PlanPage>(twelveHours());
        canvas("plan-report")->setFigureOptions(options);
        settle();
        QCOMPARE(figureOf(canvas("plan-report")), report);
        page_->reveal("plan-report");
        const Result<FigurePage> bare = recordFigure(*page_, {.key = "plan-report", .style = {.caption = QString()}});
        QVERIFY(bare.ok());
        QCOMPARE(recordFigure(*page_, {.key = "plan-report"})->size, bare->size);  // the headline is not repeated as a caption
    }

    void theQuestionIsSavedUndoneAndRecovered() {
        open<PlanPage>(twelveHours());
        QTRY_VERIFY(studio_->simulated() != nullptr);
        const PlanBasisPtr basis = studio_->part<Planner>().basis();
        type("planDeadline", "2:30");
        type("planPrice", "1,25");
        const QString answer = "6 nodes finish within 2.5 h (2 h), for 15.00 EUR; 5 are done after 3 h.";
        QCOMPARE(said(), answer);
        press("planShowAssumptions");
        press("keepPlan");
        type("planPrice", "9");
        studio_->document().undoStack().undo();
        QCOMPARE(said(), answer);
        QCOMPARE(studio_->part<Planner>().basis(), basis);
        QVERIFY(studio_->simulated() != nullptr && studio_->runs().entries().size() == 1);
        press("planOption1-watch");
        QCOMPARE(watchedSeconds(), 7200.0);
        type("planNights", "30");
        QVERIFY(studio_->document().effective()->platform == twelveHours()->platform);
        const Workspace workspace = studio_->workspace();
        QVERIFY(workspace.unsaved());
        open<PlanPage>(
            std::make_shared<const ScenarioFile>(*parseScenario(formatScenario(*studio_->document().effective()), "")));
        QCOMPARE(said(), answer);
        QCOMPARE(studio_->part<Planner>().stored("answer"), answer);
        QCOMPARE(studio_->part<Planner>().stored("seeds"), "1..1");
        page_->reveal("plan-heat-map");
        QVERIFY(!studio_->document().modified());
        open<PlanPage>(nullptr);
        studio_->restore(workspace);
        QCOMPARE(said(), answer);
    }

    // 30 min, six tasks of 2 h with 8 cores and 24 GB, 30 min: within 4 h all six must run at once.
    void nodesHoldWhatTheirCoresAndMemoryAllow() {
        open<PlanPage>(
            std::make_shared<const ScenarioFile>(*loadScenarioFile(test::sourcePath("tests/core/import/nightly.xlsx"))));
        type("planNights", "2");
        type("planDeadline", "4 h");
        type("planAxisTo", "100");  // tries 5 and 10 first
        QVERIFY2(said().startsWith("6 nodes finish"), qPrintable(said()));
        QVERIFY(test::evidenceOn(*page_).detail.startsWith("A node has 8 cores, which the widest task needs."));
        QVERIFY(page_->notice().startsWith("Memory is taken to be unlimited"));
        type("planCores", "32");
        QVERIFY2(said().startsWith("2 nodes finish"), qPrintable(said()));
        type("planMemory", "64");
        QVERIFY2(said().startsWith("3 nodes finish"), qPrintable(said()));
        type("planDeadline", "2 h");
        QVERIFY(said().contains("can finish within 2 h; at best") &&
                test::evidenceOn(*page_).detail.contains("chain of tasks, 3 h"));
    }

    void aSweepRepeatsTheNightsOfTheCommand() {
        open<PlanPage>(twelveHours());
        type("planNights", "40");
        type("planMttf", "1 day");
        page_->reveal("plan-rates");
        settle();
        const PlanAnswerPtr answer = studio_->part<Planner>().answer();
        QCOMPARE(answer->rates.at(0).outcome.nodes, 3u);
        QCOMPARE(answer->rates.at(2).outcome.nodes, answer->outcomes[answer->chosen].nodes);
        page_->reveal("plan-command");
        SweepPlan plan{*resolveScenario(*twelveHours()), {}, {}, {}, 40};
        QVERIFY(page_->findChild<QPlainTextEdit*>("planCommand")
                    ->toPlainText()
                    .contains("--minimise cluster.nodes --share 0.95 --runs 40  #"));
        for (const QString& word : page_->findChild<QPlainTextEdit*>("planCommand")->toPlainText().split(' '))
            if (word.contains('=')) plan.axes.push_back(*parseAxis(word.toStdString()));
        Progress progress;
        const std::vector<SweepRow> rows = sweep(plan, 1, progress)->rows;
        QCOMPARE(rows.size(), 7u);
        std::vector<double> three = rows[1].everyMakespan;
        QCOMPARE(three.size(), 40u);
        std::ranges::sort(three);
        QVERIFY(three.front() < three.back());
        QCOMPARE(answer->outcomes[1].time[4], three[37]);
        QCOMPARE(answer->outcomes[1].met, static_cast<std::size_t>(std::ranges::count(three, 4 * 3600.0)));
        click("plan-chart", 1);
        for (const QFrame* card : page_->findChildren<QFrame*>(QRegularExpression("planOption.$")))
            if (card->accessibleName().endsWith("3 nodes")) press(qPrintable(card->objectName() + "-worst"));
        QCOMPARE(watchedSeconds(), three.back());
    }

    void anyNumberIsAnAxisAndCellsOpen() {
        open<PlanPage>(twelveHours());
        auto* second = page_->findChild<QComboBox*>("planSecond");
        second->setCurrentIndex(second->findData("platform.cores") - 1);
        QTest::keyClick(second, Qt::Key_Down);
        settle();
        click("plan-heat-map", 0);
        QTest::keyClick(canvas("plan-heat-map"), Qt::Key_Down);
        QTest::keyClick(canvas("plan-heat-map"), Qt::Key_Return);
        QCOMPARE(watchedSeconds(), 3 * 3600.0);  // 2 nodes of 2 cores
        open<PlanPage>(twelveHours());
        studio_->part<Planner>().vary(&PlanInputs::axis, kPlanScheduler);
        QCOMPARE(said(), "3 nodes with fifo finish within 4 h (4 h), for 12 node-hours, with the least makespan (4 h).");
        QCOMPARE(studio_->part<Planner>().inputs().nodes, 3.0);
    }

    void endlessWorkStopsAndNothingOpenIsSaid() {
        open<PlanPage>(twelveHours());
        type("planMttr", "1 ms");
        type("planMttf", "1 ms");
        const auto stops = [](const QToolButton* each) {
            return each->isVisible() && each->defaultAction() != nullptr && each->defaultAction()->objectName() == "planStop";
        };
        QVERIFY(test::waitUntil([&] { return std::ranges::any_of(page_->findChildren<QToolButton*>(), stops); }));
        press("planStop");
        settle();
        QVERIFY(page_->sentence().text.startsWith("Stopped") || page_->sentence().text.startsWith("So far"));
        open<PlanPage>(nullptr);
        QCOMPARE(said(), "Open a workflow first.");
    }

    // On nodes of speed 3 and 1, heft gives them 9 and 3 tasks, round-robin 6 each.
    void aTournamentIsRankedKeptAndOpenedAgain() {
        open<TournamentPage>(twelveHours("star[nodes=2,speeds=3;1]"));
        const QStringList wanted{"heft", "round-robin", "the open scenario", "its own cluster"};
        for (QCheckBox* box : page_->findChildren<QCheckBox*>())
            if (box->isChecked() != wanted.contains(box->text())) QTest::keyClick(box, Qt::Key_Space);
        press("startTournament");
        const QString verdict = "heft is best here: the next, round-robin, takes 100.0 % longer.";
        QCOMPARE(said(), verdict);
        click("tournament-cases", 1);
        press("watchCell");
        QCOMPARE(watchedSeconds(), 6 * 3600.0);
        QVERIFY(studio_->document().undoStack().canUndo());
        const TournamentReportPtr report = studio_->part<TournamentStudy>().report();
        QCOMPARE(fingerprint(*studio_->simulated()->run->trace), report->tournament.results[1].fingerprint);

        open<TournamentPage>(nullptr);
        QSignalSpy shown(studio_.get(), &Studio::viewWanted);
        studio_->open({TournamentStudy::earlier().at(0).filePath()});
        QVERIFY(shown.wait(test::kHangTimeout));
        QCOMPARE(shown[0][0].toString(), "tournament");
        QCOMPARE(said(), verdict);
        press("startTournament");
        settle();
        QCOMPARE(studio_->part<TournamentStudy>().report()->citation, report->citation);
        click("tournament-cases", 0);
        press("watchCell");
        QCOMPARE(watchedSeconds(), 3 * 3600.0);
    }

    void aDozenSchedulersFitTheWindowAndAColumn() {
        open<TournamentPage>(twelveHours());
        TournamentChoice& choice = studio_->part<TournamentStudy>().choice();
        for (const char* name : {"random", "mct", "etf", "max-min", "hlfet", "sufferage"}) choice.schedulers.push_back({name});
        type("tournamentSeeds", "5");
        press("startTournament");
        settle();
        QTRY_VERIFY(canvas("tournament-cases")->width() > canvas("tournament-ranks")->width());
        for (const char* key : {"tournament-ranks", "tournament-cases"}) {
            QBuffer file;
            QSvgGenerator svg;
            svg.setOutputDevice(&file);
            QPainter painter(&svg);
            canvas(key)->paintVector(painter, {0, 0, 560, 900});
            painter.end();
            QVERIFY2(file.data().contains("sufferage") && !file.data().contains("matrix(0."), key);
        }
        click("tournament-cases", 0);
        QVERIFY(said().contains("3 h on average"));
    }

    void longNamesStayLegibleInOneColumn() {
        open<TournamentPage>(twelveHours());
        TournamentChoice& choice = studio_->part<TournamentStudy>().choice();
        for (const char* name : {"random", "heft[average=bandwidth,insertion=false]"}) choice.schedulers.push_back({name});
        for (int nodes = 2; nodes < 9; ++nodes)
            choice.clusters.push_back({QString("star[nodes=%1,speed=1,bandwidth=1Gbps]").arg(nodes)});
        type("tournamentSeeds", "2");
        press("startTournament");
        settle();
        QVERIFY(canvas("tournament-ranks")->summary().contains("nothing for 7 of 8"));
        for (const char* key : {"tournament-ranks", "tournament-cases"}) {
            QVERIFY2(!isHardToRead(*recordFigure(*page_, {.key = key, .style = {{85, "mm"}}})), key);
            QVERIFY2(isHardToRead(*recordFigure(*page_, {.key = key, .style = {{85, "mm"}, FigureLength{20, "mm"}}})), key);
        }
    }

    void anEditedScriptIsNoticedAndAnExportStillFindsIt() {
        const QString script = folder_.filePath("my.lua");
        QVERIFY(writeFileAtomically(script.toStdString(), "function plan() schedule.place(0, 1) end"));
        open<TournamentPage>(twelveHours());
        TournamentStudy& study = studio_->part<TournamentStudy>();
        study.choice().schedulers = {{"heft"}, {script}};
        press("startTournament");
        settle();
        QVERIFY(page_->sentence().detail.contains("my.lua:1"));
        QVERIFY(writeFileAtomically(script.toStdString(), "function plan() for t = 1, #tasks do schedule.place(t, 1) end end"));
        page_->hide();
        page_->show();
        QTRY_VERIFY(page_->sentence().detail.contains("Out of date: my.lua"));
        press("repeatTournament");
        QVERIFY(said().startsWith("heft is best") && !study.outdated());
        FigureOrder order{.output = folder_.filePath("ranks.pdf"), .key = "tournament-ranks", .options = study.options()};
        for (const auto& [path, write] : describeScene(*studio_, order)) QVERIFY(write(path.toStdString()));
        QVERIFY(checkInputs(*loadTournament(order.input.toStdString())));
        study.saveAs(folder_.filePath("paper.json"));
        QTRY_COMPARE(studio_->recent().paths(), QStringList{folder_.filePath("paper.json")});
    }

    void oldTournamentsBeyondTheListArePruned() {
        const QTemporaryDir state;
        qputenv("XDG_STATE_HOME", state.path().toUtf8());
        const QDir kept(state.filePath("clusterloom/tournaments"));
        QVERIFY(kept.mkpath("."));
        for (int age = 1; age <= 40; ++age) {
            QFile file(kept.filePath(age == 40 ? "mine.json" : QString("t-%1.json").arg(age, 16, 10, QChar('0'))));
            QVERIFY(file.open(QFile::WriteOnly));
            QVERIFY(
                file.setFileTime(QDateTime::currentDateTime().addDays(age < 28 ? -age : -2 * age), QFile::FileModificationTime));
        }
        open<TournamentPage>(twelveHours());
        press("startTournament");
        settle();
        QCOMPARE(TournamentStudy::earlier().size(), 1 + 27 + 1);  // the new one, the recent ones, mine.json
        qputenv("XDG_STATE_HOME", folder_.path().toUtf8());
    }

    void aStoppedTournamentGoesOnAndAFailedSaveIsSaid() {
        qputenv("XDG_STATE_HOME", test::sourcePath("VERSION").c_str());  // no folder can be made in a file
        open<TournamentPage>(twelveHours());
        QSignalSpy failed(studio_.get(), &Studio::failed);
        TournamentStudy& study = studio_->part<TournamentStudy>();
        type("tournamentSeeds", "3000");
        press("startTournament");
        QTRY_VERIFY(study.report());
        press("stopTournament");
        QVERIFY(said().startsWith("So far"));
        QCOMPARE(failed.size(), 1);
        study.saveAs(folder_.filePath("kept.json"));
        settle();
        QVERIFY(!study.report()->unsaved);
        const std::size_t before = study.report()->runsDone;
        press("resumeTournament");
        QTRY_VERIFY(study.report()->runsDone > before);
    }

    void chartsHaveATwinAndExportWithoutCursor() {
        open<Page>(twelveHours());
        ChartsPanel charts(studio_.get());
        charts.resize(1280, 200);
        QTRY_VERIFY(studio_->simulated() != nullptr && charts.twinRowCount() > 0);
        QCOMPARE(charts.twinCell(0, 2).text, "100 %");
        const QImage figure = figureOf(&charts);
        QTest::mouseClick(&charts, Qt::LeftButton, {}, {348, 100});
        const Time left = studio_->view().cursor();
        QVERIFY(left > Time::zero());
        QTest::mouseClick(&charts, Qt::LeftButton, {}, {640 + 348, 100});
        QCOMPARE(studio_->view().cursor(), left);
        QCOMPARE(figureOf(&charts), figure);
    }
};

LOOM_QT_TEST(TestStudy)
#include "test_study.moc"
