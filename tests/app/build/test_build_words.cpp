// What the Build pages read and write without a window: quantities, numbers by path, typed failures, places of errors.
#include <QtTest>

#include "app/rooms/build/typed_failure.h"
#include "app/session/document/examples.h"
#include "app/session/document/json_places.h"
#include "app/session/document/scenario_numbers.h"
#include "app/session/document/scenario_text.h"
#include "app/words/language.h"
#include "app/words/text.h"
#include "core/runfile/load_scenario.h"
#include "core/scenario/variation.h"

namespace loom {

namespace {

ScenarioFile fileWith(const std::string& keys) { return parseScenario("{\"clusterloom\": 1, " + keys + "}", "").value(); }

const char* const kWithPrograms = R"("platform": "star[nodes=4]", "until": 9, "programs": [{"name": "log", "run": "raft"}])";

const std::pair<const char*, const char*> kSaid[]{
    {"a node fails every 3 days, back after 30 min", R"("random": [{"mttf": 259200, "mttr": 1800}])"},
    {"每个节点每三天故障一次，半小时后恢复", R"("random": [{"mttf": 259200, "mttr": 1800}])"},
    {"Machines die once a week and take two hours to repair.", R"("random": [{"mttf": 604800, "mttr": 7200}])"},
    {"n1每天宕机一次", R"("random": [{"nodes": "n1", "mttf": 86400}])"},
    {"n2 crashes after 1h 30min", R"("crashes": [{"node": "n2", "at": 5400}])"},
    {"n1 and n2 are down from 5 s to 8 s",
     R"("crashes": [{"node": "n1", "at": 5, "repair": 3}, {"node": "n2", "at": 5, "repair": 3}])"},
    {"n2 crashes at 10s and is back at 25s", R"("crashes": [{"node": "n2", "at": 10, "repair": 15}])"},
    {"n2在１０秒时崩溃，二十五秒后恢复", R"("crashes": [{"node": "n2", "at": 10, "repair": 25}])"},
    {"n0 is 4 times slower for 1 min", R"("slowdowns": [{"node": "n0", "factor": 4, "duration": 60}])"},
    {"n0 速度降为四分之一，持续 1 分钟", R"("slowdowns": [{"node": "n0", "factor": 4, "duration": 60}])"},
    {"n1.up is cut at 2 s for 500 ms", R"("cuts": [{"link": "n1.up", "at": 2, "repair": 0.5}])"},
    {"a link fails every hour for a minute", R"("randomCuts": [{"mttf": 3600, "mttr": 60}])"},
    {"n0 and n1 cannot reach n2, n3 from 1 s until 3 s",
     R"("partitions": [{"groups": [["n0", "n1"], ["n2", "n3"]], "at": 1, "duration": 2}])"},
    {"从 5 秒到 8 秒隔离 n0", R"("partitions": [{"groups": [["n0"], ["n1", "n2", "n3"]], "at": 5, "duration": 3}])"},
    {"5% of messages to log.n1 are lost and 1% arrive twice",
     R"("messages": [{"to": "log.n1", "loss": 0.05, "duplicate": 0.01}])"},
    {"消息延迟 20 毫秒", R"("messages": [{"delay": 0.02}])"},
    {"a transfer times out after 30 s", R"("stallTimeout": 30)"}};

// The part between « and » is what must be underlined.
const char* const kMistakes[]{
    "{\"clusterloom\": 1,\n\"name\": \"节点\" «\"seed\"»: 2}",
    R"({"clusterloom": 1, "retry": {«"atempts"»: 2}})",
    R"({"clusterloom": 1, "seed": «-4»})",
    R"({"clusterloom": 1, "platform": "star[cores=2,«nodez»=4]"})",
    R"({"clusterloom": 1, "failures": {"crashes": [{"node": "n0", "at": 1}, {"node": "«n9»", "at": 1}]}})",
    R"({"clusterloom": 1, "workload": {"tasks": [{"id": "a", "work": 1}, {"id": «"b"», "work": 1, "cores": 99}]}})",
    R"({"clusterloom": 1, "workload": {"file": «"no-such-file.dot"»}})"};

const char* const kRareNumbers = R"("platform": {"nodes": [{"id": "a", "accelerators": [{"kind": "gpu", "speed": 5}],
    "disks": [{"read": 1, "write": 2}], "speedProfile": {"points": [[0, 1]], "loopAfter": 3}}, {"id": "b"}],
    "links": {"full": {"bandwidth": [[1, 2], [3, 4]]}}}, "workload": {"tasks": [{"id": "t", "work": 1, "save": {"every": 2}}]},
    "failures": {"random": [{"mttf": 9}], "randomCuts": [{"mttf": 9}], "messages": [{}]})";

}  // namespace

class TestBuildWords : public QObject {
    Q_OBJECT

private slots:
    void init() { installLanguage("en"); }

