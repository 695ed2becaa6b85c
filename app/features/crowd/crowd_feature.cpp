// People as workers: the scene Crowd, the user as a worker, and the crowd's parts of the timeline, the inspector and Answers.
#include <QCoreApplication>
#include <QSplitter>
#include <QVBoxLayout>

#include "app/features/crowd/accuracy_view.h"
#include "app/features/crowd/crowd_answers.h"
#include "app/features/crowd/crowd_dial.h"
#include "app/features/crowd/crowd_reader.h"
#include "app/features/crowd/crowd_section.h"
#include "app/features/crowd/crowd_text.h"
#include "app/features/crowd/crowd_traits.h"
#include "app/features/crowd/item_wall.h"
#include "app/features/crowd/labels/label_rows.h"
#include "app/features/crowd/participant.h"
#include "app/features/crowd/participant_button.h"
#include "app/features/crowd/participant_panel.h"
#include "app/features/crowd/people_list.h"
#include "app/features/crowd/person_rows.h"
#include "app/features/editor/editor_hooks.h"
#include "app/features/lessons/lesson_hooks.h"
#include "app/frame/feature.h"
#include "app/frame/view_hooks.h"
#include "app/pages/watch/watch_page.h"
#include "app/session/engine/change_factors.h"
#include "app/session/studio/studio.h"
#include "app/state/run_figure.h"
#include "app/text/text.h"
#include "app/views/timeline/schedule_canvas.h"
#include "app/views/timeline/timeline_rows.h"
#include "core/features/crowd/model/crowd_platform.h"
#include "core/features/crowd/model/given_answer.h"
#include "core/model/platform/computing_nodes.h"
#include "core/systems/system.h"

namespace loom {

namespace {

// The timeline's rows in a crowd's run: one for each person.
class PeopleTimeline : public TimelineRows {
    Q_DECLARE_TR_FUNCTIONS(PeopleTimeline)

public:
    explicit PeopleTimeline(ScheduleCanvas& canvas);

