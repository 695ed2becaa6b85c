// One option of a plan, with its result and cost.
#pragma once

#include <QFrame>

#include "sim/features/planning/words/plan_summary.h"

class QLabel;
class QPushButton;

namespace loom {

class OptionBar;

class OptionCard : public QFrame {
    Q_OBJECT
public:
    // Its buttons are called NAME-watch and NAME-worst.
    explicit OptionCard(const QString& name);

    // `index` gives it the colour of its mark in the chart. A link with an empty text is hidden.
    void setOption(const PlanSummary& summary, const SummaryOption& option, std::size_t index, const QString& watch,
                   const QString& worst);

signals:
    void watched(bool worst);

private:
    QLabel *mark_, *action_, *verdict_, *value_, *metric_, *cost_, *remark_;
    OptionBar* bar_;
    QPushButton *watch_, *worst_;
};

}  // namespace loom
