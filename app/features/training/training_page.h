// How many GPUs train a transformer in time, at what cost, and which term decides.
#pragma once

#include <optional>
#include <vector>

#include "app/features/studies/study_page.h"
#include "app/features/training/training_plan_study.h"

class QComboBox;

namespace loom {

class BandChart;
class ChartBoard;
class StudyForm;

class TrainingPage : public StudyPage {
    Q_OBJECT

public:
    explicit TrainingPage(Studio* studio);

private:
    void showAnswer() override;
    [[nodiscard]] Report report() const override;
    void fillForm();
    void addPanels();
    void showAssumed(const TrainingQuestion& question);
    // The size that is selected, or else the answer. Needs a plan.
    [[nodiscard]] const TrainingOption& option() const;
    void watchOption();

    TrainingPlanStudy* study_;
    StudyForm* form_;
    QComboBox* gpu_ = nullptr;
    QLabel* facts_;
    BandChart* chart_;
    ChartBoard* terms_;
    QAction* watch_ = nullptr;
    TrainingPlanPtr plan_;               // the plan that is shown
    std::vector<TrainingOption> sizes_;  // one for each column of the chart
    std::optional<std::size_t> selected_;
};

}  // namespace loom
