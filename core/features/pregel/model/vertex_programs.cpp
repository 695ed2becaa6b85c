#include "core/features/pregel/model/vertex_programs.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>
#include <utility>

#include "core/base/units.h"

namespace loom {

namespace {

constexpr double kNoMessage = std::numeric_limits<double>::infinity();
constexpr double kMaxVertexVisits = 2e10;  // visits of vertices and messages together: about a minute

Error tooManyVertexVisits() {
    return failure("the program would handle more than %1 vertices and messages; take a smaller graph or fewer iterations",
                   {formatNumber(kMaxVertexVisits)});
}

std::vector<std::uint32_t> everyVertexOf(const VertexJob& job) {
    std::vector<std::uint32_t> all(job.graph->size());
    std::iota(all.begin(), all.end(), 0U);
    return all;
}

// A vertex keeps the smallest value that it has received, tells its neighbours when that improves, and votes to halt. For the
// greatest value the messages are negated.
class LeastValueProgram {
public:
    explicit LeastValueProgram(const VertexJob& job)
        : job_(job), routes_(job.routes()), active_(everyVertexOf(job)), inbox_(active_.size(), kNoMessage), values_(inbox_) {
        if (job.algorithm == VertexAlgorithm::bfs || job.algorithm == VertexAlgorithm::sssp) {
            values_[job.source] = 0;
            senders_ = {job.source};
            return;
        }
        senders_ = active_;
        for (const std::uint32_t vertex : active_) values_[vertex] = negated() ? firstValue(vertex) : vertex;
    }

    Result<std::vector<double>> run(const VertexObserver& observer) {
        double visits = 0;
        for (std::uint32_t step = 0; !active_.empty(); ++step) {
            if (step > 0) receive();
            if (observer) {
                const VertexAggregates aggregates{step == 0 ? 0 : static_cast<double>(senders_.size())};
                if (const Status seen = observer({step, active_, senders_, values_, aggregates}); !seen) return seen.error();
            }
            visits += static_cast<double>(active_.size());
            visits += static_cast<double>(send());
            if (visits > kMaxVertexVisits) return tooManyVertexVisits();
        }
        return std::move(values_);
    }

private:
    [[nodiscard]] bool negated() const { return job_.algorithm == VertexAlgorithm::maxValue; }

    [[nodiscard]] double firstValue(std::uint32_t vertex) const {
        const VertexGraph& graph = *job_.graph;
        if (!graph.values.empty() && !std::isnan(graph.values[vertex])) return graph.values[vertex];
        return graph.numbers.empty() ? vertex + 1.0 : static_cast<double>(graph.numbers[vertex]);
    }

    void receive() {
        const double sign = negated() ? -1 : 1;
        senders_.clear();
        for (const std::uint32_t vertex : active_) {
            const double heard = std::exchange(inbox_[vertex], kNoMessage);
            if (heard >= sign * values_[vertex]) continue;
            values_[vertex] = sign * heard;
            senders_.push_back(vertex);
        }
    }

    std::uint64_t send() {
        const double sign = negated() ? -1 : 1;
        const double hop = job_.algorithm == VertexAlgorithm::bfs || job_.algorithm == VertexAlgorithm::sssp ? 1 : 0;
        const double* weights =
            job_.algorithm == VertexAlgorithm::sssp && !routes_.weights.empty() ? routes_.weights.data() : nullptr;
        std::uint64_t messages = 0;
        active_.clear();
        for (const std::uint32_t sender : senders_) {
            const double value = sign * values_[sender];
            messages += routes_.degree(sender);
            for (std::uint32_t at = routes_.start[sender], end = routes_.start[sender + 1]; at < end; ++at) {
                double& least = inbox_[routes_.targets[at]];
                if (least == kNoMessage) active_.push_back(routes_.targets[at]);
                least = std::min(least, value + (weights != nullptr ? weights[at] : hop));
            }
        }
        // A wide frontier is walked in the order of memory.
        if (active_.size() > inbox_.size() / 16) {
            active_.clear();
            for (std::uint32_t vertex = 0; vertex < inbox_.size(); ++vertex)
                if (inbox_[vertex] != kNoMessage) active_.push_back(vertex);
        }
        return messages;
    }

