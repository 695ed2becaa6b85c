// The weights and the work of a transformer, and the shapes of known ones.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/features/training/model/training_job.h"

namespace loom {

// Norms, biases and routers are less than 0.1 % of a large model. Norms and biases are counted only in the total of an ungated
// model.
double attentionWeights(const Transformer& model);  // per layer; in the plain case 2 h^2 (1 + k/a)
double expertWeights(const Transformer& model);     // of one feed-forward block
double sharedWeights(const Transformer& model);     // of a mean layer, without its routed experts
double layerWeights(const Transformer& model);      // of a mean layer, with all its experts
double embeddingWeights(const Transformer& model);  // one embedding matrix: V h
double totalWeights(const Transformer& model);
double activeWeights(const Transformer& model);  // the weights that one token uses

// The sequence whose causal attention is as much work as that of a mean layer, with its sliding window.
double attendedSequence(const Transformer& model);

// A projection of latent attention. Those into the latent space are held whole by every tensor rank.
struct LatentProjection {
    double inner = 0, outer = 0;  // 0: the model has no such projection
};
// The projections of one of `tensor` ranks: down, queries, keys with values, and output.
std::array<LatentProjection, 4> latentProjections(const Transformer& model, double tensor);

// How much of the attention matrix counts as work.
enum class AttentionCount : std::uint8_t {
    causal,  // the half below the diagonal
    whole,   // as in Narayanan et al. 2021 and Korthikanti et al. 2022
};
enum class Recomputation : std::uint8_t { none, selective, full };

// The work of one token's forward and backward pass: hardware flop with recomputation, model flop without.
double flopPerToken(const Transformer& model, AttentionCount count = AttentionCount::causal,
                    Recomputation recomputation = Recomputation::none);

// Errors name the parameter of the generator `transformer`.
Status checkTransformer(const Transformer& model);

struct KnownTransformer {
    std::string name;
    Transformer shape;
    std::uint32_t batch = 0;  // sequences per step in the model's own training
};
const std::vector<KnownTransformer>& knownTransformers();
// A dense model in the proportions of Llama 3 with about so many weights.
Transformer transformerOfWeights(double weights);

// For a transformer: the job's steps, or the steps that its tokens take at `batch` sequences per step.
std::uint64_t stepsOfTraining(const TrainingJob& job, std::uint32_t batch);

}  // namespace loom
