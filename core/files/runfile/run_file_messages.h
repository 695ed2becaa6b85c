// What the messages of a saved run carried.
#pragma once

#include <memory>

#include "core/io/archive/sqlite_file.h"
#include "core/results/trace/run.h"

namespace loom {

// A row for each 16384 messages: how many words each has, then all words, little-endian and packed. No rows where they were not
// kept. The entries of a ShownLog and then the drawn values are written in the same way, to a table of their own.
Status writeMessages(SqliteFile& file, const Run& run);

// Returns null if the file has no messages.
Result<std::shared_ptr<MessageLog>> readMessages(SqliteFile& file, std::uint32_t version);

}  // namespace loom
