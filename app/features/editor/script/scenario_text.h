// The document as text for an editor, and edited text as a document. Any thread.
#pragma once

#include <QString>

#include "app/session/document/document.h"

namespace loom {

// The longest text that an editor can lay out without a noticeable pause.
inline constexpr int kMaxEditedCharacters = 250'000;

struct ScenarioListing {
    FilePtr file{};
    QString text{};
    bool abridged = false;  // long lists of tasks or nodes stand as "not-shown[...]"
    bool cut = false;       // the text is truncated and cannot be edited
};
ScenarioListing listScenario(const FilePtr& file);

// The scenario that the text describes, with what is not shown put back. Keys that the text has left as they were follow
// `current`, which may have been edited meanwhile; where both have changed one, the text wins.
Result<ScenarioFile> readTypedScenario(const TypedScenario& typed, const ScenarioFile& current);

}  // namespace loom
