#include "core/scenario/cluster/named_platform.h"

#include <filesystem>
#include <utility>

#include "core/base/file.h"
#include "core/import/log_importer.h"
#include "core/io/text/plain_text.h"
#include "core/model/platform/gpu_cluster.h"
#include "core/scenario/json_document.h"
#include "core/scenario/own_system.h"

namespace loom {

std::string peekJsonFile(const std::string& path) {
    std::error_code failed;
    if (!std::filesystem::is_regular_file(path, failed) || !mayHoldJsonObject(path)) return {};
    Result<std::string> text = readWholeFile(path, JsonLimits{}.bytes);
    if (text) text = plainText(std::move(*text));
    return text ? std::move(*text) : std::string();
}

void pinNamedPlatform(ScenarioFile& file) {
    auto* platform = std::get_if<Spec>(&file.platform);
    if (platform == nullptr || ownSystemOf(file.workload) == nullptr || ownPlatformOf(file.workload) != nullptr) return;
    if (*platform != fittingPlatform(file).value_or(std::get<Spec>(ScenarioFile{}.platform))) return;
    if (platform->name != kGpuClusterName) return platform->set("cores", "1");
    if (const Result<GpuCluster> cluster = gpuClusterOf(*platform)) platform->set("gpus", std::to_string(cluster->gpus));
}

}  // namespace loom
