#include "sim/features/planning/verdict/shards.h"

#include <filesystem>

#include "core/base/file.h"
#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/model/record/record_scan.h"
#include "core/results/trace/limiting_path.h"
#include "sim/features/planning/question/plan_input.h"

namespace loom {

std::string longestTestFile(const Scenario& scenario) {
    if (!hasTests(scenario)) return {};
    const TaskGraph& graph = *scenario.graph;
    const std::string_view longest = graph.name(stepsOfLongestChain(graph).at(0).longest);
    return scenario.report.replay->wholeFiles.contains(longest) ? std::string(longest) : std::string();
}

std::vector<TestShard> shardsOf(const Run& run) {
    std::vector<TestShard> shards(run.scenario->platform->nodeCount());
    std::vector<bool> isListed(run.scenario->graph->taskCount());
    for (const Record& record : RecordScan(*run.trace, {RecordKind::computeEnd})) {
        if (isListed[record.task().index()]) continue;  // it ran again after a failure
        isListed[record.task().index()] = true;
        TestShard& shard = shards[record.node().index()];
        shard.tests.emplace_back(run.scenario->graph->name(record.task()));
        shard.time = record.time.seconds();
    }
    ranges::erase_if(shards, [](const TestShard& shard) { return shard.tests.empty(); });
    return shards;
}

Status writeShards(const std::vector<TestShard>& shards, const std::string& folder) {
    if (shards.empty()) return failure("no lists are written, as no number of shards meets the goals").in(folder);
    const auto pathOf = [&](std::size_t index) {
        return std::filesystem::path(folder) / ("shard-" + std::to_string(index + 1) + ".txt");
    };
    std::error_code failed;
    std::filesystem::create_directories(folder, failed);  // writing reports a failure
    std::size_t index = 0;
    for (const TestShard& shard : shards)
        if (Status written = writeFileAtomically(pathOf(index++).string(), joinTexts(shard.tests, "\n") + "\n"); !written)
            return written;
    while (std::filesystem::remove(pathOf(index), failed)) ++index;
    return Done{};
}

}  // namespace loom
