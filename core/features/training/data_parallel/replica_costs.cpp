#include "core/features/training/data_parallel/replica_costs.h"

#include <algorithm>

#include "core/features/training/model/gpu_memory.h"
#include "core/features/training/model/step_model.h"
#include "core/features/training/model/timed_model.h"
#include "core/systems/stated_times.h"

namespace loom {

namespace {

ReplicaCosts timedReplicaCosts(const TrainingJob& job, const TimedModel& stated, const DataParallelSettings& settings,
                               const SystemInput& input, std::uint32_t workers, SystemPlan& plan) {
    double fastest = 0;
    for (std::size_t node = 0; node < input.platform.nodeCount(); ++node)
        if (input.platform.computes(NodeId(node))) fastest = std::max(fastest, input.platform.node(NodeId(node)).speed);
    const TimedModel model = timedModelAt(stated, fastest, input, plan);
    ReplicaCosts costs{.bytes = model.weights * model.bytesPerWeight,
                       .layers = model.layers,
                       .forward = model.forward / model.samples,
                       .backward = model.backward / model.samples,
                       .update = model.update,
                       .speed = fastest,
                       .passes = settings.passes.value_or(1),
                       .zero = settings.zero.value_or(0),
                       .batch = job.batch.value_or(0)};
    costs.savedBytes = 2 * costs.bytes;  // weights and momentum
    costs.samples = std::uint64_t{model.samples} * costs.passes;
    if (job.batch) costs.passes = std::min(costs.passes, (*job.batch - 1) / workers + 1);
    return costs;
}

// Takes the least recomputation, and with it the least stage of ZeRO, at which the model fits. Parameter servers hold the
// optimiser's state between them, as in stage 1.
Status fitReplica(TransformerSetup& setup, const DataParallelSettings& settings) {
    const std::uint32_t least = settings.servers ? 1 : settings.zero.value_or(0);
    const std::uint32_t most = settings.servers ? 1 : settings.zero.value_or(3);
    for (const Recomputation recomputation : {Recomputation::none, Recomputation::selective, Recomputation::full})
        for (std::uint32_t zero = least; zero <= most; ++zero) {
            setup.split.recomputation = recomputation;
            setup.split.zero = zero;
            if (gpuMemoryOf(setup).fits()) return Done{};
        }
    const GpuMemory memory = gpuMemoryOf(setup);
    const auto size = [](double bytes) { return formatQuantity(bytes, Dimension::bytes); };
    return settings.refusal(
        Message("a worker needs %1 for weights, gradients and optimiser and %2 for activations, but can use %3; take "
                "%select{more workers|ddp[zero=3]}4, or the system megatron",
                {size(memory.states()), size(memory.activations), size(kUsableGpuMemory * memory.capacity), most < 3}));
}

Result<ReplicaCosts> transformerReplicaCosts(const TrainingJob& job, const Transformer& model,
                                             const DataParallelSettings& settings, const Platform& platform,
                                             std::uint32_t workers) {
    const std::uint32_t batch = job.batch.value_or(workers), share = (batch - 1) / workers + 1;
    const std::uint32_t passes = std::min(settings.passes.value_or(share), share), microBatch = (share - 1) / passes + 1;
    TransformerSetup setup{model, gpuClusterOf(platform), {.data = workers, .microBatch = microBatch}};
    setup.split.batch = workers * microBatch;
    setup.method.revision = settings.modelRevision;
    if (const Status fitted = fitReplica(setup, settings); !fitted) return fitted.error();
    const std::uint32_t zero = settings.servers ? 0 : setup.split.zero;
    setup.split.zero = zero;
    const StepModel step = stepModelOf(setup);
    setup.split.zero = 0;
    return ReplicaCosts{.bytes = 2 * totalWeights(model),
                        .layers = model.layers,
                        .forward = step.forward.computing() / microBatch,
                        .backward = step.backward.computing() / microBatch,
                        .update = stepModelOf(setup).terms.optimiser,
                        .speed = setup.cluster.gpu.peak16,
                        .peakSeconds = flopPerToken(model) * model.sequence / setup.cluster.gpu.peak16,
                        .savedBytes = checkpointBytesOf(model),
                        .passes = passes,
                        .zero = zero,
                        .batch = batch};
}

}  // namespace

Result<ReplicaCosts> replicaCostsOf(const TrainingJob& job, const DataParallelSettings& settings, const SystemInput& input,
                                    std::uint32_t workers, SystemPlan& plan) {
    if (const auto* timed = std::get_if<TimedModel>(&job.model))
        return timedReplicaCosts(job, *timed, settings, input, workers, plan);
    return transformerReplicaCosts(job, std::get<Transformer>(job.model), settings, input.platform, workers);
}

}  // namespace loom
