// What a real run of ranks has measured and proved, beside its trace.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/message.h"
#include "sim/real/same_job.h"

namespace loom {

// Measured before the run. A message of n bytes takes alpha + n beta, and reducing it n gamma.
struct MachineCosts {
    double alpha = 0;            // s
    double beta = 0, gamma = 0;  // s/B
    double bytes = 0;            // size of the messages that beta and gamma were measured with
    // The costs of training, in seconds of processor time.
    double sample = 0;  // forward and backward pass of one sample
    double update = 0;
};

struct LearntForReal {
    std::uint64_t steps = 0, batch = 0;
    double loss = 0, simulatedLoss = 0;
    std::optional<double> accuracy = {};  // 0 to 1
    std::uint64_t weightsHash = 0;
    bool exact = true;  // the steps are synchronous, so the two losses must be equal to the last bit
};

struct RankFindings {
    std::uint32_t ranks = 0;
    MachineCosts costs = {};
    std::vector<double> seconds = {};           // times of every repeat, ascending; the median is the recorded one
    std::optional<double> librarySeconds = {};  // the same median with MPI_Allreduce in place of our messages
    std::vector<std::string> verified = {};     // "all-reduce of 8 MB by ring"
    std::optional<LearntForReal> learnt = {};
    Message wrong = {};  // what failed verification; empty if everything passed
};

// Null unless the job is one of ranks or of training, and has been simulated.
inline const RankFindings* rankFindingsOf(const SameJob& job) { return job.findings.of<std::shared_ptr<RankFindings>>().get(); }

}  // namespace loom
