// Gathers the answers of committed attempts: each item exactly once.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "core/results/measures/measures.h"
#include "sim/real/kernels/kernel.h"

namespace loom {

AnswerCounts countAnswers(const KernelResults& results);

// Not thread-safe: the loop's thread merges.
class Collector {
public:
    // An answer for an item that is there already is counted and dropped: a task whose output was lost ran again.
    void merge(KernelOutput output);
    // Sorted, counted and summed up in one sentence.
    [[nodiscard]] KernelResults finish(std::vector<std::string> labelNames) const;

private:
    std::map<std::uint32_t, ItemAnswer> answers_;  // by item
    std::vector<std::uint64_t> reduced_;           // what the last reducing task counted
    std::map<std::uint32_t, Message> unreadable_;
    ImageTimes times_;
    std::vector<ItemRun> runs_;
    std::uint64_t duplicates_ = 0;
};

// With what the kernel knows of its labels and images.
KernelResults resultsOf(const Collector& collector, const Kernel& kernel);

}  // namespace loom
