// The scheduler's script: colours, lines, saving runs it, mistakes are marked on their line.
#include <QClipboard>
#include <QDialogButtonBox>
#include <QDragEnterEvent>
#include <QLabel>
#include <QMenu>
#include <QMenuBar>
#include <QMessageBox>
#include <QMimeData>
#include <QPushButton>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTextBlock>
#include <QTextBrowser>
#include <QTextDocument>
#include <QTimer>
#include <QToolButton>
#include <QtTest>

#include "app/features/editor/editor_commands.h"
#include "app/features/editor/script/code_edit.h"
#include "app/features/editor/script/json_edit.h"
#include "app/features/editor/script/lua_highlighter.h"
#include "app/features/editor/script/script_panel.h"
#include "app/features/studies/compare/comparison.h"
#include "app/window/main_window.h"
#include "tests/app/script/script_test.h"
#include "tests/app/support/contended_window.h"
#include "tests/app/support/qt_test.h"
#include "tests/app/support/reference_files.h"

using namespace loom;

class TestScript : public test::ScriptTest {
    Q_OBJECT

    // Answers the next question with the button.
    void answer(QMessageBox::StandardButton button) {
        QTimer::singleShot(100, this, [button] {
            auto* box = qobject_cast<QMessageBox*>(QApplication::activeModalWidget());
            if (box != nullptr) box->button(button)->click();
        });
    }

private slots:
    void init() { openEditor(); }
    void cleanup() { window_.reset(); }

    // The whole lesson by its buttons.
    void theLessonLeadsFromTheExampleToAComparison() {
        auto* item = window_->findChild<QAction*>(QStringLiteral("lesson"));
        QVERIFY(item != nullptr && window_->findChild<QMenuBar*>()->actions().last()->menu()->actions().contains(item));
        item->trigger();
        auto* lesson = window_->findChild<QDialog*>(QStringLiteral("lessonDialog"));
        QVERIFY(lesson != nullptr && lesson->isVisible());
        item->trigger();
        QCOMPARE(window_->findChildren<QDialog*>(QStringLiteral("lessonDialog")).size(), 1);
        RunPtr before = studio().view().run();
        QTest::mouseClick(lesson->findChild<QPushButton*>(QStringLiteral("lessonExample")), Qt::LeftButton);
        QVERIFY(waitForRun(before));
        QCOMPARE(studio().document().model().file->scheduler.name, std::string("heft.lua"));
        QVERIFY(edit()->isVisible() && edit()->toPlainText().contains(QStringLiteral("function plan")));
        const RunPtr example = studio().view().run();
        QTest::mouseClick(lesson->findChild<QPushButton*>(QStringLiteral("lessonCopy")), Qt::LeftButton);
        QVERIFY(script().path().isEmpty() && script().modified());
        QString error;
        QVERIFY(script().save(folder_->filePath(QStringLiteral("my-heft.lua")), &error));
        QTest::keyClick(edit(), Qt::Key_S, Qt::ControlModifier);
        QVERIFY(waitForRun(example));
        QTest::mouseClick(lesson->findChild<QPushButton*>(QStringLiteral("lessonCompare")), Qt::LeftButton);
        QVERIFY(test::waitUntil([&] { return studio().part<Comparison>().idle() && window_->ready(); }));
        const Comparison& comparison = studio().part<Comparison>();
        const CompareSide& own = *comparison.sides().at(comparison.placeOf(studio().document().model().file->scheduler));
        const CompareSide& heft = *comparison.sides().at(comparison.placeOf({"heft", {}}));
        QVERIFY(own.scheduler.name.ends_with("my-heft.lua"));
        QCOMPARE(fingerprint(*own.run->trace), fingerprint(*heft.run->trace));
        QVERIFY(own.value && own.value == heft.value);
    }

