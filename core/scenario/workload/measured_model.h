// The key "measured" of a scenario: for which model or command, and on which computer the times of its workload were measured.
#pragma once

#include <string>

#include "core/scenario/scenario.h"

namespace loom {

class Fields;

// In ScenarioFile::of().
struct MeasuredModel {
    std::string model;  // as modelOf() gave it; empty for a command or a function
    std::string computer;
    std::uint32_t images = 0;  // the size of the sample
    double speed = 1e9;        // flop/s of a core that stands for one thread of that computer
    std::string work;          // as it was written into the workload
    double modelBytes = 0;     // as bytesOfModel() gave them
    std::uint32_t items = 0;   // the size of the sample of a command or a function
    double error = 0;          // their mean time lies within a factor of 1 + error, with 95 % confidence; 0: not known
    bool isBusy = false;       // other programs took a notable share of the computer meanwhile
    double longest = 0;        // s of the sample's longest input
    std::uint32_t failed = 0;  // inputs of the sample
    double errorOfOthers = 0;  // as `error`, for further inputs like them, if the sample was all that there are; else 0
    std::string times = {};    // the distribution of all inputs' times, as the service generator's parameter of that name
    bool operator==(const MeasuredModel&) const = default;
};
void describeMeasuredModel(Fields& f, MeasuredModel& measured);
// MeasuredModel::error for the scenario's workload, which may have more inputs than were there to measure.
double errorOfMeanTime(const ScenarioFile& file);
// Whether the measured workers slowed each other, and a node of so many cores has more of them.
bool exceedsSlowedWorkers(const ScenarioFile& file, double cores);

// Whether that argument of the inference kernel is the path of a file.
bool namesKernelFile(const std::string& key, const std::string& value);
// The network of the inference kernel, by its built-in name or its path. Empty for other kernels.
std::string modelOf(const Spec& kernel);
// The size of its file; 0 if there is none.
double bytesOfModel(const ScenarioFile& file);

// The items that the tasks work on.
std::uint64_t itemsOfTasks(const TaskGraph& graph);
// Whether the workload's time of an item is still the measured one.
bool hasMeasuredTimes(const ScenarioFile& file);

// Whether the workload is a measured job that states `max-partitions`.
bool fitsPartitionsToCores(const ScenarioFile& file);
// Such a job with as many partitions as keep all cores busy to its end. It stays if each of its items has a partition.
// Cores that a node's memory leaves idle do not count.
Spec withPartitionsFor(Spec job, const Platform& platform);

// What a plan must say of the model or the command that the scenario names: where it was measured, or that it plays no part. May
// be empty. `speed` and `cores` are those of a planned node.
Message measurementSentence(const ScenarioFile& file, double speed, double cores);

}  // namespace loom
