// A scenario is built from nothing by mouse and keys, saved and opened again.
#include <QtTest>
#include <QtWidgets>

#include "app/features/editor/drawing/diagram_canvas.h"
#include "app/session/document/examples.h"
#include "tests/app/support/answer_dialogs.h"
#include "tests/app/support/opening_test.h"
#include "tests/app/support/qt_test.h"

using namespace loom;

class TestNewScenario : public test::OpeningTest {
    Q_OBJECT

    DiagramCanvas* canvas() { return window_->page().findChild<DiagramCanvas*>(); }
    const ScenarioFile& file() { return *document().effective(); }
    const InlineWorkload& drawn() { return std::get<InlineWorkload>(file().workload); }
    void settle() {
        QVERIFY(test::waitUntil([&] { return window_->page().idle() && !studio().engine().busy(); }));
        QCoreApplication::processEvents();
    }
    QRect box(int task) { return canvas()->twinRect(task).toRect(); }
    bool standsAt(int task, QPoint at) { return (box(task).center() - at).manhattanLength() <= 12; }
    void addTask(QPoint at) {
        QTest::mouseClick(canvas(), Qt::LeftButton, {}, at);
        QTest::mouseDClick(canvas(), Qt::LeftButton, {}, at);
        settle();
    }
    void drag(QPoint from, QPoint to) {
        QTest::mousePress(canvas(), Qt::LeftButton, {}, from);
        QTest::mouseMove(canvas(), to);
        QTest::mouseRelease(canvas(), Qt::LeftButton, {}, to);
        settle();
    }
    void fill(const char* name, const QString& text) {
        auto* field = window_->page().findChild<QLineEdit*>(name);
        QVERIFY(field != nullptr && field->isVisible());
        field->selectAll();
        QTest::keyClicks(field, text + '\r');
        settle();
    }
    void startAnew() {
        QTest::keyClick(window_.get(), Qt::Key_N, Qt::ControlModifier);
        settle();
    }

private slots:
    void init() { QVERIFY(show()); }
    void cleanup() { closeWindow(); }

    void itIsDrawnSavedAndOpenedAgain() {
        startAnew();
        QCOMPARE(window_->page().sentence().text, "The workflow has no tasks yet.");
        fill("scenarioName", "two feed one");
        click("scenarioDescription");
        auto* asked = window_->findChild<QInputDialog*>();
        asked->setTextValue("A sum.");
        asked->accept();
        QVERIFY(file().description == "A sum." && activate());
        const QPoint first(100, 60), second(140, 300), third(500, 120);
        addTask(first);
        addTask(second);
        drag({box(0).right(), first.y()}, third);
        drag({box(1).right(), second.y()}, third);
        fill("field_bytes", "10 MB");
        QVERIFY(standsAt(0, first) && standsAt(1, second) && standsAt(2, third));
        drag(third, {600, 200});
        fill("field_name", "sum");
        QVERIFY(standsAt(0, first) && standsAt(1, second) && standsAt(2, {600, 200}));
        QVERIFY(waitForRun() && std::abs(studio().simulated()->digest->metrics.makespan - 2) < 0.1);

        const InlineWorkload before = drawn();
        const QPointF corner = canvas()->diagram().boxes[2].rect.topLeft();
        test::DialogAnswers answers;
        answers.name(folder_->filePath("mine.json"));
        QTest::keyClick(window_.get(), Qt::Key_S, Qt::ControlModifier);
        QVERIFY(answers.done() && activate());
        startAnew();
        QVERIFY(drawn().tasks.empty());
        window_->openPaths({folder_->filePath("mine.json")});
        QTRY_COMPARE(document().title(), "two feed one");
        window_->showView("workflow");
        settle();
        QVERIFY(drawn() == before && drawn().edges.back().bytes == 10e6);
        QCOMPARE(canvas()->diagram().boxes[2].rect.topLeft(), corner);
    }

    void copiesDeletionsAndTidyingKeepThePositionsRight() {
        startAnew();
        addTask({100, 60});
        QTest::keyClick(canvas(), Qt::Key_D, Qt::ControlModifier);
        settle();
        QVERIFY(box(1).left() == box(0).left() && box(1).top() > box(0).bottom());
        QTest::keyClick(canvas(), Qt::Key_Delete);
        settle();
        QVERIFY(drawn().positions.size() == 1 && standsAt(0, {100, 60}));
        for (const char* id : {"task1", "nobody"}) {
            ScenarioFile wrong = file();
            std::get<InlineWorkload>(wrong.workload).positions.push_back({id});
            const Result<ScenarioPtr> refused = resolveScenario(wrong);
            QVERIFY(!refused && refused.error().place == "workload.positions[1].id");
        }
        child<QAction>("tidyUpTasks")->trigger();
        settle();
        QVERIFY(drawn().positions.empty());

        test::DialogAnswers answers;
        answers.press(QMessageBox::Cancel);
        startAnew();
        QVERIFY(answers.done() && drawn().tasks.size() == 1);
    }

    void drawingAClusterKeepsOwnWorkAndLeavesAnExample() {
        window_->showView("start");
        click("drawCluster");
        QCOMPARE(document().title(), "before");
        window_->openPaths({exampleFiles().first()});
        QTRY_VERIFY(document().title() != "before");
        window_->showView("start");
        click("drawCluster");
        QCOMPARE(document().title(), "My scenario");
        QVERIFY(file().description.empty() && file().platform == ScenarioFile().platform);
    }
};

LOOM_QT_TEST(TestNewScenario)
#include "test_new_scenario.moc"
