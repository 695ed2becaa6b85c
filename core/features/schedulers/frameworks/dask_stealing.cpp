#include "core/features/schedulers/frameworks/dask_stealing.h"

#include <algorithm>
#include <array>
#include <bitset>

#include "core/base/function.h"

namespace loom {

namespace {

// Busiest first: the saturated, or of those with more tasks than threads the ten with most to do, if that is over 0.2 s.
std::vector<NodeId> victimsOf(DaskWorkers& workers) {
    const double average = workers.averageOccupancy();
    std::vector<NodeId> saturated, busy;
    for (const NodeId node : workers.members()) {
        const DaskStanding standing = workers.standing(node, average);
        if (standing == DaskStanding::saturated) saturated.push_back(node);
        const bool waits = workers.processing(node) > workers.threads(node) && standing != DaskStanding::idle;
        if (waits && workers.ledger().occupancy(node) > 0.2) busy.push_back(node);
    }
    const auto busiest = [&](std::vector<NodeId>& nodes) {
        std::stable_sort(nodes.begin(), nodes.end(), [&](NodeId a, NodeId b) {
            return workers.ledger().occupancy(a) > workers.ledger().occupancy(b);
        });
    };
    busiest(saturated);
    if (!saturated.empty()) return saturated;
    busiest(busy);
    if (busy.size() > 10) busy.resize(10);
    return busy;
}

// 0 for a task that reads nothing; none for one that is never stolen.
std::optional<int> levelOf(const DaskLedger& ledger, const TaskGraph& graph, TaskId task, double shortest) {
    const double seconds = ledger.duration(task);
    if (seconds <= shortest) return std::nullopt;
    if (graph.predecessors(task).empty()) return 0;
    return laws::daskStealLevel(laws::daskStealRatio(ledger.inputBytes(task), ledger.bandwidth(), seconds));
}

class Round {
public:
    Round(DaskWorkers& workers, const DaskStealRules& rules, const Function<void(const DaskTheft&)>& steal)
        : workers_(workers), rules_(rules), steal_(steal), idle_(workers.idle()) {}

    void run() {
        if (idle_.empty() || idle_.size() == workers_.members().size()) return;
        average_ = workers_.averageOccupancy();
        const std::vector<NodeId> victims = victimsOf(workers_);
        std::vector<Stealable> stealable(victims.size());
        bool anyOffered = false;
        for (std::size_t v = 0; v < victims.size(); ++v) {
            stealable[v] = offeredBy(victims[v]);
            anyOffered = anyOffered || stealable[v].levels.any();
        }
        for (std::size_t v = 0; v < victims.size() && workers_.keepsMarks(); ++v) addLevels(victims[v], stealable[v], anyOffered);
        for (std::size_t level = 0; level < kDaskStealLevels; ++level)
            for (std::size_t v = 0; v < victims.size(); ++v) {
                if (idle_.empty() || !stealable[v].levels[level]) continue;
                for (const TaskId task : stealable[v].tasks[level]) offer(task, victims[v], static_cast<int>(level));
                workers_.mark(victims[v]);
            }
    }

private:
    struct Stealable {
        std::array<std::vector<TaskId>, kDaskStealLevels> tasks;  // by level; without those that no idle worker can run
        std::bitset<kDaskStealLevels> levels;                     // after each of these the victim is marked
        bool isComplete = true;                                   // no task was left out
    };

    [[nodiscard]] std::optional<int> stealLevel(TaskId task) const {
        return rules_.mayMove(task) ? levelOf(workers_.ledger(), workers_.graph(), task, rules_.shortest) : std::nullopt;
    }

    [[nodiscard]] Stealable offeredBy(NodeId victim) const {
        std::vector<TaskId> tasks = workers_.tasksFor(victim, idle_);
        if (rules_.rank) std::stable_sort(tasks.begin(), tasks.end(), [&](TaskId a, TaskId b) { return rules_.rank(a) < rules_.rank(b); });
        Stealable stealable{{}, {}, tasks.size() == workers_.processing(victim)};
        for (const TaskId task : tasks)
            if (const std::optional<int> level = stealLevel(task)) {
                stealable.tasks[static_cast<std::size_t>(*level)].push_back(task);
                stealable.levels.set(static_cast<std::size_t>(*level));
            }
        return stealable;
    }

    // Tasks that were left out also get their victim marked. In a round without offers all its marks are equal, so one is enough.
    void addLevels(NodeId victim, Stealable& stealable, bool anyOffered) const {
        if (stealable.isComplete) return;
        for (const auto& [key, task] : workers_.assigned(victim)) {
            if (const std::optional<int> level = stealLevel(task)) stealable.levels.set(static_cast<std::size_t>(*level));
            if (!anyOffered && stealable.levels.any()) return;
        }
    }

    void offer(TaskId task, NodeId victim, int level) {
        if (idle_.empty() || (rules_.cautious && workers_.processing(victim) <= workers_.threads(victim))) return;
        const NodeId thief = workers_.best(task, idle_);
        if (!thief.valid()) return;
        DaskLedger& ledger = workers_.ledger();
        const auto transfer = [&](NodeId node) { return ledger.missingBytes(task, node) / ledger.bandwidth(); };
        const laws::StealTest test =
            laws::daskSteal(ledger.occupancy(thief), transfer(thief), ledger.occupancy(victim), transfer(victim), ledger.duration(task));
        if (!test.steal()) return;
        steal_({task, victim, thief, level, test});
        if (!workers_.isIdle(thief, rules_.cautious ? workers_.averageOccupancy() : average_)) std::erase(idle_, thief);
    }

    DaskWorkers& workers_;
    const DaskStealRules& rules_;
    const Function<void(const DaskTheft&)>& steal_;
    std::vector<NodeId> idle_;
    double average_ = 0;  // occupancy of a thread when the round began
};

}  // namespace

void daskStealingRound(DaskWorkers& workers, const DaskStealRules& rules, const Function<void(const DaskTheft&)>& steal) {
    Round(workers, rules, steal).run();
}

bool daskMaySteal(DaskWorkers& workers) {
    const auto waits = [&](NodeId node) { return workers.processing(node) > workers.threads(node); };
    return std::any_of(workers.members().begin(), workers.members().end(), waits);
}

}  // namespace loom
