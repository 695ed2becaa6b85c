#include "core/scenario/resolve/resolve_platform.h"

#include <filesystem>
#include <system_error>
#include <utility>

#include "core/extension/core_feature.h"
#include "core/import/foreign_kind.h"
#include "core/import/importer.h"
#include "core/io/text/json_fault.h"
#include "core/scenario/cluster/platform_preset.h"
#include "core/scenario/cluster/stock_platforms.h"
#include "core/scenario/editing/leave_out.h"
#include "core/scenario/input_kind.h"
#include "core/scenario/json_document.h"
#include "core/scenario/resolve/resolve_inline.h"
#include "core/scenario/sites/sites.h"

namespace loom {
namespace {

std::string pathFrom(const std::string& baseFolder, const std::string& path) {
    return (std::filesystem::path(baseFolder) / path).string();
}

std::optional<Result<Platform>> readPresetPlatform(const PlatformText& input) {
    if (!isPlatformPreset(input.text)) return {};
    const Result<PlatformPreset> preset = parsePlatformPreset(input.text, input.path);
    if (!preset) return preset.error();
    Result<Platform> made = buildPlatform(preset->builder, input.seed);
    if (!made) return failureAt("builder", made.error().cause).in(input.path);
    return made;
}

std::string presetKind(std::string_view content) { return isPlatformPreset(content) ? "clusterloom platform preset" : ""; }

std::span<const PlatformFormat> platformFormats() {
    static const std::vector<PlatformFormat> all =
        collectItems(coreFeatures(), &CoreFeature::addPlatformFormats, {{"preset", readPresetPlatform, presetKind}},
                     [](const PlatformFormat& row) { return row.name; });
    return all;
}

Result<Platform> platformOf(std::string_view text, const std::string& path, std::uint64_t seed, Bystanders& bystanders,
                            ImportCache* imports = nullptr, ModelRevision revision = ModelRevision::current) {
    const PlatformText input{text, path, seed, bystanders, imports, revision};
    if (std::optional<Result<Platform>> read = firstAnswer(platformFormats(), &PlatformFormat::read, input))
        return std::move(*read);
    if (!meansJson(text)) {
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

Result<Platform> loadPlatform(const std::string& path, std::uint64_t seed, Bystanders& bystanders, ImportCache* imports,
                              ModelRevision revision) {
    if (std::optional<Result<Platform>> read = firstAnswer(platformFormats(), &PlatformFormat::readLong, path, imports))
        return std::move(*read);
    const Result<std::string> text = readContent(path, kPlatformLimits);
    if (!text) return text.error();
    std::error_code failed;
    const bool canReadAgain = std::filesystem::is_regular_file(path, failed);
    return platformOf(*text, path, seed, bystanders, canReadAgain ? imports : nullptr, revision);
}

}  // namespace

Result<Platform> makePlatform(const PlatformSource& source, const std::string& baseFolder, std::uint64_t seed,
                              Bystanders& bystanders, ImportCache* imports, ModelRevision revision) {
    if (const auto* reference = std::get_if<FileReference>(&source))
        return loadPlatform(pathFrom(baseFolder, reference->path), seed, bystanders, imports, revision);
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
    if (std::string kind = firstAnswer(platformFormats(), &PlatformFormat::kind, content); !kind.empty()) return kind;
    const auto has = [&](const char* key) { return hasTopLevelKey(content, key); };
    return (has("nodes") || has("sites")) && !has("clusterloom") && !has("workflow") && !has("tasks") &&
                   importerOf(content) == nullptr
               ? "clusterloom platform"
               : "";
}

}  // namespace loom
