// Programs in the window, as a person meets them: five servers that run, are cut off, and are asked "what if".
#include <QAbstractButton>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QTabWidget>
#include <QtTest>

#include "app/features/programs/programs_view.h"
#include "app/text/language.h"
#include "app/views/timecanvas/time_canvas.h"
#include "app/window/main_window.h"
#include "tests/app/support/qt_test.h"
#include "tests/app/support/reference_files.h"

namespace loom {

namespace {

constexpr char kServers[] = R"({"clusterloom": 1, "name": "five servers", "seed": 3, "until": "4 s",
    "platform": "star[nodes=5,latency=20ms]",
    "programs": [{"name": "log", "run": "raft[heartbeat=150ms]", "inputs": [{"at": 1.6, "to": "log.n1", "word": "x=7"}]}],
    "failures": {"partitions": [{"at": 2, "duration": 1, "groups": [["n0", "n1"], ["n2", "n3", "n4"]]}]}})";

FilePtr fileOf(const char* json) {
    const Result<ScenarioFile> file = parseScenario(json, "test");
    if (!file) qFatal("%s", file.error().text().c_str());
    return std::make_shared<const ScenarioFile>(*file);
}

}  // namespace

class TestProgramsView : public QObject {
    Q_OBJECT

private:
    std::unique_ptr<MainWindow> window_;

