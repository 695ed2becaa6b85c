#include "sim/features/planning/words/purchase_summary.h"

#include <cassert>
#include <cmath>
#include <filesystem>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/features/readers/table/offer_sheet.h"
#include "sim/features/planning/words/purchase_dates.h"
#include "sim/features/planning/words/purchase_phrases.h"
#include "sim/features/planning/words/sentence.h"

namespace loom {
namespace {

class PurchaseSummarizer {
public:
    PurchaseSummarizer(const Purchase& purchase, const PurchaseWording& wording)
        : purchase_(purchase),
          terms_(purchase.terms),
          answer_(purchase.answer()),
          wording_(wording),
          goal_(joinAsList(wording.goals)),
          say_(purchase),
          made_(wording.frame) {}

    PlanSummary summary() {
        made_.axis = PlanSummary::Axis::costs;
        made_.currency = terms_.currency;
        made_.sizeTitle = terms_.isPriced() ? Message("%1 in %2", {totalTitle(), terms_.currency}) : Text("added cores");
        PurchaseSummary shown{purchase_};
        for (const PurchaseOption& option : purchase_.options) {
            const PlanVerdict verdict = !option.outcome.enough || !purchase_.isWithinBudget(option) ? PlanVerdict::misses
                                        : option.outcome.enoughAtWorst                              ? PlanVerdict::sure
                                                                                                    : PlanVerdict::likely;
            const bool isHopeless = purchase_.isHopeless(option);
            if (!isHopeless)
                made_.points.push_back({terms_.isPriced() ? option.total : say_.cores(option),
                                        {},
                                        say_.name(option),
                                        option.outcome.value,
                                        terms_.isPriced() ? say_.total(option.total) : Message(),
                                        verdict,
                                        shown.names.size()});
            const Offer& first =
                terms_.offers[static_cast<std::size_t>(std::ranges::max_element(option.mix) - option.mix.begin())];
            shown.names.push_back(!isHopeless          ? say_.name(option)
                                  : first.name.empty() ? Message("more nodes")
                                                       : Message::verbatim(first.name));
            shown.sizes.push_back(isHopeless ? Message() : say_.size(option));
        }
        made_.options = {{say_.action(answer_), made_.points.front()}};
        stableSort(made_.points, {}, &SummaryPoint::size);
        for (const PurchaseOption& option : purchase_.options)
            shown.verdicts.push_back(withFigureOfMiss(verdictOn(option), option.outcome));
        made_.answer = Message("%1%2.", {decision(), wording_.clause});
        made_.trust = joinSentences(explanation());
        addRisks();
        if (advises()) shown.order = say_.orderSentence();
        if (!shown.order.empty()) made_.warnings.insert(made_.warnings.begin(), shown.order);
        shown.offers = offersTable(shown);
        if (terms_.isPriced() && !answer_.isToday() && advises()) shown.years = yearsTable();
        made_.purchase = std::make_shared<const PurchaseSummary>(std::move(shown));
        return std::move(made_);
    }

private:
    [[nodiscard]] bool grows() const { return terms_.growth.share > 0; }
    // The value of a load that piles up depends on how long it was simulated.
    [[nodiscard]] Message value(const MixOutcome& outcome) const {
        return outcome.cause.empty() || !std::isfinite(outcome.value.value) ? Message::verbatim(made_.valueText(outcome.value))
                                                                            : Message(Text("overloaded", "verdict"));
    }
    [[nodiscard]] Message withFigureOfMiss(Message text, const MixOutcome& outcome) const {
        if (outcome.enough || !outcome.cause.empty() || !wording_.figureOfMiss) return text;
        if (const Message figure = wording_.figureOfMiss(outcome); !figure.empty())
            text += Message(Text(" (%1)", "plan"), {figure});
        return text;
    }
    // Otherwise the answer is only the last size that was tried.
    [[nodiscard]] bool advises() const { return answer_.outcome.enough || terms_.budget; }
    [[nodiscard]] Message totalTitle() const {
        return terms_.horizon > 0 ? Message("total over %1", {monthsPhrase(terms_.horizon)}) : Text("cost a month");
    }
    // The cheapest option that meets the goals, whatever the budget; may be null.
    [[nodiscard]] const PurchaseOption* cheapestEnough() const {
        const auto found =
            ranges::find_if(purchase_.options, [](const PurchaseOption& each) { return each.outcome.enough && !each.isToday(); });
        return found == purchase_.options.end() ? nullptr : &*found;
    }

