#include "app/features/planning/plan_report.h"

#include <algorithm>

#include <QPainter>

#include "app/features/planning/plan_charts.h"
#include "app/features/planning/plan_labels.h"
#include "app/features/planning/waits_panel.h"
#include "app/features/studies/study_page.h"
#include "app/style/theme.h"
#include "app/text/text.h"
#include "sim/features/planning/waits/wait_report.h"

namespace loom {

namespace {
constexpr int kPageWidth = 760, kPageHeight = 1075;  // the shape of A4
constexpr int kPageMargin = 36, kPageGap = 14, kLeastChartHeight = 340, kLeastFrontierHeight = 200;
constexpr double kSentenceScale = 1.7, kLongSentenceScale = 1.25;
}  // namespace

void PlanReport::setAnswer(const PlanAnswerPtr& answer) {
    figure_ = answer ? PlanCharts::chart(answer, answer->chosen) : BandFigure{};
    frontier_ = answer ? PlanCharts::frontier(answer, figure_) : FrontierFigure{};
    figure_.table.marked = figure_.answer;
    headline_ = answer ? headlineOf(answer->describe(answer->chosen, PlanLabels::settingNames(*answer))) : Headline{};
    const ReportTable weights = answer ? planAssumptionsTable(answer->question, answer->assumptions) : ReportTable();
    weights_ = cellTableOf(weights);
    weightsCaption_ = messageText(weights.caption);
    const WaitSplitPtr split = answer ? answer->basis->waits : nullptr;
    waits_ = split ? cellTableOf(waitCausesTable(*split, ReportMedium::window)) : CellTable{};
    if (split) waitBars_.setStacks({stackOfWaits(*split, std::nullopt)});
    title_ = answer ? nameOf(*answer->basis->file) : QString();
    assumptions_ =
        answer ? "• " + (messageTexts(answer->evidence.sentences()) + PlanLabels::assumptions(*answer)).join("\n• ") : QString();
    // More content makes the page larger in both directions, so that it still fills a sheet of A4.
    QSize page(kPageWidth, kPageHeight);
    while (textHeight(page.width() - 2 * kPageMargin) + kLeastChartHeight + 2 * kPageMargin > page.height()) page *= 1.02;
    setFixedSize(page);
    contentChanged();
}

QString PlanReport::summary() const { return QStringList{headline_.text, headline_.detail, assumptions_}.join('\n'); }

QFont PlanReport::sentenceFont() const {
    const bool isLong = fontMetrics().horizontalAdvance(headline_.text) > kPageWidth;
    return emphasised(font(), isLong ? kLongSentenceScale : kSentenceScale);
}

double PlanReport::tablesHeight() const {
    const double weights = weights_.rows > 0 ? fontMetrics().height() + cellTableHeight(font(), weights_) + kPageGap : 0;
    if (waits_.rows > 0) return cellTableHeight(font(), waits_) + waitBars_.figureHeight(0) + kPageGap + weights;
    return std::max<double>(cellTableHeight(font(), figure_.table), kLeastFrontierHeight) + weights;
}

double PlanReport::textHeight(double room) const {
    return wrappedHeight(font(), title_, room) + wrappedHeight(sentenceFont(), headline_.text, room) +
           wrappedHeight(font(), headline_.detail, room) + tablesHeight() +
           FigureHeading{tr("Assumptions")}.height(font(), room) + wrappedHeight(font(), assumptions_, room) + 4 * kPageGap;
}

int PlanReport::figureHeight(int room) const { return height() * room / width(); }

void PlanReport::paintVector(QPainter& painter, const QRect& target) {
    paintFitted(painter, target, font(), size(), [&](QSizeF page) {
        if (!figure_.columns.empty())
            paintPage(painter, QRectF({}, page).adjusted(kPageMargin, kPageMargin, -kPageMargin, -kPageMargin));
    });
}

double PlanReport::paintSizes(QPainter& painter, const QRectF& box) {
    const double beside = std::max<double>(cellTableHeight(font(), figure_.table), kLeastFrontierHeight);
    // Further goals and ranges add columns, for which the table shrinks. A very wide one takes the place of the frontier.
    const QSizeF needed(cellTableWidth(font(), figure_.table), cellTableHeight(font(), figure_.table));
    const bool isWide = needed.width() > box.width();
    const double tableWidth = isWide ? box.width() : std::clamp(needed.width(), box.width() * 0.45, box.width() * 0.62);
    paintFitted(painter, QRectF(box.topLeft(), QSizeF(tableWidth, beside)).toRect(), font(), needed, [&](QSizeF room) {
        paintCellTable(painter, {{}, room}, figure_.table);
    });
    if (!isWide)
        paintFrontierFigure(painter, QRectF(box.topLeft(), QSizeF(box.width(), beside)).adjusted(tableWidth + kPageGap, 0, 0, 0),
                            frontier_, figure_.answer);
    return beside;
}

void PlanReport::paintPage(QPainter& painter, QRectF box) {
    const ThemeColors& colors = Theme::instance().colors();
    const double chartHeight = box.height() - textHeight(box.width());
    const auto advance = [&box](double taken) { box.setTop(box.top() + taken); };
    advance(paintWrapped(painter, box, title_, colors.mutedText));
    painter.setFont(sentenceFont());
    advance(paintWrapped(painter, box, headline_.text, colors.text));
    painter.setFont(font());
    advance(paintWrapped(painter, box, headline_.detail, colors.text) + kPageGap);
    if (waits_.rows > 0) {
        const QSizeF whole(cellTableWidth(font(), waits_), cellTableHeight(font(), waits_));
        paintFitted(painter, QRectF(box.topLeft(), QSizeF(box.width(), whole.height())).toRect(), font(), whole,
                    [&](QSizeF room) {
                        paintCellTable(painter, {{}, room}, waits_);
                    });
        advance(whole.height() + kPageGap);
        waitBars_.paintVector(painter, QRectF(box.topLeft(), QSizeF(box.width(), waitBars_.figureHeight(0))).toRect());
        advance(waitBars_.figureHeight(0) + kPageGap);
    }
    paintBandFigure(painter, {box.topLeft(), QSizeF(box.width(), chartHeight)}, figure_, figure_.answer);
    advance(chartHeight + kPageGap);
    if (waits_.rows == 0) advance(paintSizes(painter, box) + kPageGap);
    if (weights_.rows > 0) {
        advance(paintWrapped(painter, box, weightsCaption_, colors.mutedText));
        paintCellTable(painter, box, weights_);
        advance(cellTableHeight(font(), weights_) + kPageGap);
    }
    const FigureHeading heading{tr("Assumptions")};
    heading.paint(painter, box);
    advance(heading.height(font(), box.width()));
    paintWrapped(painter, box, assumptions_, colors.text);
}

}  // namespace loom
