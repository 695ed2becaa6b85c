#include "app/pages/watch/side_column.h"

#include <vector>

#include "core/base/function.h"

namespace loom {

SideColumn arrangeSideColumn(const SceneInfo& scene, const SideRequest& request,
                             const Function<bool(const char* key)>& isOffered) {
    if (!request.solo.isEmpty()) return {.views = {request.solo}};
    bool hasCluster = false;
    std::vector<const ViewPlace*> others;
    for (const ViewPlace& place : scene.side) {
        if (place.isSolo || !isOffered(place.key) || qstrcmp(place.key, "inspector") == 0) continue;
        if (qstrcmp(place.key, "cluster") == 0)
            hasCluster = true;
        else
            others.push_back(&place);
    }
    const bool isFolded = request.isCompact || scene.foldsSide;
    SideColumn column;
    column.hasInspectorButton = isFolded;
    column.hasClusterButton = hasCluster && (isFolded || !others.empty());
    column.showsInspector = !isFolded || request.wantsInspector;
    column.showsCluster = hasCluster && (!column.hasClusterButton || request.wantsCluster);
    if (scene.hasOwnSide) return column;
    if (column.showsInspector) column.views << "inspector";
    if (column.showsCluster) {
        column.views << "cluster";
        return column;
    }
    const WhenFolded fitting = column.showsInspector ? WhenFolded::joinsInspector : WhenFolded::yieldsToInspector;
    for (const ViewPlace* place : others)
        if (!isFolded || place->whenFolded == WhenFolded::stays || place->whenFolded == fitting) column.views << place->key;
    return column;
}

}  // namespace loom
