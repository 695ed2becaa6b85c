// Reads the members of a zip archive in memory, with libzip.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/result.h"

struct zip;

namespace loom {

// The bytes must outlive the archive. An archive without a readable directory has no members.
class ZipArchive {
public:
    explicit ZipArchive(std::string_view bytes);

    // Fails if libzip cannot be loaded. No archive has members then.
    [[nodiscard]] static Status checkLibrary();

    // The uncompressed size, as the directory states it; nothing if there is no such member.
    [[nodiscard]] std::optional<std::uint64_t> sizeOf(const std::string& name) const;
    // Takes sizeOf(name) bytes of memory: the caller checks that first.
    [[nodiscard]] Result<std::string> read(const std::string& name) const;

private:
    std::unique_ptr<zip, void (*)(zip*)> archive_;
};

}  // namespace loom
