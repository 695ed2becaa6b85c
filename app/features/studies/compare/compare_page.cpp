#include "app/features/studies/compare/compare_page.h"

#include <QAction>
#include <QHideEvent>
#include <QInputDialog>
#include <QLabel>
#include <QMenu>
#include <QSplitter>
#include <QStackedWidget>
#include <QVBoxLayout>

#include "app/features/studies/compare/compare_view.h"
#include "app/features/studies/compare/compared_runs.h"
#include "app/features/studies/compare/comparison_headline.h"
#include "app/features/studies/compare/curve_panel.h"
#include "app/features/studies/compare/drawn_chart.h"
#include "app/features/studies/compare/gap_panel.h"
#include "app/features/studies/compare/graph_panel.h"
#include "app/features/studies/compare/ranking_panel.h"
#include "app/features/studies/compare/robustness_box.h"
#include "app/frame/controls.h"
#include "app/frame/view_hooks.h"
#include "app/frame/view_table.h"
#include "app/pages/watch/play_controls.h"
#include "app/pages/watch/run_menus.h"
#include "app/session/studio/run_headline.h"
#include "app/session/studio/studio.h"
#include "app/text/run_messages.h"
#include "app/text/scheduler_text.h"
#include "app/text/text.h"
#include "app/views/form/scheduler_names.h"

