#include "app/pages/overview/overview_feature.h"

#include <memory>
#include <utility>

#include <QAction>
#include <QTimer>

#include "app/pages/overview/real_run_panel.h"
#include "app/pages/overview/throughput_chart.h"
#include "app/pages/watch/watch_page.h"
#include "app/session/engine/real_answer.h"
#include "app/session/studio/studio.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"
#include "core/model/platform/computing_nodes.h"

namespace loom {

namespace {

QWidget* makeThroughputView(Studio& studio) {
    auto* chart = new ThroughputChart(findView("throughput")->title());
    const auto grow = [chart, &studio] { chart->growTo(studio.view().cursor().seconds()); };
    auto* tick = new QTimer(chart);
    tick->setSingleShot(true);
    tick->setInterval(100);
    const auto refresh = [chart, tick, &studio] {
        const DigestPtr now = studio.digest(), baseline = studio.display().baselineDigest();
        bool ofImages = now && now->rate.images > 0;
        Series points = now ? now->rate.points : Series();
        // The trace of a real run says nothing of a task until it has ended, but the feed has each image at once.
        if (const RealAnswerPtr real = studio.real().answer();
            real && real->state == RealAnswer::State::running && real->job.real.run == studio.view().run()) {
            ofImages = recognisesImages(*studio.view().run()->scenario);
            if (ofImages || points.time.empty()) points = real->feed->throughput(studio.view().end().seconds());
            tick->start();
        }
        const bool isComparable = baseline && (baseline->rate.images > 0) == ofImages;
        chart->setCurves(ofImages ? ThroughputChart::tr("Throughput (images per second)")
                                  : ThroughputChart::tr("Throughput (tasks per second)"),
                         {ThroughputChart::tr("This run"), std::move(points)},
                         {ThroughputChart::tr("Baseline"), isComparable ? baseline->rate.points : Series()});
    };
    QObject::connect(tick, &QTimer::timeout, chart, refresh);
    QObject::connect(&studio, &Studio::digestChanged, chart, refresh);
    QObject::connect(&studio.view(), &ViewState::cursorChanged, chart, grow);
    refresh();
    grow();
    return chart;
}

QString refuseThroughput(Studio& studio) {
    const RunPtr& run = studio.view().run();
    if (run && !run->scenario->system && run->scenario->graph->taskCount() > 0) return {};
    return viewText(QT_TRANSLATE_NOOP("Views", "This view needs a task graph that runs under a scheduler."));
}

// Larger runs, queues of jobs and recorded runs need the whole height for their timeline.
bool suitsThroughputScene(const Scenario& scenario) {
    const std::size_t tasks = scenario.graph->taskCount();
    if (isImageJob(scenario.file) && !scenario.file.real.images.empty()) return true;
    return !scenario.system && !scenario.recorded && !isOfJobs(scenario) && tasks > 0 && tasks <= 200 &&
           computingNodeCount(*scenario.platform) <= 8 && scenario.platform->totalCores() <= 32;
}

bool hasRealRunPanel(const WatchPage& page) { return page.showsScene("throughput"); }

// The panel of the real run takes room only while there is such a run of the document.
void extendWatchForRealRuns(WatchPage& page, QObject* owner) {
    RealRunner& real = page.studio().real();
    QAction* run = page.addSentenceAction("runOnThreads", {}, [&page, &real] {
        if (real.running()) return real.stop();
        // Without the panel, nothing could ask whether a long run is wanted; the button stops it.
        real.start({.anyLength = !hasRealRunPanel(page), .isWatched = true});
        page.setHeldBack("real-run", false);
        page.setInspectorWanted(false);
    });
    WatchPage::setPrimary(run);
    QAction* answers =
        page.addSentenceAction("threeAnswers", findView("answers")->title(), [&page] { emit page.viewRequested("answers"); });
    const auto follow = [&page, &real, run, hadAnswer = std::make_shared<bool>(true), hadFailed = std::make_shared<bool>()] {
        run->setText(real.running() ? RealRunPanel::tr("Stop the real run") : RealRunPanel::tr("Run on real threads"));
        const bool hasAnswer = real.answer() != nullptr;
        const bool hasFailed = hasAnswer && real.answer()->state == RealAnswer::State::failed;
        if (!std::exchange(*hadFailed, hasFailed) && hasFailed && page.isVisible() && !hasRealRunPanel(page))
            emit page.studio().failed(errorText(real.answer()->error));
        if (std::exchange(*hadAnswer, hasAnswer) != hasAnswer) page.setHeldBack("real-run", !hasAnswer);
    };
    QObject::connect(&page.studio(), &Studio::answersChanged, owner, follow);
    QObject::connect(&page, &WatchPage::arranged, owner, [&page, run, answers] {
        for (QAction* action : {run, answers}) action->setVisible(page.offersRealRun());
    });
    QObject::connect(qobject_cast<RealRunPanel*>(page.view("real-run")), &RealRunPanel::closeRequested, owner,
                     [&page] { page.setHeldBack("real-run", true); });
    QObject::connect(&real, &RealRunner::watchedToEnd, owner, [&page, &real] {
        const RealAnswerPtr answer = real.answer();
        if (!page.isVisible() || !answer || !answer->job.real.run->complete()) return;
        emit page.viewRequested(answer->job.real.results.files.empty() ? "answers" : "image-answers");
    });
    follow();
}

}  // namespace

Feature overviewFeature() {
    Feature feature;
    feature.extendWatch = extendWatchForRealRuns;
    feature.addParts("watch", {{.key = "throughput",
                                .english = QT_TRANSLATE_NOOP("Views", "Throughput"),
                                .kind = ViewKind::figure,
                                .make = makeThroughputView,
                                .refusal = refuseThroughput,
                                .alias = "overview"},
                               {.key = "real-run",
                                .english = QT_TRANSLATE_NOOP("Views", "Run on real threads"),
                                .make = makeWithStudio<RealRunPanel>,
                                .refusal = refuseThroughput}});
    feature.scenes = {
        {.key = "throughput",
         .tiles = {{5600,
                    {{.key = "cluster", .size = 6000, .whenFolded = WhenFolded::stays, .hasOwnTitle = true}, {"graph", 4000}}},
                   {4400, {{"timeline", 7000}, {.key = "throughput", .size = 3000, .hasOwnTitle = true}}}},
         .side = {{"real-run", 10000, WhenFolded::yieldsToInspector}, {"inspector"}},
         .opensWith = suitsThroughputScene,
         .focus = "timeline",
         .foldsSide = true,
         .keepsMainViews = true,
         .offersRealRun = true,
         .choosesNetwork = false}};
    return feature;
}

}  // namespace loom
