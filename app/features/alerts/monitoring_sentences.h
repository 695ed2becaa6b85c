// The key "monitoring" as sentences.
#pragma once

#include <vector>

#include "app/features/editor/build/editable_sentence.h"

namespace loom {

// Alerting rules, SLOs and recording rules.
std::vector<EditableSentence> alertRuleSentences(const ScenarioFile& file);
// The settings for scraping and notifications.
std::vector<EditableSentence> monitorSentences(const ScenarioFile& file);

// Switches monitoring on if need be. Default rules that applied go on applying.
void addAlertRule(ScenarioFile& file, const AlertRuleSpec& rule);

}  // namespace loom
