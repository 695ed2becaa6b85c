#include "sim/features/crowd/plan/labelling_messages.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include "core/base/money_text.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/units.h"
#include "core/features/crowd/model/crowd_formulas.h"
#include "core/features/crowd/system/crowd_plan.h"
#include "sim/features/planning/subject/round_values.h"
#include "sim/features/planning/words/sentence.h"

namespace loom {

namespace {

// A choice as a name and as an instruction.
struct ChoiceTexts {
    Text name, instruction;
};

// By CrowdRedundancy.
constexpr ChoiceTexts kRedundancyChoices[]{
    {Text("fixed %1"), Text("ask %1 of %2 people about each")},
    {Text("first to %1"), Text("ask among %2 people until %1 agree")},
    {Text("lead by %1"), Text("ask among %2 people until one answer leads by %1")},
    {Text("posterior %1"), Text("ask among %2 people until a label has the posterior %1")},
    {Text("%1 points"), Text("ask among %2 people until a label has %1 points")},
    {Text("trust, quorum %1"), Text("ask among %2 people until %1 agree or a trusted one has answered")}};
// By Aggregation.
constexpr ChoiceTexts kAggregationChoices[]{{Text("majority"), Text("take the majority")},
                                            {Text("weighted"), Text("weigh the votes")},
                                            {Text("Dawid–Skene"), Text("aggregate the answers by Dawid–Skene")}};
constexpr ChoiceTexts kThresholdChoice{Text("threshold %1"), Text("leave %2 items model-labelled (threshold %1)")};
constexpr ChoiceTexts kModelAloneChoice{Text("the model alone"), Text("ask nobody and leave all items model-labelled")};
constexpr ChoiceTexts kModelVotesChoice{Text("the model votes"), Text("count the model's guess as an answer")};
constexpr ChoiceTexts kGoldChoice{Text("%1 gold items"), Text("mix in %1 gold items")};
constexpr ChoiceTexts kPeopleChoice{Text("%1 people"), {}};
constexpr ChoiceTexts kGivenChoice{Text("%1"), Text("set %1")};
constexpr Text kListComma("%1, %2");

struct ChoiceDescription {
    const ChoiceTexts* words;
    std::vector<std::string> parts = {};
};

std::string wholeOrExactPercent(double share) { return formatNumber(100 * share, 6) + " %"; }

// The mean. It is rounded to the nearest only where the goals are met, so that no other configuration seems to reach them.
double shownAccuracyOf(const PlanOutcome& outcome) {
    return figureOf(outcome, ConfigMetric::accuracy).mean + (outcome.enough ? 0.0005 : 0);
}

double numberOfRule(const CrowdSettings& settings) {
    const double numbers[]{static_cast<double>(settings.answers),
                           static_cast<double>(settings.quorum),
                           static_cast<double>(settings.lead),
                           settings.confidence,
                           settings.points,
                           static_cast<double>(settings.quorum)};
    return numbers[static_cast<std::size_t>(settings.redundancy)];
}

std::vector<ChoiceDescription> choicesOfConfig(const TriedConfig& tried) {
    const ConfigSpace& space = *tried.space;
    const CrowdSettings settings = space.settingsOf(tried.way);
    const double asked = space.thresholds[tried.way.threshold].asked;
    if (asked == 0) return {{&kModelAloneChoice}};
    std::vector<ChoiceDescription> choices;
    if (space.hasModel)
        choices.push_back(
            {&kThresholdChoice, {formatNumber(settings.threshold), formatNumber(std::round((1 - asked) * space.items))}});
    const bool asksOne = settings.redundancy <= CrowdRedundancy::lead && numberOfRule(settings) == 1 && !settings.modelVotes;
    choices.push_back({&kRedundancyChoices[asksOne ? 0 : static_cast<std::size_t>(settings.redundancy)],
                       {formatNumber(numberOfRule(settings)), std::to_string(tried.way.people)}});
    if (settings.modelVotes && settings.redundancy != CrowdRedundancy::points) choices.push_back({&kModelVotesChoice});
    if (settings.gold > 0) choices.push_back({&kGoldChoice, {wholeOrExactPercent(settings.gold)}});
    if (settings.join) choices.push_back({&kAggregationChoices[static_cast<std::size_t>(*settings.join)]});
    if (tried.way.people != space.people || ranges::count(space.given, kPlanPeople, &Setting::path) > 0)
        choices.push_back({&kPeopleChoice, {std::to_string(tried.way.people)}});
    for (const Setting& given : space.given)
        if (given.path != kPlanPeople && !(given.path.starts_with("system.") && isSearchedParameter(given.path.substr(7))))
            choices.push_back({&kGivenChoice, {settingsText({&given, 1})}});
    return choices;
}

Message saidChoices(const std::vector<ChoiceDescription>& choices, Text ChoiceTexts::*form) {
    Messages parts;
    for (const ChoiceDescription& each : choices) parts.push_back(Message::ofList(each.words->*form, verbatim(each.parts)));
    return joinMessages(parts, kListComma);
}

ReportCell configAccuracyCell(const PlanOutcome& runs) {
    return {figureOf(runs, ConfigMetric::accuracy).mean, LabellingMessages::percent(shownAccuracyOf(runs))};
}

ReportCell configRunsCell(const PlanOutcome& runs) { return {runs.share(), Message("%1 of %2", {runs.met, runs.runs})}; }

}  // namespace

std::string LabellingMessages::percent(double share) {
    return std::isfinite(share) ? formatNumber(std::floor(share * 1000 + 1e-6) / 10) + " %" : "-";
}

std::string LabellingMessages::money(double amount) const {
    return std::isfinite(amount) ? formatMoney(amount, plan_->question().currency) : "-";
}

Message LabellingMessages::clockAt(double seconds) const {
    constexpr Text kDayNames[]{Text("Mon"), Text("Tue"), Text("Wed"), Text("Thu"), Text("Fri"), Text("Sat"), Text("Sun")};
    WallTime time = plan_->question().begins.value_or(WallTime{}).plus(seconds);
    time.seconds = std::ceil(time.seconds / 60 - 1e-9) * 60;
    if (time.dated) return Message::verbatim(formatWallTime(time));
    return Message("%1 %2", {kDayNames[static_cast<std::size_t>(time.secondsOfWeek() / kSecondsInDay)], clockFace(time)});
}

Message LabellingMessages::moment(double seconds) const {
    if (!std::isfinite(seconds)) return Message("-");
    const PlanGoal* deadline = goalFor(plan_->question(), ConfigMetric::end);
    return deadline != nullptr && !deadline->clock.empty() && seconds < 7 * kSecondsInDay
               ? clockAt(seconds)
               : Message::verbatim(formatStatedDuration(seconds));
}

Message LabellingMessages::name(const TriedConfig& way) const { return saidChoices(choicesOfConfig(way), &ChoiceTexts::name); }

Message LabellingMessages::instructions(const TriedConfig& way) const {
    std::vector<ChoiceDescription> choices = choicesOfConfig(way);
    ranges::erase_if(choices, [](const ChoiceDescription& each) { return each.words == &kPeopleChoice; });
    return saidChoices(choices, &ChoiceTexts::instruction);
}

Message LabellingMessages::outcome(const TriedConfig& way) const {
    const double end = way.figure(ConfigMetric::end);
    const Text onClock("%1 right for %2, done %3");
    const Text later("%1 right for %2, done after %3");
    return Message(moment(end) == formatStatedDuration(end) ? later : onClock,
                   {percent(shownAccuracyOf(way.outcome)), money(way.outcome.cost), moment(end)});
}

Message LabellingMessages::sentenceOf(const TriedConfig& way) const {
    return Message("%1: %2. It met the goals in %3 of %4 runs.",
                   {outcome(way), instructions(way), std::to_string(way.outcome.met), std::to_string(way.outcome.runs)});
}

Message LabellingMessages::goals() const {
    const PlanQuestion& question = plan_->question();
    Messages parts;
    if (const PlanGoal* goal = goalFor(question, ConfigMetric::accuracy))
        parts.push_back(Message("to %1 right", {wholeOrExactPercent(goal->limit)}));
    if (const PlanGoal* goal = goalFor(question, ConfigMetric::cost))
        parts.push_back(Message("for at most %1", {money(goal->limit)}));
    if (const PlanGoal* goal = goalFor(question, ConfigMetric::end))
        parts.push_back(goal->clock.empty() ? Message("within %1", {formatStatedDuration(goal->limit)})
                                            : Message("by %1", {clockAt(goal->limit)}));
    for (const PlanGoal& goal : question.goals)
        if (ranges::none_of(std::array{ConfigMetric::accuracy, ConfigMetric::cost, ConfigMetric::end},
                            [&](ConfigMetric figure) { return goalFor(question, figure) == &goal; })) {
            constexpr const char* kSignsOfGoals[]{" < ", " ≤ ", " = ", " ≥ ", " > "};
            parts.push_back(
                Message("with %1", {Message("%1%2", {goal.measure.name + kSignsOfGoals[static_cast<std::size_t>(goal.relation)],
                                                     planValueText(goal.limit, goal.measure, question)})}));
        }
    return joinMessages(parts, Text("%1 %2", "goals"));
}

Message LabellingMessages::sentence() const {
    const TriedConfig& answer = plan_->answer();
    const PlanMeasure objective = plan_->question().objective.value_or(PlanMeasure{kPlanCost});
    Message lead = plan_->race.settled ? Message() : Text("So far: ");
    if (answer.outcome.unfinished == answer.outcome.runs) return lead += Message("There is no way %1.", {goals()});
    const Text wording = !plan_->meetsGoals()   ? Text("No configuration %1 was found. The nearest gets %2: %3.")
                         : objective.complement ? Text("The most accurate configuration %1 gets %2: %3.")
                         : objective.isCost()   ? Text("The cheapest configuration %1 gets %2: %3.")
                         : objective.isEnd()    ? Text("The fastest configuration %1 gets %2: %3.")
                                                : Text("The configuration %1 with the least %4 gets %2: %3.");
    return lead += Message(wording, {goals(), outcome(answer), instructions(answer), objective.name});
}

Message LabellingMessages::limit() const {
    const TriedConfig& best = plan_->answer();
    const std::string single = percent(plan_->singleAccuracy), people = std::to_string(best.way.people);
    switch (plan_->limit) {
        case LabellingLimit::none:
            return {};
        case LabellingLimit::cannotRun:
            return Message("No run gets to its end: %1.", {best.outcome.failure});
        case LabellingLimit::belowChance:
            return Message(Text("One answer is right %1 of the time, no better than the %2 of a guess, so more answers do not "
                                "help; below that they make it worse. It takes better people."),
                           {single, percent(1.0 / best.space->classes)});
        case LabellingLimit::exhausted:
            return Message("The recorded answers, of which %1 are right, hold no more; a plan cannot ask for new ones.",
                           {single});
        case LabellingLimit::inaccurate:
            break;
        case LabellingLimit::tooFew:
            return Message("The people are too few: there are %1.", {people});
        case LabellingLimit::offShift:
            return plan_->presence == 0
                       ? Text("Nobody is on shift before the deadline.")
                       : Message("People are there for only %1 of the time until the deadline.", {percent(plan_->presence)});
        case LabellingLimit::slow:
            return Message(
                Text("More people do not make it fast enough: the slowest answers, and items that were abandoned, set the end. A "
                     "shorter lease or a smaller batch may help."));
        case LabellingLimit::budget:
            return Text("The budget is too small.");
        case LabellingLimit::otherGoal:
            return Text("Each goal is met in most runs or by some configuration, but not all together.");
    }
    const PlanGoal* goal = goalFor(plan_->question(), ConfigMetric::accuracy);
    const int voters = goal != nullptr && best.space->classes == 2 ? laws::votersFor(plan_->singleAccuracy, goal->limit) : 0;
    Message text = Message("One answer is right %1 of the time, and more answers gain too little.", {single});
    if (voters <= best.figure(ConfigMetric::answersPerItem)) return text;
    return text += Message(" By Condorcet's formula it takes %1 independent answers to each item.", {std::to_string(voters)});
}

Message LabellingMessages::sureness() const {
    const PlanOutcome& runs = plan_->answer().outcome;
    if (runs.unfinished == runs.runs || !plan_->race.settled) return {};
    if (runs.fixed) return Text("Nothing is random, so every seed gives the same run.");
    const Text fresh(
        "The goals were met in %1 of %2 runs under fresh seeds (95 % interval %3 to %4); %5 of them got at least %6 right.");
    const Text searched("It met the goals in %1 of %2 runs (95 % interval %3 to %4), and %5 were asked for.");
    Message text = Message(runs.enough ? fresh : searched,
                           {std::to_string(runs.met), std::to_string(runs.runs), percent(runs.interval.low),
                            percent(std::ceil(runs.interval.high * 1000 - 1e-6) / 1000),
                            wholeOrExactPercent(plan_->question().share), percent(figureOf(runs, ConfigMetric::accuracy).low)});
    if (runs.enough && runs.interval.low < plan_->question().share)
        text += Message(" So few runs do not prove the %1 that were asked for.", {wholeOrExactPercent(plan_->question().share)});
    return text;
}

Message LabellingMessages::beginning() const {
    const PlanGoal* deadline = goalFor(plan_->question(), ConfigMetric::end);
    if (deadline == nullptr || deadline->clock.empty()) return {};
    return Message(statesBeginning(plan_->question())
                       ? Text("The work begins %1, %2 before the deadline.")
                       : Text("The scenario does not say when it begins, so the time counts from %1: %2 until the deadline."
                              "%hint{ --begins 17:00 sets the clock.}"),
                   {clockAt(0), formatStatedDuration(deadline->limit)});
}

Messages LabellingMessages::remarks() const {
    Messages all{limit()};
    if (const std::optional<TriedConfig>& more = plan_->withMorePeople)
        all.push_back(Message("With %1 people the goals can be met: %2 (%3).",
                              {std::to_string(more->way.people), outcome(*more), name(*more)}));
    if (const std::optional<TriedConfig>& within = plan_->withinLimits)
        all.push_back(Message("The best within the other goals is %1 (%2).", {outcome(*within), name(*within)}));
    if (const CrowdPlan* crowd = crowdPlanOf(plan_->question().subject->scenario->system.get());
        crowd != nullptr && crowd->job->recorded != nullptr && crowd->job->recorded->truthIsModelLabelled)
        all.push_back(Text("The truth is model-labelled, so right means: as that model says."));
    all.insert(all.end(), {sureness(), beginning()});
    if (const ConfigSpace& space = *plan_->answer().space; !plan_->meetsGoals() && !space.given.empty())
        all.push_back(Message("This was given and not searched: %1.", {settingsText(space.given)}));
    std::erase(all, Message());
    return all;
}

PlanSummary LabellingMessages::summary() const {
    constexpr double kMaxCostRatio = 3;  // dearer configurations would squeeze the others into a corner
    const TriedConfig& best = plan_->answer();
    PlanSummary summary{.axis = PlanSummary::Axis::costs,
                        .sizeTitle = Message("%1 in %2", {Text("cost"), plan_->question().currency}),
                        .metricTitle = Text("accuracy"),
                        .unit = MeasureUnit::share,
                        .wantsLess = false};
    if (const PlanGoal* goal = goalFor(plan_->question(), ConfigMetric::accuracy)) summary.goal = goal->limit;
    for (std::size_t i = 0; i < plan_->ways.size(); ++i) {
        const TriedConfig& way = plan_->ways[i];
        const ObservedOutcome& accuracy = figureOf(way.outcome, ConfigMetric::accuracy);
        const bool isSure = way.outcome.interval.low >= plan_->question().share;
        const SummaryPoint point{way.outcome.cost,
                                 {},
                                 name(way),
                                 {accuracy.mean, std::min(accuracy.low, accuracy.mean), accuracy.mean},
                                 Message::verbatim(money(way.outcome.cost)),
                                 !way.outcome.enough ? PlanVerdict::misses
                                 : isSure            ? PlanVerdict::sure
                                                     : PlanVerdict::likely,
                                 i};
        if (i <= std::min(plan_->runnersUp, PlanSummary::kMaxOptions - 1))
            summary.offer({point.name, point, Message("%1.", {instructions(way)})});
        if (std::isfinite(point.size) && (best.outcome.cost == 0 || point.size <= kMaxCostRatio * best.outcome.cost))
            summary.points.push_back(point);
    }
    stableSort(summary.points, {}, &SummaryPoint::size);
    summary.answer = best.outcome.unfinished == best.outcome.runs ? sentence()
                     : plan_->meetsGoals() ? briefest({Message("%1, for %2.", {instructions(best), money(best.outcome.cost)}),
                                                       Message("Use %1, for %2.", {name(best), money(best.outcome.cost)}),
                                                       Text("The first option below meets the goals.")})
                                           : Message("No configuration meets the goals; the nearest gets %1.", {outcome(best)});
    if (!plan_->race.settled) summary.answer = Message("So far: ") += summary.answer;
    summary.trust = !plan_->race.settled ? Message("This answer is preliminary.") : plan_->meetsGoals() ? sureness() : limit();
    summary.warnings = remarks();
    std::erase(summary.warnings, summary.trust);
    summary.warnings.insert(summary.warnings.begin(), sentence());
    return summary;
}

ReportSection LabellingMessages::answer() const {
    ReportSection section;
    section.line(sentence());
    section.lines(remarks());
    return section;
}

ReportCell LabellingMessages::costCell(const PlanOutcome& runs) const { return {runs.cost, money(runs.cost)}; }

ReportTable LabellingMessages::ways(std::size_t count) const {
    ReportTable table({{.title = Text("configuration"), .released = {"Way"}},
                       {.title = Text("cost")},
                       {.title = Text("accuracy")},
                       {.title = Text("done"), .unit = "s"},
                       {.title = Text("answers per item"), .released = {"Answers an item"}},
                       {.title = Text("goals met")}});
    for (std::size_t i = 0; i < std::min(count, plan_->ways.size()); ++i) {
        const TriedConfig& way = plan_->ways[i];
        const double end = way.figure(ConfigMetric::end), answers = way.figure(ConfigMetric::answersPerItem);
        table.add({name(way), costCell(way.outcome), configAccuracyCell(way.outcome), ReportCell(end, moment(end)),
                   ReportCell(answers, figure(answers, 3)), configRunsCell(way.outcome)});
    }
    return table;
}

ReportTable LabellingMessages::cases() const {
    ReportTable table;
    for (const Text& title : {Text("if"), Text("accuracy"), Text("cost"), Text("goals met"), Text("then it takes"),
                              Text("its accuracy"), Text("its cost")})
        table.columns.push_back({.title = title});
    table.caption = Text("What would change the answer:");
    for (const auto& [lever, same, retuned] : plan_->cases) {
        ReportRow row{wordsOf(lever).title, configAccuracyCell(same), costCell(same), configRunsCell(same)};
        if (retuned && retuned->way != plan_->answer().way)
            row.insert(row.end(), {name(*retuned), configAccuracyCell(retuned->outcome), costCell(retuned->outcome)});
        else
            row.insert(row.end(), {retuned ? Text("the same") : Text("a new plan"), ReportCell(), ReportCell()});
        table.add(std::move(row));
    }
    return table;
}

const TitledKey& wordsOf(LabellingLever lever) {
    static constexpr TitledKey kLabellingLevers[]{{"lessAccurate", Text("people are 5 points less accurate")},
                                                  {"moreAccurate", Text("people are 5 points more accurate")},
                                                  {"moreSpammers", Text("one in five turns spammer")},
                                                  {"noSpammers", Text("there are no spammers")},
                                                  {"slower", Text("answers take 50 % longer")},
                                                  {"dearer", Text("pay is 20 % higher")},
                                                  {"cheaper", Text("pay is 20 % lower")}};
    return kLabellingLevers[static_cast<std::size_t>(lever)];
}

const char* keyOfLimit(LabellingLimit limit) {
    constexpr const char* kLabellingLimits[]{"none",   "cannotRun", "belowChance", "exhausted", "inaccurate",
                                             "tooFew", "offShift",  "slow",        "budget",    "otherGoal"};
    return kLabellingLimits[static_cast<std::size_t>(limit)];
}

}  // namespace loom
