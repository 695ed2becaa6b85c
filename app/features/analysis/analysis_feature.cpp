// The overview of a user's workflow or recorded run, which says what limits it and what would help.
#include "app/features/analysis/advice_view.h"
#include "app/frame/feature.h"
#include "app/frame/view_hooks.h"
#include "app/pages/watch/watch_page.h"
#include "app/session/studio/run_headline.h"
#include "app/session/studio/studio.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"
#include "sim/features/analysis/analysis_report.h"

namespace loom {

namespace {

QWidget* makeAdviceView(Studio& studio) {
    auto* view = new AdviceView(&studio);
    return ViewHooks::attach(view, {.isBusy = [view] { return view->busy(); }});
}

QString refuseAdvice(Studio& studio) {
    const RunPtr& run = studio.view().run();
    if (run && !run->scenario->system && !isOfJobs(*run->scenario) && run->scenario->graph->taskCount() > 0) return {};
    return viewText(QT_TRANSLATE_NOOP("Views", "The overview needs a task graph that runs under a scheduler."));
}

// After a change or a failure, the headline is about that.
void extendWatchForAdvice(WatchPage& page, QObject* owner) {
    const auto* view = qobject_cast<AdviceView*>(page.view("advice"));
    page.setSceneTexts("advice", [view, &studio = page.studio()]() -> Headline {
        const RunAnalysis* analysis = view->analysis();
        const DigestPtr digest = studio.digest();
        if (analysis == nullptr || studio.view().ghost() || !digest || digest->failures || studio.document().problem())
            return runHeadline(studio);
        return {messageText(analysisHeadline(*analysis)), messageText(limitCaption(*analysis))};
    });
    QObject::connect(view, &AdviceView::analysisChanged, owner, [&page] { page.showSentence(); });
}

}  // namespace

Feature analysisFeature() {
    Feature feature;
    feature.extendWatch = extendWatchForAdvice;
    feature.addParts("watch", {{.key = "advice",
                                .english = QT_TRANSLATE_NOOP("Views", "What would help"),
                                .kind = ViewKind::figure,
                                .make = makeAdviceView,
                                .refusal = refuseAdvice,
                                .manual = "how-to/analyze-a-run.md",
                                .after = "throughput"}});
    feature.scenes = {
        {.key = "advice",
         .english = QT_TRANSLATE_NOOP("Views", "Overview"),
         .tiles = {{4900, {{.key = "graph", .hasOwnTitle = true}}},
                   {5100, {{.key = "cluster", .size = 2300, .hasOwnTitle = true}, {"timeline", 5100}, {"advice", 2600}}}},
         .side = {{"inspector"}},
         .opensWith = isImportedWorkflow,
         .focus = "timeline",
         .foldsSide = true,
         .keepsMainViews = true,
         .choosesNetwork = false,
         .after = "throughput"}};
    return feature;
}

}  // namespace loom
