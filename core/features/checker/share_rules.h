// The checker's rule where tasks share cores: an attempt commits exactly when its shares add up to its work. It follows that no
// node gives more than it has, that no task is faster than alone, and that nothing is held back.
#pragma once

#include "core/results/trace/checker/checker_part.h"
#include "core/results/trace/metrics/core_account.h"

namespace loom {

class ShareRules : CheckerPart {
public:
    explicit ShareRules(CheckerState& state);
    void changeSpeed(const Record& record);
    void checkShares(const Record& record);
    [[nodiscard]] CoreAccount* account() { return shares_.get(); }
    [[nodiscard]] bool spedUp() const { return spedUp_; }

private:
    std::unique_ptr<CoreAccount> shares_;  // null unless tasks share cores
    double leastSpeed_ = 1;                // the lowest speed factor above zero so far
    bool spedUp_ = false;                  // some node ran faster than nominal
};

}  // namespace loom
