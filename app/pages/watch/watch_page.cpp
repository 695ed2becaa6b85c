#include "app/pages/watch/watch_page.h"

#include <cassert>
#include <utility>

#include <QAbstractItemView>
#include <QAction>
#include <QComboBox>
#include <QMenu>
#include <QTableView>

#include "app/frame/panel_bar.h"
#include "app/frame/view_hooks.h"
#include "app/pages/watch/failure_actions.h"
#include "app/pages/watch/model_choices.h"
#include "app/pages/watch/play_controls.h"
#include "app/pages/watch/reason_box.h"
#include "app/pages/watch/run_menus.h"
#include "app/pages/watch/scenes.h"
#include "app/pages/watch/watch_body.h"
#include "app/session/studio/change_explainer.h"
#include "app/session/studio/run_headline.h"
#include "app/session/studio/studio.h"
#include "app/style/icons.h"
#include "app/views/canvas/fault_menu.h"
#include "app/views/cluster/network_view.h"
#include "app/views/dag/dag_view.h"
#include "app/views/timeline/timeline_view.h"
#include "core/base/function.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

QWidget* makeWatchView(const ViewInfo& info, Studio& studio) {
    QWidget* made = info.make(studio);
    if (info.offersFaults)
        for (QTableView* table : made->findChildren<QTableView*>()) offerFaults(*table, studio.view());
    return made;
}

}  // namespace

WatchPage::WatchPage(Studio* studio, QWidget* parent)
    : Page(studio, parent),
      playControls_(new PlayControls(studio)),
      scenes_(new QComboBox),
      scene_(&openingScene(studio->view().run().get())),
      openingScene_(scene_) {
    body_ = new WatchBody([this](const ViewPlace& place) { return makePlace(place); });
    setBody(body_);
    graph_ = qobject_cast<DagView*>(view("graph"));
    timeline_ = qobject_cast<TimelineView*>(view("timeline"));
    assert(graph_ != nullptr && timeline_ != nullptr);
    for (const ViewInfo& part : partsOfPage("watch"))
        if (part.slot == ViewSlot::fold) addPanel(part.key, [&part, studio] { return makeWatchView(part, *studio); });
    makeTools();
    followStudio();
    isMade_ = true;
    emit sceneChanged();
    followRun();
}

QWidget* WatchPage::makeView(const QString& key) {
    assert(findView(key) != nullptr && view(key) == nullptr);
    QWidget* made = makeWatchView(*findView(key), studio());
    addView(key, made);
    return made->window();
}

QWidget* WatchPage::makePlace(const ViewPlace& place) {
    if (place.compose != nullptr) return place.compose(*this);
    QWidget* made = makeView(place.key);
    if (qstrcmp(place.key, "inspector") == 0) return withReasonAbove(made, *this, &listener_);
    return findView(place.key)->slot == ViewSlot::sceneOrFold ? addFoldingView(place.key, made) : made;
}

// Tools and the buttons beside the sentence stand in the order in which they are added.
void WatchPage::makeTools() {
    addToolField({}, playControls_);
    scenes_->setObjectName("sceneCombo");
    scenes_->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    addToolField(tr("Show"), scenes_);
    auto* scheduler = new SchedulerCombo(&studio());
    schedulerField_ = addToolField(tr("Scheduler"), scheduler);
    QComboBox* network = makeNetworkCombo(&studio());
    networkField_ = addToolField(tr("Network"), network);

    failures_ = new FailureActions(*this, &listener_);
    keep_ = addSentenceAction("keepScenario", tr("Save as a new scenario"), [this] { emit commandRequested("saveAs"); });
    callEach(features(), &Feature::extendWatch, *this, &listener_);
    why_ = addSentenceAction("whyColumn", tr("Why?"), [this] { setInspectorWanted(why_->isChecked()); });
    cluster_ = addSentenceAction("clusterColumn", tr("Cluster"), [this] {
        sideRequest_.wantsCluster = cluster_->isChecked();
        arrange();
    });
    why_->setCheckable(true);
    cluster_->setCheckable(true);

    QAction* crash = addTool("crashMenu", tr("Break…"), [] {});
    crash->setIcon(themedIcon("crash"));
    crash->setMenu(makeFaultsMenu(&studio(), this));
    QAction* compare = addTool("compareMenu", tr("Baseline…"), [] {});
    compare->setIcon(themedIcon("fork"));
    compare->setMenu(makeCompareMenu(&studio(), this));

    connect(scenes_, &QComboBox::activated, &listener_, [this](int index) {
        const QString key = scenes_->itemData(index).toString();
        if (const SceneInfo* scene = sceneOfView(key, run())) return setScene(*scene);
        offerScenes();
        emit viewRequested(key);
    });
    connect(scheduler, &SchedulerCombo::message, this, &Page::message);
    connect(playControls_, &PlayControls::message, this, &Page::message);
    connect(playControls_, &PlayControls::timeEntered, &listener_, [this] { reveal({}); });
    // After a choice with the mouse the focus returns to the view, so that Space and the arrows control playback.
    for (QComboBox* combo : std::initializer_list<QComboBox*>{scenes_, scheduler, network}) {
        // Qt leaves this attribute set after the first Tab.
        connect(combo->view(), &QAbstractItemView::pressed, &listener_,
                [this] { window()->setAttribute(Qt::WA_KeyboardFocusChange, false); });
        connect(combo, &QComboBox::activated, &listener_, [this] {
            if (isVisible() && !window()->testAttribute(Qt::WA_KeyboardFocusChange)) reveal({});
        });
    }
}

