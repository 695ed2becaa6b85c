#include <algorithm>
#include <cmath>
#include <sstream>
#include <string>

#include "app/cli/commands.h"
#include "app/cli/common/output.h"
#include "app/cli/scenario_options.h"
#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/model/process/program.h"
#include "core/features/programs/protocols/script/program_script.h"
#include "core/features/scaling/autoscaler.h"
#include "core/features/scaling/hpa.h"
#include "core/features/scaling/scale_step.h"
#include "core/results/measures/measures.h"
#include "core/scenario/cluster/compute_models.h"
#include "core/scenario/cluster/network_models.h"
#include "core/schedule/families.h"
#include "core/schedule/scheduler.h"
#include "core/features/storage/storage_registry.h"
#include "core/systems/system.h"
#include "core/workloads/registry.h"
#include "sim/real/kernels/kernel.h"

namespace loom::cli {

namespace {

// `name` empty: all of them. Returns the exit status.
int listMeasures(const std::string& name, bool json) {
    ReportTable table(
        {{"name", Text("metric")}, {"alias", Text("alias")}, {"unit", Text("unit")}, {"description", Text("meaning")}});
    for (const MeasureDef& measure : measureTable())
        if (name.empty() || measure.isCalled(name))
            table.add({measure.name, measure.alias, unitSymbol(measure.unit), measure.description});
    if (table.size() == 0) return reportError(failure(unknownWord(Message("metric"), name, measureNames())));
    ReportSection list, notes;
    list.table(table);
    list.data["measures"] = table.data();
    if (name.empty())
        notes.lines(
            {Text("Over the finished tasks: mean, median, min, max or pNN of wait, response, slowdown or boundedSlowdown,"),
             Text("written p95(wait) or p95Wait. For one program or workload: log.elections, night.response."),
             Text("For a system and its formulas: system.accuracy, system.spillBytes, formula.makespan."),
             Text("Money is in the currency of the scenario's prices. 'clusterloom run SCENARIO --metric NAME' prints any of "
                  "them;"),
             Text("'sweep' and 'compare' take --metric too.")});
    printReport({list, notes}, json);
    return kDone;
}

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

const char* typeName(ParamType type) {
    switch (type) {
        case ParamType::integer: return "integer";
        case ParamType::number: return "number";
        case ParamType::quantity: return "quantity";
        case ParamType::boolean: return "boolean";
        case ParamType::choice: return "choice";
        case ParamType::text: return "text";
    }
    return "text";
}

ReportValue registryParamsData(const std::vector<ParamDef>& params) {
    ReportTable table({{"name"}, {"type"}, {"default"}, {"range"}, {"choices"}, {"help"}, {"mayHaveNoEffect"}});
    for (const ParamDef& param : params) {
        const bool isNumber =
            param.type == ParamType::integer || param.type == ParamType::number || param.type == ParamType::quantity;
        table.add({param.name, typeName(param.type), param.defaultValue,
                   isNumber ? ReportValue::list({param.low, param.high}) : ReportCell::absent(),
                   param.choices.empty() ? ReportCell::absent() : param.choices, param.help,
                   param.whyNoEffect == nullptr ? ReportCell::absent() : ReportCell(param.whyNoEffect)});
    }
    return table.data();
}

// Aligned "name = default  help"; what a choice may be stands behind its help unless the help says it.
void addRegistryParamLines(const std::vector<ParamDef>& params, ReportSection& section) {
    std::size_t names = 0, values = 0;
    const auto shown = [](const ParamDef& param) { return param.defaultValue.empty() ? std::string("\"\"") : param.defaultValue; };
    const auto padded = [](const std::string& text, std::size_t width) { return text + std::string(width - text.size(), ' '); };
    for (const ParamDef& param : params) {
        names = std::max(names, documentedName(param.name).size());
        values = std::max(values, shown(param).size());
    }
    for (const ParamDef& param : params) {
        const bool said = ranges::all_of(param.choices, [&](const std::string& choice) { return param.help.find(choice) != std::string::npos; });
        section.line(Message("      %1 = %2  %3%4", {padded(documentedName(param.name), names), padded(shown(param), values),
                                                     param.help, said ? "" : " (" + joinTexts(param.choices, "|") + ")"}));
    }
}

void addRegistryEntryLines(const RegistryEntry& entry, ReportSection& section) {
    section.line(Message::verbatim(entry.name));
    section.line(Message("    %1", {entry.description}));
    if (!entry.reference.empty()) section.line(Message("    %1", {entry.reference}));
    addRegistryParamLines(entry.params, section);
}

const std::vector<RegistryEntry>* tableOf(const std::string& which) {
    if (which == "schedulers") return &schedulerRegistry();
    if (which == "systems") return &systemEntries();
    if (which == "workloads") return &workloadRegistry();
    if (which == "platforms") return &platformRegistry();
    if (which == "kernels") return &kernelRegistry();
    if (which == "compute") return &computeRegistry();
    if (which == "protocols") return &programEntries();
    if (which == "stores") return &storageRegistry();
    if (which == "autoscalers") return &autoscalerRegistry();
    return &networkRegistry();
}

int registry(const std::string& which, const std::string& name, bool json) {
    std::vector<RegistryEntry> table = *tableOf(which);
    if (!name.empty()) {
        const Result<const RegistryEntry*> entry =
            findEntry(*tableOf(which), name,
                      which == "compute" ? Message("compute model") : Message::verbatim(which.substr(0, which.size() - 1)));
        if (!entry) return reportError(entry.error());
        table = {**entry};
    }
    const bool ofSchedulers = which == "schedulers";
    ReportTable entries({{"name"}, {"description"}, {ofSchedulers ? "family" : ""}, {"reference"}, {"parameters"}});
    for (const RegistryEntry& entry : table)
        entries.add({entry.name, entry.description, ofSchedulers ? familyOf(entry.name) : ReportCell(),
                     entry.reference.empty() ? ReportCell::absent() : entry.reference, registryParamsData(entry.params)});
    ReportSection section;
    section.data[which] = entries.data();
    if (ofSchedulers && name.empty()) {
        for (const SchedulerFamily& family : schedulerFamilies()) {
            section.line(Message("== %1", {family.title}));
            for (const std::string& member : family.members)
                addRegistryEntryLines(**findEntry(table, member, Message("scheduler")), section);
        }
    } else {
        for (const RegistryEntry& entry : table) addRegistryEntryLines(entry, section);
    }
    printReport({section}, json);
    return kDone;
}

int printProtocolSource(const std::string& name) {
    const Result<const RegistryEntry*> entry = findEntry(programEntries(), name, Message::verbatim("protocol"));
    if (!entry) return reportError(entry.error());
    const Program& program = *findProgram((*entry)->name);
    if (program.script == nullptr) return reportError(failureAt("--source", "'%1' is not written in Lua", {name}));
    printRaw(program.script->source);
    return kDone;
}

struct ListingOptions {
    std::string name;  // empty: list every entry
    std::string use;
    bool json = false;
} listingOptions;

}  // namespace

CommandAction declareRegistry(CLI::App& command) {
    command.add_option("NAME", listingOptions.name, "show only this entry");
    addJson(command, listingOptions.json);
    return [](const CLI::App& chosen) { return registry(chosen.get_name(), listingOptions.name, listingOptions.json); };
}

CommandAction declareAutoscalers(CLI::App& command) {
    declareRegistry(command);
    addText(command, "--use", listingOptions.use,
            "print how many replicas hpa wants at these utilisations, in per cent; u: not ready, m: no metric, p: pending, x: failed");
    return [](const CLI::App& chosen) {
        const auto& [name, use, json] = listingOptions;
        return use.empty() ? registry(chosen.get_name(), name, json) : adviseReplicas(name, use, json);
    };
}

CommandAction declareProtocols(CLI::App& command) {
    declareRegistry(command);
    command.add_flag("--source")->description("print the protocol's Lua program")->needs("NAME")->excludes("--json");
    return [](const CLI::App& chosen) {
        if (chosen.count("--source") > 0) return printProtocolSource(listingOptions.name);
        return registry(chosen.get_name(), listingOptions.name, listingOptions.json);
    };
}

CommandAction declareMetrics(CLI::App& command) {
    declareRegistry(command);
    return [](const CLI::App&) { return listMeasures(listingOptions.name, listingOptions.json); };
}

}  // namespace loom::cli