    void quantitiesHaveOneStyle() {
        QCOMPARE(quantityText(1.25e9, Dimension::bandwidth), "10 Gbit/s");
        QCOMPARE(quantityText(2e9, Dimension::speed), "2 Gflop/s");
        QCOMPARE(secondsText(5e-5), "50 µs");
        QCOMPARE(secondsText(1800), "30 min");
        QCOMPARE(secondsTextBeside(7600, 7199), "127 min");
        QCOMPARE(secondsTextBeside(1800, 7200), "0.5 h");
        QCOMPARE(secondsTextBeside(5, 7200), "5 s");
        QCOMPARE(fieldText(259'200, kAnyTime), "3 days");
        QCOMPARE(*readField("３ 天", kAnyTime), 259'200.0);
        QCOMPARE(*readField("25", {Dimension::bandwidth}, "10 Gbit/s"), 3.125e9);
        QCOMPARE(*readField("7", kChanceRange, "5 %"), 0.07);
        QCOMPARE(readField("120 %", kChanceRange).error().cause, "It must be at most 100 %.");
        QCOMPARE(readField("0", kPositiveTime).error().cause, "It must be more than 0.");
        for (const char* wrong : {"", "nan", "-1", "1.5", "1e999", "3 apples"}) QVERIFY2(!readField(wrong, kCountRange), wrong);
    }

    void everyPathMeansWhatItMeansInASweep() {
        std::vector<ScenarioFile> files{fileWith(kRareNumbers)};
        for (const QString& path : exampleFiles()) files.push_back(loadScenarioFile(path.toStdString()).value());
        QSet<QString> seen;
        for (const ScenarioFile& file : files) {
            const ScenarioVariation variation(file);
            for (const ScenarioNumber& number : scenarioNumbers(file)) {
                const QString kind = toQString(number.path).remove(QRegularExpression("\\d"));
                if (seen.contains(kind)) continue;
                seen << kind;
                const double value = std::clamp(number.value.value_or(1) + 1, number.range.low, number.range.high);
                ScenarioFile set = file;
                QVERIFY(setNumber(set, number.path, value));
                const Result<ScenarioFile> swept = variation.with(std::vector<Setting>{{number.path, exactNumber(value)}});
                if (const Status settled = settleRegistryTexts(set); !settled) {  // a parameter that needs another
                    QVERIFY(!swept && swept.error().cause == settled.error().text());
                    continue;
                }
                QVERIFY2(swept, swept ? "" : swept.error().text().c_str());
                QCOMPARE(findNumber(*swept, number.path)->value.value(), value);
                QCOMPARE(findNumber(parseScenario(formatScenario(set), "").value(), number.path)->value.value(), value);
            }
        }
        QVERIFY(seen.size() > 100);
    }

    void longListsAreBoundedAndKept() {
        auto file = std::make_shared<ScenarioFile>();
        file->workload.emplace<InlineWorkload>().tasks.resize(100'000);
        QVERIFY(scenarioNumbers(*file).size() < 1000);
        QVERIFY(setNumber(*file, "workload.tasks.99999.work", 7));
        QVERIFY(!findNumber(*file, "workload.tasks.100000.work"));
        QString text = listScenario(file).text;
        QVERIFY(text.size() < 300);
        const ScenarioFile read = readTypedScenario({text.replace("\"seed\": 1", "\"seed\": 2"), file}, *file).value();
        QCOMPARE(read.seed, 2u);
        QCOMPARE(std::get<InlineWorkload>(read.workload).tasks.at(99'999).work, 7.0);
        QCOMPARE(readTypedScenario({text.replace("100000", "5"), file}, *file).error().place, "workload");
    }

    // What the page says of a failure, in either language, can be typed again.
    void failuresAreReadAsPeopleSayThem() {
        const ScenarioPtr scenario = resolveScenario(fileWith(kWithPrograms)).value();
        for (const char* language : {"en", "zh_CN"}) {
            installLanguage(language);
            for (const auto& [said, json] : kSaid) {
                QStringList lines{said};
                for (int round = 0; round < 2; ++round) {
                    ScenarioFile file;
                    for (const QString& line : std::exchange(lines, {})) {
                        const Result<TypedFailure> read = readFailureSentence(line, scenario.get(), {});
                        QVERIFY2(read, read ? "" : qUtf8Printable(line + ": " + toQString(read.error().cause)));
                        read->change(file);
                        lines << read->understood.split('\n');
                    }
                    QVERIFY2(file == fileWith(std::string("\"failures\": {") + json + "}"),
                             qUtf8Printable(said + (" / " + lines.join(' '))));
                }
            }
        }
        ScenarioFile file;
        readFailureSentence("retry 5 times after 2 s", nullptr, {})->change(file);
        QVERIFY(file.retry == (RetryPolicy{6, 2, 2}));
    }

    void whatIsUnclearIsRefused() {
        const ScenarioPtr scenario = resolveScenario(fileWith(kWithPrograms)).value();
        for (const char* said :
             {"", "hello", "n17 crashes at 3 s", "bob fails every 3 days", "a node fails every 3", "a node fails every 0 s",
              "n1 crashes", "n1 crashes at -3 s", "n1 crashes at 3 s at 4 s", "n1 is down from 8 s to 5 s", "n1 is slow",
              "150% of messages are lost", "half of the messages are lost", "the network splits", "n1 crashes at 1e30 s",
              "a node fails every 1,5 days"})
            QVERIFY2(!readFailureSentence(said, scenario.get(), {}), said);
    }

    void errorsAreFoundInTheText() {
        for (const char* marked : kMistakes) {
            QString text = QString(marked).remove(u'«').remove(u'»');
            const Result<ScenarioFile> file = parseScenario(text.toStdString(), "");
            const TextSpan span = spanOfError(text, file ? resolveScenario(*file).error() : file.error());
            QCOMPARE(text.insert(span.end, u'»').insert(span.begin, u'«'), marked);
        }
        const QString whole = kRareNumbers;
        for (int length = 0; length < whole.size(); length += 3) {
            const QString text = '{' + whole.left(length);
            const TextSpan span = spanOfError(text, parseScenario(text.toStdString(), "").error());
            QVERIFY(span.begin >= 0 && span.begin < span.end && span.end <= text.size());
        }
    }
};

}  // namespace loom

QTEST_MAIN(loom::TestBuildWords)
#include "test_build_words.moc"
