#include "core/scenario/cluster/stock_platforms.h"

#include <string>
#include <utility>
#include <vector>

#include "core/base/embedded_file.h"
#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/scenario/cluster/platform_preset.h"

namespace loom {

std::span<const EmbeddedFile> platformFiles();  // generated; see core/CMakeLists.txt

std::span<const StockPlatform> stockPlatforms() {
    static const std::vector<StockPlatform> table = [] {
        std::vector<StockPlatform> all;
        for (const EmbeddedFile& file : platformFiles()) all.push_back({file.name.substr(0, file.name.find('.')), file.text});
        return all;
    }();
    return table;
}

bool namesStock(const Spec& platform) { return lowerCase(platform.name).starts_with(kStockPrefix); }

Result<const StockPlatform*> findStock(const Spec& platform) {
    if (!platform.arguments.empty()) return failure("a stock platform has no parameters: %1", {platform.name});
    const std::string name = lowerCase(platform.name).substr(std::string_view(kStockPrefix).size());
    const std::span<const StockPlatform> all = stockPlatforms();
    const auto found = ranges::find_if(all, [&](const StockPlatform& stock) { return stock.name == name; });
    if (found != all.end()) return &*found;
    const std::string known = joinTexts(all, ", ", &StockPlatform::name);
    return failure("no stock platform is called '%1'; known: %2", {name, known});
}

Result<Spec> withoutPreset(const Spec& platform) {
    if (!namesStock(platform)) return platform;
    const Result<const StockPlatform*> stock = findStock(platform);
    if (!stock) return stock.error();
    if (!isPlatformPreset((*stock)->text)) return platform;
    Result<PlatformPreset> preset = parsePlatformPreset((*stock)->text, platform.name);
    if (!preset) return preset.error();
    return std::move(preset->builder);
}

}  // namespace loom
