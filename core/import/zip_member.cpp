#include "core/import/zip_member.h"

#include <zlib.h>

namespace loom {

std::map<std::string, ZipMember> zipMembers(std::string_view archive) {
    const auto part = [&](std::size_t at, std::size_t size) {
        return at < archive.size() ? archive.substr(at, size) : std::string_view();
    };
    const auto number = [&](std::size_t at, std::size_t size) {
        const std::string_view bytes = part(at, size);
        std::uint32_t value = 0;
        for (auto byte = bytes.rbegin(); byte != bytes.rend(); ++byte) value = value << 8 | static_cast<unsigned char>(*byte);
        return value;
    };
    constexpr std::size_t kDirectoryEntry = 46, kLocalHeader = 30;  // bytes before the name
    std::map<std::string, ZipMember> members;
    const std::size_t end = archive.rfind("PK\5\6");
    if (end == std::string_view::npos) return members;
    for (std::size_t at = number(end + 16, 4); part(at, 4) == "PK\1\2";) {
        const std::size_t nameSize = number(at + 28, 2), local = number(at + 42, 4);
        const std::size_t data = local + kLocalHeader + number(local + 26, 2) + number(local + 28, 2);
        members[std::string(part(at + kDirectoryEntry, nameSize))] = {.packed = part(data, number(at + 20, 4)),
                                                                      .deflated = number(at + 10, 2) == Z_DEFLATED,
                                                                      .size = number(at + 24, 4),
                                                                      .crc = number(at + 16, 4)};
        at += kDirectoryEntry + nameSize + number(at + 30, 2) + number(at + 32, 2);
    }
    return members;
}

Result<std::string> unzipMember(const ZipMember& member) {
    std::string content = member.deflated ? std::string(member.size, '\0') : std::string(member.packed.substr(0, member.size));
    auto* const bytes = reinterpret_cast<Bytef*>(content.data());
    if (z_stream stream{}; member.deflated && inflateInit2(&stream, -MAX_WBITS) == Z_OK) {
        stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(member.packed.data()));  // zlib is not const-correct
        stream.avail_in = static_cast<uInt>(member.packed.size());
        stream.next_out = bytes;
        stream.avail_out = member.size;
        inflate(&stream, Z_FINISH);  // the checksum judges the result
        inflateEnd(&stream);
    }
    if (crc32_z(0, bytes, content.size()) != member.crc) return failure("the zip data are damaged");
    return content;
}

}  // namespace loom
