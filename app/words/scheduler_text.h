// A scheduler as people type it, and as the title of a run.
#pragma once

#include <QString>

#include "core/base/result.h"
#include "core/base/spec.h"

namespace loom {

struct ScenarioFile;

// The scheduler of the registry a text names, or a script, which is opened only by who runs it and says what is wrong with it.
Result<Spec> readScheduler(const QString& text);
// The schedulers of a scenario, or its programs where it has no tasks.
QString runTitle(const ScenarioFile& file);

}  // namespace loom
