#include "app/features/studies/tournament_text.h"

#include <cmath>

#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/scheduler_text.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/io/text/shell_text.h"

namespace loom {

namespace {

constexpr qsizetype kMaxNamed = 4, kLongestName = 160;

QString contestantName(const TournamentQuestion& question, std::size_t scheduler) {
    return withSchedulerTitles(question.schedulerName(scheduler)).left(kLongestName);
}

constexpr int kMaxExcessDigits = 5;

QString signedExcess(double ratio, int digits = kExcessDigits) {
    return (ratio > 1 ? "+" : ratio < 1 ? "−" : "") + messageText(excessPercent(ratio, digits));
}

// Percent, in four characters where possible.
QString briefExcess(double ratio) {
    const double percent = (ratio - 1) * 100;
    return percent <= 0 ? "0" : percent < 0.05 ? "<0.1" : QString::number(percent, 'f', percent < 99.95 ? 1 : 0);
}

QString rankInterval(const SchedulerRank& rank) {
    if (!rank.ranked()) return QStringLiteral("–");
    return countText(rank.bestRank) + (rank.bestRank == rank.worstRank ? QString() : "–" + countText(rank.worstRank));
}

}  // namespace

QString TournamentText::cluster(const TournamentCluster& cluster) {
    if (cluster.platform) return toQString(clusterName(cluster)).left(kLongestName);
    QStringList changes;
    if (cluster.nodesFactor != 1) changes << tr("%1 × the nodes").arg(cluster.nodesFactor);
    if (cluster.bandwidthFactor != 1) changes << tr("%1 × the bandwidth").arg(cluster.bandwidthFactor);
    return changes.isEmpty() ? tr("its own cluster") : listed(changes);
}

QString TournamentText::caseName(const TournamentQuestion& question, std::size_t caseIndex) {
    QString workflow = nameOf(question.workflowOf(caseIndex)).left(kLongestName);
    const TournamentCluster& own = question.clusterOf(caseIndex);
    const bool scaled = own.nodesFactor != 1 || own.bandwidthFactor != 1;
    if (question.clusters.size() == 1 && !scaled) return workflow;
    const QString where = cluster(own);
    return question.workflows.size() == 1 ? where : listed({workflow, where});
}

QString TournamentText::behind(const SchedulerRank& rank, QChar gap) {
    for (int digits = kExcessDigits; digits <= kMaxExcessDigits; ++digits)
        if (const QString low = signedExcess(rank.ratioLow, digits), high = signedExcess(rank.ratioHigh, digits); low != high)
            return signedExcess(rank.ratio, digits) + gap + tr("(%1 to %2)").arg(low, high);
    return signedExcess(rank.ratio);  // both ends of the interval would round to the same text
}

// Empty where no case runs on a workflow's own cluster.
QString TournamentText::ownClusterNote(const TournamentQuestion& question) {
    const std::vector<OwnCluster> clusters = ownClusters(question);
    QStringList parts;
    for (const OwnCluster& own : clusters) {
        const QString whole = toQString(own.name);
        const QString name = (whole.size() > kLongestName ? whole.section(u'[', 0, 0) : whole).left(kLongestName);
        const QString whose = own.workflows.size() == 1 ? toQString(own.workflows.front()).left(kLongestName)
                                                        : tr("%1 workflows").arg(own.workflows.size());
        parts << (clusters.size() == 1 ? name : tr("%1 for %2").arg(name, whose));
    }
    if (parts.size() > kMaxNamed) parts = parts.first(kMaxNamed) << QStringLiteral("…");
    return parts.isEmpty() ? QString() : labelled(tr("own cluster"), listed(parts));
}

QString TournamentText::unranked(const Ranking& ranking, const SchedulerRank& rank) {
    const std::size_t failed = rank.failures + ranking.lostTrials;
    if (failed == 0 && rank.broken > 0) return tr("misses the deadline or the budget");
    return failed == 0 ? tr("not run yet")
                       : tr("failed in %1 of %2 runs").arg(countText(failed), countText(ranking.trials + ranking.lostTrials));
}

TournamentDescription TournamentText::describe(const TournamentReportPtr& report) {
    // The description keeps the report alive, and with it the question.
    const TournamentQuestion* question = &report->tournament.question;
    return {{report, &report->tournament},
            {report, &report->ranking},
            {[question](std::size_t scheduler) { return contestantName(*question, scheduler).toStdString(); },
             [question](std::size_t caseIndex) { return caseName(*question, caseIndex).toStdString(); }, kMaxNamed}};
}

Headline TournamentText::headline(const TournamentReportPtr& report) {
    const TournamentQuestion& question = report->tournament.question;
    const Ranking& overall = report->ranking.overall;
    const TournamentDescription described = describe(report);
    const QString text = messageText(described.verdict(overall)), first = contestantName(question, overall.order[0]);
    if (report->runsDone < question.runs())
        return {tr("So far: %1").arg(text),
                tr("%1 of %2 runs are done.").arg(countText(report->runsDone), countText(question.runs()))};
    QStringList details;
    if (const Message unequal = described.unequalWork(); !unequal.empty()) details << messageText(unequal);
    if (report->ranking.reversal)
        details << messageText(described.reversal());
    else if (overall.ranks[overall.order[0]].ranked() && overall.seeds >= kLeastRankedSeeds)
        details << tr("No case shows another scheduler to be better than %1.").arg(first);
    if (const auto failed = ranges::count_if(overall.ranks, [](const SchedulerRank& rank) { return rank.failures > 0; });
        failed > 0)
        details << tr("Schedulers without a rank after failed runs: %1.").arg(failed);
    const std::vector<TournamentResult>& results = report->tournament.results;
    if (const auto failed = ranges::find(results, false, &TournamentResult::finished); failed != results.end())
        details << tr("First failure: %1.").arg(messageText(failed->failure).left(kLongestName));
    if (overall.lostTrials > 0) details << messageText(described.lostTrials());
    return {text, joinedSentences(details)};
}

TournamentCell TournamentText::runToOpen(const Tournament& tournament, std::size_t caseIndex, std::size_t scheduler) {
    for (TournamentCell run{caseIndex, scheduler}; run.repetition < tournament.question.seeds; ++run.repetition)
        if (!tournament.results[tournament.question.runOf(run)].failure.empty()) return run;
    return {caseIndex, scheduler};
}

Headline TournamentText::cell(const TournamentReportPtr& report, std::size_t caseIndex, std::size_t scheduler) {
    const TournamentQuestion& question = report->tournament.question;
    const Ranking& ranking = report->ranking.cases[caseIndex];
    const SchedulerRank& rank = ranking.ranks[scheduler];
    const QString who = tr("%1 with %2").arg(contestantName(question, scheduler), caseName(question, caseIndex));
    if (!rank.ranked())
        return {
            labelled(who, unranked(ranking, rank)),
            messageText(report->tournament.results[question.runOf(runToOpen(report->tournament, caseIndex, scheduler))].failure)
                .left(2 * kLongestName)};
    const QString value = toQString(report->ranking.metric.text(rank.value));
    QStringList facts{ranking.seedsMatter ? tr("%1 on average").arg(value) : value, tr("rank %1").arg(rankInterval(rank))};
    if (rank.ratio > 1) facts << behind(rank, ' ');
    return {labelled(who, listed(facts)), messageText(describe(report).verdict(ranking))};
}

RankFigure TournamentText::ranks(const TournamentReportPtr& report) {
    const TournamentQuestion& question = report->tournament.question;
    const Ranking& overall = report->ranking.overall;
    QStringList notes{tr("%n case(s)", nullptr, static_cast<int>(question.cases())),
                      tr("%n seed(s)", nullptr, static_cast<int>(overall.seeds))};
    notes << (overall.seedsMatter || overall.seeds < kLeastRankedSeeds
                  ? tr("95 % intervals (ranks with Holm's correction, percentages without)")
                  : tr("the same result under every seed"));
    if (overall.seedsMatter) notes << messageText(describe(report).seedNote());
    notes.removeAll(QString());
    const RankMetric& metric = report->ranking.metric;
    if (!metric.isMakespan()) notes.prepend(messageText(metric.title));
    RankFigure figure{{tr("Ranks"), listed(notes)}, tr("Possible ranks"), tr("Behind the first, geometric mean")};
    for (const std::size_t s : overall.order) {
        const SchedulerRank& rank = overall.ranks[s];
        figure.rows.push_back({contestantName(question, s), rankInterval(rank),
                               rank.ranked() ? behind(rank, '\n') : unranked(overall, rank), static_cast<int>(rank.bestRank),
                               static_cast<int>(rank.worstRank), rank.ratio - 1, rank.ratioLow - 1, rank.ratioHigh - 1});
    }
    const auto row = [report, rows = figure.rows](int index) -> QList<TwinCell> {
        const RankRow& shown = rows[index];
        const Ranking& ranking = report->ranking.overall;
        const SchedulerRank& rank = ranking.ranks[ranking.order[index]];
        const TournamentQuestion& asked = report->tournament.question;
        QStringList beaten, beatenKeys;
        for (const std::size_t s : ranking.beatenBy(ranking.order[index])) {
            beaten << contestantName(asked, s);
            beatenKeys << toQString(asked.schedulerName(s));
        }
        const auto excess = [&](double ratio) { return rank.ranked() ? TwinCell{signedExcess(ratio), ratio - 1} : TwinCell{}; };
        const auto place = [&](int value) { return rank.ranked() ? TwinCell{QString::number(value)} : TwinCell{}; };
        return {{shown.name, toQString(asked.schedulerName(ranking.order[index]))},
                {shown.rankText},
                excess(rank.ratio),
                excess(rank.ratioLow),
                excess(rank.ratioHigh),
                {QString::number(rank.fastest)},
                {QString::number(rank.failures)},
                place(shown.bestRank),
                place(shown.worstRank),
                rank.ranked() ? TwinCell{secondsText(rank.makespan), rank.makespan} : TwinCell{},
                {listed(beaten), listed(beatenKeys)}};
    };
    figure.table = {{{tr("Scheduler")},
                     {tr("Possible ranks")},
                     {metric.isMakespan() ? tr("Longer than the first") : tr("Behind the first"), tr("fraction")},
                     {tr("At least"), tr("fraction")},
                     {tr("At most"), tr("fraction")},
                     {metric.isMakespan() ? tr("Times fastest") : tr("Times best")},
                     {tr("Failed runs")},
                     {tr("Best rank")},
                     {tr("Worst rank")},
                     {tr("Makespan, geometric mean"), "s"},
                     {tr("Significantly ahead of")}},
                    static_cast<int>(figure.rows.size()),
                    row};
    return figure;
}

HeatFigure TournamentText::cases(const TournamentReportPtr& report) {
    const TournamentQuestion& question = report->tournament.question;
    const RankMetric& metric = report->ranking.metric;
    HeatFigure figure{
        {tr("Who wins where"),
         tr("%1, geometric mean; framed: the best; *: not shown to be worse").arg(messageText(metric.title))},
        {question.workflows.size() == 1 && question.cases() > 1 ? nameOf(question.workflows.front()).left(kLongestName)
                                                                : tr("Case")},
        {tr("Scheduler")},
        {metric.isMakespan() ? tr("Makespan") : messageText(metric.title), metric.unit == MeasureUnit::seconds ? "s" : ""}};
    for (std::size_t c = 0; c < question.cases(); ++c) figure.rows << caseName(question, c);
    for (const std::size_t s : report->ranking.overall.order) {
        figure.columns << contestantName(question, s);
        figure.exportedLabels[figure.columns.back()] = toQString(question.schedulerName(s));
    }
    figure.briefNote = tr("percent behind the best (framed), geometric mean; *: not shown to be worse");
    if (const QString own = ownClusterNote(question); !own.isEmpty())
        for (QString* note : {&figure.heading.note, &figure.briefNote}) *note = tr("%1; %2").arg(*note, own);
    figure.cell = [report, metric](int row, int column) {
        const std::size_t scheduler = report->ranking.overall.order[column];
        const Ranking& ranking = report->ranking.cases[row];
        const SchedulerRank& rank = ranking.ranks[scheduler];
        const Headline said = cell(report, row, scheduler);
        const QString tip = said.text + '\n' + said.detail;
        const QString doubt = rank.ratio > 1 && rank.bestRank == 1 ? "*" : "";
        if (rank.ranked())
            return HeatCell{{metric.isMakespan() ? secondsTextBeside(rank.value, rank.value / rank.ratio)
                                                 : toQString(metric.text(rank.value)),
                             rank.value},
                            rank.ratio > 1 ? signedExcess(rank.ratio, 1) + doubt : tr("best"),
                            tip,
                            std::log2(rank.ratio),
                            rank.ratio <= 1,
                            briefExcess(rank.ratio) + doubt};
        return rank.failures + ranking.lostTrials > 0 ? HeatCell{{tr("failed")}, {}, tip, 1} : HeatCell{.tip = tip};
    };
    return figure;
}

CellTable TournamentText::runs(const TournamentReportPtr& report) { return cellTableOf(describe(report).runTable()); }

QString TournamentText::citation(const TournamentReport& report) {
    const QString verify = toQString(shellLine({"clusterloom", "tournament", report.path.toStdString(), "--verify"}));
    return (QStringList{report.citation, {}, verify, {}} + messageTexts(tournamentMethod())).join('\n');
}

}  // namespace loom
