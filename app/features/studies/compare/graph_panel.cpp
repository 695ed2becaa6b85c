#include "app/features/studies/compare/graph_panel.h"

#include <QComboBox>
#include <QLabel>
#include <QVBoxLayout>
#include <utility>

#include "app/frame/controls.h"
#include "app/session/engine/job_ledger.h"
#include "app/text/run_messages.h"
#include "app/views/dag/dag_view.h"

namespace loom {

GraphPanel::GraphPanel(Comparison* comparison) : comparison_(comparison), sides_(new QComboBox) {
    sides_->setObjectName("compareGraphSide");
    sides_->setAccessibleName(tr("The run that the task graph shows"));
    sides_->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    QLabel* title = headingLabel(tr("The task graph under"));
    title->setWordWrap(false);
    auto* head = new QHBoxLayout;
    head->setContentsMargins(8, 4, 8, 0);
    head->addWidget(title);
    head->addWidget(sides_, 1);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addLayout(head);
    connect(sides_, &QComboBox::activated, this, [this](int side) {
        isChosen_ = true;
        showSide(side);
    });
    connect(comparison, &Comparison::sidesChanged, this, &GraphPanel::listSides);
    listSides();
}

bool GraphPanel::suits() const {
    const ScenarioPtr& scenario = comparison_->scenario();
    return scenario && isWorkflow(*scenario) && scenario->graph->edgeCount() > 0;
}

// The view of a side that is gone goes at once, because its state is about to be destroyed.
void GraphPanel::listSides() {
    isChosen_ = false;
    showSide(-1);
    sides_->clear();
    for (const auto& side : comparison_->sides()) sides_->addItem(comparison_->nameOf(*side));
    suggest(sides_->count() > 0 ? 0 : -1);
}

void GraphPanel::suggest(int side) {
    if (!isChosen_ && side >= 0 && side < sides_->count()) showSide(suits() ? side : -1);
}

void GraphPanel::showSide(int side) {
    if (std::exchange(shown_, side) == side) return;
    delete std::exchange(graph_, nullptr);
    if (side < 0) return;
    sides_->setCurrentIndex(side);
    graph_ = new DagView(&comparison_->sides().at(static_cast<std::size_t>(side))->view);
    graph_->setObjectName("compareGraph");
    graph_->setMinimumWidth(200);
    graph_->stressPath();
    graph_->setAwaited(true);
    static_cast<QBoxLayout*>(layout())->addWidget(graph_, 1);
}

void GraphPanel::finishRendering() {
    if (graph_ != nullptr) graph_->finishRendering();
}

}  // namespace loom
