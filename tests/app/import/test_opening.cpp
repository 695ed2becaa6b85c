// Files opened and dropped by real clicks: platforms, several at once, what cannot be opened, every reference file.
#include <QPushButton>
#include <QSpinBox>
#include <functional>

#include <QClipboard>
#include <QDropEvent>
#include <QInputDialog>
#include <QLineEdit>
#include <QTableView>
#include <QFileDialog>
#include <QFrame>
#include <QLineEdit>
#include <QMenu>
#include <QMessageBox>
#include <QMimeData>
#include <QSettings>
#include <QToolButton>

#include "core/scenario/workload/measured_model.h"
#include "tests/app/support/opening_test.h"
#include "tests/app/support/qt_test.h"
#include "tests/app/support/reference_files.h"
#include "tests/support/small_models.h"

using namespace loom;
using namespace loom::test;

class TestOpening : public OpeningTest {
    Q_OBJECT

    void drop(const QStringList& paths) {
        QMimeData mime;
        QList<QUrl> urls;
        for (const QString& path : paths) urls << QUrl::fromLocalFile(path);
        mime.setUrls(urls);
        QDragEnterEvent enter(QPoint(50, 50), Qt::CopyAction, &mime, Qt::LeftButton, Qt::NoModifier);
        QApplication::sendEvent(window_.get(), &enter);
        QVERIFY(enter.isAccepted());
        QDropEvent drop(QPointF(50, 50), Qt::CopyAction, &mime, Qt::LeftButton, Qt::NoModifier);
        QApplication::sendEvent(window_.get(), &drop);
    }
    // Answers the next modal dialog of the class.
    template <class Dialog>
    void whenAsked(std::function<void(Dialog*)> answer) {
        auto* look = new QTimer(this);
        connect(look, &QTimer::timeout, this, [look, answer = std::move(answer)] {
            auto* asking = qobject_cast<Dialog*>(QApplication::activeModalWidget());
            if (asking == nullptr) return;
            look->deleteLater();
            look->stop();
            answer(asking);
        });
        look->start(10);
    }
    std::string platformFile() {
        const auto* reference = std::get_if<FileReference>(&document().model().file->platform);
        return reference == nullptr ? "" : reference->path;
    }

private slots:
    void initTestCase() { QVERIFY(installLanguage(QStringLiteral("en"))); }
    void init() { QVERIFY(show()); }
    void cleanup() { closeWindow(); }

    void aModelAndAFolderEndInAPlan() {
        QVERIFY(show() && QDir(folder_->path()).mkpath("photos/green"));
        const QString model = write("m.onnx", QByteArray::fromStdString(SmallModel().bytes()));
        write("photos/green/leaf.ppm", QByteArray::fromStdString(pixelOf(1)));
        write("photos/cherry.ppm", QByteArray::fromStdString(pixelOf(0)));
        write("photos/cut.png", "?");
        drop({folder_->filePath("photos"), model, write("names.txt", "red\ngreen\nblue\n")});
        const auto cell = [&](int row, int column) {
            const auto* table = child<QTableView>("imageAnswers");
            return table != nullptr && table->isVisible() ? table->model()->index(row, column).data().toString() : QString();
        };
        QVERIFY(waitUntil([&] { return cell(2, 3) == "green"; }));
        QCOMPARE(cell(0, 0) + " " + cell(1, 0) + " " + cell(1, 1), "cut.png cherry.ppm red");
        QVERIFY(document().path().isEmpty());

        child<QAction>("preprocessing")->trigger();
        QTest::keyClicks(dialog("preprocessingDialog")->findChild<QLineEdit*>("channels"), "bgr\r");
        QVERIFY(waitUntil([&] { return cell(1, 1) == "blue" && window_->ready(); }));
        QVERIFY(child<QLabel>("imageNotes")->text().contains("channels bgr"));

        QVERIFY(child<QAction>("planImages")->isVisible());
        child<QAction>("planImages")->trigger();
        window_->findChild<QInputDialog*>()->accept();
        QCOMPARE(*std::get<Spec>(document().model().file->workload).find("images"), "1000000");
        QVERIFY(measurementSentence(*document().model().file, 1e9, 1).english().starts_with("The times are those of m.onnx on 2 images"));
        QVERIFY(window_->page().inherits("loom::PlanPage"));
    }

