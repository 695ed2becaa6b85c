// How the library reaches what its public types keep.
#pragma once

#include "core/features/python/packed_run.h"
#include "core/files/runfile/load_scenario.h"
#include "core/include/clusterloom/result.h"
#include "core/include/clusterloom/run.h"
#include "core/include/clusterloom/scenario.h"
#include "core/results/trace/run.h"
#include "core/scenario/variation.h"

namespace clusterloom {

inline Error errorOf(const loom::Error& error) { return {error.file, error.place, error.cause.english()}; }

// The content of a Scenario and the changes that led to it. The Scenario must outlive it.
struct ScenarioHistory {
    const loom::ScenarioFile& file;  // may be unresolvable
    const std::string& source;       // path of the file that it was read from; empty: none
    // Changes since then, in their order and as `--set` would say them. A value without a short text is "...".
    const std::vector<loom::Setting>& changes;
    loom::NamedKeys named;                       // by its text or by a change
    std::shared_ptr<loom::ImportCache> imports;  // may be null
};

struct ScenarioAccess {
    static Scenario made(loom::ScenarioFile file);
    // Returns an Error if the scenario was given a value that cannot be read.
    static Result<ScenarioHistory> history(const Scenario& scenario);
    // Graph and platform, built when they are first asked for. The first thing wrong with the scenario otherwise.
    static Result<loom::ScenarioPtr> resolved(const Scenario& scenario);
};

using loom::RunOrigin;

struct RunAccess {
    static Run made(loom::RunPtr run, RunOrigin origin = {});
    static const RunOrigin& origin(const Run& run);
    static const loom::RunPtr& inside(const Run& run);
};

// The Error of `what` ("the table 'links'"), if the run kept less than `needed`.
std::optional<Error> checkRecorded(const loom::Run& run, loom::RecordDetail needed, const std::string& what);

// What the public forms say, as the inline forms of a scenario file. Errors name the entry.
loom::Result<loom::InlineWorkload> inlineForm(const Workload& workload);
loom::Result<loom::InlinePlatform> inlineForm(const Platform& platform);

}  // namespace clusterloom
