#include "app/session/edits/privacy_references.h"

#include "core/base/ranges.h"
#include "core/scenario/privacy/residency.h"

namespace loom {

namespace {

void followUnlessEmptied(NameList& words, const Renaming& renaming) {
    NameList followed = words;
    followRenaming(followed, renaming);
    if (!followed.empty()) words = std::move(followed);
}

}  // namespace

void renamePlacesInPrivacy(Privacy& privacy, const Renaming& places) {
    followUnlessEmptied(privacy.enclaves.on, places);
    for (PrivacyRule& rule : privacy.rules) followUnlessEmptied(rule.regions, places);
}

void renameTasksInPrivacy(ScenarioFile& file, std::size_t workload, const Renaming& tasks) {
    const std::string prefix = file.workloads.empty() ? std::string() : file.workloads[workload].name + "/";
    Renaming full;
    for (const auto& [before, after] : tasks) full[prefix + before] = after.empty() ? after : prefix + after;
    const auto follow = [&](NameList& patterns) {
        const auto selects = [&](const std::string& name) {
            return ranges::any_of(patterns, [&](const std::string& each) { return matchesNamePattern(name, each); });
        };
        followUnlessEmptied(patterns, full);
        for (const auto& [before, after] : full)
            if (!after.empty() && selects(before) && !selects(after)) patterns.push_back(after);
    };
    followRenaming(file.privacy.anonymisers, full);
    follow(file.privacy.anonymisers);
    for (PrivacyRule& rule : file.privacy.rules) {
        follow(rule.inputsOf);
        follow(rule.tasks);
    }
}

}  // namespace loom
