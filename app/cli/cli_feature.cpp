#include "app/cli/cli_feature.h"

namespace loom {

std::span<const CliFeature> cliFeatures() {
    static const std::vector<CliFeature> rows = makeRows(linkedCliFeatures());
    return rows;
}

}  // namespace loom
