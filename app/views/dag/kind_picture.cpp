#include "app/views/dag/kind_picture.h"

#include <algorithm>
#include <cmath>

#include "app/common/picture/short_names.h"
#include "app/text/system_text.h"
#include "app/text/text.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

constexpr picture::Stroke kCriticalStroke{picture::Ink::text, 2.5}, kPlainStroke{picture::Ink::edge, 1};
constexpr double kStrengthOfDone = 0.3;

Message foldedKindsPhrase(const KindBox& box) { return Message("%1 other kinds", {box.kinds.size()}); }

picture::Ink inkOfKindBox(const DagScene& scene, const KindBox& box, const GraphFrame& frame) {
    if (box.kinds.size() > 1) return picture::Ink::edge;
    if (colorBy() == ColorBy::node) return picture::Ink::edge;  // its tasks run on many nodes
    if (frame.colors == nullptr) return picture::Ink::done;
    const std::uint8_t group = frame.colorOf(scene.kinds->tasksOf(box.kinds.front()).front());
    return group < kGroupColors ? picture::seriesInk(group) : picture::Ink::edge;
}

void drawRunningSign(picture::Drawing& out, picture::Point centre, picture::Ink ink) {
    const double size = 0.95 * out.lineHeight(), arm = 0.24 * size;
    out.box(picture::Rect::around(centre, size, size), {ink}, {picture::Ink::panel}, size);
    for (const double share : {1.0, 0.75, 0.5, 0.25}) {  // the strips of a triangle
        const picture::Point middle = centre + picture::Point{(1.1 - 1.6 * share) * arm, 0}, half{0, share * arm};
        out.line({middle - half, middle + half}, {picture::Ink::panel, 0.5 * arm});
    }
}

void drawKindTexts(picture::Drawing& out, const DagScene& scene, const KindBox& box, std::size_t done) {
    const double line = out.lineHeight();
    picture::Rect room = box.rect.inset(0.35 * line, 0.15 * line);
    const bool hasTwoLines = room.h >= 2 * line;
    picture::Rect first = hasTwoLines ? room.takeTop(room.h / 2) : room;
    const std::string count = box.tasks > 1 ? "×" + std::to_string(box.tasks) : "";
    if (hasTwoLines) {
        out.text(room, count);
        if (done > 0) out.text(room, done == box.tasks ? Text("done") : Message("%1 done", {done}), {picture::Ink::text, 1});
    } else if (!count.empty()) {
        out.text(first.takeRight(out.widthOf(count) + 0.3 * line), count, {picture::Ink::text, 1});
    }
    const std::vector<std::string> forms =
        box.kinds.size() == 1 ? picture::shorterForms(scene.labelOf(box.kinds.front()))
                              : std::vector{out.say(foldedKindsPhrase(box)), out.say(Message("%1 kinds", {box.kinds.size()})),
                                            out.say(Text("others"))};
    for (const std::string& form : forms)
        if ((box.isCritical && out.text(first, form, {.bold = true})) || out.text(first, form)) return;
}

void drawKindBox(picture::Drawing& out, const DagScene& scene, const KindBox& box, const GraphFrame& frame) {
    const std::array<std::size_t, kTaskStates> counts = countStates(scene, box, frame.states);
    const auto count = [&](TaskState state) { return counts[static_cast<std::size_t>(state)]; };
    const picture::Ink ink = inkOfKindBox(scene, box, frame);
    const double line = out.lineHeight(), radius = 0.3 * line;
    out.box(box.rect, {picture::Ink::panel}, {}, radius);
    picture::Rect done = box.rect;
    done.w *= static_cast<double>(count(TaskState::done)) / static_cast<double>(box.tasks);
    out.box(done, {ink, kStrengthOfDone}, {}, radius);
    const bool hasFailed = count(TaskState::failed) + count(TaskState::retry) > 0;
    out.box(box.rect, {},
            {hasFailed ? picture::Ink::failed : ink, box.isCritical ? 2.5 : 1, count(TaskState::notAdded) == box.tasks}, radius);
    drawKindTexts(out, scene, box, count(TaskState::done));
    if (count(TaskState::running) > 0) drawRunningSign(out, {box.rect.right(), box.rect.y}, picture::Ink::running);
    for (const Message& remark : box.remark) {
        const std::string words = out.say(remark);
        if (out.widthOf(words) <= box.rect.w &&
            out.label({box.rect.centre().x, box.rect.y - 0.8 * line}, words, {picture::Ink::text}))
            break;
    }
}

}  // namespace

