// Small scenarios under the system ray, and what their traces say.
#pragma once

#include <gtest/gtest.h>

#include <stdexcept>
#include <string>
#include <vector>

#include "core/features/ray/system/ray_messages.h"
#include "core/systems/system_reasons.h"
#include "tests/support/system_run.h"

namespace loom::test {

// `platform` and `workload` are text forms or JSON; `more` are further keys of the scenario.
std::string rayScenario(const std::string& params, const std::string& platform, const std::string& workload,
                        const std::string& more = "{}");

inline RunPtr rayRun(const std::string& params, const std::string& platform, const std::string& workload,
                     const std::string& more = "{}") {
    RunPtr run = checkedRun(rayScenario(params, platform, workload, more));
    if (run == nullptr) throw std::logic_error("the scenario does not run");
    return run;
}

inline bool isRayRule(const Record& record, RayRule rule) {
    return record.kind == RecordKind::ruleApplied && record.extra == static_cast<std::uint16_t>(rule);
}

inline std::vector<Record> rayRecords(const Run& run, RayRule rule) {
    std::vector<Record> found;
    for (std::size_t i = 0; i < run.trace->size(); ++i)
        if (isRayRule((*run.trace)[i], rule)) found.push_back((*run.trace)[i]);
    return found;
}

// Of the first time that the rule was applied; empty if it never was.
inline std::string raySentence(const Run& run, RayRule rule) {
    for (std::size_t i = 0; i < run.trace->size(); ++i)
        if (isRayRule((*run.trace)[i], rule)) return ruleSentence(*run.scenario->system, *run.trace, i).english();
    return "";
}

// The nodes on which the tasks of this beginning of a name began, in order.
inline std::vector<std::uint32_t> rayNodes(const Run& run, const std::string& prefix) {
    std::vector<std::uint32_t> nodes;
    for (std::size_t i = 0; i < run.trace->size(); ++i)
        if (const Record record = (*run.trace)[i];
            record.kind == RecordKind::computeBegin && run.scenario->graph->name(record.task()).starts_with(prefix))
            nodes.push_back(record.a);
    return nodes;
}

inline double raySeconds(const Run& run) { return run.trace->end().seconds(); }

}  // namespace loom::test
