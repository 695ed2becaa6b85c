// Files for other programs, by real clicks: everything the dialog offers, what it asks, what it leaves alone.
#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QDoubleSpinBox>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLabel>
#include <QLineEdit>
#include <QMimeData>
#include <QSettings>
#include <QTableView>
#include <QTreeWidget>

#include "app/features/studies/compare/comparison.h"
#include "app/session/engine/exports.h"
#include "app/style/theme.h"
#include "app/views/canvas/task_groups.h"
#include "app/views/dag/dag_view.h"
#include "core/files/runfile/run_file.h"
#include "core/scenario/variation.h"
#include "tests/app/export/export_test_base.h"
#include "tests/app/support/qt_test.h"
#include "tests/app/support/reference_files.h"

using namespace loom;
using namespace loom::test;

class TestExport : public ExportTestBase {
    Q_OBJECT

private slots:
    void initTestCase() { QVERIFY(installLanguage(QStringLiteral("en"))); }
    void init() { QVERIFY(show()); }
    void cleanup() {
        closeWindow();
        Theme::instance().setDark(false);
        setColorBy(ColorBy::state);
        QVERIFY(installLanguage(QStringLiteral("en")));
    }

    void whatHasTheFocusIsChosenFirst() {
        window_->findChild<DagView*>()->setFocus();
        QVERIFY(open());
        QCOMPARE(chosen(), QStringLiteral("Task graph"));
        QVERIFY(close("exportDialog"));
        window_->showView("timeline");
        QVERIFY(open());
        QCOMPARE(chosen(), QStringLiteral("Timeline"));
        QVERIFY(close("exportDialog"));
        window_->showView("laws");
        QVERIFY(waitUntil([&] { return child<QTableView>("lawsTable")->isVisible(); }));
        child<QTableView>("lawsTable")->setFocus();
        QVERIFY(open());
        QCOMPARE(chosen(), QStringLiteral("Formulas"));
        QCOMPARE(child<QComboBox>("exportFormat")->currentText(), QStringLiteral("CSV"));
        QTest::keyClick(child<QDialog>("exportDialog"), Qt::Key_Escape);
        QVERIFY(waitUntil([&] { return child<QDialog>("exportDialog") == nullptr; }));
    }

    void everyFigureOfARunIsWrittenInEveryFormat() {
        QVERIFY(openWithComparison());
        const QStringList inSight = window_->page().viewsInSight();
        type("figureWidth", "4 in");
        for (const QString title : {"Task graph", "Timeline", "Cluster", "Network", "Charts", "Compare › Schedules"}) {
            QVERIFY(choose(title));
            for (const char* ending : {"-1.svg", "-2.pdf", "-3.png"}) {
                QVERIFY(write(file(title + ending)));
                QCOMPARE(said(), QStringLiteral("Saved %1.").arg(file(title + ending)));
            }
            const QByteArray svg = bytesOf(file(title + "-1.svg")), pdf = bytesOf(file(title + "-2.pdf"));
            QVERIFY2(svg.contains("width=\"101.6mm\"") && svg.count("<path") + svg.count("<rect") > 5 && !svg.contains("<image"), qPrintable(title));
            QVERIFY2(pdf.contains("/MediaBox [0 0 288") && pdf.contains("/FontFile") && pdf.contains("--width 4in"), qPrintable(title));
            QCOMPARE(QImage(file(title + "-3.png")).width(), 1200);
        }
        QVERIFY(close("exportDialog"));
        QCOMPARE(window_->page().viewsInSight(), inSight);
    }

    void theWindowIsWrittenInEveryFormatAndScale() {
        QVERIFY(open() && choose("Window"));
        QVERIFY(write(file("w.svg")) && bytesOf(file("w.svg")).contains(">Watch<"));
        QVERIFY(write(file("w.pdf")) && bytesOf(file("w.pdf")).trimmed().endsWith("%%EOF"));
        for (const double scale : {1.0, 1.5}) {
            child<QDoubleSpinBox>("exportScale")->setValue(scale);
            const QString path = file(QStringLiteral("w%1.png").arg(scale));
            QVERIFY(write(path));
            QCOMPARE(QImage(path).size(), window_->size() * scale);
        }
    }

