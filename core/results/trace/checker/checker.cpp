#include "core/results/trace/checker/checker.h"

#include <algorithm>
#include <utility>

#include "core/base/units.h"
#include "core/features/alerts/scenario/alert_plan.h"
#include "core/features/privacy/privacy.h"
#include "core/features/storage/storage_layout.h"
#include "core/results/trace/checker/attempt_rules.h"
#include "core/results/trace/checker/failure_rules.h"
#include "core/features/privacy/residency_rules.h"
#include "core/results/trace/checker/transfer_rules.h"
#include "core/results/trace/metrics/device_usage.h"
#include "core/scenario/cluster/check_devices.h"
#include "core/systems/system.h"
#include "core/features/alerts/results/alert_rules.h"
#include "core/results/trace/checker/process_rules.h"
#include "core/results/trace/record_fits.h"

namespace loom {

namespace {

std::size_t processesOf(const Scenario& scenario) {
    return scenario.population != nullptr ? scenario.population->processes.size() : 0;
}

// Keeps the time and the lives of the nodes, and hands each record to the rules that it concerns. Used once: read() the records in
// order, then finish().
class Judge : CheckerPart {
public:
    explicit Judge(CheckerState& state);
    void read(std::size_t index, const Record& record);
    void finish();

private:
    void dispatch(const Record& record);
    void readPrograms(const Record& record);
    void nodeDown(const Record& record);
    void runEnd(const Record& record);

