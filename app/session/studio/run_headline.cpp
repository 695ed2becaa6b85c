#include "app/session/studio/run_headline.h"

#include <algorithm>
#include <cmath>
#include <numeric>

#include <QCoreApplication>
#include <QLocale>

#include "app/session/engine/failure_ledger.h"
#include "app/session/engine/real_answer.h"
#include "app/session/studio/change_explainer.h"
#include "app/session/studio/change_phrases.h"
#include "app/session/studio/studio.h"
#include "app/text/headline.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/scheduler_text.h"
#include "app/text/system_text.h"
#include "app/text/text.h"
#include "core/model/platform/computing_nodes.h"
#include "core/scenario/scenario.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/workload/workload_sources.h"
#include "core/systems/system.h"
#include "core/systems/system_figures.h"

namespace loom {

namespace {

struct SystemCostPhrases {
    Q_DECLARE_TR_FUNCTIONS(SystemCosts)
};

// Names the longest phase other than computing, if it takes at least 5 % of the time.
QString phaseCostSentence(const StageTotals& all) {
    const double whole = std::accumulate(all.phaseSeconds.begin(), all.phaseSeconds.end(), 0.0);
    if (!(whole > 0)) return {};
    std::array<double, kAttemptPhases> others = all.phaseSeconds;
    others[static_cast<std::size_t>(AttemptPhase::computing)] = 0;
    const auto most = static_cast<AttemptPhase>(std::ranges::max_element(others) - others.begin());
    const auto share = [&](AttemptPhase phase) { return percentText(100 * all.seconds(phase) / whole, 0); };
    if (most == AttemptPhase::computing || 20 * all.seconds(most) < whole)
        return SystemCostPhrases::tr("Its tasks compute %1 of their time.").arg(share(AttemptPhase::computing));
    return SystemCostPhrases::tr("Its tasks spend %1 of their time %2.").arg(share(most), phaseText(most));
}

// Empty unless some stage takes at least 10 % of the time.
QString largestStageSentence(const Scenario& scenario, const SystemTotals& totals) {
    constexpr qsizetype kLongestCostName = 40;
    const auto stage = std::ranges::max_element(totals.stages, {}, &StageTotals::busySeconds);
    if (stage == totals.stages.end() || !(10 * stage->busySeconds > totals.all.busySeconds)) return {};
    const KindId kind(static_cast<std::size_t>(stage - totals.stages.begin()));
    const QString name = stageText(scenario.graph->kindName(kind)).left(kLongestCostName);
    const double mean = stage->busySeconds / static_cast<double>(stage->commits);
    QStringList said;
    if (totals.stages.size() > 1)
        said << SystemCostPhrases::tr("“%1” has %2 of all task time.")
                    .arg(name, percentText(100 * stage->busySeconds / totals.all.busySeconds, 0));
    if (stage->longestSeconds >= 1.5 * mean)
        said << SystemCostPhrases::tr("Its slowest task takes %1, the mean %2.")
                    .arg(briefSeconds(stage->longestSeconds), briefSeconds(mean));
    return joinedSentences(said);
}

// The text says how the tasks spent their time; the detail names the largest stage and the wasted work.
Headline systemCosts(const Scenario& scenario, const SystemTotals& totals) {
    const StageTotals& all = totals.all;
    QStringList detail{largestStageSentence(scenario, totals)};
    if (all.redone > 0 && all.repeated > all.redone)
        detail << SystemCostPhrases::tr("Re-executed tasks: %1, of which %2 had finished before.")
                      .arg(countText(all.repeated), countText(all.redone));
    else if (all.repeated > 0)
        detail << SystemCostPhrases::tr("Re-executed tasks: %1.").arg(countText(all.repeated));
    if (all.failed + all.stopped > 0)
        detail << SystemCostPhrases::tr("Wasted attempts: %1 (%2).")
                      .arg(countText(all.failed + all.stopped), briefSeconds(all.wastedSeconds));
    return {phaseCostSentence(all), joinedSentences(detail)};
}

// Builds the headline of a finished run.
class RunHeadline {
    Q_DECLARE_TR_FUNCTIONS(RunHeadline)

public:
    RunHeadline(const Run& run, const Digest& digest)
        : run_(run), digest_(digest), scenario_(*run.scenario), end_(runSeconds(run, digest)) {}

