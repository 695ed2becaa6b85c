// The way back from a run that Studio::showVariant has put in place of the user's scenario.
#pragma once

#include "app/session/studio/studio.h"

namespace loom {

inline bool showsVariant(Studio& studio) { return studio.original() != studio.document().effective(); }

inline void leaveVariant(Studio& studio) {
    QUndoStack& history = studio.document().undoStack();
    while (showsVariant(studio) && history.canUndo()) history.undo();
}

}  // namespace loom
