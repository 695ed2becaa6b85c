#include "sim/features/training/megatron/megatron_step.h"

#include <algorithm>
#include <utility>

#include "core/features/training/megatron/megatron_messages.h"

namespace loom {

MegatronStep::MegatronStep(SystemRuntime& runtime, const MegatronPlan& plan, Gang& gang, MegatronConditions& conditions)
    : runtime_(runtime),
      plan_(plan),
      gang_(gang),
      conditions_(conditions),
      buckets_(runtime, plan, gang, conditions, [this](std::uint32_t rank) { advance(gpuOf(rank)); }) {
    for (std::uint32_t rank = 0; rank < plan.ranks(); ++rank)
        if (plan.isShown(rank)) gpus_.push_back({.rank = rank});
}

void MegatronStep::begin(std::optional<std::uint32_t> straggler) {
    straggler_ = straggler;
    if (straggler) runtime_.because(MegatronRule::straggles, TaskId(*straggler), gang_.node(*straggler), {plan_.stragglerFactor});
    working_ = gpus_.size();
    for (GpuState& gpu : gpus_) gpu = {.rank = gpu.rank, .inputs = std::vector<Input>(2 * plan_.turns())};
    for (GpuState& gpu : gpus_) start(gpu);
}

void MegatronStep::halt() {
    buckets_.reset();
    stalled_.clear();
}

void MegatronStep::wake() {
    for (const std::uint32_t rank : std::exchange(stalled_, {})) advance(gpuOf(rank));
}

// Most traffic is no flow, and would not notice a cut link. One byte tries it, and arrives or breaks as that traffic would.
void MegatronStep::start(GpuState& gpu) {
    const std::optional<MegatronConditions::Bottleneck> cut = conditions_.cut(plan_.stageOf(gpu.rank));
    if (!cut) return advance(gpu);
    gpu.busy = true;
    idle(gpu, AttemptPhase::collective);
    const FlowOrder probe{
        .purpose = FlowPurpose::collective, .from = cut->from, .to = cut->to, .bytes = 1, .attempt = gang_.attempt(gpu.rank)};
    runtime_.move(probe, [this, &gpu](Reason reason) {
        if (reason != Reason::none) return;
        gpu.busy = false;
        advance(gpu);
    });
}

MegatronStep::Input& MegatronStep::inputOf(GpuState& gpu, const PipelinePass& pass) const {
    return gpu
        .inputs[(pass.backward ? plan_.turns() : 0) + std::uint64_t{pass.chunk} * plan_.shape.microBatches + pass.microBatch];
}

// ZeRO 1 and 2 gather the updated weights for the first micro-batch, ZeRO 3 for the first of every row.
bool MegatronStep::gathers(const PipelinePass& pass) const {
    const std::uint32_t zero = plan_.step.messages.gradientBytes > 0 ? plan_.split.zero : 0;
    return (zero == 3 && pass.microBatch % plan_.row() == 0) || (zero > 0 && !pass.backward && pass.microBatch == 0);
}

// Up to ZeRO 1 the gradients add up on the GPU until the last micro-batch, from ZeRO 2 on until the last of a row.
bool MegatronStep::reduces(const PipelinePass& pass) const {
    const std::uint32_t added = plan_.split.zero >= 2 ? plan_.row() : plan_.shape.microBatches;
    return pass.backward && plan_.step.messages.gradientBytes > 0 && (pass.microBatch + 1) % added == 0;
}

void MegatronStep::advance(GpuState& gpu) {
    if (gpu.busy || gpu.done) return;
    conditions_.refresh(false);
    if (conditions_.speed(gpu.rank) == 0) {
        idle(gpu, AttemptPhase::waiting);
        return stalled_.push_back(gpu.rank);
    }
    if (gpu.pass == pipelinePassCount(plan_.shape)) {
        gpu.awaited = buckets_.asked(gpu.rank);
        if (hasBuckets(gpu)) update(gpu);
        return;
    }
    const PipelinePass pass = pipelinePassAt(plan_.shape, plan_.stageOf(gpu.rank), gpu.pass);
    if (gathers(pass)) {
        if (gpu.gathers.empty())
            gather(gpu, plan_.split.zero == 3 ? plan_.buckets : std::uint64_t{plan_.buckets} * plan_.shape.chunks);
        gpu.awaited = std::max(gpu.awaited, gpu.gathers.front());
    }
    if (!plan_.overlaps) gpu.awaited = buckets_.asked(gpu.rank);
    if (hasInput(gpu, pass) && hasBuckets(gpu)) beginSlice(gpu, pass);
}

void MegatronStep::gather(GpuState& gpu, std::uint64_t buckets) {
    for (; buckets > 0; --buckets) gpu.gathers.push_back(buckets_.ask(gpu.rank, CollectiveKind::allGather));
}

// Returns whether the GPU has entered a new phase.
bool MegatronStep::idle(GpuState& gpu, AttemptPhase phase) {
    if (std::exchange(gpu.idling, phase) == phase) return false;
    runtime_.enter(gang_.attempt(gpu.rank), phase);
    return true;
}

// The first piece of the model reads its input, and the last makes its own gradients.
bool MegatronStep::hasInput(GpuState& gpu, const PipelinePass& pass) {
    const std::uint32_t piece = pass.chunk * plan_.shape.stages + plan_.stageOf(gpu.rank);
    const Input input = inputOf(gpu, pass);
    if (input == Input::arrived || piece == (pass.backward ? plan_.shape.stages * plan_.shape.chunks - 1 : 0)) return true;
    if (idle(gpu, input == Input::sent ? AttemptPhase::receiving : AttemptPhase::waiting) && input == Input::none)
        runtime_.because(pass.backward ? MegatronRule::awaitsGradients : MegatronRule::awaitsActivations, TaskId(gpu.rank),
                         gang_.node(gpu.rank), {static_cast<double>(pass.microBatch), static_cast<double>(pass.chunk)},
                         conditions_.peer(gpu.rank, pass.backward ? StageTraffic::forward : StageTraffic::backward));
    return false;
}

bool MegatronStep::hasBuckets(GpuState& gpu) {
    const std::uint64_t through = buckets_.through(gpu.rank);
    if (through >= gpu.awaited) return true;
    if (idle(gpu, AttemptPhase::collective))
        runtime_.because(MegatronRule::awaitsExchange, TaskId(gpu.rank), gang_.node(gpu.rank),
                         {static_cast<double>(gpu.awaited - through)});
    return false;
}

double MegatronStep::secondsOf(const GpuState& gpu, const PassTime& time) const {
    const bool straggles = straggler_ && conditions_.teamOf(*straggler_) == conditions_.teamOf(gpu.rank);
    const auto slowness = [&](StageTraffic traffic) { return conditions_.slowness(plan_.stageOf(gpu.rank), traffic); };
    return time.computing() * (straggles ? plan_.stragglerFactor : 1) / conditions_.speed(gpu.rank) +
           time.tensor * slowness(StageTraffic::tensor) + time.context * slowness(StageTraffic::context) +
           time.expert * slowness(StageTraffic::expert);
}

// The seconds are those on the clock: the world stretches them by the pace of the GPU's own node.
void MegatronStep::work(GpuState& gpu, double seconds, SystemRuntime::Then then) {
    const AttemptId attempt = gang_.attempt(gpu.rank);
    gpu.busy = true;
    gpu.idling.reset();
    runtime_.spend(attempt, Time::fromSeconds(seconds * runtime_.pace(attempt)), std::move(then));
}

void MegatronStep::beginSlice(GpuState& gpu, const PipelinePass& pass) {
    if (gpu.slice == 0)
        runtime_.because(pass.backward ? MegatronRule::backwardPass : MegatronRule::forwardPass, TaskId(gpu.rank),
                         gang_.node(gpu.rank), {static_cast<double>(pass.microBatch), static_cast<double>(pass.chunk)});
    if (gpu.slice == 0 || gpu.idling)
        runtime_.enter(gang_.attempt(gpu.rank), pass.backward ? AttemptPhase::backward : AttemptPhase::forward);
    if (gathers(pass)) gpu.gathers.pop_front();
    work(gpu, secondsOf(gpu, pass.backward ? plan_.step.backward : plan_.step.forward) / slicesOf(pass),
         [this, &gpu] { endSlice(gpu); });
}

void MegatronStep::endSlice(GpuState& gpu) {
    const PipelinePass pass = pipelinePassAt(plan_.shape, plan_.stageOf(gpu.rank), gpu.pass);
    if (reduces(pass)) buckets_.ask(gpu.rank, plan_.split.zero == 0 ? CollectiveKind::allReduce : CollectiveKind::reduceScatter);
    if (++gpu.slice == slicesOf(pass)) {
        gpu.slice = 0;
        ++gpu.pass;
        // The next backward pass of the chunk needs the room of these gradients.
        if (reduces(pass) && plan_.split.zero >= 2 && plan_.row() == 1) gpu.awaited = buckets_.asked(gpu.rank);
        send(gpu, pass);
    }
    gpu.busy = false;
    advance(gpu);
}

void MegatronStep::send(GpuState& gpu, const PipelinePass& pass) {
    const std::uint32_t stages = plan_.shape.stages, stage = plan_.stageOf(gpu.rank), piece = pass.chunk * stages + stage;
    if (piece == (pass.backward ? 0 : stages * plan_.shape.chunks - 1)) return;
    const StageTraffic traffic = pass.backward ? StageTraffic::backward : StageTraffic::forward;
    GpuState& receiver = gpuOf(conditions_.peer(gpu.rank, traffic));
    Input& input = inputOf(receiver, {pass.microBatch, (pass.backward ? piece - 1 : piece + 1) / stages, pass.backward});
    const double bytes = plan_.step.messages.borderBytes;
    input = bytes > 0 ? Input::sent : Input::arrived;
    if (bytes > 0) {
        // It gets the share of the links that the messages of the whole stage leave it.
        const double secondsPerByte = plan_.isFolded() ? conditions_.bottleneck(stage, traffic).secondsPerByte : 0;
        const FlowOrder order{.purpose = FlowPurpose::activations,
                              .from = gang_.node(gpu.rank),
                              .to = gang_.node(receiver.rank),
                              .bytes = bytes,
                              .attempt = gang_.attempt(gpu.rank),
                              .maxRate = secondsPerByte > 0 ? 1 / secondsPerByte : 0,
                              .receiver = TaskId(receiver.rank)};
        runtime_.move(order, [this, &input, &receiver](Reason reason) {
            if (reason != Reason::none) return;
            input = Input::arrived;
            advance(receiver);
        });
    }
    advance(receiver);
}

void MegatronStep::update(GpuState& gpu) {
    const double seconds = plan_.step.terms.optimiser / conditions_.speed(gpu.rank);
    if (seconds > 0) runtime_.enter(gang_.attempt(gpu.rank), AttemptPhase::updating);
    work(gpu, seconds, [this, &gpu] {
        gpu.done = true;
        if (--working_ == 0) return gang_.stepDone();
        idle(gpu, AttemptPhase::waiting);
    });
}

}  // namespace loom
