#include "app/features/studies/compare/robustness_box.h"

#include <QCheckBox>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

#include "app/features/studies/compare/comparison.h"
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
      verdict_(plainLabel()),
      details_(linkButton(tr("Open as a tournament"))),
      study_(studio) {
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(8, 4, 8, 6);
    row->addWidget(verdict_, 1);  // left of the boxes, which so stay under the mouse
    auto* column = new QVBoxLayout;
    row->addLayout(column);
    column->setSpacing(2);
    column->addWidget(headingLabel(tr("Does the ranking hold?")));
    for (QCheckBox* condition : conditions_) {
        condition->setObjectName("compareCondition" + QString::number(column->count()));
        column->addWidget(condition);
        connect(condition, &QCheckBox::clicked, this, &RobustnessBox::start);
    }
    verdict_->setObjectName("compareHolds");
    verdict_->setMinimumWidth(18 * fontMetrics().height());
    details_->setObjectName("compareHoldsDetails");
    column->addWidget(details_, 0, Qt::AlignLeft);
    column->addStretch();
    connect(details_, &QPushButton::clicked, this, [this] {
        const TournamentReportPtr& report = study_.report();
        if (isAsked() && report) studio_->part<TournamentStudy>().show({report, &report->tournament}, report->path);
        emit studio_->viewWanted("tournament");
    });
    ViewHooks::attach(this, {.isBusy = [this] { return isAsked() && study_.busy(); }});
    connect(&studio->part<Comparison>(), &Comparison::questionChanged, this, &RobustnessBox::reset);
    connect(&studio->part<Comparison>(), &Comparison::sidesChanged, this, &RobustnessBox::reset);
    // The time of the crash follows from the runs.
    for (const auto signal : {&Comparison::questionChanged, &Comparison::measured})
        connect(&studio->part<Comparison>(), signal, this,
                [this] { conditions_[crash]->setEnabled(!studio_->part<Comparison>().ranked().empty()); });
    connect(&study_, &TournamentStudy::changed, this, &RobustnessBox::showVerdict);
    QMetaObject::invokeMethod(this, &RobustnessBox::reset, Qt::QueuedConnection);  // once it has a parent to be shown in
}

RobustnessBox::~RobustnessBox() { study_.disconnect(this); }

bool RobustnessBox::isAsked() const { return ranges::any_of(conditions_, &QCheckBox::isChecked); }

// A queue has its users' estimates, and no workflow is like it.
void RobustnessBox::reset() {
    const ScenarioPtr& scenario = studio_->part<Comparison>().scenario();
    for (QCheckBox* condition : conditions_) condition->setChecked(false);
    study_.stop();
    const bool isGraph = scenario && scenario->work.metric == kMakespanMetric;
    for (const Condition each : {wrongEstimates, otherWorkflows}) conditions_[each]->setVisible(isGraph);
    setVisible(scenario && !scenario->system && scenario->graph->taskCount() > 0);
    showVerdict();
}

void RobustnessBox::start() {
    const Comparison& comparison = studio_->part<Comparison>();
    if (!isAsked()) {
        study_.stop();
        return showVerdict();
    }
    const Scenario& scenario = *comparison.scenario();
    TournamentChoice choice = usualChoice();
    choice.rankBy = comparison.metric().name;
    choice.schedulers.clear();
    // The unchanged case stays out, as it would pull the verdict towards the ranking that is in doubt.
    const bool variesClusters = conditions_[otherClusters]->isChecked();
    for (TournamentEntry& each : choice.workflows)
        each.chosen = each.word.isEmpty() ? variesClusters : conditions_[otherWorkflows]->isChecked();
    for (TournamentEntry& each : choice.clusters) each.chosen &= (each.word != kOwnCluster) == variesClusters;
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
    study_.choice() = std::move(choice);
    study_.start();
    showVerdict();
}

void RobustnessBox::showVerdict() {
    verdict_->setVisible(isAsked());
    details_->setEnabled(!isAsked() || (!study_.busy() && !study_.error()));
    if (!isAsked()) return;
    if (study_.busy()) return verdict_->setText(tr("Simulating…"));
    if (const std::optional<Error>& error = study_.error()) return verdict_->setText(errorText(*error));
    const Headline said = study_.report() ? TournamentText::headline(study_.report()) : Headline();
    const bool leavesOut = ranges::any_of(studio_->part<Comparison>().sides(),
                                          [](const auto& side) { return !side->isChoice() || isSystemChoice(side->scheduler); });
    verdict_->setText(joinedSentences(
        {said.text, said.detail, leavesOut ? tr("Only built-in schedulers and saved scripts took part.") : QString()}));
}

}  // namespace loom
