// What registries, scheduling rules and laws say has a Chinese entry, so that the Chinese window is Chinese throughout.
#include <QFile>
#include <QRegularExpression>
#include <QTest>
#include <QXmlStreamReader>

#include "app/session/document/examples.h"
#include "app/session/engine/open_files.h"
#include "app/text/import_text.h"
#include "app/text/language.h"
#include "app/text/text.h"
#include "core/features/programs/protocols/registry.h"
#include "core/io/archive/run_columns.h"
#include "core/features/formats/export/export_losses.h"
#include "core/files/export/exporter.h"
#include "core/model/graph/graph_builder.h"
#include "core/features/formats/workflows/workflow_formats.h"
#include "core/import/importer.h"
#include "core/results/prediction/scenario_laws.h"
#include "core/files/runfile/load_scenario.h"
#include "core/scenario/cluster/compute_models.h"
#include "core/scenario/cluster/network_models.h"
#include "core/schedule/decision_messages.h"
#include "core/schedule/families.h"
#include "core/results/trace/place_messages.h"
#include "core/workloads/registry.h"
#include "sim/analysis/explain/reasons.h"
#include "sim/session/session.h"
#include "tests/app/support/import_report_lines.h"
#include "tests/app/support/qt_test.h"
#include "tests/app/support/reference_files.h"

namespace loom {

namespace {

QHash<QString, QString> readTable() {
    QHash<QString, QString> table;
    QFile file(test::sourceFile("resources/translations/messages_zh_CN.ts"));
    if (!file.open(QIODevice::ReadOnly)) return table;
    QXmlStreamReader xml(&file);
    QString source;
    while (!xml.atEnd()) {
        if (xml.readNext() != QXmlStreamReader::StartElement) continue;
        if (xml.name() == QLatin1String("source"))
            source = xml.readElementText();
        else if (xml.name() == QLatin1String("translation"))
            table.insert(source, xml.readElementText());
    }
    return table;
}

// A little of everything: levels, joins, data that moves, nodes of different speed.
ScenarioPtr scenarioUnder(const std::string& scheduler) {
    ScenarioFile file;
    file.workload = parseSpec("cholesky[tiles=3]").value();
    file.platform = parseSpec("star[nodes=3,bandwidth=1Gbps,speeds=1Gf;2Gf;3Gf]").value();
    file.scheduler = Spec{scheduler, {}};
    const Result<ScenarioPtr> scenario = resolveScenario(file);
    return scenario ? *scenario : nullptr;
}

class Rules final : public DecisionLog {
public:
    [[nodiscard]] bool wants(TaskId) const override { return true; }
    void record(Decision decision) override {
        rules_.push_back(decision.rule);
        scores_.push_back(decision.scoreName);
    }
    Messages rules_, scores_;
};

// What keeps laws from holding, as much as one scenario can have of it.
const char* const kTroubledScenario = R"({"clusterloom": 1, "scheduler": "min-min", "viewDelay": "50 ms", "fetch": "ahead", "disks": {"transfers": "stream"},
    "platform": {"nodes": [
        {"id": "a", "speed": 1, "memory": 10, "accelerators": [{"kind": "gpu", "speed": 1}], "speedProfile": {"points": [[1, 2]]}},
        {"id": "b", "speed": 1}, {"id": "c", "speed": 1}],
      "links": {"full": {"bandwidth": [[0, 1, 1], [1, 0, 1], [1, 0, 0]]}}},
    "workload": {"tasks": [
        {"id": "t0", "work": 4, "memory": 8, "firstItem": 0, "itemCount": 4}, {"id": "t1", "work": 4, "accelerator": "gpu", "release": 3},
        {"id": "t2", "work": 1}], "edges": [{"from": "t0", "to": "t2", "bytes": 5}]}})";

// A workload with everything that some format does not carry.
std::shared_ptr<const TaskGraph> lossyGraph() {
    GraphBuilder builder;
    TaskAttributes task;
    task.name = "a";
    task.kind = "k";
    task.work = 1e9;
    task.cores = 4;
    task.memory = 1e9;
    task.accelerator = "gpu";
    task.priority = 2;
    task.release = 3;
    const TaskId a = builder.addTask(task);
    task.kind = "l";
    task.name = "b";
    const TaskId b = builder.addTask(task);
    task.name = "c";
    const TaskId c = builder.addTask(task);
    const DataId shared = builder.addData("f", 10.5, a);
    builder.addInput(b, shared);
    builder.addInput(c, shared);
    builder.addInput(a, builder.addData("in", 10, TaskId::none()));
    builder.addData("unread", 5, c);
    return std::make_shared<const TaskGraph>(builder.build().value());
}

bool hasChinese(const QString& text) {
    return std::any_of(text.begin(), text.end(), [](QChar c) { return c.unicode() >= 0x4e00 && c.unicode() <= 0x9fff; });
}

}  // namespace

