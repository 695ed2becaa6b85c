#include "app/cli/command_table.h"

#include <algorithm>
#include <sstream>

#include "app/cli/cli_feature.h"
#include "app/common/desktop_options.h"
#include "core/model/platform/topologies.h"
#include "core/results/measures/measures.h"
#include "core/scenario/cluster/compute_models.h"
#include "core/scenario/cluster/network_models.h"
#include "core/scenario/cluster/stock_platforms.h"
#include "core/schedule/scheduler.h"
#include "core/workloads/registry.h"
#include "sim/real/kernels/kernel.h"

namespace loom::cli {

namespace {

std::vector<std::string> namesOf(const std::vector<RegistryEntry>& table) {
    std::vector<std::string> names;
    names.reserve(table.size());
    for (const RegistryEntry& entry : table) names.push_back(entry.name);
    return names;
}

std::vector<std::string> platformNames() {
    std::vector<std::string> names = namesOf(platformRegistry());
    for (const StockPlatform& stock : stockPlatforms()) names.push_back(kStockPrefix + std::string(stock.name));
    return names;
}

// "TEXT:{full,tasks,none}" is how the parser calls a value that must be one of these.
std::vector<std::string> choicesOf(const std::string& type) {
    const std::size_t open = type.find('{'), close = type.find('}');
    std::vector<std::string> choices;
    if (open == std::string::npos || close == std::string::npos) return choices;
    std::istringstream words(type.substr(open + 1, close - open - 1));
    for (std::string word; std::getline(words, word, ',');) choices.push_back(word);
    return choices;
}

// The completions of an option or argument. Its name selects the registry, because all commands use the same names.
std::vector<std::string> wordsOf(const std::string& name, const std::string& command) {
    if (name == "--scheduler" || name == "--schedulers" || command == "schedulers") return namesOf(schedulerRegistry());
    if (name == "--platform" || name == "--platforms" || name == "PLATFORM" || command == "platforms") return platformNames();
    if (name == "--network" || name == "--networks" || command == "networks") return namesOf(networkRegistry());
    if (name == "--compute" || command == "compute") return namesOf(computeRegistry());
    if (name == "--kernel" || command == "kernels") return namesOf(kernelRegistry());
    if (name == "WORKLOAD" || command == "workloads") return namesOf(workloadRegistry());
    if (name == "--metric" || command == "metrics") return measureNames();
    return firstAnswer(cliFeatures(), &CliFeature::completionsOf, name);
}

// Whether the option also takes a file: a scheduler may be a script, and a platform may be a file.
bool takesFiles(const std::string& name) {
    return name == "--scheduler" || name == "--schedulers" || name == "--platform" || name == "--platforms" || name == "PLATFORM";
}

CommandOption optionOf(const CLI::Option& option) {
    CommandOption out;
    for (const std::string& name : option.get_lnames()) out.names.push_back("--" + name);
    for (const std::string& name : option.get_snames()) out.names.push_back("-" + name);
    out.help = option.get_description();
    if (option.get_items_expected_max() == 0) return out;
    const std::string type = option.get_type_name();
    out.value = {type.substr(0, type.find(':')), choicesOf(type), takesFiles(out.names.front())};
    if (out.value.words.empty()) out.value.words = wordsOf(out.names.front(), "");
    return out;
}

CommandArgument argumentOf(const CLI::Option& option, const std::string& command) {
    const std::string name = option.get_name(true);
    return {option.get_description(),
            {name, wordsOf(name, command), takesFiles(name)},
            option.get_required(),
            option.get_items_expected_max() > 1};
}

}  // namespace

CommandTable commandTable(const CLI::App& app) {
    const std::string summary = app.get_description();
    const std::size_t title = summary.find(": ");  // "Clusterloom: one scenario ..."
    CommandTable table{
        app.get_name(), title < summary.find(' ') ? summary.substr(title + 2) : summary, app.get_footer(), {}, {}, {}};
    table.aliases = app.get_aliases();
    for (const CLI::Option* option : app.get_options()) {
        if (option->nonpositional())
            table.options.push_back(optionOf(*option));
        else
            table.arguments.push_back(argumentOf(*option, table.name));
    }
    for (const CLI::App* command : app.get_subcommands([](const CLI::App*) { return true; }))
        table.commands.push_back(commandTable(*command));
    return table;
}

CommandTable desktopTable() {
    CommandTable table{
        "clusterloom-gui", "Clusterloom's window: plays, compares and explains cluster simulations", "", {}, {}, {}};
    table.arguments.push_back(
        {"scenario, workload or saved run to open; without one the first example opens", {"SCENARIO", {}, true}, false, false});
    for (const DesktopOption& option : kDesktopOptions) {
        std::istringstream words(option.words != nullptr ? option.words : "");
        CommandOption row{{std::string("--") + option.name}, option.help, {option.value != nullptr ? option.value : "", {}}};
        for (std::string word; words >> word;) row.value.words.push_back(word);
        table.options.push_back(std::move(row));
    }
    table.options.push_back({{"--help", "-h"}, "print all options", {}});
    table.options.push_back({{"--version", "-v"}, "print the version", {}});
    return table;
}

}  // namespace loom::cli
