// The master of MapReduce: Google's, Hadoop's JobTracker, or its ApplicationMaster with YARN's scheduler.
#include <algorithm>
#include <utility>
#include <vector>

#include "core/base/ranges.h"
#include "core/features/mapreduce/mapreduce_messages.h"
#include "sim/features/mapreduce/mapreduce_assigner.h"
#include "sim/features/mapreduce/mapreduce_board.h"
#include "sim/features/mapreduce/mapreduce_driver.h"
#include "sim/features/mapreduce/mapreduce_files.h"
#include "sim/features/mapreduce/mapreduce_outputs.h"
#include "sim/features/mapreduce/mapreduce_slots.h"
#include "sim/features/mapreduce/mapreduce_speculation.h"
#include "sim/features/mapreduce/mapreduce_submitter.h"
#include "sim/features/mapreduce/mapreduce_workers.h"

namespace loom {

namespace {

// yarn.app.mapreduce.am.job.reduce.preemption.limit: of all slots, that reduces give up at once.
constexpr double kMaxPreemptedReduces = 0.5;

class MapReduceDriver final : public SystemDriver {
public:
    explicit MapReduceDriver(SystemRuntime& runtime)
        : runtime_(runtime),
          board_(runtime),
          slots_(runtime, board_.plan),
          files_(board_),
          workers_(board_, files_,
                   {[this](AttemptId attempt, double spilled) { commit(attempt, spilled); },
                    [this](AttemptId attempt, MapReduceRule rule, Reason reason) { failAttempt(attempt, rule, reason); },
                    [this](AttemptId attempt, std::uint32_t shuffle, const FetchFailure& failure) {
                        if (!outputs_.fetchFailed(attempt, shuffle, failure))
                            failAttempt(attempt, MapReduceRule::fetchGivenUp, Reason::fetchFailed);
                    }}),
          outputs_(board_, workers_, [this](TaskId map) { redo(map); }),
          backups_(board_, workers_, [this](TaskId task) { enqueue(task, Queued::backup); }),
          assigner_(board_, slots_, files_, [this](TaskId task, NodeId node) { launch(task, node); }),
          submitter_(runtime, chain_, [this](std::uint32_t job) { submit(job); }) {}

    void start() override { submitter_.start(); }

    void schedule() override {
        if (!assigner_.assign()) return;
        while (preemptReduces()) assigner_.assign();
        assigner_.explainWaits();
    }

    void attemptFailed(AttemptId attempt, Reason reason) override {
        if (reason == Reason::taskError || reason == Reason::permanentError)
            return failAttempt(attempt, MapReduceRule::attemptFailed, reason);
        kill(attempt, MapReduceRule::killedWithNode, reason);
    }

    void nodeLost(NodeId node, Reason) override {
        files_.forget(node);
        outputs_.lose(node, MapReduceRule::lostWithNode);
        if (node == board_.master) loseMaster();
    }
    void nodeJoined(NodeId) override {}
    void diskLost(NodeId node) override {
        files_.forget(node);
        outputs_.lose(node, MapReduceRule::lostWithDisk);
    }
    [[nodiscard]] Time expiry() const override { return Time::fromSeconds(settings_.expiry); }

    [[nodiscard]] Message waitsFor() const override {
        if (board_.active.empty()) return Message("no job runs: the next waits for its submission or start-up");
        const MapReduceJobState& job = board_.jobs[board_.active.front()];
        const auto count = [&job](MapReduceSide side) {
            return Message("%1 running and %2 waiting", {job.sides[side].running.size(), job.sides[side].queued});
        };
        const Message trouble = files_.trouble();
        return Message("'%1' has %2 maps and %3 reduces, on %4 nodes that take tasks%5",
                       {chain_.jobs[board_.active.front()].name, count(kMapSide), count(kReduceSide), slots_.openNodes(),
                        trouble.empty() ? Message() : Message("; %1", {trouble})});
    }

private:
    using Queued = MapReduceTaskState::Queued;

    void submit(std::uint32_t job) {
        runtime_.job(job, StageChange::submitted);
        runtime_.because(MapReduceRule::jobSubmitted, TaskId(chain_.jobs[job].maps.first), {}, {settings_.jobStartup});
        runtime_.after(Time::fromSeconds(settings_.jobStartup), [this, job] { open(job); });
    }

