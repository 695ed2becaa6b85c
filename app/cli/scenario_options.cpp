#include "app/cli/scenario_options.h"

#include <filesystem>
#include <string>

#include "app/cli/common/input.h"
#include "app/cli/common/output.h"
#include "core/base/ranges.h"
#include "core/base/result.h"
#include "core/base/units.h"
#include "core/io/text/text_escape.h"
#include "core/scenario/operations/billing_examples.h"
#include "core/scenario/setting_text.h"
#include "sim/session/recorded_runs.h"

namespace loom::cli {

namespace {

// Turns the value of --prices or --power (`key`) into a setting. A file's path is relative to the current folder.
Result<std::string> sheetSetting(const std::string& key, const std::string& word) {
    if (word.starts_with('{')) return key + "=" + word;
    if (word == "none") return key + "=null";
    std::string name = word;
    if (word.starts_with(kExamplePrefix)) {
        const Result<const ExampleSheet*> example = findExample(key == "prices" ? examplePrices() : examplePower(), word);
        if (!example) return example.error();
    } else {
        std::error_code failed;
        name = std::filesystem::absolute(word, failed).string();
    }
    return key + "=" + jsonText(name);
}

// Adds --prices or --power. Their settings come first, so that --set can change what they load.
void addSheet(CLI::App& command, Overrides& overrides, const std::string& key, const std::string& help) {
    const auto set = [&overrides, key](const std::string& word) {
        const loom::Result<std::string> setting = sheetSetting(key, word);
        if (!setting) throw CLI::ValidationError("--" + key, setting.error().cause.english());
        overrides.settings.insert(overrides.settings.begin(), *setting);
    };
    command.add_option_function<std::string>("--" + key, set, help)->type_name("FILE")->check(notEmpty());
}

}  // namespace

void addSizeAndSpeed(CLI::App& command, Overrides& overrides) {
    const auto addSetting = [&command, &overrides](const std::string& option, const std::string& setting) {
        if (command.count("--set") == 0) noteTypedAlias("--set", option);
        overrides.settings.push_back(setting);
    };
    for (const auto& [name, help] : {std::pair("workers", "number of nodes, or of cores if the cluster is one node"),
                                     {"nodes", "number of nodes"},
                                     {"cores", "cores of each node; for a recorded run without --nodes, of one machine"}}) {
        const std::string option = std::string("--") + name;
        const auto set = [addSetting, option, path = std::string("cluster.") + name](const std::string& count) {
            addSetting(option, path + "=" + count);
        };
        if (command.get_option_no_throw(option) == nullptr)
            command.add_option_function<std::string>(option, set, help)->type_name("N")->transform(wholeNumber(1, 1'000'000));
    }
    const auto addSpeedups = [addSetting](const std::vector<std::string>& words) {
        for (const std::string& word : words) {
            const std::size_t equals = word.rfind('=');
            const loom::Result<double> factor =
                parseQuantity(equals == std::string::npos ? "" : word.substr(equals + 1), Dimension::number);
            if (!factor || *factor <= 0)
                throw CLI::ValidationError("--speedup", "expected TASKS=FACTOR, such as 'compile*=2', found '" + word + "'");
            addSetting("--speedup",
                       "speedups.+={\"tasks\":" + jsonText(word.substr(0, equals)) + ",\"factor\":" + exactNumber(*factor) + "}");
        }
    };
    command
        .add_option_function<std::vector<std::string>>(
            "--speedup", addSpeedups,
            "TASKS=FACTOR makes tasks of that name or kind faster, or below 1 slower; * is any text; repeatable")
        ->take_all()
        ->allow_extra_args(false);
    const auto addSetup = [addSetting](const std::string& word) {
        if (!isFile(word) || parseQuantity(word, Dimension::time)) return addSetting("--setup", "setup=" + word);
        const loom::Result<double> time = setupOfRecordedJobs(word, kCommandLine);
        if (!time) throw CLI::ValidationError("--setup", time.error().message().english());
        addSetting("--setup", "setup=" + exactNumber(*time));
    };
    command
        .add_option_function<std::string>(
            "--setup", addSetup,
            "time that each worker needs before its first task, or a file of GitHub's jobs whose steps show it")
        ->check(notEmpty());
}

void addInput(CLI::App& command, std::string& input) {
    command
        .add_option("INPUT", input,
                    "scenario, workload file, generator such as cholesky[tiles=7], or protocol; - is standard input")
        ->required()
        ->transform(inputFile());
}

void addConditions(CLI::App& command, Overrides& overrides) {
    addText(command, "--compute", overrides.compute, "slots or sharing[degree=4]; see 'clusterloom compute'");
    command.add_option("--seed", overrides.seed, "seed of every random stream")->transform(wholeNumber(0, UINT64_MAX));
    addAssume(command, overrides.assume);
    addSettings(command, overrides);  // first, as --set replaces the list to which the others add
    addSizeAndSpeed(command, overrides);
    addSheet(command, overrides, "prices",
             "a file of prices, example:cloud, example:spot, example:owned, example:multi-cloud, or none");
    addSheet(command, overrides, "power", "a file of watts, PUE and carbon, example:server, example:hp-ml110-g5 ..., or none");
    const auto addLimits = [&overrides](const std::vector<std::string>& paths) {
        for (const std::string& path : paths) overrides.settings.push_back(std::string(kLimitsPath) + "=" + path);
    };
    command
        .add_option_function<std::vector<std::string>>(
            "--limits", addLimits, "the output of 'sacctmgr -P show qos' or 'show assoc', or slurm.conf; may be repeated")
        ->type_name("FILE")
        ->allow_extra_args(false)
        ->check(notEmpty());
}

void addSurroundings(CLI::App& command, Overrides& overrides) {
    command.add_option("--platform", overrides.platform, "platform file or specification, e.g. star[nodes=16,bandwidth=10Gbps]")
        ->transform(inputFile());
    addText(command, "--network", overrides.network,
            "unshared, fair-share, max-min[tcp=none|cm02|lv08] ...; see 'clusterloom networks'");
    addConditions(command, overrides);
}

void addOverrides(CLI::App& command, Overrides& overrides) {
    addText(command, "--system", overrides.system, kSystemHelp);
    addText(command, "--scheduler", overrides.scheduler,
            "e.g. heft[insertion=false], or a script: my.lua, mine.py; for all workloads; see 'clusterloom schedulers'");
    addSurroundings(command, overrides);
}

void addKeptFiles(CLI::App& command, KeptFiles& kept) {
    const std::vector<KeptFormat>& formats = keptFormats();
    kept.paths.resize(formats.size());
    for (std::size_t i = 0; i < formats.size(); ++i)
        command.add_option(formats[i].option, kept.paths[i], formats[i].help)->transform(outputFile());
    if (ranges::any_of(formats, [](const KeptFormat& format) { return format.hasLanguage; })) addLanguage(command, kept.language);
    kept.command = typedCommand();
}

}  // namespace loom::cli
