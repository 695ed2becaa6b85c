// Packing is NP-hard. This is first fit, the members with the fewest places first, with a bounded number of steps back:
// O(kinds of members x nodes + members log members).
#include "core/schedule/group_rule.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <tuple>

#include "core/base/hash.h"
#include "core/base/ranges.h"
#include "core/schedule/part_capacity.h"

namespace loom {

namespace {

constexpr std::uint64_t kMaxPackingProbes = 50'000;  // limit on the nodes examined once backtracking has begun

bool isEnoughInTotal(const TaskGraph& graph, std::span<const NodeView> nodes, std::span<const GroupMember> members) {
    double cores = 0, memory = 0;
    for (const GroupMember& member : members) {
        const double parts = graph.terms(member.task).parts;
        cores += parts * graph.cores(member.task);
        memory += parts * graph.memory(member.task);
    }
    memory *= 1 - 1e-9;  // a margin for rounding errors in sums
    for (const NodeView& node : nodes) {
        if (!node.up || node.freeCores == 0) continue;
        cores -= node.freeCores;
        memory -= node.freeMemory;
        if (cores <= 0 && memory <= 0) return true;
    }
    return false;
}

class GroupPacker {
public:
    GroupPacker(const Estimator& estimate, std::span<const NodeView> nodes, std::span<GroupMember> members)
        : estimate_(estimate), graph_(estimate.graph()), nodes_(nodes), members_(members), held_(nodes.size()) {}

    // Orders the members, ignoring their preferred nodes. Returns false if those of one kind do not fit even alone.
    bool rank() {
        using Key = std::tuple<std::uint32_t, double, std::string_view, std::uint32_t, std::size_t>;
        std::map<Key, std::size_t> numbers;
        for (const GroupMember& member : members_) {
            const TaskId t = member.task;
            const Key key{graph_.cores(t), graph_.memory(t), graph_.accelerator(t), graph_.termsNumber(t),
                          graph_.runtimes(t).size()};
            kindOf_.push_back(numbers.try_emplace(key, kinds_.size()).first->second);
            if (kindOf_.back() == kinds_.size()) kinds_.push_back({t});
            Kind& kind = kinds_[kindOf_.back()];
            kind.task = std::min(kind.task, t);
            kind.parts += graph_.terms(t).parts;
        }
        if (!ranges::all_of(kinds_, [this](Kind& kind) { return countPlaces(kind); })) return false;
        order_.resize(members_.size());
        std::iota(order_.begin(), order_.end(), std::size_t{0});
        std::ranges::sort(order_, {}, [this](std::size_t member) {
            const Kind& kind = kinds_[kindOf_[member]];
            return std::tuple(kind.places, ~graph_.cores(kind.task), -graph_.memory(kind.task), kind.task, members_[member].task);
        });
        return true;
    }

    bool pack(bool asWished) {
        asWished_ = asWished;
        undoTo(0);
        // Reserves each member's first part, so that no other member takes its room.
        for (const std::size_t each : order_) {
            const GroupMember& member = members_[each];
            if (!isPinned(member)) continue;
            if (member.wanted.index() >= nodes_.size() || room(member.task, member.wanted) == 0) return false;
            take(member.task, {member.wanted, 1});
        }
        std::vector<Step> steps(order_.size());
        bool steppedBack = false;
        for (std::size_t depth = 0; depth < steps.size();) {
            steps[depth] = firstStep(steps, depth);
            while (!advance(members_[order_[depth]], steps[depth])) {
                if (!steppedBack) probes_ = 0;
                steppedBack = true;
                if (depth == 0 || probes_ > kMaxPackingProbes) return false;
                if (twins_.empty()) findTwins();
                undoTo(steps[--depth].trail);
            }
            ++depth;
        }
        return true;
    }

private:
    // Members with identical requests.
    struct Kind {
        TaskId task;               // the lowest-numbered task of the kind
        std::uint64_t parts = 0;   // summed over all members
        std::uint64_t places = 0;  // parts that would fit without other members
    };
    // The resources that members hold on a node.
    struct Held {
        std::uint32_t cores = 0;
        double memory = 0;
        std::vector<std::uint32_t> devices{};
        std::vector<TaskId> apart{};
        std::uint64_t signature = 0;  // hash of the node's capacity for each kind
    };
    struct Booking {
        TaskId task;
        NodeParts where;
        double memoryBefore;
    };
    // The choice of one member's first node.
    struct Step {
        std::size_t from = 0, next = 0;  // the first node that may be tried, and the next one to try
        std::size_t trail = 0;           // the number of bookings before this step
    };

    [[nodiscard]] bool isPinned(const GroupMember& member) const { return asWished_ && member.wanted.valid(); }

    bool countPlaces(Kind& kind) {
        const TaskTerms& terms = graph_.terms(kind.task);
        for (std::size_t n = 0; n < nodes_.size(); ++n) {
            const std::uint32_t parts = room(kind.task, NodeId(n));
            kind.places += terms.apart.empty() ? parts : std::min(parts, terms.parts);
            held_[n].signature = mix64(held_[n].signature + parts + 1);
        }
        return kind.places >= kind.parts;
    }

    // Members of one kind are interchangeable, so they take nodes in ascending order.
    [[nodiscard]] Step firstStep(const std::vector<Step>& steps, std::size_t depth) const {
        std::size_t from = 0;
        if (depth > 0 && kindOf_[order_[depth - 1]] == kindOf_[order_[depth]])
            from = isPinned(members_[order_[depth - 1]]) ? steps[depth - 1].from : steps[depth - 1].next - 1;
        return {from, from, trail_.size()};
    }