    void figuresAreLightUnlessAskedAndTheWindowStaysDark() {
        Theme::instance().setDark(true);
        setColorBy(ColorBy::node);  // as Compare would, which the theme signals too
        const QSignalSpy changes(&Theme::instance(), &Theme::changed);
        QVERIFY(openWithComparison());
        for (const QString title : {"Task graph", "Cluster", "Network", "Charts", "Compare › Schedules", "Timeline"}) {
            QVERIFY(choose(title) && write(file(title + ".svg")));
            const QByteArray svg = bytesOf(file(title + ".svg"));
            QVERIFY2(svg.contains("#ffffff") && !svg.contains("#1b1e23") && !svg.contains("#e6e8ec"), qPrintable(title));
        }
        QTest::keyClick(child<QCheckBox>("figureDark"), Qt::Key_Space);
        QVERIFY(write(file("dark.svg")) && bytesOf(file("dark.svg")).contains("#1b1e23") && Theme::instance().isDark() && changes.isEmpty());
    }

    void theCommandRepeatsTheFigureOfAnUnsavedDocument() {
        QCoreApplication::setApplicationVersion(shell("clusterloom-gui --version >&2").section(' ', 1).trimmed());
        studio().tryScheduler("round-robin");
        QVERIFY(waitForRun() && studio().view().ghost());
        const Time third = Time::fromNanoseconds(studio().view().end().nanoseconds() / 3);
        studio().view().setRange(third, third + third);
        studio().view().setCursor(third);
        studio().view().select(TaskId(3));
        setColorBy(ColorBy::kind);
        window_->findChild<DagView*>()->setMode(GraphMode::kinds);
        QVERIFY(openWithComparison() && choose("Timeline"));
        type("figureCaption", "It's <b> & $HOME");
        QCOMPARE(repeat("a b.svg"), QString());
        QVERIFY(bytesOf(file("a b.svg")).contains("&lt;b&gt; &amp; $HOME</text>"));
        QVERIFY(QFile::exists(file("a b.scenario.json")) && QFile::exists(file("a b.ghost.loom")));
        QVERIFY(choose("Task graph"));
        QCOMPARE(repeat("graph.pdf"), QString());
        QVERIFY(choose("Compare › Schedules"));
        studio().part<Comparison>().add({.serial = 0});
        studio().part<Comparison>().moveTask(0, TaskId(0), NodeId(2), Time::zero());
        QCOMPARE(repeat("panes.png"), QString());
    }

    void aPdfWithTwoFontsDoesNotDependOnTheHashSeed() {
        QVERIFY(openWithComparison() && choose("Compare › Schedules") && write(file("a.pdf")));
        const QByteArray first = bytesOf(file("a.pdf"));
        for (int round = 0; round < 6; ++round) {
            QHashSeed::resetRandomGlobalSeed();
            for (const char* name : {"a.pdf", "a.scenario.json"}) QFile::remove(file(name));
            QVERIFY(write(file("a.pdf")) && bytesOf(file("a.pdf")) == first);
        }
    }

    void aFileBesideTheFigureIsAskedAbout() {
        const QString beside = OpeningTest::write("f.scenario.json", "old");
        QVERIFY(open() && choose("Timeline"));
        type("exportFile", file("f.pdf"));
        whenAsked(QMessageBox::No);
        click("exportWrite");
        QTRY_VERIFY(child<QPushButton>("exportWrite")->isEnabled());
        QVERIFY(bytesOf(beside) == "old" && !QFile::exists(file("f.pdf")));
    }

    void wrongSizesAndOptionsAreNamed() {
        QVERIFY(open() && choose("Timeline"));
        QTRY_VERIFY(!child<QLabel>("figurePreview")->pixmap().isNull());
        type("figureWidth", "85");
        QTRY_VERIFY(child<QLabel>("figurePreview")->text().startsWith("'85' is not a length"));
        QVERIFY(shell("clusterloom-gui --width 85mm").contains("--width needs --figure"));
        QVERIFY(shell("clusterloom-gui --ghost none").contains("--baseline needs --figure"));
        QVERIFY(shell("clusterloom-gui --figure log --out a.pdf").contains("timeline, graph"));
        QVERIFY(shell("clusterloom-gui --figure graph --out a.pdf --range 3..1").contains("--range: expected"));
        QVERIFY(shell("clusterloom-gui --figure compare --out a.pdf --compare heft --compare no.lua").contains("no.lua"));
    }

    void theTableOfAFoldNeverOpenedIsWritten() {
        QVERIFY(open() && choose("Table of the run"));
        QTRY_VERIFY(child<QPushButton>("exportWrite")->isEnabled());
        QVERIFY(write(file("tasks.csv")));
        QCOMPARE(bytesOf(file("tasks.csv")).count('\n'), 21);  // 4 + 6 + 6 + 4 tasks of four tiles
    }

