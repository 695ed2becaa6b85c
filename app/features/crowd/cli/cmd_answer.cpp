// `clusterloom answer`: you are one of the workers.
#include <algorithm>
#include <array>
#include <chrono>
#include <cstdio>
#include <filesystem>
#include <limits>
#include <optional>
#include <string>
#include <string_view>

#include "app/cli/common/output.h"
#include "app/cli/common/run_report.h"
#include "app/cli/scenario_options.h"
#include "app/features/crowd/cli/commands.h"
#include "core/base/file.h"
#include "core/base/os/terminal.h"
#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/features/crowd/model/given_answer.h"
#include "core/systems/system.h"
#include "sim/features/crowd/driver/participant.h"
#include "sim/session/measured_run.h"

namespace loom::cli {
namespace {

constexpr std::uint32_t kEveryAnswer = std::numeric_limits<std::uint32_t>::max();

struct AnswerOptions {
    std::string input, output;
    Overrides overrides;
    std::uint32_t count = kEveryAnswer, keep = kEveryAnswer;
    double seconds = 0;  // time of each answer; 0 means that it is measured
    bool json = false;
};

// A scenario with your answers so far, simulated.
struct ParticipantRun {
    MeasuredRun measured;
    ParticipantState participant;

    [[nodiscard]] const Scenario& scenario() const { return *measured.run->scenario; }
};

Result<ParticipantRun> simulateWithParticipant(ScenarioFile file, const Scenario& like) {
    const Result<ScenarioPtr> scenario = resolveScenario(std::move(file), like);
    if (!scenario) return scenario.error();
    RunControl control;
    Result<MeasuredRun> measured = simulateMeasured(*scenario, control);
    if (!measured) return measured.error();
    Result<ParticipantState> participant = participantOf(*measured->run);
    if (!participant) return participant.error();
    return ParticipantRun{std::move(*measured), std::move(*participant)};
}

Result<ParticipantRun> forkedAfter(const ParticipantRun& run, std::size_t count) {
    ScenarioFile file = run.scenario().file;
    keepAnswers(file, *labelJobOf(run.scenario()), run.participant, count);
    return simulateWithParticipant(std::move(file), run.scenario());
}

// The scenario in the input file; empty unless that is a JSON scenario that can be written again.
std::optional<ScenarioFile> writtenScenario(const std::string& input) {
    constexpr std::uint64_t kLargest = std::uint64_t{1} << 28U;
    std::error_code unknown;
    if (input.starts_with("/proc/") || input.starts_with("/dev/") || !std::filesystem::is_regular_file(input, unknown)) return {};
    const Result<std::string> text = readWholeFile(input, kLargest);
    if (!text || !parseScenario(*text, input)) return {};
    Result<ScenarioFile> file = scenarioOfWord(input);
    return file ? std::optional(std::move(*file)) : std::nullopt;
}

// Where answers are saved: in --out, else in the input if this only continues its answers, else in a new file.
Result<std::string> fileForAnswers(const AnswerOptions& options, const ScenarioFile& file) {
    const std::optional<ScenarioFile> written = writtenScenario(options.input);
    std::string path = options.output;
    std::error_code unknown;
    if (path.empty() && written == file && !file.of<YourAnswers>().empty() && options.keep == kEveryAnswer) path = options.input;
    for (int number = 1; path.empty(); ++number)
        if (const std::string name = number == 1 ? "answers.json" : "answers-" + std::to_string(number) + ".json"; !isFile(name))
            path = name;
    if (isStandardOutput(path)) return failure("--out: the scenario is saved after every answer, which takes a file");
    if (const Status alone = checkOutput(path, options.json); !alone) return alone.error();
    if (!written || !std::filesystem::equivalent(path, options.input, unknown))
        if (const Status free = checkReplacesNone(path, filesRead(options.input, file)); !free) return free.error();
    if (const Result<ReplacementFile> beside = ReplacementFile::beside(path); !beside) return beside.error();
    return path;
}

// Answers cannot be made again, and the command that began a file is easily repeated in place of the one that continues it.
void warnOfAnswersIn(const std::string& path, const std::string& input) {
    std::error_code unknown;
    if (std::filesystem::equivalent(path, input, unknown)) return;
    if (const std::optional<ScenarioFile> there = writtenScenario(path); there && !there->of<YourAnswers>().empty())
        reportWarning(Message("%1: the answers in this file will be replaced; to go on with them, give it as the input", {path}));
}

// Draws an item's picture with two characters per pixel, because a character is twice as high as wide.
std::string pictureAsText(const ItemPictures& pictures, std::size_t item) {
    constexpr std::string_view kShades = "  .:+*#@";
    const std::size_t side = pictures.side;
    std::string text;
    for (std::size_t row = 0; row < side; ++row) {
        text += "    ";
        for (std::size_t column = 0; column < side; ++column)
            text.append(2, kShades[pictures.ink[(item * side + row) * side + column] * kShades.size() / 256]);
        text += '\n';
    }
    return text;
}

struct ParticipantReply {
    enum class Kind : std::uint8_t { answer, undo, stop };
    Kind kind = Kind::stop;
    Label label = kNoLabel;
};

ParticipantReply awaitReply(const KeyReader& keys, const LabelJob& job) {
    while (const std::optional<char> key = keys.next()) {
        const auto named = ranges::find(job.classes, std::string(1, *key));
        if (named != job.classes.end()) return {ParticipantReply::Kind::answer, static_cast<Label>(named - job.classes.begin())};
        if (*key == '-') return {ParticipantReply::Kind::answer};
        if (*key == 'u' || *key == 'U' || *key == '\b' || *key == '\x7f') return {ParticipantReply::Kind::undo};
        if (*key == 'q' || *key == 'Q') break;
    }
    return {};
}

// Shows the item that waits and gives the run after your reply; none when you stop.
std::optional<Result<ParticipantRun>> takeTurn(const ParticipantRun& run, const KeyReader& keys, const AnswerOptions& options,
                                               std::FILE* screen) {
    const LabelJob& job = *labelJobOf(run.scenario());
    const ParticipantTurn& turn = *run.participant.waiting;
    keys.forgetTyped();
    std::fprintf(screen, "\n%s\n%zu. %s, at %s: ", pictureAsText(job.pictures, turn.item).c_str(),
                 run.participant.given.size() + 1, oneLine(job.items[turn.item].name).c_str(),
                 seconds(turn.shown.seconds()).c_str());
    std::fflush(screen);
    const auto shown = std::chrono::steady_clock::now();
    const ParticipantReply reply = awaitReply(keys, job);
    const std::chrono::duration<double> took = std::chrono::steady_clock::now() - shown;
    std::fprintf(screen, "%s\n",
                 reply.kind == ParticipantReply::Kind::stop   ? "left"
                 : reply.kind == ParticipantReply::Kind::undo ? "one back"
                 : reply.label == kNoLabel                    ? "handed back"
                                                              : job.classes[reply.label].c_str());
    if (reply.kind == ParticipantReply::Kind::stop) return std::nullopt;
    if (reply.kind == ParticipantReply::Kind::undo)
        return forkedAfter(run, std::max<std::size_t>(run.participant.given.size(), 1) - 1);
    ScenarioFile file = run.scenario().file;
    giveAnswer(file, job, turn, reply.label, options.seconds > 0 ? options.seconds : took.count());
    return simulateWithParticipant(std::move(file), run.scenario());
}

// `saved` says whether the file was written.
Status askForAnswers(ParticipantRun& run, const AnswerOptions& options, const std::string& path, bool& saved) {
    std::FILE* screen = options.json ? stderr : stdout;
    const std::size_t last = run.participant.given.size() + options.count;
    const KeyReader keys;
    if (run.participant.waiting && options.count > 0)
        std::fprintf(screen, "Press the digit you see; - hands it back, u takes back an answer, q leaves. Answers go to %s.\n",
                     oneLine(path).c_str());
    while (run.participant.waiting && run.participant.given.size() < last) {
        std::optional<Result<ParticipantRun>> next = takeTurn(run, keys, options, screen);
        if (!next) break;
        if (!*next) return next->error();
        run = std::move(**next);
        if (Status written = saveScenarioFile(run.scenario().file, path); !written) return written;
        saved = true;
    }
    return Done{};
}

ReportValue participantData(const ParticipantState& participant, const LabelJob& job) {
    const auto score = [](const ParticipantScore& of) {
        return ReportValue::object({{"answers", of.answers}, {"right", of.right}, {"seconds", of.seconds}, {"paid", of.paid}});
    };
    return ReportValue::object({{"you", score(participant.you)},
                                {"others", score(participant.others)},
                                {"modelLabelled", score(participant.model)},
                                {"banned", participant.banned},
                                {"waiting", participant.waiting ? job.items[participant.waiting->item].name : ReportValue()}});
}

ReportSection participantScoreSection(const ParticipantState& participant, const SystemPlan& plan) {
    ReportTable table({{"", Text("on the items you answered")},
                       {"", Text("answers")},
                       {"", Text("right"), percentOf},
                       {"", Text("time each")},
                       {"", Text("paid")}});
    for (const auto& [who, score] :
         {std::pair("you", participant.you), {"the others", participant.others}, {"model-labelled", participant.model}}) {
        if (score.answers == 0) continue;
        const bool isPerson = score.seconds > 0;
        table.add({who, score.answers, static_cast<double>(score.right) / score.judged,
                   isPerson ? seconds(score.seconds / score.answers) : "",
                   isPerson ? formatMeasure({score.paid, MeasureUnit::money}, plan.currency) : ""});
    }
    ReportSection section;
    if (participant.you.answers > 0) section.table(std::move(table));
    if (const auto late = ranges::count(participant.given, true, &ParticipantAnswer::late); late > 0)
        section.line(Message("%1 of your answers came too late to count.", {late}));
    section.line(participant.banned    ? Text("You were banned for wrong answers to gold items.")
                 : participant.waiting ? Text("You left while an item waited for you; the others finished the job.")
                                       : Text("The job has nothing more for you."));
    return section;
}

Result<ParticipantRun> takePart(const Scenario& scenario, const AnswerOptions& options) {
    Result<ScenarioFile> file = withYou(scenario);
    if (!file) return file.error();
    if (labelJobOf(scenario)->pictures.side == 0)
        return failure("these items have no pictures to show you; those of 'digits' have");
    Result<ParticipantRun> run = simulateWithParticipant(std::move(*file), scenario);
    if (!run || options.keep == kEveryAnswer) return run;
    return forkedAfter(*run, options.keep);
}

int runAnswer(const AnswerOptions& options) {
    const Result<ScenarioPtr> scenario = loadScenario(options.input, options.overrides);
    if (!scenario) return reportError(scenario.error());
    Result<ParticipantRun> run = takePart(**scenario, options);
    if (!run) return reportError(run.error().in(options.input));
    const Result<std::string> path = fileForAnswers(options, (*scenario)->file);
    if (!path) return reportError(path.error());
    warnOfAnswersIn(*path, options.input);
    bool saved = options.keep != kEveryAnswer;
    if (saved)
        if (const Status written = saveScenarioFile(run->scenario().file, *path); !written) return reportError(written.error());
    if (const Status asked = askForAnswers(*run, options, *path, saved); !asked)
        return reportError(asked.error().in(options.input));
    Report report = runReport({run->measured.measures, audienceOf(options.json)});
    report.insert(report.begin(), participantScoreSection(run->participant, *run->scenario().system));
    ReportSection& last = report.emplace_back();
    if (saved) last.line(Message("Your answers are in %1: 'run' repeats this run from it, 'answer' goes on.", {*path}));
    last.data = ReportValue::object(
        {{"seat", participantData(run->participant, *labelJobOf(run->scenario()))}, {"saved", saved ? *path : ReportValue()}});
    if (!options.json) std::puts("");  // after the dialogue
    printReport(report, options.json);
    return runStatus(*run->measured.run, options.input);
}

}  // namespace

CommandAction declareAnswer(CLI::App& command) {
    static AnswerOptions options;
    addInput(command, options.input);
    addOverrides(command, options.overrides);
    command
        .add_option(
            "--out", options.output,
            "the scenario with your answers (default: INPUT if it has some and is only continued, else a new answers.json)")
        ->transform(outputFile());
    command.add_option("--count", options.count, "leave after this many more answers")->transform(wholeNumber(0, 1'000'000));
    command.add_option("--keep", options.keep, "fork: keep only this many of your earlier answers")
        ->transform(wholeNumber(0, 1'000'000));
    command
        .add_option("--seconds", options.seconds, "the time of each answer in place of the measured one, for keys from a pipe")
        ->check(CLI::Range(0.001, 86400.0));
    command.add_flag("--json", options.json, "print one JSON object; the digits go to standard error");
    return [](const CLI::App&) { return runAnswer(options); };
}

}  // namespace loom::cli
