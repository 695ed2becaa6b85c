// Schedulers and metrics supplied by a program that uses the library. Scenarios name them `own:NAME`.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "core/base/function.h"
#include "core/schedule/scheduler.h"

namespace loom {

struct Run;

inline constexpr std::string_view kOwnSchedulerPrefix = "own:";

inline bool namesOwnScheduler(const Spec& spec) { return spec.name.starts_with(kOwnSchedulerPrefix) && !namesScript(spec); }
// False for scripts and for schedulers supplied by a program.
inline bool namesBuiltInScheduler(const Spec& spec) { return !namesScript(spec) && !namesOwnScheduler(spec); }

struct OwnSchedulers {
    // Factories by name, including the prefix. Each is called once for every workload of a run, by any number of threads.
    std::map<std::string, Function<Result<std::unique_ptr<Scheduler>>(const Spec&)>> makers;
    bool isRepeatable = false;  // a further run has no side effects, and makes the same decisions
    std::map<std::string, Function<Result<double>(const Run&)>> metrics = {};  // the program's own, named in the same way
};

// Fails if `own` is null or lacks the scheduler.
Result<std::unique_ptr<Scheduler>> makeOwnScheduler(const Spec& spec, const OwnSchedulers* own);

}  // namespace loom
