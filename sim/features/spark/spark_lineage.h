// What the lineage of a stage comes to, given what is cached and stored now. After getMissingParentStages and getPreferredLocs of
// DAGScheduler.scala.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/features/dataflow/job_files.h"
#include "sim/features/spark/spark_memory.h"
#include "sim/features/spark/spark_shuffles.h"

namespace loom {

// Refers to all it is given, and owns the files that the job reads and writes.
class SparkLineage {
public:
    SparkLineage(SystemRuntime& runtime, const SparkPlan& plan, const SparkMemory& memory, const SparkShuffles& shuffles);

    // The parents that no wholly cached dataset hides, ascending.
    [[nodiscard]] std::vector<std::uint32_t> neededParents(std::uint32_t stage) const;
    // The preferred locations for those tasks of the stage.
    [[nodiscard]] std::vector<SparkPlaces> placesOf(std::uint32_t stage, const std::vector<TaskId>& tasks) const;

    [[nodiscard]] JobFiles& files() { return files_; }
    [[nodiscard]] const JobFiles& files() const { return files_; }
    [[nodiscard]] JobFileId split(std::uint32_t dataset, std::uint32_t p) const { return JobFileId(firstSplits_[dataset] + p); }
    [[nodiscard]] JobFileId output(std::uint32_t stage, std::uint32_t index) const {
        return JobFileId(firstOutputs_[stage] + index);
    }

private:
    [[nodiscard]] std::vector<NodeId> namedPlaces(std::uint32_t dataset, std::uint32_t p) const;
    [[nodiscard]] std::vector<std::uint32_t> depthFirst(std::uint32_t stage) const;
    [[nodiscard]] std::vector<NodeId> reducerPlaces(std::uint32_t stage, std::uint32_t dataset) const;

    const SparkPlan& plan_;
    const SparkMemory& memory_;
    const SparkShuffles& shuffles_;
    JobFiles files_;
    std::vector<std::uint32_t> firstSplits_, firstOutputs_;  // by dataset, by stage
};

}  // namespace loom
