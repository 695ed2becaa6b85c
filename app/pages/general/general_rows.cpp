#include "app/pages/general/general_rows.h"

#include <vector>

#include "app/pages/overview/overview_feature.h"
#include "app/session/engine/change_factors.h"
#include "app/session/engine/digest.h"
#include "app/text/job_traits.h"

namespace loom {

// The order is that of the pages in a section, of the panels and of the list "Show". A run opens with the last scene that suits
// it.
std::span<const Feature> features() {
    static const std::vector<Feature> all = [] {
        std::vector<Feature> rows{generalPages(), generalRunViews(), overviewFeature()};
        for (const auto make : linkedFeatures()) rows.push_back(make());
        rows.push_back(generalRunPanels());
        return rows;
    }();
    return all;
}

std::span<const SessionHooks> sessionHooks() {
    static const std::vector<SessionHooks> all(features().begin(), features().end());
    return all;
}

std::shared_ptr<const FeatureDigest> featureDigestOf(const Run& run) { return askFeatures(&Feature::makeDigest, run); }

Message featureReasonOf(const Run& run, const Run& baseline) { return askFeatures(&Feature::explainChange, run, baseline); }

const JobTraits& jobTraitsOf(const System* system) {
    static const JobTraits ofTasks;
    const JobTraits* own = system != nullptr ? askFeatures(&Feature::jobTraits, *system) : nullptr;
    return own != nullptr ? *own : ofTasks;
}

std::span<const FeatureFiles> featureFiles() {
    static const auto all = collectItems(features(), &Feature::addFiles, {}, [](const FeatureFiles& each) { return each.name; });
    return all;
}

}  // namespace loom
