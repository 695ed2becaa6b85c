#include "app/frame/view_hooks.h"

#include <utility>

#include <QWidget>

#include "core/base/ranges.h"

namespace loom {

ViewHooks::ViewHooks(QWidget* view, Calls calls) : QObject(view), calls_(std::move(calls)) {}

QWidget* ViewHooks::attach(QWidget* view, Calls calls) {
    new ViewHooks(view, std::move(calls));
    return view;
}

bool ViewHooks::anyBusy(const QObject& holder) {
    return ranges::any_of(holder.findChildren<ViewHooks*>(),
                          [](const ViewHooks* hooks) { return hooks->calls_.isBusy && hooks->calls_.isBusy(); });
}

void ViewHooks::finishAll(const QObject& holder) {
    for (const ViewHooks* hooks : holder.findChildren<ViewHooks*>())
        if (hooks->calls_.finish) hooks->calls_.finish();
}

void ViewHooks::fitAll(const QObject& holder) {
    for (const ViewHooks* hooks : holder.findChildren<ViewHooks*>())
        if (hooks->calls_.fit) hooks->calls_.fit();
}

}  // namespace loom
