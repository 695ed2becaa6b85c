// A service on a cluster. Each node runs one instance of the first tier as a lasting task. The other tiers lie outside the
// cluster. Requests are no tasks; ServiceTally reads their lives from the recorded decisions.
#pragma once

#include "core/features/services/workload/service_job.h"
#include "core/systems/system.h"

namespace loom {

class ServicePlan final : public SystemPlan {
public:
    struct Instance {
        std::uint32_t tier = 0, cores = 1;
        double speed = 1;  // of a core, in Gflop/s
    };

    [[nodiscard]] std::vector<Figure> figures(const SystemTotals& totals) const override;
    [[nodiscard]] std::vector<ReportTable> tables(const SystemTotals& totals) const override;
    [[nodiscard]] RequestLatencies latencies(const SystemTotals& totals, std::string_view metric) const override;
    [[nodiscard]] std::vector<ExpectedFigure> laws() const override;
    [[nodiscard]] std::optional<double> withoutWaiting(std::string_view metric) const override;
    [[nodiscard]] std::unique_ptr<RuleFold> rules() const override;
    [[nodiscard]] std::shared_ptr<RecordSink> tally() const override;
    [[nodiscard]] bool isInTable(const Figure& figure, std::span<const Figure> all) const override;
    [[nodiscard]] Message summary(std::span<const Figure> all, double makespan) const override;
    [[nodiscard]] Message overload(std::span<const Figure> all) const override;
    [[nodiscard]] std::vector<SystemResource> resources(const ScenarioFile& file) const override;
    [[nodiscard]] std::string named(std::uint32_t code) const override;

    // A record has one number for a request and an instance. The numbers of requests repeat after codedRequests().
    [[nodiscard]] std::uint32_t codedRequests() const { return (Record::kNone - 1) / instanceCount(); }
    [[nodiscard]] std::uint32_t callCode(std::uint32_t request, std::uint32_t instance) const {
        return request % codedRequests() * instanceCount() + instance;
    }
    [[nodiscard]] std::uint32_t instanceCount() const { return static_cast<std::uint32_t>(instances.size()); }
    [[nodiscard]] std::uint32_t instancesOf(std::size_t tier) const { return firstOfTier[tier + 1] - firstOfTier[tier]; }
    [[nodiscard]] const CallPolicy& policyOf(std::size_t tier) const { return tier == 0 ? policy : job->tiers[tier].policy; }

    std::shared_ptr<const ServiceJob> job;
    CallPolicy policy;               // of the clients
    std::string script, scriptText;  // the path and the text of the clients' balancer in Lua; empty without one
    bool resends = false;
    bool isOnThreads = false;                         // each step is a timer of its own, which a real run gives to a thread
    double detection = 0, startup = 0, interval = 0;  // s
    std::vector<Instance> instances;                  // tier after tier; the number of one of the first is that of its task
    std::vector<std::uint32_t> firstOfTier;           // with the number of all instances at its end
};

System serviceSystem();
// Null if the scenario is no service.
const ServicePlan* servicePlanIn(const Scenario& scenario);

}  // namespace loom
