// Any bytes as the XML parts of a workbook, separated by form feeds. They are zipped here, since a mutated archive fails its
// checksums before any XML is read.
#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <string>
#include <string_view>

#include <zlib.h>

#include "core/features/readers/workbook.h"

namespace {

std::string littleEndian(std::size_t value, std::size_t bytes) {
    std::string text;
    for (std::size_t i = 0; i < bytes; ++i) text += static_cast<char>(value >> (8 * i));
    return text;
}

// Stored members, with the fields that libzip needs (PKWARE APPNOTE 4.3.7, 4.3.12, 4.3.16).
std::string zipped(std::string_view parts) {
    const auto zeros = [](std::size_t count) { return std::string(count, '\0'); };
    std::string members, directory;
    for (const std::string name :
         {"xl/_rels/workbook.xml.rels", "xl/workbook.xml", "xl/sharedStrings.xml", "xl/styles.xml", "xl/sheet.xml"}) {
        const std::string part(parts.substr(0, parts.find('\f')));
        parts.remove_prefix(std::min(parts.size(), part.size() + 1));
        const std::string fields = littleEndian(crc32_z(0, reinterpret_cast<const Bytef*>(part.data()), part.size()), 4) +
                                   littleEndian(part.size(), 4) + littleEndian(part.size(), 4) + littleEndian(name.size(), 2);
        directory.append("PK\1\2").append(zeros(12)).append(fields).append(zeros(12));
        directory.append(littleEndian(members.size(), 4)).append(name);
        members.append("PK\3\4").append(zeros(10)).append(fields).append(zeros(2)).append(name).append(part);
    }
    const std::string count = littleEndian(5, 2);
    return members + directory + "PK\5\6" + zeros(4) + count + count + littleEndian(directory.size(), 4) +
           littleEndian(members.size(), 4) + zeros(2);
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string archive = zipped(std::string_view(reinterpret_cast<const char*>(data), size));
    if (!loom::isWorkbook(archive)) std::abort();
    const auto table = loom::workbookAsCsv(archive, 1 << 20);
    if (!table && table.error().cause.empty()) std::abort();
    return 0;
}
