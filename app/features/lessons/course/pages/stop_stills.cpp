#include "app/features/lessons/course/pages/stop_stills.h"

#include <algorithm>

#include "app/common/course/view_needs.h"
#include "app/features/lessons/course/pages/page_parts.h"
#include "app/features/lessons/course/play/lesson_run.h"
#include "app/features/pictures/course/drawing_svg.h"
#include "app/features/pictures/course/picture_kinds.h"
#include "app/features/pictures/course/stills.h"
#include "core/base/ranges.h"
#include "core/model/process/program.h"

namespace loom {

namespace {

// A view at time zero waits to be played, so its still shows what the student sees afterwards.
Time momentOfStill(const LessonStop& stop, bool isOpened, Time end) {
    if (stop.reveal != nullptr) return stop.reveal->at ? Time::fromSeconds(*stop.reveal->at) : end;
    const double at = isOpened && stop.request == nullptr ? stop.view->at.value_or(0) : 0;
    return at > 0 ? Time::fromSeconds(at) : end;
}

}  // namespace

bool hasMessageStill(const LessonStop& stop, const Run& run) {
    constexpr std::size_t kMaxRows = 12;
    const picture::PictureKind* kind = findPictureKind("messages");
    const Population* population = run.scenario->population.get();
    return stopShows(stop, "programs") && population != nullptr && population->processes.size() <= kMaxRows && kind != nullptr &&
           kind->suits(run);
}

std::string stillsOf(const Lesson& lesson, const LessonStop& stop, const StopRun& shown, const RunPtr& run) {
    const bool isHidden = shown.sight == RunSight::hidden, isOpened = stop.view != nullptr && stop.view->open == shown.name;
    if (!run || (isHidden && !(isOpened && shown.introduced))) return {};
    const Time end = isHidden ? Time::fromSeconds(stop.view->at.value_or(0))
                              : std::min(run->trace->end(), stop.zoom ? Time::fromSeconds(stop.zoom->to) : Time::never());
    const Time at = isHidden ? end : std::min(momentOfStill(stop, isOpened, end), run->trace->end());
    const bool hasKind = ranges::any_of(stop.views, [](const std::string& key) { return findPictureKind(key) != nullptr; });
    const RunPtr known = isHidden ? pastOfRun(*run, end, hasKind) : run;
    const picture::Typeface typeface = picture::svgTypeface(pageLanguage(lesson), lesson.aliasesOf(shown.name));
    std::string html;
    for (const std::string& key : stop.views) {
        if (const picture::PictureKind* kind = findPictureKind(key))
            html += picture::pictureStill(*kind, known, at, typeface);
        else if ((key == "cluster" || key == "network" || key == "regions") && unmetNeedOfView(key, *run->scenario) == nullptr)
            html += picture::clusterStill(known, at, typeface, key == "network");
    }
    if (end > Time::zero() && !stopShows(stop, "messages") && hasMessageStill(stop, *known))
        html += picture::pictureStill(*findPictureKind("messages"), known, end, typeface);
    // A question with nothing else to see opens on the cluster.
    if (html.empty() && isHidden && end == Time::zero() && stop.runs.size() == 1)
        html = picture::clusterStill(known, at, typeface, false);
    return html.empty() ? html : "<div class=\"wide\">" + html + "</div>";
}

ShownNames shownNamesOf(const Lesson& lesson, const std::string& name, const Scenario& scenario) {
    const picture::Aliases aliases = lesson.aliasesOf(name);
    ShownNames names;
    if (aliases.names.empty()) return names;
    const auto add = [&](std::string_view raw) {
        if (const std::string alias = aliases.nameOf(raw); alias != raw) names.changed.emplace(raw, alias);
    };
    for (std::size_t n = 0; n < scenario.platform->nodeCount(); ++n) add(scenario.platform->node(NodeId(n)).name);
    for (std::size_t t = 0; t < scenario.graph->taskCount(); ++t) add(scenario.graph->name(TaskId(t)));
    for (std::size_t k = 0; k < scenario.graph->kindCount(); ++k) add(scenario.graph->kindName(KindId(k)));
    for (std::size_t p = 0; scenario.population && p < scenario.population->processes.size(); ++p)
        names.changed.emplace(scenario.population->processes[p].name, aliases.nameOf(ProcessId(p), scenario));
    return names;
}

}  // namespace loom
