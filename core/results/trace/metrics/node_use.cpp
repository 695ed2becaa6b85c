#include "core/results/trace/metrics/node_use.h"

#include <algorithm>
#include <iterator>

#include "core/base/ranges.h"

namespace loom {

// Who has any of the lanes from `lane` to before `end`.
LaneHolder NodeUse::holderOf(std::uint32_t lane, std::uint64_t end) const {
    const auto next = lanes_.lower_bound(lane);
    if (next != lanes_.end() && next->first < end) return next->second.who;
    if (next == lanes_.begin()) return {};
    const auto& [first, before] = *std::prev(next);
    return static_cast<std::uint64_t>(first) + before.count > lane ? before.who : LaneHolder{};
}

const char* NodeUse::hold(LaneHolder who, std::uint32_t lane, std::uint32_t lanes) {
    const std::uint64_t end = static_cast<std::uint64_t>(lane) + lanes;
    clash_ = holderOf(lane, end);
    if (end > nodeLanes_ || cores_ + lanes > nodeLanes_) return "slots";
    if (clash_ != LaneHolder{}) return "lanes";
    lanes_[lane] = Lanes{lanes, who};
    cores_ += lanes;
    return nullptr;
}

void NodeUse::release(LaneHolder who, std::uint32_t lane) {
    const auto held = lanes_.find(lane);
    if (held == lanes_.end() || held->second.who != who) return;  // it was refused when it was taken
    cores_ -= held->second.count;
    lanes_.erase(held);
}

std::size_t NodeUse::deviceIndex(std::string_view kind) const {
    const auto same = [kind](const AcceleratorInfo& device) { return device.kind == kind; };
    return static_cast<std::size_t>(ranges::find_if(node_->accelerators, same) -
                                    node_->accelerators.begin());
}

const char* NodeUse::start(const TaskGraph& graph, TaskId task, std::uint32_t parts) {
    running_ += parts;
    memory_ += parts * graph.memory(task);
    const char* wrong = nullptr;
    if (!graph.distinctTerms().empty() && !graph.terms(task).apart.empty()) {
        Word& word = apart_[graph.terms(task).apart];
        if (word.parts > 0 && word.task != task) {
            clash_ = {word.task, {}};
            wrong = "apart";
        }
        word = {task, word.parts + parts};
    }
    // Sums of sizes that are no integers carry rounding; a billionth of the node is far above it.
    if (node_->memory > 0 && graph.memory(task) > 0 && memory_ > node_->memory * (1 + 1e-9)) wrong = "memory";
    const std::string_view kind = graph.accelerator(task);
    if (kind.empty()) return wrong;
    const std::size_t device = deviceIndex(kind);
    if (device == devices_.size()) return "accelerator";
    devices_[device] += parts;
    return devices_[device] > node_->accelerators[device].capacity() ? "accelerator" : wrong;
}

void NodeUse::stop(const TaskGraph& graph, TaskId task, std::uint32_t parts) {
    if (running_ < parts) return;  // the node went down since
    running_ -= parts;
    memory_ = running_ == 0 ? 0 : memory_ - parts * graph.memory(task);
    if (!apart_.empty())
        if (const auto word = apart_.find(graph.terms(task).apart); word != apart_.end()) word->second.parts -= parts;
    const std::string_view kind = graph.accelerator(task);
    const std::size_t device = kind.empty() ? devices_.size() : deviceIndex(kind);
    if (device < devices_.size()) devices_[device] -= parts;
}

void NodeUse::clear() {
    lanes_.clear();
    cores_ = 0;
    memory_ = 0;
    running_ = 0;
    apart_.clear();
    std::fill(devices_.begin(), devices_.end(), 0u);
}

}  // namespace loom
