#include "app/features/lessons/page/stage_view.h"

#include <algorithm>

#include <QBoxLayout>
#include <QFrame>
#include <QLabel>
#include <QPushButton>

#include "app/common/course/view_needs.h"
#include "app/features/lessons/lesson_hooks.h"
#include "app/features/lessons/page/lesson_widgets.h"
#include "app/features/lessons/page/run_pane.h"
#include "app/features/lessons/session/lesson_player.h"
#include "app/features/lessons/session/lesson_stage.h"
#include "app/features/studies/compare/pane_legend.h"
#include "app/frame/controls.h"
#include "app/frame/feature.h"
#include "app/frame/view_hooks.h"
#include "app/pages/watch/play_controls.h"
#include "app/pages/watch/run_menus.h"
#include "app/text/marks.h"
#include "app/views/inspector/inspector_panel.h"
#include "app/views/timeline/schedule_canvas.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

// Null for what a pane shows itself, such as the timeline.
const LessonViewInfo* findLessonView(const QString& key) {
    for (const Feature& feature : features())
        for (const LessonViewInfo& view : feature.of<LessonHooks>().views)
            if (key == QLatin1String(view.key)) return &view;
    return nullptr;
}

}  // namespace

StageView::StageView(LessonPlayer* player, bool compact, QWidget* parent)
    : QWidget(parent), player_(player), stage_(&player->stage()), legend_(new PaneLegend(this)), side_(new QWidget(this)) {
    auto* column = new QVBoxLayout;
    auto* above = new QHBoxLayout;
    auto* beside = new QVBoxLayout(side_);
    beside->setContentsMargins(0, 6, 6, 0);
    side_->setFixedWidth(21 * fontMetrics().height());
    const std::vector<const LessonViewInfo*> views = companions(compact);
    QStringList titles;
    int height = 0;
    for (const LessonViewInfo* info : views) {
        QWidget* view = makeCompanion(*info);
        view->setSizePolicy(QSizePolicy::Ignored, info->slot == LessonSlot::top ? QSizePolicy::Fixed : QSizePolicy::Ignored);
        height = std::max(height, info->height);
        if (info->slot == LessonSlot::top) {
            column->insertWidget(0, view);
        } else if (info->slot == LessonSlot::side) {
            beside->addWidget(cardAround(view), 1);
        } else {
            above->addWidget(view, info->width);
            if (const ViewInfo* row = findView(info->key)) titles << row->title();  // a view of lessons alone shows all runs
        }
    }
    side_->setVisible(beside->count() > 0);
    auto* runs = new QVBoxLayout;
    addPanes(runs, !views.empty());
    if (!titles.isEmpty() && panes_.size() > 1) {
        QLabel* caption = mutedLabel(labelled(listed(titles), panes_[stage_->focus()]->title()));
        caption->setContentsMargins(16, 4, 12, 2);
        column->addWidget(caption);
    }
    column->addLayout(above, above->count() == 0 ? 0 : height);
    column->addLayout(runs, panes_.size() > 1 ? 7 : 5);
    column->addWidget(legend_);
    auto* row = new QHBoxLayout;
    row->addLayout(column, 1);
    row->addWidget(side_);
    auto* whole = new QVBoxLayout(this);
    whole->setContentsMargins(0, 2, 0, 4);
    whole->setSpacing(2);
    whole->addLayout(row, 1);
    if (stage_->latest() > Time::zero()) whole->addLayout(makeControls());
    for (RunCanvas* canvas : findChildren<RunCanvas*>()) {
        canvas->setFaultsOffered(!stage_->studio().document().locked());
        if (canvas->state() == &stage_->studio().view()) connect(canvas, &RunCanvas::opened, this, &StageView::showInspector);
    }
    for (const RunPane* pane : panes_)
        if (const auto* schedule = qobject_cast<ScheduleCanvas*>(pane->canvas()))
            connect(schedule, &ScheduleCanvas::rowsRead, this, &StageView::alignPanes);
    connect(player, &LessonPlayer::stateChanged, this, &StageView::alignPanes);
    connect(&stage_->studio().view(), &ViewState::ghostChanged, this, &StageView::alignPanes);
    alignPanes();
}

bool StageView::mayShow(const LessonViewInfo& view, bool compact) const {
    const StagedRun& focus = stage_->runs()[stage_->focus()];
    const bool hidden = focus.sight == RunSight::hidden;
    if (!focus.run || focus.run->world == WorldKind::real || (hidden && !focus.opened)) return false;
    if (unmetNeedOfView(view.key, *focus.run->scenario) != nullptr) return false;
    switch (view.sight) {
        case LessonSight::always:
            return true;
        case LessonSight::begun:
            return !focus.run->trace->empty();
        case LessonSight::fewRuns:
            return stage_->runs().size() <= 2 || !compact;
        case LessonSight::oneRun:
            return stage_->runs().size() == 1;
        case LessonSight::uncovered:
            return !hidden;
        case LessonSight::answered:
            return !hidden && !player_->stop()->ask;
        case LessonSight::editable:
            return !stage_->studio().document().locked();
    }
    return false;
}

