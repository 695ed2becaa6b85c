#include "app/features/planning/plan_sentence.h"

#include <QComboBox>

#include "app/features/planning/page/question_bar.h"
#include "app/features/planning/plan_labels.h"
#include "app/features/planning/planner.h"
#include "app/text/text.h"
#include "app/views/form/quantity_edit.h"
#include "sim/features/planning/packing/pod_study.h"
#include "sim/features/planning/words/judged_figure.h"

namespace loom {

PlanSentence::PlanSentence(Planner* planner, QuestionBar* bar)
    : QObject(bar),
      planner_(planner),
      bar_(bar),
      metric_(new QComboBox),
      limit_(new FieldEdit),
      podPrice_(new FieldEdit),
      load_(new QuantityEdit({Dimension::number, 0.01, 100, false, true})) {
    const auto add = [bar](QWidget* field, const char* part, const char* name, const QString& label) {
        field->setObjectName(name);
        field->setAccessibleName(label);
        bar->addPart(part, field);
    };
    add(metric_, "metric", "planMetric", tr("Metric"));
    add(limit_, "limit", "planLimit", tr("Limit"));
    add(load_, "load", "planLoad", tr("Load"));
    add(podPrice_, "podPrice", "planPodPrice", tr("A node-hour costs"));
    limit_->setCheck([this](const QString& text) {
        const PlanAnswerPtr answer = planner_->answer();
        if (!answer || text.trimmed().isEmpty()) return QString();
        const Result<PlanGoal> read =
            parsePlanGoal(goalWithLimit(text), *answer->basis, answer->inputs.starts, answer->question.currency);
        return read ? QString() : messageText(read.error().cause);
    });
    connect(limit_, &FieldEdit::committed, this, [this](const QString& text) {
        if (planner_->answer()) planner_->replaceGoal(text.trimmed().isEmpty() ? std::string() : goalWithLimit(text));
    });
    connect(metric_, &QComboBox::activated, this, [this] {
        if (!planner_->answer()) return;
        PlanGoal other = goal();
        other.measure.name = metric_->currentData().toString().toStdString();
        planner_->replaceGoal(goalText(other, other.limit));
    });
    connect(load_, &QuantityEdit::valueEdited, planner_, &Planner::setDemand);
    podPrice_->setPlaceholderText(tr("unknown"));
    podPrice_->setCheck([](const QString& text) {
        const Result<MoneyAmount> price = parseMoneyAmount(text.toStdString());
        return text.trimmed().isEmpty() || (price && price->amount > 0 && !price->perGpu)
                   ? QString()
                   : tr("Write a price, such as 0.48 EUR.");
    });
    connect(podPrice_, &FieldEdit::committed, planner_, &Planner::setPriceForPods);
}

const PlanGoal& PlanSentence::goal() const { return planner_->answer()->question.goals[chartedGoal(*planner_->answer())]; }

std::string PlanSentence::goalWithLimit(const QString& limit) const {
    return goal().measure.name + " " + goal().sign() + " " + limit.trimmed().toStdString();
}

QString PlanSentence::sentence() const {
    const PlanInputs& inputs = planner_->inputs();
    const PlanBasis& basis = *planner_->basis();
    const PlanGoal* goal = planner_->answer() ? &this->goal() : nullptr;
    const bool isOnClock = inputs.starts && (inputs.deadline == 0 || !PlanLabels::deadlineOnClock(inputs).isEmpty());
    const bool isDeadline =
        goal != nullptr ? goal->isDeadline() && (inputs.deadline > 0 || inputs.goals.empty()) : inputs.deadline > 0;
    const QString end = isOnClock ? tr("finish by {deadline}") : tr("finish within {deadline}");
    QString aim = isDeadline          ? end
                  : goal == nullptr   ? tr("meet the goals")
                  : goal->wantsLess() ? tr("keep the {metric} below {limit}")
                                      : tr("keep the {metric} above {limit}");
    if (!isDeadline && inputs.deadline > 0) aim = tr("%1 and %2").arg(end, aim);
    return (inputs.axis.path == kClusterNodes ? tr("How many {axis} %1%2%3?") : tr("Which {axis} can %1%2%3?"))
        .arg(aim, basis.waits ? tr(" at {load} of today's load") : QString(),
             basis.priced ? QString() : tr(" if a node-hour costs {price}{currency}"));
}

// A limit that is assumed is only a placeholder.
void PlanSentence::showGoal() {
    const PlanAnswer& answer = *planner_->answer();
    const QString value = messageText(planValueText(goal().limit, goal().measure, answer.question));
    limit_->setPlaceholderText(value);
    limit_->setShown(answer.question.assumesGoals ? QString() : value);
    if (metric_->currentData() == toQString(goal().measure.name)) return;
    std::vector<std::string> names{goal().measure.name};
    for (const char* name : {"mean(wait)", "p95(wait)", "max(wait)", "mean(response)", "p95(response)"})
        if (goal().measure.isTime() && answer.basis->isJobQueue && name != names.front()) names.emplace_back(name);
    metric_->clear();
    for (const std::string& name : names) metric_->addItem(messageText(answer.question.titleOf({name})), toQString(name));
}

void PlanSentence::refresh() {
    const PlanBasisPtr basis = planner_->basis();
    bar_->setEnabled(basis || planner_->pods() != nullptr);
    if (const PodStudy* pods = planner_->pods()) {
        podPrice_->setShown(toQString(pods->keys.contains("price") ? pods->keys.at("price") : ""));
        bar_->ask(tr("How many nodes hold these pods if a node-hour costs {podPrice}?"));
    }
    if (!basis) return;
    if (planner_->answer() && planner_->answer()->inputs == planner_->inputs()) showGoal();
    if (const auto* log = std::get_if<FileReference>(&basis->file->workload)) load_->setValue(log->assume.demand.factor);
    bar_->ask(sentence());
}

}  // namespace loom
