// The heading of a table of tasks: which column says what, in which unit.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/features/readers/table/sheet_rows.h"

namespace loom {

struct TaskHeading {
    enum Field { id, name, kind, parents, duration, cores, memory, output, kFields };
    struct Column {
        std::size_t index = std::string::npos;
        std::string title{}, unit{};
    };

    SheetRows rows;  // positioned before the first task
    std::vector<std::string> titles{};
    std::array<Column, kFields> columns{};
    std::vector<std::string> ignored{};  // the titles of unused columns

    [[nodiscard]] bool has(Field field) const { return columns[field].index != std::string::npos; }
};

// Finds, among the first rows of UTF-8 text, a heading that names tasks and their durations, predecessors, or starts and ends.
std::optional<TaskHeading> findTaskHeading(std::string_view text);

}  // namespace loom
