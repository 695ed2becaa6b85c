#include "core/model/platform/node_set.h"

#include <gtest/gtest.h>

namespace loom {
namespace {

TEST(NodeSet, VisitsCommonNodesAcrossEmptyWords) {
    NodeSet a(300), b(300);
    for (const std::uint32_t node : {299U, 63U, 64U, 5U, 63U}) a.set(NodeId(node));
    for (const std::uint32_t node : {63U, 130U, 299U}) b.set(NodeId(node));
    a.set(NodeId(5), false);
    std::vector<std::uint32_t> common;
    for (const NodeId node : a.alsoIn(b)) common.push_back(node.value);
    EXPECT_EQ(common, (std::vector<std::uint32_t>{63, 299}));
    EXPECT_EQ(a.size(), 3U);
    EXPECT_EQ(a.first(), NodeId(63));
    EXPECT_EQ(a.next(NodeId(65)), NodeId(299));
    a.clear();
    EXPECT_FALSE(a.first().valid());
    EXPECT_FALSE(a.next(NodeId(0)).valid());
}

}  // namespace
}  // namespace loom