class TestRegistryWords : public QObject {
    Q_OBJECT

    QHash<QString, QString> table_;
    QStringList missing_;

    void need(const std::string& english) {
        const QString text = toQString(english);
        if (!text.isEmpty() && table_.value(text).isEmpty() && !missing_.contains(text)) missing_ << text;
    }
    void need(const Message& message) {
        if (!message.empty() && !hasChinese(messageText(message))) missing_ << toQString(message.english());
    }
    void needImportLines(const QStringList& files) {
        const Messages lines = test::importReportLinesOf(files);
        QVERIFY(lines.size() > 20);
        for (const Message& line : lines) {
            const QString said = messageText(line);
            QVERIFY2(!said.contains('%'), qPrintable(said));
            if (!hasChinese(QString(said).remove(QRegularExpression(QStringLiteral("（.*"))))) missing_ << toQString(line.english());
        }
        missing_.removeDuplicates();
        QVERIFY2(missing_.isEmpty(), qPrintable(missing_.join('\n')));
    }

private slots:
    void initTestCase() {
        table_ = readTable();
        QVERIFY(table_.size() > 200);
        QVERIFY(installLanguage(QStringLiteral("zh_CN")));
    }
    void cleanupTestCase() { installLanguage(QStringLiteral("en")); }
    void init() { missing_.clear(); }

    void everyRegistryTextHasAnEntry() {
        for (const auto* registry : {&schedulerRegistry(), &platformRegistry(), &networkRegistry(), &computeRegistry(), &workloadRegistry()}) {
            for (const RegistryEntry& entry : *registry) {
                need(entry.description);
                for (const ParamDef& param : entry.params) need(param.help);
            }
        }
        for (const SchedulerFamily& family : schedulerFamilies()) need(family.title);
        QVERIFY2(missing_.isEmpty(), qPrintable(missing_.join('\n')));
    }

    void everyWordOfAProgramHasAnEntry() {
        for (const Program& program : programRegistry()) {
            for (const ProgramLabel& word : program.words.states) need(word.name);
            for (const ProgramLabel& word : program.words.messages) need(word.name);
            for (const std::string& word : program.words.values) need(word);
            need(program.words.detail);
        }
        QVERIFY2(missing_.isEmpty(), qPrintable(missing_.join('\n')));
    }

    void everyRuleOfASchedulerIsKnown() {
        for (const RegistryEntry& entry : schedulerRegistry()) {
            const ScenarioPtr scenario = scenarioUnder(entry.name);
            QVERIFY(scenario);
            RunControl control;
            Rules log;
            QVERIFY(watchDecisions(scenario, control, log).ok());
            for (const Message& rule : log.rules_) need(rule);
            for (const Message& score : log.scores_)
                if (const QString english = toQString(score.english()); english.contains(' ') && english.front().isLower())
                    need(score);
        }
        QVERIFY2(missing_.isEmpty(), qPrintable(missing_.join('\n')));
    }

    // Everything a law says of a scenario but its citations and symbols, in scenarios that have everything laws speak of.
    void everyWordOfALawIsKnown() {
        static const QRegularExpression words(QStringLiteral("[a-z]{5,}"));
        QHash<QString, QString> said;
        const auto note = [&said](const Message& message) { said.insert(toQString(message.english()), messageText(message)); };
        std::vector<ScenarioFile> files;
        const auto add = [&](const char* workload, const char* platform) -> ScenarioFile& {
            ScenarioFile file;
            file.workload = parseSpec(workload).value();
            file.platform = parseSpec(platform).value();
            return files.emplace_back(std::move(file));
        };
        ScenarioFile& troubled = add("cholesky[tiles=3]", "star[nodes=3,bandwidth=1Gbps,speeds=1Gf;2Gf;3Gf]");
        troubled.failures.random.push_back({"*", 100, 10});
        troubled.failures.slowdowns.push_back({"n1", Time::zero(), Time::never(), 4});
        add("chain", "star[nodes=1]").failures.random.push_back({"*", 1e-3, 1e6});
        add("image-recognition", "star[nodes=2,cores=2]");
        const Result<ScenarioFile> special = parseScenario(kTroubledScenario, "troubled");
        QVERIFY2(special.ok(), special.ok() ? "" : special.error().text().c_str());
        files.push_back(*special);
        files.push_back(*special);
        files.back().compute = Spec{"sharing", {}};
        for (const QString& path : exampleFiles()) {
            const Result<ScenarioFile> file = loadScenarioFile(path.toStdString());
            QVERIFY2(file.ok(), qPrintable(path));
            files.push_back(*file);
        }
        for (const ScenarioFile& file : files) {
            for (const RegistryEntry& network : networkRegistry()) {
                ScenarioFile under = file;
                under.network = Spec{network.name, {}};
                const Result<ScenarioPtr> scenario = resolveScenario(std::move(under));
                QVERIFY2(scenario.ok(), scenario.ok() ? "" : scenario.error().text().c_str());
                for (const LawValue& law : scenarioLaws(**scenario)) {
                    for (const Message& text : {law.title, law.assumptions, law.note}) note(text);
                    for (const Message& sentence : law.violated) note(sentence);
                    for (const LawInput& input : law.inputs)
                        if (toQString(input.name.english()).contains(words)) note(input.name);
                }
            }
        }
        said.remove(QString());
        QVERIFY2(said.size() > 60, qPrintable(QString::number(said.size())));
        for (const QString& text : said.keys()) {
            const QString chinese = said.value(text);
            QVERIFY2(!chinese.contains('%'), qPrintable(chinese));
            // Each clause by itself: one that is left in English must not hide behind another.
            for (const QString& clause : chinese.split(QRegularExpression(QStringLiteral("[；;]"))))
                if (!hasChinese(clause)) missing_ << text + QStringLiteral(" -> ") + clause;
        }
        QVERIFY2(missing_.isEmpty(), qPrintable(missing_.join('\n')));
    }

