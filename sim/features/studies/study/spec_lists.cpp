#include "sim/features/studies/study/spec_lists.h"

#include "core/scenario/cluster/network_models.h"
#include "core/schedule/own_schedulers.h"
#include "sim/features/studies/sweep/axis.h"
#include "sim/session/overrides.h"

namespace loom {

namespace {

std::vector<std::string> withAllAs(const std::vector<std::string>& words, const std::vector<std::string>& all) {
    std::vector<std::string> expanded;
    for (const std::string& word : words) {
        if (word == "all")
            expanded.insert(expanded.end(), all.begin(), all.end());
        else
            expanded.push_back(word);
    }
    return expanded;
}

}  // namespace

std::vector<std::string> wordsOfList(const std::string& text) {
    return text.empty() ? std::vector<std::string>() : splitList(text);
}

Result<std::vector<Spec>> schedulerList(const std::vector<std::string>& words, const Caller& caller) {
    std::vector<std::string> all;
    for (const RegistryEntry& entry : schedulerRegistry()) all.push_back(entry.name);
    std::vector<Spec> specs;
    for (const std::string& word : withAllAs(words, all)) {
        Result<Spec> spec = parseSpec(word);
        if (spec)
            if (const Status named = checkIsNoSystem("schedulers", *spec, caller); !named) return named.error();
        // The command line brings no schedulers of its own.
        if (spec && (caller.isCommandLine ? !namesScript(*spec) : namesBuiltInScheduler(*spec)))
            spec = asRegistered(*spec, schedulerRegistry(), Message("scheduler"));
        if (!spec) return caller.blame("schedulers", spec.error().cause);
        specs.push_back(std::move(*spec));
    }
    return specs;
}

Result<std::vector<Spec>> networkList(const std::vector<std::string>& words, const Caller& caller) {
    std::vector<Spec> specs;
    for (const std::string& word : withAllAs(words, {"unshared", "fair-share", "max-min", "max-min[tcp=lv08]"})) {
        Result<Spec> spec = parseSpec(word);
        if (spec) spec = asRegistered(*spec, networkRegistry(), Message("network model"));
        if (!spec) return caller.blame("networks", spec.error().cause);
        specs.push_back(std::move(*spec));
    }
    return specs;
}

}  // namespace loom
