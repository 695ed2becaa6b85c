// A node's deque under work stealing, in which the task that fits nearest to either end is found without testing all others.
#pragma once

#include <deque>
#include <map>

#include "core/base/ranges.h"
#include "core/schedule/online/width_queue.h"

namespace loom {

class TaskDeque {
public:
    [[nodiscard]] std::size_t size() const { return unclassified_.size() + classified_.size(); }

    // `smallest` is as in WidthQueue::Entry.
    void pushBottom(TaskId task, TaskId smallest) {
        const Entry entry{++pushes_, task, smallest};
        if (!smallest.valid()) return unclassified_.push_back(entry);
        classified_[task] = entry;
        fromTop_.insert({}, entry);
        fromBottom_.insert({}, mirrored(entry));
    }
    // Does nothing if the task is not here.
    void erase(TaskId task) {
        if (const auto found = classified_.extract(task)) {
            fromTop_.erase({}, found.mapped());
            fromBottom_.erase({}, mirrored(found.mapped()));
        } else if (!unclassified_.empty() && unclassified_.back().task == task) {
            unclassified_.pop_back();
        } else if (const auto at = ranges::find(unclassified_, task, &Entry::task); at != unclassified_.end()) {
            unclassified_.erase(at);
        }
    }

    // Both return none() if no task fits.
    [[nodiscard]] TaskId top(const WidthQueue::Test& fits) const {
        const TaskId other = fromTop_.first({}, fits);
        for (const Entry& entry : unclassified_)
            if (fits(entry.task)) return other.valid() && classified_.at(other) < entry ? other : entry.task;
        return other;
    }
    [[nodiscard]] TaskId bottom(const WidthQueue::Test& fits) const {
        const TaskId other = fromBottom_.first({}, fits);
        for (auto at = unclassified_.rbegin(); at != unclassified_.rend(); ++at)
            if (fits(at->task)) return other.valid() && *at < classified_.at(other) ? other : at->task;
        return other;
    }

private:
    using Entry = WidthQueue::Entry;  // its order grows towards the bottom
    static Entry mirrored(const Entry& entry) { return {-entry.order, entry.task, entry.smallest}; }

    std::deque<Entry> unclassified_;  // tasks without a request class, which mostly fit anywhere; the front is the top
    std::map<TaskId, Entry> classified_;
    WidthQueue fromTop_, fromBottom_;  // the classified tasks, all under the default width
    double pushes_ = 0;
};

}  // namespace loom