void WatchPage::followStudio() {
    Studio* source = &studio();
    const auto say = [this] { showSentence(); };
    connect(source, &Studio::answersChanged, &listener_, say);
    connect(&source->document(), &Document::modifiedChanged, &listener_, say);
    connect(&source->view(), &ViewState::ghostChanged, &listener_, say);
    connect(&source->engine(), &Engine::busyChanged, &listener_, say);
    connect(&source->part<ChangeExplainer>(), &ChangeExplainer::found, &listener_, say);
    connect(this, &Page::compactChanged, &listener_, [this] { arrange(); });
    connect(source, &Studio::digestChanged, &listener_, [this] { arrange(); });
    connect(
        &source->document(), &Document::pathChanged, &listener_, [this] { offerPanels(); }, Qt::QueuedConnection);
    connect(source, &Studio::aboutToReplace, &listener_, [this] { awaitsFirstRun_ = true; });
    connect(source, &Studio::opened, &listener_, [this] {
        requested_.clear();
        if (showsScene("timeline") || !scene_->tiles.empty()) setScene(*openingScene_);
        if (const FilePtr& file = studio().document().model().file; file && file->question && findView("what-if") != nullptr)
            panelBar()->open("what-if");
        else if (panelBar()->opened() == "what-if")
            panelBar()->open({});
    });
    connect(&source->view(), &ViewState::runChanged, &listener_, [this] {
        followRun();
        unfoldSmallGraph();
    });
    connect(&source->view(), &ViewState::selectionChanged, &listener_, [this] {
        if (scene_->inspectorFollowsSelection) setInspectorWanted(!studio().view().selection().empty());
    });
    connect(panelBar(), &PanelBar::openedChanged, &listener_, [this] { arrange(); });
    connect(graph_, &DagView::sceneChanged, &listener_, [this] { body_->setTopHeight(graph_->sizeHint().height()); });
    connect(&source->engine(), &Engine::busyChanged, &listener_, [this] { graph_->setAwaited(studio().engine().busy()); });
    followCanvases();
}

// A different kind of run switches to its own scene. A scene that only the user can have chosen stays if it suits the run.
void WatchPage::followRun() {
    if (run() == nullptr && !isAbsent(scene_->key)) return setScene(*scene_);
    const SceneInfo* opening = &openingScene(run());
    // An edit that only makes the run too large for tiles, or small enough, must not change the scene under the user's hand.
    const bool isEdit = !awaitsFirstRun_ && studio().runs().entries().size() > 1;
    if (run() != nullptr) awaitsFirstRun_ = false;
    const auto kindOf = [&](const SceneInfo* scene) { return isEdit && !scene->tiles.empty() ? &openingScene(nullptr) : scene; };
    const bool isOtherKind = kindOf(std::exchange(openingScene_, opening)) != kindOf(opening);
    const bool isUnfit = isAbsent(scene_->key) || (sceneWasOffered_ && !isOffered(scene_->key));
    setScene(isUnfit || (isOtherKind && scene_->opensWith != nullptr) ? *opening : *sceneOfView(scene_->key, run()));
}

// In a compact window three rows leave room for the graph, so the first run of a document unfolds it.
void WatchPage::unfoldSmallGraph() {
    if (run() == nullptr || !compact() || !studio().runs().entries().empty() || !panelBar()->opened().isEmpty()) return;
    const Scenario& scenario = *run()->scenario;
    if (!scenario.system && scenario.platform->nodeCount() <= 3 && panelBar()->offers("graph") && !heldBack_.contains("graph"))
        panelBar()->open("graph");
}

void WatchPage::followCanvases() {
    for (RunCanvas* canvas : findChildren<RunCanvas*>()) {
        connect(canvas, &Canvas::noticeChanged, &listener_, [this] { showNotice(); });
        connect(canvas, &RunCanvas::opened, &listener_, [this, canvas] {
            reveal("inspector");
            canvas->setFocus();
        });
    }
}

