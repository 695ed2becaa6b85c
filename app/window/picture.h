// The window as a picture, or one of its figures, as the command line orders them.
#pragma once

#include <optional>

#include <QSize>
#include <QString>

#include "core/base/result.h"

namespace loom {

class MainWindow;
struct FigureOrder;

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
// The same of a figure alone, in a window that is opening the order's input.
Status takeFigure(MainWindow& window, const FigureOrder& order);

}  // namespace loom
