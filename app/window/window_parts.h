// The parts of the window that outlast a change of language. Each uses only those above it.
#pragma once

#include "app/window/document_saver.h"
#include "app/features/formats/export_commands.h"
#include "app/window/file_opener.h"
#include "app/features/lessons/page/lesson_commands.h"
#include "app/window/navigator.h"
#include "app/window/preferences.h"
#include "app/window/recovery_bar.h"

namespace loom {

struct WindowParts {
    WindowParts(const Navigator& ways, Remember remember)
        : navigator(ways),
          preferences(navigator, remember),
          saver(navigator),
          exports(navigator, remember),
          lessons(navigator, remember),
          opener(navigator, saver, lessons, remember),
          recovery(navigator, saver, remember) {}

    Navigator navigator;
    Preferences preferences;
    DocumentSaver saver;
    ExportCommands exports;
    LessonCommands lessons;
    FileOpener opener;
    RecoveryBar recovery;
};

}  // namespace loom
