// A training job in which every worker holds the whole model, under `ddp` or `parameter-server`.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "core/features/ranks/gang/gang_plan.h"
#include "core/features/training/data_parallel/shard_layout.h"
#include "core/features/training/data_parallel/step_program.h"

namespace loom {

// A step is the gradients of all workers but the backups, whether they are applied together or one by one.
class DataParallelPlan final : public GangPlan {
public:
    [[nodiscard]] std::vector<Figure> figures(const SystemTotals& totals) const override;
    [[nodiscard]] std::vector<ReportTable> tables(const SystemTotals& totals) const override;
    [[nodiscard]] std::vector<ExpectedFigure> laws() const override;
    [[nodiscard]] std::unique_ptr<RuleFold> rules() const override;
    [[nodiscard]] std::shared_ptr<RecordSink> tally() const override;

    [[nodiscard]] std::uint32_t workers() const { return layout.workers; }
    [[nodiscard]] std::uint32_t gradientsOfStep() const { return workers() - settings.backups(); }
    [[nodiscard]] std::uint64_t batch() const { return costs.batchFor(gradientsOfStep()); }
    [[nodiscard]] std::uint64_t updates() const { return settings.isSynchronous() ? steps : steps * workers(); }
    // The seconds that one worker alone would take for the samples of a step, with an update after each share unless the batch is
    // fixed.
    [[nodiscard]] double aloneSeconds() const {
        return static_cast<double>(batch()) * (costs.forward + costs.backward) +
               (costs.batch > 0 ? 1 : gradientsOfStep()) * costs.update;
    }
    // The samples of the `place`th of the workers that share a step. With backups each takes the largest share.
    [[nodiscard]] std::uint64_t samplesOf(std::uint32_t place, std::uint32_t among) const;
    // How many times slower than `costs` the worker always is on that node.
    [[nodiscard]] double slowness(std::uint32_t rank, const NodeInfo& node) const {
        return lastingFactors[rank] * costs.speed / node.speed;
    }
    // The factor of a worker that straggles in its step, else 1.
    [[nodiscard]] double straggling(std::uint32_t rank, std::uint64_t step) const;
    // The program of all workers under ddp, of a team under parameter-server.
    [[nodiscard]] StepProgram programOf(const CollectiveGroup& group) const;

    std::shared_ptr<const TrainingJob> job;
    DataParallelSettings settings;
    ShardLayout layout;
    ReplicaCosts costs;
    std::vector<double> lastingFactors;  // by worker
    NetworkFactors network;
    std::uint64_t seed = 1;
    std::uint64_t simulatedSteps = 1;  // steps of a synchronous run, before any is repeated
};

// The readers of a run's records. The plan must outlive them.
std::unique_ptr<RuleFold> makeDataParallelRules(const DataParallelPlan& plan);
std::shared_ptr<RecordSink> makeDataParallelTally(const DataParallelPlan& plan);
// `totals` must hold the tally that makeDataParallelTally() gave.
std::vector<Figure> dataParallelFigures(const DataParallelPlan& plan, const SystemTotals& totals);
std::vector<ReportTable> dataParallelTables(const DataParallelPlan& plan, const SystemTotals& totals);

System ddpSystem();
System parameterServerSystem();

}  // namespace loom
