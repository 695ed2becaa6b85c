#include "app/features/planning/waits_panel.h"

#include <array>
#include <utility>

#include <QAbstractButton>
#include <QBoxLayout>
#include <QLabel>

#include "app/features/planning/planner.h"
#include "app/features/studies/cell_table.h"
#include "app/frame/controls.h"
#include "app/text/text.h"
#include "app/views/form/scrolled.h"
#include "core/base/ranges.h"
#include "sim/features/planning/words/advice.h"
#include "sim/features/planning/words/wait_report.h"

namespace loom {

namespace {

// The mean wait of all jobs and of the groups of one aspect, by cause.
CostStack stackOfWaits(const WaitSplit& split, JobAspect aspect) {
    constexpr std::array<TaskState, kWaitCauses> kColors{TaskState::running, TaskState::ready, TaskState::transfer,
                                                         TaskState::failed, TaskState::waiting};
    CostStack stack;
    for (std::size_t cause = 0; cause < kWaitCauses; ++cause)
        stack.parts.push_back({messageText(titleOf(static_cast<WaitCause>(cause))), kColors[cause]});
    const auto add = [&stack](const GroupWaits& waits) {
        stack.bars.push_back({messageText(titleOf(waits))});
        for (const double time : waits.seconds) stack.bars.back().seconds.push_back(time / static_cast<double>(waits.jobs));
    };
    add(split.all);
    for (const GroupWaits* waits : split.shown())
        if (waits->group.aspect == aspect) add(*waits);
    return stack;
}

}  // namespace

WaitsPanel::WaitsPanel(Planner* planner)
    : planner_(planner),
      verdict_(plainLabel()),
      body_(new QWidget),
      aspects_(new Segments({tr("Partition"), tr("GPU type"), tr("Account"), tr("QOS"), tr("Job size")})),
      bars_(new CostBars),
      causes_(new CellTableView("planCauses", tr("Recorded waiting by cause"))),
      forecast_(new CellTableView("planGroups", tr("Predicted waits by group"))) {
    verdict_->setObjectName("planVerdict");
    aspects_->setObjectName("planAspect");
    bars_->setObjectName("planWaitBars");
    bars_->setAccessibleName(tr("Mean wait by cause"));
    bars_->setAccessibleDescription(tr("The recorded mean wait of each group of jobs as a stacked bar"));
    // The panel scrolls as a whole, because a low one would leave each table a single row.
    for (CellTableView* table : {causes_, forecast_}) table->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    auto* tables = new QVBoxLayout;
    tables->addWidget(causes_);
    tables->addWidget(forecast_);
    tables->addStretch(1);
    auto* row = new QHBoxLayout(body_);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(bars_, 4);
    row->addLayout(tables, 5);
    auto* head = new QHBoxLayout;
    head->addWidget(aspects_);
    head->addWidget(verdict_, 1);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(8, 4, 8, 0);
    column->addLayout(head);
    column->addWidget(squeezable(body_), 1);
    connect(aspects_, &Segments::chosen, this, &WaitsPanel::showBars);
    connect(planner_, &Planner::changed, this, &WaitsPanel::refresh);
    showSplit();
    refresh();
}

void WaitsPanel::refresh() {
    if (split_ != planner_->waits()) showSplit();
    const PlanAnswerPtr answer = planner_->answer() && planner_->answer()->settled ? planner_->answer() : nullptr;
    const std::size_t column = answer ? planner_->selected() : 0;
    if (answer && answer == answer_ && column == column_) return;
    answer_ = answer;
    column_ = column;
    const CellTable groups = answer ? cellTableOf(groupForecastTable(*answer, column)) : CellTable();
    forecast_->setTable(groups);
    forecast_->setVisible(groups.rows > 0);
}

void WaitsPanel::showSplit() {
    split_ = planner_->waits();
    body_->setVisible(split_ != nullptr);
    aspects_->setVisible(split_ != nullptr);
    if (!split_) return verdict_->setText(tr("Open a job log with recorded waits to see why its jobs waited."));
    verdict_->setText(messageText(joinSentences(waitSentences(*split_))));
    causes_->setTable(cellTableOf(waitCausesTable(*split_, ReportMedium::window)));
    for (const JobAspect aspect : kJobAspects)
        aspects_->button(static_cast<int>(aspect))->setEnabled(ranges::any_of(split_->groups, [&](const GroupWaits& each) {
            return each.group.aspect == aspect;
        }));
    const GroupWaits* first = split_->worst() != nullptr || split_->groups.empty() ? split_->worst() : &split_->groups.front();
    aspects_->setCurrent(static_cast<int>(first != nullptr ? first->group.aspect : JobAspect::size));
    showBars();
}

void WaitsPanel::showBars() {
    if (split_) bars_->setStacks({stackOfWaits(*split_, static_cast<JobAspect>(aspects_->current()))});
}

}  // namespace loom