    [[nodiscard]] Headline unfinished() const {
        const QString at = briefSeconds(run_.trace->end().seconds());
        const QString text = run_.outcome == Outcome::timeUp      ? tr("The run reached its time limit of %1.").arg(at)
                             : run_.outcome == Outcome::cancelled ? tr("The run was cancelled at %1.").arg(at)
                             : run_.outcome == Outcome::stopped   ? tr("An alert stopped the run at %1.").arg(at)
                                                                  : tr("The run cannot end: it stops at %1.").arg(at);
        QStringList detail = faults({});
        if (run_.outcome == Outcome::stuck || run_.outcome == Outcome::failed)
            detail.prepend(messageText(run_.failure));
        else if (hasTasks() && !digest_.feature)
            detail.prepend(
                tr("%1 of %2 tasks are done").arg(countText(digest_.metrics.committed), countText(digest_.metrics.tasks)));
        const QString reason = digest_.feature ? digest_.feature->whyStuck(run_) : QString();
        return {reason.isEmpty() ? text : reason, sentences(detail)};
    }

    [[nodiscard]] Headline alone() const {
        const QString nodes = tr("%Ln node(s)", nullptr, computingNodeCount(*scenario_.platform)), end = briefSeconds(end_);
        const QString detail = joinedSentences({sentences(faults({})), workloads()});
        if (!hasTasks()) {
            if (scenario_.hasStore && scenario_.file.programs.empty())
                return {tr("The store ran for %1 on a cluster of %2.").arg(end, nodes), detail};
            const int count = scenario_.population ? static_cast<int>(scenario_.population->processes.size()) : 0;
            if (count == 0) return {tr("The scenario has no tasks yet.")};
            return {tr("%Ln process(es) ran for %1 on a cluster of %2.", nullptr, count).arg(end, nodes), detail};
        }
        const QString tasks = tr("%Ln task(s)", nullptr, static_cast<int>(digest_.metrics.tasks - dropped()));
        const QString busy = usage();
        if (run_.world == WorldKind::real && !digest_.feature)
            return {joinedSentences({tr("The real run of %1 took %2.").arg(tasks, end), busy}), detail};
        if (const QString said = summary(); !said.isEmpty()) return {said, detail};
        if (digest_.feature) {
            const Headline costs = digest_.feature->costs(scenario_, digest_);
            return {joinedSentences({digest_.feature->outcome(scenario_, digest_), costs.text}),
                    joinedSentences({detail, costs.detail})};
        }
        if (digest_.system) {
            const Headline costs = systemCosts(scenario_, *digest_.system);
            const QString done = tr("%Ln task(s)", nullptr, static_cast<int>(digest_.metrics.committed));
            const QString text = tr("The system %1 finishes %2 on %3 in %4.").arg(systemName(), done, nodes, end);
            return {joinedSentences({text, costs.text}), joinedSentences({detail, costs.detail})};
        }
        if (digest_.jobs) return {waits(nodes), joinedSentences({jobsDetail(), busy, detail})};
        const QString text = digest_.workloads.size() > 1
                                 ? tr("%1 workloads share %2 and end at %3.").arg(countText(digest_.workloads.size()), nodes, end)
                                 : tr("%1 finishes %2 on %3 in %4.").arg(schedulersTitle(scenario_.file), tasks, nodes, end);
        const ScenarioWords words = wordsIn(scenario_.file, QLocale().name().toStdString());
        if (const QString name = toQString(words.name); !name.isEmpty() && name.size() <= 60 && digest_.workloads.size() < 2) {
            const QString purpose = toQString(words.description).simplified();  // a longer one is left to the panel Scenario
            return {labelled(name.left(1).toUpper() + name.mid(1), text),
                    joinedSentences({purpose.size() <= 140 ? purpose : QString(), busy, detail, missedPlan()})};
        }
        return {joinedSentences({text, busy}), joinedSentences({detail, missedPlan()})};
    }

