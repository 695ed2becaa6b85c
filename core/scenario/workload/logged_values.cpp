#include "core/scenario/workload/logged_values.h"

#include <cctype>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "core/import/log_importer.h"
#include "core/scenario/json_paths.h"
#include "core/scenario/own_system.h"
#include "core/scenario/workload/job_sources.h"
#include "core/workloads/registry.h"

namespace loom {

std::optional<Setting> loggedValueToKeep(const ScenarioFile& file, const Setting& change) {
    if (!change.path.starts_with("workload.") || change.path.ends_with('.') || ownSystemOf(file.workload) == nullptr) return {};
    const std::string log = workloadPathOf(file.workload);
    if (log.empty()) return {};
    const std::size_t keyAt = change.path.rfind('.') + 1;
    std::string key = change.path.substr(keyAt);
    key.front() = static_cast<char>(std::toupper(static_cast<unsigned char>(key.front())));
    const std::string partner = change.path.substr(0, keyAt) + "logged" + key;

    const Spec* generator = std::get_if<Spec>(&file.workload);
    Json json;
    json["workload"] = generator != nullptr ? Json(generator->text()) : describedJobOf(file.workload)->json();
    const Result<std::string> value = textAtPath(json, change.path), kept = textAtPath(json, partner);
    if (!value || !kept || *kept != "null") return {};
    const std::string former = generator == nullptr || generator->find(key) != nullptr ? *value : "null";
    if (former == change.value) return {};
    const Setting logged{partner, former == "null" ? "0" : former};
    // Only reading a described job tells whether it has a key.
    if (generator == nullptr && !(applySetting(json, logged, {}) && readDescribedJob(json["workload"]))) return {};
    const bool isLog = generatorOfFile(readBeginning((std::filesystem::path(file.baseFolder) / log).string()), log).has_value();
    return isLog ? std::optional(logged) : std::nullopt;
}

}  // namespace loom
