// How the library reaches what its public types keep.
#pragma once

#include "core/trace/run.h"
#include "include/clusterloom/result.h"
#include "include/clusterloom/run.h"
#include "include/clusterloom/scenario.h"

namespace clusterloom {

inline Error errorOf(const loom::Error& error) { return {error.file, error.place, error.cause}; }

struct ScenarioAccess {
    // Graph and platform, built when they are first asked for. The first thing wrong with the scenario otherwise.
    static Result<loom::ScenarioPtr> resolved(const Scenario& scenario);
};

struct RunAccess {
    static Run made(loom::RunPtr run);
    static const loom::RunPtr& inside(const Run& run);
};

// What the public forms say, as the inline forms of a scenario file. Errors name the entry.
loom::Result<loom::InlineWorkload> inlineForm(const Workload& workload);
loom::Result<loom::InlinePlatform> inlineForm(const Platform& platform);

}  // namespace clusterloom
