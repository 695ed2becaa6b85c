// After the mouse has added something to a drawing, the next letter begins its name.
#pragma once

#include <QObject>

#include "core/base/function.h"

class QWidget;

namespace loom {

class NameTyping : public QObject {
public:
    // The canvas owns it. `focusName` gives the focus to the field that has the name.
    NameTyping(QWidget* canvas, Function<void()> focusName);
    void setAwaited(bool isAwaited) { isAwaited_ = isAwaited; }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    QWidget* canvas_;
    Function<void()> focusName_;
    bool isAwaited_ = false;
};

}  // namespace loom
