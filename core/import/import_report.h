// What an importer did with a file, in sentences: nothing is filled in or left out silently.
#pragma once

#include <optional>
#include <string>
#include <vector>
#include <set>

#include "core/base/message.h"
#include "core/base/spec.h"

namespace loom {

// A part of a task that its record times by itself, such as a step of a CI job.
struct RecordedStep {
    std::string task, name;
    double seconds = 0;
};

// What the tasks of a kind that asks for more have used at most.
struct RecordedUse {
    std::string kind;
    std::uint32_t cores = 0;  // 0 for each of these two: it is not known, or about what was asked for
    double memory = 0;        // B
};

// A pool of Ninja or Airflow.
struct RecordedPool {
    std::string name;
    std::uint64_t slotCount = 0;
    // Each is a task and a slot. A reader numbers each task's slots from 0, and withTurnsInPools() then deals them out.
    std::set<std::pair<std::uint32_t, std::uint32_t>> heldSlots = {};
};

// How a build tool, a test runner or a pipeline ran the tasks of its record.
struct RecordedReplay {
    Spec platform;                // the recorded workers
    std::uint32_t cores = 1;      // the most that were busy at once, or that the tool was given
    bool assumesWorkers = false;  // the file does not tell their number
    std::size_t runs = 1;         // separate runs of a pipeline, which arrive over time
    bool hasTests = false;        // the tasks are test files or suites
    // What would state the dependencies, where they are assumed from the order of the record; else empty.
    Message missingDependencies = {};
    std::string workersOption = {};        // how the tool is given its number of workers: "ninja -j"; may be empty
    std::vector<RecordedStep> steps = {};  // by task, in their order
    std::vector<RecordedUse> uses = {};
    std::vector<RecordedPool> pools = {};
    std::set<std::string, std::less<>> wholeFiles = {};  // the tasks that have several tests
    Message listAdvice = {};  // of tests: how their runner takes a list of the tasks, or why it cannot
    double failedSeconds = 0;  // that the failed attempts ran in all, which are no tasks

    // Greedy, in the order of the recorded starts, which the priorities of one run's tasks hold.
    [[nodiscard]] Spec scheduler() const { return runs == 1 ? Spec{"priority-queue", {{"key", "user"}}} : Spec{"fifo", {}}; }
    // The other order that a what-if tries.
    [[nodiscard]] static Spec longestChainsFirst() { return {"priority-queue", {}}; }
};

struct ImportReport {
    Messages read;     // what was found, as it stands in the file
    Messages assumed;  // what the file leaves out or says twice, and what counts instead
    Messages dropped;  // what was ignored, counted, with a first example
    std::string importer = {};         // its name
    std::optional<Spec> cluster = {};  // the platform of the size that a log of jobs names or needs
    bool hasMixedNodes = false;        // the log tells unlike nodes apart, so it is itself a truer platform than `cluster`
    std::optional<RecordedReplay> replay = {};
    // Only of a recorded run: its file, which may be one of the named folder, and the names of the FilesBeside that it needs.
    std::string path = {};
    std::vector<std::string> filesBeside = {};
    [[nodiscard]] bool isOfOneRun() const { return replay && replay->runs == 1; }
    [[nodiscard]] bool assumesDependencies() const { return replay && !replay->missingDependencies.empty(); }
    [[nodiscard]] bool empty() const { return read.empty() && assumed.empty() && dropped.empty(); }
};

}  // namespace loom
