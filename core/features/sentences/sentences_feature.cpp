// Failures that are stated in words.
#include <span>

#include "core/base/typed_text.h"
#include "core/extension/core_feature.h"
#include "core/features/sentences/typed_failure.h"
#include "core/scenario/setting_text.h"
#include "core/scenario/variation.h"

namespace loom {

namespace {

Result<ScenarioFile> withTypedFailures(ScenarioFile file, std::span<const Setting> settings) {
    Scenario names = resolvedForNames(file);
    for (const Setting& setting : settings) {
        if (setting.path != kFailPath || setting.value == "null" || setting.value == "none") continue;
        const Result<TypedFailure> typed = readFailureSentence(withoutQuotes(setting.value), names);
        if (!typed) return failureAt(setting.path + "=" + setting.value.substr(0, kLongestTypedFailure), typed.error().cause);
        typed->addTo(file);
        typed->addTo(names.file);
    }
    return file;
}

}  // namespace

CoreFeature sentencesCoreFeature() {
    CoreFeature feature;
    feature.withTypedFailures = withTypedFailures;
    return feature;
}

}  // namespace loom
