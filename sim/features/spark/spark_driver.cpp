// Spark's driver: it holds the parts, and tells them of executors that come and go.
#include <cmath>
#include <vector>

#include "core/model/record/recovery_records.h"
#include "core/scenario/operations/recorded_stays.h"
#include "sim/features/spark/spark_driver.h"
#include "sim/features/spark/spark_scheduler.h"

namespace loom {

namespace {

class SparkDriver final : public SystemDriver {
public:
    explicit SparkDriver(SystemRuntime& runtime)
        : runtime_(runtime),
          plan_(static_cast<const SparkPlan&>(runtime.plan())),
          settings_(plan_.settings),
          executors_(runtime, plan_),
          memory_(runtime, plan_, executors_),
          shuffles_(runtime, plan_, executors_),
          lineage_(runtime, plan_, memory_, shuffles_),
          scheduler_(runtime, plan_, executors_, memory_, shuffles_, lineage_) {}

    void start() override;
    void schedule() override;
    void attemptFailed(AttemptId attempt, Reason reason) override;
    void nodeLost(NodeId node, Reason reason) override;
    void nodeJoined(NodeId node) override { setAbsent(node, Absence::lost, false); }
    void diskLost(NodeId node) override;
    [[nodiscard]] Time expiry() const override { return settings_.timeout; }
    [[nodiscard]] Message waitsFor() const override;

private:
    using Absence = SparkExecutors::Absence;

    void setAbsent(NodeId node, Absence why, bool absent);
    void followLog(const RecordedExecutor& executor);
    void killExecutor(NodeId node);
    void loseExecutor(NodeId node, bool filesServed);

    SystemRuntime& runtime_;
    const SparkPlan& plan_;
    const SparkSettings& settings_;
    SparkExecutors executors_;
    SparkMemory memory_;
    SparkShuffles shuffles_;
    SparkLineage lineage_;
    SparkScheduler scheduler_;
    bool countChanged_ = true;
    std::size_t yetToCome_ = 0;  // executors of the log that have not joined yet
};

void SparkDriver::start() {
    if (plan_.flow->spec.recorded && keepsRecordedStays(runtime_.scenario().file))
        for (const RecordedExecutor& executor : plan_.flow->spec.recorded->executors) followLog(executor);
    for (const NodeId node : settings_.killed)
        runtime_.after(
            settings_.killAt, [this, node] { killExecutor(node); }, true);
    scheduler_.start();
}

void SparkDriver::schedule() {
    // At time 0 the autoscaler has yet to say which nodes are there when the first round ends.
    if (countChanged_ && (scheduler_.hasTasks() || runtime_.now() > Time::zero())) {
        countChanged_ = false;
        executors_.noteCount();
    }
    scheduler_.settle();
}

Message SparkDriver::waitsFor() const {
    const Message files = lineage_.files().trouble();
    if (!files.empty()) return Message("%1: %2", {scheduler_.waitsFor(), files});
    return Message("%1%select{, and no executor takes its tasks|, and no executor is left}2",
                   {scheduler_.waitsFor(), executors_.count() == 0});
}

void SparkDriver::attemptFailed(AttemptId attempt, Reason reason) {
    scheduler_.failed(attempt, reason,
                      reason == Reason::taskError || reason == Reason::permanentError || reason == Reason::corrupted);
}

void SparkDriver::setAbsent(NodeId node, Absence why, bool absent) {
    if (!executors_.set(node, why, absent)) return;
    countChanged_ = true;
    if (!absent) runtime_.because(SparkRule::executorAdded, {}, node, {static_cast<double>(executors_.slotsOf(node))});
    scheduler_.executorChanged(node);
}

// The last executor stays unless another is yet to come: a replay may take longer than the log.
void SparkDriver::followLog(const RecordedExecutor& executor) {
    const NodeId node = runtime_.platform().find(executor.node);
    if (!node.valid()) return;
    if (executor.added > 0) {
        setAbsent(node, Absence::outsideLog, true);
        ++yetToCome_;
        runtime_.after(Time::fromSeconds(executor.added), [this, node] {
            --yetToCome_;
            setAbsent(node, Absence::outsideLog, false);
        });
    }
    if (!std::isfinite(executor.removed)) return;
    const auto leave = [this, node] { setAbsent(node, Absence::outsideLog, executors_.count() > 1 || yetToCome_ > 0); };
    runtime_.after(Time::fromSeconds(executor.removed), leave, true);
}

// An exit of the process is taken for the application's fault, as by ExecutorExited.
void SparkDriver::killExecutor(NodeId node) {
    if (!executors_.has(node) || runtime_.nodes().hasCrashed(node)) return;
    runtime_.because(SparkRule::executorExited, {}, node, {settings_.executorRestart.seconds()});
    setAbsent(node, Absence::exited, true);
    for (const AttemptId attempt : std::vector(runtime_.runningOn(node)))
        if (!runtime_.finished()) scheduler_.failed(attempt, Reason::processIsDown, true);
    if (runtime_.finished()) return;
    if (!settings_.shuffleService) shuffles_.destroyOn(node);
    loseExecutor(node, settings_.shuffleService);
    runtime_.after(settings_.executorRestart, [this, node] { setAbsent(node, Absence::exited, false); });
}

// Of a node that was announced to go, the driver knows that its shuffle service goes too.
void SparkDriver::nodeLost(NodeId node, Reason reason) {
    if (executors_.has(node) && !isAnnounced(reason))
        runtime_.because(SparkRule::executorSilent, {}, node, {settings_.timeout.seconds()});
    else if (executors_.has(node) && runtime_.now() > Time::zero())
        runtime_.because(reason == Reason::scaledIn ? SparkRule::executorGone : SparkRule::executorTaken, {}, node);
    setAbsent(node, Absence::lost, true);
    if (!settings_.shuffleService || reason != Reason::suspected) shuffles_.destroyOn(node);
    loseExecutor(node, settings_.shuffleService && !isAnnounced(reason));
}

void SparkDriver::loseExecutor(NodeId node, bool filesServed) {
    memory_.lose(node, false);
    if (const auto count = static_cast<double>(shuffles_.countOn(node)); count > 0)
        runtime_.because(filesServed ? SparkRule::outputsKept : SparkRule::outputsLost, {}, node, {count});
    scheduler_.executorLost(node, !filesServed);
}

void SparkDriver::diskLost(NodeId node) {
    shuffles_.destroyOn(node);
    memory_.lose(node, true);
}

}  // namespace

std::unique_ptr<SystemDriver> makeSparkDriver(SystemRuntime& runtime) { return std::make_unique<SparkDriver>(runtime); }

}  // namespace loom
