// An editor for Lua that indents blocks and completes calls.
#pragma once

#include "app/features/editor/script/code_edit.h"

class QCompleter;

namespace loom {

class LuaEdit : public CodeEdit {
public:
    LuaEdit();

    // The calls are offered after a dot and on Ctrl+Space.
    void setCalls(const QStringList& calls);

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    void indentLine();
    void offerCalls(bool isAsked);

    QCompleter* completer_;
};

}  // namespace loom
