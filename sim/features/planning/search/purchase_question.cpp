#include "sim/features/planning/search/purchase_question.h"

#include <cassert>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/io/text/text_escape.h"
#include "sim/extension/sim_feature.h"
#include "sim/features/planning/search/added_nodes.h"
#include "sim/features/planning/subject/bounds.h"

namespace loom {
namespace {

// Each instance type in each partition that it may join. Without any, more of each of today's kinds.
std::vector<Offer> offersFor(const PlanQuestion& question) {
    const PlanSubject& subject = *question.subject;
    const Scenario& scenario = *subject.scenario;
    const std::vector<AddedNodes> steps = stepsOnOffer(subject, instanceTypesOf(scenario));
    const std::vector<KindOfNode> kinds = nodeKindsOf(*scenario.platform);
    NodePrice stated;
    stated.perHour = question.byPrices || question.currency.empty() ? 0 : question.price;
    std::vector<Offer> offers;
    for (const AddedNodes& step : steps) {
        const NodeId like = scenario.platform->find(step.like);
        const KindOfNode& kind =
            *ranges::find_if(kinds, [&](const KindOfNode& each) { return ranges::count(each.names, step.like) > 0; });
        Offer offer;
        if (step.type.cores > 0) {
            const auto isOfType = [&](const auto& each) { return each.type.name == step.type.name; };
            const std::string place =
                kind.group.empty() || ranges::count(kinds, kind.group, &KindOfNode::group) > 1 ? step.like : kind.group;
            offer = offerOf(step.type.name + (ranges::count_if(steps, isOfType) > 1 ? " (" + place + ")" : ""), step.type,
                            &*ranges::find_if(scenario.tariff->prices->nodes, isOfType));
            if (step.type.gpus > 0 && gpuTypeNamedBy(step.type, kinds) != kind.gpuType) offer.assumedGpuType = kind.gpuType;
        } else {
            offer = offerOf(steps.size() > 1 ? step.like : "", {{}, kind.cores, kind.gpus, scenario.platform->node(like).memory},
                            question.byPrices && scenario.tariff ? scenario.tariff->priceOf(like) : &stated);
            offer.isCopy = true;
            offer.isSpot = false;  // the scenario's own failures reclaim them
        }
        offer.like = step.like;
        if (ranges::count(kinds, kind.group, &KindOfNode::group) < std::ssize(kinds)) offer.partition = kind.group;
        offers.push_back(std::move(offer));
    }
    return offers;
}

// Empty if the question can be a purchase.
Message obstacleToPurchase(const PlanKeys& keys, const PlanQuestion& question) {
    const PlanSubject& subject = *question.subject;
    const bool hasBudget =
        statesKey(keys, "budget") || ranges::any_of(question.goals, [](const PlanGoal& goal) { return goal.measure.isCost(); });
    if (!question.countsMonths())
        return Message("is for a steady load without a deadline: a job log, arriving jobs, a service or pods");
    if (subject.file->autoscaling.rule) return Message("is for a fixed number of nodes, and the scenario has an autoscaler");
    if (statesKey(keys, "vary") || !question.variesOnlyNodes())
        return Message("chooses the nodes itself, so nothing else can be varied");
    if (question.objective && !question.objective->isCost() && !hasBudget)
        return Message("finds the cheapest nodes, so nothing else can be minimised unless there is a budget");
    return {};
}

// The lowest of the goals on the cost, for a month and beyond today's bill.
std::optional<double> monthlyLimitOf(const PlanQuestion& question, const PurchaseTerms& terms) {
    const PlanSubject& subject = *question.subject;
    const Scenario& scenario = *subject.scenario;
    double today = 0, least = HUGE_VAL;
    for (std::size_t n = 0; n < scenario.platform->nodeCount() && terms.keepsToday; ++n)
        if (const NodePrice* row = question.byPrices && scenario.tariff ? scenario.tariff->priceOf(NodeId(n)) : nullptr)
            today += rateOf(*row, scenario.platform->node(NodeId(n))).all * kSecondsInMonth;
    if (!question.byPrices && terms.keepsToday) today = subject.cluster.nodes * question.price * kHoursInMonth;
    for (const PlanGoal& goal : question.goals)
        if (goal.measure.isCost() && goal.wantsLess())
            least = std::min(least, goal.limit * (goal.measure.isMonthlyCost() ? 1 : kSecondsInMonth / subject.makespan));
    return std::isfinite(least) ? std::optional(std::max(0.0, least - today)) : std::nullopt;
}

Status readPurchase(const PlanKeys& keys, PlanQuestion& question) {
    const PlanSubject& subject = *question.subject;
    if (!mayAskPurchase(keys, subject)) return Done{};
    if (const Message obstacle = obstacleToPurchase(keys, question); !obstacle.empty()) {
        // A growth that the workload assumes has its own warning where it is not used.
        const char* key = keyOfPurchase(keys, ScenarioFile());
        return key != nullptr ? Status(failureAt(key, obstacle)) : Done{};
    }
    const bool hasToday = subject.statesCluster || statesKey(keys, "today") || hasClusterToday(subject);
    PurchaseTerms given{.offers = offersFor(question),
                        .currency = question.currency,
                        .today = hasToday ? subject.cluster.nodes : 0,
                        .keepsToday = hasToday,
                        .recordEnd = recordEndOf(subject),
                        .statesBegin = subject.file->begins.has_value()};
    Result<PurchaseTerms> terms = readPurchaseTerms(std::move(given), keys, *subject.file);
    if (!terms) return terms.error();
    if (terms->keepsToday) terms->today = subject.cluster.nodes;
    if (terms->growth.share > 0 && settingsOfDemand(subject, 2).empty())
        return failureAt("growth", "this workload has no rate that could grow");
    if (const std::optional<double> limit = monthlyLimitOf(question, *terms)) {
        if (!terms->isPriced()) return failureAt("goals", "a limit on the cost needs the price of a node");
        terms->budget = std::min(terms->budget.value_or(HUGE_VAL), *limit * terms->paidMonths());
    }
    ranges::erase_if(question.goals, [](const PlanGoal& goal) { return goal.measure.isCost(); });
    terms->seeksBest = terms->budget &&
                       (question.goals.empty() || question.assumesGoals || (question.objective && !question.objective->isCost()));
    question.purchase = std::move(*terms);
    return Done{};
}

Status addBudgetAsGoal(const std::string& text, PlanQuestion& question) {
    const Result<Budget> budget = parseBudget(text);
    if (!budget) return budget.error();
    if (question.countsMonths() != (budget->months > 0))
        return failure("must be %select{for the whole job, such as '50 EUR'|for a period here, such as '5000 EUR a month'}1",
                       {question.countsMonths()});
    if (question.currency.empty()) return failure("needs the price of a node%hint{; give an hourly --price}");
    if (question.assumesGoals && !question.countsMonths()) {
        question.goals.clear();
        question.assumesGoals = false;
        if (!question.objective || question.objective->isCost()) question.objective = *planMeasureOf(kPlanEnd, *question.subject);
    }
    const std::string amount = exactNumber(budget->amount / (budget->months > 0 ? budget->months : 1)) + " " + budget->currency;
    return addGoals({(budget->months > 0 ? "monthlyCost <= " : "cost <= ") + amount}, question);
}

}  // namespace

bool hasClusterToday(const PlanSubject& subject) {
    return !subject.assumesCluster || statesKey(subject.file->plan, "today") || subject.scenario->recorded != nullptr ||
           std::holds_alternative<FileReference>(subject.file->workload);
}

bool mayAskPurchase(const PlanKeys& keys, const PlanSubject& subject) {
    return !subject.ofPeople && (keyOfPurchase(keys, *subject.file) != nullptr || statesKey(keys, "budget") ||
                                 !instanceTypesOf(*subject.scenario).empty());
}

Status readPurchaseOrBudget(const PlanKeys& keys, PlanQuestion& question) {
    const PlanSubject& subject = *question.subject;
    if (Status read = readPurchase(keys, question); !read) return read;
    if (question.purchase && question.goals.empty()) {
        question.assumesGoals = true;
        return addGoals(splitAtSemicolons(usualGoal(subject)), question);
    }
    if (question.purchase || subject.ofPeople) return Done{};
    if (Status added = statesKey(keys, "budget") ? addBudgetAsGoal(keys.at("budget"), question) : Done{}; !added)
        return failureAt("budget", added.error().cause);
    const bool limitsCost = ranges::any_of(question.goals, [](const PlanGoal& goal) { return goal.measure.isCost(); });
    if (const std::string node = unpricedServerOf(subject);
        limitsCost && question.byPrices && question.sizeAxis() != nullptr && !node.empty())
        return failureAt(statesKey(keys, "budget") ? "budget" : "goals",
                         "a limit on the cost cannot be judged, because the prices have no row for node '%1'", {node});
    return Done{};
}

PlanPoint settingsOfDemand(const PlanSubject& subject, double factor) {
    for (const SimFeature& feature : simFeatures())
        if (feature.settingsOfDemand != nullptr)
            if (PlanPoint own = feature.settingsOfDemand(*subject.scenario, factor); !own.empty()) return own;
    const auto text = [](double value) { return formatNumber(value, 9); };
    if (const auto* log = std::get_if<FileReference>(&subject.file->workload);
        log != nullptr && subject.scenario->system == nullptr)
        return {{"workload.assume.demand", text(log->assume.demand.factor * factor)}};
    const auto* generator = std::get_if<Spec>(&subject.file->workload);
    if (generator == nullptr) return {};
    PlanPoint point;
    const auto scale = [&](const std::string& key, Dimension dimension, double by) {
        const Result<std::string> written = subject.variation->valueAt("workload." + key);
        const Result<double> value = written ? parseQuantity(*written, dimension) : written.error();
        if (value) point.push_back({"workload." + key, text(key == "tasks" ? std::round(*value * by) : *value * by)});
    };
    scale("gap", Dimension::time, 1 / factor);
    for (const char* key : {"per-hour", "rate"}) scale(key, Dimension::number, factor);
    // A number of jobs in a span is a rate too. Beside any rate, a stated load gives the run time.
    if (generator->find("span") != nullptr && generator->find("tasks") != nullptr) scale("tasks", Dimension::number, factor);
    if (point.empty() || generator->find("load") != nullptr) scale("load", Dimension::number, factor);
    constexpr double kUsualLoadOfJobs = 0.8;
    if (point.empty() && generator->name == "jobs") point.push_back({"workload.load", text(kUsualLoadOfJobs * factor)});
    return point;
}

PlanPoint pointOfMix(const PlanQuestion& question, const Mix& mix, double demand) {
    assert(question.purchase);
    const PlanSubject& subject = *question.subject;
    const PurchaseTerms& terms = *question.purchase;
    std::vector<AddedNodes> list;
    PlanPoint point = demand != 1 ? settingsOfDemand(subject, demand) : PlanPoint();
    std::uint32_t added = 0;
    bool isOrdered = false;
    std::vector<std::string> reclaims;
    for (std::size_t i = 0; i < mix.size(); ++i) {
        const Offer& offer = terms.offers[i];
        // The run of a service is too short to see a reclaim, so it lacks those nodes throughout.
        const std::uint32_t away = countsInstances(subject) ? offer.reclaimedOf(mix[i]) : 0, present = mix[i] - away;
        isOrdered = isOrdered || mix[i] > 0;
        if (present == 0) continue;
        const std::vector<std::string> zones = firstNodeOfEachZone(subject, offer.like);
        for (std::uint32_t zone = 0, count = static_cast<std::uint32_t>(zones.size()); zone < std::min(count, present); ++zone)
            list.push_back({zones[zone], (present + count - 1 - zone) / count, offer.isCopy ? InstanceType() : offer.size});
        added += present;
        const std::string rule = R"({"every":)" +
                                 formatNumber(offer.reclaimEvery > 0 ? offer.reclaimEvery : kAssumedReclaimTime, 15) +
                                 R"(,"nodes":)" + jsonText(offer.size.name) + '}';
        if (offer.isSpot && away == 0 && ranges::count(reclaims, rule) == 0) reclaims.push_back(rule);
    }
    for (std::size_t i = 0; i < reclaims.size(); ++i)
        point.push_back({"failures.spot." + std::to_string(subject.file->failures.spot.size() + i), reclaims[i]});
    if (!reclaims.empty() && longerSampleOf(subject, question.goals).settings.empty())
        point.append_range(longerSampleOf(subject, question.goals, true).settings);
    const bool keeps = terms.keepsToday || !isOrdered;
    point.push_back({kClusterNodes, settingText(added + (keeps ? subject.cluster.nodes : 0))});
    const bool areAllAlike = terms.offers.size() == 1 && terms.offers[0].isCopy && subject.cluster.nodeStep == 1;
    if (added > 0 && !areAllAlike)
        point.push_back({kClusterAdd, addedNodesText(list) + (keeps ? "" : std::string(" ") + kAllOfToday)});
    return question.pointWith(point);
}

}  // namespace loom
