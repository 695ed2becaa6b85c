// The invariants of a run under `dask`, from its records alone.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/features/dask/dask_messages.h"
#include "core/features/dask/dask_plan.h"
#include "core/features/dataflow/model/shuffle_rules.h"
#include "core/features/schedulers/policies.h"
#include "core/systems/system_records.h"

namespace loom {

namespace {

// - "inputs": a task begins where all its inputs are, after its parents have committed;
// - "one worker": it runs on one worker at a time, and is stolen only before it begins;
// - "release": the last copy of a result is not given up before its readers have committed;
// - "worker": tasks begin on workers that have joined and are not paused, and a worker joins empty;
// - "queue": roots are queued only while every running worker is full, and take only free slots;
// - "steal", "threshold": a request to steal, a pause and a restart have the figures that their tests ask for;
// - "allowed failures": no task begins after more of its workers have died than are allowed.
class DaskRules final : public ShuffleRules {
public:
    explicit DaskRules(const DaskPlan& plan)
        : ShuffleRules(plan, {}),
          dask_(plan),
          graph_(*plan.graph),
          tasks_(graph_.taskCount()),
          workers_(plan.platform->nodeCount()) {}

    void read(std::size_t index, const Record& record) override {
        ShuffleRules::read(index, record);
        if (record.time > now_) endInstant();
        now_ = record.time;
        switch (record.kind) {
            case RecordKind::computeBegin:
                return begin(record);
            case RecordKind::computeEnd:
            case RecordKind::computeFailed:
            case RecordKind::computeStopped:
                return end(record);
            case RecordKind::taskRetry:
                tasks_[record.subject].committed = false;
                return;
            case RecordKind::transferEnd:
            case RecordKind::dataLost:
            case RecordKind::copyChanged:
                return changeCopy(record);
            case RecordKind::ruleApplied:
                if (record.a < workers_.size()) apply(record);
                return;
            case RecordKind::gaugeSet:
                return gauge(record);
            default:
                return;
        }
    }

private:
    struct Task {
        bool running = false, committed = false, everCommitted = false;
        std::uint32_t deaths = 0;
    };
    struct Worker {
        bool member = false, paused = false, retiring = false;
        double processing = 0;
        std::size_t copies = 0;
    };

    [[nodiscard]] std::string name(TaskId task) const { return "task " + std::string(graph_.name(task)); }
    [[nodiscard]] std::string name(NodeId node) const { return "worker " + dask_.platform->node(node).name; }
    // A trace of less detail has no records of copies: these breaches count once one has been seen.
    void blameCopies(const char* rule, std::string text) {
        (seesCopies_ ? breaches : doubts_).push_back({index_, rule, std::move(text)});
    }

    void begin(const Record& record) {
        const TaskId task = record.task();
        const NodeId node = record.node();
        const std::string what = name(task) + " begins on " + name(node);
        if (std::exchange(tasks_[task.index()].running, true)) blame("one worker", what + " while it runs");
        if (!workers_[node.index()].member || workers_[node.index()].paused)
            blame("worker", what + ", which is paused or has not joined");
        if (tasks_[task.index()].deaths > dask_.settings.allowedFailures)
            blame("allowed failures", what + " after more of its workers have died than are allowed");
        for (const TaskId parent : graph_.predecessors(task))
            if (!tasks_[parent.index()].everCommitted)
                return blame("inputs", what + " before " + name(parent) + " has committed");
        for (const DataId data : graph_.inputs(task))
            if (graph_.producer(data).valid() && !copies_.contains({data, node}))
                return blameCopies("inputs", what + ", which lacks the result of " + name(graph_.producer(data)));
    }

    void end(const Record& record) {
        Task& task = tasks_[record.subject];
        task.running = false;
        if (record.kind != RecordKind::computeEnd) return;
        task.committed = task.everCommitted = true;
        for (const DataId data : graph_.outputs(record.task())) addCopy(data, record.node());
    }

    void addCopy(DataId data, NodeId node) {
        if (graph_.producer(data).valid() && copies_.insert({data, node}).second) ++workers_[node.index()].copies;
    }

