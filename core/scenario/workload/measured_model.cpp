#include "core/scenario/workload/measured_model.h"

#include <algorithm>
#include <cmath>
#include <filesystem>

#include "core/base/units.h"
#include "core/io/archive/run_schema.h"
#include "core/io/fields/fields.h"
#include "core/workloads/generator.h"

namespace loom {

void describeMeasuredModel(Fields& f, MeasuredModel& measured) {
    f.key("measured", "where the times of the workload come from; 'clusterloom real --keep-as' writes it")
        .since(kWithSpeedups)
        .mayHaveNoEffect("only plans read it")
        .writtenIf(measured != MeasuredModel())
        .object("measured", measured, [](Fields& inner, MeasuredModel& own) {
            inner.key("model", "the network that was timed, as the kernel names it").text(own.model);
            inner.key("computer", "its processor, the threads and the date").text(own.computer);
            inner.key("images", "the number of images that were timed").whole(own.images, 0, UINT32_MAX);
            inner.key("speed", "the speed of a core that stands for one thread")
                .byDefault(1e9)
                .quantity(own.speed, Dimension::speed);
            inner.key("work", "the workload's work or time for one item; any other is not the measured one").text(own.work);
            inner.key("modelBytes", "the size of the model's file, by which a change is noticed")
                .quantity(own.modelBytes, Dimension::bytes);
            inner.key("items", "the number of inputs on which a command or a function was timed")
                .since(kWithContention)
                .whole(own.items, 0, UINT32_MAX);
            inner.key("error", "their true mean time lies within a factor of 1 + error, with 95 % confidence")
                .since(kWithContention)
                .quantity(own.error, Dimension::number, 0, 1e6);
            inner.key("errorOfOthers", "that error for further inputs like them, if the sample was all that there are")
                .since(kWithContention)
                .quantity(own.errorOfOthers, Dimension::number, 0, 1e6);
            inner.key("longest", "the time of the longest of these inputs").since(kWithContention).seconds(own.longest, 0, 1e9);
            inner.key("times", "the distribution of the times, from which the requests of 'plan --rate' draw theirs")
                .since(kWithContention)
                .text(own.times);
            inner.key("failed", "how many of them failed").since(kWithContention).whole(own.failed, 0, UINT32_MAX);
            inner.key("busy", "other programs kept the computer busy meanwhile").since(kWithContention).boolean(own.isBusy);
        });
}

bool namesKernelFile(const std::string& key, const std::string& value) {
    if (sameParameter(key, "model")) return value != "digits" && value != "resnet18";
    return sameParameter(key, "weights") ? value != "seeded" : sameParameter(key, "labels") && value != "none";
}

std::string modelOf(const Spec& kernel) {
    if (kernel.name != "inference") return {};
    const std::string *model = kernel.find("model"), *weights = kernel.find("weights");
    return weights != nullptr && *weights != "seeded" ? *weights : model != nullptr ? *model : "digits";
}

double bytesOfModel(const ScenarioFile& file) {
    std::error_code failed;
    const std::uintmax_t bytes =
        std::filesystem::file_size(std::filesystem::path(file.baseFolder) / modelOf(file.real.kernel), failed);
    return failed ? 0 : static_cast<double>(bytes);
}

std::uint64_t itemsOfTasks(const TaskGraph& graph) {
    std::uint64_t items = 0;
    for (TaskId task(0); task.index() < graph.taskCount(); ++task.value)
        items = std::max(items, std::uint64_t{graph.firstItem(task)} + graph.itemCount(task));
    return items;
}

bool hasMeasuredTimes(const ScenarioFile& file) {
    const auto* workload = std::get_if<Spec>(&file.workload);
    const std::string* stated =
        workload != nullptr ? workload->find(workload->name == "image-recognition" ? "work" : "time") : nullptr;
    return stated != nullptr && *stated == file.of<MeasuredModel>().work;
}

double errorOfMeanTime(const ScenarioFile& file) {
    const MeasuredModel& measured = file.of<MeasuredModel>();
    const auto* workload = std::get_if<Spec>(&file.workload);
    const std::string* items = workload != nullptr ? workload->find("items") : nullptr;
    return items != nullptr && *items == std::to_string(measured.items) ? measured.error
                                                                        : std::max(measured.error, measured.errorOfOthers);
}

bool exceedsSlowedWorkers(const ScenarioFile& file, double cores) {
    constexpr double kNotableShare = 0.1;
    const TaskContention& contention = file.taskChanges.contention;
    return contention.isPerNode && contention.most > 0 && cores > contention.most && !contention.steps.empty() &&
           contention.steps.front().share > kNotableShare;
}

bool fitsPartitionsToCores(const ScenarioFile& file) {
    const auto* workload = std::get_if<Spec>(&file.workload);
    return workload != nullptr && workload->find("max-partitions") != nullptr && !file.of<MeasuredModel>().work.empty();
}

Spec withPartitionsFor(Spec job, const Platform& platform) {
    const auto numberAt = [&](const char* key, Dimension dimension = Dimension::number) {
        const Result<double> number = parseQuantity(job.find(key) != nullptr ? *job.find(key) : "", dimension);
        return number ? *number : 0;
    };
    const double most = numberAt("max-partitions"), items = std::max(numberAt("items"), numberAt("images"));
    const double memory = numberAt("memory", Dimension::memory);
    double cores = 0;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) {
        const NodeInfo& node = platform.node(NodeId(n));
        cores += std::min<double>(node.cores, memory > 0 && node.memory > 0 ? std::floor(node.memory / memory) : HUGE_VAL);
    }
    if (most >= 1 && items > most && cores > 0)
        job.set("max-partitions", exactNumber(std::min<double>(std::max(1.0, std::floor(most / cores)) * cores, kMostTasks)));
    return job;
}

