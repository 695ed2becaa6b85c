#include "app/session/engine/memory_watch.h"

#include "app/text/text.h"

namespace loom {

MemoryWatch& MemoryWatch::instance() {
    static MemoryWatch watch;
    return watch;
}

Error MemoryWatch::error() {
    return failureOf(
        tr("There is not enough memory for this. Your work is kept. Try a smaller scenario, or close other programs."));
}

}  // namespace loom
