// The folders below this one cannot include Feature, so they read copies of their part of each row.
#include <vector>

#include "app/frame/feature.h"
#include "app/state/view_extensions.h"

namespace loom {

std::span<const ViewExtensions> viewExtensions() {
    static const std::vector<ViewExtensions> rows(features().begin(), features().end());
    return rows;
}

}  // namespace loom
