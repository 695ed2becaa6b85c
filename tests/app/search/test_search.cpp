// Ctrl+K: what is found, in which order, and that choosing it does it.
#include <QAbstractItemModelTester>
#include <QLineEdit>
#include <QScrollBar>
#include <QTextBrowser>
#include <QTreeView>
#include <QtTest>

#include "app/views/search/search_model.h"
#include "app/views/dag/dag_view.h"
#include "app/views/manual/manual.h"
#include "app/views/manual/manual_viewer.h"
#include "app/views/search/search_popup.h"
#include "app/text/text.h"
#include "tests/app/support/opening_test.h"
#include "tests/app/support/qt_test.h"
#include "tests/app/support/sample_run.h"

using namespace loom;
using namespace loom::test;

class TestSearch : public OpeningTest {
    Q_OBJECT

    QLineEdit* open() {
        QTest::keyClick(window_.get(), Qt::Key_K, Qt::ControlModifier);
        return child<QLineEdit>("searchLine");
    }
    void choose(const QString& typed) {
        QLineEdit* line = open();
        QVERIFY(line != nullptr);
        QVERIFY(line->hasFocus());
        QTest::keyClicks(line, typed);
        QTest::keyClick(line, Qt::Key_Return);
        QVERIFY(waitUntil([&] { return child<QLineEdit>("searchLine") == nullptr; }));
    }
    ViewState& view() { return studio().view(); }
    static QStringList texts(const SearchModel& model) {
        QStringList all;
        for (int r = 0; r < model.rowCount(); ++r) all << model.data(model.index(r, 0), Qt::DisplayRole).toString();
        return all;
    }

private slots:
    void cleanup() { closeWindow(); }

    void theBestMatchComesFirst() {
        const auto rank = [](const char* name, const char* typed) {
            return matchRank(name, foldedWords(QString::fromUtf8(typed)));
        };
        QCOMPARE(rank("GEMM(6,4)", "gemm(6,4)"), 0);
        QCOMPARE(rank("GEMM(6,4)", "gem"), 1);
        QCOMPARE(rank("Fork here › Crash › n5", "CRASH"), 2);
        QCOMPARE(rank("Fork here › Crash › n5", "n5 crash"), 2);
        QCOMPARE(rank("unleash", "lea"), 3);
        QCOMPARE(rank("unleash lead", "lea"), 2);
        QCOMPARE(rank("unleash", "leash x"), kNoMatch);
        QCOMPARE(rank("任务图", "任务"), 1);
        QCOMPARE(rank("", "a"), kNoMatch);
    }

    void prefixesLookForOneKindOnly() {
        SearchModel model({{QStringLiteral("n1 is a command"), {}, {}, [] {}}}, choleskyRun(7, false));
        QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
        const auto found = [&](const char* typed) {
            model.search(QLatin1String(typed));
            while (model.continueSearch(10)) {
            }
            return texts(model);
        };
        QCOMPARE(found("n1"), QStringList({QStringLiteral("n1"), QStringLiteral("n1 is a command")}));
        QCOMPARE(found("n:n1"), QStringList{QStringLiteral("n1")});
        QCOMPARE(found(">n1"), QStringList{QStringLiteral("n1 is a command")});
        QCOMPARE(found("t:potrf(3"), QStringList{QStringLiteral("POTRF(3)")});
        QCOMPARE(found("@1500 ms"), QStringList{QStringLiteral("Go to 1.5 s")});
        QCOMPARE(found("2 min").first(), QStringLiteral("Go to 120 s"));
        QCOMPARE(found("@-3"), QStringList());
        QCOMPARE(found("nothing of the kind"), QStringList());
        QCOMPARE(found(""), QStringList{QStringLiteral("n1 is a command")});
    }

