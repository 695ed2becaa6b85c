// The analytical model of one training step: its passes, its messages and its time by term. Units are seconds and bytes.
#pragma once

#include <cstdint>

#include "core/features/training/model/parallel_split.h"

namespace loom {

// One micro-batch through one chunk. The slowest stage sets the pace, so every chunk counts as one of that stage.
struct PassTime {
    double products = 0, attention = 0;
    double elementwise = 0;  // norms, activations, residuals, the loss, routing, and the copies of FSDP
    double recomputed = 0;   // computing of the forward pass that the backward pass repeats
    // Communication time that does not overlap with computing, assuming no other traffic.
    double tensor = 0, context = 0, expert = 0;

    [[nodiscard]] double computing() const { return products + attention + elementwise + recomputed; }
    [[nodiscard]] double communication() const { return tensor + context + expert; }
    [[nodiscard]] double total() const { return computing() + communication(); }
};

// Collectives of one kind in a pass. Bytes are those of the whole buffer on one GPU, as in core/features/ranks/collectives.
struct PassMessages {
    double bytes = 0;                  // size of one call; 0 if there is none
    double forward = 0, backward = 0;  // calls in a pass; not whole where the layers do not divide
    double time = 0;                   // exposed time of one call
};

struct StepMessages {
    PassMessages tensor;   // all-reduces over the tensor group
    PassMessages context;  // hops round the ring of the context group, behind the attention
    PassMessages expert;   // all-to-alls over the expert group
    // The transfer from each GPU to its peer in the next or the previous stage, after every pass.
    double borderBytes = 0, borderTime = 0;
    // Once a step, an all-reduce over the data and context ranks; of the experts' gradients over the GPUs that hold the same
    // expert.
    double gradientBytes = 0, expertGradientBytes = 0;
    // The time of that exchange, with all that ZeRO 2 and 3 add for each micro-batch, hidden or not.
    double gradientTime = 0;
    // The traffic of a step between the data ranks, in all-reduces of the gradients: 1 up to ZeRO 1, 1.5 a micro-batch under
    // ZeRO 3.
    double exchanges = 1;
};

// The parts of a step's time on one GPU. They add up to the whole step.
struct StepTerms {
    double products = 0, attention = 0, elementwise = 0, recomputed = 0;
    double tensor = 0, context = 0, expert = 0;
    double bubble = 0;
    double borders = 0;    // waiting for the messages between stages
    double gradients = 0;  // the exposed part of gradientTime
    double optimiser = 0;

    [[nodiscard]] double communication() const { return tensor + context + expert + borders + gradients; }
    [[nodiscard]] double total() const {
        return products + attention + elementwise + recomputed + communication() + bubble + optimiser;
    }
};

struct StepModel {
    PassTime forward, backward;
    StepMessages messages;
    StepTerms terms;
    double time = 0;    // terms.total()
    double tokens = 0;  // tokens per step
    // The work of the step on all GPUs, as the method counts: what the model needs, and that with recomputation.
    double modelFlop = 0, hardwareFlop = 0;
    double modelRate = 0, hardwareRate = 0;  // flop/s of one GPU
    double mfu = 0, hfu = 0;                 // model and hardware flop/s as shares of the 16-bit peak
};

// The setup must have passed checkSplit().
StepModel stepModelOf(const TransformerSetup& setup);

// The share of the peak in products at which the setup reaches a measured model rate, flop/s of one GPU.
Result<double> efficiencyForRate(TransformerSetup setup, double modelRate);

}  // namespace loom
