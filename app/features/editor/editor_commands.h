// The editor in the window: pasted tasks, and scripts that are opened or unsaved.
#pragma once

#include "app/session/engine/background_job.h"
#include "app/window/window_extension.h"

namespace loom {

class DocumentSaver;
class FileOpener;
class ScriptPanel;
struct CopiedParts;

// Makes the panel's page if necessary, but does not show it.
ScriptPanel& scriptPanelOf(const Navigator& navigator, const QString& key = "script");

class EditorCommands : public WindowExtension {
public:
    EditorCommands(const Navigator& navigator, DocumentSaver& saver, FileOpener& opener);

    void addActions(MenuSection section, WindowMenus& menus, QMenu* menu) override;
    void addSearchCommands(std::vector<SearchCommand>& commands) override;
    static bool openFiles(const Navigator& navigator, const QStringList& paths);
    bool mayReplaceDocument() override;
    bool mayClose() override;

private:
    void pasteWorkflow();
    [[nodiscard]] bool addsPastedTasks() const;
    void add(const CopiedParts& copied);

    DocumentSaver& saver_;
    FileOpener& opener_;
    BackgroundJob pasting_;
};

}  // namespace loom
