// Whether a piece of work depends on its seed.
#pragma once

#include <cstdint>

namespace loom {

// The words that all random streams have given the calling thread. Work that leaves it as it was is the same under every seed.
std::uint64_t drawsOfThisThread();

}  // namespace loom
