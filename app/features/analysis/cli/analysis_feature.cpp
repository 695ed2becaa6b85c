// `clusterloom analyze`: what limits a run, and what would help.
#include <cstdio>

#include "app/cli/cli_feature.h"
#include "app/cli/commands.h"
#include "app/cli/common/unused_options.h"
#include "app/cli/common/watched.h"
#include "app/cli/scenario_options.h"
#include "app/cli/usage.h"
#include "core/io/report/write_text.h"
#include "core/scenario/workload/named_files.h"
#include "sim/features/analysis/analysis_report.h"

namespace loom {

namespace cli {

namespace {

struct AnalyzeOptions : AnalysisRequest {
    std::string input, keepAs;
    bool json = false, markdown = false;
};

int runAnalyze(const AnalyzeOptions& options) {
    const HeldWarnings held;
    if (!options.overrides.sets("prices")) warnOfUnused("--power", "this command shows no energy; 'run' does");
    Progress progress;
    const Result<RunAnalysis> analysis =
        watching(progress, "analyzing", [&] { return analyzeInput(openInput(options.input), options, kCommandLine, progress); });
    if (!analysis) return reportError(analysis.error(), progress.cancelled() ? kRunFailed : kBadInput);
    const Report report = analysisReport(*analysis);
    if (options.markdown)
        std::fputs(writeMarkdown(report, oneLine).c_str(), stdout);
    else
        printReport(report, options.json);
    if (options.keepAs.empty()) return kDone;
    if (!options.price.empty()) reportWarning(Message("--price is no part of the kept scenario; give it again with that file"));
    const ScenarioFile& file = analysis->run->scenario->file;
    std::vector<NamedFile> read = filesRead(options.input, file);
    for (const std::string& path : options.also) read.push_back(inputRead(path));
    Status kept = checkReplacesNone(options.keepAs, read);
    if (kept) kept = saveScenarioFile(withRelativePaths(file), options.keepAs);
    return kept ? kDone : reportError(kept.error(), kRunFailed);
}

CommandAction declareAnalyze(CLI::App& command) {
    static AnalyzeOptions options;
    addInput(command, options.input);
    command.add_option("RUNS", options.also, "further recorded runs of the same job")->transform(inputFile());
    addOverrides(command, options.overrides);
    addText(command, "--price", options.price, "hourly price of a worker, such as '0.48 EUR', if the scenario has no prices");
    addJobs(command, options.threads);
    addJson(command, options.json);
    command.add_flag("--markdown", options.markdown, "print Markdown, as for the summary of a CI job")->excludes("--json");
    command.add_option("--keep-as", options.keepAs, "write the scenario, with what several runs have shown, to this file")
        ->transform(outputFile());
    command.footer(
        "INPUT may also be a Ninja build folder, dbt's target folder or a folder of test reports. 'clusterloom FILE' does the "
        "same.");
    return [](const CLI::App&) { return runAnalyze(options); };
}

constexpr CommandRow kAnalysisCommands[]{{"analyze", declareAnalyze,
                                          "Find what limits a build, a test suite, a pipeline or any task graph",
                                          "clusterloom analyze BUILD\n"
                                          "clusterloom analyze RUN RUN --workers 8\n"
                                          "clusterloom analyze JUNIT --workers 8 --setup 40s --price '0.48 USD'\n"
                                          "clusterloom analyze montage --speedup 'mProject=2'",
                                          "analyse"}};

}  // namespace

}  // namespace cli

CliFeature analysisCliFeature() {
    CliFeature feature;
    feature.addCommands = [](Listing<cli::CommandRow>& commands) {
        commands.add(kAtFront, cli::inGroup(cli::kRunGroup, cli::kAnalysisCommands));
    };
    return feature;
}

}  // namespace loom
