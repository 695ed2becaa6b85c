// Tells the window when work on another thread has run out of memory, so that the window can go on without that work.
#pragma once

#include <new>

#include <QObject>

#include "core/base/result.h"

namespace loom {

class MemoryWatch : public QObject {
    Q_OBJECT

public:
    // The GUI thread must make the first call.
    static MemoryWatch& instance();

    // Returns the Result of `work`, or error() if it runs out of memory. Any thread may call this.
    template <class Work>
    static auto attempt(const Work& work) -> decltype(work()) {
        try {
            return work();
        } catch (const std::bad_alloc&) {
            return error();
        }
    }
    [[nodiscard]] static Error error();

signals:
    // Emitted on the GUI thread for work that has no other way to report a failure.
    void exhausted();
};

}  // namespace loom
