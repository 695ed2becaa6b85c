#include "app/cli/deadline_report.h"

#include <algorithm>
#include <cmath>
#include <vector>

#include "app/cli/output.h"

namespace loom::cli {

void printDeadlineRows(const SweepPlan& plan, const SweepResult& result, const DeadlineTerms& terms) {
    std::vector<std::string> heading;
    for (const Axis& axis : plan.axes) heading.push_back(axis.path);
    if (!plan.schedulers.empty()) heading.emplace_back("scheduler");
    if (plan.networks.size() > 1) heading.emplace_back("network");
    heading.insert(heading.end(), {"median", "19 of 20 by", "within " + seconds(terms.deadline), "late"});
    if (terms.price) heading.emplace_back("cost of a run");
    double longest = 0;  // gives all times their unit
    for (const SweepRow& row : result.rows)
        for (const double time : deadlineFiguresOf(row, terms).done)
            if (std::isfinite(time)) longest = std::max(longest, time);
    Table table(heading);
    for (const SweepRow& row : result.rows) {
        std::vector<std::string> cells;
        for (const Setting& setting : row.settings) cells.push_back(setting.value);
        if (!plan.schedulers.empty()) cells.push_back(row.schedulers);
        if (plan.networks.size() > 1) cells.push_back(row.network.text());
        const DeadlineFigures figures = deadlineFiguresOf(row, terms);
        for (const double time : {figures.median(), figures.done.back()})
            cells.push_back(std::isfinite(time) ? secondsBeside(time, longest, 4) : "never");
        cells.push_back(formatNumber(std::floor(figures.share() * 1000 + 1e-9) / 10) + " %");  // never rounded up
        cells.push_back(std::to_string(figures.nights - figures.inTime) + " of " + std::to_string(figures.nights));
        if (terms.price) cells.push_back(std::isfinite(figures.cost) ? formatNumber(figures.cost, 4) : "-");
        table.add(std::move(cells));
    }
    table.print();
}

}  // namespace loom::cli
