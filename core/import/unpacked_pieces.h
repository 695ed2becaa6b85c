// Packed texts, unpacked piece by piece.
#pragma once

#include <cstdint>
#include <memory>
#include <string_view>

#include "core/base/file_pieces.h"

namespace loom {

// The largest decompressed size that is accepted for this compressed size.
[[nodiscard]] std::uint64_t maxUnpacked(std::uint64_t packed);
[[nodiscard]] bool isPacked(std::string_view content);
// A decompressor for gzip, zstd or Spark's LZ4, told by their first bytes; null for anything else. The packed bytes must outlive
// it.
std::unique_ptr<TextPieces> unpackedPieces(std::string_view packed);

}  // namespace loom
