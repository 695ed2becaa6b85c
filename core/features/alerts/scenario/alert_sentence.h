// An alerting rule as one sentence:
//     [NAME:] [when] EXPRESSION [for TIME] [keep firing TIME] [clear at NUMBER] [severity WORD] [then ACTION, ...]
#pragma once

#include <string>
#include <string_view>

#include "core/base/result.h"
#include "core/features/alerts/scenario/monitoring.h"

namespace loom {

// Checks the grammar, not the names of series. The place of an error is "column N".
Result<AlertRuleSpec> parseAlertSentence(std::string_view text);
// The sentence reads back as the same rule, with `threshold` put into `when`, and without labels, summary and truth.
std::string alertSentence(const AlertRuleSpec& rule);
// `when` with `number` in place of the one that it first compares with. Fails if it compares with none.
Result<std::string> withAlertThreshold(const std::string& when, double number);

}  // namespace loom
