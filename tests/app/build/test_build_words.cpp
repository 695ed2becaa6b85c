// What the Build pages read and write without a window: quantities, numbers by path, typed failures, places of errors.
#include <QtTest>

#include "app/features/alerts/monitoring_sentences.h"
#include "app/features/editor/build/failure_sentences.h"
#include "app/features/editor/build/safeguard_sentences.h"
#include "app/features/editor/script/json_places.h"
#include "app/features/editor/script/scenario_text.h"
#include "app/features/storage/storage_sentences.h"
#include "app/session/document/examples.h"
#include "app/session/document/scenario_numbers.h"
#include "app/text/language.h"
#include "app/text/text.h"
#include "core/features/alerts/scenario/monitoring.h"
#include "core/features/crowd/model/given_answer.h"
#include "core/features/storage/storage.h"
#include "core/files/runfile/load_scenario.h"
#include "core/scenario/variation.h"
#include "tests/app/build/every_failure_key.h"
#include "tests/app/support/qt_test.h"
#include "tests/core/scenario/said_failures.h"

namespace loom {

namespace {

ScenarioFile fileWith(const std::string& keys) { return parseScenario("{\"clusterloom\": 1, " + keys + "}", "").value(); }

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
        std::vector<ScenarioFile> files{fileWith(kRareNumbers), fileWith(test::kEveryFailureKey)};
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

    void aNumberIsFoundByItsStandardName() {
        ScenarioFile file = parseScenario(R"({"clusterloom": 1, "checkpoints": {"interval": 60, "cost": 2}})", "").value();
        QVERIFY(setNumber(file, "checkpoints.interval", 30));
        QCOMPARE(file.savePoints.save.every, 30.0);
        QVERIFY(findNumber(file, "checkpoints.cost").value().path == "savePoints.cost");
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
    void whatThePageSaysCanBeTyped() {
        const ScenarioPtr scenario = resolveScenario(fileWith(test::kScenarioOfSaidFailures)).value();
        QStringList wrong;
        for (const char* language : {"en", "zh_CN"}) {
            installLanguage(language);
            for (const auto& [said, json] : test::kSaidFailures) {
                for (const QString& line : typedFailureText(readFailureSentence(said, *scenario).value()).split('\n')) {
                    const Result<TypedFailure> again = readFailureSentence(line.toStdString(), *scenario);
                    const QString text = again ? typedFailureText(*again) : messageText(again.error().cause);
                    if (text != line) wrong << line + " -> " + text;
                }
            }
        }
        QVERIFY2(wrong.isEmpty(), qUtf8Printable(wrong.join('\n')));
    }

    // Every word and number of the file stands in a field that is shown without asking for more, and committing a field as it is
    // changes nothing.
    void nothingThatAFileSaysIsHiddenOrLost() {
        const ScenarioFile file = fileWith(test::kEveryFailureKey);
        std::vector<EditableSentence> open = failureSentences(file, 0, 100);
        open.push_back(failureSettingsSentence(file));
        for (const auto say : {retrySentences, redundancySentences, savingSentences, takeoverSentences, sheddingSentences,
                               storeSentences, alertRuleSentences, monitorSentences})
            appendSentences(open, say(file));
        appendSentences(open, storedFileSentences(file, "n0"));
        const auto textOf = [](const std::vector<EditableSentence>& sentences, const ScenarioFile& of) {
            QString text;
            for (const EditableSentence& sentence : sentences) text += sentenceText(sentence, of) + '\n';
            return text;
        };
        const QString shown = textOf(open, file);
        QSet<QString> numbers;
        while (!open.empty()) {
            const EditableSentence sentence = std::move(open.back());
            open.pop_back();
            appendSentences(open, sentence.details);
            for (const SentenceBlank& blank : sentence.blanks) {
                ScenarioFile same = file;
                if (blank.set) blank.set(same, blank.text);
                QVERIFY2(same == file, sentence.key.c_str());
                QVERIFY2(blank.set || findNumber(file, blank.path), blank.path.c_str());
                numbers << toQString(blank.path);
            }
        }
        // The file's figures end in 7, and its own names in "word".
        const QString json = test::kEveryFailureKey;
        for (const QRegularExpressionMatch& match : QRegularExpression(R"((?<![\w.])(?:[1-9]\d*7\b|\w+word))").globalMatch(json))
            QVERIFY2(shown.contains(QRegularExpression("\\b" + match.captured() + "\\b")), qPrintable(match.captured()));
        QVERIFY(numbers.size() > 120);
    }

    void typedTextIsMergedWithOtherEditsOfTheNewKeys() {
        const auto base = std::make_shared<const ScenarioFile>(fileWith(R"("storage": "hdfs", "monitoring": {"scrape": 5})"));
        ScenarioFile current = fileWith(test::kEveryFailureKey);
        QString text = listScenario(base).text;
        text.replace("\"hdfs\"", "\"hdfs[replicas=1]\"").replace("\"scrape\"", "\"rules\": [\"up == 0\"], \"scrape\"");
        const ScenarioFile merged = readTypedScenario({text, base}, current).value();
        current.of<Storage>().use = parseSpec("hdfs[replicas=1]").value();
        current.of<MonitoringSettings>()->rules.insert(current.of<MonitoringSettings>()->rules.begin(), {.when = "up == 0"});
        QCOMPARE(formatScenario(merged), formatScenario(current));
    }

    void typedTextKeepsWhateverElseWasEditedMeanwhile() {
        const auto base = std::make_shared<const ScenarioFile>();
        const QString text = listScenario(base).text.replace("\"seed\": 1", "\"seed\": 77");
        const QStringList paths = exampleFiles() + galleryFiles();
        QVERIFY(paths.size() > 50);
        for (const QString& path : paths) {
            ScenarioFile current = *readCompiledIn(path);
            current.of<YourAnswers>().push_back({"item", "label", 1});
            const ScenarioFile merged = readTypedScenario({text, base}, current).value();
            current.seed = 77;
            QCOMPARE(formatScenario(merged), formatScenario(current));
        }
    }

    void aTypedObjectStaysWholeIfItWasRemovedMeanwhile() {
        const auto base = std::make_shared<const ScenarioFile>(fileWith(R"("monitoring": {"rules": ["up == 0"]})"));
        ScenarioFile typed = *base, current = *base;
        typed.of<MonitoringSettings>().value().scrape = 7;
        current.of<MonitoringSettings>().reset();
        const QString text = toQString(formatScenario(typed));
        QCOMPARE(toQString(formatScenario(readTypedScenario({text, base}, current).value())), text);
    }

    void aTypedWorkloadWinsOverSeveralThatWereAdded() {
        const auto base = std::make_shared<const ScenarioFile>();
        const QString text = listScenario(base).text.replace("chain", "montage");
        const ScenarioFile merged =
            readTypedScenario({text, base}, *readCompiledIn(exampleFiles().filter("/18-").first())).value();
        QVERIFY(merged.workloads.empty() && std::get<Spec>(merged.workload).name == "montage");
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

LOOM_QT_TEST(TestBuildWords)

}  // namespace loom

#include "test_build_words.moc"
