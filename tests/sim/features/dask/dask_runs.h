// Small scenarios under the system dask, and what their traces say.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "core/features/dask/dask_messages.h"
#include "tests/support/system_run.h"

namespace loom::test {

// Messages take no time, so that times can be worked out.
inline const std::string kAtOnce = "perTask=0,tell=0,hear=0,start=0,transfer=0";

// `workload` is a text form or JSON; `more` are further keys of the scenario.
RunPtr daskRun(const std::string& params, const std::string& platform, const std::string& workload,
               const std::string& more = "{}");

std::vector<std::size_t> daskRecords(const Run& run, DaskRule rule);

// Of the first time that the rule was applied; empty if it never was.
std::string daskSentence(const Run& run, DaskRule rule);

// s; negative if it never was.
double daskFirstTime(const Run& run, DaskRule rule);

inline double daskSeconds(const Run& run) { return run.trace->end().seconds(); }

}  // namespace loom::test
