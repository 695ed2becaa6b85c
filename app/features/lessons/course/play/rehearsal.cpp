#include "app/features/lessons/course/play/rehearsal.h"

#include <utility>

#include "app/features/lessons/course/play/expressions.h"
#include "core/base/ranges.h"
#include "core/io/text/lines.h"

namespace loom {

LessonRehearsal::LessonRehearsal(LessonDraft draft, RunLimit limit, RealRunCache* cache)
    : cache_(cache), faults_(std::move(draft.faults)), missing_(draft.broken.begin(), draft.broken.end()) {
    played_ = PlayedLesson::playPossible(std::move(draft.lesson), limit, faults_);
    for (const std::string& name : draft.broken)
        if (const std::vector<NameUse> uses = namesIn(name); uses.empty() || uses[0].name != name) misnamed_.push_back(name);
    for (const ScenarioBlock& block : played_.lesson().scenarios)
        if (!played_.hasBase(block.name)) missing_.insert(block.name);
    for (const RunBlock& block : played_.lesson().runs)
        if (played_.run(block.name) == nullptr || missing_.contains(block.recipe.base)) missing_.insert(block.name);
}

void LessonRehearsal::makeRealRun(const std::string& name) {
    const LessonRunPtr run = played_.run(name);
    if (run == nullptr || run->run != nullptr || missing_.contains(name)) return;
    if (Result<PlayedLesson> more = played_.withRealRuns({&name, 1}, nullptr, cache_)) {
        played_ = std::move(*more);
    } else {
        faults_.push_back(more.error());
        missing_.insert(name);
    }
}

void LessonRehearsal::fault(int line, const Message& cause) { faults_.push_back(played_.lesson().faultAt(line, cause)); }

bool LessonRehearsal::skips(const std::string& code) const {
    const std::vector<NameUse> uses = namesIn(code);
    return faults_.size() >= kMaxLessonFaults || missing_.contains(code) ||
           ranges::any_of(uses, [&](const NameUse& use) { return missing_.contains(use.name); }) ||
           ranges::any_of(misnamed_, [&](const std::string& name) { return code.find(name) != std::string::npos; });
}

std::vector<StaleFigure> LessonRehearsal::staleFigures() {
    const std::string& text = played_.lesson().text;
    std::vector<StaleFigure> stale;
    for (const TextFigure& figure : findFigures(text)) {
        const auto& [line, code] = figure.value;
        const bool measured = differsByComputer(code, played_.runs());
        bool unmade = false;
        for (const NameUse& use : namesIn(code)) {
            if (!measured) makeRealRun(use.name);
            const LessonRunPtr run = played_.run(use.name);
            unmade = unmade || (run != nullptr && run->run == nullptr);
        }
        if (skips(code)) continue;
        const Result<LessonMeasure> value = unmade ? LessonMeasure{} : numberOf(code, played_.runs());
        if (!figure.placed()) {
            if (value && !namesIn(code).empty())
                fault(line,
                      Message("there is no number directly before the comment %1; write a '?' there, apart from other digits",
                              {shown(code)}));
            continue;
        }
        Result<std::string> now = value ? figureText(figure, value->value, value->unit) : value.error();
        const std::string written = text.substr(figure.begin, figure.comment - figure.begin);
        if (now && figure.unit.empty() && !figure.decimals && isInAnotherUnit(written, value->value, value->unit)) *now = written;
        if (now && measured) *now = "?";
        if (!now)
            fault(line, now.error().cause);
        else if (*now != written)
            stale.push_back({figure, *now});
    }
    return stale;
}

}  // namespace loom
