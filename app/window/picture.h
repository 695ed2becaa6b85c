// The window as a picture, as the command line orders it.
#pragma once

#include <optional>

#include <QSize>
#include <QString>

#include "core/base/result.h"

namespace loom {

class MainWindow;

struct PictureOrder {
    QString file;              // .png or .svg
    std::optional<double> at;  // s; none = a bit before the middle of the run
    QSize size{1600, 960};
    QString view;    // a key of the view table; empty: the Watch room as it opens
    QString select;  // task or node that is explained; empty = the first task at work
    int patience = 600;  // s until a run that does not end is an error
};

// Waits for the first run to be whole, puts the cursor, draws everything and writes the file. Runs the event loop.
// False sets `error` to one sentence.
bool takePicture(MainWindow& window, const PictureOrder& order, QString* error);
// Shows the window until its first run is whole, or a file that is no scenario has been read.
Status awaitOpening(MainWindow& window, const PictureOrder& order);
// Until nothing has been computed for a moment: pages start some work from timers.
void awaitPage(MainWindow& window);

}  // namespace loom
