// The texts of the three answers that depend on what runs for real. This class describes tasks that run a kernel; a feature
// with another kind of real run derives from it (Feature::answersWording).
#pragma once

#include <QCoreApplication>

#include "app/session/engine/real_answer.h"
#include "app/text/headline.h"
#include "app/views/answers/bars_layout.h"

namespace loom {

class AnswersWording {
    Q_DECLARE_TR_FUNCTIONS(AnswersWording)

public:
    virtual ~AnswersWording() = default;

    [[nodiscard]] virtual bool hasKernel() const;
    [[nodiscard]] virtual bool canSpin() const { return hasKernel(); }
    [[nodiscard]] virtual QString workers(int count) const;
    // What the real run of so many workers ran on; empty if each has one thread.
    [[nodiscard]] virtual QString threads() const { return {}; }
    [[nodiscard]] virtual QStringList jobSize(const ThreeAnswers& answers) const;
    [[nodiscard]] virtual AnswerLine formulaLine(const Scenario& scenario) const;
    [[nodiscard]] virtual QString calibratedSimulation() const;
    [[nodiscard]] virtual QString assumptions() const;
    // What a measurement will time first, and what it has timed.
    [[nodiscard]] virtual QString plannedCalibration() const;
    [[nodiscard]] virtual QString calibration(const RealAnswer& real) const;
    // %1 stands for the simulation's answer on the scenario's own cluster.
    [[nodiscard]] virtual QString onCluster() const;
    // Empty if the job has no result to check.
    [[nodiscard]] virtual QString checkedResult(const RealAnswer& real) const;
    // How the job was shortened; empty if it runs in full.
    [[nodiscard]] virtual QString shortening(const RealAnswer& real) const;
    // %1 stands for the factor.
    [[nodiscard]] virtual QString offerToShorten(const RealAnswer& real) const;
    [[nodiscard]] virtual Headline stepToSimulation(const AnswerStep& step, const ThreeAnswers& answers,
                                                    const ShownScale& scale) const;
    [[nodiscard]] virtual Headline stepToReal(const AnswerStep& step, const ThreeAnswers& answers, const ShownScale& scale) const;

private:
    static QString simulationStepTitle(const AnswerStep& step, const ThreeAnswers& answers);
    [[nodiscard]] virtual QString realStepTitle(const AnswerStep& step, const ThreeAnswers& answers) const;
};

// The run may be null.
const AnswersWording& answersWordingOf(const Run* simulated);

}  // namespace loom
