#include "app/features/lessons/session/prepared_stop.h"

#include <algorithm>

#include <QCryptographicHash>
#include <QRegularExpression>
#include <QTextDocumentFragment>

#include "app/common/markdown/markdown.h"
#include "app/features/lessons/course/format/lesson_units.h"
#include "app/features/lessons/course/play/request_controls.h"
#include "app/text/text.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

template <class Worded>
void fillTextsOf(const PlayedLesson& played, std::vector<Worded>& all) {
    for (Worded& each : all) each.words = played.filled(each.words);
}

AskBlock filledAsk(const PlayedLesson& played, AskBlock ask) {
    ask.question = played.filled(ask.question);
    fillTextsOf(played, ask.choices);
    fillTextsOf(played, ask.hints);
    return ask;
}

// Choices that each begin with a time, as "9 s: a quarter less" does.
std::vector<double> secondsOfChoices(const AskBlock& ask) {
    static const QRegularExpression leading(
        QStringLiteral("^[*… ]*(?:[Aa]bout |大?约 ?)?([0-9.]+ ?\\p{L}+)\\**(?:$|[:：,，.。])"));
    if (!codeMentions(codeOfAsk(ask), "makespan")) return {};
    std::vector<double> seconds;
    for (const AskChoice& choice : ask.choices) {
        const Result<double> time = parseGuess(leading.match(toQString(choice.words)).captured(1).toStdString(), "s");
        if (!time) return {};
        seconds.push_back(*time);
    }
    return seconds;
}

void prepareQuestion(const PlayedLesson& played, const LessonStop& stop, const StudentGuess& guess, PreparedStop& out) {
    const AskBlock& ask = stop.ask != nullptr ? *stop.ask : *stop.judged;
    out.choiceSeconds = secondsOfChoices((stop.ask != nullptr ? out.ask : out.judged).emplace(filledAsk(played, ask)));
    const Result<GuessVerdict> verdict = played.judge(ask, guess.value.value_or(1));
    if (verdict && verdict->solution.moment && ask.number)
        out.unitSeconds = lessonUnit(ask.number->unit).value_or(LessonUnit{}).size;
    if (stop.ask != nullptr) return;
    if (!verdict) {
        out.problem = errorText(verdict.error());
        return;
    }
    out.verdict = *verdict;
    for (const double hand : guess.hands) out.rightHands += judgeGuess(ask, verdict->solution, hand).right ? 1 : 0;
}

Status prepareRequest(const PlayedLesson& played, const DoBlock& request, const Progress& progress, PreparedStop& out) {
    DoBlock& filled = out.request.emplace(request);
    filled.request = played.filled(request.request);
    filled.controls = controlsOfRequest(played.lesson(), request);
    fillTextsOf(played, filled.controls);
    fillTextsOf(played, filled.hints);
    const Result<RunSetup> solution = played.setupOf(request.play), start = played.startOf(request);
    if (!solution || !start) return (solution ? start : solution).error();
    out.solution = *solution;
    const QByteArray text = QByteArray::fromStdString(formatScenario(start->file));
    out.startHash = QString::fromLatin1(QCryptographicHash::hash(text, QCryptographicHash::Sha256).toHex());
    if (!out.runs.empty() && out.runs.front().sight == RunSight::hidden) return Done{};
    const LessonRunPtr opened = played.run(request.opened);
    const bool same = opened && opened->setup.file == start->file;
    const Result<LessonRunPtr> made = same ? opened : makeLessonRun({start->file}, &progress);
    if (!made) return made.error();
    out.runs = {stageRun(**made, out.wantsWatching() ? RunSight::fresh : RunSight::seen)};
    out.runs.front().label = toQString(played.filled((*made)->label));
    out.runs.front().name = request.opened;
    out.runs.front().aliases = played.lesson().aliasesOf(same ? request.opened : request.play.base);
    // Crashes and cuts happen at the cursor, and at the end of the run they would do nothing.
    if (!out.at && !request.restricted && (*made)->run && solution->file.failures != start->file.failures)
        out.at = Time::fromSeconds((*made)->run->trace->end().seconds() / 2);
    if (!request.play.select.empty() && !out.views.contains("inspector")) out.views << "inspector";
    return Done{};
}

void prepareRuns(const PlayedLesson& played, const LessonStop& stop, PreparedStop& out) {
    std::vector<StopRun> runs = stop.runs;
    // An introduction that opens no run still shows what the lesson is about.
    if (runs.empty() && stop.first == 0 && stop.request == nullptr && !played.lesson().runs.empty())
        runs.push_back({played.lesson().runs.front().name, RunSight::hidden, false});
    for (const StopRun& run : runs) {
        const LessonRunPtr made = played.run(run.name);
        if (!made) continue;
        const bool opened = stop.opens(run.name);
        const bool timed = opened && stop.view->look.at && stop.reveal == nullptr;
        const Time cut = timed ? out.at.emplace(Time::fromSeconds(*stop.view->look.at)) : Time::zero();
        StagedRun& staged = out.runs.emplace_back(stageRun(*made, run.sight, cut, opened && stop.hasPictureKind()));
        staged.label = run.introduced ? toQString(played.filled(made->label)) : QString();
        staged.opened = opened;
        staged.name = run.name;
        staged.aliases = played.lesson().aliasesOf(run.name);
    }
}

}  // namespace

QString plainLessonText(std::string_view markdown) {
    return QTextDocumentFragment::fromHtml(toQString(markdownInlineHtml(markdown))).toPlainText();
}

