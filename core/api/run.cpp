#include "core/include/clusterloom/run.h"
#include "core/features/studies/rank_metric.h"

#include <algorithm>
#include <filesystem>
#include <mutex>
#include <utility>

#include "core/api/access.h"
#include "core/api/guarded.h"
#include "core/api/run_table.h"
#include "core/features/programs/protocols/drawn/drawn_history.h"
#include "core/files/runfile/run_file.h"
#include "core/results/measures/measures.h"
#include "core/results/trace/held_parts.h"
#include "core/results/trace/metrics/metrics.h"
#include "core/results/trace/metrics/overloaded_link.h"
#include "core/results/trace/metrics/workload_figures.h"
#include "core/results/trace/transfer_table.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/workload/named_files.h"

namespace clusterloom {

struct Run::State {
    State(loom::RunPtr made, RunOrigin from) : run(std::move(made)), origin(std::move(from)) {}

    // What `read` returns of the metrics, which are worked out once.
    template <class Read>
    auto withMeasures(Read&& read) const {
        const std::lock_guard lock(mutex);
        if (!measures) measures = std::make_unique<loom::RunMeasures>(*run);
        return read(*measures);
    }

    loom::RunPtr run;
    RunOrigin origin;
    mutable std::mutex mutex;  // guards what follows
    mutable std::unique_ptr<loom::RunMeasures> measures;
};

namespace {

// Folds the records of one run.
template <class Fold>
void eachRecord(const loom::Run& run, Fold&& fold) {
    for (std::size_t i = 0; i < run.trace->size(); ++i) fold((*run.trace)[i]);
}

Result<Measure> measureCalled(const loom::RunMeasures& measures, std::string_view name) {
    const loom::Run& run = measures.run();
    const loom::Result<loom::MeasureValue> found = measures.value(name);
    const bool exists = found || loom::findMeasure(name) != nullptr;
    const loom::RecordDetail needed = loom::detailToMeasure(*run.scenario, name);
    if (auto lacking = checkRecorded(run, needed, "the metric '" + std::string(name) + "'"); lacking && exists) return *lacking;
    if (!found) return Error{{}, {}, found.error().cause.render({.showsHints = false})};
    return Measure{std::string(name), found->value, loom::unitSymbol(found->unit, *run.scenario, name),
                   found->unit == loom::MeasureUnit::count, loom::RankMetric(std::string(name), run.scenario.get()).prefersMore};
}

std::vector<std::string> namesOfMeasures(const loom::RunMeasures& measures, MeasureChoice choice) {
    std::vector<std::string> names;
    for (const loom::MeasureDef& measure : loom::measureTable())
        if (choice == MeasureChoice::all || measures.listed(measure)) names.emplace_back(measure.name);
    if (choice == MeasureChoice::usual) return names;
    const std::vector<std::string> all = measures.names();  // the table's names and aliases come first
    names.insert(names.end(), all.begin() + std::ssize(loom::measureNames()), all.end());
    return names;
}

}  // namespace

std::optional<Error> checkRecorded(const loom::Run& run, loom::RecordDetail needed, const std::string& what) {
    if (run.detail <= needed) return std::nullopt;
    return Error{
        {},
        {},
        what + " needs the recording '" + loom::wordOf(needed) + "', and this run has '" + loom::wordOf(run.detail) + "'"};
}

Run::Run(std::shared_ptr<const State> state) : state_(std::move(state)) {}

Run RunAccess::made(loom::RunPtr run, RunOrigin origin) {
    std::error_code unknown;
    if (!origin.file.empty()) origin.file = std::filesystem::absolute(origin.file, unknown).string();
    return Run(std::make_shared<const Run::State>(std::move(run), std::move(origin)));
}

const RunOrigin& RunAccess::origin(const Run& run) { return run.state_->origin; }

const loom::RunPtr& RunAccess::inside(const Run& run) { return run.state_->run; }

Result<Run> Run::read(const std::string& path) {
    return guarded(path, [&]() -> Result<Run> {
        const loom::Result<loom::RunPtr> loaded = loom::loadRun(path);
        if (!loaded) return errorOf(loaded.error());
        return RunAccess::made(*loaded, {path});
    });
}

Outcome Run::outcome() const {
    switch (state_->run->outcome) {
        case loom::Outcome::finished:
            return Outcome::finished;
        case loom::Outcome::failed:
            return Outcome::failed;
        case loom::Outcome::timeUp:
            return Outcome::timeUp;
        case loom::Outcome::stopped:
            return Outcome::stopped;
        case loom::Outcome::stuck:
        case loom::Outcome::cancelled:
            break;  // only a saved run can be cancelled
    }
    return Outcome::stuck;
}

std::string Run::failure() const { return state_->run->failure.english(); }
double Run::makespan() const { return state_->run->totals.lastCommit.seconds(); }
std::string Run::fingerprint() const { return loom::fingerprint(*state_->run->trace); }

Metrics Run::metrics() const {
    const loom::Metrics all = loom::computeMetrics(*state_->run);
    Metrics out;
    out.makespan = all.makespan;
    out.utilisation = all.utilisation;
    out.nodeUtilisation = all.nodeUtilisation;
    out.busySeconds = all.busySeconds;
    out.wastedSeconds = all.wastedSeconds;
    out.attempts = all.attempts;
    out.failedAttempts = all.failedAttempts;
    out.transfers = all.transfers;
    out.bytesMoved = all.bytesMoved;
    out.serialSeconds = all.serialSeconds;
    out.speedup = all.speedup;
    out.efficiency = all.efficiency;
    out.criticalPathSeconds = all.criticalPathSeconds;
    out.areaSeconds = all.areaBound;
    out.slr = all.slr;
    out.stoppedAttempts = all.stoppedAttempts;
    out.stoppedSeconds = all.stoppedSeconds;
    out.savePoints = all.savePoints;
    out.restores = all.restores;
    out.restoredSeconds = all.restoredSeconds;
    out.lostSchedulerMessages = all.lostSchedulerMessages;
    return out;
}

std::map<std::string, double> Run::figures() const {
    std::map<std::string, double> out;
    for (const loom::Figure& figure : state_->run->systemFigures) out.emplace(figure.name, figure.value);
    return out;
}

std::vector<std::string> Run::tableNames() const { return tableNamesOf(*state_->run); }

Result<Table> Run::table(std::string_view name) const {
    return guarded({}, [&] { return tableCalled(*state_->run, name); });
}

std::vector<TaskRun> Run::tasks() const {
    const loom::TaskGraph& graph = *state_->run->scenario->graph;
    std::vector<TaskRun> out(graph.taskCount());
    loom::AttemptBegins begins(out.size());
    for (std::uint32_t t = 0; t < out.size(); ++t) {
        out[t].task = TaskId{t};
        out[t].name = graph.name(loom::TaskId(t));
    }
    eachRecord(*state_->run, [&](const loom::Record& record) {
        if (record.kind == loom::RecordKind::computeBegin) {
            begins.begin(record);
            ++out[record.subject].attempts;
        }
        if (record.kind != loom::RecordKind::computeEnd) return;
        TaskRun& task = out[record.subject];
        task.node = NodeId{record.a};
        task.start = begins.of(record).seconds();
        task.finish = record.time.seconds();
    });
    return out;
}

std::vector<Transfer> Run::transfers() const {
    const loom::TaskGraph& graph = *state_->run->scenario->graph;
    std::vector<Transfer> out;
    loom::TransferTable open;  // place in `out`
    eachRecord(*state_->run, [&](const loom::Record& record) {
        if (record.kind == loom::RecordKind::transferBegin) {
            open.insert(record.subject, record.a, record.b, static_cast<std::uint32_t>(out.size()));
            out.push_back({DataId{record.subject}, std::string(graph.dataName(record.data())), NodeId{record.a}, NodeId{record.b},
                           graph.dataBytes(record.data()), record.time.seconds(), state_->run->trace->end().seconds(), false});
        }
        if (record.kind != loom::RecordKind::transferEnd && record.kind != loom::RecordKind::transferLost) return;
        const std::uint32_t* at = open.find(record);
        if (at == nullptr) return;
        out[*at].finish = record.time.seconds();
        out[*at].arrived = record.kind == loom::RecordKind::transferEnd;
        open.erase(record.subject, record.a, record.b);
    });
    return out;
}

std::vector<WorkloadRun> Run::workloads() const {
    std::vector<WorkloadRun> out;
    for (const loom::WorkloadFigures& each : loom::workloadFigures(*state_->run)) {
        const TaskId first{state_->run->scenario->members[out.size()].firstTask};
        out.push_back(
            {each.name, each.scheduler, first, each.tasks, each.submit, each.firstStart, each.end, each.coreSeconds, each.share});
    }
    return out;
}

std::vector<std::string> Run::nodes() const {
    const loom::Platform& platform = *state_->run->scenario->platform;
    std::vector<std::string> names;
    names.reserve(platform.nodeCount());
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) names.push_back(platform.node(loom::NodeId(n)).name);
    return names;
}

