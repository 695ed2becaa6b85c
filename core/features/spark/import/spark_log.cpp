#include "core/features/spark/import/spark_log.h"

#include <algorithm>
#include <cmath>
#include <iterator>

#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/io/text/json_value.h"
#include "core/io/text/lines.h"
#include "core/io/text/recognise.h"

namespace loom {
namespace {

// A line of a JobStart or StageSubmitted lists every RDD and can be long; none that says something is this long.
constexpr std::size_t kLongestLine = 8u << 20;
constexpr std::size_t kMostStages = 1'000'000;

const std::vector<std::string_view> kWanted = {
    "Bytes Read", "Completion Time", "Event", "Executor ID", "Executor Info", "Finish Time", "Host", "Index", "Input Metrics", "Launch Time",
    "Local Bytes Read", "Parent IDs", "Partition ID", "RDD ID", "RDD Info", "Reason", "Remote Bytes Read", "Shuffle Bytes Written",
    "Shuffle Read Metrics", "Shuffle Write Metrics", "Spark Properties", "Spark Version", "Speculative", "Stage ID", "Stage IDs", "Stage Info",
    "Stage Infos", "Submission Time", "Task End Reason", "Task ID", "Task Info", "Task Metrics", "Timestamp", "Total Cores", "spark.task.cpus",
    "Executor Run Time", "Fetch Wait Time", "Job ID", "Properties", "Shuffle Write Time", "Stage Attempt ID", "spark.scheduler.pool", "spark.task.resource.gpu.amount",
    "Block ID", "Block Manager ID", "Block Updated Info", "Data Read Method", "Disk Size", "Maximum Memory", "Memory Size", "Number of Partitions",
    "Status", "Storage Level", "Updated Blocks", "Use Disk", "Use Memory"};
// Locality waits and speculation are not among them: what they did is in the recorded times.
const std::vector<std::string_view> kReplayedSettings = {"spark.scheduler.mode", "spark.task.maxFailures", "spark.shuffle.service.enabled",
                                                         "spark.network.timeout", "spark.reducer.maxSizeInFlight"};
constexpr std::size_t kLongestSetting = 100;  // bytes

std::uint64_t idOf(const JsonValue& object, const char* key, std::uint64_t absent) {
    const double value = object[key].number().value_or(-1);
    return value >= 0 && value < 9e15 ? static_cast<std::uint64_t>(value) : absent;
}

class Gatherer {
public:
    Gatherer(SparkLog& log, std::uint64_t mostAttempts) : log_(log), mostAttempts_(mostAttempts) {}
    Status take(const JsonValue& event);

private:
    double timeOf(const JsonValue& object, const char* key);
    void stage(const JsonValue& info, bool submitted, bool completed);
    Status taskEnd(const JsonValue& event);
    void block(const std::string& id, const JsonValue& sizes);
    void jobStart(const JsonValue& event);
    void environment(const JsonValue& properties);
    std::uint32_t executorOf(const std::string& id, const std::string& host);

