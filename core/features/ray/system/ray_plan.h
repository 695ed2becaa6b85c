// A job as Ray runs it on one cluster: its calls, the resources of the nodes, and which objects go to the store.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "core/features/dataflow/model/planned_files.h"
#include "core/features/ray/model/remote_job.h"
#include "core/features/ray/system/ray_settings.h"
#include "core/features/schedulers/frameworks/ray_policy.h"
#include "core/systems/system.h"

namespace loom {

// Ray counts CPUs and GPUs in whole ten-thousandths (fixed_point.h), so sums are exact.
inline constexpr double kRayUnits = 10'000;
RayUse rayUseOf(const RemoteResources& resources);

class RayPlan final : public SystemPlan {
public:
    [[nodiscard]] std::vector<Figure> figures(const SystemTotals& totals) const override;
    [[nodiscard]] std::vector<ReportTable> tables(const SystemTotals& totals) const override;
    [[nodiscard]] std::vector<ExpectedFigure> laws() const override;
    [[nodiscard]] std::unique_ptr<RuleFold> rules() const override;

    [[nodiscard]] const RayUse& needsOf(CallId call) const { return needs[job->call(call).function]; }
    // max_retries for a task, max_task_retries for a method.
    [[nodiscard]] std::uint32_t retriesOf(CallId call) const;
    // The object's name, or a phrase that names the task that makes it.
    [[nodiscard]] Message nameOf(DataId data) const;
    // The node of a call with the strategy each-node; else none().
    [[nodiscard]] NodeId boundNode(CallId call) const;
    // Whether the node's total resources suffice for the call, which must not be a method. With `strictly`, soft affinity counts
    // too.
    [[nodiscard]] bool mayRun(CallId call, NodeId node, const Platform& cluster, bool strictly) const;

    RaySettings settings;
    std::shared_ptr<const RemoteJob> job;
    NodeId head;
    std::vector<NodeId> workers;     // the nodes that run calls, ascending
    std::vector<RayUse> resources;   // by node
    std::vector<double> storeBytes;  // by node; infinite where its memory is
    std::vector<RayUse> needs;       // by function
    std::vector<bool> stored;        // by object: it is in object stores
    std::vector<bool> inlined;       // by object: it travels with replies and calls. What is neither is a file
    PlannedFiles files;
};

// The checker of a run's invariants. The plan must outlive it.
std::unique_ptr<RuleFold> makeRayRules(const RayPlan& plan);

System raySystem();

}  // namespace loom
