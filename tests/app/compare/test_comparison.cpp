// What is compared: differences by hand, linked views, the runs of the sides, ratios.
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

#include "app/features/studies/compare/comparison.h"
#include "app/state/view_link.h"
#include "core/files/runfile/run_file.h"
#include "sim/features/studies/study/rivals.h"
#include "sim/session/session.h"
#include "tests/app/support/network_studio.h"
#include "tests/app/support/qt_test.h"

namespace loom {

namespace {

RunPtr runUnder(const char* scheduler, const char* workload = "cholesky[tiles=5]") {
    ScenarioFile file;
    file.scheduler = parseSpec(scheduler).value();
    file.workload = parseSpec(workload).value();
    file.platform = parseSpec("star[nodes=4,bandwidth=1Gbps,speed=2Gf,speeds=1Gf;2Gf;3Gf;4Gf]").value();
    const Result<ScenarioPtr> scenario = resolveScenario(file);
    RunControl control;
    return simulate(*scenario, control).value();
}

}  // namespace

class TestComparison : public QObject {
    Q_OBJECT

    std::unique_ptr<Studio> studio_;
    Comparison& comparison() { return studio_->part<Comparison>(); }
    bool waitForRuns() {
        return test::waitUntil([&] { return comparison().idle() && !studio_->engine().busy(); });
    }
    CompareSide& side(std::size_t i) { return *comparison().sides()[i]; }

private slots:
    void init() {
        studio_ = std::make_unique<Studio>();
        studio_->adopt(test::contendedScenario("unshared"), {});
        QVERIFY(test::waitForRun(*studio_));
        studio_->playback().setPlaying(false);
        studio_->view().setCursor(Time::zero());  // a slow run has begun to play
    }
    void cleanup() { studio_.reset(); }

    void linkedViewsGoTogetherAndUnlinkedOnesDoNot() {
        ViewState a, b;
        ViewLink link;
        a.setRun(runUnder("heft"));
        b.setRun(runUnder("fifo"));
        const Time longest = std::max(a.run()->trace->end(), b.run()->trace->end());
        link.setViews({&a, &b}, longest);
        QCOMPARE(a.end(), longest);
        QCOMPARE(b.rangeEnd(), longest);
        b.setCursor(longest);  // beyond the end of the shorter one
        QCOMPARE(a.cursor(), longest);
        a.setRange(Time::fromSeconds(0.1), Time::fromSeconds(0.2));
        QCOMPARE(b.rangeBegin(), Time::fromSeconds(0.1));
        b.select(TaskId(3));
        QCOMPARE(a.selection().task(), TaskId(3));
        link.setLinked(false);
        a.setCursor(Time::zero());
        a.select(TaskId(4));
        QCOMPARE(b.cursor(), longest);
        QCOMPARE(b.selection().task(), TaskId(3));
        link.setLinked(true);
        QCOMPARE(b.cursor(), Time::zero());
        QCOMPARE(b.selection().task(), TaskId(4));
        link.setViews({});
    }

    void itBeginsWithTheRunOnShowAndAnother() {
        QVERIFY(comparison().sides().empty());
        comparison().setActive(true);
        QVERIFY(waitForRuns());
        QCOMPARE(comparison().sides().size(), std::size_t{2});
        QCOMPARE(side(0).run, studio_->view().run());  // not made twice
        QCOMPARE(QString::fromStdString(side(1).run->scenario->file.scheduler.text()), QStringLiteral("heft"));
        for (const auto& each : comparison().sides()) QCOMPARE(each->value, each->digest->metrics.makespan);
        comparison().setActive(false);
        QCOMPARE(studio_->view().end(), studio_->view().run()->trace->end());
    }

    void anEditOfTheDocumentRunsAllAgain() {
        comparison().setActive(true);
        QVERIFY(waitForRuns());
        const RunPtr before = side(1).run;
        studio_->nextSeed();
        QVERIFY(waitForRuns());
        QVERIFY(side(1).run && side(1).run != before);
        QCOMPARE(side(1).run->scenario->file.seed, studio_->document().model().file->seed);
        studio_->document().undoStack().undo();
        QVERIFY(waitForRuns());
        QCOMPARE(side(1).run->scenario->file.seed, before->scenario->file.seed);
        QCOMPARE(fingerprint(*side(1).run->trace), fingerprint(*before->trace));
    }

    // An edit that cannot be run stays, and can be taken back although panes were changed since.
    void whatCannotBeRunIsTakenBackFromBelowAPane() {
        comparison().setActive(true);
        QVERIFY(waitForRuns());
        const Model before = studio_->document().model();
        QString error;
        QVERIFY(studio_->setNetwork(QStringLiteral("no-such-network"), &error));
        comparison().add({{"fifo", {}}});
        QVERIFY(test::waitUntil([&] { return studio_->document().problem().has_value(); }));
        studio_->document().goBackTo(studio_->document().changes().front().index);
        QVERIFY(studio_->document().model() == before);
        QVERIFY(!studio_->document().modified());
    }