    // Every call the lesson lists stands in the reference of scripts, and the other way round.
    void theLessonListsWhatTheReferenceLists() {
        window_->runCommand("lesson");
        const QString said = window_->findChild<QTextBrowser*>(QStringLiteral("lessonCalls"))->toPlainText();
        QFile reference(test::sourceFile("resources/manual/how-to/write-a-scheduler.md"));
        QVERIFY(reference.open(QIODevice::ReadOnly));
        static const QRegularExpression call(QStringLiteral(R"(`[#\w.]*?(\w+)(?:\([\w, ]*\))?`)"));
        int calls = 0;
        for (const QString& line : QString::fromUtf8(reference.readAll()).split('\n')) {
            if (!line.startsWith(QLatin1String("| `"))) continue;
            for (auto found = call.globalMatch(line.section('|', 1, 1)); found.hasNext(); ++calls) {
                const QString name = found.next().captured(1);
                QVERIFY2(said.contains(name), qPrintable(name));
            }
        }
        QVERIFY(calls > 25);
    }

    void wordsHaveTheirColours() {
        QTextDocument text;
        text.documentLayout();  // without one a document tells nobody of its changes
        LuaHighlighter colours(&text);
        using Kind = LuaHighlighter::Kind;
        text.setPlainText(
            QStringLiteral("local x = \"end\" -- end\nplace(task, 12) x.place()\n--[[ if\nif ]] return [=[ a\n]] ]=] nil"));
        QCoreApplication::processEvents();
        QCOMPARE(colours.kindAt(0, 0), Kind::keyword);
        QCOMPARE(colours.kindAt(0, 6), Kind::plain);
        QCOMPARE(colours.kindAt(0, 11), Kind::text);
        QCOMPARE(colours.kindAt(0, 19), Kind::comment);
        QCOMPARE(colours.kindAt(1, 0), Kind::call);
        QCOMPARE(colours.kindAt(1, 12), Kind::number);
        QCOMPARE(colours.kindAt(1, 18), Kind::plain);  // x.place is another place
        QCOMPARE(colours.kindAt(2, 5), Kind::comment);
        QCOMPARE(colours.kindAt(3, 0), Kind::comment);
        QCOMPARE(colours.kindAt(3, 6), Kind::keyword);
        QCOMPARE(colours.kindAt(3, 17), Kind::text);
        QCOMPARE(colours.kindAt(4, 0), Kind::text);
        QCOMPARE(colours.kindAt(4, 8), Kind::keyword);
    }

    void aTemplateSavedRuns() {
        QVERIFY(ScriptFile::templates().contains(QStringLiteral("heft")) &&
                ScriptFile::templates().contains(QStringLiteral("fifo")));
        auto* menu = child<QToolButton>("scriptNew")->menu();
        emit menu->aboutToShow();
        QAction* fifo = nullptr;
        for (QAction* action : menu->actions())
            if (action->text().contains(QStringLiteral("fifo"))) fifo = action;
        QVERIFY(fifo != nullptr);
        fifo->trigger();
        QVERIFY(edit()->toPlainText().contains(QStringLiteral("function react")));
        QVERIFY(script().modified());
        QString error;
        QVERIFY(script().save(folder_->filePath(QStringLiteral("my-fifo.lua")), &error));
        const RunPtr first = studio().view().run();
        edit()->setFocus();
        QTest::keyClick(edit(), Qt::Key_S, Qt::ControlModifier);
        QVERIFY(waitForRun(first));
        QVERIFY(studio().view().run()->scenario->file.scheduler.name.ends_with("my-fifo.lua"));
        QVERIFY(child<QLabel>("scriptName")->text().contains(QStringLiteral("scheduler")));
        // The built-in one decides alike.
        const RunPtr second = studio().view().run();
        QVERIFY(studio().setScheduler(QStringLiteral("fifo"), &error));
        QVERIFY(waitForRun(second));
        QCOMPARE(fingerprint(*studio().view().run()->trace), fingerprint(*second->trace));
        studio().document().undoStack().undo();
        QCOMPARE(studio().view().run(), second);
    }

