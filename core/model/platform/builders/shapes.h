// What regular shapes share on the way from registry text to a platform.
#pragma once

#include <algorithm>
#include <string>

#include "core/io/archive/run_schema.h"
#include "core/model/platform/builders/params.h"
#include "core/model/platform/zones/cluster_links.h"
#include "core/model/platform/zones/shape_text.h"

namespace loom {

inline constexpr std::uint64_t kMostShapeCables = 400'000;

inline ParamDef usedParam() { return integerParam("used", "0", 0, 1e6, "nodes that compute, from the first; the others only forward; 0 = all").since(kWithJobs); }

inline Status keepUsedNodes(PlatformDraft& draft, std::size_t count, std::size_t used) {
    if (used > count) return failure("parameter 'used' is more than the %1 nodes of this shape", {count});
    for (std::size_t i = used; used > 0 && i < count; ++i) {
        draft.node(i).cores = 0;
        draft.node(i).accelerators.clear();
    }
    return Done{};
}

// "4x4;1x2" for what SimGrid writes "4,4;1,2": a comma ends an argument of registry text.
inline Result<std::vector<std::vector<std::uint32_t>>> crossedLists(std::string text) {
    std::replace(text.begin(), text.end(), 'x', ',');
    return numberLists(text);
}

}  // namespace loom
