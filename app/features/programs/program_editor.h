// The editor of node programs, and the ways to begin one.
#pragma once

#include "app/features/editor/script/script_panel.h"
#include "app/window/navigator.h"

namespace loom {

class ProgramEditor : public ScriptPanel {
    Q_OBJECT

public:
    explicit ProgramEditor(Studio* studio);

    // Offers a new protocol, a file, and each built-in protocol with its planted bugs.
    static void fillProtocols(QMenu& menu, Studio& studio);
    // False if the file is no node program in Lua.
    static bool openIfProgram(const Navigator& navigator, const QStringList& paths);

    void saveAndRun() override;

private:
    static void chooseProgram(Studio& studio);
    void fillTemplates(QMenu* menu) override;
    void open() override { chooseProgram(studio()); }
    void run() override;
};

}  // namespace loom