    [[nodiscard]] Headline against(const RunHeadline& baseline, const QString& baselineName, const QStringList& changes,
                                   const QString& reason) const {
        const QString now = briefSeconds(end_, baseline.end_), before = briefSeconds(baseline.end_, end_);
        if (run_.world != baseline.run_.world && baseline.run_.complete()) {
            return {run_.world == WorldKind::real ? tr("The real run took %1; the scenario's cluster needs %2.").arg(now, before)
                                                  : tr("The scenario's cluster needs %1; the real run took %2.").arg(now, before),
                    tr("Compared with %1.").arg(baselineName)};
        }
        const int subject = !hasTasks() ? 0 : digest_.system ? 1 : digest_.workloads.size() > 1 ? 2 : 3;
        const bool ofJobs = digest_.jobs && baseline.digest_.jobs;
        // Unlike tr(), a Message drops the space after a Chinese subject.
        const auto endsAfter = [&](const Text& opening) {
            const Message who(opening,
                              {subject, digest_.system ? systemName().toStdString() : "", changes.value(0).toStdString()});
            return messageText(Message(!baseline.run_.complete() ? Text("%1 ends at %2; the baseline did not finish.")
                                       : now == before           ? Text("%1 still ends at %2.")
                                                                 : Text("%1 ends at %2 instead of %3."),
                                       {who, now.toStdString(), before.toStdString()}));
        };
        const QString ends = ofJobs && baseline.run_.complete()
                                 ? jobsAgainst(*baseline.digest_.jobs)
                                 : endsAfter(Text("%select{The run|Under %2 the job|The last workload|The job}1"));
        FailurePlan earlier = baseline.run_.world == WorldKind::real ? FailurePlan() : baseline.scenario_.file.failures;
        QStringList added = takeRepairPhrases(scenario_.file.failures, earlier);
        added << faults(earlier);
        const QStringList removed = faultPhrases(earlier, scenario_.file.failures, baseline.run_.trace->end());
        const QString causes =
            joinedSentences({changes.isEmpty() ? QString() : tr("This run uses %1.").arg(listed(changes)), sentences(added)});
        const QString gone = removed.isEmpty() ? QString() : tr("Only in the baseline: %1").arg(sentences(removed));
        if (const QString said = summary(); !said.isEmpty() && baseline.run_.complete() && !baseline.summary().isEmpty())
            return {said, joinedSentences({causes, gone, reason, tr("Before: %1").arg(baseline.summary())})};
        if (digest_.feature && !digest_.feature->isJudgedByMakespan() && baseline.digest_.feature && baseline.run_.complete())
            return {joinedSentences({digest_.feature->outcome(scenario_, digest_), costs()}),
                    joinedSentences({causes, gone, reason, tr("Before: %1").arg(baseline.costs())})};
        // A single difference opens the sentence. With several, none of them is known to be the cause.
        if (added.size() + changes.size() == 1 && removed.isEmpty())
            return {changes.isEmpty() || ofJobs
                        ? joinedSentences({causes, ends})
                        : endsAfter(Text("With %3, %select{the run|under %2 the job|the last workload|the job}1")),
                    joinedSentences({reason, workloads(), costs()})};
        const QString detail = joinedSentences({causes, gone});
        return {ends, joinedSentences({detail.isEmpty() ? tr("Compared with %1.").arg(baselineName) : detail, reason, costs()})};
    }

    // Permanent losses come first, and the sentence about the time moves to the details.
    [[nodiscard]] Headline ledByHarm(const Headline& headline) const {
        if (!digest_.failures) return headline;
        const FailureLedger& ledger = *digest_.failures;
        QStringList harm;
        if (ledger.dataLostAt) {
            const QString blocks = tr("%Ln block(s)", nullptr, static_cast<int>(ledger.lostBlocks));
            harm << (ledger.dataMadeAgain ? tr("Data was lost at %1 and recomputed: %2 (%3).")
                                          : tr("Data was lost at %1: %2 (%3)."))
                        .arg(briefSeconds(ledger.dataLostAt->seconds()), blocks,
                             quantityText(ledger.lostBytes, Dimension::bytes));
        }
        if (dropped() > 0) harm << tr("Dropped tasks: %1 of %2.").arg(countText(dropped()), countText(ledger.fates.tasks));
        if (ledger.fates.wrong > 0) harm << tr("Undetected wrong results: %1.").arg(countText(ledger.fates.wrong));
        if (!harm.isEmpty()) return {joinedSentences(harm), joinedSentences({headline.text, headline.detail})};
        if (ledger.fates.caught == 0) return headline;
        return {headline.text,
                joinedSentences({headline.detail, tr("Corrupt results caught: %1.").arg(countText(ledger.fates.caught))})};
    }

private:
    // Tasks that a system drops are not losses: either it does not need them or the job does not finish.
    [[nodiscard]] std::size_t dropped() const {
        return digest_.failures && !digest_.system ? digest_.failures->fates.dropped : 0;
    }
    [[nodiscard]] QString systemName() const { return toQString(scenario_.file.system->name); }
    // Empty unless the system judges its runs by more than their makespan.
    [[nodiscard]] QString summary() const {
        return scenario_.system ? messageText(scenario_.system->summary(run_.systemFigures, end_)) : QString();
    }
    [[nodiscard]] QString costs() const {
        const Headline said = digest_.feature  ? digest_.feature->costs(scenario_, digest_)
                              : digest_.system ? systemCosts(scenario_, *digest_.system)
                                               : Headline();
        return joinedSentences({said.text, said.detail});
    }

