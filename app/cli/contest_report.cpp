#include "app/cli/contest_report.h"

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <numeric>

#include "app/cli/output.h"
#include "core/base/stable_sort.h"
#include "sim/study/contest_json.h"

namespace loom::cli {

namespace {

constexpr std::size_t kMostHeadToHead = 12;

std::string percent(double share) { return std::isfinite(share) ? formatNumber(share * 100, 3) + " %" : kNoFigure; }

std::string times(double ratio) { return std::isfinite(ratio) ? formatNumber(ratio, 4) + "x" : kNoFigure; }
// "+12 % ± 3.4"
std::string differenceText(const PairedDifference& d) {
    return percentDifference(1 + d.mean, 1) + " ± " + formatNumber(d.half95 * 100, 2);
}

// Best mean rank first.
std::vector<std::size_t> inOrder(const std::vector<Standing>& standings) {
    std::vector<std::size_t> order(standings.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    stableSort(order, [&](std::size_t a, std::size_t b) { return standings[a].meanRank < standings[b].meanRank; });
    return order;
}

void printStandings(const Contest& contest, const std::vector<Standing>& standings, const std::vector<std::size_t>& order) {
    Table table({"scheduler", "mean rank", "best in", "vs best", "± 95 %", "worst", "vs bound", "vs first ± 95 %"});
    for (const std::size_t c : order) {
        const Standing& s = standings[c];
        table.add({contest.contestants()[c], formatNumber(s.meanRank, 3), std::to_string(s.best) + " of " + std::to_string(contest.cases().size()),
                   percentDifference(s.meanRatio, 1), percent(s.ratio95), percentDifference(s.worstRatio, 1), times(s.boundRatio),
                   c == order.front() ? "" : differenceText(contest.difference(c, order.front()))});
    }
    table.print();
    std::printf("\nvs best, worst: how much longer than the best of the case (arithmetic mean, largest); vs bound: mean multiple of its lower bound;\n"
                "vs first: the mean difference to the first row, paired by case\n");
    const double apart = contest.criticalDifference();
    if (std::isfinite(apart))
        std::printf("\nmean ranks at least %s apart differ significantly (Nemenyi test, 5 %%)\n", formatNumber(apart, 3).c_str());
}

// Row against column: wins, and the mean difference where it is significant.
void printHeadToHead(const Contest& contest, const std::vector<std::size_t>& order) {
    std::vector<std::string> heading{"wins of row over column"};
    for (const std::size_t c : order) heading.push_back(contest.contestants()[c]);
    Table wins(heading);
    heading[0] = "mean difference ± 95 %";
    Table differences(heading);
    for (const std::size_t a : order) {
        std::vector<std::string> won{contest.contestants()[a]};
        std::vector<std::string> differs = won;
        for (const std::size_t b : order) {
            won.push_back(a == b ? "" : std::to_string(contest.wins(a, b)));
            differs.push_back(a == b ? "" : differenceText(contest.difference(a, b)));
        }
        wins.add(std::move(won));
        differences.add(std::move(differs));
    }
    std::printf("\n");
    wins.print();
    std::printf("\n");
    differences.print();
}

void printProfile(const Contest& contest, const std::vector<std::size_t>& order) {
    std::vector<std::string> heading{"cases within ... of the best"};
    for (const double factor : kProfileFactors) heading.push_back(formatNumber(factor, 3) + "x");
    Table table(heading);
    for (const std::size_t c : order) {
        std::vector<std::string> cells{contest.contestants()[c]};
        for (const double factor : kProfileFactors) cells.push_back(percent(contest.profile(c, factor)));
        table.add(std::move(cells));
    }
    std::printf("\n");
    table.print();
}

}  // namespace

void printContest(const Contest& contest) {
    const std::vector<Standing> standings = contest.standings();
    const std::vector<std::size_t> order = inOrder(standings);
    printStandings(contest, standings, order);
    if (order.size() <= kMostHeadToHead) printHeadToHead(contest, order);
    printProfile(contest, order);
    if (order.size() > kMostHeadToHead)
        std::printf("\nwins and differences of every pair: --json has them; here they stand for at most %zu schedulers\n", kMostHeadToHead);
}

}  // namespace loom::cli
