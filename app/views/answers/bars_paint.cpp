// Paints the three answers as bars_layout.h has placed them.
#include <cmath>

#include <QFontMetricsF>
#include <QPainter>

#include "app/style/theme.h"
#include "app/views/answers/bars_layout.h"
#include "app/views/canvas/state_glyph.h"

namespace loom {

namespace {

void writeInBars(QPainter& painter, const QRectF& box, int flags, const QString& text, const QFont& font, const QColor& color) {
    if (box.isEmpty()) return;
    painter.setFont(font);
    painter.setPen(color);
    painter.drawText(box, flags | Qt::TextDontClip, text);
}

void paintBarsAxis(QPainter& painter, const BarsLayout& layout) {
    const ThemeColors& colors = Theme::instance().colors();
    const TimeScale& scale = layout.scale;
    const double lineHeight = QFontMetricsF(layout.plain).height(), labelWidth = 7 * lineHeight;
    for (const TimeTick& tick :
         timeTicks(scale.begin, scale.end, 2 + static_cast<int>((scale.right - scale.left) / labelWidth))) {
        const double x = std::round(scale.x(tick.at));
        painter.fillRect(QRectF(x, 4, 1, layout.axisTop - 4), colors.grid);
        writeInBars(painter, {x - labelWidth / 2, layout.axisTop, labelWidth, layout.axisHeight}, Qt::AlignCenter, tick.label,
                    layout.plain, colors.mutedText);
    }
}

void paintAnswerRow(QPainter& painter, const AnswerLine& line, const BarsLayout::Row& row, const BarsLayout& layout) {
    const ThemeColors& colors = Theme::instance().colors();
    QColor fill = colors.panel;
    if (line.kind == AnswerLine::Kind::formula) fill = colors.mutedText;
    if (line.kind == AnswerLine::Kind::simulation) fill = colors.accent;
    if (line.kind == AnswerLine::Kind::real) fill = colors.text;
    painter.setPen(line.isAnswer() ? QPen(Qt::NoPen) : QPen(colors.edge, 1.5, Qt::DashLine));
    painter.setBrush(fill);
    painter.drawRoundedRect(row.bar, 2, 2);
    const QColor ink = row.bar.contains(row.detail.center()) ? inkOn(fill) : colors.mutedText;
    writeInBars(painter, row.detail, Qt::AlignVCenter | (line.isAnswer() ? Qt::TextSingleLine : Qt::TextWordWrap), line.detail,
                layout.plain, ink);
    writeInBars(painter, row.value, Qt::AlignVCenter, line.value, layout.figure, colors.text);
    const double half = row.title.height() / 2;
    writeInBars(painter, row.title.adjusted(0, 0, 0, 2 - half), Qt::AlignRight | Qt::AlignBottom, line.title, layout.name,
                colors.text);
    writeInBars(painter, row.title.adjusted(0, half + 2, 0, 0), Qt::AlignRight | Qt::AlignTop, line.subtitle, layout.plain,
                colors.mutedText);
}

void paintStepRow(QPainter& painter, const AnswerLine& line, const BarsLayout::Row& row, const BarsLayout& layout) {
    const ThemeColors& colors = Theme::instance().colors();
    const bool gains = line.to < line.from;
    const QColor color = gains ? Theme::instance().style(TaskState::done).fill : colors.warning;
    painter.setPen(QPen(color, 1, Qt::DashLine));
    painter.setBrush(QColor(color.red(), color.green(), color.blue(), 52));
    painter.drawRect(row.bar);
    if (row.bar.width() > 24) {
        const QPointF reach((gains ? -1 : 1) * (row.bar.width() / 2 - 5), 0), tip = row.bar.center() + reach;
        const double back = gains ? 6 : -6;
        painter.setPen(QPen(color, 1.6));
        painter.drawLine(row.bar.center() - reach, tip);
        painter.drawPolyline(QPolygonF({tip + QPointF(back, -4), tip, tip + QPointF(back, 4)}));
    }
    painter.setPen(colors.border);
    painter.setBrush(colors.panel);
    painter.drawRoundedRect(row.value, 4, 4);
    writeInBars(painter, row.value, Qt::AlignCenter, line.value, layout.bold, color);
    writeInBars(painter, row.title, Qt::AlignVCenter, line.title, layout.bold, colors.text);
    writeInBars(painter, row.detail, Qt::TextWordWrap, line.detail, layout.plain, colors.mutedText);
}

}  // namespace

void paintAnswerBars(QPainter& painter, const std::vector<AnswerLine>& lines, const BarsLayout& layout) {
    if (lines.empty()) return;
    painter.setRenderHint(QPainter::Antialiasing);
    if (lines.front().isAnswer()) paintBarsAxis(painter, layout);
    for (std::size_t i = 0; i < lines.size(); ++i) {
        if (i > 0 && lines[i].kind != AnswerLine::Kind::missing) {
            const double x = layout.scale.x(Time::fromSeconds(std::fmax(0, lines[i - 1].to)));
            painter.setPen(QPen(Theme::instance().colors().edge, 1, Qt::DotLine));
            painter.drawLine(QLineF(x, layout.rows[i - 1].bar.bottom(), x, layout.rows[i].bar.top()));
        }
        (lines[i].kind == AnswerLine::Kind::step ? paintStepRow : paintAnswerRow)(painter, lines[i], layout.rows[i], layout);
    }
}

}  // namespace loom
