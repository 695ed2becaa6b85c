#include "core/features/services/service_cores.h"

#include <algorithm>
#include <unordered_map>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/services/service_messages.h"
#include "core/features/services/service_plan.h"

namespace loom {

namespace {

// The records tell when a request has a worker and when it calls. They do not tell its own steps apart, so those between two
// calls form one stretch. Attempts of one request that overlap are taken to be in the same stretch.
class ServiceCores final : public ComputingCores {
public:
    explicit ServiceCores(const ServicePlan& plan) : plan_(plan), computing_(plan.instancesOf(0)), stretches_(1) {
        for (const ServiceStep& step : plan.job->tiers.front().steps) {
            stretches_.back().seconds += step.mean;
            stretches_.back().computing += step.computes ? step.mean : 0;
            if (!step.callees.empty()) stretches_.emplace_back();
        }
    }

    std::span<const CoreChange> fold(const Record& record) override {
        const auto rule = static_cast<ServiceRule>(record.extra);
        if (plan_.ignoresSpeed || record.kind != RecordKind::ruleApplied || rule < ServiceRule::held) return {};
        changes_.clear();
        const std::uint32_t number = record.b / plan_.instanceCount(), instance = record.b % plan_.instanceCount();
        if (instance < computing_.size())
            readWorker(rule, number, instance);
        else if (const auto found = requests_.find(number); found != requests_.end())
            readCall(rule, found->second);
        return changes_;
    }

private:
    struct Stretch {
        double seconds = 0, computing = 0;  // s on average, of all its steps and of those that compute
        double owed = 0;                    // requests that should have counted as computing by now, and have not
    };
    struct Request {
        std::vector<std::uint32_t> instances;  // at which it has a worker
        std::size_t stretch = 0;
        int calls = 0;  // that wait or run in later tiers
        bool computes = false, awaitsRetry = false;
    };

    void readWorker(ServiceRule rule, std::uint32_t number, std::uint32_t instance) {
        using enum ServiceRule;
        if (rule == admitted || rule == dequeued) {
            Request& request = requests_[number];
            setComputes(request, false);
            request.instances.push_back(instance);
            return begin(request, 0);
        }
        const auto found = rule == left || rule == lostRunning ? requests_.find(number) : requests_.end();
        if (found == requests_.end()) return;
        std::vector<std::uint32_t>& instances = found->second.instances;
        const auto place = ranges::find(instances, instance);
        if (place == instances.end()) return;
        instances.erase(place);
        if (found->second.computes) count(instance, -1);
        if (instances.empty()) requests_.erase(found);
    }

    void readCall(ServiceRule rule, Request& request) {
        using enum ServiceRule;
        if (rule == timedOut || rule == refused || rule == retried) request.awaitsRetry = rule != retried;
        if (rule == held || rule == queued || rule == admitted) ++request.calls;
        if (rule == forwarded || rule == left) request.calls = std::max(0, request.calls - 1);
        setComputes(request, false);
        if (rule == left && request.calls == 0 && !request.awaitsRetry) begin(request, request.stretch + 1);
    }

    // Where a stretch computes for a third of its time, every third request counts as computing throughout.
    void begin(Request& request, std::size_t number) {
        request.stretch = std::min(number, stretches_.size() - 1);
        Stretch& stretch = stretches_[request.stretch];
        if (stretch.computing == 0) return;
        stretch.owed += stretch.computing / stretch.seconds;
        if (stretch.owed < 0.5) return;
        --stretch.owed;
        setComputes(request, true);
    }

    void setComputes(Request& request, bool computes) {
        if (std::exchange(request.computes, computes) == computes) return;
        for (const std::uint32_t instance : request.instances) count(instance, computes ? 1 : -1);
    }

    // Workers that compute share the cores of their instance.
    void count(std::uint32_t instance, int by) {
        const std::int64_t cores = plan_.instances[instance].cores, before = std::min(computing_[instance], cores);
        computing_[instance] += by;
        if (std::min(computing_[instance], cores) != before) changes_.push_back({plan_.replicas[instance].front(), by});
    }

    const ServicePlan& plan_;
    std::vector<std::int64_t> computing_;  // workers, by instance
    std::vector<Stretch> stretches_;
    std::unordered_map<std::uint32_t, Request> requests_;  // those that have a worker, by the numbers of their records
    std::vector<CoreChange> changes_;
};

}  // namespace

std::unique_ptr<ComputingCores> serviceCores(const SystemPlan& plan) {
    const auto* service = dynamic_cast<const ServicePlan*>(&plan);
    return service != nullptr ? std::make_unique<ServiceCores>(*service) : nullptr;
}

}  // namespace loom
