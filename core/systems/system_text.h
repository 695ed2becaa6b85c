// The metrics and tables of a run under a system as tables of a report.
#pragma once

#include <cstddef>
#include <span>
#include <string>

#include "core/io/report/report.h"
#include "core/systems/system.h"

namespace loom {

// "12.35 s", "1.5 GB/s", "4000", "83.69 %", "36.00 USD".
std::string systemFigureText(const SystemPlan& plan, const Figure& figure);
std::string systemShareText(double share);

struct SystemFigureTable {
    ReportTable table;    // for people: title, value, the formula's value, how far that is off, the formula
    Messages notes = {};  // where the scenario is not what a formula assumes
};

// The makespan (s) and the metrics beside their formulas. One without a formula appears if SystemPlan::isInTable().
SystemFigureTable systemFigureTable(const SystemPlan& plan, double makespan, std::span<const Figure> figures,
                                    bool isReal = false);

// An empty table for named rows, whose first column is `key`, and its other columns.
ReportTable namedTable(const TitledKey& words, const TitledKey& key);
ReportColumn quantityColumn(const TitledKey& words, Dimension dimension = Dimension::number);
ReportColumn shareColumn(const TitledKey& words);
ReportColumn moneyColumn(const TitledKey& words, const std::string& currency);
ReportColumn choiceColumn(const TitledKey& words, Messages choices);
// Shows people at most `maxRows` rows of the table, and says where the others are.
void showSystemTable(ReportSection& section, const ReportTable& all, std::size_t maxRows, bool isReal);

// The plan's laws without those that do not hold for this job. Their value is NaN, and null in JSON.
std::vector<ExpectedFigure> applicableLaws(const SystemPlan& plan);

}  // namespace loom
