// The heading of a table of jobs: which column says what, in which unit.
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <vector>

#include "core/features/readers/table/log_table.h"

namespace loom {

struct JobHeading {
    // Points in time come first, then durations.
    enum Field {
        submit,
        start,
        finish,
        deadline,
        allowance,
        wait,
        runtime,
        estimate,
        walltime,
        memory,
        cores,
        nodes,
        gpus,
        priority,
        id,
        name,
        kind,
        user,
        queue,
        state,
        kFields
    };

    explicit JobHeading(const std::vector<std::string>& titles);
    [[nodiscard]] bool has(Field field) const { return static_cast<bool>(columns[field]); }
    [[nodiscard]] bool hasStartAndFinish() const { return has(start) && has(finish); }
    // Returns false if the word is not a unit of that field.
    bool setUnit(Field field, std::string_view unit);

    std::array<LogTable::Column, kFields> columns{};
    std::vector<std::string> ignored;  // the titles of unused columns
};

// Jobs are told from the tasks of a workflow by when they were submitted, or by what only a batch system knows.
bool isJobHeading(const std::vector<std::string>& titles);
// Whether the titles name cores, nodes, GPUs, memory or predecessors, which tables of people and of their answers do not have.
bool namesComputing(const std::vector<std::string>& titles);

}  // namespace loom