    void theNamesOfUsersAreReplacedOnRequest() {
        const char* const text = R"({"clusterloom": 1, "workload": {"tasks": [{"id": "of alice", "work": 1, "user": "alice"}]}})";
        studio().adopt(std::make_shared<const ScenarioFile>(parseScenario(text, "").value()), {});
        QVERIFY(waitForRun());
        QVERIFY(open() && choose("Table of the run"));
        QTRY_VERIFY(child<QPushButton>("exportWrite")->isEnabled());
        QVERIFY(write(file("named.csv")) && bytesOf(file("named.csv")).contains("alice"));
        QTest::mouseClick(child<QCheckBox>("exportAnonymise"), Qt::LeftButton, {}, QPoint(8, 8));
        QVERIFY(write(file("a.csv")) && bytesOf(file("a.csv")).contains("of user1"));
        for (const QString name : {"loom", "html", "dot"}) {
            QVERIFY(choose(QString::fromStdString(exporter(qPrintable(name)).title)) && write(file("a." + name)));
            QVERIFY2(bytesOf(file("a." + name)).contains("of user1") && !bytesOf(file("a." + name)).contains("alice"), qPrintable(name));
        }
        QVERIFY(choose("Window") && !child<QCheckBox>("exportAnonymise")->isVisible());
    }

    void aTwinOfManySlicesIsWritten() {
        studio().adopt(plainScenario("30"), {});
        QVERIFY(waitForRun());
        window_->finishRendering();
        QVERIFY(open());
        tree()->setCurrentItem(tree()->findItems("Timeline", Qt::MatchRecursive).last());
        QVERIFY(write(file("twin.csv")));
        QVERIFY(bytesOf(file("twin.csv")).count('\n') > 30 * 31 * 32 / 6);
    }

    // The file is what the registry's writer makes, no more and no less.
    void everythingOfTheRegistryIsOfferedAndWritten() {
        QVERIFY(open() && line(QString::fromStdString(exporter("prometheus").title)) == nullptr);
        click("exportClose");
        const Setting more[]{{"programs", R"([{"name": "news", "run": "gossip"}])"}, {"monitoring", R"({"goals": [{"name": "quick", "objective": "99 %", "latency": "5 s"}]})"}};
        document().edit({std::make_shared<const ScenarioFile>(ScenarioVariation(*document().effective()).with(more).value()), {}}, "more");
        QVERIFY(waitForRun());
        QVERIFY(open());
        ExportSource source = exportSource(studio().view().run());
        source.name = "before";
        source.table = "tasks";
        source.report.version = QCoreApplication::applicationVersion().toStdString();
        for (const Exporter& each : exporters()) {
            const QString title = QString::fromStdString(each.title);
            QVERIFY2(choose(title), qPrintable(title));
            const QString path = file(QString::fromStdString(each.name) + QStringLiteral(".out"));
            QVERIFY2(write(path), qPrintable(title));
            QVERIFY2(said().startsWith(QStringLiteral("Saved")), qPrintable(said()));
            if (each.subject != ExportSubject::run) source.recordedMakespan = 0, source.run = nullptr;
            if (each.write != nullptr) QCOMPARE(bytesOf(path).toStdString(), each.write(source)->text);
            if (each.name == "loom") QVERIFY(loadRun(path.toStdString()).ok());
            if (each.folder) QVERIFY(bytesOf(path + QStringLiteral("/tasks.csv")).startsWith("id,name,"));
        }
    }

    void aTableIsWrittenWithItsFilterAndBareNumbers() {
        window_->showView("answer-numbers");
        window_->showView("log");
        auto* filter = child<QLineEdit>("logFilter");
        filter->setText(QStringLiteral("start"));
        auto* table = child<QTableView>("logTable");
        QVERIFY(waitUntil([&] { return table->model()->rowCount() > 0; }));
        QVERIFY(open());
        QVERIFY(choose(QStringLiteral("Event log")));
        setFormat("json");
        QVERIFY(write(file("log.json")));
        const QJsonArray rows = QJsonDocument::fromJson(bytesOf(file("log.json"))).array();
        QCOMPARE(rows.size(), static_cast<qsizetype>(table->model()->rowCount()));
        QVERIFY(rows.size() < static_cast<qsizetype>(studio().view().run()->trace->size()));
        for (const QJsonValue row : rows) QCOMPARE(row.toObject().value(QStringLiteral("Event")).toString(), QStringLiteral("start"));
        QVERIFY(rows.at(0).toObject().value(QStringLiteral("Time [s]")).isDouble());
        QVERIFY(choose(QStringLiteral("Watch › The three answers")));
        setFormat("csv");
        QVERIFY(write(file("answers.csv")));
        const QList<QByteArray> lines = bytesOf(file("answers.csv")).split('\n');
        QVERIFY2(lines[0].startsWith("Answer,Makespan [s],vs simulation,Tasks [1/s]"), lines[0].constData());
        const double makespan = studio().digest()->metrics.makespan;
        QCOMPARE(lines[2].split(',')[1].toDouble(), makespan);
        QVERIFY(lines[3].startsWith("Real run,,,,"));
    }

