// The parts of the window that outlast a change of language. Each uses only those above it.
#pragma once

#include "app/window/document_saver.h"
#include "app/window/file_opener.h"
#include "app/window/navigator.h"
#include "app/window/preferences.h"
#include "app/window/recovery_bar.h"

namespace loom {

struct WindowParts {
    WindowParts(const Navigator& ways, Remember remembers)
        : remember(remembers),
          navigator(ways),
          preferences(navigator, remember),
          saver(navigator),
          opener(navigator, saver, remember),
          recovery(navigator, saver, remember) {}

    Remember remember;
    Navigator navigator;
    Preferences preferences;
    DocumentSaver saver;
    FileOpener opener;
    RecoveryBar recovery;
};

}  // namespace loom
