// The scenes of all features, and which of them suits a run.
#pragma once

#include <vector>

#include "app/frame/feature.h"

namespace loom {

// All scenes, in the order of the features.
const std::vector<const SceneInfo*>& watchScenes();
// The scene that a run opens with. Here and below, `run` may be null.
const SceneInfo& openingScene(const Run* run);
// Null unless `key` is the main view of a scene.
const SceneInfo* sceneOfView(const QString& key, const Run* run);
// Null unless `key` is among `places`.
const ViewPlace* placeOfView(const std::vector<ViewPlace>& places, const QString& key);
// Whether the view stands in the main column or on a tile.
bool isMainViewOf(const SceneInfo& scene, const QString& key);

}  // namespace loom
