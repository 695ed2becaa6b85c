// Nodes straight into pixels, every visible one each frame: recolouring costs nothing extra.
#pragma once

#include <array>
#include <vector>

#include <QImage>

#include "app/style/theme.h"
#include "app/views/canvas/camera.h"
#include "app/views/canvas/shown_states.h"
#include "app/views/canvas/task_groups.h"
#include "app/views/dag/dag_scene.h"

namespace loom {

// A visible node whose text is worth drawing.
struct LabelledNode {
    TaskId task;
    TaskState state = TaskState::waiting;
    std::uint8_t group = kNoGroup;
    QRectF box;  // device pixels
};

// GUI thread only; keeps one sprite a state and group for the current size.
class NodePainter {
public:
    static constexpr double kGlyphWidth = 16;  // logical pixels from which a node carries its glyph
    static constexpr double kLabelWidth = 44;  // and from which its name

    // Fills the nodes `camera` sees into `frame`. Without `groups` they have the colours
    // of their states. Returns how many were drawn; `labels` receives those wide enough for text.
    std::size_t paint(QImage& frame, const DagScene& scene, const Camera& camera, double pixelRatio, const ThemeColors& colors,
                      const ShownStates& shown, const TaskGroups* groups, std::vector<LabelledNode>& labels);

private:
    static constexpr std::size_t kLooks = kGroupColors + 2;  // the groups, the others together, and none
    [[nodiscard]] static std::size_t lookOf(std::uint8_t group) { return group == kNoGroup ? kLooks - 1 : group; }
    const QImage& sprite(TaskState state, std::uint8_t group, double pixelRatio, const ThemeColors& colors);
    std::array<std::array<QImage, kLooks>, kTaskStates> sprites_;  // drawn when first needed
    QSize spriteSize_;
    QRgb spriteTheme_ = 0;
};

// What a state looks like where a node is a few pixels: waiting nodes fade into the panel.
QRgb dotColor(const ThemeColors& colors, TaskState state, std::uint8_t group);

}  // namespace loom
