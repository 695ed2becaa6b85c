#include "sim/features/planning/words/purchase_phrases.h"

#include <cmath>

#include "core/base/ranges.h"
#include "sim/features/planning/words/purchase_dates.h"
#include "sim/features/planning/words/sentence.h"

namespace loom {
namespace {

std::string groupedMoney(double amount) {
    std::string digits = amount == 0 ? "0" : moneyDigits(amount);
    for (auto at = static_cast<std::ptrdiff_t>(std::min(digits.find('.'), digits.size())) - 3; at > 0; at -= 3)
        digits.insert(static_cast<std::size_t>(at), ",");
    return digits;
}

// The offers of an option, the most numerous first.
std::vector<std::size_t> offersOf(const PurchaseOption& option) {
    std::vector<std::size_t> used;
    for (std::size_t i = 0; i < option.mix.size(); ++i)
        if (option.mix[i] > 0) used.push_back(i);
    std::ranges::sort(used, {}, [&](std::size_t i) { return std::pair(-1.0 * option.mix[i], i); });
    return used;
}

Message reclaimSentence(const Offer& offer) {
    return Message(
        "Each spot node of '%1' is %select{|assumed to be }3reclaimed once in %2 on average%select{|%hint{; the "
        "offer's 'reclaimEvery' sets that}}3.",
        {offer.size.name, formatStatedDuration(offer.reclaimEvery > 0 ? offer.reclaimEvery : kAssumedReclaimTime),
         offer.reclaimEvery == 0});
}

}  // namespace

Message PurchasePhrases::money(double amount) const { return Message::verbatim(groupedMoney(amount) + " " + terms_.currency); }

Message PurchasePhrases::difference(double larger, double smaller) const {
    const double shown = settingNumber(moneyDigits(larger)) - settingNumber(moneyDigits(smaller));
    return money(shown >= 100 ? shown : larger - smaller);  // smaller amounts are written with cents
}

Message PurchasePhrases::total(double amount) const {
    return terms_.horizon > 0 ? Message(Text("%1 over %2", "a cost over a time"), {money(amount), monthsPhrase(terms_.horizon)})
                              : Message(Text("%1 a %2", "cost"), {money(amount), runNoun(RunWord::month, false)});
}

Message PurchasePhrases::name(const PurchaseOption& option) const {
    Messages parts;
    for (const std::size_t i : offersOf(option)) {
        const Offer& offer = terms_.offers[i];
        parts.push_back(!offer.name.empty()
                            ? Message(offer.isCopy ? Text("%1 like %2") : Text("%1 %2"), {option.mix[i], offer.name})
                        : terms_.keepsToday ? Message("%1 more %plural{node|nodes}1", {option.mix[i]})
                                            : nodesPhrase(option.mix[i]));
    }
    return parts.empty() ? Message("do nothing") : joinMessages(parts, Text("%1 + %2"));
}

Message PurchasePhrases::action(const PurchaseOption& option) const {
    Messages bought, others;
    for (const std::size_t i : offersOf(option)) {
        const Offer& offer = terms_.offers[i];
        (offer.isBought() ? bought : others)
            .push_back(offer.name.empty() ? nodesPhrase(option.mix[i])
                       : offer.isCopy     ? Message("%1 %plural{node|nodes}1 like '%2'", {option.mix[i], offer.name})
                                          : Message("%1 '%2' %plural{node|nodes}1", {option.mix[i], offer.name}));
    }
    const Text verb = !terms_.offers.front().isCopy ? Text("rent %1")
                      : terms_.keepsToday           ? Text("add %1", "nodes")
                                                    : Text("use %1");
    const Message all = joinMessages({bought.empty() ? Message() : Message("buy %1", {joinAsList(bought)}),
                                      others.empty() ? Message() : Message(verb, {joinAsList(others)})},
                                     Text("%1 and %2", "actions"));
    if (all.empty()) return name(option);
    return terms_.keepsToday || terms_.today == 0 ? all : Message("%1 in place of today's %2", {all, terms_.today});
}

double PurchasePhrases::cores(const PurchaseOption& option) const {
    double sum = 0;
    for (const std::size_t i : offersOf(option)) sum += 1.0 * option.mix[i] * terms_.offers[i].size.cores;
    return sum;
}

Message PurchasePhrases::size(const PurchaseOption& option) const {
    if (option.isToday()) return nodesPhrase(terms_.today);
    std::uint64_t gpus = 0;
    for (const std::size_t i : offersOf(option)) gpus += std::uint64_t{option.mix[i]} * terms_.offers[i].size.gpus;
    return joinMessages({Message(Text("%1 %plural{core|cores}1", "plan"), {std::llround(cores(option))}),
                         gpus > 0 ? Message("%1 %plural{GPU|GPUs}1", {gpus}) : Message(),
                         purchase_.hasSpot(option) ? Message(Text("spot", "terms of an offer")) : Message()},
                        Text("%1, %2", "list"));
}

Message PurchasePhrases::lasting(const PurchaseOption& option, bool countsMonths) const {
    if (!option.missedFrom) return {};
    const int last = std::max(0, *option.missedFrom - 1), spread = option.latest - option.earliest;
    if (last >= purchase_.lastMonth) return Message(" until at least %1", {datePhrase(terms_, last)});
    if (last == 0) return Message(" for less than a month");
    const Message months = Message("%1 %plural{month|months}1", {last});
    if (!terms_.recordEnd)
        return Message(" for %select{|about }2%1", {months, datePhrase(terms_, last, spread) != datePhrase(terms_, last)});
    if (!countsMonths) return Message(" until %1", {datePhrase(terms_, last, spread)});
    return Message(" for %select{|about }3%1, until %2",
                   {months, datePhrase(terms_, last, spread), datePhrase(terms_, last, spread) != datePhrase(terms_, last)});
}

Messages PurchasePhrases::assumptions() const {
    Messages all;
    const auto add = [&](const Message& sentence) {
        if (ranges::count(all, sentence) == 0) all.push_back(sentence);
    };
    for (std::size_t i = 0; i < terms_.offers.size(); ++i) {
        const Offer& offer = terms_.offers[i];
        const bool isChosen = purchase_.answer().mix[i] > 0;
        if (offer.isSpot && (isChosen || (offer.reclaimEvery == 0 && purchase_.reclaimsMatter))) add(reclaimSentence(offer));
        if (isChosen && !offer.isCopy && !offer.partition.empty())
            add(Message("'%1' joins the partition '%2'.", {offer.name, offer.partition}));
        if (isChosen && !offer.assumedGpuType.empty())
            add(Message("'%1' is assumed to have the GPU type '%2'.", {offer.size.name, offer.assumedGpuType}));
        if (isChosen && offer.price > 0 && offer.monthsOfLife() + 1e-6 < terms_.horizon)
            add(Message("'%1' is bought again after its lifetime of %2, which ends before the horizon.",
                        {offer.size.name, monthsPhrase(static_cast<int>(std::lround(offer.monthsOfLife())))}));
        if (offer.price > 0 && offer.lifetime == 0)
            add(Message("An offer without a lifetime is assumed to last %1.",
                        {monthsPhrase(static_cast<int>(kAssumedLifetime))}));
    }
    if (terms_.assumesHorizon)
        add(Message("The horizon of %1 is assumed%hint{; --horizon sets yours}.", {monthsPhrase(terms_.horizon)}));
    return all;
}

Message PurchasePhrases::rangeSentence() const {
    const PurchaseOption& answer = purchase_.answer();
    if (!answer.outcome.enough || terms_.seeksBest) return {};
    if (answer.missedFrom && answer.earliest < *answer.missedFrom)
        return answer.earliest == 0 ? Message("At the worse end of the model's range, the goal is missed from the start.")
                                    : Message("At the worse end of the model's range, the goal is missed from %1.",
                                              {datePhrase(terms_, answer.earliest)});
    return answer.outcome.enoughAtWorst ? Message() : Message("At the worse end of the model's range, the goal is missed.");
}

Message PurchasePhrases::priceSentence() const {
    if (!purchase_.priceRise) return {};
    const auto& [offer, share, cheaper] = *purchase_.priceRise;
    return Message("If all costs of '%1' are %2 % higher, the option '%3' is cheaper.",
                   {terms_.offers[offer].name, std::lround(100 * share), name({cheaper})});
}

Message PurchasePhrases::orderSentence() const {
    const PurchaseOption& answer = purchase_.answer();
    Messages items;
    for (const std::size_t i : offersOf(answer))
        if (const Offer& offer = terms_.offers[i]; offer.price > 0)
            items.push_back(Message("%1 × %2", {answer.mix[i], money(offer.price)}));
    if (items.empty()) return {};
    return Message("The order is for %1 now (%2)%select{|, and then %4 a month}3.",
                   {money(answer.price), joinMessages(items, Text("%1 + %2")), answer.monthly > 0, money(answer.monthly)});
}

Messages PurchasePhrases::method() const {
    Messages all;
    if (terms_.growth.share > 0)
        all.push_back(
            Message("The load grows %1, to %2 times today's after %3. %select{Months count from now|Dates count from the end of "
                    "the record, in %5|Dates count from %5}4.",
                    {growthPhrase(terms_.growth), formatNumber(terms_.growth.factorAfter(terms_.horizon), 3),
                     monthsPhrase(terms_.horizon),
                     !terms_.recordEnd    ? 0
                     : terms_.statesBegin ? 2
                                          : 1,
                     datePhrase(terms_, 0)}));
    for (const Offer& offer : terms_.offers)
        if (offer.isSpot && offer.reclaimEvery == 0 && !purchase_.reclaimsMatter)
            all.push_back(joinSentences({reclaimSentence(offer), Message("No cheaper mix was found without reclaims either.")}));
    if (terms_.budget) all.push_back(Message("The budget is %1.", {total(*terms_.budget)}));
    if (!terms_.isPriced()) return all;
    all.push_back(Message(
        "The costs are those of the new nodes alone. They are paid from the first month on, and rents for 730 hours a month."));
    if (ranges::any_of(terms_.offers, [](const Offer& offer) { return offer.price > 0; }))
        all.push_back(
            Message("A purchase price counts in full, and again whenever the lifetime ends before the horizon. There is no "
                    "interest and no resale."));
    if (const PurchaseOption* rental = purchase_.rental();
        ranges::any_of(purchase_.options, [&](const auto& each) { return purchase_.breakEven(each).has_value(); }))
        all.push_back(
            Message("The break-even is the time from which on a purchase has cost less than renting %1. It leaves out "
                    "replacements after the horizon.",
                    {name(*rental)}));
    if (purchase_.isExhaustive && terms_.offers.size() > 1 && !terms_.seeksBest && purchase_.meetsGoals() &&
        !purchase_.answer().isToday())
        all.push_back(Message("Every cheaper mix of the offers misses the goal, or is part of one that does."));
    return all;
}

}  // namespace loom
