#include "sim/features/planning/search/added_nodes.h"

#include <algorithm>
#include <cctype>
#include <cmath>
#include <limits>
#include <map>
#include <span>
#include <utility>

#include "core/base/function.h"
#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/model/platform/location.h"
#include "core/scenario/cluster/kept_nodes.h"
#include "core/scenario/cluster/measured_cluster.h"
#include "core/scenario/cluster/node_kinds.h"
#include "core/scenario/managed_nodes.h"
#include "core/scenario/operations/billing_tariff.h"
#include "sim/features/planning/subject/round_values.h"

namespace loom {

namespace {

constexpr std::size_t kMaxTriedKinds = 8, kMaxAddingSteps = 8, kMaxDoublings = 3;
constexpr double kMaxNodesOfStep = 10'000;
constexpr double kLeastGainOfLongLog = 0.02;  // as a share of the best; a kind that gains less is not tried again
constexpr std::uint32_t kStepsToDouble = 4;   // steps that double the nodes of one kind

double costRate(const PlanOutcome& cell) { return cell.cost / cell.length; }

std::vector<KindOfNode> kindsOfServers(const PlanSubject& subject, bool spansZones) {
    const Platform& platform = *subject.scenario->platform;
    std::vector<KindOfNode> kinds = nodeKindsOf(platform, spansZones);
    const std::vector<bool> isClient = clientNodes(*subject.scenario);
    ranges::erase_if(kinds,
                     [&](const KindOfNode& kind) { return subject.hasClients && isClient[platform.find(kind.first).index()]; });
    return kinds;
}

// What further nodes should lessen: the mean wait of a queue, or else the goals' metrics in shares of their limits.
double strainOf(const PlanQuestion& question, const PlanOutcome& cell) {
    if (question.subject->isJobQueue) return cell.observed.back().mean;
    double sum = 0;
    for (std::size_t i = 0; i < question.goals.size(); ++i)
        if (const PlanGoal& goal = question.goals[i]; !goal.measure.isCost())
            sum += (goal.wantsLess() ? 1 : -1) * cell.goals[i].median() / (goal.limit > 0 ? goal.limit : 1);
    return sum;
}

// Appends the offer to the list. A kind that several zones have is added to each in turn.
void addEvenly(const AddedNodes& offer, const PlanSubject& subject, std::vector<AddedNodes>& list) {
    const std::vector<std::string> firstOfZone = firstNodeOfEachZone(subject, offer.like);
    const auto zones = static_cast<std::uint32_t>(firstOfZone.size());
    const std::uint32_t perZone = (offer.count + zones - 1) / zones, rounds = zones > 1 ? std::min(perZone, kStepsToDouble) : 1;
    for (std::uint32_t round = 0; round < rounds; ++round)
        for (const std::string& name : firstOfZone) list.push_back({name, (perZone + rounds - 1) / rounds, offer.type});
}

std::uint32_t countOfNodes(const std::vector<AddedNodes>& list) {
    std::uint32_t count = 0;
    for (const AddedNodes& each : list) count += each.count;
    return count;
}

// Gives nothing for a list that is not enough.
using OutcomeIfEnough = Function<std::optional<PlanOutcome>(const std::vector<AddedNodes>&)>;

// The steps follow the mean wait, so some of them may do nothing for the goals. Each keeps only the nodes that these need.
std::vector<AddedNodes> withoutSpareNodes(std::vector<AddedNodes> list, const OutcomeIfEnough& outcomeIfEnough) {
    for (std::size_t i = list.size(); i-- > 0;) {
        const auto listWith = [&](std::uint32_t count) {
            std::vector<AddedNodes> fewer = list;
            fewer[i].count = count;
            ranges::erase_if(fewer, [](const AddedNodes& each) { return each.count == 0; });
            return fewer;
        };
        std::uint32_t least = list.size() == 1 ? 1 : 0, enough = list[i].count;
        while (least < enough) {
            const std::uint32_t middle = (least + enough) / 2;
            if (outcomeIfEnough(listWith(middle)))
                enough = middle;
            else
                least = middle + 1;
        }
        list = listWith(enough);
    }
    return list;
}

// Work that runs in waves misleads a search by single steps, so each kind is also tried alone, with the fewest nodes that are
// enough. `best` is what those steps have found.
std::vector<AddedNodes> bestOfKindsAlone(const PlanQuestion& question, std::span<const AddedNodes> offers,
                                         std::vector<AddedNodes> best, const OutcomeIfEnough& outcomeIfEnough) {
    constexpr std::uint32_t kMostAloneOverMixed = 8;
    const bool countsNodes = question.objective && question.objective->name == "nodes";
    for (const AddedNodes& offer : offers) {
        const auto listOf = [&](std::uint32_t count) {
            std::vector<AddedNodes> list;
            addEvenly({offer.like, count, offer.type}, *question.subject, list);
            return list;
        };
        std::uint32_t tooFew = 0, enough = kMostAloneOverMixed * countOfNodes(best);
        if (!outcomeIfEnough(listOf(enough))) continue;
        while (enough - tooFew > 1) {
            const std::uint32_t middle = (tooFew + enough) / 2;
            (outcomeIfEnough(listOf(middle)) ? enough : tooFew) = middle;
        }
        const std::optional<PlanOutcome> alone = outcomeIfEnough(listOf(enough)), other = outcomeIfEnough(best);
        if (!alone || !other) break;  // the search was cancelled
        const bool isFewer = alone->nodes < other->nodes;
        if (countsNodes ? isFewer : alone->comparedCost <= (isFewer ? 1 : 0.99) * other->comparedCost) best = listOf(enough);
    }
    return best;
}

}  // namespace

std::vector<AddedNodes> stepsOnOffer(const PlanSubject& subject, const std::vector<InstanceType>& types) {
    const std::vector<KindOfNode> all = kindsOfServers(subject, true);
    const auto kinds = std::span(all).first(std::min(all.size(), kMaxTriedKinds));
    const auto stepOf = [](const KindOfNode& kind) { return (kind.count + kStepsToDouble - 1) / kStepsToDouble; };
    std::vector<AddedNodes> steps;
    for (const InstanceType& type : types) {
        const auto isAlike = [&](const KindOfNode& kind) { return (kind.gpus > 0) == (type.gpus > 0); };
        const std::string named = type.gpus > 0 ? gpuTypeNamedBy(type, all) : "";
        for (const KindOfNode& kind : named.empty() ? kinds : std::span(all)) {
            if (named.empty() ? !isAlike(kind) && ranges::any_of(kinds, isAlike) : kind.gpuType != named) continue;
            const double each = type.gpus > 0 && kind.gpus > 0 ? 1.0 * kind.gpus / type.gpus : 1.0 * kind.cores / type.cores;
            steps.push_back(
                {kind.first, static_cast<std::uint32_t>(std::clamp(std::ceil(each * stepOf(kind)), 1.0, kMaxNodesOfStep)), type});
        }
    }
    if (types.empty())
        for (const KindOfNode& kind : kinds) steps.push_back({kind.first, stepOf(kind)});
    return steps;
}

std::vector<std::string> firstNodeOfEachZone(const PlanSubject& subject, const std::string& like) {
    const Platform& platform = *subject.scenario->platform;
    const std::vector<KindOfNode> kinds = kindsOfServers(subject, true);
    std::map<std::string_view, std::string> firstOfZone;
    for (const std::string& name : ranges::find(kinds, like, &KindOfNode::first)->names)
        firstOfZone.try_emplace(locationOf(platform.node(platform.find(name))).zone, name);
    std::vector<std::string> names;
    names.reserve(firstOfZone.size());
    for (const auto& [zone, name] : firstOfZone) names.push_back(name);
    return names;
}

std::optional<Setting> chooseAddedNodes(PlanRunner& runner) {
    const PlanQuestion& question = runner.question();
    const PlanSubject& subject = *question.subject;
    if (!question.choosesKinds()) return std::nullopt;
    // This search does not reclaim the nodes that it adds, so it leaves out spot offers.
    std::vector<InstanceType> types;
    if (const Tariff* tariff = subject.scenario->tariff.get(); subject.isJobQueue && tariff != nullptr && tariff->prices)
        for (const Offer& offer : offersIn(*tariff->prices))
            if (!offer.isSpot) types.push_back(offer.size);
    std::vector<AddedNodes> offers = stepsOnOffer(subject, types);
    std::vector<AddedNodes> added;
    const std::uint32_t nodes = subject.cluster.nodes;
    std::uint32_t doublings = 0;
    const PlanPoint last = question.pointWith(question.varied(question.cellCount() - 1));  // with the most demand, if that varies
    const auto isSafe = [&](const PlanOutcome& cell) {
        for (std::size_t i = 0; i < question.goals.size() && cell.enough && !subject.isLongLog(); ++i)
            if (const PlanGoal& goal = question.goals[i];
                goal.measure.error.isKnown() &&
                !goal.isMetBy(goal.measure.error.predict(cell.goals[i].simulated, cell.nodes).high))
                return false;
        return cell.enough;
    };
    const auto requestOf = [&](const std::vector<AddedNodes>& list) {
        return RunRequest{
            changedPoint(last, {{kClusterNodes, settingText(nodes + countOfNodes(list))}, {kClusterAdd, addedNodesText(list)}}),
            0, 1};
    };
    std::optional<PlanOutcome> present = runner.outcome({changedPoint(last, {{kClusterNodes, settingText(nodes)}}), 0, 1});
    for (std::size_t step = 0; step < kMaxAddingSteps && present && present->nodes > 0 && !isSafe(*present); ++step) {
        std::vector<std::vector<AddedNodes>> lists;
        std::vector<RunRequest> requests;
        for (const AddedNodes& offer : offers) {
            std::vector<AddedNodes>& list = lists.emplace_back(added);
            addEvenly(offer, subject, list);
            requests.push_back(requestOf(list));
        }
        const std::vector<PlanOutcome> tried = runner.outcomes(requests);
        const auto gain = [&](const PlanOutcome& cell) {
            const double shorter = strainOf(question, *present) - strainOf(question, cell);
            return cell.nodes > 0 && shorter > 0 ? shorter / std::max(costRate(cell) - costRate(*present), 1e-12) : 0;
        };
        const auto best = std::ranges::max_element(tried, {}, gain);
        if (best == tried.end() || !(gain(*best) > 0)) {
            if (subject.isJobQueue || ++doublings > kMaxDoublings) break;
            for (AddedNodes& offer : offers) offer.count *= 2;  // work that runs in waves gains only when a wave is saved
            continue;
        }
        added = lists[static_cast<std::size_t>(best - tried.begin())];
        for (std::size_t i = offers.size(); i-- > 0 && subject.isLongLog();)
            if (gain(tried[i]) < kLeastGainOfLongLog * gain(*best)) offers.erase(offers.begin() + static_cast<std::ptrdiff_t>(i));
        present = *best;
    }
    const OutcomeIfEnough outcomeIfEnough = [&](const std::vector<AddedNodes>& list) {
        const std::optional<PlanOutcome> outcome = runner.outcome(requestOf(list));
        return outcome && isSafe(*outcome) ? outcome : std::nullopt;
    };
    if (!subject.isLongLog() && !subject.isCostly() && !added.empty() && offers.size() > 1 && present && isSafe(*present))
        added = subject.isJobQueue ? withoutSpareNodes(std::move(added), outcomeIfEnough)
                                   : bestOfKindsAlone(question, offers, std::move(added), outcomeIfEnough);
    if (added.empty() || runner.stopped()) return std::nullopt;
    return Setting{kClusterAdd, addedNodesText(added)};
}

namespace {

// The value of cluster.add for a cluster that is enough today. Each step removes nodes of the kind that saves most while the
// goals hold, and a kind's step halves when it is too large. None if keeping the fastest nodes does as well.
std::optional<Setting> chooseRemovedNodes(PlanRunner& runner) {
    const PlanQuestion& question = runner.question();
    const PlanSubject& subject = *question.subject;
    std::uint32_t nodes = subject.cluster.nodes;
    const auto request = [&](std::uint32_t size, const std::vector<AddedNodes>& list) {
        PlanPoint point = question.pointWith({{kClusterNodes, settingText(size)}});
        if (!list.empty()) point.push_back({kClusterAdd, addedNodesText(list)});
        return RunRequest{std::move(point), 0, 1};
    };
    std::vector<KindOfNode> kinds = kindsOfServers(subject, false);
    kinds.resize(std::min(kinds.size(), kMaxTriedKinds));
    std::vector<std::uint32_t> steps(kinds.size());
    std::ranges::transform(kinds, steps.begin(), &KindOfNode::count);
    std::vector<AddedNodes> removed;
    for (std::size_t round = 0; round < 2 * kMaxAddingSteps && !runner.stopped(); ++round) {
        std::optional<std::size_t> best;
        double leastCost = PlanOutcome::kNone;
        for (std::size_t i = 0; i < kinds.size(); ++i) {
            steps[i] = std::min({steps[i], kinds[i].count, nodes - 1});
            if (steps[i] == 0) continue;
            std::vector<AddedNodes> list = removed;
            list.push_back({kinds[i].first, steps[i], {}, true});
            const PlanOutcome tried = runner.outcome(request(nodes - steps[i], list)).value_or(PlanOutcome{});
            if (!tried.enough) steps[i] /= 2;
            if (!tried.enough || tried.comparedCost >= leastCost) continue;
            best = i;
            leastCost = tried.comparedCost;
        }
        if (!best) continue;
        removed.push_back({kinds[*best].first, steps[*best], {}, true});
        nodes -= steps[*best];
        kinds[*best].count -= steps[*best];
    }
    if (removed.empty() || runner.stopped()) return std::nullopt;
    const PlanOutcome found = runner.outcome(request(nodes, removed)).value_or(PlanOutcome{}),
                      fastest = runner.outcome(request(nodes, *parseAddedNodes(kSlowestNodes))).value_or(PlanOutcome{});
    if (fastest.enough && (!subject.priced || fastest.comparedCost <= found.comparedCost)) return std::nullopt;
    return Setting{kClusterAdd, addedNodesText(removed)};
}

}  // namespace

std::optional<Setting> chooseNodes(PlanRunner& runner) {
    const PlanQuestion& question = runner.question();
    const PlanSubject& subject = *question.subject;
    const auto sizes = ranges::find(question.axes, kClusterNodes, &Axis::path);
    if (sizes == question.axes.end() || ranges::count(question.axes, kClusterAdd, &Axis::path) > 0) return std::nullopt;
    const std::uint32_t nodes = subject.cluster.nodes;
    const double fewest =
        question.growsSizes && (!subject.isJobQueue || (question.choosesKinds() && !question.keepsTodaysNodes()))
            ? 1
            : settingNumber(std::ranges::min(sizes->values, {}, settingNumber));
    const RunRequest today{question.pointWith({{kClusterNodes, settingText(nodes)}}), 0, 1};
    // A limit on the cost or on idle cores must not hide the steps that lead to cheaper nodes.
    PlanQuestion unlimited = question;
    for (PlanGoal& goal : unlimited.goals) {
        if (goal.measure.isCost() && goal.wantsLess()) goal.limit = std::numeric_limits<double>::max();
        if (goal.wantsBusyCores()) goal.limit = 0;
    }
    PlanRunner judge = runner.judgingBy(unlimited);
    const bool shrinks = question.choosesKinds() && question.variesOnlyNodes() && fewest < nodes &&
                         judge.outcome(today).value_or(PlanOutcome{}).enough;
    std::optional<Setting> chosen = shrinks ? chooseRemovedNodes(judge) : chooseAddedNodes(judge);
    const Result<MeasuredCluster>& cluster = subject.variation->cluster(nullptr);
    if (fewest >= nodes || !cluster || !keepsFastestNodes(*subject.file, *cluster)) return chosen;
    return Setting{kClusterAdd, (chosen ? chosen->value + " " : "") + kSlowestNodes};
}

std::string gpuTypeNamedBy(const InstanceType& type, const std::vector<KindOfNode>& kinds) {
    const std::string name = ' ' + lowerCase(type.name) + ' ';
    const auto isBoundary = [&](std::size_t at) {
        return name[at] == 'x' || std::isalnum(static_cast<unsigned char>(name[at])) == 0;
    };
    std::string longest;
    for (const KindOfNode& kind : kinds) {
        const std::size_t at = name.find(lowerCase(kind.gpuType), 1), size = kind.gpuType.size();
        if (size > longest.size() && at != std::string::npos && isBoundary(at - 1) && isBoundary(at + size))
            longest = kind.gpuType;
    }
    return longest;
}

}  // namespace loom
