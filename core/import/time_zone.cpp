// Reads TZif (RFC 8536). GCC 12 has no std::chrono::tzdb, and the C library converts only for the whole process's zone.
#include "core/import/time_zone.h"

#include <algorithm>
#include <cctype>
#include <cstdint>
#include <string>

#include "core/base/file.h"

namespace loom {
namespace {

constexpr std::size_t kTzifHeader = 44, kTzifType = 6;  // bytes

// Big-endian, with sign; 0 beyond the end.
std::int64_t tzifNumber(std::string_view bytes, std::size_t at, std::size_t size) {
    if (at + size > bytes.size()) return 0;
    std::uint64_t number = (bytes[at] & 0x80) != 0 ? ~0ull : 0;
    for (const char byte : bytes.substr(at, size)) number = number << 8 | static_cast<unsigned char>(byte);
    return static_cast<std::int64_t>(number);
}

}  // namespace

std::optional<double> offsetOfZone(std::string_view zone, double unixTime) {
    // No dots: the name comes from a stranger's file and must stay inside the database.
    const auto isAllowed = [](unsigned char c) { return std::isalnum(c) != 0 || c == '/' || c == '_' || c == '-' || c == '+'; };
    if (zone.empty() || zone == "localtime" || !std::ranges::all_of(zone, isAllowed)) return std::nullopt;
    const Result<std::string> file = readWholeFile("/usr/share/zoneinfo/" + std::string(zone), 1 << 20);
    if (!file || !file->starts_with("TZif")) return std::nullopt;
    std::string_view bytes = *file;
    const auto count = [&](std::size_t which) -> std::size_t {
        return static_cast<std::uint32_t>(tzifNumber(bytes, 20 + 4 * which, 4));
    };
    // The block with times of 64 bits follows the one with 32.
    const std::size_t second = kTzifHeader + count(0) + count(1) + count(2) * 8 + count(3) * 5 + count(4) * kTzifType + count(5);
    if (second + kTzifHeader > bytes.size()) return std::nullopt;
    bytes.remove_prefix(second);
    const std::size_t changes = count(3), types = kTzifHeader + changes * 9;
    if (types > bytes.size()) return std::nullopt;
    std::size_t type = 0;
    for (std::size_t i = 0; i < changes && static_cast<double>(tzifNumber(bytes, kTzifHeader + i * 8, 8)) <= unixTime; ++i)
        type = static_cast<unsigned char>(bytes[kTzifHeader + changes * 8 + i]);
    return static_cast<double>(tzifNumber(bytes, types + type * kTzifType, 4));
}

}  // namespace loom
