// The communicators of a job, and those that MPI_Comm_split makes of them.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace loom {

class Communicators {
public:
    static constexpr std::uint32_t kNone = 0xFFFFFFFFU;  // MPI_COMM_NULL
    struct Membership {
        std::uint32_t group = kNone;
        std::uint32_t place = 0;  // rank within the communicator
    };
    struct SplitCall {
        std::uint32_t parent = 0;
        std::uint32_t number = 0;  // the count of earlier splits of that parent
        std::uint32_t rank = 0;    // rank in the whole job
        std::uint32_t place = 0;   // rank in the parent communicator
        std::int64_t color = 0;    // negative: the rank joins none
        std::int64_t key = 0;
    };

    // Communicator 0 contains all ranks.
    explicit Communicators(std::uint32_t ranks);

    std::uint32_t add(std::vector<std::uint32_t> members);
    [[nodiscard]] const std::vector<std::uint32_t>& members(std::uint32_t group) const { return groups_[group]; }
    [[nodiscard]] std::vector<std::vector<std::uint32_t>> all() && { return std::move(groups_); }

    // Returns nothing until all ranks of the parent have called. The ranks that got nothing then appear in takeAnswered(), and
    // call again.
    std::optional<Membership> split(const SplitCall& call);
    std::vector<std::uint32_t> takeAnswered() { return std::exchange(answered_, {}); }
    // A rank of the parent that has not made this call.
    [[nodiscard]] std::uint32_t missingFrom(const SplitCall& call) const;

private:
    struct Split {
        std::vector<SplitCall> calls;
        std::vector<Membership> answers;  // by place in the parent, once all have called
    };
    void answer(Split& split);

    std::vector<std::vector<std::uint32_t>> groups_;
    std::map<std::pair<std::uint32_t, std::uint32_t>, Split> splits_;  // by parent and number
    std::vector<std::uint32_t> answered_;
};

}  // namespace loom