    void open(std::uint32_t job) {
        const MapReduceJob& row = chain_.jobs[job];
        std::vector<Shuffle>& shuffles = board_.jobs[job].shuffles;
        board_.active.push_back(job);
        for (std::uint32_t s = 0; s < row.mapStages() && row.reduces.count > 0; ++s)
            shuffles.emplace_back(runtime_, chain_.stages[row.stages.first + s].tasks.count, row.reduces.count);
        if (ranges::any_of(shuffles, &Shuffle::isBundled))
            runtime_.because(MapReduceRule::bundled, TaskId(row.reduces.first), {},
                             {static_cast<double>(row.maps.count) * row.reduces.count});
        release(job, kMapSide);
        const double needed = board_.plan.slowStartOf(row);
        for (std::uint32_t r = 0; r < row.reduces.count && needed > 0; ++r)
            runtime_.because(MapReduceRule::slowStart, TaskId(row.reduces.first + r), {},
                             {needed, static_cast<double>(row.maps.count)});
        releaseReduces(job);
        assigner_.open(job);
        backups_.watch(job);
    }

    void release(std::uint32_t job, MapReduceSide side) {
        const MapReduceJob& row = chain_.jobs[job];
        MapReduceSideState& state = board_.jobs[job].sides[side];
        state.queue.emplace(runtime_.platform());
        state.wait = LocalityWait(Time::fromSeconds(settings_.localityWait), Time::fromSeconds(settings_.localityWait));
        for (std::uint32_t s = row.stages.first; s < row.stages.first + row.stages.count; ++s)
            if (chain_.stages[s].side == side) noteStage(s, StageChange::submitted);
        for (std::uint32_t t = 0; t < row.tasks(side).count; ++t) enqueue(TaskId(row.tasks(side).first + t), Queued::first);
    }

    void releaseReduces(std::uint32_t job) {
        const MapReduceJob& row = chain_.jobs[job];
        const auto& [maps, reduces] = board_.jobs[job].sides;
        if (row.reduces.count == 0 || reduces.queue || maps.done < board_.plan.slowStartOf(row)) return;
        runtime_.because(MapReduceRule::reducesReleased, TaskId(row.reduces.first), {},
                         {static_cast<double>(maps.done), static_cast<double>(row.maps.count)});
        release(job, kReduceSide);
    }

    // A stage is submitted anew when maps of it run again.
    void noteStage(std::uint32_t stage, StageChange change) {
        StageRow& row = stages_[stage];
        if (change == StageChange::submitted) ++row.submissions;
        runtime_.stage(KindId(stage), change, row.submissions - 1, chain_.stages[stage].tasks.count - row.done);
    }

    void enqueue(TaskId task, Queued as) {
        if (as == Queued::first) runtime_.ready(task);
        board_.enqueue(task, as, files_.preferred(task));
        if (chain_.stageOf(task).side == kReduceSide) outputs_.needAll(task);
    }

    void launch(TaskId task, NodeId node) {
        const bool backup = board_.dequeue(task) == Queued::backup;
        const AttemptId attempt = workers_.begin(task, node);
        if (backup) board_.tasks[task.index()].backup = attempt;
        board_.sideOf(task).running.insert(attempt);
        slots_.use(node, chain_.stageOf(task).side, 1);
        backups_.review(task);
    }

    void forget(AttemptId attempt) {
        const AttemptFacts& facts = runtime_.facts(attempt);
        board_.sideOf(facts.task).running.erase(attempt);
        slots_.use(facts.node, chain_.stageOf(facts.task).side, -1);
        workers_.forget(attempt);
        outputs_.forget(attempt);
        board_.news = slots_.refresh(facts.node) || board_.news;
    }

