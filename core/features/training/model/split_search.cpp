#include "core/features/training/model/split_search.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <optional>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/training/model/gpu_memory.h"
#include "core/features/training/model/step_model.h"

namespace loom {

namespace {

constexpr std::uint32_t kLongSequence = 32768;      // tokens; context parallelism is always tried for longer sequences
constexpr std::uint32_t kLeastContextTokens = 512;  // per GPU
constexpr std::uint32_t kMaxChosenChunks = 8, kMaxChosenMicroBatch = 16, kMaxChosenStages = 128;
constexpr std::size_t kMaxTriedShapes = 20'000;
constexpr double kMaxPlainBubble = 0.1, kMaxIdleShare = 0.25;
// A batch that differs by 10 % from the one asked for must be 2 % faster to be chosen.
constexpr double kBatchPenalty = 0.2;

using SplitValues = std::vector<std::uint32_t>;

// The requested value if there is one, otherwise all suitable numbers up to `most`.
template <class Suits>
SplitValues wishedOrSuited(std::optional<std::uint32_t> wish, std::uint32_t most, Suits suits) {
    if (wish) return {*wish};
    SplitValues values{1};
    for (std::uint32_t value = 2; value <= most; ++value)
        if (suits(value)) values.push_back(value);
    return values;
}

// Always keeps the last value.
template <class Value>
void keepEverySecond(std::vector<Value>& values) {
    std::vector<Value> kept;
    for (std::size_t index = (values.size() + 1) % 2; index < values.size(); index += 2) kept.push_back(values[index]);
    values = std::move(kept);
}

bool isWholePowerOfTwo(std::uint32_t value) { return (value & (value - 1)) == 0; }

class SplitSearch {
public:
    explicit SplitSearch(const SplitRequest& request)
        : request_(request), wishes_(request.wishes), setup_{request.model, request.cluster, {}, request.wishes.method} {
        for (std::uint32_t divisor = 1; divisor <= request.batch / divisor; ++divisor)
            if (request.batch % divisor == 0) divisorsOfBatch_.insert(divisorsOfBatch_.end(), {divisor, request.batch / divisor});
        std::sort(divisorsOfBatch_.rbegin(), divisorsOfBatch_.rend());
    }

    Result<TransformerSetup> run() {
        setup_.split = smallestRequested();
        // Whole experts are taken only where the requested expert group has no room among the data ranks.
        wholeExperts_ = setup_.split.hasWholeExperts() || gpusOfCopy() * setup_.split.data > request_.gpus;
        setup_.split = smallestRequested();
        if (const Status divides = checkSplit(setup_); !divides) return divides.error();
        if (const double needed = gpusOfCopy() * setup_.split.data; needed > request_.gpus)
            return failure("%select{pipeline x expert|tensor x context x pipeline x data}1 needs %2 GPUs, and there are %3",
                           {wishes_.data || setup_.split.data == 1, formatNumber(needed), request_.gpus});
        tryAll();
        for (const Reach reach : {Reach::sharded, Reach::context}) {
            if (best_ && best_->idle <= kMaxIdleShare && (reach == Reach::context || best_->bubble <= kMaxPlainBubble)) break;
            reach_ = reach;
            tryAll();
        }
        if (!best_) return whyNone();
        setup_.split = best_->split;
        return setup_;
    }

private:
    // Which splits are tried. For the later kinds, the formulas overlap communication better than most software does.
    enum class Reach : std::uint8_t { plain, sharded, context };
    struct Candidate {
        ParallelSplit split;
        bool leavesGpus = false;  // the split leaves GPUs unused although all should be used
        double cost = 0;          // s per sequence
        double bubble = 0;        // share of the step
        double idle = 0;          // share of the time of all GPUs
    };

    // The requested split, with the smallest values for the open parameters and a batch that suits it.
    [[nodiscard]] ParallelSplit smallestRequested() const {
        ParallelSplit split{.tensor = wishes_.tensor.value_or(1),
                            .context = wishes_.context.value_or(1),
                            .pipeline = wishes_.pipeline.value_or(wishes_.chunks.value_or(1) > 1 ? 2 : 1),
                            .expert = wishes_.expert.value_or(1),
                            .chunks = wishes_.chunks.value_or(1),
                            .microBatch = wishes_.microBatch.value_or(1)};
        split.data = wishes_.data.value_or(copiesOfExpertGroup(split));
        split.batch = batchFor(split.data * sequencesOfCopy(split)).value_or(request_.batch);
        return split;
    }

