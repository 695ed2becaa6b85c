// The metrics and tables of a run under `ddp` or `parameter-server`. Rates are of the work that was kept, over all the time
// taken.
#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <map>
#include <optional>
#include <string>

#include "core/features/ranks/gang/gang_tally.h"
#include "core/features/training/data_parallel/data_parallel_messages.h"
#include "core/features/training/data_parallel/synchronous_law.h"
#include "core/model/laws/training.h"
#include "core/systems/system_text.h"

namespace loom {

namespace {

constexpr double kNoTrainingCell = std::numeric_limits<double>::quiet_NaN();
constexpr double kLossOfNoLearning = 0.9;  // as a share of the first loss

class DataParallelTally final : public GangTally {
public:
    struct LossPoint {
        double time = 0, updates = 0, loss = 0;
        double accuracy = 0;  // negative if the model has none
    };
    struct Exchange {
        double bytes = 0, ready = 0, seconds = 0;
    };
    struct Worker {
        double applied = 0, staleness = 0;  // the count of its gradients, and the sum over them
        double dropped = 0, waitedFor = 0;
    };

    explicit DataParallelTally(const DataParallelPlan& plan) : GangTally(plan), workers(plan.workers()) {}

    void read(std::size_t index, const Record& record) override {
        GangTally::read(index, record);
        if (record.kind == RecordKind::amountNoted && record.subject < noted_.size())
            noted_[record.subject] = std::isfinite(amountOf(record)) ? amountOf(record) : 0;
        if (record.kind == RecordKind::ruleApplied) hear(static_cast<DataParallelRule>(record.extra), record);
    }

    std::vector<LossPoint> losses;
    std::optional<LossPoint> target;
    bool diverged = false;
    std::map<double, double> staleness;  // the number of gradients with each staleness
    std::vector<Exchange> exchanges;     // the collectives of the first step
    std::vector<Worker> workers;

private:
    void hear(DataParallelRule rule, const Record& record) {
        const LossPoint point{record.time.seconds(), noted_[0], noted_[1], noted_[2]};
        if (rule == DataParallelRule::assessed) losses.push_back(point);
        if (rule == DataParallelRule::diverged) diverged = true;
        if (rule == DataParallelRule::reachedTarget && !target) target = point;
        if (rule == DataParallelRule::exchanged && noted_[0] == static_cast<double>(exchanges.size()))
            exchanges.push_back({noted_[1], noted_[2], noted_[3]});
        if ((rule == DataParallelRule::waitedFor || rule == DataParallelRule::held) && record.b < workers.size())
            ++workers[record.b].waitedFor;
        if (record.subject >= workers.size()) return;
        if (rule == DataParallelRule::dropped) ++workers[record.subject].dropped;
        if (rule != DataParallelRule::applied) return;
        ++staleness[std::max(0.0, noted_[1])];
        ++workers[record.subject].applied;
        workers[record.subject].staleness += noted_[1];
    }

