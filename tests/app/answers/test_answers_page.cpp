// The pages Three answers and Start, by mouse and keys.
#include <QAction>
#include <QLabel>
#include <QRegularExpression>
#include <QSpinBox>
#include <QTableView>
#include <QtTest>

#include "app/features/lessons/page/course_page.h"
#include "app/features/lessons/session/lesson_player.h"
#include "app/pages/answers/answers_page.h"
#include "app/pages/start/card.h"
#include "app/pages/start/start_page.h"
#include "app/session/document/examples.h"
#include "app/session/studio/recent_files.h"
#include "app/session/studio/run_headline.h"
#include "app/style/theme.h"
#include "app/text/language.h"
#include "app/views/answers/answer_bars.h"
#include "app/views/answers/image_wall.h"
#include "app/views/answers/laws_panel.h"
#include "app/views/scenario/example_hints.h"
#include "core/files/runfile/run_file.h"
#include "tests/app/support/exported_headings.h"
#include "tests/app/support/network_studio.h"
#include "tests/app/support/qt_test.h"

namespace loom {

class TestAnswersPage : public QObject {
    Q_OBJECT

    std::unique_ptr<Studio> studio_;
    std::unique_ptr<Page> page_;

    template <class PageType>
    bool show() {
        page_ = std::make_unique<PageType>(studio_.get());
        connect(page_.get(), &Page::openRequested, studio_.get(), &Studio::open);
        page_->resize(1280, 660);
        page_->setCompact(true);
        page_->show();
        return QTest::qWaitForWindowActive(page_.get());
    }
    bool settle() {
        const bool settled = test::waitUntil([&] { return !studio_->engine().busy() && page_->idle(); });
        page_->finishRendering();
        return settled;
    }
    bool adopt(const FilePtr& file) {
        studio_->adopt(file, {});
        return settle();
    }
    // Three tasks of 100 s on two nodes.
    static FilePtr threeTasks(const char* kernel = "spin", std::uint32_t cores = 1) {
        InlineWorkload workload;
        for (const char* id : {"a", "b", "c"}) {
            InlineTask& task = workload.tasks.emplace_back();
            task.id = id;
            task.work = 1e11;
            task.cores = cores;
        }
        ScenarioFile file;
        file.workload = workload;
        file.platform = Spec{"star", {{"nodes", "2"}, {"cores", std::to_string(cores)}}};
        file.real.kernel = parseSpec(kernel).value();
        file.real.workers = 1;
        return std::make_shared<const ScenarioFile>(file);
    }
    bool showAllExamples() { return click(QString("All %1 examples ›").arg(exampleFiles().size())); }
    // A visible button by its name or text.
    bool click(const QString& name) {
        for (QAbstractButton* button : page_->findChildren<QAbstractButton*>()) {
            if (!button->isVisible() || !button->isEnabled() || (button->objectName() != name && button->text() != name))
                continue;
            QTest::mouseClick(button, Qt::LeftButton);
            return true;
        }
        return false;
    }
    bool says(const QString& text) const {
        return std::ranges::any_of(page_->findChildren<QLabel*>(),
                                   [&](const QLabel* label) { return label->isVisible() && label->text().contains(text); });
    }
    AnswerBars* bars() const { return page_->findChild<AnswerBars*>(); }
    QStringList column(int index) const {
        QStringList cells;
        for (int row = 0; row < bars()->twinRowCount(); ++row) cells << bars()->twinCell(row, index).text;
        return cells;
    }

    // Made anew as the window does it for another language.
    QStringList lawTips() {
        LawsPanel panel(studio_.get());
        const QAbstractItemModel* laws = panel.findChild<QTableView*>(QStringLiteral("lawsTable"))->model();
        QStringList tips;
        for (int row = 0; row < laws->rowCount(); ++row) tips << laws->index(row, 0).data(Qt::ToolTipRole).toString();
        return tips;
    }

private slots:
    void init() {
        QVERIFY(installLanguage(QStringLiteral("en")));
        studio_ = std::make_unique<Studio>();
        QVERIFY(show<AnswersPage>());
    }
    void cleanup() {
        page_.reset();
        studio_.reset();
        Theme::instance().setReducedMotion(false);
    }

