// Which views stand in the side column of Watch. No widgets, so that the rules can be read and tested by themselves.
#pragma once

#include <QStringList>

#include "app/frame/feature.h"
#include "core/base/function.h"

namespace loom {

struct SideRequest {
    bool isCompact = false;                             // whether the window is compact
    bool wantsInspector = false, wantsCluster = false;  // the two buttons beside the sentence
    QString solo{};                                     // the key of a view that has the column to itself, if any
};

struct SideColumn {
    QStringList views{};
    // These flags are also set for a scene that draws its own side column.
    bool showsInspector = false, showsCluster = false;
    bool hasInspectorButton = false, hasClusterButton = false;
};

SideColumn arrangeSideColumn(const SceneInfo& scene, const SideRequest& request,
                             const Function<bool(const char* key)>& isOffered);

}  // namespace loom
