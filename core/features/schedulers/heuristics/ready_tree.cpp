#include "core/features/schedulers/heuristics/ready_tree.h"

#include <algorithm>

#include "core/base/ranges.h"

namespace loom {

void ScoreTree::add(TaskId task, const std::vector<double>& after, const std::vector<double>& least, double order) {
    if (free_.empty()) {
        free_.push_back(static_cast<std::uint32_t>(slots_.size()));
        slots_.emplace_back();
        rows_.resize(slots_.size() * 2 * m_);
    }
    const std::uint32_t slot = free_.back();
    free_.pop_back();
    slots_[slot] = Slot{task, order, kGone};
    std::copy(after.begin(), after.end(), rows(slot));
    std::copy(least.begin(), least.end(), rows(slot) + m_);
    slotOf_.emplace(task, slot);
    late_.push_back(slot);
}

void ScoreTree::remove(TaskId task) {
    const auto it = slotOf_.find(task);
    const std::uint32_t slot = it->second;
    slotOf_.erase(it);
    free_.push_back(slot);
    const std::uint32_t position = slots_[slot].position;
    if (position == kGone) {
        std::erase(late_, slot);
        return;
    }
    order_[position] = kGone;
    std::size_t node = leaves() + position / kGroup;
    boundLeaf(node);
    while (node > 1) boundInner(node /= 2);
}

void ScoreTree::build() {
    std::erase(order_, kGone);
    const auto before = [this](std::uint32_t a, std::uint32_t b) {
        return slots_[a].order != slots_[b].order ? slots_[a].order < slots_[b].order : slots_[a].task < slots_[b].task;
    };
    std::sort(late_.begin(), late_.end(), before);
    std::vector<std::uint32_t> merged(size());
    std::merge(order_.begin(), order_.end(), late_.begin(), late_.end(), merged.begin(), before);
    order_ = std::move(merged);
    late_.clear();
    lateOffers_ = 0;
    for (std::size_t i = 0; i < order_.size(); ++i) slots_[order_[i]].position = static_cast<std::uint32_t>(i);
    const std::size_t leafCount = (order_.size() + kGroup - 1) / kGroup;
    firsts_.assign(2 * leafCount, TaskId::none());
    boxes_.resize(2 * leafCount * 4 * m_);
    for (std::size_t node = 2 * leafCount; node-- > leafCount;) boundLeaf(node);
    for (std::size_t node = leafCount; node-- > 1;) boundInner(node);
}

void ScoreTree::boundLeaf(std::size_t leaf) {
    constexpr double infinite = std::numeric_limits<double>::infinity();
    double* bounds = box(leaf);
    for (std::size_t part = 0; part < 4; ++part) std::fill_n(bounds + part * m_, m_, part % 2 == 0 ? infinite : -infinite);
    firsts_[leaf] = TaskId::none();
    const std::size_t first = (leaf - leaves()) * kGroup;
    for (std::size_t i = first; i < std::min(first + kGroup, order_.size()); ++i) {
        if (order_[i] == kGone) continue;
        firsts_[leaf] = std::min(firsts_[leaf], slots_[order_[i]].task);
        const double* own = rows(order_[i]);
        for (std::size_t part = 0; part < 2; ++part)
            for (std::size_t p = 0; p < m_; ++p) {
                const double value = own[part * m_ + p];
                double& low = bounds[2 * part * m_ + p];
                double& high = bounds[(2 * part + 1) * m_ + p];
                low = value < low ? value : low;
                high = value > high ? value : high;
            }
    }
}

void ScoreTree::boundInner(std::size_t node) {
    const double* left = box(2 * node);
    const double* right = box(2 * node + 1);
    double* bounds = box(node);
    for (std::size_t part = 0; part < 4; part += 2)
        for (std::size_t p = part * m_; p < (part + 1) * m_; ++p) {
            bounds[p] = left[p] < right[p] ? left[p] : right[p];
            bounds[p + m_] = left[p + m_] > right[p + m_] ? left[p + m_] : right[p + m_];
        }
    firsts_[node] = std::min(firsts_[2 * node], firsts_[2 * node + 1]);
}

// An appended task's earliest start does not depend on its duration.
double ReadyTree::idleFor(TaskId like, NodeId node) const {
    // The task cannot run there, so the value is unused.
    if (schedule_.graph().cores(like) > schedule_.estimate().platform().lanes(node)) return 0;
    return measure_(schedule_.idleFor(like, node, Time::zero()));
}

void ReadyTree::add(TaskId task, const std::vector<double>& after, const std::vector<double>& least, double order) {
    const std::vector<NodeId>& workers = schedule_.workers();
    const auto [it, isNew] = kinds_.try_emplace(schedule_.needed(task), Kind{task, {}, ScoreTree(workers.size())});
    if (isNew)
        for (const NodeId node : workers) it->second.idle.push_back(idleFor(task, node));
    it->second.tasks.add(task, after, least, order);
    ++size_;
}

void ReadyTree::remove(TaskId task) {
    const auto kind = kinds_.find(schedule_.needed(task));
    kind->second.tasks.remove(task);
    // Where memory is scarce nearly every task may be a kind of its own.
    if (schedule_.isScarce() && kind->second.tasks.empty()) kinds_.erase(kind);
    --size_;
}

void ReadyTree::nodeTaken(NodeId node) {
    const std::vector<NodeId>& workers = schedule_.workers();
    const auto at = static_cast<std::size_t>(ranges::lower_bound(workers, node) - workers.begin());
    for (auto& [needs, kind] : kinds_) {
        kind.idle[at] = idleFor(kind.like, node);
        for (std::size_t i = 0; i < workers.size() && schedule_.isSpread(kind.like); ++i)
            kind.idle[i] = idleFor(kind.like, workers[i]);
    }
}

bool ReadyTree::freeAlike(std::size_t worker, std::size_t other) const {
    return ranges::all_of(kinds_, [&](const auto& kind) { return kind.second.idle[worker] == kind.second.idle[other]; });
}

double ReadyTree::idleOfAll(std::size_t worker) const {
    double sum = 0;
    for (const auto& [needs, kind] : kinds_) sum += kind.idle[worker] * static_cast<double>(kind.tasks.size());
    return sum;
}

}  // namespace loom
