// The command `merge`.
#include <algorithm>
#include <filesystem>
#include <system_error>
#include <utility>

#include "app/cli/common/output.h"
#include "app/cli/scenario_options.h"
#include "app/common/version.h"
#include "app/features/studies/cli/cmd_sweep.h"
#include "app/features/studies/cli/commands.h"
#include "core/base/ranges.h"
#include "core/io/text/shell_text.h"

namespace loom::cli {

namespace {

struct MergeOptions {
    std::string results, into;
    bool json = false, csv = false;
};

// The sweep that began last, or else a plan. A file that cannot be read is reported when its runs are looked for.
Result<FarmStudy> lastStudyIn(const std::vector<std::string>& files) {
    std::vector<FarmStudy> studies;
    Error none = failure("holds no finished run");
    for (const std::string& path : files) {
        Result<ResultsFile> file = ResultsFile::forReading(path);
        const Result<std::vector<FarmStudy>> found = file ? file->studies() : file.error();
        if (found)
            studies.insert(studies.end(), found->begin(), found->end());
        else
            none = found.error();
    }
    if (studies.empty()) return none;
    const auto isPlan = [](const FarmStudy& study) { return !study.command.empty() && study.command.front() == "plan"; };
    if (!ranges::all_of(studies, isPlan)) ranges::erase_if(studies, isPlan);
    const FarmStudy& last = *std::ranges::max_element(studies, {}, &FarmStudy::begun);
    if (!isPlan(last) && ranges::count(studies, last.key, &FarmStudy::key) < std::ssize(studies))
        reportWarning(Message("there are runs of other scenarios, inputs or versions too; the last sweep was: clusterloom %1",
                              {shellLine(last.command)}));
    return last;
}

Result<SweepOptions> sweepOfStudy(const FarmStudy& study) {
    const std::string again = "; leave --shard out of its command, and give that again: clusterloom " + shellLine(study.command);
    if (study.version != programVersion()) return failure("is of version %1, whose results may differ%2", {study.version, again});
    if (ranges::count(study.command, "-") > 0) return failure("is of a sweep that read standard input%1", {again});
    CLI::App app;
    SweepOptions options;
    addSweepOptions(*app.add_subcommand("sweep"), options);
    app.require_subcommand(1);
    joinRepeatedLists(app);
    std::vector<std::string> words = study.command;
    Error foreign = failure("is of a plan, which has no table of its own%1", {again});
    if (!settleCommandWords(app, words)) return foreign;
    std::ranges::reverse(words);  // CLI11 takes the words in reverse order
    try {
        app.parse(words);
    } catch (const CLI::ParseError&) {
        return foreign;
    }
    return options;
}

// Changes to the folder in which the sweep was started, unless its input is found from here.
Status goToFolderOf(const FarmStudy& study, SweepOptions& options) {
    std::error_code failed;
    if (std::filesystem::exists(options.input, failed) || !std::filesystem::is_directory(study.folder, failed) ||
        std::filesystem::equivalent(study.folder, ".", failed))
        return Done{};
    options.farm.results = std::filesystem::absolute(options.farm.results, failed).string();
    if (!failed) std::filesystem::current_path(study.folder, failed);
    return failed ? failure(Message::verbatim(failed.message())).in(study.folder) : Status(Done{});
}

int mergeInto(const std::vector<std::string>& files, const MergeOptions& options) {
    std::vector<std::string> others = files;
    ranges::erase_if(others, [&](const std::string& file) {
        std::error_code absent;
        return std::filesystem::equivalent(file, options.into, absent);
    });
    if (const Status merged = mergeResultsFiles(others, options.into); !merged) return reportError(merged.error());
    ReportSection section;
    section.line(Message("The runs of %1 files are in %2.", {others.size(), options.into}));
    section.data = ReportValue::object({{"files", others}, {"into", options.into}});
    printReport({section}, options.json);
    return kDone;
}

int mergeResults(const MergeOptions& options) {
    const std::vector<std::string> files = resultsFilesAt(options.results);
    if (files.empty()) return reportError(failure("is not a folder with results of a sweep or a plan").in(options.results));
    if (!options.into.empty()) return mergeInto(files, options);
    const Result<FarmStudy> study = lastStudyIn(files);
    Result<SweepOptions> swept = study ? sweepOfStudy(*study) : study.error();
    if (!swept) return reportError(swept.error().in(options.results));
    swept->json = options.json;
    swept->csv = options.csv;
    swept->farm = {.results = options.results, .merges = true};
    if (const Status there = goToFolderOf(*study, *swept); !there) return reportError(there.error());
    return sweep(*swept);
}

}  // namespace

CommandAction declareMerge(CLI::App& command) {
    static MergeOptions options;
    command.add_option("RESULTS", options.results, "the folder of --results, or one file of results")
        ->required()
        ->check(notEmpty());
    CLI::Option* into = addText(command, "--into", options.into, "add all runs to this SQLite file instead");
    addJson(command, options.json);
    command.add_flag("--csv", options.csv, "print CSV with a header row")->excludes(into);
    command.footer(
        "It simulates nothing, and needs the sweep's input files unchanged. Exit status 1: runs are missing or have failed.");
    return [](const CLI::App&) { return mergeResults(options); };
}

}  // namespace loom::cli
