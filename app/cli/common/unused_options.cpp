#include "app/cli/common/unused_options.h"

#include <cassert>
#include <vector>

#include "app/cli/common/output.h"
#include "core/base/join.h"
#include "core/base/ranges.h"

namespace loom::cli {

namespace {

// A rule that says when options have no effect. Its lists are separated by spaces.
struct UnusedOptions {
    std::string_view commands, options;
    const char* reason;
    std::string_view beside = {};  // warn only if one of these options is given
    std::string_view unless = {};  // do not warn if one of these options is given
};

constexpr UnusedOptions kUnusedOptions[]{
    {"schedule formulas explain diverge ties failures alerts", "--prices --power", "this command shows no bill; 'run' does"},
    {"schedule", "--fail", "a static plan knows no failures; 'run' simulates them"},
    {"schedule", "--network", "in a static plan no transfer shares a link; 'run' simulates the network"},
    {"run real", "--language", "only the pages of --report and --player have a language", "", "--report --player"},
    {"run", "--steps --remedies", "--metric and --table print nothing else", "--metric --table"},
    {"compare sweep", "--times", "only --json and --csv have such columns", "", "--json --csv"},
    {"tournament", "--replace", "nothing is written without --out", "", "--out --again"},
    {"failures", "--system --scheduler --network --compute", "with --until no run is simulated", "--until"},
    {"durability", "--detection --rate --streams", "--repair states the whole time of a repair", "--repair"},
    {"labels", "--model-truth", "no worker is named as a model by --models", "", "--models"},
    {"formulas", kScenarioOptions, "a formula that is given numbers needs no scenario", "NUMBERS"},
    {"alerts", kScenarioOptions, "there is no scenario", "", "INPUT"},
    {"alerts", "--interval", "it is the step of --series", "", "--series"},
    {"alerts", "--evaluate", "a query is evaluated at every scrape", "--query", "--rule --rules --goal"},
    {"alerts", "--truth", "it is for the rules and goals of --rule, --rules and --goal", "", "--rule --rules --goal"},
};

const CLI::App* runningCommand = nullptr;

std::vector<std::string> givenAmong(std::string_view options) {
    std::vector<std::string> names = CLI::detail::split(std::string(options), ' ');
    ranges::erase_if(names, [](const std::string& name) {
        const CLI::Option* option = name.empty() ? nullptr : runningCommand->get_option_no_throw(name);
        return option == nullptr || option->count() == 0;
    });
    return names;
}

void warnByTable(const CLI::App& command) {
    runningCommand = &command;
    for (const UnusedOptions& row : kUnusedOptions) {
        const std::vector<std::string> commands = CLI::detail::split(std::string(row.commands), ' ');
        if (ranges::find(commands, command.get_name()) == commands.end()) continue;
        if ((row.beside.empty() || !givenAmong(row.beside).empty()) && givenAmong(row.unless).empty())
            warnOfUnused(row.options, row.reason);
    }
}

}  // namespace

void watchUnusedOptions(CLI::App& app) {
    app.parse_complete_callback([&app] { warnByTable(*app.get_subcommands().front()); });
}

void warnOfUnused(std::string_view options, const std::string& reason) {
    assert(runningCommand != nullptr);
    if (const std::vector<std::string> given = givenAmong(options); !given.empty())
        reportWarning(Message("%1 %plural{is|are}2 not used: %3", {joinTexts(given, ", "), given.size(), reason}));
}

}  // namespace loom::cli
