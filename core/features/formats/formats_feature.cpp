#include "core/base/file.h"
#include "core/extension/core_feature.h"
#include "core/features/formats/export/foreign_exporters.h"
#include "core/features/formats/simgrid/simgrid_xml.h"
#include "core/features/formats/topologies/topology_builders.h"
#include "core/features/formats/workflows/runtime_matrix.h"
#include "core/features/formats/workflows/workflow_formats.h"
#include "core/features/jobs/log_formats.h"
#include "core/scenario/resolve/resolve_platform.h"

namespace loom {

namespace {

std::optional<Result<Platform>> readSimgridFile(const PlatformText& input) {
    if (!isSimgridPlatform(input.text)) return {};
    Result<Platform> platform = readSimgridPlatform(input.text, folderOf(input.path), {}, &input.bystanders);
    if (!platform) return platform.error().in(input.path);
    return platform;
}

std::string simgridFileKind(std::string_view content) { return isSimgridPlatform(content) ? "SimGrid platform XML" : ""; }

}  // namespace

CoreFeature formatsCoreFeature() {
    CoreFeature feature;
    feature.addPlatformBuilders = [](Listing<PlatformBuilder>& list) {
        list.add("full", {clusterBuilder(), leafSpineBuilder(), fatTreeBuilder(), torusBuilder(), dragonflyBuilder()});
    };
    feature.addImporters = [](Listing<const WorkloadImporter*>& list) {
        list.add(kAtFront,
                 {&kWfformatImporter, &kDaxImporter, &kSimulatorDagImporter, &kDotImporter, &kGraphmlImporter, &kStgImporter});
        list.add("Spark event log", {&kDaskImporter, &kChromeImporter});
        list.add(kBatsimImporter.name, {&kPegasusImporter});
        list.add(kKubernetesPodsImporter.name, {&kArgoImporter, &kMermaidImporter});
        // The task list is last, because its first line alone is just a number.
        list.add(kAtEnd, {&kTaskTableImporter, &kRuntimeMatrixImporter, &kTaskListImporter});
    };
    feature.addTableKinds = addMatrixTable;
    feature.filesOfPlatform = [](std::string_view content, const std::string& folder) {
        return isSimgridPlatform(content) ? std::optional(simgridProfileFiles(content, folder)) : std::nullopt;
    };
    feature.addPlatformFormats = [](Listing<PlatformFormat>& list) {
        list.add(kAtFront, {{"simgrid", readSimgridFile, simgridFileKind}});
    };
    feature.addExporters = [](Listing<Exporter>& list) { list.add(kAtEnd, foreignExporters()); };
    return feature;
}

}  // namespace loom
