// You as one of the workers, and the page of label sets, in the real window.
#include "app/features/crowd/labels/label_set_study.h"
#include "app/features/crowd/participant.h"
#include "app/features/formats/figure_inputs.h"
#include "app/features/formats/record_figure.h"
#include "app/features/studies/heat_map.h"
#include "app/models/table_text.h"
#include "app/session/workspace/workspace_file.h"
#include "app/style/theme.h"
#include "app/views/canvas/task_groups.h"
#include "core/features/crowd/model/given_answer.h"
#include "tests/app/support/drawn_text.h"
#include "tests/app/support/opening_test.h"
#include "tests/app/support/qt_test.h"
#include "tests/app/support/reference_files.h"

using namespace loom;
using namespace loom::test;

namespace {

constexpr char kDigitsScenario[] = R"({"clusterloom": 1, "workload": "digits[items=40]", "platform": "crowd[people=3]",
                                       "system": "crowd[threshold=1,answers=2]"})";

constexpr char kPaidParticipantScenario[] =
    R"({"clusterloom": 1, "workload": "digits[items=40]", "system": "crowd[threshold=1,answers=2]",
    "platform": {"nodes": [{"id": "machine"}, {"id": "Ann", "person": "normal"}, {"id": "me", "person": "you[pay=0.1]"}]}})";

// Forty items. Three workers are always right, one always says "cat", and a model errs on item 7 alone.
QByteArray catsAndDogs() {
    QByteArray text = "worker,item,label,truth,model\n";
    for (int item = 0; item < 40; ++item) {
        const QByteArray truth = item % 2 == 0 ? "cat" : "dog";
        for (const QByteArray worker : {"ann", "bo", "<b>cy</b>", "lazy", "net"}) {
            const bool saysCat = worker == "lazy" || (worker == "net" && item == 7);
            text += QByteArrayList{worker, "i" + QByteArray::number(item), saysCat ? "cat" : truth, truth,
                                   worker == "net" ? "yes\n" : "no\n"}
                        .join(',');
        }
    }
    return text;
}

}  // namespace

class TestParticipantAndLabels : public OpeningTest {
    Q_OBJECT

    Participant& participant() { return studio().part<Participant>(); }
    LabelSetStudy& sheet() { return studio().part<LabelSetStudy>(); }
    const std::vector<GivenAnswer>& given() { return document().model().file->of<YourAnswers>(); }
    auto fingerprint() { return loom::fingerprint(*studio().simulated()->run->trace); }
    QString text(const char* label) { return child<QLabel>(label)->text(); }
    QString cell(const char* table, int row, int column) {
        return child<QTableView>(table)->model()->index(row, column).data().toString();
    }

    bool openScenario(const QString& path) {
        QSignalSpy opened(&studio(), &Studio::opened);
        window_->openPaths({path});
        return opened.wait(kHangTimeout) && waitForRun();
    }
    bool awaitDigit(std::size_t answers) {
        return waitUntil([&] { return given().size() == answers && participant().turn().has_value(); });
    }
    bool sitDown() {
        participant().setPatience(std::chrono::hours(1));
        child<QAction>("beAWorker")->trigger();
        return awaitDigit(given().size());
    }
    void type(int key, Qt::KeyboardModifiers modifiers = {}) {
        QTest::keyClick(window_->windowHandle(), static_cast<Qt::Key>(key), modifiers);
    }
    Label truth() { return participant().report()->job->items[participant().turn()->item].truth; }
    bool readable() {
        const QStringList findings = unreadableTexts(*window_);
        for (const QString& finding : findings) qWarning().noquote() << finding;
        return findings.isEmpty();
    }
    bool openLabels(const QString& path) {
        window_->openPaths({path});
        return waitUntil([&] { return !sheet().busy(); });
    }

private slots:
    void init() {
        Theme::instance().setDark(false);
        QVERIFY(installLanguage("en"));
        QVERIFY(show());
        window_->resize(1280, 720);
    }
    void cleanup() { closeWindow(); }