    void savingAgainRunsAgain() {
        const QString path = write("mine.lua", ScriptFile::templateText(QStringLiteral("fifo")));
        QString error;
        RunPtr before = studio().view().run();
        QVERIFY(studio().runScript(path, &error));
        QVERIFY(waitForRun(before));
        before = studio().view().run();
        edit()->setFocus();
        edit()->moveCursor(QTextCursor::Start);
        QTest::keyClicks(edit(), QStringLiteral("-- once more "));
        QVERIFY(script().modified());
        QTest::keyClick(edit(), Qt::Key_S, Qt::ControlModifier);
        QVERIFY(!script().modified());
        QVERIFY(waitForRun(before));
        QVERIFY(studio().view().run()->outcome == Outcome::finished);
    }

    void aMistakeIsMarkedOnItsLine() {
        const QString path = write("broken.lua", QStringLiteral("function react(ready)\n  local x = nil\n  x.y = 1\nend\n"));
        QString error;
        QVERIFY(studio().runScript(path, &error));
        QVERIFY(test::waitUntil([&] { return script().mistake().has_value(); }));
        QCOMPARE(edit()->wrongLine(), 3);
        QVERIFY(child<QLabel>("scriptWords")->text().contains(QStringLiteral("nil value")));
        QVERIFY(settle());
        QVERIFY(!window_->parts().navigator.messages().isVisible());
        QCOMPARE(labelsSaying("nil value"), 1);
        QTest::mouseClick(child<QPushButton>("scriptGoTo"), Qt::LeftButton);
        QCOMPARE(edit()->textCursor().blockNumber(), 2);
        QTest::keyClicks(edit(), QStringLiteral("-- "));
        QCOMPARE(edit()->wrongLine(), 0);
        QVERIFY(!child<QLabel>("scriptWords")->isVisible());
    }

    void whatCannotBeReadStaysWithItsTextAndTheLastRun() {
        const QString path = write("syntax.lua", QStringLiteral("function react(ready)\n  if then\nend\n"));
        const RunPtr before = studio().view().run();
        QString error;
        QVERIFY(studio().runScript(path, &error));
        QVERIFY(test::waitUntil([&] { return script().mistake().has_value() && !studio().engine().busy(); }));
        QCOMPARE(script().mistake()->line, 2);
        QVERIFY(studio().document().problem() && studio().document().model().file->scheduler.name.ends_with("syntax.lua"));
        QCOMPARE(studio().view().run(), before);
        QVERIFY(edit()->toPlainText().contains(QStringLiteral("if then")));
    }

    void theEditorKeepsItsKeys() {
        script().start(QStringLiteral("  a\n"), {});
        edit()->setFocus();
        edit()->moveCursor(QTextCursor::Start);
        const std::size_t at = studio().view().replay()->position();
        QTest::keyClick(edit(), Qt::Key_Right);
        QTest::keyClicks(edit(), QStringLiteral("n l"));
        QTest::keyClick(edit(), Qt::Key_End);
        QTest::keyClick(edit(), Qt::Key_Return);
        QTest::keyClick(edit(), Qt::Key_Tab);
        QTest::keyClicks(edit(), QStringLiteral("b"));
        QCOMPARE(edit()->toPlainText(), QStringLiteral(" n l a\n   b\n"));
        QCOMPARE(studio().view().replay()->position(), at);
        QVERIFY(!studio().playback().playing());
        QTest::keyClick(edit(), Qt::Key_Z, Qt::ControlModifier);  // undoes the text, not the scenario
        QVERIFY(edit()->toPlainText() != QStringLiteral(" n l a\n   b\n"));
    }

