// The window shows names and rounded numbers where files have keys and all digits.
#include <QtTest>
#include <QtWidgets>

#include "app/features/editor/build/scheduler_catalogue.h"
#include "app/features/editor/build/spec_editor.h"
#include "app/features/lessons/course/catalogue/catalogue.h"
#include "app/features/lessons/page/lesson_commands.h"
#include "app/features/lessons/session/lesson_player.h"
#include "app/features/lessons/session/prepared_stop.h"
#include "app/features/systems/system_cells.h"
#include "app/session/document/examples.h"
#include "app/session/document/scenario_numbers.h"
#include "app/text/language.h"
#include "app/text/scheduler_text.h"
#include "app/views/canvas/time_axis.h"
#include "app/views/timecanvas/time_canvas.h"
#include "app/window/window_parts.h"
#include "core/features/programs/protocols/registry.h"
#include "core/io/fields/number_walk.h"
#include "core/model/process/program.h"
#include "core/results/measures/measures.h"
#include "core/results/measures/metric_title.h"
#include "core/schedule/scheduler.h"
#include "core/systems/system.h"
#include "core/workloads/registry.h"
#include "tests/app/support/opening_test.h"
#include "tests/app/support/qt_test.h"

using namespace loom;

class TestShownNames : public test::OpeningTest {
    Q_OBJECT

    bool openExample(const QString& name) {
        if (!show()) return false;
        window_->openPaths(exampleFiles().filter(name));
        return test::waitUntil([&] { return document().title() != "before"; }) && waitForRun();
    }

private slots:
    void initTestCase() { QVERIFY(installLanguage("en")); }
    void cleanup() { closeWindow(); }

    void noSliderOfTheGalleryIsNamedByItsKey() {
        for (const QString& path : galleryFiles())
            for (const ScenarioNumber& number : scenarioNumbers(*readCompiledIn(path)))
                QVERIFY2(!number.name.section(':', -1).contains(QRegularExpression("[a-z][A-Z]")), qPrintable(number.name));
    }

    void everyParameterAndMetricHasAChineseTitle() {
        QStringList missing;
        const auto need = [&](const Message& title) {
            const QString chinese = toQString(title.render({Language::chinese}));
            if (chinese == toQString(title.english()) && chinese.contains(QRegularExpression("[a-z]{2}"))) missing << chinese;
        };
        for (const auto registry : {schedulerRegistry, systemEntries, workloadRegistry, platformRegistry, programEntries})
            for (const RegistryEntry& entry : registry())
                for (const ParamDef& param : entry.params) need(parameterTitle(param.name));
        const ScenarioPtr scenario = *resolveScenario(*test::plainScenario());
        for (const MeasureDef& measure : measureTable()) need(metricTitle(*scenario, measure.name));
        QCOMPARE(missing.join(", "), "");
        QCOMPARE(metricTitle(*scenario, "p99.9(wait)").english(), "p99.9 wait");
    }

    void theToolbarShowsKeysOnlyWhileTheyAreEdited() {
        QVERIFY(openExample("52-"));
        const FilePtr file = document().model().file;
        auto* choice = child<QComboBox>("schedulerCombo");
        QCOMPARE(choice->currentText(), "system serving …");
        choice->setFocus();
        QTRY_VERIFY(choice->currentText().startsWith("system serving[replicas=3"));
        choice->clearFocus();
        QCOMPARE(choice->currentText(), "system serving …");
        QVERIFY(document().model().file == file);
    }

    void everySchedulerIsReadByItsTitleAndByItsName() {
        QCOMPARE(withSchedulerTitles("offload-cut + easy-count[preempt=true] + easy-count.lua"),
                 "minimum-cut offloading + EASY backfilling[preempt=true] + easy-count.lua");
        QCOMPARE(readChoice("easy backfilling[preempt=true]")->text(), "easy-count[preempt=true]");
        for (const RegistryEntry& entry : schedulerRegistry())
            for (const QString& typed : {toQString(entry.name), withSchedulerTitles(entry.name)})
                QCOMPARE(withSchedulerName(typed), entry.name);
    }

