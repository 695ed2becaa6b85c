#include "sim/logic/hosting/unreported.h"

#include <algorithm>
#include <utility>

#include "core/base/function.h"
#include "core/base/ranges.h"

namespace loom {

NodeReport& Unreported::draft(NodeId node) {
    const auto [report, isNew] = drafts_.try_emplace(node);
    if (isNew) {
        report->second.node = node;
        report->second.freed.resize(nodes_[node.index()].free.size());
        ++nodes_[node.index()].reports;
    }
    return report->second;
}

NodeView Unreported::change(NodeId node, const NodeView& truth) {
    Node& state = nodes_[node.index()];
    amounts_ = {static_cast<double>(truth.freeCores), truth.freeMemory};
    amounts_.insert(amounts_.end(), truth.freeDevices.begin(), truth.freeDevices.end());
    if (state.free.empty()) {
        state.free = amounts_;
        state.unreported.resize(amounts_.size());
    }
    if (std::exchange(state.up, truth.up) != truth.up) draft(node);
    for (std::size_t i = 0; i < amounts_.size(); ++i) {
        if (amounts_[i] > state.free[i]) {
            draft(node).freed[i] += amounts_[i] - state.free[i];
            state.unreported[i] += amounts_[i] - state.free[i];
        }
        state.free[i] = amounts_[i];
        amounts_[i] = std::max(0.0, amounts_[i] - state.unreported[i]);
    }
    devices_.assign(amounts_.begin() + 2, amounts_.end());
    return {state.knownUp, static_cast<std::uint32_t>(amounts_[0]), amounts_[1], devices_, truth.queued, truth.apart};
}

void Unreported::add(const TaskNews& news) {
    draft(news.node).news.push_back(news);
    ++unheard_[news.task.index()];
}

// Returns false if the news of the task and of all its parents have arrived.
bool Unreported::await(Waiting waiting) {
    const TaskSpan parents = graph_->predecessors(waiting.task);
    while (waiting.parent < parents.size() && unheard_[parents[waiting.parent].index()] == 0) ++waiting.parent;
    const TaskId missing = waiting.parent < parents.size() ? parents[waiting.parent] : waiting.task;
    if (unheard_[missing.index()] == 0) return false;
    waiting_.emplace(missing, waiting);
    return true;
}

void Unreported::forgetReady(const Function<bool(TaskId)>& stale) {
    ranges::erase_if(waiting_, [&](const auto& each) { return stale(each.second.task); });
}

std::vector<NodeReport> Unreported::takeReports() {
    std::vector<NodeReport> reports;
    for (auto& [node, report] : drafts_) {
        report.up = nodes_[node.index()].up;
        reports.push_back(std::move(report));
    }
    drafts_.clear();
    return reports;
}

void Unreported::hear(const NodeReport& report, std::vector<TaskId>& ready) {
    Node& state = nodes_[report.node.index()];
    state.knownUp = report.up;
    --state.reports;
    // The last report leaves no rounding error behind.
    for (std::size_t i = 0; i < report.freed.size(); ++i)
        state.unreported[i] = state.reports == 0 ? 0 : state.unreported[i] - report.freed[i];
    for (const TaskNews& news : report.news) {
        if (--unheard_[news.task.index()] > 0) continue;
        while (const auto next = waiting_.extract(news.task))
            if (!await(next.mapped())) ready.push_back(next.mapped().task);
    }
}

}  // namespace loom
