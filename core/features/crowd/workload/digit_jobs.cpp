// The generator `digits`. Items are taken from the front of mixedDigits() and the network's examples from its end, so it has seen
// no item. The scenario's seed changes neither.
#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <map>
#include <memory>
#include <mutex>
#include <utility>

#include "core/features/crowd/model/label_job.h"
#include "core/features/crowd/workload/label_fields.h"
#include "core/features/crowd/workload/labelling.h"
#include "core/features/training/learning/digits.h"
#include "core/workloads/generator.h"

namespace loom {
namespace {

constexpr int kFullPictureInk = 255;
constexpr std::size_t kLeastTestDigits = 100;

// A network is trained once in a process, and then takes 20 kB.
std::shared_ptr<const DigitReader> readerOfLastDigits(std::size_t count) {
    static std::mutex mutex;
    static std::map<std::size_t, std::shared_ptr<const DigitReader>> trained;
    const std::lock_guard lock(mutex);
    std::shared_ptr<const DigitReader>& reader = trained[count];
    if (reader == nullptr) reader = std::make_shared<const DigitReader>(std::span(mixedDigits()).last(count));
    return reader;
}

// By digit: how much farther it is from the mean picture of its class than from the nearest other one.
std::vector<double> digitAmbiguities(std::span<const Digit> digits) {
    std::array<std::array<double, kDigitPixels>, kDigitClasses> sums{};
    std::array<double, kDigitClasses> counts{};
    for (const Digit& digit : digits) {
        counts[digit.label] += 1;
        for (std::size_t pixel = 0; pixel < kDigitPixels; ++pixel) sums[digit.label][pixel] += digit.image[pixel];
    }
    std::vector<double> ambiguities;
    for (const Digit& digit : digits) {
        double own = 0, other = std::numeric_limits<double>::infinity();
        for (std::size_t label = 0; label < kDigitClasses; ++label) {
            double squares = 0;
            for (std::size_t pixel = 0; pixel < kDigitPixels; ++pixel) {
                const double difference = digit.image[pixel] - sums[label][pixel] / counts[label];
                squares += difference * difference;
            }
            if (label == digit.label)
                own = squares;
            else
                other = std::min(other, squares);
        }
        ambiguities.push_back(std::sqrt(own) - std::sqrt(other));
    }
    return ambiguities;
}

// The ambiguities scaled to mean 0 and deviation 1. That people find such digits harder is an assumption: the data has no record
// of it.
const std::vector<double>& digitOddities() {
    static const std::vector<double> oddities = [] {
        std::vector<double> values = digitAmbiguities(mixedDigits());
        const auto count = static_cast<double>(values.size());
        double mean = 0, variance = 0;
        for (const double value : values) mean += value / count;
        for (const double value : values) variance += (value - mean) * (value - mean) / count;
        for (double& value : values) value = portable((value - mean) / std::sqrt(variance));
        return values;
    }();
    return oddities;
}

ModelLabels digitModelOf(const std::shared_ptr<const DigitReader>& reader) {
    const auto recognise = [reader](std::span<const std::uint8_t> picture) {
        DigitImage image;
        for (std::size_t pixel = 0; pixel < kDigitPixels; ++pixel)
            image[pixel] = static_cast<std::uint8_t>((picture[pixel] * kFullDigitInk + kFullPictureInk / 2) / kFullPictureInk);
        const DigitReader::Reading reading = reader->read(image);
        return ModelGuess{reading.label, std::min(reading.confidence, kMaxConfidence)};
    };
    return {.name = "digit network", .guesses = {}, .work = reader->flopPerImage(), .recognise = recognise};
}

// The digits between the items and the examples are the test.
Retraining retrainOnDigits(std::size_t items, std::size_t learned, std::span<const Label> labels) {
    const std::span<const Digit> all = mixedDigits();
    std::vector<Digit> examples(all.end() - static_cast<std::ptrdiff_t>(learned), all.end());
    for (std::size_t item = 0; item < std::min(items, labels.size()); ++item)
        if (labels[item] < kDigitClasses) examples.push_back({static_cast<std::uint8_t>(labels[item]), all[item].image});
    const std::span<const Digit> test = all.subspan(items, all.size() - items - learned);
    return {readerOfLastDigits(learned)->accuracyOn(test), DigitReader(examples).accuracyOn(test)};
}

// Item i shows digit i modulo `different`.
void addDigitItems(LabelJob& job, const Params& params, std::size_t different) {
    const double difficulty = meanDifficultyOf(params), spread = params.number("spread"), length = params.number("length");
    const auto items = static_cast<std::size_t>(params.integer("items"));
    ModelLabels& model = job.models.front();
    for (std::size_t item = 0; item < items; ++item) {
        const std::size_t index = item % different;
        const Digit& digit = mixedDigits()[index];
        job.items.push_back({std::string("d").append(std::to_string(item + 1)), digit.label,
                             difficulty + spread * digitOddities()[index], length});
        for (const int ink : digit.image)
            job.pictures.ink.push_back(static_cast<std::uint8_t>(ink * kFullPictureInk / kFullDigitInk));
        model.guesses.push_back(item < different ? model.recognise(std::span(job.pictures.ink).last(kDigitPixels))
                                                 : model.guesses[index]);
    }
}

Result<SystemJob> buildDigitsJob(const std::string& /*name*/, const Params& params, const JobSources& /*sources*/) {
    const auto items = static_cast<std::size_t>(params.integer("items"));
    const auto learned = static_cast<std::size_t>(params.integer("learned"));
    const std::size_t all = mixedDigits().size(), unseen = all - learned;
    LabelJob job{.classes = {}, .items = {}, .models = {digitModelOf(readerOfLastDigits(learned))}, .pictures = {kDigitSide}};
    if (params.boolean("retrain")) {
        if (items + kLeastTestDigits > unseen)
            return failure("'retrain' needs %1 of the %2 digits for its test: 'items' and 'learned' may add up to %3",
                           {kLeastTestDigits, all, all - kLeastTestDigits});
        job.retrain = [items, learned](std::span<const Label> labels) { return retrainOnDigits(items, learned, labels); };
    }
    for (std::size_t label = 0; label < kDigitClasses; ++label) job.classes.push_back(std::to_string(label));
    addDigitItems(job, params, unseen);
    SystemJob made = jobOfForm(std::make_shared<const LabelJob>(std::move(job)));
    if (items > unseen)
        made.warnings.push_back(
            Message("digits: of the %1 digits there are, the network has not seen %2; from item d%3 on their pictures come "
                    "again, and people answer them anew",
                    {all, unseen, unseen + 1}));
    return made;
}

}  // namespace

Generator digitsGenerator() {
    return {
        .entry = {"digits",
                  "real handwritten digits, which a network reads before people do",
                  "Alpaydin and Kaynak, Optical Recognition of Handwritten Digits, 1998",
                  {integerParam("items", "1000", 1, 1e6, "digits to label; beyond 1,797 less `learned` the pictures come again"),
                   integerParam("learned", "100", 1, 1700, "size of the network's training set"), hardnessParam("0.2"),
                   numberParam(
                       "spread", "0.5", 0, 10,
                       "deviation of the hardness's logarithm; a digit that looks like another one is assumed to be harder"),
                   numberParam("length", "0.1", 1e-3, 1e3, "factor of the time that a person takes for an answer"),
                   booleanParam("retrain", false, "the network then learns from people's labels, and is tested again")}},
        .buildJob = buildDigitsJob,
        .defaults = labelJobDefaults(),
        .ignoresSeed = true};
}

}  // namespace loom