    void aFolderAndACommandEndInAPlan() {
        QVERIFY(show() && QDir(folder_->path()).mkpath("texts"));
        for (const char* name : {"texts/a.txt", "texts/b c.txt", "texts/d.txt"}) write(name, "?");
        const QString log = folder_->filePath("starts");
        const auto starts = [&] { return QFileInfo(log).size(); };
        drop({folder_->filePath("texts")});
        QVERIFY(waitUntil([&] { return child<QLineEdit>("commandLine") != nullptr; }));
        child<QSpinBox>("commandWorkers")->setValue(1);
        QTest::keyClicks(child<QLineEdit>("commandLine"), "cat {} >> " + log);
        QTest::mouseClick(child<QPushButton>("measureCommand"), Qt::LeftButton);
        QVERIFY(waitUntil([&] { return child<QLabel>("commandResult")->text().startsWith("3 inputs take about"); }));
        QTest::mouseClick(child<QPushButton>("commandAnswers"), Qt::LeftButton);
        QVERIFY(waitUntil([&] { return window_->ready() && child<QAction>("planImages")->isVisible(); }));

        child<QAction>("measure")->trigger();
        QCOMPARE(starts(), 3);
        QVERIFY(!studio().real().running());
        QTest::mouseClick(child<QPushButton>("commandRun"), Qt::LeftButton);
        QVERIFY(waitUntil([&] { return studio().real().measured() != nullptr; }));
        QCOMPARE(starts(), 6);

        child<QAction>("planImages")->trigger();
        window_->findChild<QInputDialog*>()->accept();
        QCOMPARE(*std::get<Spec>(document().model().file->workload).find("items"), "1000000");
        QVERIFY(window_->page().inherits("loom::PlanPage"));
    }

    void aDroppedPlatformGoesIntoTheDocument() {
        const Model before = document().model();
        const RunPtr run = studio().view().run();
        drop({write(QStringLiteral("two.xml"), kPlatform)});
        QVERIFY(waitUntil([&] { return document().undoStack().count() == 1; }));
        QVERIFY(waitForRun());
        QCOMPARE(studio().view().run()->scenario->platform->nodeCount(), std::size_t{2});
        QCOMPARE(document().title(), QStringLiteral("before"));
        QVERIFY(std::holds_alternative<Spec>(document().model().file->workload));
        document().undoStack().undo();
        QVERIFY(document().model() == before);
        QCOMPARE(studio().view().run(), run);
    }

    void anEdgePlatformSharesItsLinksUnlessTheNetworkIsStated() {
        const QString sites = write("sites.json", R"({"sites": [{"name": "a"}, {"name": "b"}]})");
        for (const auto& [keys, network] : {std::pair("", "max-min"), {R"(, "network": "unshared")", "unshared"}}) {
            studio().open({write(QString(network) + ".json", QByteArray(R"({"clusterloom": 1)") + keys + "}")});
            QTRY_COMPARE(document().title(), QString(network));
            studio().usePlatform(sites);
            QTRY_VERIFY(!platformFile().empty());
            QCOMPARE(document().effective()->network.name, std::string(network));
            document().undoStack().undo();
        }
    }

    void changesToAnOlderRunUseTodaysModelsAndItSaysSo() {
        QSignalSpy notices(&studio(), &Studio::notice);
        studio().open({QString::fromStdString(sourcePath("tests/compat-1.8/files/format-11-streams.loom"))});
        QTRY_COMPARE(notices.size(), 1);
        QVERIFY(notices[0][0].toString().contains("earlier models"));
        QVERIFY(waitForRun());
        const auto shown = [&] { return studio().view().run()->scenario->file.modelRevision; };
        QVERIFY(shown() == ModelRevision::version18);
        document().editFile("seed", [](ScenarioFile& file) { ++file.seed; });
        QTRY_VERIFY(shown() == ModelRevision::current);
    }

