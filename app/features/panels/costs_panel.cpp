#include "app/features/panels/costs_panel.h"

#include <algorithm>

#include <QCoreApplication>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QStandardItemModel>
#include <QTableView>
#include <QVBoxLayout>
#include <QWidget>

#include "app/features/panels/cost_bars.h"
#include "app/features/panels/remedy_finder.h"
#include "app/frame/controls.h"
#include "app/models/table_text.h"
#include "app/session/studio/studio.h"
#include "app/state/difference_phrases.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"
#include "app/views/answers/plain_table.h"
#include "app/views/form/scrolled.h"
#include "core/results/trace/metrics/recovery_times.h"
#include "core/results/trace/path_split.h"
#include "core/results/trace/place_messages.h"

namespace loom {

struct RunCosts {
    RunPtr run, baseline;  // the baseline may be null
    DigestPtr digest;
    PathSplit path{}, baselinePath{};
    RecoveryTimes recovery{};

    // The baseline is the same scenario without failures.
    [[nodiscard]] bool baselineHasNoFailures() const {
        return baseline && baseline->world == run->world && baseline->scenario->file.failures.empty() &&
               !run->scenario->file.failures.empty() && differencePhrases(*run->scenario, *baseline->scenario).isEmpty();
    }
};

namespace {

CostStack pathStackOf(const RunCosts& costs) {
    CostStack stack{{{CostsPanel::tr("computing"), TaskState::done},
                     {CostsPanel::tr("moving"), TaskState::transfer},
                     {CostsPanel::tr("waiting"), TaskState::waiting},
                     {CostsPanel::tr("recovering"), TaskState::retry},
                     {CostsPanel::tr("wasted"), TaskState::failed}}};
    const auto add = [&](const QString& name, const PathSplit& path) {
        stack.bars.push_back({name});
        for (const Time part : path.parts) stack.bars.back().seconds.push_back(part.seconds());
    };
    if (costs.baseline)
        add(costs.baselineHasNoFailures() ? CostsPanel::tr("without failures") : CostsPanel::tr("baseline"), costs.baselinePath);
    add(CostsPanel::tr("this run"), costs.path);
    return stack;
}

// Shows the first few failovers. A step that was not reached has length zero.
CostStack failoverStackOf(const RunCosts& costs) {
    constexpr std::size_t kMaxFailovers = 3;
    CostStack stack{{{CostsPanel::tr("detection"), TaskState::failed},
                     {CostsPanel::tr("election"), TaskState::ready},
                     {CostsPanel::tr("loading"), TaskState::transfer},
                     {CostsPanel::tr("redirect"), TaskState::done}}};
    for (const auto& failover : costs.recovery.failovers) {
        if (stack.bars.size() == kMaxFailovers) break;
        if (failover.resumed.isNever()) continue;
        stack.bars.push_back({CostsPanel::tr("failover at %1").arg(briefSeconds(failover.died.seconds()))});
        Time before = failover.died;
        for (const Time step : {failover.detected, failover.elected, failover.loaded, failover.resumed}) {
            const Time reached = step.isNever() ? before : std::max(step, before);
            stack.bars.back().seconds.push_back((reached - std::exchange(before, reached)).seconds());
        }
    }
    return stack;
}

QString delaySentence(const RunCosts& costs) {
    if (!costs.run->complete()) return CostsPanel::tr("The run does not finish; the bar shows the completed part.");
    if (!costs.baselineHasNoFailures() || !costs.baseline->complete()) return {};
    const double now = costs.path.total().seconds(), calm = costs.baselinePath.total().seconds();
    if (now <= calm) return CostsPanel::tr("The failures cost no time.");
    return CostsPanel::tr("The failures cost %1 (%2).").arg(briefSeconds(now - calm), changeText(now, calm));
}

QString detectionSentence(const RecoveryTimes& recovery) {
    QStringList said;
    if (const std::optional<double> mean = recovery.timeToDetect())
        said << CostsPanel::tr("A crash was detected after %1 on average.").arg(briefSeconds(*mean));
    if (!recovery.falseAlarms.empty()) said << CostsPanel::tr("False alarms: %1.").arg(countText(recovery.falseAlarms.size()));
    return joinedSentences(said);
}

QString costsSentence(const RunCosts& costs) {
    QStringList said{delaySentence(costs)};
    if (costs.path.lost() > Time::zero())
        said << CostsPanel::tr("Of the critical chain, %1 is recovering and %2 is wasted.")
                    .arg(briefSeconds(costs.path[PathPart::recovering].seconds()),
                         briefSeconds(costs.path[PathPart::wasted].seconds()));
    else
        said << CostsPanel::tr("Nothing on the critical chain was done twice.");
    if (const double wasted = costs.digest->metrics.wastedSeconds; wasted > 0)
        said << CostsPanel::tr("Summed over the cores, %1 of work was wasted.").arg(briefSeconds(wasted));
    return joinedSentences(said << detectionSentence(costs.recovery));
}

// The remedies that were tried on the run, cheapest first. It searches only on request; Enter or a double-click applies one.
class RemedyList : public QWidget {
    Q_DECLARE_TR_FUNCTIONS(RemedyList)

public:
    explicit RemedyList(Studio* studio, QWidget* parent = nullptr);

private:
    void refresh();
    void fillTable();
    [[nodiscard]] QString verdict() const;

