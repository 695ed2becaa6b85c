// Prometheus's rule files (docs/configuration/recording_rules.md), in YAML or JSON.
#pragma once

#include <string>
#include <string_view>

#include "core/base/result.h"
#include "core/features/alerts/scenario/monitoring.h"

namespace loom {

// Appends the alerting and recording rules of all groups; also those of a PrometheusRule of Kubernetes. The shortest `interval`
// of a group becomes that of evaluations, unless one is set. A name that comes again gets a number. Places are lines.
Status parseRuleFile(std::string_view text, Monitoring& into);
// Errors name the file.
Status loadRuleFile(const std::string& path, Monitoring& into);

}  // namespace loom
