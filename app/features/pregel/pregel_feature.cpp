// The graph of a vertex job.
#include "app/features/lessons/lesson_hooks.h"
#include "app/features/pregel/frontier_view.h"
#include "app/features/pregel/graph_file.h"
#include "app/frame/feature.h"
#include "app/frame/view_hooks.h"
#include "app/session/studio/studio.h"

namespace loom {

namespace {

QWidget* makeFrontierView(Studio& studio) {
    auto* view = new FrontierView(&studio.view());
    return ViewHooks::attach(view, {.finish = [view] { view->finishRendering(); }, .fit = [view] { view->fit(); }});
}

}  // namespace

Feature pregelFeature() {
    Feature feature;
    feature.resolveOtherWorkload = resolveAsGraph;
    feature.addParts("watch", {{.key = "frontier",
                                .english = QT_TRANSLATE_NOOP("Views", "Graph and frontier"),
                                .kind = ViewKind::figure,
                                .make = makeFrontierView,
                                .manual = "explanations/pregel.md"}});
    feature.scenes = {{.key = "frontier",
                       .english = QT_TRANSLATE_NOOP("Views", "Graph"),
                       .main = {{"frontier", 8000}, {"timeline"}},
                       .side = {{"inspector"}, {"cluster"}}}};
    feature.of<LessonHooks>().views = {{.key = "frontier", .height = 5}};
    return feature;
}

}  // namespace loom
