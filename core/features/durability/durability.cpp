#include "core/features/durability/durability.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <string>
#include <utility>

#include "core/base/stable_sort.h"
#include "core/features/durability/failure_chain.h"
#include "core/model/laws/storage.h"

namespace loom {

namespace {

// A recurring event that destroys many nodes at once.
struct RecurringLoss {
    DataLossCause cause = DataLossCause::rack;
    LossEvent event;
    double rate = 0;  // events per second
};

// The nodes that have what is needed to repair one node's data.
double repairPartners(const BlockPlacer& placer) {
    const double others = placer.nodeCount() - 1, units = placer.redundancy().units();
    if (placer.policy() == BlockPlacer::Policy::window) return std::min(others, 2.0 * placer.window());
    if (placer.policy() != BlockPlacer::Policy::copysets) return others;
    return std::min(others, std::floor(static_cast<double>(placer.copysets().size()) * units / placer.nodeCount()) * (units - 1));
}

// The name server's pace counts blocks and all live nodes; the streams carry a whole stripe for each unit, and come from
// partners.
double timeToRepair(const DurabilityQuestion& question, const BlockPlacer& placer, double nodeBytes, double deadNodes) {
    if (question.repairTime) return *question.repairTime * deadNodes;
    const double live = std::max(1.0, question.nodes() - deadNodes),
                 senders = std::clamp(repairPartners(placer) * deadNodes, 1.0, live);
    const auto bounds = [&](double nodes, double bytes) {
        return laws::repairTime(static_cast<int>(nodes), bytes, question.blockBytes, question.streamRate,
                                static_cast<int>(question.streams));
    };
    const double bytes = nodeBytes * deadNodes;
    return question.detection +
           std::max(bounds(live, bytes).scheduling, bounds(senders, bytes * placer.redundancy().data).bandwidth);
}

// Each event also counts the nodes that are already dead or that die before it is repaired.
std::vector<RecurringLoss> recurringLosses(const DurabilityQuestion& question, const BlockPlacer& placer,
                                           const DurabilityAnswer& answer) {
    const auto othersWithin = [&](double repair) {
        return std::min(0.999, -std::expm1(-(answer.repairTime + repair) / question.nodeMttf));
    };
    const auto repairOf = [&](double nodes) { return timeToRepair(question, placer, answer.nodeBytes, std::max(1.0, nodes)); };
    std::vector<RecurringLoss> losses;
    if (question.rackMttf) {
        const double repair = repairOf(1.0 * question.nodes() / question.racks), rate = question.racks / *question.rackMttf;
        losses.push_back({DataLossCause::rack, {1, 0, othersWithin(repair)}, rate});
        if (question.racks > 1)
            losses.push_back({DataLossCause::twoRacks,
                              {2, 0, othersWithin(repair)},
                              rate * -std::expm1(-(question.racks - 1.0) * repair / *question.rackMttf)});
    }
    if (question.cutEvery) losses.push_back({DataLossCause::powerCut, {0, question.cutNodes}, 1 / *question.cutEvery});
    if (question.burst > 0)
        losses.push_back({DataLossCause::burst, {0, 1, question.burst}, question.nodes() / question.nodeMttf});
    return losses;
}

// `answer` must already list its causes: independent node failures, followed by those of `recurring`.
void simulateDurability(const DurabilityQuestion& question, const LossFormula& formula, const FailureChain& chain,
                        const std::vector<RecurringLoss>& recurring, const Progress* progress, DurabilityAnswer& answer) {
    TrialOptions options = question.trials;
    options.progress = progress;
    std::vector<LossEvent> events = question.events;
    for (const RecurringLoss& loss : recurring) events.push_back(loss.event);
    const std::vector<LossTrials> tried = simulateLosses(formula, events, options);
    for (std::size_t event = 0; event < question.events.size(); ++event) answer.events[event].tried = tried[event];

    const TrialEstimate time = chain.simulateMeanTimeToLoss(options);
    TrialEstimate all =
        TrialEstimate::normal(1 / time.value, std::isfinite(time.value) ? time.error / time.value / time.value : 0);
    answer.causes.front().triedRate = all;
    for (std::size_t loss = 0; loss < recurring.size(); ++loss) {
        const TrialEstimate& chance = tried[question.events.size() + loss].chance;
        const double rate = recurring[loss].rate;
        const TrialEstimate part{rate * chance.value, rate * chance.error, rate * chance.low, rate * chance.high};
        answer.causes[loss + 1].triedRate = part;
        const double sum = all.value + part.value;
        all = {sum, std::hypot(all.error, part.error),
               std::max(0.0, sum - std::hypot(all.value - all.low, part.value - part.low)),
               sum + std::hypot(all.high - all.value, part.high - part.value)};
    }
    const auto within = [&](double rate) { return -std::expm1(-rate * question.period); };
    answer.triedMeanTimeToLoss = {1 / all.value, all.value > 0 ? all.error / all.value / all.value : 0, 1 / all.high,
                                  1 / all.low};
    answer.triedChance = {within(all.value), (1 - within(all.value)) * all.error * question.period, within(all.low),
                          within(all.high)};
    answer.triedTooFewBlocks = placesTooFew(formula, options);
    answer.triedUnavailability = simulateUnavailability(formula.placer(), answer.nodeDown, question.rackDown, options);
}

}  // namespace

double ninesOf(double chance) { return chance >= 1 ? 0 : -std::log10(chance); }

Result<BlockPlacer> placerOfLayout(const DurabilityQuestion& question, const DataLayout& layout) {
    if (layout.redundancy.units() > question.nodes())
        return failure("the layout %1 needs %2 nodes, and there are %3",
                       {layout.text(), layout.redundancy.units(), question.nodes()});
    return BlockPlacer::make(layout.placement, layout.redundancy, question.rackOfNode, question.trials.seed);
}

Result<DurabilityAnswer> assessLayout(const DurabilityQuestion& question, const DataLayout& layout, const Progress* progress) {
    const Result<BlockPlacer> placer = placerOfLayout(question, layout);
    if (!placer) return placer.error();
    const auto units = static_cast<int>(layout.redundancy.units()), data = static_cast<int>(layout.redundancy.data);
    const LossFormula formula(*placer, std::ceil(question.blocks / data));

    DurabilityAnswer answer;
    answer.layout = layout;
    answer.space = static_cast<double>(units) / data;
    answer.nodeBytes = question.blocks * question.blockBytes * answer.space / question.nodes();
    answer.repairBytes = answer.nodeBytes * data;
    answer.repairTime = timeToRepair(question, *placer, answer.nodeBytes, 1);
    answer.blockMeanTimeToLoss =
        laws::meanTimeToDataLoss(units, data, 1 / question.nodeMttf, 1 / answer.repairTime, question.repair);
    answer.blockChance = -std::expm1(-question.period / answer.blockMeanTimeToLoss);
    answer.blockWindows = laws::rebuildWindows(units, data, 1 / question.nodeMttf, answer.repairTime, question.period);
    answer.nodeDown = question.nodeDown.value_or(answer.repairTime / (question.nodeMttf + answer.repairTime));
    answer.unavailability = formula.unavailability(answer.nodeDown, question.rackDown);
    for (const LossEvent& event : question.events) answer.events.push_back({event, formula.odds(event)});

    const FailureChain chain(formula, question.nodeMttf, answer.repairTime, question.repair);
    answer.causes.push_back(
        {DataLossCause::nodes, 1 / chain.meanTimeToLoss(), formula.odds({0, layout.redundancy.parity + 1}).shareWhenLost()});
    const std::vector<RecurringLoss> recurring = recurringLosses(question, *placer, answer);
    for (const RecurringLoss& loss : recurring) {
        const LossOdds odds = formula.odds(loss.event);
        answer.causes.push_back({loss.cause, loss.rate * odds.chance, odds.shareWhenLost()});
    }
    double rate = 0;
    for (const CauseOfLoss& cause : answer.causes) rate += cause.rate;
    for (const CauseOfLoss& cause : answer.causes) answer.shareWhenLost += rate > 0 ? cause.rate / rate * cause.shareWhenLost : 0;
    answer.meanTimeToLoss = 1 / rate;
    answer.chance = -std::expm1(-rate * question.period);

    if (question.simulates) simulateDurability(question, formula, chain, recurring, progress, answer);
    if (Progress::cancelled(progress)) return failure("interrupted");
    stableSort(answer.causes, std::greater{}, &CauseOfLoss::rate);
    return answer;
}

std::size_t safestLayout(std::span<const DurabilityAnswer> answers) {
    const auto risk = [](const DurabilityAnswer& answer) { return std::pair(-answer.meanTimeToLoss, answer.space); };
    return static_cast<std::size_t>(std::ranges::min_element(answers, {}, risk) - answers.begin());
}

}  // namespace loom
