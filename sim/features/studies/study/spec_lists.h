// The schedulers and networks that a study is given.
#pragma once

#include <string>
#include <vector>

#include "sim/session/caller.h"

namespace loom {

// Like splitList(), but the empty text gives no word.
std::vector<std::string> wordsOfList(const std::string& text);

// Text forms as their registry spells them. "all" stands for every scheduler that is built in.
Result<std::vector<Spec>> schedulerList(const std::vector<std::string>& words, const Caller& caller);
// "all" stands for the four that differ most.
Result<std::vector<Spec>> networkList(const std::vector<std::string>& words, const Caller& caller);

}  // namespace loom