    Studio& studio() { return window_->studio(); }
    ProgramsView* view() { return window_->findChild<ProgramsView*>(); }
    TimeCanvas* canvas() { return view()->canvas(); }
    template <class Widget>
    Widget* child(const char* name) {
        return window_->findChild<Widget*>(QLatin1String(name));
    }
    void settle() {
        const auto there = [&] { return studio().simulated() != nullptr && !studio().engine().busy() && window_->ready(); };
        QVERIFY(test::waitUntil(there));
        studio().playback().setPlaying(false);
        window_->finishRendering();
        QCoreApplication::processEvents();  // what has come to the front gets its place
    }
    void run(const char* json) {
        studio().adopt(fileOf(json), {});
        settle();
    }
    // A message of the run that fits, alone on show.
    template <class Match>
    MessagePath showMessage(Match match) {
        ProgramRecords records(&studio().view());
        records.finishReading();
        std::vector<MessagePath> all;
        records.paths().find(MessagePaths::Group::shown, 0, records.history().read(), 1'000'000, all);
        const auto found = std::find_if(all.begin(), all.end(), match);
        if (found == all.end()) return {};
        const Time some = Time::fromNanoseconds(4'000'000);
        studio().view().setRange(found->sent - some, found->ended + some);
        canvas()->grab();
        return *found;
    }
    void clickOn(const MessagePath& path) {
        const QLineF line = canvas()->lineOf(MessageKey(path.number));
        for (double share = 0.1; share < 0.95; share += 0.02) {
            const QPointF here = line.pointAt(share);
            if (canvas()->at(here) != MessageKey(path.number)) continue;
            QTest::mouseClick(canvas(), Qt::LeftButton, Qt::NoModifier, here.toPoint());
            if (studio().view().selection().message().value == path.number) return;
        }
        QFAIL("no place to click the message");
    }

private slots:
    void init() {
        window_ = std::make_unique<MainWindow>(Remember::no);
        window_->resize(1280, 720);
        window_->show();
        window_->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(window_.get()));
    }
    void cleanup() {
        window_.reset();
        installLanguage(QStringLiteral("en"));
    }

    void theyAreSeenAtFirstSightAndOnlyThen() {
        run(kServers);
        QVERIFY(view()->isVisible());
        QCOMPARE(child<QComboBox>("sceneCombo")->currentText(), "Programs");
        run(R"({"clusterloom": 1, "workload": "chain[tasks=3]"})");
        QVERIFY(!view()->isVisible());
        QCOMPARE(child<QComboBox>("sceneCombo")->findText("Programs"), -1);
    }

    void theNetworkIsCutAndHealedAndAServerIsWrittenTo() {
        run(kServers);
        const auto stopAt = [&](double seconds) {
            QTRY_VERIFY(window_->ready());
            studio().playback().setPlaying(false);
            studio().view().setCursor(Time::fromSeconds(seconds));
        };
        const auto file = [&] { return studio().document().effective(); };
        stopAt(0.25);
        QMenu* cuts = child<QAction>("cutMenu")->menu();
        emit cuts->aboutToShow();
        cuts->actions()[1]->menu()->actions()[1]->trigger();
        stopAt(0.75);
        child<QAction>("healNetwork")->trigger();
        QVERIFY(file()->failures.partitions.back() ==
                Partition({{{"n0", "n1"}, {"n2", "n3", "n4"}}, Time::fromSeconds(0.25), Time::fromSeconds(0.5)}));
        stopAt(0.8);
        QVERIFY(!child<QAction>("healNetwork")->isVisible());
        studio().view().select(ProcessId(2));
        QTest::keyClicks(child<QLineEdit>("requestLine"), "y=4\r");
        QVERIFY(file()->programs[0].inputs.back() == ProgramInput({Time::fromSeconds(0.8), "log.n2", "y=4"}));
    }

    void aDragCutsOneLineOfTheRingOrPartsItsSides() {
        using Groups = std::vector<std::vector<std::string>>;
        run(kServers);
        auto* ring = child<Canvas>("processCluster");
        const auto between = [&](int a, int b) { return (ring->twinRect(a).center() + ring->twinRect(b).center()) / 2; };
        const auto drag = [&](QPointF from, QPointF to) {
            studio().view().setCursor(Time::fromSeconds(1));
            QTest::mousePress(ring, Qt::LeftButton, {}, from.toPoint());
            QTest::mouseMove(ring, to.toPoint());
            QTest::mouseRelease(ring, Qt::LeftButton, {}, to.toPoint());
            settle();
            return studio().document().model().file->failures.partitions.back().groups;
        };
        settle();
        QVERIFY(drag(between(0, 1), between(0, 1) + QPointF(20, -20)) == Groups({{"n0"}, {"n1"}}));
        QVERIFY(drag({2, between(1, 2).y()}, between(1, 2)) == Groups({{"n0", "n1", "n4"}, {"n2", "n3"}}));
        drag({2, 2}, {20, 2});
        QCOMPARE(studio().document().undoStack().count(), 2);
    }

    // n1 leads term 1 and is cut off; n3 wins term 2.
    void aLeaderIsStaleOnceALaterTermHasOne() {
        studio().open({test::sourceFile("examples/13-raft-partition/scenario.json")});
        settle();
        ProgramRecords records(&studio().view());
        records.finishReading();
        ProcessRows rows(&records);
        rows.refresh();
        const auto bar = [&](std::uint32_t row) { return rows.barAt({row}, Time::fromSeconds(3.5)).value(); };
        QCOMPARE(rows.remarkOn(bar(1)).value().from, bar(3).begin);
        QVERIFY(!rows.remarkOn(bar(0)) && !rows.remarkOn(bar(3)));
        QCOMPARE(rows.legend({}).back().text, "lost");
        QCOMPARE(child<QLabel>("inspectorFacts")->text(), "This run has no tasks.");

        run(R"({"clusterloom": 1, "until": 2, "platform": "star[nodes=3]", "programs": [{"name": "log", "run": "raft"}]})");
        records.finishReading();
        rows.refresh();
        QVERIFY(rows.legend({}).back().text != "lost");
    }

    void theSentenceAndTheLogsFollowTheCursor() {
        run(kServers);
        studio().playback().toStart();
        QCOMPARE(window_->page().sentence().text, QStringLiteral("There is no leader."));
        studio().playback().toEnd();
        QVERIFY2(window_->page().sentence().text.contains(QStringLiteral("is the leader in term")),
                 qPrintable(window_->page().sentence().text));
        const auto* log = child<Canvas>("listsPicture");
        QVERIFY(log->isVisible() && child<Canvas>("processCluster")->isVisible());
        QSet<QString> servers;
        QStringList entries;
        for (int row = 0; row < log->twinRowCount(); ++row) {
            servers << log->twinCell(row, 0).text;
            if (log->twinCell(row, 0).text == "n0") entries << log->twinCell(row, 3).text;
        }
        QCOMPARE(servers.size(), 5);
        QVERIFY2(entries.contains(QStringLiteral("x=7")), qPrintable(entries.join(' ')));
    }

    void aFailureDetectorShowsItsHeartbeatsAndWhoSuspects() {
        run(R"({"clusterloom": 1, "until": 9, "platform": "star[nodes=2]", "failures": {"crashes": [{"node": "n1", "at": 4}]},
                "programs": [{"name": "watch", "run": "heartbeat[to=0,interval=1s,timeout=3s]"}]})");
        studio().playback().toEnd();
        QCOMPARE(view()->headline().text, "A failure is suspected by n0. Down: n1.");
        QVERIFY(canvas()->scene().arrows.size() >= 3);
        child<QAbstractButton>("allMessages")->click();
        QVERIFY(canvas()->scene().arrows.empty());
        QCOMPARE(canvas()->figureOptions()["messages"], "folded");
    }

    void aMessageIsLostAsOneStepThatCanBeUndone() {
        run(kServers);
        const MessagePath path = showMessage(
            [](const MessagePath& each) { return !each.lost && each.from.valid() && each.sent > Time::fromSeconds(0.1); });
        clickOn(path);
        QVERIFY(child<QLabel>("fateText")->text().contains(QStringLiteral("delivered after")));
        const Model before = studio().document().model();
        const int steps = studio().document().undoStack().count();
        auto* lose = child<QAbstractButton>("otherFate");
        QCOMPARE(lose->text(), QStringLiteral("this message had been lost"));
        QTest::mouseClick(lose, Qt::LeftButton);
        settle();
        QCOMPARE(studio().document().undoStack().count(), steps + 1);
        QCOMPARE(studio().document().model().file->failures.messages.size(), std::size_t{1});
        ProgramRecords records(&studio().view());
        records.finishReading();
        MessagePath again;
        QVERIFY(records.paths().pathOf(path.number, again));
        QVERIFY(again.lost);
        QCOMPARE(again.sent, path.sent);
        // And back: it had arrived.
        QTRY_COMPARE(lose->text(), QStringLiteral("this message had arrived"));
        QTest::keyClick(window_.get(), Qt::Key_Z, Qt::ControlModifier);
        QVERIFY(studio().document().model() == before);
    }

    void theNetworkIsNotCut() {
        run(kServers);
        // Others are lost at the same moment and place.
        const MessagePath lost = showMessage([](const MessagePath& each) { return each.reason == Reason::partitioned; });
        QTest::mouseClick(canvas(), Qt::LeftButton, Qt::NoModifier,
                          canvas()->lineOf(MessageKey(lost.number)).pointAt(0.7).toPoint());
        auto* heal = child<QAbstractButton>("otherFate");
        QVERIFY2(heal->text() == QStringLiteral("the network had not been cut"),
                 qPrintable(child<QLabel>("fateTitle")->text() + child<QLabel>("fateText")->text()));
        QTest::mouseClick(heal, Qt::LeftButton);
        settle();
        QVERIFY(studio().document().model().file->failures.partitions.empty());
    }

    void aNodeCrashesHere() {
        run(kServers);
        studio().view().setCursor(Time::fromSeconds(1.5));
        QTest::mouseClick(canvas(), Qt::LeftButton, Qt::NoModifier, canvas()->position(2, Time::fromSeconds(0.02)).toPoint());
        window_->page().reveal("inspector");  // folded at this size
        QVERIFY2(child<QAbstractButton>("crashHere")->isVisible(), qPrintable(child<QLabel>("fateTitle")->text()));
        QSignalSpy failed(&studio(), &Studio::failed);
        QTest::mouseClick(child<QAbstractButton>("crashHere"), Qt::LeftButton);
        settle();
        QVERIFY2(failed.isEmpty(), qPrintable(failed.isEmpty() ? QString() : failed[0][0].toString()));
        settle();
        const std::vector<NodeCrash>& crashes = studio().document().model().file->failures.crashes;
        QCOMPARE(crashes.size(), std::size_t{1});
        QCOMPARE(crashes[0].node, std::string("n2"));
        studio().playback().toEnd();
        QVERIFY(window_->page().sentence().text.contains(QStringLiteral("Down: n2.")));
    }

    void keysStepByMessageAndByState() {
        run(kServers);
        studio().playback().toStart();
        QTest::keyClick(window_.get(), Qt::Key_E);
        const Time elected = studio().view().cursor();
        QVERIFY(elected > Time::zero());
        QTest::keyClick(window_.get(), Qt::Key_M);
        QVERIFY(studio().view().selection().message().valid());
        QTest::mouseClick(child<QAbstractButton>("messageForward"), Qt::LeftButton);
        const std::uint32_t second = studio().view().selection().message().value;
        QTest::keyClick(window_.get(), Qt::Key_M, Qt::ShiftModifier);
        QVERIFY(studio().view().selection().message().value < second);
    }

    void nothingIsCutAt1280x720() {
        for (const QString& language : languages()) {
            window_->setLanguage(language);
            QCoreApplication::processEvents();
            run(kServers);
            studio().playback().toEnd();
            test::settleLayouts();
            QCOMPARE(window_->size(), QSize(1280, 720));
            for (const QWidget* widget : view()->findChildren<QWidget*>()) {
                if (!widget->isVisible()) continue;
                const auto* label = qobject_cast<const QLabel*>(widget);
                const bool button = qobject_cast<const QAbstractButton*>(widget) != nullptr;
                const QString name = QStringLiteral("%1: %2 %3")
                                         .arg(language, QLatin1String(widget->metaObject()->className()), widget->objectName());
                if (button) QVERIFY2(widget->width() >= widget->minimumSizeHint().width(), qPrintable(name));
                if (label != nullptr && label->wordWrap())
                    QVERIFY2(label->height() >= label->heightForWidth(label->width()), qPrintable(name + label->text()));
                if (label != nullptr && !label->wordWrap())
                    QVERIFY2(label->width() >= label->sizeHint().width(), qPrintable(name + label->text()));
            }
        }
    }
};

LOOM_QT_TEST(TestProgramsView)

}  // namespace loom

#include "test_programs_view.moc"
