// A purchase on the Plan page, typed and clicked.
#include <QAction>
#include <QApplication>
#include <QClipboard>
#include <QDialog>
#include <QDialogButtonBox>
#include <QLabel>
#include <QTableWidget>
#include <QtTest>

#include "app/features/planning/page/plan_picture.h"
#include "app/features/planning/planner.h"
#include "app/features/studies/compare/drawn_chart.h"
#include "tests/app/support/plan_page_fixture.h"
#include "tests/app/support/qt_test.h"

using namespace loom;

class TestPlanPurchase : public QObject, test::PlanPageFixture {
    Q_OBJECT

    // Jobs of one hour come every 15 minutes, so today's four nodes are just full.
    static FilePtr fullCluster() {
        auto file = std::make_shared<ScenarioFile>();
        file->workload = *parseSpec("arrivals[tasks=200,gap=900s,gaps=fixed,sizes=fixed,work=3599Gflop]");
        file->platform = *parseSpec("star[nodes=4,latency=0]");
        file->scheduler = Spec{"fifo", {}};
        file->plan["goals"] = "max(wait) < 1 min";
        return file;
    }
    QString headline() {
        said();
        return page_->sentence().text;
    }
    QDialog* typeOffers(const QString& cells) {
        page_->findChild<QAction*>("planOffers")->trigger();
        auto* dialog = page_->findChildren<QDialog*>("offersDialog").last();
        auto* table = dialog->findChild<QTableWidget*>();
        table->setCurrentCell(0, 0);
        QApplication::clipboard()->setText(cells);
        QTest::keyClick(table, Qt::Key_V, Qt::ControlModifier);
        QTest::mouseClick(dialog->findChild<QDialogButtonBox*>()->button(QDialogButtonBox::Ok), Qt::LeftButton);
        return dialog;
    }

private slots:
    void initTestCase() { prepare(); }
    void cleanup() { close(); }

    void growthOffersAndABudgetAreTyped() {
        open(fullCluster());
        type("planGrowth", "20%");
        QVERIFY2(headline().endsWith("add 3 nodes to last 3 years."), qPrintable(headline()));
        QCOMPARE(field("planGrowth")->text(), "20 % a year");
        type("planHorizon", "3");
        QVERIFY(headline().endsWith("to last 3 years."));
        QCOMPARE(field("planHorizon")->text(), "3 years");
        typeOffers("small\t1\t\t\t4000\t3\t\t50\nlarge\t2\t\t\t6000\t3\t\t80\ncloud\t1\t\t\t\t\t\t300\n");
        QCOMPARE(headline(), "Buy 1 'small' node and 1 'large' node: 14,680 EUR over 3 years.");
        const auto* offers = page_->findChild<DrawnChart*>("planOffersTable");
        QVERIFY(offers->isVisible() && offers->twinRowCount() == 5);
        type("planBudget", "10000");
        QVERIFY2(headline().startsWith("Nothing within the budget"), qPrintable(headline()));
        studio_->document().undoStack().undo();
        QVERIFY(headline().startsWith("Buy 1 'small' node"));
        page_->reveal("plan-report");
        said();
        const QString report = canvas("plan-report")->summary();
        QVERIFY2(report.contains("1. The load is taken to grow 20 % a year. At 30 % a year") && !report.contains("seeds"),
                 qPrintable(report));
        QCOMPARE(canvas("plan-report")->pageCount(), 2);
    }

    void noCurveCrossesAName() {
        open(fullCluster());
        type("planGrowth", "20%");
        typeOffers("small\t1\t\t\t4000\t3\t\t50\nlarge\t2\t\t\t6000\t3\t\t80\n");
        said();
        picture::Drawing chart({0, 0, 744, 400},
                               {16, [](const std::string& text, bool) { return 7.0 * static_cast<double>(text.size()); }});
        drawPlanChart(chart, *studio_->part<Planner>().answer()->purchase);
        int names = 0;
        for (const picture::Shape& name : chart.shapes()) {
            if (name.text != "Do nothing" && !name.text.ends_with("small") && !name.text.ends_with("large")) continue;
            ++names;
            const picture::Rect& room = name.rect;
            for (const picture::Shape& curve : chart.shapes())
                QVERIFY2(curve.stroke.width < 1.5 || crossingOf(curve.path, {room.x, room.y}, {room.right(), room.bottom()}) > 1,
                         name.text.c_str());
        }
        QVERIFY(names >= 3);
    }

    void aKeptAnswerWithoutChanceNamesNoSeeds() {
        open(fullCluster());
        type("planGrowth", "20%");
        said();
        page_->findChild<QAction*>("keepPlan")->trigger();
        said();
        QVERIFY2(page_->notice().startsWith("Kept in") && !page_->notice().contains("seeds"), qPrintable(page_->notice()));
    }

    void aWrongCellKeepsTheDialogOpen() {
        open(fullCluster());
        const QDialog* dialog = typeOffers("small\t1\t\t\t4000\nlarge\ttwo\t\t\t6000\n");
        QVERIFY(dialog->isVisible());
        QCOMPARE(dialog->findChild<QLabel*>("offersMistake")->text(), "Row 2: 'Cores': 'two' is not a whole number");
        QVERIFY(studio_->original()->billing.prices.empty());
        QVERIFY(typeOffers("small\t1\t\t\t4000\nlarge\t2\t\t\ton request\n")->isVisible());
    }
};

LOOM_QT_TEST(TestPlanPurchase)
#include "test_plan_purchase.moc"
