#include "app/views/dag/node_painter.h"

#include <cmath>

#include <QPainter>

#include "app/views/canvas/pixels.h"
#include "app/views/canvas/state_glyph.h"

namespace loom {

QRgb dotColor(const ThemeColors& colors, TaskState state, std::uint8_t group) {
    const StateStyle style = groupStyle(colors, state, group);
    return style.outlineOnly ? mixRgb(colors.panel.rgb(), style.outline.rgb(), style.ghosted ? 36 : 120) : style.fill.rgb();
}

const QImage& NodePainter::sprite(TaskState state, std::uint8_t group, double pixelRatio, const ThemeColors& colors) {
    QImage& image = sprites_[static_cast<std::size_t>(state)][lookOf(group)];
    if (!image.isNull()) return image;
    image = QImage(spriteSize_, QImage::Format_ARGB32_Premultiplied);
    image.fill(Qt::transparent);
    QPainter painter(&image);
    const double width = spriteSize_.width(), height = spriteSize_.height();
    const bool labelled = width >= kLabelWidth * pixelRatio, glyph = width >= kGlyphWidth * pixelRatio;
    const StateStyle style = groupStyle(colors, state, group);
    paintState(painter, QRectF(0, 0, width, height), style, state, colors.panel, glyph && !labelled);
    if (labelled) {  // the glyph moves up to leave the lower part to the name
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(Qt::NoPen);
        painter.setBrush(inkOf(style, colors.panel));
        painter.drawPath(stateGlyph(state, QRectF(0, height * 0.1, width, height * 0.42)));
    }
    return image;
}

std::size_t NodePainter::paint(QImage& frame, const DagScene& scene, const Camera& camera, double pixelRatio,
                               const ThemeColors& colors, const ShownStates& shown, const TaskGroups* groups,
                               std::vector<LabelledNode>& labels) {
    PixelSurface surface(frame);
    const double width = kNodeWidth * camera.scale, height = kNodeHeight * camera.scale;
    const bool sprites = width >= 5;
    const int spriteWidth = static_cast<int>(std::round(width)), spriteHeight = static_cast<int>(std::round(height));
    const QSize spriteSize(spriteWidth, spriteHeight);
    if (sprites && (spriteSize_ != spriteSize || spriteTheme_ != colors.panel.rgb())) {
        sprites_ = {};
        spriteSize_ = spriteSize;
        spriteTheme_ = colors.panel.rgb();
    }
    std::array<std::array<QRgb, kLooks>, kTaskStates> dots{};
    for (std::size_t i = 0; i < kTaskStates; ++i) {
        for (std::uint8_t group = 0; group < kLooks; ++group)
            dots[i][group] = dotColor(colors, static_cast<TaskState>(i), group + 1 == kLooks ? kNoGroup : group);
    }
    const bool labelled = width >= kLabelWidth * pixelRatio;
    const std::vector<TaskStatus>& states = shown.replayed();
    const bool known = states.size() == scene.layout.x.size();
    const int dotWidth = std::max(1, static_cast<int>(width)), dotHeight = std::max(1, static_cast<int>(height));
    const int frameWidth = surface.width(), frameHeight = surface.height();
    std::size_t count = 0;
    const QRectF world(camera.toWorld({0, 0}), camera.toWorld(QPointF(frame.width(), frame.height())));
    const auto fetch = [&](TaskId task) {
        if (known) __builtin_prefetch(&states[task.index()]);
    };
    const auto paintOne = [&](TaskId task, float x, float y) {
        const TaskState state = known ? shown.of(task) : TaskState::waiting;
        const std::uint8_t group =
            groups == nullptr ? kNoGroup : groups->of(task, known ? states[task.index()].node : NodeId::none());
        const int left = static_cast<int>(std::floor(camera.screenX(x) - width / 2 + 0.5));
        const int top = static_cast<int>(std::floor(camera.screenY(y) - height / 2 + 0.5));
        ++count;
        if (!sprites) {
            const QRgb color = dots[static_cast<std::size_t>(state)][lookOf(group)];
            if (left < 0 || top < 0 || left + dotWidth > frameWidth || top + dotHeight > frameHeight) {
                surface.fill(left, top, left + dotWidth, top + dotHeight, color);
                return;
            }
            for (int line = top; line < top + dotHeight; ++line) {  // a hundred thousand of these a frame: no clipping, no calls
                QRgb* const row = surface.row(line) + left;
                for (int i = 0; i < dotWidth; ++i) row[i] = color;
            }
            return;
        }
        surface.sprite(left, top, sprite(state, group, pixelRatio, colors));
        if (labelled) labels.push_back({task, state, group, QRectF(left, top, spriteWidth, spriteHeight)});
    };
    scene.grid.query(world, paintOne, fetch);
    return count;
}

}  // namespace loom
