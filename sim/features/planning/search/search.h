// The search for the best configuration that meets the goals. resources/manual/explanations/capacity-planning.md explains the
// method.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "core/base/function.h"
#include "sim/features/planning/search/outcome.h"

namespace loom {

struct GroupWaits;

// Runs from here on take no part in the search: they give the answer its metrics, and check them.
inline constexpr std::size_t kFirstConfirmingRun = 100'000, kFirstCheckingRun = 200'000;

struct PolicyChange {
    enum class Kind : std::uint8_t { raisedLimits, backfilling, shortJobsFirst, idleNodesUsed };
    Kind kind{};
    Message limit{};  // JobLimit::text of the gravest of the raised limits
    std::uint64_t raisedTo = 0;
    std::size_t otherLimits = 0;  // raised in proportion
    PlanOutcome outcome{};        // on the least number of nodes that is then enough
};

struct PlanResult {
    PlanQuestion question{};  // its axis holds the sizes that were added
    // By configuration; the last axis changes fastest. That of the answer is of fresh runs once it is settled.
    std::vector<PlanOutcome> outcomes{};
    std::size_t chosen = 0;              // the best configuration that is enough, or else the nearest to it
    std::optional<std::size_t> rival{};  // the configuration one step short of the answer, if it is not enough
    bool settled = false;
    std::size_t runs = 0;                      // number of runs that the search used
    ExaminedRun usualRun{};                    // of the answer, once it is settled
    std::vector<PolicyChange> policies{};      // see findPolicyChanges()
    std::optional<PolicyChange> vainPolicy{};  // one that was tried and saves no node, on today's cluster
    // A configuration that is shown to be enough, to cost less than the answer and to be no slower.
    std::optional<std::size_t> cheaper{};
    bool isCutShort = false;               // PlanQuestion::affordableRuns has cost it runs or sizes
    bool hasUnweighedAssumptions = false;  // the same in rankAssumptions()

    [[nodiscard]] const PlanOutcome& answer() const { return outcomes[chosen]; }
    // Of a goal whose metric has a known error: where the real value of the configuration is expected.
    [[nodiscard]] Prediction predicted(std::size_t cell, std::size_t goal) const;
    // Of a log: the first goal that the answer misses, although its range or a larger cluster without the unexplained waits
    // would meet it. None if another is surely missed.
    [[nodiscard]] std::optional<std::size_t> openGoal() const;
    // The least sizes tried that meet all goals at the good and at the bad end of their ranges; 0: none does.
    [[nodiscard]] std::pair<std::uint32_t, std::uint32_t> sizeRange() const;
    // No configuration has anything random.
    [[nodiscard]] bool steady() const;
    [[nodiscard]] PlanPoint varied(std::size_t cell) const { return question.varied(cell); }
    // The same with the enlarged resources: all that the search has chosen for it.
    [[nodiscard]] PlanPoint chosenFor(std::size_t cell) const;
    // The configuration that has the `value`-th value of an axis, and else is like `cell`.
    [[nodiscard]] std::size_t along(std::size_t cell, std::size_t axis, std::size_t value) const;
    // The configurations that no other beats in both cost and time, cheapest first.
    [[nodiscard]] std::vector<std::size_t> frontier() const;
};

// Null unless the question is which size keeps the jobs of a log in time, and today's size is among those tried.
const PlanOutcome* todayIn(const PlanResult& result);
// Of the answer's cores, in flop/s.
double speedOfAnswer(const PlanResult& result);
// The goal that the advice gives figures for: the first on a time that is missed today, or else the first on a time.
std::size_t goalToAdviseOn(const PlanQuestion& question, const PlanOutcome& today);
// The recorded waits of the jobs that a goal is about. The subject must have them.
const GroupWaits& waitsOfGoal(const PlanQuestion& question, std::size_t goal);

// Blocks. `publish` gets every better result; the last depends on the question alone, and is settled unless `progress` was
// cancelled. An Error where no run has a metric of the question, or memory or threads run out.
Status searchPlan(const PlanQuestion& question, RunCache& cache, Progress& progress,
                  const Function<void(const PlanResult&)>& publish);

struct PlanCheck {
    PlanOutcome fresh{};
    bool inside = false;  // its share lies in the answer's interval
    bool holds = false;   // the two shares differ by no more than chance explains (95 %)
};
// Runs the answer under seeds that it has not seen. None once the runner has stopped.
std::optional<PlanCheck> checkPlan(const PlanResult& result, std::size_t runs, PlanRunner& runner);

// A first answer for a long log of jobs, from a few simulations and before anything is learnt. None for any other subject, for a
// question that has no answer, and once cancelled.
std::optional<PlanResult> preliminaryResultOf(const PlanSubject& plain, const PlanKeys& keys, unsigned threads,
                                              const Progress& progress);

}  // namespace loom
