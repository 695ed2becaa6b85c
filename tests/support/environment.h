// Environment variables that make random tests longer or move their seeds.
#pragma once

#include <cstdint>
#include <cstdlib>

namespace loom::test {

inline std::uint64_t numberFrom(const char* variable, std::uint64_t otherwise) {
    const char* text = std::getenv(variable);
    return text != nullptr ? std::strtoull(text, nullptr, 10) : otherwise;
}

}  // namespace loom::test
