#include "app/cli/deadline_report.h"

#include <algorithm>
#include <cmath>
#include <vector>

#include <nlohmann/json.hpp>

#include "app/cli/output.h"
#include "core/text/lines.h"
#include "sim/sweep/deadline_figures.h"

namespace loom::cli {

namespace {

DeadlineFigures deadlineFiguresOf(const SweepRow& row, const DeadlineTerms& terms) {
    return deadlineFigures(row.everyMakespan, terms.deadline, row.nodes * terms.price.value_or(0));
}

}  // namespace

Result<std::optional<DeadlineTerms>> readDeadlineTerms(const std::string& deadline, const std::string& price) {
    if (deadline.empty()) return std::optional<DeadlineTerms>();
    const Result<double> time = parseQuantity(deadline, Dimension::time);
    if (!time) return time.error().in("--deadline");
    if (finiteNumber(std::string_view(deadline)))
        reportWarning("--deadline " + deadline + " has no unit and counts as seconds; write " + deadline + "s, " + deadline +
                      "min or " + deadline + "h");
    if (price.empty()) return std::optional(DeadlineTerms{*time});
    const Result<double> money = parseQuantity(price, Dimension::number);
    if (!money) return money.error().in("--price");
    return std::optional(DeadlineTerms{*time, *money});
}

void addDeadlineColumns(nlohmann::ordered_json& rows, const SweepResult& result, const DeadlineTerms& terms) {
    for (std::size_t i = 0; i < result.rows.size(); ++i) {
        const DeadlineFigures figures = deadlineFiguresOf(result.rows[i], terms);
        rows[i]["median"] = figures.median();
        rows[i]["p95"] = figures.done.back();
        rows[i]["inTime"] = figures.share();
        if (terms.price) rows[i]["cost"] = figures.cost;
    }
}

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
