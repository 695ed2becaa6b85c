// Tells the window when work on another thread has run out of memory, so that the window can go on without that work.
#pragma once

#include <QObject>

#include "core/base/function.h"
#include "core/base/result.h"

namespace loom {

class MemoryWatch : public QObject {
    Q_OBJECT

public:
    // The GUI thread must make the first call.
    static MemoryWatch& instance();

    // Runs `work`, and returns false if it ran out of memory. Any thread may call this.
    [[nodiscard]] static bool fits(const Function<void()>& work);
    // What to tell the user when fits() has failed.
    [[nodiscard]] static Error error();

signals:
    // Emitted on the GUI thread for work that has no other way to report a failure.
    void exhausted();
};

}  // namespace loom
