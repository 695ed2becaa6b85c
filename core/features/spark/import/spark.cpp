// Spark event logs: stages of independent tasks, where a stage waits for all tasks of the stages it reads from. What a job needs
// is there from its submission on; of two jobs that need one stage the first makes it run (DAGScheduler.scala).
#include <algorithm>
#include <cmath>
#include <memory>

#include "core/base/stable_sort.h"
#include "core/base/units.h"
#include "core/features/dataflow/model/explicit_graph.h"
#include "core/features/dataflow/workload/dataflow_fields.h"
#include "core/features/spark/import/rolled_log.h"
#include "core/features/spark/import/spark_log.h"
#include "core/features/spark/import/spark_replay.h"
#include "core/features/readers/workload_draft.h"
#include "core/io/text/recognise.h"
#include "core/io/text/text_window.h"

namespace loom {
namespace {

Result<SystemJob> jobOfSparkLog(const DataflowSpec& spec, const Messages& warnings) {
    const JobForm<Dataflow>::Made flow = makeDataflow(spec);
    if (!flow) return flow.error();
    SystemJob job = jobOfDataflow(JobForm<Dataflow>(*flow));
    job.warnings = warnings;
    job.describe = [](const SystemJob& made) { return describeDataflow((*made.get<Dataflow>())->spec); };
    // A run ends with its last job; the application went on.
    job.recordedMakespan = 0;
    for (const DataflowAction& action : (*flow)->actions)
        if (action.recorded) job.recordedMakespan = std::max(*job.recordedMakespan, action.recorded->lastTask);
    return job;
}

// Beyond this many dependencies between two stages, or between all, a task without work stands between two stages.
constexpr std::uint64_t kMaxSparkPairs = 1'000'000, kMaxSparkPairsInAll = 4'000'000;

constexpr Text kUnfinishedSparkLog("the log stops before the application ended; its last event counts as the end");

class SparkJudge {
public:
    SparkJudge(SparkLog log, WorkloadDraft& draft) : log_(std::move(log)), draft_(draft) {}

    Status fill() {
        span();
        for (const SparkExecutor& executor : log_.executors) statedCores_ += executor.cores;
        coreless_ = settleExecutors(log_);
        addDataflow();
        chooseAttempts();
        if (log_.attempts.empty()) return failure("no task of the log has ended");
        addTasks();
        connectStages();
        say();
        return Done{};
    }

private:
    struct Rows {
        std::uint32_t first = 0, count = 0;  // tasks of a stage, consecutive
        double written = 0, read = 0;        // B
    };

    void span();
    void addDataflow();
    void chooseAttempts();
    void addTasks();
    void connectStages();
    [[nodiscard]] double releaseOf(const SparkLoggedStage& stage) const;
    void connect(std::uint64_t fromStage, std::uint64_t toStage);
    void say();

