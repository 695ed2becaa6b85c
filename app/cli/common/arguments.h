// What the words of a command line may be, and what is said about those that may not.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include <CLI/CLI.hpp>

#include "core/base/function.h"
#include "core/base/result.h"

namespace loom {
struct Overrides;
}

namespace loom::cli {

// The words behind the program's name, which main() sets; and the whole line, for reports that say how to make a run again.
std::vector<std::string>& typedWords();
std::string typedCommand();

// For options and files whose value is empty more often by mistake (an unset variable) than on purpose.
CLI::Validator notEmpty();
// A file to read: not empty, and "-" is standard input. That and other pipes are read at once and kept in memory, so that they
// can be opened again and again like files.
CLI::Validator inputFile();
// A file to write: not empty, and "-" is standard output.
CLI::Validator outputFile();
// A whole number in any spelling of quantities: "20", "2e3", "10k". One that wraps around, or is cut off at the highest, would be
// another than was asked for.
CLI::Validator wholeNumber(std::uint64_t low, std::uint64_t high);

// An option whose value may not be empty; one that may be given several times; and one for which both hold.
CLI::Option* addText(CLI::App& command, const char* name, std::string& text, const char* help);
CLI::Option* addRepeatable(CLI::App& command, const char* name, std::vector<std::string>& words, const char* help);
CLI::Option* addList(CLI::App& command, const char* name, std::vector<std::string>& words, const char* help);

// Options that several commands have.
void addJson(CLI::App& command, bool& json);
void addAssume(CLI::App& command, std::vector<std::string>& assume);
// --set, --fail, --begins and --anonymise.
void addSettings(CLI::App& command, Overrides& overrides);
// `take` gets a text that parseWallTime reads.
void addBegins(CLI::App& command, const Function<void(const std::string&)>& take);
void addLanguage(CLI::App& command, std::string& language, const char* help = "language of the HTML pages");
// In every command of `app` that takes lists, "--scheduler a --scheduler b" becomes "--schedulers a,b"; platforms and networks too.
void joinRepeatedLists(CLI::App& app);

// An Error for the first option that the command does not have; it names the nearest one. Notes aliases for later errors.
Status checkOptions(const CLI::App& command, const std::vector<std::string>& words);

}  // namespace loom::cli
