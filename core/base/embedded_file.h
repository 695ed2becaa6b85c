// Text files that core/embed.cmake puts into the programs.
#pragma once

#include <span>
#include <string_view>

namespace loom {

struct EmbeddedFile {
    std::string_view name{};  // without its folder
    std::string_view text{};
};

// Empty for an unknown name.
inline std::string_view embeddedText(std::span<const EmbeddedFile> files, std::string_view name) {
    for (const EmbeddedFile& file : files)
        if (file.name == name) return file.text;
    return {};
}

}  // namespace loom
