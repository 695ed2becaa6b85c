// A tournament as tables.
#pragma once

#include "core/tournament/tournament.h"

namespace loom::cli {

void printTournament(const Tournament& tournament);
}  // namespace loom::cli
