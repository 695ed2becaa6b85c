// An external program starts only when the dialog is confirmed, and its run is then displayed.
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QtTest>

#include "app/features/programs/external_dialog.h"
#include "app/window/main_window.h"
#include "tests/app/support/qt_test.h"
#include "tests/support/paths.h"

namespace loom {

class TestExternalDialog : public QObject {
    Q_OBJECT

private slots:
    void startsOnlyWhenConfirmed() {
        MainWindow window(Remember::no);
        window.show();
        Studio& studio = window.studio();
        ExternalDialog::ask(studio, &window);
        auto* dialog = window.findChild<ExternalDialog*>();
        auto* command = dialog->findChild<QLineEdit*>("externalCommand");
        auto* start = dialog->findChild<QPushButton*>("startExternal");
        dialog->findChild<QComboBox*>()->setCurrentText("echo[nodes=1,count=3,timeout=99s,initTimeout=99s,hangTimeout=99s]");
        command->setText("sh -c 'echo broken >&2'");
        start->click();
        QTRY_VERIFY(dialog->findChild<QLabel*>("externalStatus")->text().endsWith("broken"));

        const QTemporaryDir folder;
        const QString starts = folder.filePath("starts");
        command->setText(
            QStringLiteral("python3 '%1' \"print(file=open('%2', 'a'), flush=True)\" \"reply(echo=body['echo'])\"")
                .arg(QString::fromStdString(test::sourcePath("tests/sim/features/programs/external/node.py")), starts));
        // The second run is of the scenario that the first has opened. The window simulates that too, which starts nothing.
        for (const int confirmations : {1, 2}) {
            const RunPtr before = studio.view().run();
            start->click();
            QTRY_VERIFY(!dialog->isVisible() && studio.simulated() != nullptr && window.ready());
            const RunPtr run = studio.view().run();
            QVERIFY(run != before && run->world == WorldKind::real && run->complete());
            QVERIFY(!studio.view().ghost());
            QCOMPARE(QFileInfo(starts).size(), confirmations);
            ExternalDialog::ask(studio, &window);
        }
    }
};

LOOM_QT_TEST(TestExternalDialog)

}  // namespace loom

#include "test_external_dialog.moc"
