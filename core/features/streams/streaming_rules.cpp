#include "core/features/streams/streaming_rules.h"

#include <utility>

#include "core/features/streams/stream_history.h"

namespace loom {

namespace {

class StreamingRuleFold final : public RuleFold {
public:
    explicit StreamingRuleFold(std::shared_ptr<const StreamJob> job) : job_(std::move(job)), history_(job_->operators.size()) {}

    void read(std::size_t index, const Record& record) override {
        history_.read(index, record);
        const auto is = [&](RecordKind kind, auto which) {
            return record.kind == kind && record.extra == static_cast<std::uint16_t>(which);
        };
        if (is(RecordKind::ruleApplied, StreamingRule::rewound) && history_.rewoundTo != history_.checkpointed)
            breaches.push_back({index, "recovery", "the sources do not rewind to the latest checkpoint"});
        if (is(RecordKind::gaugeSet, StreamingGauge::lag)) checkSample(index, history_.latest);
        for (std::size_t o = 0; completesJob(record) && o < job_->operators.size(); ++o)
            if (exceeds(job_->operators[o].meanRate * job_->duration, history_.meanOf(o).rate * history_.latest.time))
                breaches.push_back(
                    {index, "conservation", "the job ends before " + job_->operators[o].name + " has processed all its events"});
    }

private:
    // Records hold whole events, and rates of seven digits.
    static bool exceeds(double events, double limit) { return events > limit * (1 + 1e-5) + 2; }

    void checkSample(std::size_t index, const StreamSample& sample) {
        const double arrived = sample[StreamingGauge::arrived], taken = sample[StreamingGauge::read];
        if (exceeds(taken, arrived) || exceeds(arrived, taken + sample[StreamingGauge::lag]))
            breaches.push_back(
                {index, "conservation", "the events read and the lag do not add up to the events that have arrived"});
        for (std::size_t o = 0; o < sample.operators.size(); ++o) {
            const StreamOperator& op = job_->operators[o];
            if (!op.isSource() && exceeds(sample.operators[o].queued, sample.operators[o].parallelism * op.buffer))
                breaches.push_back({index, "bounded buffers", "more events wait at " + op.name + " than its buffers hold"});
        }
    }

    std::shared_ptr<const StreamJob> job_;
    StreamHistory history_;
};

}  // namespace

std::unique_ptr<RuleFold> streamingRules(std::shared_ptr<const StreamJob> job) {
    return std::make_unique<StreamingRuleFold>(std::move(job));
}

}  // namespace loom
