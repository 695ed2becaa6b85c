// The jobs of a log on a cluster that has room for all of them: what no purchase shortens.
#pragma once

#include <span>
#include <vector>

#include "sim/features/planning/subject/calibrate/past_jobs.h"

namespace loom {

// What the causes of a log's waits tell of the delays that room does not cure.
struct LastingDelays {
    std::vector<PastStretch> outages{};       // ascending
    std::vector<double> unexplainedOfTask{};  // s
};

// The wait of each job, in s. `delays` is empty, or has by task how long a job is held before it asks to start. A job does not
// start if it might run into one of the ascending `outages` that it waited out in the log.
std::vector<double> waitsWithRoom(const TaskGraph& graph, std::span<const PastJob> jobs, const BatchRules& rules,
                                  std::span<const PastStretch> outages = {}, std::span<const double> delays = {});

}  // namespace loom
