#include "core/scenario/input_kind.h"

#include <filesystem>
#include <system_error>

#include "core/base/ranges.h"
#include "core/import/importer.h"
#include "core/scenario/workload/job_sources.h"

namespace loom {

bool isWorkloadAlone(const ScenarioFile& file, const std::string& path) {
    if (std::holds_alternative<Spec>(file.workload)) return false;
    const std::string own = workloadPathOf(file.workload);
    if (own.empty()) return false;
    const std::filesystem::path named = std::filesystem::path(file.baseFolder) / own;
    std::error_code failed;  // pipes and paths into a saved run are equivalent to nothing
    return named == path || std::filesystem::equivalent(named, path, failed);
}

bool hasMixedNodes(const ImportReport& log) { return ranges::count(log.read, Message(kMixedClusterLine)) > 0; }

std::optional<Spec> clusterOfLog(const ImportReport& log) {
    for (const std::string& line : inEnglish(log.read))
        if (const std::string_view text = loggedClusterIn(line); !text.empty())
            if (const Result<Spec> cluster = parseSpec(text)) return *cluster;
    return std::nullopt;
}

}  // namespace loom
