#include "core/features/streams/stream_traffic.h"

#include <algorithm>
#include <map>
#include <utility>

#include "core/features/streams/stream_history.h"

namespace loom {

namespace {

class StreamTraffic final : public RecordSink {
public:
    StreamTraffic(const StreamingPlan& plan, TrafficListener listener)
        : plan_(plan),
          listener_(std::move(listener)),
          history_(plan.most.size()),
          placement_(plan.firstTasks.size()),
          parallelism_(plan.most.size()),
          sent_(plan.most.size()) {}

    void read(std::size_t index, const Record& record) override {
        const double before = history_.latest.time;
        history_.read(index, record);
        if (history_.latest.time > before) addSample(history_.latest.time - before);
        if (record.kind == RecordKind::computeBegin || record.kind == RecordKind::runEnd) report();
        if (record.kind == RecordKind::computeBegin) place(record.task(), record.node());
    }

private:
    // A report visits all pairs of nodes, so a large job is reported less often.
    static constexpr std::size_t kPairsPerSample = 200;

    void addSample(double span) {
        for (std::size_t o = 0; o < sent_.size(); ++o) {
            const StreamOperator& op = plan_.job->operators[o];
            sent_[o] += history_.latest.operators[o].rate * span * op.selectivity * op.size;
            if (const double subtasks = history_.latest.operators[o].parallelism; subtasks >= 1 && subtasks <= plan_.most[o])
                parallelism_[o] = static_cast<std::uint32_t>(subtasks);
        }
        if (++samples_ * kPairsPerSample >= pairs_) report();
    }

    // Each deployment begins a group's slots in their order.
    void place(TaskId task, NodeId node) {
        std::size_t group = placement_.size() - 1;
        while (plan_.firstTasks[group] > task.index()) --group;
        if (task == plan_.taskOf(group, 0)) placement_[group].clear();
        placement_[group].push_back(node);
        shares_.clear();
    }

    void report() {
        if (std::exchange(samples_, 0) == 0) return;
        for (std::size_t o = shares_.size(); o < parallelism_.size(); ++o) {
            shares_.emplace_back();
            const std::vector<NodeId>& slots = placement_[plan_.job->groupOf(o)];
            if (parallelism_[o] == 0 || parallelism_[o] > slots.size()) continue;
            const std::vector<double> shares = plan_.job->sharesOf(o, parallelism_);
            for (std::size_t i = 0; i < shares.size(); ++i) shares_[o][slots[i]] += shares[i];
        }
        pairs_ = 0;
        for (std::size_t o = 0; o < shares_.size(); ++o)
            for (const std::uint32_t input : plan_.job->operators[o].upstream) reportEdge(input, o);
        std::ranges::fill(sent_, 0.0);
    }

    void reportEdge(std::size_t sender, std::size_t receiver) {
        if (plan_.job->isChained(receiver, parallelism_)) return;
        pairs_ += shares_[sender].size() * shares_[receiver].size();
        for (const auto& [from, sends] : shares_[sender])
            for (const auto& [to, receives] : shares_[receiver])
                if (const double bytes = sent_[sender] * sends * receives; bytes > 0) listener_(from, to, bytes);
    }

    const StreamingPlan& plan_;
    TrafficListener listener_;
    StreamHistory history_;
    StreamPlacement placement_;
    StreamParallelism parallelism_;                 // in the latest sample in which the job was deployed
    std::vector<std::map<NodeId, double>> shares_;  // by operator: each node's share of its events; empty if out of date
    std::vector<double> sent_;                      // by operator: B since the last report
    std::size_t samples_ = 0;                       // since the last report
    std::size_t pairs_ = 0;                         // that the last report visited
};

}  // namespace

std::unique_ptr<RecordSink> makeStreamTraffic(const StreamingPlan& plan, const TrafficListener& listener) {
    return std::make_unique<StreamTraffic>(plan, listener);
}

}  // namespace loom
