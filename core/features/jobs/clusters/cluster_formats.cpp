#include "core/features/jobs/clusters/cluster_formats.h"

#include "core/features/jobs/clusters/kubernetes.h"
#include "core/features/jobs/clusters/logged_nodes.h"
#include "core/features/jobs/clusters/recorded_platform.h"
#include "core/features/jobs/clusters/slurm_cluster.h"
#include "core/import/log_importer.h"
#include "core/scenario/json_document.h"
#include "core/scenario/workload/import_cache.h"

namespace loom {

namespace {

// The machines on which a workload was recorded.
Result<Platform> platformOfTrace(const Result<ImportedWorkload>& workload, const std::string& path) {
    if (!workload) return workload.error().in(path);
    Result<Platform> platform = platformOfWorkload(*workload);
    if (!platform) return platform.error().in(path);
    return platform;
}

// Nodes that are listed before their pods are the platform, rather than a cluster that the pods suggest.
bool beginsWithKubernetesNode(std::string_view text) { return firstKubernetesKind(text) == "Node"; }

}  // namespace

std::optional<Result<Platform>> readRecordedPlatform(const PlatformText& input) {
    const WorkloadImporter* importer = hasTopLevelKey(input.text, "nodes") ? nullptr : importerOf(input.text);
    if (importer == nullptr || (input.revision > ModelRevision::version19 && beginsWithKubernetesNode(input.text))) return {};
    Result<ImportedWorkload> workload =
        input.imports != nullptr ? input.imports->read(input.path, {}) : importer->read(input.text, kPlatformLimits);
    if (workload && input.revision <= ModelRevision::wholeCores)
        if (std::optional<LoggedCluster>& cluster = workload->cluster) forgetGpuTypes(*cluster);
    return platformOfTrace(workload, input.path);
}

std::optional<Result<Platform>> readLongLogAsPlatform(const std::string& path, ImportCache* imports) {
    const WorkloadImporter* importer = importerOfFile(path);
    if (importer == nullptr || !importer->outgrowsPlatforms || beginsWithKubernetesNode(readBeginning(path))) return {};
    return platformOfTrace(imports != nullptr ? imports->read(path, {}) : importWorkload(path), path);
}

std::optional<Result<Platform>> readSlurmPlatform(const PlatformText& input) {
    if (slurmClusterKind(input.text).empty()) return {};
    Result<Platform> platform = readSlurmCluster(input.text, input.revision);
    if (!platform) return platform.error().in(input.path);
    return platform;
}

std::string slurmPlatformKind(std::string_view content) {
    const std::string kind = slurmClusterKind(content);
    return !kind.empty() && importerOf(content) == nullptr ? kind : "";
}

}  // namespace loom
