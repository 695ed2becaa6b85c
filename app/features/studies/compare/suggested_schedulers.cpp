#include "app/features/studies/compare/suggested_schedulers.h"

#include "app/features/studies/compare/comparison.h"
#include "app/features/studies/compare/run_values.h"
#include "app/pages/watch/model_choices.h"
#include "app/pages/watch/watch_page.h"
#include "app/session/studio/studio.h"
#include "app/text/marks.h"
#include "app/text/scheduler_text.h"
#include "app/text/text.h"
#include "core/features/studies/tournament.h"
#include "sim/features/studies/study/rivals.h"

namespace loom {

void suggestSchedulers(WatchPage& page, QObject* owner) {
    auto* list = page.findChild<SchedulerCombo*>();
    auto* job = new BackgroundJob;
    job->setParent(owner);
    QObject::connect(&page.studio().document(), &Document::modelChanged, job, &BackgroundJob::cancel);
    QObject::connect(list, &SchedulerCombo::suggestionsWanted, job, [list, job, &studio = page.studio()] {
        constexpr std::size_t kMostTasks = 100'000;
        const ScenarioPtr scenario = studio.scenario();
        if (!scenario || scenario->system || !scenario->members.empty()) return;
        if (scenario->graph->taskCount() == 0 || scenario->graph->taskCount() > kMostTasks) return;
        std::vector<Spec> rivals{scenario->file.scheduler};
        for (const Spec& rival : usualRivals(*scenario, kUsualSchedulers))
            if (rival != rivals.front()) rivals.push_back(rival);
        const auto show = [list](const Spec& rival, const std::string& result) {
            list->suggest(toQString(rival.text()), labelled(schedulerPhrase(rival.text()), toQString(result)));
        };
        for (const Spec& rival : rivals) show(rival, "…");
        job->compute([scenario, rivals, show](RunControl& control, const BackgroundJob::Post& post) {
            const RankMetric metric(defaultRankMetric(*scenario), scenario.get());
            for (const Spec& rival : rivals) {
                if (control.progress.cancelled()) break;
                const Result<MeasureValue> found =
                    simulatedValues(CompareEntrant{rival}.appliedTo(scenario->file), *scenario, {metric.name}, control)
                        .values.front();
                post([show, rival, result = found ? metric.text(found->value) : "–"] { show(rival, result); });
            }
            return BackgroundJob::Action();
        });
    });
}

}  // namespace loom
