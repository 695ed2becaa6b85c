#include "app/pages/overview/real_run_panel.h"

#include <QBoxLayout>
#include <QLabel>
#include <QPushButton>

#include "app/frame/controls.h"
#include "app/frame/view_hooks.h"
#include "app/pages/overview/throughput_chart.h"
#include "app/session/studio/studio.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"
#include "app/views/answers/image_wall.h"

namespace loom {

RealRunPanel::RealRunPanel(Studio* studio)
    : studio_(studio),
      details_(linkButton(tr("Open Answers"))),
      watch_(linkButton({})),
      status_(mutedLabel()),
      note_(mutedLabel(tr("The dashed line is a simulation of this computer. The scenario's cluster has other speeds."))),
      chart_(new ThroughputChart(tr("Measured and simulated throughput"))),
      images_(new ImageWall) {
    QPushButton* close = linkButton(tr("Close"));
    close->setObjectName("closeRealRun");
    details_->setObjectName("openAnswers");
    watch_->setObjectName("watchRealRun");
    status_->setObjectName("realRunStatus");
    note_->setObjectName("realRunNote");
    for (QLabel* label : {status_, note_}) label->setContentsMargins(12, 5, 12, 0);
    images_->setObjectName("recognisedImages");
    images_->setAccessibleName(tr("Recognised images"));
    auto* buttons = new QHBoxLayout;
    buttons->setContentsMargins(12, 8, 12, 0);
    buttons->addWidget(headingLabel(tr("On this computer")), 1);
    buttons->addWidget(details_);
    buttons->addWidget(close);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addLayout(buttons);
    auto* below = new QHBoxLayout;
    below->setContentsMargins(12, 2, 12, 0);
    below->addWidget(watch_, 0, Qt::AlignLeft);
    column->addLayout(below);
    column->addWidget(status_);
    column->addWidget(note_);
    column->addWidget(chart_, 1);
    column->addWidget(images_, 1);
    column->addStretch();

    connect(close, &QPushButton::clicked, this, [this] {
        if (isWatched()) switchRuns();
        emit closeRequested();
    });
    connect(watch_, &QPushButton::clicked, this, &RealRunPanel::switchRuns);
    connect(&studio->view(), &ViewState::runChanged, this, &RealRunPanel::refresh);
    connect(details_, &QPushButton::clicked, this, [studio] { emit studio->viewWanted("answers"); });
    connect(studio, &Studio::answersChanged, this, &RealRunPanel::refresh);
    ViewHooks::attach(this, {.finish = [this] { images_->catchUp(); }});
    refresh();
}

QString RealRunPanel::statusOf(const RealAnswer* answer) {
    if (answer == nullptr)
        return tr("Run the same job on this computer and compare the measured throughput with the simulation.");
    switch (answer->state) {
        case RealAnswer::State::calibrating:
            return tr("Timing a sample of the tasks…");
        case RealAnswer::State::running:
            return tr("Running on this computer…");
        case RealAnswer::State::failed:
            return labelled(tr("The real run could not start"), errorText(answer->error));
        case RealAnswer::State::tooLong:
            return tr("This job would take about %1. Open Answers to run all or part of it.")
                .arg(briefSeconds(expectedSeconds(answer->job)));
        case RealAnswer::State::done:
            break;
    }
    const Run& run = *answer->job.real.run;
    if (!run.complete()) return labelled(tr("The real run did not finish"), messageText(run.failure));
    // A busy computer is the usual reason for a measured curve far below the simulated one.
    const std::optional<ThreeAnswers>& three = answer->job.answers;
    if (!three || !three->real || !three->offCore || *three->offCore <= 0.2 * three->real->work) return {};
    return tr("The threads waited for a core %1 of the time.").arg(percentText(100 * *three->offCore / three->real->work, 0));
}

bool RealRunPanel::isWatched() const { return studio_->view().run() && studio_->view().run()->world == WorldKind::real; }

void RealRunPanel::switchRuns() {
    if (isWatched()) {
        if (const RunEntry* entry = studio_->simulated()) studio_->showRun(entry->serial);
        return;
    }
    studio_->real().watch();
    if (studio_->real().running()) return;
    studio_->playback().toStart();
    studio_->playback().setPlaying(true);
}

void RealRunPanel::refresh() {
    const RealAnswerPtr answer = studio_->real().answer();
    const RunPtr run = answer ? answer->job.real.run : nullptr;
    details_->setVisible(answer != nullptr);
    watch_->setVisible(run != nullptr);
    watch_->setText(isWatched() ? tr("Back to the scenario's cluster") : tr("Watch the threads work"));
    status_->setText(statusOf(answer.get()));
    status_->setVisible(!status_->text().isEmpty());
    images_->setAnswer(answer);
    images_->setVisible(run && answer->job.calibration.images > 0);
    const RunEntry* measured = run ? studio_->runs().byRun(run) : nullptr;
    const bool hasCurves = measured != nullptr && answer->simulatedDigest;
    chart_->setVisible(hasCurves);
    note_->setVisible(hasCurves);
    if (!hasCurves) return;
    const auto threads = static_cast<int>(run->scenario->platform->totalCores());
    ThroughputChart::Curve real{tr("Measured"), measured->digest->rate.points};
    ThroughputChart::Curve simulated{tr("This computer, simulated"), answer->simulatedDigest->rate.points};
    // A shortened run recognises fewer images than its tasks state.
    const double stated = measured->digest->rate.images;
    if (stated > 0)
        for (Series* points : {&real.points, &simulated.points})
            for (double& value : points->value) value *= static_cast<double>(answer->job.calibration.images) / stated;
    chart_->setCurves(stated > 0 ? tr("Images per second on %n thread(s)", nullptr, threads)
                                 : tr("Tasks per second on %n thread(s)", nullptr, threads),
                      std::move(real), std::move(simulated));
}

}  // namespace loom