    void aDroppedLogRunsOnAClusterOfItsOwnSize() {
        drop({write(QStringLiteral("sacct.txt"), "JobID|Elapsed|AllocCPUS|NNodes\n1|00:10:00|48|6\n2|00:05:00|8|1\n")});
        QVERIFY(waitUntil([&] { return document().model().file->scheduler.name == "easy-count"; }));
        QVERIFY(waitForRun());
        QCOMPARE(studio().view().run()->scenario->platform->nodeCount(), std::size_t{6});
        QCOMPARE(studio().view().run()->scenario->platform->totalCores(), 48u);
        QVERIFY(close("importDialog"));
        drop({write(QStringLiteral("nodes.txt"), "NODELIST CPUS\nn[1-9] 8\n")});
        QVERIFY(waitUntil([&] { return !platformFile().empty(); }));
        QVERIFY(waitForRun());
        QCOMPARE(studio().view().run()->scenario->platform->nodeCount(), std::size_t{9});
    }

    void aPlatformIsChosenFromTheMenu() {
        const QString path = write(QStringLiteral("two.xml"), kPlatform);
        whenAsked<QFileDialog>([&](QFileDialog* asking) {
            QVERIFY(asking->nameFilters().join(' ').contains(QStringLiteral("*.xml.gz")));
            auto* name = asking->findChild<QLineEdit*>(QStringLiteral("fileNameEdit"));
            name->setText(path);
            QTest::keyClick(name, Qt::Key_Return);
        });
        QTest::keyClick(window_.get(), Qt::Key_O, Qt::ControlModifier | Qt::ShiftModifier);
        QVERIFY(waitUntil([&] { return document().undoStack().count() == 1; }));
        QCOMPARE(platformFile(), path.toStdString());
    }

    void theDialogOffersEveryFormatAndTakesSeveralFiles() {
        const QString graph = write(QStringLiteral("g.dot"), kGraph), platform = write(QStringLiteral("two.xml"), kPlatform);
        QStringList filters;
        whenAsked<QFileDialog>([&](QFileDialog* asking) {
            filters = asking->nameFilters();
            auto* name = asking->findChild<QLineEdit*>(QStringLiteral("fileNameEdit"));
            name->setText(QStringLiteral("\"%1\" \"%2\"").arg(graph, platform));
            QTest::keyClick(name, Qt::Key_Return);
        });
        QTest::keyClick(window_.get(), Qt::Key_O, Qt::ControlModifier);
        for (const char* pattern : {"*.json", "*.json.gz", "*.loom", "*.dax.gz", "*.xml.zst", "*.dot", "*.stg", "*.dag", "*.swf.gz", "*.csv.zst",
                                    "*eventlog*", "*.txt", "*.gv"})
            QVERIFY2(filters.first().contains(QLatin1String(pattern)), pattern);
        QVERIFY(waitUntil([&] { return document().path() == graph; }));
        QCOMPARE(platformFile(), platform.toStdString());
    }

    // The machines on which a workflow was recorded are a platform, too, where one is asked for.
    void recordedMachinesAreAPlatform() {
        if (!QFileInfo::exists(referenceFolder())) QSKIP("reference data absent");
        studio().usePlatform(referenceFolder() + QStringLiteral("/wfformat/1000genome-chameleon-22ch-250k-001.json"));
        QVERIFY(waitUntil([&] { return document().undoStack().count() == 1; }));
        QVERIFY(waitForRun());
        QCOMPARE(document().title(), QStringLiteral("before"));
    }

    void aPlatformThatCannotBeReadChangesNothing() {
        const Model before = document().model();
        const RunPtr run = studio().view().run();
        const QString path = write(QStringLiteral("bad.xml"), QByteArray(kPlatform).replace("1GBps", "0Bps"));
        drop({path});
        QVERIFY(dialog("openFailure") != nullptr);
        QCOMPARE(child<QLabel>("failureTitle")->text(), QStringLiteral("<b>bad.xml cannot be opened</b>"));
        QCOMPARE(child<QLabel>("failureFile")->text(), path);
        QVERIFY(child<QLabel>("failurePlace")->text().startsWith(QStringLiteral("1:")));
        QVERIFY(child<QLabel>("failureCause")->text().contains(QStringLiteral("bandwidth")));
        QVERIFY(child<QLabel>("failureCause")->textInteractionFlags() & Qt::TextSelectableByKeyboard);
        QVERIFY(child<QLabel>("failureKept")->text().contains(QStringLiteral("before is still open")));
        click("failureCopy");
        QVERIFY(QApplication::clipboard()->text().startsWith(path + QStringLiteral(":1:")));
        QVERIFY(document().model() == before);
        QVERIFY(!document().undoStack().canUndo() && !document().undoStack().canRedo());
        QCOMPARE(studio().view().run(), run);
        QTest::keyClick(child<QDialog>("openFailure"), Qt::Key_Escape);
        QVERIFY(waitUntil([&] { return child<QDialog>("openFailure") == nullptr; }));
    }

