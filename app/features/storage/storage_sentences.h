// The key "storage" as sentences.
#pragma once

#include <string>
#include <vector>

#include "app/features/editor/build/editable_sentence.h"

namespace loom {

// The store with its parameters, its nodes, and what of the workflow it keeps.
std::vector<EditableSentence> storeSentences(const ScenarioFile& file);
// Its files and who reads them; none without a store. Reads are added for `node`.
std::vector<EditableSentence> storedFileSentences(const ScenarioFile& file, const std::string& node);

}  // namespace loom
