#include "sim/features/planning/packing/pod_purchase.h"

#include <cmath>
#include <numeric>

#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/features/jobs/packing/changed_packing.h"
#include "sim/features/planning/words/purchase_dates.h"
#include "sim/features/planning/words/purchase_summary.h"

namespace loom {
namespace {

class PodPurchase {
public:
    PodPurchase(const PodQuestion& question, PodSnapshot snapshot, std::vector<std::uint32_t> types, const PurchaseTerms& terms,
                const Progress& progress)
        : question_(question), snapshot_(std::move(snapshot)), types_(std::move(types)), terms_(terms), progress_(progress) {}

    void write(const Message& source, bool listsNodes, PodStudy& study) const {
        const Purchase purchase =
            choosePurchase(terms_, {[&](const Mix& mix, double demand) { return outcomeOf(mix, demand, true); }, roughCores(),
                                    kPodsOfAllPackings / (1 + snapshot_.podNames.size()), true,
                                    [&](const Mix& mix, double demand) { return outcomeOf(mix, demand, false); }});
        const Mix& mix = purchase.answer().mix;
        PodSnapshot chosen = snapshotAt(mix, terms_.growth.factorAfter(terms_.horizon));
        const PodPacking packing = packPods(chosen.problem, progress_);
        const std::size_t stranded = question_.losesZone ? 0 : leftAfterLoss(withoutReclaimed(chosen.problem, mix), progress_);
        for (std::uint32_t& most : chosen.problem.mostAdded) most = most > 0 || purchase.answer().isToday() ? kNoPlace : 0;
        if (purchase.answer().isToday()) chosen.problem.isAddable = snapshot_.problem.isAddable;
        const PodAnswer answer = podAnswerOf(std::move(chosen), packing, progress_);

        PodQuestion asked = question_;
        asked.sizes = {nodesOf(purchase.answer())};
        asked.lostNodes = 0;
        asked.losesZone = false;
        asked.price.reset();
        reportOnPods(asked, answer, study);
        const Message lost =
            question_.losesZone ? Message("a zone") : Message("%plural{a node|%1 nodes}1", {std::max(1U, question_.lostNodes)});
        PurchaseWording wording{
            .goals = {Message("holds all pods%select{| after the loss of %2}1", {question_.hasLoss(), lost})}};
        if (purchase.meetsGoals())
            wording.clause = Message("; that %select{does not bear|bears}1 the loss of %2", {stranded == 0, lost});
        // The loss is judged at the horizon, which need not be the date that the first line has named.
        if (purchase.meetsGoals() && terms_.growth.share > 0 && !question_.hasLoss())
            wording.clause = Message("; that %select{does not bear|bears}1 the loss of %2 %select{in|until at least}1 %3",
                                     {stranded == 0, lost, datePhrase(terms_, terms_.horizon)});
        if (question_.losesZone && !purchase.answer().isToday())
            wording.gravest.push_back(Message("The new nodes of each type must be spread evenly over the zones."));
        wording.frame = {.metricTitle = Text("number of pods left over"),
                         .unit = MeasureUnit::count,
                         .goal = 0,
                         .risks = risksOfPacking(
                             question_, answer,
                             ranges::none_of(purchase.options, [](const PurchaseOption& each) { return each.outcome.enough; })),
                         .source = source};
        if (purchase.meetsGoals() && stranded > 0)
            wording.frame.risks.insert(
                wording.frame.risks.begin(),
                Message("If a node is lost%select{| at the horizon}2%select{| while spot nodes are reclaimed}3, "
                        "up to %1 %plural{pod has|pods have}1 no place%select{| within the goal on utilisation}4"
                        "%hint{; --fail 'a node crashes at 1 s' plans for that}.",
                        {stranded, terms_.growth.share > 0, purchase.hasSpot(purchase.answer()), question_.usableShare < 1}));
        if (!purchase.meetsGoals())
            wording.gravest.push_back(Message(
                "The packing leaves as few pods over as it can find, so these are often the largest; another may leave fewer."));
        if (!terms_.keepsToday && terms_.today > 0)
            wording.frame.risks.push_back(
                Message("Rented nodes take the place of today's%hint{; --today keep adds them instead}."));
        if (listsNodes && !terms_.offers.front().isCopy)
            wording.frame.risks.push_back(
                Message("A new node is taken to reserve as much for the system as today's are known to, and to have their labels "
                        "and taints."));
        study.summary = summaryOf(purchase, wording);
        study.met = purchase.meetsGoals();
        ReportSection said;
        said.lines({Message::verbatim(capitalised(study.summary.answer)), study.summary.trust});
        said.data = std::move(study.report.front().data);
        replaceData(purchase, study.summary, said.data);
        study.report = {said, purchaseSection(study.summary), study.report.back()};
        keepSummary(study.summary, Message::verbatim(capitalised(study.summary.answer)), study.keys);
    }

private:
    // The cores that the pods need today, roughly.
    [[nodiscard]] double roughCores() const {
        double cores = snapshot_.requested[kPodCpu] / 1000 + snapshot_.requested[kPodMemory] / kBytesOfGib +
                       0.1 * static_cast<double>(snapshot_.podNames.size());
        cores *= question_.demand.total();
        // Under a topology spread, a further node may help only once each zone has its spares.
        for (const Offer& offer : terms_.offers)
            if (snapshot_.problem.countsLostNodes())
                cores =
                    std::max(cores, static_cast<double>(snapshot_.problem.zones) * (question_.lostNodes + 1) * offer.size.cores);
        return cores;
    }