    // Tasks that no node of it can run.
    void aPlatformThatDoesNotFitChangesNothing() {
        ScenarioFile file = *plainScenario();
        InlineTask wide;
        wide.id = "wide";
        wide.work = 1e9;
        wide.cores = 3;
        file.workload.emplace<InlineWorkload>().tasks = {wide};
        file.platform = Spec{"star", {{"nodes", "1"}, {"cores", "4"}}};
        studio().adopt(std::make_shared<const ScenarioFile>(file), {});
        QVERIFY(waitForRun());
        const Model before = document().model();
        drop({write(QStringLiteral("two.xml"), kPlatform)});
        QVERIFY(dialog("openFailure") != nullptr);
        QVERIFY(child<QLabel>("failureCause")->text().contains(QStringLiteral("3 cores")));
        QVERIFY(document().model() == before && !document().undoStack().canRedo());
    }

    void aWorkloadAndAPlatformAreOpenedTogether() {
        const QString graph = write(QStringLiteral("g.dot"), kGraph), platform = write(QStringLiteral("two.xml"), kPlatform);
        drop({platform, graph});
        QVERIFY(openImportReport());
        QVERIFY(waitForRun());
        QCOMPARE(document().path(), graph);
        QCOMPARE(platformFile(), platform.toStdString());
        QCOMPARE(studio().view().run()->scenario->graph->taskCount(), std::size_t{3});
        QCOMPARE(child<QLabel>("messageText")->text(), "2 tasks have no runtime and count as 0 s (first: b)");
    }

    void aDroppedRecordingIsAskedAbout() {
        const QString path = write("trace.json", R"([{"name":"a","ph":"X","ts":0,"dur":1000000,"pid":1,"tid":1}])");
        drop({path});
        QVERIFY(dialog("whatItIs") != nullptr);
        click("useMachines");
        QTRY_COMPARE(platformFile(), path.toStdString());
        QCOMPARE(document().title(), "before");
    }

    void filesWithoutAPlaceAreNamed() {
        drop({write(QStringLiteral("g.dot"), kGraph), write(QStringLiteral("h.dot"), kGraph),
              write(QStringLiteral("two.xml"), kPlatform), write(QStringLiteral("three.xml"), kPlatform)});
        QVERIFY(openImportReport());
        QCOMPARE(document().title(), QStringLiteral("g"));
        QVERIFY(child<QFrame>("messageBar")->isVisible());
        const QString said = child<QLabel>("messageText")->text();
        QVERIFY2(said.contains(QStringLiteral("h.dot, three.xml")) && !said.contains(QStringLiteral("two.xml")), qPrintable(said));
    }

    void changesAreAskedForBeforeTheyGo() {
        const QString path = write(QStringLiteral("g.dot"), kGraph);
        studio().nextSeed();
        QVERIFY(waitForRun());
        const Model before = document().model();
        const auto press = [](QMessageBox::StandardButton button) {
            return [button](QMessageBox* box) { QTest::mouseClick(box->button(button), Qt::LeftButton); };
        };
        QSignalSpy idle(&studio().engine(), &Engine::busyChanged);
        whenAsked<QMessageBox>(press(QMessageBox::Cancel));
        drop({path});
        QVERIFY(waitUntil([&] { return idle.count() >= 2 && !studio().engine().busy(); }));
        QVERIFY(document().model() == before);
        whenAsked<QMessageBox>(press(QMessageBox::Discard));
        drop({path});
        QVERIFY(waitUntil([&] { return document().path() == path; }));
    }

