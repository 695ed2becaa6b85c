// How many attempts a try may run side by side, and what those that have ended came to: errors, or votes.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "core/base/id.h"
#include "core/base/ranges.h"
#include "core/scenario/failures/attempts.h"

namespace loom {

// A try has TaskReplication::count attempts, and one more while it is slow. Those that are lost with a node do not count.
class ReplicaRounds {
public:
    explicit ReplicaRounds(const TaskReplication& copies) : copies_(copies) {}

    // Whether the task wants another attempt beside the `running` ones.
    [[nodiscard]] bool wantsMore(TaskId task, std::size_t running) const {
        const Round& round = of(task);
        return running + round.spent.size() < copies_.count + (round.slow ? 1 : 0);
    }
    [[nodiscard]] bool isSlow(TaskId task) const { return of(task).slow; }
    void setSlow(TaskId task, bool slow) {
        if (slow || rounds_.contains(task)) rounds_[task].slow = slow;
    }
    // An attempt has ended there with an error or a vote.
    void spend(TaskId task, NodeId node) { rounds_[task].spent.push_back(node); }
    [[nodiscard]] bool wasSpentOn(TaskId task, NodeId node) const { return ranges::count(of(task).spent, node) > 0; }
    // Returns how many results agree with this one, itself included.
    std::uint32_t vote(TaskId task, bool wrong) {
        Round& round = rounds_[task];
        if (!wrong) return ++round.right;
        return copies_.wrongAgree ? ++round.wrong : 1;
    }
    void close(TaskId task) { rounds_.erase(task); }

private:
    struct Round {
        std::vector<NodeId> spent;
        std::uint32_t right = 0, wrong = 0;
        bool slow = false;
    };
    [[nodiscard]] const Round& of(TaskId task) const {
        const auto found = rounds_.find(task);
        return found == rounds_.end() ? fresh_ : found->second;
    }

    TaskReplication copies_;
    std::map<TaskId, Round> rounds_;
    Round fresh_;
};

}  // namespace loom
