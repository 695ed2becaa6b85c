// The lesson player, by clicks and keys at 1280 x 720.
#include "app/features/lessons/course/catalogue/catalogue.h"
#include "app/features/lessons/page/lesson_commands.h"
#include "app/style/theme.h"
#include "tests/app/lesson/lesson_student.h"
#include "tests/app/lesson/shop_lesson.h"
#include "tests/app/support/answer_dialogs.h"
#include "tests/app/support/qt_test.h"

using namespace loom;
using namespace loom::test;

class TestLessonPlayer : public LessonStudent {
    Q_OBJECT

    bool beginShop() { return begin(write("shop.en.md", kShopLesson)); }
    void answer(const QString& number) {
        type(number);
        press("F3 Return");
    }

    bool beginAt(const char* lesson, LessonPlace place) {
        window_->findChild<LessonCommands*>()->open(toQString(*findLesson(lesson)), &place);
        settle();
        return player().stop() != nullptr;
    }

    // Drawn, spoken, in tooltips and in tables.
    QString everythingReadable() {
        QStringList all{words(), window_->windowTitle()};
        for (QWidget* widget : window_->page().findChildren<QWidget*>()) {
            all << widget->accessibleName() << widget->accessibleDescription() << widget->toolTip()
                << widget->property("text").toString();
            const auto* table = qobject_cast<QAbstractItemView*>(widget);
            auto* canvas = qobject_cast<Canvas*>(widget);
            const QAbstractItemModel* model = canvas != nullptr ? canvas->twin() : table != nullptr ? table->model() : nullptr;
            for (int row = 0; model != nullptr && row < model->rowCount(); ++row)
                for (int column = 0; column < model->columnCount(); ++column) all << model->index(row, column).data().toString();
            if (canvas == nullptr) continue;
            all << canvas->summary();
            for (int x = 0; x < canvas->width(); x += 40)
                for (int y = 0; y < canvas->height(); y += 20) all << canvas->tipAt(QPointF(x, y));
        }
        return all.join('\n');
    }

private slots:
    void init() {
        Theme::instance().setDark(false);
        Theme::instance().setReducedMotion(pictures_.isEmpty());
        QVERIFY(installLanguage("en") && show());
        window_->setGeometry(0, 0, 1280, 720);
        pictured_ = 0;
    }
    void cleanup() { closeWindow(); }

    void aGuessComesBeforeTheAnswerAndIsNeverLost() {
        QVERIFY(beginShop());
        QVERIFY(!inSight("lessonReveal")->isEnabled() && !inSight("lessonNext")->isEnabled());
        press("PgDown PgDown Space F2");
        QVERIFY(stop().ask && words().contains("Look at the long one.") && player().stage().selectedName() == "long");
        type("8500 ms");
        hit("lessonCheck");
        QVERIFY(words().contains("Say how sure") && !player().guess().first);
        hit("lessonSure3");
        hit("lessonCheck");
        QVERIFY(words().contains("That is half of the work.") && !words().contains("14"));
        press("Ctrl+A");
        type("14,2");
        hit("lessonReveal");
        for (const char* text :
             {"✓ Right", "It took 14 s", "done at", "your guess: 14.2 s", "It begins late.", "The first guess: 8.5 s"})
            QVERIFY2(words().contains(text), text);
        hit("lessonTry1");
        QVERIFY(words().contains("done at 11 s"));
        hit("lessonBack");
        QCOMPARE(inSight<QLineEdit>("lessonNumber")->text(), "14.2");
        press("F3 Return");

        window_->runCommand("saveAnswers");
        QTRY_COMPARE(QApplication::activeWindow(), dialog("studentName"));
        QTest::keyClicks(dialog("studentName")->focusWidget(), "Li/Na");
        QTest::keyClick(dialog("studentName"), Qt::Key_Return);
        DialogAnswers answers;
        answers.name("mine");
        QFile file(folder_->filePath("mine.json"));
        QTRY_VERIFY(file.exists());
        QVERIFY(file.open(QIODevice::ReadOnly) && answers.proposed.first().endsWith("shop-Li-Na.json"));
        const Result<AnswerSheet> sheet = parseAnswerSheet(file.readAll().toStdString(), {});
        QVERIFY(sheet && sheet->name == "Li/Na" && sheet->answers == std::vector<SheetAnswer>({{"when", 8.5, 3, 2}}));
    }

