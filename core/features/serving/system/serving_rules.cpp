#include "core/features/serving/system/serving_rules.h"

#include <utility>

#include "core/features/serving/system/serving_messages.h"

namespace loom {

namespace {

// It counts a request's tokens from the steps of its replica, and so trusts neither the scheduler nor ServingHistory.
class ServingRuleFold final : public RuleFold {
public:
    explicit ServingRuleFold(const ServingPlan& plan)
        : plan_(plan), requests_(plan.job->requests.size()), replicas_(plan.replicas.size()) {}

    void read(std::size_t index, const Record& record) override {
        index_ = index;
        if (record.kind == RecordKind::amountNoted && record.subject < amounts_.size())
            amounts_[record.subject] = amountOf(record);
        if (record.kind == RecordKind::gaugeSet && record.extra == static_cast<std::uint16_t>(ServingGauge::kvCache))
            readCache(plan_.replicaOn(record.subject), amountOf(record));
        if (completesJob(record)) {
            require(ended_ == requests_.size(), "requests", "the job ends before all its requests");
            for (const ReplicaState& each : replicas_) require(each.cache == 0, "KV cache", "the job ends with blocks in use");
        }
        if (record.kind != RecordKind::ruleApplied) return;
        const auto rule = static_cast<ServingRule>(record.extra);
        const std::uint32_t replica = plan_.replicaOn(record.a);
        if (rule >= ServingRule::arrived && record.b < requests_.size()) readRequest(rule, record, replica);
        if (replica == Record::kNone) return;
        if (rule == ServingRule::loading) replicas_[replica].freeAt = record.time.seconds() + amounts_[1];
        if (rule == ServingRule::stepped) readSteps(replicas_[replica]);
    }

private:
    static constexpr double kRounding = 1e-6;  // s

    enum class Stage : std::uint8_t { unsent, waiting, admitted, decoding, ended };
    struct RequestState {
        Stage stage = Stage::unsent;
        std::uint32_t replica = Record::kNone;
        double tokens = 0, stepsBefore = 0;  // when it last began to decode
    };
    struct ReplicaState {
        double steps = 0, freeAt = 0, cache = 0;
    };

    bool require(bool holds, const char* rule, const char* breach) {
        if (!holds) breaches.push_back({index_, rule, breach});
        return holds;
    }

    void readCache(std::uint32_t replica, double bytes) {
        require(bytes <= plan_.cacheCapacity(), "KV cache", "a replica uses more blocks than it has");
        if (replica != Record::kNone) replicas_[replica].cache = bytes;
    }

    void readSteps(ReplicaState& replica) {
        const auto [begin, end, count, decodes, prefills, prefillTokens] = amounts_;
        const ReplicaSettings& limits = plan_.setup.settings;
        const double ranks = limits.ranks;
        require(begin + kRounding >= replica.freeAt, "steps",
                "a step begins while its replica loads weights or computes another");
        require(decodes + prefills <= ranks * limits.maxNumSeqs, "batch", "a step has more requests than maxNumSeqs");
        require(decodes + prefillTokens <= ranks * limits.maxNumBatchedTokens, "batch",
                "a step has more tokens than maxNumBatchedTokens");
        replica.steps += count;
        replica.freeAt = end;
    }

    void readRequest(ServingRule rule, const Record& record, std::uint32_t replica) {
        RequestState& state = requests_[record.b];
        const ServingRequest& request = plan_.job->requests[record.b];
        const Stage before = std::exchange(state.stage, Stage::waiting);
        require(before != Stage::ended && (before == Stage::unsent) == (rule == ServingRule::arrived), "requests",
                "a request is served before its arrival or after its end");
        if (before == Stage::decoding) state.tokens += replicas_[state.replica].steps - state.stepsBefore;
        if (rule == ServingRule::arrived) {
            const std::uint32_t limit = plan_.job->concurrency;
            require(record.time >= Time::fromSeconds(request.arrival), "requests", "a request arrives before its time");
            require(++sent_ - ended_ <= limit || limit == 0, "concurrency", "more requests are outstanding than there are users");
        }
        if (rule == ServingRule::routed) state.replica = replica;
        if (rule > ServingRule::routed && !require(replica == state.replica && replica != Record::kNone, "routing",
                                                   "a request is served by a replica to which it was not sent"))
            return;
        if (rule == ServingRule::admitted) state.stage = Stage::admitted;
        if (rule == ServingRule::decoding) {
            require(before == Stage::admitted && amounts_[0] == state.tokens + 1, "tokens", "a request gets a token out of turn");
            state = {Stage::decoding, replica, amounts_[0], replicas_[replica].steps};
        }
        if (rule == ServingRule::finished)
            require(plan_.hasTokens() ? state.tokens == request.outputTokens : before == Stage::admitted, "tokens",
                    "a request is completed with more or less than its output");
        if (rule != ServingRule::finished && rule != ServingRule::rejected && rule != ServingRule::abandoned) return;
        state.stage = Stage::ended;
        ++ended_;
    }

    const ServingPlan& plan_;
    std::vector<RequestState> requests_;
    std::vector<ReplicaState> replicas_;
    std::array<double, 6> amounts_{};
    std::size_t index_ = 0, sent_ = 0, ended_ = 0;
};

}  // namespace

std::unique_ptr<RuleFold> servingRules(const ServingPlan& plan) { return std::make_unique<ServingRuleFold>(plan); }

}  // namespace loom
