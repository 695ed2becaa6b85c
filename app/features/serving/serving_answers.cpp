#include "app/features/serving/serving_answers.h"

#include "app/pages/answers/answers_wording.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"
#include "core/features/serving/system/serving_plan.h"

namespace loom {

namespace {

class ServingAnswersWording final : public AnswersWording {
    Q_DECLARE_TR_FUNCTIONS(ServingAnswersWording)

public:
    [[nodiscard]] bool canSpin() const override { return false; }

    [[nodiscard]] QString workers(int count) const override { return tr("%Ln replica(s)", nullptr, count); }

    [[nodiscard]] QStringList jobSize(const ThreeAnswers& answers) const override {
        return {tr("the mean latency of %Ln request(s)", nullptr, static_cast<int>(answers.tasks)),
                workers(static_cast<int>(answers.simulated.cores))};
    }

    [[nodiscard]] AnswerLine formulaLine(const Scenario& scenario) const override {
        const std::vector<ExpectedFigure> laws = scenario.system->laws();
        const ExpectedFigure* law = findExpected(laws, "meanLatency");
        return {AnswerLine::Kind::formula, tr("Formula"), tr("mean latency"),
                law != nullptr ? messageText(law->formula) : QString()};
    }

    [[nodiscard]] QString calibratedSimulation() const override { return tr("calibrated to this computer"); }

    [[nodiscard]] QString assumptions() const override {
        return tr("In the real run, each replica is a thread and each request is an image to classify.");
    }

    [[nodiscard]] QString calibration(const RealAnswer& real) const override {
        const LinearStep& step = static_cast<const ServingPlan&>(*real.job.simulated->scenario->system).setup.step.linear;
        return tr("Before the run, a batch took %1 plus %2 for each image. The formula and the simulation use these times.")
            .arg(briefSeconds(step.base), briefSeconds(step.prefillToken));
    }

    [[nodiscard]] QString onCluster() const override { return tr("On the scenario's cluster, the mean latency is %1."); }

    [[nodiscard]] QString shortening(const RealAnswer& real) const override {
        return real.oneIn > 1 ? tr("the first 1/%1 of the requests").arg(countText(real.oneIn)) : QString();
    }

    [[nodiscard]] QString offerToShorten(const RealAnswer&) const override { return tr("Take the first 1/%1 of the requests"); }

    [[nodiscard]] Headline stepToSimulation(const AnswerStep&, const ThreeAnswers&, const ShownScale&) const override {
        return {tr("What the formula leaves out."), tr("The actual arrivals, the router and failures.")};
    }

    [[nodiscard]] Headline stepToReal(const AnswerStep& step, const ThreeAnswers& answers, const ShownScale&) const override {
        if (step.cause == StepCause::rest) return {tr("Smaller differences.")};
        const double replicas = answers.simulated.cores;
        const QString detail = tr("%1 per request, against %2 in the simulation.")
                                   .arg(briefSeconds(step.after / replicas), briefSeconds(step.before / replicas));
        const bool more = step.shown > 0;
        if (step.cause == StepCause::work) return {more ? tr("Batches took longer.") : tr("Batches were faster."), detail};
        return {more ? tr("Requests queued for longer.") : tr("Requests queued for less time."), detail};
    }
};

}  // namespace

const AnswersWording* servingAnswersWording(const Scenario& scenario) {
    static const ServingAnswersWording wording;
    return servingPlanIn(scenario) != nullptr ? &wording : nullptr;
}

}  // namespace loom
