#include "app/pages/answers/answers_wording.h"

#include "app/frame/feature.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"

namespace loom {

namespace {

QString onScale(double seconds, const ShownScale& scale) { return toQString(scale.text(scale.round(seconds))); }

class CommandWording final : public AnswersWording {
    Q_DECLARE_TR_FUNCTIONS(CommandWording)

public:
    [[nodiscard]] bool canSpin() const override { return false; }
    // These times include how the workers slow each other, so one worker may need less than their sum.
    [[nodiscard]] AnswerLine formulaLine(const Scenario&) const override {
        return {AnswerLine::Kind::formula, tr("Formula"), QStringLiteral("Σ t"), tr("the sum of the times on these workers")};
    }
    [[nodiscard]] QString calibratedSimulation() const override { return tr("with the times of the sample"); }
    [[nodiscard]] QString plannedCalibration() const override {
        return tr("The formula and the simulation use the times of the sample. A measurement runs the command for every input.");
    }
    [[nodiscard]] QString calibration(const RealAnswer&) const override {
        return tr("The formula and the simulation use the times of the earlier sample, and nothing of this run.");
    }
    [[nodiscard]] Headline stepToReal(const AnswerStep& step, const ThreeAnswers& answers,
                                      const ShownScale& scale) const override {
        Headline words = AnswersWording::stepToReal(step, answers, scale);
        if (step.cause == StepCause::work)
            words.text = step.shown > 0 ? tr("Inputs took longer than the sample predicted.")
                                        : tr("Inputs were faster than the sample predicted.");
        return words;
    }
};

}  // namespace

bool AnswersWording::hasKernel() const { return true; }

QString AnswersWording::workers(int count) const { return tr("%Ln worker(s)", nullptr, count); }

QStringList AnswersWording::jobSize(const ThreeAnswers& answers) const {
    return {tr("%Ln task(s)", nullptr, static_cast<int>(answers.tasks)), workers(static_cast<int>(answers.simulated.cores))};
}

AnswerLine AnswersWording::formulaLine(const Scenario&) const {
    return {AnswerLine::Kind::formula, tr("Formula"), QStringLiteral("Σ(t + c) + r"), tr("one task after the other")};
}

QString AnswersWording::calibratedSimulation() const { return tr("with the times of tasks alone"); }

QString AnswersWording::assumptions() const {
    return tr("A worker is one core. The formula takes each task on the node that is fastest for it.");
}

QString AnswersWording::plannedCalibration() const {
    return tr(
        "A measurement first times a sample of the work alone. The formula and the simulation then use those times and this "
        "computer's workers instead of the scenario's cluster.");
}

QString AnswersWording::calibration(const RealAnswer& real) const {
    const Calibration& calibration = real.job.calibration;
    if (calibration.sample == Calibration::Sample::savedRun) {
        if (real.job.real.run->cpuSeconds <= 0)
            return tr("The formula and the simulation use the durations of the tasks in the saved run.");
        return tr(
            "The saved run states what one worker alone needed. Formula and simulation divide that time among the tasks by their "
            "durations.");
    }
    const auto size = static_cast<int>(calibration.sampleSize);
    const QString each = briefSeconds(calibration.secondsEach);
    QString text = tr("Each task spins for a stated processor time.");
    if (calibration.sample == Calibration::Sample::images)
        text = tr("First, %Ln image(s) ran alone: %1 of processor time each.", nullptr, size).arg(each);
    if (calibration.sample == Calibration::Sample::products)
        text = tr("First, %Ln matrix product(s) ran alone: %1 of processor time each.", nullptr, size).arg(each);
    text = joinedSentences({text, tr("The formula and the simulation use that time.")});
    if (shortening(real).isEmpty()) return text + '\n' + tr("No task is shortened for any of the answers.");
    if (real.oneIn > 1)
        return text + '\n' +
               tr("For all three alike: %1. Data, release times and node failures are scaled with it.").arg(shortening(real));
    return text + '\n' +
           tr("For all three alike, by the limit of the scenario's kernel: %1. Releases and failures keep their times.")
               .arg(shortening(real));
}

QString AnswersWording::onCluster() const { return tr("On the scenario's cluster, the stated work takes %1."); }

QString AnswersWording::checkedResult(const RealAnswer&) const { return {}; }

QString AnswersWording::shortening(const RealAnswer& real) const {
    const double share = real.job.real.shareOfWork;
    if (share > 0 && share < 1) return tr("every task shortened to %1 %").arg(toQString(formatNumber(share * 100, 3)));
    return real.oneIn > 1 ? tr("1 image in %1").arg(countText(real.oneIn)) : QString();
}

QString AnswersWording::offerToShorten(const RealAnswer& real) const {
    return real.job.calibration.images > 0 ? tr("Take 1 image in %1 for all three") : tr("Take 1/%1 of each task for all three");
}

Headline AnswersWording::stepToSimulation(const AnswerStep& step, const ThreeAnswers& answers, const ShownScale& scale) const {
    const QString title = simulationStepTitle(step, answers), after = onScale(step.after, scale);
    if (step.cause == StepCause::rest) return {title};
    if (step.cause == StepCause::transfers) return {title, tr("They count only where a worker waits for one.")};
    if (step.cause == StepCause::sharing) return {title, tr("The formula runs one task at a time.")};
    if (step.cause == StepCause::work)
        return {title, tr("%1 of work in all; the formula counts %2.").arg(after, onScale(step.before, scale))};
    return {title, tr("%1 in all, over %Ln worker(s).", nullptr, static_cast<int>(answers.simulated.cores)).arg(after)};
}

QString AnswersWording::realStepTitle(const AnswerStep& step, const ThreeAnswers& answers) const {
    const bool more = step.shown > 0;
    switch (step.cause) {
        case StepCause::offCore:
            return tr("Tasks spent time without a core.");
        case StepCause::work:
            return more ? tr("Tasks took longer than alone.") : tr("Tasks were faster than alone.");
        case StepCause::lost:
            return more ? tr("More work was wasted.") : tr("Less work was wasted.");
        case StepCause::down:
            return more ? tr("Workers were down for longer.") : tr("Workers were down for less time.");
        case StepCause::inputs:
            return more ? tr("Workers waited longer for inputs.") : tr("Workers waited less for inputs.");
        case StepCause::waiting:
            return more ? tr("Workers waited longer between tasks.") : tr("Workers waited less between tasks.");
        case StepCause::finished:
            return more ? tr("Workers were idle for longer at the end.") : tr("Workers finished closer together.");
        default:
            return simulationStepTitle(step, answers);
    }
}

QString AnswersWording::simulationStepTitle(const AnswerStep& step, const ThreeAnswers& answers) {
    switch (step.cause) {
        case StepCause::transfers:
            return tr("Transfers do not simply add up.");
        case StepCause::sharing:
            return tr("%1 workers share the work.").arg(countText(answers.simulated.cores));
        case StepCause::work:
            return step.shown > 0 ? tr("Tasks take longer than at full speed.")
                                  : tr("Tasks take less time than the formula assumes.");
        case StepCause::programs:
            return tr("Programs take cores, too.");
        case StepCause::lost:
            return tr("Some work is wasted.");
        case StepCause::down:
            return tr("Workers are down.");
        case StepCause::inputs:
            return tr("Workers wait for the inputs of tasks.");
        case StepCause::waiting:
            return tr("Workers wait for their next task.");
        case StepCause::finished:
            return tr("Some workers have nothing left to do.");
        default:
            return tr("Smaller differences.");
    }
}

Headline AnswersWording::stepToReal(const AnswerStep& step, const ThreeAnswers& answers, const ShownScale& scale) const {
    const QString title = realStepTitle(step, answers), after = onScale(step.after, scale);
    if (step.cause == StepCause::rest) return {title};
    if (step.cause == StepCause::offCore)
        return {title, tr("Together they lasted %1 longer than their processor time.").arg(after)};
    return {title, tr("%1 in all, against %2 in the simulation.").arg(after, onScale(step.before, scale))};
}

const AnswersWording& answersWordingOf(const Run* simulated) {
    static const AnswersWording ofTasks;
    static const CommandWording ofCommands;
    const AnswersWording* own = simulated != nullptr ? askFeatures(&Feature::answersWording, *simulated->scenario) : nullptr;
    if (own != nullptr) return *own;
    return simulated != nullptr && runsCommand(simulated->scenario->file) ? ofCommands : ofTasks;
}

}  // namespace loom
