#include "app/cli/cmd_registry.h"

#include <algorithm>
#include <string>

#include "app/cli/common/output.h"
#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/results/measures/measures.h"
#include "core/schedule/families.h"
#include "core/schedule/scheduler.h"

namespace loom::cli {

namespace {

// `name` empty: all of them. Returns the exit status.
int listMeasures(const std::string& name, bool json) {
    ReportTable table(
        {{"name", Text("metric")}, {"alias", Text("alias")}, {"unit", Text("unit")}, {"description", Text("meaning")}});
    for (const MeasureDef& measure : measureTable())
        if (name.empty() || measure.isCalled(name))
            table.add({measure.name, std::string(measure.alias), unitSymbol(measure.unit), measure.description});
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

ListingOptions givenListing;

}  // namespace

void addListingOptions(CLI::App& command) {
    command.add_option("NAME", givenListing.name, "show only this entry");
    addJson(command, givenListing.json);
}

const ListingOptions& listingOptions() { return givenListing; }

int listRegistry(const CLI::App& command, const std::vector<RegistryEntry>& registry) {
    const std::string& which = command.get_name();
    const auto& [name, json] = givenListing;
    std::vector<RegistryEntry> table = registry;
    if (!name.empty()) {
        const Result<const RegistryEntry*> entry =
            findEntry(registry, name,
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

CommandAction declareMetrics(CLI::App& command) {
    addListingOptions(command);
    return [](const CLI::App&) { return listMeasures(givenListing.name, givenListing.json); };
}

}  // namespace loom::cli
