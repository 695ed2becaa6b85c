// 64 pixels, one hidden layer of rectifiers, and a softmax over ten classes; the loss is the cross-entropy.
//
// The weights are a row of `width` for each pixel and one for the bias, then a row of ten for each hidden unit and one for the
// bias. Half of the pixels and units are 0, and their rows are skipped.
#include <algorithm>
#include <array>
#include <cmath>
#include <numeric>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/embedded_file.h"
#include "core/base/portable.h"
#include "core/base/ranges.h"
#include "core/base/rng.h"
#include "core/base/shuffle.h"
#include "core/features/training/learning/digits.h"
#include "core/features/training/learning/models.h"

namespace loom {

std::span<const EmbeddedFile> digitFiles();  // resources/learning

namespace {

// An input of a layer that is not 0.
struct ActiveInput {
    std::size_t row = 0;
    double value = 0;
};

struct LabelledDigit {
    std::size_t label = 0;
    std::vector<ActiveInput> inputs = {};  // the last is the bias
};

// resources/learning/split_digits.py describes the layout.
std::vector<Digit> readDigitFile(std::string_view name) {
    constexpr std::size_t kLine = 2 + kDigitPixels + 1;
    std::vector<Digit> digits;
    for (std::string_view text = embeddedText(digitFiles(), name); text.size() >= kLine; text.remove_prefix(kLine)) {
        Digit& digit = digits.emplace_back(Digit{static_cast<std::uint8_t>(text[0] - '0')});
        for (std::size_t pixel = 0; pixel < kDigitPixels; ++pixel)
            digit.image[pixel] = static_cast<std::uint8_t>(text[2 + pixel] - 'a');
    }
    return digits;
}

std::vector<ActiveInput> inputsOfImage(const DigitImage& image) {
    std::vector<ActiveInput> inputs;
    inputs.reserve(kDigitPixels + 1);
    for (std::size_t pixel = 0; pixel < kDigitPixels; ++pixel)
        if (image[pixel] > 0) inputs.push_back({pixel, image[pixel] / double{kFullDigitInk}});
    inputs.push_back({kDigitPixels, 1});
    return inputs;
}

std::vector<LabelledDigit> asNetworkInputs(std::span<const Digit> digits) {
    std::vector<LabelledDigit> labelled;
    for (const Digit& digit : digits) labelled.push_back({digit.label, inputsOfImage(digit.image)});
    return labelled;
}

const std::vector<LabelledDigit>& trainingDigits() {
    static const std::vector<LabelledDigit> digits = asNetworkInputs(readDigitFile("digits_training.txt"));
    return digits;
}

const std::vector<LabelledDigit>& heldOutDigits() {
    static const std::vector<LabelledDigit> digits = asNetworkInputs(readDigitFile("digits_heldout.txt"));
    return digits;
}

void applyLayer(const double* weights, const std::vector<ActiveInput>& inputs, std::span<double> outputs) {
    std::fill(outputs.begin(), outputs.end(), 0);
    const std::size_t width = outputs.size();
    double* const sums = outputs.data();
    for (const auto [row, value] : inputs) {
        const double* const from = weights + row * width;
        for (std::size_t unit = 0; unit < width; ++unit) sums[unit] += value * from[unit];
    }
}

// `errors` are the derivatives of the loss by the layer's outputs, as whole factors.
void addLayerGradient(const std::vector<ActiveInput>& inputs, std::span<const std::int64_t> errors, std::int64_t* sum) {
    const std::size_t width = errors.size();
    const std::int64_t* const from = errors.data();
    for (const auto [row, value] : inputs) {
        const std::int64_t factor = wholeFactor(value);
        std::int64_t* const to = sum + row * width;
        for (std::size_t unit = 0; unit < width; ++unit) to[unit] += factor * from[unit];
    }
}

std::size_t secondLayerOf(std::size_t width) { return (kDigitPixels + 1) * width; }

struct DigitPass {
    std::vector<double> hidden;  // activations before the rectifier; its size is the width
    std::vector<ActiveInput> active = {};
    std::array<double, kDigitClasses> scores = {}, chances = {};
    std::size_t best = 0;
    double normaliser = 0;  // the sum of exp(score - best score)

    void forward(std::span<const double> weights, const std::vector<ActiveInput>& inputs) {
        const std::size_t width = hidden.size();
        applyLayer(weights.data(), inputs, hidden);
        active.clear();
        for (std::size_t unit = 0; unit < width; ++unit)
            if (hidden[unit] > 0) active.push_back({unit, hidden[unit]});
        active.push_back({width, 1});
        applyLayer(weights.data() + secondLayerOf(width), active, scores);
        best = static_cast<std::size_t>(std::max_element(scores.begin(), scores.end()) - scores.begin());
        for (std::size_t label = 0; label < kDigitClasses; ++label)
            chances[label] = portable(std::exp(scores[label] - scores[best]));
        normaliser = std::accumulate(chances.begin(), chances.end(), 0.0);
        for (double& chance : chances) chance /= normaliser;
    }
};

// The examples must outlive the network.
class DigitNetwork final : public Learner {
public:
    DigitNetwork(std::span<const LabelledDigit> examples, std::uint32_t width, std::uint64_t seed)
        : examples_(examples), width_(width), seed_(seed), order_(examples.size()) {
        std::iota(order_.begin(), order_.end(), 0);
        RandomStream random(seed, Purpose::learning, 1);
        randomShuffle(order_, random);
    }
    DigitNetwork(std::vector<std::size_t> order, std::uint32_t width, std::uint64_t seed)
        : examples_(trainingDigits()), width_(width), seed_(seed), order_(std::move(order)) {
        RandomStream random(seed, Purpose::learning, 1);
        randomShuffle(order_, random);
    }

