// A table of failures that happened, as people and cluster managers keep one. See resources/manual/explanations/failures.md.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/base/wall_time.h"

namespace loom {

struct LoggedFailure {
    enum class Part : std::uint8_t { any, node, disk, rack, region, link };  // with `any`, the name decides which it is
    enum class Does : std::uint8_t { crash, pause, slowdown };
    std::size_t line = 0;
    Part part = Part::any;
    Does does = Does::crash;
    std::string name = {};
    double begin = 0, end = 0;  // s on the log's clock; the end is infinite where none is stated
    double factor = 1;          // the slowdown factor
};

struct FailureLog {
    std::vector<LoggedFailure> rows;
    std::optional<WallTime> zero;  // the date at second 0 of the log, if it has dates
    bool timesOfDay = false;       // its times are "02:00" and the like
    Messages notes;                // what was assumed or left out
};

// Reads one row per outage, with its end or length, or one row each for going down and coming up. Errors name the line.
Result<FailureLog> readFailureLog(std::string_view content);

}  // namespace loom