    void changeCopy(const Record& record) {
        if (!std::exchange(seesCopies_, true)) breaches.insert(breaches.end(), doubts_.begin(), doubts_.end());
        const DataId data = record.data();
        if (record.kind == RecordKind::transferEnd) return addCopy(data, record.to());
        const bool freed = record.kind == RecordKind::copyChanged;
        if (freed && record.extra != static_cast<std::uint16_t>(CopyChange::freed)) return;
        if (copies_.erase({data, record.node()}) == 0) return;
        --workers_[record.a].copies;
        const auto other = copies_.lower_bound({data, NodeId(0)});
        if (!freed || (other != copies_.end() && other->first == data) || !tasks_[graph_.producer(data).index()].committed)
            return;
        for (const TaskId reader : graph_.consumers(data))
            if (!tasks_[reader.index()].committed)
                return blame("release", "the result of " + name(graph_.producer(data)) + " is released although " + name(reader) +
                                            " needs it");
    }

    void apply(const Record& record) {
        const NodeId node = record.node();
        const DaskMemorySettings& memory = dask_.settings.memory;
        const auto rule = static_cast<DaskRule>(record.extra);
        if (record.subject < tasks_.size()) applyToTask(rule, record.task(), node);
        if ((rule == DaskRule::paused && !(amounts_[0] > memory.pause * dask_.limits[node.index()])) ||
            (rule == DaskRule::terminated && !(amounts_[0] > memory.terminate * dask_.limits[node.index()])))
            blame("threshold", name(node) + " is paused or restarted below its threshold");
        Worker& worker = workers_[node.index()];
        if (rule == DaskRule::joined && worker.copies > 0)
            blameCopies("worker", name(node) + " joins with results of its former life");
        if (rule == DaskRule::joined) worker = {.member = true, .processing = worker.processing, .copies = worker.copies};
        if (rule == DaskRule::workerLost || rule == DaskRule::workerLeft) worker.member = false;
        if (rule == DaskRule::paused || rule == DaskRule::resumed) worker.paused = rule == DaskRule::paused;
        if (rule == DaskRule::retiring || rule == DaskRule::stays) worker.retiring = rule == DaskRule::retiring;
        reviewSlots(node);
    }

    void applyToTask(DaskRule rule, TaskId task, NodeId node) {
        Task& row = tasks_[task.index()];
        if (rule < DaskRule::onlyHolder && (row.running || row.committed))
            blame("one worker", name(task) + " is stolen after it has begun");
        if (rule == DaskRule::stealAsked && !(amounts_[1] <= amounts_[2]))
            blame("steal", name(node) + " asks for " + name(task) + " without gain");
        if (rule == DaskRule::slot && !(dask_.queues() && amounts_[0] < slotsOf(node)))
            blame("queue", name(task) + " is given to " + name(node) + ", which has no free slot");
        if (rule == DaskRule::suspect || rule == DaskRule::killedWorker) ++row.deaths;
    }

    void gauge(const Record& record) {
        if (record.extra == static_cast<std::uint16_t>(DaskGauge::queued)) queued_ = amountOf(record) > 0;
        if (record.extra != static_cast<std::uint16_t>(DaskGauge::processing) || record.subject >= workers_.size()) return;
        workers_[record.subject].processing = amountOf(record);
        reviewSlots(NodeId(record.subject));
    }

    [[nodiscard]] double slotsOf(NodeId node) const {
        return laws::daskSlots(dask_.settings.saturation, static_cast<int>(dask_.platform->lanes(node)), 0);
    }

    void reviewSlots(NodeId node) {
        const Worker& worker = workers_[node.index()];
        if (worker.member && !worker.paused && !worker.retiring && (!dask_.queues() || worker.processing < slotsOf(node)))
            withSlots_.insert(node);
        else
            withSlots_.erase(node);
    }

    void endInstant() {
        if (!queued_ || withSlots_.empty()) return;
        blame("queue", "tasks stay queued although " + name(*withSlots_.begin()) + " has a free slot");
        queued_ = false;
    }

    const DaskPlan& dask_;
    const TaskGraph& graph_;
    std::vector<Task> tasks_;
    std::vector<Worker> workers_;
    std::set<std::pair<DataId, NodeId>> copies_;
    std::set<NodeId> withSlots_;
    std::vector<RuleBreach> doubts_;
    bool seesCopies_ = false, queued_ = false;
    Time now_;
};

}  // namespace

std::unique_ptr<RuleFold> makeDaskRules(const DaskPlan& plan) { return std::make_unique<DaskRules>(plan); }

}  // namespace loom
