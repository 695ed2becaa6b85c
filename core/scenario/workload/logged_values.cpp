#include "core/scenario/workload/logged_values.h"

#include <filesystem>
#include <nlohmann/json.hpp>

#include "core/import/log_importer.h"
#include "core/scenario/json_paths.h"
#include "core/scenario/own_system.h"
#include "core/scenario/workload/job_sources.h"
#include "core/workloads/registry.h"

namespace loom {

std::optional<Setting> loggedValueToKeep(const ScenarioFile& file, const Setting& change) {
    const auto loggedKeyOf = change.path.starts_with("workload.") ? jobDefaultsOf(file.workload).loggedKeyOf : nullptr;
    const std::size_t keyAt = change.path.rfind('.') + 1;
    const std::string key = change.path.substr(keyAt), log = loggedKeyOf != nullptr ? workloadPathOf(file.workload) : "";
    if (log.empty() || loggedKeyOf(key) == nullptr) return {};
    const std::string partner = change.path.substr(0, keyAt) + loggedKeyOf(key);

    const Spec* generator = std::get_if<Spec>(&file.workload);
    Json json;
    json["workload"] = generator != nullptr ? Json(generator->text()) : describedJobOf(file.workload)->json();
    const Result<std::string> value = textAtPath(json, change.path), kept = textAtPath(json, partner);
    if (!value || !kept || *kept != "null") return {};
    const std::string former = generator == nullptr || generator->find(key) != nullptr ? *value : "null";
    if (former == change.value) return {};
    const bool isLog = generatorOfFile(readBeginning((std::filesystem::path(file.baseFolder) / log).string()), log).has_value();
    return isLog ? std::optional(Setting{partner, former == "null" ? "0" : former}) : std::nullopt;
}

}  // namespace loom