    [[nodiscard]] std::uint32_t nodesOf(const PurchaseOption& option) const {
        return std::accumulate(option.mix.begin(), option.mix.end(), terms_.keepsToday || option.isToday() ? terms_.today : 0);
    }

    [[nodiscard]] PodSnapshot snapshotAt(const Mix& mix, double demand) const {
        PodSnapshot grown = withDemand(snapshot_, demand * question_.demand.total());
        grown.problem = withAddedTypes(std::move(grown.problem), types_, mix, terms_.keepsToday || std::ranges::max(mix) == 0);
        return grown;
    }

    [[nodiscard]] PackingProblem withoutReclaimed(PackingProblem problem, const Mix& mix) const {
        for (std::size_t i = 0; i < mix.size(); ++i)
            if (terms_.offers[i].isSpot) problem.mostAdded[types_[i]] -= terms_.offers[i].reclaimedOf(mix[i]);
        return problem;
    }

    // The pods need a place while reclaimed nodes are away.
    [[nodiscard]] MixOutcome outcomeOf(const Mix& mix, double demand, bool reclaims) const {
        if (progress_.cancelled()) return {true, true, true};
        if (demand * question_.demand.total() * static_cast<double>(snapshot_.podNames.size()) > kMaxPackedPods)
            return {.value = {HUGE_VAL, HUGE_VAL, HUGE_VAL},
                    .strain = HUGE_VAL,
                    .cause = Message("more than %1 pods", {kMaxPackedPods})};
        PodSnapshot grown = snapshotAt(mix, demand);
        if (reclaims) grown.problem = withoutReclaimed(std::move(grown.problem), mix);
        const auto left = static_cast<double>(podsLeftOver(grown.problem, question_, progress_) + grown.unfit);
        return {left == 0, left == 0, left == 0, {left, left, left}, left};
    }

    // The cells are the options. Their costs are those of the new nodes, for an hour and for a month.
    void replaceData(const Purchase& purchase, const PlanSummary& summary, ReportValue& data) const {
        ReportValue cells = ReportValue::list();
        for (std::size_t i = 0; i < purchase.options.size(); ++i) {
            const PurchaseOption& option = purchase.options[i];
            if (i > 0 && option.isToday() && !terms_.keepsToday) continue;
            const double monthly = terms_.isPriced() ? option.total / terms_.paidMonths() : nodesOf(option) * kHoursInMonth;
            ReportValue cell = data["answer"];
            const int met = option.outcome.enough ? 1 : 0;
            cell.merge(ReportValue::object({{kClusterNodes, nodesOf(option)},
                                            {"nodes", nodesOf(option)},
                                            {"verdict", summary.purchase->verdicts[i]},
                                            {"enough", option.outcome.enough},
                                            {"frontier", i == 0},
                                            {"met", met},
                                            {"share", 1.0 * met},
                                            {"shareLow", 1.0 * met},
                                            {"shareHigh", 1.0 * met},
                                            {"objective", monthly},
                                            {kPlanCost, monthly / kHoursInMonth},
                                            {kPlanMonthlyCost, monthly}}));
            cells.add(cell);
            if (i == 0) data["answer"] = cell;
        }
        data.merge(ReportValue::object({{"sentence", Message::verbatim(capitalised(summary.answer))},
                                        {"met", purchase.meetsGoals()},
                                        {"minimise", kPlanMonthlyCost},
                                        {"currency", terms_.isPriced() ? terms_.currency : ReportValue()},
                                        {"notes", summary.warnings}}));
        data["cells"] = cells;
    }

