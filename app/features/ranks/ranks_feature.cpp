// Runs of ranks, under MPI or a system of training.
#include <utility>
#include <vector>

#include <QPainter>
#include "app/features/editor/editor_hooks.h"
#include "app/features/lessons/lesson_hooks.h"
#include "app/features/lessons/page/lesson_widgets.h"
#include "app/features/lessons/session/lesson_player.h"
#include "app/features/lessons/session/lesson_stage.h"
#include "app/features/ranks/program_panel.h"
#include "app/features/ranks/rank_charts.h"
#include "app/features/ranks/rank_ledger.h"
#include "app/features/ranks/rank_records.h"
#include "app/features/ranks/rank_section.h"
#include "app/features/ranks/rank_steps.h"
#include "app/features/ranks/rank_timeline.h"
#include "app/features/ranks/rank_traits.h"
#include "app/features/studies/compare/comparison.h"
#include "app/features/studies/study_hooks.h"
#include "app/frame/feature.h"
#include "app/frame/view_hooks.h"
#include "app/pages/start/miniature.h"
#include "app/pages/watch/watch_page.h"
#include "app/style/theme.h"
#include "app/views/timeline/phase_looks.h"
#include "core/features/ranks/model/rank_source.h"
#include "core/features/ranks/results/rank_answer_model.h"
#include "core/results/prediction/three_answers.h"

namespace loom {

namespace {

RankCharts* newRankCharts(RankCharts::Scope scope) {
    auto* charts = new RankCharts(scope);
    ViewHooks::attach(charts,
                      {.isBusy = [charts] { return charts->reading(); }, .finish = [charts] { charts->finishRendering(); }});
    return charts;
}

QWidget* makeBreakdown(Studio& studio) {
    RankCharts* charts = newRankCharts(RankCharts::Scope::all);
    charts->follow(&studio);
    return charts;
}

// The run in focus comes first; the loss has a curve for every run that is not hidden.
QWidget* makeRankChartsInLesson(LessonStage& stage, RankCharts::Scope scope) {
    RankCharts* charts = newRankCharts(scope);
    if (stage.runs().size() == 1) {
        charts->follow(&stage.studio());
        return charts;
    }
    std::vector<ChartedRun> runs;
    for (const StagedRun& staged : stage.runs())
        if (staged.sight != RunSight::hidden)
            runs.insert(&staged == &stage.runs()[stage.focus()] && scope == RankCharts::Scope::all ? runs.begin() : runs.end(),
                        {plainLessonText(staged.label.toStdString()), staged.run, staged.digest});
    charts->setRuns(std::move(runs));
    return charts;
}

ChartBoard* makeComparedLoss(Studio& studio) {
    RankCharts* charts = newRankCharts(RankCharts::Scope::loss);
    Comparison* comparison = &studio.part<Comparison>();
    const auto follow = [charts, comparison] {
        std::vector<ChartedRun> runs;
        for (const auto& side : comparison->sides()) runs.push_back({comparison->nameOf(*side), side->run, side->digest});
        charts->setRuns(std::move(runs));
    };
    QObject::connect(comparison, &Comparison::sidesChanged, charts, follow);
    QObject::connect(comparison, &Comparison::sideChanged, charts, follow);
    QObject::connect(&studio.runs(), &RunList::changed, charts, follow);
    follow();
    return charts;
}

class RankMiniature : public MiniatureDrawing {
public:
    explicit RankMiniature(const Run& run) : ranks_(readRankRecords(run)) {}

    void paint(QPainter& painter, const MiniatureFrame& frame) const override {
        const QRectF& area = frame.area;
        const double pitch = std::min(40.0, area.height() / static_cast<double>(ranks_.ranks.size()));
        double top = area.top() + pitch * 0.1;
        for (const RankHistory& rank : ranks_.ranks) {
            for (const RankSpan& span : rank.spans) {
                const BarLook look = phaseLook(span.phase);
                const bool isPale = span.begin > frame.now && look.future.isValid();
                const double left = frame.x(span.begin), right = frame.x(std::min(span.end, frame.end));
                painter.fillRect(QRectF(left, top, right - left, pitch * 0.8),
                                 span.state != RankSpan::State::running
                                     ? QBrush(Theme::instance().colors().down.fill, Qt::BDiagPattern)
                                     : QBrush(isPale ? look.future : look.fill));
            }
            top += pitch;
        }
        frame.paintCursor(painter);
    }

private:
    RankRecords ranks_;
};

std::shared_ptr<const MiniatureDrawing> makeRankMiniature(const Run& run) {
    return isOfRanks(*run.scenario) ? std::make_shared<RankMiniature>(run) : nullptr;
}

void extendWatchForRanks(WatchPage& page, QObject* owner) {
    new RankSteps(page, owner);
    auto* charts = qobject_cast<RankCharts*>(page.view("breakdown"));
    const auto holdBackIfEmpty = [&page, charts] { page.setHeldBack("breakdown", charts->charts().empty()); };
    QObject::connect(charts, &ChartBoard::chartsChanged, owner, holdBackIfEmpty);
    holdBackIfEmpty();
}

}  // namespace

Feature ranksFeature() {
    Feature feature;
    feature.extendWatch = extendWatchForRanks;
    feature.makeTimelineRows = [](ScheduleCanvas& canvas) -> TimelineRows* { return new RankTimeline(canvas); };
    feature.makeInspectorSection = [](Studio& studio) -> InspectorSection* { return new RankSection(&studio); };
    feature.makeDigest = rankLedgerOf;
    feature.makeMiniature = makeRankMiniature;
    feature.of<StudyHooks>().makeComparisonCharts = makeComparedLoss;
    feature.jobTraits = rankJobTraits;
    feature.answersWording = rankAnswersWording;
    EditorHooks& editor = feature.of<EditorHooks>();
    editor.isWorkloadScript = [](std::string_view beginning) { return rankFormatOf(beginning) == RankFormat::lua; };
    editor.workloadPanels = {{.key = "rank-program",
                              .suits = [](const ScenarioFile& file) { return ProgramPanel::textOf(file).has_value(); },
                              .make = [](Studio& studio) -> WorkloadPanel* { return new ProgramPanel(&studio); }}};
    feature.addParts("workflow", {panelRow("rank-program", QT_TRANSLATE_NOOP("Views", "Program of the ranks"))});
    feature.addParts("watch", {{.key = "breakdown",
                                .english = QT_TRANSLATE_NOOP("Views", "Memory, step and loss"),
                                .kind = ViewKind::figure,
                                .make = makeBreakdown,
                                .manual = "explanations/training.md"}});
    feature.scenes = {{.key = "timeline",
                       .english = QT_TRANSLATE_NOOP("Views", "Ranks"),
                       .main = {{"timeline"}, {"breakdown", 2800}},
                       .side = {{"system-figures"}, {"inspector"}, {"cluster"}},
                       .opensWith = isOfRanks,
                       .opensZoomed = true}};
    feature.of<LessonHooks>().views = {
        {.key = "breakdown",
         .sight = LessonSight::uncovered,
         .height = 5,
         .make = [](LessonPlayer& player) { return makeRankChartsInLesson(player.stage(), RankCharts::Scope::all); }},
        {.key = "loss",
         .sight = LessonSight::uncovered,
         .height = 5,
         .make = [](LessonPlayer& player) { return makeRankChartsInLesson(player.stage(), RankCharts::Scope::loss); }},
    };
    return feature;
}

}  // namespace loom
