#include "core/features/services/service_rules.h"

#include <set>

#include "core/features/services/service_messages.h"

namespace loom {

namespace {

class ServiceRuleFold final : public RuleFold {
public:
    explicit ServiceRuleFold(const ServicePlan& plan) : plan_(plan), instances_(plan.instances.size()) {}

    void read(std::size_t index, const Record& record) override {
        using enum ServiceRule;
        index_ = index;
        if (completesJob(record)) require(open_.empty(), "requests", "the job ends before all its requests");
        if (record.kind != RecordKind::ruleApplied) return;
        const auto rule = static_cast<ServiceRule>(record.extra);
        if (rule == arrived)
            require(record.b == sent_++ && open_.insert(record.b).second, "requests", "a request arrives out of turn");
        if (rule == answered || rule == failed)
            require(open_.erase(record.b) == 1, "requests", "a request ends before its arrival, or twice");
        if (rule >= queued && rule <= lostRunning) readCall(rule, record.b);
    }

private:
    struct InstanceState {
        std::multiset<std::uint32_t> waiting, running;  // codes of calls
    };

    void require(bool holds, const char* rule, const char* breach) {
        if (!holds) breaches.push_back({index_, rule, breach});
    }

    void takeOut(std::multiset<std::uint32_t>& calls, std::uint32_t code) {
        require(!calls.extract(code).empty(), "calls", "a call leaves a queue or a worker that it does not have");
    }

    void readCall(ServiceRule rule, std::uint32_t code) {
        using enum ServiceRule;
        InstanceState& instance = instances_[code % plan_.instanceCount()];
        const ServiceTier& tier = plan_.job->tiers[plan_.instances[code % plan_.instanceCount()].tier];
        if (rule == dequeued || rule == lostWaiting) takeOut(instance.waiting, code);
        if (rule == left || rule == lostRunning) takeOut(instance.running, code);
        if (rule == admitted) require(instance.waiting.empty(), "queues", "a call passes others that wait");
        if (rule == admitted || rule == dequeued) instance.running.insert(code);
        if (rule == queued) {
            require(instance.running.size() == tier.workers, "workers", "a call waits beside a free worker");
            instance.waiting.insert(code);
        }
        require(instance.running.size() <= tier.workers, "workers", "an instance has more calls than workers");
        require(instance.waiting.size() <= tier.queue.value_or(UINT32_MAX), "queues", "a queue is longer than its limit");
    }

    const ServicePlan& plan_;
    std::vector<InstanceState> instances_;
    std::set<std::uint32_t> open_;  // requests
    std::size_t index_ = 0;
    std::uint32_t sent_ = 0;
};

}  // namespace

std::unique_ptr<RuleFold> serviceRules(const ServicePlan& plan) { return std::make_unique<ServiceRuleFold>(plan); }

}  // namespace loom
