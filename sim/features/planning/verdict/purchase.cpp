#include "sim/features/planning/verdict/purchase.h"

#include <cassert>
#include <cmath>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"

namespace loom {
namespace {

constexpr std::size_t kTrialsOfStep = 25, kMaxStepsOfCurve = 12;  // a curve gets a step for so many affordable trials
constexpr std::size_t kRunsOfWalkedMonth = 6;                     // a date is sought in one step for so many affordable runs
constexpr int kStepsOfHeadroom = 100;                             // up to twice the load
constexpr std::size_t kRunsToRaisePrices = 100;
constexpr double kCoresOfGpu = 16;  // nodes without a price are compared by their cores

class PurchaseChoice {
public:
    PurchaseChoice(const PurchaseTerms& terms, const PurchaseJudge& judge)
        : terms_(terms), judge_(judge), demand_(terms.growth.factorAfter(terms.horizon)), made_{terms} {}

    Purchase choose() {
        chooseOptions();
        if (terms_.today > 0) made_.now = outcomeOf(Mix(terms_.offers.size()), 1);
        const PurchaseOption& answer = made_.answer();
        if (terms_.isPriced() && terms_.offers.size() > 1 && !terms_.seeksBest && made_.meetsGoals() &&
            judge_.affordableRuns >= kRunsToRaisePrices)
            raisePrices();
        if (terms_.isPriced() && !terms_.seeksBest && made_.meetsGoals() && judge_.withoutReclaims) weighReclaims();
        if (terms_.growth.share > 0) {
            dateOptions();
        } else if (answer.outcome.enough && judge_.canGrow && !terms_.seeksBest) {
            const auto demandAt = [](int step) { return 1 + 1.0 * step / kStepsOfHeadroom; };
            made_.headroom = demandAt(
                firstMiss(0, kStepsOfHeadroom + 1, [&](int step) { return outcomeOf(answer.mix, demandAt(step)).enough; }) - 1);
        }
        return std::move(made_);
    }

private:
    const MixOutcome& outcomeOf(const Mix& mix, double demand) {
        const auto [known, isNew] = outcomes_.try_emplace({mix, demand});
        return isNew ? known->second = judge_.outcome(mix, demand) : known->second;
    }

    void addOption(const Mix& mix) {
        if (ranges::count(made_.options, mix, &PurchaseOption::mix) > 0) return;
        PurchaseOption option{.mix = mix, .outcome = outcomeOf(mix, demand_)};
        for (std::size_t i = 0; i < mix.size(); ++i) {
            option.price += mix[i] * terms_.offers[i].price;
            option.monthly += mix[i] * terms_.offers[i].monthly;
        }
        option.total = made_.costOver(option, terms_.paidMonths());
        made_.options.push_back(std::move(option));
    }

    [[nodiscard]] std::vector<MixOffer> mixOffers() const {
        std::vector<MixOffer> all;
        for (const Offer& offer : terms_.offers) {
            const double cores = std::max(1U, offer.size.cores);
            all.push_back({terms_.isPriced() ? offer.costOver(terms_.paidMonths()) : cores + kCoresOfGpu * offer.size.gpus,
                           static_cast<std::uint32_t>(std::clamp(std::ceil(judge_.cores * demand_ / cores), 2.0, 1e6)), cores});
        }
        return all;
    }

