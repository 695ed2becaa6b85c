#include "app/features/editor/drawing/name_typing.h"

#include <utility>

#include <QCoreApplication>
#include <QKeyEvent>
#include <QLineEdit>

namespace loom {

NameTyping::NameTyping(QWidget* canvas, Function<void()> focusName)
    : QObject(canvas), canvas_(canvas), focusName_(std::move(focusName)) {
    canvas->installEventFilter(this);
}

// The letter comes before the keys of the canvas and of the window.
bool NameTyping::eventFilter(QObject* /*watched*/, QEvent* event) {
    if (event->type() == QEvent::MouseButtonPress) isAwaited_ = false;
    const bool isPress = event->type() == QEvent::KeyPress;
    if (!isAwaited_ || (!isPress && event->type() != QEvent::ShortcutOverride)) return false;
    auto* key = static_cast<QKeyEvent*>(event);
    if (key->key() == Qt::Key_Shift || key->key() == Qt::Key_CapsLock) return false;
    isAwaited_ = !key->text().isEmpty() && key->text().front().isLetter() &&
                 !key->modifiers().testAnyFlags(Qt::ControlModifier | Qt::AltModifier);
    if (!isAwaited_) return false;
    event->accept();
    if (!isPress) return true;
    isAwaited_ = false;
    focusName_();
    if (auto* name = qobject_cast<QLineEdit*>(canvas_->window()->focusWidget())) {
        connect(name, &QLineEdit::returnPressed, canvas_, qOverload<>(&QWidget::setFocus), Qt::SingleShotConnection);
        QCoreApplication::sendEvent(name, key);
    }
    return true;
}

}  // namespace loom
