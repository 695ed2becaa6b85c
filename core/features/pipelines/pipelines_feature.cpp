#include <filesystem>

#include "core/extension/core_feature.h"
#include "core/features/jobs/log_formats.h"
#include "core/features/pipelines/ninja_manifest.h"
#include "core/features/pipelines/pipeline_formats.h"
#include "core/features/readers/document_tree.h"
#include "core/io/text/lines.h"
#include "core/io/text/recognise.h"

namespace loom {

namespace {

std::optional<Result<RolledLogParts>> recordInFolder(const std::string& folder) {
    const std::string below = ninjaBuildFolder(readBeginning((std::filesystem::path(folder) / "build.ninja").string()));
    for (const auto& [name, importer] : {std::pair((below.empty() ? "" : below + "/") + ".ninja_log", &kNinjaImporter),
                                         {".ninja_log", &kNinjaImporter},
                                         {"run_results.json", &kDbtImporter},
                                         {"target/run_results.json", &kDbtImporter}}) {
        std::error_code failed;
        if (const std::filesystem::path path = std::filesystem::path(folder) / name;
            std::filesystem::is_regular_file(path, failed))
            return RolledLogParts{importer, {path.string()}, {}};
    }
    if (std::optional<RolledLogParts> reports = testReportsIn(folder)) return std::move(*reports);
    return {};
}

bool isYamlWith(std::string_view content, std::string_view key, std::string_view inner) {
    return !withoutLeadingBlanks(content).starts_with('{') && hasKeyAtTop(content, key) &&
           content.find(inner) != std::string_view::npos;
}

// Files that state dependencies but no times.
constexpr WorkloadImporter kFilesWithoutTimes[]{
    {.name = "Ninja build file",
     .recognises =
         [](std::string_view content) {
             return content.find("\nbuild ") != std::string_view::npos &&
                    (content.find("\n  command = ") != std::string_view::npos ||
                     content.find("ninja_required_version") != std::string_view::npos);
         },
     .probeBytes = 1 << 16,
     .refusal = Text("has no times; build, and then open its folder")},
    {.name = "dbt manifest",
     .recognises =
         [](std::string_view content) { return content.find("schemas.getdbt.com/dbt/manifest/") != std::string_view::npos; },
     .probeBytes = 1 << 12,
     .refusal = Text("has no times; open the run_results.json beside it")},
    {.name = "GitHub Actions workflow",
     .recognises =
         [](std::string_view content) {
             return isYamlWith(content, "jobs", " runs-on:") || isYamlWith(content, "jobs", " uses:");
         },
     .probeBytes = 1 << 16,
     .refusal = Text(
         "has no times; save the output of 'gh api --paginate repos/OWNER/REPO/actions/runs/ID/jobs' beside it, and open that")},
    {.name = "GitLab CI configuration",
     .recognises = [](std::string_view content) { return isYamlWith(content, "stages", " stage:"); },
     .probeBytes = 1 << 16,
     .refusal =
         Text("has no times; save the output of 'glab api --paginate projects/:id/pipelines/ID/jobs' beside it, and open that")}};

}  // namespace

CoreFeature pipelinesCoreFeature() {
    CoreFeature feature;
    feature.addImporters = [](Listing<const WorkloadImporter*>& list) {
        list.add(kAlibabaImporter.name, {&kNinjaImporter, &kParallelImporter, &kJunitImporter, &kTestDurationsImporter,
                                         &kDbtImporter, &kCiJobsImporter, &kAirflowImporter});
        list.add(kSacctImporter.name, {&kNextflowImporter});
        for (const WorkloadImporter& other : kFilesWithoutTimes) list.add(kNextflowImporter.name, {&other});
    };
    feature.partsOfLog = recordInFolder;
    return feature;
}

}  // namespace loom
