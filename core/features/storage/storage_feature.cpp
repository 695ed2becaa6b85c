#include "core/extension/core_feature.h"
#include "core/features/storage/object_meter.h"
#include "core/features/storage/storage.h"
#include "core/features/storage/storage_checker.h"
#include "core/features/storage/storage_exports.h"
#include "core/features/storage/storage_file.h"
#include "core/features/storage/storage_layout.h"
#include "core/features/storage/storage_measures.h"
#include "core/features/storage/storage_report.h"
#include "core/results/sections/run_sections.h"
#include "core/scenario/key_group.h"
#include "core/scenario/models_in_use.h"
#include "core/scenario/resolve/resolve_steps.h"
#include "core/scenario/scenario.h"

namespace loom {

namespace {

void addStoreModel(const Scenario& scenario, Messages& out) {
    if (const std::optional<Spec>& store = scenario.file.of<Storage>().use)
        out.push_back(Message("data are stored in %1", {store->text()}));
}

void addStorageScenarioKeys(Listing<KeyGroup<ScenarioFile>>& keys) {
    keys.add("lineage", {{"storage", describeSettings<Storage, describeStorage>, "savePoints"}});
}

void addStorageResolveSteps(Listing<ResolveStep>& steps) {
    steps.add("unknownKeys", {{"storage", resolveStorage, resolveStorage}});
    steps.add("unusedKeys", {{"unusedStoreParameters", warningStep<warnOfUnusedStoreParameters>}});
}

std::optional<StoredBlocks> storedBlocksOfLayout(const Scenario& scenario) {
    const StorageLayout* layout = scenario.part<StorageLayout>().get();
    if (layout == nullptr) return std::nullopt;
    return StoredBlocks{layout->blockCount(), [layout](std::uint32_t block) { return layout->copyBytes(block); }};
}

void addStorageSection(Listing<RunSection>& sections) {
    sections.add("failures", {{"storage",
                               [](const RunSectionInput& in) { return measuredStorage(in.measures) != nullptr; },
                               [](const RunSectionInput& in) {
                                   return storageSection(in.scenario().file.of<Storage>().use,
                                                         *in.scenario().part<StorageLayout>(), *measuredStorage(in.measures));
                               },
                               "failovers",
                               {"storage"}}});
}

}  // namespace

CoreFeature storageCoreFeature() {
    CoreFeature feature;
    feature.addModelPhrases = [](Listing<ModelPhrases>& list) { list.add("tasks and nodes", {{"store", addStoreModel}}); };
    feature.pictureOfData = sampledBlocksSvg;
    feature.addHarms = addLostData;
    feature.storedObjectBytes = objectBytesOfFiles;
    feature.addScenarioKeys = addStorageScenarioKeys;
    feature.runsWithoutTasks = [](const ScenarioFile& file) { return file.of<Storage>().use.has_value(); };
    feature.addResolveSteps = addStorageResolveSteps;
    feature.markPinnedNodes = markStoreNodes;
    feature.addCheckerRules = addStorageRules;
    feature.storedBlocks = storedBlocksOfLayout;
    feature.storeMeter = makeObjectMeter;
    feature.addMetrics = addStorageMetrics;
    feature.addSections = addStorageSection;
    return feature;
}

}  // namespace loom
