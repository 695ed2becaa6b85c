#include "app/features/formats/record_figure.h"

#include <algorithm>

#include <QApplication>
#include <QPainter>
#include <QtMath>

#include "app/frame/page.h"
#include "app/frame/view_table.h"
#include "app/style/theme.h"
#include "app/text/text.h"
#include "app/views/study/figure_text.h"

namespace loom {

namespace {

constexpr int kTextMargin = 6;

struct FigureMessages {
    Q_DECLARE_TR_FUNCTIONS(FigureMessages)
};

// Returns the height it takes.
int paintParagraph(QPainter& painter, const QString& text, const QFont& font, const QColor& color, int top, int width) {
    if (text.isEmpty()) return 0;
    const int room = width - 2 * kTextMargin, height = qCeil(wrappedHeight(font, text, room)) + kTextMargin;
    painter.setFont(font);
    paintWrapped(painter, QRectF(kTextMargin, top + kTextMargin / 2.0, room, 2 * height), text, color);
    return height;
}

// Breaks the command between options with backslashes, so that it can be copied from the page.
QString commandInLines(const QString& command, const QFont& font, int width) {
    QString lines;
    for (const QString& part : command.split(" --")) {
        const bool quoted = (lines.count('\'') - lines.count("\\'")) % 2 == 1;
        const bool fits =
            QFontMetrics(font).horizontalAdvance(lines.section('\n', -1) + " --" + part + " \\") < width - 2 * kTextMargin;
        lines += (lines.isEmpty() ? "" : fits || quoted ? " --" : " \\\n--") + part;
    }
    return lines;
}

// Journals ask for 7 to 8 pt. Beyond the width of a page the text grows with the figure, as it is seen from further away.
double textSizeOf(const FigureStyle& style) {
    if (style.textSize > 0) return style.textSize;
    return style.width.inches() < 4.5 ? 7 : std::max(8.0, style.width.inches());
}

// The size of the layout in pixels, chosen so that the window's font has its usual size.
Result<QSize> layoutSize(const VectorPaintable& figure, const FigureStyle& style) {
    constexpr int kFewestEms = 20, kMaxEms = 300, kLeastHeight = 26;
    const int em = QFontInfo(QApplication::font()).pixelSize();
    const double anInch = em * 72 / textSizeOf(style);
    const int width = qRound(style.width.inches() * anInch);
    if (width < kFewestEms * em) return failureOf(FigureMessages::tr("The text is too large for a figure of this width."));
    const int given = style.height ? qRound(style.height->inches() * anInch) : 0;
    if (std::max(width, given / std::max(1, figure.pageCount())) > kMaxEms * em)
        return failureOf(FigureMessages::tr("The text is too small for a figure of this size."));
    constexpr double kColumnInches = 9;  // the height of a page's text
    const int height =
        style.height ? given : std::min(figure.figureHeight(width), std::max(2 * width, qRound(kColumnInches * anInch)));
    return QSize(width, height > 0 ? height : std::max(width / 2, kLeastHeight * em));
}

}  // namespace

VectorPaintable* figureIn(Page& page, const QString& key) {
    return page.viewsInSight().contains(key) ? dynamic_cast<VectorPaintable*>(page.view(key)) : nullptr;
}

Result<FigurePage> recordFigure(Page& page, const FigureOrder& order) {
    Error nothing = failureOf(FigureMessages::tr("This figure has nothing to show now."));
    VectorPaintable* figure = figureIn(page, order.key);
    if (figure == nullptr) return nothing;
    page.finishRendering();
    FigureStyle style = order.style;
    const int pages = figure->pageCount();
    if (pages > 0) {
        constexpr double kWidthOfA4 = 210, kHeightOfA4 = 297;  // mm
        if (style.width.unit != "px") style.width = {kWidthOfA4, "mm"};
        style.height = {style.width.value * pages * kHeightOfA4 / kWidthOfA4, style.width.unit};
        style.caption = QString();
        style.showsCommand = false;
    }
    const Result<QSize> size = layoutSize(*figure, style);
    if (!size) return size.error();
    const Theme::ForFigure theme(style.dark);
    const ThemeColors& colors = Theme::instance().colors();
    const Recording drawing = recordPainting(*size, [&](QPainter& painter) { figure->paintVector(painter, QRect({}, *size)); });
    if (const Headline why = page.sentence(); drawing.size() < 2 && pages > 0) return failureOf(why.text + u' ' + why.detail);
    if (drawing.size() < 2) return nothing;  // the figure painted only its background

    const QString caption = style.caption.value_or(page.sentence().text);
    FigurePage paper{.size = *size,
                     .inches = style.width.inches(),
                     .pixels = qRound(style.width.unit == "px" ? style.width.value : style.width.inches() * style.dpi),
                     .title = caption.isEmpty() ? findView(order.key)->title() : caption,
                     .command = order.output.isEmpty() ? QString() : commandOf(order),
                     .creator = "Clusterloom " + QApplication::applicationVersion(),
                     .pages = std::max(1, pages)};
    const Recording words = recordPainting(*size, [&](QPainter& painter) {
        QFont font = QApplication::font();
        int& bottom = paper.size.rheight();
        bottom += paintParagraph(painter, caption, font, colors.text, bottom, size->width());
        font.setPointSizeF(font.pointSizeF() * 0.9);
        font.setStyleStrategy(QFont::PreferNoShaping);  // a ligature in "--figure" could not be pasted into a shell
        if (style.showsCommand)
            bottom += paintParagraph(painter, commandInLines(paper.command, font, size->width()), font, colors.mutedText, bottom,
                                     size->width());
    });
    const auto ground = [&](int top) {
        return RecordedGroup{{Qt::NoPen, colors.panel}, {QRectF(0, top, size->width(), paper.size.height() - top)}};
    };
    paper.recording = {ground(0)};
    paper.recording.insert(paper.recording.end(), drawing.begin(), drawing.end());
    paper.recording.push_back(ground(size->height()));
    paper.recording.insert(paper.recording.end(), words.begin(), words.end());
    return paper;
}

}  // namespace loom