    [[nodiscard]] bool suits(const Scenario& scenario) const override { return isOfCrowd(scenario); }
    [[nodiscard]] const TimeSource& source() const override { return rows_; }
    [[nodiscard]] QString description() const override { return tr("One row for each person, one bar for each answer"); }
    void followRuns() override;
    [[nodiscard]] bool reading() const override { return reader_.reading(); }
    void finishReading() override { reader_.finishReading(); }

private:
    CrowdReader& reader_;
    PersonRows rows_;
};

PeopleTimeline::PeopleTimeline(ScheduleCanvas& canvas) : TimelineRows(canvas), reader_(CrowdReader::of(*canvas.state())) {
    connect(&reader_, &CrowdReader::storyChanged, this, &PeopleTimeline::followRuns);
}

void PeopleTimeline::followRuns() {
    rows_.setStory(isShown() ? reader_.story() : nullptr, canvas().state()->ghost(), canvas().state()->aliases());
    if (!isShown()) return;
    canvas().refresh();
    emit rowsRead();
}

QWidget* makeAccuracyView(Studio& studio) {
    auto* view = new AccuracyView(&studio);
    return ViewHooks::attach(view, {.isBusy = [view] { return view->computing(); }});
}

// The slider above the frontier, and the items beside them.
QWidget* composeCrowdScene(WatchPage& page) {
    auto* trade = new QWidget;
    auto* column = new QVBoxLayout(trade);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(1);
    QWidget* dial = page.makeView("crowd-dial");
    dial->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    column->addWidget(dial);
    column->addWidget(page.makeView("crowd-frontier"));
    auto* both = new QSplitter;
    both->setObjectName("crowd");
    both->setChildrenCollapsible(false);
    both->addWidget(trade);
    both->addWidget(page.makeView("crowd"));
    both->setSizes({4200, 5800});
    return both;
}

QString crowdRemark(const Run& run, bool isOneOfSeveral) {
    const std::optional<double> cost = systemFigureOf(run, "cost");
    if (!isOfCrowd(*run.scenario) || !cost.has_value()) return {};
    return viewText(isOneOfSeveral ? QT_TRANSLATE_NOOP("Views", "This run, one of several: %1 right for %2.")
                                   : QT_TRANSLATE_NOOP("Views", "%1 right for %2."))
        .arg(CrowdText::share(systemFigureOf(run, "accuracy")), CrowdText::money(*cost, run.scenario->system->currency));
}

// The emblem is a grid of items, most of them labelled by the model.
void askMachineOrPeople(Page& page, Studio& studio) {
    if (Participant& participant = studio.part<Participant>(); !participant.possible()) return participant.openDigits();
    emit page.viewRequested("watch");
}

void addCrowdViews(Feature& feature) {
    constexpr ViewKind figure = ViewKind::figure;
    feature.addParts("watch", {
                                  {.key = "crowd",
                                   .english = QT_TRANSLATE_NOOP("Views", "Items and their answers"),
                                   .kind = figure,
                                   .make = [](Studio& studio) -> QWidget* { return new ItemWall(&studio.view()); },
                                   .manual = "explanations/crowdsourcing.md"},
                                  {.key = "crowd-people",
                                   .english = QT_TRANSLATE_NOOP("Views", "People"),
                                   .kind = figure,
                                   .make = [](Studio& studio) -> QWidget* { return new PeopleList(&studio.view()); }},
                                  {.key = "crowd-frontier",
                                   .english = QT_TRANSLATE_NOOP("Views", "Accuracy against cost"),
                                   .kind = figure,
                                   .make = makeAccuracyView},
                                  {.key = "crowd-dial",
                                   .english = QT_TRANSLATE_NOOP("Views", "Threshold or number of answers"),
                                   .make = makeWithStudio<CrowdDial>},
                                  {.key = "participant",
                                   .english = QT_TRANSLATE_NOOP("Views", "You as a worker"),
                                   .make = makeWithStudio<ParticipantPanel>,
                                   .isRelevant = [](Studio&, const Scenario& scenario) { return isOfCrowd(scenario); },
                                   .alias = "seat"},
                              });
    feature.addParts("answers", {{.key = "crowd-answers",
                                  .english = QT_TRANSLATE_NOOP("Views", "Answers for a crowd"),
                                  .make = makeWithStudio<CrowdAnswers>}});
}

Message explainChangedCrowd(const Run& run, const Run& baseline) {
    using enum MeasureUnit;
    if (!isOfCrowd(*run.scenario) || !isOfCrowd(*baseline.scenario)) return {};
    const FigurePair figure{run, baseline};
    const ChangeFactor accuracy = figure("accuracy", share);
    const ChangeFactor answers = figure("answersPerItem", number, Text("an item gets %1 answers instead of %2"));
    if (!accuracy.hasMoved()) return reasonAmongFactors(figure("cost", number), {answers});
    return reasonAmongFactors(accuracy,
                              {answers, figure("answerAccuracy", share, Text("%1 of the answers are right instead of %2"))});
}

QString crowdDifference(const Platform& platform, const Platform& other) {
    const std::size_t people = peopleCount(platform), others = peopleCount(other);
    if (people == others) return {};
    return QCoreApplication::translate("RunWords", "a crowd of %1 instead of %2").arg(countText(people), countText(others));
}

// The runs of a participant replace each other, but each answer is undone alone.
bool changesYourAnswers(const ScenarioFile& before, const ScenarioFile& after) {
    return before.of<YourAnswers>() != after.of<YourAnswers>();
}

}  // namespace

Feature crowdFeature() {
    Feature feature;
    feature.extendWatch = [](WatchPage& page, QObject* owner) { new ParticipantButton(page, owner); };
    feature.makeTimelineRows = [](ScheduleCanvas& canvas) -> TimelineRows* { return new PeopleTimeline(canvas); };
    feature.makeInspectorSection = [](Studio& studio) -> InspectorSection* { return new CrowdSection(&studio.view()); };
    feature.of<EditorHooks>().addNodeProperties = addPersonProperty;
    feature.of<LessonHooks>().remark = crowdRemark;
    feature.explainChange = explainChangedCrowd;
    feature.jobTraits = crowdJobTraits;
    feature.clusterDifference = crowdDifference;
    feature.isOwnUndoStep = changesYourAnswers;
    addLabelPages(feature);
    addCrowdViews(feature);
    feature.scenes = {{.key = "crowd",
                       .english = QT_TRANSLATE_NOOP("Views", "Crowd"),
                       .main = {{.key = "crowd", .compose = composeCrowdScene}},
                       .side = {{"inspector"}, {"crowd-people", 3800, WhenFolded::stays}, {.key = "participant", .isSolo = true}},
                       .opensWith = isOfCrowd,
                       .inspectorFollowsSelection = true,
                       .choosesNetwork = false}};
    feature.of<LessonHooks>().views = {
        {.key = "crowd", .height = 9},
        {.key = "crowd-people", .height = 9},
        {.key = "crowd-frontier", .sight = LessonSight::answered, .height = 9},
        {.key = "crowd-dial", .sight = LessonSight::uncovered, .slot = LessonSlot::top, .height = 9},
    };
    feature.questions = {{.key = "crowd",
                          .english = QT_TRANSLATE_NOOP("Views", "Machine or people?"),

                          .ask = askMachineOrPeople}};
    feature.commands = {{"beAWorker", QT_TRANSLATE_NOOP("Views", "Be one of the &workers"), "Ctrl+U", "participant"}};
    feature.keyHelp = {{QT_TRANSLATE_NOOP("Views", "As one of the workers"),
                        QT_TRANSLATE_NOOP("Views", "Answer, hand back, undo, leave"), "0–9 H Backspace Esc"}};
    return feature;
}

}  // namespace loom