    SparkLog& log_;
    std::uint64_t mostAttempts_;
    std::map<std::uint64_t, std::size_t> jobOfId_;
};

// 0 stands where something has not happened.
double Gatherer::timeOf(const JsonValue& object, const char* key) {
    const double time = object[key].number().value_or(0);
    if (!(time > 0 && time < 9e15)) return std::numeric_limits<double>::quiet_NaN();
    log_.firstTime = std::min(log_.firstTime, time);
    log_.lastTime = std::max(log_.lastTime, time);
    return time;
}

void Gatherer::stage(const JsonValue& info, bool submitted, bool completed) {
    if (!info["Stage ID"].number()) return;
    SparkLoggedStage& stage = log_.stages[idOf(info, "Stage ID", 0)];
    stage.submitted = stage.submitted || submitted;
    stage.completed = stage.completed || completed;
    const double submission = timeOf(info, "Submission Time"), completion = timeOf(info, "Completion Time");
    if (std::isnan(stage.submission)) stage.submission = submission;
    if (submitted) {
        SparkStageTimes& times = log_.stageTimes[{idOf(info, "Stage ID", 0), idOf(info, "Stage Attempt ID", 0)}];
        times = {std::fmin(times.submission, submission), std::fmax(times.completion, completion)};
    }
    // StageInfo.scala lists the stage's own data set first, then what it is made from without a shuffle.
    if (const auto data = info["RDD Info"].firstElement()["RDD ID"].whole()) stage.data = data;
    if (submitted) stage.cached.clear();
    info["RDD Info"].each([&](const JsonValue& data) {
        const std::optional<std::uint64_t> id = data["RDD ID"].whole();
        if (!submitted || !id || !data["Storage Level"]["Use Memory"].isTrue()) return;
        stage.cached.push_back(*id);
        log_.cached[*id].partitions = static_cast<double>(idOf(data, "Number of Partitions", 0));
        log_.cached[*id].spillsToDisk = data["Storage Level"]["Use Disk"].isTrue();
    });
    if (!stage.parents.empty()) return;
    const std::uint64_t own = idOf(info, "Stage ID", 0);
    info["Parent IDs"].each([&](const JsonValue& parent) {
        if (const auto id = parent.whole(); id && *id != own) stage.parents.push_back(*id);
    });
    std::sort(stage.parents.begin(), stage.parents.end());
    stage.parents.erase(std::unique(stage.parents.begin(), stage.parents.end()), stage.parents.end());
}

std::uint32_t Gatherer::executorOf(const std::string& id, const std::string& host) {
    const std::uint32_t number = log_.executorNames.number(id);
    if (number == log_.executors.size()) log_.executors.push_back({host, 0});
    return number;
}

// "rdd_2_35" is a partition of the data set 2.
void Gatherer::block(const std::string& id, const JsonValue& sizes) {
    const double bytes = static_cast<double>(std::max(idOf(sizes, "Memory Size", 0), idOf(sizes, "Disk Size", 0)));
    const std::optional<std::uint64_t> data = id.starts_with("rdd_") ? wholeNumber(id.substr(4, id.find('_', 4) - 4)) : std::nullopt;
    if (!data || bytes == 0) return;
    SparkCachedData& cached = log_.cached[*data];
    ++cached.blocks;
    cached.blockBytes += bytes;
}

Status Gatherer::taskEnd(const JsonValue& event) {
    const JsonValue info = event["Task Info"];
    if (!info || !event["Stage ID"].number()) {
        log_.incompleteEnds.add("");
        return Done{};
    }
    SparkAttempt attempt;
    attempt.stage = idOf(event, "Stage ID", 0);
    attempt.stageAttempt = idOf(event, "Stage Attempt ID", 0);
    log_.stages[attempt.stage].submitted = true;
    // An index counts within one attempt at the stage; a second attempt runs only what was lost, from index 0 again.
    attempt.index = idOf(info, "Partition ID", idOf(info, "Index", idOf(info, "Task ID", 0)));
    attempt.launch = timeOf(info, "Launch Time");
    attempt.finish = timeOf(info, "Finish Time");
    const std::string name = "stage " + std::to_string(attempt.stage) + ", task " + std::to_string(attempt.index);
    if (attempt.finish < attempt.launch) {
        log_.backwards.add(name);
        attempt.finish = std::numeric_limits<double>::quiet_NaN();
    }
    const JsonValue reason = event["Task End Reason"];
    attempt.success = !reason || reason["Reason"].text() == "Success";
    attempt.resubmitted = reason["Reason"].text() == "Resubmitted";
    if (info["Speculative"].isTrue()) log_.speculative.add(name);
    if (const std::string id = info["Executor ID"].text(); !id.empty()) attempt.executor = executorOf(id, info["Host"].text());
    const auto amount = [metrics = event["Task Metrics"]](const char* group, const char* key) {
        return std::max(0.0, metrics[group][key].number().value_or(0));
    };
    attempt.shuffleWritten = amount("Shuffle Write Metrics", "Shuffle Bytes Written");
    attempt.shuffleRead = amount("Shuffle Read Metrics", "Remote Bytes Read") + amount("Shuffle Read Metrics", "Local Bytes Read");
    attempt.runTime = event["Task Metrics"]["Executor Run Time"].number().value_or(attempt.runTime);
    attempt.fetchWait = amount("Shuffle Read Metrics", "Fetch Wait Time");
    attempt.writeTime = amount("Shuffle Write Metrics", "Shuffle Write Time") / 1e6;  // logged in ns
    attempt.inputBytes = amount("Input Metrics", "Bytes Read");
    log_.inputBytes += attempt.inputBytes;
    // Only Spark 1 says from where a task read.
    const std::string source = event["Task Metrics"]["Input Metrics"]["Data Read Method"].text();
    attempt.missedCache = source == "Hadoop" || source == "Disk";
    event["Task Metrics"]["Updated Blocks"].each([&](const JsonValue& each) { block(each["Block ID"].text(), each["Status"]); });
    if (log_.attempts.size() >= mostAttempts_) return failure("more than %1 tasks", {mostAttempts_});
    log_.attempts.push_back(attempt);
    return Done{};
}

void Gatherer::jobStart(const JsonValue& event) {
    SparkJob job;
    job.id = idOf(event, "Job ID", log_.jobs.size());
    job.submission = timeOf(event, "Submission Time");
    job.pool = event["Properties"]["spark.scheduler.pool"].text().substr(0, kLongestSetting);
    event["Stage IDs"].each([&](const JsonValue& id) {
        if (!id.whole()) return;
        job.stages.push_back(*id.whole());
        double& needed = log_.stages[job.stages.back()].needed;
        if (std::isnan(needed) || job.submission < needed) needed = job.submission;
    });
    event["Stage Infos"].each([&](const JsonValue& info) { stage(info, false, false); });
    jobOfId_[job.id] = log_.jobs.size();
    log_.jobs.push_back(std::move(job));
}

void Gatherer::environment(const JsonValue& properties) {
    log_.taskCores = finiteNumber(properties["spark.task.cpus"].text()).value_or(0);
    log_.asksForGpus = !properties["spark.task.resource.gpu.amount"].text().empty();
    log_.settings.clear();
    for (const std::string_view name : kReplayedSettings)
        if (const std::string value = properties[name].text(); !value.empty()) log_.settings.emplace_back(name, value.substr(0, kLongestSetting));
}

Status Gatherer::take(const JsonValue& event) {
    const std::string kind = event["Event"].text();
    (void)timeOf(event, "Timestamp");
    if (kind == "SparkListenerTaskEnd") return taskEnd(event);
    if (kind == "SparkListenerTaskStart") {
        ++log_.started;
    } else if (kind == "SparkListenerLogStart" || kind == "DBCEventLoggingListenerMetadata") {  // the latter on Databricks
        log_.version = event["Spark Version"].text().substr(0, 40);
    } else if (kind == "SparkListenerApplicationStart") {
        log_.begin = timeOf(event, "Timestamp");
    } else if (kind == "SparkListenerApplicationEnd") {
        log_.end = timeOf(event, "Timestamp");
    } else if (kind == "SparkListenerExecutorAdded") {
        const JsonValue info = event["Executor Info"];
        const std::uint32_t executor = executorOf(event["Executor ID"].text(), info["Host"].text());
        if (info) log_.executors[executor].cores = std::max(0.0, info["Total Cores"].number().value_or(0));
        log_.executors[executor].added = std::fmax(log_.executors[executor].added, timeOf(event, "Timestamp"));
    } else if (kind == "SparkListenerJobStart") {
        jobStart(event);
    } else if (kind == "SparkListenerJobEnd") {
        // Its time is none of those by which a log without an end is dated.
        if (const auto job = jobOfId_.find(idOf(event, "Job ID", 0)); job != jobOfId_.end())
            log_.jobs[job->second].end = event["Completion Time"].number().value_or(log_.jobs[job->second].end);
    } else if (kind == "SparkListenerStageSubmitted" || kind == "SparkListenerStageCompleted") {
        stage(event["Stage Info"], true, kind == "SparkListenerStageCompleted");
    } else if (kind == "SparkListenerEnvironmentUpdate") {
        if (const JsonValue properties = event["Spark Properties"]) environment(properties);
    } else {
        if (const std::uint32_t executor = log_.executorNames.find(event["Executor ID"].text()); kind == "SparkListenerExecutorRemoved" && executor != TextTable::kNone)
            log_.executors[executor].removed = std::fmin(log_.executors[executor].removed, timeOf(event, "Timestamp"));
        if (kind == "SparkListenerBlockUpdated") block(event["Block Updated Info"]["Block ID"].text(), event["Block Updated Info"]);
        // In local mode the driver is the only executor.
        if (kind == "SparkListenerBlockManagerAdded" &&
            (log_.storageMemory == 0 || event["Block Manager ID"]["Executor ID"].text().find("driver") == std::string::npos))
            log_.storageMemory = static_cast<double>(idOf(event, "Maximum Memory", 0));
        log_.otherEvents.add(kind);
    }
    return Done{};
}

}  // namespace

double SparkLog::coresOfTask() const { return std::clamp(std::ceil(taskCores), 1.0, 1e6); }

bool SparkLog::isFair() const {
    return ranges::any_of(settings, [](const auto& each) { return each.first == "spark.scheduler.mode" && sameWord(each.second, "fair"); });
}

std::string SparkLog::machineName(std::uint32_t executor) const {
    return "executor " + executorNames.text(executor) + (executors[executor].host.empty() ? "" : " on " + executors[executor].host);
}

SparkStagesThatRan::SparkStagesThatRan(const SparkLog& log) : stages_(log.stages) {
    for (const SparkAttempt& attempt : log.attempts) ran_.insert(attempt.stage);
    for (const auto& [id, stage] : stages_)
        if (stage.data && ran_.contains(id)) madeBy_.insert({*stage.data, id});
}

std::uint64_t SparkStagesThatRan::standingFor(std::uint64_t stage) const {
    if (ran_.contains(stage)) return stage;
    const auto skipped = stages_.find(stage);
    if (skipped == stages_.end() || !skipped->second.data) return stage;
    const auto made = madeBy_.lower_bound({*skipped->second.data, stage});
    return made != madeBy_.begin() && std::prev(made)->first == *skipped->second.data ? std::prev(made)->second : stage;
}

CaseTally settleExecutors(SparkLog& log) {
    std::vector<std::vector<std::pair<double, int>>> changes(log.executors.size());  // of the number of its tasks
    for (const SparkAttempt& attempt : log.attempts) {
        if (attempt.resubmitted || attempt.executor == TextTable::kNone || std::isnan(attempt.finish - attempt.launch)) continue;
        SparkExecutor& executor = log.executors[attempt.executor];
        executor.added = std::min(executor.added, attempt.launch);
        executor.removed = std::max(executor.removed, attempt.launch + 1);
        if (executor.cores > 0) continue;
        // The finish is noted when the result has been read, which may be after the next launch on the same core.
        changes[attempt.executor].emplace_back(attempt.launch, 1);
        changes[attempt.executor].emplace_back(std::fmin(attempt.finish, attempt.launch + attempt.runTime), -1);
    }
    CaseTally inferred;
    for (std::uint32_t e = 0; e < changes.size(); ++e) {
        if (log.executors[e].cores > 0) continue;
        std::sort(changes[e].begin(), changes[e].end());
        int running = 0, most = 1;
        for (const auto& [time, change] : changes[e]) most = std::max(most, running += change);
        log.executors[e].cores = most * log.coresOfTask();
        inferred.add(log.machineName(e));
    }
    return inferred;
}

Result<SparkLog> readSparkLog(TextWindow& text, std::uint32_t depth, std::uint64_t mostAttempts) {
    SparkLog log;
    Gatherer gatherer(log, mostAttempts);
    std::vector<std::string_view> wanted = kWanted;
    wanted.insert(wanted.end(), kReplayedSettings.begin(), kReplayedSettings.end());
    // An SQL event nests two levels for each operator of its query plan, and so goes far deeper than other files.
    constexpr std::uint32_t kDepthFactor = 16;
    JsonPicker picker(std::move(wanted), kDepthFactor * depth);
    std::uint64_t events = 0, number = 0;
    for (TextWindow::Line line; text.nextLine(line, kLongestLine);) {
        ++number;
        if (line.tooLong) log.longLines.add("line " + std::to_string(number));
        if (withoutLeadingBlanks(line.text).empty()) continue;
        const bool whole = picker.read(line.text, true) == JsonPicker::Outcome::whole && picker.value().kind() == JsonKind::object;
        if (!whole || !withoutLeadingBlanks(line.text.substr(picker.end())).empty()) {
            log.brokenLines.add("line " + std::to_string(number));
            continue;
        }
        ++events;
        if (const Status taken = gatherer.take(picker.value()); !taken) return taken.error();
        if (log.stages.size() > kMostStages) return failure("more than %1 stages", {kMostStages});
    }
    if (!text.status()) return text.status().error();
    if (events == 0) return failure("no line of the file is an event");
    return log;
}

}  // namespace loom
