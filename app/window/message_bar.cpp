#include "app/window/message_bar.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QStatusBar>
#include <QToolButton>

#include "app/style/theme.h"

namespace loom {

MessageBar::MessageBar(QWidget* window) : QFrame(window), text_(new QLabel), close_(new QToolButton) {
    setObjectName(QStringLiteral("messageBar"));
    text_->setObjectName(QStringLiteral("messageText"));
    text_->setWordWrap(true);
    text_->setTextFormat(Qt::PlainText);  // it holds names from files
    text_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    close_->setText(QStringLiteral("✕"));
    close_->setAutoRaise(true);
    close_->setObjectName(QStringLiteral("messageClose"));
    close_->setAccessibleName(tr("Close the message"));
    auto* line = new QHBoxLayout(this);
    line->setContentsMargins(10, 1, 4, 1);
    line->addWidget(text_, 1);
    line->addWidget(close_);
    hide();
    window->installEventFilter(this);
    connect(close_, &QToolButton::clicked, this, &QWidget::hide);
}

void MessageBar::say(const QString& sentence) {
    if (sentence.isEmpty()) return;
    text_->setText(sentence);
    show();
    place();
}

void MessageBar::withdraw(const QString& sentence) {
    if (text_->text() == sentence) hide();
}

void MessageBar::addButton(QWidget* button) { static_cast<QBoxLayout*>(layout())->insertWidget(1, button); }

// The end of the status line stays free for the progress and Cancel. The line grows with the message, which so covers no control.
void MessageBar::place() {
    const int width = parentWidget()->width() - 13 * fontMetrics().height();
    const int height = heightForWidth(width);
    setGeometry(0, parentWidget()->height() - height, width, height);
    raise();
    if (auto* line = parentWidget()->findChild<QStatusBar*>({}, Qt::FindDirectChildrenOnly))
        line->setMinimumHeight(isHidden() || height < 2 * fontMetrics().height() ? 0 : height);
}

bool MessageBar::event(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) close_->setAccessibleName(tr("Close the message"));
    if (event->type() == QEvent::LayoutRequest || event->type() == QEvent::HideToParent) place();
    return QFrame::event(event);
}

bool MessageBar::eventFilter(QObject* /*window*/, QEvent* event) {
    if (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest) place();
    return false;
}

void MessageBar::paintEvent(QPaintEvent* /*event*/) {
    const ThemeColors& colors = Theme::instance().colors();
    QColor tint = colors.warning;
    tint.setAlphaF(0.14F);
    QPainter painter(this);
    painter.fillRect(rect(), colors.panel);
    painter.fillRect(rect(), tint);
    painter.fillRect(0, 0, 4, height(), colors.warning);
}

}  // namespace loom
