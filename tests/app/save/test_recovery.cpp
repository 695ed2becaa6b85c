// What is left of a window that was killed: a second process of this program works in one and is ended by SIGKILL.
#include <csignal>
#include <new>

#include <QProcess>
#include <QSettings>
#include <QTextDocument>
#include <QTreeWidget>

#include "app/session/studio/recovery.h"
#include "app/session/workspace/workspace_file.h"
#include "app/views/canvas/latest_job.h"
#include "tests/app/support/answer_dialogs.h"
#include "tests/app/support/opening_test.h"
#include "tests/app/support/qt_test.h"

using namespace loom;
using namespace loom::test;

namespace {

const QString kScript = QStringLiteral("-- half a thought\n");

bool settled(MainWindow& window) {
    return waitUntil([&] { return window.studio().simulated() != nullptr && window.ready(); });
}

// The process that is killed: it edits, names and pins, and says so once that is written down.
int work(const QString& scenario) {
    MainWindow window(Remember::yes);
    window.show();
    window.openPaths({scenario});
    if (!waitUntil([&] { return window.studio().document().path() == scenario; }) || !settled(window)) return 1;
    QString error;
    if (!window.studio().setScheduler(QStringLiteral("fifo"), &error) || !settled(window)) return 1;
    window.studio().runs().setName(0, QStringLiteral("as it was"));
    window.studio().edit({window.studio().document().model().file, {.nodes = 6}}, QStringLiteral("six nodes"),
                         window.studio().newDrag());
    if (!settled(window)) return 1;
    window.studio().runs().setPinned(1, true);
    window.studio().script().text()->setPlainText(kScript);
    window.studio().script().text()->setModified(true);
    const auto written = [] {
        for (const QFileInfo& folder : QDir(Recovery::root()).entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot)) {
            const Result<Workspace> workspace = readWorkspace(folder.filePath());
            if (workspace && workspace->script.text == kScript && workspace->runs.size() == 3 && workspace->runs[1].pinned)
                return true;
        }
        return false;
    };
    if (!waitUntil(written)) return 1;
    std::puts("written");
    std::fflush(stdout);
    return QApplication::exec();
}

}  // namespace

class TestRecovery : public OpeningTest {
    Q_OBJECT

    std::unique_ptr<QProcess> other_;

