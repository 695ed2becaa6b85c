// Figures of a part of a run, from the window's command line.
#include "tests/app/export/export_test_base.h"
#include "tests/app/support/qt_test.h"
#include "tests/app/support/reference_files.h"

using namespace loom;
using namespace loom::test;

class TestFigureRange : public ExportTestBase {
    Q_OBJECT

private slots:
    void init() { QVERIFY(show()); }
    void cleanup() { closeWindow(); }

    void theFramesOfAnAnimationEndWithTheFigureOfTheEnd() {
        const QString command = "clusterloom-gui '" + test::sourceFile("examples/13-raft-partition/scenario.json") +
                                "' --figure cluster --dpi 72 --range 0..1 ";
        QVERIFY(shell(command + "--frames 3 --at 1 --out a.png").contains("--at does not go with --frames"));
        shell(command + "--frames 3 --out a.png; " + command + "--at 1 --out end.png");
        const QImage middle(file("a-0001.png")), last(file("a-0002.png"));
        QVERIFY(!middle.isNull() && !last.isNull() && middle != last && last == QImage(file("end.png")));
    }

    void theMessageDiagramFollowsTheRange() {
        const QString command =
            "clusterloom-gui '" + test::sourceFile("examples/13-raft-partition/scenario.json") + "' --figure messages --dpi 72 ";
        shell(command + "--range 0..1 --out first.png; " + command + "--range 1..2 --out second.png");
        const QImage first(file("first.png")), second(file("second.png"));
        QVERIFY(!first.isNull() && !second.isNull() && first != second);
    }
};

LOOM_QT_TEST(TestFigureRange)
#include "test_figure_range.moc"
