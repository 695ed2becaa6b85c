// The seam to real work: what a worker thread runs for a task.
#pragma once

#include <atomic>
#include <memory>
#include <string>
#include <vector>

#include "core/base/progress.h"
#include "core/base/result.h"
#include "core/base/spec.h"
#include "core/model/graph/task_graph.h"
#include "sim/real/kernels/kernel_results.h"

namespace loom {

class ImageFeed;
struct ConfirmedCommand;

// What the tasks take on this computer when nothing disturbs them.
struct Calibration {
    // What ran alone to find it. `none`: the kernel's tasks are defined by their processor time.
    enum class Sample : std::uint8_t { none, products, images, savedRun, inputs };
    Sample sample = Sample::none;
    std::uint32_t sampleSize = 0;
    double secondsEach = 0;             // of processor time
    std::uint64_t images = 0;           // that the whole job recognises
    std::vector<double> taskSeconds{};  // by task
    ImageTimes times{};                 // of a sample of images
};

// What a task's attempt produced. Merged by the reducer when the attempt commits; dropped when it does not.
struct KernelOutput {
    std::vector<ItemAnswer> answers;
    std::vector<std::uint64_t> labelCounts;  // by label: what a reducing task counted; empty for other tasks
    std::string error;                       // not empty: the attempt failed
    std::vector<UnreadableImage> unreadable{};
    ImageTimes times{};
    std::vector<ItemRun> runs{};
};

// One per worker thread; used by that thread alone. `run` polls `cancelled` at least every 50 ms and returns early
// (its output is then ignored).
class KernelWorker {
public:
    virtual ~KernelWorker() = default;
    virtual KernelOutput run(TaskId task, const std::atomic<bool>& cancelled) = 0;
};

// A kernel prepared for one workload: loads weights and images once, then makes workers. Thread-safe.
class Kernel {
public:
    virtual ~Kernel() = default;
    [[nodiscard]] virtual std::unique_ptr<KernelWorker> makeWorker() const = 0;
    // Times a sample of the work on the calling thread, for about half a second at most.
    [[nodiscard]] virtual Result<Calibration> calibrate(const Progress& progress) const = 0;
    // Otherwise the processor time of a thread says nothing of its task, and no task may be run again just to time it.
    [[nodiscard]] virtual bool computesOnItsThreads() const { return true; }
    [[nodiscard]] virtual std::vector<std::string> labelNames() const { return {}; }
    [[nodiscard]] virtual std::vector<std::string> files() const { return {}; }
    // How much of the tasks' stated work it does: 1 all, less where all tasks were shrunk alike so that the run stays short, 0 where its
    // work is its own and the stated one says nothing of it.
    [[nodiscard]] virtual double shareOfWork() const { return 0; }
    // Between the kernels of two processes: what this one holds of a data object, as bytes for takeOver() of the other.
    [[nodiscard]] virtual std::string handOver(DataId) const { return {}; }
    virtual void takeOver(const std::string&) const {}
    // Where weights and items came from, in whole sentences.
    [[nodiscard]] virtual Messages notes() const { return {}; }
};

// What a kernel may look at when it is made. `baseFolder` is where relative paths start.
struct KernelSetup {
    std::shared_ptr<const TaskGraph> graph;
    std::string images;
    std::string baseFolder;
    std::uint64_t seed = 1;
    std::uint32_t oneIn = 1;  // only one in so many images, or that part of each task's work
    std::shared_ptr<ImageFeed> feed{};  // told of every recognised image; may be null
    std::shared_ptr<const ConfirmedCommand> command{};  // may be null
};

// spin, matrix, command, inference[model=..., ...].
const std::vector<RegistryEntry>& kernelRegistry();
Result<std::unique_ptr<Kernel>> makeKernel(const Spec& spec, const KernelSetup& setup);

}  // namespace loom
