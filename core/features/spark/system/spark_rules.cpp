// What holds in every run under Spark, read from the records alone.
#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/dataflow/model/shuffle_rules.h"
#include "core/features/spark/system/spark_messages.h"
#include "core/features/spark/system/spark_plan.h"

namespace loom {

namespace {

ShuffleFacts sparkShuffleFacts(const SparkPlan& plan) {
    const auto partitionBytes = [&plan](TaskId task) -> std::optional<double> {
        const std::uint32_t stage = plan.stageOf(task);
        const auto isCached = [&](std::uint32_t dataset) { return plan.flow->datasets[dataset].isCached(); };
        if (ranges::any_of(plan.flow->stages[stage].chain, isCached)) return std::nullopt;
        double bytes = 0;
        for (const SparkFetch& fetch : plan.needs(stage, plan.indexOf(task)).fetches) bytes += fetch.bytes;
        return bytes;
    };
    const auto sources = [&plan](TaskId task) {
        std::vector<KindId> kinds;
        for (const StageInput& shuffle : plan.flow->stages[plan.stageOf(task)].shuffles) kinds.emplace_back(shuffle.stage);
        return kinds;
    };
    return {partitionBytes, sources};
}

class SparkRules final : public ShuffleRules {
public:
    explicit SparkRules(const SparkPlan& plan)
        : ShuffleRules(plan, sparkShuffleFacts(plan)),
          spark_(plan),
          tasks_(plan.graph->taskCount()),
          stages_(plan.stages.size()),
          losses_(plan.platform->nodeCount()) {}

    void read(std::size_t index, const Record& record) override {
        ShuffleRules::read(index, record);
        if (record.kind == RecordKind::amountNoted) amount_ = amountOf(record);
        const bool ofTask = record.subject < tasks_.size();
        if (record.kind == RecordKind::stageChanged && record.subject < stages_.size()) readStage(record);
        if (record.kind == RecordKind::ruleApplied) readRule(record);
        if (record.kind == RecordKind::gaugeSet && record.subject < losses_.size()) readMemory(record);
        if (record.kind == RecordKind::computeBegin && ofTask) begin(record);
        if (record.kind == RecordKind::computeEnd && ofTask && record.a < losses_.size()) commit(record);
        if (record.kind == RecordKind::taskRetry && ofTask) retry(record);
    }

private:
    struct TaskRow {
        NodeId holder = {};              // the node with its output
        std::size_t committedAt = 0;     // index of the record
        std::uint32_t stageAttempt = 0;  // the stage attempt to which the other fields refer
        std::uint32_t failures = 0;
        bool mayBeCopied = false;
    };
    struct StageRow {
        bool running = false;
        std::uint32_t attempts = 0, failuresInARow = 0;
        std::uint32_t tasks = 0, finished = 0;  // counted for the current stage attempt
        std::uint32_t outputs = 0;
        Time clockBegan = {};
    };

    StageRow& stageOf(TaskId task) { return stages_[spark_.stageOf(task)]; }
    TaskRow& rowOf(TaskId task) {
        TaskRow& row = tasks_[task.index()];
        if (std::exchange(row.stageAttempt, stageOf(task).attempts) != stageOf(task).attempts) row.failures = 0;
        return row;
    }

    void readStage(const Record& record) {
        StageRow& stage = stages_[record.subject];
        const auto change = static_cast<StageChange>(record.extra);
        stage.running = change == StageChange::submitted;
        if (change == StageChange::completed) stage.failuresInARow = 0;
        if (!stage.running) return;
        const SparkPlanStage& planned = spark_.stages[record.subject];
        stage = {true, stage.attempts + 1, stage.failuresInARow, record.b, 0, stage.outputs, record.time};
        if (stage.failuresInARow >= spark_.settings.maxStageAttempts)
            blame("stage attempts", planned.task(0), "is of a stage that is submitted although its attempts are used up");
        if (record.b + stage.outputs != planned.tasks)
            blame("missing partitions", planned.task(0),
                  "is of a stage that is submitted with other tasks than those that are missing");
        // What lies behind a cached dataset may be missing.
        const TaskNeeds needs = spark_.needs(record.subject, 0, [](std::uint32_t) { return true; }).lineage;
        for (const std::vector<StageInput>* inputs : {&needs.shuffles, &needs.broadcasts})
            for (const StageInput& input : *inputs)
                if (stages_[input.stage].outputs < spark_.stages[input.stage].tasks)
                    blame("barrier", planned.task(0), "is of a stage that is submitted before its parent has all outputs");
    }

    void begin(const Record& record) {
        const TaskId task = record.task();
        const TaskRow& row = rowOf(task);
        if (!stageOf(task).running) blame("barrier", task, "begins although its stage is not running");
        if (row.failures >= spark_.settings.maxFailures) blame("task failures", task, "begins although its failures are used up");
    }

