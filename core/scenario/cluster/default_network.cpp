#include "core/scenario/cluster/default_network.h"

#include <filesystem>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/model/platform/builders/builder.h"
#include "core/model/platform/location.h"
#include "core/scenario/cluster/named_platform.h"
#include "core/scenario/cluster/platform_preset.h"
#include "core/scenario/cluster/stock_platforms.h"
#include "core/scenario/json_document.h"
#include "core/scenario/system_file.h"
#include "core/scenario/workload/measured_model.h"

namespace loom {

namespace {

bool builderSharesLinks(const Spec& platform) {
    const Result<Spec> plain = withoutPreset(platform);
    const PlatformBuilder* builder = plain ? findPlatformBuilder(lowerCase(plain->name)) : nullptr;
    return builder != nullptr && builder->sharesLinks;
}

// The nodes of sites all have a label for their tier.
bool statesTiers(const InlinePlatform& platform) {
    return ranges::any_of(platform.nodes, [](const InlineNode& node) {
        return ranges::count(node.labels, "tier=cloud") > 0 ||
               locationOf({.name = node.id, .group = node.group, .labels = node.labels}).tier != NodeTier::cloud;
    });
}

bool sharesLinksByDefault(const PlatformSource& source, const std::string& folder) {
    if (const auto* spec = std::get_if<Spec>(&source)) return builderSharesLinks(*spec);
    if (const auto* listed = std::get_if<InlinePlatform>(&source)) return statesTiers(*listed);
    if (std::holds_alternative<SitePlatform>(source)) return true;
    const std::string text = peekJsonFile((std::filesystem::path(folder) / std::get<FileReference>(source).path).string());
    if (isPlatformPreset(text)) {
        const Result<PlatformPreset> preset = parsePlatformPreset(text, {});
        return preset && builderSharesLinks(preset->builder);
    }
    if (!hasTopLevelKey(text, "nodes")) return hasTopLevelKey(text, "sites");
    const Result<InlinePlatform> listed = parsePlatformFile(text, {});
    return listed && statesTiers(*listed);
}

bool isUnshared(const Spec& network) { return sameWord(network.name, "unshared"); }

}  // namespace

void useNetwork(ScenarioFile& file, Spec network) {
    file.network = std::move(network);
    file.unshared.isStated = isUnshared(file.network);
}

void followPlatform(ScenarioFile& file, const PlatformSource& before) {
    // Under a system, unshared is never the default.
    if (file.unshared.isStated || file.system || file.network != ScenarioFile{}.network) return;
    if (sharesLinksByDefault(file.platform, file.baseFolder) && !sharesLinksByDefault(before, file.baseFolder))
        file.network = networkOfSystems();
}

void followMeasurement(ScenarioFile& file) {
    if (!file.unshared.isStated && file.network == ScenarioFile{}.network &&
        !std::as_const(file).of<MeasuredModel>().model.empty())
        file.network = networkOfSystems();
}

void usePlatform(ScenarioFile& file, PlatformSource platform) {
    const PlatformSource before = std::exchange(file.platform, std::move(platform));
    followPlatform(file, before);
}

void settleNetwork(ScenarioFile& file, std::string_view text) {
    file.unshared.isStated = isUnshared(file.network) && hasTopLevelKey(text, "network");
    if (std::holds_alternative<FileReference>(file.platform)) followPlatform(file, ScenarioFile{}.platform);
    if (!hasTopLevelKey(text, "network")) followMeasurement(file);
}

void keepNetworkChoice(const ScenarioFile& before, ScenarioFile& file) {
    file.unshared.isStated = isUnshared(file.network) && (before.unshared.isStated || file.network != before.network);
}

}  // namespace loom
