#include "sim/logic/coordinator/share_demand.h"

#include <algorithm>

#include "core/base/ranges.h"

namespace loom {

void reserveRoomFor(TaskId task, const CoordinatorSetup& setup, const TaskTable& tasks, const NodeAllocator& allocator,
                    Wants& wants) {
    const TaskGraph& graph = setup.graph;
    const bool needsStock = graph.memory(task) > 0 || !graph.accelerator(task).empty();
    // Tasks that fetch ahead hold memory and devices before they have lanes: kept from these, they would never give them back.
    if (needsStock && setup.options.fetchAhead) return;
    const bool inGang = setup.gangs.has(task);
    std::vector<GroupMember> members =
        inGang ? tasks.waitingMembers(setup.gangs.of(task)) : std::vector<GroupMember>{{task, tasks[task].node}};
    std::vector<NodeView> nodes = allocator.holdings().nodesWithoutOthers();
    if (setup.lined || (setup.queued && !inGang && graph.terms(task).parts == 1)) {
        for (NodeView& node : nodes) node.up = false;
        nodes[tasks[task].node.index()].up = true;
        for (const GroupMember& member : members)
            for (const LaneRun& run : setup.lined ? allocator.assigned(member.task) : Slots()) nodes[run.node.index()].up = true;
    }
    if (!packGroup(setup.estimate, nodes, members)) return;
    wants.needed = allocator.lanesOf(members);
    const bool lanesAlone = !needsStock && !graph.terms(task).wholeNodes;
    for (const NodeId node : setup.estimate.workers()) {
        const NodeView& view = nodes[node.index()];
        const auto couldUse = [&](const GroupMember& member) {
            return view.freeCores >= allocator.holdings().lanesOfPart(member.task, node) &&
                   view.freeMemory >= graph.memory(member.task) && setup.estimate.canRun(member.task, node);
        };
        if (view.up && ranges::any_of(members, couldUse))
            wants.gathered.push_back({node, lanesAlone ? wants.needed : view.freeCores});
    }
}

std::vector<NodeLanes> lanesUnheardOf(const CoordinatorSetup& setup, const NodeAllocator& allocator, const SchedulerLink* link) {
    const SchedulerView* view = allocator.view();
    std::vector<NodeLanes> lanes;
    std::size_t unplaced = setup.lined ? 0 : view->readyCount();
    for (const NodeId node : setup.estimate.workers()) {
        const std::size_t free = allocator.isUp(node) ? allocator.bookings().freeLanes(node) : 0;
        if (free == 0 || (link != nullptr && link->losesMessages(node))) continue;
        const std::size_t ordered =
            std::min(free, (setup.queued || setup.lined) && link != nullptr ? link->ordersUnderWay(node) : 0);
        const std::size_t shown = unplaced > 0 && view->open().contains(node) ? view->nodes()[node.index()].freeCores : 0;
        const std::size_t unheard = std::min(unplaced, free - std::min(free, std::max(shown, ordered)));
        unplaced -= unheard;
        if (ordered + unheard > 0) lanes.push_back({node, static_cast<std::uint32_t>(ordered + unheard)});
    }
    return lanes;
}

}  // namespace loom
