#include "app/features/panels/bill_panel.h"

#include <QPainter>
#include <algorithm>

#include "app/session/engine/digest.h"
#include "app/session/studio/studio.h"
#include "app/style/theme.h"
#include "app/text/marks.h"
#include "app/text/text.h"
#include "app/views/study/figure_text.h"
#include "core/results/bill/bill_report.h"
#include "core/results/bill/bill_text.h"

namespace loom {

namespace {

constexpr int kBillMargin = 10;
constexpr int kBillColumnChars = 46;

}  // namespace

BillPanel::BillPanel(Studio* studio, QWidget* parent) : ChartsPanel(studio, parent) {
    setAccessibleName(tr("Money, energy and carbon over time"));
    connect(studio, &Studio::digestChanged, this, &BillPanel::followBill);
    followBill();
}

void BillPanel::followBill() {
    sums_.clear();
    items_.clear();
    const DigestPtr digest = studio().digest();
    origin_ = messageText(joinMessages(billOriginLines(digest ? digest->tariff.get() : nullptr, false), Text("%1 · %2")));
    if (!digest || !digest->bill) return setPlots({});
    const Bill& bill = *digest->bill;
    QList<Plot> plots{Plot::nodes};
    if (bill.cost) {
        plots << Plot::money;
        sums_ << Line{tr("Cost"), toQString(formatMoney(*bill.cost, digest->currency)), true};
        for (const BillItem& item : bill.items)
            items_ << Line{messageText(Message("%1 · %2", {billItemTitle(item), formatQuantityOf(item)})),
                           toQString(formatAmount(item.cost))};
        if (bill.idleCost && bill.costOf(BillPart::nodes) > 0)
            items_ << Line{messageText(Text("of which idle nodes and cores")), toQString(formatAmount(*bill.idleCost))};
    } else {
        sums_ << Line{tr("Node time paid"), toQString(formatNodeHours(bill.nodeSeconds)), true};
    }
    if (bill.energy) {
        plots << Plot::power;
        sums_ << Line{tr("Energy"), toQString(formatEnergy(*bill.energy)), true};
    }
    if (bill.carbon) {
        plots << Plot::carbon;
        sums_ << Line{tr("Carbon"), toQString(formatCarbon(*bill.carbon)), true};
    }
    setPlots(plots);
}

QRect BillPanel::plotArea(const QRect& target) const {
    return target.adjusted(std::min(2 * target.width() / 5, kBillColumnChars * fontMetrics().averageCharWidth()), 0, 0, 0);
}

void BillPanel::paintVector(QPainter& painter, const QRect& target) {
    ChartsPanel::paintVector(painter, target);
    const ThemeColors& colors = Theme::instance().colors();
    painter.save();
    painter.setFont(font());
    painter.setPen(colors.mutedText);
    if (sums_.isEmpty() && studio().digest())
        painter.drawText(target, Qt::AlignCenter | Qt::TextWordWrap,
                         tr("This scenario has no prices. Choose prices or power in Build > Operation."));
    const QRect column =
        QRect(target.topLeft(), QPoint(plotArea(target).left(), target.bottom())).adjusted(kBillMargin, 6, 0, -4);
    // The source of the prices is always shown, even if some items then do not fit.
    QRect note(column.left(), column.bottom(), 0, 0);
    if (!origin_.isEmpty()) painter.drawText(column, Qt::AlignBottom | Qt::TextWordWrap, origin_, &note);
    const int height = fontMetrics().height() + 2;
    const qsizetype room = std::max(0, (note.top() - column.top()) / height - static_cast<int>(sums_.size()));
    QList<Line> lines = sums_.mid(0, 1) + items_.mid(0, room) + sums_.mid(1);
    if (room > 0 && room < items_.size()) lines[room] = {QStringLiteral("…")};
    QRect row(column.left(), column.top(), column.width(), height);
    for (const Line& line : lines) {
        painter.setFont(line.strong ? emphasised(font()) : font());
        painter.setPen(line.strong ? colors.text : colors.mutedText);
        const QFontMetrics metrics(painter.font());
        const int free = row.width() - metrics.horizontalAdvance(line.figure) - kBillMargin;
        painter.drawText(row, Qt::AlignLeft | Qt::AlignVCenter, metrics.elidedText(line.words, Qt::ElideMiddle, free));
        painter.drawText(row, Qt::AlignRight | Qt::AlignVCenter, line.figure);
        row.translate(0, height);
    }
    painter.restore();
}

QString BillPanel::linesText() const {
    QStringList lines;
    for (const Line& line : sums_.mid(0, 1) + items_ + sums_.mid(1)) lines << tr("%1: %2").arg(line.words, line.figure);
    if (!origin_.isEmpty()) lines << origin_;
    return lines.join('\n');
}

QString BillPanel::tipAt(QPointF position) const {
    return position.x() < plotArea(rect()).left() ? linesText() : ChartsPanel::tipAt(position);
}

QString BillPanel::summary() const { return (linesText() + '\n' + ChartsPanel::summary()).trimmed(); }

}  // namespace loom
