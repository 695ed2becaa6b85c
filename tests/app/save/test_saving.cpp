// Saving by real keys and clicks: where it goes, what it asks, and what it never touches.
#include <QPlainTextEdit>

#include "app/features/editor/editor_commands.h"
#include "app/features/editor/script/script_panel.h"
#include "app/session/document/examples.h"
#include "app/session/document/file_place.h"
#include "tests/app/support/answer_dialogs.h"
#include "tests/app/support/opening_test.h"
#include "tests/app/support/qt_test.h"
#include "tests/app/support/reference_files.h"

using namespace loom;
using namespace loom::test;

namespace {

constexpr char kWorkflow[] = R"({"name": "w", "schemaVersion": "1.5", "workflow": {"specification": {"tasks": [
  {"name": "a", "id": "a", "children": ["b"], "parents": [], "inputFiles": [], "outputFiles": []},
  {"name": "b", "id": "b", "children": [], "parents": ["a"], "inputFiles": [], "outputFiles": []}], "files": []},
  "execution": {"makespanInSeconds": 3, "executedAt": "2024-01-01T00:00:00Z", "tasks": [
  {"id": "a", "runtimeInSeconds": 1}, {"id": "b", "runtimeInSeconds": 2}]}}})";

}  // namespace

class TestSaving : public OpeningTest {
    Q_OBJECT

