#include "sim/session/recorded_runs.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <ranges>
#include <set>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/typed_text.h"
#include "core/base/units.h"
#include "core/import/importer.h"
#include "core/io/text/lines.h"
#include "core/model/graph/graph_measures.h"
#include "core/scenario/input_kind.h"
#include "core/scenario/variation.h"
#include "core/scenario/workload/contention.h"
#include "core/scenario/workload/import_cache.h"
#include "sim/session/session.h"

namespace loom {

namespace {

constexpr double kLeastGrowth = 1.15;  // the busiest moments of two runs on the same workers differ by less

// The machines on which tasks of several cores ran. The record of such tasks does not tell how many cores a machine has.
std::set<std::string_view> machinesOf(const ReplayedRecord& record) {
    const Scenario& scenario = *record.replay->scenario;
    std::set<std::string_view> names;
    if (scenario.recorded != nullptr && !scenario.graph->coreCounts().empty())
        for (const RecordedMachine& machine : scenario.recorded->machines) names.insert(machine.name);
    return names;
}

// Whether tasks waited for the record's workers. If they did not, the most that ran at once only follow from the tasks' times.
// Dependencies that are assumed from the starts alone would hide that waiting.
bool mayLackWorkers(const ReplayedRecord& record) {
    constexpr double kLeastDelay = 1.05;
    const Scenario& scenario = *record.replay->scenario;
    if (!scenario.report.replay || (scenario.report.assumesDependencies() && record.longestWait().second == 0)) return true;
    const TaskGraph& graph = *scenario.graph;
    const auto timeOf = [&](TaskId task) { return graph.work(task) / scenario.platform->node(NodeId(0)).speed; };
    const double before = graph.releases().empty() ? 0 : std::ranges::min(graph.releases());
    return record.replayed() - before > kLeastDelay * criticalPath(graph, timeOf, [](EdgeId) { return 0.0; }).length;
}

// Runs on the same several machines had one cluster, although chance may have kept more of its cores busy in one of them.
bool haveOtherSizes(const std::vector<ReplayedRecord>& records) {
    const auto [fewest, most] = std::ranges::minmax(records, {}, &ReplayedRecord::cores);
    const std::set<std::string_view> machines = machinesOf(most);
    return most.cores() >= kLeastGrowth * fewest.cores() && mayLackWorkers(fewest) &&
           (machines.size() < 2 ||
            ranges::any_of(records, [&](const ReplayedRecord& each) { return machinesOf(each) != machines; }));
}

// The place of the record that is simulated. Of runs on the same workers it is the last. Otherwise it is the fastest of the
// largest, whatever their order, because what else slowed the others would count as contention.
std::size_t simulatedRecordOf(const std::vector<ReplayedRecord>& records) {
    if (!haveOtherSizes(records)) return records.size() - 1;
    const auto rank = [](const ReplayedRecord& record) { return std::pair(record.cores(), -record.recorded()); };
    return static_cast<std::size_t>(std::ranges::max_element(records, {}, rank) - records.begin());
}

Result<RunPtr> simulateRecord(const Result<ScenarioPtr>& scenario, const Progress& progress) {
    RunControl control;
    control.progress.isPartOf(progress);
    Result<RunPtr> run = scenario ? simulate(*scenario, control, {}, RecordDetail::tasks, Baseline::skipped) : scenario.error();
    if (run && !(*run)->complete()) return failure("the replay does not finish");
    return run;
}

Result<ReplayedRecord> replayRecord(const ScenarioFile& file, const std::string& name, ImportCache& imports,
                                    const Progress& progress) {
    const Result<RunPtr> run = simulateRecord(replayOfRecord(file, imports), progress);
    if (!run) return run.error().in(name);
    return ReplayedRecord{name, *run};
}

}  // namespace

bool ReplayedRecord::refutesReplay() const {
    const std::optional<RecordedReplay>& own = replay->scenario->report.replay;
    return !own || !own->hasTests || !own->assumesWorkers;
}

Message ReplayedRecord::misfitSentence() const {
    if (!isMisfit(recorded(), replayed())) return {};
    if (!refutesReplay() && replayed() < recorded())
        return Message(
            "The replay of the record takes %1 instead of %2: the report states neither its workers nor their start-up.",
            {formatDuration(replayed(), 3, recorded()), formatDuration(recorded())});
    if (replayed() < recorded() && replay->scenario->report.replay->failedSeconds > 0)
        return Message(
            "The replay of the record takes %1 instead of %2: it leaves out the failed attempts and any time in a queue.",
            {formatDuration(replayed(), 3, recorded()), formatDuration(recorded())});
    const Message cause(
        "The replay of the record takes %1 instead of %2: %select{the run did more at once than is replayed|its tasks also "
        "waited "
        "for something that is not replayed, such as a queue}3.",
        {formatDuration(replayed(), 3, recorded()), formatDuration(recorded()), replayed() < recorded()});
    return joinSentences({cause, replayed() < recorded() ? longestWaitSentence((recorded() - replayed()) / 2) : Message()});
}

std::pair<TaskId, double> ReplayedRecord::longestWait() const {
    const Scenario& scenario = *replay->scenario;
    std::pair<TaskId, double> longest;
    if (scenario.recorded == nullptr) return longest;
    const RecordedRun& run = *scenario.recorded;
    for (std::size_t i = 0; i < std::min({run.submit.size(), run.start.size(), scenario.graph->taskCount()}); ++i)
        if (const double wait = run.start[i] - run.submit[i]; wait > longest.second) longest = {TaskId(i), wait};
    return longest;
}

Message ReplayedRecord::longestWaitSentence(double least) const {
    const auto [task, wait] = longestWait();
    if (!task.valid() || wait <= least) return {};
    return Message("The longest recorded wait is that of %1, which was queued for %2.",
                   {std::string(replay->scenario->graph->name(task)), formatDuration(wait)});
}

Message misfitOfRecords(const Scenario& scenario, const ReplayedRecord& record) {
    Message replay = record.misfitSentence();
    const std::vector<TaskContention::Record>& runs = scenario.file.taskChanges.contention.runs;
    for (const auto& [cores, time, simulated, leastScale] : runs)
        if (const double least = leastScale * simulated; least > time && isMisfit(time, least))
            return Message(
                "The run of %1 is simulated as %2, although its tasks take as long in all: it had another order, other limits or "
                "other times of single steps. Times "
                "near its size may be too long.",
                {formatDuration(time), formatDuration(least, 3, time)});
    for (const TaskContention::Record& fast : runs)
        for (const TaskContention::Record& slow : runs | std::views::reverse)
            if (fast.cores == slow.cores && fast.time < slow.time && isMisfit(fast.time, slow.time))
                return joinSentences(
                    {replay, Message("Runs on the same workers took %1 and %2, so task times are scaled to their mean.",
                                     {formatDuration(fast.time), formatDuration(slow.time, 3, fast.time)})});
    for (const auto& [cores, time, simulated, leastScale] : runs)
        if (isMisfit(time, simulated))
            return replay.empty() ? Message(
                                        "One slowdown does not fit all runs: it gives %2 for the run of %1, so task times are "
                                        "scaled to match.",
                                        {formatDuration(time), formatDuration(simulated, 3, time)})
                                  : joinSentences({replay, Text("Task times are scaled to match the runs.")});
    return replay;
}

std::optional<ReplayedRecord> replayedRecordOf(const Scenario& scenario, ImportCache& imports, const Progress& progress) {
    if (!scenario.report.isOfOneRun() || scenario.system != nullptr || !scenario.recordedMakespan) return std::nullopt;
    Result<ReplayedRecord> record = replayRecord(scenario.file, scenario.file.name, imports, progress);
    return record ? std::optional(std::move(*record)) : std::nullopt;
}

// The recorded nodes may have more cores than were ever busy.
static std::uint32_t coresOfRecordedNodes(const RecordedReplay& replay) {
    const auto count = [&](const char* key) {
        return replay.platform.find(key) ? finiteNumber(*replay.platform.find(key)).value_or(1) : 1;
    };
    return static_cast<std::uint32_t>(std::max<double>(replay.cores, std::min(count("nodes") * count("cores"), 1e9)));
}

std::uint32_t recordedCores(const Scenario& scenario) {
    double cores = 0;
    if (const std::optional<RecordedReplay>& replay = scenario.report.replay) return replay->cores;
    if (scenario.recorded != nullptr)
        for (const RecordedMachine& machine : scenario.recorded->machines) cores += machine.cores.value_or(0);
    return static_cast<std::uint32_t>(std::min(cores, 1e9));
}

TaskContention::Record recordBeside(const Scenario& scenario) {
    for (const TaskContention::Record& run : scenario.file.taskChanges.contention.runs)
        if (run.cores == scenario.platform->totalCores() && run.time > 0) return run;
    const std::optional<RecordedReplay>& replay = scenario.report.replay;
    return {replay ? coresOfRecordedNodes(*replay) : recordedCores(scenario), scenario.recordedMakespan.value_or(0)};
}

bool isBestCase(const Scenario& scenario, double cores) {
    const std::optional<RecordedReplay>& replay = scenario.report.replay;
    if (!replay || replay->runs > 1 || (replay->hasTests && replay->cores == 1) || scenario.file.taskChanges.contention.cores > 0)
        return false;
    return cores / scenario.requestShare > coresOfRecordedNodes(*replay);
}

Result<JoinedRuns> joinRuns(ScenarioInput first, std::span<const std::string> others, const Overrides& overrides,
                            const Caller& caller, const Progress& progress) {
    constexpr double kMostUnmatched = 0.5, kNoticedUnmatched = 0.05;
    const std::shared_ptr<ImportCache> imports = overrides.imports ? overrides.imports : std::make_shared<ImportCache>();
    std::vector<ScenarioInput> inputs{std::move(first)};
    for (const std::string& path : others) inputs.push_back({path, path, loadScenarioFile(path, imports.get()), {}, imports});
    std::vector<ReplayedRecord> records;
    for (const ScenarioInput& input : inputs) {
        if (!input.file) return input.file.error().in(input.path);
        ScenarioFile file = *input.file;
        if (const Status assumed = applyAssumptions(overrides.assume, file, caller); !assumed) return assumed.error();
        Result<ReplayedRecord> record = replayRecord(file, input.path, *imports, progress);
        if (!record) return record.error();
        records.push_back(std::move(*record));
    }
    const std::size_t base = isWorkloadAlone(*inputs.front().file, inputs.front().path) ? simulatedRecordOf(records) : 0;
    std::rotate(records.begin(), records.begin() + static_cast<std::ptrdiff_t>(base),
                records.begin() + static_cast<std::ptrdiff_t>(base) + 1);
    const auto [fewest, most] = std::ranges::minmax(records, {}, &ReplayedRecord::cores);
    bool differInSize = haveOtherSizes(records);
    // A larger pool keeps more workers busy, too, and says nothing of their number.
    for (const RecordedPool& one : fewest.replay->scenario->report.replay->pools)
        for (const RecordedPool& other : most.replay->scenario->report.replay->pools)
            if (one.name == other.name && one.slotCount != other.slotCount) {
                caller.warn(Message("the pool '%1' has %2 %plural{slot|slots}2 in %3 and %4 in %5",
                                    {one.name, one.slotCount, fewest.name, other.slotCount, most.name}));
                differInSize = differInSize && (one.slotCount >= fewest.cores() || other.slotCount >= most.cores());
            }
    std::vector<ScenarioPtr> replays;
    for (const ReplayedRecord& record : records) {
        replays.push_back(record.replay->scenario);
        const double unmatched = shareOfUnmatchedTasks(*replays.front(), *replays.back());
        const Message differs("%1 % of the tasks of this run and of %2 have no counterpart in the other",
                              {std::lround(100 * unmatched), records.front().name});
        if (unmatched > kMostUnmatched) return failure("is no run of the same job: %1", {differs}).in(record.name);
        if (unmatched > kNoticedUnmatched && differInSize)
            caller.warn(Message("%1: %2, so only the times of its tasks are used", {record.name, differs}));
        if (const Message misfit = record.misfitSentence(); !misfit.empty() && differInSize && replays.size() > 1)
            caller.warn(Message("%1: %2", {record.name, misfit}));
    }
    ScenarioFile learnt = replays.front()->file;
    if (differInSize) learnt.taskChanges.contention = learnContention(replays);
    JoinedRuns joined{std::move(inputs[base]), std::move(records), {}};
    if (learnt.taskChanges.contention.cores == 0) return joined;
    std::vector<TaskContention::Record> runs = learnt.taskChanges.contention.runs;
    for (std::size_t i = 0; i < replays.size(); ++i) {
        learnt.platform = replays[i]->file.platform;
        const Result<RunPtr> run = simulateRecord(resolveScenario(learnt, nullptr, *imports), progress);
        runs[i].simulated = run ? (*run)->totals.lastCommit.seconds() : 0;
        if (shareOfUnmatchedTasks(*replays.front(), *replays[i]) > kNoticedUnmatched || !joined.records[i].refutesReplay())
            runs[i].time = 0;
    }
    stableSort(runs, {}, [](const TaskContention::Record& run) { return std::pair(run.cores, run.time); });
    learnt.taskChanges.contention.runs = std::move(runs);
    const Result<std::string> text = ScenarioVariation(learnt).valueAt("contention");
    if (!text) return text.error();
    joined.contention = "contention=" + *text;
    return joined;
}

Result<double> setupOfRecordedJobs(const std::string& path, const Caller& caller) {
    const Result<ScenarioFile> file = loadScenarioFile(path);
    const Result<ScenarioPtr> scenario = file ? resolveScenario(*file) : file.error();
    if (!scenario) return scenario.error().in(path);
    struct Job {
        double all = 0;
        RecordedStep tests;
    };
    std::map<std::string, Job> jobs;
    const RecordedReplay replay = (*scenario)->report.replay.value_or(RecordedReplay{});
    for (const RecordedStep& step : replay.steps) {
        Job& job = jobs[step.task];
        job.all += step.seconds;
        const auto has = [name = lowerCase(step.name)](const char* word) { return name.find(word) != std::string::npos; };
        if (ranges::any_of(std::array{"test", "jest", "playwright", "cypress", "rspec", "e2e", "tox", "nox"}, has) &&
            ranges::none_of(std::array{"install", "upload", "set up", "setup", "cache", "latest", "report", "build"}, has) &&
            step.seconds > job.tests.seconds)
            job.tests = step;
    }
    std::erase_if(jobs, [](const auto& job) { return job.second.tests.name.empty(); });
    if (jobs.empty())
        return failure("has no job of GitHub Actions with a step whose name tells of tests; state the time instead").in(path);
    // Jobs with other steps of tests, such as a quick check of the docs, are no shards.
    const std::string name =
        std::ranges::max_element(jobs, {}, [](const auto& job) { return job.second.tests.seconds; })->second.tests.name;
    const auto beginning = [](const std::string& text) { return text.substr(0, text.find_first_of("0123456789")); };
    std::vector<double> times;
    for (const auto& [task, job] : jobs)
        if (beginning(job.tests.name) == beginning(name)) times.push_back(job.all - job.tests.seconds);
    std::ranges::sort(times);
    const double median = (times[times.size() / 2] + times[(times.size() - 1) / 2]) / 2;
    caller.warn(
        Message("%1: the set-up is taken to be %2, which %3 %plural{job spends|jobs typically spend}3 outside the step '%4'",
                {path, formatDuration(median), times.size(), name}));
    return median;
}

}  // namespace loom