    QStringList left() { return QDir(Recovery::root()).entryList(QDir::Dirs | QDir::NoDotAndDotDot); }
    bool startOther(const QString& scenario) {
        other_ = std::make_unique<QProcess>();
        other_->start(QCoreApplication::applicationFilePath(), {QStringLiteral("recovery_worker"), scenario});
        const auto ended = [&] { return other_->state() == QProcess::NotRunning; };
        return waitUntil([&] { return ended() || other_->readAllStandardOutput().contains("written"); }) && !ended();
    }
    bool killOther() {
        ::kill(static_cast<pid_t>(other_->processId()), SIGKILL);
        return other_->waitForFinished(kHangTimeout);
    }
    bool offered() { return child<QFrame>("recoveryBar")->isVisible(); }
    QString onlyLeft() { return left().size() == 1 ? Recovery::root() + QLatin1Char('/') + left().first() : QString(); }
    // An edit, until the folder of this window holds it; that folder.
    QString keepAnEdit() {
        studio().nextSeed();
        const std::uint64_t seed = document().model().file->seed;
        QString folder;
        const auto kept = [&] {
            for (const QString& name : left()) {
                folder = Recovery::root() + QLatin1Char('/') + name;
                const Result<Workspace> workspace = readWorkspace(folder);
                if (workspace && workspace->document.model.file->seed == seed) return true;
            }
            return false;
        };
        return waitForRun() && waitUntil(kept) ? folder : QString();
    }
    // As a machine whose locks are not seen here would: it was there so many seconds ago.
    static bool takeElsewhere(const QString& folder, int secondsAgo) {
        QFile lock(folder + QStringLiteral("/lock"));
        return lock.open(QIODevice::WriteOnly | QIODevice::Truncate) && lock.write("0123456789 lab-7") > 0 && lock.flush() &&
               lock.setFileTime(QDateTime::currentDateTime().addSecs(-secondsAgo), QFileDevice::FileModificationTime);
    }

private slots:
    void initTestCase() { QVERIFY(installLanguage(QStringLiteral("en"))); }
    void init() {
        folder_ = std::make_unique<QTemporaryDir>();
        qputenv("XDG_STATE_HOME", folder_->filePath(QStringLiteral("state")).toUtf8());
        qputenv("XDG_CONFIG_HOME", folder_->filePath(QStringLiteral("config")).toUtf8());
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, folder_->filePath(QStringLiteral("config")));
    }
    void cleanup() {
        other_.reset();
        closeWindow();
    }

    void aKilledWindowGivesBackEverything() {
        const QString path = write(QStringLiteral("own.json"), QByteArray::fromStdString(formatScenario(*plainScenario())));
        QVERIFY(startOther(path));
        // Its window is open: nothing is offered.
        QVERIFY(show(Remember::yes));
        QVERIFY(!offered());
        QVERIFY(window_->close());
        QCOMPARE(left().size(), 1);
        QVERIFY(killOther());
        QVERIFY(show(Remember::yes));
        QVERIFY(offered());
        QVERIFY(child<QLabel>("recoveryText")->text().contains(QStringLiteral("“before”")));
        click("recoveryRestore");
        QVERIFY(waitUntil([&] { return document().path() == path; }));
        QVERIFY(!offered());
        QVERIFY(document().modified() && document().canSaveInPlace());
        QCOMPARE(document().model().file->scheduler.name, std::string("fifo"));
        QCOMPARE(*document().model().whatIf.nodes, 6u);
        QCOMPARE(studio().script().text()->toPlainText(), kScript);
        QVERIFY(studio().script().modified());
        QVERIFY(child<QWidget>("scriptEdit")->isVisible());
        QTRY_VERIFY(child<QLabel>("statusText")->text().contains(QStringLiteral("script not saved")));
        const auto& runs = studio().runs().entries();
        QCOMPARE(runs.size(), std::size_t{3});
        QVERIFY(waitUntil([&] { return runs[0].run && runs[1].run && runs[2].run; }));
        QCOMPARE(runs[0].name, QStringLiteral("as it was"));
        QVERIFY(runs[1].pinned && !runs[2].pinned);
        QCOMPARE(runs[2].run, studio().view().run());
        studio().showRun(0);  // found, not made again
        QCOMPARE(studio().view().run(), runs[0].run);
        QCOMPARE(document().model().file->scheduler.name, std::string("heft"));
        // A clean end leaves nothing.
        DialogAnswers answers;
        answers.press(QMessageBox::Discard);
        QVERIFY(window_->close());
        QCOMPARE(left(), QStringList());
    }

    void workThatRunsOutOfMemoryIsReportedAndTheWindowGoesOn() {
        QVERIFY(show(Remember::yes));
        const QString folder = keepAnEdit();
        const auto isReported = [&] {
            const bool said = waitUntil([&] { return child<QFrame>("messageBar")->isVisible(); }) &&
                              child<QLabel>("messageText")->text().contains(QStringLiteral("not enough memory"));
            child<QFrame>("messageBar")->hide();
            return said;
        };
        BackgroundJob job;
        job.start([](Progress&, const BackgroundJob::Post&) { throw std::bad_alloc(); });
        QVERIFY(isReported() && !job.busy());

        int delivered = 0;
        LatestJob<int> layout([&](int result) { delivered = result; });
        layout.request([](const Progress*) -> int { throw std::bad_alloc(); }, false);
        QVERIFY(isReported() && !layout.busy());
        layout.request([](const Progress*) { return 7; }, false);
        QTRY_COMPARE(delivered, 7);
        QVERIFY(document().modified());
        QCOMPARE(keepAnEdit(), folder);
    }

    void whatIsSavedIsNotKept() {
        const QString path = write(QStringLiteral("own.json"), QByteArray::fromStdString(formatScenario(*plainScenario())));
        QVERIFY(show(Remember::yes));
        window_->openPaths({path});
        QVERIFY(waitUntil([&] { return document().path() == path; }) && waitForRun());
        studio().nextSeed();
        QVERIFY(waitUntil([&] { return left().size() == 1; }));
        QVERIFY(waitForRun());
        QVERIFY(window_->parts().saver.save());
        QVERIFY(waitUntil([&] { return left().isEmpty(); }));
    }

    void aWindowThatIsNotClosedLeavesItsWorkAndLaterMeansLater() {
        QVERIFY(show(Remember::yes));
        studio().nextSeed();
        QVERIFY(waitForRun());
        window_.reset();  // as when the session ends without asking
        QCOMPARE(left().size(), 1);
        QVERIFY(show(Remember::yes));
        QVERIFY(offered());
        click("recoveryLater");
        QVERIFY(!offered());
        child<QAction>("recover")->trigger();
        QVERIFY(offered());
        DialogAnswers answers;
        answers.press(QMessageBox::Discard);
        click("recoveryDiscard");
        QVERIFY(!offered() && answers.done());
        QCOMPARE(left(), QStringList());
    }

    void damagedFilesHinderNothing() {
        for (const char* text : {"", "{", "[]", "{\"sitting\": 99}", "{\"sitting\": 1}"}) {
            const QString folder = Recovery::root() + QStringLiteral("/damaged");
            QVERIFY(QDir().mkpath(folder));
            QFile file(folder + QStringLiteral("/sitting.json"));
            QVERIFY(file.open(QIODevice::WriteOnly | QIODevice::Truncate) && file.write(text) >= 0);
            file.close();
            QVERIFY(show(Remember::yes));
            if (offered()) {  // well-formed, but nothing is in it
                click("recoveryRestore");
                QVERIFY(waitUntil([&] { return child<QFrame>("messageBar")->isVisible(); }));
            }
            QCOMPARE(document().title(), QStringLiteral("before"));
            window_.reset();
        }
    }

    void whatCannotBeWrittenIsSaidOnceAndKeptLater() {
        const QString state = write(QStringLiteral("state"), "a file where the folder should be");
        QVERIFY(show(Remember::no));
        Recovery recovery(&studio());
        QSignalSpy failed(&recovery, &Recovery::failed);
        studio().nextSeed();
        QVERIFY(waitUntil([&] { return !failed.isEmpty(); }) && waitForRun());
        QString error;
        QCOMPARE(recovery.handOver(&error), QString());
        QVERIFY(error.contains(QStringLiteral("Not a directory")));
        QVERIFY2(failed[0][0].toString().contains(QStringLiteral("Not a directory")), qPrintable(failed[0][0].toString()));
        QVERIFY(QFile::remove(state));
        recovery.renew();  // without another edit
        QVERIFY(waitUntil([&] { return !onlyLeft().isEmpty() && readWorkspace(onlyLeft()).ok(); }));
        QCOMPARE(failed.size(), 1);
    }

    void aFolderThatIsRemovedOrTakenElsewhereIsLeftForAWholeNewOne() {
        QVERIFY(show(Remember::yes));
        const QString first = keepAnEdit();
        QVERIFY(!first.isEmpty() && QDir(first).removeRecursively());
        const QString second = keepAnEdit();
        QVERIFY(!second.isEmpty() && second != first);
        QCOMPARE(readWorkspace(second)->runs.size(), std::size_t{3});
        QVERIFY(takeElsewhere(second, 0));
        const QString third = keepAnEdit();
        QVERIFY(!third.isEmpty() && third != second);
        QCOMPARE(readWorkspace(second)->runs.size(), std::size_t{3});
        QVERIFY(window_->studio().document().save(folder_->filePath(QStringLiteral("saved.json")), nullptr));
        QVERIFY(waitUntil([&] { return onlyLeft() == second; }));
    }

    void aWindowOnAnotherMachineIsNotTakenForADeadOne() {
        QVERIFY(show(Remember::yes));
        const QString folder = keepAnEdit();
        window_.reset();
        QVERIFY(takeElsewhere(folder, 300));
        QVERIFY(show(Remember::yes));
        QVERIFY(!offered());
        child<QAction>("recover")->trigger();
        QVERIFY(!offered());
        QVERIFY(child<QLabel>("messageText")->text().contains(QStringLiteral("lab-7")));
        Recovery recovery(&studio());
        QSignalSpy found(&recovery, &Recovery::foundMore);
        recovery.look();
        recovery.renew();
        QVERIFY(recovery.found().empty() && found.isEmpty());
        QVERIFY(takeElsewhere(folder, 601));
        recovery.renew();
        QCOMPARE(found.size(), 1);
        QCOMPARE(recovery.found().front().folder, folder);
    }

    void whatIsWriteProtectedIsOfferedAndMissingRunsAreSaid() {
        QVERIFY(show(Remember::yes));
        const QString folder = keepAnEdit();
        window_.reset();
        QVERIFY(QFile::remove(folder + QStringLiteral("/scenario-2.json")));  // of the run before the edit
        QVERIFY(QFile::setPermissions(folder + QStringLiteral("/lock"), QFile::ReadOwner));
        QVERIFY(QFile::setPermissions(folder, QFile::ReadOwner | QFile::ExeOwner));
        QVERIFY(show(Remember::yes));
        QVERIFY(offered());
        click("recoveryRestore");
        QVERIFY(waitUntil([&] { return document().modified(); }));
        const QString said = child<QLabel>("messageText")->text();
        QVERIFY(QFile::setPermissions(folder, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner));
        QCOMPARE(said, QStringLiteral("1 run could not be read."));
    }

    void whatAWindowNeverFilledGoes() {
        QVERIFY(QDir().mkpath(Recovery::root() + QStringLiteral("/empty")));
        QVERIFY(show(Remember::yes));
        QCOMPARE(left(), QStringList());
    }

    void picturesAndTestsAreOfferedNothing() {
        QVERIFY(QDir().mkpath(Recovery::root()));
        QVERIFY(show(Remember::yes));
        studio().nextSeed();
        QVERIFY(waitForRun());
        window_.reset();
        QVERIFY(show(Remember::no));
        QVERIFY(!offered());
        studio().nextSeed();
        window_.reset();
        QCOMPARE(left().size(), 1);
    }
};

LOOM_QT_TEST(TestRecovery)
[[maybe_unused]] const bool kWorkerRegistered = registerQtTest("recovery_worker", [](int argc, char** argv) {
    const QApplication application(argc, argv);
    return work(QApplication::arguments().value(1));
});
#include "test_recovery.moc"
