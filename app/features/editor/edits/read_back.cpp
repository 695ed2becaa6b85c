#include "app/features/editor/edits/read_back.h"

#include <algorithm>
#include <string>
#include <vector>

#include "core/scenario/editing/unfinished.h"
#include "core/scenario/json_document.h"
#include "core/scenario/workload/workload_sources.h"

namespace loom {

namespace {

constexpr std::size_t kLargestAllowance = 100'000;  // bytes

// Drops the common prefix and suffix but keeps the first entry, because some lists must not be empty.
template <class Entry>
void keepChanged(std::vector<Entry>& entries, const std::vector<Entry>& before) {
    if (entries.empty() || before.empty()) return;
    const auto [head, oldHead] = std::mismatch(entries.begin() + 1, entries.end(), before.begin() + 1, before.end());
    const auto tail =
        std::mismatch(entries.rbegin(), std::make_reverse_iterator(head), before.rbegin(), std::make_reverse_iterator(oldHead))
            .first;
    std::vector<Entry> kept{entries.front()};
    kept.insert(kept.end(), head, tail.base());
    entries = std::move(kept);
}

ScenarioFile changedPart(ScenarioFile edited, const ScenarioFile& before) {
    std::vector<const InlineWorkload*> old;
    forEachWorkloadSource(
        before, [&](const WorkloadSource& source, const std::string&) { old.push_back(std::get_if<InlineWorkload>(&source)); });
    std::size_t next = 0;
    forEachWorkloadSource(edited, [&](WorkloadSource& source, const std::string&) {
        const InlineWorkload* earlier = next < old.size() ? old[next++] : nullptr;
        auto* workload = std::get_if<InlineWorkload>(&source);
        if (workload == nullptr || earlier == nullptr) return;
        keepChanged(workload->tasks, earlier->tasks);
        keepChanged(workload->edges, earlier->edges);
        keepChanged(workload->files, earlier->files);
    });
    return edited;
}

}  // namespace

Result<std::size_t> checkReadsBack(const ScenarioFile& edited, const ScenarioFile& before, std::size_t allowance) {
    if (allowance > 0) {
        const std::string part = formatScenario(changedPart(edited, before));
        if (part.size() <= allowance && parseUnfinishedScenario(part, {})) return allowance - part.size();
    }
    const std::string text = formatScenario(edited);
    if (const Result<ScenarioFile> read = parseUnfinishedScenario(text, {}); !read) return read.error();
    return std::min<std::size_t>(kLargestAllowance, JsonLimits().bytes - text.size());
}

}  // namespace loom