    void commit(const Record& record) {
        TaskRow& row = tasks_[record.subject];
        if (!std::exchange(row.holder, record.node()).valid()) ++stageOf(record.task()).outputs;
        row.committedAt = index_;
        ++stageOf(record.task()).finished;
    }

    void retry(const Record& record) {
        TaskRow& row = tasks_[record.subject];
        if (!row.holder.valid()) return;
        if (losses_[row.holder.index()] < row.committedAt || !spark_.shuffles(spark_.stageOf(record.task())))
            blame("missing partitions", record.task(), "runs again although nothing has happened to its output");
        row.holder = {};
        --stageOf(record.task()).outputs;
    }

    void readRule(const Record& record) {
        const auto rule = static_cast<SparkRule>(record.extra);
        if ((rule == SparkRule::outputsLost || rule == SparkRule::outputsUnregistered) && record.a < losses_.size())
            losses_[record.a] = index_;
        if (rule == SparkRule::fetchFailed && record.b < losses_.size()) losses_[record.b] = index_;
        if (record.subject >= tasks_.size()) return;
        const TaskId task = record.task();
        if (rule == SparkRule::stageFailed || rule == SparkRule::stageAborted) ++stageOf(task).failuresInARow;
        if (rule == SparkRule::taskFailed || rule == SparkRule::taskAborted) ++rowOf(task).failures;
        readLocality(rule, record);
        readSpeculation(rule, record);
        readCache(rule, record);
    }

    // A wait that a launch claims lies within its stage's attempt. By the old rule, it lies after the last launch from the cache.
    void readLocality(SparkRule rule, const Record& record) {
        StageRow& stage = stageOf(record.task());
        if (rule == SparkRule::processLocal && spark_.settings.legacyReset) stage.clockBegan = record.time;
        if (rule != SparkRule::rackLocal && rule != SparkRule::anyLocal) return;
        const SparkWaits& waits = spark_.settings.waits;
        const Time claimed = Time::fromSeconds(amount_);
        if (claimed < std::min({waits.process, waits.node, waits.rack}) || record.time < stage.clockBegan + claimed)
            blame("locality", record.task(), "starts away from its data before its stage has waited");
    }

    void readSpeculation(SparkRule rule, const Record& record) {
        const SparkSpeculationSettings& settings = spark_.settings.speculation;
        const TaskId task = record.task();
        const StageRow& stage = stageOf(task);
        if (rule == SparkRule::speculatable && stage.finished < std::max(1.0, std::floor(settings.quantile * stage.tasks)))
            blame("speculation", task, "is marked for a copy before enough tasks of its stage have finished");
        if (rule == SparkRule::speculatable || rule == SparkRule::overThreshold) tasks_[task.index()].mayBeCopied = settings.on;
        if (rule == SparkRule::copyLaunched && !std::exchange(tasks_[task.index()].mayBeCopied, false))
            blame("speculation", task, "gets a copy that it was not marked for");
    }

    void readCache(SparkRule rule, const Record& record) {
        const std::pair copy(record.b, record.a);
        if (rule == SparkRule::cachedInMemory || rule == SparkRule::cachedOnDisk) cached_.insert(copy);
        if (rule == SparkRule::evicted) cached_.erase(copy);
        if ((rule == SparkRule::memoryHit || rule == SparkRule::diskHit || rule == SparkRule::remoteHit) &&
            !cached_.contains(copy))
            blame("cache", record.task(), "reads a partition from a cache that does not hold it");
    }

    void readMemory(const Record& record) {
        const auto gauge = static_cast<SparkGauge>(record.extra);
        if (gauge != SparkGauge::storageMemory && gauge != SparkGauge::executionMemory) return;
        std::pair<double, double>& used = memory_[record.subject];
        (gauge == SparkGauge::storageMemory ? used.first : used.second) = amountOf(record);
        const NodeInfo& node = spark_.platform->node(NodeId(record.subject));
        if (used.first + used.second > spark_.settings.unifiedMemory(node) * (1 + 1e-9))
            blame("memory", "the cache and the tasks of " + node.name + " take more than its unified memory");
    }

    const SparkPlan& spark_;
    double amount_ = 0;  // the last amount noted
    std::vector<TaskRow> tasks_;
    std::vector<StageRow> stages_;
    std::vector<std::size_t> losses_;  // by node: the last record that says that outputs are gone from it
    std::set<std::pair<std::uint32_t, std::uint32_t>> cached_;   // partition and node
    std::map<std::uint32_t, std::pair<double, double>> memory_;  // B of storage and execution, by node
};

}  // namespace

std::unique_ptr<RuleFold> makeSparkRules(const SparkPlan& plan) { return std::make_unique<SparkRules>(plan); }

}  // namespace loom
