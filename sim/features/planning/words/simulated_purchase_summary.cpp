#include "sim/features/planning/words/simulated_purchase_summary.h"

#include <filesystem>

#include "core/base/ranges.h"
#include "core/results/measures/metric_title.h"
#include "sim/features/planning/subject/round_values.h"
#include "sim/features/planning/subject/waits/wait_causes.h"
#include "sim/features/planning/verdict/simulated_purchase.h"
#include "sim/features/planning/words/advice.h"
#include "sim/features/planning/words/bottleneck.h"
#include "sim/features/planning/words/judged_figure.h"
#include "sim/features/planning/words/node_phrases.h"
#include "sim/features/planning/words/plan_evidence.h"
#include "sim/features/planning/words/purchase_dates.h"
#include "sim/features/planning/words/remarks.h"
#include "sim/features/planning/words/sentence.h"

namespace loom {

namespace {

// The waiting that nodes do not shorten, and the jobs that the goal does not protect.
void describeRecord(const PlanResult& result, const Purchase& purchase, PurchaseWording& wording) {
    constexpr double kNotableShare = 0.2;
    const PlanQuestion& question = result.question;
    const PlanSubject& subject = *question.subject;
    wording.frame.risks.push_back(Message("The jobs are taken to stay like those of the record, which covers %1.",
                                          {roughDuration(subject.scenario->recordedMakespan.value_or(subject.makespan))}));
    wording.gravest.push_back(changedLogSentence(question));
    wording.isUndecided = ranges::any_of(result.outcomes, [&](const PlanOutcome& cell) {
        return PlanResult{question, {cell}}.openGoal().has_value();
    });
    if (!subject.waits) return;
    const bool isMet = ranges::any_of(result.outcomes, &PlanOutcome::enough);
    wording.gravest.push_back(hiddenGroupSentence(
        question, isMet ? result.answer() : *std::ranges::max_element(result.outcomes, {}, &PlanOutcome::nodes)));
    const bool isAffordable = ranges::any_of(
        purchase.options, [&](const PurchaseOption& each) { return each.outcome.enough && purchase.isWithinBudget(each); });
    (isAffordable ? wording.frame.risks : wording.gravest)
        .push_back(Message("Changes of policy, such as backfilling, are tried only without offers, growth and a budget."));
    const GroupWaits& waits = waitsOfGoal(question, 0);
    for (const WaitCause cause : {WaitCause::unexplained, WaitCause::limit})
        if (waits.share(cause) > kNotableShare)
            wording.gravest.push_back(
                Message("%1 of the recorded waiting %select{came from limits, which more nodes do not raise|has no known cause, "
                        "so more nodes may not shorten it}2.",
                        {Message(kInPercent, {std::lround(100 * waits.share(cause))}), cause == WaitCause::unexplained}));
}

// A crash strikes the nodes that it names, and "a node" is the first. Empty unless the purchase has a larger node than that.
Message largestNodeSentence(const Purchase& purchase, const PlanSubject& subject) {
    const std::vector<NodeCrash>& crashes = subject.file->failures.crashes;
    const Platform& platform = *subject.scenario->platform;
    const Offer* largest = nullptr;
    std::uint32_t struck = 0, least = UINT32_MAX;  // cores
    for (const NodeCrash& crash : crashes)
        if (const NodeId node = platform.find(crash.node); crash.scope == FaultScope::node && node.valid())
            struck = std::max(struck, platform.node(node).cores);
    for (std::size_t i = 0; i < purchase.terms.offers.size(); ++i) {
        const Offer& offer = purchase.terms.offers[i];
        if (purchase.answer().mix[i] == 0) continue;
        least = std::min(least, offer.size.cores);
        if (largest == nullptr || offer.size.cores > largest->size.cores) largest = &offer;
    }
    if (struck == 0 || largest == nullptr || largest->size.cores <= (purchase.terms.keepsToday ? struck : least)) return {};
    return Message("The stated crashes need not strike the largest node. The loss of one '%1', with %2 cores, may miss the goal.",
                   {largest->name, largest->size.cores});
}

// Empty unless a stated beginning has moved a record to another month.
Message movedRecordSentence(const PlanSubject& subject) {
    const std::optional<WallTime>& begin = subject.scenario->recordedBegin;
    if (!begin || !begin->dated) return {};
    const PurchaseTerms own{.recordEnd = begin->plus(subject.scenario->recordedMakespan.value_or(0))},
        stated{.recordEnd = recordEndOf(subject)};
    if (!stated.recordEnd || calendarMonthOf(own, 0) == calendarMonthOf(stated, 0)) return {};
    return Message(
        "The record ends in %1, but the stated beginning moves that to %2. Dates and growth count from there%hint{; leave out "
        "--begins to count from the record}.",
        {datePhrase(own, 0), datePhrase(stated, 0)});
}

}  // namespace

PlanSummary summaryOf(const Purchase& purchase, const PlanResult& result) {
    PlanQuestion question = result.question;
    question.spellsOutMetrics = true;
    const PlanSubject& subject = *question.subject;
    const PlanMeasure& measure = measureOfPurchase(question);
    const PlanGoal& first = question.goals.front();
    Messages goals;
    for (const PlanGoal& goal : question.statedGoals()) goals.push_back(goalPhrase(goal, question, true));
    PurchaseWording wording{.goals = goals, .assumesGoal = question.assumesGoals};
    PlanSummary& frame = wording.frame;
    frame.metricTitle = question.titleOf(measure);
    frame.unit = measure.unit;
    frame.wantsLess = first.wantsLess();
    if (first.measure == measure && !(purchase.terms.seeksBest && question.assumesGoals)) frame.goal = first.limit;
    frame.source = sourceOfLoad(subject);
    frame.warnings = {shortcomingsSentence(result), unexplainedBacklogSentence(subject)};
    if (const auto isPlaced = [](const Offer& offer) { return !offer.isCopy && offer.name != offer.size.name; };
        purchase.terms.keepsToday && (ranges::any_of(purchase.terms.offers, isPlaced) ||
                                      (subject.isMixed && subject.cluster.cores * subject.cluster.nodes != subject.cores)))
        frame.warnings.push_back(joinSentences(addedNodesSentences(subject, result.answer())));
    std::erase(frame.warnings, Message());
    wording.figureOfMiss = [&](const MixOutcome& outcome) {
        const bool isShown = question.goals[outcome.missedGoal].measure == measure;
        return isShown || outcome.missedGoal == 0 ? Message() : figureOfGoal(question, outcome.missedGoal, outcome.valueOfMiss);
    };
    if (!question.enlarged.empty())
        wording.clause = Message("; it also takes %1, whose cost is not included", {joinAsList(enlargedPhrases(question))});
    frame.risks.push_back(systemSentences(question));
    if (purchase.terms.today == 0 && (countsInstances(subject) || subject.file->plan.contains("answer")))
        frame.warnings.push_back(Message(
            "The scenario's cluster of %1 is the default, so it does not count as today's%hint{; --today keep adds to it}.",
            {nodesPhrase(subject.cluster.nodes)}));
    if (purchase.terms.growth.share > 0) wording.gravest.push_back(movedRecordSentence(subject));
    wording.gravest.push_back(largestNodeSentence(purchase, subject));
    const bool hasOffers = !purchase.terms.offers.front().isCopy;
    if (hasOffers && countsInstances(subject))
        frame.risks.push_back(Message(
            "Each node is one instance with the same number of workers, so more cores help only where the work computes."));
    for (std::size_t i = 0; i < purchase.terms.offers.size() && countsInstances(subject); ++i)
        if (const Offer& offer = purchase.terms.offers[i]; offer.reclaimedOf(purchase.answer().mix[i]) > 0)
            wording.gravest.push_back(
                Message("The figures are for a time in which %1 of the nodes '%2' %plural{is|are}1 reclaimed.",
                        {offer.reclaimedOf(purchase.answer().mix[i]), offer.size.name}));
    if (subject.record != nullptr) describeRecord(result, purchase, wording);
    if (hasOffers)
        frame.risks.push_back(Message("A core of each offer is taken to be as fast as one of %select{today's|the scenario's}1.",
                                      {purchase.terms.today == 0}));
    if (const PlanOutcome& cell = result.answer(); cell.isSteadyState)
        frame.risks.insert(frame.risks.begin(),
                           Message("The figures are the long-run values of an M/M/c queue; single runs vary."));
    else if (!cell.fixed)
        frame.risks.insert(
            frame.risks.begin(),
            Message("The figures are those that %1 of %2 random runs reach%select{|, which are too few to prove that "
                    "share}3%hint{; --runs makes more, and --check tests the answer}.",
                    {percentPhrase(question.share), cell.runs, cell.enough && cell.interval.low < question.share}));
    return summaryOf(purchase, wording);
}

Report reportOf(const PlanSummary& summary, const PlanResult& result) {
    ReportSection said, evidence;
    said.lines({Message::verbatim(capitalised(summary.answer)), summary.trust});
    evidence.details(evidenceOf(result).sentences());
    evidence.details(caveatsOnAnswer(result));
    return {said, purchaseSection(summary), evidence};
}

Message lastMonthSentence(const PlanResult& result) {
    const PlanQuestion& question = result.question;
    if (!question.variesOnlyDemand() || !question.axes[0].path.ends_with("months") || !result.answer().enough) return {};
    const PurchaseTerms terms{.recordEnd = recordEndOf(*question.subject)};
    const auto month = static_cast<int>(settingNumber(question.axes[0].values[result.chosen]));
    const Message lasting =
        Message("%1 %2 for %select{|at least }3%4%select{|, until %6}5.",
                {nodesPhrase(result.answer().nodes), goalsPhrase(question), result.chosen + 1 == result.outcomes.size(),
                 Message("%1 %plural{month|months}1", {month}), terms.recordEnd.has_value(), datePhrase(terms, month)});
    return joinSentences({lasting, movedRecordSentence(*question.subject)});
}

Message sourceOfLoad(const PlanSubject& subject) {
    const Scenario& scenario = *subject.scenario;
    const auto* log = std::get_if<FileReference>(&subject.file->workload);
    const auto* generator = std::get_if<Spec>(&subject.file->workload);
    const bool isDated = scenario.recordedBegin && scenario.recordedBegin->dated;
    const auto dayOf = [&](double later) {
        return formatWallTime(scenario.recordedBegin.value_or(WallTime{}).plus(later)).substr(0, 10);
    };
    const Messages parts{
        log != nullptr         ? Message::verbatim(std::filesystem::path(log->path).filename().string())
        : generator != nullptr ? Message("the generated workload %1", {generator->text()})
                               : Message("the workload of the scenario"),
        log != nullptr && subject.tasks > 0
            ? Message(subject.isJobQueue ? Text("%1 %plural{job|jobs}1") : Text("%1 %plural{task|tasks}1", "plan"),
                      {subject.tasks})
            : Message(),
        isDated ? Message("recorded from %1 to %2", {dayOf(0), dayOf(recordedSpanOf(subject))}) : Message()};
    const PriceList* prices = scenario.tariff && scenario.tariff->prices ? &*scenario.tariff->prices : nullptr;
    return joinSentences(
        {Message("Data: %1.", {joinMessages(parts, Text("%1, %2", "list"))}),
         prices != nullptr ? sourceOfPrices(*prices, subject.file->billing.prices, scenario.warnings) : Message()});
}

}  // namespace loom
