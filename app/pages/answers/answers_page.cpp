#include "app/pages/answers/answers_page.h"
#include "app/frame/panel_bar.h"

#include <cassert>

#include <QAction>
#include <QBoxLayout>
#include <QFontInfo>
#include <QInputDialog>
#include <QLabel>
#include <QSpinBox>
#include <QToolBar>
#include <climits>

#include "app/frame/controls.h"
#include "app/frame/view_table.h"
#include "app/pages/answers/answers_text.h"
#include "app/pages/answers/feature_answers.h"
#include "app/pages/answers/image_answers.h"
#include "app/pages/answers/real_fields.h"
#include "app/pages/answers/real_schedule.h"
#include "app/session/document/examples.h"
#include "app/session/studio/studio.h"
#include "app/text/text.h"
#include "app/views/answers/answer_bars.h"
#include "app/views/answers/answers_panel.h"
#include "app/views/answers/image_wall.h"
#include "app/views/answers/laws_panel.h"
#include "app/views/form/scrolled.h"
#include "core/base/ranges.h"
#include "core/scenario/workload/measured_model.h"

namespace loom {

AnswersPage::AnswersPage(Studio* studio, QWidget* parent)
    : Page(studio, parent),
      overviewJob_([this](AnswersOverview overview) {
          if (simulated_) overview_ = std::move(overview);
          refresh();
      }),
      bars_(new AnswerBars),
      schedule_(new RealSchedule(studio)),
      images_(new ImageWall),
      sameJob_(mutedLabel()),
      leftOut_(mutedLabel()) {
    makeTools();
    makeBody();
    addPanel("image-answers", [studio] { return makeImageAnswers(studio); });
    addPanel("answer-numbers", [studio] { return new AnswersPanel(studio); });
    addPanel("laws", [studio] { return new LawsPanel(studio); });
    connect(studio, &Studio::answersChanged, this, &AnswersPage::refresh);
    connect(bars_, &AnswerBars::scaleChanged, this, [this] { schedule_->alignWith(bars_->scale()); });
    connect(bars_, &AnswerBars::buttonClicked, this, [this, studio] {
        if (offersSpin_) useKernel(studio->document(), RealSpec().kernel);
        measure();
    });
    connect(bars_, &AnswerBars::opened, this, [this](AnswerLine::Kind kind) {
        if (kind == AnswerLine::Kind::real) return watch_->trigger();
        reveal(kind == AnswerLine::Kind::formula ? "laws" : "answer-numbers");
    });
    showActions();
    showAnswers();
}

void AnswersPage::makeTools() {
    measure_ = addTool("measure", tr("Measure"), [this] { studio().real().running() ? studio().real().stop() : measure(); });
    setPrimary(measure_);
    addToolField(tr("Workers"), workersField(&studio().document()));
    kernel_ = addToolField(tr("Kernel"), kernelField(&studio().document()));
    preprocessing_ = addTool("preprocessing", tr("Preprocessing…"),
                             [this] { askForPreprocessing(&studio().document(), this, [this] { measure(); }); });
    watch_ = addTool("watchReal", tr("Watch the real run"), [this] {
        studio().real().watch();
        emit viewRequested("watch");
    });
    addTool("watchSimulation", tr("Watch the cluster"), [this] { watchSimulation(); });
    addCommandTool("copyAnswers", tr("Copy figure"), "copyFigure");
    runAll_ = addSentenceAction("runWholeJob", tr("Run it"), [this] { measure({real_->oneIn, true}); });
    runPart_ = addSentenceAction("runPartOfJob", tr("Shorten it"), [this] { measure({suggestedOneIn(*real_)}); });
    plan_ = addSentenceAction("planImages", tr("Plan for more images…"), [this] { planImages(); });
    example_ = addSentenceAction("openImageExample", tr("Open the image example"),
                                 [this] { emit openRequested(exampleFiles().filter("/02-image-recognition/")); });
}

void AnswersPage::makeBody() {
    addView("answer-bars", bars_);
    addView("real-schedule", schedule_->timeline());
    addView("images", images_);
    auto* figure = new QWidget;
    auto* stack = new QVBoxLayout(figure);
    stack->setContentsMargins(0, 0, 0, 0);
    stack->setSpacing(0);
    stack->addWidget(bars_, 1);
    stack->addWidget(schedule_);
    QScrollArea* scroll = squeezable(figure);
    scroll->setFocusPolicy(Qt::NoFocus);
    imagesCard_ = cardAround(images_);
    imagesCard_->setFixedWidth(23 * QFontInfo(font()).pixelSize());
    auto* figures = new QHBoxLayout;
    barsCard_ = cardAround(scroll);
    figures->addWidget(barsCard_, 1);
    for (const ViewInfo& part : partsOfPage("answers")) {
        if (!part.make) continue;
        auto* answers = qobject_cast<FeatureAnswers*>(part.make(studio()));
        assert(answers != nullptr);
        addView(part.key, answers);
        figures->addWidget(answers, 1);
        connect(answers, &FeatureAnswers::changed, this, &AnswersPage::refresh);
        ofFeatures_ << answers;
    }
    figures->addWidget(imagesCard_);
    auto* notes = new QHBoxLayout;
    notes->addWidget(makeNote("same-job", sameJob_), 1);
    notes->addWidget(makeNote("left-out", leftOut_), 1);
    auto* body = new QWidget;
    auto* column = new QVBoxLayout(body);
    column->setContentsMargins(16, 8, 16, 6);
    column->setSpacing(10);
    column->addLayout(figures, 1);
    column->addLayout(notes);
    setBody(body);
}

QWidget* AnswersPage::makeNote(const QString& key, QLabel* text) {
    text->setObjectName(key);
    text->setAlignment(Qt::AlignTop);
    text->setMinimumWidth(200);
    text->setTextInteractionFlags(Qt::TextSelectableByMouse);
    auto* note = new QWidget;
    auto* column = new QVBoxLayout(note);
    column->setContentsMargins(15, 9, 15, 9);
    column->addWidget(headingLabel(findView(key)->title()));
    column->addWidget(text, 1);
    return addFoldingView(key, cardAround(note));
}

bool AnswersPage::applyEdits() {
    tools()->findChild<QSpinBox*>()->interpretText();
    return true;
}

void AnswersPage::measure(const RealOrder& order) {
    applyEdits();
    if (FeatureAnswers* own = suitingAnswers()) return own->measure(*studio().simulated(), true);
    studio().real().start(order);
}

void AnswersPage::planImages() {
    const bool isOfImages = isImageJob(simulated_->scenario->file);
    const ScenarioFile file = !isOfImages ? simulated_->scenario->file
                                          : withMeasuredTimes(*simulated_->scenario, real_->job.real.results.times,
                                                              real_->job.real.run->scenario->platform->totalCores());
    auto* dialog = new QInputDialog(this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(isOfImages ? tr("Plan for more images") : tr("Plan for more inputs"));
    dialog->setLabelText(isOfImages ? tr("The scenario gets the measured times. For how many images?")
                                    : tr("For how many such inputs?"));
    dialog->setIntRange(1, INT_MAX);
    dialog->setIntValue(1'000'000);
    connect(dialog, &QInputDialog::intValueSelected, this, [this, file, isOfImages](int count) {
        studio().document().editFile(tr("measured times"), [&](ScenarioFile& own) {
            own.of<MeasuredModel>() = file.of<MeasuredModel>();
            own.workload = file.workload;
            own.network = file.network;
            std::get<Spec>(own.workload).set(isOfImages ? "images" : "items", std::to_string(count));
        });
        emit viewRequested("plan");
    });
    dialog->open();
}

FeatureAnswers* AnswersPage::suitingAnswers() const {
    if (const RunEntry* entry = studio().simulated())
        for (FeatureAnswers* answers : ofFeatures_)
            if (answers->suits(*entry)) return answers;
    return nullptr;
}

void AnswersPage::watchSimulation() {
    if (const RunEntry* entry = studio().simulated()) studio().showRun(entry->serial);
    emit viewRequested("watch");
}

// Schedule and images are hidden while they have nothing to show.
void AnswersPage::reveal(const QString& key) {
    if (key == QLatin1String("real-schedule")) schedule_->show();
    if (key == QLatin1String("images")) imagesCard_->show();
    Page::reveal(key);
}

bool AnswersPage::idle() const {
    return !overviewJob_.busy() && ranges::none_of(ofFeatures_, &FeatureAnswers::busy) && !studio().real().running();
}

void AnswersPage::finishRendering() {
    overviewJob_.wait();
    schedule_->timeline()->finishRendering();
    images_->catchUp();
}

void AnswersPage::showEvent(QShowEvent*) { refresh(); }

void AnswersPage::refresh() {
    if (FeatureAnswers* own = suitingAnswers(); own != nullptr && isVisible()) own->measure(*studio().simulated(), false);
    if (isVisible()) requestOverview();
    real_ = studio().real().answer();
    if (!real_ && overview_) real_ = overview_->saved;
    showActions();
    if (isVisible()) showAnswers();
}

void AnswersPage::requestOverview() {
    const RunEntry *simulated = studio().simulated(), *measured = studio().real().measured();
    const RunPtr run = simulated != nullptr ? simulated->run : nullptr;
    const RunPtr saved = measured != nullptr && !measured->real ? measured->run : nullptr;
    if (run == simulated_ && saved == savedReal_) return;
    simulated_ = run;
    savedReal_ = saved;
    overview_.reset();
    if (run) overviewJob_.request([run, saved](const Progress* progress) { return overviewOf(*run, saved, *progress); }, true);
}

void AnswersPage::showActions() {
    const bool running = studio().real().running(), hasRun = real_ && real_->job.real.run;
    const bool asks = real_ && real_->state == RealAnswer::State::tooLong;
    const bool refused = overview_ && overview_->refusal;
    measure_->setText(running ? tr("Stop measuring") : hasRun ? tr("Measure again") : tr("Measure"));
    measure_->setEnabled(running || (!studio().document().empty() && !refused));
    watch_->setEnabled(hasRun);
    for (QAction* action : {runAll_, runPart_}) {
        action->setEnabled(asks);
        action->setVisible(asks);
    }
    const AnswersWording& wording = answersWordingOf(simulated_.get());
    if (asks) runPart_->setText(wording.offerToShorten(*real_).arg(countText(suggestedOneIn(*real_))));
    const FeatureAnswers* own = suitingAnswers();
    const bool hasKernel = own == nullptr && wording.hasKernel();
    if (own != nullptr) {
        measure_->setText(tr("Measure again"));
        measure_->setEnabled(own->canMeasureAgain());
    }
    watch_->setVisible(own == nullptr);
    kernel_->setVisible(hasKernel);
    panelBar()->offer("image-answers", hasKernel && !(simulated_ && runsCommand(simulated_->scenario->file)));
    const bool hasOwnImages = !studio().document().empty() && !studio().document().model().file->real.images.empty();
    preprocessing_->setVisible(hasKernel && hasOwnImages && studio().document().model().file->real.kernel.name == "inference");
    const bool isOfItems = simulated_ && !simulated_->scenario->system &&
                           simulated_->scenario->file.of<MeasuredModel>().items > 0 &&
                           hasMeasuredTimes(simulated_->scenario->file);
    plan_->setText(isOfItems ? tr("Plan for more inputs…") : tr("Plan for more images…"));
    plan_->setVisible(findView("plan") != nullptr &&
                      (isOfItems || (hasOwnImages && real_ && real_->job.real.results.times.inferred > 0 && simulated_ &&
                                     isImageJob(simulated_->scenario->file))));
    example_->setVisible(!real_ && hasKernel && !isOfItems &&
                         (studio().document().empty() || studio().document().model().file->real.kernel.name != "inference"));
}

Headline AnswersPage::waitingSentence() const {
    const Document& document = studio().document();
    if (document.empty())
        return {tr("Open a workflow or an example first."),
                tr("Formula, simulation and a real run on this computer then answer how long it takes.")};
    if (document.problem()) return {tr("This scenario cannot run."), messageText(document.problem()->message())};
    return {simulated_ || studio().engine().busy() ? tr("Simulating…") : tr("This scenario has not been simulated."),
            QStringLiteral(" ")};
}

void AnswersPage::showAnswers() {
    const RunPtr run = real_ ? real_->job.real.run : nullptr;
    schedule_->setRun(run, real_ && real_->state == RealAnswer::State::running);
    // The schedule's axis serves the bars too, once both end at the real run's makespan.
    bars_->setAxisLabelled(!run || !real_->job.answers || !real_->job.answers->real || !real_->job.answers->isMakespan);
    images_->setAnswer(real_);
    imagesCard_->setVisible(run && real_->job.calibration.images > 0);
    FeatureAnswers* own = suitingAnswers();
    barsCard_->setVisible(own == nullptr);
    for (FeatureAnswers* answers : ofFeatures_) answers->setVisible(answers == own);
    if (own != nullptr) {
        const FeatureAnswers::Summary words = own->showRun(*studio().simulated());
        setSentence(words.sentence);
        setNotice({});
        sameJob_->setText(words.whySameJob);
        leftOut_->setText(words.leftOut);
        return;
    }
    if (!overview_) {
        setSentence(waitingSentence());
        setNotice({});
        bars_->setLines({});
        sameJob_->clear();
        leftOut_->clear();
        return;
    }
    const AnswersText text(*simulated_, *overview_, real_.get());
    setSentence(text.sentence());
    setNotice(text.notice());
    offersSpin_ = text.spinWouldFit();
    bars_->setButtonText(offersSpin_                   ? tr("Measure with Spin")
                         : real_ || overview_->refusal ? QString()
                                                       : tr("Measure on this computer"));
    bars_->setLines(text.lines());
    sameJob_->setText(text.whySameJob());
    leftOut_->setText(text.leftOut());
}

}  // namespace loom
