#include "core/features/checker/checker.h"

#include <algorithm>
#include <cassert>
#include <utility>

#include "core/base/units.h"
#include "core/extension/core_feature.h"
#include "core/results/trace/checker/added_rules.h"
#include "core/features/checker/attempt_rules.h"
#include "core/features/checker/failure_rules.h"
#include "core/features/checker/transfer_rules.h"
#include "core/results/trace/metrics/device_usage.h"
#include "core/results/trace/record_fits.h"
#include "core/scenario/cluster/check_devices.h"
#include "core/systems/system.h"

namespace loom {

namespace {

std::size_t processesOf(const Scenario& scenario) {
    return scenario.population != nullptr ? scenario.population->processes.size() : 0;
}

AddedRules rulesOfFeatures(CheckerState& state, DataCopies& copies) {
    AddedRules rules{state, copies};
    callEach(coreFeatures(), &CoreFeature::addCheckerRules, rules);
    return rules;
}

// Keeps the time and the lives of the nodes, and hands each record to the rules that it concerns. Used once: read() the records in
// order, then finish().
class Judge : CheckerPart {
public:
    explicit Judge(CheckerState& state) : CheckerPart(state) {}
    void read(std::size_t index, const Record& record);
    void finish();

private:
    void dispatch(const Record& record);
    void show(const RuleFolds& folds, const Record& record);
    void nodeDown(const Record& record);
    void runEnd(const Record& record);

    RecordBounds bounds_{graph_, platform_, processesOf(*run_.scenario)};
    DataCopies copies_{graph_, platform_.nodeCount()};
    AddedRules added_ = rulesOfFeatures(state_, copies_);
    std::unique_ptr<RuleFold> systemRules_ = run_.scenario->system != nullptr ? run_.scenario->system->rules() : nullptr;
    RecoveryRules recovery_{run_, added_.detectsEarly};
    FailureRules failureRules_{*run_.scenario};
    TransferRules transfers_{state_, copies_};
    AttemptRules attempts_{state_, copies_, recovery_, failureRules_.wiped(), systemRules_ == nullptr};
    std::unique_ptr<DeviceTally> devices_ = recordsDevicePhases(*run_.scenario) ? std::make_unique<DeviceTally>(*run_.scenario) : nullptr;
    bool ended_ = false, finished_ = false;
    bool anyKilled_ = false;  // at its time limit, before it was done
};

void Judge::show(const RuleFolds& folds, const Record& record) {
    for (const std::unique_ptr<RuleFold>& rules : folds) {
        assert(rules != nullptr);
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
    show(added_.first, record);
    attempts_.readRetries(record);
    recovery_.read(index, record);
    if (!recovery_.breaches.empty()) takeBreaches(recovery_);
    show(added_.afterRecovery, record);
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
            return show(added_.ofProcesses, record);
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
            show(added_.ofNodes, record);
            return show(added_.ofProcesses, record);
        case RecordKind::scaleStep:
            return show(added_.ofNodes, record);
        case RecordKind::nodeDown:
            return nodeDown(record);
        case RecordKind::nodeUp:
            show(added_.ofNodes, record);
            state_.nodes[record.subject].up = true;
            return show(added_.ofProcesses, record);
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
            return show(added_.ofProcesses, record);
        default:
            return attempts_.apply(record);
    }
}

void Judge::nodeDown(const Record& record) {
    show(added_.ofNodes, record);
    show(added_.ofProcesses, record);
    NodeLife& node = state_.nodes[record.subject];
    if (!node.up) return;
    node.up = false;
    node.downSince = record.time;
    ++node.life;
    attempts_.nodeWentDown(record);
    if (record.node() != platform_.storage()) copies_.wipe(record.node());
}

void Judge::runEnd(const Record& record) {
    show(added_.ofProcesses, record);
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
    if (systemRules_) added_.ofProcesses.push_back(std::move(systemRules_));
    for (const RuleFolds* folds : {&added_.first, &added_.afterRecovery, &added_.ofNodes, &added_.ofProcesses})
        for (const std::unique_ptr<RuleFold>& rules : *folds) {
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
