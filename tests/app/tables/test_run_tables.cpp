// The run as sortable tables: every row there, in the order asked for, and a click selects it everywhere.
#include <QAbstractItemModelTester>
#include <QComboBox>
#include <QHeaderView>
#include <QLabel>
#include <QTableView>
#include <QtTest>

#include "app/models/table_text.h"
#include "app/session/studio/studio.h"
#include "app/state/view_state.h"
#include "app/features/panels/bill_panel.h"
#include "app/features/panels/tables_panel.h"
#include "tests/app/support/qt_test.h"
#include "tests/app/support/sample_run.h"
#include "tests/app/support/twelve_hours.h"

using namespace loom;
using namespace loom::test;

class TestRunTables : public QObject {
    Q_OBJECT

    static RunTablePtr read(const RunPtr& run, const char* name, std::size_t most = 1000) {
        return readRunTable(run, *findRunTable(name), most, nullptr);
    }

private slots:
    void everyTableIsReadWholeAndSorted() {
        const RunPtr run = choleskyRun();
        for (const RunTableDef& def : runTableDefs()) {
            RunTableModel model;
            QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
            model.setTable(read(run, def.name, 100'000));
            QVERIFY(!model.table()->cut);
            for (int column = 0; column < model.columnCount(); ++column) {
                for (const Qt::SortOrder order : {Qt::AscendingOrder, Qt::DescendingOrder}) {
                    model.sort(column, order);
                    for (int row = 1; row < model.rowCount(); ++row) {
                        const QVariant a = model.index(row - 1, column).data(kBareRole),
                                       b = model.index(row, column).data(kBareRole);
                        if (a.typeId() != QMetaType::Double) break;
                        const double x = a.toDouble(), y = b.toDouble();
                        QVERIFY(std::isnan(y) || (order == Qt::AscendingOrder ? x <= y : x >= y));
                    }
                }
            }
        }
    }

    void timesHaveThreeDigitsAndAllInTheTip() {
        const auto table = std::make_shared<RunTable>(*read(choleskyRun(), "attempts"));
        table->columns[5].numbers[0] = 12.749;
        RunTableModel model;
        model.setTable(table);
        QCOMPARE(model.index(0, 5).data().toString(), "12.7 s");
        QCOMPARE(model.index(0, 5).data(Qt::ToolTipRole).toString(), "12.749 s");
    }

    void columnsFitTheLastRowOfALongTable() {
        ViewState state;
        state.setRun(choleskyRun(20, false));
        TablesPanel panel(&state);
        panel.show();
        const auto* table = panel.findChild<QTableView*>();
        const QAbstractItemModel& model = *table->model();
        QTRY_VERIFY(model.rowCount() > 1000);
        for (int column = 0; column < model.columnCount(); ++column)
            QVERIFY(table->columnWidth(column) >= table->sizeHintForIndex(model.index(model.rowCount() - 1, column)).width());
    }

    void aLongTableIsCutAndSaysSo() {
        const RunTablePtr table = read(choleskyRun(), "tasks", 10);
        QVERIFY(table->cut);
        QCOMPARE(table->rows, std::size_t{10});
    }

    void namesAndUnitsStandForNumbers() {
        RunTableModel model;
        model.setTable(read(choleskyRun(7, false), "attempts"));
        QCOMPARE(model.headerData(0, Qt::Horizontal, Qt::DisplayRole).toString(), QStringLiteral("Task"));
        QCOMPARE(model.headerData(5, Qt::Horizontal, kBareRole).toString(), QStringLiteral("begin [s]"));
        QCOMPARE(model.index(0, 0).data().toString(), QStringLiteral("POTRF(0)"));
        QCOMPARE(model.index(0, 2).data().toString(), QStringLiteral("n0"));
        QVERIFY(model.index(0, 6).data().toString().endsWith(QLatin1Char('s')));
    }

    void aRowIsSelectedInEveryViewAndBack() {
        ViewState state;
        TablesPanel panel(&state);
        panel.resize(600, 300);
        panel.show();
        state.setRun(choleskyRun(5, false));
        panel.finishReading();
        auto* table = panel.findChild<QTableView*>(QStringLiteral("runTable"));
        QCOMPARE(table->model()->rowCount(), static_cast<int>(state.run()->scenario->graph->taskCount()));
        table->sortByColumn(8, Qt::DescendingOrder);  // the last to begin first
        const QModelIndex first = table->model()->index(0, 1);
        QTest::mouseClick(table->viewport(), Qt::LeftButton, {}, table->visualRect(first).center());
        QCOMPARE(state.run()->scenario->graph->name(state.selection().task()), std::string_view("POTRF(4)"));
        state.setCursor(state.end());
        QVERIFY(state.nodeOf(state.selection()).valid());
        state.select(TaskId(3));
        const QModelIndexList chosen = table->selectionModel()->selectedRows();
        QCOMPARE(chosen.size(), 1);
        QCOMPARE(chosen.first().siblingAtColumn(0).data(kBareRole).toInt(), 3);
        panel.findChild<QComboBox*>(QStringLiteral("runTableChoice"))->setCurrentIndex(2);
        panel.finishReading();
        QCOMPARE(table->model()->rowCount(), 8);
        QVERIFY(panel.findChild<QLabel*>(QStringLiteral("runTableWords"))->text().contains(QLatin1Char('8')));
    }

    void theBillHasItsItemsAndCurves() {
        auto file = std::make_shared<ScenarioFile>(*twelveHours());
        for (InlineTask& task : std::get<InlineWorkload>(file->workload).tasks) task.job.user = "ann";
        file->billing = {{"example:cloud", ""}, {"example:server", ""}};
        Studio studio;
        studio.adopt(file, {});
        BillPanel bill(&studio);
        bill.resize(1280, 200);
        QTRY_VERIFY(studio.simulated() != nullptr && bill.twinRowCount() > 0);
        QCOMPARE(bill.twinColumns().size(), 5);
        QCOMPARE(bill.twinColumns()[2].unit, "USD");
        QCOMPARE(bill.twinCell(bill.twinRowCount() - 1, 2).bare.toDouble(),
                 studio.digest()->bill.value_or(Bill{}).cost.value_or(0));
        QVERIFY(bill.summary().contains(" nodes, on-demand") && bill.summary().contains("prices (an example) of 2026-03"));
        studio.view().setCursor(Time::zero());
        QTest::mouseClick(&bill, Qt::LeftButton, {}, {1200, 100});
        QVERIFY(studio.view().cursor() > Time::zero());

        RunTableModel payers;
        payers.setTable(read(studio.view().run(), "payers"));
        QCOMPARE(payers.rowCount(), 1);
        QVERIFY(payers.index(0, 4).data().toString().endsWith(" USD"));
    }
};

LOOM_QT_TEST(TestRunTables)
#include "test_run_tables.moc"