    static QByteArray bytesOf(const QString& path) {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    // Opens it and waits for its run.
    bool open(const QString& path) {
        window_->openPaths({path});
        const bool there = waitUntil([&] { return document().path() == path; }) && waitForRun();
        (void)close("importDialog");
        return there && activate();
    }
    bool change(const QString& scheduler) {
        QString error;
        return studio().setScheduler(scheduler, &error) && waitForRun() && document().modified();
    }
    void pressSave() {
        QVERIFY(activate());  // a dialog that has gone leaves no window active
        QTest::keyClick(window_.get(), Qt::Key_S, Qt::ControlModifier);
    }
    // A scenario of a person's own, open.
    QString ownScenario() {
        const QString path = write(QStringLiteral("own.json"), QByteArray::fromStdString(formatScenario(*plainScenario())));
        return open(path) ? path : QString();
    }

private slots:
    void initTestCase() { QVERIFY(installLanguage(QStringLiteral("en"))); }
    void init() { QVERIFY(show()); }
    void cleanup() { closeWindow(); }

    void aWorkflowIsNeverWrittenOver() {
        const QString path = write(QStringLiteral("w.json"), kWorkflow);
        QVERIFY(open(path));
        QVERIFY(change(QStringLiteral("fifo")));
        DialogAnswers answers;
        answers.name(QStringLiteral("w"));  // completed before it is judged
        answers.press(QMessageBox::Ok);
        answers.name(QStringLiteral("w.json"));
        answers.press(QMessageBox::Ok);
        answers.name(QStringLiteral("mine"));
        pressSave();
        QVERIFY2(answers.done(), qPrintable(answers.surprises.join(' ')));
        QVERIFY(answers.proposed.first() != path && QFileInfo(answers.proposed.first()).path() == folder_->path());
        QCOMPARE(bytesOf(path), QByteArray(kWorkflow));
        const QString saved = folder_->filePath(QStringLiteral("mine.json"));
        QCOMPARE(document().path(), saved);
        QVERIFY(!document().modified());
        // From now on it has a place of its own.
        QVERIFY(change(QStringLiteral("min-min")));
        pressSave();
        QVERIFY2(answers.done(), qPrintable(answers.surprises.join(' ')));
        QVERIFY(!document().modified());
        QVERIFY(open(saved));
        QCOMPARE(studio().view().run()->scenario->graph->taskCount(), std::size_t{2});
        QCOMPARE(document().model().file->scheduler.name, std::string("min-min"));
    }

    void whatIsThereIsReplacedOnlyWhenThatIsWanted() {
        const QString path = write(QStringLiteral("old.json"), "old");
        QVERIFY(change(QStringLiteral("fifo")));
        DialogAnswers answers;
        answers.name(folder_->filePath(QStringLiteral("old")));
        answers.press(QMessageBox::No);
        answers.cancelName();
        pressSave();
        QVERIFY2(answers.done(), qPrintable(answers.surprises.join(' ')));
        QCOMPARE(bytesOf(path), QByteArray("old"));
        answers.name(folder_->filePath(QStringLiteral("old")));
        answers.press(QMessageBox::Yes);
        pressSave();
        QVERIFY2(answers.done(), qPrintable(answers.surprises.join(' ')));
        QVERIFY(bytesOf(path).contains("fifo"));
    }

    void aPersonsOwnScenarioIsSavedWithoutAWord() {
        const QString path = ownScenario();
        QVERIFY(!path.isEmpty() && change(QStringLiteral("fifo")));
        DialogAnswers answers;
        pressSave();
        QVERIFY2(answers.done(), qPrintable(answers.surprises.join(' ')));
        QVERIFY(bytesOf(path).contains("fifo"));
    }

    void whatAnotherProgramWroteIsAskedAbout() {
        const QString path = ownScenario();
        QVERIFY(!path.isEmpty() && change(QStringLiteral("fifo")));
        const QByteArray theirs = bytesOf(path).replace("cholesky", "montage");
        QVERIFY(!write(QStringLiteral("own.json"), theirs).isEmpty());
        DialogAnswers answers;
        answers.press(QStringLiteral("Cancel"));
        pressSave();
        QVERIFY2(answers.done(), qPrintable(answers.surprises.join(' ')));
        QCOMPARE(bytesOf(path), theirs);
        QVERIFY(document().modified());
        answers.press(QStringLiteral("Save as…"));
        answers.name(QStringLiteral("beside"));
        pressSave();
        QVERIFY2(answers.done(), qPrintable(answers.surprises.join(' ')));
        QCOMPARE(bytesOf(path), theirs);
        QCOMPARE(document().path(), folder_->filePath(QStringLiteral("beside.json")));
        // Written again with the same content is not changed.
        QVERIFY(change(QStringLiteral("min-min")));
        QVERIFY(!write(QStringLiteral("beside.json"), bytesOf(document().path())).isEmpty());
        pressSave();
        QVERIFY2(answers.done(), qPrintable(answers.surprises.join(' ')));
        QVERIFY(!document().modified());
        QVERIFY(change(QStringLiteral("fifo")));
        QVERIFY(!write(QStringLiteral("beside.json"), theirs).isEmpty());
        answers.press(QStringLiteral("Save anyway"));
        pressSave();
        QVERIFY2(answers.done(), qPrintable(answers.surprises.join(' ')));
        QVERIFY(bytesOf(document().path()).contains("fifo"));
    }

    void filesOfTheScenarioAreKeptFromEveryOutput() {
        const QString workload = write(QStringLiteral("g.dot"), kGraph), platform = write(QStringLiteral("p.xml"), kPlatform);
        const QString script = write(QStringLiteral("my.lua"), ScriptFile::templateText(QStringLiteral("fifo")).toUtf8());
        const QString other = write(QStringLiteral("other.txt"), "x");
        QVERIFY(open(workload));
        studio().usePlatform(platform);
        QVERIFY(waitUntil([&] { return document().modified(); }));
        QVERIFY(waitForRun());
        QString error;
        QVERIFY2(studio().runScript(script, &error), qPrintable(error));
        QVERIFY(waitForRun());
        for (const QString& path : {workload, platform, script}) QVERIFY2(!studio().whyKept(path).isEmpty(), qPrintable(path));
        QVERIFY(studio().whyKept(other).isEmpty() && studio().whyKept(folder_->filePath(QStringLiteral("new.json"))).isEmpty());
        // Undoing would need them again.
        document().undoStack().setIndex(0);
        QVERIFY(!studio().whyKept(platform).isEmpty());
    }

    void whatCameWithTheProgramStays() {
        QVERIFY(!exampleFiles().isEmpty());
        const QString path = exampleFiles().first();
        const QByteArray before = bytesOf(path);
        QVERIFY(open(path) && change(QStringLiteral("fifo")));
        DialogAnswers answers;
        answers.cancelName();
        pressSave();
        QVERIFY2(answers.done(), qPrintable(answers.surprises.join(' ')));
        QVERIFY(!cameWithTheProgram(answers.proposed.first()));
        QVERIFY(!studio().whyKept(path).isEmpty());
        QCOMPARE(bytesOf(path), before);
    }

    void aScriptIsSavedByTheSameRules() {
        window_->showView("script");
        auto* edit = child<QPlainTextEdit>("scriptEdit");
        auto* panel = &scriptPanelOf(window_->parts().navigator);
        panel->startFrom(QStringLiteral("fifo"));
        const QString taken = write(QStringLiteral("taken.lua"), "-- mine\n");
        DialogAnswers answers;
        answers.name(folder_->filePath(QStringLiteral("taken")));
        answers.press(QMessageBox::No);
        answers.name(folder_->filePath(QStringLiteral("new")));
        edit->setFocus();
        QTest::keyClick(edit, Qt::Key_S, Qt::ControlModifier);
        QVERIFY2(answers.done(), qPrintable(answers.surprises.join(' ')));
        QCOMPARE(bytesOf(taken), QByteArray("-- mine\n"));
        QCOMPARE(studio().script().path(), folder_->filePath(QStringLiteral("new.lua")));
        QVERIFY(waitForRun());
        // Another editor has written it meanwhile.
        QTest::keyClicks(edit, QStringLiteral("-- "));
        QVERIFY(!write(QStringLiteral("new.lua"), "-- theirs\n").isEmpty());
        answers.press(QStringLiteral("Cancel"));
        QTest::keyClick(edit, Qt::Key_S, Qt::ControlModifier);
        QVERIFY2(answers.done(), qPrintable(answers.surprises.join(' ')));
        QCOMPARE(bytesOf(studio().script().path()), QByteArray("-- theirs\n"));
        // An example opened in the editor is saved elsewhere.
        QVERIFY(panel->isVisible());
        const QString example = test::sourceFile("examples/10-write-your-own/fifo.lua");
        const QByteArray before = bytesOf(example);
        QString error;
        QVERIFY(studio().script().open(example, &error));
        QTest::keyClicks(edit, QStringLiteral("-- "));
        answers.cancelName();
        QTest::keyClick(edit, Qt::Key_S, Qt::ControlModifier);
        QVERIFY2(answers.done(), qPrintable(answers.surprises.join(' ')));
        QCOMPARE(bytesOf(example), before);
    }

    void aFolderThatVanishedLosesNothing() {
        QVERIFY(QDir(folder_->path()).mkdir(QStringLiteral("gone")));
        const QString path = write(QStringLiteral("gone/own.json"), QByteArray::fromStdString(formatScenario(*plainScenario())));
        QVERIFY(open(path) && change(QStringLiteral("fifo")));
        QVERIFY(QDir(folder_->filePath(QStringLiteral("gone"))).removeRecursively());
        DialogAnswers answers;
        pressSave();
        QVERIFY2(answers.done(), qPrintable(answers.surprises.join(' ')));
        QVERIFY(document().modified());
        QVERIFY(child<QLabel>("messageText")->text().contains(path));
    }

    void filesInAndBelowItsFolderMoveWithAScenario() {
        const QDir folder(folder_->filePath(QStringLiteral("w")));
        QVERIFY(folder.mkpath(QStringLiteral("flows")));
        ScenarioFile file;
        file.scheduler = {write(QStringLiteral("w/my.lua"), "function plan() end").toStdString(), {}};
        file.workload = FileReference{write(QStringLiteral("w/flows/w.json"), kWorkflow).toStdString()};
        const QString outside = folder_->filePath(QStringLiteral("cluster.xml"));
        file.platform = FileReference{outside.toStdString()};
        Document made;
        made.reset(std::make_shared<const ScenarioFile>(file), {}, {}, {});
        QString error;
        QVERIFY(made.save(folder.filePath(QStringLiteral("sc.json")), &error) && !made.changedOutside());
        const QByteArray text = bytesOf(made.path());
        QVERIFY2(text.contains("\"my.lua\"") && text.contains("\"flows/w.json\"") && text.contains(outside.toUtf8()), text);
    }

    void namesAreCompletedOnce() {
        const QStringList json{QStringLiteral("json")}, dot{QStringLiteral("dot"), QStringLiteral("gv")};
        QCOMPARE(withEnding(QStringLiteral("/a/b"), json), QStringLiteral("/a/b.json"));
        QCOMPARE(withEnding(QStringLiteral("/a/b.JSON"), json), QStringLiteral("/a/b.JSON"));
        QCOMPARE(withEnding(QStringLiteral("/a/b v1.2"), json), QStringLiteral("/a/b v1.2.json"));
        QCOMPARE(withEnding(QStringLiteral("/a/b.gv"), dot), QStringLiteral("/a/b.gv"));
        QCOMPARE(withEnding(QStringLiteral("/a/.json"), json), QStringLiteral("/a/.json.json"));
        QCOMPARE(withEnding(QStringLiteral("/a/"), json), QString());
    }
};

LOOM_QT_TEST(TestSaving)
#include "test_saving.moc"
