// The column left of an editor: drawing tools, starting shapes and a hint. Compact, it has only the tools' icons.
#pragma once

#include <vector>

#include <QWidget>

#include "app/features/editor/drawing/diagram_canvas.h"
#include "app/features/editor/drawing/source_panel.h"

class QButtonGroup;

namespace loom {

struct DrawingTool {
    QString key{};  // its icon is draw-KEY
    QString title{};
    DiagramCanvas::Mode mode = DiagramCanvas::Mode::place;
};

class ToolPalette : public QWidget {
    Q_OBJECT

public:
    // The first tool is the selection tool.
    ToolPalette(std::vector<DrawingTool> tools, const std::vector<NamedSpec>& starts, const QString& hint);

    [[nodiscard]] const DrawingTool& tool() const;
    void reset();
    void setCompact(bool compact);

signals:
    void toolChanged();
    // A tool was chosen by a click or Space, not by the arrow keys.
    void toolTaken();
    void startChosen(const loom::NamedSpec& start);

private:
    std::vector<DrawingTool> tools_;
    QButtonGroup* buttons_;
    std::vector<QWidget*> words_;
};

}  // namespace loom
