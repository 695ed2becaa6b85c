#include "app/views/dag/line_routing.h"

#include <algorithm>
#include <cmath>

#include "core/base/ranges.h"

namespace loom {

namespace {

// The line passes the box on the side that is nearer to it. What remains before and after is routed in the same way, and is
// shorter each time.
void addDetour(const QLineF& line, const std::vector<QRectF>& boxes, double widest, int& budget, QPolygonF& out) {
    const QRectF* hit = nullptr;
    const auto distance = [&](const QRectF& box) { return QLineF(line.center(), box.center()).length(); };
    for (const QRectF& box : boxes)
        if (crossesBox(line, box) && (hit == nullptr || distance(box) < distance(*hit))) hit = &box;
    if (hit == nullptr || --budget < 0) return;
    const bool isSideways = (std::min(line.x1(), line.x2()) <= hit->left() && std::max(line.x1(), line.x2()) >= hit->right()) ||
                            std::min(line.y1(), line.y2()) > hit->top() || std::max(line.y1(), line.y2()) < hit->bottom();
    // The rest is written for a line that passes above or below, and the axes are swapped for one that passes beside.
    const auto turned = [&](QPointF point) { return isSideways ? point : point.transposed(); };
    const QPointF from = turned(line.p1()), to = turned(line.p2()), centre = turned(hit->center()),
                  half = turned({hit->width() / 2, hit->height() / 2});
    const double along = to.x() >= from.x() ? 1 : -1;
    const double there =
        from.x() == to.x() ? from.y() : from.y() + (to.y() - from.y()) * (centre.x() - from.x()) / (to.x() - from.x());
    QLineF pass;
    for (const double margin : {widest, widest / 2, 2.5, 0.75}) {
        const double y = centre.y() + (there < centre.y() ? -1 : 1) * (half.y() + margin);
        const auto within = [&](double x) { return std::clamp(x, std::min(from.x(), to.x()), std::max(from.x(), to.x())); };
        pass = {turned({within(centre.x() - along * (half.x() + margin)), y}),
                turned({within(centre.x() + along * (half.x() + margin)), y})};
        if (ranges::none_of(boxes, [&](const QRectF& box) { return crossesBox(pass, box + (QMarginsF() + margin / 2)); })) break;
    }
    addDetour({line.p1(), pass.p1()}, boxes, widest, budget, out);
    out << pass.p1() << pass.p2();
    addDetour({pass.p2(), line.p2()}, boxes, widest, budget, out);
}

}  // namespace

// Liang and Barsky's clipping.
bool crossesBox(const QLineF& line, const QRectF& box) {
    constexpr double kTouching = 0.01;
    double enter = 0, leave = 1;
    const auto clip = [&](double start, double step, double low, double high) {
        if (step == 0) return start > low + kTouching && start < high - kTouching;
        const double a = (low + kTouching - start) / step, b = (high - kTouching - start) / step;
        enter = std::max(enter, std::min(a, b));
        leave = std::min(leave, std::max(a, b));
        return enter < leave;
    };
    return clip(line.x1(), line.dx(), box.left(), box.right()) && clip(line.y1(), line.dy(), box.top(), box.bottom());
}

QPolygonF detourOf(const QLineF& line, const std::vector<QRectF>& boxes, std::size_t number) {
    QPolygonF turns;
    int budget = 64;
    addDetour(line, boxes, 6 + 3 * static_cast<double>(number % 3), budget, turns);
    return turns;
}

}  // namespace loom
