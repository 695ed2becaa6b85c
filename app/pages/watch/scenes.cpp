#include "app/pages/watch/scenes.h"

#include "core/base/ranges.h"
#include "core/results/trace/run.h"

namespace loom {

namespace {

bool opensScene(const Run* run, const SceneInfo& scene) {
    return run != nullptr && scene.opensWith != nullptr && scene.opensWith(*run->scenario);
}

// A scene may have a place for the view of a feature that is not linked.
std::vector<SceneInfo> joinScenesOfFeatures() {
    Listing<SceneInfo> listing;
    for (const Feature& feature : features())
        for (const SceneInfo& scene : feature.scenes) listing.add(scene.after, {scene});
    std::vector<SceneInfo> scenes = listing.ordered([](const SceneInfo& scene) { return scene.key; });
    for (SceneInfo& scene : scenes)
        for (std::vector<ViewPlace>* column : {&scene.main, &scene.side})
            ranges::erase_if(*column, [](const ViewPlace& place) { return findView(place.key) == nullptr; });
    return scenes;
}

}  // namespace

const std::vector<const SceneInfo*>& watchScenes() {
    static const std::vector<SceneInfo> joined = joinScenesOfFeatures();
    static const std::vector<const SceneInfo*> all = [] {
        std::vector<const SceneInfo*> scenes;
        scenes.reserve(joined.size());
        for (const SceneInfo& scene : joined) scenes.push_back(&scene);
        return scenes;
    }();
    return all;
}

const SceneInfo& openingScene(const Run* run) {
    const SceneInfo* found = watchScenes().front();
    for (const SceneInfo* scene : watchScenes())
        if (opensScene(run, *scene)) found = scene;
    return *found;
}

const SceneInfo* sceneOfView(const QString& key, const Run* run) {
    const SceneInfo* found = nullptr;
    for (const SceneInfo* scene : watchScenes())
        if (key == QLatin1String(scene->key) && (found == nullptr || opensScene(run, *scene))) found = scene;
    return found;
}

const ViewPlace* placeOfView(const std::vector<ViewPlace>& places, const QString& key) {
    for (const ViewPlace& place : places)
        if (key == QLatin1String(place.key)) return &place;
    return nullptr;
}

bool isMainViewOf(const SceneInfo& scene, const QString& key) {
    for (const TileRow& row : scene.tiles)
        if (placeOfView(row.places, key) != nullptr) return true;
    return placeOfView(scene.main, key) != nullptr;
}

}  // namespace loom
