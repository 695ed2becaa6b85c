#include "app/features/planning/plan_form.h"

#include <cmath>
#include <utility>

#include <QAbstractItemView>
#include <QComboBox>
#include <QFormLayout>
#include <QLabel>

#include "app/features/planning/page/question_bar.h"
#include "app/features/planning/plan_labels.h"
#include "app/features/planning/planner.h"
#include "app/frame/controls.h"
#include "app/session/document/scenario_numbers.h"
#include "app/text/marks.h"
#include "app/text/scheduler_text.h"
#include "app/text/text.h"
#include "app/views/form/quantity_edit.h"
#include "app/views/form/scheduler_names.h"
#include "core/base/function.h"
#include "core/base/join.h"
#include "core/base/typed_text.h"
#include "core/results/measures/metric_title.h"
#include "core/scenario/sites/deployment.h"

namespace loom {

namespace {

QWidget* fieldsInARow(const QList<QWidget*>& fields) {
    auto* row = new QWidget;
    auto* layout = new QHBoxLayout(row);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(4);
    for (QWidget* field : fields) layout->addWidget(field);
    return row;
}

QComboBox* narrowCombo(const QString& name, const QString& label) {
    auto* combo = new QComboBox;
    combo->setObjectName(name);
    combo->setAccessibleName(label);
    combo->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    combo->setMinimumContentsLength(8);
    return combo;
}

// The deadline in seconds, or 0 for none. With a start time, "6:00" is a time of day.
Result<double> readDeadlineField(const QString& text, const PlanInputs& inputs) {
    if (text.trimmed().isEmpty()) return 0.0;
    if (const Result<double> ofDay = parseTimeOfDay(plainTyped(text.trimmed().toStdString())); ofDay && inputs.starts)
        return inputs.starts->until(*ofDay);
    return readField(text, kPositiveTime, inputs.deadline > 0 ? fieldText(inputs.deadline, kPositiveTime) : "1 h");
}

Result<MoneyAmount> readPriceField(const QString& text) {
    if (text.trimmed().isEmpty()) return MoneyAmount{};
    const Result<double> number = readField(text, kPlanPrice);
    if (number) return MoneyAmount{*number};
    const Result<MoneyAmount> money = parseMoneyAmount(text.toStdString());
    return money && money->currency.size() <= 6 ? money : number.error();
}

}  // namespace

PlanForm::PlanForm(Planner* planner, QuestionBar* question)
    : planner_(planner), form_(new QFormLayout), question_(question), job_(mutedLabel()) {
    form_->setVerticalSpacing(3);
    form_->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
    job_->setObjectName("planJob");
    // These stay outside the QFormLayout, which gives wrapped text the wrong height once it has hidden rows.
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(14, 10, 12, 4);
    column->setSpacing(3);
    for (QLabel* label : {headingLabel(tr("What you know"), 1.2), job_}) column->addWidget(label);
    column->addLayout(form_);
    form_->setHorizontalSpacing(6);
    addTimes();
    addGoals();
    addPrice();
    form_->addRow(headingLabel(tr("What to try")));
    addObjective();
    addAxis("planAxis", tr("Vary"), &PlanInputs::axis);
    addAxis("planSecond", tr("And also"), &PlanInputs::second);
    form_->addRow(headingLabel(tr("What is assumed")));
    nameByRuns(addNumber("planShare", tr("Nights on time"), kPlanShare, &PlanInputs::share), tr("Nights on time"),
               tr("Runs within goals"));
    addNodeSize();
    showRowWhile(addNumber("planNodes", tr("Nodes"), kPlanNodes, &PlanInputs::nodes),
                 [](const PlanInputs& inputs) { return inputs.axis.path != kClusterNodes && !inputs.variesPlatform(); });
    showRowWhile(addNumber("planLink", tr("Link"), kPlanBandwidth, &PlanInputs::bandwidth),
                 [](const PlanInputs& inputs) { return inputs.axis.path != kClusterBandwidth && !inputs.variesPlatform(); });
    QuantityEdit* mttf = addNumber("planMttf", tr("A node fails every"), kPositiveTime, &PlanInputs::mttf);
    QuantityEdit* mttr = addNumber("planMttr", tr("Repair time"), kPositiveTime, &PlanInputs::mttr);
    for (QuantityEdit* field : {mttf, mttr}) field->setSpecial(0, tr("never"));
    showRowWhile(mttf, [](const PlanInputs& inputs) { return inputs.axis.path != kClusterMttf; });
    addSchedulers();
    nameByRuns(addNumber("planNights", tr("Runs, at most"), kPlanNights, &PlanInputs::maxNights), tr("Nights, at most"),
               tr("Runs, at most"));
}

void PlanForm::refresh() {
    const PlanBasisPtr basis = planner_->basis();
    if (!basis) return;
    job_->setText(PlanLabels::job(*basis));
    for (const Refresher& each : refreshers_) each(planner_->inputs());
    shownBasis_ = basis;
}

QuantityEdit* PlanForm::addNumber(const char* name, const QString& label, const NumberRange& range, double PlanInputs::*number) {
    auto* field = new QuantityEdit(range);
    field->setObjectName(name);
    field->setAccessibleName(label);
    connect(field, &QuantityEdit::valueEdited, this,
            [this, number](double value) { planner_->edit([&](PlanInputs& inputs) { inputs.*number = value; }); });
    refreshers_.emplace_back([field, number](const PlanInputs& inputs) { field->setValue(inputs.*number); });
    form_->addRow(label, field);
    return field;
}

void PlanForm::showRowWhile(QWidget* field, const Function<bool(const PlanInputs&)>& shown) {
    refreshers_.emplace_back([this, field, shown](const PlanInputs& inputs) { form_->setRowVisible(field, shown(inputs)); });
}

FieldEdit* PlanForm::addTextField(const char* name, const QString& label, const char* part) {
    auto* field = new FieldEdit;
    field->setObjectName(name);
    field->setAccessibleName(label);
    part != nullptr ? question_->addPart(part, field) : form_->addRow(label, field);
    return field;
}

void PlanForm::rename(QWidget* field, const QString& label) {
    field->setAccessibleName(label);
    static_cast<QLabel*>(form_->labelForField(field))->setText(label);
}

void PlanForm::nameByRuns(QWidget* field, const QString& ofNights, const QString& ofRuns) {
    refreshers_.emplace_back([=, this](const PlanInputs& inputs) {
        rename(field, runWordOf(*planner_->basis(), inputs.starts) == RunWord::night ? ofNights : ofRuns);
    });
}

void PlanForm::addTimes() {
    const auto readStart = [](const QString& text) { return parseWallTime(plainTyped(text.trimmed().toStdString())); };
    FieldEdit* starts = addTextField("planStarts", tr("Starts"));
    starts->setPlaceholderText(tr("such as %1").arg("22:00"));
    starts->setCheck([readStart](const QString& text) {
        return text.trimmed().isEmpty() || readStart(text) ? QString() : tr("Write a time of day, such as 22:00.");
    });
    connect(starts, &FieldEdit::committed, this, [this, readStart](const QString& text) {
        planner_->edit([&](PlanInputs& inputs) {
            const Result<WallTime> typed = readStart(text);
            // A new start keeps the deadline's time of day.
            if (typed && inputs.starts && !PlanLabels::deadlineOnClock(inputs).isEmpty())
                inputs.deadline = typed->until(inputs.starts->plus(inputs.deadline).secondsOfDay());
            inputs.starts = typed ? std::optional(*typed) : planner_->basis()->defaults.starts;
        });
    });
    FieldEdit* deadline = addTextField("planDeadline", tr("Deadline"), "deadline");
    deadline->setCheck([this](const QString& text) {
        const Result<double> time = readDeadlineField(text, planner_->inputs());
        return time ? QString() : messageText(time.error().cause);
    });
    connect(deadline, &FieldEdit::committed, this, [this](const QString& text) {
        planner_->edit([&](PlanInputs& inputs) { inputs.deadline = *readDeadlineField(text, inputs); });
    });
    refreshers_.emplace_back([this, starts, deadline](const PlanInputs& inputs) {
        starts->setShown(PlanLabels::start(inputs));
        const QString clock = PlanLabels::deadlineOnClock(inputs);
        deadline->setShown(inputs.deadline == 0 ? QString() : clock.isEmpty() ? PlanLabels::time(inputs.deadline) : clock);
        const PlanAnswerPtr answer = planner_->answer();
        const PlanGoal* assumed = answer ? answer->question.timeGoal() : nullptr;
        deadline->setPlaceholderText(assumed != nullptr ? PlanLabels::time(assumed->limit) : QString());
    });
}

void PlanForm::addGoals() {
    FieldEdit* goals = addTextField("planGoals", tr("Other goals"));
    goals->setPlaceholderText(tr("such as %1").arg("wait < 5 min"));
    goals->setToolTip(tr("Metrics with limits, separated by semicolons: %1").arg("p95(wait) < 10 min; cost <= 50 EUR"));
    goals->setCheck([this](const QString& text) {
        const PlanBasisPtr basis = planner_->basis();
        const PlanInputs& inputs = planner_->inputs();
        for (const std::string& each : basis ? PlanLabels::readGoals(text, *basis) : std::vector<std::string>())
            if (const auto goal =
                    parsePlanGoal(each, *basis, inputs.starts, basis->priced ? basis->currency : inputs.currency.toStdString());
                !goal)
                return messageText(goal.error().cause);
        return QString();
    });
    connect(goals, &FieldEdit::committed, this, [this](const QString& text) {
        const PlanBasisPtr basis = planner_->basis();
        planner_->edit([&](PlanInputs& inputs) {
            inputs.goals = basis ? joinTexts(PlanLabels::readGoals(text, *basis), "; ") : text.trimmed().toStdString();
        });
    });
    refreshers_.emplace_back(
        [this, goals](const PlanInputs& inputs) { goals->setShown(PlanLabels::goalsText(inputs.goals, *planner_->basis())); });
}

void PlanForm::addObjective() {
    QComboBox* combo = narrowCombo("planMinimise", tr("Choose the"));
    combo->addItem(tr("smallest"), QString());
    for (const auto& [text, measure] :
         {std::pair(tr("cheapest"), kPlanCost), {tr("fastest"), kPlanEnd}, {tr("shortest waits"), "p95(wait)"}})
        combo->addItem(text, QString(measure));
    connect(combo, &QComboBox::activated, this, [this, combo] {
        planner_->edit([&](PlanInputs& inputs) { inputs.minimise = combo->currentData().toString().toStdString(); });
    });
    refreshers_.emplace_back([this, combo](const PlanInputs& inputs) {
        combo->setItemData(combo->findText(tr("cheapest")), QString(planner_->basis()->costMeasure(inputs)));
        const QString measure = toQString(inputs.minimise);
        const QString title = messageText(metricTitle(*planner_->basis()->scenario, inputs.minimise));
        if (!measure.isEmpty() && combo->findData(measure) < 0)
            combo->addItem(measure == "nodes" ? tr("fewest nodes") : tr("least %1").arg(title), measure);
        combo->setCurrentIndex(measure.isEmpty() ? 0 : combo->findData(measure));
    });
    form_->addRow(combo->accessibleName(), combo);
}

void PlanForm::addNodeSize() {
    QuantityEdit* cores = addNumber("planCores", tr("Cores of a node"), kPlanCores, &PlanInputs::cores);
    cores->setToolTip(tr("At least as many as the widest task needs"));
    refreshers_.emplace_back([this, cores](const PlanInputs&) {
        NumberRange fitting = kPlanCores;
        fitting.low = planner_->basis()->leastCores;
        cores->setRange(fitting);
    });
    QuantityEdit* memory = addNumber("planMemory", tr("Its memory"), kPlanMemory, &PlanInputs::memory);
    memory->setSpecial(0, tr("unlimited"));
    showRowWhile(cores, [](const PlanInputs& inputs) { return !inputs.variesNode("cores"); });
    showRowWhile(memory,
                 [this](const PlanInputs& inputs) { return planner_->basis()->taskMemory > 0 && !inputs.variesNode("memory"); });
}

void PlanForm::addPrice() {
    FieldEdit* currency = addTextField("planCurrency", tr("Currency"), "currency");
    currency->setMaxLength(6);
    connect(currency, &FieldEdit::committed, this,
            [this](const QString& text) { planner_->edit([&](PlanInputs& inputs) { inputs.currency = text.trimmed(); }); });
    refreshers_.emplace_back([currency](const PlanInputs& inputs) { currency->setShown(inputs.currency); });
    FieldEdit* price = addTextField("planPrice", tr("A node-hour costs"), "price");
    price->setPlaceholderText(tr("unknown"));
    price->setCheck([](const QString& text) {
        const Result<MoneyAmount> money = readPriceField(text);
        return money ? QString() : messageText(money.error().cause);
    });
    connect(price, &FieldEdit::committed, this, [this](const QString& text) {
        planner_->edit([money = *readPriceField(text)](PlanInputs& inputs) {
            inputs.price = money.amount;
            if (!money.currency.empty()) inputs.currency = toQString(money.currency);
        });
    });
    refreshers_.emplace_back([price](const PlanInputs& inputs) {
        price->setShown(inputs.price > 0 ? fieldText(inputs.price, kPlanPrice) : QString());
    });
}

void PlanForm::addSchedulers() {
    QComboBox* one = narrowCombo("planScheduler", tr("Scheduler"));
    one->addItem(tr("the scenario's"));
    addSchedulerNames(one);
    connect(one, &QComboBox::activated, this, [this, one](int index) {
        planner_->edit(
            [&](PlanInputs& inputs) { inputs.scheduler = index == 0 ? std::string() : withSchedulerName(one->itemText(index)); });
    });
    auto* several = new FieldEdit;
    several->setObjectName("planSchedulers");
    several->setAccessibleName(tr("Schedulers, separated by commas"));
    several->setToolTip(several->accessibleName());
    several->setCheck([](const QString& text) {
        const auto list = readSchedulerList(text);
        return list ? QString() : errorText(list.error());
    });
    connect(several, &FieldEdit::committed, this, [this](const QString& text) {
        planner_->edit([&](PlanInputs& inputs) {
            inputs.schedulers = *readSchedulerList(text);
            for (PlanAxis* axis : {&inputs.axis, &inputs.second})
                if (axis->path == kPlanScheduler) axis->listed.clear();
        });
    });
    form_->addRow(tr("Scheduler"), one);
    form_->addRow(several);
    showRowWhile(one, [](const PlanInputs& inputs) { return inputs.axis.path != kPlanScheduler; });
    refreshers_.emplace_back([one, several](const PlanInputs& inputs) {
        one->setCurrentIndex(inputs.scheduler.empty() ? 0 : one->findText(withSchedulerTitles(inputs.scheduler)));
        QStringList names;
        for (const std::string& name : inputs.schedulers) names << withSchedulerTitles(name);
        several->setShown(names.join(", "));
        several->setVisible(inputs.varies(kPlanScheduler));
    });
}

void PlanForm::listNumbers(QComboBox* combo, bool optional) const {
    const PlanBasis& basis = *planner_->basis();
    const ScenarioFile& file = *basis.file;
    combo->clear();
    if (optional) combo->addItem(tr("nothing"), QString());
    for (const char* path : {kClusterNodes, kClusterBandwidth, kPlanScheduler, kClusterMttf})
        combo->addItem(optional ? PlanLabels::axisName(path, basis) : PlanLabels::axisName(path, basis).toLower(), QString(path));
    if (!defaultAxis(kDeploymentPath, planner_->inputs(), *planner_->basis()).path.empty())
        combo->addItem(PlanLabels::axisName(kDeploymentPath, basis), QString(kDeploymentPath));
    if (const std::optional<Axis> choice = usualSystemAxis(*planner_->basis()))
        combo->addItem(PlanLabels::axisName(choice->path, basis), toQString(choice->path));
    addHeading(combo, tr("Numbers of the scenario"));
    for (const ScenarioNumber& number : scenarioNumbers(file))
        if (number.path != "seed" && number.path != "platform.nodes" && number.path != "platform.bandwidth")
            combo->addItem(number.name, toQString(number.path));
    combo->view()->setMinimumWidth(400);
}

void PlanForm::addAxis(const QString& name, const QString& label, PlanAxis PlanInputs::*axis) {
    QComboBox* combo = narrowCombo(name, label);
    connect(combo, &QComboBox::activated, this,
            [this, combo, axis] { planner_->vary(axis, combo->currentData().toString().toStdString()); });
    if (axis == &PlanInputs::axis)
        question_->addPart("axis", combo);
    else
        form_->addRow(label, combo);
    QList<QWidget*> ends;
    for (const auto end : {&PlanAxis::from, &PlanAxis::to}) {
        const QString word = ends.isEmpty() ? tr("from") : tr("to");
        auto* field = new QuantityEdit(kPlanNodes);
        field->setObjectName(name + (ends.isEmpty() ? "From" : "To"));
        field->setAccessibleName(labelled(label, word));
        connect(field, &QuantityEdit::valueEdited, this, [this, axis, end](double value) {
            planner_->edit([&](PlanInputs& inputs) {
                inputs.*axis.*end = value;
                (inputs.*axis).listed.clear();
            });
        });
        refreshers_.emplace_back([field, axis, end](const PlanInputs& inputs) {
            field->setRange((inputs.*axis).range);
            field->setValue(inputs.*axis.*end);
        });
        ends << new QLabel(word) << field;
    }
    QWidget* range = fieldsInARow(ends);
    form_->addRow(range);
    refreshers_.emplace_back([this, combo, range, axis](const PlanInputs& inputs) {
        const std::string path = (inputs.*axis).path;
        if (shownBasis_ != planner_->basis()) listNumbers(combo, axis == &PlanInputs::second);
        if (!path.empty() && combo->findData(toQString(path)) < 0) combo->addItem(toQString(path), toQString(path));
        combo->setCurrentIndex(path.empty() ? 0 : combo->findData(toQString(path)));
        range->setVisible(!path.empty() && path != kPlanScheduler && (inputs.*axis).to > 0);
    });
}

}  // namespace loom
