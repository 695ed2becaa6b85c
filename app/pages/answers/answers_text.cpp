#include "app/pages/answers/answers_text.h"

#include <algorithm>
#include <cmath>

#include <QCoreApplication>
#include <QLocale>
#include <QThread>

#include "app/text/headline.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/system_text.h"
#include "app/text/text.h"
#include "core/results/prediction/three_answers.h"
#include "core/scenario/workload/measured_model.h"
#include "core/systems/system.h"

namespace loom {

namespace {

Headline systemAnswers(const Run& run) {
    const double end = run.trace->end().seconds();
    const QString detail = AnswersText::tr("The system %1 is only simulated. Watch shows its formulas beside its metrics.")
                               .arg(toQString(run.scenario->file.system->name));
    const std::optional<double> formula = run.scenario->system->expected("makespan");
    if (formula && quantityText(*formula, Dimension::time) == quantityText(end, Dimension::time))
        return {AnswersText::tr("The formula and the simulation both say %1.").arg(briefSeconds(end)), detail};
    if (formula)
        return {AnswersText::tr("The formula says %1, the simulation %2.")
                    .arg(briefSeconds(*formula, end), briefSeconds(end, *formula)),
                detail};
    return {AnswersText::tr("The simulation says %1.").arg(briefSeconds(end)), detail};
}

// Latencies count only the answered requests. `real` may be null.
QString failedRequestsSentence(const Run& simulated, const Run* real) {
    const auto failedIn = [](const Run* run) { return run ? figureValue(run->systemFigures, "failedRequests").value_or(0) : 0; };
    if (failedIn(&simulated) + failedIn(real) == 0) return {};
    const QString count = toQString(formatNumber(failedIn(&simulated), 15));
    return real == nullptr ? AnswersText::tr("Failed requests are left out: %1 in the simulation.").arg(count)
                           : AnswersText::tr("Failed requests are left out: %1 in the simulation, and %2 in the real run.")
                                 .arg(count, toQString(formatNumber(failedIn(real), 15)));
}

QString errorOfSample(const ScenarioFile& file) {
    const double error = hasMeasuredTimes(file) ? errorOfMeanTime(file) : 0;
    return error > 0 ? AnswersText::tr("The sample's mean time may be off by %1 %.").arg(toQString(formatNumber(100 * error, 2)))
                     : QString();
}

// For a load that queueing formulas do not describe, such as an overload or a backlog. `real` may be null.
Headline latenciesWithoutFormula(const Run& simulated, const Run* real) {
    const QString failed = failedRequestsSentence(simulated, real);
    if (figureValue(simulated.systemFigures, "requests").value_or(0) == 0)
        return {AnswersText::tr("No request is answered in the simulation."), failed};
    const QString latency = briefSeconds(answerTimeOf(simulated).makespan);
    return {real == nullptr ? AnswersText::tr("The simulation says %1.").arg(latency)
                            : AnswersText::tr("The simulation says %1, this computer needed %2.")
                                  .arg(latency, briefSeconds(answerTimeOf(*real).makespan)),
            joinedSentences({AnswersText::tr("This is the mean latency, which no formula gives for such a load."), failed})};
}

}  // namespace

std::uint32_t suggestedOneIn(const RealAnswer& tooLong) {
    return static_cast<std::uint32_t>(
        std::min(1e9, tooLong.oneIn * std::pow(10, std::ceil(std::log10(expectedSeconds(tooLong.job) / 30)))));
}

AnswersText::AnswersText(const Run& simulated, const AnswersOverview& overview, const RealAnswer* real)
    : wording_(answersWordingOf(&simulated)),
      simulated_(simulated),
      overview_(overview),
      real_(real),
      calibrated_(real != nullptr && real->job.answers) {
    const std::optional<ThreeAnswers>& answers = calibrated_ ? real->job.answers : overview.modelled;
    answers_ = answers ? &*answers : nullptr;
    if (answers) shown_ = roundAnswers(*answers);
}

QString AnswersText::figure(std::int64_t lastDigits) const { return toQString(shown_.scale.text(lastDigits)); }

bool AnswersText::spinWouldFit() const {
    return is(RealAnswer::State::failed) && !overview_.refusal && wording_.canSpin() &&
           simulated_.scenario->file.real.kernel != RealSpec().kernel;
}

QString AnswersText::jobText() const {
    if (answers_ == nullptr) return {};
    QStringList parts = wording_.jobSize(*answers_);
    if (const Scenario& scenario = *simulated_.scenario; !scenario.system && scenario.file.of<MeasuredModel>().items > 0)
        parts.prepend(tr("%1 inputs").arg(countText(itemsOfTasks(*scenario.graph))));
    if (!calibrated_) return tr("Both use the scenario's cluster: %1.").arg(listed(parts));
    const Calibration& calibration = real_->job.calibration;
    if (calibration.images > 0) {
        parts.prepend(tr("%Ln image(s)", nullptr, static_cast<int>(calibration.images)));
        parts << tr("%1 per image").arg(briefSeconds(calibration.secondsEach));
    }
    if (const QString shortening = wording_.shortening(*real_); !shortening.isEmpty()) parts << shortening;
    return tr("All three answer the same job: %1.").arg(listed(parts));
}

Headline AnswersText::sentence() const {
    if (is(RealAnswer::State::tooLong))
        return {tr("This job takes about %1 on this computer. Run it?")
                    .arg(calibrated_ ? figure(shown_.scale.round(expectedSeconds(real_->job)))
                                     : briefSeconds(expectedSeconds(real_->job))),
                jobText()};
    const Run* measured = is(RealAnswer::State::done) && real_->job.real.run->complete() ? real_->job.real.run.get() : nullptr;
    const Run& simulated = real_ != nullptr && real_->job.simulated ? *real_->job.simulated : simulated_;
    const QString failed = failedRequestsSentence(simulated, measured);
    if (answers_ == nullptr) {
        if (isOfRequests(*simulated.scenario) && simulated.complete() && !overview_.refusal)
            return latenciesWithoutFormula(simulated, measured);
        if (simulated_.scenario->graph->taskCount() == 0)
            return {tr("This scenario has programs but no tasks."),
                    tr("The three answers compare how long a job of tasks takes.")};
        if (simulated_.scenario->system && simulated_.complete()) return systemAnswers(simulated_);
        if (simulated_.complete()) return {tr("The formula has no finite value for this job.")};
        return {tr("The simulation does not finish, so there is nothing to compare."), messageText(simulated_.failure)};
    }
    if (!shown_.real)
        return {tr("The formula says %1, the simulation %2.").arg(figure(shown_.formula), figure(shown_.simulation)),
                joinedSentences({jobText(), failed, errorOfSample(simulated_.scenario->file)})};
    const QString pattern = real_->at.isValid() ? tr("The simulation says %1, this computer needed %2.")
                                                : tr("The simulation says %1, the saved run needed %2.");
    QString text = pattern.arg(figure(shown_.simulation), figure(*shown_.real));
    // A step is named when it makes up most of a difference of over 5 %.
    const auto gap = static_cast<double>(*shown_.real - shown_.simulation);
    if (std::abs(gap) > 0.05 * static_cast<double>(shown_.simulation)) {
        const auto share = [&](const AnswerStep& step) { return static_cast<double>(step.shown) / gap; };
        const AnswerStep largest = std::ranges::max(shown_.toReal, {}, share);
        if (share(largest) > 0.5 && largest.cause != StepCause::rest)
            text = joinedSentences({text, wording_.stepToReal(largest, *answers_, shown_.scale).text});
    }
    if (const KernelResults& results = real_->job.real.results; !results.files.empty() && !simulated_.scenario->system)
        return {tr("%1, in %2.").arg(messageText(results.summary), figure(*shown_.real)),
                joinedSentences({text, errorOfSample(simulated_.scenario->file)})};
    return {text, joinedSentences({jobText(), wording_.checkedResult(*real_), failed})};
}

QString AnswersText::whyMissing() const {
    if (is(RealAnswer::State::calibrating)) return tr("Timing a sample of the work alone…");
    if (is(RealAnswer::State::running)) return tr("Running on this computer…");
    if (is(RealAnswer::State::done)) {
        const Run& run = *real_->job.real.run;
        if (run.complete() && isOfRequests(*run.scenario))
            return tr("Its mean latency was %1.").arg(briefSeconds(answerTimeOf(run).makespan));
        if (run.complete()) return tr("It has ended, but there is no simulation to compare it with.");
        return labelled(tr("It did not finish"), messageText(run.failure));
    }
    if (overview_.refusal) return labelled(tr("It cannot run for real"), messageText(overview_.refusal->cause));
    if (!is(RealAnswer::State::failed)) return tr("Not measured yet");
    const QString cause = labelled(tr("It could not start"), errorText(real_->error));
    return spinWouldFit() ? cause + '\n' + tr("The kernel Spin fits this job and needs no files.") : cause;
}

// Names the task that was delayed most, if by more than a twentieth of the run.
QString AnswersText::realDetail(int workers) const {
    if (!wording_.threads().isEmpty()) return wording_.threads();
    const std::vector<double>&measured = real_->job.real.taskSeconds, &alone = real_->job.calibration.taskSeconds;
    double longest = answers_->real->makespan / 20;
    TaskId delayed;
    for (std::size_t task = 0; task < std::min(measured.size(), alone.size()); ++task) {
        if (measured[task] - alone[task] <= longest) continue;
        longest = measured[task] - alone[task];
        delayed = TaskId(task);
    }
    if (!delayed.valid()) return tr("on %Ln thread(s)", nullptr, workers);
    return tr("delayed most: %1, by %2")
        .arg(toQString(real_->job.real.run->scenario->graph->name(delayed)), figure(shown_.scale.round(longest)));
}

std::vector<AnswerLine> AnswersText::lines() const {
    using enum AnswerLine::Kind;
    std::vector<AnswerLine> lines;
    std::int64_t level = 0;
    const auto seconds = [&] { return static_cast<double>(level) * shown_.scale.lastDigit; };
    const auto addAnswer = [&](AnswerLine line, std::int64_t value) {
        level = value;
        line.value = figure(value);
        line.to = seconds();
        lines.push_back(std::move(line));
    };
    const auto addSteps = [&](const std::vector<AnswerStep>& steps, auto describe) {
        for (const AnswerStep& each : steps) {
            const Headline words = (wording_.*describe)(each, *answers_, shown_.scale);
            const double from = seconds();
            level += each.shown;
            lines.push_back(
                {step, words.text, {}, words.detail, (each.shown < 0 ? "− " : "+ ") + figure(each.shown), from, seconds()});
        }
    };
    const int workers = answers_ != nullptr ? static_cast<int>(answers_->simulated.cores) : 0;
    if (answers_ != nullptr) {
        addAnswer(
            wording_.formulaLine(calibrated_ && real_->job.simulated ? *real_->job.simulated->scenario : *simulated_.scenario),
            shown_.formula);
        addSteps(shown_.toSimulation, &AnswersWording::stepToSimulation);
        addAnswer({simulation, tr("Simulation"), wording_.workers(workers),
                   calibrated_ ? wording_.calibratedSimulation() : tr("on the scenario's cluster")},
                  shown_.simulation);
        addSteps(shown_.toReal, &AnswersWording::stepToReal);
    }
    if (shown_.real)
        addAnswer({real, tr("Real run"), real_->at.isValid() ? tr("measured") : tr("saved"), realDetail(workers)}, *shown_.real);
    else
        lines.push_back({missing, tr("Real run"), tr("this computer"), whyMissing()});
    return lines;
}

QString AnswersText::whySameJob() const { return calibrated_ ? wording_.calibration(*real_) : wording_.plannedCalibration(); }

QString AnswersText::leftOut() const {
    QString text = calibrated_ ? QString() : wording_.assumptions();
    if (const double recorded = simulated_.scenario->recordedMakespan.value_or(0); recorded > 0)
        text = joinedSentences({text, tr("The workload's file records %1 on its own machines.").arg(briefSeconds(recorded))});
    if (!calibrated_) return joinedSentences({text, overview_.againstRecord});
    if (!real_->at.isValid())
        text = joinedSentences({text, tr("A saved run keeps neither processor times nor images.")});
    else if (real_->isEnlarged)
        text = joinedSentences({text, tr("This job has more images than the scenario, so that it could be watched.")});
    else if (overview_.modelled)
        text = joinedSentences({text, wording_.onCluster().arg(briefSeconds(overview_.modelled->simulated.makespan))});
    constexpr std::size_t kNamedFailures = 3;
    if (const KernelResults& results = real_->job.real.results; !results.runs.empty())
        for (const UnreadableImage& each :
             std::span(results.unreadable).first(std::min(kNamedFailures, results.unreadable.size())))
            text = labelled(toQString(results.fileOf(each.item)), messageText(each.cause)) + '\n' + text;
    for (const Message& note : real_->job.notes) text = joinedSentences({text, messageText(note)});
    return text;
}

QString AnswersText::notice() const {
    if (!is(RealAnswer::State::done) || !real_->at.isValid()) return {};
    const int cores = QThread::idealThreadCount();
    QString when = tr("measured at %1 on %Ln core(s)", nullptr, cores).arg(real_->at.toString(QStringLiteral("HH:mm")));
    if (real_->job.load <= cores) return when;
    return listed({when, tr("this computer was busy: load average %1").arg(QLocale().toString(real_->job.load, 'f', 1))});
}

}  // namespace loom
