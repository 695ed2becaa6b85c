#include "core/features/crowd/model/label_job.h"

#include <algorithm>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/crowd/model/aggregation.h"

namespace loom {
namespace {

// Of several answers of a model to one item the first counts.
std::vector<ModelLabels> modelsAmongWorkers(const LabelSet& set) {
    const auto count = ranges::count(set.workers, true, &Labeller::isModel);
    if (count == 0 || count == std::ssize(set.workers)) return {};
    const std::vector<double> accuracy = aggregate(set, Aggregation::weighted).accuracy;
    std::vector<ModelLabels> models;
    std::vector<std::size_t> modelOfWorker;
    for (const Labeller& worker : set.workers) {
        modelOfWorker.push_back(models.size());
        if (worker.isModel) models.push_back({worker.name, std::vector<ModelGuess>(set.items.size())});
    }
    for (const Vote& vote : set.votes) {
        if (!set.workers[vote.worker].isModel) continue;
        ModelGuess& guess = models[modelOfWorker[vote.worker]].guesses[vote.item];
        if (guess.label == kNoLabel) guess = {vote.label, std::min(kMaxConfidence, accuracy[vote.worker])};
    }
    return models;
}

}  // namespace

LabelJob labelJobOf(std::shared_ptr<const LabelSet> recorded) {
    LabelJob job{.classes = recorded->classes, .items = {}, .models = modelsAmongWorkers(*recorded)};
    job.items.reserve(recorded->items.size());
    for (std::size_t item = 0; item < recorded->items.size(); ++item)
        job.items.push_back({recorded->items[item], recorded->truth.empty() ? kNoLabel : recorded->truth[item]});
    job.recorded = std::move(recorded);
    return job;
}

}  // namespace loom
