// What the recorded times of a build, a test suite or a pipeline say of how its tool ran the tasks.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/base/message.h"
#include "core/import/import_report.h"
#include "core/import/recorded_run.h"
#include "core/io/fields/function_ref.h"

namespace loom {

// Of one task, in seconds on the file's own clock; NaN = not stated.
struct TaskRecord {
    std::uint32_t machine = RecordedRun::kNoMachine;
    double submit = RecordedRun::kUnknown, start = RecordedRun::kUnknown, finish = RecordedRun::kUnknown;

    [[nodiscard]] bool isTimed() const { return finish >= start; }
    // The finish, moved forward by the rounding of a file that has this resolution (s). It stays after the start.
    [[nodiscard]] double earliestFinish(double resolution) const;
};

// Tasks of which only so many may run at once, whatever workers are free.
struct TaskPool {
    std::string name;
    std::uint64_t slots = 0;                                          // 0: as many as were ever taken at once
    std::vector<std::pair<std::uint32_t, std::uint32_t>> tasks = {};  // each with the slots that it takes
};

// What a reader knows of the run beside the records of its tasks.
struct ToolRun {
    std::uint32_t workers = 0;  // 0: as many as were ever busy at once
    bool assumesWorkers = false;
    double resolution = 0;                      // s by which a task may seem to end after the one that waited for it has begun
    double fixedTime = 0;                       // s outside the tasks, for a file without start times
    std::vector<std::uint32_t> runOfTask = {};  // numbered from 0; empty: the file has one run
    // A clause on what would state the dependencies. Empty if the reader has added them, or if tasks are independent.
    Message missingDependencies = {};
    std::vector<bool> runsWithDependencies = {};  // by run, those for which the reader has added them nevertheless
    bool readsDependencies = false;               // the reader has followed Assumptions::dependencies
    bool hasTests = false;
    std::set<std::string, std::less<>> wholeFiles = {};  // the tasks that have several tests
    bool hasUnorderedRows = false;  // users sort them at will, so tasks that started together are ordered by their names
    // Only of a tool that queues no task while all its workers are idle: the seconds that it may sleep between two tasks on one
    // worker. They are no fixed part.
    std::optional<double> longestSleep = {};
    std::vector<TaskPool> pools = {};
    // All tasks in the order in which the tool prefers them when several are ready. Empty: the order of the recorded starts.
    std::vector<std::uint32_t> preference = {};
    std::string workersOption = {};  // see RecordedReplay for these five
    std::vector<RecordedStep> steps = {};
    std::vector<RecordedUse> uses = {};
    Message listAdvice = {};
    double failedSeconds = 0;
};

struct WeightedInterval {
    double begin = 0, end = 0;  // the end is no part of it
    std::uint32_t weight = 1;
};
struct IntervalOverlap {
    std::uint64_t weight = 0;
    double at = 0;
};
// The greatest sum of the weights of intervals that have a moment in common, and the first such moment.
IntervalOverlap greatestOverlap(const std::vector<WeightedInterval>& intervals);

// How many parents each of so many tasks may be given for one reason. Every simulation walks all pairs, so the last parents to
// end stand for any others.
std::size_t mostParentsOfEach(std::size_t tasks);

class RecordedTimes {
public:
    // `run` must outlive it.
    explicit RecordedTimes(const ToolRun& run) : run_(run) {}

    // Call it for each task, in the order of their numbers. `runtime` may exceed the time between the record's start and finish.
    void add(TaskRecord record, std::uint32_t cores, double runtime);

    [[nodiscard]] std::size_t runCount() const { return tasksOfRun_.size(); }
    [[nodiscard]] std::uint32_t widestTask() const { return widest_; }
    [[nodiscard]] std::uint32_t peakCores() const;
    // The cores that were usually all that tasks could get, as wide tasks leave gaps on nodes. The peak unless there was a queue
    // for most of the run, and the busy cores then stayed on a plateau below the peak.
    [[nodiscard]] std::uint32_t usableCores() const;
    // The first submission or start, or 0.
    [[nodiscard]] double beginning() const;
    // The tasks that have times.
    [[nodiscard]] std::vector<std::uint32_t> byStart() const;
    struct Releases {
        std::vector<double> ofTask;  // the arrival of its run, plus the time in which that run had no task but did not pause
        double pauses = 0;           // s for which runs stood still, as before a retry by hand
    };
    // `elapsed` is what the file declares in all.
    [[nodiscard]] Releases releases(std::optional<double> elapsed) const;
    // Pairs each task with those of its run that had ended when it was submitted, except where other pairs imply that. Returns
    // false if there were too many, so that only the last to end were taken.
    bool forEachEarlierTask(FunctionRef<void(std::uint32_t earlier, std::uint32_t task)> take) const;
    [[nodiscard]] RecordedPool useOf(const TaskPool& pool) const;

private:
    [[nodiscard]] double pausesOf(std::size_t run) const;

    const ToolRun& run_;
    std::vector<TaskRecord> records_;  // by task; one that is timed has a submission, which is not after its start
    std::vector<double> ends_;         // by task: when its worker was free again
    std::vector<WeightedInterval> busy_;
    std::vector<std::vector<std::uint32_t>> tasksOfRun_;  // those that are timed
    std::uint32_t widest_ = 1;
};

}  // namespace loom
