// What stands in for what a foreign file leaves out: missing is not zero, unless somebody says so.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"

namespace loom {

// Without a rule a missing runtime counts as 0 s, a missing size as 0 B, a missing core count as 1; a warning says how many.
struct Assumptions {
    struct RuntimeRule {
        enum class Of { seconds, mean, median };  // of the known ones of the same kind, else of all
        Of of = Of::seconds;
        double seconds = 0;
        friend bool operator==(const RuntimeRule&, const RuntimeRule&) = default;
    };
    std::optional<RuntimeRule> runtime;
    std::optional<double> size;          // B
    std::optional<std::uint32_t> cores;  // 1 to kMostAssumedCores
    std::optional<double> deadline;      // s after its release, above 0, of every task that states none
    double sizeFactor = 1;               // every stated size times this: 1000 for files whose sizes are in kB
    // Jobs arrive `factor` times as densely, and more so after `months` of `growth`, a share a month.
    struct Demand {
        double factor = 1, growth = 0, months = 0;
        std::optional<double> cancelled = {};  // the share of RecordedRun::cancelledJobs that become tasks, behind all others
        [[nodiscard]] double total() const;
        friend bool operator==(const Demand&, const Demand&) = default;
    };
    Demand demand;
    // Of a recorded run: the path of the file that states them, from the workload's folder, or kNoDependencies.
    std::string dependencies;
    std::vector<std::string> split;  // patterns of the test files whose tests are tasks of their own
    std::vector<std::string> tests;  // today's test files, or pytest's ids FILE::TEST; empty: those of the report
    std::optional<std::uint32_t> weeks;  // so many weeks of a log are drawn from the scenario's seed, in place of the log

    [[nodiscard]] bool empty() const { return *this == Assumptions{}; }
    friend bool operator==(const Assumptions&, const Assumptions&) = default;
};

inline constexpr const char* kNoDependencies = "none";
inline constexpr std::uint32_t kMostAssumedCores = 1'000'000, kMostSampledWeeks = 1000;

struct DemandKey {
    const char* name;
    double Assumptions::Demand::*value;
    double least, most;
};
inline constexpr DemandKey kDemandKeys[]{{"demand", &Assumptions::Demand::factor, 0.001, 1000},
                                         {"growth", &Assumptions::Demand::growth, 0, 1},
                                         {"months", &Assumptions::Demand::months, 0, 240}};

// The keys: runtime, size, cores, sizeFactor, deadline, demand, growth, months, cancelled, dependencies, split, tests, weeks.
const std::vector<std::string>& assumptionKeys();
// Takes "runtime=10 s", "runtime=mean", "size=1 MB", "cores=4", "sizeFactor=1000" or "deadline=4 h".
// The error says what is wrong with it.
Status readAssumption(std::string_view text, Assumptions& assumptions);
// The word of a rule: "mean", "median"; empty for seconds.
std::string wordOf(const Assumptions::RuntimeRule& rule);
// The rule a word names, if any.
std::optional<Assumptions::RuntimeRule> runtimeRule(std::string_view word);

}  // namespace loom
