#include "sim/features/crowd/plan/candidate_search.h"

#include <algorithm>
#include <cmath>
#include <set>
#include <tuple>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"

namespace loom {

namespace {

constexpr std::size_t kFirstCandidateRuns = 4, kMaxCandidateRuns = 16, kMaxCandidateRounds = 8, kOtherFinalists = 2;
constexpr std::size_t kProbedAnswers = 2500;  // enough to estimate one answer's accuracy within a point
constexpr std::uint32_t kFewestPeople = 3, kMaxPeopleTried = 10'000;
// A move must gain this much, so that the search does not follow the noise: of the accuracy; of an excess; of the objective.
constexpr double kLeastAccuracyGain = 0.003, kLeastExcessGain = 0.05, kLeastObjectiveGain = 0.03;
constexpr double kRunnerUpFactor = 2;  // dearer rules are not worth naming
constexpr double kCheapestPay = 0.8;   // of the mean, as those who answer may be paid less than others

// The standard deviations above the mean below which that share of a normal distribution lies; within 0.5 % by Tukey's lambda
// distribution (Joiner, Rosenblatt 1971).
double deviationsFor(double share) {
    share = std::clamp(share, 0.01, 0.995);
    return std::round(100 * 4.91 * (std::pow(share, 0.14) - std::pow(1 - share, 0.14))) / 100;
}

// Where the worse runs stand against a goal, were the runs normally distributed.
struct GoalStanding {
    double miss = 0;  // in shares of the limit
    bool clear = true;
};

GoalStanding standingOf(const PlanQuestion& question, const PlanOutcome& outcome, std::size_t index) {
    const PlanGoal& goal = question.goals[index];
    const double scale = goal.limit > 0 ? goal.limit : 1;
    const auto observed = ranges::find(question.observed, goal.measure.name, &PlanMeasure::name);
    if (outcome.unfinished == outcome.runs) return {PlanOutcome::kNone};
    if (observed == question.observed.end() || outcome.fixed || outcome.unfinished > 0) {
        if (reachesShare(outcome.goals[index].met, outcome.runs, question.share)) return {};
        return {std::max(1e-9, std::abs(outcome.goals[index].median() - goal.limit) / scale)};
    }
    const ObservedOutcome& seen = outcome.observed[static_cast<std::size_t>(observed - question.observed.begin())];
    const double room = goal.wantsLess() ? goal.limit - seen.mean : seen.mean - goal.limit;
    const double needed = deviationsFor(question.share), miss = needed * seen.deviation - room;
    // The standard error of a quantile that is made of a mean and a standard deviation.
    const double error = seen.deviation * std::sqrt((1 + needed * needed / 2) / static_cast<double>(outcome.runs));
    return {miss > 1e-12 * scale ? miss / scale : 0, std::abs(miss) >= 1.5 * error};
}

bool gainsOn(const TriedConfig& way, const TriedConfig& best) {
    if (best.inaccuracy > 0) return way.inaccuracy == 0 || way.inaccuracy < best.inaccuracy - kLeastAccuracyGain;
    if (way.inaccuracy > 0) return false;
    if (best.excess > 0) return way.excess == 0 || 1 + way.excess < (1 - kLeastExcessGain) * (1 + best.excess);
    return way.excess == 0 && way.outcome.objective < (1 - kLeastObjectiveGain) * best.outcome.objective;
}

void keepBetterConfig(std::optional<TriedConfig>& best, const std::optional<TriedConfig>& other) {
    if (other && (!best || ranksBefore(*other, *best))) best = other;
}

}  // namespace

bool ranksBefore(const TriedConfig& a, const TriedConfig& b) {
    const auto rank = [](const TriedConfig& each) {
        return std::tuple(each.inaccuracy, each.excess, each.outcome.objective, each.outcome.cost);
    };
    return rank(a) < rank(b);
}

CandidateSearch::CandidateSearch(std::shared_ptr<const ConfigSpace> space, PlanRunner& runner, Listener onTuned)
    : space_(std::move(space)), runner_(&runner), onTuned_(std::move(onTuned)) {
    const std::size_t runs =
        std::max(kFirstCandidateRuns, std::min(kProbedAnswers / std::max(space_->items, 1U), runner.question().maxRuns));
    const std::optional<PlanOutcome> probe = runner.outcome({space_->probe(), 0, runs});
    if (!probe || probe->unfinished == probe->runs) {
        singleAccuracy_ = 1;
        return;
    }
    singleAccuracy_ = figureOf(*probe, ConfigMetric::accuracy).mean;
    answerPrice_ = probe->cost / space_->items;
}

// The runs double while they leave it open whether the configuration meets the goals. Null once the runner has stopped.
const TriedConfig* CandidateSearch::tryConfig(const LabellingConfig& way, const Effort& effort) {
    const PlanQuestion& question = runner_->question();
    const std::size_t most = std::min(effort.runs, question.maxRuns);
    const auto known = tried_.find(way);
    for (std::size_t runs = known == tried_.end() ? std::min(kFirstCandidateRuns, most) : known->second.outcome.runs;;
         runs = std::min(2 * runs, most)) {
        std::optional<PlanOutcome> outcome = runner_->outcome({space_->pointOf(way), 0, runs});
        if (!outcome) return nullptr;
        TriedConfig& tried = tried_[way] = {space_, way, std::move(*outcome)};
        bool clear = true;
        for (std::size_t i = 0; i < question.goals.size(); ++i) {
            const GoalStanding standing = standingOf(question, tried.outcome, i);
            (question.goals[i].measure.name == kPlanAccuracy ? tried.inaccuracy : tried.excess) += standing.miss;
            clear = clear && standing.clear;
        }
        if (clear || runs >= most || tried.outcome.fixed || tried.outcome.cost >= effort.bound) return &tried;
    }
}

// Searches along a list in which accuracy and cost both grow, to where the accuracy is reached, or without a goal for it to where
// another goal is broken: steps that double away from the start, then bisection.
std::optional<TriedConfig> CandidateSearch::climb(LabellingConfig way, std::size_t LabellingConfig::*step, std::size_t first,
                                                  std::size_t last, const Effort& effort) {
    const bool seeksAccuracy = goalFor(runner_->question(), ConfigMetric::accuracy) == nullptr;
    const PlanGoal* budget = seeksAccuracy ? goalFor(runner_->question(), ConfigMetric::cost) : nullptr;
    const auto begin = static_cast<std::ptrdiff_t>(first) - 1, end = static_cast<std::ptrdiff_t>(last) + 1;
    std::ptrdiff_t near = begin, far = end, at = static_cast<std::ptrdiff_t>(std::clamp(way.*step, first, last));
    std::optional<TriedConfig> best;
    for (std::ptrdiff_t stride = 1; far - near > 1; stride *= 2) {
        way.*step = static_cast<std::size_t>(at);
        const double leastCost = kCheapestPay * answerPrice_ * space_->items * space_->leastAnswers(way);
        bool isFar = leastCost >= effort.bound || (budget != nullptr && leastCost > budget->limit && at > begin + 1);
        if (!isFar) {
            const TriedConfig* tried = tryConfig(way, effort);
            if (tried == nullptr) break;
            isFar = tried->outcome.cost >= effort.bound || (seeksAccuracy ? tried->excess > 0 : tried->inaccuracy == 0);
            // More answers have stopped helping: there are no more people, or no more recorded answers.
            if (!isFar && far == end && best && stride > 2 && tried->outcome.cost <= best->outcome.cost) break;
            keepBetterConfig(best, *tried);
        }
        (isFar ? far : near) = at;
        at = far == end ? std::min(end - 1, at + stride) : near == begin ? std::max(begin + 1, at - stride) : (near + far) / 2;
    }
    return best;
}

// The threshold beyond which people, who get that share of their items wrong, do worse than the model.
std::size_t CandidateSearch::peakFor(double wrong) const {
    std::size_t peak = 1;
    for (std::size_t step = 2; step < space_->thresholds.size(); ++step)
        if (space_->accuracyAt(step, wrong) > space_->accuracyAt(peak, wrong)) peak = step;
    return peak;
}

// By how much the worse runs would miss the accuracy, were people's errors independent.
double CandidateSearch::inaccuracyAt(std::size_t threshold, double wrong) const {
    const PlanGoal* goal = goalFor(runner_->question(), ConfigMetric::accuracy);
    const double deviation = std::sqrt(space_->thresholds[threshold].asked * wrong * (1 - wrong) / space_->items);
    const double worse = space_->accuracyAt(threshold, wrong) - deviationsFor(runner_->question().share) * deviation;
    return goal == nullptr ? 0 : std::max(0.0, 1 - worse / goal->limit);
}

double CandidateSearch::wrongIn(const TriedConfig& tried) const {
    const ThresholdStep& at = space_->thresholds[tried.way.threshold];
    return std::clamp((1 - tried.figure(ConfigMetric::accuracy) - at.modelWrong) / at.asked, 0.0, 1.0);
}

// What would become of a configuration at the threshold that suits it. Its runs tell how often people are wrong and what an item
// costs; the model's guesses tell the rest.
TriedConfig CandidateSearch::atBestThreshold(TriedConfig tried) const {
    if (tried.outcome.unfinished == tried.outcome.runs) return tried;
    const PlanQuestion& question = runner_->question();
    const std::vector<ThresholdStep>& steps = space_->thresholds;
    const bool seeksAccuracy = goalFor(question, ConfigMetric::accuracy) == nullptr;
    const double wrong = wrongIn(tried), asked = steps[tried.way.threshold].asked;
    double room = PlanOutcome::kNone;  // the share of the items that budget and deadline leave to people
    for (const ConfigMetric figure : {ConfigMetric::cost, ConfigMetric::end})
        if (const PlanGoal* goal = goalFor(question, figure)) room = std::min(room, asked * goal->limit / tried.figure(figure));
    std::size_t step = 1;
    for (const std::size_t peak = peakFor(wrong);
         step < peak && (seeksAccuracy ? steps[step + 1].asked <= room : inaccuracyAt(step, wrong) > 0);)
        ++step;
    tried.way.threshold = step;
    tried.inaccuracy = inaccuracyAt(step, wrong);
    tried.excess = std::max(0.0, steps[step].asked / room - 1);
    tried.outcome.cost *= steps[step].asked / asked;
    const bool ofErrors = question.objective && question.objective->complement;
    tried.outcome.objective =
        ofErrors ? 1 - space_->accuracyAt(step, wrong) : tried.outcome.objective * steps[step].asked / asked;
    return tried;
}

// Condorcet: more answers of people who are no better than chance do not help, unless gold items tell the good ones apart.
std::size_t CandidateSearch::rungsWorthTrying(const LabellingConfig& way) const {
    return singleAccuracy_ * space_->classes <= 1 && space_->golds[way.gold] == 0 ? 1 : space_->rungsFor(way);
}

std::optional<TriedConfig> CandidateSearch::sketch(LabellingConfig way, double bound) {
    way.rung = std::min(way.rung, rungsWorthTrying(way) - 1);
    if (space_->thresholds.size() == 1) return tune(way, {kFirstCandidateRuns, bound});
    const TriedConfig* tried = tryConfig(way, {kFirstCandidateRuns});
    return tried == nullptr ? std::nullopt : std::optional(atBestThreshold(*tried));
}

// With a model the rung is a choice too: a lower one needs a higher threshold.
std::optional<TriedConfig> CandidateSearch::sketchRule(const LabellingConfig& start, double bound) {
    std::optional<TriedConfig> best = sketch(start, bound);
    if (!best || space_->thresholds.size() == 1) return best;
    const std::size_t stride = space_->rules[start.rule].redundancy == CrowdRedundancy::posterior ? 3 : 1, rung = best->way.rung;
    for (const std::size_t direction : {0 - stride, stride}) {
        LabellingConfig next = start;
        for (next.rung = rung + direction; next.rung < rungsWorthTrying(next); next.rung += direction) {
            const std::optional<TriedConfig> other = sketch(next, bound);
            if (!other || !gainsOn(*other, *best)) break;
            best = other;
        }
        if (best->way.rung != rung) break;
    }
    return best;
}

std::optional<TriedConfig> CandidateSearch::tune(const LabellingConfig& way, const Effort& effort) {
    if (space_->thresholds.size() == 1) return climb(way, &LabellingConfig::rung, 0, rungsWorthTrying(way) - 1, effort);
    const TriedConfig* first = tryConfig(way, {kFirstCandidateRuns});
    if (first == nullptr) return std::nullopt;
    if (first->outcome.unfinished == first->outcome.runs) return *first;
    return climb(way, &LabellingConfig::threshold, 1, std::max(peakFor(wrongIn(*first)), way.threshold), effort);
}

std::optional<TriedConfig> CandidateSearch::tuneAndNote(const LabellingConfig& way, const Effort& effort) {
    std::optional<TriedConfig> found = tune(way, effort);
    if (found) tuned_.push_back(*found);
    if (found && onTuned_) onTuned_(*found);
    return found;
}

// At the first rung that formulas expect to be enough; without a goal for the accuracy, as good as the configuration was.
LabellingConfig CandidateSearch::withRule(LabellingConfig way, std::size_t rule) const {
    const PlanGoal* goal = goalFor(runner_->question(), ConfigMetric::accuracy);
    // Among many classes a wrong answer competes with the right one only as far as wrong ones agree.
    const double single = std::clamp(singleAccuracy_, 0.01, 0.999);
    const double duel = single / (single + (1 - single) / std::sqrt(std::max(1.0, space_->classes - 1.0)));
    const bool keepsLevel = goal == nullptr || (space_->thresholds.size() > 1 && !tuned_.empty());
    const double allowed = keepsLevel ? space_->wrongByFormula(way, duel) : 1 - goal->limit;
    way.rule = rule;
    for (way.rung = 0; way.rung + 1 < rungsWorthTrying(way) && space_->wrongByFormula(way, duel) > allowed;) ++way.rung;
    return way;
}

std::vector<LabellingConfig> CandidateSearch::movesFrom(const TriedConfig& from) const {
    std::vector<LabellingConfig> moves;
    const auto add = [&](auto LabellingConfig::*choice, auto value) {
        LabellingConfig move = from.way;
        move.*choice = value;
        if (move != from.way && ranges::count(moves, move) == 0) moves.push_back(move);
    };
    const auto addPeople = [&](double factor) {
        const double most = std::min(kMaxPeopleTried, std::max(space_->items, space_->people));
        const double people = std::min(std::ceil(from.way.people * factor), most);
        if (space_->searchesPeople && people >= kFewestPeople) add(&LabellingConfig::people, static_cast<std::uint32_t>(people));
    };
    const PlanGoal* deadline = goalFor(runner_->question(), ConfigMetric::end);
    const double lateness = deadline == nullptr ? 0 : from.figure(ConfigMetric::end) / deadline->limit;
    if (lateness > 1.5 && std::isfinite(lateness)) addPeople(std::ceil(1.3 * lateness));
    for (std::size_t join = 0; join < space_->joins.size(); ++join) add(&LabellingConfig::join, join);
    for (const std::size_t gold : {from.way.gold - 1, from.way.gold + 1, from.way.gold == 0 ? std::size_t{2} : 0})
        if (gold < space_->golds.size()) add(&LabellingConfig::gold, gold);
    if (space_->searchesModelVotes) add(&LabellingConfig::modelVotes, !from.way.modelVotes);
    addPeople(2);
    addPeople(0.5);
    return moves;
}

double CandidateSearch::boundBy(const TriedConfig& best, double factor) const {
    const std::optional<PlanMeasure>& objective = runner_->question().objective;
    return best.promises() && objective && objective->isCost() ? factor * best.outcome.cost : PlanOutcome::kNone;
}

// Of the sketches that gain on that of `best`, the first two are tuned with more runs.
bool CandidateSearch::improve(TriedConfig& best, std::vector<TriedConfig> sketches) {
    const std::optional<TriedConfig> own = space_->thresholds.size() == 1 ? best : sketch(best.way, PlanOutcome::kNone);
    ranges::erase_if(sketches, [&](const TriedConfig& each) { return !own || !gainsOn(each, *own); });
    stableSort(sketches, ranksBefore);
    for (std::size_t i = 0; i < std::min<std::size_t>(2, sketches.size()); ++i) {
        const std::optional<TriedConfig> found = tuneAndNote(sketches[i].way, {kMaxCandidateRuns, boundBy(best, 1)});
        if (!found || !gainsOn(*found, best)) continue;
        best = *found;
        return true;
    }
    return false;
}

std::vector<TriedConfig> CandidateSearch::sketchRules(const TriedConfig& from) {
    std::vector<TriedConfig> sketches;
    for (std::size_t rule = 0; rule < space_->rules.size(); ++rule)
        if (const auto found =
                sketchRule(rule == from.way.rule ? from.way : withRule(from.way, rule), boundBy(from, kRunnerUpFactor)))
            sketches.push_back(*found);
    return sketches;
}

// Steepest descent. The rules take the most runs, so they are compared only when no other change gains.
void CandidateSearch::descend(TriedConfig& best) {
    std::vector<TriedConfig> rules;
    for (std::size_t round = 0; round < kMaxCandidateRounds; ++round) {
        std::vector<TriedConfig> moves;
        for (const LabellingConfig& move : movesFrom(best))
            if (const std::optional<TriedConfig> found = sketch(move, boundBy(best, 1))) moves.push_back(*found);
        if (improve(best, std::move(moves))) continue;
        rules = sketchRules(best);
        if (!improve(best, rules)) break;
    }
    const double bound = boundBy(best, kRunnerUpFactor);
    for (const TriedConfig& each : rules)
        if (best.promises() && each.way.rule != best.way.rule && each.promises() && each.outcome.cost < bound)
            tuneAndNote(each.way, {kMaxCandidateRuns / 2, bound});
}

std::optional<TriedConfig> CandidateSearch::explore() {
    LabellingConfig start{.rung = std::min<std::size_t>(1, space_->rules.front().rungs.size() - 1),
                          .gold = space_->ownGold,
                          .people = space_->people};
    std::optional<TriedConfig> modelAlone;
    if (space_->thresholds.size() > 1) {
        if (const TriedConfig* tried = tryConfig(start, {kMaxCandidateRuns})) modelAlone = *tried;
        if (modelAlone && boundBy(*modelAlone, 1) == 0) return tuned_.emplace_back(*modelAlone);
        // Where the model's errors would be halved by people who make none.
        for (start.threshold = 1; start.threshold + 1 < space_->thresholds.size() &&
                                  2 * space_->thresholds[start.threshold].modelWrong > space_->thresholds.front().modelWrong;)
            ++start.threshold;
    }
    std::optional<TriedConfig> best = sketchRule(withRule(start, 0), PlanOutcome::kNone);
    if (best) best = tuneAndNote(best->way, {kMaxCandidateRuns});
    if (best) descend(*best);
    // Configurations that are no better than a guess differ by chance, and the first is the cheapest.
    if (best && !best->promises() && best->figure(ConfigMetric::accuracy) * space_->classes <= 1) {
        tuned_.resize(1);
        best = tuned_.front();
    }
    if (modelAlone) tuned_.push_back(*modelAlone);
    keepBetterConfig(best, modelAlone);
    return best;
}

// A few runs may flatter a configuration or wrong it, so its neighbours on both sides race as well.
std::vector<TriedConfig> CandidateSearch::finalists() const {
    std::vector<TriedConfig> ranked = tuned_, all;
    stableSort(ranked, ranksBefore);
    const bool ofThreshold = space_->thresholds.size() > 1;
    const std::ptrdiff_t safer = goalFor(runner_->question(), ConfigMetric::accuracy) == nullptr ? -1 : 1;
    std::set<LabellingConfig> listed;
    const auto add = [&](LabellingConfig way, std::ptrdiff_t steps, bool byThreshold) {
        std::size_t& step = byThreshold ? way.threshold : way.rung;
        step += static_cast<std::size_t>(steps * safer);
        if (step < (byThreshold ? space_->thresholds.size() : space_->rungsFor(way)) && listed.insert(way).second)
            all.push_back({space_, way});
    };
    std::set<std::size_t> rules;
    std::size_t others = 0;
    for (const TriedConfig& each : ranked) {
        const bool isBest = &each == ranked.data();
        if (!isBest && (!each.promises() || listed.contains(each.way))) continue;
        if (!rules.insert(each.way.rule).second && others++ >= kOtherFinalists) continue;
        add(each.way, 0, ofThreshold);
        if (!each.promises() && each.outcome.met == 0) break;
        if (each.outcome.cost == 0) continue;
        add(each.way, 1, ofThreshold);
        if (!isBest) continue;
        for (const std::ptrdiff_t steps : {-1, 3}) add(each.way, steps, ofThreshold);
        if (ofThreshold) add(each.way, 1, false);
    }
    return all;
}

}  // namespace loom