    // Books the member with its next possible first node.
    bool advance(GroupMember& member, Step& step) {
        if (isPinned(member)) return step.next++ == step.from && spread(member, member.wanted, 1);
        while (step.next < nodes_.size()) {
            const NodeId node(step.next++);
            // Whether all parts fit does not depend on which node is the first.
            if (room(member.task, node) > 0 && !isTwinTried(node, step)) return spread(member, node, 0);
        }
        return false;
    }

    // `booked` parts are on `first` already.
    bool spread(GroupMember& member, NodeId first, std::uint32_t booked) {
        const auto own = [&](NodeId node) { return node == first ? booked : 0; };
        const auto roomOn = [&](NodeId node) { return room(member.task, node) + own(node); };
        if (!spreadParts(graph_.terms(member.task).parts, first, nodes_.size(), roomOn, member.nodes)) return false;
        for (const NodeParts& each : member.nodes) take(member.task, {each.node, each.parts - own(each.node)});
        return true;
    }

    // Of nodes that are alike and unused, trying one is enough.
    [[nodiscard]] bool isTwinTried(NodeId node, const Step& step) const {
        const NodeId twin = twins_.empty() ? NodeId::none() : twins_[node.index()];
        return twin.valid() && twin.index() >= step.from && held_[twin.index()].cores == 0 && held_[node.index()].cores == 0;
    }
    void findTwins() {
        std::map<std::tuple<std::uint64_t, std::uint32_t, double>, NodeId> last;
        for (std::size_t n = 0; n < nodes_.size(); ++n) {
            NodeId& alike = last[{held_[n].signature, nodes_[n].freeCores, nodes_[n].freeMemory}];
            twins_.push_back(alike);
            alike = NodeId(n);
        }
    }

    std::uint32_t room(TaskId task, NodeId id) {
        ++probes_;
        const NodeView& node = nodes_[id.index()];
        const Held& held = held_[id.index()];
        if (!node.up || node.freeCores == held.cores || !estimate_.canRun(task, id)) return 0;
        if (const std::string_view apart = graph_.terms(task).apart; !apart.empty()) {
            const auto isRival = [&](TaskId other) { return other != task && graph_.terms(other).apart == apart; };
            if (ranges::count(node.apart, apart) > 0 || ranges::any_of(held.apart, isRival)) return 0;
        }
        std::uint32_t devices = 0;
        if (const auto device = deviceFor(graph_, estimate_.platform(), task, id)) {
            devices = *device < node.freeDevices.size() ? node.freeDevices[*device]
                                                        : estimate_.platform().node(id).accelerators[*device].capacity();
            if (*device < held.devices.size()) devices -= held.devices[*device];
        }
        return partsIn(estimate_, task, id, node.freeCores - held.cores, std::max(0.0, node.freeMemory - held.memory), devices);
    }

    void take(TaskId task, NodeParts where) {
        Held& held = held_[where.node.index()];
        trail_.push_back({task, where, held.memory});
        held.cores += where.parts * coresOfPart(estimate_, task, where.node);
        held.memory += where.parts * graph_.memory(task);
        if (!graph_.terms(task).apart.empty()) held.apart.push_back(task);
        if (const auto device = deviceFor(graph_, estimate_.platform(), task, where.node)) {
            held.devices.resize(std::max(held.devices.size(), *device + 1));
            held.devices[*device] += where.parts;
        }
    }

    void undoTo(std::size_t bookings) {
        for (; trail_.size() > bookings; trail_.pop_back()) {
            const auto& [task, where, memoryBefore] = trail_.back();
            Held& held = held_[where.node.index()];
            held.cores -= where.parts * coresOfPart(estimate_, task, where.node);
            held.memory = memoryBefore;
            if (!graph_.terms(task).apart.empty()) held.apart.pop_back();
            if (const auto device = deviceFor(graph_, estimate_.platform(), task, where.node))
                held.devices[*device] -= where.parts;
        }
    }

    const Estimator& estimate_;
    const TaskGraph& graph_;
    std::span<const NodeView> nodes_;
    std::span<GroupMember> members_;
    std::vector<Held> held_;  // by node
    std::vector<Kind> kinds_;
    std::vector<std::size_t> kindOf_;  // by member
    std::vector<std::size_t> order_;   // the order in which members are placed
    std::vector<NodeId> twins_;        // each node's closest identical predecessor; empty until backtracking begins
    std::vector<Booking> trail_;
    std::uint64_t probes_ = 0;
    bool asWished_ = false;
};

}  // namespace

bool packGroup(const Estimator& estimate, std::span<const NodeView> nodes, std::span<GroupMember> members) {
    if (members.empty()) return true;
    if (!isEnoughInTotal(estimate.graph(), nodes, members)) return false;
    GroupPacker packer(estimate, nodes, members);
    if (!packer.rank()) return false;
    const bool wishes = ranges::any_of(members, [](const GroupMember& member) { return member.wanted.valid(); });
    return (wishes && packer.pack(true)) || packer.pack(false);
}

std::vector<NodeView> idleViews(const Platform& platform) {
    std::vector<NodeView> idle(platform.nodeCount());
    for (std::size_t n = 0; n < idle.size(); ++n) idle[n] = idleNode(platform, NodeId(n));
    return idle;
}

std::vector<NodeView> asIdle(const Platform& platform, std::span<const NodeView> nodes) {
    std::vector<NodeView> idle = idleViews(platform);
    idle.resize(nodes.size());
    for (std::size_t n = 0; n < nodes.size(); ++n) idle[n].up = nodes[n].up;
    return idle;
}

}  // namespace loom
