#include "app/views/whatif/question_box.h"

#include <QBoxLayout>
#include <QLabel>
#include <QLocale>
#include <QRegularExpression>

#include "app/frame/controls.h"
#include "app/frame/view_hooks.h"
#include "app/session/studio/studio.h"
#include "app/text/marks.h"
#include "app/text/text.h"
#include "core/results/measures/measures.h"
#include "core/systems/system_figures.h"

namespace loom {

namespace {

QString questionMetricTitle(const Scenario& scenario, const std::string& name) {
    if (scenario.system && name.starts_with("system."))
        return messageText(systemFigureTitle(*scenario.system->system, name.substr(name.find('.') + 1)));
    return registryText(toQString(name).replace(QRegularExpression("([A-Z])"), " \\1").toLower().toStdString());
}

QString questionMetricsText(const Run& run) {
    const RunMeasures measures(run);
    QStringList parts;
    for (const std::string& name : run.scenario->file.question->metrics) {
        const Result<MeasureValue> value = measures.value(name);
        parts << (value ? labelled(questionMetricTitle(*run.scenario, name),
                                   toQString(formatMeasure(*value, currencyOfMeasure(*run.scenario, name))))
                        : messageText(value.error().cause));
    }
    return parts.join(QStringLiteral("  ·  "));
}

}  // namespace

QuestionBox::QuestionBox(Studio* studio, QWidget* parent)
    : QWidget(parent),
      studio_(studio),
      metrics_(headingLabel()),
      answer_(plainLabel()),
      description_(mutedLabel()),
      sources_(mutedLabel()),
      job_([this](const QString& text) { metrics_->setText(text); }) {
    metrics_->setObjectName("questionMetrics");
    metrics_->setForegroundRole(QPalette::Link);
    answer_->setObjectName("questionAnswer");
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(3);
    for (QLabel* label : {metrics_, answer_, description_, sources_}) {
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
        column->addWidget(label);
    }
    ViewHooks::attach(this, {.isBusy = [this] { return job_.busy(); }, .finish = [this] { job_.wait(); }});
    connect(&studio->document(), &Document::modelChanged, this, &QuestionBox::showTexts);
    connect(studio, &Studio::digestChanged, this, &QuestionBox::measure);
    connect(studio, &Studio::answersChanged, this, &QuestionBox::measure);
    showTexts();
    measure();
}

void QuestionBox::showTexts() {
    const FilePtr& file = studio_->document().model().file;
    setVisible(file && file->question);
    if (isHidden()) return;
    const ScenarioWords words = wordsIn(*file, QLocale().name().toStdString());
    answer_->setText(words.answer.empty() ? QString()
                                          : labelled(tr("Answer for the original scenario"), toQString(words.answer)));
    description_->setText(toQString(words.description));
    sources_->setText(words.sources.empty() ? QString() : labelled(tr("Sources"), toQString(words.sources)));
}

void QuestionBox::measure() {
    if (isHidden()) return;
    const RunEntry* entry = studio_->runs().bySerial(studio_->runs().current());
    const RunPtr run = entry != nullptr && !studio_->document().problem() ? entry->run : nullptr;
    const bool hasMetrics = run && run->complete() && run->scenario->file.question;
    job_.request([run, hasMetrics](const Progress*) { return hasMetrics ? questionMetricsText(*run) : QString(); }, true);
}

}  // namespace loom