const Run* WatchPage::run() const { return studio().view().run().get(); }

bool WatchPage::isOffered(const QString& key) const { return findView(key)->isOffered(studio()); }

bool WatchPage::isAbsent(const QString& key) const { return !findView(key)->whyAbsent(studio()).isEmpty(); }

bool WatchPage::isFolded(const ViewInfo& view) const {
    return view.slot == ViewSlot::fold || (view.slot == ViewSlot::sceneOrFold && compact() && !scene_->keepsMainViews);
}

bool WatchPage::isSideView(const QString& key) {
    return ranges::any_of(watchScenes(), [&](const SceneInfo* scene) { return placeOfView(scene->side, key) != nullptr; });
}

void WatchPage::setInspectorWanted(bool wanted) {
    sideRequest_.wantsInspector = wanted;
    arrange();
}

void WatchPage::setSoloView(const QString& key) {
    assert(key.isEmpty() || isSideView(key));
    sideRequest_.solo = key;
    arrange();
}

void WatchPage::setHeldBack(const QString& key, bool heldBack) {
    requested_.remove(key);
    heldBack_.remove(key);
    if (heldBack) heldBack_.insert(key);
    arrange();
}

void WatchPage::setSceneTexts(const QString& key, Function<Headline()> sentence, Function<QString()> notice) {
    assert(sceneOfView(key, nullptr) != nullptr && sentence);
    sceneTexts_[key] = {std::move(sentence), std::move(notice)};
}

void WatchPage::setScene(const SceneInfo& scene) {
    const bool isOther = std::exchange(scene_, &scene) != &scene;
    const bool hadFocus = isOther && body_->isInMainColumn(window()->focusWidget());
    sceneWasOffered_ = isOffered(scene.key);
    if (isOther) emit sceneChanged();
    arrange();
    if (isOther) body_->setTopHeight(graph_->sizeHint().height());
    if (hadFocus) reveal({});
}

void WatchPage::arrange() {
    if (!isMade_) return;
    for (const ViewInfo& part : partsOfPage("watch"))
        if (part.slot == ViewSlot::sceneOrFold) setFolded(part.key, isFolded(part));
    const auto isWanted = [this](const char* key) {
        return requested_.contains(key) ? !isAbsent(key) : isOffered(key) && !heldBack_.contains(key);
    };
    QStringList main;
    for (const ViewPlace& place : scene_->main)
        if (showsScene(place.key) || (isWanted(place.key) && !isFolded(*findView(place.key)))) main << place.key;
    sideRequest_.isCompact = compact();
    side_ = arrangeSideColumn(*scene_, sideRequest_, isWanted);
    body_->showOnly(*scene_, main, side_.views, !panelBar()->opened().isEmpty());
    why_->setChecked(sideRequest_.wantsInspector);
    cluster_->setChecked(sideRequest_.wantsCluster);
    why_->setVisible(side_.hasInspectorButton);
    cluster_->setVisible(side_.hasClusterButton);
    const RunPtr& shown = studio().view().run();
    schedulerField_->setVisible(scene_->choosesScheduler && (!shown || shown->scenario->graph->taskCount() > 0));
    networkField_->setVisible(scene_->choosesNetwork && !compact());
    offerScenes();
    offerPanels();
    emit arranged();
    showSentence();
    showNotice();
}

void WatchPage::offerScenes() {
    QStringList keys, titles, listed;
    for (const SceneInfo* scene : watchScenes()) {
        if (keys.contains(scene->key) || !(isOffered(scene->key) || showsScene(scene->key))) continue;
        keys << scene->key;
        const char* english = sceneOfView(scene->key, run())->english;
        titles << (english != nullptr ? viewText(english) : findView(scene->key)->title());
    }
    keys << "answers";  // a page of this tab
    titles << findView("answers")->title();
    for (int index = 0; index < scenes_->count(); ++index) listed << scenes_->itemText(index);
    if (listed != titles) {
        scenes_->clear();
        for (qsizetype index = 0; index < keys.size(); ++index) scenes_->addItem(titles[index], keys[index]);
    }
    scenes_->setCurrentIndex(static_cast<int>(keys.indexOf(scene_->key)));
}

// An open panel stays offered for as long as it can be shown.
void WatchPage::offerPanels() {
    for (const ViewInfo& part : partsOfPage("watch"))
        if (isFolded(part))
            panelBar()->offer(part.key, panelBar()->opened() == part.key ? !isAbsent(part.key) : part.isOffered(studio()));
}