    const PodQuestion& question_;
    PodSnapshot snapshot_;
    std::vector<std::uint32_t> types_;  // by offer
    const PurchaseTerms& terms_;
    const Progress& progress_;
};

}  // namespace

Offer offerOfType(const PodQuestion& question, const PodSnapshot& snapshot, std::uint32_t type) {
    const InstanceType& size = snapshot.typeSizes[type];
    NodePrice stated;
    stated.perHour = question.price ? question.price->amount : 0;
    const NodePrice* row = &stated;
    const auto fits = [&](const std::string& word) { return fitsPattern(word, size.name); };
    if (const std::optional<PriceList>& list = question.prices.list)
        for (auto each = list->nodes.rbegin(); each != list->nodes.rend(); ++each)
            if (each->kind.on.empty() || ranges::any_of(each->kind.on, fits)) row = &*each;
    Offer offer = offerOf(snapshot.typeNames[type], size, row);
    offer.isCopy = true;
    return offer;
}

Status studyPodPurchase(PodQuestion question, const PodInput& input, const ScenarioFile& file, const Progress& progress,
                        PodStudy& study) {
    const std::optional<PriceList>& prices = question.prices.list;
    PurchaseTerms given{.offers = prices ? offersIn(*prices) : std::vector<Offer>(),
                        .currency = prices                                                ? prices->currency
                                    : question.price && !question.price->currency.empty() ? question.price->currency
                                                                                          : "EUR",
                        .recordEnd = input.pods.latest};
    std::vector<InstanceType> sizes;
    sizes.reserve(given.offers.size());
    for (const Offer& offer : given.offers) sizes.push_back(offer.size);
    Result<PodSnapshot> snapshot = input.snapshot({}, sizes);
    if (!snapshot) return snapshot.error();
    const PackingProblem& problem = snapshot->problem;
    std::vector<std::uint32_t> types;
    for (auto type = static_cast<std::uint32_t>(sizes.empty() ? 0 : problem.types - sizes.size()); type < problem.types; ++type) {
        if (sizes.empty() &&
            ranges::none_of(problem.kinds, [&](const PodNodeKind& kind) { return kind.type == type && !kind.isControlPlane; }))
            continue;
        if (sizes.empty()) given.offers.push_back(offerOfType(question, *snapshot, type));
        types.push_back(type);
    }
    if (types.empty()) return failure("the list has no worker that further nodes could copy").in(input.nodes.file);
    if (sizes.empty() && types.size() == 1) given.offers[0].name.clear();
    given.today = problem.workers(problem.listed);
    given.keepsToday = given.today > 0 && (sizes.empty() ? !question.limitsBill : ranges::any_of(given.offers, &Offer::isBought));
    Result<PurchaseTerms> terms = readPurchaseTerms(std::move(given), question.purchaseKeys, file);
    if (!terms) return terms.error();
    if (question.limitsBill && terms->keepsToday && terms->today > 0)
        return failureAt("goals",
                         "a goal on the cost covers the whole cluster, but here only the new nodes are priced%hint{; give their "
                         "--budget, or --today replace}");
    const Message source =
        joinSentences({sourceOfPods(input, *snapshot),
                       prices ? sourceOfPrices(*prices, file.billing.prices, question.prices.warnings) : Message()});
    PodPurchase(question, std::move(*snapshot), std::move(types), *terms, progress)
        .write(source, !input.nodes.listed.empty(), study);
    return Done{};
}

}  // namespace loom