    void unsavedTextIsAskedAbout() {
        write("kept.lua", QStringLiteral("-- one\n"));
        edit()->setFocus();
        QTest::keyClicks(edit(), QStringLiteral("x"));
        auto* panel = &scriptPanelOf(window_->parts().navigator);
        answer(QMessageBox::Cancel);
        QVERIFY(!panel->mayDiscard());
        QVERIFY(script().modified());
        answer(QMessageBox::Save);
        QVERIFY(panel->mayDiscard());
        QVERIFY(!script().modified());
        QFile file(script().path());
        QVERIFY(file.open(QIODevice::ReadOnly));
        QVERIFY(file.readAll().contains("x"));
        QVERIFY(!studio().document().modified());  // it was saved, not made the scenario's scheduler
    }

    void programsStandInAFontOfOneWidth() {
        script().start(QStringLiteral("iiii\nMMMM\n\tx\n"), {});
        const auto right = [&](int block) {
            QTextCursor cursor(script().text()->findBlockByNumber(block));
            cursor.movePosition(QTextCursor::EndOfBlock);
            return edit()->cursorRect(cursor).left();
        };
        QCOMPARE(right(0), right(1));
        QCOMPARE(script().text()->defaultFont(), edit()->font());
        QVERIFY(right(2) < right(1));  // a tabulator is two blanks wide
    }

    // However a script misbehaves, the window answers, the run ends with a sentence, and the editor shows it.
    void hostileScriptsEndWithASentence_data() {
        QTest::addColumn<QString>("text");
        QTest::addColumn<int>("line");
        QTest::addColumn<QString>("says");
        const auto row = [](const char* name, const char* text, int line, const char* says) {
            QTest::newRow(name) << QString::fromUtf8(text) << line << QString::fromUtf8(says);
        };
        row("endless reaction", "function react(ready)\n  while true do end\nend\n", 2, "did not end within 200 million");
        row("endless top level", "while true do end\nfunction react() end\n", 1, "did not end within 100 million");
        row("memory", "function react()\n  local t = {}\n  for i = 1, 1e9 do t[i] = ('x'):rep(1000) .. i end\nend\n", 0, "256 MB");
        row("no text", "function plan()\n  error({})\nend\n", 2, "not a text");
        row("recursion", "function plan()\n  local function f() return 1 + f() end\n  f()\nend\n", 2, "stack overflow");
        row("a task forgotten", "function plan()\nend\n", 0, "without a node");
        row("no scheduler", "x = 1\n", 0, "neither");
        row("a node that is not there", "function plan()\n  schedule.place(1, 99)\nend\n", 2, "99");
    }
    void hostileScriptsEndWithASentence() {
        QFETCH(QString, text);
        QFETCH(int, line);
        QFETCH(QString, says);
        const QString path = write("hostile.lua", text);
        QString error;
        QVERIFY(studio().runScript(path, &error));
        // The window does not wait for the script, so the mistake can only come with a later event.
        QVERIFY(!script().mistake().has_value());
        QVERIFY(test::waitUntil([&] { return script().mistake().has_value() && !studio().engine().busy(); }));
        QCOMPARE(script().mistake()->line, line);
        QVERIFY2(script().mistake()->text.contains(says), qPrintable(script().mistake()->text));
        QCOMPARE(edit()->wrongLine(), line);
        QVERIFY(child<QLabel>("scriptWords")->text().contains(says));
    }

    void aScriptThatRunsOnIsCancelledAtOnce() {
        // Each round copies a long text, so that even a fast machine is far from the limit of instructions.
        const QString path = write(
            "on.lua", QStringLiteral("function react()\n  local s = ('x'):rep(30000)\n  while true do local t = s .. 'y' end\nend\n"));
        QSignalSpy started(&studio().engine(), &Engine::runStarted), cancelled(&studio().engine(), &Engine::cancelled);
        QString error;
        QVERIFY(studio().runScript(path, &error));
        // The window handles this signal and the key while the engine is still busy.
        QVERIFY(test::waitUntil([&] { return !started.isEmpty(); }));
        QVERIFY(studio().engine().busy() && cancelled.isEmpty());
        QTest::keyClick(edit(), Qt::Key_Period, Qt::ControlModifier);
        QVERIFY(!studio().engine().busy());
        QVERIFY(!cancelled.isEmpty());
        // The lane is free for the next run.
        QVERIFY(studio().setScheduler(QStringLiteral("fifo"), &error));
        const RunPtr before = studio().view().run();
        QVERIFY(waitForRun(before));
        QCOMPARE(studio().view().run()->scenario->file.scheduler.name, std::string("fifo"));
    }

