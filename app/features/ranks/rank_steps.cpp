#include "app/features/ranks/rank_steps.h"

#include <cassert>
#include <utility>

#include <QAction>

#include "app/features/ranks/rank_timeline.h"
#include "app/pages/watch/watch_page.h"
#include "app/session/studio/studio.h"
#include "app/views/timeline/timeline_view.h"

namespace loom {

RankSteps::RankSteps(WatchPage& page, QObject* parent)
    : QObject(parent), page_(page), timeline_(page.timeline()->canvas()->findChild<RankTimeline*>()) {
    assert(timeline_ != nullptr);
    Studio* studio = &page.studio();
    button_ = page.addSentenceAction("stepOrRun", tr("One step"), [this, studio] {
        wantsStep_ = !showsStep();
        wantsStep_ ? timeline_->showStep() : studio->view().fitRange();
    });
    connect(timeline_, &TimelineRows::rowsRead, this, &RankSteps::followRanks);
    connect(studio, &Studio::digestChanged, this, &RankSteps::followRanks);  // the ranks may be read before the run is listed
    connect(studio, &Studio::opened, this, [this] { isFirstRun_ = true; });
    connect(&studio->view(), &ViewState::rangeChanged, this, &RankSteps::showButton);
    connect(&page, &WatchPage::arranged, this, &RankSteps::showButton);
    connect(&page, &WatchPage::aboutToFit, this, [this] { wantsStep_ = false; });
}

// A run opens zoomed to one step if steps would be too small to see otherwise.
void RankSteps::followRanks() {
    constexpr double kMaxStepsInSight = 12;
    Studio& studio = page_.studio();
    const RankIndex* ranks = timeline_->index();
    // Ranks that were read while the run was still growing may hold its first steps only.
    if (ranks != nullptr && studio.runs().byRun(ranks->run) != nullptr && ranks->records.end == ranks->run->trace->end()) {
        const std::optional<TimeInterval> step = timeline_->stepRange();
        if (std::exchange(isFirstRun_, false))
            wantsStep_ = step && ranks->records.end.seconds() > kMaxStepsInSight * (step->end - step->begin).seconds();
        if (wantsStep_ && studio.view().showsAll() && page_.showsScene("timeline")) {
            // Until now it has played at the pace of the whole run.
            if (studio.playback().playing()) studio.view().setCursor(Time::zero());
            timeline_->showStep();
        }
    }
    showButton();
}

bool RankSteps::showsStep() const {
    const std::optional<TimeInterval> step = timeline_->stepRange();
    const ViewState& view = page_.studio().view();
    return step && (view.rangeEnd() - view.rangeBegin()).seconds() < 1.2 * (step->end - step->begin).seconds() &&
           !view.showsAll();
}

void RankSteps::showButton() {
    button_->setVisible(timeline_->stepRange().has_value());
    button_->setText(showsStep() ? tr("Whole run") : tr("One step"));
}

}  // namespace loom