    RemedyFinder* finder_;
    QPushButton *search_, *apply_;
    QLabel* verdict_;
    QStandardItemModel* model_;
    QTableView* table_;
};

QString remedyOutcome(const Remedy& remedy) {
    if (remedy.saves) return QStringLiteral("✓ ") + RemedyList::tr("saves it");
    if (!remedy.run.complete) return RemedyList::tr("does not end");
    if (remedy.run.lostData > 0) return RemedyList::tr("loses data");
    if (remedy.run.wrongResults > 0) return RemedyList::tr("wrong results");
    return remedy.run.unfinished > 0 ? RemedyList::tr("drops tasks") : RemedyList::tr("not enough");
}

RemedyList::RemedyList(Studio* studio, QWidget* parent)
    : QWidget(parent),
      finder_(&studio->part<RemedyFinder>()),
      search_(new QPushButton),
      apply_(new QPushButton(tr("Apply the remedy"))),
      verdict_(plainLabel()),
      model_(new QStandardItemModel(0, 4, this)),
      table_(plainTable(this, model_, QStringLiteral("remedyTable"))) {
    search_->setObjectName(QStringLiteral("findRemedies"));
    apply_->setObjectName(QStringLiteral("applyRemedy"));
    apply_->setToolTip(tr("Adds the remedy to the scenario; Ctrl+Z undoes that"));
    verdict_->setObjectName(QStringLiteral("remedyVerdict"));
    table_->setAccessibleName(tr("Remedies that were tried"));
    model_->setHorizontalHeaderLabels({tr("Remedy"), tr("Result"), tr("Ends at"), tr("Extra cost")});
    model_->setHeaderData(0, Qt::Horizontal, releasedHeading("Measure tried"), kExportHeadingRole);
    model_->setHeaderData(3, Qt::Horizontal,
                          tr("Compared with this run: in money if the scenario has prices, otherwise in core time"),
                          Qt::ToolTipRole);
    table_->setWordWrap(true);
    table_->horizontalHeader()->setStretchLastSection(false);
    table_->horizontalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    table_->horizontalHeader()->setSectionResizeMode(0, QHeaderView::Stretch);
    table_->verticalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);

    auto* buttons = new QHBoxLayout;
    buttons->addWidget(search_);
    buttons->addWidget(verdict_, 1);
    buttons->addWidget(apply_);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addLayout(buttons);
    column->addWidget(table_, 100);
    column->addStretch(1);

