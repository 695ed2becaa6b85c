#include "app/cli/common/unused_options.h"

#include <cassert>
#include <vector>

#include "app/cli/cli_feature.h"
#include "app/cli/common/output.h"
#include "core/base/join.h"
#include "core/base/ranges.h"

namespace loom::cli {

namespace {

constexpr UnusedOptions kUnusedOptions[]{
    withoutBill("schedule formulas explain diverge failures"),
    {"schedule", "--fail", "a static plan knows no failures; 'run' simulates them"},
    {"schedule", "--network", "in a static plan no transfer shares a link; 'run' simulates the network"},
    {"run real", "--language", "only the pages of --report and --player have a language", "", "--report --player"},
    {"run", "--steps --remedies", "--metric and --table print nothing else", "--metric --table"},
    {"failures", "--system --scheduler --network --compute --cores --speedup --setup", "with --until no run is simulated",
     "--until"},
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
    std::vector<UnusedOptions> rules(std::begin(kUnusedOptions), std::end(kUnusedOptions));
    callEach(cliFeatures(), &CliFeature::addUnusedOptions, rules);
    for (const UnusedOptions& row : rules) {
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
