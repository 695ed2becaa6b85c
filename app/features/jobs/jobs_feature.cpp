// Runs of jobs under a batch policy: the queue, and how Watch opens with them.
#include <memory>
#include <utility>

#include <QAction>
#include <QLineEdit>

#include "app/features/jobs/job_rows.h"
#include "app/features/jobs/queue_panel.h"
#include "app/features/jobs/wait_reason.h"
#include "app/features/jobs/wait_section.h"
#include "app/frame/feature.h"
#include "app/pages/general/general_rows.h"
#include "app/pages/watch/watch_page.h"
#include "app/session/engine/job_ledger.h"
#include "app/session/studio/studio.h"

namespace loom {

namespace {

bool showsJobs(Studio& studio) { return studio.view().run() && isOfJobs(*studio.view().run()->scenario); }

QString refuseQueue(Studio& studio) {
    if (showsJobs(studio)) return {};
    return viewText(
        QT_TRANSLATE_NOOP("Views", "This scenario has no queue of jobs. A batch policy such as easy-count keeps one."));
}

void askForMoreNodes(WatchPage& page) {
    page.studio().document().addSlider("nodes");
    page.reveal("what-if");
    if (auto* field = page.view("what-if")->findChild<QLineEdit*>("nodesValue")) {
        field->setFocus();
        field->selectAll();
    }
}

// At first sight jobs have the queue and the reasons beside them, and no task graph.
void extendWatchForJobs(WatchPage& page, QObject* owner) {
    QAction* moreNodes = page.addSentenceAction("moreNodes", viewText(QT_TRANSLATE_NOOP("Views", "More nodes?")),
                                                [&page] { askForMoreNodes(page); });
    const auto ofJobs = std::make_shared<bool>(false);
    const auto followRun = [&page, ofJobs] {
        const RunPtr& run = page.studio().view().run();
        if (!run || isOfJobs(*run->scenario) == *ofJobs) return;
        *ofJobs = !*ofJobs;
        page.setHeldBack("graph", *ofJobs);
        page.setInspectorWanted(*ofJobs);
    };
    QObject::connect(&page.studio().view(), &ViewState::runChanged, owner, followRun);
    QObject::connect(&page, &WatchPage::arranged, owner, [moreNodes, ofJobs] { moreNodes->setVisible(*ofJobs); });
    followRun();
}

std::unique_ptr<QueueRows> makeJobRows(const ScheduleIndex& index, const ScheduleIndex* thin, std::uint8_t firstLook,
                                       TimeOutline& outline) {
    return std::make_unique<JobRows>(index, thin, firstLook, outline);
}

}  // namespace

Feature jobsFeature() {
    Feature feature;
    feature.extendWatch = extendWatchForJobs;
    feature.explainChange = explainChangedWaits;
    feature.makeQueueRows = makeJobRows;
    feature.scenes = {clusterScene(isOfJobs)};
    feature.makeInspectorSection = [](Studio& studio) -> InspectorSection* { return new WaitSection(&studio); };
    feature.addParts("watch", {{.key = "queue",
                                .english = QT_TRANSLATE_NOOP("Views", "Queue of jobs"),
                                .make = makeWithStudio<QueuePanel>,
                                .refusal = refuseQueue,
                                .offersFaults = true,
                                .manual = "explanations/batch-scheduling.md"}});
    return feature;
}

}  // namespace loom
