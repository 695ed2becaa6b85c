#include "sim/real/kernels/classifier.h"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <filesystem>
#include <numeric>

#include "core/base/file.h"
#include "core/base/ranges.h"
#include "core/base/rng.h"
#include "core/base/typed_text.h"
#include "sim/real/kernels/engines.h"

namespace loom {

namespace {

#ifdef LOOM_WITHOUT_OPENCV
constexpr bool kHasOpenCv = false;
#else
constexpr bool kHasOpenCv = true;
#endif
constexpr std::size_t kMaxClasses = 100'000;
constexpr Text kGetOnnxRuntime(
    "this model needs ONNX Runtime, which app/start.sh installs from apt or, where micromamba, mamba or conda is there, from "
    "conda-forge");

// The cache of the Hugging Face hub links a model and its weights to files in one other folder.
Status checkWeightFiles(const OnnxModel& model) {
    std::error_code failed;
    const std::string folder = folderOf(model.path), linked = folderOf(std::filesystem::canonical(model.path, failed).string());
    for (const std::string& name : model.summary.weightFiles) {
        const std::string file = (std::filesystem::path(folder) / name).string();
        if (model.path.empty() || !(liesWithin(file, folder) || liesWithin(file, linked)))
            return failure("its weights are in '%1', but only files in the model's own folder are read", {name});
        if (!std::filesystem::is_regular_file(file, failed))
            return failure("its weights are in a second file, '%1', which is not beside it", {name});
    }
    return Done{};
}

bool areProbabilities(const std::vector<float>& row, bool mustAddUp) {
    return ranges::all_of(row, [](float value) { return value >= 0 && value <= 1; }) &&
           (!mustAddUp || std::abs(std::accumulate(row.begin(), row.end(), 0.0) - 1) < 0.01);
}

bool isCalled(const NetworkOutput& output, std::initializer_list<const char*> words) {
    const std::string name = lowerCase(output.name);
    return ranges::any_of(words, [&](const char* word) { return name.contains(word); });
}

// An embedding is a row of numbers too, which only its name, its length of 1 or a size such as 512 gives away. The rows of a
// detector come with others.
bool holdsScores(const NetworkOutput& output, bool isOnlyOutput, const OnnxSummary& summary, std::size_t labels) {
    const std::vector<float>& row = output.row;
    if (row.size() == 1) return isOnlyOutput && summary.lastOperator == "Sigmoid";
    if (row.empty() || row.size() > kMaxClasses) return false;
    if (row.size() == labels) return true;
    if (!isOnlyOutput) return isCalled(output, {"logit", "prob", "softmax"});
    const bool isUnitVector = std::abs(std::inner_product(row.begin(), row.end(), row.begin(), 0.0) - 1) < 1e-4;
    return areProbabilities(row, true) || isCalled(output, {"logit"}) ||
           !(isUnitVector || row.size() % 64 == 0 ||
             isCalled(output, {"embed", "feature", "hidden", "pooler", "regress", "yaw", "angle", "box", "coord", "landmark",
                               "keypoint"}));
}

// Runs the network on noise to learn what its outputs are; what cannot run is refused here.
Status examineOutputs(NeuralNetwork& network, const OnnxSummary& summary, std::size_t labels) {
    const Result<std::unique_ptr<Classifier>> instance = network.make();
    if (!instance) return instance.error();
    RandomStream random(1, Purpose::kernel, 0);
    Image noise{64, 64, 3, 255, std::vector<std::uint8_t>(std::size_t{64} * 64 * 3)};
    for (std::uint8_t& value : noise.pixels) value = static_cast<std::uint8_t>(random.below(256));
    const Result<std::vector<NetworkOutput>> outputs = (*instance)->classify(prepareImage(noise, network.preprocessing));
    if (!outputs) return outputs.error();
    const auto scores = ranges::find_if(
        *outputs, [&](const NetworkOutput& each) { return holdsScores(each, outputs->size() == 1, summary, labels); });
    if (scores == outputs->end()) return Done{};
    network.classes = std::max<std::size_t>(scores->row.size(), 2);
    network.scoreOutput = static_cast<std::size_t>(scores - outputs->begin());
    network.givesProbabilities = areProbabilities(scores->row, summary.lastOperator != "Sigmoid");
    if (!network.givesProbabilities && scores->row.size() != labels && !isCalled(*scores, {"logit", "prob", "score", "class"}))
        network.guessedOutput = scores->name;
    return Done{};
}

}  // namespace

bool isOneRow(const std::vector<std::int64_t>& shape) {
    return ranges::count_if(shape, [](std::int64_t side) { return side != 1; }) <= 1;
}

Result<std::unique_ptr<Classifier>> NeuralNetwork::instantiate() const {
    Result<std::unique_ptr<Classifier>> instance = make();
    if (!instance) return instance;
    // The first pass allocates and fuses layers; it must not count as the first task's time.
    if (const auto first = (*instance)->classify(std::vector<float>(preprocessing.shape.size())); !first) return first.error();
    return instance;
}

TopClass NeuralNetwork::topClassOf(const std::vector<NetworkOutput>& outputs) const {
    if (classes == 0) return {};
    const std::vector<float>& row = outputs.at(scoreOutput).row;
    if (row.size() == 1) return topClass({1 - row[0], row[0]}, true);  // a binary classifier gives the probability of class 1
    if (row.size() != classes) return {};
    TopClass top = topClass(row, givesProbabilities || isMultiLabel);
    if (top.label >= 0 && isMultiLabel && !givesProbabilities) top.probability = 1 / (1 + std::exp(-top.probability));
    return top;
}

Status checkInferenceIsBuilt() {
    if (const char* named = std::getenv("CLUSTERLOOM_ONNXRUNTIME");
        named != nullptr && *named != '\0' && std::string_view(named) != "off" && onnxRuntimeVersion().empty())
        return failure("CLUSTERLOOM_ONNXRUNTIME names '%1', which this build cannot load as ONNX Runtime", {named});
    if (kHasOpenCv || !onnxRuntimeVersion().empty()) return Done{};
    return failure("classifying images needs the library ONNX Runtime or OpenCV, and this build has neither");
}

Result<NeuralNetwork> onnxNetwork(std::string bytes, const std::string& path, const StatedPreprocessing& stated,
                                  std::size_t labels) {
    if (const Status built = checkInferenceIsBuilt(); !built) return built.error();
    Result<OnnxSummary> summary = probeOnnx(bytes);
    if (!summary) return summary.error();
    const auto model = std::make_shared<OnnxModel>(OnnxModel{std::move(bytes), path, *summary, summary->inputShape});
    if (const Status found = checkWeightFiles(*model); !found) return found.error();
    const Result<Preprocessing> steps = preprocessingFor(model->inputShape, summary->inputType == OnnxType::uint8, stated);
    if (!steps) return stated.file.empty() ? steps.error() : failure("%1 (with %2)", {steps.error().cause, stated.file});
    const auto withEngine = [&](Result<ClassifierMaker> make, std::string engine) -> Result<NeuralNetwork> {
        if (!make) return make.error();
        NeuralNetwork network{std::move(*make), std::move(engine), *steps, summary->parameters};
        if (const Status runs = examineOutputs(network, *summary, labels); !runs) return runs.error();
        return network;
    };
    const std::string version = onnxRuntimeVersion();
    Result<NeuralNetwork> network =
        version.empty() ? failure(kGetOnnxRuntime) : withEngine(onnxRuntimeClassifiers(*model), "ONNX Runtime " + version);
    // OpenCV knows some operator sets that are too old for ONNX Runtime.
    if constexpr (kHasOpenCv)
        if (!network && summary->isPlain)
            if (Result<NeuralNetwork> other = withEngine(opencvClassifiers(model), "OpenCV")) return other;
    return network;
}

TopClass topClass(const std::vector<float>& scores, bool areProbabilities) {
    TopClass top;
    if (scores.empty() || !ranges::all_of(scores, [](float s) { return std::isfinite(s); })) return top;
    const auto best = std::max_element(scores.begin(), scores.end());
    top.label = static_cast<std::int32_t>(best - scores.begin());
    if (areProbabilities) return {top.label, *best};
    double sum = 0;
    for (const float s : scores) sum += std::exp(static_cast<double>(s) - *best);
    top.probability = static_cast<float>(1.0 / sum);
    return top;
}

}  // namespace loom
