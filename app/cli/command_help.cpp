#include "app/cli/command_help.h"

#include <algorithm>
#include <set>
#include <sstream>
#include <utility>
#include <vector>

#include "app/cli/commands.h"
#include "app/cli/scenario_options.h"

namespace loom::cli {

namespace {

std::set<std::string> exampleWords(std::string_view examples) {
    std::istringstream text{std::string(examples)};
    std::set<std::string> words;
    for (std::string word; text >> word;) words.insert(word);
    return words;
}

// The descriptions identify these options, because some commands give one of their names another meaning.
std::set<std::string> scenarioOptionDescriptions() {
    Overrides unused;
    CLI::App command;
    command.set_help_flag();
    addOverrides(command, unused);
    std::set<std::string> descriptions;
    for (const CLI::Option* option : command.get_options()) descriptions.insert(option->get_description());
    return descriptions;
}

bool isListingCommand(const CLI::App* command) {
    return command->get_group() == kReferenceGroup && command->get_description().starts_with("List ");
}

}  // namespace

std::string CommandHelp::optionSections(const CLI::App& command) const {
    constexpr std::size_t kLongestUndividedList = 12;
    const auto optionsOf = [&](const std::string& group) {
        return command.get_options(
            [&](const CLI::Option* option) { return option->nonpositional() && option->get_group() == group; });
    };
    std::string text;
    const auto addSection = [&](const std::string& title, const std::vector<const CLI::Option*>& options) {
        if (!title.empty() && !options.empty()) text += make_group(title, false, options);  // an empty title hides a group
    };
    const std::string general = command.get_help_ptr()->get_group();
    const std::vector<const CLI::Option*> ungrouped = optionsOf(general);
    std::vector<const CLI::Option*> usual, further, ofScenario;
    if (ungrouped.size() <= kLongestUndividedList) {
        addSection(general, ungrouped);
    } else {
        const std::set<std::string> words = exampleWords(examples_), shared = scenarioOptionDescriptions();
        for (const CLI::Option* option : ungrouped) {
            const bool isUsual = std::ranges::any_of(CLI::detail::split(option->get_name(false, true), ','),
                                                     [&](const std::string& name) { return words.contains(name); });
            (isUsual ? usual : shared.contains(option->get_description()) ? ofScenario : further).push_back(option);
        }
    }
    addSection("Usual options", usual);
    addSection("Further options", further);
    for (const std::string& group : command.get_groups())
        if (group != general) addSection(group, optionsOf(group));
    addSection("Changes to the scenario", ofScenario);
    return text;
}

std::string CommandHelp::make_help(const CLI::App* command, std::string name, CLI::AppFormatMode mode) const {
    const std::string firstExample(examples_.substr(0, examples_.find('\n')));
    // Versions of CLI11 differ in the blank lines around the usage.
    return command->get_description() + "\n" + CLI::detail::trim_copy(make_usage(command, std::move(name))) +
           "\nExample: " + firstExample + "\n" + make_positionals(command) + optionSections(*command) +
           make_subcommands(command, mode) + "\n" + command->get_footer() + "\n";
}

std::string ProgramHelp::make_subcommand(const CLI::App* command) const {
    if (!isListingCommand(command)) return Formatter::make_subcommand(command);
    const std::vector<const CLI::App*> listings = command->get_parent()->get_subcommands(isListingCommand);
    if (command != listings.front()) return {};
    std::string names;
    for (const CLI::App* listing : listings) names += (names.empty() ? "  " : " | ") + listing->get_name();
    return names + "\n" + std::string(get_column_width(), ' ') + "List what is built in, or describe the entry that you name\n";
}

void groupOptions(CLI::App& command, const std::string& heading, std::initializer_list<const char*> names) {
    for (const char* name : names) command.get_option(name)->group(heading);
}

}  // namespace loom::cli