    void twoAnswersStandBeforeAnyMeasurement() {
        QVERIFY(!click("Measure"));
        QVERIFY(adopt(threeTasks()));
        QCOMPARE(page_->sentence().text, "The formula says 300 s, the simulation 200 s.");
        QCOMPARE(column(1), QStringList({"300 s", "− 150 s", "+ 50 s", "200 s", ""}));
        QCOMPARE(column(2).last(), "Not measured yet");
        QTest::mouseClick(bars(), Qt::LeftButton, {}, {50, qRound(bars()->twinRect(0).center().y())});
        QVERIFY(page_->view("laws")->isVisible());
        QCOMPARE(page_->view("answer-numbers")->findChild<QTableView*>()->model()->index(0, 2).data().toString(), "+50.0 %");
    }

    void aLongJobIsAskedAboutAndShortenedForAllThree() {
        QVERIFY(adopt(threeTasks()) && click("missingAnswerButton") && settle());
        QCOMPARE(page_->sentence().text, "This job takes about 300 s on this computer. Run it?");
        QVERIFY(click("Take 1/10 of each task for all three"));
        QTRY_COMPARE(column(1), QStringList({"30.0 s", "30.0 s", ""}));
        QVERIFY(click("Watch the real run"));
        QCOMPARE(studio_->view().run()->world, WorldKind::real);
        QVERIFY(click("Stop measuring") && settle());
        QCOMPARE(studio_->view().run(), studio_->simulated()->run);
        QCOMPARE(column(2).last(), "Not measured yet");
    }

    void theWrongDigitsStay() {
        QVERIFY(click("Open the image example") && settle() && click("Measure") && settle());
        auto* wall = page_->findChild<ImageWall*>();
        QVERIFY(wall->isVisible() && page_->view("real-schedule")->isVisible());
        QCOMPARE(wall->summary(), "238 right, 2 wrong");
        QCOMPARE(test::exportedHeadings(wall->twin()), "Image;Taken for;True class;Confidence");
        for (const int row : {0, 1})
            QVERIFY(wall->twinCell(row, 1).text != wall->twinCell(row, 2).text && !wall->twinRect(row).isEmpty());
        QCOMPARE(studio_->view().run()->world, WorldKind::simulated);
        const RealAnswerPtr first = studio_->real().answer();
        QVERIFY(click("Measure again") && settle() && click("Watch the real run"));
        QVERIFY(studio_->real().answer() != first);
        QCOMPARE(studio_->view().run(), studio_->real().answer()->job.real.run);
        QVERIFY(runHeadline(*studio_).text.contains("Its workers were busy"));
        QVERIFY(click("Watch the cluster") && !studio_->view().ghost());
        studio_->display().compareWith(studio_->real().measured()->serial);
        QVERIFY(runHeadline(*studio_).text.startsWith("The scenario's cluster needs 15.3 s; the real run took"));

        QTest::keyClick(page_->findChild<QSpinBox*>(), Qt::Key_Down);
        QVERIFY(settle() && !wall->isVisible());
        QCOMPARE(studio_->document().effective()->real.workers, 1u);
        studio_->document().undoStack().undo();
        QVERIFY(settle() && wall->isVisible());
    }

