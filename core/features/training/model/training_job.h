// What is trained, on how much, and for how long. How it is spread over GPUs is the system's business.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>

#include "core/workloads/job_form_kind.h"

namespace loom {

// A model whose times follow from its shape and the GPU.
struct Transformer {
    std::uint32_t layers = 0, width = 0, heads = 0;
    std::uint32_t keyHeads = 0;     // heads of keys and values
    std::uint32_t feedForward = 0;  // inner width of the feed-forward block
    std::uint32_t vocabulary = 0;
    std::uint32_t sequence = 0;  // tokens
    std::uint32_t experts = 1, expertsPerToken = 1;
    bool gated = false;                // the feed-forward block has three matrices
    bool tied = true;                  // input and output share one embedding
    std::uint32_t headWidth = 0;       // head width of queries and keys; 0: width / heads
    std::uint32_t valueHeadWidth = 0;  // 0: as headWidth
    // Latent attention (DeepSeek-V2): the latent dimensions of queries, and of keys with values. 0 means no compression.
    std::uint32_t queryRank = 0, keyValueRank = 0;
    std::uint32_t sharedExperts = 0;                      // experts that every token meets beside its `expertsPerToken`
    std::uint32_t denseLayers = 0, denseFeedForward = 0;  // layers with one block of that width in place of experts
    std::uint32_t slidingWindow = 0, slidingLayers = 0;   // `slidingLayers` layers attend only to the last `slidingWindow` tokens

    [[nodiscard]] double queryWidth() const { return headWidth > 0 ? static_cast<double>(heads) * headWidth : width; }
    [[nodiscard]] double valueWidth() const {
        return valueHeadWidth > 0 ? static_cast<double>(heads) * valueHeadWidth : queryWidth();
    }
    [[nodiscard]] double attentionWidth() const { return (queryWidth() + valueWidth()) / 2; }
    // The formulas count with a mean layer, which has this share of the experts and the rest of a dense block.
    [[nodiscard]] double expertShare() const { return 1 - static_cast<double>(denseLayers) / layers; }
    // The inner width of the blocks of a mean layer that are not routed.
    [[nodiscard]] double sharedFeedForward() const {
        return expertShare() * sharedExperts * feedForward + (1 - expertShare()) * denseFeedForward;
    }
};

// Any model, by its measured times on one worker.
struct TimedModel {
    double weights = 0;
    double bytesPerWeight = 4;  // as gradients and weights are sent
    std::uint32_t layers = 1;   // layers of equal size and time
    double forward = 0;         // s for `samples` samples
    double backward = 0;
    double update = 0;  // s per step
    std::uint32_t samples = 1;
    std::optional<double> speed = {};  // flop/s at which the times hold; none: the reference speed
};

// A small model that really learns while the run is simulated or made.
struct Learning {
    enum class Model : std::uint8_t { quadratic, digits };
    Model model = Model::digits;
    double rate = 0;                        // the learning rate
    std::uint32_t width = 32;               // hidden units of the digit network, dimensions of the quadratic
    std::optional<double> targetLoss = {};  // the time to reach it is reported
    std::uint64_t seed = 1;
};

// Immutable.
struct TrainingJob {
    static constexpr JobFormKind kForm{Text("a training job"), Text("'transformer' or 'training'")};

    std::string name;  // the model's name
    std::variant<Transformer, TimedModel> model;
    // Samples or sequences per step over all workers; if unset, it grows with the workers.
    std::optional<std::uint32_t> batch = {};
    bool roughBatch = false;  // the batch may be adjusted slightly so that it divides; a transformer's job always has a batch
    // The job's length is given by only one of these two.
    std::optional<std::uint64_t> steps = {};
    std::optional<double> tokens = {};
    std::optional<Learning> learning = {};
    bool statesLayers = false;  // the user gave the layers of a TimedModel
};

}  // namespace loom
