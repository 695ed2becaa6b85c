// Exports the document, its runs and its figures to files or the clipboard.
#pragma once

#include <memory>

#include <QCoreApplication>

#include "app/features/formats/export_dialog.h"
#include "app/window/navigator.h"

namespace loom {

// The export dialogs refer to this object's choices and must be destroyed first.
class ExportCommands {
    Q_DECLARE_TR_FUNCTIONS(ExportCommands)

public:
    ExportCommands(const Navigator& navigator, Remember remember)
        : navigator_(navigator), studio_(navigator.studio()), remember_(remember) {}

    void showDialog();
    // Copies the current figure to the clipboard, in the style of the last export.
    void copyFigure();

private:
    const Navigator& navigator_;
    Studio& studio_;
    Remember remember_;
    ExportChoices choices_;
    std::unique_ptr<Exports> copying_;  // a newer copy cancels it
};

}  // namespace loom
