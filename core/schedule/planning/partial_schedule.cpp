#include "core/schedule/planning/partial_schedule.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

#include "core/base/ranges.h"
#include "core/schedule/earlier_work.h"
#include "core/schedule/part_capacity.h"
#include "core/schedule/task_shapes.h"
#include "core/schedule/together.h"

namespace loom {

namespace {

constexpr double kMostBytes = 1e18;

std::uint64_t wholeBytes(double bytes) { return static_cast<std::uint64_t>(std::min(bytes, kMostBytes)); }

// What the tasks may ask for at most, of the things a node may run out of.
struct Demand {
    double memory = 0;  // bytes of one task
    bool devices = false;
};
Demand demandOf(const TaskGraph& graph, const Platform& platform) {
    const auto isLimited = [&](NodeId node) { return platform.node(node).memory > 0 || !platform.node(node).accelerators.empty(); };
    bool limited = false;
    for (std::size_t i = 0; i < platform.nodeCount(); ++i) limited = limited || isLimited(NodeId(i));
    Demand demand;
    for (std::size_t i = 0; limited && i < graph.taskCount(); ++i) {
        demand.memory = std::max(demand.memory, graph.memory(TaskId(i)));
        demand.devices = demand.devices || !graph.accelerator(TaskId(i)).empty();
    }
    return demand;
}

Scarce scarceOn(const NodeInfo& node, std::uint32_t lanes, const Demand& demand) {
    Scarce scarce;
    if (node.memory > 0 && demand.memory * lanes > node.memory) scarce.memory = wholeBytes(node.memory);
    if (!demand.devices) return scarce;
    for (const AcceleratorInfo& device : node.accelerators)
        scarce.devices.push_back(device.capacity() < lanes ? std::optional(device.capacity()) : std::nullopt);
    return scarce;
}

}  // namespace

PartialSchedule::PartialSchedule(const View& view, Fill fill, Rationale reason, DecisionLog* log)
    : view_(&view),
      estimate_(&view.estimate),
      fill_(fill),
      reason_(reason),
      log_(log),
      progress_(view.progress),
      finish_(view.estimate.graph().taskCount(), Time::never()),
      node_(view.estimate.graph().taskCount()) {
    const Platform& platform = view.estimate.platform();
    timelines_.reserve(platform.nodeCount());
    Demand demand = demandOf(graph(), platform);
    if (view.earlier != nullptr && demand.memory > 0) demand.memory = std::max(demand.memory, view.earlier->maxMemory());
    for (std::size_t i = 0; i < platform.nodeCount(); ++i) {
        const Scarce scarce = scarceOn(platform.node(NodeId(i)), platform.lanes(NodeId(i)), demand);
        scarce_ = scarce_ || scarce.any();
        timelines_.emplace_back(platform.lanes(NodeId(i)), fill, scarce);
    }
    if (!graph().distinctTerms().empty()) readTerms();
    if (view.earlier != nullptr) takeEarlier(*view.earlier);
    placements_.reserve(finish_.size());
    row_.reserve(workers().size());
}

void PartialSchedule::readTerms() {
    std::map<std::string_view, std::uint32_t> groups;
    for (const TaskTerms& terms : graph().distinctTerms()) {
        const auto next = static_cast<std::uint32_t>(groups.size());
        apart_.push_back(terms.apart.empty() ? Needs::kNone : groups.try_emplace(terms.apart, next).first->second);
        if ((terms.parts > 1 || !terms.together.empty()) && !planner_) planner_.emplace(estimate_->platform(), fill_);
        near_ = near_ || !terms.near.empty();
        together_ = together_ || !terms.together.empty();
        scarce_ = scarce_ || together_ || terms.parts > 1 || terms.wholeNodes || !terms.apart.empty() || !terms.near.empty();
    }
    shapes_ = termShapes(graph());
    if (together_) laterLog_ = std::exchange(log_, nullptr);
    if (view_->earlier == nullptr) return;
    for (const auto& [word, group] : groups) {
        Needs presence(0);
        presence.apart = group;
        for (const auto& [node, until] : view_->earlier->apartUntil(word)) timelines_[node.index()].occupy(Time::zero(), until, presence);
    }
}

void PartialSchedule::takeEarlier(const EarlierWork& earlier) {
    for (const NodeId node : workers())
        for (const EarlierWork::Hold& hold : earlier.holds(node)) {
            timelines_[node.index()].occupy(Time::zero(), hold.until, hold.needs);
            if (planner_) planner_->taken(Time::zero(), hold.until, hold.needs.cores);
        }
}

Needs needsOfPart(const Estimator& estimate, TaskId task, NodeId node) {
    const TaskGraph& graph = estimate.graph();
    Needs needs(coresOfPart(estimate, task, node));
    // A task may ask for all there is, and not all of a byte. Parts and gangs that just fit a node must not be rounded out of it.
    const TaskTerms& terms = graph.terms(task);
    const double bytes = terms.parts > 1 || !terms.together.empty() ? graph.memory(task) : std::ceil(graph.memory(task));
    needs.memory = std::min(wholeBytes(bytes), wholeBytes(estimate.platform().node(node).memory));
    if (const auto device = deviceFor(graph, estimate.platform(), task, node)) needs.device = static_cast<std::uint32_t>(*device);
    return needs;
}

Needs PartialSchedule::allNeeds(TaskId task, NodeId node) const {
    Needs needs = needsOfPart(*estimate_, task, node);
    if (!apart_.empty()) needs.apart = apart_[graph().termsNumber(task)];
    return needs;
}

NodeId PartialSchedule::origin(TaskId task) const {
    const DataId data = estimate_->nearData(task);
    if (!data.valid()) return NodeId::none();
    const TaskId producer = graph().producer(data);
    return producer.valid() ? node_[producer.index()] : estimate_->earlierOrigin(data);
}

bool PartialSchedule::canPlaceSomewhere(TaskId task) const {
    return std::any_of(workers().begin(), workers().end(),
                       [&](NodeId node) { return !candidate(task, node, dataReady(task, node)).finish.isNever(); });
}

Time PartialSchedule::dataReady(TaskId task, NodeId node) const {
    if (!isNearItsData(task, node)) return Time::never();
    Time ready = estimate_->earliestStart(task, node);
    const TaskSpan parents = graph().predecessors(task);
    const EdgeSpan edges = graph().inEdges(task);
    for (std::size_t i = 0; i < parents.size(); ++i) {
        const std::size_t parent = parents[i].index();
        if (finish_[parent].isNever()) return Time::never();
        ready = std::max(ready, finish_[parent] + estimate_->transferTime(edges[i], node_[parent], node));
    }
    return ready;
}

void PartialSchedule::dataReady(TaskId task, std::vector<Time>& row) const {
    const std::vector<NodeId>& nodes = workers();
    row.resize(nodes.size());
    for (std::size_t i = 0; i < nodes.size(); ++i) row[i] = estimate_->earliestStart(task, nodes[i]);
    const TaskSpan parents = graph().predecessors(task);
    const EdgeSpan edges = graph().inEdges(task);
    // Where all routes cost the same, the input that arrives last decides on every node but its own.
    Time last;
    NodeId lastFrom;
    for (std::size_t p = 0; p < parents.size(); ++p) {
        const std::size_t parent = parents[p].index();
        const Time finish = finish_[parent];
        if (finish.isNever()) return row.assign(nodes.size(), Time::never());
        const NodeId from = node_[parent];
        const auto arrival = [&](NodeId to) { return finish + estimate_->transferTime(edges[p], from, to); };
        if (estimate_->waysAlike()) {
            const Time elsewhere = arrival(nodes.front() == from ? nodes.back() : nodes.front());
            if (elsewhere > last) lastFrom = from;
            last = std::max(last, elsewhere);
        } else {
            for (std::size_t i = 0; i < nodes.size(); ++i) row[i] = std::max(row[i], arrival(nodes[i]));
        }
    }
    for (std::size_t i = 0; i < nodes.size() && lastFrom.valid(); ++i)
        row[i] = nodes[i] == lastFrom ? dataReady(task, lastFrom) : std::max(row[i], last);
    for (std::size_t i = 0; i < nodes.size() && near_; ++i)
        if (!isNearItsData(task, nodes[i])) row[i] = Time::never();
}

Candidate PartialSchedule::candidate(TaskId task, NodeId node, Time ready) const {
    Candidate option{node, ready, Time::never(), Time::never(), std::numeric_limits<double>::infinity()};
    const Time duration = estimate_->computeTime(task, node);
    if (duration.isNever() || ready.isNever()) return option;
    Time start;
    Time finish;
    if (isSpread(task)) {
        const PartPlanner::Found& found = planner_->find(*this, task, node, ready);
        start = found.start;
        finish = found.finish;
    } else {
        start = timelines_[node.index()].earliest(ready, duration, needs(task, node));
        finish = start + duration;
    }
    if (finish.isNever()) return option;
    option.start = start;
    option.finish = finish;
    option.score = finish.seconds();
    return option;
}

std::span<Candidate> PartialSchedule::candidates(TaskId task) {
    dataReady(task, readyRow_);
    row_.clear();
    for (std::size_t i = 0; i < workers().size(); ++i) row_.push_back(candidate(task, workers()[i], readyRow_[i]));
    return row_;
}

NodeId PartialSchedule::soonestNode(TaskId task) {
    dataReady(task, readyRow_);
    NodeId soonest;
    Time least = Time::never();
    for (std::size_t i = 0; i < workers().size(); ++i) {
        const NodeId node = workers()[i];
        const Time ready = readyRow_[i], duration = estimate_->computeTime(task, node);
        if (ready + duration >= least) continue;
        const Time finish = isSpread(task) ? candidate(task, node, ready).finish
                                           : timelines_[node.index()].earliest(ready, duration, needs(task, node)) + duration;
        if (finish < least) soonest = node;
        least = std::min(least, finish);
    }
    return soonest;
}

void PartialSchedule::record(TaskId task, const Candidate& chosen, double priority, std::span<const Candidate> options) {
    log_->record({task, chosen.node, step_, priority, reason_.rule, reason_.scoreName, {options.begin(), options.end()}});
}

void PartialSchedule::place(TaskId task, const Candidate& chosen, double priority, std::span<const Candidate> options) {
    if (wants(task)) record(task, chosen, priority, options);
    ++step_;
    node_[task.index()] = chosen.node;
    if (isSpread(task)) {
        finish_[task.index()] = placeParts(task, chosen);
        return;
    }
    const Needs taken = needs(task, chosen.node);
    timelines_[chosen.node.index()].occupy(chosen.start, chosen.finish - chosen.start, taken);
    if (planner_) planner_->taken(chosen.start, chosen.finish, taken.cores);
    finish_[task.index()] = chosen.finish;
    const Placement placement{task, chosen.node, chosen.start, chosen.finish};  // g++ inlines push_back only of an lvalue
    placements_.push_back(placement);
}

// Where they go is found anew: a candidate names the first node alone.
Time PartialSchedule::placeParts(TaskId task, const Candidate& chosen) {
    const PartPlanner::Found found = planner_->find(*this, task, chosen.node, chosen.start);
    takeParts(task, found.nodes, found.start, found.finish - found.start);
    return found.finish;
}

void PartialSchedule::takeParts(TaskId task, std::span<const NodeParts> nodes, Time start, Time duration) {
    for (const NodeParts& each : nodes) {
        const Needs taken = needs(task, each.node).times(each.parts);
        timelines_[each.node.index()].occupy(start, duration, taken);
        planner_->taken(start, start + duration, taken.cores);
        placements_.insert(placements_.end(), each.parts, Placement{task, each.node, start, start + duration});
    }
    if (isSpread(task)) spreadStart_[task] = start;
}

void PartialSchedule::placeMember(TaskId task, std::span<const NodeParts> nodes, Time start, Time duration) {
    const NodeId first = nodes.front().node;
    if (wants(task)) {
        const Candidate chosen{first, dataReady(task, first), start, start + duration, (start + duration).seconds()};
        const std::span<Candidate> options = candidates(task);
        *ranges::find(options, first, &Candidate::node) = chosen;
        record(task, chosen, 0, options);
    }
    ++step_;
    node_[task.index()] = first;
    finish_[task.index()] = start + duration;
    takeParts(task, nodes, start, duration);
}

void PartialSchedule::place(TaskId task, const Candidate& chosen, double priority) {
    const Candidate copy = chosen;  // `chosen` may live in the row that candidates() replaces
    place(task, copy, priority, wants(task) ? candidates(task) : std::span<Candidate>());
}

void PartialSchedule::emit(std::vector<Placement>& out) {
    if (together_) beginTogether(*view_, placements_, laterLog_, out);
    else emitAsPlaced(out);
}

void PartialSchedule::emitAsPlaced(std::vector<Placement>& out) {
    // A task of no duration may stand before one that was placed earlier and starts at the same moment.
    if (fill_ == Fill::insertion)
        std::stable_sort(placements_.begin(), placements_.end(), [](const Placement& a, const Placement& b) {
            return a.start != b.start ? a.start < b.start : a.finish < b.finish;
        });
    out.insert(out.end(), placements_.begin(), placements_.end());
}

bool placeOnOrElse(PartialSchedule& schedule, TaskId task, NodeId node, double priority) {
    Candidate chosen;
    if (node.valid()) chosen = schedule.candidate(task, node, schedule.dataReady(task, node));
    if (chosen.finish.isNever()) {
        node = schedule.soonestNode(task);
        if (!node.valid()) return false;
        chosen = schedule.candidate(task, node, schedule.dataReady(task, node));
    }
    schedule.place(task, chosen, priority);
    return true;
}

const Candidate* earliestFinish(std::span<const Candidate> options) {
    const Candidate* best = nullptr;
    for (const Candidate& option : options)
        if (!option.finish.isNever() && (best == nullptr || option.finish < best->finish)) best = &option;
    return best;
}

const Candidate* scoredByStart(std::span<Candidate> options) {
    const Candidate* best = nullptr;
    for (Candidate& option : options) {
        if (option.finish.isNever()) continue;
        option.score = option.start.seconds();
        if (best == nullptr || option.start < best->start) best = &option;
    }
    return best;
}

const Candidate* smallestScore(std::span<const Candidate> options) {
    const Candidate* best = nullptr;
    for (const Candidate& option : options)
        if (!option.finish.isNever() && (best == nullptr || option.score < best->score)) best = &option;
    return best;
}

}  // namespace loom
