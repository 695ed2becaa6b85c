// Runs under Pregel, for its tests.
#pragma once

#include <string>

#include "core/systems/system_reasons.h"
#include "tests/support/system_run.h"

namespace loom::test {

inline std::string pregelScenario(const std::string& job, const std::string& settings, const std::string& failures = "{}",
                                  const std::string& platform = "star[nodes=4]", const std::string& more = "") {
    return R"({"clusterloom": 1, "workload": ")" + job + R"(", "system": "pregel[)" + settings + R"(]", "platform": ")" +
           platform + R"(", "failures": )" + failures + more + "}";
}

inline RunPtr pregelRun(const std::string& job, const std::string& settings, const std::string& failures = "{}",
                        const std::string& platform = "star[nodes=4]") {
    return checkedRun(pregelScenario(job, settings, failures, platform));
}

inline double pregelSeconds(const RunPtr& run) { return run ? run->trace->end().seconds() : -1; }

// Every decision, a line each.
inline std::string pregelStory(const loom::Run& run, bool chinese = false) {
    std::string story;
    for (std::size_t index = 0; index < run.trace->size(); ++index)
        if ((*run.trace)[index].kind == RecordKind::ruleApplied)
            story +=
                ruleSentence(*run.scenario->system, *run.trace, index).render({chinese ? Language::chinese : Language::english}) +
                "\n";
    return story;
}

}  // namespace loom::test
