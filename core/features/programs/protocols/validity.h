// The result of a check.
#pragma once

#include <cstdint>

namespace loom {

// From best to worst. An undecided check is neither a pass nor a proof of a bug.
enum class Validity : std::uint8_t { valid, undecided, invalid };

constexpr const char* validityName(Validity validity) {
    return validity == Validity::valid ? "valid" : validity == Validity::undecided ? "undecided" : "invalid";
}

}  // namespace loom
