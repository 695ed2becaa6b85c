// The failure plan as sentences.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "app/features/editor/build/editable_sentence.h"
#include "core/features/sentences/typed_failure.h"

namespace loom {

// At most `most` of the plan's failureEntryCount() entries, from the one at `first`.
std::vector<EditableSentence> failureSentences(const ScenarioFile& file, std::size_t first, std::size_t most);
// The index of the last entry that `after` adds to `before`.
std::size_t placeOfNewFailure(const FailurePlan& before, const FailurePlan& after);
// The settings that apply to all failures.
EditableSentence failureSettingsSentence(const ScenarioFile& file);
// How a typed sentence was understood: a line for each of its first entries.
QString typedFailureText(const TypedFailure& typed);
EditableSentence spotSentence(const ScenarioFile& file, std::size_t index);

}  // namespace loom
