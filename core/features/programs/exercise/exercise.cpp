#include "core/features/programs/exercise/exercise.h"

#include <cctype>

#include "core/base/ranges.h"
#include "core/base/trim.h"
#include "core/base/typed_text.h"
#include "core/features/programs/exercise/script_reader.h"
#include "core/features/programs/exercise/typed_history.h"
#include "core/features/programs/protocols/checkers/checkers.h"
#include "core/features/programs/protocols/checkers/history_file.h"
#include "core/features/sentences/typed_phrases.h"
#include "core/io/text/lines.h"

namespace loom {
namespace {

constexpr std::size_t kMaxProcessesOfExercise = 16, kMaxLineBytes = 2000;

Status addProcess(Exercise& exercise, const std::string& name) {
    const auto fits = [](unsigned char c) { return std::isalnum(c) != 0 || c == '_' || c >= 0x80; };
    if (!ranges::all_of(name, fits) || name.size() > 30) return failure("the name '%1' may have only letters and digits", {name});
    if (ranges::count(exercise.processes, name) > 0) return failure("a process is named twice");
    const auto hasSameId = [&](const std::string& other) { return idInName(other) == idInName(name); };
    if (exercise.kind->hasIds && (!idInName(name) || ranges::any_of(exercise.processes, hasSameId)))
        return failure("'%1' needs an id of its own in its name, as P3 has", {name});
    if (exercise.processes.size() == kMaxProcessesOfExercise)
        return failure("an exercise has at most %1 processes", {kMaxProcessesOfExercise});
    exercise.processes.push_back(name);
    return Done{};
}

// The first line may add parameters in brackets, or name a program of its own.
Result<Spec> programOfExercise(const Exercise& exercise, const std::string& written) {
    if (*exercise.kind->program == 0) return parseSpec(written);
    Result<Spec> run = parseSpec(exercise.kind->program);
    const Result<Spec> stated = parseSpec(run->name + written);
    if (!stated || stated->name != run->name) return failure("'%1' is no list of parameters, such as [bug=no-disk]", {written});
    for (const auto& [name, value] : stated->arguments) run->set(name, value);
    if (exercise.kind->hasProposers) run->set("acceptors", std::to_string(exercise.listed));
    return run;
}

// Reads "Paxos with acceptors A, B, C". Whoever proposes in one of the other lines is a process too.
Result<ScenarioPtr> readFirstLine(std::string_view line, const std::vector<std::string_view>& lines, Exercise& exercise) {
    const auto kinds = exerciseKinds();
    const auto kind = ranges::find_if(kinds, [&](const ExerciseKind& each) { return phraseAt(line, 0, each.names) > 0; });
    const std::size_t with = findPhrase(line, "with");
    if (kind == kinds.end() || with == std::string_view::npos)
        return failure(
            "begin like 'Paxos with A, B, C'. There are also Raft, Two-phase commit, Lamport clocks, Vector clocks, "
            "Chandy-Lamport, Bully, Chord and 'Protocol FILE.lua', or the one word History");
    exercise.kind = &*kind;
    for (const std::string& word : wordsOfLine(line.substr(with + 4)))
        if (phraseAt(word, 0, "and|acceptors|servers|processes|nodes") != word.size())
            if (const Status added = addProcess(exercise, word); !added) return added.error();
    exercise.listed = exercise.processes.size();
    if (exercise.listed < 2) return failure("name at least two processes");
    for (const std::string_view other : lines) {
        const LineWords words = kind->hasProposers && !trim(other).starts_with('#') && !beginsInPhrase(other, "ask")
                                    ? wordsOfLine(other)
                                    : LineWords();
        for (std::size_t i = 1; i < words.size(); ++i)
            if (words[i] == "proposes" && words[i - 1] != "and" && words[i - 1] != "then")
                (void)addProcess(exercise, words[i - 1]);  // a wrong name is refused in its own line
    }
    const std::size_t length = phraseAt(line, 0, kind->names);
    const Result<Spec> run = programOfExercise(exercise, std::string(trim(line.substr(length, with - length))));
    if (!run) return run.error();
    InlinePlatform platform;
    for (const std::string& name : exercise.processes) platform.nodes.emplace_back().id = name;
    // So much bandwidth that no short message overtakes a long one.
    std::tie(platform.bandwidth, platform.latency) = std::pair(std::vector{1e15}, std::vector{0.005});
    exercise.file.platform = platform;
    exercise.file.workload = InlineWorkload{};
    exercise.file.until = Time::fromSeconds(1);
    exercise.file.programs.push_back({.name = "exercise", .run = *run, .on = {}, .inputs = {}, .hasManualTimers = true});
    for (const std::string& name : exercise.processes)
        if (*kind->firstInput != 0)
            exercise.file.programs.front().inputs.push_back({Time::zero(), "exercise." + name, kind->firstInput});
    const Result<ScenarioPtr> names = resolveScenario(exercise.file);
    return names ? names : failure(names.error().cause);
}

Exercise exerciseOfEvents(std::string_view text) {
    Exercise exercise;
    const Result<HistoryFile> file = parseHistory(text);
    if (!file)
        exercise.mistake = {std::max(1, static_cast<int>(idInName(file.error().place).value_or(1))), file.error().cause};
    else if (file->workload->check != checkRegisters)
        exercise.mistake = {1, Message("only a history of registers is drawn; 'clusterloom history' judges this one")};
    else
        exercise.history = file->history;
    return exercise;
}

}  // namespace

std::optional<std::uint64_t> idInName(std::string_view name) {
    name.remove_prefix(std::min(name.size(), name.find_first_of("0123456789")));
    return wholeNumber(name.substr(0, name.find_first_not_of("0123456789")));
}

bool looksLikeHistory(std::string_view beginning) {
    beginning = beginning.substr(0, 4000);
    const auto has = [&](std::string_view word) { return beginning.find(word) != std::string_view::npos; };
    return (has("\"invoke\"") && has("\"process\"") && !has("\"clusterloom\"")) || has(":invoke");
}

Exercise readExercise(std::string_view text, const std::string& folder) {
    if (looksLikeHistory(text)) return exerciseOfEvents(text);
    Exercise exercise;
    exercise.file.baseFolder = folder;
    std::vector<std::string_view> lines;
    splitFields(text, '\n', lines);
    std::optional<ScriptReader> script;
    std::optional<TypedHistory> history;
    const auto read = [&](const std::string& line, int number) -> Status {
        if (line.size() > kMaxLineBytes) return failure("the line is too long");
        if (history) return history->read(line);
        const LineWords words = wordsOfLine(line);
        if (words.size() > 1 &&
            std::any_of(words.begin(), words.end() - 1, [](const std::string& word) { return word.ends_with('.'); }))
            return failure("write each sentence on a line of its own");
        if (script) return script->read(line, number);
        if (words.size() == 1 && sameWord(words.front(), "history")) {
            history.emplace();
            return Done{};
        }
        const Result<ScenarioPtr> names = readFirstLine(line, lines, exercise);
        if (!names) return names.error();
        script.emplace(exercise, *names);
        exercise.firstLine = number;
        return Done{};
    };
    for (std::size_t i = 0; i < lines.size() && !exercise.mistake; ++i) {
        const std::string line(trim(plainTyped(lines[i])));
        const int number = static_cast<int>(i) + 1;
        if (i == 0 && trim(lines[i]).starts_with('#')) exercise.title = trim(trim(lines[i]).substr(1));
        if (line.empty() || line.starts_with('#')) continue;
        if (lowerCase(line).starts_with("ask:"))
            exercise.questions.emplace_back(trim(
                lowerCase(trim(lines[i])).starts_with("ask:") ? trim(lines[i]).substr(4) : std::string_view(line).substr(4)));
        else if (const Status taken = read(line, number); !taken)
            exercise.mistake = {number, taken.error().cause};
        else
            exercise.statements.push_back(line);
    }
    if (script) script->finish();
    if (!script) exercise.kind = nullptr;
    if (history) std::tie(exercise.history, exercise.hasTimes) = std::pair(history->history(), history->hasTimes());
    return exercise;
}

}  // namespace loom
