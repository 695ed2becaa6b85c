// A dataflow as Spark runs it: the tasks of its stages, after adaptive execution has merged and split partitions.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "core/features/dataflow/model/dataflow.h"
#include "core/features/dataflow/model/task_needs.h"
#include "core/features/spark/system/spark_settings.h"
#include "core/systems/system.h"

namespace loom {

// Numbered as the stages of the dataflow, and as the kinds of task.
struct SparkPlanStage {
    std::uint32_t firstTask = 0, tasks = 0;
    std::vector<SparkRead> reads = {};  // by task; empty: task p makes partition p
    std::vector<double> outputs = {};   // B by task, after combining
    std::vector<double> before = {};    // B of the outputs before each task, and of all
    std::vector<std::uint32_t> children = {};
    std::uint32_t reducers = 0;  // partitions of its shuffle
    DataId firstOutput = {};     // only for a stage that stores its output

    [[nodiscard]] TaskId task(std::uint32_t index) const { return TaskId(firstTask + index); }
};

// What a task reads of one shuffle.
struct SparkFetch {
    std::uint32_t stage = 0;
    SparkRange maps = {};
    double share = 0;  // the share of each map's output
    double bytes = 0;
};

struct SparkNeeds {
    TaskNeeds lineage;  // its work includes combining
    std::vector<SparkFetch> fetches = {};
    double inputBytes = 0;  // bytes of splits, cached partitions and shuffles
};

class SparkPlan final : public SystemPlan {
public:
    [[nodiscard]] std::vector<Figure> figures(const SystemTotals& totals) const override;
    [[nodiscard]] std::vector<ReportTable> tables(const SystemTotals& totals) const override;
    [[nodiscard]] std::vector<ExpectedFigure> laws() const override;
    [[nodiscard]] std::unique_ptr<RuleFold> rules() const override;

    [[nodiscard]] SparkNeeds needs(std::uint32_t stage, std::uint32_t index, const CacheLookup& inCache = nullptr) const;
    // What the task needs in a run that loses and evicts nothing.
    [[nodiscard]] SparkNeeds usualNeeds(std::uint32_t stage, std::uint32_t index) const;
    [[nodiscard]] std::uint32_t stageOf(TaskId task) const { return graph->kind(task).value; }
    [[nodiscard]] std::uint32_t indexOf(TaskId task) const { return task.value - stages[stageOf(task)].firstTask; }
    [[nodiscard]] bool shuffles(std::uint32_t stage) const { return flow->stages[stage].output == StageOutput::shuffle; }
    // Null unless the stage is one of a log.
    [[nodiscard]] const RecordedStage* recorded(std::uint32_t stage) const;
    [[nodiscard]] std::uint32_t replicasOf(std::uint32_t stage) const;
    [[nodiscard]] std::uint32_t slotsOf(const NodeInfo& node) const { return node.cores / settings.cpusPerTask; }
    // The slots of all nodes.
    [[nodiscard]] std::uint64_t slots() const;
    // The objects of the graph that stand for a split of a stored source, and for a cached partition.
    [[nodiscard]] DataId split(std::uint32_t dataset, std::uint32_t p) const {
        return DataId(datasets[dataset].firstSplit.value + p);
    }
    [[nodiscard]] DataId block(std::uint32_t dataset, std::uint32_t p) const {
        return DataId(datasets[dataset].firstBlock.value + p);
    }

    struct DatasetFacts {
        std::uint32_t firstStage = Record::kNone;  // the first stage that makes it
        DataId firstSplit = {}, firstBlock = {};
    };

    SparkSettings settings;
    std::shared_ptr<const Dataflow> flow;
    std::vector<SparkPlanStage> stages;
    std::vector<DatasetFacts> datasets;
};

// These implement the functions of SystemPlan. The plan must outlive the objects that they make.
std::vector<Figure> sparkFigures(const SparkPlan& plan, const SystemTotals& totals);
std::vector<ReportTable> sparkTables(const SparkPlan& plan, const SystemTotals& totals);
std::vector<ExpectedFigure> sparkLaws(const SparkPlan& plan);
std::unique_ptr<RuleFold> makeSparkRules(const SparkPlan& plan);

System sparkSystem();

}  // namespace loom
