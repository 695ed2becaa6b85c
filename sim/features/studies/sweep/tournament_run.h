// Computes, resumes and verifies a tournament on all cores.
#pragma once

#include <string>
#include <vector>

#include "core/base/function.h"
#include "core/base/progress.h"
#include "core/features/studies/tournament.h"

namespace loom {

// Without results: checks that every case can be built and every script loads, and notes inputs and version.
// With some: refuses to go on with other inputs or as another version. `warn` hears what was assumed in reading the workflows.
Status prepareTournament(Tournament& tournament, const std::string& version, const Progress& progress,
                         const Function<void(const Message&)>& warn = {});

// Computes the missing runs of a prepared tournament. `checkpoint` is called after each, while no result changes; forced, before
// the first and at the end, also when cancelled. Its Error ends the work.
Status runTournament(Tournament& tournament, unsigned threads, Progress& progress,
                     const Function<Status(bool forced)>& checkpoint);

// Repeats the runs that have a result; an Error in the list for each that comes out differently, in their order.
Result<std::vector<Error>> verifyTournament(const Tournament& tournament, unsigned threads, Progress& progress);

}  // namespace loom