    void theCatalogueFindsByKeyOrTitleAndChoosesTheKey() {
        SchedulerCatalogue catalogue;
        const QSignalSpy chosen(&catalogue, &SchedulerCatalogue::chosen);
        auto* search = catalogue.findChild<QLineEdit*>("schedulerSearch");
        for (const auto& [typed, key] : {std::pair("easy-machines", "easy-machines"), {"EASY backfilling", "easy-count"}}) {
            search->setText(typed);
            QTest::keyClick(search, Qt::Key_Return);
            QCOMPARE(chosen.value(chosen.size() - 1).value(0).toString(), key);
        }
    }

    void aFormSpellsOutKeysAndUnitsButKeepsTheText() {
        SpecEditor editor(platformRegistry(), "Shape");
        const Spec written{"star", {{"speed", "50Gf"}}};
        editor.setSpec(written);
        QCOMPARE(editor.findChild<QWidget*>("param_gpuMemoryBandwidth")->accessibleName(), "GPU memory bandwidth");
        auto* speed = editor.findChild<QLineEdit*>("param_speed");
        QCOMPARE(speed->text(), "50 Gflop/s");
        QVERIFY(editor.spec() == written);
        speed->setText("60 Gflop/s");
        QVERIFY(editor.wrong().isEmpty() && editor.spec() != written);
    }

    void longNumbersAreRoundedOrGrouped() {
        QVERIFY(openExample("48-"));
        QString shown = window_->page().sentence().text;
        const CellTable table = systemFigureCells(*studio().simulated()->run, *studio().simulated()->digest).table;
        for (int row = 0; row < table.rows; ++row) shown += ' ' + table.cell(row, 1).text;
        QVERIFY2(shown.contains("195,000,000") && !shown.contains(QRegularExpression(" \\d{5}")), qPrintable(shown));
        QCOMPARE(lessonSeconds(7203), "2 h");
    }

    void aRunOfMinutesIsShownInMinutesAndExportedInSeconds() {
        QVERIFY(show());
        window_->openPaths(galleryFiles().filter("10-quantum"));
        QTRY_VERIFY(window_->page().sentence().text.startsWith("The loop takes 18.4 min. Its jobs queue for 9 min in all"));
        QVERIFY(waitForRun());
        const TwinCell makespan = systemFigureCells(*studio().simulated()->run, *studio().simulated()->digest).table.cell(0, 1);
        QCOMPARE(makespan.text, "18.36 min");
        QCOMPARE(makespan.bare.toString(), "1101 s");
        QCOMPARE(momentOnAxis(Time::fromSeconds(463), Time::fromSeconds(1101)), "7.72 min");
        QCOMPARE(momentOnAxis(Time::fromSeconds(463), Time::fromSeconds(500)), "463 s");
    }

    void anExerciseOffersUnitsAndExplainsItsScheduler() {
        QVERIFY(show());
        const LessonPlace exercise{4, 1};
        window_->findChild<LessonCommands*>()->open(toQString(*findLesson("29")), &exercise);
        QTRY_VERIFY(child<QComboBox>("lessonControl/platform.cloudSpeed") != nullptr);
        QCOMPARE(child<QComboBox>("lessonControl/platform.cloudSpeed")->itemText(0), "50 Gflop/s");
        QVERIFY(child<QLabel>("lessonSchedulerMeaning")->text().contains(' '));
    }

    void aCountIsAnsweredAsInTheText() {
        QVERIFY(show());
        const LessonPlace verdict{2, 2};
        window_->findChild<LessonCommands*>()->open(toQString(*findLesson("38")), &verdict);
        QTRY_VERIFY(child<QLabel>("lessonAnswer") != nullptr);
        QCOMPARE(child<QLabel>("lessonAnswer")->text(), "12 alarms");
    }

    void theRowOfAReplicaNamesItsNodes() {
        QVERIFY(openExample("52-"));
        window_->finishRendering();
        const auto* canvas = qobject_cast<TimeCanvas*>(window_->page().view("requests"));
        QCOMPARE(canvas->source().outline().groups.at(0).name, "n0, n1");
    }
};

LOOM_QT_TEST(TestShownNames)
#include "test_shown_names.moc"
