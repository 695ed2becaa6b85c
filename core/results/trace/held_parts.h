// Which lanes attempts have that are not simply the neighbouring lanes of one node: those of several parts, and those that run
// beside another attempt of their task. Readers of a trace keep the ordinary ones by task and ask here for all others.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <tuple>
#include <utility>
#include <vector>

#include "core/base/ranges.h"
#include "core/model/graph/task_graph.h"
#include "core/model/platform/platform.h"
#include "core/model/record/record.h"

namespace loom {

// Neighbouring lanes of one node.
struct HeldLanes {
    NodeId node;
    std::uint32_t lane = 0, lanes = 0;
    friend bool operator==(const HeldLanes&, const HeldLanes&) = default;
};

// How many lanes an attempt has that no partHeld record speaks of: all its parts are neighbours on that node.
inline std::uint32_t lanesTogether(const TaskGraph& graph, const Platform& platform, TaskId task, NodeId node) {
    if (graph.distinctTerms().empty()) return graph.cores(task);
    const TaskTerms& terms = graph.terms(task);
    if (terms.wholeNodes) return platform.lanes(node);
    return static_cast<std::uint32_t>(std::min<std::uint64_t>(std::uint64_t{graph.cores(task)} * terms.parts, Record::kNone));
}

// Collects partHeld records until the computeBegin they belong to.
class PartCollector {
public:
    void hold(const Record& part) {
        if (part.subject != task_) lanes_.clear();
        task_ = part.subject;
        lanes_.push_back({part.node(), part.b, part.extra});
    }
    // All lanes of the attempt, its first ones first; nothing for one on neighbouring lanes. Valid until the next call.
    [[nodiscard]] std::span<const HeldLanes> take(const Record& begin) {
        if (task_ == Record::kNone) return {};
        if (task_ != begin.subject) lanes_.clear();
        task_ = Record::kNone;
        taken_.swap(lanes_);
        lanes_.clear();
        return taken_;
    }
    // The task whose lanes were named and whose attempt has not begun.
    [[nodiscard]] TaskId task() const { return TaskId(task_); }

private:
    std::uint32_t task_ = Record::kNone;
    std::vector<HeldLanes> lanes_, taken_;
};

struct HeldAttempt {
    Time begin;
    std::vector<HeldLanes> lanes;  // in order, starting with the lanes that the record names
    Time cutOff = Time::never();   // when one of its nodes went down: it has no lanes any more
    [[nodiscard]] bool runs() const { return cutOff.isNever(); }
};

// Copyable, so that it can be part of a replay's snapshot. Costs one test of `empty()` where there are no such attempts.
class HeldParts {
public:
    void hold(const Record& part) { collector_.hold(part); }
    // Takes a computeBegin. Null when partHeld records say nothing of it and no other attempt of its task runs (`beside`): such
    // an attempt is the caller's to keep, and has `together` lanes from the record's. One of the same number must have ended.
    const HeldAttempt* begin(const Record& record, bool beside, std::uint32_t together) {
        const std::span<const HeldLanes> parts = collector_.take(record);
        if (parts.empty() && !beside) return nullptr;
        HeldAttempt& attempt = attempts_[{record.task(), record.extra}];
        attempt = {record.time, {parts.begin(), parts.end()}, Time::never()};
        if (parts.empty()) attempt.lanes.push_back({record.node(), record.b == Record::kNone ? 0 : record.b, together});
        return &attempt;
    }
    // The attempt that a record speaks of; null: an ordinary one, or none.
    [[nodiscard]] const HeldAttempt* find(const Record& record) const {
        if (attempts_.empty()) return nullptr;
        const auto found = attempts_.find({record.task(), record.extra});
        return found == attempts_.end() ? nullptr : &found->second;
    }
    void end(const Record& record) { attempts_.erase({record.task(), record.extra}); }
    // Attempts that have lanes there are over: calls lost(task, lanes) for each with all that it had, on other nodes too.
    template <class Lost>
    void nodeDown(NodeId node, Time now, Lost lost) {
        for (auto& [key, attempt] : attempts_) {
            const auto there = [node](const HeldLanes& held) { return held.node == node; };
            if (!attempt.runs() || ranges::none_of(attempt.lanes, there)) continue;
            lost(key.first, std::span<const HeldLanes>(attempt.lanes));
            attempt.cutOff = now;
        }
    }
    // One attempt of the task has committed: the others are over. Calls lost(lanes) for each.
    template <class Lost>
    void committed(TaskId task, Time now, Lost lost) {
        for (auto each = attempts_.lower_bound({task, 0}); each != attempts_.end() && each->first.first == task; ++each) {
            if (!each->second.runs()) continue;
            lost(std::span<const HeldLanes>(each->second.lanes));
            each->second.cutOff = now;
        }
    }
    // A running attempt of the task; null if there is none.
    [[nodiscard]] const HeldAttempt* running(TaskId task) const {
        for (auto each = attempts_.lower_bound({task, 0}); each != attempts_.end() && each->first.first == task; ++each)
            if (each->second.runs()) return &each->second;
        return nullptr;
    }
    [[nodiscard]] TaskId collects() const { return collector_.task(); }
    [[nodiscard]] bool empty() const { return attempts_.empty(); }
    [[nodiscard]] const std::map<std::pair<TaskId, std::uint16_t>, HeldAttempt>& attempts() const { return attempts_; }

private:
    PartCollector collector_;
    std::map<std::pair<TaskId, std::uint16_t>, HeldAttempt> attempts_;  // by task and number
};

// Remembers when attempts began, for readers of their end records.
class AttemptBegins {
public:
    explicit AttemptBegins(std::size_t tasks) : first_(tasks) {}
    void begin(const Record& record) {
        (record.extra == 0 ? first_[record.subject] : later_[{record.task(), record.extra}]) = record.time;
    }
    // The start of the attempt that the record ends; zero if it never began.
    [[nodiscard]] Time of(const Record& end) const {
        if (end.extra == 0) return first_[end.subject];
        const auto later = later_.find({end.task(), end.extra});
        return later == later_.end() ? Time::zero() : later->second;
    }

private:
    std::vector<Time> first_;                                 // by task
    std::map<std::pair<TaskId, std::uint16_t>, Time> later_;  // by task and number
};

// What processes compute without a task, until it ends or its node goes down.
class RunningWork {
public:
    struct Work {
        Time begin;
        std::uint32_t lanes = 0;
    };
    // Takes a workBegin; false where the process computes on that lane already.
    bool begin(const Record& record) { return work_.insert({keyOf(record), Work{record.time, record.extra}}).second; }
    // Takes a workEnd record and returns the work that ends; empty if it has already ended with its node.
    std::optional<Work> end(const Record& record) {
        const auto found = work_.find(keyOf(record));
        if (found == work_.end()) return std::nullopt;
        const Work work = found->second;
        work_.erase(found);
        return work;
    }
    // Calls lost(node, work) for each that ends there.
    template <class Lost>
    void nodeDown(NodeId node, Lost lost) {
        for (auto each = work_.lower_bound({node, 0, ProcessId(0)}); each != work_.end() && std::get<0>(each->first) == node;) {
            lost(each->second);
            each = work_.erase(each);
        }
    }
    void nodeDown(NodeId node) {
        nodeDown(node, [](const Work&) {});
    }

private:
    using Key = std::tuple<NodeId, std::uint32_t, ProcessId>;  // node, first lane, who
    static Key keyOf(const Record& record) { return {record.node(), record.b, record.process()}; }
    std::map<Key, Work> work_;
};

}  // namespace loom
