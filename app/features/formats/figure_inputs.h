// From what the studio shows to an order that repeats it, and back. GUI thread.
#pragma once

#include <string>
#include <vector>

#include <QFileInfo>

#include "app/features/formats/figure_order.h"
#include "core/base/function.h"

namespace loom {

class Studio;

// A file that the figure's command needs and that must still be written.
struct FigureInput {
    QString path;
    Function<Status(const std::string& path)> write;  // may run on any thread
};

// Each function returns the path of the file it adds.
struct FigureFiles {
    QFileInfo figure;
    std::vector<FigureInput> files{};

    QString add(const QString& ending, Function<Status(const std::string&)> write);
    QString addRun(const QString& role, const RunPtr& run);
};

// Completes an order that has its key, output and options. Returns what must be written beside the output.
std::vector<FigureInput> describeScene(Studio& studio, FigureOrder& order);

// These two block while they read a saved run. The first returns its serial in the list of runs.
Result<int> addSavedRun(Studio& studio, const QString& path);
Status showOrderedBaseline(Studio& studio, const FigureOrder& order);
// Sets moment, range and colouring, once the runs are there.
void showOrderedMoment(ViewState& view, const FigureOrder& order);
// Sets the application's font, before there is a window.
Status useOrderedFont(const FigureOrder& order);

}  // namespace loom
