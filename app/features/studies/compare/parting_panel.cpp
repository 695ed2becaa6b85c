#include "app/features/studies/compare/parting_panel.h"

#include <algorithm>

#include <QBoxLayout>
#include <QLabel>
#include <QTableView>
#include <QToolButton>

#include "app/common/picture/selection.h"
#include "app/models/decision_model.h"
#include "app/text/run_messages.h"
#include "app/text/system_text.h"
#include "app/text/text.h"
#include "app/views/inspector/decision_table.h"
#include "core/base/ranges.h"
#include "core/scenario/scheduler_choice.h"
#include "core/schedule/own_schedulers.h"
#include "core/systems/system_reasons.h"

namespace loom {

namespace {

// The first few of those that name the task and the node.
QString systemReasonsFor(const Run& run, TaskId task, NodeId node) {
    constexpr qsizetype kMaxPartingReasons = 4;
    QStringList said;
    for (const std::size_t index : rulesAbout(*run.scenario->system, *run.trace, task))
        if ((*run.trace)[index].node() == node && said.size() < kMaxPartingReasons) said << ruleText(run, index);
    return said.isEmpty() ? systemPlacesItself(run.scenario->file) : said.join(u'\n');
}

// Asks for three rows only, so that the tables of both schedulers share the height.
class PartingTable final : public QTableView {
public:
    [[nodiscard]] QSize sizeHint() const override { return {0, 6 * fontMetrics().height() + 6}; }
    [[nodiscard]] QSize minimumSizeHint() const override { return sizeHint(); }
};

}  // namespace

PartingPanel::PartingPanel(Comparison* comparison, QWidget* parent)
    : QWidget(parent),
      comparison_(comparison),
      words_(new QLabel),
      back_(new QToolButton),
      next_(new QToolButton),
      halves_{makeHalf(QStringLiteral("A")), makeHalf(QStringLiteral("B"))} {
    words_->setObjectName(QStringLiteral("partingWords"));
    words_->setWordWrap(true);
    words_->setTextFormat(Qt::RichText);
    back_->setObjectName(QStringLiteral("partingBack"));
    back_->setText(QStringLiteral("◀"));
    back_->setToolTip(tr("Previous divergent decision (Shift+N)"));
    next_->setObjectName(QStringLiteral("partingNext"));
    next_->setText(QStringLiteral("▶"));
    next_->setToolTip(tr("Next divergent decision (N)"));
    for (QToolButton* button : {back_, next_}) button->setAccessibleName(button->toolTip());
    connect(back_, &QToolButton::clicked, this, [this] { emit stepRequested(-1); });
    connect(next_, &QToolButton::clicked, this, [this] { emit stepRequested(1); });
    auto* line = new QHBoxLayout;
    line->addWidget(back_);
    line->addWidget(next_);
    line->addSpacing(6);
    line->addWidget(words_, 1);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(8, 6, 8, 6);
    column->addLayout(line);
    for (const Half& half : halves_) {
        column->addWidget(half.title);
        column->addWidget(half.rule);
        column->addWidget(half.table, 100);
    }
    column->addStretch(1);
    connect(&comparison_->diff(), &RunDiff::changed, this, &PartingPanel::refresh);
    refresh();
}

PartingPanel::Half PartingPanel::makeHalf(const QString& letter) {
    Half half{new QLabel, new PartingTable, new QLabel, new DecisionModel(this)};
    setUpDecisionTable(half.table, half.model);
    half.table->setObjectName(QStringLiteral("partingTable") + letter);
    half.table->setAccessibleName(tr("The nodes %1 compared").arg(letter));
    half.title->setObjectName(QStringLiteral("partingTitle") + letter);
    half.title->setWordWrap(true);
    half.rule->setObjectName(QStringLiteral("partingRule") + letter);
    half.rule->setWordWrap(true);
    half.rule->setTextFormat(Qt::PlainText);
    return half;
}

QString PartingPanel::words() const {
    const RunDifferencePtr& difference = comparison_->diff().difference();
    const bool nothing = !difference || difference->partings.empty();
    for (std::size_t i = 0; nothing && i < std::min(Comparison::kFewest, comparison_->sides().size()); ++i)
        if (const QString& wrong = comparison_->sides()[i]->wrong; !wrong.isEmpty())
            return tr("%1 has no complete run to compare: %2").arg(Comparison::letterOf(i), wrong.toHtmlEscaped());
    if (!difference) return tr("Which tasks the first two put on different nodes, and why, appears here once both have run.");
    const auto count = static_cast<int>(difference->partings.size());
    if (difference->commonTasks == 0) return tr("A and B have no task of the same name.");
    if (count == 0)
        return tr("A and B put every task on the same node. Any difference in makespan comes from the order of the tasks.");
    const TaskGraph& graph = *difference->a->scenario->graph;
    const QString all = tr("%n task(s) of %1 are on different nodes.", nullptr, count).arg(countText(difference->commonTasks));
    if (comparison_->diff().parting() < 0) return all + QLatin1Char(' ') + tr("N goes to the next, Shift+N to the one before.");
    const Parting& parting = difference->partings[static_cast<std::size_t>(comparison_->diff().parting())];
    return tr("<b>%1</b> at %2, divergence %3 of %4. %5")
        .arg(toQString(graph.name(parting.task)).toHtmlEscaped(), momentText(parting.at),
             countText(comparison_->diff().parting() + 1), countText(static_cast<qulonglong>(count)), all);
}

void PartingPanel::say(const QString& sentence) { words_->setText(words() + QLatin1Char(' ') + sentence); }

void PartingPanel::refresh() {
    const RunDifferencePtr& difference = comparison_->diff().difference();
    words_->setText(words());
    const int at = comparison_->diff().parting();
    const int count = difference ? static_cast<int>(difference->partings.size()) : 0;
    back_->setEnabled(count > 0 && at != 0);
    next_->setEnabled(count > 0 && at + 1 < count);
    const bool gone = difference && at >= 0 && at < count;
    for (const Half& half : halves_)
        for (QWidget* widget : std::initializer_list<QWidget*>{half.title, half.table, half.rule}) widget->setVisible(gone);
    if (!gone) return;
    const Parting& parting = difference->partings[static_cast<std::size_t>(at)];
    const auto& known = comparison_->diff().decisions();
    showHalf(halves_[0], 0, parting.a, known ? &known->a : nullptr);
    showHalf(halves_[1], 1, parting.b, known ? &known->b : nullptr);
}

// A null `decision` is still computed; an empty one was never made by the scheduler.
void PartingPanel::showHalf(const Half& half, std::size_t place, NodeId node, const std::optional<Decision>* decision) {
    const CompareSide& side = *comparison_->sides()[place];
    const std::shared_ptr<const Platform>& platform = side.run->scenario->platform;
    const bool later = comparison_->diff().difference()->partings[static_cast<std::size_t>(comparison_->diff().parting())].later;
    half.title->setText((later ? tr("<b>%1</b> %2: placed again on %3") : tr("<b>%1</b> %2: first placed on %3"))
                            .arg(Comparison::letterOf(place), comparison_->nameOf(side).toHtmlEscaped(),
                                 toQString(platform->node(node).name).toHtmlEscaped()));
    const bool there = decision != nullptr && decision->has_value();
    half.model->setDecision(there ? *decision : std::nullopt, platform);
    half.table->setVisible(there);
    half.rule->setText(there                 ? half.model->reason()
                       : decision == nullptr ? tr("Asking the scheduler …")
                                             : tr("The scheduler was not asked about this task in this run."));
    if (ranges::any_of(schedulersInUse(side.run->scenario->file), namesOwnScheduler))
        half.rule->setText(tr("Its scheduler is a part of another program, and cannot be asked here."));
    if (side.run->scenario->system) {
        const RunDifference& runs = *comparison_->diff().difference();
        const TaskId task = runs.partings[static_cast<std::size_t>(comparison_->diff().parting())].task;
        half.rule->setText(systemReasonsFor(*side.run, counterpartOf(task, *runs.a->scenario, *side.run->scenario).task(), node));
    }
    showChosen(half.table, *half.model);
}

}  // namespace loom
