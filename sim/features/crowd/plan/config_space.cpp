#include "sim/features/crowd/plan/config_space.h"

#include <algorithm>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/features/crowd/model/crowd_formulas.h"
#include "core/features/crowd/system/crowd_plan.h"
#include "core/scenario/json_paths.h"
#include "sim/features/planning/subject/round_values.h"

namespace loom {

namespace {

constexpr const char* kNumbersOfRules[]{"answers", "quorum", "lead", "confidence", "points"};
constexpr const char* kOtherSearched[]{"redundancy", "join", "gold", "threshold", "modelVotes"};
// From one threshold to the next, people get at least this much more to do.
constexpr double kThresholdGrowth = 1.05;

// Those that a search begins with come first.
std::vector<RuleLadder> ruleLadders() {
    return {{CrowdRedundancy::lead, "lead", "lead", {1, 2, 3, 4, 5, 6, 7, 8, 10, 12}},
            {CrowdRedundancy::posterior,
             "posterior",
             "confidence",
             {0.6, 0.7, 0.75, 0.8, 0.85, 0.88, 0.9, 0.92, 0.94, 0.95, 0.96, 0.97, 0.98, 0.99, 0.995, 0.998, 0.999, 0.9999}},
            {CrowdRedundancy::firstTo, "first-to", "quorum", {1, 2, 3, 4, 5, 6, 7, 8, 10, 13, 18, 26}},
            {CrowdRedundancy::fixed, "fixed", "answers", {1, 2, 3, 4, 5, 6, 7, 8, 9, 11, 13, 15, 19, 25, 35, 51}},
            {CrowdRedundancy::trust, "trust", "quorum", {2, 3, 4}},
            {CrowdRedundancy::points, "points", "points", {1.5, 2, 2.5, 3, 3.5, 4.5, 5.5}}};
}

// Round thresholds, each of which asks people noticeably more than the one before; or only the one that is given.
std::vector<ThresholdStep> thresholdSteps(const CrowdPlan& crowd, bool given) {
    if (crowd.job->models.empty()) return {{}};
    std::vector<double> values{crowd.settings.threshold};
    if (!given) {
        values = {0.992, 0.994, 0.995, 0.996, 0.997, 0.998, 0.999, 0.9995, 0.9999, 0.99999, 1};
        for (int percent = 0; percent < 100; ++percent) values.push_back(percent / 100.0);
        std::ranges::sort(values);
    }
    std::vector<double> asked(values.size() + 1), wrong(values.size() + 1);  // by the first threshold that the guess misses
    double known = 0, allWrong = 0;
    for (std::uint32_t item = 0; item < crowd.items(); ++item) {
        const ModelGuess guess = crowd.guessOf(item);
        const auto first = static_cast<std::size_t>(
            guess.label == kNoLabel ? 0 : ranges::upper_bound(values, guess.confidence) - values.begin());
        const double isWrong = crowd.truthOf(item) != kNoLabel && crowd.truthOf(item) != guess.label ? 1 : 0;
        asked[first] += 1;
        wrong[first] += isWrong;
        allWrong += isWrong;
        known += crowd.truthOf(item) != kNoLabel ? 1 : 0;
    }
    std::vector<ThresholdStep> steps;
    double toPeople = 0;
    for (std::size_t i = 0; i < values.size(); ++i) {
        toPeople += asked[i];
        allWrong -= wrong[i];
        const ThresholdStep step{values[i], toPeople / crowd.items(), allWrong / std::max(known, 1.0)};
        if (steps.empty() || step.asked > kThresholdGrowth * steps.back().asked ||
            (step.threshold == 1 && steps.back().asked < 1))
            steps.push_back(step);
    }
    return steps;
}

std::vector<RuleLadder> laddersToSearch(const CrowdPlan& crowd, bool ruleIsGiven, bool numberIsGiven) {
    if (numberIsGiven) return {{crowd.settings.redundancy, "", "", {1}}};
    std::vector<RuleLadder> rules = ruleLadders();
    ranges::erase_if(rules, [&](const RuleLadder& rule) {
        if (ruleIsGiven) return rule.redundancy != crowd.settings.redundancy;
        return rule.redundancy == CrowdRedundancy::points && crowd.job->models.empty();
    });
    return rules;
}

}  // namespace

bool isSearchedParameter(std::string_view name) {
    const auto isIt = [name](const char* each) { return sameParameter(name, each); };
    return ranges::any_of(kNumbersOfRules, isIt) || ranges::any_of(kOtherSearched, isIt);
}

Result<ConfigSpace> ConfigSpace::of(const PlanQuestion& question, const PlanPoint& given) {
    const PlanSubject& subject = *question.subject;
    ConfigSpace space{question.pointWith(given), given};
    Result<ScenarioFile> file = scenarioOfRun(subject, space.settings, 0);
    const Result<ScenarioPtr> scenario =
        file ? resolveScenario(std::move(*file), subject.scenario.get(), *subject.imports) : file.error();
    if (!scenario) return scenario.error();
    const CrowdPlan* crowd = crowdPlanOf((*scenario)->system.get());
    const std::optional<Spec>& system = (*scenario)->file.system;
    if (crowd == nullptr || !system) return failure("the scenario has no people who label items");
    const auto isGiven = [&](const std::string& name) {
        return ranges::any_of(given, [&](const Setting& each) {
            return each.path == "system" || sameWord(canonicalPath(each.path), "system." + releasedName(name));
        });
    };
    const bool numberIsGiven = ranges::any_of(kNumbersOfRules, isGiven);
    space.system = *system;
    ranges::erase_if(space.system.arguments, [&](const auto& argument) {
        return isSearchedParameter(argument.first) && !isGiven(argument.first) &&
               !(numberIsGiven && argument.first == "redundancy");
    });
    ranges::erase_if(space.settings,
                     [](const Setting& each) { return each.path == "system" || each.path.starts_with("system."); });
    space.items = crowd->items();
    space.classes = static_cast<std::uint32_t>(crowd->job->classes.size());
    space.people = static_cast<std::uint32_t>(crowd->people.size());
    space.hasModel = !crowd->job->models.empty();
    space.recorded = ranges::any_of(crowd->people, &CrowdMember::replays);
    const Spec* platform = std::get_if<Spec>(&(*scenario)->file.platform);
    // A number of people would put drawn ones in the place of the recorded workers.
    space.drawsPeople = !space.recorded && platform != nullptr && ScenarioVariation((*scenario)->file).valueAt(kPlanPeople).ok();
    space.searchesPeople = space.drawsPeople && platform->find("people") == nullptr;
    space.searchesModelVotes = space.hasModel && !isGiven("modelVotes");
    space.rules = laddersToSearch(*crowd, isGiven("redundancy"), numberIsGiven);
    space.thresholds = thresholdSteps(*crowd, isGiven("threshold"));
    space.joins = {nullptr};
    if (!isGiven("join")) space.joins.insert(space.joins.end(), {"weighted", "dawid-skene"});
    space.golds = isGiven("gold") ? std::vector{crowd->settings.gold} : std::vector{0.0, 0.05, 0.1, 0.2};
    while (space.ownGold + 1 < space.golds.size() && space.golds[space.ownGold] < crowd->settings.gold) ++space.ownGold;
    return space;
}

Spec ConfigSpace::systemOf(const LabellingConfig& way) const {
    Spec spec = system;
    const RuleLadder& rule = rules[way.rule];
    if (thresholds.size() > 1) spec.set("threshold", settingText(thresholds[way.threshold].threshold));
    if (thresholds[way.threshold].asked == 0) return spec;
    if (*rule.parameter != '\0') {
        spec.set("redundancy", rule.name);
        spec.set(rule.parameter, settingText(rule.rungs[way.rung]));
    }
    if (joins[way.join] != nullptr) spec.set("join", joins[way.join]);
    // Also 0: where it is unset, a crowd with cheats gets gold items.
    if (golds.size() > 1) spec.set("gold", settingText(golds[way.gold]));
    if (way.modelVotes) spec.set("modelVotes", "true");
    return spec;
}

CrowdSettings ConfigSpace::settingsOf(const LabellingConfig& way) const {
    const Result<Params> params = checkParams(systemOf(way), crowdEntry());
    const Result<CrowdSettings> read = params ? crowdSettings(*params) : params.error();
    return read ? *read : CrowdSettings{};
}

PlanPoint ConfigSpace::pointOf(const LabellingConfig& way) const {
    PlanPoint point = settings;
    if (way.people != people) point = changedPoint(std::move(point), {{kPlanPeople, std::to_string(way.people)}});
    point.push_back({"system", systemOf(way).text()});
    return point;
}

PlanPoint ConfigSpace::probe() const {
    Spec spec{system.name, {{"answers", "1"}, {"gold", "0"}}};
    if (hasModel) spec.set("threshold", "1");
    for (const char* money : {"fee", "currency"})
        if (const std::string* value = system.find(money)) spec.set(money, *value);
    return changedPoint(settings, {{"system", spec.text()}});
}

std::size_t ConfigSpace::rungsFor(const LabellingConfig& way) const {
    const std::vector<double>& rungs = rules[way.rule].rungs;
    return std::max<std::size_t>(1, static_cast<std::size_t>(ranges::upper_bound(rungs, way.people) - rungs.begin()));
}

double ConfigSpace::leastAnswers(const LabellingConfig& way) const {
    const RuleLadder& rule = rules[way.rule];
    if (way.modelVotes || rule.redundancy == CrowdRedundancy::points || *rule.parameter == '\0') return 0;
    const bool counts = rule.redundancy <= CrowdRedundancy::lead && !recorded && system.find("most") == nullptr;
    return thresholds[way.threshold].asked * (counts ? rule.rungs[way.rung] : 1);
}

double ConfigSpace::wrongByFormula(const LabellingConfig& way, double accuracy) const {
    const double number = rules[way.rule].rungs[way.rung];
    const int whole = static_cast<int>(number);
    switch (rules[way.rule].redundancy) {
        case CrowdRedundancy::fixed:
            return 1 - laws::majorityAccuracy(accuracy, whole - (whole + 1) % 2);
        case CrowdRedundancy::lead:
            return 1 - laws::leadBy(accuracy, whole).accuracy;
        case CrowdRedundancy::posterior:
            return 1 - std::max(number, accuracy);
        default:
            return 1 - laws::firstTo(accuracy, whole).accuracy;
    }
}

double ConfigSpace::accuracyAt(std::size_t threshold, double wrong) const {
    return 1 - thresholds[threshold].modelWrong - thresholds[threshold].asked * wrong;
}

}  // namespace loom
