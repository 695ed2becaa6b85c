// A task graph as Dask runs it on one cluster: every node with cores is one worker, and its cores are the threads.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "core/features/dask/dask_settings.h"
#include "core/features/dataflow/model/planned_files.h"
#include "core/systems/system.h"

namespace loom {

class DaskPlan final : public SystemPlan {
public:
    [[nodiscard]] std::vector<Figure> figures(const SystemTotals& totals) const override;
    [[nodiscard]] std::vector<ReportTable> tables(const SystemTotals& totals) const override;
    [[nodiscard]] std::vector<ExpectedFigure> laws() const override;
    [[nodiscard]] std::unique_ptr<RuleFold> rules() const override;

    [[nodiscard]] bool queues() const;
    // The slots of all workers together. Only meaningful with queuing.
    [[nodiscard]] double slots() const;
    // Whether the client holds a future of the object, so that it stays when its readers are done.
    [[nodiscard]] bool isWanted(DataId data) const;

    DaskSettings settings;
    // The graph as the user wrote it. With allowOtherWorkers, `graph` is a copy whose tasks name no nodes.
    std::shared_ptr<const TaskGraph> asked;
    PlannedFiles files;
    std::vector<std::uint32_t> order;  // by task: its position in Dask's order; smaller goes first
    std::vector<bool> restricted;      // by task: it names nodes, or some worker cannot run it. Such a task is no root
    std::vector<double> limits;        // B by node; infinite without a limit
};

// These implement the functions of SystemPlan. The plan must outlive the objects that they make.
std::vector<Figure> daskFigures(const DaskPlan& plan, const SystemTotals& totals);
std::vector<ReportTable> daskTables(const DaskPlan& plan, const SystemTotals& totals);
std::vector<ExpectedFigure> daskLaws(const DaskPlan& plan);
std::unique_ptr<RuleFold> makeDaskRules(const DaskPlan& plan);

System daskSystem();

}  // namespace loom
