// All that the ranks of an MPI job know. A copy of it, taken while nothing is under way, is a checkpoint.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "core/base/rng.h"
#include "core/features/ranks/mpi/mpi_plan.h"
#include "core/features/ranks/mpi/rank_requests.h"
#include "sim/features/ranks/mpi/step_borders.h"

namespace loom {

struct MpiRequestFacts {
    std::uint64_t step = 0;  // the step of its rank, when it was opened
    Time at = {};            // when it was opened; once a message has arrived, when it did
    // Only for a send.
    bool isRendezvous = false, hasArrived = false;
    std::optional<std::uint32_t> receive = {};
};

enum class RankActivity : std::uint8_t {
    free,  // it goes on as soon as the requests that it waits for are done
    busy,
    atBorder,  // held after a step
    atSave,
    ended,
};

// The rank that has ended a wait.
struct RankBlame {
    std::uint32_t rank = 0;
    double bytes = 0;
    Time at = Time::zero();
};

struct MpiRank {
    RankCursor cursor;
    RandomStream noise;
    RankActivity activity = RankActivity::free;
    bool isStirred = false;
    std::uint64_t steps = 0;                 // steps done
    const RankOperation* sending = nullptr;  // the send that follows its overhead
    Time nextSend = {};                      // the earliest that LogP's gap allows
    Time since = {};                         // since when it has waited, or has been held
    std::array<RankBlame, 3> blames = {};    // by RequestStage, up to `gathering`
};

struct MpiState {
    MpiState(const MpiPlan& plan, std::uint64_t seed) : requests(plan.ranks()) {
        for (std::uint32_t rank = 0; rank < plan.ranks(); ++rank)
            ranks.push_back({plan.cursorOf(rank), RandomStream(seed, Purpose::rankNoise, rank)});
    }

    // The rank is looked at in this instant.
    void stir(std::uint32_t rank) {
        if (!std::exchange(ranks[rank].isStirred, true)) stirred.push_back(rank);
    }
    void advance(std::uint32_t request, RequestStage stage, const RankBlame& blame = {}) {
        const auto& changed = requests[request];
        if (changed.awaited) {
            if (changed.stage <= RequestStage::gathering)
                ranks[changed.rank].blames[static_cast<std::size_t>(changed.stage)] = blame;
            stir(changed.rank);
        }
        requests.advance(request, stage);
    }
    // All ranks stand at the same border of steps.
    void skipSteps(std::uint64_t steps) {
        for (MpiRank& rank : ranks) {
            if (rank.activity != RankActivity::atBorder) continue;
            rank.cursor.skip(steps);
            rank.steps += steps;
        }
        borders.skip(steps);
    }
    // For the gang. It grows with every step, and with a `save` that has no step before it.
    [[nodiscard]] std::uint64_t position() const { return borders.passed() + savesBetweenSteps; }

    std::vector<MpiRank> ranks;
    RankRequests<MpiRequestFacts> requests;
    StepBorders borders;
    std::uint64_t savesBetweenSteps = 0;
    std::vector<std::uint32_t> stirred;
};

}  // namespace loom
