// What an export does on its own thread.
#pragma once

#include <vector>

#include "app/features/formats/figure_inputs.h"
#include "app/models/table_text.h"
#include "app/session/engine/exports.h"
#include "app/views/export/figure_page.h"

namespace loom {

// The inputs are written first, so that no figure names a file that is missing.
Exports::Write figureJob(FigurePage paper, PictureFormat format, std::vector<FigureInput> inputs = {});

// These ignore their path and fill the clipboard on the GUI thread; a picture goes there as pixels and as SVG.
Exports::Write figureCopyJob(FigurePage paper);
Exports::Write tableCopyJob(TableSnapshot table, TableFormat format);

}  // namespace loom
