#include "app/pages/start/card.h"

#include <QBoxLayout>
#include <QEvent>
#include <QLabel>
#include <QPainter>

#include "app/frame/controls.h"
#include "app/pages/start/miniature.h"
#include "app/style/theme.h"

namespace loom {

namespace {

constexpr int kLoopMs = 6000;
constexpr double kStillFraction = 0.55;

void paintCardCurtain(QPainter& painter, const QRectF& area) {
    const ThemeColors& colors = Theme::instance().colors();
    painter.fillRect(area, colors.window);
    painter.setPen(colors.border);
    painter.setBrush(QBrush(colors.border, Qt::BDiagPattern));
    painter.drawRoundedRect(area, 3, 3);
    QFont font = painter.font();
    font.setPixelSize(30);
    font.setBold(true);
    painter.setFont(font);
    painter.setPen(colors.accent);
    painter.drawText(area, Qt::AlignCenter, QStringLiteral("?"));
}

}  // namespace

Card::Card(const QString& title, const QString& sentence, const QString& action, const QString& subtitle)
    : Tile(title),
      sentence_(sentence),
      picture_(new Illustration([this](QPainter& painter, const QRectF& area) { paintPicture(painter, area); })),
      facts_(mutedLabel(QStringLiteral(" "))) {
    picture_->setMinimumHeight(120);
    QLabel* text = plainLabel(sentence);
    text->setAlignment(Qt::AlignTop);
    text->setMinimumHeight(2 * text->fontMetrics().lineSpacing() + 2);  // keeps the pictures of a row equally high
    auto* words = new QVBoxLayout;
    words->setContentsMargins(11, 4, 8, 9);
    words->setSpacing(4);
    words->addWidget(headingLabel(title, 1.15));
    if (!subtitle.isEmpty()) words->addWidget(mutedLabel(subtitle));
    words->addWidget(text);
    words->addLayout(tileFoot(facts_, action));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(2, 2, 2, 2);
    column->addWidget(picture_, 1);
    column->addLayout(words);

    loop_.setStartValue(0.0);
    loop_.setEndValue(1.0);
    loop_.setDuration(kLoopMs);
    loop_.setLoopCount(-1);
    connect(&loop_, &QVariantAnimation::valueChanged, picture_, qOverload<>(&QWidget::update));
    connect(&Theme::instance(), &Theme::changed, this, &Card::updatePlaying);
}

void Card::setRun(std::shared_ptr<Miniature> miniature, const QString& facts) {
    miniature_ = std::move(miniature);
    if (!facts.isEmpty()) facts_->setText(facts);
    setAccessibleDescription(sentence_ + ' ' + facts_->text());
    updatePlaying();
}

bool Card::event(QEvent* event) {
    for (const QEvent::Type type : {QEvent::Enter, QEvent::Leave, QEvent::FocusIn, QEvent::FocusOut, QEvent::Show, QEvent::Hide})
        if (event->type() == type) updatePlaying();
    return Tile::event(event);
}

void Card::updatePlaying() {
    if (miniature_ && isVisible() && (underMouse() || hasFocus()) && !Theme::instance().reducedMotion())
        loop_.start();
    else
        loop_.stop();
    picture_->update();
}

void Card::paintPicture(QPainter& painter, const QRectF& area) {
    painter.fillRect(QRectF(0, area.bottom() - 1, area.width(), 1), Theme::instance().colors().grid);
    const QRectF inner = area.adjusted(11, 12, -11, -13);
    const QRectF run = inner.adjusted(0, 0, 0, curtain_ ? -0.44 * inner.height() : 0);
    if (miniature_) miniature_->paint(painter, run, playing() ? loop_.currentValue().toDouble() : kStillFraction);
    if (curtain_) paintCardCurtain(painter, inner.adjusted(0, miniature_ ? run.height() + 8 : 0, 0, 0));
}

}  // namespace loom
