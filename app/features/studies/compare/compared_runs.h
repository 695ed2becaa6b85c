// The metrics of the compared runs, a row for each pane.
#pragma once

#include <QCoreApplication>

#include "app/features/studies/cell_table.h"
#include "app/features/studies/compare/comparison.h"

namespace loom {

class ComparedRuns {
    Q_DECLARE_TR_FUNCTIONS(ComparedRuns)

public:
    enum Column {
        nameColumn,
        makespanColumn,
        ratioColumn,
        utilisationColumn,
        movedColumn,
        accuracyColumn,
        payColumn,
        meanWaitColumn,
        p95WaitColumn,
        costColumn,
        energyColumn,
        carbonColumn,
        metricColumn
    };

    // The columns for waits, accuracy and the bill appear only if some run has those metrics.
    static QList<int> columnsOf(const Comparison& comparison);
    static TwinCell cell(const Comparison& comparison, const CompareSide& side, int column);
    static CellTable table(const Comparison& comparison);
};

}  // namespace loom
