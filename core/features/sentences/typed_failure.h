// Reads "a node fails every 3 days, back after 30 min" and "每个节点每 3 天故障一次，30 分钟后恢复". See
// resources/manual/how-to/inject-failures.md.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>

#include "core/scenario/scenario.h"

namespace loom {

inline constexpr std::size_t kLongestTypedFailure = 1200;  // bytes

struct TypedFailure {
    FailurePlan added{};  // entries to append to the plan's lists, or a log
    std::optional<RetryPolicy> retry{};
    std::optional<double> stallTimeout{};  // s

    void addTo(ScenarioFile& file) const;
};

// Every word of the sentence is accounted for, or it is refused with the cause. Names are those of `scenario`, of which any
// part but the file may be null. What a sentence about retries leaves out stays as in that file.
Result<TypedFailure> readFailureSentence(std::string_view typed, const Scenario& scenario);

// Resolves as much as name lookup needs. The file may be invalid until the failure is added.
Scenario resolvedForNames(const ScenarioFile& file);

}  // namespace loom