// The texts of lessons give short times to four digits, and round long ones.
QString lessonSeconds(double seconds) { return seconds < 3600 ? quantityText(seconds, Dimension::time) : secondsText(seconds); }

StagedRun stageRun(const LessonRun& made, RunSight sight, Time cut, bool keepsStart) {
    StagedRun staged{.label = toQString(made.label), .sight = sight, .cut = cut};
    if (!made.run) return staged;
    const bool hidden = sight == RunSight::hidden;
    staged.run = hidden ? pastOfRun(*made.run, cut, keepsStart) : made.run;
    staged.digest = makeDigest(*staged.run, hidden ? WithFormulas::no : WithFormulas::yes);
    if (hidden || made.setup.repeat == 1) return staged;
    staged.repeat = made.setup.repeat;
    if (const auto mean = made.measures.find("makespan"); mean != made.measures.end()) staged.mean = mean->second.value;
    return staged;
}

Result<std::vector<StagedRun>> stageVariant(const PlayedLesson& played, const PreparedStop& stop, const LessonVariant& tried,
                                            const Progress& progress) {
    std::vector<StagedRun> runs;
    const bool isSingle = tried.recipes.size() == 1;
    if (isSingle) {
        const auto fresh = ranges::find(stop.runs, RunSight::fresh, &StagedRun::sight);
        runs.emplace_back(fresh != stop.runs.end() ? *fresh : stop.runs.back()).sight = RunSight::seen;
    }
    for (const RunRecipe& recipe : tried.recipes) {
        const Result<LessonRunPtr> made = played.perform(recipe, &progress);
        if (!made) return made.error();
        const LessonRunPtr base = played.run(recipe.base);
        StagedRun& staged = runs.emplace_back(stageRun(**made, RunSight::fresh));
        staged.label =
            toQString(isSingle ? tried.words : (base ? played.filled(base->label) : recipe.base) + " · " + tried.words);
        staged.aliases = played.lesson().aliasesOf(recipe.base);
    }
    return runs;
}

std::vector<std::string> realRunsOfStop(const PlayedLesson& played, const LessonStop& stop) {
    std::vector<std::string> names;
    const auto add = [&](const LessonPart& part) {
        for (const std::string& name : played.missingRealRuns(part))
            if (ranges::count(names, name) == 0) names.push_back(name);
    };
    for (std::size_t i = stop.first; i < stop.end - (stop.ask != nullptr ? 1 : 0); ++i) add(played.lesson().parts[i]);
    if (stop.ask != nullptr) add(ProseBlock{.markdown = stop.ask->question});
    if (stop.judged != nullptr) add(*stop.judged);
    for (const StopRun& run : stop.runs)
        if (run.sight != RunSight::hidden) add(RevealBlock{.show = {run.name}});
    return names;
}

PreparedStop prepareStop(const PlayedLesson& played, const LessonStop& stop, const StudentGuess& guess,
                         const Progress& progress) {
    const Lesson& lesson = played.lesson();
    PreparedStop out;
    if (stop.step < lesson.steps.size()) out.heading = played.filled(lesson.steps[stop.step].heading);
    std::string* text = &out.before;
    for (std::size_t i = stop.first; i < stop.end; ++i) {
        if (const auto* prose = std::get_if<ProseBlock>(&lesson.parts[i]))
            *text += played.filled(prose->markdown) + "\n\n";
        else if (!std::holds_alternative<ViewBlock>(lesson.parts[i]))
            text = &out.after;
    }
    for (const std::string& key : stop.views) out.views << toQString(key);
    out.views.removeDuplicates();
    if (stop.view != nullptr)
        for (const std::string& key : stop.view->curves) out.curves << toQString(key);
    out.showsTime = showsTimeView(stop.views);
    out.layout = stop.layout;
    if (stop.zoom) out.zoom = TimeInterval{Time::fromSeconds(stop.zoom->from), Time::fromSeconds(stop.zoom->to)};
    out.notes = stop.notes;
    fillTextsOf(played, out.notes);
    prepareRuns(played, stop, out);
    if (stop.ask != nullptr || stop.judged != nullptr) prepareQuestion(played, stop, guess, out);
    if (stop.reveal != nullptr) {
        fillTextsOf(played, out.reveal.emplace(*stop.reveal).tries);
        if (stop.rest) out.at = Time::fromSeconds(*stop.rest);
    }
    if (stop.request != nullptr)
        if (const Status ready = prepareRequest(played, *stop.request, progress, out); !ready)
            out.problem = errorText(ready.error());
    return out;
}

std::optional<Time> PreparedStop::momentOf(double value) const {
    constexpr double kLatestGuess = 1e9;  // s
    if (unitSeconds == 0 && choiceSeconds.empty()) return std::nullopt;
    const double seconds = unitSeconds > 0 ? value * unitSeconds : choiceSeconds[static_cast<std::size_t>(value) - 1];
    return Time::fromSeconds(std::clamp(seconds, 0.0, kLatestGuess));
}

Time PreparedStop::latestMoment(const StudentGuess& guess) const {
    std::vector<double> values = guess.hands;
    if (guess.value) values.push_back(*guess.value);
    for (std::size_t i = 1; ask && i <= choiceSeconds.size(); ++i) values.push_back(static_cast<double>(i));
    Time latest;
    for (const double value : values) latest = std::max(latest, momentOf(value).value_or(latest));
    return latest;
}

}  // namespace loom
