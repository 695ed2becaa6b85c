#include "app/session/engine/memory_watch.h"

#include <new>

#include "app/text/text.h"

namespace loom {

MemoryWatch& MemoryWatch::instance() {
    static MemoryWatch watch;
    return watch;
}

bool MemoryWatch::fits(const Function<void()>& work) {
    try {
        work();
        return true;
    } catch (const std::bad_alloc&) {
        return false;
    }
}

Error MemoryWatch::error() {
    return failureOf(
        tr("There is not enough memory for this. Your work is kept. Try a smaller scenario, or close other programs."));
}

}  // namespace loom