    [[nodiscard]] QString usage() const {
        // Utilisation counts the cores of nodes that were never ordered as idle.
        if (run_.world != WorldKind::real && scenario_.file.autoscaling.rule && digest_.bill)
            return tr("On average %L1 nodes are up.").arg(digest_.bill->meanNodes, 0, 'f', 1);
        if (digest_.deviceUtilisation)
            return tr("The accelerators are %1 busy.").arg(percentText(*digest_.deviceUtilisation * 100, 0));
        return (run_.world == WorldKind::real ? tr("Its workers were busy %1 of the time.") : tr("The cores are %1 busy."))
            .arg(percentText(digest_.metrics.utilisation * 100, 0));
    }

    [[nodiscard]] QString waits(const QString& nodes) const {
        const JobLedger& jobs = *digest_.jobs;
        const QString count = tr("%Ln job(s)", nullptr, static_cast<int>(jobs.jobs.size() - jobs.rejected));
        const QString scheduler = schedulersTitle(scenario_.file);
        if (jobs.longest.empty()) return tr("%1 runs %2 on %3, and none waits.").arg(scheduler, count, nodes);
        return tr("%1 runs %2 on %3: the mean wait is %4, and 95 % start within %5.")
            .arg(scheduler, count, nodes, briefSeconds(jobs.meanWait), briefSeconds(jobs.p95Wait));
    }

    [[nodiscard]] QString waitsAgainst(const JobLedger& other) const {
        const JobLedger& jobs = *digest_.jobs;
        const QString mean = briefSeconds(jobs.meanWait, other.meanWait), p95 = briefSeconds(jobs.p95Wait, other.p95Wait);
        if (jobs.meanWait == other.meanWait && jobs.p95Wait == other.p95Wait)
            return tr("The mean wait is still %1, and 95 % start within %2.").arg(mean, p95);
        return tr("Mean wait %1 instead of %2; 95th percentile %3 instead of %4.")
            .arg(mean, briefSeconds(other.meanWait, jobs.meanWait), p95, briefSeconds(other.p95Wait, jobs.p95Wait));
    }

    // A killed job frees its nodes early, so the waits alone would hide the harm.
    [[nodiscard]] QString jobsAgainst(const JobLedger& other) const {
        const JobCounts &now = digest_.jobs->counts, &before = other.counts;
        QStringList said;
        if (now.killed != before.killed)
            said << tr("Killed at their time limit: %1 instead of %2.").arg(countText(now.killed), countText(before.killed));
        if (now.missed != before.missed)
            said << tr("Deadlines missed: %1 instead of %2.").arg(countText(now.missed), countText(before.missed));
        return joinedSentences(said << waitsAgainst(other));
    }

    [[nodiscard]] QString jobsDetail() const {
        const JobLedger& jobs = *digest_.jobs;
        QStringList said;
        if (jobs.recorded && jobs.recorded->mean > 0)
            said << tr("The log records a mean wait of %1.").arg(briefSeconds(jobs.recorded->mean));
        if (!jobs.longest.empty())
            said << tr("%1 waits longest, %2.")
                        .arg(toQString(scenario_.graph->name(jobs.longest.front())).left(60),
                             briefSeconds(jobs.jobs[jobs.longest.front().index()].wait()));
        if (jobs.counts.withDeadline > 0)
            said << tr("Deadlines missed: %1 of %2.").arg(countText(jobs.counts.missed), countText(jobs.counts.withDeadline));
        if (jobs.counts.killed > 0) said << tr("Killed at their time limit: %1.").arg(countText(jobs.counts.killed));
        if (jobs.rejected > 0)
            return joinedSentences(said << tr("Rejected: %1 of %2. The others are done after %3.")
                                               .arg(countText(jobs.rejected), countText(jobs.jobs.size()), briefSeconds(end_)));
        return joinedSentences(said << tr("All are done after %1.").arg(briefSeconds(end_)));
    }

