#include "core/scenario/workload/measured_model.h"

#include <filesystem>

#include "core/base/units.h"
#include "core/io/archive/run_schema.h"
#include "core/io/fields/fields.h"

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
            inner.key("work", "the workload's work for one image; any other is not the measured one").text(own.work);
            inner.key("modelBytes", "the size of the model's file, by which a change is noticed")
                .quantity(own.modelBytes, Dimension::bytes);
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

Message modelSentence(const ScenarioFile& file, double speed) {
    const std::string model = modelOf(file.real.kernel);
    const auto& measured = file.of<MeasuredModel>();
    const auto shown = [](const std::string& path) { return std::filesystem::path(path).filename().string(); };
    const auto* workload = std::get_if<Spec>(&file.workload);
    const bool isOfImages = workload != nullptr && workload->name == "image-recognition";
    const std::string* work = isOfImages ? workload->find("work") : nullptr;
    const std::string* stated = workload != nullptr && !isOfImages ? workload->find("time") : work;
    if (!measured.model.empty() && stated != nullptr && *stated == measured.work) {
        // The range comes from tests/bench/inference.py, which predicts a run on two threads from a run on one.
        Message where(
            "The times are those of %1 on %2 %plural{image|images}2, measured on %3. A core of %4 stands for one of its threads. "
            "Ten test models ran 2 to 7 % slower than predicted.",
            {shown(measured.model), measured.images, measured.computer, formatQuantity(measured.speed, Dimension::speed)});
        if (speed != measured.speed)
            where =
                joinSentences({Message("The cores of this plan are taken to be %1 times as fast as the measured ones, also in "
                                       "decoding; nothing was measured on them.",
                                       {formatNumber(speed / measured.speed, 3)}),
                               where});
        if (const double bytes = bytesOfModel(file); model == measured.model && bytes > 0 && bytes != measured.modelBytes)
            return joinSentences({Message("The file %1 has changed since it was measured.", {shown(model)}), where});
        if (model.empty() || model == measured.model) return where;
        return joinSentences({Message("The model %1 plays no part in this plan.", {model}), where});
    }
    const bool isOfResNet = isOfImages && work == nullptr;
    // Nobody plans for the demonstration's tiny network.
    if (model.empty() || model == "digits" || file.system || (isOfResNet && model == "resnet18")) return {};
    return Message(
        "The model %1 plays no part in this plan, which is for %select{the work that the tasks state|ResNet-18}2%hint{; "
        "'clusterloom real' measures it, and --keep-as writes a scenario}.",
        {shown(model), isOfResNet});
}

}  // namespace loom