    [[nodiscard]] std::size_t weightCount() const override { return digitNetworkWeights(width_); }

    // Uniform with the variance 1 / inputs.
    [[nodiscard]] Weights firstWeights() const override {
        RandomStream random(seed_, Purpose::learning, 0);
        Weights weights(weightCount());
        for (std::size_t index = 0; index < weights.size(); ++index) {
            const double bound = std::sqrt(3.0 / static_cast<double>(index < secondLayer() ? kDigitPixels : width_));
            weights[index] = random.uniform(-bound, bound);
        }
        return weights;
    }

    void addGradient(std::span<const double> weights, SampleRange samples, std::span<std::int64_t> sum) const override {
        DigitPass pass{std::vector<double>(width_)};
        std::vector<std::int64_t> hiddenErrors(width_);
        std::array<std::int64_t, kDigitClasses> classErrors{};
        for (std::uint64_t sample = samples.first; sample < samples.first + samples.count; ++sample) {
            const LabelledDigit& digit = examples_[order_[sample % order_.size()]];
            pass.forward(weights, digit.inputs);
            std::array<double, kDigitClasses>& errors = pass.chances;
            errors[digit.label] -= 1;
            std::transform(errors.begin(), errors.end(), classErrors.begin(), wholeFactor);
            addLayerGradient(pass.active, classErrors, sum.data() + secondLayer());
            for (std::size_t unit = 0; unit < width_; ++unit) {
                const double* const row = weights.data() + secondLayer() + unit * kDigitClasses;
                hiddenErrors[unit] =
                    pass.hidden[unit] > 0 ? wholeFactor(std::inner_product(errors.begin(), errors.end(), row, 0.0)) : 0;
            }
            addLayerGradient(digit.inputs, hiddenErrors, sum.data());
        }
    }

    [[nodiscard]] Assessment assess(std::span<const double> weights) const override {
        DigitPass pass{std::vector<double>(width_)};
        double loss = 0, right = 0;
        for (const LabelledDigit& digit : heldOutDigits()) {
            pass.forward(weights, digit.inputs);
            loss += portable(std::log(pass.normaliser)) + (pass.scores[pass.best] - pass.scores[digit.label]);
            right += pass.best == digit.label ? 1 : 0;
        }
        const auto count = static_cast<double>(heldOutDigits().size());
        return {loss / count, right / count};
    }

private:
    [[nodiscard]] std::size_t secondLayer() const { return secondLayerOf(width_); }

    std::span<const LabelledDigit> examples_;
    std::uint32_t width_;
    std::uint64_t seed_;
    std::vector<std::size_t> order_;  // the order of the examples, the same in every epoch
};

// The settings of a DigitReader. The width and rate are the defaults of `training[model=digits]`.
constexpr std::uint32_t kReaderWidth = 32;
constexpr double kReaderRate = 0.5;
constexpr std::uint64_t kReaderBatch = 32, kReaderEpochs = 25, kLeastReaderSteps = 150;

}  // namespace

std::size_t digitNetworkWeights(std::uint32_t width) {
    return (kDigitPixels + 1) * width + (std::size_t{width} + 1) * kDigitClasses;
}

std::unique_ptr<const Learner> makeDigitNetwork(std::uint32_t width, std::uint64_t seed) {
    return std::make_unique<DigitNetwork>(trainingDigits(), width, seed);
}

std::unique_ptr<const Learner> makeDigitNetwork(std::uint32_t width, std::uint64_t seed, std::vector<std::size_t> examples) {
    return std::make_unique<DigitNetwork>(std::move(examples), width, seed);
}

std::size_t trainingDigitCount() { return trainingDigits().size(); }

std::size_t trainingDigitLabel(std::size_t example) { return trainingDigits()[example].label; }

const std::vector<Digit>& mixedDigits() {
    static const std::vector<Digit> digits = [] {
        std::vector<Digit> all = readDigitFile("digits_training.txt");
        for (const Digit& digit : readDigitFile("digits_heldout.txt")) all.push_back(digit);
        RandomStream random(1, Purpose::learning, 2);
        randomShuffle(all, random);
        return all;
    }();
    return digits;
}

DigitReader::DigitReader(std::span<const Digit> examples) {
    const std::vector<LabelledDigit> inputs = asNetworkInputs(examples);
    const std::uint64_t steps = std::max<std::uint64_t>(kLeastReaderSteps, kReaderEpochs * examples.size() / kReaderBatch);
    weights_ = trainAlone(DigitNetwork(inputs, kReaderWidth, 1), steps, kReaderBatch, kReaderRate);
}

DigitReader::Reading DigitReader::read(const DigitImage& image) const {
    DigitPass pass{std::vector<double>(kReaderWidth)};
    pass.forward(weights_, inputsOfImage(image));
    return {static_cast<std::uint8_t>(pass.best), pass.chances[pass.best]};
}

double DigitReader::accuracyOn(std::span<const Digit> digits) const {
    const auto right = ranges::count_if(digits, [this](const Digit& digit) { return read(digit.image).label == digit.label; });
    return static_cast<double>(right) / static_cast<double>(digits.size());
}

}  // namespace loom
