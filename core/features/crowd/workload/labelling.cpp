// The generator `labelling`. Each item, and each model's guess for it, has a stream of its own: more items or models leave the
// earlier ones as they are.
#include <algorithm>
#include <cmath>
#include <memory>
#include <string_view>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/rng.h"
#include "core/features/crowd/model/label_job.h"
#include "core/features/crowd/workload/label_fields.h"
#include "core/features/crowd/workload/labelling.h"
#include "core/io/text/lines.h"
#include "core/workloads/generator.h"

namespace loom {
namespace {

constexpr double kMaxDrawnClasses = 60000, kMaxDrawnModels = 8;
constexpr double kUsualModelAccuracy = 0.85;  // an assumption

RandomStream streamOfItem(std::uint64_t seed, std::size_t item, std::size_t part) {
    return {seed, Purpose::items, std::uint64_t{part} << 32U | item};
}

// The running sums of the classes' shares; empty for equal ones.
Result<std::vector<double>> summedClassShares(const Params& params) {
    std::vector<std::string_view> words;
    splitWords(params.text("shares"), words);
    std::vector<double> sums;
    for (const std::string_view word : words) {
        const Result<double> share = parseQuantity(word, Dimension::number);
        if (!share || *share > 1e12) return failure("shares: '%1' is not a number from 0 to 1e12", {word.substr(0, 40)});
        sums.push_back((sums.empty() ? 0 : sums.back()) + *share);
    }
    if (sums.empty()) return sums;
    if (sums.size() < 2 || static_cast<double>(sums.size()) > kMaxDrawnClasses || sums.back() <= 0)
        return failure("shares: give one for each class, with blanks between them, such as '0.9 0.1'");
    if (params.has("classes") && params.integer("classes") != std::ssize(sums))
        return failure("shares: %1 are given for %2 classes", {sums.size(), params.integer("classes")});
    return sums;
}

Status drawClassesAndItems(LabelJob& job, const Params& params, std::uint64_t seed) {
    const Result<std::vector<double>> sums = summedClassShares(params);
    if (!sums) return sums.error();
    const std::size_t classes =
        params.has("classes") ? static_cast<std::size_t>(params.integer("classes")) : std::max<std::size_t>(2, sums->size());
    for (std::size_t label = 0; label < classes; ++label) job.classes.push_back(std::to_string(label));
    job.items.resize(params.has("items") ? static_cast<std::size_t>(params.integer("items")) : 200);
    for (std::size_t item = 0; item < job.items.size(); ++item) {
        RandomStream random = streamOfItem(seed, item, 0);
        job.items[item].name = std::string("i").append(std::to_string(item + 1));
        job.items[item].truth =
            sums->empty() ? static_cast<Label>(random.below(classes))
                          : static_cast<Label>(ranges::lower_bound(*sums, random.uniform() * sums->back()) - sums->begin());
    }
    return Done{};
}

void drawDifficultiesAndLengths(LabelJob& job, const Params& params, std::uint64_t seed) {
    const double difficulty = meanDifficultyOf(params), spread = params.number("spread");
    const double length = params.number("length"), lengthSpread = params.number("lengthSpread");
    for (std::size_t item = 0; item < job.items.size(); ++item) {
        RandomStream random = streamOfItem(seed, item, 1);
        job.items[item].difficulty = difficulty + spread * portable(random.normal(0, 1));
        job.items[item].length = length * portable(random.logNormal(0, lengthSpread));
    }
}

// Draws a class that is not in `taken`, which must be sorted.
Label classOtherThan(std::span<const Label> taken, std::size_t classes, RandomStream& random) {
    auto label = static_cast<Label>(random.below(classes - taken.size()));
    for (const Label each : taken)
        if (label >= each) ++label;
    return label;
}

// The confidence is 1 - (1 - 1/K) u^k for a uniform u, whose mean is 1 - (1 - 1/K) / (k + 1); the shape is an assumption. The
// guess is right with that probability, so the model is calibrated.
ModelGuess calibratedGuess(Label truth, std::size_t classes, double accuracy, RandomStream& random) {
    const double mostDoubt = 1 - 1 / static_cast<double>(classes);
    const double doubt = accuracy < 1 ? mostDoubt * portable(std::pow(random.uniform(), mostDoubt / (1 - accuracy) - 1)) : 0;
    const Label label = random.uniform() < doubt ? classOtherThan({&truth, 1}, classes, random) : truth;
    return {label, std::min(1 - doubt, kMaxConfidence)};
}

Status drawCalibratedGuesses(LabelJob& job, double accuracy, std::uint64_t seed) {
    const std::size_t classes = job.classes.size();
    if (accuracy * static_cast<double>(classes) < 1)
        return failure("modelAccuracy: a calibrated model is right at least as often as chance, 1 in %1", {classes});
    for (std::size_t model = 0; model < job.models.size(); ++model)
        for (std::size_t item = 0; item < job.items.size(); ++item) {
            RandomStream random = streamOfItem(seed, item, 2 + model);
            job.models[model].guesses.push_back(calibratedGuess(job.items[item].truth, classes, accuracy, random));
        }
    return Done{};
}

// On every item so many models are right, and no two of the others agree.
Status drawCountedGuesses(LabelJob& job, std::size_t right, std::uint64_t seed) {
    const std::size_t models = job.models.size(), classes = job.classes.size();
    if (right > models) return failure("modelsRight: there are only %1 'models'", {models});
    if (models - right >= classes)
        return failure("modelsRight: wrong models never agree, which takes %1 'classes'", {models - right + 1});
    const double confidence = std::min(static_cast<double>(right) / static_cast<double>(models), kMaxConfidence);
    std::vector<Label> taken;
    for (std::size_t item = 0; item < job.items.size(); ++item) {
        RandomStream random = streamOfItem(seed, item, 2);
        const std::size_t first = random.below(models);
        taken.assign(1, job.items[item].truth);
        for (std::size_t turn = 0; turn < models; ++turn) {
            const Label label = turn < right ? job.items[item].truth : classOtherThan(taken, classes, random);
            if (turn >= right) taken.insert(ranges::upper_bound(taken, label), label);
            job.models[(first + turn) % models].guesses.push_back({label, confidence});
        }
    }
    return Done{};
}

Status drawModels(LabelJob& job, const Params& params, std::uint64_t seed) {
    const bool counted = params.has("modelsRight"), calibrated = params.has("modelAccuracy");
    if (counted && calibrated) return failure("give either 'modelAccuracy' or 'modelsRight'");
    const std::int64_t models = params.has("models") ? params.integer("models") : counted || calibrated ? 1 : 0;
    if (models == 0) return Done{};
    for (std::int64_t model = 1; model <= models; ++model)
        job.models.push_back({models == 1 ? "simulated model" : "simulated model " + std::to_string(model), {}});
    if (counted) return drawCountedGuesses(job, static_cast<std::size_t>(params.integer("modelsRight")), seed);
    return drawCalibratedGuesses(job, calibrated ? params.number("modelAccuracy") : kUsualModelAccuracy, seed);
}

Result<SystemJob> buildLabellingJob(const std::string& /*name*/, const Params& params, const JobSources& sources) {
    LabelJob job;
    if (const Status drawn = drawClassesAndItems(job, params, sources.seed); !drawn) return drawn.error();
    if (const Status drawn = drawModels(job, params, sources.seed); !drawn) return drawn.error();
    drawDifficultiesAndLengths(job, params, sources.seed);
    for (ModelLabels& model : job.models) model.work = params.number("modelWork");
    return jobOfForm(std::make_shared<const LabelJob>(std::move(job)));
}

}  // namespace

ParamDef hardnessParam(std::string_view defaultValue) {
    return numberParam("hardness", defaultValue, 1e-4, 1e4,
                       "factor of the odds that a person does not know an item; at 1 people have their stated accuracy");
}

double meanDifficultyOf(const Params& params) { return portable(std::log(params.number("hardness"))); }

Generator labellingGenerator() {
    return {
        .entry = {"labelling",
                  "items for people to label, perhaps after a model has",
                  "",
                  {integerParam("items", "", 1, kMostTasks, "items to label; empty = 200"),
                   integerParam("classes", "", 2, kMaxDrawnClasses, "labels to choose from; empty = 2, or one for each share"),
                   textParam("shares", "", "how common each class is, such as 0.9 0.1; empty = all alike"), hardnessParam("1"),
                   numberParam("spread", "0", 0, 10, "deviation of the hardness's logarithm from item to item"),
                   numberParam("length", "1", 1e-3, 1e3, "factor of the time that a person takes for an answer"),
                   numberParam("lengthSpread", "0", 0, 3, "deviation of the length's logarithm from item to item"),
                   integerParam("models", "", 0, kMaxDrawnModels,
                                "simulated models that see each item first; empty = one if its accuracy is given"),
                   numberParam("modelAccuracy", "", 0, 1,
                               "how often a model is right; its confidence is calibrated; empty = 0.85"),
                   integerParam("modelsRight", "", 0, kMaxDrawnModels,
                                "in place of an accuracy: so many models are right on every item, and no two others agree"),
                   workParam("modelWork", "1Mflop", "work of a model for one item")}},
        .buildJob = buildLabellingJob,
        .defaults = labelJobDefaults()};
}

}  // namespace loom
