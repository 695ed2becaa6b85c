// How many GPUs a transformer needs: the question, and its answer, which is found in the background.
#pragma once

#include <memory>

#include "app/features/planning/scenario_study.h"
#include "sim/features/training/plan/training_levers.h"
#include "sim/features/training/plan/training_messages.h"
#include "sim/features/training/plan/training_tables.h"

namespace loom {

using TrainingPlanPtr = std::shared_ptr<const TrainingPlan>;

class TrainingPlanStudy : public ScenarioStudy {
    Q_OBJECT

public:
    // Beside the members of the scenario's key `plan`: three parameters of the workload, and one of the platform.
    static constexpr const char *kModel = "model", *kWeights = "weights", *kTokens = "tokens", *kGpu = "gpu";

    explicit TrainingPlanStudy(Studio* studio);

    [[nodiscard]] QString wrongIn(const QString& key, const QString& text) const override;
    // The `clusterloom plan` that asks the same question.
    [[nodiscard]] QString command() const;

    // Null after an error.
    [[nodiscard]] TrainingPlanPtr plan() const { return error() ? nullptr : plan_; }
    [[nodiscard]] const Messages& warnings() const { return warnings_; }
    [[nodiscard]] bool hasAnswer() const override { return plan() != nullptr; }
    // Simulates an option of the plan in Watch.
    void watch(const TrainingOption& option);

private:
    [[nodiscard]] QString valueIn(const ScenarioFile& scenario, const QString& key) const override;
    void setValue(ScenarioFile& scenario, const QString& key, const QString& text) const override;
    [[nodiscard]] Work work() override;

    TrainingPlanPtr plan_;
    Messages warnings_;  // about the question that plan_ answers
};

}  // namespace loom
