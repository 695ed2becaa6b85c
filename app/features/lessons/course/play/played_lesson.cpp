#include "app/features/lessons/course/play/played_lesson.h"

#include <cmath>
#include <set>
#include <utility>

#include "app/features/lessons/course/format/lesson_units.h"
#include "app/features/lessons/course/format/text_figures.h"
#include "app/features/lessons/course/play/expressions.h"
#include "app/features/lessons/course/play/lesson_scenarios.h"
#include "core/base/ranges.h"
#include "core/io/text/lines.h"
#include "sim/loop/clocks.h"

namespace loom {

namespace {

// The names that a part shows or computes with.
struct NamesOfPart {
    std::set<std::string> names{};

    void code(const LessonExpression& expression) {
        for (const NameUse& use : namesIn(expression.code)) names.insert(use.name);
    }
    void words(std::string_view markdown) {
        for (const TextFigure& figure : findFigures(markdown))
            if (figure.placed()) code(figure.value);
    }
    void operator()(const ProseBlock& prose) { words(prose.markdown); }
    void operator()(const ViewBlock& view) { names.insert(view.open); }
    void operator()(const RevealBlock& reveal) { names.insert(reveal.show.begin(), reveal.show.end()); }
    void operator()(const DoBlock& request) {
        words(request.request);
        code(request.until);
    }
    void operator()(const AskBlock& ask) {
        words(ask.question);
        for (const LessonExpression& expression : ask.expressions()) code(expression);
    }
};

Result<LessonRun> finishedRun(const RunSetup& setup, const Progress* progress, RunLimit limit) {
    const Result<LessonRunPtr> run = makeLessonRun(setup, progress, limit);
    if (!run) return run.error();
    if (!(*run)->failure.empty()) return failure((*run)->failure);
    return **run;
}

// Whether the author has converted to the unit already: "a.makespan / 3600 h", "100 * a.utilisation %".
bool convertsItself(const std::string& code, double size) {
    const std::string dense = withoutBlanks(code);
    const char sign = size > 1 ? '/' : '*';
    const double factor = size > 1 ? size : std::round(1 / size);
    if (dense.find(sign) == std::string::npos) return false;
    return finiteNumber(dense.substr(dense.rfind(sign) + 1)) == factor ||
           (size < 1 && finiteNumber(dense.substr(0, dense.find(sign))) == factor);
}

// The number asked for, or a tempting one, in the question's unit.
Result<double> inUnitOfQuestion(const std::string& code, const AskNumber& number, const LessonRuns& runs) {
    if (const Result<double> plain = parseGuess(code, number.unit)) return *plain;
    const Result<LessonMeasure> value = numberOf(code, runs);
    if (!value) return value.error();
    if (const Status fits = checkUnitFits(value->unit, number.unit); !fits) return fits.error();
    const double size = lessonUnit(number.unit).value_or(LessonUnit{}).size;
    return convertsItself(number.value.code, size) && convertsItself(code, size) ? value->value : value->value / size;
}

bool isMomentOfRun(const AskNumber& number) {
    const std::vector<NameUse> uses = namesIn(number.value.code);
    if (uses.size() != 1 || lessonUnit(number.unit).value_or(LessonUnit{}).dimension != Dimension::time) return false;
    const std::string dense = withoutBlanks(number.value.code);
    if (!dense.starts_with(uses[0].name)) return false;
    for (const std::string_view moment : {".makespan", ".start", ".finish", ".firstStart"})
        if (dense.ends_with(moment)) return true;
    return false;
}

Result<AskSolution> solveNumber(const AskBlock& ask, const AskNumber& number, const PlayedLesson& played) {
    std::vector<double> values;
    for (const LessonExpression& expression : ask.expressions()) {
        const Result<double> value = inUnitOfQuestion(expression.code, number, played.runs());
        if (!value) return played.lesson().faultAt(expression.line, value.error().cause);
        values.push_back(*value);
    }
    return AskSolution{
        values[0], numberWithUnit(values[0], number.unit), {values.begin() + 1, values.end()}, isMomentOfRun(number)};
}

}  // namespace

Result<RunSetup> PlayedLesson::baseOf(const RunRecipe& recipe, bool scenarioFirst) const {
    const auto scenario = scenarios_.find(recipe.base);
    const LessonRunPtr named = run(recipe.base);
    if (scenario != scenarios_.end() && (scenarioFirst || named == nullptr)) return RunSetup{*scenario->second};
    if (named != nullptr) return named->setup;
    return lesson_->faultAt(recipe.line, Message("unknown scenario or run %1", {shown(recipe.base)}));
}

Result<LessonRun> PlayedLesson::makeRun(const RunBlock& block, RunLimit limit, const Progress* progress) const {
    const Result<RunSetup> base = baseOf(block.recipe, true);
    const Result<RunSetup> setup = base ? applyRecipe(*lesson_, *base, block.recipe) : base;
    if (!setup) return setup.error();
    const double begin = threadSeconds();
    Result<LessonRun> made = setup->real ? LessonRun{"", *setup} : finishedRun(*setup, progress, limit);
    if (made) {
        made->label = block.label.empty() ? block.name : block.label;
        return made;
    }
    const bool stopped = Progress::cancelled(progress) || threadSeconds() - begin > limit.simulated;
    const int line = stopped ? 0 : lineOfRefusal(base->file, block.recipe, made.error());
    return lesson_->faultAt(line != 0 ? line : block.line,
                            Message("the run %1 fails: %2", {shown(block.name), made.error().message()}));
}

PlayedLesson PlayedLesson::playPossible(Lesson lesson, RunLimit limit, std::vector<Error>& faults, const Progress* progress) {
    PlayedLesson played;
    played.lesson_ = std::make_shared<const Lesson>(std::move(lesson));
    played.limit_ = limit;
    const Lesson& source = *played.lesson_;
    const double deadline = threadSeconds() + limit.simulated;
    const auto stopsAfter = [&](int line, bool reported) {
        const bool cancelled = Progress::cancelled(progress);
        if (!cancelled && threadSeconds() <= deadline) return false;
        if (!reported)
            faults.push_back(source.faultAt(
                line, cancelled ? Message("it was cancelled") : Message("the lesson takes too long and was stopped here")));
        return true;
    };
    for (const ScenarioBlock& block : source.scenarios) {
        Result<ScenarioFile> file = scenarioOfBlock(source, block);
        if (file)
            if (const Result<ScenarioPtr> resolved = resolveScenario(*file); !resolved)
                file = scenarioFault(source, block, resolved.error());
        if (file)
            played.scenarios_[block.name] = std::make_shared<const ScenarioFile>(std::move(*file));
        else
            faults.push_back(file.error());
        if (stopsAfter(block.line, !file)) return played;
    }
    for (const RunBlock& block : source.runs) {
        if (!played.hasBase(block.recipe.base)) continue;
        Result<LessonRun> made = played.makeRun(block, {deadline - threadSeconds(), limit.real}, progress);
        if (made)
            played.runs_[block.name] = std::make_shared<const LessonRun>(std::move(*made));
        else
            faults.push_back(made.error());
        if (stopsAfter(block.line, !made)) break;
    }
    return played;
}

Result<PlayedLesson> PlayedLesson::play(Lesson lesson, const Progress* progress) {
    std::vector<Error> faults;
    PlayedLesson played = playPossible(std::move(lesson), {}, faults, progress);
    if (!faults.empty()) return faults.front();
    return played;
}

LessonRunPtr PlayedLesson::run(std::string_view name) const {
    const auto found = runs_.find(name);
    return found == runs_.end() ? nullptr : found->second;
}

std::vector<std::string> PlayedLesson::missingRealRuns(const LessonPart& part) const {
    NamesOfPart used;
    std::visit(used, part);
    std::vector<std::string> missing;
    for (const std::string& name : used.names)
        if (const LessonRunPtr named = run(name); named != nullptr && named->run == nullptr) missing.push_back(name);
    return missing;
}

Result<PlayedLesson> PlayedLesson::withRealRuns(std::span<const std::string> names, const Progress* progress,
                                                RealRunCache* cache) const {
    PlayedLesson more = *this;
    for (const RunBlock& block : lesson_->runs) {
        const LessonRunPtr named = run(block.name);
        if (named == nullptr || named->run != nullptr || ranges::find(names, block.name) == names.end()) continue;
        const std::string key = formatScenario(named->setup.file) + named->setup.file.baseFolder;
        Result<LessonRun> made =
            cache != nullptr && cache->contains(key) ? cache->at(key) : finishedRun(named->setup, progress, limit_);
        if (!made)
            return lesson_->faultAt(block.line,
                                    Message("the real run %1 fails: %2", {shown(block.name), made.error().message()}));
        if (cache != nullptr) cache->emplace(key, *made);
        made->label = named->label;
        more.runs_[block.name] = std::make_shared<const LessonRun>(std::move(*made));
    }
    return more;
}

std::string PlayedLesson::filled(std::string_view markdown) const {
    std::string text;
    std::size_t from = 0;
    for (const TextFigure& figure : findFigures(markdown)) {
        if (!figure.placed()) continue;
        const Result<LessonMeasure> value = numberOf(figure.value.code, runs_);
        const Result<std::string> now = value ? figureText(figure, value->value, value->unit) : value.error();
        text += markdown.substr(from, (now ? figure.begin : figure.comment) - from);
        if (now) text += *now;
        from = figure.end;
    }
    return text.append(markdown.substr(from));
}

Result<std::string> PlayedLesson::figureOf(const RequestFigure& figure, const ShownLessonRun& inWindow) const {
    const TextFigure written = figureOfComment(figure.value.code, figure.value.line);
    const Result<LessonMeasure> value = numberOf(written.value.code, runs_, &inWindow);
    Result<std::string> text = value ? figureText(written, value->value, value->unit) : value.error();
    if (!text) return lesson_->faultAt(figure.value.line, text.error().cause);
    return text;
}

Result<RunSetup> PlayedLesson::setupOf(const RunRecipe& recipe) const {
    const Result<RunSetup> base = baseOf(recipe, false);
    return base ? applyRecipe(*lesson_, *base, recipe) : base;
}

Result<LessonRunPtr> PlayedLesson::perform(const RunRecipe& recipe, const Progress* progress) const {
    LessonRunPtr named = run(recipe.base);
    if (named != nullptr && named->run != nullptr && recipe.settings.empty() && !recipe.real && !recipe.repeat) return named;
    Result<RunSetup> setup = setupOf(recipe);
    if (!setup) return setup.error();
    Result<LessonRunPtr> made = makeLessonRun(std::move(*setup), progress, limit_);
    if (!made) return lesson_->faultAt(recipe.line, Message("the run fails: %1", {made.error().message()}));
    return made;
}

Result<RunSetup> PlayedLesson::startOf(const DoBlock& request) const {
    Result<RunSetup> goal = setupOf(request.play);
    if (!goal) return goal;
    const LessonRunPtr opened = run(request.opened);
    if (opened != nullptr && (request.controls.empty() || differOnlyIn(opened->setup.file, goal->file, request)))
        return RunSetup{opened->setup.file, goal->real, goal->repeat};
    std::set<std::string> controlled;
    for (const LessonControl& control : request.controls) controlled.insert(control.path);
    RunRecipe start = request.play;
    ranges::erase_if(start.settings, [&](const Setting& setting) { return controlled.contains(setting.path); });
    return setupOf(start);
}

Result<bool> PlayedLesson::isDone(const DoBlock& request, const ShownLessonRun& inWindow) const {
    if (request.restricted && inWindow.run != nullptr && !inWindow.run->setup.real) {
        const Result<RunSetup> goal = setupOf(request.play);
        if (!goal) return goal.error();
        if (!differOnlyIn(inWindow.run->setup.file, goal->file, request)) return false;
    }
    Result<bool> holds = conditionHolds(request.until.code, {&runs_, &inWindow});
    if (!holds) return lesson_->faultAt(request.until.line, holds.error().cause);
    if (!*holds || inWindow.run == nullptr || inWindow.run->failure.empty()) return holds;
    // A run that does not finish counts only where the author's solution is such a run.
    if (const Result<RunSetup> goal = setupOf(request.play); goal && goal->real) return inWindow.run->setup.real;
    const Result<LessonRunPtr> solved = perform(request.play);
    if (!solved) return solved.error();
    return !(*solved)->failure.empty();
}

bool isWithin(double guess, double target, double tolerance) {
    return std::fabs(guess - target) <= (tolerance + 1e-9) * std::fabs(target);
}

bool PlayedLesson::isMeasured(const AskBlock& ask) const {
    const std::vector<LessonExpression> all = ask.expressions();
    return ranges::any_of(all, [&](const LessonExpression& each) { return differsByComputer(each.code, runs_); });
}

Result<AskSolution> PlayedLesson::solve(const AskBlock& ask) const {
    if (ask.number) return solveNumber(ask, *ask.number, *this);
    std::vector<std::size_t> right;
    Messages numbers;
    for (std::size_t i = 0; i < ask.choices.size(); ++i) {
        const LessonExpression& condition = ask.choices[i].condition;
        const Result<bool> holds = conditionHolds(condition.code, {&runs_});
        if (!holds) return lesson_->faultAt(condition.line, holds.error().cause);
        if (!*holds) continue;
        numbers.push_back(Message::verbatim(std::to_string(i + 1)));
        right.push_back(i);
    }
    if (right.size() == 1) return AskSolution{static_cast<double>(right[0] + 1), filled(ask.choices[right[0]].words)};
    return lesson_->faultAt(ask.line, Message("%1; it must be exactly one",
                                              {right.empty() ? Message("no choice is right")
                                                             : Message("choices %1 are right", {joinAsList(numbers)})}));
}

GuessVerdict judgeGuess(const AskBlock& ask, const AskSolution& solution, double guess) {
    GuessVerdict verdict{isWithin(guess, solution.right, ask.number ? ask.number->tolerance : 0), "", solution};
    if (verdict.right || !ask.number) return verdict;
    for (std::size_t i = 0; i < solution.tempting.size(); ++i) {
        const double value = solution.tempting[i];
        if (!isWithin(guess, value, ask.number->tolerance)) continue;
        if (verdict.tempting && std::fabs(guess - *verdict.tempting) <= std::fabs(guess - value)) continue;
        verdict.tempting = value;
        verdict.reply = ask.number->tempting[i].reply;
    }
    return verdict;
}

Result<GuessVerdict> PlayedLesson::judge(const AskBlock& ask, double guess) const {
    const Result<AskSolution> solution = solve(ask);
    if (!solution) return solution.error();
    GuessVerdict verdict = judgeGuess(ask, *solution, guess);
    verdict.reply = filled(verdict.reply);
    return verdict;
}

}  // namespace loom