    void twentyDigitsAreAnsweredSavedRepeatedAndForked() {
        const QString path = write("digits.json", kDigitsScenario);
        QVERIFY(openScenario(path) && sitDown());
        for (std::size_t count = 1; count <= 20; ++count) {
            QCOMPARE(studio().view().cursor(), participant().turn()->shown);
            type(Qt::Key_0 + (count == 5 ? (truth() + 1) % 10 : truth()), count % 2 == 0 ? Qt::KeypadModifier : Qt::NoModifier);
            QVERIFY(awaitDigit(count));
            QCOMPARE(text("seatVerdict").contains("right"), count != 5);
        }
        QVERIFY(text("seatScore").contains("You: 19 of 20 right"));
        QVERIFY(text("seatOpinions").contains("Model-labelled"));
        QCOMPARE(studio().runs().entries().size(), 2);
        QVERIFY(waitForRun() && readable());
        const auto whole = fingerprint();
        const std::vector<GivenAnswer> twenty = given();

        QVERIFY(WorkspaceWriter(folder_->filePath("kept")).write(studio().workspace()));
        QCOMPARE(readWorkspace(folder_->filePath("kept"))->document.model.file->of<YourAnswers>(), twenty);
        child<QAction>("save")->trigger();
        QVERIFY(!document().modified() && openScenario(path) && !participant().isTakingPart());
        QCOMPARE(given(), twenty);
        QCOMPARE(fingerprint(), whole);

        QVERIFY(sitDown());
        const RunPtr earlier = studio().view().run();
        child<QTableView>("seatAnswers")->selectRow(4);
        child<QPushButton>("seatChange")
            ->menu()
            ->actions()[participant().report()->job->items[participant().report()->state.given[4].turn.item].truth]
            ->trigger();
        QVERIFY(awaitDigit(20));
        QVERIFY(fingerprint() != whole && given()[4].label != twenty[4].label && given().back() == twenty.back());
        QCOMPARE(studio().view().ghost(), earlier);
        child<QTableView>("seatAnswers")->selectRow(2);
        click("seatAgain");
        QVERIFY(awaitDigit(2));
        QCOMPARE(participant().report()->job->items[participant().turn()->item].name, twenty[2].item);
        QVERIFY(studio().runs().byRun(earlier)->pinned);
    }

    void keysAreNeitherLostNorRepeatedNorGivenToUnseenDigits() {
        QVERIFY(openScenario(write("digits.json", kPaidParticipantScenario)) && sitDown());
        for (const int key : {Qt::Key_1, Qt::Key_2, Qt::Key_H, Qt::Key_4, Qt::Key_Backspace, Qt::Key_5}) type(key);
        QTRY_VERIFY(given().size() == 4 && given().back().label == "5" && participant().turn());
        QVERIFY(given()[0].label == "1" && given()[1].label == "2" && given()[2].label.empty());
        QVERIFY2(text("seatScore").contains("Earned: 0.30"), qPrintable(text("seatScore")));
        QCOMPARE(colorBy(), ColorBy::state);

        QKeyEvent held(QEvent::KeyPress, Qt::Key_7, {}, "7", true);
        QApplication::sendEvent(window_->focusWidget(), &held);
        window_->repaint();
        click("seatKey8");
        QVERIFY(awaitDigit(5));
        QCOMPARE(given().back().label, "8");
        type(Qt::Key_Z, Qt::ControlModifier);
        QVERIFY(awaitDigit(4));

        window_->repaint();
        participant().setPatience({});
        const QSignalSpy dropped(&participant(), &Participant::keysDropped);
        participant().answer(3);
        participant().answer(9);
        QVERIFY(awaitDigit(5) && dropped.size() == 1);
        QCOMPARE(given().back().label, "3");
        type(Qt::Key_Escape);
        type(Qt::Key_1);
        QVERIFY(!participant().isTakingPart() && given().size() == 5);
    }

