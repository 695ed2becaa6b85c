// The table of kernels, and how the inference kernel's parts are found.
#include <algorithm>
#include <filesystem>

#include "core/base/file.h"
#include "core/base/param_defs.h"
#include "core/base/units.h"
#include "sim/real/kernels/busy_kernels.h"
#include "sim/real/kernels/command_kernel.h"
#include "sim/real/kernels/embedded.h"
#include "sim/real/kernels/inference_kernel.h"
#include "sim/real/kernels/model_files.h"

namespace loom {

namespace {

constexpr std::uint64_t kMaxModelFile = std::uint64_t{2} << 30;  // the limit of protocol buffers

std::vector<RegistryEntry> makeTable() {
    std::vector<RegistryEntry> table{
        {"spin",
         "burns processor time in proportion to each task's stated work or recorded runtime",
         "",
         {quantityParam("rate", "1Gf", Dimension::speed, 1e3, 1e18, "work done per second of processor time"),
          quantityParam("limit", "10s", Dimension::time, 0, 1e6,
                        "processor time of all tasks together above which all are shrunk alike; 0 = none")}},
        {"matrix",
         "multiplies matrices of 128 x 128 until about the task's stated work is done",
         "",
         {quantityParam("limit", "50Gf", Dimension::work, 0, 1e18,
                        "work of all tasks together above which all are shrunk alike; 0 = none")}},
        {"command", "runs real.command for each file of real.inputs, once the user has confirmed it", "", {}},
        {"inference",
         "classifies the workload's images with a neural network, one at a time",
         "He, Zhang, Ren, Sun, CVPR 2016 (ResNet-18)",
         {textParam("model", "digits", "digits (trained, 10 classes), resnet18, or an ONNX file"),
          textParam("weights", "seeded", "of resnet18: seeded, or an ONNX file of the trained network"),
          textParam("labels", "none", "file with one class name a line; none = numbers; unless given, labels.txt or config.json beside the model"),
          {"repeat",
           ParamType::integer,
           "1",
           "passes over each image: makes a small network's work longer",
           1,
           10000,
           {},
           Dimension::number}}},
    };
    for (ParamDef& param : preprocessingParams()) table.back().params.push_back(std::move(param));
    return table;
}

std::string resolvePath(const std::string& path, const std::string& baseFolder) {
    const std::filesystem::path given(path);
    return given.is_absolute() || baseFolder.empty() ? path
                                                     : (std::filesystem::path(baseFolder) / given).lexically_normal().string();
}

// Returns the file that names the classes; empty if there is none.
Result<std::string> findLabels(const Params& params, const KernelSetup& setup, const std::string& model, std::string_view bytes, InferenceParts& parts) {
    std::vector<std::string> files;
    if (params.text("labels") != "none") files = {resolvePath(params.text("labels"), setup.baseFolder)};
    if (!params.isGiven("labels") && !model.empty()) files = {fileBesideModel(model, "config.json"), fileBesideModel(model, "labels.txt")};
    for (const std::string& file : files) {
        if (file.empty()) continue;
        Result<std::vector<std::string>> names = readLabels(file);
        if (names && !names->empty()) {
            parts.labelNames = std::move(*names);
            return file;
        }
        if (params.isGiven("labels")) return names ? Error{file, {}, Message("it has no list of labels")} : names.error();
    }
    if (!params.isGiven("labels")) parts.labelNames = labelsOfMetadata(onnxMetadata(bytes, "names"));
    if (!parts.labelNames.empty()) return model;
    for (int digit = 0; digit < 10 && params.text("model") == "digits"; ++digit) parts.labelNames.push_back(std::to_string(digit));
    return std::string();
}

Status chooseNetwork(const Params& params, const KernelSetup& setup, InferenceParts& parts) {
    const std::string &model = params.text("model"), &weights = params.text("weights");
    if (model != "resnet18" && weights != "seeded") return failure("kernel inference: weights= belongs to model=resnet18");
    const bool isBuiltIn = model == "digits" || (model == "resnet18" && weights == "seeded");
    const std::string path = isBuiltIn ? std::string() : resolvePath(model == "resnet18" ? weights : model, setup.baseFolder);
    Result<std::string> bytes = !isBuiltIn ? readWholeFile(path, kMaxModelFile) : model == "digits" ? std::string(embeddedDigitsModel()) : seededResnet18(setup.seed);
    if (!bytes) return bytes.error();
    Result<StatedPreprocessing> stated = statedPreprocessing(params, isBuiltIn ? std::string() : fileBesideModel(path, "preprocessor_config.json"));
    if (!stated) return stated.error();
    // Ultralytics states the task in the metadata, and its classifiers take no normalisation (DEFAULT_MEAN in its data/augment.py).
    const std::string task = onnxMetadata(*bytes, "names").empty() ? "" : onnxMetadata(*bytes, "task");
    if (task == "classify" && !stated->values.contains("mean") && !stated->values.contains("deviation")) {
        stated->values.insert({{"mean", "0"}, {"deviation", "1"}});
        stated->notes.push_back(Message("The mean and the deviation are those of Ultralytics, whose metadata the model has."));
    }
    const Result<std::string> labels = findLabels(params, setup, path, *bytes, parts);
    if (!labels) return labels.error();
    Result<NeuralNetwork> network = onnxNetwork(std::move(*bytes), path, *stated, parts.labelNames.size());
    if (!network) return network.error().in(path);
    parts.network = std::move(*network);
    // The types are those of Hugging Face's transformers (postprocess in its pipelines/image_classification.py and text_classification.py).
    const std::string problem = isBuiltIn ? "" : problemTypeOf(path);
    if (problem == "regression") parts.network.classes = 0;
    parts.network.isMultiLabel = problem == "multi_label_classification";

    const std::size_t classes = parts.network.classes;
    if (model == "digits")
        parts.notes.push_back(Message("The digit network is the one that comes with the program, trained by resources/kernels/train_digits.py."));
    else if (isBuiltIn)
        parts.notes.push_back(Message("ResNet-18 runs with seeded weights: its cost is real, its labels mean nothing."));
    else
        parts.notes.push_back(Message("%1 runs %2: %3 million parameters, %select{%5 classes, whose scores get softmax|%5 classes, whose scores are probabilities|no classifier, so it is only timed|%5 classes, whose scores get a sigmoid}4.",
                                      {parts.network.engine, path, formatNumber(static_cast<double>(parts.network.parameters) / 1e6, 4), classes == 0 ? 2 : parts.network.givesProbabilities ? 1 : parts.network.isMultiLabel ? 3 : 0, classes}));
    if (classes > 0 && parts.network.isMultiLabel)
        parts.notes.push_back(Message("Its config.json says that an image may have several labels; only the likeliest is shown."));
    if (classes > 0 && !isBuiltIn && problem.empty() && !parts.network.guessedOutput.empty())
        parts.notes.push_back(Message("Assumed: the numbers of the output '%1' are scores of classes. If they are not, the labels mean nothing, but the times hold.", {parts.network.guessedOutput}));
    if (!isBuiltIn || !stated->values.empty())
        for (Message& note : preprocessingNotes(parts.network.preprocessing, *stated)) parts.notes.push_back(std::move(note));
    if (labels->empty() || (classes == 0 && !params.isGiven("labels"))) return Done{};
    // Names that do not fit are kept only if the user has asked for them.
    const bool fits = parts.labelNames.size() == classes;
    parts.notes.push_back(fits ? Message("The labels are those of %1.", {*labels})
                               : Message("%1 has %2 labels for %3 classes, so %select{it is not used|they may be wrong}4.", {*labels, parts.labelNames.size(), classes, params.isGiven("labels")}));
    if (!fits && !params.isGiven("labels")) parts.labelNames.clear();
    return Done{};
}

// One image at least must be readable.
Status chooseImages(const KernelSetup& setup, bool isOwnDigitNetwork, InferenceParts& parts) {
    const NeuralNetwork& network = parts.network;
    Result<ImageSetPtr> images = !setup.images.empty() ? imageFolder(resolvePath(setup.images, setup.baseFolder))
                                 : network.preprocessing.shape.channels == 1 && network.classes == 10 ? labelledDigits(embeddedDigitsHeldOut())
                                                                                                    : generatedImages(parts.plan.items, setup.seed);
    if (!images) return images.error();
    parts.images = std::move(*images);
    const ImageSet& set = *parts.images;
    const std::uint32_t used = std::clamp(parts.plan.items, 1U, set.size());
    for (std::uint32_t index = 0; !set.load(index); ++index)
        if (index + 1 == used) return set.load(0).error();
    parts.files = set.files();
    parts.notes.push_back(set.description());
    if (network.classes > 0) parts.truths = classesOfFolders(parts.files, network.classes, parts.labelNames, parts.notes);
    for (std::uint32_t index = 0; isOwnDigitNetwork && parts.files.empty() && index < set.size(); ++index) parts.truths.push_back(set.truth(index));
    if (!parts.plan.itemsStated) parts.notes.push_back(Message("The workload names no items, so every task classifies one image."));
    if (parts.plan.items > set.size())
        parts.notes.push_back(Message("There are %1 items, so images are used more than once.", {parts.plan.items}));
    if (parts.plan.items < parts.files.size())
        parts.notes.push_back(Message("The workload takes only the first %1 of them%hint{; --set workload.images=%2 takes all}.", {parts.plan.items, parts.files.size()}));
    return Done{};
}

}  // namespace

Result<std::unique_ptr<Kernel>> makeInferenceKernel(const Params& params, const KernelSetup& setup) {
    InferenceParts parts;
    Result<InferencePlan> plan = planInference(*setup.graph);
    if (!plan) return plan.error();
    parts.graph = setup.graph;
    parts.plan = std::move(*plan);
    parts.repeat = static_cast<std::uint32_t>(params.integer("repeat"));
    parts.oneIn = setup.oneIn;
    parts.feed = setup.feed;
    Status chosen = chooseNetwork(params, setup, parts);
    if (chosen) chosen = chooseImages(setup, params.text("model") == "digits", parts);
    if (!chosen) return chosen.error();
    return inferenceKernel(std::move(parts));
}

const std::vector<RegistryEntry>& kernelRegistry() {
    static const std::vector<RegistryEntry> table = makeTable();
    return table;
}

Result<std::unique_ptr<Kernel>> makeKernel(const Spec& spec, const KernelSetup& setup) {
    const Result<const RegistryEntry*> entry = findEntry(kernelRegistry(), spec.name, Message("kernel"));
    if (!entry) return entry.error();
    const Result<Params> params = checkParams(spec, **entry);
    if (!params) return params.error();
    if ((*entry)->name == "spin") return spinKernel(setup, params->number("rate"), params->number("limit"));
    if ((*entry)->name == "matrix") return matrixKernel(setup, params->number("limit"));
    if ((*entry)->name == "command") return commandKernel(setup);
    try {
        return makeInferenceKernel(*params, setup);
    } catch (const std::exception& e) {  // out of memory for a large model
        return failure("kernel inference: %1", {e.what()});
    }
}

}  // namespace loom
