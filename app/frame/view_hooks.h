// Lets a page wait for its views and fit them without knowing their classes.
#pragma once

#include <QObject>

#include "core/base/function.h"

class QWidget;

namespace loom {

// The hooks are a child object of their view. GUI thread only.
class ViewHooks : public QObject {
    Q_OBJECT

public:
    // Each function may be empty.
    struct Calls {
        Function<bool()> isBusy{};  // background work will change what the view shows
        Function<void()> finish{};  // blocks until the view can be drawn; for pictures and tests
        Function<void()> fit{};
    };

    // Returns `view`.
    static QWidget* attach(QWidget* view, Calls calls);

    // These concern all views inside `holder`.
    [[nodiscard]] static bool anyBusy(const QObject& holder);
    static void finishAll(const QObject& holder);
    static void fitAll(const QObject& holder);

private:
    ViewHooks(QWidget* view, Calls calls);

    Calls calls_;
};

}  // namespace loom
