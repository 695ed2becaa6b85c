// A crowd's run in the window, with real clicks.
#include <QtTest>
#include <QtWidgets>

#include "app/features/crowd/accuracy_view.h"
#include "app/features/crowd/item_wall.h"
#include "app/features/crowd/people_list.h"
#include "app/features/formats/record_figure.h"
#include "app/pages/watch/watch_page.h"
#include "app/state/run_figure.h"
#include "app/text/marks.h"
#include "app/views/timeline/timeline_view.h"
#include "tests/app/support/drawn_text.h"
#include "tests/app/support/opening_test.h"
#include "tests/app/support/qt_test.h"

using namespace loom;

namespace {

// With ' for ", since moc cannot read raw strings.
const std::string kWithModel =
    "'workload': 'labelling[items=24,classes=10,models=1]', 'platform': 'crowd[people=4]', 'system': 'crowd[gold=0]'";
const std::string kWorseTogether =
    "'workload': 'labelling[items=4,classes=2]', 'platform': 'crowd[people=11,accuracy=0.45]', 'system': 'crowd[answers=11]'";

}  // namespace

class TestCrowdScene : public test::OpeningTest {
    Q_OBJECT

    ViewState& view() { return studio().view(); }
    ItemWall* wall() { return child<ItemWall>("itemWall"); }
    PeopleList* people() { return child<PeopleList>("peopleList"); }
    AccuracyView* frontier() { return child<AccuracyView>("accuracyView"); }
    double figure(const char* name) { return systemFigureOf(*view().run(), name).value_or(-1); }
    QString argument(const char* name) {
        const std::string* value = document().model().file->system->find(name);
        return value != nullptr ? QString::fromStdString(*value) : QString();
    }
    static TwinCell cell(const Canvas* canvas, int row, const QString& title) {
        const QList<TwinColumn> columns = canvas->twinColumns();
        return canvas->twinCell(row, static_cast<int>(std::ranges::find(columns, title, &TwinColumn::title) - columns.begin()));
    }
    static double sum(const Canvas* canvas, const QString& title) {
        double all = 0;
        for (int row = 0; row < canvas->twinRowCount(); ++row) all += cell(canvas, row, title).bare.toDouble();
        return all;
    }
    static void clickRow(Canvas* canvas, int row) {
        QTest::mouseClick(canvas, Qt::LeftButton, {}, canvas->twinRect(row).center().toPoint());
    }

    [[nodiscard]] bool settle() {
        const auto isThere = [&] {
            studio().playback().setPlaying(false);
            return studio().simulated() != nullptr && window_->ready() && window_->page().idle();
        };
        if (!test::waitUntil(isThere)) return false;
        window_->finishRendering();
        QTest::qWait(0);
        return true;
    }
    // At the end of the run.
    [[nodiscard]] bool open(std::string keys) {
        std::ranges::replace(keys, '\'', '"');
        QSignalSpy opened(&studio(), &Studio::opened);
        window_->openPaths({write("scenario.json", QByteArray::fromStdString("{\"clusterloom\": 1, " + keys + "}"))});
        if (!opened.wait(test::kHangTimeout) || !settle()) return false;
        view().setCursor(view().end());
        return true;
    }

private slots:
    void init() {
        QVERIFY(show());
        window_->resize(1280, 720);
    }
    void cleanup() {
        closeWindow();
        installLanguage(QStringLiteral("en"));
    }

    void oneDragOfTheThresholdIsOneEdit() {
        QVERIFY(open(kWithModel));
        QCOMPARE(window_->page().viewsInSight(), QStringList({"crowd", "crowd-people", "crowd-frontier", "crowd-dial"}));
        QCOMPARE(child<QLineEdit>("crowdValue")->text(), "0.9");  // the default, which the file does not state
        const double cost = figure("cost");
        QVERIFY(cost > 0);
        auto* slider = child<QSlider>("crowdSlider");
        const int y = slider->height() / 2;
        const QPoint handle(8 + QStyle::sliderPositionFromValue(0, slider->maximum(), slider->value(), slider->width() - 16), y);
        QTest::mousePress(slider, Qt::LeftButton, {}, handle);
        for (const int x : {slider->width() / 2, 0}) QTest::mouseMove(slider, {x, y});
        QTest::mouseRelease(slider, Qt::LeftButton, {}, {0, y});
        QVERIFY(settle());
        QCOMPARE(argument("threshold"), "0");
        QCOMPARE(figure("cost"), 0);
        QCOMPARE(child<QLabel>("crowdAccuracy")->text(), percentText(100 * figure("accuracy")));
        QCOMPARE(view().cursor(), view().end());
        for (int row = 0; row < wall()->twinRowCount(); ++row) QCOMPARE(cell(wall(), row, "State").text, "model-labelled");
        document().undoStack().undo();
        QVERIFY(settle() && !document().modified());
        QCOMPARE(figure("cost"), cost);

        const int last = frontier()->twinRowCount() - 1;
        clickRow(frontier(), last);
        QVERIFY(settle());
        QCOMPARE(argument("threshold"), "1");
        QCOMPARE(figure("modelLabelled"), 0);
        QTest::keyClick(frontier(), Qt::Key_Up);
        QTest::keyClick(frontier(), Qt::Key_Return);
        QVERIFY(settle());
        QCOMPARE(argument("threshold").toDouble(), cell(frontier(), last - 1, "Threshold").bare.toDouble());
    }

