// The five rooms, their folds and their keys.
#include <QLabel>
#include <QLineEdit>
#include <QTabBar>

#include "app/style/system_motion.h"
#include "app/style/theme.h"
#include "tests/app/support/opening_test.h"
#include "tests/app/support/qt_test.h"

using namespace loom;
using namespace loom::test;

class TestRooms : public OpeningTest {
    Q_OBJECT

    void press(const char* keys) { QTest::keySequence(window_->windowHandle(), QKeySequence(keys)); }
    QStringList inSight() { return window_->page().viewsInSight(); }

private slots:
    void cleanup() { closeWindow(); }

    void withoutAFileItOpensOnStartAndNoRoomIsEmpty() {
        MainWindow window(Remember::no);
        window.show();
        QCOMPARE(window.pages().current().tab, MainTab::start);
        QVERIFY(window.studio().document().empty());
        auto* tabs = window.findChild<QTabBar*>("rooms");
        QTest::mouseClick(tabs, Qt::LeftButton, {}, tabs->tabRect(1).center());
        QTRY_VERIFY(window.ready());
        QCOMPARE(window.pages().current().tab, MainTab::build);
        QVERIFY(window.page().sentence().text.contains("80"));
    }

    void everyRoomHasAKeyASentenceAndAtMostFiveViews() {
        QVERIFY(show());
        for (const MainTab room : kMainTabs) {
            press(qPrintable(QStringLiteral("Ctrl+%1").arg(static_cast<int>(room) + 1)));
            QCOMPARE(window_->pages().current().tab, room);
        }
        for (const ViewInfo& view : viewTable().subspan(1)) {
            window_->showView(pageOf(view).key);
            QVERIFY2(view.kind == ViewKind::page || window_->page().view(view.key) != nullptr, view.key);
            QVERIFY2(!window_->page().sentence().text.isEmpty() && inSight().size() <= 5, view.key);
        }
    }

    void oneFoldIsOpenAndASecondClickClosesIt() {
        QVERIFY(show());
        window_->showView("timeline");
        const QStringList first{"timeline", "graph", "cluster", "inspector"};
        QCOMPARE(inSight(), first);
        click("fold/charts");
        click("fold/log");
        QCOMPARE(inSight(), first + QStringList{"log"});
        click("fold/log");
        QCOMPARE(inSight(), first);
        window_->resize(1280, 720);
        QTRY_COMPARE(inSight(), QStringList{"timeline"});
        click("fold/graph");
        child<QAction>("whyColumn")->trigger();
        QCOMPARE(inSight(), QStringList({"timeline", "graph", "inspector"}));
        window_->resize(1400, 800);
        QTRY_COMPARE(inSight(), first);
    }

    void theKeysOfPlaybackWorkOnlyBesideTheCursor() {
        QVERIFY(show());
        studio().view().select(NodeId(1));
        press("Ctrl+5");
        window_->page().setFocus();
        press("X, Space");
        QVERIFY(!document().modified() && !studio().playback().playing());
        for (const char* keys : {"Ctrl+3, Space", "Ctrl+4, Space"}) {
            press(keys);
            QVERIFY(studio().playback().playing());
        }
        QVERIFY(window_->page().viewsInSight().contains("compare"));
    }

    void f6VisitsEveryViewInSight() {
        QVERIFY(show());
        QStringList left = inSight();
        for (int i = 0; i < 7; ++i) {
            press("F6");
            left.removeIf(
                [&](const QString& key) { return window_->page().view(key)->isAncestorOf(QApplication::focusWidget()); });
        }
        QCOMPARE(left, QStringList());
    }

    void aTypedTimeIsBookmarkedAndFoundAgain() {
        QVERIFY(show());
        press("G");
        QTest::keyClicks(QApplication::focusWidget(), "250 ms\r");
        press("B, End, Shift+J");
        QCOMPARE(studio().view().cursor(), Time::fromSeconds(0.25));
        QCOMPARE(child<QLineEdit>("timeField")->text(), "0.25 s");
        press("B");
        QVERIFY(studio().view().bookmarks().empty());
    }

    void savingWhileANightIsWatchedSavesTheScenario() {
        QVERIFY(show());
        const QString path = folder_->filePath("own.json");
        QString error;
        QVERIFY(document().save(path, &error));
        studio().nextSeed();
        const FilePtr own = document().effective();
        studio().showVariant(plainScenario("3"), own, "a night");
        press("Ctrl+S");
        QFile saved(path);
        QVERIFY(saved.open(QFile::ReadOnly));
        QCOMPARE(saved.readAll().toStdString(), formatScenario(*own));
        QVERIFY(child<QLabel>("messageText")->text().contains("saved without the changes that the study made"));
    }

    void openingAClusterKeepsTheWarningsOfTheLog() {
        QVERIFY(show());
        const auto* message = child<QLabel>("messageText");
        studio().open({write("tasks.csv", "task,duration,colour\na,5,red\n")});
        QTRY_VERIFY(message->text().contains(" · Assumed: "));
        studio().usePlatform(write("slurm.conf", "NodeName=n[1-2] CPUs=8\n"));
        QTRY_VERIFY(!message->text().contains("Assumed: "));
        QVERIFY(message->isVisible() && message->text().contains("'colour'"));
    }

    void aLogThatOpensWithAClusterShowsItsOwnWarnings() {
        QVERIFY(show());
        studio().open({write("tasks.csv", "task,duration,colour\na,5,red\n"), write("slurm.conf", "NodeName=n[1-2] CPUs=8\n")});
        QTRY_VERIFY(child<QLabel>("messageText")->text().contains("'colour'"));
        QVERIFY(child<QLabel>("messageText")->text().endsWith(" more"));
    }

    void nothingPlaysByItselfWhereTheDesktopAsksForLessMotion() {
        folder_ = std::make_unique<QTemporaryDir>();
        for (const char* variable : {"XDG_CONFIG_HOME", "XDG_CONFIG_DIRS", "XDG_STATE_HOME"})
            qputenv(variable, folder_->path().toUtf8());
        qunsetenv("XDG_CURRENT_DESKTOP");
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, folder_->path());
        QVERIFY(!systemAsksForLessMotion());
        write("kdeglobals", "[KDE]\nAnimationDurationFactor=0\n");
        QVERIFY(show(Remember::yes));
        studio().adopt(plainScenario("5"), {});
        QVERIFY(waitForRun());
        QVERIFY(!studio().playback().playing());
        press("Space");
        QVERIFY(studio().playback().playing());
        Theme::instance().setReducedMotion(false);
    }
};

LOOM_QT_TEST(TestRooms)
#include "test_rooms.moc"
