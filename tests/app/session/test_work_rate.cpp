// The throughput of a run does not change before the failure that changes it.
#include <QTest>

#include "app/session/engine/work_rate.h"
#include "sim/session/session.h"
#include "tests/app/support/qt_test.h"

namespace loom {

class TestWorkRate : public QObject {
    Q_OBJECT

    static WorkRate rateWith(const std::string& failures) {
        const std::string text = R"({"clusterloom": 1, "scheduler": "fifo", "platform": "star[nodes=4]",
            "workload": "fork-join[width=24,bytes=0]", "failures": {)" +
                                 failures + "}}";
        RunControl control;
        return workRateOf(*simulate(resolveScenario(parseScenario(text, "").value()).value(), control).value());
    }

private slots:
    void isThatOfTheWholeRunUntilTheFailure() {
        const WorkRate whole = rateWith("");
        for (const char* failure :
             {R"("crashes": [{"node": "n1", "at": 3.6}])", R"("slowdowns": [{"node": "n1", "at": 3.6, "factor": 4}])"}) {
            const WorkRate harmed = rateWith(failure);
            std::size_t point = 0;
            for (; whole.points.time[point] <= 3.6; ++point) {
                QCOMPARE(harmed.points.time[point], whole.points.time[point]);
                QVERIFY(std::abs(harmed.points.value[point] - whole.points.value[point]) < 1e-6);
            }
            QVERIFY(point > 20 && harmed.points.value[point + 10] < whole.points.value[point + 10] - 0.1);
        }
    }
};

LOOM_QT_TEST(TestWorkRate)

}  // namespace loom

#include "test_work_rate.moc"
