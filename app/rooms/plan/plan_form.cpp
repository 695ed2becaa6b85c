#include "app/rooms/plan/plan_form.h"

#include <QAbstractItemView>
#include <QComboBox>
#include <QFormLayout>
#include <QLabel>
#include <QTimer>
#include <QToolTip>

#include "app/frame/controls.h"
#include "app/rooms/plan/plan_text.h"
#include "app/session/document/scenario_numbers.h"
#include "app/session/study/planner.h"
#include "app/views/form/quantity_edit.h"
#include "app/views/form/scheduler_names.h"
#include "app/words/marks.h"
#include "app/words/text.h"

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

}  // namespace

PlanForm::PlanForm(Planner* planner)
    : planner_(planner), form_(new QFormLayout(this)), job_(mutedLabel()), mistakes_(warningLabel()) {
    form_->setContentsMargins(14, 10, 12, 4);
    form_->setVerticalSpacing(3);
    form_->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
    form_->addRow(headingLabel(tr("What you know"), 1.2));
    mistakes_->setObjectName("planMistakes");
    auto* lead = new QVBoxLayout;
    for (QLabel* label : {job_, mistakes_}) lead->addWidget(label);
    form_->addRow(lead);
    addNumber("planDeadline", tr("Done within"), kPositiveTime, &PlanInputs::deadline);
    addNumber("planShare", tr("Nights in time"), kPlanShare, &PlanInputs::share);
    addNodeSize();
    addPrice();
    addRule();
    addAxis("planAxis", tr("Vary"), &PlanInputs::axis);
    addAxis("planSecond", tr("And also"), &PlanInputs::second);
    addRule();
    showRowWhile(addNumber("planNodes", tr("Nodes"), kPlanNodes, &PlanInputs::nodes),
                 [](const PlanInputs& inputs) { return inputs.axis.path != kClusterNodes && !inputs.variesPlatform(); });
    showRowWhile(addNumber("planLink", tr("Link"), kPlanBandwidth, &PlanInputs::bandwidth),
                 [](const PlanInputs& inputs) { return inputs.axis.path != kClusterBandwidth && !inputs.variesPlatform(); });
    QuantityEdit* mttf = addNumber("planMttf", tr("A node fails every"), kPositiveTime, &PlanInputs::mttf);
    QuantityEdit* mttr = addNumber("planMttr", tr("Is back after"), kPositiveTime, &PlanInputs::mttr);
    for (QuantityEdit* field : {mttf, mttr}) field->setSpecial(0, tr("never"));
    showRowWhile(mttf, [](const PlanInputs& inputs) { return inputs.axis.path != kClusterMttf; });
    addSchedulers();
    addNumber("planNights", tr("Nights, at most"), kPlanNights, &PlanInputs::mostNights);
    for (FieldEdit* field : findChildren<FieldEdit*>()) connect(field, &FieldEdit::wrongChanged, this, &PlanForm::showMistakes);
    showMistakes();
}

// Beneath the heading: a row that appears further down makes QFormLayout give another row the height of a hidden one.
void PlanForm::showMistakes() {
    QStringList lines;
    for (const FieldEdit* field : findChildren<FieldEdit*>())
        if (!field->wrong().isEmpty()) lines << labelled(field->accessibleName(), field->wrong());
    mistakes_->setText(lines.join('\n'));
    mistakes_->setVisible(!lines.isEmpty());
    if (!lines.isEmpty()) QTimer::singleShot(0, this, &QToolTip::hideText);  // the tip would cover its field, which has moved
}

void PlanForm::refresh() {
    const PlanBasisPtr basis = planner_->basis();
    if (!basis) return;
    job_->setText(PlanText::job(*basis));
    for (const Refresher& each : refreshers_) each(planner_->inputs());
    shownBasis_ = basis;
}

QuantityEdit* PlanForm::numberField(const char* name, const QString& label, const NumberRange& range,
                                    double PlanInputs::*number) {
    auto* field = new QuantityEdit(range);
    field->setObjectName(name);
    field->setAccessibleName(label);
    connect(field, &QuantityEdit::valueEdited, this,
            [this, number](double value) { planner_->edit([&](PlanInputs& inputs) { inputs.*number = value; }); });
    refreshers_.emplace_back([field, number](const PlanInputs& inputs) { field->setValue(inputs.*number); });
    return field;
}

