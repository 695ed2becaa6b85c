// test: the command line of `maelstrom test`. Its options and their defaults are those of Maelstrom's core.clj and Jepsen's
// cli.clj.
#include <cmath>

#include "app/cli/command_help.h"
#include "app/cli/common/output.h"
#include "app/cli/scenario_options.h"
#include "app/features/programs/cli/commands.h"
#include "app/features/programs/cli/real_external.h"
#include "core/base/ranges.h"
#include "core/features/programs/protocols/checkers/client_workloads.h"
#include "core/features/programs/protocols/maelstrom/external_program.h"
#include "core/features/programs/protocols/registry.h"
#include "core/features/programs/scenario/nemesis.h"
#include "core/features/programs/scenario/protocol_scenario.h"
#include "core/io/text/lines.h"

namespace loom::cli {

namespace {

struct MaelstromOptions {
    RealOptions real;
    ExternalOptions external;
    std::string bin, workload = "lin-kv", concurrency = "1n", distribution = "constant", nemesis;
    unsigned nodes = 5, tests = 1;
    double timeLimit = 60, rate = 5, nemesisInterval = 10, latency = 0;  // the latency in ms
};

// An option that is a parameter of the clients.
struct MaelstromClientOption {
    const char *name, *parameter, *help;
};
constexpr MaelstromClientOption kMaelstromClientOptions[]{
    {"--availability", "availability", "share of operations that must succeed: total, or 0 to 1"},
    {"--consistency-models", "consistency", "read-uncommitted, read-committed, serializable or strict-serializable (default)"},
    {"--topology", "topology", "neighbours for broadcast: grid (default), line, total, tree, tree2, tree3 or tree4"},
    {"--key-count", "keys", "keys in use at one time"},
    {"--max-txn-length", "steps", "most reads and writes in a transaction (default: 4)"},
    {"--max-writes-per-key", "writesPerKey", "writes after which a key is replaced, here on average (default: 16)"},
};

constexpr std::pair<const char*, Text> kRefusedMaelstromOptions[]{
    {"-n,--node --nodes --nodes-file", Text("the nodes are called n0, n1 and so on; use --node-count")},
    {"--log-stderr", Text("--logs FOLDER writes the standard error of each node")},
    {"--log-net-send --log-net-recv", Text("--save FILE keeps all messages for the window")},
    {"--logging-json", Text("--json prints the result as JSON")},
    {"--username --password --ssh-private-key --strict-host-key-checking --no-ssh --leave-db-running",
     Text("the nodes are local processes that end with the test")},
};

// Each of the models includes those before it, so the strongest of a list decides. An unknown one is returned, to be refused.
std::string strongestModel(const std::string& list) {
    const std::vector<std::string> known = isolationLevelNames();
    std::string strongest = known.front();
    for (std::string& model : CLI::detail::split(list, ','))
        if (ranges::find(known, CLI::detail::trim(model)) > ranges::find(known, strongest)) strongest = model;
    return strongest;
}

Result<Spec> clientsOfMaelstromTest(const MaelstromOptions& options, const CLI::App& parsed) {
    const Result<const ClientWorkload*> workload = findClientWorkload(options.workload);
    if (!workload) return workload.error().in("--workload");
    const bool isPerNode = options.concurrency.ends_with('n');
    const auto each =
        parseExactly<std::uint16_t>(options.concurrency.substr(0, options.concurrency.size() - (isPerNode ? 1 : 0)));
    if (!each || *each == 0) return failureAt("--concurrency", "expected a number of clients such as 4, or 2n for two a node");
    const double count = std::ceil(options.rate * options.timeLimit);
    if (count > 1e6) return failure("--rate and --time-limit ask for more than a million operations");
    Spec clients{options.workload,
                 {{"concurrency", std::to_string(*each * (isPerNode ? options.nodes : 1))},
                  {"count", std::to_string(std::lround(count))},
                  {"rate", formatNumber(count / options.timeLimit, 9)}}};
    // These follow the files of the workloads: lin_kv.clj, and g_counter.clj, which drops the negative half of its additions.
    if (options.workload == "lin-kv") clients.set("timeout", formatNumber(std::max(options.latency / 100, 1.0), 9));
    if (options.workload == "lin-kv") clients.set("cas", "0.667");
    if (options.workload == "g-counter") clients.set("reads", "0.667");
    for (const auto& [name, parameter, help] : kMaelstromClientOptions) {
        if (parsed.count(name) == 0) continue;
        std::string value = parsed.get_option(name)->results().back();
        if (std::string_view(parameter) == "availability" && value == "total") value = "1";
        if (std::string_view(parameter) == "consistency") value = strongestModel(value);
        if (const auto fits = checkParams({"clients", {{parameter, value}}}, findProgram("clients")->entry); !fits)
            return fits.error().in(name);
        if (std::string_view(parameter) == "consistency" && (*workload)->uses(parameter))
            if (const Result<IsolationLevel> level = (*workload)->isolation(value); !level) return level.error().in(name);
        if ((*workload)->uses(parameter))
            clients.set(parameter, value);
        else
            reportWarning(Message("'%1' has no effect on the workload %2", {name, options.workload}));
    }
    return clients;
}

Result<ScenarioFile> scenarioOfMaelstromTest(const MaelstromOptions& options, const Spec& clients, std::uint64_t seed) {
    Spec program{kExternalProgram, {{"workload", clients.text()}}};
    if (options.latency > 0) program.set("latency", formatNumber(options.latency, 9) + "ms");
    if (options.distribution != "constant") program.set("distribution", options.distribution);
    Result<ScenarioFile> file = protocolScenario({{}, program, {}, {}}, options.nodes);
    if (!file) return file;
    file->name = options.workload;
    // In Maelstrom, only --latency takes time.
    file->platform = Spec{"star", {{"nodes", std::to_string(options.nodes)}, {"latency", "1us"}, {"bandwidth", "100GB/s"}}};
    for (const Program& service : programRegistry()) {
        if (!service.isService) continue;
        addService(*file, service.entry.name);
        file->programs.back().run.set("latency", "1us");
    }
    if (options.nemesis.empty() || options.nodes == 1) return file;
    const double start = checkParams({}, findProgram("clients")->entry)->number("start");
    file->failures.partitions = nemesisPartitions(options.nodes, Time::fromSeconds(start),
                                                  Time::fromSeconds(start + options.timeLimit), options.nemesisInterval, seed);
    return file;
}

int maelstromTest(MaelstromOptions options, const CLI::App& parsed) {
    for (const auto& [names, advice] : kRefusedMaelstromOptions)
        for (const std::string& name : CLI::detail::split(names, ' '))
            if (const std::string option = name.substr(name.find("--")); parsed.count(option) > 0)
                return reportError(failure("Maelstrom's option %1 is not offered: %2", {option, advice}));
    if (const Status alone = checkKept(options.real.kept, options.real.json); !alone) return reportError(alone.error());
    const Result<Spec> clients = clientsOfMaelstromTest(options, parsed);
    if (!clients) return reportError(clients.error());
    if (!options.nemesis.empty() && options.nodes == 1) reportWarning(Message("--nemesis has no effect on a single node"));
    if (options.nemesis.empty() && parsed.count("--nemesis-interval") > 0)
        reportWarning(Message("--nemesis-interval has no effect without --nemesis"));
    // The command line of challenge 6c is often copied with an en dash.
    std::vector<std::string>& command = options.external.command;
    for (const std::string& word : command)
        if (word.starts_with("–"))
            reportWarning(Message("'%1' does not begin with two hyphens, so it goes to the program, as in Maelstrom", {word}));
    const bool isHere = options.bin.find('/') == std::string::npos && isFile(options.bin);
    command.insert(command.begin(), (isHere ? "./" : "") + options.bin);
    options.real.input = options.bin;
    std::optional<std::uint64_t>& seed = options.real.overrides.seed;
    for (seed = seed.value_or(1); options.tests-- > 0; ++*seed) {
        std::vector<Spec> schedulers;
        const Result<ScenarioPtr> scenario =
            resolveInput({{}, options.workload, scenarioOfMaelstromTest(options, *clients, *seed)}, options.real.overrides,
                         schedulers, kCommandLine);
        if (const int status = reportExternalRun(scenario, options.external, options.real); status != kDone) return status;
    }
    return kDone;
}

}  // namespace

CommandAction declareMaelstromTest(CLI::App& command) {
    static MaelstromOptions options;
    const auto addNumber = [&](const char* name, double& value, double least, const char* help) {
        const auto set = [name, least, &value](const std::string& text) {
            const Result<double> number = parseQuantity(text, Dimension::number);
            if (!number || !(*number >= least && *number <= 1e5))
                throw CLI::ValidationError(name, "expected a number from " + formatNumber(least, 6) + " to 100000");
            value = *number;
        };
        command.add_option_function<std::string>(name, set, help)->type_name("NUMBER");
    };
    command.add_option("ARGUMENTS", options.external.command, "arguments of the program");
    addText(command, "--bin", options.bin, "the program; it is started on each node, with your rights")->required();
    addText(command, "-w,--workload", options.workload, "see 'clusterloom protocols clients' (default: lin-kv)");
    command.add_option("--node-count", options.nodes, "number of nodes (default: 5)")->transform(wholeNumber(1, 200));
    addText(command, "--concurrency", options.concurrency, "number of clients; 2n means two a node (default: 1n)");
    addNumber("--time-limit", options.timeLimit, 0.01, "seconds in which operations begin (default: 60)");
    addNumber("--rate", options.rate, 0.01, "operations a second of all clients together (default: 5)");
    addNumber("--latency", options.latency, 0, "mean delay between nodes and to services, in ms (default: 0)");
    addText(command, "--latency-dist", options.distribution, "distribution of that delay (default: constant)")
        ->check(CLI::IsMember({"constant", "uniform", "exponential"}));
    addText(command, "--nemesis", options.nemesis, "partition the network at random")->check(CLI::IsMember({"partition"}));
    addNumber("--nemesis-interval", options.nemesisInterval, 0.1, "mean seconds of a partition, and between two (default: 10)");
    for (const auto& [name, parameter, help] : kMaelstromClientOptions)
        command.add_option(name)->description(help)->type_name("TEXT")->check(notEmpty());
    command.add_option("--test-count", options.tests, "run this many tests with successive seeds, until one fails")
        ->transform(wholeNumber(1, 1'000'000));
    command.add_option("--seed", options.real.overrides.seed, "seed of the operations, delays and partitions (default: 1)")
        ->transform(wholeNumber(0, UINT64_MAX));
    addRepeatable(command, "--set", options.real.overrides.settings, "PATH=VALUE: change a key of the scenario; repeatable");
    addText(command, "--logs", options.external.logFolder, "folder for the standard error of each node");
    addKeptFiles(command, options.real.kept);
    addJson(command, options.real.json);
    command.get_option("--test-count")->excludes("--json");
    groupOptions(command, "Clients and checks", {"--concurrency", "--rate"});
    for (const MaelstromClientOption& option : kMaelstromClientOptions)
        groupOptions(command, "Clients and checks", {option.name});
    groupOptions(command, "The network", {"--latency", "--latency-dist", "--nemesis-interval"});
    for (const auto& [names, advice] : kRefusedMaelstromOptions)
        for (const std::string& name : CLI::detail::split(names, ' ')) command.add_flag(name)->group("");
    command.footer("The options are those of 'maelstrom test'. The exit status is 1 unless the check passes.");
    return [](const CLI::App& parsed) { return maelstromTest(options, parsed); };
}

}  // namespace loom::cli
