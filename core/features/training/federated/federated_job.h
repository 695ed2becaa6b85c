// A training job as a federation runs it: its server, sites and rounds, and the times that formulas give them.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "core/features/training/learning/federation.h"
#include "core/systems/system.h"

namespace loom {

struct FederatedJob {
    [[nodiscard]] std::uint64_t rounds() const { return (steps - 1) / localSteps + 1; }
    // The sites that a round invites, in ascending order.
    [[nodiscard]] std::span<const std::uint32_t> invitedTo(std::uint64_t round) const {
        return std::span(invitations).subspan(round * invited, invited);
    }
    [[nodiscard]] LocalSteps stepsOf(std::uint64_t round) const {
        return {round * localSteps, std::min(steps, (round + 1) * localSteps), batch};
    }
    [[nodiscard]] LocalSteps allSteps() const { return {0, steps, batch}; }
    // The same steps on pooled data, where one batch is as large as those of all invited sites together.
    [[nodiscard]] LocalSteps onPooledData(LocalSteps local) const { return {local.first, local.end, batch * invited}; }
    [[nodiscard]] double flopOf(LocalSteps local) const {
        return static_cast<double>(local.end - local.first) * (static_cast<double>(local.batch) * sampleFlop + updateFlop);
    }
    // The fewest updates that may be averaged, if so many sites have begun the round. Secure aggregation survives the loss of a
    // third of them (Bonawitz et al., CCS 2017), and the sum of one update would hide nothing.
    [[nodiscard]] std::uint32_t quorum(std::uint32_t begun) const {
        return isSecure ? std::max({minSites, 2U, begun - begun / 3}) : minSites;
    }

    struct Site {
        NodeId node;
        double bytes = 0;        // size of its records
        double keyExchange = 0;  // s of the additional round trips of secure aggregation
    };
    NodeId server;
    std::vector<Site> sites;
    std::vector<std::uint32_t> invitations;  // indices of sites, round by round
    std::uint32_t invited = 1, minSites = 1;
    std::uint64_t steps = 1, localSteps = 1, batch = 1;
    bool pools = false, isSecure = false;
    double modelBytes = 0, updateBytes = 0, datasetBytes = 0;
    double sampleFlop = 0, updateFlop = 0, averagingFlop = 0;
    Time timeout;
    bool derivesTimeout = false;           // the timeout comes from the formula of a round, and not from the user
    std::optional<Federation> federation;  // set if a model really learns
    std::optional<double> targetLoss;
    double federatedSeconds = 0, pooledSeconds = 0, aloneSeconds = 0;  // by formula, without failures
};

RegistryEntry federatedEntry();
Result<FederatedJob> makeFederatedJob(const SystemInput& input, SystemPlan& plan);

}  // namespace loom