const SceneInfo* WatchPage::sceneFor(const QString& key) {
    if (const SceneInfo* own = sceneOfView(key, run())) return own;
    const QString place = body_->placeOf(view(key));
    const auto canShow = [&](const SceneInfo& scene) {
        const ViewPlace* card = placeOfView(scene.side, place);
        if (card == nullptr) return isMainViewOf(scene, place);
        return card->whenFolded != WhenFolded::goes || card->isSolo || !compact() || key == "inspector";
    };
    if (canShow(*scene_)) return scene_;
    for (const SceneInfo* scene : watchScenes())
        if (scene == sceneOfView(scene->key, run()) && canShow(*scene) && !isAbsent(scene->key)) return scene;
    return nullptr;
}

void WatchPage::revealInSideColumn(const QString& key) {
    const ViewPlace* place = placeOfView(scene_->side, key);
    const WhenFolded rule = place != nullptr ? place->whenFolded : WhenFolded::goes;
    if (key != "inspector") sideRequest_.wantsCluster = false;
    if ((key == "inspector" || rule == WhenFolded::joinsInspector) && side_.hasInspectorButton)
        sideRequest_.wantsInspector = true;
    if (rule == WhenFolded::yieldsToInspector) sideRequest_.wantsInspector = false;
    arrange();
}

void WatchPage::reveal(const QString& key) {
    const ViewInfo* info = findView(key);
    const bool inOwnSide = scene_->hasOwnSide && key == "inspector";
    const bool isPart = info != nullptr && info->kind != ViewKind::page && &pageOf(*info) == findView("watch") && !inOwnSide;
    if (isPart && isAbsent(key)) {
        emit message(info->whyAbsent(studio()));
        return;
    }
    emit aboutToReveal(key);
    if (isPart && isFolded(*info)) {
        panelBar()->offer(key, true);
    } else if (isPart) {
        if (sceneOfView(key, run()) == nullptr) requested_.insert(key);
        if (const SceneInfo* scene = sceneFor(key)) setScene(*scene);
    }
    if (inOwnSide || (placeOfView(scene_->side, key) != nullptr && key != sideRequest_.solo)) revealInSideColumn(key);
    // A tile may have given way to the panel or the side column.
    const auto isCrowdedOut = [&] {
        return !scene_->tiles.empty() && isMainViewOf(*scene_, key) && !view(key)->isVisibleTo(this);
    };
    if (isCrowdedOut()) panelBar()->open({});
    if (isCrowdedOut()) setInspectorWanted(false);
    Page::reveal(isPart ? key : QString(scene_->focus != nullptr ? scene_->focus : scene_->key));
}

void WatchPage::showSentence() {
    if (!isMade_) return;
    const auto own = sceneTexts_.find(scene_->key);
    const Headline note = studio().variantNote();
    setSentence(!note.text.isEmpty() ? note : own != sceneTexts_.end() ? own->second.sentence() : runHeadline(studio()));
    keep_->setVisible(studio().document().modified() && !compact());
    emit sentenceShown();
}

void WatchPage::showNotice() {
    QStringList notices;
    for (const Canvas* canvas : findChildren<Canvas*>())
        if (canvas->isVisibleTo(this)) notices << canvas->notice();
    if (const auto own = sceneTexts_.find(scene_->key); own != sceneTexts_.end() && own->second.notice)
        notices << own->second.notice();
    notices.removeAll(QString());
    notices.removeDuplicates();
    setNotice(notices.join("  ·  "));
}

bool WatchPage::idle() const {
    return !studio().display().explaining() && studio().network().idle() && !studio().part<ChangeExplainer>().busy() &&
           !ViewHooks::anyBusy(*this);
}

void WatchPage::finishRendering() { ViewHooks::finishAll(*this); }

void WatchPage::fit() {
    emit aboutToFit();
    ViewHooks::fitAll(*this);
}

void WatchPage::moveLastCrash() { failures_->moveLastCrashToCursor(); }

void WatchPage::goTo(const Selection& selection) {
    QWidget* focused = focusWidget();
    reveal("inspector");
    if ((sceneHasOwnSentence() || showsScene("network")) && isOffered("timeline")) reveal("timeline");
    if (focused != nullptr && focused->isVisible()) focused->setFocus();
    studio().view().select(selection);
    timeline_->canvas()->reveal(studio().view().nodeOf(selection));
    if (selection.task().valid()) graph_->centreOn(selection.task());
}

void WatchPage::selectBusiestLink() {
    reveal("inspector");
    reveal("network");
    qobject_cast<NetworkView*>(view("network"))->selectBusiest();
    if (!studio().view().selection().link().valid()) emit message(tr("No task data is being transferred at this moment."));
}

}  // namespace loom
