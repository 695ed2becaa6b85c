// What a Spark event log says, gathered from its lines; times are milliseconds of an epoch.
#pragma once

#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/result.h"
#include "core/features/readers/case_tally.h"
#include "core/features/readers/table/text_table.h"
#include "core/io/text/text_window.h"

namespace loom {

struct SparkLoggedStage {
    std::vector<std::uint64_t> parents;
    bool submitted = false, completed = false;
    double submission = std::numeric_limits<double>::quiet_NaN();  // ms
    double needed = std::numeric_limits<double>::quiet_NaN();      // ms: when the first job that lists it was submitted
    std::optional<std::uint64_t> data;  // the data set (RDD) whose partitions its tasks compute
    std::vector<std::uint64_t> cached;  // the data sets that it passes through and that are kept in memory
};

struct SparkCachedData {
    double partitions = 0;
    double blocks = 0, blockBytes = 0;  // of all that were seen to be stored, also again
    bool spillsToDisk = false;
};

// One attempt at a task that came to an end.
struct SparkAttempt {
    std::uint64_t stage = 0, stageAttempt = 0, index = 0;
    bool success = false;
    bool resubmitted = false;  // it had ended before, and is logged again because its output was lost
    std::uint32_t executor = TextTable::kNone;  // into SparkLog::executorNames
    double launch = 0, finish = 0;              // ms
    double shuffleWritten = 0, shuffleRead = 0; // B
    double runTime = std::numeric_limits<double>::quiet_NaN();  // ms in the task's own code, with the two below
    double fetchWait = 0, writeTime = 0;                        // ms
    double inputBytes = 0;
    bool missedCache = false;  // it did not find its input in memory, if it looked there
};

struct SparkExecutor {
    std::string host;
    double cores = 0;  // 0 = not stated
    double added = -std::numeric_limits<double>::infinity(), removed = std::numeric_limits<double>::infinity();  // ms
};

struct SparkJob {
    std::uint64_t id = 0;
    double submission = std::numeric_limits<double>::quiet_NaN(), end = std::numeric_limits<double>::quiet_NaN();  // ms
    std::string pool;
    std::vector<std::uint64_t> stages;
};

using LoggedStageAttempt = std::pair<std::uint64_t, std::uint64_t>;  // stage, its attempt
struct SparkStageTimes {
    double submission = std::numeric_limits<double>::quiet_NaN(), completion = std::numeric_limits<double>::quiet_NaN();  // ms
};

struct SparkLog {
    std::string version;
    double begin = std::numeric_limits<double>::quiet_NaN(), end = std::numeric_limits<double>::quiet_NaN();  // of the application
    double firstTime = std::numeric_limits<double>::infinity(), lastTime = -std::numeric_limits<double>::infinity();  // of any event
    double taskCores = 0;  // spark.task.cpus; 0 = not stated
    bool asksForGpus = false;  // spark.task.resource.gpu.amount is set
    std::vector<std::pair<std::string, std::string>> settings;  // those that a replay goes by
    std::vector<SparkJob> jobs;
    std::map<LoggedStageAttempt, SparkStageTimes> stageTimes;
    std::map<std::uint64_t, SparkLoggedStage> stages;  // by id, in any attempt
    std::vector<SparkAttempt> attempts;
    std::uint64_t started = 0;  // attempts
    TextTable executorNames;
    std::vector<SparkExecutor> executors;  // by number in `executorNames`
    std::map<std::uint64_t, SparkCachedData> cached;  // by data set
    double storageMemory = 0;                         // B of an executor; 0 = not stated
    double inputBytes = 0;
    CaseTally brokenLines, longLines, otherEvents, incompleteEnds, speculative, backwards;

    [[nodiscard]] double coresOfTask() const;  // whole, at least 1
    [[nodiscard]] bool isFair() const;         // spark.scheduler.mode
    [[nodiscard]] std::string machineName(std::uint32_t executor) const;
};

// Each job numbers its stages anew. One whose output an earlier job left is skipped, and the stage of the same data set that ran
// stands for it. Refers to the log's stages.
class SparkStagesThatRan {
public:
    explicit SparkStagesThatRan(const SparkLog& log);
    // The stage itself if it ran, or if none stands for it.
    [[nodiscard]] std::uint64_t standingFor(std::uint64_t stage) const;

private:
    const std::map<std::uint64_t, SparkLoggedStage>& stages_;
    std::set<std::uint64_t> ran_;
    std::set<std::pair<std::uint64_t, std::uint64_t>> madeBy_;  // data sets, and the stages that ran for them
};

// Makes every executor hold what ran on it: it is there from its first launch to its last, and one whose cores are not stated has as
// many as it used at once. Gives those.
CaseTally settleExecutors(SparkLog& log);

// Reads a log line by line; a line that is no JSON is counted and passed over. Refuses a text without any event.
Result<SparkLog> readSparkLog(TextWindow& text, std::uint32_t depth, std::uint64_t mostAttempts);

}  // namespace loom
