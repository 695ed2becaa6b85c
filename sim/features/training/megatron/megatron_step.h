// One step of a split training, pass by pass.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <vector>

#include "sim/features/training/megatron/megatron_buckets.h"

namespace loom {

// Its arguments must outlive it.
class MegatronStep {
public:
    MegatronStep(SystemRuntime& runtime, const MegatronPlan& plan, Gang& gang, MegatronConditions& conditions);

    // The step ends with Gang::stepDone().
    void begin(std::optional<std::uint32_t> straggler);
    void halt();
    // GPUs that stood still with a paused one of their team go on, if that does.
    void wake();

private:
    enum class Input : std::uint8_t { none, sent, arrived };
    // A pass that makes or needs buckets goes in as many slices.
    struct GpuState {
        std::uint32_t rank = 0;
        std::uint64_t pass = 0;  // index in its order of passes
        std::uint32_t slice = 0;
        bool busy = false, done = false;
        std::optional<AttemptPhase> idling = {};  // as what it was last recorded, since it last worked
        std::uint64_t awaited = 0;                // buckets that must be through before it goes on
        std::deque<std::uint64_t> gathers = {};   // likewise for each coming slice that needs weights
        std::vector<Input> inputs = {};           // by direction, chunk and micro-batch
    };

    [[nodiscard]] GpuState& gpuOf(std::uint32_t rank) { return gpus_[plan_.isFolded() ? plan_.stageOf(rank) : rank]; }
    [[nodiscard]] Input& inputOf(GpuState& gpu, const PipelinePass& pass) const;
    [[nodiscard]] bool gathers(const PipelinePass& pass) const;
    [[nodiscard]] bool reduces(const PipelinePass& pass) const;
    [[nodiscard]] std::uint32_t slicesOf(const PipelinePass& pass) const {
        return gathers(pass) || reduces(pass) ? plan_.buckets : 1;
    }
    [[nodiscard]] double secondsOf(const GpuState& gpu, const PassTime& time) const;
    void start(GpuState& gpu);
    void advance(GpuState& gpu);
    bool hasInput(GpuState& gpu, const PipelinePass& pass);
    bool hasBuckets(GpuState& gpu);
    void gather(GpuState& gpu, std::uint64_t buckets);
    bool idle(GpuState& gpu, AttemptPhase phase);
    void work(GpuState& gpu, double seconds, SystemRuntime::Then then);
    void beginSlice(GpuState& gpu, const PipelinePass& pass);
    void endSlice(GpuState& gpu);
    void send(GpuState& gpu, const PipelinePass& pass);
    void update(GpuState& gpu);

    SystemRuntime& runtime_;
    const MegatronPlan& plan_;
    Gang& gang_;
    MegatronConditions& conditions_;
    MegatronBuckets buckets_;
    std::vector<GpuState> gpus_;  // only the simulated GPUs
    std::size_t working_ = 0;
    std::optional<std::uint32_t> straggler_;
    std::vector<std::uint32_t> stalled_;  // numbers of ranks
};

}  // namespace loom
