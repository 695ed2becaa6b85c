// An exercise, typed and clicked.
#include <QAbstractButton>
#include <QAction>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QtTest>

#include "app/features/editor/script/code_edit.h"
#include "app/features/exercises/exercise_draft.h"
#include "app/frame/controls.h"
#include "app/frame/page.h"
#include "app/views/canvas/canvas.h"
#include "app/window/main_window.h"
#include "app/window/window_extension.h"
#include "tests/app/support/answer_dialogs.h"
#include "tests/app/support/qt_test.h"

using namespace loom;

class TestExercisePage : public QObject {
    Q_OBJECT

private slots:
    void followsTheTypingAndHidesTheSolution() {
        MainWindow window(Remember::no);
        window.show();
        window.studio().part<ExerciseDraft>().replace({}, {});
        window.showView("exercise");
        auto* edit = window.findChild<CodeEdit*>("exerciseText");
        const auto* figure = window.findChild<Canvas*>("exerciseFigure");
        for (const char* line : {"Vector clocks with P, Q", "P sends m1 to Q as a", "Q receives m2 as b"}) {
            QTest::keyClicks(edit, line);
            QTest::keyClick(edit, Qt::Key_Return);
        }
        QTRY_VERIFY(window.page().idle() && edit->wrongLine() == 3);
        QCOMPARE(window.findChild<QLabel*>("exerciseMistake")->text(), "Line 3: no such message has been sent");
        QVERIFY(figure->summary().contains("now has [1,1]"));

        QTest::mouseClick(window.findChild<Segments*>("exerciseSide")->button(0), Qt::LeftButton);
        QVERIFY(figure->summary().contains("sends m1 to Q"));
        QVERIFY(!figure->summary().contains("[1,"));
    }

    void theShortcutSavesAnOpenedExerciseInItsFile() {
        const QTemporaryDir folder;
        QFile file(folder.filePath("own.exercise"));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write("Paxos with A, B") > 0);
        file.close();
        MainWindow window(Remember::no);
        window.show();
        QVERIFY(window.studio().part<ExerciseDraft>().open(file.fileName()));
        window.showView("exercise");
        auto* edit = window.findChild<CodeEdit*>("exerciseText");
        QTest::keyClick(edit, Qt::Key_End);
        QTest::keyClicks(edit, ", C");
        QTest::keyClick(edit, Qt::Key_S, Qt::ControlModifier);
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(file.readAll(), "Paxos with A, B, C");
        file.close();
        QTest::keyClicks(edit, ", D");
        QTest::keyClick(window.findChild<QWidget*>("exerciseFigure"), Qt::Key_S, Qt::ControlModifier);
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(file.readAll(), "Paxos with A, B, C, D");
    }

    void closingAsksAboutAnUnsavedExercise() {
        MainWindow window(Remember::no);
        window.show();
        window.showView("exercise");
        const auto mayClose = [&] {
            return std::ranges::all_of(window.findChildren<WindowExtension*>(), &WindowExtension::mayClose);
        };
        QVERIFY(mayClose());
        QTest::keyClicks(window.findChild<CodeEdit*>("exerciseText"), "Paxos");
        for (const auto button : {QMessageBox::Cancel, QMessageBox::Discard}) {
            test::DialogAnswers answers;
            answers.press(button);
            QCOMPARE(mayClose(), button == QMessageBox::Discard);
            QVERIFY(answers.done());
        }
    }

    void variantsAreWrittenForAClassAndOverwriteNothing() {
        const QTemporaryDir folder;
        MainWindow window(Remember::no);
        window.show();
        window.showView("exercise");
        QTRY_VERIFY(window.page().idle());
        const auto click = [&](const char* name) {
            auto* button = window.findChild<QAbstractButton*>(name);
            QTest::mouseClick(button, Qt::LeftButton, {}, QPoint(8, button->height() / 2));
        };
        QTest::mouseClick(qobject_cast<QWidget*>(window.findChild<QAction*>("exerciseVariants")->associatedObjects().last()),
                          Qt::LeftButton);
        click("speedup");
        window.findChild<QPlainTextEdit*>("variantsStudents")->setPlainText("Ada\nLi Lei");
        window.findChild<QLineEdit*>("variantsFolder")->setText(folder.path());
        click("variantsWrite");
        const auto* status = window.findChild<QLabel*>("variantsStatus");
        QTRY_VERIFY(status->text().startsWith("The sheets are in"));
        QCOMPARE(QDir(folder.filePath("students")).entryList(QDir::Files), QStringList({"1-Ada.html", "2-Li-Lei.html"}));
        QVERIFY(QFile::exists(folder.filePath("teacher/index.html")));

        QTRY_VERIFY(window.findChild<QAbstractButton*>("variantsWrite")->isEnabled());
        click("variantsWrite");
        QVERIFY(status->text().contains("exists already"));
    }

    void everyExampleShowsAllItsLabelsAndStates() {
        for (const EmbeddedFile& file : exerciseFiles()) {
            const auto solution = std::make_shared<const ExerciseSolution>(solveExercise(file.text, {}));
            if (!solution->run) continue;
            const std::string svg = picture::ExerciseFigure(solution, false, Language::english).svgFile();
            const OrderedRun run = solution->diagram();
            const auto shows = [&](const std::string& text) { return svg.find('>' + text) != std::string::npos; };
            for (const OrderedMessage& message : run.messages)
                QVERIFY2(shows(message.content.text().substr(0, message.content.text().find(','))),
                         message.content.text().c_str());
            for (const OrderedEvent& event : run.events)
                for (const StateLine& line : event.state)
                    QVERIFY2(!line.isNew || event.time == Time::zero() || shows(line.text()), line.text().c_str());
        }
    }
};

LOOM_QT_TEST(TestExercisePage)
#include "test_exercise_page.moc"
