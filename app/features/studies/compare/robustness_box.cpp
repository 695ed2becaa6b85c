#include "app/features/studies/compare/robustness_box.h"

#include <QCheckBox>
#include <QLabel>
#include <QVBoxLayout>

#include "app/features/studies/compare/comparison.h"
#include "app/features/studies/tournament_study.h"
#include "app/features/studies/tournament_text.h"
#include "app/frame/controls.h"
#include "app/frame/view_hooks.h"
#include "app/session/studio/studio.h"
#include "app/text/run_messages.h"
#include "app/text/scheduler_text.h"
#include "app/text/text.h"
#include "core/base/ranges.h"

namespace loom {

RobustnessBox::RobustnessBox(Studio* studio)
    : studio_(studio),
      conditions_{new QCheckBox(tr("with estimates 20 % off")), new QCheckBox(tr("on other clusters")),
                  new QCheckBox(tr("on other workflows")), new QCheckBox(tr("when a node crashes"))},
      verdict_(plainLabel()) {
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(8, 4, 8, 6);
    column->setSpacing(2);
    column->addWidget(headingLabel(tr("Does the ranking hold?")));
    for (QCheckBox* condition : conditions_) {
        condition->setObjectName("compareCondition" + QString::number(column->count()));
        column->addWidget(condition);
        connect(condition, &QCheckBox::clicked, this, &RobustnessBox::start);
    }
    verdict_->setObjectName("compareHolds");
    column->insertWidget(1, verdict_);  // above the boxes, which so stay under the mouse
    ViewHooks::attach(this, {.isBusy = [this] { return isAsked() && studio_->part<TournamentStudy>().busy(); }});
    connect(&studio->part<Comparison>(), &Comparison::questionChanged, this, &RobustnessBox::reset);
    connect(&studio->part<Comparison>(), &Comparison::sidesChanged, this, &RobustnessBox::reset);
    connect(&studio->part<TournamentStudy>(), &TournamentStudy::changed, this, &RobustnessBox::showVerdict);
    QMetaObject::invokeMethod(this, &RobustnessBox::reset, Qt::QueuedConnection);  // once it has a parent to be shown in
}

bool RobustnessBox::isAsked() const { return ranges::any_of(conditions_, &QCheckBox::isChecked); }

// A queue has its users' estimates, and no workflow is like it.
void RobustnessBox::reset() {
    const ScenarioPtr& scenario = studio_->part<Comparison>().scenario();
    for (QCheckBox* condition : conditions_) condition->setChecked(false);
    for (const Condition each : {wrongEstimates, otherWorkflows})
        conditions_[each]->setVisible(scenario && metricOfWork(*scenario) == kMakespanMetric);
    setVisible(scenario && !scenario->system && scenario->graph->taskCount() > 0);
    showVerdict();
}

void RobustnessBox::start() {
    const Comparison& comparison = studio_->part<Comparison>();
    auto& study = studio_->part<TournamentStudy>();
    if (!isAsked()) {
        study.stop();
        return showVerdict();
    }
    const Scenario& scenario = *comparison.scenario();
    TournamentChoice choice{.workflows = {{}}, .clusters = {{kOwnCluster}}, .rankBy = comparison.metric().name};
    double seconds = 0;
    for (const auto& side : comparison.sides()) {
        if (side->isChoice() && !isSystemChoice(side->scheduler))
            choice.schedulers.push_back({toQString(side->scheduler.text())});
        if (seconds == 0) seconds = side->seconds();
    }
    const auto addVariant = [&](Condition condition) -> ScenarioFile& {
        const auto file = std::make_shared<ScenarioFile>(asTournamentWorkflow(scenario.file));
        file->name = (condition == crash ? tr("a crash") : tr("wrong estimates")).toStdString();
        file->translations.clear();
        choice.workflows.push_back({toQString(file->name), conditions_[condition]->isChecked(), file});
        return *file;
    };
    addVariant(wrongEstimates).information = {"noisy", {{"sigma", "0.2"}}};
    // The first node that computes fails after a third of the run, for a tenth of it.
    std::size_t node = 0;
    while (node + 1 < scenario.platform->nodeCount() && !scenario.platform->computes(NodeId(node))) ++node;
    addVariant(crash).failures.crashes.push_back(
        {scenario.platform->node(NodeId(node)).name, Time::fromSeconds(seconds / 3), Time::fromSeconds(seconds / 10)});
    for (const char* word : {"montage", "cholesky"}) choice.workflows.push_back({word, conditions_[otherWorkflows]->isChecked()});
    for (const char* word : {"own[nodesFactor=2]", "own[bandwidthFactor=0.1]"})
        choice.clusters.push_back({word, conditions_[otherClusters]->isChecked()});
    study.choice() = std::move(choice);
    emit study.choiceReplaced();
    study.start();
    showVerdict();
}

void RobustnessBox::showVerdict() {
    const auto& study = studio_->part<TournamentStudy>();
    verdict_->setVisible(isAsked());
    if (!isAsked()) return;
    if (study.busy()) return verdict_->setText(tr("Simulating…"));
    if (const std::optional<Error>& error = study.error()) return verdict_->setText(errorText(*error));
    const Headline said = study.report() ? TournamentText::headline(study.report()) : Headline();
    const bool leavesOut = ranges::any_of(studio_->part<Comparison>().sides(),
                                          [](const auto& side) { return !side->isChoice() || isSystemChoice(side->scheduler); });
    verdict_->setText(joinedSentences(
        {said.text, said.detail, leavesOut ? tr("Only built-in schedulers and saved scripts took part.") : QString()}));
}

}  // namespace loom
