// The window without features, beside a script that stands in for the complete program and notes its arguments.
#include <QLabel>
#include <QPushButton>
#include <QTemporaryDir>
#include <QTest>

#include "app/pages/watch/watch_page.h"
#include "app/session/document/examples.h"
#include "app/window/main_window.h"
#include "tests/app/support/waiting.h"

using namespace loom;

class TestFirstStart : public QObject {
    Q_OBJECT

    static QString beside(const QString& name) { return QCoreApplication::applicationDirPath() + '/' + name; }

    static bool write(const QString& name, const QByteArray& text) {
        QFile file(beside(name));
        return file.open(QIODevice::WriteOnly) && file.write(text) > 0 &&
               file.setPermissions(file.permissions() | QFile::ExeOwner);
    }

    static QStringList notedArguments() {
        QFile file(beside("clusterloom-gui.arguments"));
        return file.open(QIODevice::ReadOnly) ? QString(file.readAll()).split('\n', Qt::SkipEmptyParts) : QStringList();
    }

    QTemporaryDir home_;

private slots:
    void initTestCase() {
        for (const char* name : {"XDG_STATE_HOME", "XDG_CONFIG_HOME", "XDG_CACHE_HOME"}) qputenv(name, home_.path().toUtf8());
        for (const char* name : {"clusterloom-gui", "clusterloom-gui.arguments"}) QFile::remove(beside(name));
        QVERIFY(write("../progress", "290"));
    }

    void workAndAWaitingFileReachTheCompleteWindow() {
        MainWindow window(Remember::yes);
        window.show();
        window.openPaths(exampleFiles().filter("/02-"));
        QTRY_VERIFY(window.ready());
        const auto* text = window.findChild<QLabel*>("buildProgress");
        auto* button = window.findChild<QPushButton*>("continueWhenBuilt");
        QVERIFY(text->text().contains("about 5 min") && !button->isVisible());
        window.runCommand("addNode");
        QTRY_VERIFY(window.ready() && window.studio().view().run()->scenario->platform->totalCores() == 5);
        for (const ViewInfo& view : viewTable()) {
            window.showView(view.key);
            QVERIFY(!window.grab().isNull());
        }

        const QString raft = exampleFiles().filter("/13-").first();
        window.openPaths({raft});
        QVERIFY(text->text().contains("13-raft-partition/scenario.json” needs the complete window"));
        QVERIFY(write("../progress", "failed"));
        QTRY_VERIFY(text->text().startsWith("The build has stopped"));
        QVERIFY(!button->isVisible() && write("../progress", "done"));
        QVERIFY(write("clusterloom-gui", "#!/bin/sh\nprintf '%s\\n' \"$@\" >\"$0.arguments\"\n"));
        QTRY_VERIFY(button->isVisible());
        QTest::mouseClick(button, Qt::LeftButton);
        QTRY_COMPARE(notedArguments().size(), 3);
        QCOMPARE(notedArguments().last(), raft);
        QVERIFY(!window.isVisible());

        MainWindow next(Remember::yes);
        bool isRestored = false;
        next.parts().recovery.takeOver(notedArguments()[1], [&] { isRestored = true; });
        next.showView("watch");
        next.show();
        QTRY_VERIFY(isRestored && next.studio().view().run());
        QVERIFY(next.studio().document().modified());
        QCOMPARE(next.studio().view().run()->scenario->platform->totalCores(), 5u);
        QTRY_VERIFY(next.findChild<WatchPage*>()->showsScene("throughput"));
    }
};

QTEST_MAIN(TestFirstStart)
#include "test_first_start.moc"
