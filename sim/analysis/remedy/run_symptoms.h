// What went wrong in a run.
#pragma once

#include <bitset>
#include <cstddef>

#include "core/model/record/record_kinds.h"
#include "core/results/trace/run.h"

namespace loom {

class RunSymptoms {
public:
    explicit RunSymptoms(const Run& run);
    [[nodiscard]] bool has(RecordKind kind) const { return kinds_[static_cast<std::size_t>(kind)]; }
    [[nodiscard]] bool has(Reason reason) const { return reasons_[static_cast<std::size_t>(reason)]; }

    double length;              // s
    double longestAttempt = 0;  // s

private:
    std::bitset<kRecordKinds> kinds_;
    std::bitset<static_cast<std::size_t>(kLastReason) + 1> reasons_;
};

}  // namespace loom