    [[nodiscard]] Message todayClause() const {
        const PurchaseOption* today = purchase_.today();
        if (today == nullptr || !purchase_.now) return {};
        const Message nodes = nodesPhrase(terms_.today);
        if (!purchase_.now->enough) return Message("today's cluster of %1 misses the goal already", {nodes});
        return Message("today's cluster of %1 %2%3", {nodes, goal_, say_.lasting(*today, true)});
    }

    [[nodiscard]] Message decision() const {
        Message action = say_.action(answer_);
        const Message cost = say_.total(answer_.total);
        if (terms_.seeksBest && purchase_.isWithinBudget(answer_) && !answer_.isToday())
            return !answer_.outcome.cause.empty()
                       ? Message("%1: %2", {action, cost})
                       : Message("%1 for %2: the %3 is then %4", {action, cost, made_.metricTitle, value(answer_.outcome)});
        if (terms_.seeksBest)
            return ranges::any_of(purchase_.options,
                                  [&](const auto& each) { return !each.isToday() && purchase_.isWithinBudget(each); })
                       ? Message("buy nothing: no offer within the budget improves the %1", {made_.metricTitle})
                       : Message("the budget of %1 pays for no node", {say_.total(terms_.budget.value_or(0))});
        if (purchase_.meetsGoals() && answer_.isToday()) return Message("buy nothing: %1", {todayClause()});
        if (purchase_.meetsGoals() && terms_.isPriced()) return Message("%1: %2", {action, cost});
        if (purchase_.meetsGoals() && grows())
            return joinMessages({todayClause(), Message("%1 to last %2", {action, monthsPhrase(terms_.horizon)})},
                                Text("%1; %2"));
        if (purchase_.meetsGoals()) return action;
        const Message goal =
            grows() ? Message(Text("%1 for %2", "a goal for a time"), {goal_, monthsPhrase(terms_.horizon)}) : goal_;
        const bool hasBest = terms_.budget && !answer_.isToday() && purchase_.isWithinBudget(answer_);
        if (cheapestEnough() == nullptr && !hasBest)
            return Message(wording_.isUndecided ? Text("the record cannot tell whether any number of these nodes %1")
                                                : Text("no number of these nodes %1"),
                           {goal});
        if (!hasBest) return Message("nothing within the budget %1", {goal});
        return Message("nothing within the budget %1; at best, %2: %3", {goal, action, cost});
    }

    [[nodiscard]] Message fasterGrowthSentence() const {
        if (!purchase_.missedIfFaster) return {};
        PurchaseOption faster = answer_;
        faster.missedFrom = purchase_.missedIfFaster;
        return Message("At %1, the goal is %select{|still }3met%2.",
                       {growthPhrase(terms_.growth.halfAsFastAgain()), say_.lasting(faster, false),
                        *faster.missedFrom > purchase_.lastMonth});
    }

    [[nodiscard]] Messages explanation() const {
        const bool leadsWithToday = purchase_.meetsGoals() && (answer_.isToday() || (!terms_.isPriced() && grows()));
        const PurchaseOption* today = purchase_.today();  // at the horizon, like the answer
        Messages lines;
        if (const Message range = made_.rangeText(answer_.outcome.value);
            made_.unit != MeasureUnit::count && answer_.outcome.cause.empty() && (!grows() || terms_.seeksBest))
            lines.push_back(Message(
                "Expect the %1 to be %2%3%4.",
                {made_.metricTitle, value(answer_.outcome), range.empty() ? range : Message(Text(" (%1)", "plan"), {range}),
                 today == nullptr || answer_.isToday() ? Message()
                 : today->outcome.cause.empty()        ? Message(", against %1 without a purchase", {value(today->outcome)})
                                                       : Message(", whereas today's cluster is then overloaded")}));
        if (terms_.seeksBest && !answer_.outcome.enough)
            lines.push_back(Message("The goal is missed: %1.", {missClause(answer_)}));
        if (terms_.seeksBest) return lines;
        if (!answer_.isToday() && advises() && (answer_.outcome.enough || answer_.missedFrom > 0))
            lines.insert(lines.begin(), Message("This %1%2%select{| if the load grows %4}3.",
                                                {goal_, say_.lasting(answer_, false), grows(), growthPhrase(terms_.growth)}));
        if (purchase_.meetsGoals()) {
            if (answer_.isToday() && !terms_.keepsToday && terms_.budget)
                lines.push_back(
                    Message("No replacement within the budget meets the goal. What today's cluster costs is not known."));
            if (answer_.isToday() && grows())
                lines.push_back(Message("The load is taken to grow %1.", {growthPhrase(terms_.growth)}));
            lines.push_back(fasterGrowthSentence());
        } else if (const PurchaseOption* enough = cheapestEnough()) {
            lines.push_back(Message(
                "The goal takes %1 for %2, which is %3 over the budget.",
                {say_.name(*enough), say_.total(enough->total), say_.difference(enough->total, terms_.budget.value_or(0))}));
        } else {
            const PurchaseOption& most = *std::ranges::min_element(purchase_.options, {}, [](const PurchaseOption& each) {
                return std::tuple(each.isToday(), !each.outcome.cause.empty(), each.outcome.strain);
            });
            lines.push_back(Message("Even with %1, %2.", {say_.name(most), missClause(most)}));
        }
        if (grows() && !leadsWithToday && purchase_.today() != nullptr) lines.push_back(todaySentence());
        return lines;
    }

