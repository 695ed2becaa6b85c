#include "core/features/durability/durability_report.h"

#include <algorithm>
#include <cassert>
#include <cmath>
#include <optional>
#include <string>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/features/durability/durability_data.h"
#include "core/features/durability/durability_text.h"

namespace loom {

namespace {

constexpr Text kLayoutTitle = Text("layout", "durability"), kAnyLossTitle = Text("any loss"), kLostThenTitle = Text("lost then"),
               kSimulatedLossTitle = Text("simulated (95 %)");

Message lossCauseName(const CauseOfLoss& cause) {
    return Message("%select{nodes that fail one by one|the loss of a rack|the loss of two racks|power cuts|bursts of failures}1",
                   {static_cast<int>(cause.cause)});
}

Message lossEventName(const LossEvent& event) {
    if (event.racks == 0) return Message("%1 %plural{node|nodes}1", {event.nodes});
    if (event.nodes == 0) return Message("%1 %plural{rack|racks}1", {event.racks});
    return Message("%1 %plural{rack|racks}1 and %2 more %plural{node|nodes}2", {event.racks, event.nodes});
}

// Formats a probability with the digits that suit `greater`; see chanceTextBelow().
Message lossChanceBelow(double chance, double greater) {
    const std::string text = chanceTextBelow(chance, greater);
    return text.ends_with(" %") ? Message("%1 %", {text.substr(0, text.size() - 2)}) : Message::verbatim(text);
}

Message longTimeMessage(double time, ReportMedium medium) {
    const std::string text = longTimeText(time), number = text.substr(0, text.find(' '));
    if (medium == ReportMedium::terminal) return Message::verbatim(text);
    if (!std::isfinite(time)) return Message("no loss ever");
    if (text.ends_with(" y")) return Message("%1 %plural{year|years}1", {number});
    return text.ends_with(" d") ? Message("%1 %plural{day|days}1", {number}) : Message::verbatim(text);
}

Message withLossInterval(const Message& value, const Message& low, const Message& high) {
    return low == high ? value : Message("%1 (%2 to %3)", {value, low, high});
}

ReportCell lossChanceCell(double chance) { return {chance, lossChanceMessage(chance)}; }

ReportCell lostBytesCell(const DurabilityQuestion& question, double share) {
    const double bytes = share * question.blocks * question.blockBytes;
    return {bytes, share > 0 ? bytesText(bytes) : kNoFigure};
}

// A window shows the formulas while the simulation is still running.
ReportCell notSimulatedCell(const DurabilityQuestion& question) { return question.simulates ? ReportCell("…") : ReportCell(); }

ReportCell simulatedChanceCell(const DurabilityQuestion& question, const std::optional<TrialEstimate>& tried, bool isLowerBound) {
    if (!tried) return notSimulatedCell(question);
    const auto text = [high = tried->high](double chance) { return lossChanceBelow(std::min(1.0, chance), high); };
    if (tried->isOnlyBound() && !isLowerBound) return {tried->high, Message::verbatim("< ") += text(tried->high)};
    if (isLowerBound && tried->value < 1) return {tried->value, Message::verbatim("> ") += text(tried->low)};
    return {tried->value, withLossInterval(text(tried->value), text(tried->low), text(tried->high))};
}

ReportCell simulatedLossTimeCell(const LayoutComparison& comparison, const DurabilityAnswer& answer) {
    const std::optional<TrialEstimate>& tried = answer.triedMeanTimeToLoss;
    if (!tried || !answer.triedChance) return notSimulatedCell(comparison.question);
    const auto text = [&](double time) { return longTimeMessage(time, comparison.medium); };
    if (answer.triedTooFewBlocks) return {tried->high, Message::verbatim("< ") += text(tried->high)};
    if (answer.triedChance->isOnlyBound()) return {tried->low, Message::verbatim("> ") += text(tried->low)};
    return {tried->value, withLossInterval(text(tried->value), text(tried->low), text(tried->high))};
}

bool disagreesWithItsSimulation(const DurabilityAnswer& answer) {
    const auto apart = [](double formula, const TrialEstimate& tried) {
        return (formula < tried.low || formula > tried.high) &&
               std::fabs(formula - tried.value) > 3 * tried.error + 1e-3 * formula;
    };
    if (!answer.triedChance || answer.triedTooFewBlocks) return false;
    return apart(answer.chance, *answer.triedChance) || ranges::any_of(answer.events, [&](const EventOutcome& outcome) {
               return outcome.tried && apart(outcome.odds.chance, outcome.tried->chance);
           });
}

// All columns together are too wide. A terminal shows them as `chances` and `times`, and a window has the main ones of both.
enum class LayoutColumns : std::uint8_t { overview, chances, times };

ReportTable wholeClusterTable(const LayoutComparison& comparison, LayoutColumns columns) {
    const bool hasChances = columns != LayoutColumns::times, allChances = columns == LayoutColumns::chances,
               hasTimes = columns != LayoutColumns::chances, allTimes = columns == LayoutColumns::times;
    ReportTable table({{"", kLayoutTitle},
                       {"", titleIf(allChances, Text("space", "durability"))},
                       {"", titleIf(hasChances, kAnyLossTitle)},
                       {.title = titleIf(hasChances, kSimulatedLossTitle), .released = {"Simulated, 95 %"}},
                       {"", titleIf(allChances, Text("nines")), ninesText},
                       {"", titleIf(hasTimes, Text("mean time to loss")), nullptr, "s"},
                       {"", titleIf(allTimes, kSimulatedLossTitle), nullptr, "s"},
                       {"", titleIf(hasChances, kLostThenTitle), nullptr, "B"},
                       {"", titleIf(hasChances, Text("repair", "durability")), nullptr, "s"},
                       {"", titleIf(allChances, Text("main cause"))},
                       {"", titleIf(hasTimes, Text("unreadable", "durability"))},
                       {"", titleIf(allTimes, kSimulatedLossTitle)}});
    const DurabilityQuestion& question = comparison.question;
    for (const DurabilityAnswer& answer : comparison.answers)
        table.add({dataLayoutName(answer.layout, comparison.medium),
                   {answer.space, formatNumber(answer.space, 3) + "x"},
                   lossChanceCell(answer.chance),
                   simulatedChanceCell(question, answer.triedChance, answer.triedTooFewBlocks),
                   answer.chance,
                   {answer.meanTimeToLoss, longTimeMessage(answer.meanTimeToLoss, comparison.medium)},
                   simulatedLossTimeCell(comparison, answer),
                   lostBytesCell(question, answer.shareWhenLost),
                   {answer.repairTime, longTimeMessage(answer.repairTime, comparison.medium)},
                   lossCauseName(answer.causes.front()),
                   lossChanceCell(answer.unavailability),
                   simulatedChanceCell(question, answer.triedUnavailability, false)});
    return table;
}

ReportTable singleBlockTable(const LayoutComparison& comparison) {
    ReportTable table({{"", kLayoutTitle},
                       {"", Text("mean time to loss"), longTimeText, "s"},
                       {"", Text("nines"), ninesText},
                       {"", Text("nines by windows"), ninesText},
                       {"", Text("repair traffic per node"), bytesText, "B"}});
    for (const DurabilityAnswer& answer : comparison.answers)
        table.add({dataLayoutName(answer.layout, comparison.medium), answer.blockMeanTimeToLoss, answer.blockChance,
                   answer.blockWindows.loss, answer.repairBytes});
    return table;
}

// Lists the question's events in [first, end). On a terminal the caption names the event.
ReportTable tableOfLossEvents(const LayoutComparison& comparison, std::size_t first, std::size_t end) {
    ReportTable table({{.title = titleIf(comparison.medium == ReportMedium::window, Text("simultaneous failure")),
                        .released = {"What dies at once", 1}},
                       {.title = kLayoutTitle, .released = {.place = 2}},
                       {.title = kAnyLossTitle, .released = {.place = 3}},
                       {.title = kSimulatedLossTitle, .released = {"Simulated, 95 %", 4}},
                       {.title = Text("share lost"), .released = {.place = 5}},
                       {"", Text("simulated share (95 %)")},
                       {.title = kLostThenTitle, .unit = "B", .released = {.place = 6}},
                       {"", Text("trials", "durability")}});
    const DurabilityQuestion& question = comparison.question;
    const ReportCell none = notSimulatedCell(question);
    for (std::size_t index = first; index < end; ++index)
        for (const DurabilityAnswer& answer : comparison.answers) {
            const EventOutcome& outcome = answer.events[index];
            const std::optional<LossTrials>& tried = outcome.tried;
            table.add({lossEventName(outcome.event), dataLayoutName(answer.layout, comparison.medium),
                       lossChanceCell(outcome.odds.chance),
                       tried ? simulatedChanceCell(question, tried->chance, answer.triedTooFewBlocks) : none,
                       lossChanceCell(outcome.odds.share), tried ? simulatedChanceCell(question, tried->share, false) : none,
                       lostBytesCell(question, outcome.odds.shareWhenLost()), tried ? ReportCell(tried->trials) : none});
        }
    return table;
}

// Empty if the first layout is the safest.
Message safestLayoutSentence(const LayoutComparison& comparison) {
    const DurabilityAnswer& safest = comparison.answers[safestLayout(comparison.answers)];
    if (!(safest.chance < comparison.answers.front().chance)) return {};
    return Message(
        "Safest is %1: %2, in %3 times the data's space.",
        {dataLayoutName(safest.layout, comparison.medium), lossChanceMessage(safest.chance), formatNumber(safest.space, 3)});
}

Message durabilityQuestionSentence(const DurabilityQuestion& question) {
    const Message racks = question.rackMttf ? Message(", a rack every %1", {longTimeText(*question.rackMttf)}) : Message();
    const Message cuts = question.cutEvery ? Message("; a power cut every %1 takes %2 %plural{node|nodes}2",
                                                     {longTimeText(*question.cutEvery), question.cutNodes})
                                           : Message();
    return Message(
        "%1 %plural{node|nodes}1 in %2 %plural{rack|racks}2 keep %3 in %4 %plural{block|blocks}4. A node loses its data every "
        "%5%6%7.",
        {question.nodes(), question.racks, bytesText(question.blocks * question.blockBytes), formatNumber(question.blocks),
         longTimeText(question.nodeMttf), racks, cuts});
}

}  // namespace

Message dataLayoutName(const DataLayout& layout, ReportMedium medium) {
    if (medium == ReportMedium::terminal) return Message::verbatim(layout.text());
    const Redundancy code = layout.redundancy;
    const Message units = code.coded()
                              ? Message::verbatim("RS(" + std::to_string(code.data) + "," + std::to_string(code.parity) + ")")
                              : Message("%1 %plural{replica|replicas}1", {code.units()});
    const std::string& policy = layout.placement.name;
    const Text pattern = policy == "rack"     ? Text("%1 by rack")
                         : policy == "spread" ? Text("%1 spread over racks")
                         : policy == "random" ? Text("%1 at random")
                         : policy == "window" ? Text("%1 within a window")
                                              : Text("%1 in copysets");
    Message name(pattern, {units});
    if (!layout.placement.arguments.empty()) name += Message::verbatim(" " + layout.placement.text().substr(policy.size()));
    return name;
}

Message lossChanceMessage(double chance) { return lossChanceBelow(chance, chance); }

Message durabilityHeadline(const LayoutComparison& comparison) {
    assert(!comparison.answers.empty());
    const DurabilityAnswer& first = comparison.answers.front();
    return Message(
        "With %1 the chance of losing data within %2 is %3, mostly by %4.",
        {dataLayoutName(first.layout, comparison.medium), longTimeMessage(comparison.question.period, comparison.medium),
         lossChanceMessage(first.chance), lossCauseName(first.causes.front())});
}

Message durabilityDetail(const LayoutComparison& comparison) {
    const double bytes = lostBytesCell(comparison.question, comparison.answers.front().shareWhenLost).value().number();
    return joinSentences(
        {bytes > 0 ? Message("A loss takes about %1.", {bytesText(bytes)}) : Message(), safestLayoutSentence(comparison)});
}

Messages durabilityNotes(const LayoutComparison& comparison) {
    const DurabilityQuestion& question = comparison.question;
    Messages notes = comparison.assumptions;
    if (ranges::any_of(comparison.answers, &DurabilityAnswer::triedTooFewBlocks))
        notes.push_back(Message(
            "The simulation placed only %1 blocks, so chances marked > are lower bounds%hint{; --place raises the limit}.",
            {question.trials.maxBlocks}));
    if (ranges::any_of(comparison.answers, disagreesWithItsSimulation))
        notes.emplace_back(
            Text("Where a chance by formula is outside the simulated interval, trust the simulation: the formula takes groups of "
                 "nodes as independent, as Cidon et al. do, although they overlap."));
    if (question.nodes() % question.racks != 0)
        notes.emplace_back(Text("The racks differ in size; the formulas take their mean."));
    return notes;
}

ReportTable layoutOverviewTable(const LayoutComparison& comparison) {
    return wholeClusterTable(comparison, LayoutColumns::overview);
}

ReportTable lossEventTable(const LayoutComparison& comparison) {
    return tableOfLossEvents(comparison, 0, comparison.question.events.size());
}

ReportTable lossCauseTable(const LayoutComparison& comparison) {
    ReportTable table(
        {{"", kLayoutTitle}, {"", Text("cause of the loss")}, {"", kAnyLossTitle}, {"", kLostThenTitle, nullptr, "B"}});
    for (const DurabilityAnswer& answer : comparison.answers)
        for (const CauseOfLoss& cause : answer.causes)
            table.add({dataLayoutName(answer.layout, comparison.medium), lossCauseName(cause),
                       lossChanceCell(-std::expm1(-cause.rate * comparison.question.period)),
                       lostBytesCell(comparison.question, cause.shareWhenLost)});
    return table;
}

Report durabilityReport(const LayoutComparison& comparison) {
    const DurabilityQuestion& question = comparison.question;
    const Message sentence = joinSentences({durabilityHeadline(comparison), safestLayoutSentence(comparison)});
    ReportSection answer, notes;
    answer.lines({sentence, durabilityQuestionSentence(question)});
    const auto show = [&](const Message& caption, ReportTable table) {
        table.caption = caption;
        answer.table(std::move(table));
    };
    show(Message("Any loss in the cluster within %1", {longTimeText(question.period)}),
         wholeClusterTable(comparison, LayoutColumns::chances));
    if (comparison.answers.front().causes.size() > 1) show(Message("Probability of loss by cause"), lossCauseTable(comparison));
    show(Message("Mean time to data loss, and the share of the data that cannot be read at a given moment"),
         wholeClusterTable(comparison, LayoutColumns::times));
    show(Message("One block by itself, as providers quote it"), singleBlockTable(comparison));
    for (std::size_t event = 0; event < question.events.size(); ++event)
        show(Message("Losing %1 at once", {lossEventName(question.events[event])}),
             tableOfLossEvents(comparison, event, event + 1));
    answer.data["sentence"] = sentence;
    answer.data.merge(durabilityData(question, comparison.answers));
    const Messages remarks = durabilityNotes(comparison);
    notes.lines(remarks);
    notes.data["notes"] = remarks;
    return {answer, notes};
}

}  // namespace loom
