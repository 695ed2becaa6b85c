// A workload with the key "calls": a program of remote calls.
#pragma once

#include "core/workloads/job_description.h"

namespace loom {

void describeRemoteJob(Fields& f, JobPointer& job);

}  // namespace loom
