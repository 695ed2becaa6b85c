// Who sent what, who kept whom waiting, and how long collectives took, read from the records of a run.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <tuple>
#include <unordered_map>
#include <utility>
#include <vector>

#include "core/features/ranks/gang/gang_tally.h"

namespace loom {

// Times in s. Reused steps count, and so does work that an interruption has undone.
struct MpiTotals {
    struct Rank {
        double messages = 0, rendezvous = 0;  // point-to-point messages sent
        double sentBytes = 0;                 // includes the bytes of collectives
        double hidden = 0;                    // computing time that overlapped its messages
    };
    struct Waits {
        double lateSender = 0, lateReceiver = 0, lateForAll = 0;
        [[nodiscard]] double sum() const { return lateSender + lateReceiver + lateForAll; }
    };
    struct Collectives {
        double count = 0, seconds = 0, formulaSeconds = 0;  // summed over all calls
    };
    using CollectiveKey = std::tuple<double, double, double, double>;  // kind, algorithm, B, ranks

    double reuseError = 0;  // the largest relative error
    std::vector<Rank> ranks;
    std::map<std::pair<std::uint32_t, std::uint32_t>, Waits> waits;  // by culprit, and the rank that waited
    std::map<CollectiveKey, Collectives> collectives;
};

class MpiTally final : public GangTally {
public:
    explicit MpiTally(const GangPlan& plan);
    void read(std::size_t index, const Record& record) override;
    [[nodiscard]] const MpiTotals& ofMpi() const { return mpi_; }

private:
    struct Overlap {
        bool computes = false;
        std::uint32_t flows = 0;
        Time since = {};
    };
    struct Ends {
        std::uint32_t sender = Record::kNone, receiver = Record::kNone;
    };

    void hearRule(const Record& record);
    void hearFlow(const Record& record);
    // Books what the rank has hidden until now; null if there is no such rank.
    Overlap* overlapUntil(std::uint32_t rank, Time now);
    void add(double& sum, double amount);

    MpiTotals mpi_;
    std::array<double, 7> noted_{};
    std::vector<Overlap> overlaps_;
    Ends nextEnds_;
    std::unordered_map<std::uint32_t, Ends> ends_;  // by flow
    // What was added to mpi_ in the last sample of steps. It is added again for each repetition.
    std::vector<std::pair<double*, double>> sampled_;
    bool sampling_ = false;
};

}  // namespace loom
