// Computes the metrics of all programs from a live or a loaded trace.
#pragma once

#include <memory>
#include <vector>

#include "core/model/process/program.h"

namespace loom {

class ProgramFigures {
public:
    // `log` may be null without JSON programs.
    ProgramFigures(const Population& population, const MessageLog* log);
    // Pass the records in order. Only those of processes and messages are used.
    void read(std::size_t index, const Record& record);
    // Returns the metrics of each program.
    [[nodiscard]] std::vector<std::vector<Figure>> at(Time end) const;

private:
    const Population& population_;
    std::vector<std::unique_ptr<FigureFold>> folds_;  // by program
    std::vector<std::uint32_t> readersOfAll_;         // indices into folds_
};

}  // namespace loom
