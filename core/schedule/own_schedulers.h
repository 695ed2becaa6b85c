// Schedulers that a program brings which uses the library. Scenarios name them `own:NAME`.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "core/schedule/scheduler.h"

namespace loom {

inline constexpr std::string_view kOwnSchedulerPrefix = "own:";

inline bool namesOwnScheduler(const Spec& spec) { return spec.name.starts_with(kOwnSchedulerPrefix) && !namesScript(spec); }
// Neither a script nor a program's own.
inline bool namesBuiltInScheduler(const Spec& spec) { return !namesScript(spec) && !namesOwnScheduler(spec); }

struct OwnSchedulers {
    // By name, with the prefix. Each is called once for every workload of a run, by any number of threads.
    std::map<std::string, std::function<Result<std::unique_ptr<Scheduler>>()>> makers;
};

// An Error where `own`, which may be null, does not have it.
Result<std::unique_ptr<Scheduler>> makeOwnScheduler(const Spec& spec, const OwnSchedulers* own);

}  // namespace loom
