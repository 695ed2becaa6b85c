// Exports the document, its runs and its figures to files or the clipboard, and shows the report of an import.
#pragma once

#include <memory>

#include <QCoreApplication>

#include "app/features/formats/export_dialog.h"
#include "app/window/window_extension.h"

namespace loom {

// The export dialogs refer to this object's choices and must be destroyed first.
class ExportCommands : public WindowExtension {
    Q_DECLARE_TR_FUNCTIONS(ExportCommands)

public:
    ExportCommands(const Navigator& navigator, Remember remember);

    void addActions(MenuSection section, WindowMenus& menus, QMenu* menu) override;

private:
    void offerImportReport();
    void showImportReport();
    void showDialog();
    // Copies the current figure to the clipboard, in the style of the last export.
    void copyFigure();

    Remember remember_;
    ExportChoices choices_;
    std::unique_ptr<Exports> copying_;  // a newer copy cancels it
};

}  // namespace loom
