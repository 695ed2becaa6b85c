// What a plan says beside its answer: the range, and what that rests on. The sentences are English, and
// resources/translations/registry_zh_CN.ts has their Chinese.
#pragma once

#include <string>
#include <vector>

#include "core/base/evidence.h"
#include "sim/plan/search.h"

namespace loom {

// The sentence that stands before the answer where the record contradicts the simulation; else empty.
std::string contradictionSentence(const PlanResult& result);
// Those that follow it: which nodes to add, and the ranges of the goals' metrics and of the size.
std::vector<std::string> rangeSentences(const PlanResult& result);

// Of the answer. It resolves that cell's scenario.
Evidence evidenceOf(const PlanResult& result);

}  // namespace loom
