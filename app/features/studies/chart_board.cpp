#include "app/features/studies/chart_board.h"

#include <algorithm>
#include <utility>

#include <QPainter>
#include <QPicture>

#include "app/features/studies/cell_table.h"
#include "app/style/theme.h"
#include "app/text/marks.h"
#include "app/text/system_text.h"
#include "app/text/text.h"
#include "core/base/ranges.h"

namespace loom {

void ChartBoard::setCharts(std::vector<BoardChart> charts) {
    marks_.clear();
    charts_ = std::move(charts);
    contentChanged();
    emit chartsChanged();
}

std::vector<const BoardChart*> ChartBoard::shown() const {
    const auto isChosen = [this](const BoardChart& chart) { return chosen_.contains(chart.key); };
    const bool anyChosen = ranges::any_of(charts_, isChosen);
    std::vector<const BoardChart*> found;
    for (const BoardChart& chart : charts_)
        if (!anyChosen || isChosen(chart)) found.push_back(&chart);
    return found;
}

// As many columns as fit, with the charts spread evenly over the rows.
int ChartBoard::columnsIn(double width) const {
    const int count = std::max(1, static_cast<int>(shown().size()));
    const int most = std::clamp(static_cast<int>(width / (17 * fontMetrics().height())), 1, count);
    const int rows = (count + most - 1) / most;
    return (count + rows - 1) / rows;
}

int ChartBoard::figureHeight(int width) const {
    const int columns = columnsIn(width);
    return std::max(1, (static_cast<int>(shown().size()) + columns - 1) / columns) * chartHeight() * 6 / 5;
}

std::vector<ChartBoard::PlacedMark> ChartBoard::paintCharts(QPainter& painter, const QRect& target) const {
    const ThemeColors& colors = Theme::instance().colors();
    const std::vector<const BoardChart*> charts = shown();
    const int count = static_cast<int>(charts.size()), maxRows = std::max(1, target.height() * 4 / (3 * chartHeight()));
    const int columns = std::max(columnsIn(target.width()), (count + maxRows - 1) / maxRows);
    const int rows = std::max(1, (count + columns - 1) / columns);
    const QSizeF cell(static_cast<double>(target.width()) / columns, static_cast<double>(target.height()) / rows);
    std::vector<PlacedMark> marks;
    painter.fillRect(target, colors.panel);
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    for (int i = 0; i < count; ++i) {
        const int column = i % columns, row = i / columns;
        const QRectF box(target.topLeft() + QPointF(column * cell.width(), row * cell.height()), cell);
        if (column > 0) painter.fillRect(QRectF(std::round(box.left()), box.top() + 8, 1, box.height() - 16), colors.grid);
        painter.setFont(font());
        for (BoardMark& mark : paintBoardChart(painter, box.adjusted(14, 8, -14, -6), *charts[static_cast<std::size_t>(i)]))
            marks.push_back({charts[static_cast<std::size_t>(i)], std::move(mark)});
    }
    painter.restore();
    return marks;
}

void ChartBoard::paintCanvas(QPainter& painter) { marks_ = paintCharts(painter, rect()); }

void ChartBoard::paintVector(QPainter& painter, const QRect& target) { paintCharts(painter, target); }

const std::vector<ChartBoard::PlacedMark>& ChartBoard::marks() const {
    if (marks_.empty() && !charts_.empty()) {
        QPicture unseen;
        QPainter painter(&unseen);
        marks_ = paintCharts(painter, rect());
    }
    return marks_;
}

// Of the marks under the pointer, the one whose middle is nearest.
QString ChartBoard::tipAt(QPointF position) const {
    const PlacedMark* found = nullptr;
    const auto distance = [&](const PlacedMark& placed) { return QLineF(placed.mark.box.center(), position).length(); };
    for (const PlacedMark& placed : marks())
        if (placed.mark.box.contains(position) && (found == nullptr || distance(placed) < distance(*found))) found = &placed;
    if (found == nullptr) return {};
    const BoardMark& mark = found->mark;
    const QString name = mark.seconds < 0 ? mark.name : tr("%1 at %2").arg(mark.name, secondsText(mark.seconds));
    return found->chart->heading.title + u'\n' + labelled(name, systemAmountText(mark.value, found->chart->dimension));
}

QString ChartBoard::summary() const {
    QStringList lines;
    for (const BoardChart* chart : shown()) lines << labelled(chart->heading.title, chart->heading.note);
    return lines.join(u'\n');
}

QList<TwinColumn> ChartBoard::twinColumns() const {
    return {{tr("Chart")}, {tr("Name")}, {tr("Time"), QStringLiteral("s")}, {tr("Value")}};
}

TwinCell ChartBoard::twinCell(int row, int column) const {
    const auto& [chart, mark] = marks()[static_cast<std::size_t>(row)];
    if (column < 2) return {column == 0 ? chart->heading.title : mark.name};
    if (column == 2) return mark.seconds < 0 ? TwinCell() : numberCell(secondsText(mark.seconds), mark.seconds);
    return numberCell(systemAmountText(mark.value, chart->dimension), mark.value);
}

FigureOptions ChartBoard::figureOptions() const {
    if (ranges::none_of(charts_, [this](const BoardChart& chart) { return chosen_.contains(chart.key); })) return {};
    return {{"charts", chosen_.join(u',')}};
}

void ChartBoard::setFigureOptions(const FigureOptions& options) {
    chosen_ = options["charts"].split(u',', Qt::SkipEmptyParts);
    marks_.clear();
    contentChanged();
}

}  // namespace loom