// The views that the lesson names beside the runs' own pictures. They show the run in focus.
std::vector<const LessonViewInfo*> StageView::companions(bool compact) const {
    std::vector<const LessonViewInfo*> views;
    for (const QString& key : player_->stop()->views)
        if (const LessonViewInfo* view = findLessonView(key);
            view != nullptr && mayShow(*view, compact) && ranges::count(views, view) == 0)
            views.push_back(view);
    return views;
}

QWidget* StageView::makeCompanion(const LessonViewInfo& view) {
    const ViewInfo* row = findView(view.key);
    QWidget* made = view.make != nullptr ? view.make(*player_) : row->make(stage_->studio());
    if (row != nullptr && made->accessibleName().isEmpty()) made->setAccessibleName(row->title());
    return made;
}

void StageView::addPanes(QBoxLayout* column, bool selectable) {
    for (std::size_t i = 0; i < stage_->runs().size(); ++i) {
        panes_.push_back(new RunPane(player_, i, selectable, this));
    }
    addNotes();
    for (RunPane* pane : panes_) {
        const bool isLast = pane == panes_.back(), marked = isLast && player_->momentOf(1).has_value();
        if (marked) pane->layout()->setContentsMargins(0, 0, 0, fontMetrics().height() + 10);
        column->addWidget(pane, pane->weight() + (isLast && !player_->stop()->ask ? 1 : 0) + (marked ? 1 : 0) +
                                    (pane->notes().empty() ? 0 : 1));
    }
}

// A note goes to the run that the reveal uncovers, unless only another has its task.
void StageView::addNotes() {
    const PreparedStop& stop = *player_->stop();
    // The bar of a task that a request names may be too narrow for its name.
    if (const std::string task = stop.request ? stop.request->play.select : "";
        !task.empty() && stop.request->request.find(task) != std::string::npos)
        panes_.front()->addNote({.words = '`' + task + '`', .task = task});
    if (!stop.reveal || stop.measuring || !std::ranges::equal(stop.runs, stage_->runs(), {}, &StagedRun::run, &StagedRun::run))
        return;
    for (const LessonRemark& note : stop.reveal->notes) {
        const auto fit = [&](const RunPane* pane) {
            const StagedRun& run = stop.runs[pane->index()];
            return (run.run && run.run->scenario->graph->find(note.task) ? 2 : 0) + (run.sight == RunSight::fresh ? 1 : 0);
        };
        std::ranges::max(panes_, {}, fit)->addNote(note);
    }
}

QLayout* StageView::makeControls() {
    Studio* studio = &stage_->studio();
    auto* controls = new PlayControls(studio);
    controls->showEssentials();
    connect(controls, &PlayControls::message, player_, &LessonPlayer::message);
    connect(controls, &PlayControls::timeEntered, this, [this] { panes_[stage_->focus()]->canvas()->setFocus(); });
    auto* row = new QHBoxLayout;
    row->setContentsMargins(10, 0, 12, 0);
    row->setSpacing(6);
    row->addWidget(controls);
    row->addStretch(1);
    if (studio->document().locked() || player_->stop()->request->restricted) return row;
    QPushButton* crash = lessonButton("lessonCrash", tr("Crash…"), [] {});
    crash->setMenu(makeFaultsMenu(studio, this));
    row->addWidget(new QLabel(tr("At the cursor:")));
    row->addWidget(crash);
    if (const auto addControls = panes_.front()->picture().addControls) addControls(*row, *studio);
    return row;
}

void StageView::alignPanes() {
    constexpr QSize kUsualPane(800, 300);
    double gutter = 3.0 * fontMetrics().height();
    std::vector<const TimeCanvas*> explained;
    for (const RunPane* pane : panes_) {
        gutter = std::max(gutter, TimeLayout::widestGutter(pane->canvas()->source().outline(), font(), kUsualPane.width()));
        if (const RunPtr& run = stage_->runs()[pane->index()].run; run && !run->trace->empty())
            explained.push_back(pane->canvas());
    }
    // Votes for answers that are not times must not stand on a time axis.
    const bool offAxis =
        stage_->runs().back().sight == RunSight::hidden && stage_->runs().back().cut == Time::zero() && !player_->momentOf(1);
    for (const RunPane* pane : panes_) {
        pane->canvas()->setPaneGutter(gutter);
        pane->canvas()->setAxisShown(stage_->hasScale() && pane->index() + (offAxis ? 2 : 1) == panes_.size());
    }
    legend_->gather(explained, kUsualPane, false);
    legend_->setFixedHeight(
        legend_->heightForWidth(std::max(300, parentWidget()->width() - (side_->isHidden() ? 0 : side_->width()))));
}

// A double-click or Enter on a task asks "Why here?".
void StageView::showInspector() {
    const LessonViewInfo& inspector = *findLessonView("inspector");
    if (!mayShow(inspector, false) || findChild<InspectorPanel*>() != nullptr) return;
    side_->layout()->addWidget(cardAround(makeCompanion(inspector)));
    side_->show();
    alignPanes();
}

void StageView::finishRendering() {
    for (const RunPane* pane : panes_) pane->canvas()->state()->finishTravelling();
    ViewHooks::finishAll(*this);
}

}  // namespace loom