    void commit(AttemptId attempt, double spilled) {
        if (!board_.hasMaster()) return runtime_.enter(attempt, AttemptPhase::waiting);
        const AttemptFacts facts = runtime_.facts(attempt);
        const auto age = [this](AttemptId each) { return (runtime_.now() - runtime_.facts(each).begun).seconds(); };
        const std::vector<AttemptId> both = runtime_.runningOf(facts.task);
        MapReduceTaskState& task = board_.tasks[facts.task.index()];
        if (attempt == task.backup) runtime_.because(MapReduceRule::backupWon, facts.task, facts.node, {age(attempt)});
        for (const AttemptId other : both)
            if (other != attempt)
                runtime_.because(MapReduceRule::overtaken, facts.task, runtime_.facts(other).node, {age(other)},
                                 facts.node.value);
        runtime_.commit(attempt);
        for (const AttemptId each : both) forget(each);
        board_.dequeue(facts.task);
        board_.countDone(facts.task, 1);
        MapReduceSideState& side = board_.sideOf(facts.task);
        if (!std::exchange(task.everDone, true)) {
            ++side.timed;
            side.seconds += age(attempt);
        }
        if (spilled > 0) runtime_.gauge(MapReduceGauge::spilled, spilled_ += spilled);

        const std::uint32_t number = chain_.tasks[facts.task.index()].stage;
        const MapReduceStage& stage = chain_.stages[number];
        if (++stages_[number].done == stage.tasks.count) noteStage(number, StageChange::completed);
        if (stage.side != chain_.jobs[stage.job].lastSide()) {
            outputs_.add(facts.task, facts.node);
            releaseReduces(stage.job);
        } else if (side.done == chain_.jobs[stage.job].tasks(stage.side).count) {
            return complete(stage.job);
        }
        backups_.review(facts.task);
    }

    void complete(std::uint32_t job) {
        const MapReduceJob& row = chain_.jobs[job];
        MapReduceJobState& state = board_.jobs[job];
        for (std::uint32_t m = 0; m < row.maps.count && state.sides[kMapSide].done < row.maps.count; ++m) {
            const TaskId map(row.maps.first + m);
            if (runtime_.isCommitted(map)) continue;
            const std::vector<AttemptId> running = runtime_.runningOf(map);
            for (const AttemptId attempt : running) runtime_.because(MapReduceRule::needless, map, runtime_.facts(attempt).node);
            runtime_.drop(map, Reason::notNeeded);
            for (const AttemptId attempt : running) forget(attempt);
            board_.dequeue(map);
        }
        for (std::uint32_t s = row.stages.first; s < row.stages.first + row.stages.count; ++s)
            if (stages_[s].done < chain_.stages[s].tasks.count) noteStage(s, StageChange::completed);
        for (MapReduceSideState& side : state.sides) side.queue.reset();
        std::erase(board_.active, job);
        runtime_.job(job, StageChange::completed);
        submitter_.complete(job);
    }

    // Runs a map again whose output is lost.
    void redo(TaskId map) {
        const std::uint32_t stage = chain_.tasks[map.index()].stage;
        board_.countDone(map, -1);
        if (stages_[stage].done-- == chain_.stages[stage].tasks.count) noteStage(stage, StageChange::submitted);
        retry(map, Reason::outputLost);
    }

    // An attempt is over without a commit.
    void retry(TaskId task, Reason reason) {
        if (runtime_.runningOf(task).empty()) {
            runtime_.again(task, reason, board_.tasks[task.index()].failures);
            enqueue(task, Queued::first);
        }
        backups_.review(task);
    }

    // Ends an attempt through no fault of the task.
    void kill(AttemptId attempt, MapReduceRule rule, Reason reason, std::initializer_list<double> amounts = {}) {
        const AttemptFacts facts = runtime_.facts(attempt);
        runtime_.because(rule, facts.task, facts.node, amounts);
        runtime_.stop(attempt, reason);
        forget(attempt);
        retry(facts.task, reason);
    }

    void failAttempt(AttemptId attempt, MapReduceRule rule, Reason reason) {
        const AttemptFacts facts = runtime_.facts(attempt);
        MapReduceTaskState& task = board_.tasks[facts.task.index()];
        MapReduceJobState& job = board_.jobs[board_.jobOf(facts.task)];
        const double failures = ++task.failures;
        runtime_.because(rule, facts.task, facts.node, {failures, static_cast<double>(settings_.maxAttempts)});
        runtime_.stop(attempt, reason);
        forget(attempt);
        if (task.failures >= settings_.maxAttempts) return giveUp(facts.task, rule);
        task.failedOn.push_back(facts.node);
        if (const bool skipped = board_.skips(facts.task); reason == Reason::permanentError) {
            ++task.badRecords;
            if (!skipped && board_.skips(facts.task))
                runtime_.because(MapReduceRule::skipsRecord, facts.task, {}, {static_cast<double>(task.badRecords)});
        }
        if (++job.failuresOn[facts.node] == settings_.nodeFailures) {
            runtime_.because(MapReduceRule::blacklisted, facts.task, facts.node, {static_cast<double>(settings_.nodeFailures)});
            job.blacklist.push_back(facts.node);
        }
        board_.news = true;
        retry(facts.task, reason);
    }