    RecordBounds bounds_{graph_, platform_, processesOf(*run_.scenario)};
    DataCopies copies_{graph_, platform_.nodeCount()};
    std::vector<std::unique_ptr<RuleFold>> rules_;  // of programs and alerts
    std::unique_ptr<RuleFold> systemRules_ = run_.scenario->system != nullptr ? run_.scenario->system->rules() : nullptr;
    RecoveryRules recovery_{run_};
    FailureRules failureRules_{*run_.scenario};
    ScalingRules scaling_{state_};
    TransferRules transfers_{state_, copies_};
    AttemptRules attempts_{state_, copies_, scaling_, recovery_, failureRules_.wiped(), systemRules_ == nullptr};
    std::unique_ptr<DeviceTally> devices_ = recordsDevicePhases(*run_.scenario) ? std::make_unique<DeviceTally>(*run_.scenario) : nullptr;
    std::optional<ResidencyRules> residency_;
    bool ended_ = false, finished_ = false;
    bool anyKilled_ = false;  // at its time limit, before it was done
};

Judge::Judge(CheckerState& state) : CheckerPart(state) {
    static const MessageLog kNothing;
    if (run_.scenario->population != nullptr)
        rules_ = rulesFor(*run_.scenario->population, run_.scenario->file.failures, nodes_.size(),
                          run_.messages != nullptr ? *run_.messages : kNothing);
    if (run_.scenario->part<AlertPlan>() != nullptr) rules_.push_back(alertRulesFor(*run_.scenario));
    if (!run_.scenario->file.of<Privacy>().rules.empty())
        for (const Message& violation : residency_.emplace(*run_.scenario).violationsAtStart()) blame("residency", violation.english());
}

void Judge::readPrograms(const Record& record) {
    for (const std::unique_ptr<RuleFold>& rules : rules_) {
        rules->read(state_.index, record);
        if (!rules->breaches.empty()) takeBreaches(*rules);
    }
}

void Judge::read(std::size_t index, const Record& record) {
    if (attempts_.awaitsEndOfInstant() && record.time > now_) attempts_.endInstant();
    state_.index = index;
    if (record.time < now_)
        blame("order", "a record of the earlier time " + formatNumber(record.time.seconds(), 12) + " s follows");
    state_.now = std::max(now_, record.time);
    if (ended_) blame("order", "a record follows the end of the run");
    if (record.time > run_.scenario->file.until) blame("time limit", "the run goes on, longer than its time limit");
    if (!bounds_.fit(record)) {
        blame("record", "a record names a task, data object, node, link or process that does not exist");
        return;
    }
    if (residency_)
        if (const Message violation = residency_->violationIn(record); !violation.empty()) blame("residency", violation.english());
    attempts_.readRetries(record);
    recovery_.read(index, record);
    if (!recovery_.breaches.empty()) takeBreaches(recovery_);
    if (run_.scenario->part<StorageLayout>() != nullptr) transfers_.readStorage(record);
    if (systemRules_) {
        systemRules_->read(index, record);
        takeBreaches(*systemRules_);
    }
    if (devices_) {
        devices_->fold(record);
        if (devices_->violation() != nullptr) blame("accelerator", devices_->violation());
    }
    dispatch(record);
    failureRules_.read(index, record);
    if (!failureRules_.breaches.empty()) takeBreaches(failureRules_);
}

void Judge::dispatch(const Record& record) {
    switch (record.kind) {
        case RecordKind::workBegin:
        case RecordKind::workEnd:
            attempts_.apply(record);
            return readPrograms(record);
        case RecordKind::transferBegin:
            return transfers_.transferBegin(record);
        case RecordKind::transferEnd:
        case RecordKind::transferLost:
            return transfers_.transferEnd(record);
        case RecordKind::dataInitial:
            return copies_.placeInitially(record.data(), record.node());
        case RecordKind::dataLost:
            return copies_.remove(record.data(), record.node());
        case RecordKind::nodeOrdered:
        case RecordKind::nodeCordoned:
            scaling_.readScaling(record);
            return readPrograms(record);
        case RecordKind::scaleStep:
            return scaling_.checkStep(record);
        case RecordKind::nodeDown:
            return nodeDown(record);
        case RecordKind::nodeUp:
            scaling_.readScaling(record);
            state_.nodes[record.subject].up = true;
            return readPrograms(record);
        case RecordKind::limitReached:
            anyKilled_ = true;
            return;
        case RecordKind::runEnd:
            return runEnd(record);
        case RecordKind::linkDown:
        case RecordKind::linkUp:
            return transfers_.linkChanged(record);
        case RecordKind::nodeResumed:
        case RecordKind::alertChanged:
        case RecordKind::alertActed:
        case RecordKind::processUp:
        case RecordKind::processDown:
        case RecordKind::stateEntered:
        case RecordKind::valueSet:
        case RecordKind::itemSet:
        case RecordKind::messageSent:
        case RecordKind::messageArrived:
        case RecordKind::messageLost:
            return readPrograms(record);
        default:
            return attempts_.apply(record);
    }
}

void Judge::nodeDown(const Record& record) {
    scaling_.readScaling(record);
    readPrograms(record);
    NodeLife& node = state_.nodes[record.subject];
    if (!node.up) return;
    node.up = false;
    node.downSince = record.time;
    ++node.life;
    attempts_.nodeWentDown(record);
    if (record.node() != platform_.storage()) copies_.wipe(record.node());
}

void Judge::runEnd(const Record& record) {
    readPrograms(record);
    ended_ = true;
    finished_ = record.subject == static_cast<std::uint32_t>(Outcome::finished);
    if (finished_) attempts_.checkAllCommitted();
}

void Judge::finish() {
    attempts_.endInstant();
    recovery_.finish();
    takeBreaches(recovery_);
    failureRules_.finish();
    takeBreaches(failureRules_);
    if (systemRules_) rules_.push_back(std::move(systemRules_));
    for (const std::unique_ptr<RuleFold>& rules : rules_) {
        rules->finish();
        takeBreaches(*rules);
    }
    if (!finished_) attempts_.checkNoneOutlivesNode();
    const bool drawnTimes = !run_.scenario->file.failures.stragglers.empty();  // a factor may be below 1
    if (finished_ && run_.world == WorldKind::simulated && run_.scenario->system == nullptr && !anyKilled_ && !drawnTimes)
        attempts_.checkBounds();
}

}  // namespace

std::vector<Violation> checkTrace(const Run& run, std::size_t limit) {
    if (run.detail == RecordDetail::none) return {};
    CheckerState state{run, std::vector<NodeLife>(run.scenario->platform->nodeCount())};
    Judge judge(state);
    const std::size_t count = run.trace->size();
    for (std::size_t i = 0; i < count && state.violations.size() < limit; ++i) judge.read(i, (*run.trace)[i]);
    if (state.violations.size() < limit) judge.finish();
    if (state.violations.size() > limit) state.violations.resize(limit);
    return std::move(state.violations);
}

}  // namespace loom
