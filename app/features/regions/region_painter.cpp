#include "app/features/regions/region_painter.h"

#include <algorithm>
#include <cmath>
#include <set>

#include <QPainter>

#include "app/style/theme.h"
#include "app/views/canvas/paint_helpers.h"
#include "core/base/money_text.h"
#include "core/base/ranges.h"
#include "core/results/edge/device_meter.h"
#include "core/scenario/operations/billing_tariff.h"
#include "core/scenario/privacy/residency.h"

namespace loom {

std::optional<double> RegionData::chargeOf(NodeId node, Time time) const {
    if (batteries.empty() || batteries[node.index()].time.empty()) return std::nullopt;
    return batteryLevelAt(batteries[node.index()], time);
}

RegionPainter::RegionPainter(QPainter& painter, const ViewState& state, const RegionData& data, const RegionLayout& layout)
    : painter_(painter),
      state_(state),
      data_(data),
      layout_(layout),
      scenario_(*data.run->scenario),
      colors_(Theme::instance().colors()),
      alarm_(Theme::instance().isDark() ? colors_.down.outline : colors_.down.fill),
      line_(painter.fontMetrics().height()),
      taken_(layout.boxes()) {}

void RegionPainter::paint(const QRectF& footer) {
    taken_.push_back(footer);
    painter_.setPen(colors_.mutedText);
    for (const RegionLayout::Row& row : layout_.rows())
        painter_.drawText(row.label, Qt::AlignVCenter, messageText(tierName(row.tier)));
    painter_.setPen(QPen(colors_.edge, 1, Qt::DashLine));
    for (const QRectF& frame : layout_.frames()) painter_.drawRoundedRect(frame, 8, 8);
    std::vector<std::pair<QPainterPath, CrossedData>> arrows;
    for (const SiteRoute& route : data_.routes) {
        if (arrows.size() == kMaxArrows) break;
        const QPainterPath path = layout_.arrow(route.from, route.to);
        if (const CrossedData crossed = route.until(state_.cursor()); !path.isEmpty() && crossed.bytes > 0)
            arrows.emplace_back(path, crossed);
    }
    for (const auto& [path, crossed] : arrows) paintArrow(path, crossed);
    paintTransfers();
    for (std::size_t site = 0; site < layout_.boxes().size(); ++site)
        if (!layout_.boxes()[site].isNull()) paintSite(site);
    for (const auto& [path, crossed] : arrows) paintArrowLabel(path, crossed);
    paintFooter(footer);
}

QColor RegionPainter::inkOf(const CrossedData& crossed) const {
    if (crossed.forbidden > 0) return alarm_;
    return crossed.restricted > 0 ? colors_.accent : colors_.edge;
}

QString RegionPainter::amountOf(const CrossedData& crossed) const {
    QStringList parts{quantityText(crossed.bytes, Dimension::bytes)};
    if (crossed.cost > 0) parts << toQString(formatMoney(crossed.cost, currencyOf(scenario_)));
    if (crossed.forbidden > 0)
        parts << tr("%1 against the rules").arg(quantityText(crossed.forbidden, Dimension::bytes));
    else if (crossed.restricted > 0 && crossed.restricted < crossed.bytes)
        parts << tr("%1 restricted").arg(quantityText(crossed.restricted, Dimension::bytes));
    return parts.join(QStringLiteral(" · "));
}

void RegionPainter::paintArrow(const QPainterPath& path, const CrossedData& crossed) {
    const double width = 1 + 4 * std::sqrt(crossed.bytes / data_.routes.front().history.back().bytes), head = 6 + 1.5 * width;
    // One long dash ends the line where the head begins.
    QPen pen(inkOf(crossed), width, Qt::SolidLine, Qt::FlatCap);
    pen.setDashPattern({std::max(1.0, path.length() - 0.7 * head) / width, head});
    painter_.strokePath(path, pen);
    const QPointF tip = path.currentPosition();
    const auto barb = [&](double turn) { return tip - QLineF::fromPolar(head, path.angleAtPercent(1) + turn).p2(); };
    painter_.setPen(Qt::NoPen);
    painter_.setBrush(pen.color());
    painter_.drawPolygon(QPolygonF({tip, barb(26), barb(-26)}));
}

// A label that finds no free place is left to the table.
void RegionPainter::paintArrowLabel(const QPainterPath& path, const CrossedData& crossed) {
    const QString text = amountOf(crossed);
    const double lock = crossed.restricted > 0 ? line_ : 0;
    QRectF box(0, 0, painter_.fontMetrics().horizontalAdvance(text) + lock + 6, line_);
    for (const double along : {0.5, 0.75, 0.25, 0.35, 0.65}) {
        box.moveCenter(path.pointAtPercent(along));
        if (box.top() < 0 || ranges::any_of(taken_, [&](const QRectF& other) { return other.intersects(box); })) continue;
        taken_.push_back(box);
        painter_.fillRect(box, colors_.panel);
        if (lock > 0) paintLock({box.topLeft(), QSizeF(lock, lock)}, inkOf(crossed));
        painter_.setPen(crossed.forbidden > 0 ? alarm_ : colors_.text);
        painter_.drawText(box.adjusted(lock, 0, 0, 0), Qt::AlignCenter, text);
        return;
    }
}

// Dots run along each route that is in use at the cursor.
void RegionPainter::paintTransfers() {
    constexpr double kSpacing = 3, kDotsInRun = 60;
    std::set<std::pair<std::uint32_t, std::uint32_t>> busy;
    for (const ActiveTransfer& transfer : state_.replay()->transfers()) {
        const std::uint32_t from = data_.map.siteOf(transfer.from, state_.cursor()),
                            to = data_.map.siteOf(transfer.to, state_.cursor());
        if (from != to && busy.size() < kMaxArrows) busy.emplace(from, to);
    }
    QPen pen(Theme::instance().style(TaskState::transfer).fill, 6, Qt::SolidLine, Qt::RoundCap);
    pen.setDashPattern({0.01, kSpacing});
    pen.setDashOffset(kSpacing *
                      (1 - std::fmod(kDotsInRun * state_.cursor().seconds() / std::max(state_.end().seconds(), 1e-9), 1)));
    for (const auto& [from, to] : busy) painter_.strokePath(layout_.arrow(from, to), pen);
}

void RegionPainter::paintSite(std::size_t site) {
    const QRectF& box = layout_.boxes()[site];
    const MappedSite& mapped = data_.map.sites()[site];
    const std::vector<NodeId>& nodes = layout_.nodesAt(site);
    const std::vector<NodeStatus>& status = state_.replay()->nodes();
    const bool isDown = !nodes.empty() && ranges::all_of(nodes, [&](NodeId node) { return status[node.index()].hasFailed(); });
    const bool isExcluded = scenario_.residency != nullptr && !nodes.empty() &&
                            ranges::all_of(nodes, [&](NodeId node) { return scenario_.residency->excludes(node); });
    painter_.setPen(QPen(isDown ? alarm_ : colors_.edge, isDown ? 2 : 1));
    painter_.setBrush(colors_.window);
    painter_.drawRoundedRect(box, 5, 5);
    const QRectF title(box.left() + 5, box.top() + 1, box.width() - 8 - (isExcluded ? line_ : 0), line_);
    QString text = toQString(mapped.name);
    for (const std::string_view more : {mapped.location.region, mapped.location.provider, mapped.location.continent}) {
        const QString longer = text + QStringLiteral(" · ") + toQString(more);
        if (!more.empty() && more != mapped.name && painter_.fontMetrics().horizontalAdvance(longer) < title.width())
            text = longer;
    }
    painter_.setPen(colors_.text);
    painter_.drawText(title, Qt::AlignVCenter,
                      painter_.fontMetrics().elidedText(text, Qt::ElideMiddle, static_cast<int>(title.width())));
    if (!nodes.empty() && layout_.chips()[nodes.front().index()].isNull()) {
        const auto busy = ranges::count_if(nodes, [&](NodeId node) { return status[node.index()].busyCores > 0; });
        painter_.drawText(title.translated(0, line_), Qt::AlignVCenter, tr("%L1 of %L2 busy").arg(busy).arg(nodes.size()));
    } else {
        for (const NodeId node : nodes) paintNode(node, site);
    }
    if (!isExcluded) return;
    const QRectF sign(title.topRight(), QSizeF(line_, line_));
    paintLock(sign, colors_.mutedText);
    painter_.setPen(QPen(alarm_, 1.5));
    painter_.drawLine(sign.bottomLeft() + QPointF(1, -1), sign.topRight() + QPointF(-1, 1));
}

// A chip fills with the busy cores, or with the charge of its battery.
void RegionPainter::paintNode(NodeId node, std::size_t site) {
    const QRectF& chip = layout_.chips()[node.index()];
    const NodeStatus& status = state_.replay()->nodes()[node.index()];
    const Platform& platform = *scenario_.platform;
    const std::optional<double> charge = data_.chargeOf(node, state_.cursor());
    const double share = charge.value_or(status.up ? status.busyCores / std::max<double>(1, platform.lanes(node)) : 0);
    const QColor fill = Theme::instance().style(status.busyCores > 0 ? TaskState::running : TaskState::done).fill;
    const bool isOff = (!status.up && !status.hasFailed()) || (!platform.computes(node) && node != platform.storage());
    if (share > 0)
        painter_.fillRect(QRectF(chip.topLeft(), QSizeF(std::max(2.0, chip.width() * std::min(share, 1.0)), chip.height())),
                          fill);
    if (charge)
        painter_.fillRect(QRectF(chip.right(), chip.top() + 0.3 * chip.height(), 0.1 * chip.width(), 0.4 * chip.height()),
                          colors_.mutedText);
    QPen pen(colors_.mutedText, 1, isOff ? Qt::DotLine : Qt::SolidLine);
    if (data_.map.homeOf(node) != site) pen = QPen(colors_.text, 2.5);
    if (state_.nodeOf(state_.selection()) == node) pen = QPen(colors_.selection, 2);
    painter_.setPen(pen);
    painter_.setBrush(Qt::NoBrush);
    const double radius = node == platform.storage() ? chip.height() / 2 : 1;
    painter_.drawRoundedRect(chip, radius, radius);
    if (!status.hasFailed()) return;
    painter_.setPen(QPen(alarm_, 2));
    painter_.drawLines({QLineF(chip.topLeft(), chip.bottomRight()), QLineF(chip.bottomLeft(), chip.topRight())});
}

void RegionPainter::paintLock(const QRectF& box, const QColor& ink) {
    const double unit = box.height() / 10;
    painter_.setPen(QPen(ink, unit));
    painter_.setBrush(Qt::NoBrush);
    painter_.drawEllipse(box.center() - QPointF(0, unit), 1.8 * unit, 2.4 * unit);
    painter_.fillRect(box.adjusted(2 * unit, 4.5 * unit, -2 * unit, -unit), ink);
}

// The totals, and as much of the legend as fits.
void RegionPainter::paintFooter(const QRectF& footer) {
    CrossedData all;
    for (const SiteRoute& route : data_.routes) {
        const CrossedData crossed = route.until(state_.cursor());
        for (const auto sum : {&CrossedData::bytes, &CrossedData::restricted, &CrossedData::forbidden, &CrossedData::cost})
            all.*sum += crossed.*sum;
    }
    QStringList sentences{data_.run->detail == RecordDetail::full ? tr("Between sites so far: %1.").arg(amountOf(all))
                                                                  : tr("This run has no records of its transfers.")};
    if (const EdgeDevices* devices = scenario_.platform->edgeDevices(); devices != nullptr && devices->anyMoves())
        sentences << tr("A device with a bold outline has been handed over from another site.");
    if (scenario_.residency != nullptr)
        sentences << tr("A lock marks restricted data. Where it is struck out, some data may not go.");
    const bool hasBatteries = ranges::any_of(data_.batteries, [](const Series& levels) { return !levels.time.empty(); });
    sentences << (hasBatteries ? tr("Batteries show their charge, and other nodes their busy cores.")
                               : tr("Nodes show their busy cores; dotted ones are off."));
    while (sentences.size() > 1 && painter_.fontMetrics().horizontalAdvance(sentences.join(u' ')) > footer.width())
        sentences.removeLast();
    painter_.setPen(colors_.mutedText);
    painter_.drawText(footer, Qt::AlignVCenter, sentences.join(u' '));
}

}  // namespace loom
