#include "core/extension/core_feature.h"
#include "core/features/crowd/model/crowd_platform.h"
#include "core/features/crowd/model/given_answer.h"
#include "core/features/crowd/model/person_fields.h"
#include "core/features/crowd/system/crowd_plan.h"
#include "core/features/crowd/workload/crowd_formats.h"
#include "core/features/crowd/workload/label_fields.h"
#include "core/io/archive/run_schema.h"
#include "core/scenario/key_group.h"
#include "core/scenario/models_in_use.h"
#include "core/scenario/own_system.h"

namespace loom {

namespace {

void addPeopleModels(const Scenario& scenario, Messages& out) {
    addCrowdModels(*scenario.platform, scenario.job.get(), jobMayNameNodes(scenario.file), out);
    if (const std::size_t yours = scenario.file.of<YourAnswers>().size(); yours > 0)
        out.push_back(Message("%1 %plural{answer of yours is|answers of yours are}1 recorded", {yours}));
}

void addCrowdScenarioKeys(Listing<KeyGroup<ScenarioFile>>& keys) {
    keys.add(kAtEnd, {{"yourAnswers", describeSettings<YourAnswers, describeYourAnswers>}});
}

}  // namespace

CoreFeature crowdCoreFeature() {
    CoreFeature feature;
    feature.addSystems = [](Listing<System>& list) { list.add("parameter-server", {crowdSystem()}); };
    feature.addGenerators = [](Listing<Generator>& list) {
        list.add("training", savedSince(kWithPeople, {labellingGenerator(), digitsGenerator()}));
    };
    feature.addJobKinds = [](Listing<JobKind>& list) {
        list.add("calls", {{"labels", "labelJob", describeLabelJob, "labels", true, labelJobOfFile}});
    };
    feature.addPlatformBuilders = [](Listing<PlatformBuilder>& list) { list.add(kAtEnd, {crowdBuilder()}); };
    feature.addPlatformFormats = addCrowdPlatformFormats;
    feature.addTableKinds = addCrowdTables;
    feature.addModelPhrases = [](Listing<ModelPhrases>& list) { list.add("system", {{"people", addPeopleModels}}); };
    feature.addScenarioKeys = addCrowdScenarioKeys;
    feature.describeNodeKeys = describeNodePerson;
    feature.checkNodeKeys = checkNodePerson;
    return feature;
}

}  // namespace loom
