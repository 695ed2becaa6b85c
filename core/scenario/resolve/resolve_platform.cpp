#include "core/scenario/resolve/resolve_platform.h"

#include <filesystem>
#include <system_error>
#include <utility>

#include "core/base/file.h"
#include "core/features/crowd/model/crowd_platform.h"
#include "core/features/jobs/clusters/recorded_platform.h"
#include "core/features/jobs/clusters/slurm_cluster.h"
#include "core/import/foreign_kind.h"
#include "core/import/importer.h"
#include "core/features/formats/simgrid/simgrid_xml.h"
#include "core/io/text/json_fault.h"
#include "core/scenario/cluster/platform_preset.h"
#include "core/scenario/cluster/stock_platforms.h"
#include "core/scenario/editing/leave_out.h"
#include "core/scenario/input_kind.h"
#include "core/scenario/json_document.h"
#include "core/scenario/resolve/resolve_inline.h"
#include "core/scenario/sites/sites.h"
#include "core/scenario/workload/import_cache.h"
#include "core/features/crowd/workload/label_file.h"
#include "core/features/crowd/workload/people_file.h"

namespace loom {
namespace {

constexpr ImportLimits kPlatformLimits{.bytes = 64ull << 20};

std::string pathFrom(const std::string& baseFolder, const std::string& path) {
    return (std::filesystem::path(baseFolder) / path).string();
}

// The machines on which a workload was recorded.
Result<Platform> platformOfTrace(const Result<ImportedWorkload>& workload, const std::string& path) {
    if (!workload) return workload.error().in(path);
    Result<Platform> platform = platformOfWorkload(*workload);
    if (!platform) return platform.error().in(path);
    return platform;
}

Result<Platform> platformOfPeopleFile(std::string_view text, const std::string& path) {
    Result<PeopleFile> table = parsePeopleFile(text);
    if (!table) return table.error().in(path);
    Result<Platform> platform = platformOfPeople(std::move(table->people));
    if (!platform) return platform.error().in(path);
    platform->setWarnings(std::move(table->warnings));
    return platform;
}

// `path` is where the text comes from, for errors and for files that it names.
Result<Platform> platformOf(std::string_view text, const std::string& path, std::uint64_t seed, Bystanders& bystanders,
                            ImportCache* imports = nullptr) {
    if (isSimgridPlatform(text)) {
        Result<Platform> platform = readSimgridPlatform(text, folderOf(path), {}, &bystanders);
        if (!platform) return platform.error().in(path);
        return platform;
    }
    if (isPlatformPreset(text)) {
        const Result<PlatformPreset> preset = parsePlatformPreset(text, path);
        if (!preset) return preset.error();
        Result<Platform> made = buildPlatform(preset->builder, seed);
        if (!made) return failureAt("builder", made.error().cause).in(path);
        return made;
    }
    if (isPeopleFile(text)) return platformOfPeopleFile(text, path);
    if (!hasTopLevelKey(text, "nodes"))
        if (const WorkloadImporter* importer = importerOf(text)) {
            Result<Platform> recorded =
                platformOfTrace(imports != nullptr ? imports->read(path, {}) : importer->read(text, kPlatformLimits), path);
            if (!recorded && mayBePeopleFile(text)) return platformOfPeopleFile(text, path);
            return recorded;
        }
    if (!slurmClusterKind(text).empty()) {
        Result<Platform> platform = readSlurmCluster(text);
        if (!platform) return platform.error().in(path);
        return platform;
    }
    if (!meansJson(text)) {
        if (isLabelSet(text))
            return Error{
                path,
                {},
                Message(
                    "no platform: this is a label set; 'clusterloom labels FILE --table people' writes a table of its workers")};
        const Message kind = foreignKind(text);
        return Error{path,
                     {},
                     Message("%1; known: SimGrid XML, JSON with 'nodes' or 'builder', a table of people, Slurm's scontrol show "
                             "node, sinfo and slurm.conf, Kubernetes nodes",
                             {kind.empty() ? Message("unknown format") : Message("no platform: this is %1", {kind})})};
    }
    const Result<InlinePlatform> platform = parsePlatformFile(text, path);
    if (!platform) return platform.error();
    Result<Platform> built = buildInlinePlatform(*platform);
    if (!built) return built.error().in(path);
    bystanders = findBystanders(*platform, *built);
    return built;
}

Result<Platform> loadPlatform(const std::string& path, std::uint64_t seed, Bystanders& bystanders, ImportCache* imports) {
    if (isSparkLog(path))  // it may be far longer than any platform
        return platformOfTrace(imports != nullptr ? imports->read(path, {}) : importWorkload(path), path);
    const Result<std::string> text = readContent(path, kPlatformLimits);
    if (!text) return text.error();
    std::error_code failed;
    const bool canReadAgain = std::filesystem::is_regular_file(path, failed);
    return platformOf(*text, path, seed, bystanders, canReadAgain ? imports : nullptr);
}

}  // namespace

Result<Platform> makePlatform(const PlatformSource& source, const std::string& baseFolder, std::uint64_t seed,
                              Bystanders& bystanders, ImportCache* imports) {
    if (const auto* reference = std::get_if<FileReference>(&source))
        return loadPlatform(pathFrom(baseFolder, reference->path), seed, bystanders, imports);
    if (const auto* platform = std::get_if<InlinePlatform>(&source)) {
        Result<Platform> built = buildInlinePlatform(*platform);
        if (built) bystanders = findBystanders(*platform, *built);
        return built;
    }
    if (const auto* sites = std::get_if<SitePlatform>(&source)) {
        const Result<InlinePlatform> expanded = expandSites(*sites);
        return expanded ? buildInlinePlatform(*expanded) : expanded.error();
    }
    const Spec& spec = std::get<Spec>(source);
    if (namesStock(spec)) {
        const Result<const StockPlatform*> stock = findStock(spec);
        if (!stock) return failureAt("platform", stock.error().cause);
        return platformOf((*stock)->text, spec.name, seed, bystanders);
    }
    Result<Platform> built = buildPlatform(spec, seed);
    if (!built) return failureAt("platform", built.error().cause);
    return built;
}

Result<Platform> resolvePlatform(const PlatformSource& source, const std::string& baseFolder, std::uint64_t seed) {
    Bystanders bystanders;
    return makePlatform(source, baseFolder, seed, bystanders);
}

std::string platformKind(std::string_view content) {
    if (isSimgridPlatform(content)) return "SimGrid platform XML";
    if (isPlatformPreset(content)) return "clusterloom platform preset";
    if (std::string slurm = slurmClusterKind(content); !slurm.empty() && importerOf(content) == nullptr) return slurm;
    if (isPeopleFile(content)) return "table of people";
    const auto has = [&](const char* key) { return hasTopLevelKey(content, key); };
    return (has("nodes") || has("sites")) && !has("clusterloom") && !has("workflow") && !has("tasks") &&
                   importerOf(content) == nullptr
               ? "clusterloom platform"
               : "";
}

}  // namespace loom