    void theStartPageLeadsToACrowdWhoseAnswersAreStudied() {
        window_->showView("gallery");
        click("crowdLink");
        QVERIFY(waitForRun() && participant().possible());
        window_->showView("answers");
        QVERIFY(waitForRun());
        QVERIFY2(window_->page().sentence().detail.contains("same label"), qPrintable(window_->page().sentence().detail));
        QCOMPARE(cell("crowdModel", 0, 1), cell("crowdModel", 0, 2));
        QVERIFY(readable());
        window_->showView("labels");
        QVERIFY(waitForRun() && sheet().ofRun());
        QVERIFY(window_->page().sentence().detail.contains("model-labelled"));
    }

    void aLabelSetIsStudiedSortedExportedAndReplayed() {
        const QString path = write("pets.csv", catsAndDogs());
        QVERIFY(openLabels(path));
        QCOMPARE(window_->pages().current().key, "labels");
        QCOMPARE(document().title(), "before");
        QCOMPARE(window_->page().sentence().text, "Of 40 items, Dawid–Skene gets 40 right and the majority 40.");
        QCOMPARE(cell("labelItems", 0, 0), "i7");
        QCOMPARE(cell("labelVotes", 4, 0), "net (model-labelled)");
        QVERIFY2(text("labelSpam").contains("40 answers cost 2.40"), qPrintable(text("labelSpam")));
        child<QLineEdit>("labels-pay")->selectAll();
        QTest::keyClicks(child<QLineEdit>("labels-pay"), "1");
        QTest::keyClick(child<QLineEdit>("labels-pay"), Qt::Key_Return);
        QVERIFY(text("labelSpam").contains("48.00"));
        QVERIFY(readable());

        auto* skills = qobject_cast<HeatMap*>(window_->page().view("label-skills"));
        sheet().setOption(LabelSetStudy::kSort, "worst");
        QCOMPARE(skills->twinCell(0, 0).text, "lazy · spammer");
        QCOMPARE(skills->twinCell(2, 2).bare, 0.0);
        window_->showView("label-workers");
        emit child<QTableView>("labelWorkers")->horizontalHeader()->sectionClicked(0);
        QCOMPARE(cell("labelWorkers", 0, 0), "<b>cy</b>");
        ModelReader reader(child<QTableView>("labelWorkers")->model());
        QVERIFY(reader.read(QDeadlineTimer::Forever));
        const TableSnapshot workers = reader.snapshot();
        QCOMPARE(workers.columns.join(';'),
                 "Worker;Flag;Answers;Right;At least, 95 %;Cohen's κ;An answer takes [s];Right on cat;Right on dog;Raykar-Yu");
        QCOMPARE(workers.cell(0, 2).toInt(), 40);

        for (const char* key : {"label-skills", "label-forecast", "label-confusion"}) {
            window_->showView(key);
            FigureOrder order{.key = key};
            order.options = figureIn(window_->page(), key)->figureOptions();
            QVERIFY(describeScene(studio(), order).empty() && order.input == path && order.options["pay"] == "1");
            QVERIFY2(recordFigure(window_->page(), order), key);
        }
        QVERIFY(!studio().whyKept(path).isEmpty());

        QSignalSpy opened(&studio(), &Studio::opened);
        child<QAction>("replayLabels")->trigger();
        QVERIFY(opened.wait(kHangTimeout) && waitForRun() && sheet().crowdOnShow());
    }

    void aBadFileGivesItsCause() {
        QVERIFY(openLabels(write("empty.csv", "worker,item,label\n")));
        QCOMPARE(window_->page().sentence().text, "empty.csv cannot be studied.");
        QVERIFY(!window_->page().sentence().detail.isEmpty());
    }

    void theBirdsAreNamedBetterByDawidSkene() {
        const QString birds = referenceFolder() + "/../cases/crowd/bluebirds.csv";
        if (!QFileInfo::exists(birds)) QSKIP("the reference files are not there");
        QVERIFY(openLabels(birds));
        QCOMPARE(window_->page().sentence().text, "Of 108 items, Dawid–Skene gets 97 right and the majority 82.");
        window_->setLanguage("zh_CN");
        QTest::qWait(0);
        QVERIFY(readable());
    }
};

LOOM_QT_TEST(TestParticipantAndLabels)
#include "test_participant_and_labels.moc"
