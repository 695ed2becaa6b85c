// Runs under MPI, for its tests.
#pragma once

#include <cmath>
#include <string>

#include "core/io/text/text_escape.h"
#include "core/systems/system_reasons.h"
#include "tests/support/system_run.h"

namespace loom::test {

inline constexpr const char* kMpiStar = "star[nodes=4,cores=1,bandwidth=1GBps,latency=5us]";
inline constexpr double kMpiAlpha = 10e-6, kMpiBeta = 1e-9;  // s and s/B between two of its nodes

inline RunPtr mpiRun(const std::string& program, const std::string& settings = "", const std::string& failures = "{}",
                     const std::string& platform = kMpiStar) {
    return checkedRun(R"({"clusterloom": 1, "workload": {"program": )" + jsonText(program) + R"(}, "system": "mpi[)" + settings +
                      R"(]", "platform": ")" + platform + R"(", "failures": )" + failures + "}");
}

inline double mpiSeconds(const RunPtr& run) { return run && run->complete() ? run->trace->end().seconds() : -1; }

inline double mpiLaw(const loom::Run& run, const std::string& name) {
    for (const ExpectedFigure& law : run.scenario->system->laws())
        if (law.figure.name == name) return law.figure.value;
    return std::nan("");
}

// Every decision, a line each.
inline std::string mpiStory(const loom::Run& run, bool chinese = false) {
    std::string story;
    for (std::size_t index = 0; index < run.trace->size(); ++index)
        if ((*run.trace)[index].kind == RecordKind::ruleApplied)
            story +=
                ruleSentence(*run.scenario->system, *run.trace, index).render({chinese ? Language::chinese : Language::english}) +
                "\n";
    return story;
}

}  // namespace loom::test
