// The keys "speedups" and "setup", which change the tasks of any workload.
#pragma once

#include "core/scenario/scenario.h"

namespace loom {

class Fields;

void describeTaskChanges(Fields& f, TaskChanges& changes);

// Changes the graphs of the scenario as its file says. Fails for a pattern that no task fits.
Status applyTaskChanges(Scenario& scenario);

}  // namespace loom
