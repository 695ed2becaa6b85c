// Kernels that may run on cores or devices, each with an input and an output of its own.
#include <string>

#include "core/base/ranges.h"
#include "core/features/schedulers/scheduler_rows.h"
#include "core/io/archive/run_schema.h"
#include "core/model/cost/device_cost.h"
#include "core/workloads/generator.h"

namespace loom {
namespace {

Result<TaskGraph> buildDeviceKernels(const Params& params, std::uint64_t) {
    const std::int64_t width = params.integer("tasks"), steps = params.integer("steps"), kinds = params.integer("kinds");
    const double tasks = static_cast<double>(width + 1) * static_cast<double>(steps);
    if (const Status size = withinLimits(tasks - 1, 2 * tasks); !size) return size.error();
    TaskAttributes kernel;
    kernel.work = params.number("work");
    kernel.terms.kernel = {{{params.text("operation"), 1}}, params.number("intensity"), params.number("deviceMemory"), {}};
    std::vector<std::string>& devices = kernel.terms.kernel.devices;
    devices.emplace_back();
    for (const char letter : params.text("devices")) {
        if (letter == ';')
            devices.emplace_back();
        else if (letter != ' ')
            devices.back() += letter;
    }
    if (ranges::count(devices, "") > 0) return failure("'devices' holds an empty name");
    if (devices.size() == 1) {
        if (devices[0] != kCoresKind) kernel.accelerator = devices[0];
        devices.clear();
    }
    const double input = params.number("input"), output = params.number("output");
    GraphBuilder builder;
    TaskId before;
    for (std::int64_t step = 0; step < steps; ++step) {
        const TaskId barrier = step + 1 < steps ? addTask(builder, "barrier" + std::to_string(step), "barrier", 0) : TaskId();
        for (std::int64_t i = 0; i < width; ++i) {
            kernel.kind = "kernel" + (kinds > 1 ? std::to_string(i % kinds) : "");
            const TaskId task = builder.addTask(kernel);
            if (input > 0) builder.addInput(task, builder.addData("", input));
            if (output > 0) builder.addData("", output, task);
            if (before.valid()) builder.addEdge(before, task);
            if (barrier.valid()) builder.addEdge(task, barrier);
        }
        before = barrier;
    }
    return builder.build();
}

}  // namespace

Generator deviceKernelsGenerator() {
    return {
        {"kernels",
         "Independent kernels for CPUs, GPUs and FPGAs, in steps with a barrier between them",
         "",
         {integerParam("tasks", "16", 1, kMostTasks, "kernels in a step"),
          integerParam("steps", "1", 1, kMostTasks, "number of steps"),
          integerParam("kinds", "1", 1, 1000, "kinds of kernel, which alternate"),
          workParam("work", "1 Gflop", "work of a task, flop"), textParam("operation", "scalar", "class of operation"),
          numberParam("intensity", "0", 0, 1e6, "flop for each byte of memory traffic; 0 = memory never limits"),
          bytesParam("input", "1 MB", "bytes that a kernel reads"), bytesParam("output", "1 MB", "bytes that a kernel writes"),
          bytesParam("deviceMemory", "0 B", "device memory that a kernel needs"),
          textParam("devices", "cpu;gpu", "kinds of processor that may run a kernel, separated by ';'")},
         kWithSites},
        buildDeviceKernels};
}

}  // namespace loom
