// The metrics of a run under a system, as cells in the window's language.
#pragma once

#include "app/features/studies/cell_table.h"
#include "app/session/engine/digest.h"
#include "core/systems/system.h"

namespace loom {

enum SystemFigureColumn { figureTitleColumn, figureSimulatedColumn, figureFormulaColumn, figureOffByColumn, figureLawColumn };

struct SystemFigureCells {
    CellTable table{};    // metrics with a formula come first
    QStringList notes{};  // the formulas' assumptions that the scenario violates
};

// The unit of bare numbers in CSV; empty for counts.
QString bareUnitOf(Dimension dimension);
// As cellTableOf(). The exports of systems were released without capitals in their headings, except in abbreviations.
CellTable systemCellTable(ReportTable table);
// Empty unless the digest is of a run under a system.
SystemFigureCells systemFigureCells(const Run& run, const Digest& digest);

}  // namespace loom
