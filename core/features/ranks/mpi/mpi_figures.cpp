// The metrics and tables of a run under MPI.
#include <algorithm>
#include <cmath>
#include <string>
#include <utility>

#include "core/base/stable_sort.h"
#include "core/features/ranks/mpi/mpi_plan.h"
#include "core/features/ranks/mpi/mpi_tally.h"
#include "core/systems/system_text.h"

namespace loom {

namespace {

const MpiTotals& mpiTotalsOf(const SystemTotals& totals) { return static_cast<const MpiTally&>(*totals.own).ofMpi(); }

// The times of one rank, in seconds.
struct MpiRankTimes {
    double computing = 0, exposed = 0, lateSender = 0, lateReceiver = 0, waiting = 0;
};

MpiRankTimes mpiRankTimesOf(const PhaseSeconds& seconds) {
    const auto in = [&](AttemptPhase phase) { return seconds[static_cast<std::size_t>(phase)]; };
    return {in(AttemptPhase::computing), in(AttemptPhase::sending) + in(AttemptPhase::receiving) + in(AttemptPhase::collective),
            in(AttemptPhase::lateSender), in(AttemptPhase::lateReceiver), in(AttemptPhase::waiting)};
}

// By rank: s that others waited for it.
std::vector<double> mpiBlameOf(const MpiTotals& totals) {
    std::vector<double> blame(totals.ranks.size());
    for (const auto& [ranks, waits] : totals.waits) blame[ranks.first] += waits.sum();
    return blame;
}

// A loaded trace may hold any number here.
template <class Named>
Named namedByAmount(double amount) {
    return static_cast<Named>(static_cast<std::uint8_t>(std::clamp(amount, 0.0, 255.0)));
}

double mpiBusBandwidthOf(const MpiTotals::CollectiveKey& key, double seconds) {
    const auto [kind, algorithm, bytes, ranks] = key;
    return busBandwidth({.kind = namedByAmount<CollectiveKind>(kind), .bytes = bytes},
                        static_cast<std::uint32_t>(std::clamp(ranks, 1.0, 1e9)), seconds);
}

// The efficiencies are those of the POP project (co-design.pop-coe.eu/metrics), over the time in which the job ran.
void addMpiTimeFigures(const SystemTotals& totals, std::vector<Figure>& figures) {
    const auto ranks = static_cast<double>(totals.rankSeconds.size());
    double computing = 0, longest = 0, exposed = 0, late = 0;
    for (const PhaseSeconds& seconds : totals.rankSeconds) {
        const MpiRankTimes times = mpiRankTimesOf(seconds);
        computing += times.computing / ranks;
        longest = std::max(longest, times.computing);
        exposed += times.exposed / ranks;
        late += (times.lateSender + times.lateReceiver + times.waiting) / ranks;
    }
    const GangLedger ledger = gangTotals(totals).ledger;
    const double running = ledger.useful + ledger.repeated;
    figures.insert(figures.end(), {{"exposedSeconds", exposed},
                                   {"lateSeconds", late},
                                   {"loadBalance", longest > 0 ? computing / longest : 0},
                                   {"communicationEfficiency", running > 0 ? longest / running : 0},
                                   {"parallelEfficiency", running > 0 ? computing / running : 0}});
}

void addMpiMessageFigures(const MpiTotals& totals, std::vector<Figure>& figures) {
    MpiTotals::Rank all;
    for (const MpiTotals::Rank& rank : totals.ranks) {
        all.messages += rank.messages;
        all.rendezvous += rank.rendezvous;
        all.hidden += rank.hidden;
    }
    const std::vector<double> blame = mpiBlameOf(totals);
    const auto worst = std::ranges::max_element(blame);
    figures.insert(figures.end(), {{"hiddenSeconds", all.hidden / static_cast<double>(totals.ranks.size())},
                                   {"worstCulprit", static_cast<double>(worst - blame.begin())},
                                   {"culpritSeconds", *worst},
                                   {"messages", std::round(all.messages)},
                                   {"rendezvousMessages", std::round(all.rendezvous)}});
}

// Time and bandwidths are those of a program with one collective, however often it is made; else 0.
void addMpiCollectiveFigures(const MpiTotals& totals, std::vector<Figure>& figures) {
    double count = 0, seconds = 0, algorithm = 0, bus = 0;
    for (const auto& [key, row] : totals.collectives) {
        count += row.count;
        if (totals.collectives.size() > 1) continue;
        seconds = row.seconds / row.count;
        algorithm = algorithmBandwidth(std::get<2>(key), seconds);
        bus = mpiBusBandwidthOf(key, seconds);
    }
    figures.insert(figures.end(), {{"collectives", std::round(count)},
                                   {"collectiveTime", seconds},
                                   {"algorithmBandwidth", algorithm},
                                   {"busBandwidth", bus}});
}

ReportTable mpiRankTable(const MpiPlan& plan, const SystemTotals& totals) {
    ReportTable table = namedTable({"ranks", Text("Ranks")}, {"rank", Text("rank", "mpi")});
    table.joinsEqualRows = true;
    table.addColumns({quantityColumn({"computing", Text("computing")}, Dimension::time),
                      quantityColumn({"exposed", Text("exposed")}, Dimension::time),
                      quantityColumn({"hidden", Text("hidden")}, Dimension::time),
                      quantityColumn({"lateSender", Text("late sender")}, Dimension::time),
                      quantityColumn({"lateReceiver", Text("late receiver")}, Dimension::time),
                      quantityColumn({"waiting", Text("waiting for all")}, Dimension::time),
                      quantityColumn({"blamed", Text("waited for")}, Dimension::time),
                      quantityColumn({"messages", Text("messages")}), quantityColumn({"sent", Text("sent")}, Dimension::bytes)});
    const MpiTotals& own = mpiTotalsOf(totals);
    const std::vector<double> blame = mpiBlameOf(own);
    for (std::uint32_t r = 0; r < plan.ranks(); ++r) {
        const MpiRankTimes times = mpiRankTimesOf(totals.rankSeconds[r]);
        const MpiTotals::Rank& rank = own.ranks[r];
        table.addNamed(std::to_string(r), {times.computing, times.exposed, rank.hidden, times.lateSender, times.lateReceiver,
                                           times.waiting, blame[r], std::round(rank.messages), rank.sentBytes});
    }
    return table;
}

// Lists the longest waits first.
ReportTable mpiLateTable(const MpiTotals& totals) {
    ReportTable table = namedTable({"late", Text("Who kept whom waiting")}, {"late", Text("late rank")});
    table.addColumns({quantityColumn({"waiter", Text("kept waiting")}), quantityColumn({"seconds", Text("for")}, Dimension::time),
                      quantityColumn({"asSender", Text("as sender")}, Dimension::time),
                      quantityColumn({"asReceiver", Text("as receiver")}, Dimension::time),
                      quantityColumn({"asLast", Text("as last of all")}, Dimension::time)});
    std::vector<std::pair<std::pair<std::uint32_t, std::uint32_t>, MpiTotals::Waits>> rows(totals.waits.begin(),
                                                                                           totals.waits.end());
    stableSort(rows, [](const auto& a, const auto& b) { return a.second.sum() > b.second.sum(); });
    for (const auto& [ranks, waits] : rows) {
        table.addNamed(std::to_string(ranks.first),
                       {static_cast<double>(ranks.second), waits.sum(), waits.lateSender, waits.lateReceiver, waits.lateForAll});
    }
    return table;
}

ReportTable mpiCollectiveTable(const MpiTotals& totals) {
    ReportTable table = namedTable({"collectives", Text("Collectives")}, {"collective", Text("collective")});
    table.addColumns({quantityColumn({"ranks", Text("ranks")}), quantityColumn({"bytes", Text("size")}, Dimension::bytes),
                      quantityColumn({"count", Text("made")}), quantityColumn({"simulated", Text("simulated")}, Dimension::time),
                      quantityColumn({"formula", Text("formula")}, Dimension::time),
                      quantityColumn({"busBandwidth", Text("bus bandwidth")}, Dimension::bandwidth)});
    for (const auto& [key, row] : totals.collectives) {
        const auto [kind, algorithm, bytes, ranks] = key;
        const auto& what = collectiveNamesOf(namedByAmount<CollectiveKind>(kind));
        const auto& how = collectiveNamesOf(namedByAmount<CollectiveAlgorithm>(algorithm));
        table.addNamed(std::string(what.name) + ", " + how.name,
                       {ranks, bytes, std::round(row.count), row.seconds / row.count, row.formulaSeconds / row.count,
                        mpiBusBandwidthOf(key, row.seconds / row.count)},
                       Message("%1, %2", {what.title, how.title}));
    }
    return table;
}

}  // namespace

std::vector<Figure> mpiFigures(const MpiPlan& plan, const SystemTotals& totals) {
    std::vector<Figure> all{{"ranks", static_cast<double>(plan.ranks())}};
    if (plan.recordedSeconds) all.push_back({"recordedTime", *plan.recordedSeconds});
    addMpiCollectiveFigures(mpiTotalsOf(totals), all);
    addMpiTimeFigures(totals, all);
    addMpiMessageFigures(mpiTotalsOf(totals), all);
    all.push_back({"reuseError", mpiTotalsOf(totals).reuseError});
    // The gang knows only those simulated steps that were samples.
    const GangTotals run = gangTotals(totals);
    double simulated = plan.steps > 0 ? run.progress - run.repeatedSteps : 0;
    for (const GangStop& stop : run.stops) simulated += plan.steps > 0 ? stop.reached - stop.saved : 0;
    for (Figure& figure : plan.GangPlan::figures(totals)) {
        if (figure.name == "simulatedSteps") figure.value = simulated;
        all.push_back(std::move(figure));
    }
    return all;
}

std::vector<ReportTable> mpiTables(const MpiPlan& plan, const SystemTotals& totals) {
    const MpiTotals& own = mpiTotalsOf(totals);
    std::vector<ReportTable> all{mpiCollectiveTable(own), mpiRankTable(plan, totals), mpiLateTable(own)};
    for (ReportTable& table : plan.GangPlan::tables(totals)) all.push_back(std::move(table));
    return all;
}

}  // namespace loom