    void aPictureAndATableAreCopied() {
        window_->runCommand("copyFigure");
        QTRY_COMPARE(QApplication::clipboard()->image().width(), 2008);  // 170 mm at 300 dpi
        QVERIFY(QApplication::clipboard()->mimeData()->hasFormat("image/svg+xml"));
        QApplication::clipboard()->clear();
        window_->showView("laws");
        QVERIFY(open());
        QVERIFY(choose(QStringLiteral("Watch › Timeline")));
        click("exportCopy");
        QTRY_COMPARE(said(), "Copied.");
        QVERIFY(!QApplication::clipboard()->image().isNull());
        QVERIFY(choose(QStringLiteral("Formulas")));
        click("exportCopy");
        QVERIFY(waitUntil([&] { return said() == QStringLiteral("Copied."); }));
        QVERIFY(QApplication::clipboard()->text().startsWith(QStringLiteral("Law,Value,")));
        QVERIFY(choose(QStringLiteral("GraphML")));
        QVERIFY(!child<QPushButton>("exportCopy")->isEnabled());
    }

    void whatAFormatLeavesOutIsSaidBefore() {
        ScenarioFile scenario = *plainScenario();
        InlineTask wide;
        wide.id = "wide";
        wide.work = 1e9;
        wide.cores = 3;
        scenario.workload.emplace<InlineWorkload>().tasks = {wide};
        scenario.platform = Spec{"star", {{"nodes", "1"}, {"cores", "4"}}};
        studio().adopt(std::make_shared<const ScenarioFile>(scenario), {});
        QVERIFY(waitForRun());
        QVERIFY(open());
        QVERIFY(choose(QStringLiteral("DOT with SimGrid's size attributes")));
        auto* losses = child<QLabel>("exportLosses");
        QVERIFY(losses->text().startsWith(QStringLiteral("kinds, cores, scaling")));
        QVERIFY(waitUntil([&] { return losses->text().contains(QStringLiteral("<li>1 task takes several cores</li>")); }));
        QVERIFY(choose(QStringLiteral("WfFormat 1.5 (WfCommons JSON)")));
        QVERIFY(!losses->text().contains(QStringLiteral("<li>")));
        QVERIFY(choose(QString::fromStdString(exporter("loom").title)));
        QCOMPARE(losses->text(), QStringLiteral("nothing"));
    }

    void anOldFileIsReplacedOnlyWhenThatIsWanted() {
        const QString path = OpeningTest::write(QStringLiteral("old.dot"), "old");
        QVERIFY(open());
        QVERIFY(choose(QStringLiteral("DOT with SimGrid's size attributes")));
        child<QLineEdit>("exportFile")->setText(path);
        whenAsked(QMessageBox::No);
        click("exportWrite");
        QCOMPARE(bytesOf(path), QByteArray("old"));
        whenAsked(QMessageBox::Yes);
        QVERIFY(write(path));
        QVERIFY(bytesOf(path).startsWith("digraph"));
        QCOMPARE(QDir(folder_->path()).entryList(QDir::Files).size(), 1);
    }

    void whatCannotBeWrittenIsSaid() {
        QVERIFY(open());
        QVERIFY(choose(QStringLiteral("GraphML")));
        QVERIFY(write(file("no/such/folder/g.graphml")));
        QVERIFY2(said().startsWith(QStringLiteral("⚠ ")) && said().contains(QStringLiteral("no/such/folder/g.graphml")), qPrintable(said()));
        QVERIFY(child<QPushButton>("exportWrite")->isEnabled());
        child<QLineEdit>("exportFile")->clear();
        QVERIFY(!child<QPushButton>("exportWrite")->isEnabled());
    }