    void aScriptDroppedOnTheWindowIsOpenedInTheEditor() {
        const QString path = write("dropped.lua", QStringLiteral("-- dropped\nfunction react() end\n"));
        script().start({}, {});
        window_->showView("watch");
        const Model before = studio().document().model();
        QMimeData data;
        data.setUrls({QUrl::fromLocalFile(path)});
        QDragEnterEvent enter(QPoint(50, 50), Qt::CopyAction, &data, Qt::LeftButton, Qt::NoModifier);
        QApplication::sendEvent(window_.get(), &enter);
        QVERIFY(enter.isAccepted());
        QDropEvent drop(QPointF(50, 50), Qt::CopyAction, &data, Qt::LeftButton, Qt::NoModifier);
        QApplication::sendEvent(window_.get(), &drop);
        QVERIFY(edit()->isVisible());
        QVERIFY(edit()->toPlainText().startsWith(QStringLiteral("-- dropped")));
        QVERIFY(studio().document().model() == before);
    }

    void hostileFilesAreRefused() {
        QString error;
        QFile binary(folder_->filePath(QStringLiteral("binary.lua")));
        QVERIFY(binary.open(QIODevice::WriteOnly));
        binary.write("\xff\xfe\x00lua");
        binary.close();
        QVERIFY(!script().open(binary.fileName(), &error));
        QVERIFY(error.contains(QStringLiteral("UTF-8")));
        QFile large(folder_->filePath(QStringLiteral("large.lua")));
        QVERIFY(large.open(QIODevice::WriteOnly));
        large.write(QByteArray(ScriptFile::kMostBytes + 1, ' '));
        large.close();
        QVERIFY(!script().open(large.fileName(), &error));
        QVERIFY(error.contains(QStringLiteral("MB")));
        QVERIFY(!script().open(folder_->filePath(QStringLiteral("none.lua")), &error));
        QVERIFY(script().empty());
    }

    void anEmptyClipboardPastesNothing() {
        QGuiApplication::clipboard()->setMimeData(new QMimeData);
        JsonEdit json;
        for (CodeEdit* each : std::initializer_list<CodeEdit*>{edit(), &json}) {
            QTest::keyClick(each, Qt::Key_V, Qt::ControlModifier);
            QCOMPARE(each->toPlainText(), QString());
        }
        QGuiApplication::clipboard()->setText(QStringLiteral("-- pasted"));
        QTest::keyClick(edit(), Qt::Key_V, Qt::ControlModifier);
        QCOMPARE(edit()->toPlainText(), QStringLiteral("-- pasted"));
    }

    void theTextSurvivesAnotherLanguage() {
        script().start(QStringLiteral("-- mine\n"), {});
        window_->setLanguage(QStringLiteral("zh_CN"));
        QVERIFY(test::waitUntil([&] { return child<QPushButton>("scriptOpen")->text() != QStringLiteral("&Open…"); }));
        QCOMPARE(edit()->toPlainText(), QStringLiteral("-- mine\n"));
        window_->setLanguage(QStringLiteral("en"));
        QVERIFY(test::waitUntil([&] { return child<QPushButton>("scriptOpen")->text() == QStringLiteral("&Open…"); }));
    }
};

LOOM_QT_TEST(TestScript)
#include "test_script.moc"
