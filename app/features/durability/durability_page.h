// The probability of data loss, for several replication and erasure-coding layouts.
#pragma once

#include "app/features/studies/study_page.h"

namespace loom {

class DurabilityStudy;
class NinesChart;
class StudyForm;
struct LayoutComparison;
struct NinesFigure;

class DurabilityPage : public StudyPage {
    Q_OBJECT

public:
    explicit DurabilityPage(Studio* studio);

private:
    void showAnswer() override;
    [[nodiscard]] Report report() const override;
    void fillForm();
    [[nodiscard]] static NinesFigure ninesFigure(const LayoutComparison& comparison);

    DurabilityStudy* study_;
    StudyForm* form_;
    QLabel* notes_;
    NinesChart* chart_;
    QAction* reset_ = nullptr;
};

}  // namespace loom
