#include "core/features/serving/model/serving_job.h"

#include <cassert>

#include "core/features/training/model/transformer.h"

namespace loom {

double LanguageModel::extraWeights() const {
    return hybrid.otherWeights + (attentionLayers() - shape.layers) * attentionWeights(shape);
}

double LanguageModel::weightBytes() const {
    const double attention = shape.layers * attentionWeights(shape), inLayers = shape.layers * layerWeights(shape);
    return (attention + extraWeights()) * precision.attentionBytes + (inLayers - attention) * precision.feedForwardBytes +
           (shape.tied ? 1 : 2) * embeddingWeights(shape) * precision.embeddingBytes;
}

double LanguageModel::kvNumbersPerLayer() const {
    if (shape.keyValueRank > 0 && rotaryKeyWidth > 0) return shape.keyValueRank + rotaryKeyWidth;
    if (shape.keyValueRank > 0) return latentProjections(shape, 1).front().outer - shape.queryRank;
    return (shape.queryWidth() + shape.valueWidth()) * shape.keyHeads / shape.heads;
}

double ServingJob::meanRate() const {
    const double span = requests.back().arrival - requests.front().arrival;
    return span > 0 ? static_cast<double>(requests.size() - 1) / span : 0;
}

void ServingJob::scaleRate(double factor) {
    assert(factor > 0);
    if (factor == 1) return;
    for (ServingRequest& request : requests) request.arrival /= factor;
    if (poissonRate) *poissonRate *= factor;
    recorded.clear();
}

}  // namespace loom
