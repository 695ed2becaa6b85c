// Federated learning as a system: the tasks of its rounds, its metrics, and the comparison with pooled and local training.
#pragma once

#include <cstdint>
#include <mutex>
#include <utility>
#include <vector>

#include "core/features/training/federated/federated_job.h"

namespace loom {

enum class FederatedRule : std::uint16_t { invited, missed, serverBegins, averaged, abandoned, assessed };
enum class FederatedGauge : std::uint16_t { accuracy, loss, updates };

// A round has a task for each invited site, unless the data is pooled, and then one of the server. Data object i is the records
// of site i.
class FederatedPlan final : public SystemPlan {
public:
    [[nodiscard]] std::vector<Figure> figures(const SystemTotals& totals) const override;
    [[nodiscard]] std::vector<ReportTable> tables(const SystemTotals& totals) const override;
    [[nodiscard]] std::vector<ExpectedFigure> laws() const override;
    [[nodiscard]] std::unique_ptr<RuleFold> rules() const override;
    [[nodiscard]] std::shared_ptr<RecordSink> tally() const override;
    [[nodiscard]] Message summary(std::span<const Figure> all, double makespan) const override;

    [[nodiscard]] std::uint32_t tasksOfRound() const { return job.pools ? 1 : job.invited + 1; }
    [[nodiscard]] TaskId serverTask(std::uint64_t round) const {
        return TaskId(static_cast<std::size_t>((round + 1) * tasksOfRound() - 1));
    }
    [[nodiscard]] bool isServerTask(TaskId task) const { return task == serverTask(task.value / tasksOfRound()); }
    [[nodiscard]] std::uint32_t siteOf(TaskId task) const { return graph->inputs(task)[0].value; }

    FederatedJob job;

private:
    // Accuracies after the same number of steps without a federation. They are NaN unless a model really learns.
    struct Baselines {
        double pooled = 0, meanAlone = 0;
        std::vector<double> alone;  // by site
    };
    // Trains on first use, so that checking a scenario stays fast. Thread-safe.
    const Baselines& baselines() const;

    mutable std::once_flag trained_;
    mutable Baselines baselines_;
};

System federatedSystem();

}  // namespace loom
