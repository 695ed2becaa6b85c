#include "core/features/checker/failure_rules.h"

#include <algorithm>

#include "core/base/ranges.h"
#include "core/model/record/storage_records.h"
#include "core/scenario/failures/failures_file.h"

namespace loom {

void FailureRules::blame(const char* rule, NodeId node, const std::string& text) {
    breaches.push_back({index_, rule, "node " + scenario_.platform->node(node).name + " " + text});
}

void FailureRules::read(std::size_t index, const Record& record) {
    if (record.time != now_) endInstant();
    index_ = index;
    now_ = record.time;
    switch (record.kind) {
        case RecordKind::nodeDown:
            nodes_[record.subject].up = false;
            if (const auto reason = static_cast<Reason>(record.a); reason == Reason::rackFailed || reason == Reason::regionFailed)
                fellWithPlace_.push_back(record.node());
            return;
        case RecordKind::nodeUp:
            nodes_[record.subject].up = true;
            if (!fellWithPlace_.empty()) cameUp_.insert(record.node());
            return;
        case RecordKind::nodePaused:
        case RecordKind::nodeResumed:
            return changePause(record);
        case RecordKind::diskDown:
        case RecordKind::diskUp:
            return changeDisk(record);
        case RecordKind::computeEnd:
            return requireMoving(record.node(), "finishes a task");
        case RecordKind::transferEnd:
            // A read from the store names one sender, and may get its blocks from others.
            if (record.extra != kReadFromStore) requireMoving(record.from(), "finishes sending");
            return requireMoving(record.to(), "finishes receiving");
        case RecordKind::messageArrived:
            if (record.a != Record::kNone) requireMoving(scenario_.population->processes[record.b].node, "receives a message");
            return;
        case RecordKind::resultCorrupted:
            return requirePlanned(Corruption::Of::results, "a result");
        case RecordKind::transferCorrupted:
            return requirePlanned(Corruption::Of::transfers, "a transfer");
        case RecordKind::diskCorrupted:
            return requirePlanned(Corruption::Of::disks, "a disk");
        default:
            return;
    }
}

void FailureRules::changePause(const Record& record) {
    Time& since = nodes_[record.subject].pausedSince;
    const bool begins = record.kind == RecordKind::nodePaused;
    if (begins != since.isNever())
        blame("pause", record.node(), begins ? "is paused although it stands still" : "goes on without having been paused");
    since = begins ? record.time : Time::never();
}

void FailureRules::changeDisk(const Record& record) {
    if (record.a == 0) wiped_.insert(record.node());
    const std::string disk = "disk " + std::to_string(record.a);
    if (record.a >= std::max<std::size_t>(scenario_.platform->node(record.node()).disks.size(), 1))
        blame("disk", record.node(), "has no " + disk);
    else if (record.kind == RecordKind::diskDown && !failedDisks_.emplace(record.node(), record.a).second)
        blame("disk", record.node(), "loses " + disk + ", which has failed before");
    else if (record.kind == RecordKind::diskUp && failedDisks_.erase({record.node(), record.a}) == 0)
        blame("disk", record.node(), "gets " + disk + " back, which has not failed");
}

// What ends in the instant in which the pause begins was in time.
void FailureRules::requireMoving(NodeId node, const char* what) {
    if (nodes_[node.index()].pausedSince < now_) blame("pause", node, std::string(what) + " while it stands still");
}

void FailureRules::requirePlanned(Corruption::Of what, const char* noun) {
    if (ranges::count(scenario_.file.failures.corruption, what, &Corruption::what) == 0)
        breaches.push_back({index_, "corruption", std::string(noun) + " becomes corrupt although the plan corrupts none"});
}

void FailureRules::learnPlaces() {
    if (std::exchange(knowsPlaces_, true)) return;
    const FailurePlan plan = failuresWithoutLogFile(scenario_);
    std::set<std::pair<FaultScope, std::string>> named;
    for (const NodeCrash& crash : plan.crashes) named.emplace(crash.scope, crash.node);
    for (const RandomFailures& random : plan.random) named.emplace(random.scope, random.nodes);
    FaultTargets targets(plan, *scenario_.platform);
    for (const auto& [scope, names] : named) {
        if (scope != FaultScope::rack && scope != FaultScope::region) continue;
        if (const Result<std::vector<FaultTarget>> found = targets.find(scope, names))
            places_.insert(places_.end(), found->begin(), found->end());
    }
}

void FailureRules::endInstant() {
    if (fellWithPlace_.empty()) return;
    learnPlaces();
    std::set<NodeId> unexplained(fellWithPlace_.begin(), fellWithPlace_.end());
    const auto wasDown = [&](NodeId node) { return !nodes_[node.index()].up || cameUp_.contains(node); };
    for (const FaultTarget& place : places_)
        if (ranges::all_of(place.nodes, wasDown))
            for (const NodeId node : place.nodes) unexplained.erase(node);
    if (!unexplained.empty())
        blame("shared fate", *unexplained.begin(), "goes down with its rack or region, but others of that stay up");
    fellWithPlace_.clear();
    cameUp_.clear();
}

}  // namespace loom