    void theCurtainGivesWayWithTheCursorAndTheTextWaits() {
        QVERIFY(beginShop());
        Theme::instance().setReducedMotion(false);
        Playback& playback = player().stage().studio().playback();
        connect(&playback, &Playback::playingChanged, window_.get(), [&playback] { playback.setPlaying(false); });
        answer("9");
        player().stage().studio().view().setCursor(Time::fromSeconds(5));
        QVERIFY(stop().reveal && player().stage().curtainOf(0) == Time::fromSeconds(5));
        QVERIFY(!words().contains("It took") && !words().contains("done at"));
        press("PgDown");
        QVERIFY(player().stage().curtainOf(0).isNever() && words().contains("It took 14 s"));
    }

    // Two runs that differ only behind the curtain must look alike in every view, whatever is pressed.
    void nothingBehindTheCurtainCanBeRead_data() {
        QTest::addColumn<QByteArray>("view");
        QByteArrayList all;
        for (const std::string& key : lessonViews()) all << QByteArray::fromStdString(key);
        QTest::newRow("from the start") << "show: " + all.join(", ");
        QTest::newRow("from 4 s") << "at: 4 s\nshow: " + all.join(", ");
    }
    void nothingBehindTheCurtainCanBeRead() {
        QFETCH(QByteArray, view);
        QStringList before, after;
        QList<QImage> looks;
        for (const QByteArray moment : {"5", "9"}) {  // the long task begins again then: 16 s and 20 s
            const QByteArray crash = "failures = {\"crashes\": [{\"node\": \"n0\", \"at\": \"" + moment + " s\"}]}";
            QVERIFY(begin(write(moment + ".md", shopWith("show: timeline", view).replace("label: Two", crash))));
            inSight("scheduleCanvas")->setFocus();
            press("F2 X Right Right End Right S Z Ctrl+E Ctrl+S Ctrl+Shift+C Ctrl+R");
            QVERIFY(window_->onStandalonePage() && window_->findChildren<QDialog*>().isEmpty());
            player().stage().studio().injectFault({NodeId(1), Time::zero()});
            window_->runCommand("copyLessonRun");
            settle();
            QVERIFY(!player().stage().studio().document().modified());
            QCOMPARE(document().title(), "before");
            before << everythingReadable();
            looks << inSight("scheduleCanvas")->parentWidget()->grab().toImage();
            press("5 F3 Return");
            after << everythingReadable();
        }
        QCOMPARE(before[0].split('\n'), before[1].split('\n'));
        QCOMPARE(looks[0], looks[1]);
        QVERIFY(after[0].contains("It took 16 s") && after[1].contains("It took 20 s"));
    }

    void aTaskUnderWayReachesTheCurtain() {
        QVERIFY(begin(write("shop.md", shopWith("show: timeline", "at: 8 s"))));
        const auto* canvas = inSight<ScheduleCanvas>("scheduleCanvas");
        QVERIFY(canvas->at(canvas->position(NodeId(0), 0, Time::fromSeconds(7.9))) == TaskId(2));
        QVERIFY(canvas->at(canvas->position(NodeId(0), 0, Time::fromSeconds(8.2))) != TaskId(2));
        QVERIFY(QFontInfo(canvas->scene().layout.smallFont).pixelSize() >= 14);
    }

