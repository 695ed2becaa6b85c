// Totals over all ranks of a job, counting every iteration of each loop.
#pragma once

#include "core/features/ranks/model/rank_job.h"

namespace loom {

struct RankSummary {
    double operations = 0;
    double storedOperations = 0;  // counts the body of each loop once
    double messages = 0, messageBytes = 0;
    double collectives = 0;  // counts each collective once, not once per rank
    double computeSeconds = 0, computeFlop = 0;
    double savePoints = 0;
};

RankSummary summariseRanks(const RankPrograms& programs);

}  // namespace loom
