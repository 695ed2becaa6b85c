#include "app/features/studies/compare/comparison_headline.h"

#include <algorithm>

#include <QCoreApplication>
#include <cmath>
#include <optional>

#include "app/features/studies/compare/comparison.h"
#include "app/session/engine/job_ledger.h"
#include "app/state/run_figure.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/scheduler_text.h"
#include "app/text/text.h"
#include "core/base/money_text.h"
#include "core/base/ranges.h"
#include "core/features/studies/rival_faults.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/workload/workload_sources.h"
#include "core/systems/system.h"
#include "sim/features/studies/study/comparison_verdict.h"

namespace loom {

namespace {

struct ComparisonPhrases {
    Q_DECLARE_TR_FUNCTIONS(RunHeadline)
};

// Empty unless all of the runs state an accuracy and a cost.
QString bestByAccuracyAndCost(const Comparison& comparison, const std::vector<const CompareSide*>& sides) {
    const auto accuracyOf = [](const CompareSide* side) { return systemFigureOf(*side->run, "accuracy"); };
    const auto costOf = [](const CompareSide* side) { return systemFigureOf(*side->run, "cost"); };
    if (!ranges::all_of(sides, [&](const CompareSide* side) { return accuracyOf(side) && costOf(side); })) return {};
    const auto say = [&](const QString& form, const CompareSide* side) {
        return form.arg(comparison.nameOf(*side), percentText(100 * *accuracyOf(side)),
                        toQString(formatMoney(*costOf(side), side->run->scenario->system->currency)));
    };
    return joinedSentences({say(ComparisonPhrases::tr("Most accurate: %1, %2 for %3."), std::ranges::max(sides, {}, accuracyOf)),
                            say(ComparisonPhrases::tr("Cheapest: %1, %2 for %3."), std::ranges::min(sides, {}, costOf))});
}

std::vector<const ScenarioFile*> filesOfSides(const Comparison& comparison) {
    std::vector<const ScenarioFile*> files;
    for (const auto& side : comparison.sides())
        if (side->run && side->run->world == WorldKind::simulated) files.push_back(&side->run->scenario->file);
    return files;
}

// What keeps the sides from being equal in all but their scheduler, or sets them beside reality.
QString caveatsOf(const Comparison& comparison) {
    QStringList said, networks;
    std::vector<RankedEntrant> unfinished, ranked;
    for (const auto& side : comparison.sides()) {
        if (side->value) unfinished.push_back({comparison.nameOf(*side).toStdString(), static_cast<double>(side->unfinished)});
        if (side->value) ranked.push_back(side->ranked(comparison.nameOf(*side).toStdString()));
        if (side->run && side->serial < 0) networks << toQString(side->run->scenario->file.network.text());
        if (const std::optional<RecordedWaits> recorded =
                side->digest && side->digest->jobs ? side->digest->jobs->recorded : std::nullopt)
            said = {ComparisonPhrases::tr("The log records a mean wait of %1.").arg(briefSeconds(recorded->mean))};
    }
    networks.removeDuplicates();
    if (networks.size() > 1)
        said << ComparisonPhrases::tr("Systems share the links, so the networks differ: %1.").arg(listed(networks));
    said << messageText(brokenConstraintsSentence(ranked)) << messageText(unequalWorkSentence(comparison.metric(), unfinished))
         << messageText(omittedFaultsSentence(comparison.scenario()->file, filesOfSides(comparison)))
         << messageText(ownParametersSentence(comparison.scenario()->file));
    said << messageText(comparison.metric().assumption);
    if (comparison.secondMetric()) said << messageText(comparison.secondMetric()->assumption);
    if (comparison.scenario()->file.workloads.size() > 1) said << ComparisonPhrases::tr("Each scheduler places all workloads.");
    return joinedSentences(said << comparison.lack());
}

// What the user's moves gained or cost.
Headline headlineOfMoves(const Comparison& comparison, const CompareSide& manual, const CompareSide& changed) {
    const std::optional<double> before = comparison.valueBeforeMove();
    const double own = manual.value.value_or(0), other = changed.value.value_or(0), from = before.value_or(other);
    const int effect = own == from ? 0 : comparison.metric().isBetter(own, from) ? 1 : 2;
    const bool isSeveral = !before && ranges::count(comparison.choices().manual.tasks, true, &ManualSchedule::Entry::isMoved) > 1;
    const std::string amount = comparison.metric().text(std::abs(own - from));
    const bool isOfOtherTasks = !before && comparison.choices().manual.tasks.size() != comparison.scenario()->graph->taskCount();
    const Message said = isOfOtherTasks
                             ? Message("Your schedule, which was made for other tasks, %select{gains nothing|gains %2|costs %2}1",
                                       {effect, amount})
                         : isSeveral ? Message("Your moves together %select{gain nothing|gain %2|cost %2}1", {effect, amount})
                                     : Message("Your move %select{gains nothing|gains %2|costs %2}1", {effect, amount});
    const QString text =
        messageText(Message("%1: %2%select{| instead of %4}3, where %5 has %6.",
                            {said, comparison.metric().text(own), before && effect != 0, comparison.metric().text(from),
                             comparison.nameOf(changed).toStdString(), comparison.metric().text(other)}));
    return {text, joinedSentences(
                      {messageText(manual.moves),
                       changed.run->plan.empty()
                           ? ComparisonPhrases::tr("Unlike %1, your schedule is a fixed plan.").arg(comparison.nameOf(changed))
                           : QString()})};
}

}  // namespace

LeastMakespan lowerBoundOf(const Comparison& comparison) {
    LeastMakespan least;
    double shortest = HUGE_VAL;
    for (const auto& side : comparison.sides()) {
        if (!comparison.metric().isMakespan() || side->serial >= 0 || !(side->seconds() > 0) || side->run->scenario->system)
            continue;
        if (side->digest->least.seconds > least.seconds) least = side->digest->least;
        shortest = std::min(shortest, side->seconds());
    }
    // A script that preempts may beat the bound of a search.
    return shortest > least.seconds || least.isReachedBy(shortest) ? least : LeastMakespan();
}

bool isOfMoves(const Comparison& comparison, int better, int worse) {
    const std::vector<std::size_t> pair = comparison.manualPair();
    return ranges::count(pair, static_cast<std::size_t>(better)) + ranges::count(pair, static_cast<std::size_t>(worse)) == 2;
}

Headline comparisonHeadline(const Comparison& comparison, int better, int worse) {
    const auto& sides = comparison.sides();
    if (!comparison.scenario() || !comparison.idle()) return {ComparisonPhrases::tr("Simulating…")};
    if (hasNoTasks(comparison.scenario()->file) && sides.size() == 1)
        return {ComparisonPhrases::tr("This scenario has no tasks to schedule."),
                ComparisonPhrases::tr("“Add…” sets another run beside it.")};
    std::vector<const CompareSide*> ranked;
    for (const std::size_t side : comparison.ranked()) ranked.push_back(sides[side].get());
    const QString detail = caveatsOf(comparison);
    if (ranked.empty()) return {ComparisonPhrases::tr("None of these runs has a result."), detail};
    if (better < 0 || std::max(better, worse) >= std::ssize(sides))
        return {labelled(comparison.nameOf(*ranked.front()), comparison.valueText(ranked.front()->value.value_or(0))), detail};
    if (const std::vector<std::size_t> pair = comparison.manualPair(); isOfMoves(comparison, better, worse))
        return headlineOfMoves(comparison, *sides[pair.front()], *sides[pair.back()]);
    const auto entrant = [&](int place) {
        const CompareSide& side = *sides[static_cast<std::size_t>(place)];
        return side.ranked(comparison.nameOf(side).toStdString());
    };
    // A saved run may be of another cluster, and a system has other tasks.
    const CompareSide& best = *sides[static_cast<std::size_t>(better)];
    const LeastMakespan bound = best.serial < 0 && !isSystemChoice(best.scheduler) ? lowerBoundOf(comparison) : LeastMakespan();
    QString verdict = messageText(comparisonVerdict(comparison.metric(), entrant(better), entrant(worse), bound));
    if (const CompareSide& first = *ranked.front(); isSystemChoice(first.scheduler) && first.value != best.value)
        verdict = joinedSentences(
            {ComparisonPhrases::tr("%1 ranks first. Of the two that are shown:").arg(comparison.nameOf(first)), verdict});
    const QString tradeOff = bestByAccuracyAndCost(comparison, ranked);
    const QString caveat = messageText(unequalFailuresSentence(filesOfSides(comparison)));
    std::vector<RankedEntrant> errors;
    for (const CompareSide* side : ranked)
        if (const std::optional<double> rate = systemFigureOf(*side->run, "errorRate"))
            errors.push_back({comparison.nameOf(*side).toStdString(), *rate});
    if (const Message unequal = unequalErrorsSentence(comparison.metric(), errors); !unequal.empty())
        return {joinedSentences({caveat, messageText(unequal)}), joinedSentences({verdict, detail})};
    return tradeOff.isEmpty() ? Headline{joinedSentences({caveat, verdict}), detail}
                              : Headline{joinedSentences({caveat, tradeOff}), joinedSentences({verdict, detail})};
}

}  // namespace loom