Message measurementSentence(const ScenarioFile& file, double speed, double cores) {
    const std::string model = modelOf(file.real.kernel);
    const auto& measured = file.of<MeasuredModel>();
    const auto shown = [](const std::string& path) { return std::filesystem::path(path).filename().string(); };
    if (hasMeasuredTimes(file)) {
        Messages sentences;
        if (const double bytes = bytesOfModel(file); !model.empty() && model != measured.model)
            sentences.push_back(Message("The model %1 plays no part in this plan.", {model}));
        else if (bytes > 0 && bytes != measured.modelBytes)
            sentences.push_back(Message("The file %1 has changed since it was measured.", {shown(model)}));
        if (speed != measured.speed)
            sentences.push_back(
                Message("The cores of this plan are taken to be %1 times as fast as the measured ones, in all "
                        "that an item does; nothing was measured on them.",
                        {formatNumber(speed / measured.speed, 3)}));
        if (measured.items > 0 && cores > file.real.workers)
            sentences.push_back(
                exceedsSlowedWorkers(file, cores)
                    ? Message("This is a best case: the %1 measured workers slowed each other, and more on one node are assumed "
                              "to be no slower. If they wait for one thing, more gain nothing.",
                              {file.real.workers})
                    : Message("More than %1 %plural{worker|workers}1 on one node may slow each other, which was not measured.",
                              {file.real.workers}));
        sentences.push_back(measured.items > 0 ? Message("The times come from %1 %plural{input|inputs}1, measured on "
                                                         "%2%select{|, which was busy}3. Their mean may be off by %4 %.",
                                                         {measured.items, measured.computer, measured.isBusy,
                                                          formatNumber(100 * errorOfMeanTime(file), 2)})
                                               : Message("The times are those of %1 on %2 %plural{image|images}2, measured on "
                                                         "%3. A core of %4 stands for one of its threads.",
                                                         {shown(measured.model), measured.images, measured.computer,
                                                          formatQuantity(measured.speed, Dimension::speed)}));
        if (measured.failed > 0)
            sentences.push_back(
                Message("%1 of these inputs failed, and %plural{counts|count}1 with the time until then.", {measured.failed}));
        return joinSentences(sentences);
    }
    const auto* workload = std::get_if<Spec>(&file.workload);
    const bool isOfResNet = workload != nullptr && workload->name == "image-recognition" && workload->find("work") == nullptr;
    // Nobody plans for the demonstration's tiny network.
    if (model.empty() || model == "digits" || file.system || (isOfResNet && model == "resnet18")) return {};
    return Message(
        "The model %1 plays no part in this plan, which is for %select{the work that the tasks state|ResNet-18}2%hint{; "
        "'clusterloom real' measures it, and --keep-as writes a scenario}.",
        {shown(model), isOfResNet});
}

}  // namespace loom