    void aRunUnderWayIsOfferedOnceItIsWhole() {
        studio().adopt(plainScenario("50"), {});
        QVERIFY(open());
        const QString title = QString::fromStdString(exporter("html").title);
        QVERIFY(choose(title));
        QVERIFY(!child<QPushButton>("exportWrite")->isEnabled());
        QVERIFY2(said() == QStringLiteral("There is no run yet.") || said() == QStringLiteral("The run is still in progress."), qPrintable(said()));
        QVERIFY(waitForRun());
        QVERIFY(waitUntil([&] { return child<QPushButton>("exportWrite")->isEnabled(); }));
        QCOMPARE(chosen(), title);
        QVERIFY(!child<QLabel>("exportState")->isVisible());
    }

    void stoppingLeavesTheOldFileWhole() {
        const QString path = OpeningTest::write(QStringLiteral("old.txt"), "old");
        Exports exports;
        QSignalSpy stopped(&exports, &Exports::stopped), written(&exports, &Exports::written);
        exports.write(path, [&](const std::string& to, Progress& progress) {
            while (!progress.cancelled()) QThread::msleep(1);
            return exportTo(exporter("tasklist"), exportSource(*studio().scenario()), to, progress);
        });
        QVERIFY(exports.busy());
        exports.stop();
        QVERIFY(stopped.wait(kHangTimeout));
        QVERIFY(!exports.busy());
        QCOMPARE(written.size(), 0);
        QCOMPARE(bytesOf(path), QByteArray("old"));
        QCOMPARE(QDir(folder_->path()).entryList(QDir::Files).size(), 1);
        exports.write(path, [&](const std::string& to, Progress& progress) {
            return exportTo(exporter("tasklist"), exportSource(*studio().scenario()), to, progress);
        });
        QVERIFY(written.wait(kHangTimeout));
        QVERIFY(bytesOf(path) != "old");
    }

    void folderAndFormatAreRemembered() {
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, folder_->path());
        QCoreApplication::setOrganizationName(QStringLiteral("clusterloom-test"));
        const QString folder = folder_->path() + QStringLiteral("/mine");
        QVERIFY(QDir().mkpath(folder));
        QVERIFY(show(Remember::yes));
        QVERIFY(open());
        QVERIFY(choose(QStringLiteral("Cluster")));
        setFormat("png");
        QVERIFY(write(folder + QStringLiteral("/c.png")));
        QVERIFY(close("exportDialog"));
        document().undoStack().setClean();
        QVERIFY(show(Remember::yes));
        window_->showView("start");
        QVERIFY(open());
        QCOMPARE(chosen(), QStringLiteral("Watch › Cluster"));
        QCOMPARE(child<QComboBox>("exportFormat")->currentData().toString(), QStringLiteral("png"));
        QCOMPARE(child<QLineEdit>("exportFile")->text(), folder + QStringLiteral("/before-cluster.png"));
        QVERIFY(close("exportDialog"));
    }

    void theReportSpeaksTheChosenLanguage() {
        QVERIFY(open());
        QVERIFY(choose(QString::fromStdString(exporter("html").title)));
        QVERIFY(child<QComboBox>("exportLanguage")->isVisible());
        child<QComboBox>("exportLanguage")->setCurrentIndex(1);
        QVERIFY(write(file("zh.html")));
        QVERIFY(bytesOf(file("zh.html")).contains("完工时间"));
    }

    void theDialogIsChineseThroughout() {
        window_->showView("log");
        window_->setLanguage(QStringLiteral("zh_CN"));
        QVERIFY(waitUntil([&] { return child<QTableView>("logTable")->accessibleName() == QStringLiteral("事件日志"); }));
        QVERIFY(open());
        QCOMPARE(child<QDialog>("exportDialog")->windowTitle(), QStringLiteral("导出"));
        for (QTreeWidgetItemIterator each(tree()); *each != nullptr; ++each) {
            const QString text = (*each)->text(0);
            const bool chinese = std::any_of(text.begin(), text.end(), [](QChar c) { return c.unicode() >= 0x4e00 && c.unicode() <= 0x9fff; });
            QVERIFY2(chinese, qPrintable(text));
        }
        QVERIFY(choose(QStringLiteral("GraphML 图文件")));
        QVERIFY(child<QLabel>("exportLosses")->text().startsWith(QStringLiteral("扩展性")));
    }
};

LOOM_QT_TEST(TestExport)
#include "test_export.moc"
