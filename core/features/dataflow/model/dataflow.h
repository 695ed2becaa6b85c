// A dataflow that is checked, with the size of every partition worked out and its stages cut.
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/features/dataflow/model/dataflow_spec.h"
#include "core/workloads/job_form_kind.h"

namespace loom {

inline constexpr std::uint32_t kMaxDataflowTasks = 4'000'000;

// The lists are by partition.
struct Dataset : DatasetSpec {
    std::vector<double> sizes;  // B
    std::vector<double> works;  // flop to compute each partition from its parents
    // The share of every map's output that each partition fetches; empty without a wide dependency. They add up to 1, but a
    // recorded stage may have read less or more than was written.
    std::vector<double> shares;
    double totalBytes = 0;
    bool source = false;  // the dataset has no narrow or wide parent

    [[nodiscard]] bool isCached() const { return cache != CacheLevel::none; }
    // A source that is read from the file system.
    [[nodiscard]] bool isStored() const { return source && !generated; }
    [[nodiscard]] std::span<const std::string> placesOf(std::uint32_t partition) const;
};

// A shuffle or broadcast that a stage reads.
struct StageInput {
    std::uint32_t stage = 0;    // the producing stage
    std::uint32_t dataset = 0;  // the reading dataset, in the chain of the reading stage
};

// The datasets that one task makes of one partition without a shuffle. Task p makes partition p.
struct DataflowStage {
    std::string name;           // the last dataset's name, numbered if several stages end in that dataset
    std::uint32_t dataset = 0;  // the stage's last dataset
    std::uint32_t tasks = 0;
    std::uint32_t firstTask = 0;       // tasks are numbered consecutively across stages
    std::vector<std::uint32_t> chain;  // `dataset` and all its narrow ancestors, cached or not, ascending
    std::vector<StageInput> shuffles, broadcasts;
    std::vector<std::uint32_t> parents;         // the stages that produce the shuffles and broadcasts, ascending and unique
    StageOutput output = StageOutput::shuffle;  // `collect` for a stage whose output is broadcast
    double combine = 1, combineWork = 0;        // of a shuffle; see DatasetDependency
    std::uint32_t action = 0;                   // the first action that needs the stage
    double outputBytes = 0;                     // output of all tasks, after combining
};

// Immutable. Datasets, actions and stages refer to earlier ones only. Datasets that no action needs are in no stage.
struct Dataflow {
    static constexpr JobFormKind kForm{
        .name = Text("a dataflow"), .examples = Text("'sort', 'word-count' or 'pagerank'"), .storesResults = true};

    DataflowSpec spec;                    // as written
    std::vector<Dataset> datasets;        // with `partitions` filled in
    std::vector<DataflowAction> actions;  // at least one, all with names
    std::vector<DataflowStage> stages;
    std::vector<std::uint32_t> lastStages;  // by action. Actions share the stages before a shuffle or broadcast
    std::uint32_t tasks = 0;

    // A task's output in bytes, after combining.
    [[nodiscard]] double outputOf(const DataflowStage& stage, std::uint32_t task) const {
        return datasets[stage.dataset].sizes[task] * stage.combine;
    }
    // A task's work for combining, in flop.
    [[nodiscard]] double combineWorkOf(const DataflowStage& stage, std::uint32_t task) const {
        return datasets[stage.dataset].sizes[task] * stage.combineWork;
    }
    // B that a task fetches of a shuffle, from all maps together.
    [[nodiscard]] double fetchedOf(const StageInput& shuffle, std::uint32_t task) const {
        return stages[shuffle.stage].outputBytes * datasets[shuffle.dataset].shares[task];
    }
    // The last stage of the action and all its ancestors, ascending.
    [[nodiscard]] std::vector<std::uint32_t> stagesOf(std::uint32_t action) const;
};

// Errors have places such as "datasets[2].partitions".
Result<std::shared_ptr<const Dataflow>> makeDataflow(DataflowSpec spec);

// The action's own name, or "job N" by its position in the list.
std::string nameOfAction(const DataflowAction& action, std::size_t number);

// What each of `count` partitions gets, as a multiple of an even share.
std::vector<double> skewedSizes(std::size_t count, const PartitionSkew& skew);

}  // namespace loom
