// The tournament's page, clicked: what is typed into it, what its report says, and the file that it was saved in.
#include <QtTest>
#include <QtWidgets>

#include "app/features/formats/record_figure.h"
#include "app/features/studies/tournament_page.h"
#include "app/features/studies/tournament_study.h"
#include "app/features/studies/tournament_text.h"
#include "app/session/studio/recent_files.h"
#include "app/session/studio/studio.h"
#include "app/style/theme.h"
#include "app/text/language.h"
#include "app/views/canvas/canvas.h"
#include "core/base/file.h"
#include "core/features/studies/tournament_file.h"
#include "tests/app/support/qt_test.h"
#include "tests/app/support/twelve_hours.h"

using namespace loom;

class TestTournament : public QObject {
    Q_OBJECT

    QTemporaryDir folder_;
    std::unique_ptr<Studio> studio_;
    std::unique_ptr<Page> page_;

    TournamentStudy& study() { return studio_->part<TournamentStudy>(); }
    Canvas* canvas(const char* key) { return qobject_cast<Canvas*>(page_->view(key)); }
    void settle() {
        QVERIFY(test::waitUntil([&] { return page_->idle(); }));
        QCoreApplication::processEvents();
    }
    void press(const char* name) {
        const QList<QToolButton*> buttons = page_->findChildren<QToolButton*>();
        const auto button = std::ranges::find_if(buttons, [&](const QToolButton* each) {
            return each->defaultAction() != nullptr && each->defaultAction()->objectName() == name && each->isVisible();
        });
        QVERIFY2(button != buttons.end(), name);
        QTest::mouseClick(*button, Qt::LeftButton);
        settle();
    }
    // Types into "With parameters…" of the list with this number; what the dialog objects, or nothing.
    QString add(int list, const QString& typed) {
        QList<QAction*> offers = page_->findChildren<QAction*>();
        offers.removeIf([](const QAction* action) { return action->text() != "With parameters…"; });
        offers.at(list)->trigger();
        auto* line = page_->findChild<QInputDialog*>()->findChild<QLineEdit*>();
        line->selectAll();
        QTest::keyClicks(line, typed + '\r');
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        const std::unique_ptr<QInputDialog> again(page_->findChild<QInputDialog*>());
        return again && again->textValue() == typed ? again->labelText() : QString();
    }

private slots:
    void initTestCase() {
        qputenv("XDG_STATE_HOME", folder_.path().toUtf8());
        Theme::instance().setDark(false);
        installLanguage("en");
    }
    void init() {
        studio_ = std::make_unique<Studio>();
        studio_->adopt(test::twelveHours("star[nodes=2,speeds=3;1]"), {});
        page_ = std::make_unique<TournamentPage>(studio_.get());
        page_->resize(1280, 660);
        page_->show();
        settle();
        study().choice() = {{{"heft"}, {"round-robin"}}, {{}}, {{kOwnCluster}}, 1, 5};
    }
    void cleanup() {
        page_.reset();
        studio_.reset();
    }

    void typedListsAreSplitAndCheckedAtOnce() {
        QCOMPARE(add(0, "dls, etf,heft[average=bandwidth,insertion=false]"), "");
        QCOMPARE(study().choice().schedulers.size(), 5u);
        QVERIFY(add(0, "mct,hefft").contains("did you mean 'heft'"));
        QVERIFY(add(0, "heft[insertoin=false]").contains("insertion"));
        QVERIFY(add(0, "absent.lua").contains("no such file"));
        QCOMPARE(study().choice().schedulers.size(), 5u);
        QCOMPARE(add(1, "chain,cholesky[tiles=3]"), "");
        QVERIFY(add(1, "choleski").contains("cholesky"));
        QCOMPARE(study().choice().workflows.size(), 3u);
        QCOMPARE(add(2, "own[nodesFactor=2],star[nodes=2,cores=2]"), "");
        QVERIFY(add(2, "starr").contains("'star'"));
        QCOMPARE(study().choice().clusters.size(), 3u);
    }

    void anEdgeClusterSharesItsLinks() {
        study().choice().workflows = {{"chain"}};
        study().choice().clusters = {{"edge-fog-cloud"}};
        press("startTournament");
        QCOMPARE(study().report()->tournament.question.workflows.at(0).network.name, std::string("max-min"));
    }