    void sidesCanBeChangedAddedAndTakenOut() {
        comparison().setActive(true);
        for (const Spec& rival : allRivals(*studio_->scenario())) comparison().add({rival});
        QCOMPARE(comparison().sides().size(), Comparison::kMost);
        QVERIFY(waitForRuns());
        QSet<QString> names;
        for (const auto& each : comparison().sides()) {
            QVERIFY(each->run);
            names << comparison().nameOf(*each);
        }
        QCOMPARE(names.size(), static_cast<qsizetype>(Comparison::kMost));
        for (std::size_t i = 0; i < Comparison::kMost; ++i) comparison().remove(comparison().sides().size() - 1);
        QCOMPARE(comparison().sides().size(), std::size_t{1});
        QCOMPARE(side(0).run, studio_->view().run());
    }

    void aRunOfTheWorkspaceStandsAsItIs() {
        const int serial = studio_->runs().current();
        studio_->injectFault({NodeId(2), Time::fromSeconds(studio_->view().end().seconds() / 3)});
        QVERIFY(test::waitUntil([&] { return studio_->runs().entries().size() == 2 && !studio_->engine().busy(); }));
        comparison().setActive(true);
        QVERIFY(waitForRuns());
        comparison().remove(1);
        comparison().add({.serial = serial});
        QVERIFY(waitForRuns());
        QCOMPARE(side(1).run, studio_->runs().bySerial(serial)->run);
        QVERIFY(comparison().nameOf(side(1)).startsWith(QStringLiteral("A")));
    }

    // fifo gives the first task to the first node: a on x and b on y here; b on y and a on z in the saved run.
    void aSavedRunOfAnotherClusterIsComparedByNames() {
        const ScenarioFile here = parseScenario(R"({"clusterloom": 1, "scheduler": "fifo",
            "platform": {"nodes": [{"id": "x", "speed": 1}, {"id": "y", "speed": 1}],
                         "links": {"full": {"bandwidth": 1}}},
            "workload": {"tasks": [{"id": "a", "work": 1}, {"id": "b", "work": 1}]}})",
                                                "")
                                      .value();
        const ScenarioFile there = parseScenario(R"({"clusterloom": 1, "scheduler": "fifo",
            "platform": {"nodes": [{"id": "y", "speed": 1}, {"id": "z", "speed": 1}, {"id": "x", "speed": 1}],
                         "links": {"full": {"bandwidth": 1}}},
            "workload": {"tasks": [{"id": "b", "work": 1}, {"id": "a", "work": 1}, {"id": "c", "work": 1}]}})",
                                                 "")
                                       .value();
        const QTemporaryDir folder;
        const QString path = folder.filePath(QStringLiteral("other.loom"));
        RunControl control;
        QVERIFY(saveRun(*simulate(resolveScenario(there).value(), control).value(), path.toStdString(), "test").ok());
        studio_->adopt(std::make_shared<const ScenarioFile>(here), {});
        QVERIFY(test::waitForRun(*studio_));
        studio_->playback().setPlaying(false);
        comparison().setActive(true);
        studio_->compareWithFile(path);
        QVERIFY(waitForRuns());
        QCOMPARE(comparison().sides().size(), std::size_t{3});
        QCOMPARE(studio_->view().ghost(), side(2).run);
        QCOMPARE(comparison().nameOf(side(2)), "other.loom");
        QVERIFY(!studio_->document().modified());
        comparison().remove(1);
        QVERIFY(waitForRuns());
        side(0).view.select(TaskId(0));
        QCOMPARE(side(1).view.selection().task(), TaskId(1));
        emit side(1).view.faultRequested({NodeId(0), Time::zero()});
        QCOMPARE(studio_->document().model().file->failures.crashes.at(0).node, std::string("y"));
    }

    void aSideThatCannotRunSaysWhy() {
        comparison().setActive(true);
        comparison().showOnly({{{"heft", {}}}, {{"/no/such.lua", {}}}});
        QVERIFY(waitForRuns());
        QVERIFY(!side(1).run);
        QVERIFY2(side(1).wrong.contains(QStringLiteral("such.lua")), qPrintable(side(1).wrong));
        QCOMPARE(comparison().ranked().size(), std::size_t{1});
    }

    void cancellingLeavesNothingHalfMade() {
        comparison().setActive(true);
        comparison().add({{"fifo", {}}});
        studio_->engine().cancel();
        QVERIFY(waitForRuns());
        for (const auto& each : comparison().sides()) QVERIFY(each->run || each->wrong == QStringLiteral("Cancelled."));
    }

    void anotherDocumentForgetsAll() {
        comparison().setActive(true);
        QVERIFY(waitForRuns());
        studio_->adopt(test::contendedScenario(), {});
        QVERIFY(waitForRuns());
        QCOMPARE(comparison().sides().size(), std::size_t{2});
        QVERIFY(side(0).run && side(0).run->scenario->file.network.name == "max-min");
    }
};

LOOM_QT_TEST(TestComparison)

}  // namespace loom

#include "test_comparison.moc"
