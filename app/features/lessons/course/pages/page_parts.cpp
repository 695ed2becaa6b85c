#include "app/features/lessons/course/pages/page_parts.h"

#include <algorithm>
#include <memory>

#include "app/common/markdown/markdown.h"
#include "core/base/ranges.h"
#include "core/base/trim.h"
#include "core/io/text/text_escape.h"
#include "core/results/trace/metrics/metrics.h"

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

}  // namespace loom