    const VertexJob& job_;
    const Adjacency& routes_;
    std::vector<std::uint32_t> active_, senders_;
    std::vector<double> inbox_, values_;
};

// Superstep 0 sends the first ranks, and each later one is an iteration.
Result<std::vector<double>> runPageRank(const VertexJob& job, const VertexObserver& observer) {
    const Adjacency& routes = job.routes();
    const std::vector<std::uint32_t> all = everyVertexOf(job);
    std::vector<double> ranks(all.size(), 1 / job.vertices);
    std::vector<double> inbox(all.size());
    VertexAggregates before;
    for (std::uint32_t step = 0;; ++step) {
        if (step * (job.vertices + job.arcs) > kMaxVertexVisits) return tooManyVertexVisits();
        const bool last = step == job.iterations || (step > 1 && before.residual < job.tolerance);
        const double base = (1 - job.damping) / job.vertices + job.damping * before.dangling / job.vertices;
        VertexAggregates now;
        for (const std::uint32_t vertex : all) {
            const double rank = step == 0 ? ranks[vertex] : base + job.damping * std::exchange(inbox[vertex], 0);
            now.residual += std::abs(rank - ranks[vertex]);
            now.changed += rank != ranks[vertex] ? 1 : 0;
            now.dangling += routes.degree(vertex) == 0 ? rank : 0;
            ranks[vertex] = rank;
        }
        if (observer)
            if (const Status seen = observer({step, all, {all.data(), last ? 0 : all.size()}, ranks, now}); !seen)
                return seen.error();
        if (last) return ranks;
        for (const std::uint32_t vertex : all) {
            const double share = ranks[vertex] / std::max(1U, routes.degree(vertex));
            for (const std::uint32_t target : routes.of(vertex)) inbox[target] += share;
        }
        before = now;
    }
}

// The most frequent label of the neighbours, the smallest on a tie. `counts` is all zeros before and after.
std::uint32_t mostFrequentLabel(std::span<const std::uint32_t> neighbours, const std::vector<std::uint32_t>& labels,
                                std::vector<std::uint32_t>& counts, std::uint32_t own) {
    std::uint32_t best = own;
    std::uint32_t most = 0;
    for (const std::uint32_t neighbour : neighbours) {
        const std::uint32_t label = labels[neighbour];
        const std::uint32_t count = ++counts[label];
        if (count < most || (count == most && label > best)) continue;
        best = label;
        most = count;
    }
    for (const std::uint32_t neighbour : neighbours) counts[labels[neighbour]] = 0;
    return best;
}

// Routes go both ways, so a vertex's targets are also its senders.
Result<std::vector<double>> runLabelPropagation(const VertexJob& job, const VertexObserver& observer) {
    const std::vector<std::uint32_t> all = everyVertexOf(job);
    std::vector<std::uint32_t> sent = all;
    std::vector<std::uint32_t> counts(all.size());
    std::vector<double> labels(all.begin(), all.end());
    for (std::uint32_t step = 0; step <= job.iterations; ++step) {
        VertexAggregates now;
        for (std::uint32_t vertex = 0; step > 0 && vertex < all.size(); ++vertex) {
            labels[vertex] = mostFrequentLabel(job.routes().of(vertex), sent, counts, sent[vertex]);
            now.changed += labels[vertex] != sent[vertex] ? 1 : 0;
        }
        for (const std::uint32_t vertex : all) sent[vertex] = static_cast<std::uint32_t>(labels[vertex]);
        if (!observer) continue;
        if (const Status seen = observer({step, all, {all.data(), step == job.iterations ? 0 : all.size()}, labels, now}); !seen)
            return seen.error();
    }
    return labels;
}

}  // namespace

Result<std::vector<double>> runVertexProgram(const VertexJob& job, const VertexObserver& observer) {
    if (job.tolerance == 0 && job.iterations * (job.vertices + job.arcs) > kMaxVertexVisits) return tooManyVertexVisits();
    if (job.algorithm == VertexAlgorithm::pagerank) return runPageRank(job, observer);
    if (job.algorithm == VertexAlgorithm::cdlp) return runLabelPropagation(job, observer);
    return LeastValueProgram(job).run(observer);
}

double shownVertexValue(const VertexJob& job, double value) {
    if (std::isinf(value)) return std::numeric_limits<double>::quiet_NaN();
    if (!hasLabels(job.algorithm)) return value;
    return job.graph->numbers.empty() ? value + 1 : static_cast<double>(job.graph->numbers[static_cast<std::size_t>(value)]);
}

}  // namespace loom