    SparkLog log_;
    WorkloadDraft& draft_;
    std::map<std::uint64_t, Rows> rows_;  // by stage
    std::map<std::uint64_t, std::uint32_t> readers_;  // stages that read from a stage
    double begin_ = 0;                    // of the run, ms
    double wall_ = 0, taskSeconds_ = 0;  // s; of all attempts
    CaseTally again_, failed_, skippedParents_, barriers_, coreless_;
    double statedCores_ = 0;
    std::uint64_t ends_ = 0, pairs_ = 0;
};

void SparkJudge::span() {
    const double begin = std::isnan(log_.begin) ? log_.firstTime : log_.begin;
    const double end = std::isnan(log_.end) ? log_.lastTime : log_.end;
    if (!std::isfinite(begin) || !std::isfinite(end)) return;
    begin_ = begin;
    wall_ = std::max(0.0, end - begin) / 1000;
    draft_.declareSpan(begin / 1000, wall_);
    if (std::isnan(log_.end))
        draft_.tellAssumed(kUnfinishedSparkLog);
}

void SparkJudge::addDataflow() {
    Messages warnings;
    DataflowSpec dataflow = dataflowOfLog(log_, begin_, warnings);
    if (std::isnan(log_.end)) warnings.emplace_back(kUnfinishedSparkLog);
    if (draft_.assume().sizeFactor != 1)
        warnings.push_back(Message("sizeFactor is not used under a system, which takes the log's own sizes"));
    if (log_.asksForGpus) {
        draft_.ignoreKey("spark.task.resource.gpu.amount");
        warnings.push_back(Message("the tasks ask for GPUs, which are not modelled: only cores limit how many run at once"));
    }
    if (dataflow.datasets.empty()) return;
    if (dataflow.recorded && dataflow.recorded->cluster) draft_.setExecutors(dataflow.recorded->cluster->executors, dataflow.recorded->cluster->cores);
    Message withoutSystem;
    if (dataflow.actions.size() > 1)
        withoutSystem = Text("the jobs of this log keep their recorded submission times; to predict another cluster, use the system "
                             "'spark', under which each job follows the earlier ones");
    draft_.setJob([spec = std::make_shared<const DataflowSpec>(std::move(dataflow)), warnings] { return jobOfSparkLog(*spec, warnings); }, std::move(withoutSystem));
}

// Of several attempts at a task the first that succeeded is the task; one that never succeeded counts with its last attempt.
void SparkJudge::chooseAttempts() {
    std::vector<SparkAttempt>& attempts = log_.attempts;
    ends_ = attempts.size();
    stableSort(attempts, [](const SparkAttempt& a, const SparkAttempt& b) {
        return std::pair(a.stage, a.index) < std::pair(b.stage, b.index);
    });
    std::size_t kept = 0;
    for (std::size_t i = 0; i < attempts.size(); ++i) {
        const SparkAttempt attempt = attempts[i];
        if (!std::isnan(attempt.finish - attempt.launch)) taskSeconds_ += (attempt.finish - attempt.launch) / 1000;
        const bool fresh = kept == 0 || attempts[kept - 1].stage != attempt.stage || attempts[kept - 1].index != attempt.index;
        const std::string name = "stage " + std::to_string(attempt.stage) + ", task " + std::to_string(attempt.index);
        if (fresh) {
            attempts[kept++] = attempt;
            continue;
        }
        again_.add(name);
        if (!attempts[kept - 1].success) attempts[kept - 1] = attempt;
    }
    attempts.resize(kept);
    for (const SparkAttempt& attempt : attempts)
        if (!attempt.success) failed_.add("stage " + std::to_string(attempt.stage) + ", task " + std::to_string(attempt.index));
}

// ms. A log whose beginning is missing says of some jobs only when their stages were submitted: those that read from others were
// submitted late for their sake.
double SparkJudge::releaseOf(const SparkLoggedStage& stage) const {
    return std::isnan(stage.needed) && stage.parents.empty() ? stage.submission : stage.needed;
}

void SparkJudge::addTasks() {
    for (std::uint32_t e = 0; e < log_.executors.size(); ++e) draft_.machine(log_.machineName(e)).cores = log_.executors[e].cores;
    for (const SparkAttempt& attempt : log_.attempts) {
        const std::string stage = "stage" + std::to_string(attempt.stage);
        const std::string name = stage + ".task" + std::to_string(attempt.index);
        DraftTask task;
        task.name = name;
        task.kind = stage;
        const double duration = (attempt.finish - attempt.launch) / 1000;
        if (!std::isnan(duration)) task.runtime = duration;
        task.cores = std::max(1.0, log_.taskCores);
        task.release = (releaseOf(log_.stages[attempt.stage]) - begin_) / 1000;
        const std::uint32_t number = draft_.addTask(task);
        if (draft_.failed()) return;
        TaskRecord record;
        record.machine = attempt.executor;  // machines are numbered as executors are
        record.submit = (log_.stages[attempt.stage].submission - begin_) / 1000;
        record.start = (attempt.launch - begin_) / 1000;
        record.finish = (attempt.finish - begin_) / 1000;
        draft_.record(number, record);
        Rows& rows = rows_[attempt.stage];
        if (rows.count++ == 0) rows.first = number;
        rows.written += attempt.shuffleWritten;
        rows.read += attempt.shuffleRead;
    }
}

void SparkJudge::connectStages() {
    const SparkStagesThatRan stages(log_);
    std::vector<std::pair<std::uint64_t, std::uint64_t>> pairs;
    for (const auto& [id, stage] : log_.stages) {
        if (!rows_.contains(id)) continue;
        const std::size_t first = pairs.size();
        for (const std::uint64_t parent : stage.parents) {
            const std::uint64_t ran = stages.standingFor(parent);
            if (rows_.contains(ran) && ran != id) pairs.emplace_back(ran, id);
            else skippedParents_.add("stage " + std::to_string(parent));
        }
        std::sort(pairs.begin() + static_cast<std::ptrdiff_t>(first), pairs.end());
        pairs.erase(std::unique(pairs.begin() + static_cast<std::ptrdiff_t>(first), pairs.end()), pairs.end());
    }
    for (const auto& [parent, id] : pairs) ++readers_[parent];
    for (const auto& [parent, id] : pairs)
        if (!draft_.failed()) connect(parent, id);
}

// What a task wrote goes to the tasks of the next stage in proportion to what they read; evenly if the log does not say.
void SparkJudge::connect(std::uint64_t fromStage, std::uint64_t toStage) {
    const Rows& from = rows_[fromStage];
    const Rows& to = rows_[toStage];
    const std::string pair = "stage" + std::to_string(fromStage) + " -> stage" + std::to_string(toStage);
    const std::uint64_t pairs = std::uint64_t{from.count} * to.count;
    pairs_ += pairs;
    if (pairs > kMaxSparkPairs || pairs_ > kMaxSparkPairsInAll) {
        barriers_.add(pair);
        DraftTask barrier;
        barrier.name = pair;
        barrier.kind = "barrier";
        barrier.work = 0;
        barrier.cores = 1;
        const std::uint32_t middle = draft_.addTask(barrier);
        for (std::uint32_t t = 0; t < from.count; ++t) draft_.addEdge(from.first + t, middle);
        for (std::uint32_t t = 0; t < to.count; ++t) draft_.addEdge(middle, to.first + t);
        return;
    }
    // A stage that is read twice sent its output to each reader; an even share is the best that can be told.
    const double readers = std::max(1u, readers_[fromStage]);
    for (std::uint32_t f = 0; f < from.count; ++f) {
        const double written = log_.attempts[from.first + f].shuffleWritten / readers;
        for (std::uint32_t t = 0; t < to.count && !draft_.failed(); ++t) {
            const double share = to.read > 0 ? log_.attempts[to.first + t].shuffleRead / to.read : 1.0 / to.count;
            const double bytes = std::floor(written * share);
            if (bytes > 0)
                draft_.addEdge(from.first + f, to.first + t, bytes);
            else
                draft_.addEdge(from.first + f, to.first + t);
        }
    }
}

void SparkJudge::say() {
    std::uint64_t completed = 0, submitted = 0, edges = 0;
    CaseTally skipped;
    for (const auto& [id, stage] : log_.stages) {
        submitted += stage.submitted ? 1 : 0;
        completed += stage.completed ? 1 : 0;
        edges += stage.submitted ? stage.parents.size() : 0;
        if (!stage.submitted) skipped.add("stage " + std::to_string(id));
    }
    draft_.fact("jobs", static_cast<double>(log_.jobs.size()));
    draft_.fact("stages", static_cast<double>(submitted));
    draft_.fact("stagesCompleted", static_cast<double>(completed));
    draft_.fact("stageEdges", static_cast<double>(edges));
    draft_.fact("stagesSkipped", static_cast<double>(skipped.count()));
    draft_.fact("taskEnds", static_cast<double>(ends_));
    draft_.fact("taskSeconds", taskSeconds_);
    draft_.fact("executors", static_cast<double>(log_.executors.size()));
    if (statedCores_ > 0) draft_.fact("cores", statedCores_);  // old logs and local ones do not say
    draft_.fact("wall", wall_);
    const auto tell = [&](void (WorkloadDraft::*how)(Message), const CaseTally& cases, const Text& pattern) {
        if (cases.count() > 0) (draft_.*how)(cases.line(pattern));
    };
    tell(&WorkloadDraft::tellRead, skipped,
         Text("%1 %plural{stage was skipped: its output was|stages were skipped: their outputs were}1 there already"));
    tell(&WorkloadDraft::tellRead, log_.otherEvents, Text("%1 %plural{event says|events say}1 nothing of tasks"));
    tell(&WorkloadDraft::tellRead, log_.speculative, Text("%1 %plural{attempt was|attempts were}1 speculative"));
    tell(&WorkloadDraft::tellRead, coreless_,
         Text("%1 %plural{executor states no cores and has as many as it|executors state no cores and have as many as they}1 "
              "used at once"));
    tell(&WorkloadDraft::tellRead, again_,
         Text("%1 %plural{attempt besides the one that counts|attempts besides those that count}1"));
    if (log_.inputBytes > 0)
        draft_.tellRead(Message("%1 were read from storage; these reads are part of the runtimes",
                                {formatQuantity(log_.inputBytes, Dimension::bytes)}));
    tell(&WorkloadDraft::tellAssumed, barriers_,
         Text("%1 %plural{shuffle is too wide for single dependencies; a task without work stands between its stages, and "
              "its|shuffles are too wide for single dependencies; tasks without work stand between their stages, and their}1 "
              "bytes are not moved"));
    tell(&WorkloadDraft::tellAssumed, failed_,
         Text("%1 %plural{task never succeeded and counts with its last attempt|tasks never succeeded and count with their last "
              "attempts}1"));
    tell(&WorkloadDraft::tellAssumed, log_.backwards,
         Text("%1 %plural{task ends before it begins: its runtime is|tasks end before they begin: their runtimes are}1 unknown"));
    tell(&WorkloadDraft::tellDropped, skippedParents_,
         Text("%1 %plural{dependency on a stage that did not run is|dependencies on stages that did not run are}1 ignored"));
    tell(&WorkloadDraft::tellDropped, log_.brokenLines,
         Text("%1 %plural{line is no complete JSON and is|lines are no complete JSON and are}1 ignored"));
    tell(&WorkloadDraft::tellDropped, log_.longLines,
         Text("%1 %plural{line is longer than 8 MB and is|lines are longer than 8 MB and are}1 ignored"));
    tell(&WorkloadDraft::tellDropped, log_.incompleteEnds,
         Text("%1 %plural{end of a task names neither task nor stage and is|ends of tasks name neither task nor stage and are}1 "
              "ignored"));
    // Spark numbers its jobs from 0, and compaction discards those that have ended (monitoring.md of Spark).
    if (const auto first = std::ranges::min_element(log_.jobs, {}, &SparkJob::id); first != log_.jobs.end() && first->id > 0)
        draft_.tellDropped(Message(
            "the log begins with job %1; the earlier jobs are missing, because it was compacted or is one part of a rolled log",
            {first->id}));
    if (const std::uint64_t ended = ends_ + log_.incompleteEnds.count(); log_.started > ended)
        draft_.tellDropped(Message("attempts that had not ended when the log stopped are ignored: %1", {log_.started - ended}));
}

// Writers differ in blanks, and a rolled log may begin with any event.
bool looksLikeSpark(std::string_view content) {
    for (const std::string_view line : firstLines(content, 5)) {
        if (firstTopLevelKey(line.substr(0, 65536), {"Event"}).empty()) continue;
        if (line.substr(0, 65536).find("SparkListener") != std::string_view::npos) return true;
    }
    return false;
}

Status importSpark(TextWindow& text, WorkloadDraft& draft) {
    Result<SparkLog> log = readSparkLog(text, draft.limits().depth, draft.limits().tasks);
    if (!log) return log.error();
    if (!log->version.empty()) draft.setFormat("Spark event log of Spark " + log->version);
    return SparkJudge(std::move(*log), draft).fill();
}

}  // namespace

const WorkloadImporter kSparkImporter{.name = "Spark event log", .recognises = looksLikeSpark, .parse = byDraft<importSpark>, .streams = true, .namesWorkers = true, .outgrowsPlatforms = true};

}  // namespace loom
