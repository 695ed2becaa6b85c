#include "app/words/run_words.h"

#include <algorithm>
#include <cmath>
#include <vector>

#include <QCoreApplication>
#include <QRegularExpression>

#include "app/words/text.h"
#include "core/base/phrasebook.h"
#include "core/platform/computing_nodes.h"
#include "core/platform/crowd_platform.h"
#include "core/scenario/scheduler_choice.h"

namespace loom {

namespace {

struct RunWords {
    Q_DECLARE_TR_FUNCTIONS(RunWords)
};

// A saved run has inline what its scenario named by file, so only sources of the same form can be compared.
template <class Source>
bool sourcesDiffer(const Source& a, const Source& b) {
    return a.index() == b.index() && a != b;
}

// Places are numbered in the order they appear. Of two that match, the more specific stands first.
constexpr const char* kRunFailures[]{
    QT_TRANSLATE_NOOP("RunWords", "the scheduler went down with node %1"),
    QT_TRANSLATE_NOOP("RunWords", "task %1 would not end within the 292 years that simulated time can count"),
    QT_TRANSLATE_NOOP("RunWords", "%1 would not end within the 292 years that simulated time can count"),
    QT_TRANSLATE_NOOP("RunWords", "%1 and the tasks it begins with need more than the live nodes have"),
    QT_TRANSLATE_NOOP("RunWords", "%1 needs more than the live nodes have"),
    QT_TRANSLATE_NOOP("RunWords", "%1 waits for the tasks it begins with"),
    QT_TRANSLATE_NOOP("RunWords", "%1 waits on node %2 for inputs that never come"),
    QT_TRANSLATE_NOOP("RunWords", "%1 waits on node %2 for an order that never comes"),
    QT_TRANSLATE_NOOP("RunWords", "%1 was never placed by the scheduler"),
    QT_TRANSLATE_NOOP("RunWords", "%1 has no live node to run on"),
    QT_TRANSLATE_NOOP("RunWords", "the scheduler was woken %1 times in a row and placed nothing"),
    QT_TRANSLATE_NOOP("RunWords", "no route leads to node %1 for data it needs"),
    QT_TRANSLATE_NOOP("RunWords", "failing nodes cut off task %1 or took what it made %2 times"),
    QT_TRANSLATE_NOOP("RunWords", "task %1 failed %2 times: all attempts are used up"),
    QT_TRANSLATE_NOOP("RunWords", "task %1 can run on no node of this platform"),
    QT_TRANSLATE_NOOP("RunWords", "the process '%1' waits for something that never comes"),
    QT_TRANSLATE_NOOP("RunWords", "the process '%1' and those it speaks with have sent %2 messages without any time passing"),
    QT_TRANSLATE_NOOP("RunWords", "the scheduler on %1 and node %2 cannot reach each other"),
    QT_TRANSLATE_NOOP("RunWords",
                      // NOLINTNEXTLINE(bugprone-suspicious-missing-comma): the sentence goes on in the next line
                      "processes such as '%1' have sent %2 messages while nothing that must be done got on; a time limit "
                      "(\"until\") ends such a run"),
    QT_TRANSLATE_NOOP("RunWords", "task %1 failed with a permanent error"),
    QT_TRANSLATE_NOOP("RunWords", "task %1 failed once: the retry budget has nothing left"),
    QT_TRANSLATE_NOOP("RunWords", "task %1 failed %2 times: the retry budget has nothing left"),
    QT_TRANSLATE_NOOP("RunWords", "no task finished: all were dropped, first %1"),
    QT_TRANSLATE_NOOP("RunWords", "data for node %1 had a wrong checksum %2 times in a row"),
    QT_TRANSLATE_NOOP("RunWords",
                      "input file %1 is lost: too few copies of one of its blocks are left, and no task can make it again"),
    QT_TRANSLATE_NOOP("RunWords", "the alert %1 stopped the run at %2"),
    QT_TRANSLATE_NOOP("RunWords",
                      "the failure detector has sent %1 messages while no task began, saved or ended; give it a longer interval"),
    QT_TRANSLATE_NOOP("RunWords", "the trace is full"),
    QT_TRANSLATE_NOOP("RunWords", "the time limit came before the end"),
    QT_TRANSLATE_NOOP("RunWords", "nothing can happen any more, but work remains"),
};

// What may follow one of those.
constexpr const char* kLastTries[]{
    QT_TRANSLATE_NOOP("RunWords", "%1; the last timed out"),
    QT_TRANSLATE_NOOP("RunWords", "%1; the last was shed"),
    QT_TRANSLATE_NOOP("RunWords", "%1; the last was refused by the circuit breaker"),
    QT_TRANSLATE_NOOP("RunWords", "%1; the last had a wrong checksum"),
    QT_TRANSLATE_NOOP("RunWords", "%1; in the last too few copies agreed"),
};

// What stands at the places of `pattern` in `text`, after the whole text; empty where it does not match.
QStringList matchPlaces(const char* pattern, const QString& text) {
    static const QRegularExpression place(QStringLiteral(R"(\\%\d)"));
    const QString expression = QRegularExpression::escape(QString::fromLatin1(pattern)).replace(place, QStringLiteral("(.+?)"));
    return QRegularExpression(QRegularExpression::anchoredPattern(expression)).match(text).capturedTexts();
}

}  // namespace

QString briefSeconds(double seconds, double other) {
    if (other < 0 || other == seconds || secondsText(seconds) != secondsText(other)) return secondsText(seconds);
    if (QString longer = quantityText(seconds, Dimension::time); longer != quantityText(other, Dimension::time)) return longer;
    int digits = 5;
    while (digits < 17 && formatNumber(seconds, digits) == formatNumber(other, digits)) ++digits;
    return toQString(formatNumber(seconds, digits) + " s");
}

QString joinedSentences(const QStringList& sentences) {
    QString text;
    for (const QString& sentence : sentences) {
        if (sentence.isEmpty()) continue;
        if (!text.isEmpty() && !text.endsWith(QStringLiteral("。"))) text += QLatin1Char(' ');
        text += sentence;
    }
    return text;
}

QStringList differencePhrases(const Scenario& scenario, const Scenario& other) {
    const ScenarioFile &a = scenario.file, &b = other.file;
    QStringList phrases;
    const auto add = [&](const QString& form, const std::string& now, const std::string& before) {
        if (now != before) phrases << form.arg(toQString(now), toQString(before));
    };
    add(RunWords::tr("%1 instead of %2"), schedulersText(a), schedulersText(b));
    const int nodes = computingNodeCount(*scenario.platform), otherNodes = computingNodeCount(*other.platform);
    if (const std::size_t people = peopleCount(*scenario.platform), others = peopleCount(*other.platform); people != others)
        phrases << RunWords::tr("a crowd of %1 instead of %2").arg(countText(people), countText(others));
    else if (nodes != otherNodes)
        phrases << RunWords::tr("%n node(s) instead of %1", nullptr, nodes).arg(otherNodes);
    else if (scenario.platform != other.platform && a.platform != b.platform &&
             (sourcesDiffer(a.platform, b.platform) || scenario.platform->totalCores() != other.platform->totalCores()))
        phrases << RunWords::tr("a changed cluster");
    // Each system makes its own tasks of one job.
    const bool haveOwnTasks = a.system || b.system;
    if (const std::size_t tasks = scenario.graph->taskCount(); tasks != other.graph->taskCount() && !haveOwnTasks)
        phrases << RunWords::tr("%n task(s) instead of %1", nullptr, static_cast<int>(tasks)).arg(other.graph->taskCount());
    else if (scenario.graph != other.graph && sourcesDiffer(a.workload, b.workload))
        phrases << RunWords::tr("a changed workload");
    add(RunWords::tr("network %1 instead of %2"), a.network.text(), b.network.text());
    add(RunWords::tr("compute model %1 instead of %2"), a.compute.text(), b.compute.text());
    add(RunWords::tr("information %1 instead of %2"), a.information.text(), b.information.text());
    add(RunWords::tr("seed %1 instead of %2"), std::to_string(a.seed), std::to_string(b.seed));
    if (a.programs != b.programs) phrases << RunWords::tr("changed programs");
    if (a.storage != b.storage) phrases << RunWords::tr("changed storage");
    if (a.monitoring != b.monitoring) phrases << RunWords::tr("changed monitoring");
    if (a.copies != b.copies || a.checksums != b.checksums || a.shedding != b.shedding || a.giveUp != b.giveUp ||
        a.detection != b.detection || a.savePoints != b.savePoints || a.lineage != b.lineage)
        phrases << RunWords::tr("other measures against failures");
    if (a.retry != b.retry || a.secondAttempts != b.secondAttempts || a.schedulerHost != b.schedulerHost || a.disks != b.disks ||
        a.sharing != b.sharing || a.until != b.until || a.viewDelay != b.viewDelay || a.fetchAhead != b.fetchAhead)
        phrases << RunWords::tr("changed settings");
    return phrases;
}

QString runFailureText(const QString& failure) {
    for (const char* pattern : kLastTries)
        if (const QStringList found = matchPlaces(pattern, failure); !found.isEmpty())
            return RunWords::tr(pattern).arg(runFailureText(found[1]));
    constexpr const char* kWorkload = QT_TRANSLATE_NOOP("RunWords", "workload '%1': %2");
    const QStringList workload = matchPlaces(kWorkload, failure);
    const QString& english = workload.isEmpty() ? failure : workload[2];
    constexpr const char* kRemain = QT_TRANSLATE_NOOP("RunWords", "%1 of %2 tasks remain; %3");
    const QStringList remain = matchPlaces(kRemain, english);
    const QString& cause = remain.isEmpty() ? english : remain[3];
    QString text = registryText(cause.toStdString());
    for (const char* pattern : kRunFailures) {
        const QStringList found = matchPlaces(pattern, cause);
        if (found.isEmpty()) continue;
        std::vector<std::string> parts;
        for (const QString& part : found.mid(1)) parts.push_back(part.toStdString());
        text = toQString(putInFigures(RunWords::tr(pattern).toStdString(), parts));
        break;
    }
    if (!remain.isEmpty()) text = RunWords::tr(kRemain).arg(remain[1], remain[2], text);
    return workload.isEmpty() ? text : RunWords::tr(kWorkload).arg(workload[1], text);
}

}  // namespace loom