    [[nodiscard]] Message todaySentence() const {
        const PurchaseOption& today = *purchase_.today();
        return today.missedFrom > 0 ? Message("Today's cluster meets the goal%1.", {say_.lasting(today, false)})
                                    : Message("Today's cluster misses the goal already.");
    }

    [[nodiscard]] Message missClause(const PurchaseOption& option) const {
        if (!option.outcome.cause.empty()) return option.outcome.cause;
        const bool showsMiss = made_.goal && (option.outcome.value.value >= *made_.goal) == made_.wantsLess;
        return showsMiss ? Message("the %1 is %2", {made_.metricTitle, value(option.outcome)})
                         : withFigureOfMiss(Message("a goal is missed"), option.outcome);
    }

    [[nodiscard]] Message verdictOn(const PurchaseOption& option) const {
        const bool isAnswer = &option == &answer_, isWithin = purchase_.isWithinBudget(option);
        if (!isWithin && (option.outcome.enough || terms_.seeksBest))
            return Message("%1 over the budget", {say_.difference(option.total, terms_.budget.value_or(0))});
        if (isAnswer && !option.isToday() && isWithin && (terms_.seeksBest || (!option.outcome.enough && terms_.budget)))
            return Message("the best within the budget");
        if (terms_.seeksBest && option.isToday()) return Message("today's cluster");
        if (terms_.seeksBest)
            return Message("%select{no better, and costs more|does less}1",
                           {option.total < answer_.total || value(option.outcome) != value(answer_.outcome)});
        if (!option.outcome.enough && option.missedFrom > 0)
            return Message("misses the goal from %1", {datePhrase(terms_, *option.missedFrom, option.latest - option.earliest)});
        if (!option.outcome.enough && option.isToday()) return Message("misses the goal today");
        if (!option.outcome.enough && wording_.isUndecided) return Text("cannot tell", "verdict");
        if (!option.outcome.enough && wording_.goals.size() > 1 && option.outcome.missedGoal < wording_.goals.size())
            return Message("no number of them %1", {wording_.goals[option.outcome.missedGoal]});
        if (!option.outcome.enough) return Message("no number of them meets the goal");
        if (isAnswer)
            return Message("%select{meets the goal|the cheapest that meets the goal}1", {terms_.isPriced() && !option.isToday()});
        if (option.isToday()) return Message("meets the goal, and is replaced");
        if (!terms_.isPriced()) return Message("meets the goal too");
        const int longer = option.missedFrom && answer_.missedFrom ? *option.missedFrom - *answer_.missedFrom : 0;
        if (option.total - answer_.total < 0.005) return Message("costs the same");
        return Message("costs %1 more%select{|, and lasts %3 longer|, and lasts at least %3 longer}2",
                       {say_.difference(option.total, answer_.total),
                        longer <= 0                               ? 0
                        : option.missedFrom > purchase_.lastMonth ? 2
                                                                  : 1,
                        monthsPhrase(std::max(1, longer))});
    }