std::array<std::size_t, kTaskStates> countStates(const DagScene& scene, const KindBox& box, const ShownStates& states) {
    std::array<std::size_t, kTaskStates> counts{};
    for (const KindId kind : box.kinds)
        for (const TaskId task : scene.kinds->tasksOf(kind)) ++counts[static_cast<std::size_t>(states.of(task))];
    return counts;
}

QString titleOfKindBox(const DagScene& scene, const KindBox& box) {
    return box.kinds.size() > 1 ? toQString(foldedKindsPhrase(box).render({windowLanguage()}))
                                : taskKindText(scene.aliases.nameOf(scene.graph->kindName(box.kinds.front())));
}

void drawKinds(picture::Drawing& out, const DagScene& scene, const KindLayout& layout, const GraphFrame& frame) {
    for (const bool isCritical : {false, true})
        for (const KindEdge& edge : layout.edges) {
            picture::Stroke stroke = isCritical ? kCriticalStroke : kPlainStroke;
            stroke.dashed = layout.leadsBack(edge);
            if (edge.isCritical == isCritical) out.arrow(edge.path, stroke);
        }
    for (const EdgeFlow& flow : frame.flows) {
        const std::size_t from = layout.boxOfKind[scene.graph->kind(flow.from).index()];
        const std::size_t to = layout.boxOfKind[scene.graph->kind(flow.to).index()];
        const auto edge = ranges::find_if(layout.edges, [&](const KindEdge& each) { return each.from == from && each.to == to; });
        if (edge == layout.edges.end()) continue;
        constexpr double kDot = 7;  // pixels
        out.box(picture::Rect::around(picture::pathUntil(edge->path, flow.phase).back(), kDot, kDot),
                {flow.isResult ? picture::Ink::done : picture::Ink::accent}, {}, kDot);
    }
    for (const KindBox& box : layout.boxes) drawKindBox(out, scene, box, frame);
}

void drawKindLegend(picture::Drawing& out, picture::Rect room, const KindLayout& layout, bool isClickable) {
    const double line = out.lineHeight();
    // The place of the sample is empty if the entry does not fit.
    const auto entry = [&](const Message& text) {
        const std::string words = out.say(text);
        const double width = out.widthOf(words) + line;
        if (room.w < width + 2 * line) return picture::Rect();
        const picture::Rect sample = room.takeLeft(2 * line);
        out.text(room.takeLeft(width), words, {picture::Ink::muted});
        return picture::Rect::around(sample.centre(), 1.4 * line, 0.75 * line);
    };
    if (ranges::any_of(layout.edges, [](const KindEdge& edge) { return edge.isCritical; }))
        if (const picture::Rect sample = entry(Text("critical path")); !sample.empty())
            out.line({{sample.x, sample.centre().y}, {sample.right(), sample.centre().y}}, kCriticalStroke);
    if (const picture::Rect sample = entry(Text("share done")); !sample.empty()) {
        out.box({sample.x, sample.y, sample.w / 2, sample.h}, {picture::Ink::edge, kStrengthOfDone});
        out.box(sample, {}, kPlainStroke, 2);
    }
    if (const picture::Rect sample = entry(Text("runs now")); !sample.empty())
        drawRunningSign(out, sample.centre(), picture::Ink::running);
    if (ranges::any_of(layout.edges, [&](const KindEdge& edge) { return layout.leadsBack(edge); }))
        if (const picture::Rect sample = entry(Text("back to an earlier kind")); !sample.empty())
            out.line({{sample.x, sample.centre().y}, {sample.right(), sample.centre().y}}, {picture::Ink::edge, 1, true});
    if (isClickable) out.text(room, Text("Click a box to see its tasks."), {picture::Ink::muted, 1});
}

}  // namespace loom