    void aSavedRunNamesNoCauseThatItDoesNotKeep() {
        QVERIFY(adopt(threeTasks()));
        studio_->real().start({.oneIn = 10'000});
        QVERIFY(settle());
        Run run = *studio_->real().measured()->run;
        run.cpuSeconds = 0.015;  // half of what the tasks took at least
        const QTemporaryDir folder;
        QVERIFY(saveRun(run, folder.filePath("real.loom").toStdString()).ok());
        studio_->open({folder.filePath("real.loom")});
        QVERIFY(settle());
        QVERIFY2(page_->sentence().text.endsWith("Tasks took longer than alone."), qPrintable(page_->sentence().text));
    }

    void theThirdBarSaysWhyItIsMissing() {
        QVERIFY(adopt(threeTasks("spin", 2)));
        QVERIFY(column(2).last().startsWith("It cannot run for real: task 'a' needs 2 cores"));
        QVERIFY(adopt(threeTasks("inference[model=gone.onnx]")) && click("Measure") && settle());
        QVERIFY(column(2).last().contains("gone.onnx"));
        QCOMPARE(column(1).first(), "300 s");
        QVERIFY(click("Measure with Spin") && settle() && says("Run it?"));
    }

    // No line of a law is English but its formula, its symbols and its citation.
    void lawsAreChineseInTheChineseWindow() {
        QVERIFY(adopt(test::contendedScenario()));
        const QStringList english = lawTips();
        QVERIFY(english.size() > 5);
        QVERIFY(english.join('\n').contains(QStringLiteral("t_i on the node fastest")));
        QVERIFY(installLanguage(QStringLiteral("zh_CN")));
        const QString chinese = lawTips().join('\n');
        QVERIFY(chinese.contains(QString::fromUtf8("t_i 取对每个任务最快的节点")));
        static const QRegularExpression sentence(QStringLiteral("[A-Za-z]{3,} [a-z]{2,} [a-z]{2,} [a-z]{2,}"));
        QVERIFY(sentence.match(english.join('\n')).hasMatch());
        const QRegularExpressionMatch left = sentence.match(chinese);
        QVERIFY2(!left.hasMatch(), qPrintable(left.captured()));
        QVERIFY(!chinese.contains(QStringLiteral("。 ")));
    }

    void notesAndRefusalsAreChineseToo() {
        QVERIFY(installLanguage(QStringLiteral("zh_CN")));
        QVERIFY(adopt(threeTasks("spin", 2)));
        QVERIFY(column(2).last().contains("需要同一节点的 2 个核心"));
        QVERIFY(adopt(threeTasks("spin[limit=3ms]")) && click("missingAnswerButton") && settle());
        page_->reveal("left-out");
        QVERIFY(says("全部缩短到 0.001%"));
    }

    void cardsAreRealRunsThatPlayAndOpen() {
        QVERIFY(show<StartPage>() && click("Lessons and examples") && settle());
        QVERIFY(!click("18-shared-cluster") && showAllExamples());
        QVERIFY(says("10 tasks · 3 nodes · 80 s"));
        const QList<Card*> cards =
            page_->findChild<QWidget*>("exampleSection")->findChildren<Card*>(QRegularExpression("^[0-9]"));
        QCOMPARE(cards.size(), exampleFiles().size());
        for (const Card* card : cards)
            QVERIFY2(card->isVisible() && card->accessibleDescription().contains(" · "), qPrintable(card->objectName()));
        cards[0]->setFocus();
        QVERIFY(cards[0]->playing() && !cards[4]->playing());
        Theme::instance().setReducedMotion(true);
        QVERIFY(!cards[0]->playing());
        QTest::keyClick(cards[0], Qt::Key_Return);
        QVERIFY(settle());

        const QSignalSpy views(page_.get(), &Page::viewRequested);
        QVERIFY(click("answersLink") && click("Back") && says("Scenario · 10 tasks"));
        QVERIFY(click("planLink"));
        QTRY_COMPARE(views.size(), 2);
        QCOMPARE(studio_->original()->name, "night report");  // in place of the first example
        QVERIFY(click("compareLink") && click("drawCluster"));
        QCOMPARE(views[0] + views[1] + views[2] + views[3], QVariantList({"answers", "plan", "compare", "build"}));
    }

    void aBegunLessonComesFirst() {
        const QString begun = "course:/06-shortest-first.en.md";
        studio_->part<LessonPlayer>().progress().store("course:/01-fifth-computer.zh.md", {.finished = true});
        studio_->part<LessonPlayer>().progress().store(begun, {.step = 2, .furthest = 2});
        QVERIFY(show<StartPage>() && click("Lessons and examples") && says("Continue") && says("15 min · step 2 of") &&
                !says("The fifth computer"));
        page_->disconnect(studio_.get());
        const QSignalSpy opened(page_.get(), &Page::openRequested), views(page_.get(), &Page::viewRequested);
        QVERIFY(click("lessonCard") && click("showAllElsewhere"));
        QCOMPARE(opened[0] + views[0], QVariantList({QStringList{begun}, "course"}));

        const CourseWeek week{
            2,           "Rules",    {{1, "course:/01-fifth-computer.en.md"}, {2, "course:/none.md"}, {6, begun.toStdString()}},
            {"A paper"}, {"raft-1"}, {},
            {"A secret"}};
        page_ = std::make_unique<CoursePage>(studio_.get(), std::vector{CourseTrack{"t", "T", {week}}});
        page_->show();
        QCOMPARE(page_->sentence().text, "You have done 1 of 3 lessons.");
        for (const char* text :
             {"Week 2 · Rules", "✓ done", "no such lesson", "Builds on: 1 ✓\n", "Reading: A paper", "assignment raft-1"})
            QVERIFY2(says(text), text);
        QVERIFY(!says("A secret"));
        const QSignalSpy again(page_.get(), &Page::openRequested);
        QVERIFY(click("lesson/6") && click("Continue lesson 6"));
        QVERIFY(again[0] == opened[0] && again[1] == opened[0]);
    }

    void theNextLessonFollowsTheTrack() {
        QVERIFY(show<CoursePage>() && click("Begin lesson 1") && click("Distributed systems") && click("Begin lesson 4"));
        // Lesson 4 stands in both tracks.
        studio_->part<LessonPlayer>().progress().store("course:/04-many-hands.en.md", {.finished = true});
        QVERIFY(show<CoursePage>() && click("Begin lesson 33"));
        QCOMPARE(suggestedLessons(shownCourse(), studio_->part<LessonPlayer>().progress()).front().number, 33);
    }

    void everyExampleHasItsHintsInBothLanguages() {
        for (const auto& [language, word] : {std::pair{"zh_CN", "试一试"}, {"en", "Try."}}) {
            QVERIFY(installLanguage(language));
            for (const QString& path : exampleFiles()) {
                const QStringList hints = exampleHints(exampleName(path));
                QVERIFY2(hints.size() == 2 && hints[1].contains(word) && hints[1].size() > 60, qPrintable(path));
            }
        }
        QVERIFY(show<StartPage>());
        page_->setCompact(false);
        const QSignalSpy views(page_.get(), &Page::viewRequested);
        QVERIFY(click("Lessons and examples") && showAllExamples() && click("05-node-crash"));
        QTRY_VERIFY(views.contains(QVariantList{"hints"}));
        QVERIFY(adopt(threeTasks()) && exampleOf(studio_->document()).isEmpty());
    }

    void recentFilesMayBeMissingOrUnreadable() {
        QVERIFY(show<StartPage>() && says("What you open appears here."));
        const QTemporaryDir folder;
        QFile broken(folder.filePath("<b>.json"));
        QVERIFY(broken.open(QIODevice::WriteOnly) && broken.write("{\"clusterloom\": 1,\n\"seed\": }") > 0 && broken.flush());
        studio_->recent().add(broken.fileName());
        studio_->recent().add(folder.filePath("old.swf"));
        QVERIFY(says("old.swf no longer exists.") && click("recentFile"));
        QTRY_VERIFY(says("<b>.json cannot be opened (at "));
        QVERIFY(click("forgetRecent"));
        QCOMPARE(studio_->recent().paths(), QStringList{broken.fileName()});
    }
};

LOOM_QT_TEST(TestAnswersPage)

}  // namespace loom

#include "test_answers_page.moc"
