// What StudyPage and BackgroundStudy do for every study, with one that repeats its question once it is allowed to.
#include <atomic>

#include <QAction>
#include <QLabel>
#include <QLineEdit>
#include <QThread>
#include <QtTest>

#include "app/features/studies/background_study.h"
#include "app/features/studies/study_form.h"
#include "app/features/studies/study_page.h"
#include "app/session/studio/studio.h"
#include "app/text/language.h"
#include "tests/app/support/qt_test.h"

using namespace loom;

namespace {

struct EchoControl {
    std::atomic<bool> mayAnswer = true;
    std::atomic<int> starts = 0;
};

class EchoStudy : public FormStudy {
public:
    EchoStudy(Studio* studio, EchoControl* control) : FormStudy(studio), control_(control) {}

    [[nodiscard]] QString value(const QString&) const override { return question_; }
    [[nodiscard]] QString wrongIn(const QString&, const QString&) const override { return {}; }
    void type(const QString&, const QString& text) override {
        question_ = text;
        invalidate();
        update();
    }
    [[nodiscard]] bool hasAnswer() const override { return !answer.isEmpty(); }

    QString answer;

private:
    void followDocument() override {}
    [[nodiscard]] Work work() override {
        return [this, control = control_, question = question_](Progress& progress, const BackgroundJob::Post& post) -> Status {
            ++control->starts;
            while (!control->mayAnswer && !progress.cancelled()) QThread::msleep(1);
            if (!control->mayAnswer) return failure(Message::verbatim("cancelled"));
            if (question == "wrong") return failure(Message::verbatim("no such thing"));
            post([this, question] {
                answer = question;
                answered();
            });
            return Done{};
        };
    }

    EchoControl* control_;
    QString question_ = "first";
};

class EchoPage : public StudyPage {
public:
    EchoPage(Studio* studio, EchoStudy* sheet)
        : StudyPage(studio, sheet, "echo", "Working"), sheet_(sheet), form_(new StudyForm(sheet, "echo")) {
        form_->addField("word", "Word");
        setColumns(form_, {});
        addStopTool("stopEcho");
    }

private:
    void showAnswer() override { form_->showValues(); }
    [[nodiscard]] Report report() const override {
        ReportSection section;
        section.lines(verbatim({sheet_->answer.toStdString(), "One.", "Two."}));
        section.details(verbatim({"Evidence."}));
        return {section};
    }

    EchoStudy* sheet_;
    StudyForm* form_;
};

struct EchoWindow {
    EchoControl control;
    Studio studio;
    EchoStudy sheet{&studio, &control};
    EchoPage page{&studio, &sheet};

    bool settle() {
        return test::waitUntil([this] { return page.idle(); });
    }
    void ask(const QString& word) {
        auto* field = page.findChild<QLineEdit*>("echo-word");
        field->selectAll();
        QTest::keyClicks(field, word + '\r');
    }
};

}  // namespace

class TestStudyPage : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() { installLanguage("en"); }

    void theReportIsShownAndNothingIsComputedTwiceOrUnseen() {
        EchoWindow echo;
        echo.ask("second");
        QVERIFY(echo.page.idle() && echo.control.starts == 0);
        echo.page.show();
        QVERIFY(echo.settle());
        QVERIFY((echo.page.sentence() == Headline{"second", "One. Two."}));
        QCOMPARE(echo.page.findChild<QLabel*>("echoEvidence")->text(), "Evidence.");
        echo.page.hide();
        echo.page.show();
        QVERIFY(echo.page.idle() && echo.control.starts == 1);
        echo.ask("wrong");
        QVERIFY(echo.settle());
        QCOMPARE(echo.page.sentence().detail, "no such thing");
    }

    void aStaleAnswerIsCalledSoAndStoppedWorkGoesOn() {
        EchoWindow echo;
        echo.page.show();
        QVERIFY(echo.settle());
        echo.control.mayAnswer = false;
        echo.ask("second");
        QVERIFY((echo.page.sentence() == Headline{"Working", "The chart shows the previous answer."}));
        auto* stop = echo.page.findChild<QAction*>("stopEcho");
        stop->trigger();
        QVERIFY(echo.settle());
        QCOMPARE(echo.page.sentence().text, "Stopped.");
        echo.control.mayAnswer = true;
        stop->trigger();
        QVERIFY(echo.settle());
        QCOMPARE(echo.page.sentence().text, "second");
        QVERIFY(!stop->isVisible());
    }

    void anAnswerThatArrivesAfterItsQuestionHasGoneIsDropped() {
        EchoWindow echo;
        echo.page.show();
        echo.page.hide();
        echo.sheet.type("word", "second");
        QVERIFY(echo.settle());
        QVERIFY(!echo.sheet.hasAnswer() && echo.sheet.isStale());
        echo.page.show();
        QVERIFY(echo.settle());
        QCOMPARE(echo.page.sentence().text, "second");
    }
};

LOOM_QT_TEST(TestStudyPage)
#include "test_study_page.moc"