    void chooseOptions() {
        const Mix nothing(terms_.offers.size());
        MixSearch search(
            mixOffers(), [&](const Mix& mix) { return outcomeOf(mix, demand_); }, judge_.affordableRuns);
        const bool mayKeep = terms_.today > 0 && terms_.keepsToday;
        const std::optional<Mix> cheapest = mayKeep && outcomeOf(nothing, demand_).enough ? nothing : search.cheapest();
        std::optional<Mix> chosen = cheapest;
        const double budget = terms_.budget.value_or(HUGE_VAL);
        if (terms_.seeksBest || (terms_.budget && (!cheapest || search.costOf(*cheapest) > budget * (1 + 1e-9)))) {
            chosen = search.bestWithin(budget);
            // A cluster that is to be replaced does not compete for the best use of a budget, since its own bill is not known.
            const MixOutcome* kept = terms_.today > 0 ? &outcomeOf(nothing, demand_) : nullptr;
            if (chosen && kept != nullptr && (mayKeep || !terms_.seeksBest) &&
                (kept->cause.empty() || !outcomeOf(*chosen, demand_).cause.empty()) &&
                ((kept->enough && !terms_.seeksBest) || kept->strain <= outcomeOf(*chosen, demand_).strain))
                chosen = nothing;
        }
        addOption(chosen ? *chosen : terms_.today > 0 ? nothing : cheapest ? *cheapest : search.alone(0));
        if (cheapest && *cheapest != nothing && !terms_.seeksBest) addOption(*cheapest);
        for (std::size_t offer = 0; offer < nothing.size(); ++offer) {
            Mix mix = search.alone(offer);
            if (terms_.seeksBest) mix[offer] = mostWorthBuying(offer, budget);
            addOption(mix);
        }
        if (!terms_.seeksBest && cheapest && *cheapest != nothing) addCheapestOfEachWay();
        const PurchaseOption answer = made_.answer();
        stableSort(made_.options, {}, [&](const PurchaseOption& option) {
            return std::tuple(option.mix != answer.mix, !option.outcome.enough && !terms_.seeksBest, search.costOf(option.mix));
        });
        if (terms_.today > 0) addOption(nothing);
        made_.isExhaustive = search.isExhaustive();
    }

    void raisePrices() {
        const Mix& own = made_.answer().mix;
        for (const double share : {0.02, 0.05, 0.1, 0.25})
            for (std::size_t offer = 0; offer < own.size(); ++offer) {
                if (own[offer] == 0) continue;
                std::vector<MixOffer> offers = mixOffers();
                offers[offer].cost *= 1 + share;
                MixSearch search(
                    offers, [&](const Mix& mix) { return outcomeOf(mix, demand_); }, judge_.affordableRuns / 10);
                const Mix cheapest = search.cheapest().value_or(own);
                if (cheapest[offer] >= own[offer] || search.costOf(cheapest) >= search.costOf(own)) continue;
                made_.priceRise = {offer, share, cheapest};
                return;
            }
    }

    // Only a rate that is assumed is in doubt, and one of the answer's own nodes always matters.
    void weighReclaims() {
        const auto hasSpot = [&](const Mix& mix) { return made_.hasSpot({mix}); };
        if (hasSpot(made_.answer().mix) ||
            ranges::none_of(terms_.offers, [](const Offer& offer) { return offer.isSpot && offer.reclaimEvery == 0; }))
            return;
        made_.reclaimsMatter = false;
        if (made_.answer().isToday()) return;
        MixSearch search(
            mixOffers(),
            [&](const Mix& mix) { return hasSpot(mix) ? judge_.withoutReclaims(mix, demand_) : outcomeOf(mix, demand_); },
            judge_.affordableRuns);
        const std::optional<Mix> cheapest = search.cheapest();
        made_.reclaimsMatter = cheapest && hasSpot(*cheapest) && search.costOf(*cheapest) < search.costOf(made_.answer().mix);
    }

    // Zero for the offers that a search has left out.
    [[nodiscard]] Mix wholeMix(const std::vector<std::size_t>& offers, const Mix& part) const {
        Mix mix(terms_.offers.size());
        for (std::size_t i = 0; i < offers.size(); ++i) mix[offers[i]] = part[i];
        return mix;
    }

    // `offers` must outlive the search.
    MixSearch searchAmong(const std::vector<std::size_t>& offers, std::size_t runs) {
        std::vector<MixOffer> chosen;
        chosen.reserve(offers.size());
        for (const std::size_t offer : offers) chosen.push_back(mixOffers()[offer]);
        return {chosen, [this, &offers](const Mix& part) { return outcomeOf(wholeMix(offers, part), demand_); }, runs};
    }

