// The first answer to "Why?": the reason for the last change of the result.
#pragma once

class QObject;
class QWidget;

namespace loom {

class WatchPage;

// Returns a widget that owns `inspector` and shows the reason above it. `listener` is destroyed before the page's views.
QWidget* withReasonAbove(QWidget* inspector, WatchPage& page, QObject* listener);

}  // namespace loom
