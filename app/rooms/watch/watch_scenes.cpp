// Which views of Watch are in sight.
#include <array>
#include <utility>

#include <QAction>
#include <QComboBox>
#include <QLayout>
#include <QSplitter>

#include "app/frame/fold_bar.h"
#include "app/rooms/watch/watch_page.h"
#include "app/session/crowd/seat.h"
#include "app/session/studio/studio.h"
#include "app/state/rank_records.h"
#include "app/views/canvas/task_groups.h"
#include "app/views/compare/compare_view.h"
#include "app/views/crowd/crowd_story.h"
#include "app/views/frontier/frontier_view.h"
#include "app/views/programs/programs_view.h"
#include "app/views/system/rank_charts.h"
#include "app/views/system/system_curves.h"
#include "app/views/timeline/rank_index.h"
#include "app/views/timeline/timeline_view.h"
#include "app/views/topology/topology_view.h"
#include "core/scenario/shapes_in_use.h"

namespace loom {

namespace {
// The key of the main view of each scene.
constexpr std::array kSceneViews{"timeline", "network", "compare", "programs", "system", "frontier", "crowd"};
}  // namespace

const char* WatchPage::mainViewOf(Scene scene) { return kSceneViews[static_cast<std::size_t>(scene)]; }

WatchPage::Scene WatchPage::usualScene() const {
    if (offers(Scene::crowd)) return Scene::crowd;
    return offers(Scene::system) && !ofRanks_ ? Scene::system : Scene::schedule;
}

bool WatchPage::offers(Scene scene) const { return scenes_->findData(static_cast<int>(scene)) >= 0; }

bool WatchPage::offerScene(Scene scene, const QString& title, bool offered) {
    if (offered == offers(scene)) return false;
    if (offered) {
        scenes_->addItem(title, static_cast<int>(scene));
    } else {
        scenes_->removeItem(scenes_->findData(static_cast<int>(scene)));
        if (scene_ == scene) setScene(usualScene());
    }
    return true;
}

// At first sight a scenario with programs shows them; another run of it changes nothing.
void WatchPage::followPrograms(bool there) {
    if (!offerScene(Scene::programs, tr("Programs"), there) || !there) return;
    const Scenario& scenario = *studio().view().run()->scenario;
    const bool besideTasks = scenario.graph->taskCount() > 0 && shapesInUse(scenario).programCores;  // the timeline shows that
    const bool onlyDetects = scenario.file.programs.empty();
    if (!besideTasks && !onlyDetects) setScene(Scene::programs);
}

// The same for a system.
void WatchPage::followSystem() {
    const RunPtr& run = studio().view().run();
    if (!run) return;
    const bool wasOfRanks = std::exchange(ofRanks_, isOfRanks(*run->scenario));
    scenes_->setItemText(0, ofRanks_ ? tr("Ranks") : tr("Schedule"));
    const bool hasOtherCrowd = offerScene(Scene::crowd, tr("Crowd"), isOfCrowd(*run->scenario));
    const bool isNew = offerScene(Scene::system, tr("System"), run->scenario->system != nullptr) || hasOtherCrowd;
    const bool hasOtherSide = offerScene(Scene::frontier, tr("Graph"), FrontierView::canShow(*run->scenario));
    if ((isNew || ofRanks_ != wasOfRanks) && (scene_ == Scene::schedule || scene_ == Scene::system))
        setScene(usualScene());
    else if (hasOtherSide || ofRanks_ != wasOfRanks)
        arrange();
}

// A run opens with one step where the whole would show nothing of it.
void WatchPage::followRanks() {
    constexpr double kMostStepsInSight = 12;
    ScheduleCanvas* canvas = timeline_->canvas();
    const RankIndex* ranks = canvas->ranks();
    // Ranks that were read while the run was still growing may hold its first steps only.
    if (ranks != nullptr && studio().runs().byRun(ranks->run) != nullptr && ranks->records.end == ranks->run->trace->end()) {
        const std::optional<TimeInterval> step = canvas->stepRange();
        if (std::exchange(isFirstRun_, false))
            wantsStep_ = step && ranks->records.end.seconds() > kMostStepsInSight * (step->end - step->begin).seconds();
        const bool showsAll = studio().view().rangeBegin() == Time::zero() && studio().view().rangeEnd() >= ranks->records.end;
        if (wantsStep_ && showsAll && scene_ == Scene::schedule) {
            // Until now it has played at the pace of the whole run.
            if (studio().playback().playing()) studio().view().setCursor(Time::zero());
            canvas->showStep();
        }
    }
    offerStep();
}

bool WatchPage::showsStep() const {
    const std::optional<TimeInterval> step = timeline_->canvas()->stepRange();
    const ViewState& view = studio().view();
    return step && (view.rangeEnd() - view.rangeBegin()).seconds() < 1.2 * (step->end - step->begin).seconds() &&
           (view.rangeBegin() > Time::zero() || view.rangeEnd() < view.end());
}

void WatchPage::offerStep() {
    step_->setVisible(scene_ != Scene::comparison && timeline_->canvas()->stepRange());
    step_->setText(showsStep() ? tr("Whole run") : tr("One step"));
}

// At first sight jobs are coloured by their wait, with the queue and the reasons beside them.
void WatchPage::followJobs() {
    const RunPtr& run = studio().view().run();
    if (!run || isOfJobs(*run->scenario) == ofJobs_) return;
    ofJobs_ = !ofJobs_;
    if (ofJobs_ && colorBy() == ColorBy::state && run->scenario->members.size() < 2) setColorBy(ColorBy::wait);
    if (!ofJobs_ && colorBy() > ColorBy::workload) setColorBy(ColorBy::state);
    showsGraph_ = !ofJobs_;
    why_->setChecked(ofJobs_);
    arrange();
}

// The panel is in sight while you are seated, and where it only offers digits to sit down to.
void WatchPage::followSeat() {
    const Seat& seat = studio().part<Seat>();
    const bool wanted = seat.seated() || (seat_->isChecked() && !seat.possible() && !wasSeated_);
    wasSeated_ = seat.seated();
    if (wanted == seat_->isChecked()) return showSentence();
    seat_->setChecked(wanted);
    arrange();
}

void WatchPage::setScene(Scene scene) {
    const bool hadFocus = main_->isAncestorOf(window()->focusWidget());
    // One step says nothing of which run ends first.
    if (ofRanks_ && scene == Scene::comparison && scene_ != scene) studio().view().fitRange();
    scene_ = scene;
    scenes_->setCurrentIndex(scenes_->findData(static_cast<int>(scene)));
    studio().comparison().setActive(scene == Scene::comparison);
    arrange();
    if (hadFocus) reveal({});
}

void WatchPage::arrange() {
    graphPlace_->setVisible(scene_ == Scene::schedule && !compact() && showsGraph_ && !ofRanks_);
    breakdown_->setVisible(scene_ == Scene::schedule && !breakdown_->charts().empty());
    network_->setVisible(scene_ == Scene::network);
    curves_->setVisible(scene_ == Scene::system);
    QWidget* holder = scene_ == Scene::frontier ? frontierAbove_ : frontierBeside_;
    if (frontier_->parentWidget() != holder) holder->layout()->addWidget(frontier_);
    frontierAbove_->setVisible(scene_ == Scene::frontier);
    timeline_->setVisible(scene_ != Scene::comparison && scene_ != Scene::programs && scene_ != Scene::crowd);
    crowd_->setVisible(scene_ == Scene::crowd);
    comparison_->setVisible(scene_ == Scene::comparison);
    programs_->setVisible(scene_ == Scene::programs);
    schedulerField_->setVisible(scene_ != Scene::programs);
    cut_->setVisible(scene_ == Scene::programs);
    networkField_->setVisible(!compact() && scene_ != Scene::crowd);
    arrangeSide();
    offerStep();
    showSentence();
    showNotice();
}

// A system has its figures where the cluster would be; in a compact window they give way to what is asked for. A crowd has its
// people there.
void WatchPage::arrangeSide() {
    const bool ofCrowd = scene_ == Scene::crowd, folded = compact() || scene_ == Scene::comparison,
               ofSystem = scene_ == Scene::system || (ofRanks_ && scene_ == Scene::schedule);
    const bool why = !folded || why_->isChecked(),
               cluster = !ofCrowd && ((!folded && !ofJobs_ && !ofSystem) || cluster_->isChecked());
    const bool figures = ofSystem && !cluster && !(folded && (why || scene_ == Scene::schedule));
    seatCard_->setVisible(seat_->isChecked());
    if (seat_->isChecked()) {
        for (QWidget* card : {whyCard_, clusterCard_, queueCard_, figuresCard_, frontierCard_, peopleCard_}) card->hide();
        for (QAction* column : {why_, cluster_}) column->setVisible(false);
        return side_->show();
    }
    why_->setVisible(folded);
    cluster_->setVisible(!ofCrowd && (folded || ofJobs_ || ofSystem));
    peopleCard_->setVisible(ofCrowd);
    whyCard_->setVisible(why);
    clusterCard_->setVisible(cluster);
    queueCard_->setVisible(ofJobs_ && why && !cluster);
    figuresCard_->setVisible(figures);
    frontierCard_->setVisible(figures && offers(Scene::frontier));
    side_->setVisible((why || cluster || figures || ofCrowd) && scene_ != Scene::programs);
    programs_->showSide(why, cluster);
}

QString WatchPage::whyAbsent(const QString& key) const {
    if (key == "programs" && !programs_->available())
        return tr("This scenario has no programs: nothing but tasks lives in its cluster.");
    if (key == "queue" && !ofJobs_) return tr("This scenario has no queue of jobs. A batch policy such as easy-count keeps one.");
    if (key.startsWith("system") && !offers(Scene::system))
        return tr("This scenario runs under no system. Choose one, such as Spark, where the scheduler is chosen.");
    if (key.startsWith("crowd") && !offers(Scene::crowd))
        return tr("This is no run of a crowd. A workload such as digits or labelling has one.");
    if (key == "breakdown" && !ofRanks_) return tr("This is no run of ranks. Those of MPI and of training have these charts.");
    if (key == "graph" && ofRanks_ && !compact()) return tr("Ranks have no task graph: the timeline shows their messages.");
    if (key == "frontier" && !offers(Scene::frontier))
        return tr("This run has no graph of vertices to draw. A job such as pagerank has one under the system pregel.");
    return {};
}

void WatchPage::revealSide(const QString& key) {
    if (QAction* column = key == "cluster" ? cluster_ : why_; key != "system-figures" && column->isVisible())
        column->setChecked(true);
    if (key == "queue" || key == "system-figures") cluster_->setChecked(false);
    if (key == "system-figures") {
        why_->setChecked(false);
        setScene(Scene::system);
    }
    arrange();
}

void WatchPage::reveal(const QString& key) {
    if (const QString absent = whyAbsent(key); !absent.isEmpty()) {
        emit message(absent);
        return;
    }
    if (key == "bill" || key == "costs" || key == "alerts")
        foldBar()->offer(key, true);  // without prices the bill says how to get them
    const bool side = key == "inspector" || key == "cluster" || key == "queue" || key == "system-figures";
    if (key == "graph") showsGraph_ = true;
    if (key == "seat") {
        seat_->setChecked(true);
        studio().part<Seat>().sit();
        setScene(offers(Scene::crowd) ? Scene::crowd : scene_);
    } else if (seat_->isChecked() && (side || key == "crowd-people")) {
        seat_->trigger();
    }
    if (key.startsWith("crowd")) setScene(Scene::crowd);
    if (key == "cluster" && scene_ == Scene::crowd) setScene(Scene::schedule);
    if (side) revealSide(key);
    if ((key == "graph" && !compact()) || key == "breakdown") setScene(Scene::schedule);
    for (std::size_t scene = 0; scene < kSceneViews.size(); ++scene)
        if (key == kSceneViews[scene]) setScene(static_cast<Scene>(scene));
    const bool own = view(key) != nullptr && !(side && scene_ == Scene::programs);
    Page::reveal(own ? key : mainViewOf(scene_ == Scene::system ? Scene::schedule : scene_));
}

}  // namespace loom