    // Buying is compared with renting by the cheapest mix of each. Spot nodes count only where nothing else can be rented.
    void addCheapestOfEachWay() {
        std::vector<std::size_t> bought, rented, spot;
        for (std::size_t i = 0; i < terms_.offers.size(); ++i)
            (terms_.offers[i].isBought() ? bought : terms_.offers[i].isSpot ? spot : rented).push_back(i);
        if (bought.empty() || bought.size() == terms_.offers.size()) return;
        for (const std::vector<std::size_t>* offers : {&bought, rented.empty() ? &spot : &rented})
            if (const std::optional<Mix> part =
                    offers->size() > 1 ? searchAmong(*offers, judge_.affordableRuns / 2).cheapest() : std::nullopt)
                addOption(wholeMix(*offers, *part));
    }

    // The least number that does as well as all that the budget buys; 1 if it buys none.
    std::uint32_t mostWorthBuying(std::size_t offer, double budget) {
        const std::vector<std::size_t> alone{offer};
        return searchAmong(alone, 0).bestWithin(budget).value_or(Mix{1})[0];
    }

    // Bisects between a step that is known to hold and one that is known, or taken, to miss.
    static int firstMiss(int holds, int misses, const Function<bool(int)>& test) {
        while (misses - holds > 1) (test((holds + misses) / 2) ? holds : misses) = (holds + misses) / 2;
        return misses;
    }

    // The search begins at the horizon, so that the date agrees with the verdict. A wait rises unevenly with the load, so it
    // walks through the months in the shortest steps that are affordable.
    int missedFrom(const Mix& mix, const Growth& growth, bool MixOutcome::*verdict) {
        const auto holds = [&](int month) {
            const double demand = growth.factorAfter(month);
            return demand <= kMaxGrowthFactor && outcomeOf(mix, demand).*verdict;
        };
        const bool lasts = holds(terms_.horizon);
        if (!lasts && !holds(0)) return 0;
        const int first = lasts ? terms_.horizon : 0, last = lasts ? made_.lastMonth : terms_.horizon;
        const std::size_t walks =
            judge_.affordableRuns / kRunsOfWalkedMonth / std::max<std::size_t>(1, made_.answer().outcome.runs);
        const int stride = 1 + (last - first) / static_cast<int>(std::clamp<std::size_t>(walks, 1, 1000));
        for (int month = first; month < last; month += stride)
            if (const int next = std::min(last, month + stride); !holds(next)) return firstMiss(month, next, holds);
        return last + 1;
    }

    void dateOptions() {
        const int horizon = terms_.horizon;
        made_.lastMonth = horizon + std::max(6, 2 * horizon / 3);
        while (terms_.growth.factorAfter(made_.lastMonth) > kMaxGrowthFactor) --made_.lastMonth;
        const int steps = static_cast<int>(std::clamp<std::size_t>(
            judge_.affordableRuns / kTrialsOfStep / std::max<std::size_t>(1, made_.answer().outcome.runs), 1, kMaxStepsOfCurve));
        for (std::size_t i = 0; i < made_.options.size(); ++i) {
            PurchaseOption& option = made_.options[i];
            if (i > 0 && !option.isToday() && (i + 1 >= kMaxDatedOptions || made_.isHopeless(option))) continue;
            const int month = option.missedFrom.emplace(missedFrom(option.mix, terms_.growth, &MixOutcome::enough));
            const bool hasRange = i == 0 || option.isToday();
            option.earliest =
                hasRange ? std::min(month, missedFrom(option.mix, terms_.growth, &MixOutcome::enoughAtWorst)) : month;
            option.latest = hasRange ? std::max(month, missedFrom(option.mix, terms_.growth, &MixOutcome::enoughAtBest)) : month;
            for (int step = 0; step <= steps; ++step)
                outcomeOf(option.mix, terms_.growth.factorAfter(std::floor(1.0 * step * made_.lastMonth / steps)));
            for (int each = 0; each <= made_.lastMonth; ++each)
                if (const auto known = outcomes_.find({option.mix, terms_.growth.factorAfter(each)}); known != outcomes_.end())
                    option.curve[each] = known->second.cause.empty() ? known->second.value.value : HUGE_VAL;
        }
        const int month = made_.answer().missedFrom.value_or(0);
        if (month == 0 || terms_.seeksBest) return;
        // Random runs may miss at a load below one that the answer is said to bear.
        const Growth faster = terms_.growth.halfAsFastAgain();
        int sooner = missedFrom(made_.answer().mix, faster, &MixOutcome::enough);
        while (sooner < month && faster.factorAfter(sooner) <= terms_.growth.factorAfter(month - 1)) ++sooner;
        made_.missedIfFaster = std::min(month, sooner);
    }

