// How the window's tests wait, so that none of them depends on the computer's speed.
#pragma once

#include <QTest>

namespace loom::test {

// A wait ends when its condition holds. This limit only turns a hang into a failure.
inline constexpr int kHangTimeout = 300'000;  // ms

template <class Condition>
[[nodiscard]] bool waitUntil(const Condition& holds) {
    return QTest::qWaitFor(holds, kHangTimeout);
}

// Nested layouts need one pass of the event loop for each level, and a busy computer may fit only one pass into a fixed wait.
inline void settleLayouts() {
    QTest::qWait(20);
    for (int level = 0; level < 6; ++level) QTest::qWait(0);
}

}  // namespace loom::test

// Qt 6.4 has no setting for the 5 s after which these macros give up. A macro that fails waits three times its limit.
#undef QTRY_VERIFY
#undef QTRY_VERIFY2
#undef QTRY_COMPARE
#define QTRY_VERIFY(condition) QTRY_VERIFY_WITH_TIMEOUT(condition, loom::test::kHangTimeout / 3)
#define QTRY_VERIFY2(condition, message) QTRY_VERIFY2_WITH_TIMEOUT(condition, message, loom::test::kHangTimeout / 3)
#define QTRY_COMPARE(actual, expected) QTRY_COMPARE_WITH_TIMEOUT(actual, expected, loom::test::kHangTimeout / 3)