    void theMenuWritesPagesAndOpensACopy() {
        QVERIFY(beginShop());
        for (const QString command : {"printLesson", "printSolutions", "exportLesson"}) {
            DialogAnswers answers;
            if (command == "printSolutions") answers.press(QMessageBox::Yes);
            answers.name(command);
            window_->runCommand(command);
            QTRY_VERIFY(QFileInfo(folder_->filePath(command + ".html")).size() > 0);
        }
        QVERIFY(activate());
        answer("9");
        hit("copyLessonRunButton");
        QVERIFY(!window_->onStandalonePage() && waitForRun() && studio().view().end() == Time::fromSeconds(14));
        window_->runCommand("backToLesson");
        QVERIFY(words().contains("It took 14 s"));
    }

    void aClassIsCountedByKeys() {
        QVERIFY(beginShop());
        press("F11 F4");
        QVERIFY(window_->menuWidget()->isHidden() && window_->statusBar()->isHidden());
        for (const char* typed : {"8.5 x 5", "14 x 2", "20", "many"}) {
            type(typed);
            press("Return");
        }
        press("Ctrl+A Del Backspace Esc");
        QVERIFY(window_->onStandalonePage() && window_->menuWidget()->isVisible());
        QVERIFY(words().contains("5 hands") && player().guess().hands.size() == 7);
        picture();
        press("Space");
        finishPlaying();
        QVERIFY(words().contains("right: 2 of 7") && words().contains("The class guessed: 8.5 s"));
        picture();
        hit("lessonNext");
        QVERIFY(!inSight("lessonDots")->hasFocus());
        press("1 Return 2 2 2 4 1 Backspace");
        QVERIFY(words().contains("3 hands") && player().momentOf(2) == Time::fromSeconds(28));
        picture();
        press("PgDown");
        finishPlaying();
        QVERIFY(words().contains("right: 1 of 4"));
        picture();
    }

    void aTiedVoteIsNotJudgedAndHandsCanBeCleared() {
        QVERIFY(beginAt("10", {3, 1}));
        press("F11 F4 1 1 3 3");
        QVERIFY(inSight<QAbstractButton>("lessonChoice1")->isChecked() && inSight<QAbstractButton>("lessonChoice3")->isChecked());
        const QList<QLabel*> labels = inSight("lessonChoice1")->findChildren<QLabel*>();
        QCOMPARE(std::ranges::count(labels, QString("2 hands"), &QLabel::text), 1);
        press("PgDown");
        QCOMPARE(inSight<QLabel>("lessonVerdict")->text(), "The class is split");
        QVERIFY(!words().contains("The class guessed") && words().contains("right: 2 of 4"));
        hit("lessonBack");
        DialogAnswers answers;
        answers.press(QMessageBox::Yes);
        hit("lessonClearHands");
        QTRY_VERIFY(player().stop() && stop().index == 0 && player().answers({}).answers.empty());
    }

    void theMarkOfAClassStandsAtItsGuess() {
        QVERIFY(beginShop());
        press("F4");
        for (const char* typed : {"9 x 12", "8.6 x 3"}) {
            type(typed);
            press("Return");
        }
        press("Space");
        const auto* canvas = inSight<ScheduleCanvas>("scheduleCanvas");
        const double x = canvas->mapTo(window_.get(), canvas->position(NodeId(0), 0, Time::fromSeconds(9))).x();
        const auto texts = TextRecorder::textsOf(*window_);
        const auto mark = std::ranges::find(texts, QString("15"), &DrawnText::text);
        QVERIFY(mark != texts.end() && std::abs(mark->widget->mapTo(window_.get(), mark->ink.center()).x() - x) < 4);
    }

