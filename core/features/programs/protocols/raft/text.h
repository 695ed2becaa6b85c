// Raft's commands and messages as people write and read them.
#pragma once

#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/model/process/process.h"

namespace loom::raft {

// "x=7", "read x", "add n5", "no-op".
std::string commandText(std::uint32_t command);
// Reads "x=7", "x" (a read), "7" (x=7), "add n5", "learner n5", "remove n2", and several changes at once, with commas.
Result<std::vector<std::uint64_t>> readInput(const std::string& text);
// Describes what a message or an input carried.
std::string messageText(std::uint16_t kind, Words words);

}  // namespace loom::raft
