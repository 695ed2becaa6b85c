// The columns of a sweep that --measure asks for, and those of jobs and of the bill.
#pragma once

#include <vector>

#include "sim/study/sweep_rows.h"

namespace loom::cli {

// A table of its own after a blank line; nothing where there are no such columns.
void printSweptMeasures(const std::vector<SweptCase>& cases);
// An error for each measure that was asked for and that no row has; the command's exit status.
int measuresStatus(const std::vector<SweptCase>& cases);

}  // namespace loom::cli
