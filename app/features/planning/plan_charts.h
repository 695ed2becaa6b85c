// A plan's answer as the figures and tables of the Plan page.
#pragma once

#include <QCoreApplication>

#include "app/features/planning/plan_answer.h"
#include "app/features/studies/cell_table.h"
#include "app/features/studies/heat_map.h"
#include "sim/features/planning/words/plan_summary.h"

namespace loom {

class PlanCharts {
    Q_DECLARE_TR_FUNCTIONS(PlanCharts)

public:
    // A row for each column of the chart.
    static CellTable columns(const PlanAnswer& answer, std::size_t selected);
    static PlanSummary summary(const PlanAnswer& answer);
    // The same points against their costs.
    static PlanSummary frontier(const PlanAnswer& answer, PlanSummary summary);
    static HeatFigure heatMap(const PlanAnswerPtr& answer);
    // The name of a cell of the heat map: "8 nodes with heft".
    static Message cellName(const PlanAnswer& answer, std::size_t cell);
    static CellTable rates(const PlanAnswer& answer);
    static CellTable links(const PlanAnswer& answer);
};

}  // namespace loom
