#include "sim/plan/labelling/labelling_words.h"

#include <algorithm>
#include <array>
#include <cmath>

#include "core/base/join.h"
#include "core/base/money_text.h"
#include "core/laws/crowd.h"
#include "core/systems/crowd/crowd_plan.h"
#include "sim/plan/round_values.h"
#include "sim/plan/sentence.h"

namespace loom {

namespace {

// A choice as a name and as an instruction.
struct ChoiceWords {
    Wording name, instruction;
};

// By CrowdRedundancy.
constexpr ChoiceWords kRedundancyChoices[]{
    {{"fixed {0}", "固定 {0} 份"}, {"ask {0} of {1} people about each", "每道题问 {1} 人中的 {0} 人"}},
    {{"first to {0}", "先到 {0} 票"}, {"ask among {1} people until {0} agree", "在 {1} 人中提问，直到 {0} 人一致"}},
    {{"lead by {0}", "领先 {0} 票"},
     {"ask among {1} people until one answer leads by {0}", "在 {1} 人中提问，直到某个回答领先 {0} 票"}},
    {{"posterior {0}", "后验 {0}"},
     {"ask among {1} people until a label has the posterior {0}", "在 {1} 人中提问，直到某个标签的后验概率达到 {0}"}},
    {{"{0} points", "{0} 分"}, {"ask among {1} people until a label has {0} points", "在 {1} 人中提问，直到某个标签得到 {0} 分"}},
    {{"trust, quorum {0}", "信任，{0} 人一致"},
     {"ask among {1} people until {0} agree or a trusted one has answered",
      "在 {1} 人中提问，直到 {0} 人一致或受信任的人已作答"}}};
// By Aggregation.
constexpr ChoiceWords kJoiningChoices[]{
    {{"majority", "多数投票"}, {"take the majority", "按多数投票合并"}},
    {{"weighted", "加权投票"}, {"weigh the votes", "按加权投票合并"}},
    {{"Dawid–Skene", "Dawid–Skene"}, {"join the answers by Dawid–Skene", "用 Dawid–Skene 合并回答"}}};
constexpr ChoiceWords kThresholdChoice{{"threshold {0}", "阈值 {0}"},
                                       {"leave {1} items model-labelled (threshold {0})", "{1} 道题保留模型标注（阈值 {0}）"}};
constexpr ChoiceWords kModelAloneChoice{{"the model alone", "只用模型"},
                                        {"ask nobody and leave all items model-labelled", "不问任何人，全部保留模型标注"}};
constexpr ChoiceWords kModelVotesChoice{{"the model votes", "模型参与投票"},
                                        {"count the model's guess as an answer", "把模型的猜测算作一份回答"}};
constexpr ChoiceWords kGoldChoice{{"{0} known items", "{0} 质检题"}, {"mix in {0} known items", "混入 {0} 的质检题"}};
constexpr ChoiceWords kPeopleChoice{{"{0} people", "{0} 人"}, {}};
constexpr ChoiceWords kGivenChoice{{"{0}", "{0}"}, {"set {0}", "设 {0}"}};
constexpr Wording kListComma{", ", "，"};

struct SaidChoice {
    const ChoiceWords* words;
    std::vector<std::string> parts = {};
};

std::string wholeOrExactPercent(double share) { return formatNumber(100 * share, 6) + " %"; }

// The mean. It is rounded to the nearest only where the goals are met, so that no other way seems to reach them.
double shownAccuracyOf(const PlanOutcome& outcome) {
    return figureOf(outcome, WayFigure::accuracy).mean + (outcome.enough ? 0.0005 : 0);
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

std::vector<SaidChoice> choicesOfWay(const TriedWay& tried) {
    const WaySpace& space = *tried.space;
    const CrowdSettings settings = space.settingsOf(tried.way);
    const double asked = space.thresholds[tried.way.threshold].asked;
    if (asked == 0) return {{&kModelAloneChoice}};
    std::vector<SaidChoice> choices;
    if (space.hasModel)
        choices.push_back(
            {&kThresholdChoice, {formatNumber(settings.threshold), formatNumber(std::round((1 - asked) * space.items))}});
    const bool asksOne = settings.redundancy <= CrowdRedundancy::lead && numberOfRule(settings) == 1 && !settings.modelVotes;
    choices.push_back({&kRedundancyChoices[asksOne ? 0 : static_cast<std::size_t>(settings.redundancy)],
                       {formatNumber(numberOfRule(settings)), std::to_string(tried.way.people)}});
    if (settings.modelVotes && settings.redundancy != CrowdRedundancy::points) choices.push_back({&kModelVotesChoice});
    if (settings.gold > 0) choices.push_back({&kGoldChoice, {wholeOrExactPercent(settings.gold)}});
    if (settings.join) choices.push_back({&kJoiningChoices[static_cast<std::size_t>(*settings.join)]});
    if (tried.way.people != space.people || std::ranges::count(space.given, kPlanPeople, &Setting::path) > 0)
        choices.push_back({&kPeopleChoice, {std::to_string(tried.way.people)}});
    for (const Setting& given : space.given)
        if (given.path != kPlanPeople && !(given.path.starts_with("system.") && isSearchedParameter(given.path.substr(7))))
            choices.push_back({&kGivenChoice, {settingsText({&given, 1})}});
    return choices;
}

}  // namespace

std::string LabellingWords::say(const Wording& wording, const std::vector<std::string>& parts) const {
    std::string text;
    for (const char* letter = wording.in(chinese_); *letter != '\0'; ++letter) {
        if (*letter != '{') {
            text += *letter;
            continue;
        }
        text += parts[static_cast<std::size_t>(letter[1] - '0')];
        letter += 2;
    }
    return text;
}

std::string LabellingWords::percent(double share) {
    return std::isfinite(share) ? formatNumber(std::floor(share * 1000 + 1e-6) / 10) + " %" : "-";
}

std::string LabellingWords::money(double amount) const {
    return std::isfinite(amount) ? formatMoney(amount, plan_->question().currency) : "-";
}

std::string LabellingWords::clockAt(double seconds) const {
    constexpr Wording kDayNames[]{{"Mon", "周一"}, {"Tue", "周二"}, {"Wed", "周三"}, {"Thu", "周四"},
                                  {"Fri", "周五"}, {"Sat", "周六"}, {"Sun", "周日"}};
    WallTime time = plan_->question().begins.value_or(WallTime{}).plus(seconds);
    time.seconds = std::ceil(time.seconds / 60 - 1e-9) * 60;
    if (time.dated) return formatWallTime(time);
    return say(kDayNames[static_cast<std::size_t>(time.secondsOfWeek() / kSecondsInDay)]) + " " + clockFace(time);
}

std::string LabellingWords::moment(double seconds) const {
    if (!std::isfinite(seconds)) return "-";
    const PlanGoal* deadline = goalFor(plan_->question(), WayFigure::end);
    return deadline != nullptr && !deadline->clock.empty() && seconds < 7 * kSecondsInDay ? clockAt(seconds)
                                                                                          : durationPhrase(seconds);
}

std::string LabellingWords::name(const TriedWay& way) const {
    return joinTexts(choicesOfWay(way), say(kListComma),
                     [&](const SaidChoice& each) { return say(each.words->name, each.parts); });
}

std::string LabellingWords::instructions(const TriedWay& way) const {
    std::vector<SaidChoice> choices = choicesOfWay(way);
    std::erase_if(choices, [](const SaidChoice& each) { return each.words == &kPeopleChoice; });
    return joinTexts(choices, say(kListComma), [&](const SaidChoice& each) { return say(each.words->instruction, each.parts); });
}

std::string LabellingWords::outcome(const TriedWay& way) const {
    const double end = way.figure(WayFigure::end);
    const Wording onClock{"{0} right for {1}, done {2}", "正确率 {0}，费用 {1}，{2} 完成"};
    const Wording later{"{0} right for {1}, done after {2}", "正确率 {0}，费用 {1}，用时 {2}"};
    return say(moment(end) == durationPhrase(end) ? later : onClock,
               {percent(shownAccuracyOf(way.outcome)), money(way.outcome.cost), moment(end)});
}

std::string LabellingWords::sentenceOf(const TriedWay& way) const {
    return say({"{0}: {1}. It met the goals in {2} of {3} runs.", "{0}：{1}。运行 {3} 次，{2} 次满足目标。"},
               {outcome(way), instructions(way), std::to_string(way.outcome.met), std::to_string(way.outcome.runs)});
}

std::string LabellingWords::goals() const {
    const PlanQuestion& question = plan_->question();
    std::vector<std::string> parts;
    if (const PlanGoal* goal = goalFor(question, WayFigure::accuracy))
        parts.push_back(say({"to {0} right", "正确率 {0}"}, {wholeOrExactPercent(goal->limit)}));
    if (const PlanGoal* goal = goalFor(question, WayFigure::cost))
        parts.push_back(say({"for at most {0}", "费用不超过 {0}"}, {money(goal->limit)}));
    if (const PlanGoal* goal = goalFor(question, WayFigure::end))
        parts.push_back(goal->clock.empty() ? say({"within {0}", "{0} 内完成"}, {durationPhrase(goal->limit)})
                                            : say({"by {0}", "{0} 前完成"}, {clockAt(goal->limit)}));
    for (const PlanGoal& goal : question.goals)
        if (std::ranges::none_of(std::array{WayFigure::accuracy, WayFigure::cost, WayFigure::end},
                                 [&](WayFigure figure) { return goalFor(question, figure) == &goal; })) {
            constexpr const char* kSignsOfGoals[]{" < ", " ≤ ", " = ", " ≥ ", " > "};
            parts.push_back(say({"with {0}", "{0}"}, {goal.measure.name + kSignsOfGoals[static_cast<std::size_t>(goal.relation)] +
                                                      planValueText(goal.limit, goal.measure, question)}));
        }
    return joinTexts(parts, say({" ", "、"}));
}

std::string LabellingWords::sentence() const {
    const TriedWay& answer = plan_->answer();
    const PlanMeasure objective = plan_->question().objective.value_or(PlanMeasure{kPlanCost});
    const std::string lead = plan_->race.settled ? "" : say({"So far: ", "目前："});
    if (answer.outcome.unfinished == answer.outcome.runs) return lead + say({"There is no way {0}.", "无法做到{0}。"}, {goals()});
    const Wording wording =
        !plan_->meetsGoals()
            ? Wording{"No way {0} was found. The nearest gets {1}: {2}.", "没有找到满足目标（{0}）的办法。最接近的办法{1}：{2}。"}
        : objective.complement ? Wording{"The most accurate way {0} gets {1}: {2}.", "满足目标（{0}）的最准确办法，{1}：{2}。"}
        : objective.isCost() ? Wording{"The cheapest way {0} gets {1}: {2}.", "满足目标（{0}）的最便宜办法，{1}：{2}。"}
        : objective.isEnd()
            ? Wording{"The fastest way {0} gets {1}: {2}.", "满足目标（{0}）的最快办法，{1}：{2}。"}
            : Wording{"The way {0} with the least {3} gets {1}: {2}.", "满足目标（{0}）且 {3} 最小的办法，{1}：{2}。"};
    return lead + say(wording, {goals(), outcome(answer), instructions(answer), objective.name});
}

std::string LabellingWords::limit() const {
    const TriedWay& best = plan_->answer();
    const std::string single = percent(plan_->singleAccuracy), people = std::to_string(best.way.people);
    switch (plan_->limit) {
        case LabellingLimit::none:
            return {};
        case LabellingLimit::cannotRun:
            return say({"No run gets to its end: {0}.", "没有一次运行能够结束：{0}。"}, {best.outcome.failure});
        case LabellingLimit::belowChance:
            return say(
                {"One answer is right {0} of the time, no better than the {1} of a guess, so more answers do not help; below "
                 "that they make it worse. It takes better people.",
                 "单个回答的正确率是 {0}，不高于随便猜的 {1}，所以多问没有用，低于它时还会更差。需要更好的人。"},
                {single, percent(1.0 / best.space->classes)});
        case LabellingLimit::exhausted:
            return say({"The recorded answers, of which {0} are right, hold no more; a plan cannot ask for new ones.",
                        "已记录的回答（正确率 {0}）已经用尽，规划不能再要新的回答。"},
                       {single});
        case LabellingLimit::inaccurate:
            break;
        case LabellingLimit::tooFew:
            return say({"The people are too few: there are {0}.", "人太少：只有 {0} 人。"}, {people});
        case LabellingLimit::offShift:
            return plan_->presence == 0 ? say({"Nobody is on shift before the deadline.", "截止之前没有人在班。"})
                                        : say({"People are there for only {0} of the time until the deadline.",
                                               "截止之前，人们只有 {0} 的时间在班。"},
                                              {percent(plan_->presence)});
        case LabellingLimit::slow:
            return say(
                {"More people do not make it fast enough: the slowest answers, and items that were abandoned, set the end. A "
                 "shorter lease or a smaller batch may help.",
                 "增加人手也不够快：最慢的回答和被放弃的题目决定了结束时间。缩短租约或减小批量也许有用。"});
        case LabellingLimit::budget:
            return say({"The budget is too small.", "预算太少。"});
        case LabellingLimit::otherGoal:
            return say({"Each goal is met in most runs or by some way, but not all together.", "各个目标无法同时稳定地满足。"});
    }
    const PlanGoal* goal = goalFor(plan_->question(), WayFigure::accuracy);
    const int voters = goal != nullptr && best.space->classes == 2 ? laws::votersFor(plan_->singleAccuracy, goal->limit) : 0;
    std::string text = say({"One answer is right {0} of the time, and more answers gain too little.",
                            "单个回答的正确率是 {0}，多问带来的提高太小。"},
                           {single});
    if (voters <= best.figure(WayFigure::answersPerItem)) return text;
    return text + say({" By Condorcet's formula it takes {0} independent answers to each item.",
                       "按孔多塞公式，每道题需要 {0} 份独立的回答。"},
                      {std::to_string(voters)});
}

std::string LabellingWords::sureness() const {
    const PlanOutcome& runs = plan_->answer().outcome;
    if (runs.unfinished == runs.runs || !plan_->race.settled) return {};
    if (runs.fixed) return say({"Nothing is random, so every seed gives the same run.", "没有随机因素，任何种子的运行都相同。"});
    const Wording fresh{
        "The goals were met in {0} of {1} runs under fresh seeds (95 % interval {2} to {3}); {4} of them got at least {5} right.",
        "用新种子运行 {1} 次，{0} 次满足目标（95 % 区间 {2} 至 {3}）；其中 {4} 的正确率不低于 {5}。"};
    const Wording searched{"It met the goals in {0} of {1} runs (95 % interval {2} to {3}), and {4} were asked for.",
                           "运行 {1} 次，{0} 次满足目标（95 % 区间 {2} 至 {3}），而要求是 {4}。"};
    std::string text = say(runs.enough ? fresh : searched,
                           {std::to_string(runs.met), std::to_string(runs.runs), percent(runs.interval.low),
                            percent(std::ceil(runs.interval.high * 1000 - 1e-6) / 1000),
                            wholeOrExactPercent(plan_->question().share), percent(figureOf(runs, WayFigure::accuracy).low)});
    if (runs.enough && runs.interval.low < plan_->question().share)
        text += say({" So few runs do not prove the {0} that were asked for.", "这些运行还不足以证明所要求的 {0}。"},
                    {wholeOrExactPercent(plan_->question().share)});
    return text;
}

std::string LabellingWords::beginning() const {
    const PlanGoal* deadline = goalFor(plan_->question(), WayFigure::end);
    if (deadline == nullptr || deadline->clock.empty()) return {};
    return say(statesBeginning(plan_->question())
                   ? Wording{"The work begins {0}, {1} before the deadline.", "工作从{0} 开始，距截止 {1}。"}
                   : Wording{"The scenario does not say when it begins, so the time counts from {0}: {1} until the deadline.",
                             "场景没有说明何时开始，所以从{0} 算起：距截止 {1}。"},
               {clockAt(0), durationPhrase(deadline->limit)});
}

std::vector<std::string> LabellingWords::remarks() const {
    std::vector<std::string> all{limit()};
    if (const std::optional<TriedWay>& more = plan_->withMorePeople)
        all.push_back(say({"With {0} people the goals can be met: {1} ({2}).", "有 {0} 人就能满足目标：{1}（{2}）。"},
                          {std::to_string(more->way.people), outcome(*more), name(*more)}));
    if (const std::optional<TriedWay>& within = plan_->withinLimits)
        all.push_back(say({"The best within the other goals is {0} ({1}).", "只满足其余目标时，最好的结果是{0}（{1}）。"},
                          {outcome(*within), name(*within)}));
    if (const CrowdPlan* crowd = crowdPlanOf(plan_->question().subject->scenario->system.get());
        crowd != nullptr && crowd->job->recorded != nullptr && crowd->job->recorded->truthIsModelLabelled)
        all.push_back(say({"The truth is model-labelled, so right means: as that model says.",
                           "真值是模型标注，所以正确的意思是与该模型一致。"}));
    all.insert(all.end(), {sureness(), beginning()});
    std::erase(all, "");
    return all;
}

SystemCells LabellingWords::ways(std::size_t count) const {
    SystemCells cells{{say({"way", "办法"}), say({"cost", "费用"}), say({"accuracy", "正确率"}), say({"done", "完成"}),
                       say({"answers an item", "每道题回答数"}), say({"goals met", "满足目标"})}};
    for (std::size_t i = 0; i < std::min(count, plan_->ways.size()); ++i) {
        const TriedWay& way = plan_->ways[i];
        const double answers = way.figure(WayFigure::answersPerItem);
        cells.rows.push_back(
            {name(way), money(way.outcome.cost), percent(shownAccuracyOf(way.outcome)), moment(way.figure(WayFigure::end)),
             std::isfinite(answers) ? formatNumber(answers, 3) : "-",
             say({"{0} of {1}", "{0} / {1}"}, {std::to_string(way.outcome.met), std::to_string(way.outcome.runs)})});
    }
    return cells;
}

SystemCells LabellingWords::cases() const {
    SystemCells cells{{say({"if", "如果"}), say({"accuracy", "正确率"}), say({"cost", "费用"}), say({"goals met", "满足目标"}),
                       say({"then it takes", "届时需要"}), say({"its accuracy", "其正确率"}), say({"its cost", "其费用"})}};
    for (const auto& [lever, answer, retuned] : plan_->cases) {
        const bool isSame = retuned && retuned->way == plan_->answer().way;
        cells.rows.push_back({say(wordsOf(lever).title), percent(shownAccuracyOf(answer)), money(answer.cost),
                              say({"{0} of {1}", "{0} / {1}"}, {std::to_string(answer.met), std::to_string(answer.runs)}),
                              isSame    ? say({"the same", "不变"})
                              : retuned ? name(*retuned)
                                        : say({"a new plan", "重新规划"}),
                              retuned && !isSame ? percent(shownAccuracyOf(retuned->outcome)) : "-",
                              retuned && !isSame ? money(retuned->outcome.cost) : "-"});
    }
    return cells;
}

const FigureWords& wordsOf(LabellingLever lever) {
    static constexpr FigureWords kLabellingLevers[]{
        {"lessAccurate", {"people are 5 points less accurate", "人的正确率低 5 个百分点"}},
        {"moreAccurate", {"people are 5 points more accurate", "人的正确率高 5 个百分点"}},
        {"moreSpammers", {"one in five turns spammer", "五分之一的人改为乱答"}},
        {"noSpammers", {"there are no spammers", "没有人乱答"}},
        {"slower", {"answers take half as long again", "回答用时多一半"}},
        {"dearer", {"pay is 20 % higher", "报酬高 20 %"}},
        {"cheaper", {"pay is 20 % lower", "报酬低 20 %"}}};
    return kLabellingLevers[static_cast<std::size_t>(lever)];
}

const char* keyOfLimit(LabellingLimit limit) {
    constexpr const char* kLabellingLimits[]{"none",   "cannotRun", "belowChance", "exhausted", "inaccurate",
                                             "tooFew", "offShift",  "slow",        "budget",    "otherGoal"};
    return kLabellingLimits[static_cast<std::size_t>(limit)];
}

}  // namespace loom
