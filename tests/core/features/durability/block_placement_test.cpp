#include "core/features/storage/block_placement.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace loom {
namespace {

using Nodes = BlockPlacer::Nodes;

Result<BlockPlacer> placerOn(const std::string& policy, Redundancy redundancy, std::uint32_t racks, std::uint32_t size) {
    Nodes rackOf;
    for (std::uint32_t node = 0; node < racks * size; ++node) rackOf.push_back(node / size);
    return BlockPlacer::make(*parseSpec(policy), redundancy, rackOf, 1);
}

// Ascending.
std::vector<int> unitsByRack(const BlockPlacer& placer, const Nodes& holders) {
    std::map<std::uint32_t, int> counts;
    for (const std::uint32_t node : holders) ++counts[placer.rackOf(node)];
    std::vector<int> units;
    units.reserve(counts.size());
    for (const auto& rack : counts) units.push_back(rack.second);
    std::ranges::sort(units);
    return units;
}

class BlockPlacement : public testing::Test {
protected:
    Nodes placed(const BlockPlacer& placer, std::uint32_t writer = BlockPlacer::kNoNode, const BlockPlacer::Usable& usable = {}) {
        Nodes holders;
        placer.place(writer, usable, random_, holders);
        return holders;
    }
    RandomStream random_{1, Purpose::test, 0};
};

TEST_F(BlockPlacement, ByRackOneIsAtTheWriterAndTwoInAnotherRack) {
    const BlockPlacer placer = *placerOn("rack", {1, 2}, 4, 5);
    for (int block = 0; block < 200; ++block) {
        const Nodes holders = placed(placer, 7);
        EXPECT_EQ(holders[0], 7U);
        EXPECT_NE(placer.rackOf(holders[1]), 1U);
        EXPECT_EQ(placer.rackOf(holders[2]), placer.rackOf(holders[1]));
        EXPECT_EQ(placer.rackOf(placed(placer, 7, [](std::uint32_t node) { return node != 7; })[0]), 1U);
    }
}

TEST_F(BlockPlacement, FurtherCopiesKeepToHadoopsLimitOfARack) {
    EXPECT_EQ(placerOn("rack", {1, 2}, 2, 5)->maxPerRack(), 2U);
    EXPECT_EQ(placerOn("rack", {1, 1}, 5, 5)->maxPerRack(), 1U);
    EXPECT_EQ(placerOn("rack", {1, 2}, 1, 5)->maxPerRack(), 3U);
    const BlockPlacer placer = *placerOn("rack", {1, 6}, 3, 8);
    for (int block = 0; block < 200; ++block) EXPECT_LE(unitsByRack(placer, placed(placer)).back(), (7 - 1) / 3 + 2);
}

TEST_F(BlockPlacement, ACodeIsSpreadEvenly) {
    const BlockPlacer wide = *placerOn("rack", {6, 3}, 10, 4), narrow = *placerOn("rack", {6, 3}, 4, 4);
    for (int block = 0; block < 100; ++block) {
        EXPECT_EQ(unitsByRack(wide, placed(wide)).size(), 9U);
        EXPECT_EQ(unitsByRack(narrow, placed(narrow)), (std::vector{2, 2, 2, 3}));
    }
}

TEST_F(BlockPlacement, WindowsAndCopysetsUseFewGroups) {
    const auto groups = [&](const char* policy) {
        const BlockPlacer placer = *placerOn(policy, {1, 2}, 6, 5);
        std::set<Nodes> used;
        for (int block = 0; block < 5000; ++block) {
            Nodes holders = placed(placer);
            std::ranges::sort(holders);
            used.insert(holders);
        }
        return used.size();
    };
    EXPECT_EQ(groups("window[size=4]"), 30U * 6);
    EXPECT_EQ(groups("copysets[scatter=2]"), 10U);
    const BlockPlacer placer = *placerOn("copysets[scatter=4]", {1, 2}, 6, 5);
    EXPECT_EQ(placer.copysets().size(), 20U);
    for (const Nodes& members : placer.copysets()) EXPECT_EQ(unitsByRack(placer, members).size(), 3U);
}

TEST_F(BlockPlacement, AReplacementRestoresWhatThePolicyWants) {
    const BlockPlacer racks = *placerOn("rack", {1, 2}, 4, 5), sets = *placerOn("copysets[scatter=2]", {1, 2}, 6, 5);
    const Nodes& set = sets.copysets().front();
    const Nodes two{set[0], set[1]};
    const BlockPlacer::Usable thirdIsDead = [&](std::uint32_t node) { return node != set[2]; };
    const std::uint32_t standIn = sets.replacement(two, thirdIsDead, random_);
    for (int block = 0; block < 50; ++block) {
        EXPECT_NE(racks.rackOf(racks.replacement(Nodes{5, 6}, {}, random_)), 1U);
        EXPECT_EQ(racks.rackOf(racks.replacement(Nodes{5, 12}, {}, random_)), 1U);
        EXPECT_EQ(sets.replacement(two, {}, random_), set[2]);
        EXPECT_EQ(sets.replacement(Nodes{set[1], set[0]}, thirdIsDead, random_), standIn);
    }
}

TEST_F(BlockPlacement, NoSurplusCopyOrMoveGivesUpTheSecondRack) {
    const BlockPlacer placer = *placerOn("rack", {1, 2}, 4, 5);
    const auto freeSpace = [](std::uint32_t node) { return 1.0 * node; };
    EXPECT_EQ(placer.surplus(Nodes{0, 7, 5, 6}, freeSpace), 5U);
    EXPECT_EQ(placer.surplus(Nodes{0, 5, 6, 10}, freeSpace), 0U);
    EXPECT_FALSE(placer.mayMove(Nodes{0, 5, 6}, 0, 7));
    EXPECT_FALSE(placer.mayMove(Nodes{0, 5, 6}, 5, 6));
    EXPECT_TRUE(placer.mayMove(Nodes{0, 5, 6}, 0, 10));
    EXPECT_TRUE(placer.mayMove(Nodes{0, 5, 6}, 5, 1));
}

TEST_F(BlockPlacement, RefusesWhatCannotBe) {
    EXPECT_FALSE(placerOn("ring", {1, 2}, 2, 2));
    EXPECT_FALSE(placerOn("window[size=5]", {6, 3}, 5, 5));
    EXPECT_FALSE(placerOn("rack", {60, 5}, 10, 10));
    EXPECT_FALSE(placerOn("rack", {1, 2}, 0, 0));
}

RC_GTEST_PROP(BlockPlacements, FillEveryUsableNodeBeforeTheyGiveUp, ()) {
    const Nodes rackOf = *rc::gen::nonEmpty(rc::gen::container<Nodes>(rc::gen::inRange(0U, 6U)));
    const Redundancy redundancy{*rc::gen::inRange(1U, 7U), *rc::gen::inRange(0U, 5U)};
    const BlockPlacer placer =
        *BlockPlacer::make({blockPlacementRegistry()[*rc::gen::inRange(0U, 5U)].name, {}}, redundancy, rackOf, 1);
    const std::uint32_t step = *rc::gen::inRange(1U, 5U);
    const BlockPlacer::Usable usable = [&](std::uint32_t node) { return node % step == 0; };
    std::uint32_t open = 0;
    for (std::uint32_t node = 0; node < rackOf.size(); ++node) open += usable(node) ? 1 : 0;
    RandomStream random(*rc::gen::arbitrary<std::uint64_t>(), Purpose::test, 0);
    Nodes holders;
    placer.place(*rc::gen::inRange(0U, 20U), usable, random, holders);
    RC_ASSERT(std::set(holders.begin(), holders.end()).size() == holders.size());
    RC_ASSERT(holders.size() == std::min(open, redundancy.units()));
    RC_ASSERT(std::ranges::all_of(holders, usable));
    const std::uint32_t more = placer.replacement(holders, usable, random);
    RC_ASSERT((more != BlockPlacer::kNoNode) == (open > holders.size()));
    RC_ASSERT(std::ranges::count(holders, more) == 0);
}

}  // namespace
}  // namespace loom