    // `data` must be a multiple of this.
    [[nodiscard]] std::uint32_t copiesOfExpertGroup(const ParallelSplit& split) const {
        return split.expert / (wholeExperts_ && wishes_.expert ? std::gcd(split.expert, split.tensor * split.context) : 1);
    }
    // The fewest sequences that one model replica can process in a step.
    static double sequencesOfCopy(const ParallelSplit& split) {
        return static_cast<double>(split.microBatch) * (split.chunks > 1 ? split.pipeline : 1);
    }
    [[nodiscard]] double gpusOfCopy() const {
        return static_cast<double>(setup_.split.tensor) * setup_.split.context * setup_.split.pipeline;
    }
    [[nodiscard]] double leeway() const { return request_.roughBatch ? kBatchLeeway * request_.batch : 0; }

    // The multiple of `unit` that is nearest to the batch, if that is near enough.
    [[nodiscard]] std::optional<std::uint32_t> batchFor(double unit) const {
        const double nearest = std::max(1.0, std::round(request_.batch / unit)) * unit;
        if (std::abs(nearest - request_.batch) > leeway()) return std::nullopt;
        return static_cast<std::uint32_t>(nearest);
    }

    // Chooses the largest number of model replicas that have GPUs and can share the batch.
    bool chooseCopies() {
        ParallelSplit& split = setup_.split;
        const double unit = sequencesOfCopy(split), largest = request_.batch + leeway();
        const std::uint32_t group = copiesOfExpertGroup(split);
        const auto takes = [&](std::uint32_t data) {
            const std::optional<std::uint32_t> batch = data % group == 0 ? batchFor(data * unit) : std::nullopt;
            split.data = data;
            split.batch = batch.value_or(0);
            return batch.has_value();
        };
        auto most = static_cast<std::uint32_t>(std::min(request_.gpus / gpusOfCopy(), largest / unit));
        if (wishes_.data) return *wishes_.data <= most && takes(*wishes_.data);
        if (!request_.roughBatch)
            return ranges::any_of(divisorsOfBatch_, [&](std::uint32_t data) { return data <= most && takes(data); });
        while ((most -= most % group) > 0) {
            if (takes(most)) return true;
            // Tries fewer replicas, each with one more unit of the batch.
            const double units = std::floor(request_.batch / (most * unit)) + 1;
            most = std::min(most - 1, static_cast<std::uint32_t>(largest / (units * unit)));
        }
        return false;
    }

    void tryAll() {
        const Transformer& model = setup_.model;
        ParallelSplit& split = setup_.split;
        const std::uint32_t server = request_.cluster.gpus;
        const SplitValues tensors = wishedOrSuited(
            wishes_.tensor, reach_ > Reach::plain ? std::max(server, 16U) : server,
            [&](std::uint32_t tensor) { return model.heads % tensor == 0 && (server % tensor == 0 || tensor % server == 0); });
        const std::uint32_t maxContext =
            reach_ == Reach::context || model.sequence > kLongSequence ? model.sequence / kLeastContextTokens : 1;
        SplitValues contexts = wishedOrSuited(wishes_.context, maxContext, [&](std::uint32_t context) {
            return isWholePowerOfTwo(context) && model.sequence % context == 0;
        });
        SplitValues experts = wishedOrSuited(wishes_.expert, model.experts, [&](std::uint32_t expert) {
            return model.experts % expert == 0 && (isWholePowerOfTwo(expert) || expert == model.experts);
        });
        const SplitValues microBatches = wishedOrSuited(wishes_.microBatch, kMaxChosenMicroBatch, isWholePowerOfTwo);
        auto pipelines = pipelinesToTry();
        // A very long sequence, many experts and many layers together are searched more coarsely.
        while (pipelines.size() * contexts.size() * experts.size() * tensors.size() * microBatches.size() > kMaxTriedShapes) {
            if (std::max(contexts.size(), experts.size()) > 4) {
                keepEverySecond(contexts.size() > experts.size() ? contexts : experts);
            } else {
                keepEverySecond(pipelines);
            }
        }
        for (const auto& [pipeline, chunks] : pipelines)
            for (const std::uint32_t tensor : tensors)
                for (const std::uint32_t context : contexts)
                    for (const std::uint32_t expert : experts)
                        for (const std::uint32_t microBatch : microBatches) {
                            split = {tensor, context, 1, pipeline, expert, chunks, microBatch};
                            if (chooseCopies() && !tryMemorySavings()) break;  // nor will a larger micro-batch fit
                        }
    }

