// The requests of a serving job: read, drawn or listed, and then cut and scaled.
#pragma once

#include <vector>

#include "core/features/serving/workload/request_file.h"
#include "core/workloads/system_job.h"

namespace loom {

// `hasTokens` holds for a language model, whose requests have lengths.
std::vector<ParamDef> requestLoadParams(bool hasTokens);
Result<RequestFile> makeRequestLoad(const Params& params, const JobSources& sources, bool hasTokens);

}  // namespace loom
