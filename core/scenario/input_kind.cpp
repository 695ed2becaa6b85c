#include "core/scenario/input_kind.h"

#include <filesystem>
#include <system_error>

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

}  // namespace loom
