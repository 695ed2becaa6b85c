// The system `mapreduce`: its row of the registry, and a job as it runs it.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <vector>

#include "core/features/mapreduce/job_chain.h"
#include "core/features/mapreduce/mapreduce_settings.h"
#include "core/systems/system.h"

namespace loom {

class MapReducePlan final : public SystemPlan {
public:
    [[nodiscard]] std::vector<Figure> figures(const SystemTotals& totals) const override;
    [[nodiscard]] std::vector<ReportTable> tables(const SystemTotals& totals) const override;
    [[nodiscard]] std::vector<ExpectedFigure> laws() const override;
    [[nodiscard]] std::unique_ptr<RuleFold> rules() const override;

    [[nodiscard]] std::uint32_t slotsOf(NodeId node, MapReduceSide side) const {
        return settings.slots(*platform, node, side, chain.flow->spec.taskCores);
    }
    // How many of its maps must be done before a reduce of the job may begin.
    [[nodiscard]] std::uint32_t slowStartOf(const MapReduceJob& job) const;

    MapReduceSettings settings;
    MapReduceChain chain;
    std::array<std::uint64_t, 2> slots{};  // slots of all nodes, by side
    bool sharesCores = false;              // some node has not the cores for all its map and reduce slots at once
};

// These implement the functions of SystemPlan. The plan must outlive the objects that they make.
std::vector<ExpectedFigure> mapReduceLaws(const MapReducePlan& plan);
std::unique_ptr<RuleFold> makeMapReduceRules(const MapReducePlan& plan);

System mapReduceSystem();

}  // namespace loom
