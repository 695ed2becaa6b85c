// Which GPUs, and how many, serve a model within its latency goals, and how near to saturation they are.
#pragma once

#include "app/features/serving/serving_plan_study.h"
#include "app/features/studies/study_page.h"

namespace loom {

class LoadChart;
class StudyForm;

class SizingPage : public StudyPage {
    Q_OBJECT

public:
    explicit SizingPage(Studio* studio);

private:
    void showAnswer() override;
    [[nodiscard]] Report report() const override;
    [[nodiscard]] Headline obstacle() const override;
    QWidget* makeFitPanel();
    QWidget* makeVllmPanel();
    void fillForm();
    void showSizing();

    ServingPlanStudy* study_;
    StudyForm* form_;
    LoadChart* chart_;
    QAction* watch_ = nullptr;
    std::shared_ptr<const Sizing> sizing_;  // the answer that is shown
    std::size_t selected_ = 0;              // among its options
};

}  // namespace loom
