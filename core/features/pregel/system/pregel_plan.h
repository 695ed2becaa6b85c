// A vertex job as Pregel runs it: one task for every worker and superstep.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "core/features/pregel/model/vertex_profile.h"
#include "core/features/pregel/system/pregel_settings.h"
#include "core/systems/system.h"

namespace loom {

// How the computing of a superstep is spread while nothing has failed, in s of the fastest core.
struct PregelBalance {
    double longest = 0, mean = 0;  // over all workers
    std::uint32_t heaviestPartition = 0;
};

// Its kinds of task are the supersteps. Where the graph is loaded, data object w is split w of the input.
class PregelPlan final : public SystemPlan {
public:
    [[nodiscard]] std::vector<Figure> figures(const SystemTotals& totals) const override;
    [[nodiscard]] std::vector<ReportTable> tables(const SystemTotals& totals) const override;
    [[nodiscard]] std::vector<ExpectedFigure> laws() const override;
    [[nodiscard]] std::unique_ptr<RuleFold> rules() const override;

    [[nodiscard]] std::uint32_t workers() const { return settings.scheme.workers; }
    [[nodiscard]] std::uint32_t partitions() const { return settings.scheme.partitions; }
    [[nodiscard]] std::uint32_t supersteps() const { return static_cast<std::uint32_t>(profile.supersteps.size()); }
    [[nodiscard]] TaskId taskOf(std::uint32_t superstep, std::uint32_t worker) const {
        return TaskId(superstep * workers() + worker);
    }
    [[nodiscard]] std::uint32_t superstepOf(TaskId task) const { return task.value / workers(); }
    [[nodiscard]] std::uint32_t workerOf(TaskId task) const { return task.value % workers(); }
    // The time on the fastest core.
    [[nodiscard]] double secondsOf(const PartitionLoad& load) const {
        return load.active * settings.vertexTime + load.read * settings.messageTime + load.made * settings.edgeTime;
    }
    // The size of its vertices and edges.
    [[nodiscard]] double bytesOf(std::uint32_t partition) const {
        return profile.sizes[partition].vertices * job->vertexBytes + profile.sizes[partition].arcs * job->edgeBytes;
    }

    std::shared_ptr<const VertexJob> job;
    PregelSettings settings;
    VertexProfile profile;
    std::vector<PregelBalance> balances;  // by superstep
};

// These implement the functions of SystemPlan. The plan must outlive the objects that they make.
std::vector<Figure> pregelFigures(const PregelPlan& plan, const SystemTotals& totals);
std::vector<ReportTable> pregelTables(const PregelPlan& plan, const SystemTotals& totals);
std::vector<ExpectedFigure> pregelLaws(const PregelPlan& plan);
std::unique_ptr<RuleFold> makePregelRules(const PregelPlan& plan);

// Null for the plan of another system, and for none.
[[nodiscard]] inline std::shared_ptr<const PregelPlan> pregelPlanOf(const std::shared_ptr<const SystemPlan>& plan) {
    return std::dynamic_pointer_cast<const PregelPlan>(plan);
}

System pregelSystem();

}  // namespace loom
