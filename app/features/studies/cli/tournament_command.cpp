// `clusterloom tournament`: begins, resumes, repeats and verifies a tournament.
#include <filesystem>
#include <optional>
#include <utility>

#include "app/cli/common/arguments.h"
#include "app/cli/common/output.h"
#include "app/cli/common/watched.h"
#include "app/cli/scenario_options.h"
#include "app/cli/usage.h"
#include "app/common/version.h"
#include "app/features/studies/cli/commands.h"
#include "app/features/studies/cli/study_options.h"
#include "app/features/studies/cli/sweep_report.h"
#include "app/features/studies/paced_checkpoint.h"
#include "core/base/file.h"
#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/features/studies/tournament_file.h"
#include "core/io/text/shell_text.h"
#include "core/results/measures/own_metric.h"
#include "core/schedule/python_files.h"
#include "sim/features/studies/study/spec_lists.h"
#include "sim/features/studies/study/tournament_study.h"
#include "sim/features/studies/sweep/tournament_description.h"
#include "sim/features/studies/sweep/tournament_run.h"

namespace loom::cli {

namespace {

void addRankConditions(const TournamentQuestion& question, ReportSection& section) {
    Messages networks;
    for (const ScenarioFile& workflow : question.workflows) addOnce(networks, Message::verbatim(workflow.network.text()));
    section.line(Message("network: %1", {joinMessages(networks, Text("%1; %2"))}));
    const std::vector<OwnCluster> clusters = ownClusters(question);
    for (const OwnCluster& own : clusters)
        section.line(
            Message("own cluster: %1%select{| for %3}2", {own.name, clusters.size() > 1, joinTexts(own.workflows, ", ")}));
}

void addSeedAdvice(const TournamentDescription& described, ReportSection& section) {
    const Message note = described.seedNote();
    if (note.empty()) return;
    const bool inAllCases = ranges::count(described.ranking().overall.ranks, true, &SchedulerRank::steady) > 1;
    section.line(inAllCases ? Message("%1: any difference between those counts, but for these cases only;", {note})
                            : Message("%1: the intervals show only how the rest varies;", {note}));
    section.line(Text("a platform such as star[heterogeneity=uniform] draws other speeds under each seed"));
}

ReportSection tournamentSection(const Tournament& tournament, const TournamentDescription& described) {
    const TournamentQuestion& question = tournament.question;
    const TournamentRanking& ranking = described.ranking();
    ReportSection section;
    section.line(described.verdict(ranking.overall));
    section.line(described.unequalWork());
    if (checkInputs(tournament)) section.line(clairvoyanceSentence(question));
    section.table(described.rankTable(ranking.overall));
    section.paragraph(Message("behind: how much %select{worse in %2|longer}1 than the first (geometric mean)",
                              {ranking.metric.isMakespan(), ranking.metric.title}));
    section.lines(tournamentMethod());
    addRankConditions(question, section);
    addSeedAdvice(described, section);
    section.line(described.lostTrials());
    if (question.cases() > 1) {
        ReportTable cases = ReportTable::ofFacts(Text("case"), Text("result"));
        for (std::size_t c = 0; c < question.cases(); ++c) cases.add({question.caseName(c), described.verdict(ranking.cases[c])});
        section.table(std::move(cases));
    }
    section.paragraph(described.reversal());
    section.paragraph(Message::verbatim(tournamentCitation(tournament)));
    section.data = described.data();
    return section;
}

constexpr Text kRunAnew("; --again --replace runs it anew");

struct TournamentOptions {
    std::vector<std::string> inputs;
    std::optional<std::string> schedulers, platforms, network, compute, name, rankBy;
    Overrides overrides;  // only --assume and --set
    std::optional<std::uint64_t> seed;
    std::optional<std::uint32_t> repeat;
    std::string outFile, table;
    std::string tableFile;  // what --out names, where that ends in .csv
    unsigned jobs = 0;
    bool again = false, replace = false, verify = false, json = false, csv = false;
};

Result<Tournament> askedTournament(const TournamentOptions& options) {
    if (options.again || options.verify)
        return Error{options.inputs.front(),
                     {},
                     Message("--again and --verify need a tournament file; --replace overwrites that of --out")};
    std::vector<ScenarioInput> inputs;
    inputs.reserve(options.inputs.size());
    for (const std::string& input : options.inputs) inputs.push_back({input, input, loadTournamentWorkflow(input)});
    const TournamentRequest request{options.name.value_or(""),
                                    wordsOfList(options.schedulers.value_or("")),
                                    wordsOfList(options.platforms.value_or("")),
                                    options.network.value_or(""),
                                    options.compute.value_or(""),
                                    options.overrides,
                                    options.seed,
                                    options.repeat,
                                    options.rankBy.value_or("")};
    return askTournament(std::move(inputs), request, kCommandLine);
}

Result<Tournament> storedTournament(const TournamentOptions& options) {
    if (options.inputs.size() > 1 || options.schedulers || options.platforms || options.network || options.name || options.seed ||
        options.repeat || options.rankBy || options.compute || !options.overrides.assume.empty() ||
        !options.overrides.settings.empty())
        return Error{options.inputs.front(),
                     {},
                     Message("holds the whole question; it takes no other input, schedulers, platforms, models, changes, metric, "
                             "name or seeds")};
    Result<Tournament> tournament = loadTournament(options.inputs.front());
    if (tournament && options.again) tournament->results.clear();
    return tournament;
}

// Where the file of --out is the same tournament its results are taken over, so that the same command resumes.
Status resumeFrom(const TournamentOptions& options, Tournament& tournament, const Progress& progress) {
    const std::string& path = options.outFile;
    std::error_code failed;
    if (!std::filesystem::exists(path, failed)) return Done{};
    Result<Tournament> there = isTournamentFile(path) ? loadTournament(path) : Result<Tournament>(Error{});
    if (!there) return Error{path, {}, Message("is not this tournament and would be lost; write to another file")};
    const bool same = questionDigest(*there) == questionDigest(tournament);
    if (options.replace && (!same || options.again || there->version != tournament.version)) return Done{};
    if (!same) {
        const Status inputs = there->runsDone() > 0 ? checkInputs(*there) : Done{};
        return Error{path,
                     {},
                     Message("its results would be lost (%1); add --replace, or write to another file",
                             {inputs ? Message("they answer another question") : inputs.error().message()})};
    }
    if (there->runsDone() <= tournament.runsDone()) return Done{};
    tournament.results = std::move(there->results);
    tournament.version = there->version;
    return tournament.complete() ? Status(Done{}) : prepareTournament(tournament, programVersion(), progress);
}

// Runs what the tournament lacks. `own` is the file that it was read from, or empty.
Status computeTournament(Tournament& tournament, const std::string& own, const TournamentOptions& options) {
    Progress progress;
    const Watched watched(progress, "tournament");
    if (tournament.runsDone() == 0 || !tournament.complete())
        if (const Status prepared = prepareTournament(tournament, programVersion(), progress, reportWarning); !prepared) {
            Error error = prepared.error().in(own);
            if (tournament.runsDone() > 0) error.cause += kRunAnew;
            return error;
        }
    std::error_code failed;
    if (options.again && !options.replace && std::filesystem::equivalent(own, options.outFile, failed))
        return Error{own, {}, Message("its results would be lost; add --replace, or write to another file")};
    if (!options.outFile.empty())
        if (const Status resumed = resumeFrom(options, tournament, progress); !resumed)
            return resumed.error().in(options.outFile);
    const std::string path =
        options.outFile.empty() && (!options.again || options.replace) && !tournament.complete() ? own : options.outFile;
    const auto save = [&] { return path.empty() ? Status(Done{}) : saveTournament(tournament, path); };
    return tournament.complete() ? save() : runTournament(tournament, options.jobs, progress, pacedCheckpoint(save));
}

int verifyAndPrint(const Tournament& tournament, const TournamentOptions& options) {
    const std::string& path = options.inputs.front();
    if (tournament.runsDone() == 0) return reportError(Error{path, "results", Message("there are none to verify")});
    const Result<std::vector<Error>> differences = [&] {
        Progress progress;
        const Watched watched(progress, "verifying");
        return verifyTournament(tournament, options.jobs, progress);
    }();
    if (!differences) return reportError(differences.error().in(path), kRunFailed);
    for (const Error& difference : *differences) reportError(difference.in(path));
    const std::size_t runs = tournament.runsDone();
    ReportSection section;
    section.line(Message("%1 of %2 runs came out as recorded", {runs - differences->size(), runs}));
    section.line(Message::verbatim(tournamentCitation(tournament)));
    section.data = ReportValue::object({{"verified", differences->empty()},
                                        {"runs", runs},
                                        {"different", differences->size()},
                                        {"digest", tournamentDigest(tournament)}});
    printReport({section}, options.json);
    return differences->empty() ? kDone : kRunFailed;
}

Messages howToRepeatTournament(const TournamentOptions& options, const TournamentQuestion& question, bool stored) {
    const bool inPlace = options.outFile.empty() && stored && (!options.again || options.replace);
    const std::string& path = inPlace ? options.inputs.front() : options.outFile;
    if (path.empty()) return {Text("not saved: --out FILE.json keeps it for figures and --verify")};
    std::vector<Spec> code = question.schedulers;
    if (const std::optional<OwnMetric> metric = OwnMetric::named(question.rankBy)) code.push_back(metric->spec);
    std::vector<std::string> words{path};
    for (const Spec& each : code)
        if (const std::string file = fileOfScript(each.name); namesPython(file) && !std::ranges::contains(words, file))
            words.insert(words.end(), {"--allow", file});
    return {Message("repeat: clusterloom tournament %1 --verify", {shellLine(words)}),
            Message("figure: clusterloom-gui %1 --figure tournament-ranks --width 85mm --out ranks.pdf", {shellLine({path})})};
}

ReportValue chosenRows(const TournamentDescription& described, const std::string& table) {
    if (table == "ranks") return described.rankTable(described.ranking().overall).data();
    return table == "cases" ? described.caseRows() : described.runRows();
}

// Checks that the CSV file can be written, before the runs, which may take long.
Status checkTableFile(const TournamentOptions& options, const TournamentQuestion& question) {
    std::vector<NamedFile> read = namedFiles(question);
    for (const std::string& input : options.inputs) read.push_back({FileRole::input, input});
    if (Status free = checkReplacesNone(options.tableFile, read); !free) return free;
    if (Status free = checkOutput(options.tableFile, options.json); !free && !options.replace) return free;
    const Result<ReplacementFile> beside = ReplacementFile::beside(options.tableFile);
    return beside ? Status(Done{}) : beside.error();
}

int holdTournament(TournamentOptions options) {
    options.csv = options.csv || !options.table.empty();
    if (options.json && options.csv) return reportError(failure("give either --json or --csv"));
    if (options.verify && (options.again || options.csv || !options.outFile.empty()))
        return reportError(failure("--verify goes with none of --again, --csv and --out"));
    const bool stored = isTournamentFile(options.inputs.front());
    Result<Tournament> tournament = stored ? storedTournament(options) : askedTournament(options);
    if (!tournament) return reportError(tournament.error());
    if (options.verify) return verifyAndPrint(*tournament, options);
    if (lowerCase(options.outFile).ends_with(".csv")) {
        options.tableFile = std::exchange(options.outFile, {});
        if (const Status free = checkTableFile(options, tournament->question); !free) return reportError(free.error());
    }
    if (stored && tournament->complete())
        if (const Status inputs = checkInputs(*tournament); !inputs)
            reportWarning(Message("these are the recorded results; %1%2", {inputs.error().message(), kRunAnew}));
    if (const Status done = computeTournament(*tournament, stored ? options.inputs.front() : "", options); !done)
        return reportError(done.error());
    warnOfFailedRuns(*tournament, kCommandLine);
    const TournamentDescription described(*tournament);
    ReportSection section = tournamentSection(*tournament, described);
    section.lines(howToRepeatTournament(options, tournament->question, stored));
    if (const Message unequal = described.unequalWork(); !unequal.empty() && (options.csv || options.json))
        reportWarning(unequal);
    options.csv ? printCsv(chosenRows(described, options.table)) : printReport({section}, options.json);
    if (!options.tableFile.empty())
        if (const Status written = writeFileAtomically(options.tableFile, csvOfRows(chosenRows(described, options.table)));
            !written)
            return reportError(written.error());
    if (tournament->complete()) return kDone;
    return reportError(failure("cancelled; %1 of %2 runs are done", {tournament->runsDone(), tournament->question.runs()}),
                       kRunFailed);
}

}  // namespace

CommandAction declareTournament(CLI::App& command) {
    static TournamentOptions options;
    command
        .add_option("INPUT", options.inputs,
                    "one tournament file; or scenarios, workload files and generators such as cholesky[tiles=7]")
        ->required()
        ->check(notEmpty());
    command
        .add_option("--schedulers,--scheduler", options.schedulers,
                    "comma-separated schedulers and scripts, or 'all' (default: a few that suit the work)")
        ->check(notEmpty());
    command.add_option("--rank-by", options.rankBy, kRankByHelp)->check(notEmpty());
    command
        .add_option("--platforms,--platform", options.platforms,
                    "comma-separated platforms; 'own' is each input's, own[nodesFactor=2,bandwidthFactor=0.1] that scaled")
        ->check(notEmpty());
    command.add_option("--network", options.network, "network model of all inputs; see 'clusterloom networks'")
        ->check(notEmpty());
    command.add_option("--compute", options.compute, "compute model of all inputs; see 'clusterloom compute'")->check(notEmpty());
    addSettings(command, options.overrides);
    addSizeAndSpeed(command, options.overrides);
    addAssume(command, options.overrides.assume);
    command.add_option("--seed", options.seed, "the first seed (default: 1)")->transform(wholeNumber(0, UINT64_MAX));
    command.add_option("--repeat,--seeds", options.repeat, "seeds per case (default: 20)")->transform(wholeNumber(1, 100'000));
    command.add_option("--name", options.name, "a title for the citation");
    command
        .add_option("--out", options.outFile,
                    "the tournament file, written as runs end; the same command resumes it; FILE.csv gets the table instead")
        ->transform(outputFile());
    command.add_flag("--again", options.again, "run a file's question from the start; without --replace the file stays as it is");
    command.add_flag("--replace", options.replace, "overwrite an earlier tournament, as after editing a script");
    command.add_flag("--verify", options.verify, "repeat a file's runs and compare fingerprints; status 1 if any differs");
    addJobs(command, options.jobs);
    addJson(command, options.json);
    command.add_flag("--csv", options.csv, "print every run as CSV");
    command.add_option("--table", options.table, "as CSV, a row for each scheduler, each case and scheduler, or each run")
        ->transform(CLI::IsMember({"ranks", "cases", "runs"}, CLI::ignore_case));
    command.footer(
        std::string(kWhichStudy) +
        "Ranks are 95 % intervals from paired t-tests over the seeds with Holm's correction; they hold for the chosen cases.\n"
        "An unfinished file is resumed in place.");
    return [](const CLI::App&) { return holdTournament(options); };
}

}  // namespace loom::cli
