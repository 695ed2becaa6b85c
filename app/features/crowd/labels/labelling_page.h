// The cheapest configuration that labels items accurately enough and on time, among all that were tried.
#pragma once

#include "app/features/studies/study_page.h"

namespace loom {

class FrontierChart;
class LabellingPlanStudy;
class StudyForm;

class LabellingPage : public StudyPage {
    Q_OBJECT

public:
    explicit LabellingPage(Studio* studio);

private:
    void showAnswer() override;
    [[nodiscard]] Report report() const override;
    [[nodiscard]] Headline obstacle() const override;
    void fillForm();
    void select(int way);
    void watchSelected();

    LabellingPlanStudy* study_;
    StudyForm* form_;
    FrontierChart* chart_;
    QAction *watch_ = nullptr, *open_ = nullptr;
    std::size_t selected_ = 0;  // index of a configuration; 0 is the best
};

}  // namespace loom
