#pragma once

#include "app/cli/commands.h"

namespace loom::cli {

DeclareCommand declareCompare, declareSweep, declareMerge, declareTournament, declareTies, declareAdversary;

}  // namespace loom::cli