    void whatIsBeingReadCanBeCancelled() {
        QByteArray graph = "digraph g {\n";
        for (int i = 0; i < 200'000; ++i)
            graph += 't' + QByteArray::number(i) + " [size=\"1e9\"];\nt" + QByteArray::number(i / 2) + " -> t" + QByteArray::number(i + 1) + ";\n";
        const QString path = write(QStringLiteral("large.dot"), graph + "}\n");
        const Model before = document().model();
        window_->openPaths({path});
        auto* cancel = child<QPushButton>("cancelButton");
        QVERIFY(cancel->isVisible() && child<QWidget>("progress")->isVisible());
        QTest::mouseClick(cancel, Qt::LeftButton);
        QVERIFY(!studio().engine().busy());
        QVERIFY(child<QLabel>("messageText")->text().contains(QStringLiteral("Cancelled")));
        // Another file waits for the reader to be free, and nothing of the first is heard.
        window_->openPaths({write(QStringLiteral("g.dot"), kGraph)});
        QVERIFY(waitUntil([&] { return document().model() != before; }));
        QCOMPARE(document().title(), QStringLiteral("g"));
    }

    void aRunUnderWayOutlivesAFileThatCannotBeRead() {
        studio().adopt(plainScenario("45"), {});
        window_->openPaths({write(QStringLiteral("empty.json"), "")});
        QVERIFY(dialog("openFailure") != nullptr);
        QVERIFY(waitForRun());
        QCOMPARE(document().title(), QStringLiteral("before"));
    }

    void platformsStandAmongTheRecentFiles() {
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, folder_->path());
        QCoreApplication::setOrganizationName(QStringLiteral("clusterloom-test"));
        QVERIFY(show(Remember::yes));
        drop({write(QStringLiteral("two.xml"), kPlatform)});
        QVERIFY(waitUntil([&] { return document().undoStack().count() == 1; }));
        auto* recent = child<QMenu>("recentMenu");
        emit recent->aboutToShow();
        QCOMPARE(recent->actions().size(), 1);
        QVERIFY(recent->actions().first()->text().endsWith(QStringLiteral("/two.xml")));
        document().undoStack().undo();
        recent->actions().first()->trigger();
        QVERIFY(waitUntil([&] { return !platformFile().empty(); }));
        document().undoStack().undo();  // nothing is asked when the window goes
    }

    // Every reference file through the window: each is opened, or refused in a dialog that leaves all as it was; and while it is
    // read the window is free. Without the reference data, the malformed files of the repository are still tried.
    void everyReferenceFileIsOpenedOrRefused() {
        const bool shared = QFileInfo::exists(referenceFolder());
        const QDir data(shared ? referenceFolder() : test::sourceFile("tests/reference"));
        int opened = 0, refused = 0;
        for (const QString& path : filesBelow(shared ? data.path() : data.filePath(QStringLiteral("bad")))) {
            const QString name = data.relativeFilePath(path);
            studio().adopt(plainScenario(), {});
            QVERIFY(waitForRun());
            studio().playback().setPlaying(false);
            const Model before = document().model();
            const RunPtr run = studio().view().run();
            window_->openPaths({path});
            // The call returns before anything is known of the file, because another thread reads it.
            QVERIFY2(studio().engine().loading() && document().model() == before, qPrintable(name));
            const auto answered = [&] { return child<QDialog>("openFailure") != nullptr || document().model() != before; };
            QVERIFY2(waitUntil([&] { return !studio().engine().loading() && answered(); }), qPrintable(name));
            const bool bad = name.startsWith(QStringLiteral("bad/")) && !name.contains(QStringLiteral("utf8-bom"));
            const bool none = name.startsWith(QStringLiteral("platform/profiles")) || name.endsWith(QStringLiteral(".md")) ||
                              name == QStringLiteral("facts.json") || name.endsWith(QStringLiteral(".trace"));
            QCOMPARE(child<QDialog>("openFailure") != nullptr, bad || none);
            if (bad || none) {
                ++refused;
                QVERIFY2(document().model() == before && studio().view().run() == run, qPrintable(name));
                QVERIFY2(!child<QLabel>("failureCause")->text().isEmpty(), qPrintable(name));
                QCOMPARE(child<QLabel>("failureFile")->text(), path);
            } else {
                ++opened;
                QVERIFY2(document().model() != before, qPrintable(name));
                if (!name.startsWith(QStringLiteral("platform/"))) QCOMPARE(document().path(), path);
            }
            studio().engine().cancel();
            QVERIFY(close("openFailure") && close("importDialog"));
        }
        qInfo("%d opened, %d refused", opened, refused);
        QVERIFY(opened > (shared ? 30 : 0) && refused >= 11);
    }
};

LOOM_QT_TEST(TestOpening)
#include "test_opening.moc"
#include "tests/support/paths.h"
