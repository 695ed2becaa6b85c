#include "app/features/ranks/rank_traits.h"

#include "app/pages/answers/answers_wording.h"
#include "app/text/job_traits.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/system_text.h"
#include "app/text/text.h"
#include "core/features/ranks/model/rank_job.h"
#include "core/features/ranks/results/rank_answer_model.h"
#include "core/systems/system.h"
#include "sim/features/ranks/real/rank_findings.h"

namespace loom {

namespace {

class RankTraits final : public JobTraits {
    Q_DECLARE_TR_FUNCTIONS(RankTraits)

public:
    RankTraits() {
        hasEdges = false;
        hasThroughput = false;
        hasOwnFormula = true;
        playsVisibleRange = true;  // one step may be a millionth of the run
    }

    [[nodiscard]] QString counted(int tasks) const override { return tr("%Ln rank(s)", nullptr, tasks); }
    [[nodiscard]] QString countTitle() const override { return tr("Number of ranks"); }
    [[nodiscard]] QString selectionHint() const override { return tr("Click a rank to see whom it waits for."); }
    [[nodiscard]] QString noDecision() const override { return tr("The system has recorded no decision about this rank."); }
    [[nodiscard]] QString whyFixed(const SystemJob& job) const override {
        return job.has<RankJob>()
                   ? tr("This job is a program that all ranks run under the system %1. Change it by its parameters or its text.")
                   : tr("This job trains a model, which the system %1 spreads over the cluster. Change it by its parameters.");
    }
    [[nodiscard]] QString whyNoTournament() const override {
        return tr("No scheduler can run ranks, so tick another workflow. The page Compare ranks their systems.");
    }
};

class RankAnswersWording final : public AnswersWording {
    Q_DECLARE_TR_FUNCTIONS(RankAnswersWording)

public:
    [[nodiscard]] bool hasKernel() const override { return false; }

    [[nodiscard]] QString workers(int count) const override { return tr("%Ln rank(s)", nullptr, count); }

    [[nodiscard]] QStringList jobSize(const ThreeAnswers& answers) const override {
        return {workers(static_cast<int>(answers.tasks))};
    }

    [[nodiscard]] AnswerLine formulaLine(const Scenario& scenario) const override {
        constexpr qsizetype kLongestFormula = 22;  // characters that fit beside the bar
        AnswerLine line{AnswerLine::Kind::formula, tr("Formula")};
        for (const ExpectedFigure& law : scenario.system->laws()) {
            if (law.figure.name != "makespan") continue;
            const QString formula = messageText(law.formula);
            line.subtitle = formula.size() <= kLongestFormula ? formula : toQString(scenario.file.system->name);
            line.detail = formula.size() <= kLongestFormula ? registryText(law.source) : formula;
        }
        return line;
    }

    [[nodiscard]] QString calibratedSimulation() const override { return tr("calibrated to this computer"); }

    [[nodiscard]] QString assumptions() const override {
        return tr("The real run is on threads of one computer, without a network.");
    }

    [[nodiscard]] QString plannedCalibration() const override {
        return tr(
            "A measurement first times messages and computation separately. The formula and the simulation then use those values "
            "and this computer's threads instead of the scenario's cluster.");
    }

    [[nodiscard]] QString calibration(const RealAnswer& real) const override {
        if (rankFindingsOf(real.job) == nullptr)
            return tr("The formula and the simulation use the values that the saved run measured.");
        const RankFindings& findings = *rankFindingsOf(real.job);
        const MachineCosts& costs = findings.costs;
        QStringList said;
        if (costs.beta > 0)
            said << tr("First, messages were timed alone: a latency of %1, and %2.")
                        .arg(briefSeconds(costs.alpha), systemAmountText(1 / costs.beta, Dimension::bandwidth));
        if (costs.sample > 0) said << tr("A sample takes %1.").arg(briefSeconds(costs.sample));
        said << tr("The formula and the simulation use these values.");
        if (findings.seconds.size() > 1)
            said << tr("The real run is the median of %1, which took %2 to %3.")
                        .arg(countText(findings.seconds.size()), briefSeconds(findings.seconds.front()),
                             briefSeconds(findings.seconds.back()));
        return joinedSentences(said);
    }

    [[nodiscard]] QString checkedResult(const RealAnswer& real) const override {
        if (rankFindingsOf(real.job) == nullptr) return {};
        const RankFindings& findings = *rankFindingsOf(real.job);
        if (!findings.wrong.empty()) return labelled(tr("A result is wrong"), messageText(findings.wrong));
        if (!findings.learnt)
            return findings.verified.empty() ? QString() : tr("Every rank's result of the collectives is right.");
        const LearntForReal& learnt = *findings.learnt;
        const QString loss = toQString(formatNumber(learnt.loss, 4));
        if (learnt.loss == learnt.simulatedLoss) return tr("The loss ends at %1 in both, to the last bit.").arg(loss);
        return tr("The loss ends at %1; in the simulation at %2.").arg(loss, toQString(formatNumber(learnt.simulatedLoss, 4)));
    }

    [[nodiscard]] QString shortening(const RealAnswer& real) const override {
        return real.oneIn > 1 ? tr("1 step in %1").arg(countText(real.oneIn)) : QString();
    }

    [[nodiscard]] QString offerToShorten(const RealAnswer&) const override { return tr("Take 1 step in %1 for all three"); }

    [[nodiscard]] Headline stepToSimulation(const AnswerStep&, const ThreeAnswers&, const ShownScale&) const override {
        return {tr("What the formula leaves out."), tr("Link contention, late ranks and the interruptions of this run.")};
    }

private:
    [[nodiscard]] QString realStepTitle(const AnswerStep& step, const ThreeAnswers&) const override {
        const bool more = step.shown > 0;
        if (step.cause == StepCause::offCore) return tr("Ranks spent time without a core.");
        if (step.cause == StepCause::work) return more ? tr("Computing took longer.") : tr("Computing was faster.");
        if (step.cause == StepCause::inputs) return more ? tr("Messages took longer.") : tr("Messages were faster.");
        if (step.cause == StepCause::waiting)
            return more ? tr("Ranks waited longer for each other.") : tr("Ranks waited less for each other.");
        return tr("Smaller differences.");
    }
};

}  // namespace

const JobTraits* rankJobTraits(const System& system) {
    static const RankTraits traits;
    return system.family == "ranks" || system.family == "training" ? &traits : nullptr;
}

const AnswersWording* rankAnswersWording(const Scenario& scenario) {
    static const RankAnswersWording wording;
    return isOfRanks(scenario) ? &wording : nullptr;
}

}  // namespace loom