    // Empty where the run is within 5 % of its plan.
    [[nodiscard]] QString missedPlan() const {
        if (!digest_.planned || std::abs(end_ - *digest_.planned) <= 0.05 * end_) return {};
        return tr("The scheduler planned %1.").arg(briefSeconds(*digest_.planned, end_));
    }

    [[nodiscard]] bool hasTasks() const { return digest_.metrics.tasks > 0; }
    // The times of the failure plan do not apply to a real run.
    [[nodiscard]] QStringList faults(const FailurePlan& except) const {
        return run_.world == WorldKind::real ? QStringList() : faultPhrases(scenario_.file.failures, except, run_.trace->end());
    }
    static QString sentences(QStringList phrases) {
        for (QString& phrase : phrases)
            if (!phrase.endsWith(u'.')) phrase = tr("%1.").arg(phrase);
        return joinedSentences(phrases);
    }
    [[nodiscard]] QString workloads() const {
        if (digest_.workloads.size() < 2) return {};
        const auto [first, last] = std::ranges::minmax(digest_.workloads, {}, &WorkloadFigures::end);
        if (!first.end || !last.end || first.end == last.end) return {};
        return tr("%1 ends first, at %2; %3 last, at %4.")
            .arg(toQString(first.name), briefSeconds(*first.end, *last.end), toQString(last.name),
                 briefSeconds(*last.end, *first.end));
    }

    const Run& run_;
    const Digest& digest_;
    const Scenario& scenario_;
    double end_;  // s
};

Headline headlineWhileMeasuring(const RealAnswer* answer) {
    if (answer == nullptr || !answer->job.real.run || answer->job.real.run->scenario->system)
        return {RunHeadline::tr("The real run is under way on this computer…")};
    const Scenario& scenario = *answer->job.real.run->scenario;
    const bool ofImages = recognisesImages(scenario);
    const std::uint64_t count = ofImages ? answer->job.calibration.images : scenario.graph->taskCount();
    const QString text = messageText(Message(ofImages ? Text("This computer is classifying %1 %plural{image|images}2…")
                                                      : Text("This computer is running %1 %plural{task|tasks}2…"),
                                             {countText(count).toStdString(), count}));
    if (!answer->isEnlarged) return {text};
    return {text, RunHeadline::tr("The job has more images than the scenario, so that it lasts long enough to watch.")};
}

}  // namespace

Headline runHeadline(Studio& studio) {
    const bool busy = studio.engine().busy();
    if (studio.document().empty())
        return {busy ? RunHeadline::tr("Opening…") : RunHeadline::tr("Open a scenario or an example to watch it run.")};
    if (const ScenarioFile& file = *studio.document().effective();
        studio.document().problem() && !studio.view().run() && hasNoTasks(file) && !runsWithoutTasks(file))
        return {RunHeadline::tr("The scenario has no tasks yet."), RunHeadline::tr("Draw them under Build › Workflow.")};
    if (const std::optional<Error>& problem = studio.document().problem())
        return {studio.view().run() ? RunHeadline::tr("This is the last valid run; it does not show the current scenario.")
                                    : RunHeadline::tr("This scenario cannot run yet. It can still be saved."),
                toQString(problem->text()).left(400)};
    // A run enters the list when it has ended; before that the engine still writes its outcome.
    const RunEntry* entry = studio.runs().byRun(studio.view().run());
    if (entry == nullptr || !entry->digest) {
        if (studio.real().running()) return headlineWhileMeasuring(studio.real().answer().get());
        return {busy ? RunHeadline::tr("Simulating %1…").arg(studio.document().title())
                     : RunHeadline::tr("There is no finished run of this scenario.")};
    }
    const RunHeadline shown(*entry->run, *entry->digest);
    if (!entry->run->complete()) return shown.ledByHarm(shown.unfinished());
    const RunPtr& baseline = studio.view().ghost();
    const DigestPtr baselineDigest = studio.display().baselineDigest();
    if (!baseline || !baselineDigest) return shown.ledByHarm(shown.alone());
    const RunEntry* listedBaseline = studio.runs().byRun(baseline);
    const QString baselineName =
        listedBaseline != nullptr ? listedBaseline->labelledCaption() : RunHeadline::tr("an earlier run");
    return shown.ledByHarm(shown.against(RunHeadline(*baseline, *baselineDigest), baselineName,
                                         changePhrases(*entry, *baseline, listedBaseline),
                                         messageText(studio.part<ChangeExplainer>().reason().sentence)));
}

}  // namespace loom