    void aKeyThatClosesAListDoesNothingElse() {
        QVERIFY(beginAt("11", {4, 1}));
        for (const char* keys : {"Down Return", "Enter", "Esc", "F4"}) {
            hit("lessonControl/scheduler");
            QVERIFY(QApplication::activePopupWidget() != nullptr);
            press(keys);
            QVERIFY2(QApplication::activePopupWidget() == nullptr && window_->onStandalonePage(), keys);
            QVERIFY2(!player().helpOffered() && !player().countsHands(), keys);
            QVERIFY(activate());
        }
        QCOMPARE(inSight<QComboBox>("lessonControl/scheduler")->currentText(), "fifo");
        press("Esc");
        QVERIFY(!window_->onStandalonePage());
    }

    void theVerdictOnAPuzzleIsOfItsPresentSettings() {
        QVERIFY(beginAt("11", {4, 1}));
        fulfilRequest();
        QCOMPARE(inSight<QLabel>("lessonRequestState")->text(), "✓ Done");
        setControl({"platform.nodes", "12"});
        QCOMPARE(inSight<QLabel>("lessonRequestState")->text(), "○ Not done yet");
        QVERIFY(inSight("lessonNext")->isEnabled());
    }

    void aRunThatCannotFinishIsNotDone() {
        QVERIFY(beginAt("10", {1, 1}));
        answer("54");
        crashByRightClick(NodeId(1), Time::fromSeconds(25));
        crashByRightClick(NodeId(0), Time::fromSeconds(48));
        settle();
        QVERIFY(!player().settled() && words().contains("This run cannot finish"));
        hit("lessonReset");
        fulfilRequest();
    }

    void aRequestTicksItselfOffAndLeavesTheDocumentAlone() {
        studio().nextSeed();
        const Model own = document().model();
        QVERIFY(beginShop());
        answer("9");
        press("PgDown");  // to the second question
        QVERIFY(stop().ask);
        press("1");      // the first choice
        press("F3");     // how sure the student is
        press("Space");  // shows the answer
        QVERIFY(stop().reveal);
        press("Space");  // to the puzzle
        QVERIFY(stop().request);
        QVERIFY(stop().request && !words().contains("The moral") && inSight("lessonShowMe") == nullptr);
        setControl({"platform.nodes", "1"});
        press("PgUp PgDown");
        QVERIFY(!player().settled() && words().contains("Time to finish: 17 s"));
        press("Ctrl+Z Ctrl+Z");
        QVERIFY(words().contains("Time to finish: 14 s"));
        auto* patience = player().findChild<QTimer*>();
        QCOMPARE(patience->interval(), 60000);
        patience->start(0);
        settle();
        hit("lessonShowMe");
        QVERIFY(words().contains("The moral") && words().contains("Time to finish: 11 s"));
        press("Esc Ctrl+3");
        QVERIFY(!window_->onStandalonePage() && document().model() == own && document().modified());
        press("Ctrl+Z");
        QVERIFY(!document().modified());
    }

    void placeAndGuessesOutlastLanguageEditsAndTheProgram() {
        qputenv("XDG_STATE_HOME", folder_->path().toUtf8());
        player().progress().persist();
        const QString chinese = write("shop.zh.md", shopWith("It took", "用了"));
        QVERIFY(beginShop());
        QVERIFY(player().progress().standing(chinese) == LessonStanding::notBegun);
        answer("9");
        window_->setLanguage("zh_CN");
        settle();
        QVERIFY(words().contains("用了 14 s") && player().guess().value == 9);
        write("shop.zh.md", shopWith("open: two", "open: too"));
        QTRY_VERIFY(window_->page().sentence().detail.contains("shop.zh.md:18："));
        write("shop.zh.md", shopWith("11 Gf", "120 Gf"));
        QTRY_VERIFY(words().contains("It took 123 s"));

        player().progress().flush();
        LessonPlayer later;  // the first has not been closed
        later.progress().persist();
        later.open(folder_->filePath("shop.en.md"));
        QTRY_VERIFY(later.stop() != nullptr);
        QVERIFY(later.stop()->reveal && later.guess().first == 9 && later.guess().sure == 1);

        write("shop.zh.md", shopWith("number: two.makespan", "number: two.stay"));
        QTRY_VERIFY(player().stop() && stop().ask && !player().guess().value);
    }

