// The cases that an exhaustive sweep runs: all of them, or every fifth if LOOM_QUICK_TESTS is 1.
#pragma once

#include <cstdio>

#include "tests/support/environment.h"

namespace loom::test {

class SweepSample {
public:
    // Asked once for each case, in a fixed order.
    bool takesNext() {
        const bool takes = offered_++ % 5 == 0 || !isQuick();
        if (takes) ++taken_;
        return takes;
    }
    [[nodiscard]] double share() const { return static_cast<double>(taken_) / offered_; }
    void print(const char* cases) const {
        if (isQuick() && offered_ > 0) std::printf("sample: %d of %d %s\n", taken_, offered_, cases);
    }

private:
    static bool isQuick() { return numberFrom("LOOM_QUICK_TESTS", 0) == 1; }

    int offered_ = 0, taken_ = 0;
};

}  // namespace loom::test
