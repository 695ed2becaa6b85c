// Which work of earlier attempts is in a committed one, through the states that were saved and restored. For metrics.cpp.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "core/record/record.h"
#include "core/trace/held_parts.h"

namespace loom {

class SavedWork {
public:
    // What one attempt did up to a save point.
    struct Work {
        std::uint16_t attempt = 0;
        std::vector<HeldLanes> lanes;
        double coreSeconds = 0;
        std::uint32_t progress = 0;         // millionths
        std::optional<std::size_t> before;  // in restored_: what that attempt went on from
    };

    void saved(const Record& record, std::span<const HeldLanes> lanes, double coreSeconds) {
        Attempt& attempt = attempts_[{record.task(), record.extra}];
        attempt.last = Work{record.extra, {lanes.begin(), lanes.end()}, coreSeconds, record.b, attempt.from};
    }
    // From the latest attempt that saved a state which had come so far.
    void restored(const Record& record) {
        const auto own = attempts_.try_emplace({record.task(), record.extra}).first;
        for (auto each = own; each != attempts_.begin() && (--each)->first.first == record.task();) {
            if (!each->second.last || each->second.last->progress < record.b) continue;
            own->second.from = restored_.size();
            return restored_.push_back(*each->second.last);
        }
    }
    void failed(const Record& record) {
        if (const auto found = attempts_.find({record.task(), record.extra}); found != attempts_.end())
            found->second.failed = true;
    }
    // Of a computeEnd: calls kept(work, whether its attempt failed) for all that it went on from, and forgets the task.
    template <class Kept>
    void committed(const Record& record, Kept kept) {
        if (attempts_.empty()) return;
        for (auto at = attempts_[{record.task(), record.extra}].from; at; at = restored_[*at].before)
            kept(restored_[*at], attempts_[{record.task(), restored_[*at].attempt}].failed);
        attempts_.erase(attempts_.lower_bound({record.task(), 0}), attempts_.upper_bound({record.task(), 0xFFFF}));
    }

private:
    struct Attempt {
        std::optional<std::size_t> from;  // in restored_
        std::optional<Work> last;         // up to its last save point
        bool failed = false;
    };
    std::map<std::pair<TaskId, std::uint16_t>, Attempt> attempts_;  // by task and number
    std::vector<Work> restored_;
};

}  // namespace loom
