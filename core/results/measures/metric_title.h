// What the window calls a metric.
#pragma once

#include <string>

#include "core/scenario/scenario.h"

namespace loom {

// `name` is as RunMeasures takes it: "p99RequestTime" becomes "p99 request time". The name of a program's or a workload's metric
// stays as it is, because it begins with the user's own word.
Message metricTitle(const Scenario& scenario, const std::string& name);
// The same for any metric but a system's.
Message metricTitle(const std::string& name);

}  // namespace loom
