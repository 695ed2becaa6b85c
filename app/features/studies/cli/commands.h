#pragma once

#include "app/cli/commands.h"

namespace loom::cli {

DeclareCommand declareCompare, declareSweep, declareMerge, declareFigure, declareTournament, declareTies, declareAdversary;

}  // namespace loom::cli
