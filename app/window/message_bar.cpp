#include "app/window/message_bar.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QToolButton>

namespace loom {

MessageBar::MessageBar() : text_(new QLabel), close_(new QToolButton) {
    setObjectName(QStringLiteral("messageBar"));
    setFrameShape(QFrame::StyledPanel);
    text_->setObjectName(QStringLiteral("messageText"));
    text_->setWordWrap(true);
    text_->setTextFormat(Qt::PlainText);  // it holds names from files
    text_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    close_->setText(QStringLiteral("✕"));
    close_->setAutoRaise(true);
    close_->setObjectName(QStringLiteral("messageClose"));
    close_->setAccessibleName(tr("Close the message"));
    auto* line = new QHBoxLayout(this);
    line->setContentsMargins(8, 4, 4, 4);
    line->addWidget(text_, 1);
    line->addWidget(close_);
    hide();
    connect(close_, &QToolButton::clicked, this, &QWidget::hide);
}

void MessageBar::say(const QString& sentence) {
    if (sentence.isEmpty()) return;
    text_->setText(sentence);
    show();
}

void MessageBar::withdraw(const QString& sentence) {
    if (text_->text() == sentence) hide();
}

void MessageBar::addButton(QWidget* button) { static_cast<QBoxLayout*>(layout())->insertWidget(1, button); }

void MessageBar::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) close_->setAccessibleName(tr("Close the message"));
    QFrame::changeEvent(event);
}

}  // namespace loom
