// The scheduler that a scenario names.
#pragma once

#include <memory>
#include <string>

#include "core/schedule/scheduler.h"

namespace loom {

struct OwnSchedulers;

// It is a row of the registry, a script (namesScript) whose path starts at `baseFolder`, or one of `own`.
Result<std::unique_ptr<Scheduler>> openScheduler(const Spec& spec, const std::string& baseFolder,
                                                 const OwnSchedulers* own = nullptr);

}  // namespace loom