    // By their weight: the load, what is assumed in place of a fact, the range, the prices, and the load's own.
    void addRisks() {
        const Message ofGrowth =
            grows()
                ? joinSentences({Message("The load is taken to grow %1.", {growthPhrase(terms_.growth)}), fasterGrowthSentence()})
                : Message();
        Messages risks = wording_.gravest;
        risks.push_back(ofGrowth);
        if (purchase_.headroom)
            risks.push_back(
                Message("The load is taken to stay as it is. %select{A rise of 1 % would miss the goal|It may rise by about %2 "
                        "%|It may double}1.",
                        {*purchase_.headroom == 1  ? 0
                         : *purchase_.headroom < 2 ? 1
                                                   : 2,
                         std::lround(100 * *purchase_.headroom) - 100}));
        if (terms_.budget && terms_.today > 0 && terms_.keepsToday)
            risks.push_back(
                Message("The added nodes may cost %1; today's do not count towards that.", {say_.total(*terms_.budget)}));
        const Messages assumed = say_.assumptions();
        risks.insert(risks.end(), assumed.begin(), assumed.end());
        if (wording_.assumesGoal && !terms_.seeksBest) risks.push_back(Message("The goal is assumed%hint{; --goal sets yours}."));
        risks.push_back(say_.rangeSentence());
        std::erase(risks, Message());
        const bool isClose = purchase_.priceRise && purchase_.priceRise->share <= 0.1;
        risks.insert(isClose && risks.size() > 2 ? risks.begin() + 2 : risks.end(), say_.priceSentence());
        risks.insert(risks.end(), made_.risks.begin(), made_.risks.end());
        if (!purchase_.isExhaustive && terms_.offers.size() > 1)
            risks.push_back(Message("Only the most promising mixes were tried, so another may cost a little less."));
        std::erase(risks, Message());
        made_.risks = risks;
        std::erase(risks, ofGrowth);
        made_.warnings.insert(made_.warnings.end(), risks.begin(), risks.end());
        if (grows() && !terms_.seeksBest &&
            ranges::any_of(purchase_.options, [](const PurchaseOption& each) { return each.outcome.enough && !each.missedFrom; }))
            made_.warnings.push_back(
                Message("Only the first %1 options were tested for how long they last.", {kMaxDatedOptions - 1}));
    }

    [[nodiscard]] ReportTable offersTable(const PurchaseSummary& shown) const {
        const bool isPriced = terms_.isPriced();
        const bool buys = ranges::any_of(terms_.offers, [](const Offer& offer) { return offer.price > 0; });
        const bool breaksEven =
            ranges::any_of(purchase_.options, [&](const PurchaseOption& each) { return purchase_.breakEven(each).has_value(); });
        const Message metric =
            grows() ? Message(Text("%1 in %2", "a metric at a date"), {made_.metricTitle, datePhrase(terms_, terms_.horizon)})
                    : made_.metricTitle;
        ReportTable table({{"name", Text("offer")},
                           {"value", metric},
                           {"price", titleIf(buys, Text("price", "of a purchase"))},
                           {"monthlyCost", titleIf(isPriced && terms_.horizon > 0, Text("a month", "cost"))},
                           {"total", titleIf(isPriced, totalTitle())},
                           {"breakEvenMonths", titleIf(breaksEven, Text("break-even"))},
                           {"verdict", Text("verdict", "on a cell")}});
        for (std::size_t i = 0; i < purchase_.options.size(); ++i) {
            const PurchaseOption& option = purchase_.options[i];
            // What today's cluster goes on costing is not known.
            const bool isKnown = isPriced && (terms_.keepsToday || !option.isToday());
            const auto money = [&](double amount) {
                return isKnown
                           ? ReportCell(amount, purchase_.isHopeless(option) ? Message::verbatim(kNoFigure) : say_.money(amount))
                           : ReportCell(ReportValue());
            };
            const double months = purchase_.breakEven(option).value_or(0);
            const double figure = option.outcome.value.value;
            table.add({shown.names[i],
                       ReportCell(figure, option.outcome.cause.empty() ? Message::verbatim(columnText(made_, figure))
                                                                       : value(option.outcome)),
                       money(option.price), money(option.monthly), money(option.total),
                       months == 0 ? ReportCell(ReportValue())
                       : std::isfinite(months)
                           ? ReportCell(months, Message("%1 %plural{month|months}1", {static_cast<int>(months)}))
                           : ReportCell(ReportValue(), Message(Text("never", "breaking even"))),
                       shown.verdicts[i]});
        }
        return table;
    }

