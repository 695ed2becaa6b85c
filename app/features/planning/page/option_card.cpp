#include "app/features/planning/page/option_card.h"

#include <array>

#include <QBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QPushButton>

#include "app/features/planning/page/plan_picture.h"
#include "app/frame/controls.h"
#include "app/text/text.h"
#include "app/views/canvas/drawing_painter.h"

namespace loom {

namespace {

void setInkOf(QLabel* label, picture::Ink ink) {
    QPalette palette;
    palette.setColor(label->foregroundRole(), colorOfInk(ink, false));
    label->setPalette(palette);
}

}  // namespace

// It repeats the card's value and verdict, so it is no control and has no table.
class OptionBar : public QWidget {
public:
    OptionBar() {
        setMinimumHeight(fontMetrics().height() * 3 / 4);
        setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    }
    void setDrawing(Function<void(picture::Drawing&)> draw) {
        draw_ = std::move(draw);
        update();
    }
    [[nodiscard]] QSize sizeHint() const override { return {0, 2 * fontMetrics().height()}; }

private:
    void paintEvent(QPaintEvent* /*event*/) override {
        QPainter painter(this);
        picture::Drawing drawing(fromQt(QRectF(rect())), shapes_.useFont(font(), {}));
        if (draw_) draw_(drawing);
        shapes_.paint(painter, drawing);
    }

    Function<void(picture::Drawing&)> draw_;
    DrawingPainter shapes_;
};

OptionCard::OptionCard(const QString& name)
    : mark_(new QLabel(QStringLiteral("●"))),
      action_(headingLabel({}, 1.1)),
      verdict_(plainLabel()),
      value_(headingLabel({}, 1.7)),
      metric_(mutedLabel()),
      cost_(plainLabel()),
      remark_(mutedLabel()),
      bar_(new OptionBar),
      watch_(linkButton({})),
      worst_(linkButton({})) {
    setObjectName(name);
    setFrameShape(StyledPanel);
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    watch_->setObjectName(name + "-watch");
    worst_->setObjectName(name + "-worst");
    value_->setWordWrap(false);
    verdict_->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(12, 8, 12, 6);
    column->setSpacing(3);
    // The last widget of a row takes its spare width.
    for (const QList<QWidget*>& widgets :
         {QList<QWidget*>{mark_, action_}, {value_, verdict_}, {metric_}, {bar_}, {cost_}, {remark_}}) {
        auto* row = new QHBoxLayout;
        row->setSpacing(6);
        for (QWidget* widget : widgets) row->addWidget(widget, widget == widgets.back() ? 1 : 0);
        column->addLayout(row);
    }
    auto* links = new QHBoxLayout;
    for (QPushButton* link : {watch_, worst_}) {
        links->addWidget(link);
        connect(link, &QPushButton::clicked, this, [this, link] { emit watched(link == worst_); });
    }
    links->addStretch(1);
    column->addLayout(links);
}

void OptionCard::setOption(const PlanSummary& summary, const SummaryOption& option, std::size_t index, const QString& watch,
                           const QString& worst) {
    const SummaryPoint& point = option.point;
    const Message range = summary.rangeText(point.value);
    action_->setText(toQString(capitalised(option.action, {windowLanguage()})));
    setAccessibleName(action_->text());
    value_->setText(toQString(summary.valueText(point.value)));
    verdict_->setText(messageText(summary.verdictText(point)));
    metric_->setText(messageText(range.empty() ? summary.metricTitle : Message("%1 (range: %2)", {summary.metricTitle, range})));
    cost_->setText(messageText(point.cost));
    remark_->setText(toQString(capitalised(option.remark, {windowLanguage()})));
    watch_->setText(watch);
    worst_->setText(worst);
    for (QLabel* label : {cost_, remark_}) label->setVisible(!label->text().isEmpty());
    for (QPushButton* link : {watch_, worst_}) link->setVisible(!link->text().isEmpty());
    const picture::Ink ink = index < PlanSummary::kMaxOptions ? inkOfOption(index) : picture::Ink::muted;
    bar_->setDrawing([summary, point, ink](picture::Drawing& out) { drawOptionBar(out, summary, point, ink); });
    setInkOf(mark_, ink);
    setInkOf(value_, index == 0 ? picture::Ink::accent : picture::Ink::text);
    setInkOf(verdict_, std::array{picture::Ink::done, picture::Ink::warning,
                                  picture::Ink::failed}[static_cast<std::size_t>(point.verdict)]);
}

}  // namespace loom
