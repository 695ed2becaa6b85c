#include "app/pages/start/door_pictures.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <memory>

#include <QPainter>

#include "app/pages/start/tile.h"
#include "app/views/canvas/box_painting.h"
#include "app/views/canvas/drawing_painter.h"

namespace loom {

void drawBarRows(picture::Drawing& out, picture::Rect room, std::initializer_list<std::string_view> rows) {
    using picture::Ink;
    constexpr std::string_view kLetters = "drwfg";
    constexpr std::array<picture::Fill, 5> kFills{
        {{Ink::done}, {Ink::running}, {Ink::ready, 0.55}, {Ink::failed, 0.5}, {Ink::border, 0.7}}};
    std::size_t longest = 1;
    for (const std::string_view bars : rows) longest = std::max(longest, bars.size());
    const double step = room.w / static_cast<double>(longest);
    const double pitch = room.h / static_cast<double>(rows.size());
    for (const std::string_view bars : rows) {
        picture::Rect row = room.takeTop(pitch);
        for (std::size_t begin = 0, end = 0; begin < bars.size(); begin = end) {
            end = std::min(bars.find_first_not_of(bars[begin], begin), bars.size());
            const picture::Rect bar = row.takeLeft(step * static_cast<double>(end - begin)).inset(1, 0.12 * pitch);
            const std::size_t letter = kLetters.find(static_cast<char>(std::tolower(bars[begin])));
            if (bars[begin] != ' ')
                out.box(bar,
                        letter < kFills.size() ? kFills[letter]
                                               : picture::Fill{picture::seriesInk(static_cast<std::size_t>(bars[begin] - '0'))},
                        {}, 2);
        }
    }
}

void drawLearningDoor(picture::Drawing& out) {
    using picture::Ink;
    const double line = out.lineHeight();
    picture::Rect room = out.bounds().inset(0.5 * line, 0.5 * line);
    drawBarRows(out, room.takeBottom(0.38 * room.h),
                {"dddddrrrrrgggggGGGGG", " dddddrrrrrgggggGGGGG", "dddddfff", " dddddrrrrrgggggGGGGG"});
    room.takeBottom(0.6 * line);
    picture::Rect nodes = room.takeBottom(0.55 * room.h);
    const picture::Rect hub = picture::Rect::around({room.centre().x, room.y + 0.7 * line}, 4 * line, 1.3 * line);
    const double width = nodes.w / 4;
    for (const std::string_view progress : {"rrrrgg", "rrrggg", "", "rrgggg"}) {
        const bool isDown = progress.empty();
        const picture::Rect node = nodes.takeLeft(width).inset(0.2 * line, 0);
        out.line({hub.centre(), {node.centre().x, node.y}}, {Ink::edge, 1, isDown});
        out.box(node, {isDown ? Ink::failed : Ink::panel, isDown ? 0.12 : 1}, {isDown ? Ink::failed : Ink::edge}, 0.3 * line);
        if (isDown)
            out.cross(node.centre(), line);
        else
            drawBarRows(out, picture::Rect::around(node.centre(), node.w - 0.6 * line, std::min(node.h, 1.6 * line)), {progress});
    }
    out.box(hub, {Ink::ground}, {Ink::edge}, line);
    out.text(hub, Text("switch", "network"), {Ink::text, 0.5});
}

QWidget* drawnIllustration(const Function<void(picture::Drawing&)>& draw) {
    return new Illustration([draw, shapes = std::make_shared<DrawingPainter>()](QPainter& painter, const QRectF& area) {
        picture::Drawing drawing(fromQt(area), shapes->useFont(detailFontOf(painter.font()), {}));
        draw(drawing);
        shapes->paint(painter, drawing);
    });
}

}  // namespace loom