    [[nodiscard]] ReportTable yearsTable() const {
        ReportTable table;
        ReportRow row;
        double sum = 0;
        for (const double cost : purchase_.costByYear()) {
            table.addColumns({{.title = Message("year %1", {row.size() + 1})}});
            row.emplace_back(cost, say_.money(cost));
            sum += cost;
        }
        if (row.size() > 1) table.addColumns({{.title = Text("in all", "cost")}});
        row.emplace_back(sum, say_.money(sum));
        table.add(std::move(row));
        return table;
    }

    const Purchase& purchase_;
    const PurchaseTerms& terms_;
    const PurchaseOption& answer_;
    const PurchaseWording& wording_;
    Message goal_;
    PurchasePhrases say_;
    PlanSummary made_;
};

ReportValue optionData(const PurchaseSummary& shown, std::size_t index) {
    const PurchaseTerms& terms = shown.purchase.terms;
    const PurchaseOption& option = shown.purchase.options[index];
    ReportValue data = shown.offers.data(index), nodes = ReportValue::list();
    for (std::size_t i = 0; i < option.mix.size(); ++i)
        if (option.mix[i] > 0) nodes.add(ReportValue::object({{"offer", terms.offers[i].name}, {"count", option.mix[i]}}));
    const bool isMissed = option.missedFrom && *option.missedFrom <= shown.purchase.lastMonth;
    data.merge(ReportValue::object(
        {{"nodes", nodes},
         {"enough", option.outcome.enough},
         {"low", option.outcome.value.low},
         {"high", option.outcome.value.high},
         {"missedFromMonth", isMissed ? *option.missedFrom : ReportValue()},
         {"missedFrom", isMissed && terms.recordEnd ? isoMonthOf(terms, *option.missedFrom) : ReportValue()}}));
    return data;
}

}  // namespace

PlanSummary summaryOf(const Purchase& purchase, const PurchaseWording& wording) {
    return PurchaseSummarizer(purchase, wording).summary();
}

Message sentenceOfPurchase(const PlanSummary& summary) {
    return joinSentences({Message::verbatim(capitalised(summary.answer)), summary.trust});
}

ReportSection purchaseSection(const PlanSummary& summary) {
    assert(summary.purchase);
    const Purchase& purchase = summary.purchase->purchase;
    const PurchaseTerms& terms = purchase.terms;
    ReportSection section;
    section.table(summary.purchase->years);
    section.lines(summary.warnings);
    section.details(PurchasePhrases(purchase).method());
    section.details({summary.source});
    ReportValue options = ReportValue::list();
    for (std::size_t i = 0; i < purchase.options.size(); ++i) options.add(optionData(*summary.purchase, i));
    const bool missesIfFaster = purchase.missedIfFaster && *purchase.missedIfFaster <= purchase.lastMonth;
    section.data["purchase"] =
        ReportValue::object({{"horizonMonths", terms.horizon},
                             {"demand", terms.growth.factorAfter(terms.horizon)},
                             {"budget", terms.budget ? *terms.budget : ReportValue()},
                             {"keepsToday", terms.keepsToday},
                             {"recordEnd", terms.recordEnd ? isoMonthOf(terms, 0) : ReportValue()},
                             {"missedFromMonthIfFaster", missesIfFaster ? *purchase.missedIfFaster : ReportValue()},
                             {"exhaustive", purchase.isExhaustive},
                             {"costByYear", terms.isPriced() ? ReportValue(purchase.costByYear()) : ReportValue()},
                             {"risks", summary.risks},
                             {"options", options}});
    return section;
}

Message sourceOfPrices(const PriceList& prices, const SheetSource& source, const Messages& warnings) {
    Messages parts{source.name.empty() ? Message("as typed into the scenario")
                                       : Message::verbatim(std::filesystem::path(source.name).filename().string()),
                   prices.origin.source.empty() ? Message() : Message(Text("from %1", "prices"), {prices.origin.source}),
                   prices.origin.date.empty() ? Message("without a date") : Message("dated %1", {prices.origin.date}),
                   prices.origin.example ? Message("only an example") : Message()};
    Messages said{Message("Prices: %1.", {joinMessages(parts, Text("%1, %2", "list"))})};
    for (const Message& warning : warnings)
        if (warning.contains(kOfferWithOpenPrice)) {
            const std::vector<Message>& offer =
                (warning.is(kOfferWithOpenPrice) ? warning : warning.arguments().front()).arguments();
            said.push_back(Message("The offer '%1' is left out, because its price is '%2'.", {offer[0], offer[1]}));
        }
    return joinSentences(said);
}

}  // namespace loom
