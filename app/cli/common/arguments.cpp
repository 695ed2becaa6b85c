#include "app/cli/common/arguments.h"

#include <charconv>
#include <cmath>
#include <cstdio>
#include <filesystem>
#include <map>
#include <optional>
#include <string_view>
#include <vector>

#include "app/cli/cli_feature.h"
#include "app/cli/common/input.h"
#include "app/cli/common/output.h"
#include "core/base/function.h"
#include "core/base/nearest.h"
#include "core/base/ranges.h"
#include "core/io/text/shell_text.h"
#include "core/base/units.h"
#include "core/base/wall_time.h"
#include "core/base/os/kept_pipe.h"
#include "core/io/archive/input_file.h"
#include "core/scenario/setting_text.h"
#include "core/schedule/python_files.h"

namespace loom::cli {

std::vector<std::string>& typedWords() {
    static std::vector<std::string> words;
    return words;
}

std::string typedCommand() { return "clusterloom " + shellLine(typedWords()); }

CLI::Validator notEmpty() {
    return {[](std::string& word) { return word.empty() ? std::string("needs a value") : std::string(); }, ""};
}

namespace {

// For an option that other commands have, where the nearest spelling would mislead; else empty.
std::string adviceOnOption(const CLI::App& command, const std::string& name) {
    const auto has = [&](const char* option) { return command.get_option_no_throw(option) != nullptr; };
    if (name == "--out" && has("--save")) return "did you mean '--save'?";
    if (name == "--out" && has("--csv")) return "this command prints its table: --csv > FILE";
    return firstAnswer(cliFeatures(), &CliFeature::adviceOnOption, command.get_name(), name);
}

}  // namespace

CLI::Validator inputFile() {
    return {[](std::string& word) {
                if (word.empty()) return std::string("needs a value");
                const std::optional<int> pipe = pipeOf(word);
                if (!pipe) return std::string();
                static std::map<int, std::string> paths;  // a pipe is read once, however often it is named
                std::string& path = paths[*pipe];
                const std::string name = *pipe == fileno(stdin) ? kStandardInput : word;
                const std::string problem = path.empty() ? keepPipe(*pipe, name, path) : std::string();
                callFile(path, name);
                word = path;
                return problem;
            },
            ""};
}

CLI::Validator outputFile() {
    return {[](std::string& word) {
                if (word == "-") word = "/dev/stdout";
                return word.empty() ? std::string("needs a value") : std::string();
            },
            ""};
}

CLI::Validator wholeNumber(std::uint64_t low, std::uint64_t high) {
    const std::string range = std::to_string(low) + " to " + (high == UINT64_MAX ? "2^64 - 1" : std::to_string(high));
    return {[=](std::string& word) {
                std::uint64_t value = 0;
                const auto [end, error] = std::from_chars(word.data(), word.data() + word.size(), value);
                bool read = error == std::errc() && end == word.data() + word.size();
                constexpr double kExact = 9007199254740992;  // 2^53: beyond it a double names several whole numbers
                if (const Result<double> typed = parseQuantity(word, Dimension::number); !read && typed && *typed == std::floor(*typed) && *typed <= kExact) {
                    value = static_cast<std::uint64_t>(*typed);
                    read = true;
                }
                read = read && value >= low && value <= high;
                if (read) word = std::to_string(value);
                return read ? std::string() : "must be a whole number from " + range + ", not '" + word + "'";
            },
            ""};
}

CLI::Option* addText(CLI::App& command, const char* name, std::string& text, const char* help) {
    return command.add_option(name, text, help)->check(notEmpty());
}

CLI::Option* addRepeatable(CLI::App& command, const char* name, std::vector<std::string>& words, const char* help) {
    return command.add_option(name, words, help)->take_all()->allow_extra_args(false);
}

CLI::Option* addList(CLI::App& command, const char* name, std::vector<std::string>& words, const char* help) {
    return addRepeatable(command, name, words, help)->check(notEmpty());
}

void addJson(CLI::App& command, bool& json) { command.add_flag("--json", json, "print one JSON object"); }

void addAssume(CLI::App& command, std::vector<std::string>& assume) {
    addRepeatable(command, "--assume", assume,
                  "defaults for what a workload file leaves out: runtime=10s|mean|median, size=1MB, cores=4, deadline=4h (after submission); sizeFactor=1000 multiplies the sizes it states; weeks=4 draws weeks of a log by the seed; for a recorded run, dependencies=FILE|none and split=TESTFILE");
}

void addSettings(CLI::App& command, Overrides& overrides) {
    addRepeatable(command, "--set", overrides.settings,
                  "PATH=VALUE changes the scenario, e.g. platform.nodes=5; VALUE may be JSON; repeatable");
    const auto fail = [&overrides](const std::vector<std::string>& sentences) {
        for (const std::string& sentence : sentences) overrides.settings.push_back(std::string(kFailPath) + "=" + sentence);
    };
    command.add_option_function<std::vector<std::string>>("--fail", fail, "a failure in words, e.g. 'a node fails every 3 days'; repeatable")
        ->take_all()->allow_extra_args(false)->check(notEmpty());
    // Short for two settings. Options are worked off in this order, so they join those of --set.
    addBegins(command, [&overrides](const std::string& word) { overrides.settings.push_back("begins=" + word); });
    command.add_flag_callback("--anonymise,--anonymize", [&overrides] { overrides.settings.emplace_back(kAnonymise); },
                              "call users user1, user2 ... in all that is printed or written");
    // Every file of Python that the user has typed is allowed, so this option has nothing to store.
    command.add_option("--allow", "let this file of Python run, if an input names it as a scheduler or metric; repeatable")
        ->type_name("FILE")->take_all()->expected(1)->check(CLI::Validator(
            [](const std::string& word) {
                std::error_code failed;
                const bool isThere = std::filesystem::exists(fileHolding(fileOfScript(word)), failed);
                return namesPython(word) && isThere ? "" : "expected the path of a file of Python, NAME.py";
            }, ""));
}

void addBegins(CLI::App& command, const Function<void(const std::string&)>& take) {
    const auto check = [](std::string& word) {
        const Result<WallTime> time = parseWallTime(word);
        if (time) word = formatWallTime(*time);
        return time ? std::string() : time.error().cause.english();
    };
    command.add_option_function<std::string>("--begins", take, "what the clock shows at time 0: '2026-03-02 22:00', 'Fri 22:00' or 22:00")
        ->transform(CLI::Validator(check, ""));
}

void addLanguage(CLI::App& command, std::string& language, const char* help) {
    command.add_option("--language,--lang", language, help)
        ->transform(CLI::IsMember({"en", "zh"}, CLI::ignore_case))
        ->transform([](const std::string& word) { return word == "zh_CN" ? std::string("zh") : word; })
        ->capture_default_str();
}

void joinRepeatedLists(CLI::App& app) {
    for (CLI::App* command : app.get_subcommands({}))
        for (const char* name : {"--schedulers", "--platforms", "--networks"})
            if (CLI::Option* option = command->get_option_no_throw(name)) option->join(',');
}

Status checkOptions(const CLI::App& command, const std::vector<std::string>& words) {
    std::vector<std::string> known;
    for (const CLI::Option* option : command.get_options())
        for (const std::string& name : option->get_lnames()) known.push_back("--" + name);
    for (const std::string_view word : words) {
        if (word == "--") break;
        const std::string name(word.substr(0, word.find('=')));
        if (word.substr(0, 2) != "--") continue;
        if (ranges::find(known, name) != known.end()) {
            if (const std::string documented = command.get_option(name)->get_name(); !documented.empty() && documented != name)
                noteTypedAlias(documented, name);
            continue;
        }
        const std::string advice = adviceOnOption(command, name);
        return failure(advice.empty() ? unknownWord(Message("option"), name, known)
                                      : Message("unknown option '%1'; %2", {name, advice}));
    }
    return Done{};
}

}  // namespace loom::cli
