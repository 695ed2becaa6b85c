#include <cmath>
#include <sstream>

#include "app/cli/cli_feature.h"
#include "app/cli/cmd_registry.h"
#include "app/cli/commands.h"
#include "app/cli/common/output.h"
#include "core/features/scaling/autoscaler.h"
#include "core/features/scaling/hpa.h"
#include "core/features/scaling/scale_step.h"

namespace loom {

namespace cli {

namespace {

// Failed replicas count nowhere.
Result<std::vector<ReplicaMetric>> parseReplicaMetrics(const std::string& list) {
    std::vector<ReplicaMetric> replicas;
    std::istringstream in(list);
    for (std::string word; std::getline(in, word, ',');) {
        if (word == "x") continue;
        if (word == "m" || word == "p" || word.starts_with('u')) {
            replicas.push_back({word == "m" ? ReplicaMetric::State::missing : ReplicaMetric::State::unready});
            continue;
        }
        const Result<double> percent = parseQuantity(word, Dimension::number);
        if (!percent || *percent < 0 || *percent > 1e6)
            return failureAt("--use", "'%1' is neither a use in per cent nor u, m, p or x", {word});
        replicas.push_back({ReplicaMetric::State::ready, std::llround(*percent * 10)});
    }
    return replicas;
}

// `autoscalers RULE --use LIST`; returns the exit status.
int adviseReplicas(const std::string& rule, const std::string& use, bool json) {
    const Result<Spec> spec = parseSpec(rule.empty() ? "hpa" : rule);
    if (!spec) return reportError(spec.error());
    const Result<const RegistryEntry*> entry = findEntry(autoscalerRegistry(), spec->name, Message("autoscaler"));
    if (!entry) return reportError(entry.error());
    if ((*entry)->name != "hpa")
        return reportError(failureAt("--use", "only hpa decides by use; run a scenario to see what %1 does", {(*entry)->name}));
    const Result<Params> params = checkParams(*spec, **entry);
    if (!params) return reportError(params.error());
    const Result<std::vector<ReplicaMetric>> replicas = parseReplicaMetrics(use);
    if (!replicas) return reportError(replicas.error());
    const auto current = static_cast<std::uint32_t>(params->has("initial") ? params->integer("initial") : std::ssize(*replicas));
    const std::int64_t target = params->integer("target");
    const std::optional<ReplicaAdvice> advice = hpaReplicas(current, *replicas, target, params->number("tolerance"));
    if (!advice) return reportError(failureAt("--use", "no replica is ready and has a metric, so hpa keeps them as they are"));
    const ScaleStep step{
        {}, current, advice->replicas, {ScaleCause::use, static_cast<double>(advice->use), static_cast<double>(target)}};
    ReportSection section;
    section.line(Message("%1 (before windows, policies, min and max)", {scaleStepText(step)}));
    section.data =
        ReportValue::object({{"replicas", current}, {"use", advice->use}, {"target", target}, {"wanted", advice->replicas}});
    printReport({section}, json);
    return kDone;
}

CommandAction declareAutoscalers(CLI::App& command) {
    static std::string use;
    addListingOptions(command);
    addText(command, "--use", use,
            "print how many replicas hpa wants at these utilisations, in per cent; u: not ready, m: no metric, p: pending, x: "
            "failed");
    return [](const CLI::App& chosen) {
        const auto& [name, json] = listingOptions();
        return use.empty() ? listRegistry(chosen, autoscalerRegistry()) : adviseReplicas(name, use, json);
    };
}

constexpr CommandRow kScalingCommands[]{
    {"autoscalers", declareAutoscalers, "List the autoscalers", "clusterloom autoscalers 'hpa[target=30]' --use u30,50,70"},
};

void addScalingCommands(Listing<CommandRow>& commands) { commands.add("kernels", inGroup(kReferenceGroup, kScalingCommands)); }

}  // namespace

}  // namespace cli

CliFeature scalingCliFeature() {
    CliFeature feature;
    feature.addCommands = cli::addScalingCommands;
    return feature;
}

}  // namespace loom