QuantityEdit* PlanForm::addNumber(const char* name, const QString& label, const NumberRange& range, double PlanInputs::*number) {
    QuantityEdit* field = numberField(name, label, range, number);
    form_->addRow(label, field);
    return field;
}

void PlanForm::showRowWhile(QWidget* field, const std::function<bool(const PlanInputs&)>& shown) {
    refreshers_.emplace_back([this, field, shown](const PlanInputs& inputs) { form_->setRowVisible(field, shown(inputs)); });
}

void PlanForm::addRule() {
    auto* rule = new QFrame;
    rule->setFixedHeight(1);
    rule->setBackgroundRole(QPalette::Mid);
    rule->setAutoFillBackground(true);
    form_->addRow(rule);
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
    const QString label = tr("A node-hour costs");
    auto* currency = new FieldEdit;
    currency->setObjectName("planCurrency");
    currency->setAccessibleName(tr("Currency"));
    currency->setMaxLength(6);
    connect(currency, &FieldEdit::committed, this,
            [this](const QString& text) { planner_->edit([&](PlanInputs& inputs) { inputs.currency = text.trimmed(); }); });
    refreshers_.emplace_back([currency](const PlanInputs& inputs) { currency->setShown(inputs.currency); });
    form_->addRow(label, fieldsInARow({numberField("planPrice", label, kPlanPrice, &PlanInputs::price), currency}));
}

void PlanForm::addSchedulers() {
    QComboBox* one = narrowCombo("planScheduler", tr("Scheduler"));
    one->addItem(tr("the scenario's"));
    addSchedulerNames(one);
    connect(one, &QComboBox::activated, this, [this, one](int index) {
        planner_->edit(
            [&](PlanInputs& inputs) { inputs.scheduler = index == 0 ? std::string() : one->itemText(index).toStdString(); });
    });
    auto* several = new FieldEdit;
    several->setObjectName("planSchedulers");
    several->setAccessibleName(tr("Schedulers, with commas between them"));
    several->setToolTip(several->accessibleName());
    several->setCheck([](const QString& text) {
        const auto list = readSchedulerList(text);
        return list ? QString() : registryText(list.error().text());
    });
    connect(several, &FieldEdit::committed, this, [this](const QString& text) {
        planner_->edit([&](PlanInputs& inputs) { inputs.schedulers = *readSchedulerList(text); });
    });
    form_->addRow(tr("Scheduler"), one);
    form_->addRow(several);
    showRowWhile(one, [](const PlanInputs& inputs) { return inputs.axis.path != kPlanScheduler; });
    refreshers_.emplace_back([one, several](const PlanInputs& inputs) {
        one->setCurrentIndex(inputs.scheduler.empty() ? 0 : one->findText(toQString(inputs.scheduler)));
        QStringList names;
        for (const std::string& name : inputs.schedulers) names << toQString(name);
        several->setShown(names.join(", "));
        several->setVisible(inputs.varies(kPlanScheduler));
    });
}

void PlanForm::listNumbers(QComboBox* combo, bool optional) const {
    const ScenarioFile& file = *planner_->basis()->file;
    combo->clear();
    if (optional) combo->addItem(tr("nothing"), QString());
    for (const char* path : {kClusterNodes, kClusterBandwidth, kPlanScheduler, kClusterMttf})
        combo->addItem(PlanText::axisName(path, file), QString(path));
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
    auto* lead = new QLabel(label);
    lead->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Preferred);
    form_->addRow(fieldsInARow({lead, combo}));
    QList<QWidget*> ends;
    for (const auto end : {&PlanAxis::from, &PlanAxis::to}) {
        const QString word = ends.isEmpty() ? tr("from") : tr("to");
        auto* field = new QuantityEdit(kPlanNodes);
        field->setObjectName(name + (ends.isEmpty() ? "From" : "To"));
        field->setAccessibleName(labelled(label, word));
        connect(field, &QuantityEdit::valueEdited, this,
                [this, axis, end](double value) { planner_->edit([&](PlanInputs& inputs) { inputs.*axis.*end = value; }); });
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
        combo->setCurrentIndex(path.empty() ? 0 : combo->findData(toQString(path)));
        range->setVisible(!path.empty() && path != kPlanScheduler);
    });
}

}  // namespace loom