    void aPuzzleIsKeptUntilItsScenarioChanges() {
        qputenv("XDG_STATE_HOME", folder_->path().toUtf8());
        player().progress().persist();
        QVERIFY(begin(write("puzzle.md", kShopLesson)));
        answer("9");
        press("PgDown 1 F3 Space Space");
        setControl({"platform.nodes", "1"});
        player().progress().flush();
        LessonPlayer later;
        later.progress().persist();
        later.open(player().path());
        QTRY_VERIFY(later.stage().latest() == Time::fromSeconds(17));
        write("puzzle.md", shopWith("11 Gf", "120 Gf"));
        QTRY_VERIFY(words().contains("Time to finish: 123 s"));
        QVERIFY(!player().stage().studio().document().modified());
    }

    void theCursorStartsWhereSomethingIsToCome() {
        const QByteArray crash = "play: two, failures = {\"crashes\": [{\"node\": \"n0\", \"at\": \"1 s\"}]}";
        QVERIFY(begin(write("shop.md", shopWith("play: shop, platform.nodes = 3", crash)
                                           .replace("show: timeline", "at: 8 s")
                                           .replace("```do", "```view\nopen: two\n```\n```do"))));
        Theme::instance().setReducedMotion(false);
        Studio& own = player().stage().studio();
        connect(&own.playback(), &Playback::playingChanged, window_.get(), [&own] { own.playback().setPlaying(false); });
        press("F4 9 PgDown");  // counts one hand for 9 s, and shows the answer
        QVERIFY(stop().reveal && own.view().cursor() == Time::fromSeconds(8) && words().contains("The class guessed: 9 s"));
        press("End PgDown");  // ends the playback, and goes to the second question
        press("1 PgDown");    // takes the first choice, and shows the answer
        press("End PgDown");  // ends the playback, and goes to the puzzle
        QVERIFY(stop().request && own.view().cursor() == Time::fromSeconds(7));
    }

    void shippedPicturesSuitTheirQuestions() {
        QVERIFY(begin(toQString(*findLesson("7.zh"))) && player().momentOf(4) == Time::fromSeconds(15));
        QVERIFY(begin(toQString(*findLesson("8"))) && words().contains("Waiting tasks") && !words().contains("Busy cores"));
    }

    void manyCrashesOfOneTaskAreCalledOutAboveItsBar() {
        QVERIFY(beginAt("12", {4, 1}));
        setControl({"workload.save-every", "45min"});  // the ends of both runs then fill the line above the bar
        fulfilRequest();
        const TimeScene& scene = inSight<ScheduleCanvas>("scheduleCanvas")->scene();
        QCOMPARE(scene.callouts.size(), std::size_t{1});
        QVERIFY(scene.callouts[0].box.bottom() <= scene.layout.plot.top());
        QVERIFY(scene.callouts[0].callout.title.contains("51 attempt"));
    }

    void randomInputBreaksNothing() {
        QVERIFY(beginShop());
        const QStringList keys =
            QString("PgDown PgDown PgDown PgUp Space 1 2 9 0 F2 F3 F4 Backspace Home End Left X . Down W Ctrl+Z").split(' ');
        QRandomGenerator dice(1);
        for (int i = 0; i < 400; ++i) {
            QTest::keySequence(window_->windowHandle(), QKeySequence(keys[dice.bounded(keys.size())]));
            if (i % 4 == 0)
                QTest::mouseDClick(window_->windowHandle(), Qt::LeftButton, {}, {dice.bounded(450, 1280), dice.bounded(80, 640)});
            if (i % 130 == 0) player().startAgain();
            QTest::qWait(dice.bounded(2));
        }
    }
};

LOOM_QT_TEST(TestLessonPlayer)
#include "test_lesson_player.moc"
