// The meaning of an object store's records.
#pragma once

#include <cstdint>

#include "core/model/record/record.h"

namespace loom {

// objectRequest, in `extra`. A get or a put is recorded when it is sent, also when it is sent again; `b` counts its parts.
enum class ObjectEvent : std::uint8_t {
    get,
    put,
    throttled,  // the preceding get or put waits for the store's request rate limit
    hit,        // the node reads the file from its cache
    cached,
    evicted,  // evicted from the cache; a crash empties the cache without such records
};

[[nodiscard]] constexpr ObjectEvent objectEventOf(const Record& record) { return static_cast<ObjectEvent>(record.extra); }

}  // namespace loom
