// A contest as tables: standings, head to head, performance profile.
#pragma once

#include "sim/sweep/contest.h"

namespace loom::cli {

// Head to head only for up to twelve contestants; the JSON has all of it.
void printContest(const Contest& contest);

}  // namespace loom::cli
