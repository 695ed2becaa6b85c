#include "core/features/scaling/fleet_view.h"

#include <gtest/gtest.h>

#include <functional>
#include <map>

#include "core/base/rng.h"

namespace loom::test {
namespace {

TEST(FleetNodes, SubsetsAreThoseOfAScan) {
    constexpr std::size_t kIds = 192;
    FleetNodes nodes(kIds, 2);
    std::map<NodeId, FleetNode> naive;
    const auto scan = [&](const std::function<bool(const FleetNode&)>& isMember) {
        std::vector<NodeId> ids;
        for (const auto& [id, node] : naive)
            if (isMember(node)) ids.push_back(id);
        return ids;
    };
    const auto list = [](FleetNodes::Subset subset) {
        std::vector<NodeId> ids;
        for (const FleetNode& node : subset) ids.push_back(node.id);
        EXPECT_EQ(ids.size(), subset.size());
        return ids;
    };
    RandomStream draws(1, Purpose::test, 0);
    for (int step = 0; step < 2000; ++step) {
        FleetNode next{NodeId(static_cast<std::size_t>(draws.below(kIds)))};
        next.kind = next.id.value % 2;
        for (bool* flag : {&next.starting, &next.pinned}) *flag = draws.below(3) == 0;
        for (double* amount : {&next.free.cores, &next.free.devices, &next.resultBytes}) *amount = draws.below(8) == 0 ? 1 : 0;
        if (draws.below(2) == 0) next.idleSince = Time::zero();
        if (step >= 1000 || draws.below(3) == 0) {
            nodes.erase(next.id);
            naive.erase(next.id);
        } else {
            nodes.put(next);
            naive[next.id] = next;
        }
        ASSERT_EQ(list(nodes.all()), scan([](const FleetNode&) { return true; }));
        ASSERT_EQ(list(nodes.starting()), scan(&FleetNode::starting));
        ASSERT_EQ(list(nodes.unused()), scan(&FleetNode::isUnused));
        ASSERT_EQ(list(nodes.withRoom()), scan([](const FleetNode& node) { return node.free.cores + node.free.devices > 0; }));
        ASSERT_EQ(list(nodes.withResults()), scan([](const FleetNode& node) { return node.resultBytes > 0; }));
        ASSERT_EQ(nodes.busyCount(), scan([](const FleetNode& node) { return !node.starting && !node.isIdle(); }).size());
        ASSERT_EQ(nodes.countOf(1), scan([](const FleetNode& node) { return node.kind == 1; }).size());
    }
}

}  // namespace
}  // namespace loom::test
