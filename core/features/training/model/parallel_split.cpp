#include "core/features/training/model/parallel_split.h"

#include "core/base/param_defs.h"
#include "core/io/archive/run_schema.h"

namespace loom {

namespace {

constexpr const char* kRecomputationWords[]{"none", "selective", "full"};

struct SplitPart {
    const char* name;
    std::uint32_t ParallelSplit::*value;
    std::optional<std::uint32_t> PartialSplit::*wish;
};
constexpr SplitPart kSplitParts[]{{"tensor", &ParallelSplit::tensor, &PartialSplit::tensor},
                                  {"pipeline", &ParallelSplit::pipeline, &PartialSplit::pipeline},
                                  {"chunks", &ParallelSplit::chunks, &PartialSplit::chunks},
                                  {"context", &ParallelSplit::context, &PartialSplit::context},
                                  {"data", &ParallelSplit::data, &PartialSplit::data},
                                  {"expert", &ParallelSplit::expert, &PartialSplit::expert},
                                  {"microBatch", &ParallelSplit::microBatch, &PartialSplit::microBatch},
                                  {"zero", &ParallelSplit::zero, &PartialSplit::zero}};

Status checkSplitOfModel(const Transformer& model, const ParallelSplit& split) {
    using std::to_string;
    if (model.heads % split.tensor != 0)
        return failure("tensor=%1 does not divide the model's %2 heads", {to_string(split.tensor), to_string(model.heads)});
    if (model.sequence % split.context != 0)
        return failure("context=%1 does not divide a sequence of %2 tokens",
                       {to_string(split.context), to_string(model.sequence)});
    if (model.experts % split.expert != 0)
        return failure("expert=%1%2",
                       {to_string(split.expert),
                        model.experts == 1 ? Message(" needs a model with experts")
                                           : Message(" does not divide the model's %1 experts", {to_string(model.experts)})});
    if (split.chunks > 1 && split.pipeline == 1)
        return failure("chunks=%1 needs a pipeline of 2 or more", {to_string(split.chunks)});
    // The embedding and the output layer may each be a piece of their own.
    if (std::uint64_t{split.pipeline} * split.chunks > model.layers + 2)
        return failure("pipeline=%1 with chunks=%2 needs more than the model's %3 layers",
                       {to_string(split.pipeline), to_string(split.chunks), to_string(model.layers)});
    return Done{};
}

Status checkSplitOfBatch(const ParallelSplit& split) {
    using std::to_string;
    if (std::uint64_t{split.tensor} * split.context * split.data % split.expert != 0)
        return failure("expert=%1 does not divide data=%2, nor the GPUs of a stage",
                       {to_string(split.expert), to_string(split.data)});
    if (split.batch % (std::uint64_t{split.data} * split.microBatch) != 0)
        return failure("data=%1 times microBatch=%2 does not divide the batch of %3 sequences",
                       {to_string(split.data), to_string(split.microBatch), to_string(split.batch)});
    if (split.chunks > 1 && split.microBatches() % split.pipeline != 0)
        return failure("with several chunks, the %1 micro-batches of a step must be a multiple of pipeline=%2",
                       {to_string(split.microBatches()), to_string(split.pipeline)});
    return Done{};
}

}  // namespace

std::vector<ParamDef> splitParams() {
    return {
        integerParam("tensor", "", 1, 1024, "tensor parallelism: GPUs that share every matrix product; empty = automatic"),
        integerParam("pipeline", "", 1, 4096, "pipeline parallelism: stages over which the layers are spread; empty = automatic"),
        integerParam("chunks", "", 1, 1024, "chunks of layers on each stage, interleaved; empty = automatic"),
        integerParam("context", "", 1, 4096, "context parallelism: GPUs that share the tokens of a sequence; empty = automatic"),
        integerParam("data", "", 1, kMaxGpus, "data parallelism: model replicas that share the batch; empty = as many as fit"),
        integerParam("expert", "", 1, 4096,
                     "expert parallelism: replicas over which the experts of a layer are spread; empty = automatic"),
        integerParam("microBatch", "", 1, 65536, "sequences per micro-batch; empty = automatic"),
        integerParam(
            "zero", "", 0, 3,
            "what ZeRO shards across the replicas: 1 the optimiser, 2 also gradients, 3 (FSDP) also weights; empty = automatic"),
        choiceParam("recompute", {"auto", "none", "selective", "full"},
                    "what the backward pass computes again to save memory: selective is the attention, and with fused attention "
                    "also norms and activation functions"),
        choiceParam("schedule", {"1f1b", "gpipe"},
                    "pipeline schedule: one forward and one backward pass in turn, or all forward first"),
        booleanParam("sequenceParallel", true,
                     "sequence parallelism: tensor-parallel GPUs also share norms and their activations"),
        booleanParam("fusedAttention", true, "attention is one kernel that keeps no scores in memory (FlashAttention)"),
        choiceParam("precision", {"16", "8"}, "bits of the numbers in the layers' products"),
        numberParam("efficiency", "", 1e-3, 1, "share of the peak that matrix products sustain; empty = the GPU's"),
        numberParam("attentionEfficiency", "", 1e-3, 1, "share of the peak that fused attention reaches; empty = the GPU's")
            .since(kWithSites),
        numberParam("overlap", "0.9", 0, 1, "share of the exchange of gradients and weights that computing may hide"),
        numberParam("imbalance", "1", 1, 1000, "tokens of the fullest expert over the mean"),
        choiceParam("counting", {"causal", "whole"},
                    "how much of the attention matrix counts in flop/s; older tables count the whole"),
    };
}

PartialSplit splitWishesOf(const Params& params) {
    PartialSplit wishes;
    for (const SplitPart& part : kSplitParts)
        if (params.has(part.name)) wishes.*part.wish = static_cast<std::uint32_t>(params.integer(part.name));
    for (const Recomputation kind : {Recomputation::none, Recomputation::selective, Recomputation::full})
        if (params.text("recompute") == kRecomputationWords[static_cast<std::size_t>(kind)]) wishes.recomputation = kind;
    TrainingMethod& method = wishes.method;
    if (params.text("schedule") == "gpipe") method.schedule = PipelineSchedule::gpipe;
    method.sequenceParallel = params.boolean("sequenceParallel");
    method.fusedAttention = params.boolean("fusedAttention");
    method.eightBits = params.text("precision") == "8";
    if (params.has("efficiency")) method.efficiency = params.number("efficiency");
    if (params.has("attentionEfficiency")) method.attentionEfficiency = params.number("attentionEfficiency");
    method.overlap = params.number("overlap");
    method.imbalance = params.number("imbalance");
    if (params.text("counting") == "whole") method.counting = AttentionCount::whole;
    return wishes;
}

const char* recomputationWord(Recomputation recomputation) {
    return kRecomputationWords[static_cast<std::size_t>(recomputation)];
}

void writeSplit(const ParallelSplit& split, Spec& spec) {
    for (const SplitPart& part : kSplitParts) spec.set(part.name, std::to_string(split.*part.value));
    spec.set("recompute", recomputationWord(split.recomputation));
}

Message splitText(const ParallelSplit& split) {
    Message text = Message(
        "tensor %1%plural{| x context %2}2 x pipeline %3%plural{| (%4 chunks)}4 x data %5%plural{| (experts over %6)}6, "
        "micro-batch %7",
        {split.tensor, split.context, split.pipeline, split.chunks, split.data, split.expert, split.microBatch});
    if (split.zero > 0) text += Message(", ZeRO %1", {split.zero});
    if (split.recomputation != Recomputation::none)
        text += Message(", %select{selective|full}1 recomputation", {split.recomputation == Recomputation::full});
    return text;
}

Status checkSplit(const TransformerSetup& setup) {
    if (setup.method.eightBits && setup.cluster.gpu.peak8 == 0)
        return failure("precision=8: the %1 has no 8-bit floating point", {setup.cluster.gpu.name});
    if (Status model = checkSplitOfModel(setup.model, setup.split); !model) return model;
    return checkSplitOfBatch(setup.split);
}

}  // namespace loom
