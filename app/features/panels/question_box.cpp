#include "app/features/panels/question_box.h"

#include <QBoxLayout>
#include <QLabel>
#include <QLocale>
#include <QPushButton>
#include <QScrollArea>

#include "app/features/panels/question_chart.h"
#include "app/frame/controls.h"
#include "app/frame/view_hooks.h"
#include "app/session/studio/studio.h"
#include "app/text/marks.h"
#include "app/text/text.h"
#include "app/views/form/scrolled.h"

namespace loom {

QuestionBox::QuestionBox(Studio* studio, QWidget* parent)
    : QWidget(parent),
      studio_(studio),
      chart_(new QuestionChart),
      reveal_(linkButton(tr("Move the slider, or show the answer ›"))),
      metrics_(headingLabel()),
      answer_(plainLabel()),
      description_(mutedLabel()),
      sources_(mutedLabel()),
      job_([this](QuestionCurve measured) { showRun(std::move(measured)); }),
      sweep_([this](const QuestionCurve& swept) {
          QuestionCurve curve = chart_->curve();
          curve.addPointsOf(swept);
          chart_->setCurve(std::move(curve));
      }) {
    chart_->setObjectName("questionChart");
    chart_->setAccessibleName(tr("The result against the slider's value"));
    reveal_->setObjectName("showAnswer");
    metrics_->setObjectName("questionMetrics");
    answer_->setObjectName("questionAnswer");
    auto* texts = new QWidget;
    auto* column = new QVBoxLayout(texts);
    column->setContentsMargins(6, 0, 0, 0);
    column->setSpacing(3);
    for (QLabel* label : {metrics_, answer_, description_, sources_}) {
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
        column->addWidget(label);
    }
    column->insertWidget(1, reveal_, 0, Qt::AlignLeft);
    column->addStretch();
    QScrollArea* beside = squeezable(texts);
    beside->setAccessibleName(tr("Answer and sources"));
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(chart_, 3);
    row->addWidget(beside, 2);
    beside->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    const auto finish = [this] {
        job_.wait();
        sweep_.wait();
    };
    ViewHooks::attach(this, {.isBusy = [this] { return job_.busy() || sweep_.busy(); }, .finish = finish});
    connect(reveal_, &QPushButton::clicked, this, [this] { setRevealed(true); });
    connect(studio, &Studio::opened, this, [this] {
        chart_->setCurve({});
        setRevealed(false);
        measure();
    });
    connect(&studio->document(), &Document::modelChanged, this, &QuestionBox::showTexts);
    connect(studio, &Studio::digestChanged, this, &QuestionBox::measure);
    connect(studio, &Studio::answersChanged, this, &QuestionBox::measure);
    setRevealed(false);
    showTexts();
    measure();
}

void QuestionBox::setRevealed(bool revealed) {
    answer_->setVisible(revealed);
    reveal_->setVisible(!revealed);
    completeCurve();
}

// While the answer is shown, the curve has all values of the question.
void QuestionBox::completeCurve() {
    const FilePtr file = answer_->isHidden() ? nullptr : chart_->curve().scenario;
    if (file && swept_ ? *file == *swept_ : file == swept_) return;
    swept_ = file;
    sweep_.request([file](const Progress* progress) { return file ? sweepQuestion(*file, *progress) : QuestionCurve(); }, true);
}

void QuestionBox::showRun(QuestionCurve measured) {
    metrics_->setText(measured.readings.join(QStringLiteral("  ·  ")));
    if (measured.metrics.empty()) {  // a value that cannot run leaves the other points
        measured.scenario = chart_->curve().scenario;
        measured.metrics = chart_->curve().metrics;
    }
    measured.addPointsOf(chart_->curve());
    chart_->setCurve(std::move(measured));
    completeCurve();
}

void QuestionBox::showTexts() {
    const FilePtr& file = studio_->document().model().file;
    setVisible(file && file->question);
    if (!file || !file->question) return;
    const ScenarioWords words = wordsIn(*file, QLocale().name().toStdString());
    answer_->setText(words.answer.empty() ? QString()
                                          : labelled(tr("Answer for the original scenario"), toQString(words.answer)));
    description_->setText(toQString(words.description));
    sources_->setText(words.sources.empty() ? QString() : labelled(tr("Sources"), toQString(words.sources)));
}

void QuestionBox::measure() {
    if (studio_->document().empty() || !studio_->document().model().file->question) return;
    const RunEntry* entry = studio_->runs().bySerial(studio_->runs().current());
    const RunPtr run = entry != nullptr && !studio_->document().problem() ? entry->run : nullptr;
    const bool hasMetrics =
        run && run->complete() && run->world == WorldKind::simulated && entry->model.file && entry->model.file->question;
    job_.request(
        [run, model = hasMetrics ? entry->model : Model()](const Progress*) {
            return model.file ? measureQuestion(*Document::effectiveOf(model), *run) : QuestionCurve();
        },
        false);
}

}  // namespace loom
