// What shared code knows of a form of job, such as a dataflow.
#pragma once

#include "core/base/message.h"

namespace loom {

// The type of a form declares it as the static member `kForm`, whose address identifies the form.
struct JobFormKind {
    Text name, examples = {};
    bool storesResults = false;  // under a system, the job writes its results to the nodes' disks by itself
    bool failsInFiles = false;   // the errors of planning may name the job's files, by their paths as written
};

}  // namespace loom
