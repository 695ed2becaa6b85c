// The test files that each node of a plan runs.
#pragma once

#include <string>
#include <vector>

#include "core/results/trace/run.h"

namespace loom {

struct TestShard {
    std::vector<std::string> tests;  // in the order in which they end
    double time = 0;                 // s, when the last ends
};

// The longest task of a test suite, if that is a whole file of several tests. Otherwise the text is empty.
std::string longestTestFile(const Scenario& scenario);

// One for each node that ran something. The run must have kept the records of its tasks.
std::vector<TestShard> shardsOf(const Run& run);

// Writes shard-1.txt and so on with a name on each line, and removes the further ones of an earlier plan. Fails without shards.
Status writeShards(const std::vector<TestShard>& shards, const std::string& folder);

}  // namespace loom