    void manyMatchesAreCountedAndTheBestListed() {
        SearchModel model({}, sampleRun(layeredGraph(50, 100, 1), rackPlatform(8, 1, 4)));
        model.search(QStringLiteral("task_499"));
        while (model.continueSearch(700)) {
        }
        QCOMPARE(model.matches(), std::size_t{11});
        QCOMPARE(texts(model).first(), QStringLiteral("task_499"));
        model.search(QStringLiteral("task"));
        while (model.continueSearch(700)) {
        }
        QCOMPARE(model.matches(), std::size_t{5000});
        QCOMPARE(model.rowCount(), static_cast<int>(SearchModel::kMostRows));
        QCOMPARE(texts(model).first(), QStringLiteral("task_0"));
    }

    void aTaskIsSelectedAndBroughtIntoSight() {
        QVERIFY(show());
        auto* dag = window_->findChild<DagView*>();
        dag->finishRendering();
        dag->setFocus();
        for (int i = 0; i < 12; ++i) QTest::keyClick(dag, Qt::Key_W);
        const TaskId task(7);
        choose(toQString(view().run()->scenario->graph->name(task)).toLower());
        QCOMPARE(view().selection().task(), task);
        QVERIFY(dag->rect().contains(dag->taskPosition(task).toPoint()));
        QVERIFY(dag->hasFocus());
    }

    void aNodeATimeACommandAndASchedulerAreChosen() {
        QVERIFY(show());
        choose(QStringLiteral("n:2"));
        QVERIFY(view().selection().node().valid());
        const double half = view().end().seconds() / 2;
        choose(QStringLiteral("@%1").arg(half));
        QVERIFY(std::abs(view().cursor().seconds() - half) < view().end().seconds() / 10);
        choose(QStringLiteral("critical path"));
        QVERIFY(!view().showsPath());  // the window begins with it
        const RunPtr before = view().run();
        choose(QStringLiteral("scheduler min-min"));
        QVERIFY(waitUntil([&] { return view().run() != before && window_->ready(); }));
        QCOMPARE(toQString(document().model().file->scheduler.text()), QStringLiteral("min-min"));
        choose(QStringLiteral("system ray"));  // not the scheduler ray, which the menus list under "named systems"
        QVERIFY(document().model().file->system.has_value());
    }

    void everyViewIsFoundByItsKeyAndFoldsByTheirName() {
        QVERIFY(show());
        for (int i = 0; i < 2; ++i) {  // once folded, once open
            choose("event log");
            QVERIFY(window_->page().viewsInSight().contains("log"));
        }
        for (const ViewInfo& info : viewTable()) {
            if (info.title() == tabTitle(pageOf(info).tab)) continue;
            choose(QStringLiteral(">view/") + info.key);
            QCOMPARE(window_->pages().current().key, pageOf(info).key);
        }
    }

    void theScriptsEditorIsFoundByItsLanguage() {
        QVERIFY(show());
        choose("lua");
        QVERIFY(child<QWidget>("scriptEdit")->isVisible());
    }

    void aLessonIsFoundByItsTitle() {
        QVERIFY(show());
        choose("shortest first");
        QTRY_COMPARE(QString(window_->pages().current().key), "lesson");
    }

    void textbookTermsFindTheManualAndTheLessons() {
        QVERIFY(show());
        QLineEdit* line = open();
        const auto& model = *static_cast<SearchModel*>(child<QTreeView>("searchList")->model());
        const std::pair<const char*, const char*> terms[]{
            {"amdahl", "simulation.md"}, {"consensus", "protocols.md"}, {"makespan", "scheduling.md"},
            {"quorum", "protocols.md"}, {"straggler", "tasks.md"}, {"共识", "protocols.md"},
            {"checkpoint", "recovery.md"}, {"save point", "recovery.md"}, {"replica", "storage.md"},
            {"throughput", "simulation.md"}, {"latency", "networks.md"}, {"DAG", "scheduling.md"},
            {"heartbeat", "recovery.md"}, {"critical path", "scheduling.md"}, {"speculative execution", "tasks.md"},
            {"all-reduce", "collectives.md"}, {"erasure cod", "storage.md"}, {"backfilling", "batch-scheduling.md"},
            {"检查点", "recovery.md"}, {"gold item", "crowdsourcing.md"},
        };
        for (const auto& [term, page] : terms) {
            const auto found = Manual::installed().search(term, 1);
            QVERIFY2(!found.empty() && found.front()->address.contains(page), term);
            line->setText(term);
            QVERIFY2(texts(model).contains(found.front()->title), term);
        }
        for (const char* term : {"amdahl", "consensus", "共识", "straggler"}) {
            line->setText(term);
            QVERIFY2(!texts(model).filter(QRegularExpression("^Lesson \\d")).isEmpty(), term);
        }
        line->setText("checkpoint");
        QVERIFY(!texts(model).filter(QRegularExpression("^Examples.*checkpoint")).isEmpty());
        line->setText("gantt chart");
        QVERIFY(texts(model).first().endsWith("Timeline"));
        QVERIFY(Manual::installed().search("makespan xyzzy", 1).empty());
    }

