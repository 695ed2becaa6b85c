#include "app/features/edge/course/request_tally.h"

#include <cassert>
#include <utility>

#include "core/features/edge/edge_summary.h"

namespace loom {

RequestTally::RequestTally(const Scenario& scenario)
    : origins(*scenario.graph, *scenario.platform),
      nodes(scenario.platform->nodeCount()),
      graph_(*scenario.graph),
      requestOf_(graph_.taskCount(), Record::kNone) {
    const std::vector<double> arrivals = requestArrivals(graph_);
    const auto keepEarlier = [this](std::uint32_t& own, std::uint32_t other) {
        if (other != Record::kNone && (own == Record::kNone || requests_[other].since < requests_[own].since)) own = other;
    };
    for (std::size_t i = graph_.taskCount(); i-- > 0;) {
        const TaskId task = graph_.topologicalOrder()[i];
        std::uint32_t& own = requestOf_[task.index()];
        for (const TaskId next : graph_.successors(task)) keepEarlier(own, requestOf_[next.index()]);
        if (!origins.endsRequest(task)) continue;
        own = static_cast<std::uint32_t>(requests_.size());
        requests_.push_back({Time::fromSeconds(arrivals[task.index()])});
        keepEarlier(earliest_, own);
    }
    assert(!requests_.empty());
}

RequestTally::Activity RequestTally::Request::activity() const {
    return open[computing] > 0 ? computing : open[upload] > 0 ? upload : open[download] > 0 ? download : waiting;
}

void RequestTally::Request::advance(Time now) {
    if (now > since) seconds[activity()] += (now - std::exchange(since, now)).seconds();
}

void RequestTally::fold(const Record& record) {
    using enum RecordKind;
    const RecordKind kind = record.kind;
    if (kind == taskPlaced) ++nodes[record.a].tasks;
    if (kind == taskPlaced || kind == taskRetry || kind == taskDropped) change(record.task(), record, computing, 0);
    if (kind == computeBegin || kind == computeEnd || kind == computeFailed || kind == computeStopped)
        change(record.task(), record, computing, kind == computeBegin ? 1 : -1);
    if ((kind != transferBegin && kind != transferEnd && kind != transferLost) || record.from() == record.to()) return;
    const int by = kind == transferBegin ? 1 : -1;
    if (origins.isDevice(record.from())) {
        uploading += by;
        uploaded += by > 0 ? graph_.dataBytes(record.data()) : 0;
    }
    if (const TaskSpan readers = graph_.consumers(record.data()); !readers.empty())
        change(readers[0], record, origins.isDevice(record.to()) ? download : upload, by);
}

void RequestTally::change(TaskId task, const Record& record, Activity activity, int by) {
    if (requestOf_[task.index()] == Record::kNone) return;
    Request& request = requests_[requestOf_[task.index()]];
    request.advance(record.time);
    countInQueue(request, record.time, -1);
    request.open[activity] += by;
    if (activity == computing) request.placedOn = record.kind == RecordKind::taskPlaced ? record.node() : NodeId::none();
    countInQueue(request, record.time, 1);
    if (record.kind != RecordKind::computeEnd || !origins.endsRequest(task) || std::exchange(request.isAnswered, true)) return;
    ++answered;
    for (std::size_t i = 0; i < sums_.size(); ++i) sums_[i] += request.seconds[i];
}

void RequestTally::countInQueue(const Request& request, Time now, int by) {
    if (!request.placedOn.valid() || request.activity() != waiting) return;
    std::vector<QueueStep>& queue = nodes[request.placedOn.index()].queue;
    if (queue.back().time < now.seconds()) queue.push_back({now.seconds(), queue.back().length});
    queue.back().length += by;
    assert(queue.back().length >= 0);
}

RequestTally::Seconds RequestTally::meanSeconds(Time now) const {
    Request mean = requests_[earliest_];
    mean.advance(now);
    for (std::size_t i = 0; answered > 0 && i < sums_.size(); ++i) mean.seconds[i] = sums_[i] / static_cast<double>(answered);
    return mean.seconds;
}

}  // namespace loom
