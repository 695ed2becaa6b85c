// Warnings about options that a command accepts and does not use. tests/cli/options_test.py finds those that are missing here.
#pragma once

#include <string>
#include <string_view>

#include <CLI/CLI.hpp>

namespace loom::cli {

// A rule that says when options have no effect. Its lists are separated by spaces.
struct UnusedOptions {
    std::string_view commands, options;
    const char* reason;
    std::string_view beside = {};  // warn only if one of these options is given
    std::string_view unless = {};  // do not warn if one of these options is given
};

// The rule for commands that take --prices and --power with a scenario, and print no bill.
constexpr UnusedOptions withoutBill(std::string_view commands) {
    return {commands, "--prices --power", "this command shows no bill; 'run' does"};
}

// Makes every command of `app` warn, before it runs, of the options that it never uses or that others make pointless.
// `app` must outlive all calls of warnOfUnused().
void watchUnusedOptions(CLI::App& app);

// For what depends on the input: warns of those among `options` ("--prices --power") that were given.
void warnOfUnused(std::string_view options, const std::string& reason);

// The options that change a scenario.
inline constexpr std::string_view kScenarioOptions =
    "--system --scheduler --platform --network --compute --seed --assume --set --fail --begins --anonymise --prices --power "
    "--limits --workers --nodes --cores --speedup --setup";

}  // namespace loom::cli