    const PurchaseTerms& terms_;
    const PurchaseJudge& judge_;
    double demand_;  // at the horizon
    Purchase made_;
    std::map<std::pair<Mix, double>, MixOutcome> outcomes_;
};

}  // namespace

const PurchaseOption* Purchase::today() const {
    const auto found = ranges::find_if(options, &PurchaseOption::isToday);
    return found == options.end() ? nullptr : &*found;
}

bool Purchase::isWithinBudget(const PurchaseOption& option) const {
    return option.total <= terms.budget.value_or(HUGE_VAL) * (1 + 1e-9);
}

bool Purchase::buys(const PurchaseOption& option) const {
    for (std::size_t i = 0; i < option.mix.size(); ++i)
        if (option.mix[i] > 0 && terms.offers[i].isBought()) return true;
    return false;
}

bool Purchase::hasSpot(const PurchaseOption& option) const {
    for (std::size_t i = 0; i < option.mix.size(); ++i)
        if (option.mix[i] > 0 && terms.offers[i].isSpot) return true;
    return false;
}

const PurchaseOption* Purchase::rental() const {
    const auto rankOf = [&](const PurchaseOption& option) {
        return std::tuple(!option.outcome.enough || buys(option) || option.monthly == 0, hasSpot(option), option.total);
    };
    const PurchaseOption& best = *std::ranges::min_element(options, {}, rankOf);
    return std::get<0>(rankOf(best)) ? nullptr : &best;
}

std::optional<double> Purchase::breakEven(const PurchaseOption& option) const {
    const PurchaseOption* rented = rental();
    if (rented == nullptr || !buys(option) || !option.outcome.enough || terms.seeksBest) return std::nullopt;
    double end = HUGE_VAL;  // of the first lifetime that reaches the horizon
    for (std::size_t i = 0; i < option.mix.size(); ++i)
        if (const double life = terms.offers[i].monthsOfLife(); option.mix[i] > 0 && terms.offers[i].isBought())
            end = std::min(end, life * std::ceil(terms.paidMonths() / life - 1e-6));
    const auto isCheaperAfter = [&](double months) { return costOver(option, months) <= costOver(*rented, months) * (1 + 1e-9); };
    double months = std::floor(end + 1e-6);
    if (!isCheaperAfter(months)) return HUGE_VAL;
    while (months > 1 && isCheaperAfter(months - 1)) --months;
    return months;
}

double Purchase::costOver(const PurchaseOption& option, double months) const {
    double sum = 0;
    for (std::size_t i = 0; i < option.mix.size(); ++i) sum += option.mix[i] * terms.offers[i].costOver(months);
    return sum;
}

std::vector<double> Purchase::costByYear() const {
    const int months = terms.horizon > 0 ? terms.horizon : 12;
    std::vector<double> years;
    for (int month = 0; month < months; month += 12)
        years.push_back(costOver(answer(), std::min(months, month + 12)) - costOver(answer(), month));
    return years;
}

Purchase choosePurchase(const PurchaseTerms& terms, const PurchaseJudge& judge) {
    assert(!terms.offers.empty());
    return PurchaseChoice(terms, judge).choose();
}

}  // namespace loom
