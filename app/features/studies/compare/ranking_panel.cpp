#include "app/features/studies/compare/ranking_panel.h"

#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QVBoxLayout>

#include "app/features/studies/compare/compare_pictures.h"
#include "app/features/studies/compare/compared_systems.h"
#include "app/features/studies/compare/comparison_headline.h"
#include "app/features/studies/compare/drawn_chart.h"
#include "app/features/studies/compare/run_values.h"
#include "app/frame/controls.h"
#include "app/frame/view_hooks.h"
#include "app/session/studio/studio.h"
#include "app/text/scheduler_text.h"
#include "app/text/text.h"
#include "app/views/form/scrolled.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/features/studies/tournament.h"
#include "sim/features/studies/study/rivals.h"

namespace loom {

RankingPanel::RankingPanel(Studio* studio)
    : studio_(studio),
      comparison_(&studio->part<Comparison>()),
      metrics_(new QComboBox),
      chart_(new DrawnChart("compareRanking", tr("Ranking of schedulers"))),
      more_(linkButton({})) {
    metrics_->setObjectName("compareMetric");
    metrics_->setAccessibleName(tr("Rank by"));
    metrics_->setToolTip(tr("Choose a metric, or type the name of any other"));
    metrics_->setEditable(true);
    metrics_->setInsertPolicy(QComboBox::NoInsert);
    metrics_->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    more_->setObjectName("compareShowAll");
    auto* head = new QHBoxLayout;
    head->setContentsMargins(8, 6, 8, 2);
    QLabel* title = headingLabel(tr("Rank by"));
    title->setWordWrap(false);
    head->addWidget(title);
    head->addWidget(metrics_, 1);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 4);
    column->setSpacing(3);
    column->addLayout(head);
    column->addWidget(squeezable(chart_), 1);
    column->addWidget(more_, 0, Qt::AlignHCenter);

    ViewHooks::attach(this, {.isBusy = [this] { return job_.busy(); }});
    connect(metrics_, &QComboBox::activated, this, &RankingPanel::chooseMetric, Qt::QueuedConnection);
    connect(metrics_->lineEdit(), &QLineEdit::returnPressed, this, &RankingPanel::chooseMetric, Qt::QueuedConnection);
    connect(more_, &QPushButton::clicked, this, [this] {
        showsAll_ = !showsAll_;
        showRows();
    });
    connect(chart_, &DrawnChart::rowOpened, this, [this](int index) { toggle(Row(shown_.at(static_cast<std::size_t>(index)))); });
    connect(comparison_, &Comparison::questionChanged, this, &RankingPanel::followQuestion);
    connect(comparison_, &Comparison::sidesChanged, this, &RankingPanel::showRows);
    connect(comparison_, &Comparison::measured, this, &RankingPanel::showRows);
    followQuestion();
}

void RankingPanel::toggle(const Row& row) {
    row.pane < 0 ? comparison_->add({row.choice}) : comparison_->remove(static_cast<std::size_t>(row.pane));
}

void RankingPanel::followQuestion() {
    if (scenario_ != comparison_->scenario() || measured_ != comparison_->metricNames()) {
        scenario_ = comparison_->scenario();
        measured_ = comparison_->metricNames();
        rivals_.clear();
        offerMetrics();
        if (scenario_ && scenario_->system) return includeSystems();
        if (scenario_ && scenario_->graph->taskCount() > 0) {
            const std::size_t usual = usualRivals(*scenario_, kUsualSchedulers).size();
            for (const Spec& rival : allRivals(*scenario_)) rivals_.push_back({rival, rivals_.size() < usual});
            if (const Spec own = choicesInUse(scenario_->file).front(); ranges::count(rivals_, own, &Row::choice) == 0)
                rivals_.insert(rivals_.begin(), {own, true});
        }
    }
    simulateMissing();
}

void RankingPanel::includeSystems() {
    if (!scenario_) return;
    for (const Spec& choice : comparedSystems(scenario_->file))
        if (ranges::count(rivals_, choice, &Row::choice) == 0) rivals_.push_back({choice, true});
    simulateMissing();
}

void RankingPanel::offerMetrics() {
    metrics_->clear();
    if (!scenario_) return;
    std::vector<std::string> names = offeredMetrics(*scenario_);
    names.push_back(measured_.front());
    for (const std::string& name : names)
        if (metrics_->findData(toQString(name)) < 0)
            metrics_->addItem(messageText(RankMetric(name, scenario_.get()).title), toQString(name));
    metrics_->setCurrentIndex(metrics_->findData(toQString(measured_.front())));
}

void RankingPanel::chooseMetric() {
    if (!scenario_) return;
    const QString text = metrics_->currentText().trimmed();
    const int index = metrics_->findText(text);
    ComparisonChoices choices = comparison_->choices();
    choices.rankBy = (index < 0 ? text : metrics_->itemData(index).toString()).toStdString();
    const auto [first, second] = splitRankBy(choices.rankBy);
    const bool isOther = choices.rankBy != measured_.front();
    if (second.empty() && measured_.size() > 1 && first != measured_.back()) choices.rankBy = first + "," + measured_.back();
    Status known = checkMeasureName(*scenario_, first);
    if (known && !second.empty()) known = checkMeasureName(*scenario_, second);
    if (!known)
        emit studio_->notice(errorText(known.error()));
    else if (isOther)
        comparison_->choose(choices, tr("rank by %1").arg(text));
    offerMetrics();
}

