#include "app/features/panels/cost_bars.h"

#include <algorithm>
#include <numeric>

#include <QPainter>

#include "app/style/theme.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/views/canvas/box_painting.h"
#include "app/views/canvas/state_glyph.h"
#include "app/views/canvas/stripes.h"

namespace loom {

namespace {

double lengthOfCostBar(const CostStack::Bar& bar) { return std::accumulate(bar.seconds.begin(), bar.seconds.end(), 0.0); }

// Labels the piece with the first text that fits.
void paintCostPiece(QPainter& painter, const QRectF& box, TaskState state, const QStringList& texts) {
    const ThemeColors& colors = Theme::instance().colors();
    const StateStyle& style = Theme::instance().style(state);
    painter.fillRect(box, style.hatched ? colors.panel : style.fill);
    if (style.hatched) paintStripes(painter, box, style.fill, Stripes::rising, 6);
    for (const QString& text : texts) {
        QRectF plate(0, 0, painter.fontMetrics().horizontalAdvance(text) + 4, painter.fontMetrics().height());
        if (plate.width() + (style.hatched ? 10 : 2) > box.width()) continue;
        plate.moveCenter(box.center());
        if (style.hatched) painter.fillRect(plate, colors.panel);
        painter.setPen(style.hatched ? colors.text : inkOn(style.fill));
        return painter.drawText(plate, Qt::AlignCenter, text);
    }
}

}  // namespace

CostBars::CostBars(QWidget* parent) : Canvas(parent) {
    setObjectName(QStringLiteral("costBars"));
    setAccessibleName(tr("Where the time went"));
    setAccessibleDescription(tr("The critical chain of each run and each failover as a stacked bar"));
}

void CostBars::setStacks(std::vector<CostStack> stacks) {
    stacks_ = std::move(stacks);
    updateGeometry();
    contentChanged();
}

QSize CostBars::minimumSizeHint() const {
    int lines = 0;
    for (const CostStack& stack : stacks_) lines += static_cast<int>(stack.bars.size()) + 1;
    return {240, std::max(1, lines) * pitch() + 2};
}

double CostBars::gutter() const {
    int widest = 0;
    for (const CostStack& stack : stacks_)
        for (const CostStack::Bar& bar : stack.bars) widest = std::max(widest, fontMetrics().horizontalAdvance(bar.name));
    return widest + 14;
}

std::vector<CostBars::Piece> CostBars::piecesIn(const QRect& area) const {
    const double left = area.left() + gutter();
    const double room = std::max(1.0, area.right() - left - fontMetrics().horizontalAdvance(QStringLiteral("  888.8 min")));
    std::vector<Piece> pieces;
    double top = area.top() + 2;
    for (const CostStack& stack : stacks_) {
        double longest = 0;
        for (const CostStack::Bar& bar : stack.bars) longest = std::max(longest, lengthOfCostBar(bar));
        for (const CostStack::Bar& bar : stack.bars) {
            double x = left;
            for (std::size_t part = 0; part < stack.parts.size(); ++part) {
                pieces.push_back(
                    {&stack, &bar, part, QRectF(x, top, longest > 0 ? bar.seconds[part] / longest * room : 0, pitch() - 4)});
                x = pieces.back().box.right();
            }
            top += pitch();
        }
        top += pitch();
    }
    return pieces;
}

void CostBars::paintLegend(QPainter& painter, const CostStack& stack, QRectF line) const {
    for (const CostStack::Part& part : stack.parts) {
        painter.setPen(Theme::instance().colors().mutedText);
        if (!paintTextIfFits(painter, line.adjusted(22, 0, 0, 0), Qt::AlignLeft, part.name)) return;
        paintCostPiece(painter, QRectF(line.left(), line.center().y() - 6, 16, 12), part.color, {});
        line.adjust(painter.fontMetrics().horizontalAdvance(part.name) + 36, 0, 0, 0);
    }
}

void CostBars::paintVector(QPainter& painter, const QRect& target) {
    const ThemeColors& colors = Theme::instance().colors();
    painter.fillRect(target, colors.panel);
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(font());
    for (const auto& [stack, bar, part, box] : piecesIn(target)) {
        const QString time = briefSeconds(bar->seconds[part]);
        if (box.width() > 0)
            paintCostPiece(painter, box.adjusted(0, 0, box.width() > 3 ? -1 : 0, 0), stack->parts[part].color,
                           {stack->parts[part].name + u' ' + time, time});
        if (part + 1 < stack->parts.size()) continue;
        const QRectF line(target.left(), box.top(), target.width(), box.height());
        painter.setPen(colors.text);
        paintTextIfFits(painter, line.adjusted(0, 0, gutter() - 10 - line.width(), 0), Qt::AlignRight, bar->name);
        paintTextIfFits(painter, line.adjusted(box.right() + 6 - line.left(), 0, 0, 0), Qt::AlignLeft,
                        briefSeconds(lengthOfCostBar(*bar)));
        if (bar == &stack->bars.back()) paintLegend(painter, *stack, line.adjusted(gutter(), pitch() - 2, 0, pitch() - 2));
    }
    painter.restore();
}

QString CostBars::tipAt(QPointF position) const {
    for (const auto& [stack, bar, part, box] : piecesIn(rect()))
        if (box.contains(position))
            return bar->name + u'\n' +
                   labelled(stack->parts[part].name, listed({briefSeconds(bar->seconds[part]),
                                                             percentText(100 * bar->seconds[part] / lengthOfCostBar(*bar))}));
    return {};
}

QList<TwinColumn> CostBars::twinColumns() const { return {{tr("Bar")}, {tr("Part")}, {tr("Time"), QStringLiteral("s")}}; }

TwinCell CostBars::twinCell(int row, int column) const {
    const Piece piece = piecesIn(rect())[static_cast<std::size_t>(row)];
    if (column < 2) return {column == 0 ? piece.bar->name : piece.stack->parts[piece.part].name};
    return {briefSeconds(piece.bar->seconds[piece.part]), piece.bar->seconds[piece.part]};
}

}  // namespace loom
