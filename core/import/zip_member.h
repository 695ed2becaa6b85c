// The members of a zip archive, stored or deflated, without Zip64. Inside core/import only.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "core/base/result.h"

namespace loom {

struct ZipMember {
    std::string_view packed{};  // a part of the archive
    bool deflated = false;
    std::uint32_t size = 0, crc = 0;  // unpacked, as the directory states them
};

// By name; empty where the archive has no readable directory.
std::map<std::string, ZipMember> zipMembers(std::string_view archive);
// Takes `member.size` bytes of memory: the caller checks that first.
Result<std::string> unzipMember(const ZipMember& member);

}  // namespace loom
