// How a cluster is operated, as sentences: its clock, queues, users, autoscaler, spot nodes, prices and power.
#pragma once

#include <vector>

#include "app/features/editor/build/editable_sentence.h"

namespace loom {

std::vector<EditableSentence> clockSentences(const ScenarioFile& file);
std::vector<EditableSentence> batchSentences(const ScenarioFile& file);
// The autoscaler with the parameters common to all rules, and the spot nodes.
std::vector<EditableSentence> scalingSentences(const ScenarioFile& file);
// The other parameters of the autoscaler's rule.
std::vector<EditableSentence> scalingRuleSentences(const ScenarioFile& file);
std::vector<EditableSentence> billingSentences(const ScenarioFile& file);

// Each takes the first queue or user of the workload that has no rule yet; the first user is "*". `scenario` may be null.
void addQueueRule(ScenarioFile& file, const Scenario* scenario);
void addUserRule(ScenarioFile& file, const Scenario* scenario);

}  // namespace loom
