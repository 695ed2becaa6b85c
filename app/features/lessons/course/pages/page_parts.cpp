#include "app/features/lessons/course/pages/page_parts.h"

#include <algorithm>
#include <memory>

#include "app/common/markdown/markdown.h"
#include "core/base/ranges.h"
#include "core/base/trim.h"
#include "core/features/formats/export/run_pictures.h"
#include "core/io/text/text_escape.h"
#include "core/model/process/program.h"
#include "core/results/trace/metrics/metrics.h"
#include "sim/analysis/explain/background.h"

namespace loom {

Language pageLanguage(const Lesson& lesson) {
    constexpr const char* kHanLeadBytes = "\xE4\xE5\xE6\xE7\xE8\xE9";
    const bool chinese = lesson.language.empty() ? lesson.title.find_first_of(kHanLeadBytes) != std::string::npos
                                                 : lesson.language.starts_with("zh");
    return chinese ? Language::chinese : Language::english;
}

bool beginsWithHeading(std::string_view markdown) {
    const std::string_view text = trim(markdown);
    return text.starts_with('#') && text.find_first_not_of('#') == text.find_first_of(" \t");
}

std::string_view withoutHeading(std::string_view markdown) {
    const std::string_view text = trim(markdown);
    return beginsWithHeading(text) ? text.substr(std::min(text.find('\n'), text.size())) : markdown;
}

bool stopShows(const LessonStop& stop, std::string_view key) { return ranges::count(stop.views, key) > 0; }

double latestEnd(std::span<const LessonRunPtr> runs) {
    double end = 0;
    for (const LessonRunPtr& each : runs)
        if (each->run) end = std::max(end, each->run->trace->end().seconds());
    return end;
}

double longestQueue(std::span<const LessonRunPtr> runs) {
    double most = 0;
    for (const LessonRunPtr& each : runs) {
        const Series ready = each->run ? readySeries(*each->run) : Series{};
        for (const double tasks : ready.value) most = std::max(most, tasks);
    }
    return most;
}

std::string solutionHtml(const PlayedLesson& played, const DoBlock& request) {
    std::string html = xmlText(played.lesson().aliasesOf(request.play.base).nameOf(request.play.select));
    for (const Setting& setting : request.play.settings) {
        const auto control = ranges::find(request.controls, setting.path, &LessonControl::path);
        if (control == request.controls.end()) continue;
        const bool named = !control->words.empty();
        if (!html.empty()) html += " · ";
        html += (named ? markdownInlineHtml(played.filled(control->words)) : xmlText(setting.path)) + " = <b>" +
                xmlText(setting.value) + "</b>";
    }
    return html;
}

Result<LessonRunPtr> recordedRun(const PlayedLesson& played, const RunRecipe& recipe, const Progress& progress) {
    const Result<RunSetup> setup = played.setupOf(recipe);
    if (!setup) return setup.error();
    if (!setup->real) return played.perform(recipe, &progress);
    const LessonRunPtr named = played.run(recipe.base);
    return named && named->setup.real && recipe.settings.empty() ? named
                                                                 : std::make_shared<const LessonRun>(LessonRun{.setup = *setup});
}

std::string chartsBelowPlayer(const LessonStop& stop, const Run& run, std::span<const LessonRunPtr> all, Language language) {
    const double queue = stopShows(stop, "charts") ? longestQueue(all) : 0;
    return (stopShows(stop, "replicas") ? replicaPicture(run, language, Time::never()) : "") +
           (queue > 0 ? queuePicture(run, language, latestEnd(all), queue) : "");
}

std::string framedPlayerJson(const Run& run, Language language, const Progress& progress) {
    constexpr PlayerLimits kLessonRunLimits{
        .spans = 60'000, .steps = 4'000, .transfers = 5'000, .messages = 3'000, .values = 3'000, .marks = 1'000};
    constexpr std::size_t kMaxExplainedTasks = 500;
    const std::size_t tasks = run.scenario->graph->taskCount();
    RunBackground background;
    if (tasks > 0 && tasks <= kMaxExplainedTasks) background.decisions = backgroundOf(run, progress).decisions;
    return playerJson(run, background, {language, {}, {}}, progress, kLessonRunLimits);
}

PlayerList storyNamePairs(const picture::Aliases& aliases, const Scenario& scenario) {
    PlayerList pairs;
    const auto addPair = [&](std::string_view raw, const std::string& alias) {
        if (alias != raw) pairs.addRow(std::string(raw), alias);
    };
    const auto add = [&](std::string_view raw) { addPair(raw, aliases.nameOf(raw)); };
    for (std::size_t n = 0; n < scenario.platform->nodeCount(); ++n) add(scenario.platform->node(NodeId(n)).name);
    for (std::size_t t = 0; t < scenario.graph->taskCount(); ++t) add(scenario.graph->name(TaskId(t)));
    for (std::size_t k = 0; k < scenario.graph->kindCount(); ++k) add(scenario.graph->kindName(KindId(k)));
    for (std::size_t p = 0; scenario.population && p < scenario.population->processes.size(); ++p)
        addPair(scenario.population->processes[p].name, aliases.nameOf(ProcessId(p), scenario));
    return pairs;
}

}  // namespace loom
