#include "sim/features/crowd/plan/labelling_plan.h"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

#include "core/base/function.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/features/crowd/system/crowd_plan.h"
#include "sim/features/crowd/plan/assumed_people.h"

namespace loom {

namespace {

constexpr std::size_t kMaxRunnersUp = 5, kRunsOfLever = 16;

struct LeverChange {
    LabellingLever lever;
    const char *path, *value;  // empty for the pay
    double pay = 1;
};
// Accuracies are rarely known better than within 5 points, times within a half and pay within a fifth. These are assumptions.
constexpr LeverChange kLeverChanges[]{{LabellingLever::lessAccurate, kAssumedAccuracy, "-0.05"},
                                      {LabellingLever::moreAccurate, kAssumedAccuracy, "0.05"},
                                      {LabellingLever::moreSpammers, kAssumedSpammers, "5"},
                                      {LabellingLever::noSpammers, kAssumedSpammers, "0"},
                                      {LabellingLever::slower, kAssumedTime, "1.5"},
                                      {LabellingLever::dearer, nullptr, nullptr, 1.2},
                                      {LabellingLever::cheaper, nullptr, nullptr, 0.8}};

// The candidates found for all given values.
struct SearchedCandidates {
    std::vector<TriedConfig> finalists{}, tried{};
    std::optional<TriedConfig> best{};
    double singleAccuracy = 0;
};

Result<SearchedCandidates> searchCandidates(PlanRunner& runner, const CandidateSearch::Listener& onTuned) {
    const PlanQuestion& question = runner.question();
    SearchedCandidates all;
    std::optional<Error> refusal;
    for (std::size_t cell = 0; cell < question.cellCount() && !runner.stopped(); ++cell) {
        Result<ConfigSpace> space = ConfigSpace::of(question, question.varied(cell));
        if (!space) refusal = space.error();
        if (!space) continue;
        CandidateSearch candidateSearch(std::make_shared<const ConfigSpace>(std::move(*space)), runner, onTuned);
        const std::optional<TriedConfig> best = candidateSearch.explore();
        for (TriedConfig& each : candidateSearch.finalists()) all.finalists.push_back(std::move(each));
        for (const auto& [way, tried] : candidateSearch.tried()) all.tried.push_back(tried);
        if (!best || (all.best && !ranksBefore(*best, *all.best))) continue;
        all.best = best;
        all.singleAccuracy = candidateSearch.singleAccuracy();
    }
    if (!runner.status()) return runner.status().error();
    if (!all.best) return refusal ? *refusal : failure("interrupted before the first configuration was simulated");
    return all;
}

// Of each choice of rule, aggregation and gold items only the best that is enough.
void listConfigs(LabellingPlan& plan, SearchedCandidates searched) {
    std::vector<TriedConfig>& raced = searched.finalists;
    for (std::size_t cell = 0; cell < raced.size(); ++cell) raced[cell].outcome = plan.race.outcomes[cell];
    plan.ways = {raced[plan.race.chosen]};
    ranges::erase_if(raced, [](const TriedConfig& each) { return each.outcome.runs == 0; });
    stableSort(raced, {}, [](const TriedConfig& each) { return each.outcome.objective; });
    const auto choiceOf = [](const TriedConfig& each) {
        const RuleLadder& rule = each.space->rules[each.way.rule];
        const bool asksOne = rule.redundancy <= CrowdRedundancy::lead && rule.rungs[each.way.rung] == 1;
        return std::tuple(settingsText(each.space->given), asksOne ? CrowdRedundancy::fixed : rule.redundancy, each.way.join,
                          each.way.gold);
    };
    std::set choices{choiceOf(plan.answer())};
    for (const TriedConfig& each : raced)
        if (each.outcome.enough && plan.ways.size() <= kMaxRunnersUp && choices.insert(choiceOf(each)).second)
            plan.ways.push_back(each);
    plan.runnersUp = plan.ways.size() - 1;
    std::set<std::string> points;
    for (const TriedConfig& each : plan.ways) points.insert(settingsText(each.outcome.point));
    for (const std::vector<TriedConfig>* list : {&raced, &searched.tried})
        for (const TriedConfig& each : *list)
            if (each.outcome.unfinished < each.outcome.runs && points.insert(settingsText(each.outcome.point)).second)
                plan.ways.push_back(each);
    std::stable_sort(plan.ways.begin() + static_cast<std::ptrdiff_t>(plan.runnersUp) + 1, plan.ways.end(),
                     [](const TriedConfig& a, const TriedConfig& b) { return a.outcome.cost < b.outcome.cost; });
}

double presenceUntil(const PlanQuestion& question, const TriedConfig& way, double deadline) {
    Result<ScenarioFile> file = scenarioOfRun(*question.subject, way.outcome.point, 0);
    const Result<ScenarioPtr> scenario = file ? resolveScenario(std::move(*file), *question.subject->scenario) : file.error();
    const CrowdPlan* crowd = scenario ? crowdPlanOf((*scenario)->system.get()) : nullptr;
    if (crowd == nullptr || crowd->people.empty()) return 1;
    const Time end = Time::fromSeconds(std::min(deadline, 28 * kSecondsInDay));  // shifts repeat every week
    double present = 0;
    for (const CrowdMember& member : crowd->people) {
        Attendance attendance(member.traits.hours, member.traits.key, (*scenario)->file.seed, crowd->begins);
        for (Time now; now < end;) {
            const PersonStay stay = attendance.stayAt(now);
            if (stay.from < end) present += std::min(stay.to, end).seconds() - std::max(stay.from, now).seconds();
            now = stay.to;
        }
    }
    return present / end.seconds() / static_cast<double>(crowd->people.size());
}

std::optional<TriedConfig> promisingConfig(ConfigSpace space, PlanRunner& runner) {
    std::optional<TriedConfig> best = CandidateSearch(std::make_shared<const ConfigSpace>(std::move(space)), runner).explore();
    return best && best->promises() && !runner.stopped() ? best : std::nullopt;
}

LabellingLimit limitOfAccuracy(const LabellingPlan& plan) {
    const TriedConfig& best = plan.answer();
    if (best.space->recorded) return LabellingLimit::exhausted;
    const bool allAnswer =
        best.figure(ConfigMetric::answersPerItem) > 0.5 * best.way.people * best.space->thresholds[best.way.threshold].asked;
    return plan.withMorePeople || (allAnswer && !best.space->drawsPeople) ? LabellingLimit::tooFew : LabellingLimit::inaccurate;
}

void explainLimit(LabellingPlan& plan, const PlanQuestion& question, RunCache& cache, Progress& progress) {
    const TriedConfig& best = plan.answer();
    const auto misses = [&](ConfigMetric figure) {
        const PlanGoal* goal = goalFor(question, figure);
        return goal != nullptr && !reachesShare(best.outcome.goals[static_cast<std::size_t>(goal - question.goals.data())].met,
                                                best.outcome.runs, question.share);
    };
    const bool inaccurate = misses(ConfigMetric::accuracy), late = misses(ConfigMetric::end);
    plan.limit = best.outcome.unfinished == best.outcome.runs                   ? LabellingLimit::cannotRun
                 : inaccurate && plan.singleAccuracy * best.space->classes <= 1 ? LabellingLimit::belowChance
                 : !inaccurate && misses(ConfigMetric::cost)                    ? LabellingLimit::budget
                                                                                : LabellingLimit::otherGoal;
    if (plan.limit == LabellingLimit::otherGoal && (inaccurate || late)) {
        if (late) plan.presence = presenceUntil(question, best, goalFor(question, ConfigMetric::end)->limit);
        if (ConfigSpace larger = *best.space; larger.drawsPeople && !larger.searchesPeople && plan.presence > 0) {
            PlanRunner runner(question, cache, progress);
            larger.searchesPeople = true;
            plan.withMorePeople = promisingConfig(std::move(larger), runner);
            if (plan.withMorePeople && plan.withMorePeople->way.people <= best.way.people) plan.withMorePeople.reset();
        }
        plan.limit = inaccurate                                        ? limitOfAccuracy(plan)
                     : plan.presence < 0.5                             ? LabellingLimit::offShift
                     : plan.withMorePeople || !best.space->drawsPeople ? LabellingLimit::tooFew
                                                                       : LabellingLimit::slow;
    }
    if (goalFor(question, ConfigMetric::accuracy) == nullptr || !(late || misses(ConfigMetric::cost))) return;
    const PlanQuestion lesser = forBestAccuracy(question);
    PlanRunner runner(lesser, cache, progress);
    plan.withinLimits = promisingConfig(*best.space, runner);
}

bool appliesTo(const LeverChange& change, const LabellingPlan& plan) {
    if (change.path == nullptr) return true;
    if (change.lever == LabellingLever::slower) return goalFor(plan.question(), ConfigMetric::end) != nullptr;
    if (plan.answer().space->recorded) return false;  // their answers are what they were
    const CrowdPlan* crowd = crowdPlanOf(plan.question().subject->scenario->system.get());
    return change.lever != LabellingLever::noSpammers || ranges::any_of(crowd->people, [](const CrowdMember& member) {
               return member.traits.kind == PersonKind::spammer || member.traits.kind == PersonKind::adversary;
           });
}

// So few runs may miss the share by chance, so the answer holds where it does as well as in `base`, under the same seeds.
std::optional<LabellingCase> caseOfLever(const LeverChange& change, const TriedConfig& answer, const PlanOutcome& base,
                                         PlanRunner& runner) {
    const auto space = std::make_shared<ConfigSpace>(*answer.space);
    if (change.path != nullptr) space->settings.push_back({change.path, change.value});
    const std::optional<PlanOutcome> outcome = runner.outcome({space->pointOf(answer.way), 0, base.runs});
    if (!outcome) return std::nullopt;
    const bool holds = outcome->enough || outcome->met >= base.met;
    LabellingCase tried{change.lever, *outcome};
    if (holds) tried.retuned = TriedConfig{space, answer.way, *outcome};
    const bool mayGain =
        change.lever == LabellingLever::moreAccurate || change.lever == LabellingLever::noSpammers ||
        (change.lever == LabellingLever::cheaper && goalFor(runner.question(), ConfigMetric::accuracy) == nullptr);
    if (holds && !mayGain) return tried;
    const std::optional<TriedConfig> other = CandidateSearch(space, runner).tune(answer.way, {base.runs});
    if (other && other->promises() && other->way != answer.way && (!holds || other->outcome.objective < outcome->objective))
        tried.retuned = other;
    return tried;
}

}  // namespace

Result<LabellingPlan> planLabelling(const PlanQuestion& question, RunCache& cache, Progress& progress,
                                    const Function<void(const LabellingPlan&)>& publish) {
    cache.openFor(question);
    const std::size_t before = cache.simulated();
    PlanRunner runner(question, cache, progress);
    std::optional<TriedConfig> best;
    Result<SearchedCandidates> searched = searchCandidates(runner, [&](const TriedConfig& tuned) {
        if (!best || ranksBefore(tuned, *best)) best = tuned;
        if (const std::size_t runs = cache.simulated() - before; runs > 0)
            publish({.race = {question, {best->outcome}}, .ways = {*best}, .runs = runs});
    });
    if (!searched) return searched.error();
    PlanQuestion finals = question;
    finals.axes.clear();
    for (const TriedConfig& each : searched->finalists) finals.listed.push_back(each.space->pointOf(each.way));
    LabellingPlan plan{.singleAccuracy = searched->singleAccuracy};
    const Status raced = searchPlan(finals, cache, progress, [&](const PlanResult& better) { plan.race = better; });
    if (!raced) return raced.error();
    if (!plan.race.settled) {
        searched->finalists = {*searched->best};
        plan.race = {finals, {searched->best->outcome}};
    }
    listConfigs(plan, std::move(*searched));
    if (plan.race.settled && !plan.meetsGoals()) explainLimit(plan, question, cache, progress);
    plan.runs = cache.simulated() - before;
    return plan;
}

Result<std::vector<LabellingCase>> weighLabelling(const LabellingPlan& plan, RunCache& cache, Progress& progress) {
    std::vector<LabellingCase> cases;
    if (!plan.meetsGoals() || plan.answer().outcome.cost == 0) return cases;
    for (const LeverChange& change : kLeverChanges) {
        if (!appliesTo(change, plan)) continue;
        PlanQuestion question = plan.question();
        question.price *= change.pay;
        PlanRunner runner(question, cache, progress), unchanged(plan.question(), cache, progress);
        const std::size_t runs = std::min(kRunsOfLever, question.maxRuns);
        const std::optional<PlanOutcome> base = unchanged.outcome({plan.answer().outcome.point, 0, runs});
        std::optional<LabellingCase> tried = base ? caseOfLever(change, plan.answer(), *base, runner) : std::nullopt;
        for (const PlanRunner* each : {&runner, &unchanged})
            if (!each->status()) return each->status().error();
        if (!tried || runner.stopped()) return std::vector<LabellingCase>();
        cases.push_back(std::move(*tried));
    }
    return cases;
}

}  // namespace loom
