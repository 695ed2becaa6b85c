// Reads an MPI program or trace, detecting its format from the content.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/function.h"
#include "core/features/ranks/model/rank_job.h"

namespace loom {

enum class RankFormat : std::uint8_t { text, lua, simgrid, simgridList, otf2 };

// The beginning of the content is enough. Whatever looks like a list of files is taken for a list of traces.
std::optional<RankFormat> rankFormatOf(std::string_view content);

struct RankSource {
    std::string path = {};                              // empty if the program is written in the scenario
    std::optional<std::uint32_t> ranks = {};            // overrides the program's own number of ranks
    std::map<std::string, std::string> constants = {};  // quantities that override the program's constants
    std::uint64_t seed = 1;
    // Reads a trace's other files beside `path`. The job does not keep this function.
    Function<Result<std::string>(const std::string& path)> read = {};
};

// Content of no known form is read as text. Errors, also those of RankJob::programs, have the place "line" or "line:column".
Result<RankJob> makeRankJob(std::string_view content, const RankSource& source);

}  // namespace loom
