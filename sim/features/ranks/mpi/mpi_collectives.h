// The collectives of an MPI job: the ranks of a group make theirs in the same order.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <tuple>
#include <unordered_map>
#include <utility>
#include <vector>

#include "sim/features/ranks/collectives/collective_run.h"
#include "sim/features/ranks/gang/gang.h"
#include "sim/features/ranks/mpi/mpi_state.h"

namespace loom {

// A collective that one rank has entered and another has not.
struct MissedCollective {
    std::uint32_t entered = 0, missing = 0;
    const RankOperation* operation = nullptr;
};

// Its arguments must outlive it.
class MpiCollectives {
public:
    MpiCollectives(SystemRuntime& runtime, const Gang& gang, const MpiPlan& plan, MpiState& state)
        : runtime_(runtime), gang_(gang), plan_(plan), state_(state) {}

    // Fails the run where it is not the collective that the others have entered.
    void enter(std::uint32_t rank, const RankOperation& operation);
    // A collective that has broken still counts.
    [[nodiscard]] bool isAnyUnderWay() const;
    // Returns the group's first collective that some rank has not entered. Without a group, all groups are searched.
    [[nodiscard]] std::optional<MissedCollective> missed(std::optional<std::uint32_t> group = {}) const;
    void halt();

private:
    struct Group {
        std::shared_ptr<const CollectiveMembers> members;
        std::unordered_map<std::uint32_t, std::uint32_t> placeOf;
        std::vector<std::uint64_t> entered;  // collectives entered, by position in the group
    };
    using Key = std::pair<std::uint32_t, std::uint64_t>;  // a group, and the collective's number in it
    struct Open {
        const RankOperation* operation = nullptr;  // the call of the first rank that entered
        std::uint32_t first = 0;
        Collective chosen;
        std::unique_ptr<CollectiveRun> run;
        std::map<std::uint32_t, std::uint32_t> gathering;  // requests by place, until all have entered
        RankBlame last;
        std::uint64_t step = 0;
        bool isOfOneStep = true;
    };

    Group& groupOf(std::uint32_t number);
    void begin(Open& open, std::uint32_t rank, const RankOperation& operation, const Group& group);
    void noteChoice(const CollectiveChoice& choice, const RankOperation& operation, std::uint32_t ranks);
    void completeGathering(Open& open, std::size_t ranks);
    void leave(Key key, std::uint32_t place, std::uint32_t request);

    SystemRuntime& runtime_;
    const Gang& gang_;
    const MpiPlan& plan_;
    MpiState& state_;
    std::map<std::uint32_t, Group> groups_;
    std::map<Key, Open> open_;
    std::set<std::tuple<CollectiveKind, CollectiveAlgorithm, double, std::uint32_t>> explained_;  // with B and ranks
    std::size_t gathered_ = 0;  // open collectives that all ranks have entered
    bool broken_ = false;
};

}  // namespace loom
