#include "include/clusterloom/run.h"
#include "core/trace/workload_figures.h"

#include <utility>

#include "core/api/access.h"
#include "core/trace/held_parts.h"
#include "core/trace/metrics.h"
#include "core/trace/transfer_table.h"

namespace clusterloom {

struct Run::State {
    loom::RunPtr run;
};

namespace {

// Folds the records of one run.
template <class Fold>
void eachRecord(const loom::Run& run, Fold&& fold) {
    for (std::size_t i = 0; i < run.trace->size(); ++i) fold((*run.trace)[i]);
}

}  // namespace

Run::Run(std::shared_ptr<const State> state) : state_(std::move(state)) {}

Run RunAccess::made(loom::RunPtr run) { return Run(std::make_shared<const Run::State>(Run::State{std::move(run)})); }

const loom::RunPtr& RunAccess::inside(const Run& run) { return run.state_->run; }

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
            break;  // a saved run alone can be one
    }
    return Outcome::stuck;
}

std::string Run::failure() const { return state_->run->failure; }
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
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) names.push_back(platform.node(loom::NodeId(n)).name);
    return names;
}

std::vector<std::string> Run::warnings() const { return state_->run->scenario->warnings; }

}  // namespace clusterloom