// The best gets a pane if it beats those that are shown. If those tie, the worst gets one, so that there is a difference to see.
void RankingPanel::suggestRival() {
    if (const Row* best = bestHiddenRival()) return comparison_->suggest(best->choice);
    const Row* worst = nullptr;
    for (const Row& row : shown_) {
        if (!row.value || row.value == shown_.front().value) continue;
        if (row.pane >= 0) return;
        worst = &row;
    }
    if (worst != nullptr) comparison_->suggest(worst->choice);
}

void RankingPanel::simulateMissing() {
    job_.cancel();
    showRows();
    if (!comparison_->active() || rivals_.empty()) return;
    job_.compute([this, rivals = rivals_, scenario = scenario_, metrics = measured_](RunControl& control,
                                                                                     const BackgroundJob::Post& post) {
        for (const bool searches : {false, true}) {
            for (std::size_t place = 0; place < rivals.size() && !control.progress.cancelled(); ++place) {
                const Row& row = rivals[place];
                if (row.value || !row.failure.isEmpty() || searchesPlans(row.choice) != searches) continue;
                RunValues run =
                    simulatedValues(CompareEntrant{row.choice}.appliedTo(scenario->file), *scenario, metrics, control);
                post([this, place, knows = isClairvoyant(*scenario, row.choice), found = std::move(run.values),
                      isBroken = run.isBroken] {
                    rivals_[place].isBroken = isBroken;
                    if (found.front())
                        rivals_[place].value = found.front()->value;
                    else
                        rivals_[place].failure = errorText(found.front().error());
                    if (found.size() > 1 && found.back()) rivals_[place].secondValue = found.back()->value;
                    rivals_[place].isClairvoyant = knows;
                    showRows();
                });
            }
            if (!searches) post([this] { suggestRival(); });
        }
        return BackgroundJob::Action();
    });
}

// A lead that the three digits of the bars do not show does not count.
const RankingPanel::Row* RankingPanel::bestHiddenRival() const {
    const auto first = ranges::find_if(shown_, [](const Row& row) { return row.pane >= 0; });
    if (first == shown_.end()) return nullptr;
    const std::optional<double> best = shown_.front().value, drawn = first->value;
    return best && drawn && !shown_.front().isBroken &&
                   (first->isBroken || comparison_->valueText(*best) != comparison_->valueText(*drawn))
               ? &shown_.front()
               : nullptr;
}

QString RankingPanel::betterRival() const {
    const Row* best = bestHiddenRival();
    return best == nullptr ? QString()
                           : tr("%1 is better still, with %2.")
                                 .arg(comparison_->nameOf({best->choice}), comparison_->valueText(best->value.value_or(0)));
}

std::vector<RankingPanel::Row> RankingPanel::rows() const {
    const RankMetric& metric = comparison_->metric();
    std::vector<Row> all = rivals_;
    for (int pane = 0; const auto& side : comparison_->sides()) {
        const auto same = side->isChoice() ? ranges::find(all, side->scheduler, &Row::choice) : all.end();
        Row& row = same != all.end() ? *same : all.emplace_back(Row{.failure = side->wrong});
        row.pane = pane++;
        if (!side->value) continue;
        row.value = side->value;
        row.secondValue = side->secondValue;
        row.isClairvoyant = side->isClairvoyant;
        row.isBroken = side->isBroken;
    }
    stableSort(all, [&](const Row& a, const Row& b) {
        return a.value &&
               (!b.value || isAheadOf(metric, {{}, *a.value, a.isBroken ? 0.0 : 1.0}, {{}, *b.value, b.isBroken ? 0.0 : 1.0}));
    });
    return all;
}

QString RankingPanel::nameOf(const Row& row) const {
    return row.pane < 0 ? comparison_->nameOf({row.choice})
                        : comparison_->nameOf(*comparison_->sides()[static_cast<std::size_t>(row.pane)]);
}

// The short list has the panes, the usual rivals and the three best.
void RankingPanel::showRows() {
    const RankMetric metric = comparison_->metric();
    const std::vector<Row> all = rows();
    shown_.clear();
    std::vector<RankingBar> bars;
    QList<QList<TwinCell>> cells;
    for (const Row& row : all) {
        if (!showsAll_ && all.size() > 10 && row.pane < 0 && !row.isUsual && shown_.size() >= 3) continue;
        const QString name = row.isBroken ? tr("%1 (late or over budget)").arg(nameOf(row)) : nameOf(row);
        shown_.push_back(row);
        bars.push_back({name.toStdString(), row.value, row.failure.isEmpty() ? "…" : tr("no result").toStdString(), row.pane,
                        row.isClairvoyant});
        cells.push_back({{name}, row.value ? TwinCell{comparison_->valueText(*row.value), *row.value} : TwinCell{row.failure}});
    }
    more_->setText(showsAll_ ? tr("Show fewer") : tr("Show all %1").arg(all.size()));
    more_->setVisible(showsAll_ || shown_.size() < all.size());
    const int count = static_cast<int>(cells.size());
    chart_->setChart(
        [bars, metric, bound = lowerBoundOf(*comparison_).seconds](picture::Drawing& out, bool isFigure) {
            return drawRanking(out, isFigure ? metric.title : Message(), bars, metric, bound);
        },
        {{{tr("Scheduler")}, {messageText(metric.title), unitSymbol(metric.unit)}},
         count,
         [cells](int row) { return cells[row]; },
         chart_->hasFocus() ? std::min(chart_->selectedTwinRow(), count - 1) : -1},
        kLinesOfRankingBar * count + 2.8);
    emit ranked();
}

}  // namespace loom