    void giveUp(TaskId task, MapReduceRule rule) {
        runtime_.because(MapReduceRule::attemptsUsedUp, task, {}, {static_cast<double>(settings_.maxAttempts)});
        noteStage(chain_.tasks[task.index()].stage, StageChange::failed);
        runtime_.job(board_.jobOf(task), StageChange::failed);
        Message cause = Message("by an error of its own");
        if (rule == MapReduceRule::unreadable) cause = Message("since no replica of its input could be read");
        if (rule == MapReduceRule::unwritable) cause = Message("since no replica of its output could be written");
        if (rule == MapReduceRule::fetchGivenUp) cause = Message("since its fetches kept breaking");
        runtime_.fail(Message("task %1 has used up its %2 attempts; the last failed %3",
                              {runtime_.graph().name(task), settings_.maxAttempts, cause}));
    }

    // RMContainerAllocator.preemptReducesIfNeeded. The youngest of those that still fetch go first.
    bool preemptReduces() {
        if (!board_.plan.sharesCores || board_.queued[kMapSide] == 0 || !board_.hasMaster()) return false;
        for (const std::uint32_t job : board_.active) {
            const MapReduceSideState& maps = board_.jobs[job].sides[kMapSide];
            const MapReduceSideState& reduces = board_.jobs[job].sides[kReduceSide];
            if (maps.waiting() == 0 || !maps.running.empty() || reduces.running.empty() || assigner_.hasRoom(job, kMapSide))
                continue;
            const double waiting = maps.waiting();
            const double most = std::min(waiting, kMaxPreemptedReduces * static_cast<double>(slots_.openSlots()));
            std::vector<AttemptId> victims;
            for (auto at = reduces.running.rbegin(); at != reduces.running.rend() && static_cast<double>(victims.size()) < most;
                 ++at)
                if (slots_.isOpen(runtime_.facts(*at).node) && (workers_.fetches(*at) || workers_.hasYetToFetch(*at)))
                    victims.push_back(*at);
            for (const AttemptId victim : victims) kill(victim, MapReduceRule::preempted, Reason::preempted, {waiting});
            if (!victims.empty()) return true;
        }
        return false;
    }

    // A new life reads what is done from the job's history, as MRAppMaster does, and runs on the next node that is open.
    void loseMaster() {
        const NodeId node = std::exchange(board_.master, {});
        if (lives_ == settings_.masterAttempts) {
            runtime_.because(MapReduceRule::masterLost, {}, node, {static_cast<double>(lives_)});
            for (const std::uint32_t job : board_.active) runtime_.job(job, StageChange::failed);
            return runtime_.fail(
                Message("the master was lost with %1, and is not started again", {runtime_.platform().node(node).name}));
        }
        runtime_.because(MapReduceRule::masterRestarts, {}, node,
                         {static_cast<double>(++lives_), static_cast<double>(settings_.masterAttempts), settings_.jobStartup});
        board_.masterAway = true;
        for (const std::uint32_t job : board_.active)
            for (const MapReduceSideState& side : board_.jobs[job].sides)
                while (!side.running.empty()) kill(*side.running.begin(), MapReduceRule::killedWithMaster, Reason::schedulerLost);
        runtime_.after(Time::fromSeconds(settings_.jobStartup), [this, node] {
            const std::size_t nodes = runtime_.platform().nodeCount();
            for (std::size_t step = 1; step <= nodes && !board_.master.valid(); ++step)
                if (const NodeId next((node.index() + step) % nodes); runtime_.nodes().isOpen(next)) board_.master = next;
            board_.masterAway = false;
            board_.news = true;
        });
    }

    struct StageRow {
        std::uint32_t done = 0, submissions = 0;
    };

    SystemRuntime& runtime_;
    MapReduceBoard board_;
    const MapReduceChain& chain_ = board_.chain;
    const MapReduceSettings& settings_ = board_.settings;
    MapReduceSlots slots_;
    MapReduceFiles files_;
    MapReduceWorkers workers_;
    MapReduceOutputs outputs_;
    MapReduceSpeculator backups_;
    MapReduceAssigner assigner_;
    MapReduceSubmitter submitter_;
    std::vector<StageRow> stages_ = std::vector<StageRow>(chain_.stages.size());
    double spilled_ = 0;       // B
    std::uint32_t lives_ = 1;  // attempts of the master
};

}  // namespace

std::unique_ptr<SystemDriver> makeMapReduceDriver(SystemRuntime& runtime) { return std::make_unique<MapReduceDriver>(runtime); }

}  // namespace loom
