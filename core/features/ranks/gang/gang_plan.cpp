#include "core/features/ranks/gang/gang_plan.h"

#include <cmath>
#include <limits>
#include <utility>

#include "core/features/ranks/gang/gang_rules.h"
#include "core/features/ranks/gang/gang_servers.h"
#include "core/features/ranks/gang/gang_tally.h"
#include "core/features/ranks/gang/goodput.h"
#include "core/model/graph/graph_builder.h"
#include "core/systems/system_figures.h"
#include "core/systems/system_text.h"

namespace loom {

namespace {

ReportTable gangLedgerTable(const GangLedger& ledger) {
    ReportTable table = namedTable({"goodput", Text("Time taken")}, {"part", Text("part", "gang")});
    table.addColumns({quantityColumn({"time", Text("time")}, Dimension::time), shareColumn({"share", Text("share")})});
    table.isTrivial = ledger.repeated == 0 && ledger.saving == 0 && ledger.restarting == 0 && ledger.waiting == 0;
    const auto add = [&](const char* name, Text title, double part) {
        table.addNamed(name, {part, ledger.taken() > 0 ? part / ledger.taken() : 0}, title);
    };
    add("useful", Text("useful work"), ledger.useful);
    add("repeated", Text("work done again"), ledger.repeated);
    add("saving", Text("checkpoints", "training"), ledger.saving);
    add("restarting", Text("restarts"), ledger.restarting);
    add("waiting", Text("waiting for a server"), ledger.waiting);
    return table;
}

ReportTable gangStopTable(const std::vector<GangStop>& stops, const Platform& platform) {
    ReportTable table = namedTable({"stops", Text("Interruptions")}, {"node", Text("node")});
    table.addColumns({quantityColumn({"at", Text("at", "gang")}, Dimension::time), quantityColumn({"step", Text("in step")}),
                      quantityColumn({"backTo", Text("back to")}),
                      quantityColumn({"repeated", Text("work lost")}, Dimension::time),
                      quantityColumn({"waiting", Text("waiting")}, Dimension::time),
                      quantityColumn({"restarting", Text("restarting")}, Dimension::time)});
    for (const GangStop& stop : stops) {
        table.addNamed(
            stop.node.index() < platform.nodeCount() ? platform.node(stop.node).name : "-",
            {stop.at.seconds(), stop.reached, stop.saved, stop.cost.repeated, stop.cost.waiting, stop.cost.restarting});
    }
    return table;
}

// The seconds of work between checkpoints. A job that writes none starts over after every interruption.
double gangLawInterval(const GangPlan& plan, double seconds, double mtbf) {
    if (plan.gang.saveRule != GangSaveRule::steps || plan.steps == 0) return gangSaveInterval(plan.gang, mtbf);
    return seconds / static_cast<double>(plan.steps) * static_cast<double>(plan.gang.saveEvery);
}

// A job that continues without some ranks is not interrupted by every crash.
bool countsGangCrashes(const GangPlan& plan) { return plan.minRanks == 0 && !plan.gang.outlivesRanks; }

// The interruptions of the whole job, from `stops` and random crashes together, without checkpoint and restart times.
InterruptionModel gangStopModel(const GangPlan& plan) {
    const double ofStops = plan.gang.stopRate * plan.servers, ofCrashes = countsGangCrashes(plan) ? plan.gang.crashes.rate : 0;
    const double rate = ofStops + ofCrashes;
    InterruptionModel model{.serverMttf = rate > 0 ? 1 / rate : 0, .repair = plan.gang.repair, .spares = plan.spares};
    if (ofCrashes > 0) model.repair = (ofStops * plan.gang.repair + ofCrashes * plan.gang.crashes.repair) / rate;
    if (std::isinf(model.repair)) model.spares.reset();
    return model;
}

void noteGangOmissions(const GangPlan& plan, const InterruptionModel& model, Message& note) {
    const auto add = [&note](const Message& text) { note = joinMessages({note, text}, Text("%1; %2")); };
    if (!countsGangCrashes(plan) && (plan.gang.crashes.rate > 0 || plan.gang.crashes.hasMore))
        add(Message("the formula leaves out the failure plan"));
    else if (plan.gang.crashes.hasMore)
        add(Message("of the failure plan, the formula knows only the rate of random crashes"));
    if (!model.spares) add(Message("nodes fail permanently, and the formula assumes that the spares last"));
}

}  // namespace

Status GangPlan::addRanks(const std::string& systemName, const std::vector<GangRank>& ranks, const SystemInput& input) {
    GraphBuilder builder;
    builder.reserve(ranks.size(), 0);
    TaskAttributes task;
    for (const GangRank& rank : ranks) {
        task.name = rank.name;
        task.kind = rank.kind;
        task.cores = rank.cores;
        task.work = rank.work;
        builder.addTask(task);
        rankNodes.push_back(rank.node);
    }
    Result<TaskGraph> tasks = builder.build();
    if (!tasks) return tasks.error();
    graph = std::make_shared<const TaskGraph>(std::move(*tasks));
    holdsIdleCores = true;
    hasStages = graphShowsJob = false;
    doneTitle = Text("ranks done");
    dependsOnNetwork = dependsOnFailures = true;
    failsNodes = gang.stopRate > 0;
    if (input.setting.crashesOf) gang.crashes = input.setting.crashesOf(rankNodes);
    const GangServers all(input.platform);
    servers = all.countOf(rankNodes);
    spares = gang.spares.value_or(all.count() - servers);
    if (servers + spares <= all.count()) return Done{};
    return failure("%1: the ranks take %2 servers and `spares` asks for %3 more, but the cluster has %4",
                   {systemName, servers, spares, all.count()});
}

std::vector<Figure> GangPlan::figures(const SystemTotals& totals) const {
    const GangTotals run = gangTotals(totals);
    const GangLedger& ledger = run.ledger;
    const auto share = [&](double part, double ofNothing) { return ledger.taken() > 0 ? part / ledger.taken() : ofNothing; };
    const double stepsRun = run.simulatedSteps + run.repeatedSteps;
    const auto stops = static_cast<double>(run.stops.size());
    std::vector<Figure> figures;
    if (steps > 0) figures.push_back({"steps", run.progress});
    figures.insert(figures.end(),
                   {{"simulatedSteps", run.simulatedSteps},
                    {"stepSeconds", stepsRun > 0 ? run.stepSeconds / stepsRun : 0},
                    {"goodput", share(ledger.useful, 1)},
                    {"stops", stops},
                    {"timeBetweenStops", stops > 0 ? (ledger.useful + ledger.repeated + ledger.saving) / stops : 0},
                    {"checkpointInterval", run.saves > 0 ? ledger.useful / run.saves : 0},
                    {"usefulTime", ledger.useful},
                    {"repeatedTime", ledger.repeated},
                    {"savingTime", ledger.saving},
                    {"restartingTime", ledger.restarting},
                    {"waitingTime", ledger.waiting},
                    {"waitingShare", share(ledger.waiting, 0)}});
    return figures;
}

std::vector<ReportTable> GangPlan::tables(const SystemTotals& totals) const {
    const GangTotals run = gangTotals(totals);
    std::vector<ReportTable> tables{gangLedgerTable(run.ledger)};
    if (!run.stops.empty()) tables.push_back(gangStopTable(run.stops, *platform));
    return tables;
}

std::vector<ExpectedFigure> GangPlan::gangLaws(ExpectedFigure makespan, double ownSaves) const {
    const double seconds = makespan.figure.value;
    InterruptionModel model = gangStopModel(*this);
    noteGangOmissions(*this, model, makespan.note);
    const bool isStopped = model.serverMttf > 0;
    const double mtbf = isStopped ? model.serverMttf : std::numeric_limits<double>::infinity();
    const double interval = ownSaves > 0 ? seconds / ownSaves : gangLawInterval(*this, seconds, mtbf);
    const bool saves = ownSaves > 0 || interval < seconds;
    if (!(seconds > 0) || (!isStopped && !saves)) return {std::move(makespan)};
    model.save = saves ? gang.saveBlocks : 0;
    model.restart = gang.detection + gang.restart + (saves ? gang.load : 0);
    model.interval = saves ? interval : seconds;
    const Goodput goodput = goodputOf(model, 1);
    if (!(goodput.useful > 0)) return {std::move(makespan)};
    const char* daly = "Daly, FGCS 2006";
    makespan.figure.value = seconds / goodput.useful;
    makespan.formula = Message("(%1) / goodput", {makespan.formula});
    const double stops = makespan.figure.value * goodput.interruptionsPerSecond;
    std::vector<ExpectedFigure> laws{
        std::move(makespan), {{"goodput", goodput.useful}, Message("τ / ((M + R + W)(e^((τ+δ)/M) − 1))"), daly, Message()}};
    if (saves && ownSaves == 0 && gang.saveRule == GangSaveRule::daly)
        laws.push_back({{"checkpointInterval", interval}, Message("√(2δM)(1 + √(δ/2M)/3 + δ/18M) − δ"), daly, Message()});
    if (!isStopped) return laws;
    laws.push_back({{"stops", stops}, Message("running time / M"), daly, Message()});
    laws.push_back({{"timeBetweenStops", mtbf}, Message("M = 1 / (servers · rate)"), daly, Message()});
    if (model.spares)
        laws.push_back({{"waitingShare", goodput.waiting}, Message("B(spares + 1, repair / (M + R))"), "Erlang 1917", Message()});
    return laws;
}

std::unique_ptr<RuleFold> GangPlan::rules() const { return std::make_unique<GangRules>(*this); }
std::shared_ptr<RecordSink> GangPlan::tally() const { return std::make_shared<GangTally>(*this); }
void GangPlan::amend(SystemTotals& totals) const { static_cast<const GangTally&>(*totals.own).amend(totals); }

std::vector<SystemRemedy> gangRemedies(std::vector<SystemRemedy> own) {
    own.insert(own.end(), {{kShorterTimeout, {{"timeout", "10s"}}},
                           {Text("Hold a server back as a spare"), {{"spares", "1"}}},
                           {Text("Write a checkpoint after every tenth step"), {{"checkpointEvery", "10"}}},
                           {Text("Write checkpoints asynchronously"), {{"checkpointBehind", "true"}}}});
    return own;
}

std::string GangPlan::textInTable(const Figure& figure) const {
    constexpr double kLeastWithPrefix = 1e7;
    const std::string& name = figure.name;
    const bool isShare = name == "goodput" || name == "mfu" || name == "hfu" || name == "bubble" || name.ends_with("Share") ||
                         name.ends_with("Efficiency") || name.ends_with("Balance") || name.ends_with("Error");
    if (!systemMetric(*this, figure).symbol().empty()) return systemFigureText(*this, figure);
    if (isShare) return systemShareText(figure.value);
    if (!(figure.value >= kLeastWithPrefix) || std::isinf(figure.value)) return systemFigureText(*this, figure);
    double value = figure.value;
    for (const char* prefix : {" k", " M", " G"})
        if ((value /= 1000) < 1000) return formatNumber(value, 4) + prefix;
    return formatNumber(value / 1000, 4) + " T";
}

bool GangPlan::isInTable(const Figure& figure, std::span<const Figure> all) const {
    if (figure.name == "worstCulprit") return figureValue(all, "culpritSeconds") > 0;  // the number of a rank, which may be 0
    if ((figure.name == "goodput" || figure.name == "usefulTime") && figureValue(all, "goodput") == 1) return false;
    return SystemPlan::isInTable(figure, all);
}

Message GangPlan::titleInTable(const std::string& name) const {
    for (std::size_t phase = 0; phase < kAttemptPhases; ++phase)
        if (const TitledKey& words = attemptPhaseText(static_cast<AttemptPhase>(phase));
            name == words.name + std::string("Seconds"))
            return Message("all ranks: %1", {words.title});
    return SystemPlan::titleInTable(name);
}

}  // namespace loom
