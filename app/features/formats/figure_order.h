// All that decides what a figure's file holds, and the command line that says the same.
#pragma once

#include <cstdint>
#include <optional>

#include <QStringList>

#include "app/state/view_state.h"
#include "app/views/canvas/vector_paintable.h"
#include "core/base/result.h"

class QCommandLineParser;

namespace loom {

struct FigureLength {
    double value = 0;
    QString unit{};  // mm, cm, in, pt or px, which is 1/96 in
    [[nodiscard]] double inches() const;
    [[nodiscard]] QString text() const;  // "85mm"
};
// "85 mm", "3.3in", "1920px"; from 20 mm to 2 m.
Result<FigureLength> parseFigureLength(const QString& text);

struct FigureStyle {
    static constexpr int kUsualDpi = 300, kLeastDpi = 72, kMaxDpi = 1200;
    static constexpr double kLeastText = 4, kMaxTextSize = 72;
    FigureLength width{170, "mm"};
    std::optional<FigureLength> height{};  // excludes caption and command; unset for automatic
    int dpi = kUsualDpi;                   // applies to a PNG whose width is not in px
    double textSize = 0;                   // in points; 0 for automatic
    bool dark = false;
    std::optional<QString> caption{};  // defaults to the page's sentence
    bool showsCommand = false;
};

// A pane of the comparison: a scheduler's text form, or the name of the saved run in `file`.
struct FigurePane {
    QString name{}, file{};
};

struct FigureOrder {
    static constexpr std::size_t kMostPanes = 16;
    QString input{}, output{};
    QString key{};  // the figure's key in the view table
    FigureStyle style{};
    QString language{};        // empty for English
    QString font{};            // "DejaVu Sans,9": family and points at 96 dpi; empty: that of a program without a display
    std::optional<Time> at{};  // defaults to the end of the run
    std::optional<TimeInterval> range{};  // defaults to the whole run
    QString colouring{};                  // empty for the scenario's default
    std::optional<QString> baseline{};    // the path of a saved run, or empty for no baseline; unset for the default
    QList<FigurePane> panes{};
    FigureOptions options{};
    int frames = 0;  // of an animation, each of which carries the command of a single figure
};

// In the order of ColorBy.
QStringList colouringNames();

// The command that writes the figure again, for a POSIX shell in the output's folder.
QString commandOf(const FigureOrder& order);

// Refuses the options of figures without --figure, and those of screenshots with it.
Status checkFigureOptions(const QCommandLineParser& parser);
// Errors name the option.
Result<FigureOrder> readFigureOrder(const QCommandLineParser& parser);

}  // namespace loom
