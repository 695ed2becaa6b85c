#include <cassert>

#include "app/cli/cli_feature.h"
#include "app/cli/commands.h"
#include "app/cli/common/kept_files.h"
#include "app/common/version.h"
#include "app/features/formats/cli/commands.h"
#include "core/base/file.h"
#include "core/features/formats/export/chrome_trace.h"
#include "core/features/formats/export/player/player.h"
#include "core/features/formats/export/report.h"
#include "core/files/export/exporter.h"
#include "core/files/export/without_names.h"
#include "sim/analysis/explain/background.h"

namespace loom {

namespace cli {

namespace {

std::vector<std::string> exportNames(const std::string& option) {
    if (option != "--to") return {};
    std::vector<std::string> names;
    for (const Exporter& exporter : exporters()) names.push_back(exporter.name);
    return names;
}

ReportOptions keptPageOptions(const Run& run, const KeptFiles& files) {
    const Result<Language> language = parseReportLanguage(files.language);
    assert(language && "--language accepts no other");
    return fitToHandOn({*language, programVersion(), files.command}, run);
}

Status keepTrace(const Run& run, const std::string& path, const KeptFiles&) { return writeChromeTrace(run, path); }

Status keepReport(const Run& run, const std::string& path, const KeptFiles& files) {
    return writeFileAtomically(path, writeReport(fitToHandOn(run), keptPageOptions(run, files), answerOf(run)));
}

Status keepPlayer(const Run& run, const std::string& path, const KeptFiles& files) {
    const Progress progress;
    return writeFileAtomically(path,
                               writePlayer(fitToHandOn(run), backgroundOf(run, progress), keptPageOptions(run, files), progress));
}

void addKeptExports(Listing<KeptFormat>& formats) {
    formats.add(kAtFront, {{"--trace", "write a Chrome/Perfetto trace", keepTrace}});
    formats.add(kAtEnd, {{"--report", "write a self-contained HTML report", keepReport, true},
                         {"--player", "write an HTML page that plays and explains the run", keepPlayer, true}});
}

constexpr CommandRow kFormatCommands[]{
    {"generate", declareGenerate, "Write a generated workload as a scenario, or as .swf, .txt, .dot or .graphml",
     "clusterloom generate 'cholesky[tiles=7]' cholesky.json"},
    {"convert", declareConvert, "Export a workload, a platform or a saved run for other programs",
     "clusterloom convert scenario.json workflow.dot\n"
     "clusterloom convert 'fat-tree[k=4]' cluster.xml\n"
     "clusterloom run scenario.json --save run.loom\n"
     "clusterloom convert run.loom run.html --language zh\n"
     "clusterloom convert run.loom play.html --to player\n"
     "clusterloom convert run.loom tables --to csv"},
};

void addFormatsCommands(Listing<CommandRow>& commands) { commands.add("validate", inGroup(kFileGroup, kFormatCommands)); }

}  // namespace

}  // namespace cli

CliFeature formatsCliFeature() {
    CliFeature feature;
    feature.addCommands = cli::addFormatsCommands;
    feature.completionsOf = cli::exportNames;
    feature.addKeptFormats = cli::addKeptExports;
    return feature;
}

}  // namespace loom
