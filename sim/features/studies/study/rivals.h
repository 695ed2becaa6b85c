// The schedulers that suit a scenario's work.
#pragma once

#include <vector>

#include "core/scenario/scenario.h"
#include "sim/session/overrides.h"

namespace loom {

inline constexpr const char* kUsualBatchPolicies = "fcfs,easy-count,conservative-count,sjf";

// For a task graph, those of the comma-separated list; for a queue, batch policies. These end jobs at their time limits as the
// scenario's own policy does, so that all do the same work.
std::vector<Spec> usualRivals(const Scenario& scenario, const char* ofTaskGraph);
// The usual ones first and the searches last. Large work gets no searches, and very large work only the usual ones.
std::vector<Spec> allRivals(const Scenario& scenario);
// Whether it tries many plans, which takes much longer than making one.
bool searchesPlans(const Spec& scheduler);
// Whether its decisions may depend on the seed.
bool mayDrawNumbers(const Spec& scheduler);

// The colour and the marker of each scheduler, as a number below 8 while there are no more schedulers. The user's own come first,
// and the usual rivals have fixed ones, so that they look the same in all figures of a paper.
std::vector<std::size_t> seriesOfSchedulers(const std::vector<Spec>& schedulers);

// Whether it may decide by the true run times, which a real scheduler does not know. It opens a user's scheduler to ask it.
bool isClairvoyant(const Scenario& scenario, const Spec& scheduler);
// Names those that are; empty if all or none are.
Message clairvoyanceSentence(const std::vector<std::string>& clairvoyant, const std::vector<std::string>& others);

// The list of the key "comparison", if there is only one input. It warns of those that it leaves out.
std::vector<std::string> savedRivals(const std::vector<ScenarioInput>& inputs, bool takesSystems, const Caller& caller);

}  // namespace loom
