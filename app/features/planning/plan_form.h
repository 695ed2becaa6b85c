// The planner's inputs.
#pragma once

#include <vector>

#include <QWidget>

#include "app/features/planning/plan_question.h"
#include "core/base/function.h"

class QComboBox;
class QFormLayout;
class QLabel;

namespace loom {

class FieldEdit;
class Planner;
class QuantityEdit;

class PlanForm : public QWidget {
    Q_OBJECT

public:
    explicit PlanForm(Planner* planner);

    void refresh();

private:
    using Refresher = Function<void(const PlanInputs&)>;

    QuantityEdit* addNumber(const char* name, const QString& label, const NumberRange& range, double PlanInputs::*number);
    void showRowWhile(QWidget* field, const Function<bool(const PlanInputs&)>& shown);
    FieldEdit* addTextField(const char* name, const QString& label);
    // Gives the field one label for answers that count nights and another for those that count runs.
    void nameByRuns(QWidget* field, const QString& ofNights, const QString& ofRuns);
    void rename(QWidget* field, const QString& label);
    void addTimes();
    void addGoals();
    void addObjective();
    void addPrice();
    void addNodeSize();
    void addSchedulers();
    void addAxis(const QString& name, const QString& label, PlanAxis PlanInputs::*axis);
    void showMistakes();
    void listNumbers(QComboBox* combo, bool optional) const;

    Planner* planner_;
    QFormLayout* form_;
    QLabel *job_, *mistakes_;
    std::vector<Refresher> refreshers_;
    PlanBasisPtr shownBasis_;
};

}  // namespace loom
