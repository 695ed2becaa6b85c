#include "app/rooms/lesson/stage_view.h"

#include <algorithm>

#include <QBoxLayout>
#include <QFrame>
#include <QLabel>
#include <QPushButton>

#include "app/frame/controls.h"
#include "app/frame/view_table.h"
#include "app/rooms/lesson/lesson_widgets.h"
#include "app/rooms/lesson/run_pane.h"
#include "app/rooms/watch/play_controls.h"
#include "app/rooms/watch/run_menus.h"
#include "app/session/lesson/lesson_player.h"
#include "app/session/lesson/lesson_stage.h"
#include "app/session/studio/network_cuts.h"
#include "app/views/answers/laws_panel.h"
#include "app/views/charts/charts_panel.h"
#include "app/views/cluster/cluster_view.h"
#include "app/views/compare/pane_legend.h"
#include "app/views/crowd/accuracy_view.h"
#include "app/views/crowd/crowd_dial.h"
#include "app/views/crowd/crowd_reader.h"
#include "app/views/crowd/item_wall.h"
#include "app/views/crowd/people_list.h"
#include "app/views/dag/dag_view.h"
#include "app/views/frontier/frontier_view.h"
#include "app/views/inspector/inspector_panel.h"
#include "app/views/inspector/rule_section.h"
#include "app/views/log/log_panel.h"
#include "app/views/programs/programs_view.h"
#include "app/views/runs/runs_panel.h"
#include "app/views/scenario/scenario_panel.h"
#include "app/views/system/rank_charts.h"
#include "app/views/system/system_curves.h"
#include "app/views/tables/tables_panel.h"
#include "app/views/timeline/schedule_canvas.h"
#include "app/views/topology/topology_view.h"
#include "app/views/whatif/whatif_panel.h"
#include "app/words/marks.h"
#include "course/play/lesson_views.h"

