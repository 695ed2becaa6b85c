#include "app/views/canvas/failure_overlay.h"

#include <algorithm>
#include <cmath>

#include <QPainter>
#include <QPainterPath>

#include "app/picture/failure_history.h"
#include "app/style/theme.h"
#include "app/text/marks.h"
#include "app/views/canvas/paint_helpers.h"
#include "app/views/canvas/stripes.h"
#include "core/base/function.h"
#include "core/base/ranges.h"
#include "core/domains/storage/storage_history.h"

namespace loom {

namespace {

constexpr std::size_t kMaxRecoveryArrows = 40;
constexpr std::size_t kMaxRecoveriesRead = 4000;  // how far to look back from the cursor, for tasks and for blocks

std::map<NodeId, std::vector<NodeId>> racksDownAt(const ViewState& state) {
    const Platform& platform = *state.run()->scenario->platform;
    const std::vector<NodeStatus>& nodes = state.replay()->nodes();
    std::map<std::string_view, std::vector<NodeId>> racks;
    for (std::size_t n = 0; n < nodes.size(); ++n)
        if (const std::string& group = platform.node(NodeId(n)).group; nodes[n].hasFailed() && !group.empty())
            racks[group].emplace_back(n);
    for (std::size_t n = 0; n < nodes.size() && !racks.empty(); ++n)
        if (nodes[n].up && platform.computes(NodeId(n))) racks.erase(platform.node(NodeId(n)).group);
    std::map<NodeId, std::vector<NodeId>> down;
    for (auto& [name, members] : racks)
        if (members.size() > 1) down[members.front()] = members;
    return down;
}

// Where the line from the middle of `box` to `towards` leaves it.
QPointF edgeTowards(const QRectF& box, QPointF towards) {
    const QPointF way = towards - box.center();
    const double reach = std::max(std::abs(way.x()) / (box.width() / 2 + 1), std::abs(way.y()) / (box.height() / 2 + 1));
    return reach > 1 ? box.center() + way / reach : box.center();
}

}  // namespace

RecoveryArrows RecoveryArrows::at(const ViewState& state) {
    const FailureHistory& history = state.failures();
    const Time now = state.cursor();
    RecoveryArrows found{{}, racksDownAt(state)};
    std::map<NodeId, NodeId> rackOfNode;
    for (const auto& [first, nodes] : found.racksDown)
        for (const NodeId node : nodes) rackOfNode[node] = first;
    std::size_t count = 0;
    // Returns null if the recovery is over or there are too many arrows.
    const auto add = [&](NodeId from, NodeId to, Time end) -> Target* {
        if (from == to || (end < now && !state.replay()->nodes()[from.index()].hasFailed())) return nullptr;
        const auto rack = rackOfNode.find(from);
        const Source source = rack == rackOfNode.end() ? Source{from} : Source{rack->second, true};
        const auto known = found.targets.find(to);
        if (known == found.targets.end() || !known->second.sources.contains(source)) {
            found.isCutShort = found.isCutShort || count == kMaxRecoveryArrows;
            if (found.isCutShort) return nullptr;
            ++count;
        }
        found.targets[to].sources.insert(source);
        return &found.targets[to];
    };
    const auto beginOf = [&](std::uint32_t redo) { return history.redos()[redo].begin; };
    auto begun = ranges::upper_bound(history.redosBegun(), now, {}, beginOf);
    for (std::size_t read = 0; read < kMaxRecoveriesRead && begun != history.redosBegun().begin(); ++read) {
        const Redo& redo = history.redos()[*--begun];
        if (Target* target = add(redo.from, redo.to, redo.end)) ++target->tasks;
    }
    const StorageHistory* storage = history.storage();
    if (storage == nullptr) return found;
    auto recovery = ranges::upper_bound(storage->recoveries, now, {}, &StorageRecovery::first);
    for (std::size_t read = 0; read < kMaxRecoveriesRead && recovery != storage->recoveries.begin(); ++read) {
        --recovery;
        if (Target* target = add(recovery->lostOn, recovery->madeOn, recovery->last))
            target->blocksLostAt = std::min(target->blocksLostAt, recovery->lostAt);
    }
    for (auto& [node, target] : found.targets) target.blocks = history.repairedOn(node, target.blocksLostAt, now);
    return found;
}

FailureOverlay::FailureOverlay(QPainter& painter, const ViewState& state, Function<QRectF(NodeId)> boxOf)
    : painter_(painter), state_(state), boxOf_(std::move(boxOf)), arrows_(RecoveryArrows::at(state)) {}

// In a large box the stripes keep to the right edge, so that its text stays legible.
void FailureOverlay::paintTroubles() const {
    const ThemeColors& colors = Theme::instance().colors();
    const FailureHistory& history = state_.failures();
    painter_.save();
    painter_.setRenderHint(QPainter::Antialiasing);
    for (const auto& [key, course] : history.ofEach()) {
        const auto [trouble, node] = key;
        if (trouble > Trouble::diskDown) break;
        if (trouble == Trouble::unnoticed || history.at(trouble, node, state_.cursor()) == nullptr ||
            !state_.replay()->nodes()[node].up)
            continue;
        const QRectF box = boxOf_(NodeId(node));
        const bool isBroken = trouble == Trouble::cutOff || trouble == Trouble::diskDown;
        const QColor& color = isBroken ? colors.down.outline : colors.warning;
        const QRectF striped =
            box.width() > 80 ? QRectF(box.right() - kTroubleStripeWidth, box.top(), kTroubleStripeWidth, box.height()) : box;
        if (trouble != Trouble::cutOff) {
            painter_.fillRect(striped, withOpacity(colors.panel, box.width() > 80 ? 1 : 0.6));
            paintStripes(painter_, striped, color,
                         isBroken                     ? Stripes::rising
                         : trouble == Trouble::paused ? Stripes::upright
                                                      : Stripes::falling,
                         7);
        }
        painter_.setPen(QPen(color, 2, trouble == Trouble::cutOff ? Qt::DashLine : Qt::SolidLine));
        painter_.setBrush(Qt::NoBrush);
        painter_.drawRoundedRect(box, 3, 3);
    }
    painter_.restore();
}

QRectF FailureOverlay::boxOf(const RecoveryArrows::Source& source) const {
    QRectF box = boxOf_(source.node);
    if (source.isRack)
        for (const NodeId node : arrows_.racksDown.at(source.node)) box |= boxOf_(node);
    return box.height() < 8 ? box + (QMarginsF() + 8) : box;  // the tail must not hide a node of a few pixels
}

void paintRecoveryArrow(QPainter& painter, const QPainterPath& path, Qt::PenStyle style) {
    const QColor& color = Theme::instance().style(TaskState::retry).outline;
    const QPointF tip = path.currentPosition();
    const QLineF way = QLineF(path.pointAtPercent(path.percentAtLength(std::max(0.0, path.length() - 7))), tip);
    if (way.length() < 1) return;
    const QPointF along = QPointF(way.dx(), way.dy()) * (8 / way.length()), across = QPointF(-along.y(), along.x()) * 0.45;
    painter.strokePath(path, QPen(withOpacity(Theme::instance().colors().panel, 0.8), 3.6));
    painter.strokePath(path, QPen(color, 1.6, style));
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    painter.drawPolygon(QPolygonF({tip, tip - along + across, tip - along - across}));
}

// The arrow is an arc above boxes in the same line, and almost straight otherwise.
void FailureOverlay::paintArrow(const QRectF& from, const QRectF& to) const {
    const QLineF line(from.center(), to.center());
    if (line.length() < 4 || from.intersects(to)) return;
    const bool inLine = std::abs(line.dy()) < 2 && from.height() < 1.5 * to.height() && std::abs(line.dx()) > 2 * to.width();
    const QPointF bend = inLine ? QPointF(line.center().x(), from.top() - std::min(110.0, 24 + line.length() * 0.2))
                                : line.center() + QPointF(-line.dy(), line.dx()) * 0.08;
    QPainterPath path(inLine ? QPointF(from.center().x(), from.top()) : edgeTowards(from, bend));
    path.quadTo(bend, inLine ? QPointF(to.center().x(), to.top() - 1) : edgeTowards(to, bend));
    paintRecoveryArrow(painter_, path);
    painter_.drawEllipse(path.pointAtPercent(0), 2.5, 2.5);
}

// Counts go in the lower right corner of a large box, or beneath the name of a small one.
void FailureOverlay::paintCounts(const QRectF& box, const RecoveryArrows::Target& target) const {
    QStringList parts;
    if (target.tasks > 0) parts << Theme::instance().style(TaskState::retry).glyph + countText(target.tasks);
    if (target.blocks > 0) parts << QStringLiteral("▤+") + countText(target.blocks);
    const QString text = parts.join(u' ');
    QRectF plate(0, 0, painter_.fontMetrics().horizontalAdvance(text) + 6, painter_.fontMetrics().height());
    const bool isInside = plate.width() + 8 < box.width() && box.height() >= 2 * plate.height() + 9;
    if (!isInside && (box.width() < 20 || plate.width() > 2.4 * box.width() || box.width() > 2 * box.height())) return;
    if (isInside)
        plate.moveBottomRight(box.bottomRight() - QPointF(2, 1));
    else
        plate.moveCenter({box.center().x(), box.bottom() + 1.5 * plate.height() + 1});
    const QColor& color = Theme::instance().style(TaskState::retry).outline;
    painter_.setPen(color);
    painter_.setBrush(Theme::instance().colors().panel);
    painter_.drawRoundedRect(plate, 3, 3);
    painter_.drawText(plate, Qt::AlignCenter, text);
}

void FailureOverlay::paintArrows(bool byRack) const {
    painter_.save();
    painter_.setRenderHint(QPainter::Antialiasing);
    std::map<std::pair<RecoveryArrows::Source, std::string>, QRectF> toRacks;
    for (const auto& [node, target] : arrows_.targets) {
        for (const RecoveryArrows::Source& source : target.sources) {
            if (byRack && source.isRack)
                toRacks[{source, state_.run()->scenario->platform->node(node).group}] |= boxOf_(node);
            else
                paintArrow(boxOf(source), boxOf_(node));
        }
    }
    for (const auto& [ends, rack] : toRacks) paintArrow(boxOf(ends.first), rack);
    for (const auto& [node, target] : arrows_.targets) paintCounts(boxOf_(node), target);
    painter_.restore();
}

QString FailureOverlay::legend() const {
    const auto any = [this](std::size_t RecoveryArrows::Target::*count) {
        return ranges::any_of(arrows_.targets, [count](const auto& target) { return target.second.*count > 0; });
    };
    QStringList parts;
    if (any(&RecoveryArrows::Target::tasks)) parts << tr("↻ tasks");
    if (any(&RecoveryArrows::Target::blocks)) parts << tr("▤ blocks");
    return parts.isEmpty() ? QString() : labelled(QStringLiteral("→ ") + tr("recovered"), listed(parts));
}

QString FailureOverlay::notice() const {
    return arrows_.isCutShort ? tr("showing the latest %1 recoveries").arg(kMaxRecoveryArrows) : QString();
}

}  // namespace loom
