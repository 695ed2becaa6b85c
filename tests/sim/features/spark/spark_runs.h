// Scenarios under Spark, for tests.
#pragma once

#include <string>
#include <vector>

#include "core/features/spark/system/spark_messages.h"
#include "tests/support/system_run.h"

namespace loom::test {

// Tasks have no overhead unless `parameters` give one. `workload` is JSON, `more` further members.
inline std::string sparkScenario(const std::string& parameters, const std::string& platform, const std::string& workload,
                                 const std::string& more = "") {
    const bool hasOverhead = parameters.find("taskOverhead") != std::string::npos;
    const std::string all = hasOverhead ? parameters : "taskOverhead=0" + (parameters.empty() ? "" : "," + parameters);
    return R"({"clusterloom": 1, "system": "spark[)" + all + R"(]", "platform": ")" + platform + R"(", "workload": )" + workload +
           (more.empty() ? "" : ", " + more) + "}";
}

inline std::vector<Record> sparkRecords(const Run& run, SparkRule rule) {
    std::vector<Record> found;
    for (std::size_t i = 0; i < run.trace->size(); ++i)
        if (const Record& record = (*run.trace)[i];
            record.kind == RecordKind::ruleApplied && record.extra == static_cast<unsigned>(rule))
            found.push_back(record);
    return found;
}

// Three stages of eight tasks of 10 s, joined by shuffles.
inline constexpr const char* kThreeSparkStages = R"({"datasets": [
    {"name": "a", "partitions": 8, "bytes": "8 MB", "work": "80 Gflop", "generated": true},
    {"name": "b", "from": {"dataset": "a", "by": "shuffle"}, "work": "80 Gflop", "fixedPartitions": true},
    {"name": "c", "from": {"dataset": "b", "by": "shuffle"}, "work": "80 Gflop", "fixedPartitions": true}],
    "actions": [{"dataset": "c", "output": "discard"}]})";

}  // namespace loom::test
