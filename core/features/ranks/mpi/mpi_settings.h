// The parameters of the system `mpi`, and what they make of one message.
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "core/base/rng.h"
#include "core/base/spec.h"
#include "core/features/ranks/collectives/collective_choice.h"
#include "core/features/ranks/collectives/collective_formula.h"
#include "core/features/ranks/gang/gang_settings.h"
#include "core/features/ranks/model/rank_job.h"

namespace loom {

inline constexpr GangDefaults kMpiGangDefaults{.detection = "0s", .timeout = "10min", .restart = "30s"};

// Every stretch of computing takes 1 + ε times as long.
struct MpiNoise {
    enum class Model : std::uint8_t { exponential, uniform, logNormal };
    Model model = Model::exponential;
    double mean = 0;  // the mean of ε

    [[nodiscard]] double draw(RandomStream& stream) const;
    // The expected maximum of `count` draws of ε.
    [[nodiscard]] double greatestOf(std::uint32_t count) const;
};

// Times in s, sizes in B.
struct MpiSettings {
    CollectiveLibrary library = CollectiveLibrary::mpich;
    std::map<CollectiveKind, CollectiveAlgorithm> algorithms;  // these override the library's choice
    CollectiveCosts costs;
    std::optional<double> foldAbove;  // a number of messages
    std::optional<std::uint32_t> ranks, ranksPerNode;
    bool mapsByNode = false;
    double eagerLimit = 0, localEagerLimit = 0;  // the largest eager message between nodes, and on one
    double overhead = 0, gap = 0;                // o and g of LogP
    bool hasSizeFactors = false;
    MessageCost copy;  // the cost of a message between ranks of one node
    MpiNoise noise;
    bool reuses = true;
    double reuseTolerance = 0;  // allowed relative uncertainty of the mean time of differing steps

    [[nodiscard]] double eagerLimitOf(bool onOneNode) const { return onOneNode ? localEagerLimit : eagerLimit; }
    [[nodiscard]] bool isRendezvous(const RankOperation& send, bool onOneNode) const {
        return send.mode == SendMode::synchronous || (send.mode == SendMode::standard && send.amount > eagerLimitOf(onOneNode));
    }
    // The cost of a message between two nodes whose route costs `route`.
    [[nodiscard]] MessageCost sized(MessageCost route, double bytes) const;
    // The algorithm is the program's, else that of a parameter, else the library's.
    [[nodiscard]] CollectiveChoice choose(Collective collective, const CollectiveGroup& group) const;
    [[nodiscard]] CollectiveFormula formulaOf(const Collective& chosen, const CollectiveGroup& group) const;
};

RegistryEntry mpiEntry();
MpiSettings mpiSettings(const Params& params);

}  // namespace loom
