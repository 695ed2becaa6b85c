// The overview of a task graph or a recorded run, which says what limits it and what would help.
#include <QLocale>

#include "app/features/analysis/advice_view.h"
#include "app/frame/feature.h"
#include "app/frame/view_hooks.h"
#include "app/pages/watch/watch_page.h"
#include "app/session/engine/work_rate.h"
#include "app/session/studio/run_headline.h"
#include "app/session/studio/studio.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"
#include "app/views/timeline/timeline_view.h"
#include "core/results/measures/measures.h"
#include "sim/features/analysis/analysis_report.h"

namespace loom {

namespace {

QWidget* makeAdviceView(Studio& studio) {
    auto* view = new AdviceView(&studio);
    return ViewHooks::attach(view, {.isBusy = [view] { return view->busy(); }});
}

bool isAnalyzable(const Scenario& scenario) { return isWorkflow(scenario) && !hasKeyMeasures(scenario); }

QString refuseAdvice(Studio& studio) {
    if (studio.view().run() && isAnalyzable(*studio.view().run()->scenario)) return {};
    return viewText(QT_TRANSLATE_NOOP("Views", "The overview needs a task graph that runs under a scheduler."));
}

Headline headlineOfAnalysis(const RunAnalysis& analysis) {
    constexpr qsizetype kLongestPurpose = 100;  // a longer description is left to the panel Scenario
    const QString purpose = toQString(wordsIn(analysis.run->scenario->file, QLocale().name().toStdString()).description);
    const Scenario& scenario = *analysis.run->scenario;
    if (!analysis.contention().runs.empty() && scenario.platform->totalCores() == analysis.contention().cores &&
        scenario.file.taskChanges.speedups.empty())
        return {messageText(scalingSentence(analysis.contention(), analysis.slowedSteps)),
                messageText(joinSentences({analysis.misfit, analysisHeadline(analysis)}))};
    const Message second = secondSentenceOf(analysis);
    return {messageText(analysisHeadline(analysis)),
            joinedSentences({purpose.size() <= kLongestPurpose ? purpose.simplified() : QString(),
                             messageText(second.empty() ? limitCaption(analysis) : second)})};
}

// After a change or a failure, and with several workloads, the headline is about those.
void extendWatchForAdvice(WatchPage& page, QObject* owner) {
    const auto* view = qobject_cast<AdviceView*>(page.view("advice"));
    page.setSceneTexts("advice", [view, &studio = page.studio()]() -> Headline {
        const RunAnalysis* analysis = view->analysis();
        const DigestPtr digest = studio.digest();
        if (analysis == nullptr || studio.view().ghost() || !digest || digest->failures || studio.document().problem())
            return runHeadline(studio);
        const ScenarioFile& file = analysis->run->scenario->file;
        return file.failures.empty() && file.workloads.size() < 2 ? headlineOfAnalysis(*analysis) : runHeadline(studio);
    });
    // Without a baseline, the cause in the headline is that of the analysis.
    QObject::connect(
        &page, &WatchPage::sentenceShown, owner,
        [view, &page] {
            if (view->analysis() != nullptr && view->isVisible() && !page.studio().view().ghost())
                static_cast<TimelineView*>(page.view("timeline"))->canvas()->setCause(stretchOfSecondSentence(*view->analysis()));
        },
        Qt::QueuedConnection);
    QObject::connect(view, &AdviceView::analysisChanged, owner, [&page] { page.showSentence(); });
}

}  // namespace

Feature analysisFeature() {
    Feature feature;
    feature.extendWatch = extendWatchForAdvice;
    feature.compareRecords = [](const std::vector<ReplayedRecord>& records) {
        return comparisonSentence(compareRecords(records));
    };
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
         .opensWith = [](const Scenario& scenario) { return isAnalyzable(scenario) && !recognisesImages(scenario); },
         .focus = "timeline",
         .foldsSide = true,
         .keepsMainViews = true,
         .choosesNetwork = false,
         .after = "throughput"},
        {.key = "advice",
         .english = QT_TRANSLATE_NOOP("Views", "Scaling"),
         .main = {{"advice"}},
         .side = {{"inspector"}},
         .opensWith =
             [](const Scenario& scenario) {
                 return isAnalyzable(scenario) && !scenario.file.taskChanges.contention.runs.empty();
             },
         .focus = "advice",
         .foldsSide = true,
         .choosesNetwork = false,
         .after = "throughput"}};
    feature.commands = {{"showOverview", QT_TRANSLATE_NOOP("Views", "Overview"), "", "advice"}};
    return feature;
}

}  // namespace loom
