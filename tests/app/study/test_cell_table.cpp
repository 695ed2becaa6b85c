// The table of a report in the window: sorted, selected in and exported.
#include <QHeaderView>
#include <QtTest>

#include "app/features/studies/cell_table.h"
#include "app/features/systems/system_cells.h"
#include "app/models/table_text.h"
#include "core/features/durability/durability_report.h"
#include "core/systems/system_text.h"
#include "sim/features/training/plan/training_tables.h"
#include "tests/app/support/exported_headings.h"
#include "tests/app/support/qt_test.h"

using namespace loom;

class TestCellTable : public QObject {
    Q_OBJECT

    static ReportTable pets() {
        ReportTable table({{"hidden"}, {"name", Message::verbatim("name")}, {"time", Message::verbatim("time"), seconds, "s"}});
        table.add({0, "w10", 0.002});
        table.add({1, {"w9", "✗ w9"}, {}});
        table.add({2, "=a", 1.5});
        return table;
    }
    static QStringList names(const CellTableView& view) {
        QStringList texts;
        for (int row = 0; row < view.model()->rowCount(); ++row) texts << view.model()->index(row, 0).data().toString();
        return texts;
    }

private slots:
    void sortsByValuesAndPutsEmptyCellsLast() {
        CellTableView view("table", "Table");
        view.allowSorting();
        view.setTable(cellTableOf(pets()));
        emit view.horizontalHeader()->sectionClicked(0);
        QCOMPARE(names(view), QStringList({"=a", "✗ w9", "w10"}));
        emit view.horizontalHeader()->sectionClicked(1);
        QCOMPARE(names(view), QStringList({"w10", "=a", "✗ w9"}));
        QTest::keyClick(&view, Qt::Key_S);
        QCOMPARE(names(view), QStringList({"=a", "w10", "✗ w9"}));

        const QSignalSpy selected(&view, &CellTableView::rowSelected);
        view.selectRow(0);
        QCOMPARE(selected.value(0).value(0), 2);

        ModelReader reader(view.model());
        QVERIFY(reader.read(QDeadlineTimer::Forever));
        Progress progress;
        QCOMPARE(*tableText(reader.snapshot(), TableFormat::csv, progress), "name,time [s]\r\n'=a,1.5\r\nw10,0.002\r\nw9,\r\n");

        view.setTable(cellTableOf(pets()));
        QCOMPARE(names(view), QStringList({"w10", "✗ w9", "=a"}));
    }

    void exportsKeepTheirReleasedHeadingsAndOrder() {
        const auto exported = [](ReportTable table) {
            CellTableView view("table", "Table");
            view.setTable(cellTableOf(std::move(table)));
            return test::exportedHeadings(view.model());
        };
        const TrainingPlan plan{};
        QCOMPARE(exported(trainingSizesTable(plan, {})),
                 "GPUs;Time [s];Cost;Split;Step [s];MFU;Goodput;Memory [B];Spare servers");
        QCOMPARE(exported(trainingLeversTable(plan)), "Assumption;Better;Time;Worse;Time");
        QCOMPARE(exported(trainingSparesTable(plan)), "Spare servers;Waiting for one;Goodput;Time [s];Cost");
        LayoutComparison layouts{};
        layouts.medium = ReportMedium::window;
        QCOMPARE(exported(lossEventTable(layouts)),
                 "What dies at once;Layout;Any loss;Simulated, 95 %;Share lost;Lost then [B];Simulated share (95 %);Trials");

        ReportTable moved = pets();
        moved.columns.back().released = {"took", 1};
        QCOMPARE(exported(moved), "took [s];name");
        const QScopeGuard restore([before = QLocale()] { QLocale::setDefault(before); });
        QLocale::setDefault(QLocale::Chinese);
        QCOMPARE(exported(moved), "name;time [s]");
    }

    void theTablesOfSystemsAreExportedWithoutCapitals() {
        ReportTable people = namedTable({}, {"person", Text("person")});
        people.addColumns({quantityColumn({"gpus", Text("GPUs")}), moneyColumn({"pay", Text("per hour"), "an hour"}, "EUR")});
        CellTableView view("table", "Table");
        view.setTable(systemCellTable(people));
        QCOMPARE(test::exportedHeadings(view.model()), "person;GPUs;an hour [EUR]");
    }

    void groupsTheDigitsOfNumbersButNotOfNamesOrDates() {
        const QScopeGuard restore([before = QLocale()] { QLocale::setDefault(before); });
        QLocale::setDefault(QLocale::English);
        ReportTable table;
        table.columns.push_back({"value", Message::verbatim("value")});
        table.add({1234567});
        table.add({ReportCell(3352.5, "3352.50 EUR")});
        table.add({"2048"});
        table.add({ReportCell(86400, "2024-03-01 06:00")});
        const CellTable cells = cellTableOf(table);
        QCOMPARE(cells.cell(0, 0).text, "1,234,567");
        QCOMPARE(cells.cell(0, 0).bare.toInt(), 1234567);
        QCOMPARE(cells.cell(1, 0).text, "3,352.50 EUR");
        QCOMPARE(cells.cell(2, 0).text, "2048");
        QCOMPARE(cells.cell(3, 0).text, "2024-03-01 06:00");
    }

    void makesEachRowOfALongTableOnlyToSortIt() {
        constexpr std::size_t kRows = 20'000;
        std::size_t made = 0;
        CellTableView view("table", "Table");
        view.allowSorting();
        view.setTable(cellTableOf({{{"rest", Message::verbatim("rest")}}, kRows, [&made](std::size_t row) {
                                       ++made;
                                       return ReportRow{kRows - row};
                                   }}));
        QVERIFY(made < 1000);
        emit view.horizontalHeader()->sectionClicked(0);
        QCOMPARE(view.model()->index(0, 0).data().toString(), "1");
        QVERIFY(made < kRows + 1000);
    }
};

LOOM_QT_TEST(TestCellTable)
#include "test_cell_table.moc"
