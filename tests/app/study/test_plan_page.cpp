// What the page of all planners shows at first, and what its chart and its question do.
#include <QComboBox>
#include <QDir>
#include <QUndoStack>

#include "app/features/planning/planner.h"
#include "core/files/runfile/load_scenario.h"
#include "core/scenario/workload/workload_sources.h"
#include "tests/app/support/plan_page_fixture.h"
#include "tests/app/support/qt_test.h"
#include "tests/app/support/reference_files.h"
#include "tests/app/support/twelve_hours.h"

using namespace loom;
using loom::test::twelveHours;

class TestPlanPage : public QObject, test::PlanPageFixture {
    Q_OBJECT

private slots:
    void initTestCase() { prepare(); }
    void cleanup() { close(); }

    void theAnswerIsShortAndTheRestIsBehindTwoLinks() {
        open(twelveHours());
        QCOMPARE(page_->sentence().text, "3 nodes finish within 4 h, for 12 node-hours.");
        QVERIFY2(page_->sentence().detail.endsWith("The goal is assumed."), qPrintable(page_->sentence().detail));
        QVERIFY(canvas("plan-chart")->height() > page_->height() / 2);
        QVERIFY(field("planDeadline")->isVisible() && !field("planMttf")->isVisible());
        QCOMPARE(field("planDeadline")->placeholderText(), "4 h");
        QCOMPARE(page_->viewsInSight(), QStringList{"plan-chart"});
        click("planShowAssumptions");
        click("planShowEvidence");
        QVERIFY(field("planMttf")->isVisible() && page_->findChild<QPushButton*>("fold/plan-table")->isVisible());
        QCOMPARE(page_->viewsInSight(), QStringList({"plan-chart", "plan-evidence"}));
    }

    // Two nodes take 6 h and four take 3 h, which gives the places of these times.
    void draggingTheGoalMovesTheAnswerAndAClickTriesASize() {
        open(twelveHours());
        Canvas* chart = canvas("plan-chart");
        const QPointF two = chart->twinRect(0).center(), four = chart->twinRect(2).center();
        const auto atHours = [&](double hours) { return (two + (four - two) * (6 - hours) / 3).toPoint(); };
        QTest::mousePress(chart, Qt::LeftButton, {}, atHours(4));
        for (const double hours : {3.5, 2.5}) QTest::mouseMove(chart, atHours(hours));
        QTest::mouseRelease(chart, Qt::LeftButton, {}, atHours(2.5));
        said();
        QCOMPARE(page_->sentence().text, "6 nodes finish within 2.5 h, for 12 node-hours.");
        studio_->document().undoStack().undo();
        QVERIFY(said().startsWith("3 nodes"));

        type("planAxisTo", "40");
        said();
        const PlanAnswerPtr before = studio_->part<Planner>().answer();
        const int last = chart->twinRowCount() - 1;
        QTest::mouseClick(chart, Qt::LeftButton, {},
                          ((chart->twinRect(last - 1).center() + chart->twinRect(last).center()) / 2).toPoint());
        QVERIFY(said().startsWith("3 nodes"));
        const PlanOutcome tried = studio_->part<Planner>().answer()->tried.value_or(PlanOutcome());
        QVERIFY(tried.nodes > before->outcomes[last - 1].nodes && tried.nodes < 40 && tried.median() == 3600);
        QCOMPARE(page_->findChild<QWidget*>("planOption2")->accessibleName(), QString("%1 nodes").arg(tried.nodes));
    }

    void theQuestionOnALogHasItsMetricLimitAndLoad() {
        ScenarioFile file;
        file.workload = FileReference{test::sourcePath("tests/sim/slurm/four-nodes.txt")};
        file.platform = *parseSpec("star[nodes=4,cores=4]");
        file.scheduler = {"easy-count", {}};
        open(std::make_shared<const ScenarioFile>(file));
        type("planLimit", "100 s");
        said();
        QCOMPARE(page_->sentence().text, "No purchase is needed to keep p95 wait below 100 s.");
        QTest::keyClick(page_->findChild<QComboBox*>("planMetric"), Qt::Key_Down);
        said();
        type("planLimit", "60 s");
        said();
        QCOMPARE(studio_->part<Planner>().inputs().goals, "mean(wait) < 60 s");
        QVERIFY(page_->sentence().text.startsWith("No purchase"));
        type("planLoad", "200 %");
        said();
        QVERIFY2(page_->sentence().text.startsWith("Add "), qPrintable(page_->sentence().text));
    }

    void aRunThatDiffersFromItsCardGivesBothFigures() {
        ScenarioFile file = *twelveHours();
        file.plan = {{"deadline", "8 h"}, {"mttf", "1 d"}, {"mttr", "30 min"}, {"nights", "100"}};
        open(std::make_shared<const ScenarioFile>(file));
        const PlanAnswerPtr answer = studio_->part<Planner>().answer();
        const GoalOutcome figures = answer->answer().goals.front();
        QVERIFY(figures.judged > figures.ofUsualRun);
        click("planOption1-watch");
        QTRY_VERIFY(!studio_->variantNote().text.isEmpty());
        for (const double figure : {figures.judged, figures.ofUsualRun})
            QVERIFY(studio_->variantNote().text.contains(
                messageText(planValueText(figure, answer->question.goals[0].measure, answer->question))));
        QVERIFY(studio_->variantNote().detail.contains("95 %"));
        studio_->document().undoStack().undo();
        QVERIFY(studio_->variantNote().text.isEmpty());
    }

    void podsArePacked() {
        ScenarioFile file;
        file.workload = FileReference{test::sourcePath("tests/fuzz/corpus/podList/cluster.yaml")};
        open(std::make_shared<const ScenarioFile>(file));
        QVERIFY2(said().startsWith("2 nodes"), qPrintable(said()));
    }

    void everyExampleWithTasksHasASizeThatIsEnough() {
        for (const QString& name : QDir(test::sourceFile("examples")).entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
            const Result<ScenarioFile> file =
                loadScenarioFile(test::sourcePath("examples/") + name.toStdString() + "/scenario.json");
            if (!file || hasNoTasks(*file)) continue;
            Progress progress;
            RunCache book;
            PlanAnswerPtr answer;
            const PlanBasisPtr basis = *planBasisOf(std::make_shared<const ScenarioFile>(*file), progress);
            PlanInputs inputs = basis->defaults;
            inputs.maxNights = 1;
            QVERIFY(answerPlan(basis, inputs, {}, book, progress, [&](const PlanAnswerPtr& better) { answer = better; }));
            QVERIFY2(answer->outcomes[answer->chosen].enough && answer->outcomes.back().unfinished == 0, qPrintable(name));
        }
    }
};

LOOM_QT_TEST(TestPlanPage)
#include "test_plan_page.moc"