    void aWorkflowsOwnClusterIsThatOfTheCommandLineAndIsNamed() {
        study().choice().workflows.push_back({"montage"});
        press("startTournament");
        const TournamentQuestion& question = study().report()->tournament.question;
        QVERIFY(question.workflows.at(1).platform == ScenarioFile().platform);
        const QString note = TournamentText::cases(study().report()).heading.note;
        QVERIFY2(note.contains("star[nodes=4] for montage"), qPrintable(note));
        QVERIFY(canvas("tournament-ranks")->summary().contains("nothing in 1 of 2 cases"));
    }

    // On nodes of speed 3 and 1, heft takes 3 h and round-robin 6 h.
    void theTableAndTheCitationSayWhatTheyHold() {
        press("startTournament");
        const Canvas* ranks = canvas("tournament-ranks");
        QCOMPARE(ranks->twinColumns().at(2).unit, "fraction");
        QCOMPARE(ranks->twinColumns().at(9).unit, "s");
        QCOMPARE(ranks->twinCell(1, 9).bare.toDouble(), 6 * 3600.0);
        QCOMPARE(ranks->twinCell(0, 10).text, "round-robin");
        QCOMPARE(ranks->twinCell(1, 10).text, "");
        press("citeTournament");
        for (const char* part : {"digest", "--verify", "paired t-test"})
            QVERIFY2(QGuiApplication::clipboard()->text().contains(part), part);
    }

    void aSchedulerIsShownByItsTitleAndExportedByItsKey() {
        study().choice().schedulers = {{"device-eft"}, {"round-robin"}};
        press("startTournament");
        const QString title = "earliest-finish device choice";
        QCOMPARE(canvas("tournament-ranks")->twinCell(0, 0).text, title);
        QCOMPARE(canvas("tournament-ranks")->twinCell(0, 0).bare.toString(), "device-eft");
        QCOMPARE(TournamentText::cases(study().report()).transposed().exportedLabels.value(title).toString(), "device-eft");
        QVERIFY(std::ranges::any_of(TournamentText::runs(study().report()).row(0),
                                    [&](const TwinCell& cell) { return cell.text == title && cell.bare == "device-eft"; }));
    }

    void smallAndLargeDifferencesAreLegibleInOneColumn() {
        study().choice().schedulers.push_back({"fifo"});
        press("startTournament");
        auto made = std::make_shared<Tournament>(study().report()->tournament);
        for (std::size_t run = 0; run < made->results.size(); ++run) {
            const TournamentCell cell = made->question.cellOf(run);
            const auto seed = static_cast<double>(cell.repetition);
            made->results[run].makespan = std::array{1.0, 1.000871 + seed * 1e-6, 23'000 + 100 * seed}[cell.scheduler];
        }
        study().show(made, folder_.filePath("made.json"));
        settle();
        QCOMPARE(canvas("tournament-ranks")->twinCell(1, 2).text, "+0.0873 %");
        QVERIFY(!isHardToRead(*recordFigure(*page_, {.key = "tournament-ranks", .style = {{85, "mm"}}})));
    }

    void aFileWithTheFormerResultIsNamedAndUpdated() {
        const QString path = folder_.filePath("paper.json");
        const auto saved = [&] { return tournamentDigest(*loadTournament(path.toStdString())); };
        press("startTournament");
        study().saveAs(path);
        settle();
        QCOMPARE(studio_->recent().files().at(0).kind, RecentFile::Kind::tournament);
        const std::string former = saved();
        press("startTournament");
        QVERIFY(!page_->sentence().detail.contains("paper.json"));
        study().choice().seeds = 6;
        press("startTournament");
        QVERIFY(page_->sentence().detail.contains("paper.json still holds the former result."));
        QCOMPARE(saved(), former);
        press("updateTournament");
        QVERIFY(saved() != former && saved() == study().report()->digest);
        QCOMPARE(page_->notice(), "Saved in paper.json.");
        QVERIFY(!page_->sentence().detail.contains("paper.json"));

        study().choice().seeds = 2;
        press("startTournament");
        QVERIFY(!page_->sentence().detail.contains("paper.json"));

        study().choice().seeds = 7;
        press("startTournament");
        QVERIFY(writeFileAtomically(path.toStdString(), "notes"));
        press("updateTournament");
        QVERIFY(page_->sentence().detail.contains("another program has changed it"));
        QCOMPARE(QFileInfo(path).size(), 5);
    }
};

LOOM_QT_TEST(TestTournament)
#include "test_tournament.moc"