    void aStoredSentenceKeepsItsFiguresAndNames() {
        QCOMPARE(messageText(Message::stored("40 tasks share 8 cores, so some wait.")), QString::fromUtf8("40 个任务共用 8 个核心，所以有些要等待。"));
    }

    // What a real run of the bundled example adds to its answer.
    void everyNoteOfARealRunIsKnown() {
        for (const char* note :
             {"2 workers share 1 processor core, so each is slower than alone.", "Data is handed over in memory: transfers take no time.",
              "Transfers take the time the modelled network gives them.",
              "The digit network is the one that comes with the program, trained by resources/kernels/train_digits.py.",
              "The images are 240 handwritten digits that were held out of the training.", "240 images, 97.5 % right, 6 wrong"})
            QVERIFY2(hasChinese(messageText(Message::stored(note))), note);
    }

    // What happened to a task, with and without the other task that had to do with it, and what decides a task's turn.
    void everyReasonOfATaskIsKnown() {
        const ScenarioPtr scenario = scenarioUnder("heft");
        for (int event = 0; event <= static_cast<int>(TaskEvent::givenUp); ++event) {
            for (int reason = 0; reason <= static_cast<int>(kLastReason); ++reason) {
                for (int lack = 0; lack <= static_cast<int>(Lack::node); ++lack) {
                    for (const TaskId other : {TaskId(1), TaskId::none()}) {
                        TaskStep step;
                        step.event = static_cast<TaskEvent>(event);
                        step.reason = static_cast<Reason>(reason);
                        step.lack = static_cast<Lack>(lack);
                        step.node = NodeId(0);
                        step.from = other.valid() ? NodeId(1) : NodeId::none();
                        step.other = other;
                        step.again = step.event == TaskEvent::placed;
                        need(sentenceOf(step, *scenario));
                    }
                }
            }
        }
        for (const RegistryEntry& entry : schedulerRegistry())
            if (const std::string name = priorityName(Spec{entry.name, {}}); name.find(' ') != std::string::npos && name.find('+') == std::string::npos)
                need(name);
        QVERIFY2(missing_.isEmpty(), qPrintable(missing_.join('\n')));
    }

