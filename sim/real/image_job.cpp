#include "sim/real/image_job.h"

#include <cassert>
#include <chrono>
#include <cmath>
#include <filesystem>

#include "core/base/os/process.h"
#include "core/model/platform/computing_nodes.h"
#include "core/scenario/cluster/default_network.h"
#include "core/scenario/workload/measured_model.h"
#include "sim/real/kernels/image_set.h"
#include "sim/real/kernels/kernel.h"
#include "sim/real/real_scenario.h"

namespace loom {

namespace {

std::string inMilliseconds(double seconds) { return formatNumber(seconds * 1000, 3) + " ms"; }

// The wait of one image; empty if it is under a twentieth of the image's time.
std::string notableWait(const ImageTimes& each) {
    return each.waited > (each.read + each.decode + each.infer) / 20 ? inMilliseconds(each.waited) : std::string();
}

}  // namespace

Result<ScenarioFile> imageJob(RealSpec real) {
    const Result<ImageSetPtr> images = imageFolder(real.images);
    if (!images) return images.error();
    const Result<std::uint32_t> threads = realWorkers(real, UINT32_MAX, nullptr);
    if (!threads) return threads.error();
    const auto nameOf = [](const std::string& path) {
        return (std::filesystem::absolute(path) / "").lexically_normal().parent_path().filename().string();
    };
    ScenarioFile file;
    file.name = nameOf(modelOf(real.kernel)) + ", " + nameOf(real.images);
    file.scheduler = {"fifo", {}};
    file.platform = Spec{"star", {{"nodes", "1"}, {"cores", std::to_string(*threads)}}};
    // A worker decodes the images that it classifies, and gathering a label costs next to nothing.
    const std::string partitions = std::to_string(16 * *threads);
    file.workload = Spec{"image-recognition",
                         {{"images", std::to_string((*images)->size())},
                          {"max-partitions", partitions},
                          {"tensor", "0"},
                          {"result", "0"},
                          {"reduce-work", "0"}}};
    file.real = std::move(real);
    return file;
}

bool isImageJob(const ScenarioFile& file) {
    const auto* workload = std::get_if<Spec>(&file.workload);
    return workload != nullptr && workload->name == "image-recognition" && file.real.kernel.name == "inference" && !file.system;
}

std::string measuringComputer(std::uint32_t threads) {
    const std::chrono::year_month_day day(std::chrono::floor<std::chrono::days>(std::chrono::system_clock::now()));
    const auto twoDigits = [](unsigned number) { return (number < 10 ? "-0" : "-") + std::to_string(number); };
    const std::string date = std::to_string(static_cast<int>(day.year())) + twoDigits(static_cast<unsigned>(day.month())) +
                             twoDigits(static_cast<unsigned>(day.day()));
    return Message("%1 (%2 %plural{worker|workers}2, %3)", {processorName(), threads, date}).english();
}

ScenarioFile withMeasuredTimes(const Scenario& scenario, const ImageTimes& times, std::uint32_t threads) {
    assert(isImageJob(scenario.file) && times.inferred > 0);
    ScenarioFile file = scenario.file;
    std::size_t first = 0;
    while (!scenario.platform->computes(NodeId(first))) ++first;
    const double speed = scenario.platform->node(NodeId(first)).speed;
    const ImageTimes each = times.mean();
    Spec& workload = std::get<Spec>(file.workload);
    workload.set("work", formatQuantity(each.infer * speed, Dimension::work));
    workload.set("load-work", formatQuantity((each.read - each.waited + each.decode) * speed, Dimension::work));
    if (workload.find("max-partitions") != nullptr) workload.set("max-partitions", "2000");  // work for some hundred cores
    if (workload.find("tensor") == nullptr) workload.set("tensor", exactNumber(each.tensorBytes));
    if (each.bytes > 0) workload.set("image", exactNumber(std::round(each.bytes)));
    // Each plan repeats this text. A faster core would not shorten the wait, so it is no part of the work.
    std::string computer = measuringComputer(threads);
    if (const std::string wait = notableWait(each); !wait.empty())
        computer += ", without the " + wait + " that each image waited for the disk";
    file.of<MeasuredModel>() = {modelOf(file.real.kernel), computer,          static_cast<std::uint32_t>(times.inferred), speed,
                                *workload.find("work"),    bytesOfModel(file)};
    followMeasurement(file);
    return file;
}

Result<ScenarioFile> withSampledTimes(const Scenario& scenario) {
    const ScenarioFile& file = scenario.file;
    const Result<std::unique_ptr<Kernel>> kernel =
        makeKernel(file.real.kernel, {scenario.graph, file.real.images, file.baseFolder, file.seed});
    if (!kernel) return kernel.error();
    const Result<Calibration> sample = (*kernel)->calibrate(Progress());
    if (!sample) return sample.error();
    return sample->times.inferred > 0 ? withMeasuredTimes(scenario, sample->times, 1) : file;
}

Message imageTimesSentence(const ImageTimes& times) {
    const ImageTimes each = times.mean();
    const Message steps("On one thread, an image takes %1 to read, %2 to decode and %3 in the model.",
                        {inMilliseconds(each.read), inMilliseconds(each.decode), inMilliseconds(each.infer)});
    const std::string wait = notableWait(each);
    return wait.empty()
               ? steps
               : joinSentences({steps, Message("Of the reading, %1 is waiting for the disk, which plans leave out.", {wait})});
}

}  // namespace loom
