// The editor of a scenario's JSON.
#pragma once

#include "app/features/editor/script/code_edit.h"

namespace loom {

// Undo and Redo act on the text while it has steps of its own, and else go to the window. Only lines in sight are coloured.
class JsonEdit : public CodeEdit {
    Q_OBJECT

public:
    explicit JsonEdit(QWidget* parent = nullptr);

    // Replaces only what differs, so that caret and scroll position stay. Forgets the steps of Undo.
    void replaceText(const QString& text);

signals:
    // Emitted instead of inserting the text.
    void pasteTooLong();

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void insertFromMimeData(const QMimeData* source) override;
};

}  // namespace loom
