#include "app/features/programs/role_ring.h"

#include <algorithm>
#include <cmath>
#include <numbers>

#include <QMenu>
#include <QPainter>

#include "app/features/programs/process_rows.h"
#include "app/style/theme.h"
#include "app/text/action_text.h"
#include "app/text/marks.h"
#include "app/text/text.h"
#include "app/views/canvas/box_painting.h"
#include "app/views/canvas/state_glyph.h"
#include "core/base/ranges.h"
#include "core/scenario/failures/fault_targets.h"

namespace loom {

namespace {

// The distance of a point from the endless line; its sign tells the side.
double offsetFrom(const QLineF& line, QPointF point) {
    return (line.dx() * (point.y() - line.y1()) - line.dy() * (point.x() - line.x1())) / std::max(1.0, line.length());
}

}  // namespace

RoleRing::RoleRing(const ProgramRecords* records, QWidget* parent) : RunCanvas(&records->state(), parent), records_(records) {
    setObjectName(QStringLiteral("roleRing"));
    setAccessibleName(tr("Cluster with roles"));
    setAccessibleDescription(tr("The role of each process at the cursor, and any network partition"));
    connect(records, &ProgramRecords::grew, this, &RoleRing::contentChanged);
}

int RoleRing::twinRowCount() const {
    return records_->population() == nullptr ? 0 : static_cast<int>(records_->population()->programs.front().count);
}

ProcessId RoleRing::processOf(int row) const {
    return records_->population()->programs.front().process(static_cast<std::uint32_t>(row));
}

int RoleRing::rowOf(const Selection& thing) const {
    for (int row = 0; !thing.empty() && row < twinRowCount(); ++row)
        if (thing.process() == processOf(row) || thing.node() == state()->nodeOf(processOf(row))) return row;
    return -1;
}

QString RoleRing::nodeName(ProcessId process) const {
    return toQString(records_->run().scenario->platform->node(state()->nodeOf(process)).name);
}

ProcessHistory::State RoleRing::stateOf(ProcessId process) const {
    return records_->history().stateAt(process, records_->moment());
}

QRectF RoleRing::discOf(int row, const QRectF& area) const {
    const double count = twinRowCount();
    const QSizeF room = (area.size() - QSizeF(16, 16)).expandedTo({1, 1});
    const auto disc = [&](QPointF offset, double radius) {
        return QRectF(area.center() + offset, QSizeF(0, 0)) + (QMarginsF() + radius);
    };
    if (isRing()) {
        const double side = std::min(room.width(), room.height()), angle = 2 * std::numbers::pi * row / count;
        const double radius = std::min(side * 1.05 / std::max(6.5, count), 2.5 * fontMetrics().height());
        return disc({(std::min(room.width(), 1.3 * side) / 2 - radius) * std::sin(angle), (radius - side / 2) * std::cos(angle)},
                    radius);
    }
    const double columns = std::ceil(std::sqrt(count * room.width() / room.height())), rows = std::ceil(count / columns);
    const double pitch = std::min(room.width() / columns, room.height() / rows);
    return disc(QPointF(std::fmod(row, columns) - (columns - 1) / 2, std::floor(row / columns) - (rows - 1) / 2) * pitch,
                pitch * 0.44);
}

Selection RoleRing::at(QPointF position) const {
    for (int row = 0; row < twinRowCount(); ++row)
        if (const QRectF disc = twinRect(row); QLineF(disc.center(), position).length() <= disc.width() / 2 + 1)
            return processOf(row);
    return {};
}

QString RoleRing::describe(const Selection& thing) const {
    const ProcessId process = thing.process();
    if (!process.valid()) return RunCanvas::describe(thing);
    return QStringList{records_->nameOf(process), labelled(tr("Node"), nodeName(process)),
                       records_->describe(process, stateOf(process))}
        .join(u'\n');
}

QList<TwinColumn> RoleRing::twinColumns() const {
    QList<TwinColumn> columns{{tr("Process")}, {tr("Node")}, {tr("State")}};
    if (isRing()) columns.append(TwinColumn{tr("Cut off from")});
    return columns;
}

TwinCell RoleRing::twinCell(int row, int column) const {
    const ProcessId process = processOf(row);
    QStringList cutOff;
    for (int other = 0; isRing() && other < twinRowCount(); ++other)
        if (parted(process, processOf(other))) cutOff << nodeName(processOf(other));
    return {
        QStringList{records_->nameOf(process), nodeName(process), records_->describe(process, stateOf(process)), listed(cutOff)}
            .at(column)};
}

bool RoleRing::parted(ProcessId a, ProcessId b) const {
    const Scenario& scenario = *records_->run().scenario;
    const Time now = records_->state().cursor();
    const auto sideOf = [&](const std::vector<std::vector<NodeId>>& groups, ProcessId process) {
        const NodeId node = records_->population()->processes[process.index()].node;
        for (std::size_t side = 0; side < groups.size(); ++side)
            if (ranges::find(groups[side], node) != groups[side].end()) return static_cast<int>(side);
        return -1;
    };
    for (const ProgramRecords::Cut& cut : records_->cuts()) {
        if (now < cut.begin || now >= cut.end || cut.partition >= scenario.file.failures.partitions.size()) continue;
        const auto groups = partitionGroups(scenario.file.failures.partitions[cut.partition], *scenario.platform);
        const int one = sideOf(groups, a), other = sideOf(groups, b);
        if (one >= 0 && other >= 0 && one != other) return true;
    }
    return false;
}

void RoleRing::paintConnections(QPainter& painter, const QRectF& area) const {
    const ThemeColors& colors = Theme::instance().colors();
    for (int a = 0; a < twinRowCount(); ++a) {
        for (int b = a + 1; b < twinRowCount(); ++b) {
            painter.setPen(parted(processOf(a), processOf(b)) ? QPen(colors.down.fill, 1, Qt::DashLine) : QPen(colors.edge, 1.5));
            painter.drawLine(discOf(a, area).center(), discOf(b, area).center());
        }
    }
}

void RoleRing::paintProcess(QPainter& painter, ProcessId process, const QRectF& disc) const {
    const ThemeColors& colors = Theme::instance().colors();
    const ProcessHistory::State now = stateOf(process);
    const Tone tone = records_->toneOf(process, now);
    if (disc.width() < 8) return painter.fillRect(disc.toRect(), now.up ? toneColor(tone, false) : colors.down.fill);
    const QColor fill = !now.up || tone == Tone::quiet ? colors.panel : toneColor(tone, false);
    painter.setBrush(fill);
    painter.setPen(now.up ? QPen(colors.edge, 1) : QPen(colors.down.fill, 1.5, Qt::DashLine));
    painter.drawEllipse(disc);
    if (disc.width() < 2 * fontMetrics().height()) return;

    // Name, role and detail, as far as the disc has room.
    const double line = fontMetrics().height();
    QStringList words = records_->wordsFor(process, now);
    while (!words.isEmpty() && (static_cast<double>(words.size()) + 2.3) * line > disc.height()) words.removeLast();
    QRectF box(disc.left() + 1, disc.center().y() - line * static_cast<double>(words.size() + 1) / 2, disc.width() - 2, line);
    painter.setPen(now.up ? inkOn(fill) : colors.down.outline);
    painter.setFont(headingFontOf(font()));
    paintTextIfFits(painter, box, Qt::AlignHCenter, (now.up ? QString() : colors.down.glyph) + nodeName(process));
    painter.setFont(detailFontOf(font()));
    for (const QString& word : words) {
        box.translate(0, line);
        paintTextIfFits(painter, box, Qt::AlignHCenter, word);
    }
}

void RoleRing::paintVector(QPainter& painter, const QRect& target) {
    painter.save();
    painter.fillRect(target, Theme::instance().colors().panel);
    painter.setRenderHint(QPainter::Antialiasing);
    if (isRing()) paintConnections(painter, target);
    for (int row = 0; row < twinRowCount(); ++row) paintProcess(painter, processOf(row), discOf(row, target));
    painter.restore();
}

RoleRing::Cut RoleRing::cutBy(const QLineF& stroke) const {
    if (stroke.isNull() || !isRing()) return {};
    Cut cut;
    double nearest = 5;  // pixels
    bool crosses = false;
    for (int a = 0; a < twinRowCount(); ++a) {
        for (int b = a + 1; b < twinRowCount(); ++b) {
            if (parted(processOf(a), processOf(b))) continue;
            const QLineF line = lineBetween(a, b);
            crosses |= line.intersects(stroke) == QLineF::BoundedIntersection;
            const double distance = std::abs(offsetFrom(line, stroke.p1()));
            if (distance >= nearest || QLineF(line.center(), stroke.p1()).length() >= line.length() / 2) continue;
            nearest = distance;
            cut = {{nodeOf(a)}, {nodeOf(b)}};
        }
    }
    if (!cut.one.empty() || !crosses) return cut;
    const auto sideOf = [&](int row) { return offsetFrom(stroke, twinRect(row).center()) > 0; };
    for (int row = 0; row < twinRowCount(); ++row) (sideOf(row) == sideOf(0) ? cut.one : cut.other).push_back(nodeOf(row));
    return cut;
}

void RoleRing::dragMoved(const CanvasPointer& pointer) {
    stroke_ = {pointer.origin, pointer.position};
    update();
}

void RoleRing::dragEnded(const CanvasPointer&) {
    const Cut cut = cutBy(stroke_);
    dragCancelled();
    if (!cut.other.empty()) emit cutRequested(cut);
}

void RoleRing::dragCancelled() {
    stroke_ = {};
    update();
}

void RoleRing::fillMenu(QMenu& menu, QPointF position, bool byMouse) {
    RunCanvas::fillMenu(menu, position, byMouse);
    const int row = byMouse ? rowOf(at(position)) : selectedTwinRow();
    if (row < 0 || !isRing()) return;
    menu.addSeparator();
    connect(records_, &ProgramRecords::replaced, &menu, &QMenu::close);
    for (int other = 0; other < twinRowCount(); ++other) {
        if (nodeOf(other) == nodeOf(row) || parted(processOf(row), processOf(other))) continue;
        const Cut cut{{nodeOf(row)}, {nodeOf(other)}};
        menu.addAction(tr("Cut the line to %1").arg(literalActionText(nodeName(processOf(other)))), this,
                       [this, cut] { emit cutRequested(cut); });
    }
}

// The stroke, and a cross on each line that it would cut.
void RoleRing::paintStroke(QPainter& painter) const {
    const Cut cut = cutBy(stroke_);
    painter.setPen(QPen(Theme::instance().colors().down.fill, 2));
    painter.drawLine(stroke_);
    for (int a = 0; a < twinRowCount(); ++a) {
        if (ranges::count(cut.one, nodeOf(a)) == 0) continue;
        for (int b = 0; b < twinRowCount(); ++b)
            if (ranges::count(cut.other, nodeOf(b)) > 0)
                for (const QLineF& arm : {QLineF(-5, -5, 5, 5), QLineF(-5, 5, 5, -5)})
                    painter.drawLine(arm.translated(lineBetween(a, b).center()));
    }
}

void RoleRing::paintCanvas(QPainter& painter) {
    const ThemeColors& colors = Theme::instance().colors();
    painter.fillRect(rect(), colors.panel);
    paintVector(painter, ringArea());
    QRectF header(10, 6, width() - 20, fontMetrics().height());
    painter.setFont(headingFontOf(font()));
    painter.setPen(colors.text);
    paintTextIfFits(painter, header, Qt::AlignLeft, tr("Cluster"));
    header.adjust(painter.fontMetrics().horizontalAdvance(tr("Cluster")) + 12, 0, 0, 0);
    painter.setFont(detailFontOf(font()));
    painter.setPen(colors.mutedText);
    if (isRing() && twinRowCount() > 1) paintTextIfFits(painter, header, Qt::AlignRight, tr("drag across lines to cut them"));
    painter.setRenderHint(QPainter::Antialiasing);
    if (!stroke_.isNull()) paintStroke(painter);
    if (const int row = rowOf(state()->hovered()); row >= 0) paintEmphasis(painter, twinRect(row), Emphasis::hovered);
    if (const int row = selectedTwinRow(); row >= 0) paintEmphasis(painter, twinRect(row), Emphasis::selected);
}

}  // namespace loom
