// A training job split over tensors, pipeline stages and data: one rank for every GPU.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "core/features/ranks/gang/gang_plan.h"
#include "core/features/training/model/step_model.h"

namespace loom {

// The ranks of a stage follow each other; its kinds of task are the stages.
class MegatronPlan final : public GangPlan {
public:
    [[nodiscard]] std::vector<Figure> figures(const SystemTotals& totals) const override;
    [[nodiscard]] std::vector<ReportTable> tables(const SystemTotals& totals) const override;
    [[nodiscard]] std::vector<ExpectedFigure> laws() const override;
    [[nodiscard]] std::unique_ptr<RuleFold> rules() const override;
    [[nodiscard]] std::shared_ptr<RecordSink> tally() const override;

    [[nodiscard]] std::uint32_t stageSize() const { return split.tensor * split.context * split.data; }
    [[nodiscard]] std::uint32_t stageOf(std::uint32_t rank) const { return rank / stageSize(); }
    // Whether the first rank of each stage is simulated for all of it.
    [[nodiscard]] bool isFolded() const { return !shownAs.empty(); }
    // Forward passes of one GPU in a step.
    [[nodiscard]] std::uint64_t turns() const { return std::uint64_t{shape.microBatches} * shape.chunks; }
    // Micro-batches that a chunk takes one after the other.
    [[nodiscard]] std::uint32_t row() const { return shape.chunks > 1 ? shape.stages : 1; }
    // The seconds of a step that a slower GPU stretches.
    [[nodiscard]] double computing() const {
        return static_cast<double>(turns()) * (step.forward.computing() + step.backward.computing());
    }
    // The probability that a step has a straggler.
    [[nodiscard]] double straggledShare() const;

    std::optional<TransformerSetup> transformer;  // none if the model is one of measured times
    double weights = 0;
    ParallelSplit split;
    PipelineShape shape;
    StepModel step;             // the model of a step on nodes of `speed`, where the ranks begin
    double speed = 0;           // flop/s
    std::uint32_t buckets = 1;  // buckets in which the gradients and weights of one chunk travel
    double bucketLatency = 0;   // s of an all-reduce of no bytes among the copies
    bool overlaps = true;       // false if a GPU idles while buckets travel
    double stragglerChance = 0, stragglerFactor = 1;
};

// These implement the functions of SystemPlan. The plan must outlive the objects that they make.
std::shared_ptr<RecordSink> makeMegatronTally(const MegatronPlan& plan);
std::vector<Figure> megatronFigures(const MegatronPlan& plan, const SystemTotals& totals);
std::vector<ReportTable> megatronTables(const MegatronPlan& plan, const SystemTotals& totals);
std::vector<ExpectedFigure> megatronLaws(const MegatronPlan& plan);
std::unique_ptr<RuleFold> makeMegatronRules(const MegatronPlan& plan);

System megatronSystem();

}  // namespace loom
