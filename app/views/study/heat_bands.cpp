#include "app/views/study/heat_bands.h"

#include <algorithm>

#include <QPainter>
#include <QtMath>

#include "app/style/theme.h"

namespace loom {

namespace {

constexpr double kBandsMargin = 6, kLongestColumnName = 110;

struct HeatBands {
    HeatFigure figure{};
    QString key{};  // what the numbers of the columns stand for
    double room = 0, labelWidth = 0, line = 0, height = 0;
    QSizeF cell{};
    int perBand = 1;
};

HeatCell briefCell(const HeatFigure& figure, int row, int column) {
    HeatCell cell = figure.cell(row, column);
    if (!cell.brief.isEmpty()) cell.value.text = cell.brief;
    cell.note.clear();
    return cell;
}

double widestOf(const QStringList& texts, const QFont& font) {
    double widest = 0;
    for (const QString& text : texts) widest = std::max(widest, QFontMetricsF(font).horizontalAdvance(text));
    return widest + kBandsMargin;
}

HeatBands arrangeBands(HeatFigure figure, const QFont& font, int width, double cellWidth) {
    HeatBands bands{.room = width - 2 * kBandsMargin, .line = QFontMetricsF(font).height() + 4};
    if (!figure.briefNote.isEmpty()) figure.heading.note = figure.briefNote;
    const int columns = static_cast<int>(figure.columns.size());
    if (widestOf(figure.columns, font) > kLongestColumnName)
        for (int c = 0; c < columns; ++c) {
            const QString number = QStringLiteral("(%1)").arg(c + 1);
            bands.key += (c > 0 ? "\n" : "") + number + ' ' + figure.columns[c];
            figure.columns[c] = number;
        }
    bands.labelWidth = std::min(widestOf(figure.rows + QStringList(figure.rowTitle), font), 0.4 * bands.room);
    const double across = bands.room - bands.labelWidth;
    const int most = std::max(1, static_cast<int>(across / std::max(cellWidth, widestOf(figure.columns, font))));
    const int count = (columns + most - 1) / most;
    bands.perBand = (columns + count - 1) / count;
    bands.cell = {across / bands.perBand, bands.line};
    for (const QString& label : figure.rows)
        bands.cell.setHeight(std::max(bands.cell.height(), wrappedHeight(font, label, bands.labelWidth) + 2));
    bands.height = 2 * kBandsMargin + figure.heading.height(font, bands.room) + bands.line +
                   count * (bands.line + bands.cell.height() * static_cast<double>(figure.rows.size()) + kBandsMargin) +
                   wrappedHeight(font, bands.key, bands.room);
    bands.figure = std::move(figure);
    return bands;
}

// As it is or transposed, whichever is lower.
HeatBands lowestBands(const HeatFigure& figure, const QFont& font, int width) {
    QStringList texts;
    for (int r = 0; r < figure.rows.size(); ++r)
        for (int c = 0; c < figure.columns.size(); ++c) texts << briefCell(figure, r, c).value.text;
    const double cellWidth = widestOf(texts, emphasised(font));
    return std::ranges::min(arrangeBands(figure, font, width, cellWidth),
                            arrangeBands(figure.transposed(), font, width, cellWidth), {}, &HeatBands::height);
}

// Of the columns from `first` on. Returns where the next band begins.
double paintHeatBand(QPainter& painter, const HeatBands& bands, int first, double top) {
    const ThemeColors& colors = Theme::instance().colors();
    const HeatFigure& figure = bands.figure;
    const int end = std::min(first + bands.perBand, static_cast<int>(figure.columns.size()));
    const auto left = [&](int column) { return bands.labelWidth + (column - first) * bands.cell.width(); };
    paintIfFits(painter, {0, top, bands.labelWidth, bands.line}, figure.rowTitle, colors.mutedText, Qt::AlignLeft);
    for (int c = first; c < end; ++c)
        paintIfFits(painter, {left(c), top, bands.cell.width(), bands.line}, figure.columns[c], colors.text);
    top += bands.line;
    for (int r = 0; r < figure.rows.size(); ++r, top += bands.cell.height()) {
        paintWrapped(painter, {0, top, bands.labelWidth, bands.cell.height()}, figure.rows[r], colors.text, Qt::AlignVCenter);
        for (int c = first; c < end; ++c)
            paintHeatCell(painter, QRectF({left(c), top}, bands.cell).adjusted(1, 1, -1, -1), briefCell(figure, r, c), true);
    }
    return top + kBandsMargin;
}

}  // namespace

int heatBandsHeight(const HeatFigure& figure, const QFont& font, int width) {
    return qCeil(lowestBands(figure, font, width).height);
}

void paintHeatBands(QPainter& painter, const QRect& target, const HeatFigure& figure, const QFont& font) {
    const HeatBands bands = lowestBands(figure, font, target.width());
    paintFitted(painter, target, font, QSizeF(target.width(), bands.height), [&](QSizeF) {
        const ThemeColors& colors = Theme::instance().colors();
        painter.translate(kBandsMargin, kBandsMargin);
        bands.figure.heading.paint(painter, {0, 0, bands.room, bands.height});
        double top = bands.figure.heading.height(font, bands.room);
        paintIfFits(painter, {bands.labelWidth, top, bands.room - bands.labelWidth, bands.line}, bands.figure.columnTitle,
                    colors.mutedText);
        top += bands.line;
        for (int first = 0; first < bands.figure.columns.size(); first += bands.perBand)
            top = paintHeatBand(painter, bands, first, top);
        paintWrapped(painter, {0, top, bands.room, bands.height}, bands.key, colors.text);
    });
}

}  // namespace loom
