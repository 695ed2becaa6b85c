// A stream job on a cluster. A task is a slot, which takes a core, and an attempt lasts from one restart to the next.
#pragma once

#include "core/features/streams/streaming_settings.h"
#include "core/systems/system.h"

namespace loom {

class StreamingPlan final : public SystemPlan {
public:
    [[nodiscard]] std::vector<Figure> figures(const SystemTotals& totals) const override;
    [[nodiscard]] std::vector<ReportTable> tables(const SystemTotals& totals) const override;
    [[nodiscard]] std::vector<ExpectedFigure> laws() const override { return formulas; }
    [[nodiscard]] std::unique_ptr<RuleFold> rules() const override;
    [[nodiscard]] std::shared_ptr<RecordSink> tally() const override;
    [[nodiscard]] std::unique_ptr<RecordSink> traffic(const TrafficListener& listener) const override;
    [[nodiscard]] Message summary(std::span<const Figure> all, double makespan) const override;
    [[nodiscard]] Message overload(std::span<const Figure> all) const override;
    [[nodiscard]] std::string named(std::uint32_t op) const override;

    [[nodiscard]] TaskId taskOf(std::size_t group, std::size_t slot) const { return TaskId(firstTasks[group] + slot); }

    std::shared_ptr<const StreamJob> job;
    StreamingSettings settings;
    StreamParallelism initial, most;           // the graph has tasks for `most`
    std::vector<std::size_t> firstTasks;       // by slot sharing group
    std::vector<OperatorCapacity> capacities;  // at the initial parallelism
    std::vector<ExpectedFigure> formulas;
};

System streamingSystem();

}  // namespace loom
