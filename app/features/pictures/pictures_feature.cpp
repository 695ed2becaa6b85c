// Each kind of picture is a view of Watch, whose scene shows it beside the live cluster.
#include <array>
#include <utility>

#include "app/features/pictures/course/picture_kinds.h"
#include "app/features/pictures/picture_view.h"
#include "app/frame/feature.h"
#include "app/session/studio/studio.h"
#include "app/text/text.h"

namespace loom {

namespace {

constexpr std::size_t kMaxPictureKinds = 16;

QWidget* makePictureView(std::size_t kind, Studio& studio) { return new PictureView(pictureKinds()[kind], &studio.view()); }

QString refusePicture(std::size_t kind, Studio& studio) {
    const RunPtr& run = studio.view().run();
    return !run || pictureKinds()[kind].suits(*run) ? QString() : messageText(kNothingToPicture);
}

// The hooks of a row are plain functions, so each kind needs its own.
template <std::size_t Kind>
constexpr ViewInfo pictureHooks() {
    return {.make = [](Studio& studio) { return makePictureView(Kind, studio); },
            .refusal = [](Studio& studio) { return refusePicture(Kind, studio); }};
}

template <std::size_t... Kind>
constexpr std::array<ViewInfo, sizeof...(Kind)> allPictureHooks(std::index_sequence<Kind...>) {
    return {pictureHooks<Kind>()...};
}

}  // namespace

Feature picturesFeature() {
    static constexpr std::array kHooks = allPictureHooks(std::make_index_sequence<kMaxPictureKinds>());
    Feature feature;
    for (const picture::PictureKind& kind : pictureKinds()) {
        ViewInfo view = kHooks.at(feature.views.size());
        view.key = kind.name;
        view.english = kind.title.english;
        view.messageContext = kind.title.context;
        view.kind = ViewKind::figure;
        view.isRelevant = [](Studio&, const Scenario&) { return true; };  // and so it is not offered without a run
        feature.addParts("watch", {view});
        const TileRow tiles{
            1, {{.key = kind.name, .size = 6200, .hasOwnTitle = true}, {.key = "cluster", .size = 3800, .hasOwnTitle = true}}};
        feature.scenes.push_back({.key = kind.name, .tiles = {tiles}, .side = {{"inspector"}}, .foldsSide = true});
    }
    return feature;
}

}  // namespace loom