    void itemsAndPeopleFollowTheCursorAndAgreeWithTheFigures() {
        QVERIFY(open(kWithModel));
        int wrong = 0;
        for (int row = 0; row < wall()->twinRowCount(); ++row) {
            wrong += cell(wall(), row, "Label").text != cell(wall(), row, "Truth").text ? 1 : 0;
            QVERIFY(row == 0 ||
                    cell(wall(), row - 1, "Confidence").bare.toDouble() <= cell(wall(), row, "Confidence").bare.toDouble());
        }
        QCOMPARE(1 - wrong / 24.0, figure("accuracy"));
        QCOMPARE(sum(wall(), "Answers"), figure("answers"));
        QCOMPARE(sum(people(), "Answers"), figure("answers"));

        clickRow(wall(), 0);
        const QLabel* said = child<QLabel>("crowdAnswers");
        QVERIFY(said->isVisible());
        QVERIFY2(said->text().contains("Why asking stopped"), qPrintable(said->text()));
        QVERIFY(said->text().count("href='n") >= cell(wall(), 0, "Answers").bare.toInt());
        QTest::keyClick(wall(), Qt::Key_Down);
        QCOMPARE(wall()->selectedTwinRow(), 1);
        QTest::keyClick(wall(), Qt::Key_Escape);
        QVERIFY(!said->isVisible());

        QVERIFY(wall()->twinRect(23).isEmpty());
        for (int page = 0; page < 5; ++page) QTest::keyClick(wall(), Qt::Key_PageDown);
        QVERIFY(wall()->twinRect(0).isEmpty() && !wall()->twinRect(23).isEmpty());
        QTest::mouseClick(child<QToolButton>("wrongFirst"), Qt::LeftButton);
        for (int row = 0; row < 24; ++row)
            QCOMPARE(cell(wall(), row, "Label").text != cell(wall(), row, "Truth").text, row < wrong);
        view().setCursor(Time::zero());
        QCOMPARE(sum(wall(), "Answers") + sum(people(), "Paid"), 0);
    }

    void withoutAModelTheFrontierHasCondorcetsCurve() {
        QVERIFY(open(kWorseTogether));
        QCOMPARE(child<QSlider>("crowdSlider")->accessibleName(), "Answers per item");
        QHash<QString, double> formula;
        for (int row = 0; row < frontier()->twinRowCount(); ++row)
            formula[frontier()->twinCell(row, 0).text] = cell(frontier(), row, "Accuracy by formula").bare.toDouble();
        QCOMPARE(formula["1"], 0.45);
        QVERIFY(std::abs(formula["11"] - 0.3669) < 1e-4);  // the binomial tail from 6 of 11
        for (int row = 0; row < people()->twinRowCount(); ++row)
            QCOMPARE(cell(people(), row, "True skill").bare.toDouble(), 0.45);
        for (const char* key : {"crowd", "crowd-people", "crowd-frontier"})
            QVERIFY2(recordFigure(window_->page(), {.key = key}), key);

        window_->showView("timeline");
        const TimeSource& rows = window_->watch().timeline()->canvas()->source();
        QCOMPARE(rows.outline().rows.size(), 11);
        for (const TimeLegendEntry& entry : rows.legend({})) QVERIFY2(entry.text.contains("answer"), qPrintable(entry.text));
    }

    void peopleStayPeopleInTheTableOfNodes() {
        QVERIFY(open("'workload': 'labelling[items=6]', 'platform': 'crowd[people=4,accuracy=0.8]'"));
        QCOMPARE(child<QLineEdit>("crowdValue")->text(), "3");  // the default, which the file does not state
        window_->showView("nodes");
        QVERIFY(settle());
        auto* table = window_->page().view("nodes")->findChild<QTableView*>();
        if (table == nullptr) table = qobject_cast<QTableView*>(window_->page().view("nodes"));
        const QModelIndex person = table->model()->index(2, 1);
        QVERIFY2(person.data().toString().contains("accuracy=0.8"), qPrintable(person.data().toString()));
        QTest::mouseClick(table->viewport(), Qt::LeftButton, {}, table->visualRect(person).center());
        QTest::keyClick(table, Qt::Key_F2);
        QTest::keyClicks(QApplication::focusWidget(), "spammer");
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        QTRY_VERIFY(document().modified());
        window_->showView("crowd-people");
        QVERIFY(settle());
        QCOMPARE(people()->twinRowCount(), 4);
        QCOMPARE(cell(people(), 1, "Kind").text, "spammer");
        QCOMPARE(cell(people(), 0, "True skill").bare.toDouble(), 0.8);
    }

    void everyTextCanBeRead_data() {
        QTest::addColumn<QString>("language");
        for (const QString& code : languages()) QTest::newRow(qPrintable(code)) << code;
    }
    void everyTextCanBeRead() {
        QFETCH(QString, language);
        QVERIFY(installLanguage(language));
        QVERIFY(open("'workload': 'labelling[items=4,models=1]', 'platform': 'crowd[people=4]'"));
        clickRow(wall(), 0);
        for (const bool dark : {true, false}) {
            window_->parts().preferences.setDark(dark);
            QVERIFY(settle());
            const QStringList findings = test::unreadableTexts(*window_);
            QVERIFY2(findings.isEmpty(), qPrintable(findings.join('\n')));
        }
    }
};

LOOM_QT_TEST(TestCrowdScene)
#include "test_crowd_scene.moc"
