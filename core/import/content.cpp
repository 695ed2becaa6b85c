// Text of a file: unpacked, in UTF-8 without a byte order mark, within limits.
#include <algorithm>
#include <filesystem>
#include <system_error>

#include "core/extension/core_feature.h"
#include "core/import/importer.h"
#include "core/import/log_importer.h"
#include "core/io/archive/input_file.h"
#include "core/io/text/plain_text.h"
#include "core/base/units.h"
#include "core/import/unpacked_pieces.h"
#include "core/io/text/recognise.h"
#include "core/io/text/text_encoding.h"

namespace loom {
namespace {

constexpr std::size_t kUnpackChunk = 1 << 16;

// Counted at first, kept in a second pass, so that a bomb is refused in constant memory and an honest file takes exactly its
// size.
Result<std::string> unpack(std::string_view packed, std::uint64_t limit) {
    std::string content;
    for (const bool counts : {true, false}) {
        const std::unique_ptr<TextPieces> pieces = unpackedPieces(packed);
        std::string chunk(kUnpackChunk, '\0');
        std::uint64_t size = 0;
        for (std::size_t count = 1; count > 0; size += count) {
            const Result<std::size_t> read = pieces->read(chunk.data(), chunk.size());
            if (!read) return read.error();
            count = *read;
            if (size + count > limit)
                return failure("unpacks to more than %1, which is refused",
                               {formatQuantity(static_cast<double>(limit), Dimension::bytes)});
            if (!counts) content.append(chunk, 0, count);
        }
        if (counts) content.reserve(size);
    }
    return content;
}

// What is not unpacked here, by the bytes it has at a place. Gzip around a tar archive holds one as well.
const char* foreignPacking(std::string_view content) {
    using std::string_view_literals::operator""sv;
    struct Packing {
        std::size_t at;
        std::string_view magic;
        const char* name;
    };
    static constexpr Packing kAll[] = {{0, "\x82SNAPPY\0"sv, "Snappy"}, {0, "\x04\x22\x4D\x18"sv, "LZ4"},
                                       {0, "BZh"sv, "bzip2"},           {0, "\xFD\x37zXZ\0"sv, "xz"},
                                       {0, "PK\x03\x04"sv, "zip"},      {257, "ustar"sv, "tar"}};
    for (const Packing& packing : kAll)
        if (content.size() > packing.at && content.substr(packing.at).starts_with(packing.magic)) return packing.name;
    return nullptr;
}

// A byte order mark knows better than a declaration that was written before the file was saved anew: blanks take its place.
void forgetXmlEncoding(std::string& content) {
    const std::string_view encoding = xmlEncoding(content);
    if (isPlainEncoding(encoding)) return;
    const auto begin = static_cast<std::size_t>(encoding.data() - content.data());
    const std::size_t key = content.rfind("encoding", begin);
    content.replace(key, begin + encoding.size() + 1 - key, begin + encoding.size() + 1 - key, ' ');
}

Result<std::string> readRolledLog(const std::string& folder, const ImportLimits& limits) {
    const Result<RolledLogParts> parts = partsOfRolledLog(folder);
    if (!parts) return parts.error();
    std::string all;
    for (const std::string& part : parts->paths) {
        ImportLimits left = limits;
        left.bytes = limits.bytes - std::min<std::uint64_t>(all.size(), limits.bytes);
        const Result<std::string> content = readContent(part, left);
        if (!content) return content.error();
        all += *content;
        if (!all.ends_with('\n')) all += '\n';
    }
    return all;
}

}  // namespace

Result<std::string> unpackContent(std::string packed, const ImportLimits& limits) {
    Result<std::string> content = isPacked(packed) ? unpack(packed, std::min(limits.bytes, maxUnpacked(packed.size())))
                                                   : Result<std::string>(std::move(packed));
    if (!content) return content;
    if (const std::optional<Status> decoded = firstAnswer(coreFeatures(), &CoreFeature::decodeBinary, *content, std::min(limits.bytes, maxUnpacked(content->size())))) {
        if (!*decoded) return decoded->error();
        return content;
    }
    if (content->starts_with("PK") && content->substr(0, 100).find("opendocument.spreadsheet") != std::string::npos)
        return failure("an OpenDocument spreadsheet is not read; save it as .xlsx or CSV");
    if (const char* packing = foreignPacking(*content))
        return failure("packed with %1, which is not read; unpack it first", {packing});
    const bool marked =
        content->starts_with("\xEF\xBB\xBF") || content->starts_with("\xFF\xFE") || content->starts_with("\xFE\xFF");
    content = plainText(std::move(*content));
    if (content.ok() && marked) forgetXmlEncoding(*content);
    if (content.ok() && withoutLeadingBlanks(*content).empty()) return failure("the file is empty");
    return content;
}

std::string configOfFolder(const std::string& folder) {
    std::error_code unknown;
    const std::filesystem::path config = std::filesystem::path(folder) / "config.json";
    return std::filesystem::is_regular_file(config, unknown) && !partsOfRolledLog(folder) ? config.string() : std::string();
}

Result<std::string> readContent(const std::string& path, const ImportLimits& limits) {
    std::error_code unknown;
    if (const std::string config = configOfFolder(path); !config.empty()) return readContent(config, limits);
    if (std::filesystem::is_directory(path, unknown)) return readRolledLog(path, limits);
    Result<std::string> packed = readInputFile(path, limits.bytes);
    if (!packed) return packed.error().in(path);
    Result<std::string> content = unpackContent(std::move(*packed), limits);
    if (!content) return content.error().in(path);
    return content;
}

}  // namespace loom
