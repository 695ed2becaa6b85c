// The layout of --help, for the program and for each command.
#pragma once

#include <initializer_list>
#include <string>
#include <string_view>

#include <CLI/CLI.hpp>

namespace loom::cli {

// Begins with one example. A long list of options is divided: first come the usual ones, which are those that the command's
// examples use, and last those that change the scenario, which most commands share.
class CommandHelp : public CLI::Formatter {
public:
    // The examples stand one on each line, and must outlive this object.
    explicit CommandHelp(std::string_view examples) : examples_(examples) {}

    std::string make_help(const CLI::App* command, std::string name, CLI::AppFormatMode mode) const override;

private:
    [[nodiscard]] std::string optionSections(const CLI::App& command) const;

    std::string_view examples_;
};

// Lists the commands. Those that only list what is built in, such as `schedulers`, share one line.
class ProgramHelp : public CLI::Formatter {
public:
    std::string make_subcommand(const CLI::App* command) const override;
};

// Gives these options, which the command must already have, a heading of their own in its help.
void groupOptions(CLI::App& command, const std::string& heading, std::initializer_list<const char*> names);

}  // namespace loom::cli