    // Names, a label, a group, several of them, data, parts, company and save points.
    void everyWishForNodesIsKnown() {
        const Result<ScenarioFile> file = parseScenario(R"({"clusterloom": 1, "platform": {"nodes": [{"id": "a", "group": "g"},
            {"id": "b", "labels": ["l"]}], "links": {"full": {"bandwidth": 1}}}, "workload": {"tasks": [{"id": "t", "work": 1, "on": "a"},
            {"id": "u", "work": 1, "on": "l"}, {"id": "v", "work": 1, "on": "g"}, {"id": "w", "work": 1, "on": ["g", "a"]},
            {"id": "p", "work": 1, "parts": 2}, {"id": "q", "work": 1, "parts": 2, "wholeNodes": true}, {"id": "r", "work": 1, "wholeNodes": true},
            {"id": "a1", "work": 1, "apart": "k"}, {"id": "a2", "work": 1, "apart": "k"}, {"id": "s", "work": 1, "save": {"every": 1}},
            {"id": "g1", "work": 1, "together": "j"}, {"id": "g2", "work": 1, "together": "j"},
            {"id": "x", "work": 1, "near": "f"}], "files": [{"id": "f", "producer": "t", "consumers": ["x"]}]}})", "");
        const ScenarioPtr scenario = resolveScenario(*file).value();
        for (std::size_t t = 0; t < scenario->graph->taskCount(); ++t) {
            const Messages said = placeSentences(*scenario, TaskId(t));
            QCOMPARE(said.size(), std::size_t{1});
            need(said[0]);
        }
        QVERIFY2(missing_.isEmpty(), qPrintable(missing_.join('\n')));
    }

    // At a time, after a task, both, and with its workload.
    void everyWayToBeAddedIsKnown() {
        ScenarioFile file;
        file.workloads.resize(2);
        file.workloads[0].name = "a";
        file.workloads[0].additions = {{"x", Spec{"chain", {}}, 0, "t0"}, {"y", Spec{"chain", {}}, 1, ""}, {"z", Spec{"chain", {}}, 2, "t0"}};
        file.workloads[1].name = "b";
        file.workloads[1].submit = 1;
        const ScenarioPtr scenario = resolveScenario(file).value();
        QCOMPARE(scenario->graph->additions().size(), std::size_t{4});
        for (const Addition& piece : scenario->graph->additions()) {
            for (const TaskEvent event : {TaskEvent::added, TaskEvent::notAdded}) {
                TaskStep step;
                step.event = event;
                step.other = piece.firstTask;
                need(sentenceOf(step, *scenario));
            }
        }
        QVERIFY2(missing_.isEmpty(), qPrintable(missing_.join('\n')));
    }

    // What importers say of the fuzzer's miniatures and of our malformed files.
    void everyLineOfAnImportReportIsKnown() {
        needImportLines(test::filesBelow(test::sourceFile("tests/fuzz/corpus")) +
                        test::filesBelow(test::sourceFile("tests/reference/bad")));
    }

    void everyLineOfAnImportReportOfSharedFilesIsKnown() {
        const QStringList files = test::filesBelow(test::referenceFolder());
        if (files.isEmpty()) QSKIP(qPrintable(QStringLiteral("reference data absent: ") + test::referenceFolder()));
        needImportLines(files);
    }

    void columnsOfWorkloadsAndAdditionsAreKnown() {
        for (const RunTableShape& table : kRunTableShapes)
            for (const RunColumn& column : table.columns)
                if (table.name == std::string("workloads") || table.name == std::string("additions"))
                    need(toQString(column.name).replace('_', ' ').toStdString());
        QVERIFY2(missing_.isEmpty(), qPrintable(missing_.join('\n')));
    }

    void whatExportersSayIsKnown() {
        for (const Exporter& exporter : exporters()) {
            need(exporter.title);
            need(exporter.loses);
        }
        QVERIFY2(missing_.isEmpty(), qPrintable(missing_.join('\n')));
        Messages losses = workloadLosses(*lossyGraph(), "X", 0);
        QVERIFY(messageTexts(losses).contains(QString::fromUtf8("3 个任务占用多个核心")));
        QVERIFY(messageTexts(losses).contains(QString::fromUtf8("1 个文件由多个任务读取；每个读取它的任务各得一份")));
        for (const Message& loss :
             platformLosses(resolvePlatform(PlatformSource{Spec{"edge-fog-cloud", {}}}, "", 1).value(), "X"))
            losses.push_back(loss);
        for (const Message& loss : losses) need(loss);
        QVERIFY2(missing_.isEmpty(), qPrintable(missing_.join('\n')));
    }

    void anImportersLineKeepsItsFiguresAndItsExample() {
        const Result<ImportedWorkload> workload = kDaxImporter.read("<adag><job id='a(1).b'/><job id='c'/></adag>");
        QVERIFY(workload.ok());
        QVERIFY(
            messageTexts(workload->warnings).contains(QString::fromUtf8("2 个任务没有运行时间，按 0 s 计（第一个：a(1).b）")));
    }

    void whyAFileIsNotOpenedIsSaidInChinese() {
        const QStringList files = test::filesBelow(test::sourceFile("tests/reference/bad"));
        int refused = 0;
        for (const QString& file : files) {
            const Result<OpenedFiles> opened = openFiles({file});
            if (opened) continue;
            ++refused;
            if (!hasChinese(messageText(opened.error().cause))) missing_ << messageText(opened.error().cause);
        }
        QVERIFY(refused > 6);
        QVERIFY2(missing_.isEmpty(), qPrintable(missing_.join('\n')));
    }

    // An entry that no longer stands for anything would go unseen.
    void theWindowFindsWhatTheTableHas() {
        QCOMPARE(registryText("computing nodes"), table_.value(QStringLiteral("computing nodes")));
        QCOMPARE(registryText("no such text: at all"), QStringLiteral("no such text: at all"));
        QVERIFY(installLanguage(QStringLiteral("en")));
        QCOMPARE(registryText("computing nodes"), QStringLiteral("computing nodes"));
        QVERIFY(installLanguage(QStringLiteral("zh_CN")));
    }
};

LOOM_QT_TEST(TestRegistryWords)

}  // namespace loom

#include "test_registry_words.moc"