    // Lists pairs of stages and chunks. Llama 3's layout also counts as even: embedding and output layer each replace one layer.
    [[nodiscard]] std::vector<std::pair<std::uint32_t, std::uint32_t>> pipelinesToTry() const {
        const std::uint32_t layers = setup_.model.layers;
        const auto isEven = [layers](std::uint32_t pieces) { return layers % pieces == 0 || (layers + 2) % pieces == 0; };
        const auto suitsAsStages = [&](std::uint32_t stages) {
            return isEven(stages) || (reach_ > Reach::plain && isWholePowerOfTwo(stages));
        };
        std::vector<std::pair<std::uint32_t, std::uint32_t>> pipelines;
        for (const std::uint32_t stages : wishedOrSuited(wishes_.pipeline, std::min(layers, kMaxChosenStages), suitsAsStages)) {
            const auto suitsAsChunks = [&](std::uint32_t chunks) { return isEven(stages * chunks); };
            for (const std::uint32_t chunks : wishedOrSuited(wishes_.chunks, kMaxChosenChunks, suitsAsChunks))
                if (chunks == 1 || (stages > 1 && stages * chunks <= layers + 2)) pipelines.emplace_back(stages, chunks);
        }
        return pipelines;
    }

    // Each way to save memory costs time, so a further one is tried only while the split does not fit. False if none fits.
    bool tryMemorySavings() {
        ParallelSplit& split = setup_.split;
        const bool hasCopies = split.data * split.context > 1;
        const std::uint32_t leastZero = wishes_.zero.value_or(hasCopies ? 1 : 0);
        const std::uint32_t mostZero = wishes_.zero.value_or(hasCopies && reach_ > Reach::plain ? 3 : leastZero);
        bool anyFits = false;
        for (const Recomputation recomputation : {Recomputation::none, Recomputation::selective, Recomputation::full}) {
            if (!mayRecompute(recomputation)) continue;
            split.recomputation = recomputation;
            split.zero = leastZero;
            while (split.zero <= mostZero && !tryThisSplit()) ++split.zero;
            if (split.zero == leastZero) return true;
            anyFits = anyFits || split.zero <= mostZero;
        }
        return anyFits;
    }

    [[nodiscard]] bool mayRecompute(Recomputation recomputation) const {
        if (wishes_.recomputation) return recomputation == *wishes_.recomputation;
        if (recomputation == Recomputation::selective) return !setup_.method.fusedAttention;
        return recomputation == Recomputation::none || reach_ > Reach::plain;
    }

    bool tryThisSplit() {
        const ParallelSplit& split = setup_.split;
        if (const GpuMemory memory = gpuMemoryOf(setup_); !memory.fits()) {
            if (!leanest_ || memory.total() < leanestBytes_) {
                leanest_ = split;
                leanestBytes_ = memory.total();
            }
            return false;
        }
        const StepModel step = stepModelOf(setup_);
        const double moved = std::abs(static_cast<double>(split.batch) / request_.batch - 1);
        const double used = wishes_.data ? 1 : static_cast<double>(split.gpus()) / request_.gpus;
        const Candidate candidate{.split = split,
                                  .leavesGpus = request_.takesAll && split.gpus() < request_.gpus,
                                  .cost = step.time / split.batch * (1 + kBatchPenalty * moved),
                                  .bubble = step.terms.bubble / step.time,
                                  .idle = 1 - used * (1 - step.terms.bubble / step.time)};
        if (!best_ || std::pair(candidate.leavesGpus, candidate.cost) < std::pair(best_->leavesGpus, best_->cost))
            best_ = candidate;
        return true;
    }

    Error whyNone() {
        const std::string gpus = std::to_string(request_.gpus) + (request_.gpus == 1 ? " GPU" : " GPUs");
        if (!leanest_)
            return failure("no split of %1 with these parameters divides the batch of %2 sequences", {gpus, request_.batch});
        setup_.split = *leanest_;
        return failure("the model does not fit %1: %2", {gpus, checkGpuMemory(setup_).error().cause});
    }

    const SplitRequest& request_;
    const PartialSplit& wishes_;
    TransformerSetup setup_;       // with the split being tried
    SplitValues divisorsOfBatch_;  // descending
    Reach reach_ = Reach::plain;
    bool wholeExperts_ = false;
    std::optional<Candidate> best_;
    std::optional<ParallelSplit> leanest_;  // the split with the least memory among those that do not fit
    double leanestBytes_ = 0;
};

}  // namespace

Result<TransformerSetup> chooseSplit(const SplitRequest& request) { return SplitSearch(request).run(); }

}  // namespace loom
