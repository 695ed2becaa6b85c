#include "app/cli/usage.h"

#include <algorithm>

#include "app/cli/cli_feature.h"
#include "app/cli/common/arguments.h"
#include "app/cli/common/input.h"
#include "core/base/nearest.h"
#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/model/platform/platform.h"
#include "core/scenario/cluster/network_models.h"
#include "core/schedule/scheduler.h"
#include "core/workloads/registry.h"

namespace loom::cli {

namespace {

constexpr const char* kFileCommand = "analyze";

// The option that a registered name or a text form belongs to, with what it names.
struct Home {
    const char* option = "";  // empty if no option takes it
    const char* noun = "";
};

Home homeOf(const std::string& word) {
    const Result<Spec> spec = parseSpec(word);
    if (!spec) return {};
    const auto in = [&](const std::vector<RegistryEntry>& table) { return findEntry(table, spec->name, Message()).ok(); };
    if (in(schedulerRegistry()) || namesScript(*spec)) return {"--scheduler", "a scheduler"};
    if (in(platformRegistry())) return {"--platform", "a platform"};
    if (in(networkRegistry())) return {"--network", "a network model"};
    if (in(workloadRegistry())) return {"", "a workload; 'clusterloom generate' writes it to a file"};
    return {};
}

// Guesses what was meant by a word that no option and no argument takes.
std::string meantBy(const CLI::App& command, const std::string& word, const std::vector<std::string>& extras) {
    const std::string bare = word.substr(std::min(word.find_first_not_of('-'), word.size()));
    const auto known = [&](const std::string& name) {
        const auto options = command.get_options();
        return ranges::any_of(options, [&](const CLI::Option* option) { return option->check_lname(name); });
    };
    const std::string name = bare.substr(0, bare.find('='));
    if (word.starts_with("-") && !word.starts_with("--") && known(name)) return "; options begin with two hyphens: --" + name;
    if (word == "=") return "; write '=' without spaces around it";
    if (const std::size_t equals = word.find('='); equals != std::string::npos && known(name))
        return "; an option begins with two hyphens: --" + word;
    if (const Home home = homeOf(word); *home.noun != '\0') {
        const bool takes = *home.option != '\0' && known(home.option + 2);
        return "; '" + word + "' names " + home.noun + (takes ? ": " + std::string(home.option) + " " + word : "");
    }
    if (word.find('=') != std::string::npos || word.starts_with("["))
        return "; put a value with spaces or brackets in quotes: 'star[nodes=4]'";
    if (extras.size() > 1 && !isFile(word)) return "; put a name with spaces in quotes";
    return word.find('.') != std::string::npos ? "; this command takes one file" : "";
}

// The command with its parents, such as "clusterloom lesson check".
std::string fullNameOf(const CLI::App& command) {
    return (command.get_parent() == nullptr ? "" : fullNameOf(*command.get_parent()) + " ") + command.get_name();
}

Error withHelpOf(const CLI::App& command, const Error& error) {
    return failure("%1 (see '%2 --help')", {error.cause, fullNameOf(command)});
}

// "clusterloom run", for messages about a missing command.
std::string usualCommand(const CLI::App& parent) {
    return fullNameOf(parent) + (parent.get_parent() == nullptr ? " run" : " check");
}

std::vector<std::string> commandWords(std::vector<std::string> words, const std::vector<std::string>& commands) {
    if (words.empty()) return words;
    for (const std::string& command : commands)
        if (sameWord(command, words[0])) words[0] = command;
    if (words[0] == "version") words[0] = "--version";
    if (words[0] != "help") return words;
    words.erase(words.begin());
    words.emplace_back("--help");
    return commandWords(std::move(words), commands);
}

Status checkCommand(const CLI::App& parent, const std::string& word, const std::vector<std::string>& commands) {
    if (ranges::find(commands, word) != commands.end()) return Done{};
    if (isFile(word)) return failure("a command is missing before the file: %1 %2", {usualCommand(parent), word});
    return failure(unknownWord(Message("command"), word, commands));
}

Error parserRefusal(const CLI::App& command, const CLI::ParseError& problem) {
    if (dynamic_cast<const CLI::ExtrasError*>(&problem) != nullptr) {
        std::vector<std::string> extras = command.remaining();
        if (!extras.empty())
            return failure("'%1' was not expected%2", {extras.front(), meantBy(command, extras.front(), extras)});
    }
    const std::string said = problem.what();
    if (const std::size_t missing = said.find(": 1 required TEXT missing"); missing != std::string::npos)
        return failure("%1 needs a value after it", {said.substr(0, missing)});
    if (said == "A subcommand is required")
        return failure("a command is missing, as in '%1%select{ FILE'| SCENARIO'}2",
                       {usualCommand(command), command.get_parent() == nullptr});
    return failure(Message::verbatim(said));
}

}  // namespace

Status settleCommandWords(const CLI::App& program, std::vector<std::string>& words) {
    std::vector<std::string> known;
    for (const CLI::App* command : program.get_subcommands({})) known.push_back(command->get_name());
    if (known.empty()) {
        const Status options = checkOptions(program, words);
        return options ? options : withHelpOf(program, options.error());
    }
    words = commandWords(std::move(words), known);
    if (words.empty() || words[0].starts_with("-")) return Done{};
    for (const CLI::App* command : program.get_subcommands({}))
        for (const std::string& alias : command->get_aliases())
            if (sameWord(alias, words[0])) words[0] = command->get_name();
    // A file alone is analyzed.
    if (program.get_parent() == nullptr && ranges::count(known, words[0]) == 0 && isFile(words[0]) &&
        ranges::count(known, kFileCommand) > 0)
        words.insert(words.begin(), kFileCommand);
    if (Status command = checkCommand(program, words[0], known); !command) return command;
    const std::string name = words[0];
    words.erase(words.begin());
    Status rest = settleCommandWords(*program.get_subcommand(name), words);
    words.insert(words.begin(), name);
    return rest;
}

Error usageError(const CLI::App& program, const CLI::ParseError& problem) {
    const std::vector<CLI::App*> chosen = program.get_subcommands();
    return chosen.empty() ? withHelpOf(program, parserRefusal(program, problem)) : usageError(*chosen.front(), problem);
}

std::string hintForNoFile(const std::string& word) {
    if (word.find("://") != std::string::npos) return "; this is an address: download the file first";
    if (word.find('*') != std::string::npos || word.find('?') != std::string::npos) return "; no file matches";
    if (namesLuaScript({word, {}}) && !isFile(word)) return {};  // it may be a protocol as well as a scheduler
    const Home home = homeOf(word);
    if (*home.noun == '\0') {
        std::vector<std::string> names;
        for (const RegistryEntry& entry : workloadRegistry()) names.push_back(entry.name);
        for (const CliFeature& feature : cliFeatures())
            if (feature.namedScenarios != nullptr)
                for (const RegistryEntry& entry : feature.namedScenarios()) names.push_back(entry.name);
        const std::string name = word.substr(0, word.find('['));
        return name.find_first_of("./") == std::string::npos ? didYouMean(name, names).english() : "";
    }
    return "; '" + word + "' names " + home.noun +
           (*home.option != '\0' ? ": " + std::string(home.option) + " " + word + ", several with commas between them" : "");
}

void addJobs(CLI::App& command, unsigned& jobs) {
    command.add_option("--jobs", jobs, "threads (default: one per core); results are the same for any number")
        ->transform(wholeNumber(1, 1024));
}

}  // namespace loom::cli