namespace loom {

StageView::StageView(LessonPlayer* player, bool compact, QWidget* parent)
    : QWidget(parent), player_(player), stage_(&player->stage()), legend_(new PaneLegend(this)), side_(new QWidget(this)) {
    auto* column = new QVBoxLayout;
    auto* above = new QHBoxLayout;
    auto* beside = new QVBoxLayout(side_);
    beside->setContentsMargins(0, 6, 6, 0);
    side_->setFixedWidth(21 * fontMetrics().height());
    const QStringList keys = companionKeys(compact);
    QStringList titles;
    for (const QString& key : keys) {
        QWidget* view = makeCompanion(key);
        if (view->accessibleName().isEmpty()) view->setAccessibleName(findView(key)->title());
        view->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
        if (key == "crowd-dial") {
            view->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
            column->insertWidget(0, view);
        } else if (key == "inspector" || key == "what-if" || key == "runs" || key == "summary") {
            beside->addWidget(cardAround(view), 1);
        } else {
            above->addWidget(view, key == "cluster" ? 1 : 2);
            if (key != "loss") titles << findView(key)->title();
        }
    }
    side_->setVisible(beside->count() > 0);
    auto* runs = new QVBoxLayout;
    addPanes(runs, !keys.isEmpty());
    if (!titles.isEmpty() && panes_.size() > 1) {
        QLabel* caption = mutedLabel(labelled(listed(titles), panes_[stage_->focus()]->title()));
        caption->setContentsMargins(16, 4, 12, 2);
        column->addWidget(caption);
    }
    const bool isTall = std::ranges::any_of(QStringList{"network", "charts", "system", "frontier", "breakdown", "loss"},
                                            [&](const QString& key) { return keys.contains(key); });
    const bool ofCrowd = !keys.filter("crowd").isEmpty();
    column->addLayout(above, above->count() == 0 ? 0 : ofCrowd ? 9 : isTall ? 5 : 3);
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
        connect(&CrowdReader::of(*pane->canvas()->state()), &CrowdReader::storyChanged, this, &StageView::alignPanes);
    connect(player, &LessonPlayer::stateChanged, this, &StageView::alignPanes);
    connect(&stage_->studio().view(), &ViewState::ghostChanged, this, &StageView::alignPanes);
    alignPanes();
}

// The views that the lesson names beside the runs' own pictures. They show the run in focus.
QStringList StageView::companionKeys(bool compact) const {
    const StagedRun& focus = stage_->runs()[stage_->focus()];
    const bool hidden = focus.sight == RunSight::hidden;
    if (!focus.run || focus.run->world == WorldKind::real || (hidden && !focus.opened)) return {};
    QStringList allowed{"network", "tables", "log", "frontier", "crowd", "crowd-people"};
    if (!focus.run->trace->empty()) allowed += {"charts", "system"};
    if (stage_->runs().size() <= 2 || !compact) allowed << "graph";
    if (stage_->runs().size() == 1) allowed << "cluster";
    if (!hidden) allowed += {"breakdown", "loss", "crowd-dial"};
    if (!hidden && !player_->stop()->ask) allowed << "crowd-frontier";
    // These compute from the scenario, so a shortened trace does not keep them from telling the answer.
    if (!hidden && !player_->stop()->ask)
        allowed << "inspector"
                << "laws"
                << "summary";
    if (!stage_->studio().document().locked())
        allowed << "what-if"
                << "runs";
    QStringList keys = player_->stop()->views;
    keys.removeIf([&](const QString& key) {
        return !allowed.contains(key) || lackOfView(key.toStdString(), *focus.run->scenario) != nullptr;
    });
    keys.removeDuplicates();
    return keys;
}

QWidget* StageView::makeCompanion(const QString& key) {
    Studio* studio = &stage_->studio();
    if (key == "graph") return new DagView(&studio->view());
    if (key == "cluster") return new ClusterView(&studio->view());
    if (key == "network") return new TopologyView(&studio->view(), &studio->network());
    if (key == "system") {
        auto* curves = new SystemCurves(studio);
        FigureOptions options;
        options["curves"] = player_->stop()->curves.join(u',');
        curves->setFigureOptions(options);
        return curves;
    }
    if (key == "frontier") return new FrontierView(&studio->view());
    if (key == "breakdown" || key == "loss") return makeRankCharts(key == "loss");
    if (key == "crowd") return new ItemWall(&studio->view());
    if (key == "crowd-people") return new PeopleList(&studio->view());
    if (key == "crowd-frontier") return new AccuracyView(studio);
    if (key == "crowd-dial") return new CrowdDial(studio);
    if (key == "inspector") return new InspectorPanel(studio);
    if (key == "tables") return new TablesPanel(&studio->view());
    if (key == "log") return new LogPanel(&studio->view());
    if (key == "what-if") return new WhatIfPanel(studio);
    if (key == "runs") return new RunsPanel(studio);
    if (key == "summary") return new ScenarioPanel(studio);
    if (key == "laws") return new LawsPanel(studio);
    auto* charts = new ChartsPanel(studio);
    charts->setQueueShown(!studio->view().run()->scenario->graph->releases().empty());
    return charts;
}

// The run in focus comes first; the loss has a curve for every run that is not hidden.
QWidget* StageView::makeRankCharts(bool onlyLoss) {
    auto* charts = new RankCharts(onlyLoss ? RankCharts::Scope::loss : RankCharts::Scope::all);
    if (stage_->runs().size() == 1) {
        charts->follow(&stage_->studio());
        return charts;
    }
    std::vector<ChartedRun> runs;
    for (const StagedRun& staged : stage_->runs())
        if (staged.sight != RunSight::hidden)
            runs.insert(&staged == &stage_->runs()[stage_->focus()] && !onlyLoss ? runs.begin() : runs.end(),
                        {plainLessonWords(staged.label.toStdString()), staged.run, staged.digest});
    charts->setRuns(std::move(runs));
    return charts;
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
    const auto addMenu = [row](const char* name, const QString& text, QMenu* menu) {
        QPushButton* button = lessonButton(name, text, [] {});
        button->setMenu(menu);
        row->addWidget(button);
    };
    row->addWidget(new QLabel(tr("At the cursor:")));
    addMenu("lessonCrash", tr("Crash…"), makeFaultsMenu(studio, this));
    if (!panes_.front()->showsPrograms()) return row;
    addMenu("lessonCut", tr("Cut…"), makeCutMenu(studio, this));
    row->addWidget(lessonButton("lessonHeal", tr("Heal"), [studio] {
        if (networkIsCut(*studio)) healNetwork(*studio);
    }));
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
    // Hands for answers that are no moments must not stand on a time axis.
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
    const StagedRun& focus = stage_->runs()[stage_->focus()];
    if (player_->stop()->ask || focus.sight == RunSight::hidden || focus.run->world == WorldKind::real ||
        findChild<InspectorPanel*>() != nullptr)
        return;
    side_->layout()->addWidget(cardAround(makeCompanion("inspector")));
    side_->show();
    alignPanes();
}

void StageView::finishRendering() {
    for (const RunPane* pane : panes_) pane->canvas()->state()->finishTravelling();
    for (ScheduleCanvas* canvas : findChildren<ScheduleCanvas*>()) canvas->finishRendering();
    for (ProgramsView* programs : findChildren<ProgramsView*>()) programs->finishRendering();
    for (DagView* graph : findChildren<DagView*>()) graph->finishRendering();
    for (SystemCurves* curves : findChildren<SystemCurves*>()) curves->finishRendering();
    for (FrontierView* frontier : findChildren<FrontierView*>()) frontier->finishRendering();
    for (RankCharts* charts : findChildren<RankCharts*>()) charts->finishRendering();
    for (RuleSection* rules : findChildren<RuleSection*>()) rules->finishReading();
}

}  // namespace loom