    connect(search_, &QPushButton::clicked, this, [this] { finder_->searching() ? finder_->stop() : finder_->search(); });
    const auto apply = [this] { finder_->apply(static_cast<std::size_t>(table_->currentIndex().row())); };
    connect(apply_, &QPushButton::clicked, this, apply);
    connect(table_, &QTableView::activated, this, apply, Qt::QueuedConnection);
    connect(finder_, &RemedyFinder::changed, this, &RemedyList::refresh);
    connect(studio, &Studio::answersChanged, this, [this] { search_->setEnabled(finder_->canSearch()); });
    refresh();
}

QString RemedyList::verdict() const {
    if (finder_->searching()) return tr("Trying each remedy under the same failures…");
    if (!finder_->found()) return finder_->problem();
    const RemedySearch& found = *finder_->found();
    if (!found.needed) return tr("This run needs no remedy: nothing is lost, and the failures cost it little time.");
    if (const Remedy* cheapest = found.cheapest()) return labelled(tr("The cheapest that saves it"), messageText(cheapest->what));
    return found.remedies.empty() ? tr("No remedy applies to this scenario.") : tr("No single remedy is enough.");
}

void RemedyList::fillTable() {
    const RemedySearch& found = *finder_->found();
    for (const Remedy& remedy : found.remedies) {
        QList<QStandardItem*> row;
        for (const QString& text :
             {messageText(remedy.what), remedyOutcome(remedy),
              remedy.run.complete ? briefSeconds(remedy.run.makespan) : QString(),
              remedy.run.complete && found.actual.cost > 0 ? changeText(remedy.run.cost, found.actual.cost) : QString()})
            row << new QStandardItem(text);
        row.front()->setToolTip(plainTip(toQString(settingsText(remedy.settings))));
        model_->appendRow(row);
    }
    table_->selectRow(0);
}

void RemedyList::refresh() {
    const bool hadFocus = isAncestorOf(window()->focusWidget());
    model_->setRowCount(0);
    if (finder_->found()) fillTable();
    const bool any = model_->rowCount() > 0;
    search_->setText(finder_->searching() ? tr("Stop") : tr("What would have saved it?"));
    search_->setEnabled(finder_->canSearch());
    search_->setVisible(!any);
    verdict_->setText(verdict());
    table_->setVisible(any);
    apply_->setVisible(any);
    if (hadFocus) (any ? static_cast<QWidget*>(table_) : search_)->setFocus();
}

}  // namespace

CostsPanel::CostsPanel(Studio* studio, QWidget* parent)
    : QWidget(parent),
      studio_(studio),
      sentence_(plainLabel()),
      compare_(new QPushButton(tr("Compare with the run without failures"))),
      bars_(new CostBars),
      job_([this](const std::shared_ptr<const RunCosts>& costs) {
          if (costs->run == studio_->view().run()) showCosts(*costs);
      }) {
    sentence_->setObjectName(QStringLiteral("costsSentence"));
    compare_->setObjectName(QStringLiteral("costsCompare"));
    auto* left = new QWidget;
    left->setBackgroundRole(QPalette::Base);
    auto* column = new QVBoxLayout(left);
    column->setContentsMargins(12, 8, 8, 4);
    column->addWidget(sentence_);
    column->addWidget(bars_);
    column->addWidget(compare_, 0, Qt::AlignLeft);
    column->addStretch(1);
    auto* remedies = new RemedyList(studio);
    remedies->setContentsMargins(4, 6, 8, 4);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(squeezable(left), 5);
    row->addWidget(remedies, 4);
    setFocusProxy(bars_);
    connect(compare_, &QPushButton::clicked, &studio->faults(), &FaultEditor::compareWithoutFailures);
    connect(studio, &Studio::digestChanged, this, [this] {
        if (isVisible()) read();
    });
}

void CostsPanel::showEvent(QShowEvent*) { read(); }

void CostsPanel::read() {
    const RunEntry* entry = studio_->runs().byRun(studio_->view().run());
    if (entry == nullptr || !entry->run || !entry->digest || entry->digest->metrics.tasks == 0) {
        sentence_->setText(tr("The breakdown of the makespan appears here once a run of tasks has ended."));
        compare_->hide();
        return bars_->setStacks({});
    }
    const RunCosts wanted{entry->run, studio_->view().ghost(), entry->digest};
    compare_->setVisible(!wanted.baselineHasNoFailures() && !wanted.run->scenario->file.failures.empty());
    job_.request(
        [wanted](const Progress*) {
            auto costs = std::make_shared<RunCosts>(wanted);
            costs->path = pathSplitOf(*wanted.run);
            if (wanted.baseline) costs->baselinePath = pathSplitOf(*wanted.baseline);
            costs->recovery = recoveryTimes(*wanted.run);
            return std::shared_ptr<const RunCosts>(costs);
        },
        true);
}

void CostsPanel::showCosts(const RunCosts& costs) {
    sentence_->setText(costsSentence(costs));
    std::vector<CostStack> stacks{pathStackOf(costs)};
    if (CostStack failovers = failoverStackOf(costs); !failovers.bars.empty()) stacks.push_back(std::move(failovers));
    bars_->setStacks(std::move(stacks));
}

int CostsPanel::figureHeight(int width) const { return bars_->figureHeight(width); }

void CostsPanel::paintVector(QPainter& painter, const QRect& target) {
    read();
    finishReading();
    bars_->paintVector(painter, target);
}

}  // namespace loom