std::vector<std::string> Run::warnings() const {
    std::vector<std::string> all = loom::inEnglish(state_->run->scenario->warnings);
    if (const loom::Message sharing = loom::sharingWarning(*state_->run); !sharing.empty()) all.push_back(sharing.english());
    for (const loom::Message& misfit : loom::pictureWarnings(*state_->run)) all.push_back(misfit.english());
    if (state_->origin.file.empty()) return all;
    const loom::Message outside = loom::warningOfFilesOutside(state_->origin.file, loom::namedFiles(*state_->run->scenario));
    if (!outside.empty()) all.push_back("the scenario " + outside.english());
    return all;
}

std::string Run::scheduler() const {
    return state_->origin.scheduler.empty() ? loom::schedulersText(state_->run->scenario->file) : state_->origin.scheduler;
}

Result<Measure> Run::measure(std::string_view name) const {
    return guarded({},
                   [&] { return state_->withMeasures([&](const loom::RunMeasures& all) { return measureCalled(all, name); }); });
}

std::vector<Measure> Run::measures(MeasureChoice choice) const {
    return state_->withMeasures([&](const loom::RunMeasures& all) {
        std::vector<Measure> out;
        for (const std::string& name : namesOfMeasures(all, choice))
            if (Result<Measure> measure = measureCalled(all, name)) out.push_back(std::move(*measure));
        return out;
    });
}

}  // namespace clusterloom