namespace loom {

ComparePage::ComparePage(Studio* studio)
    : Page(studio),
      comparison_(&studio->part<Comparison>()),
      ranking_(new RankingPanel(studio)),
      panes_(new CompareView(studio)),
      gap_(new GapPanel(studio)),
      graph_(new GraphPanel(comparison_)) {
    makeTools();
    auto* left = new QSplitter(Qt::Vertical);
    left->setObjectName("compareLeftRows");
    left->setChildrenCollapsible(false);
    left->addWidget(cardAround(graph_));
    left->addWidget(cardAround(ranking_));
    left->setSizes({5600, 4400});
    auto* middle = new QSplitter(Qt::Vertical);
    middle->setObjectName("compareRows");
    middle->setChildrenCollapsible(false);
    middle->addWidget(cardAround(panes_));
    middle->addWidget(makeCharts());
    middle->setSizes({7400, 2600});
    auto* columns = new QSplitter;
    columns->setObjectName("compareColumns");
    columns->setChildrenCollapsible(false);
    columns->setContentsMargins(6, 6, 6, 6);
    columns->addWidget(left);
    columns->addWidget(middle);
    for (const ViewInfo& part : partsOfPage("comparison")) {
        if (!part.make) continue;
        QWidget* made = part.make(*studio);
        QFrame* card = cardAround(made);
        addView(part.key, made);
        columns->addWidget(card);
        card->hide();
        QAction* tool = columns_[part.key] =
            addTool(QStringLiteral("compare/") + part.key, part.title(), [made] { made->setFocus(); });
        tool->setCheckable(true);
        connect(tool, &QAction::toggled, card, &QWidget::setVisible);
    }
    const auto followWork = [this, left, columns] {
        if (left->widget(0)->isHidden() == graph_->suits()) columns->setSizes({graph_->suits() ? 3900 : 1900, 5500, 2900});
        left->widget(0)->setVisible(graph_->suits());
        colorTasks();
    };
    left->widget(0)->hide();
    columns->setSizes({1900, 5500, 2900});
    connect(comparison_, &Comparison::questionChanged, &listener_, followWork);
    followWork();
    setBody(columns);
    addView("compare", panes_);
    addView("compare-ranking", ranking_->chart());
    addPanel("compare-table", [this] {
        auto* table = new CellTableView("compareTable", tr("The runs compared"));
        table->setToolTip(tr("A double click or Enter opens the run"));
        const auto fill = [this, table] { table->setTable(ComparedRuns::table(*comparison_)); };
        for (const auto changed : {&Comparison::sidesChanged, &Comparison::measured})
            connect(comparison_, changed, &listener_, fill);
        connect(table, &QTableView::activated, this, [this](const QModelIndex& index) { openRun(index.row()); });
        fill();
        return table;
    });

    const auto say = [this] { showSentence(); };
    connect(gap_, &GapPanel::reasonChanged, &listener_, [this] {
        showSentence();
        // The headline of a move names no cause, so a mark would have no text.
        panes_->showCause(gap_->worse(), isOfMoves(*comparison_, gap_->better(), gap_->worse()) ? GapCause() : gap_->cause());
        graph_->suggest(gap_->worse());
    });
    connect(ranking_, &RankingPanel::ranked, &listener_, say);
    connect(studio, &Studio::answersChanged, &listener_, say);
    connect(gap_, &GapPanel::taskShown, &listener_,
            [this](NodeId node) { panes_->reveal(static_cast<std::size_t>(gap_->worse()), node); });
    showSentence();
}

QWidget* ComparePage::makeCharts() {
    auto* curves = new CurvePanel(&studio(), ranking_);
    auto* spread = new DrawnChart("compareDistribution", tr("Distribution over the jobs"));
    QLabel* title = headingLabel();
    title->setContentsMargins(8, 6, 8, 0);
    QFrame* card = cardAround(title);
    static_cast<QBoxLayout*>(card->layout())->addWidget(spread, 1);
    auto* charts = new QStackedWidget;
    auto* row = new QHBoxLayout(charts->widget(charts->addWidget(new QWidget)));
    row->setContentsMargins(0, 0, 0, 0);
    charts->addWidget(cardAround(gap_));
    why_ = addSentenceAction("compareWhy", tr("Why?"), [] {});
    why_->setCheckable(true);
    connect(why_, &QAction::toggled, charts, &QStackedWidget::setCurrentIndex);
    row->addWidget(card, 3);
    row->addWidget(cardAround(curves));
    row->addWidget(new RobustnessBox(&studio()));
    addView("compare-why", gap_->chart());
    addView("compare-distribution", spread);
    addView("compare-curves", curves->chart());
    const auto follow = [this, spread, title, card, row] {
        row->setStretch(1, comparison_->secondMetric() ? 6 : 3);
        title->setText(showDistribution(*comparison_, *spread));
        card->setVisible(!title->text().isEmpty());
    };
    connect(comparison_, &Comparison::measured, &listener_, follow);
    follow();
    return charts;
}

void ComparePage::makeTools() {
    auto* controls = new PlayControls(&studio());
    connect(controls, &PlayControls::message, this, &Page::message);
    addToolField({}, controls);
    auto* menu = new QMenu(this);
    connect(menu, &QMenu::aboutToShow, this, [this, menu] { fillAddMenu(*menu); });
    addTool("compareAdd", tr("Add…"), [] {})->setMenu(menu);
}

void ComparePage::fillAddMenu(QMenu& menu) {
    qDeleteAll(menu.findChildren<QMenu*>(Qt::FindDirectChildrenOnly));
    menu.clear();
    addChoiceMenus(*menu.addMenu(tr("Another scheduler")), [this](const QString& choice) { addChoice(choice); });
    menu.addAction(
            tr("A scheduler with parameters…"), this,
            [this] {
                addChoice(QInputDialog::getText(this, tr("Another scheduler"),
                                                tr("A scheduler such as heft[insertion=false], or the path of a script:")));
            })
        ->setObjectName("compareTyped");
    menu.addAction(tr("All systems"), ranking_, &RankingPanel::includeSystems)->setObjectName("compareSystems");
    menu.addSeparator();
    for (const RunEntry& entry : studio().runs().entries()) {
        if (!entry.run) continue;
        const QString caption = entry.labelledCaption().replace(u'&', "&&");
        menu.addAction(entry.run == studio().view().ghost() ? tr("The baseline: %1").arg(caption) : caption, this,
                       [this, serial = entry.serial] { comparison_->add({.serial = serial}); });
    }
    addSavedRunAction(menu, &studio(), this);
}

void ComparePage::addChoice(const QString& text) {
    if (text.isEmpty()) return;
    const Result<Spec> choice = readChoice(text.trimmed());
    choice ? comparison_->add({*choice}) : emit message(errorText(choice.error()));
}

void ComparePage::openRun(int place) {
    const CompareSide& side = *comparison_->sides().at(static_cast<std::size_t>(place));
    if (!side.run) return;
    if (side.make) return emit message(tr("Only a built-in scheduler or a saved script can be watched by itself."));
    emit viewRequested("watch");  // first, so that the comparison does not follow the edit
    if (const RunEntry* entry = studio().runs().byRun(side.run))
        studio().showRun(entry->serial);
    else if (side.serial < 0)
        studio().tryScheduler(toQString(side.scheduler.text()));
    else  // the list has forgotten it
        studio().document().edit({std::make_shared<const ScenarioFile>(side.run->scenario->file), {}}, comparison_->nameOf(side));
}

void ComparePage::showSentence() {
    if (studio().document().problem() && !studio().scenario()) return setSentence(runHeadline(studio()));
    const Headline said = comparisonHeadline(*comparison_, gap_->better(), gap_->worse());
    // After a move, the one reason is what became of the task, until the user asks about another.
    if (isOfMoves(*comparison_, gap_->better(), gap_->worse()))
        setSentence({said.text, gap_->explainsTask() ? gap_->reason() : said.detail});
    else
        setSentence({said.text, joinedSentences({gap_->reason(), ranking_->betterRival(), said.detail})});
    setNotice(panes_->hasMovableTasks() ? tr("Drag a task to try another node or place.") : QString());
}

void ComparePage::reveal(const QString& key) {
    if (const auto column = columns_.find(key); column != columns_.end()) column->second->setChecked(true);
    if (key == "compare-why" || key == "compare-curves" || key == "compare-distribution") why_->setChecked(key == "compare-why");
    comparison_->setActive(true);  // a window that only writes a figure sends no event
    Page::reveal(key == "comparison" ? QStringLiteral("compare") : key);
}

// The rows of a schedule and the boxes of the graph then share their colours. A colouring that the user has chosen stays.
void ComparePage::colorTasks() {
    constexpr std::size_t kMostTasks = 60;
    const ScenarioPtr& scenario = comparison_->scenario();
    const bool suits = comparison_->active() && isVisible() && graph_->suits() && scenario->members.empty() &&
                       scenario->graph->taskCount() <= kMostTasks;
    if (suits && !earlierColors_ && colorBy() == suitedColors(*scenario)) {
        earlierColors_ = colorBy();
        setColorBy(ColorBy::node);
    } else if (!suits && earlierColors_) {
        if (colorBy() == ColorBy::node) setColorBy(scenario ? suitedColors(*scenario) : *earlierColors_);
        earlierColors_.reset();
    }
}

void ComparePage::showEvent(QShowEvent* event) {
    if (event->spontaneous()) return;
    comparison_->setActive(true);
    colorTasks();
    if (studio().playback().playing()) {
        studio().playback().setPlaying(false);
        studio().playback().toEnd();
    }
    studio().view().fitRange();  // a part of the run does not show which ends first
}

void ComparePage::hideEvent(QHideEvent* event) {
    if (!event->spontaneous()) comparison_->setActive(false);
}

bool ComparePage::idle() const { return comparison_->idle() && !ViewHooks::anyBusy(*this); }

void ComparePage::finishRendering() {
    panes_->finishRendering();
    graph_->finishRendering();
    ViewHooks::finishAll(*this);
}

}  // namespace loom
