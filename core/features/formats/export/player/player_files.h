// The files of resources/player.
#pragma once

#include <span>
#include <string_view>

#include "core/base/embedded_file.h"

namespace loom {

std::span<const EmbeddedFile> playerFiles();
// The content of a file, by its name without folder; empty for an unknown one.
inline std::string_view playerFile(std::string_view name) { return embeddedText(playerFiles(), name); }

}  // namespace loom
