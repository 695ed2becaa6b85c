#include "app/session/workspace/workspace.h"

#include "core/base/ranges.h"

namespace loom {

bool Workspace::unsaved() const {
    const bool hasOwnSliders = !document.sliders.empty() && document.sliders != suggestedSliders();
    return document.model != document.saved || document.typed || hasOwnSliders || script.modified || programScript.modified ||
           !bookmarks.empty() || ranges::any_of(runs, [](const RunEntry& entry) { return entry.kept(); });
}

}  // namespace loom