    std::array<double, 4> noted_{};
};

const DataParallelTally& dataParallelTally(const SystemTotals& totals) {
    return static_cast<const DataParallelTally&>(*totals.own);
}

double secondsInPhases(const PhaseSeconds& seconds, std::initializer_list<AttemptPhase> phases) {
    double sum = 0;
    for (const AttemptPhase phase : phases) sum += seconds[static_cast<std::size_t>(phase)];
    return sum;
}

double exposedSecondsOf(const PhaseSeconds& seconds) {
    return secondsInPhases(seconds, {AttemptPhase::collective, AttemptPhase::sending, AttemptPhase::receiving});
}

// Includes the steps that an interruption has undone.
double dataParallelStepsRun(const DataParallelPlan& plan, const DataParallelTally& tally, const GangTotals& run) {
    double applied = 0;
    for (const DataParallelTally::Worker& worker : tally.workers) applied += worker.applied;
    return plan.settings.isSynchronous() ? run.simulatedSteps + run.repeatedSteps : applied / plan.workers();
}

void addTrainingRates(const DataParallelPlan& plan, const SystemTotals& totals, const GangTotals& run, double steps,
                      std::vector<Figure>& all) {
    const auto perSecond = [&](double count) { return run.ledger.taken() > 0 ? count / run.ledger.taken() : 0; };
    const double samples = perSecond(totals.last[static_cast<std::size_t>(DataParallelGauge::samples)]);
    const double gradients = perSecond(totals.last[static_cast<std::size_t>(DataParallelGauge::gradients)]);
    double exposed = 0;
    for (std::uint32_t rank = 0; rank < plan.workers(); ++rank) exposed += exposedSecondsOf(totals.rankSeconds[rank]);
    all.insert(all.end(),
               {{"samplesPerSecond", samples},
                {"gradientsPerSecond", gradients},
                {"updatesPerSecond", plan.settings.isSynchronous() ? perSecond(run.progress) : gradients},
                {"scalingEfficiency", samples / static_cast<double>(plan.batch()) * plan.aloneSeconds() / plan.workers()},
                {"exposedSeconds", steps > 0 ? exposed / plan.workers() / steps : 0}});
    if (plan.costs.peakSeconds > 0) all.push_back({"mfu", samples * plan.costs.peakSeconds / plan.workers()});
}

void addStalenessFigures(const DataParallelPlan& plan, const DataParallelTally& tally, std::vector<Figure>& all) {
    double count = 0, sum = 0;
    for (const auto& [staleness, gradients] : tally.staleness) {
        count += gradients;
        sum += staleness * gradients;
    }
    const double mean = count > 0 ? sum / count : 0;
    if (plan.settings.servers)
        all.insert(all.end(), {{"meanStaleness", mean}, {"mostStaleness", count > 0 ? tally.staleness.rbegin()->first : 0}});
    if (plan.job->learning && plan.job->learning->model == Learning::Model::quadratic)
        all.push_back({"stableRate", laws::staleDescentLimit(mean)});
}

void addLearningFigures(const Learning& learning, const DataParallelTally& tally, std::vector<Figure>& all) {
    const DataParallelTally::LossPoint &first = tally.losses.front(), &last = tally.losses.back();
    all.insert(all.end(), {{"firstLoss", first.loss}, {"finalLoss", last.loss}});
    if (last.accuracy >= 0) all.push_back({"finalAccuracy", last.accuracy});
    all.push_back({"diverged", tally.diverged ? 1.0 : 0.0});
    all.push_back({"learntNothing", last.updates > 0 && last.loss > kLossOfNoLearning * first.loss ? 1.0 : 0.0});
    // A loss that swings ever wider passes the target on its way.
    const bool reached = tally.target && !tally.diverged;
    // Tables leave out a metric that is 0, so either outcome has its own.
    if (learning.targetLoss)
        all.insert(all.end(), {{"reachedTarget", reached ? 1.0 : 0.0}, {"missedTarget", reached ? 0.0 : 1.0}});
    if (reached) all.insert(all.end(), {{"timeToTarget", tally.target->time}, {"updatesToTarget", tally.target->updates}});
}

ReportTable lossTable(const DataParallelTally& tally) {
    ReportTable table = namedTable({"loss", Text("Loss")}, {"assessment", Text("assessment")});
    table.addColumns({quantityColumn({"time", Text("time")}, Dimension::time), quantityColumn({"update", Text("update")}),
                      quantityColumn({"loss", Text("loss")})});
    const bool classifies = tally.losses.front().accuracy >= 0;
    if (classifies) table.columns.push_back(quantityColumn({"accuracy", Text("accuracy", "data-parallel")}));
    for (const DataParallelTally::LossPoint& point : tally.losses) {
        table.addNamed(std::to_string(table.size()), {point.time, point.updates, point.loss});
        if (classifies) table.extendRow({point.accuracy});
    }
    return table;
}

ReportTable stalenessTable(const DataParallelTally& tally) {
    ReportTable table = namedTable({"staleness", Text("Staleness")}, {"staleness", Text("staleness")});
    table.addColumns({quantityColumn({"gradients", Text("gradients")})});
    for (const auto& [staleness, gradients] : tally.staleness) {
        table.addNamed(formatNumber(staleness, 15), {gradients});
    }
    return table;
}

ReportTable bucketTable(const DataParallelPlan& plan, const DataParallelTally& tally) {
    ReportTable table = namedTable({"buckets", Text("Buckets of the first step")}, {"collective", Text("collective")});
    table.addColumns({quantityColumn({"bytes", Text("bytes", "data-parallel")}, Dimension::bytes),
                      quantityColumn({"ready", Text("ready at")}, Dimension::time),
                      quantityColumn({"simulated", Text("simulated")}, Dimension::time),
                      quantityColumn({"formula", Text("formula")}, Dimension::time)});
    const SynchronousLaw law(plan, *plan.platform);
    for (std::size_t index = 0; index < law.program().exchanges.size(); ++index) {
        const Collective& collective = law.program().exchanges[index].collective;
        const DataParallelTally::Exchange seen = index < tally.exchanges.size()
                                                     ? tally.exchanges[index]
                                                     : DataParallelTally::Exchange{0, kNoTrainingCell, kNoTrainingCell};
        table.addNamed(std::to_string(index) + " " + collectiveNamesOf(collective.kind).name + " " +
                           collectiveNamesOf(collective.algorithm).name,
                       {collective.bytes, seen.ready, seen.seconds, law.programLaw().seconds(index)},
                       Message("%1: %2, %3",
                               {index, collectiveNamesOf(collective.kind).title, collectiveNamesOf(collective.algorithm).title}));
    }
    return table;
}

ReportTable dataWorkerTable(const DataParallelPlan& plan, const SystemTotals& totals, const DataParallelTally& tally) {
    ReportTable table = namedTable({"ranks", Text("Workers")}, {"worker", Text("worker")});
    table.joinsEqualRows = true;
    table.addColumns(
        {quantityColumn({"slowness", Text("times slower")}), quantityColumn({"computing", Text("computing")}, Dimension::time),
         quantityColumn({"exposed", Text("exposed communication")}, Dimension::time),
         quantityColumn({"waiting", Text("waiting")}, Dimension::time), quantityColumn({"waitedFor", Text("times waited for")})});
    const bool stale = !plan.settings.isSynchronous(), drops = plan.settings.backups() > 0;
    if (stale) table.columns.push_back(quantityColumn({"gradients", Text("gradients")}));
    if (stale) table.columns.push_back(quantityColumn({"staleness", Text("mean staleness")}));
    if (drops) table.columns.push_back(quantityColumn({"dropped", Text("simulated steps given up")}));
    for (std::uint32_t rank = 0; rank < plan.workers(); ++rank) {
        const PhaseSeconds& seconds = totals.rankSeconds[rank];
        const DataParallelTally::Worker& worker = tally.workers[rank];
        table.addNamed(std::string(plan.graph->name(TaskId(rank))),
                       {plan.slowness(rank, plan.platform->node(plan.rankNodes[rank])),
                        secondsInPhases(seconds, {AttemptPhase::computing, AttemptPhase::forward, AttemptPhase::backward,
                                                  AttemptPhase::updating}),
                        exposedSecondsOf(seconds), secondsInPhases(seconds, {AttemptPhase::waiting}), worker.waitedFor});
        if (stale) table.extendRow({worker.applied, worker.applied > 0 ? worker.staleness / worker.applied : kNoTrainingCell});
        if (drops) table.extendRow({worker.dropped});
    }
    return table;
}

}  // namespace

std::shared_ptr<RecordSink> makeDataParallelTally(const DataParallelPlan& plan) {
    return std::make_shared<DataParallelTally>(plan);
}

std::vector<Figure> dataParallelFigures(const DataParallelPlan& plan, const SystemTotals& totals) {
    const DataParallelTally& seen = dataParallelTally(totals);
    const GangTotals run = seen.totals();
    const double stepsRun = dataParallelStepsRun(plan, seen, run);
    std::vector<Figure> all{{"workers", static_cast<double>(plan.workers())}};
    if (plan.settings.servers) all.push_back({"shards", static_cast<double>(plan.layout.shards())});
    if (plan.costs.zero > 0) all.push_back({"zero", static_cast<double>(plan.costs.zero)});
    if (plan.job->learning && !seen.losses.empty()) addLearningFigures(*plan.job->learning, seen, all);
    addTrainingRates(plan, totals, run, stepsRun, all);
    addStalenessFigures(plan, seen, all);
    for (Figure figure : plan.GangPlan::figures(totals)) {
        // The gang sees no steps where each worker goes its own way.
        if (!plan.settings.isSynchronous() && figure.name == "simulatedSteps") figure.value = stepsRun;
        if (!plan.settings.isSynchronous() && figure.name == "stepSeconds" && stepsRun > 0)
            figure.value = (run.ledger.useful + run.ledger.repeated) / stepsRun;
        all.push_back(std::move(figure));
    }
    return all;
}

std::vector<ReportTable> dataParallelTables(const DataParallelPlan& plan, const SystemTotals& totals) {
    const DataParallelTally& seen = dataParallelTally(totals);
    std::vector<ReportTable> all;
    if (!seen.losses.empty()) all.push_back(lossTable(seen));
    if (!seen.staleness.empty()) all.push_back(stalenessTable(seen));
    if (!plan.settings.servers) all.push_back(bucketTable(plan, seen));
    all.push_back(dataWorkerTable(plan, totals, seen));
    for (ReportTable& table : plan.GangPlan::tables(totals)) all.push_back(std::move(table));
    return all;
}

}  // namespace loom