    void aViewIsAlsoFoundByItsReleasedKey() { QVERIFY(findView("seat") != nullptr && findView("seat") == findView("participant")); }

    void f1OpensThePageOfTheManualThatTheViewNames() {
        for (const ViewInfo& info : viewTable())
            QVERIFY2(info.manual == nullptr ? info.kind != ViewKind::page : QFile::exists(Manual::installed().folder() + '/' + info.manual),
                     info.key);
        QVERIFY(show());
        window_->showView("failures");
        QTest::keyClick(window_.get(), Qt::Key_F1);
        auto* viewer = child<QDialog>("manualViewer");
        QVERIFY(viewer != nullptr);
        QCOMPARE(viewer->findChild<QTextBrowser*>()->source().fileName(), "inject-failures.md");
    }

    void theManualFollowsAnchorsFitsPicturesAndPrefersTheLanguage() {
        const QTemporaryDir folder;
        const auto write = [&](const char* name, const QByteArray& text) {
            QFile file(folder.filePath(name));
            return file.open(QIODevice::WriteOnly) && file.write(text) > 0;
        };
        QVERIFY(write("index.md", "# Index") && write("index.zh.md", "# 目录\n[on](long.md#its-end)"));
        QVERIFY(write("long.md", "# Long\n![](wide.png)" + QByteArray("\n\ntext").repeated(200) + "\n## It's `end`\nzebra"));
        QImage wide(4000, 10, QImage::Format_RGB32);
        wide.fill(Qt::red);
        QVERIFY(wide.save(folder.filePath("wide.png")));
        const Manual manual(folder.path(), true);
        ManualViewer viewer(manual);
        viewer.show();
        viewer.goTo("index.md");
        auto* page = viewer.findChild<QTextBrowser*>();
        page->setFocus();
        QTest::keyClick(page, Qt::Key_Tab);
        QTest::keyClick(page, Qt::Key_Return);
        QTRY_VERIFY(page->verticalScrollBar()->value() > 1000);
        viewer.resize(600, 400);
        QTRY_COMPARE(page->horizontalScrollBar()->maximum(), 0);
        page->backward();
        QVERIFY(page->toPlainText().startsWith("目录"));
        QTest::keyClicks(viewer.findChild<QLineEdit*>(), "zebra");
        QTest::keyClick(viewer.findChild<QLineEdit*>(), Qt::Key_Return);
        QCOMPARE(page->source().fragment(), "its-end");
        QCOMPARE(page->extraSelections().size(), 1);
        viewer.goTo("missing.md");
        QVERIFY(page->toPlainText().endsWith("is not installed."));
    }

    void arrowsChooseAndEscapeLeavesEverything() {
        QVERIFY(show());
        QWidget* before = QApplication::focusWidget();
        QLineEdit* line = open();
        QTest::keyClick(line, Qt::Key_Down);
        QTest::keyClick(line, Qt::Key_Down);
        QTest::keyClick(line, Qt::Key_Up);
        QCOMPARE(child<QTreeView>("searchList")->currentIndex().row(), 1);
        QTest::keyClick(line, Qt::Key_Escape);
        QVERIFY(waitUntil([&] { return child<QLineEdit>("searchLine") == nullptr; }));
        QCOMPARE(QApplication::focusWidget(), before);
        QVERIFY(!document().modified());
    }
};

LOOM_QT_TEST(TestSearch)
#include "test_search.moc"
