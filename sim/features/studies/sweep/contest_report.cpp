#include "sim/features/studies/sweep/contest_report.h"

#include <cmath>
#include <numeric>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/units.h"

namespace loom {

namespace {

constexpr std::size_t kMaxHeadToHead = 12;
// The multiples of the best makespan at which performance profiles are read.
constexpr double kProfileFactors[] = {1, 1.01, 1.02, 1.05, 1.1, 1.2, 1.5, 2, 3, 5, 10};

// Places in Contest::contestants(). Programs get them as they were given, and people get the best standing first.
using ContestOrder = std::vector<std::size_t>;

ContestOrder contestantsAsGiven(const Contest& contest) {
    ContestOrder order(contest.contestants().size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    return order;
}

ContestOrder contestantsByRank(const Contest& contest) {
    const std::vector<Standing> standings = contest.standings();
    ContestOrder order = contestantsAsGiven(contest);
    stableSort(order, [&](std::size_t a, std::size_t b) { return standings[a].isAheadOf(standings[b]); });
    return order;
}

// People read "+12 % [+8.7 %, +15.5 %]". The interval is symmetric in the logarithm, so a pair's two cells agree.
ReportCell contestDifferenceCell(const Contest& contest, std::size_t a, std::size_t b) {
    const PairedDifference paired = contest.difference(a, b);
    const double ratio = 1 + paired.mean, factor = std::exp(paired.half95 / ratio);
    const std::string interval = " [" + percentDifference(ratio / factor, 1) + ", " + percentDifference(ratio * factor, 1) + "]";
    return {ReportValue::object(
                {{"mean", paired.mean}, {"ci95", paired.half95}, {"low", ratio / factor - 1}, {"high", ratio * factor - 1}}),
            a == b ? "" : percentDifference(ratio, 1) + interval};
}

ReportCell contestWinsCell(const Contest& contest, std::size_t a, std::size_t b) {
    const std::size_t wins = contest.wins(a, b);
    return {wins, a == b ? "" : std::to_string(wins)};
}

ReportTable standingsInOrder(const Contest& contest, const ContestOrder& order) {
    const NumberFormat excess = [](double ratio) { return percentDifference(ratio, 1); };
    const NumberFormat multiple = [](double ratio) { return std::isfinite(ratio) ? formatNumber(ratio, 4) + "x" : kNoFigure; };
    ReportTable table({{"scheduler", Text("scheduler")},
                       {"meanRank", Text("mean rank"), [](double rank) { return formatNumber(rank, 3); }},
                       {"best", Text("best in")},
                       {"ratioToBest", Text("vs best"), excess},
                       {"ci95", Text("± 95 %"), percentOf},
                       {"worstRatio", Text("worst"), excess},
                       {"ratioToBound", titleIf(contest.metric().isMakespan(), Text("vs bound")), multiple},
                       {"", Text("vs first [95 %]")}});
    if (contest.hasConstraints()) table.columns.push_back({"constraintsMet", Text("deadline and budget met")});
    const std::vector<Standing> standings = contest.standings();
    for (const std::size_t c : order) {
        const Standing& own = standings[c];
        ReportRow row({contest.contestants()[c], own.meanRank,
                       ReportCell(own.best, Message("%1 of %2", {own.best, contest.cases().size()})), own.meanRatio, own.ratio95,
                       own.worstRatio, own.boundRatio, contestDifferenceCell(contest, c, order.front())});
        if (contest.hasConstraints()) row.emplace_back(own.met, Message("%1 of %2", {own.met, contest.cases().size()}));
        table.add(std::move(row));
    }
    return table;
}

// Row against column.
ReportTable headToHeadTable(const Contest& contest, const ContestOrder& order, const Message& corner,
                            ReportCell (*cellOf)(const Contest&, std::size_t, std::size_t)) {
    ReportTable table({{"", corner}});
    for (const std::size_t a : order) {
        table.columns.push_back({"", Message::verbatim(contest.contestants()[a])});
        ReportRow cells{contest.contestants()[a]};
        for (const std::size_t b : order) cells.push_back(cellOf(contest, a, b));
        table.add(std::move(cells));
    }
    return table;
}

ReportTable contestProfileTable(const Contest& contest, const ContestOrder& order) {
    ReportTable table({{"", Text("cases within ... of the best")}});
    for (const double factor : kProfileFactors)
        table.columns.push_back({"", Message::verbatim(formatNumber(factor, 3) + "x"), percentOf});
    for (const std::size_t c : order) {
        ReportRow cells{contest.contestants()[c]};
        for (const double factor : kProfileFactors) cells.emplace_back(contest.profile(c, factor));
        table.add(std::move(cells));
    }
    return table;
}

// A list of lists, without the names in the first column.
ReportValue contestMatrixData(const ReportTable& table) {
    ReportValue matrix = ReportValue::list();
    for (std::size_t r = 0; r < table.size(); ++r) {
        const ReportRow cells = table.row(r);
        ReportValue row = ReportValue::list();
        for (std::size_t c = 1; c < cells.size(); ++c) row.add(cells[c].value());
        matrix.add(std::move(row));
    }
    return matrix;
}

ReportValue contestData(const Contest& contest) {
    ReportTable cases({{"name"}, {"lowerBound"}, {"makespans"}, {"seeds"}, {"values"}});
    for (const ContestCase& one : contest.cases())
        cases.add(
            {one.name, one.lowerBound, one.makespans, one.seeds, contest.metric().isMakespan() ? one.makespans : one.values});
    const ContestOrder order = contestantsAsGiven(contest);
    return ReportValue::object(
        {{"contestants", contest.contestants()},
         {"cases", cases.data()},
         {"standings", standingsInOrder(contest, order).data()},
         {"wins", contestMatrixData(headToHeadTable(contest, order, {}, contestWinsCell))},
         {"differences", contestMatrixData(headToHeadTable(contest, order, {}, contestDifferenceCell))},
         {"profile", ReportValue::object({{"factors", std::vector(std::begin(kProfileFactors), std::end(kProfileFactors))},
                                          {"shares", contestMatrixData(contestProfileTable(contest, order))}})},
         {"criticalDifference", contest.criticalDifference()},
         {"rankBy", contest.metric().name}});
}

}  // namespace

ReportTable contestStandings(const Contest& contest) { return standingsInOrder(contest, contestantsByRank(contest)); }

ReportSection contestSection(const Contest& contest) {
    ReportSection section;
    if (!contest.cases().empty()) section.data["contest"] = contestData(contest);
    if (contest.contestants().size() < 2 || contest.cases().size() < 2) return section;
    const ContestOrder order = contestantsByRank(contest);
    section.table(standingsInOrder(contest, order));
    section.paragraph(
        Message("vs best, worst: how far behind the best of the case in %1 (arithmetic mean, largest);%select{| vs bound: mean "
                "multiple of its lower bound;}2",
                {contest.metric().title, contest.metric().isMakespan()}));
    section.line(Text("vs first: the difference to the first row, as a geometric mean over the cases"));
    if (contest.metric().isBetter(1, 0))
        section.line(
            Text("more is better, so the percentages compare reciprocals: +50 % means that the other has 1.5 times the value"));
    if (contest.hasConstraints())
        section.line(
            Text("a result that misses the deadline or the budget ranks behind all that keep them, and is no gain in 'vs best'; "
                 "those that keep them most often come first"));
    if (ranges::any_of(contest.cases(), [](const ContestCase& one) {
            return ranges::any_of(one.values, [](double value) { return value <= 0; });
        }))
        section.line(
            Text("a result is 0 or less, so the percentages are of results that are raised until the least is a hundredth of "
                 "their range"));
    if (const double apart = contest.criticalDifference(); std::isfinite(apart))
        section.paragraph(
            Message("mean ranks at least %1 apart differ significantly (Nemenyi test, 5 %)", {formatNumber(apart, 3)}));
    if (order.size() <= kMaxHeadToHead) {
        section.table(headToHeadTable(contest, order, Text("wins of row over column"), contestWinsCell));
        section.table(headToHeadTable(contest, order, Text("mean difference [95 %]"), contestDifferenceCell));
    }
    section.table(contestProfileTable(contest, order));
    if (order.size() > kMaxHeadToHead)
        section.paragraph(Message(
            "wins and differences of every pair: --json has them; they are printed for at most %1 schedulers", {kMaxHeadToHead}));
    return section;
}

}  // namespace loom
