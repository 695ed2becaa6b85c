// clusterloom: formula, simulation and real run of one scenario, without a screen.
#include <algorithm>
#include <cstdio>
#include <exception>

#include <CLI/CLI.hpp>
#include <filesystem>

#include "app/cli/common/arguments.h"
#include "app/cli/commands.h"
#include "app/cli/common/launched.h"
#include "app/cli/common/output.h"
#include "app/cli/common/unused_options.h"
#include "app/cli/usage.h"
#include "app/cli/common/watched.h"
#include "app/common/version.h"
#include "core/base/os/process.h"
#include "core/schedule/python_files.h"

namespace {

using namespace loom::cli;

// The manual lies in share/ of an installation, or in the sources above build/PRESET/bin.
std::string manualIndex() {
    std::error_code failed;
    const std::filesystem::path bin = std::filesystem::path(loom::runningProgramPath()).parent_path();
    const std::filesystem::path inSources = (bin / "../../../resources/manual/index.md").lexically_normal();
    return std::filesystem::exists(inSources, failed) ? inSources : bin.parent_path() / "share/clusterloom/manual/index.md";
}

int parseAndRun(int argc, const char* const* argv) {
    typedWords().assign(argv + 1, argv + argc);
    loom::allowTypedPythonFiles(typedWords());
    CLI::App app{"Clusterloom: one scenario, three answers (formula, simulation, real run)", "clusterloom"};
    app.require_subcommand(1);
    app.set_version_flag("--version", std::string("clusterloom ") + loom::programVersion() + loom::missingLibraryLines());
    int status = kDone;
    addCommands(app, argc > 1 ? argv[1] : "", status);
    joinRepeatedLists(app);
    watchUnusedOptions(app);
    app.footer("'clusterloom COMMAND --help' shows a command's options and examples. To begin: clusterloom FILE, or clusterloom run montage\n"
               "Exit status: 0 done; 1 a run failed, was interrupted or did not verify; 2 bad input or usage.");
    std::vector<std::string> words(argv + 1, argv + argc);
    if (const loom::Status settled = settleCommandWords(app, words); !settled) return reportError(settled.error());
    std::reverse(words.begin(), words.end());  // as the parser takes them
    try {
        app.parse(words);
    } catch (const CLI::Success& help) {
        // Added only here, because the man page is made from the footer and must name no path of the machine that built it.
        app.footer(app.get_footer() + "\nManual: " + manualIndex());
        return app.exit(help);
    } catch (const CLI::ParseError& problem) {
        return reportError(usageError(app, problem));
    }
    return status;
}

}  // namespace

int main(int argc, char** argv) {
    loom::returnLargeBlocksWhenFreed();
    cleanUpOnSignals();
    try {
        if (!beginRank(argc > 1 ? argv[1] : "")) return kDone;
        const int status = parseAndRun(argc, argv);
        if (std::fflush(stdout) == 0 && std::ferror(stdout) == 0) return endRank(status);
        return endRank(reportError(loom::failure("standard output: cannot be written"), kRunFailed));
    } catch (const std::exception& problem) {
        return abandonRanks(loom::failure("out of resources or internal error: %1", {problem.what()}));
    }
}
