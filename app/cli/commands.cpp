// The shared commands, in the groups and the order of --help, and how those of the features join them.
#include "app/cli/commands.h"

#include <CLI/CLI.hpp>
#include <cassert>
#include <memory>
#include <span>

#include "app/cli/cli_feature.h"
#include "app/cli/cmd_registry.h"
#include "app/cli/command_help.h"
#include "core/model/platform/platform.h"
#include "core/scenario/cluster/compute_models.h"
#include "core/scenario/cluster/network_models.h"
#include "core/schedule/scheduler.h"
#include "core/workloads/registry.h"
#include "sim/real/kernels/kernel.h"

namespace loom::cli {

namespace {

constexpr CommandRow kRunCommands[]{
    {"run", declareRun, "Simulate a scenario or a workload file",
     "clusterloom run scenario.json\n"
     "clusterloom run montage --platform 'star[nodes=16,bandwidth=10Gbps]' --scheduler min-min --json\n"
     "clusterloom run scenario.json --set platform.nodes=5 --fail 'n1 crashes at 4 s' --metric p95Wait\n"
     "clusterloom run scenario.json --network all"},
    {"answers", declareAnswers, "Compare formula, simulation and real run of one job",
     "clusterloom answers scenario.json\n"
     "clusterloom answers scenario.json --scheduler heft --steps"},
    {"formulas", declareFormulas, "Evaluate formulas such as Amdahl's law, on a scenario or on numbers",
     "clusterloom formulas scenario.json --platform 'star[nodes=8]'\n"
     "clusterloom formulas erlang-b 25 30",
     "laws"},
    {"real", declareReal, "Run tasks, MPI or training on threads or under mpirun, or a protocol as processes",
     "clusterloom real scenario.json --workers 4\n"
     "clusterloom real 'training[model=digits]' --workers 3\n"
     "clusterloom real scenario.json --kernel 'inference[model=resnet18]' --images PICTURES\n"
     "mpirun -n 2 clusterloom real 'collective[kind=all-reduce,bytes=8MB,algorithm=ring]'",
     nullptr, true},
};

constexpr CommandRow kSchedulerCommands[]{
    {"schedule", declareSchedule, "Print a static scheduler's plan without simulating it",
     "clusterloom schedule scenario.json --scheduler 'heft[insertion=false]'"},
    {"explain", declareExplain, "Explain why a task was placed on its node",
     "clusterloom explain 'layered[tasks=12]' --task t7 --scheduler peft"},
    {"diverge", declareDiverge, "Find the first decision in which two schedulers differ",
     "clusterloom diverge scenario.json heft cpop"},
};

constexpr CommandRow kReliabilityCommands[]{
    {"failures", declareFailures, "List what fails and when, with availability, MTBF and MTTR",
     "clusterloom failures scenario.json --fail 'a node fails every 30 days, back after 1 day' --until 1y --repeat 100"},
};

constexpr CommandRow kFileCommands[]{
    {"info", declareInfo, "Describe a workload, platform or scenario",
     "clusterloom info scenario.json\n"
     "clusterloom info 'fat-tree[k=4]' --json"},
    {"validate", declareValidate, "Check scenario, workload and platform files for errors", "clusterloom validate *.json"},
    {"route", declareRoute, "Show the route between two nodes of a platform",
     "clusterloom route 'star[nodes=3]' n0 n2 --bytes '1 GB' --network 'max-min[tcp=lv08]'"},
};

constexpr CommandRow kReferenceCommands[]{
    {"schedulers", declareRegistry<schedulerRegistry>, "List the schedulers with their parameters",
     "clusterloom schedulers heft"},
    {"workloads", declareRegistry<workloadRegistry>, "List the workload generators", "clusterloom workloads montage"},
    {"platforms", declareRegistry<platformRegistry>, "List the cluster topologies", "clusterloom platforms fat-tree"},
    {"networks", declareRegistry<networkRegistry>, "List the network models", "clusterloom networks max-min"},
    {"compute", declareRegistry<computeRegistry>, "List the compute models", "clusterloom compute sharing"},
    {"kernels", declareRegistry<kernelRegistry>, "List the kernels of real runs", "clusterloom kernels inference"},
    {"metrics", declareMetrics, "List the metrics of a run",
     "clusterloom metrics makespan\n"
     "clusterloom run scenario.json --metric makespan",
     "measures"},
    {"completion", declareCompletion, "Print the completion script for a shell", "source <(clusterloom completion bash)"},
    {"manual", declareManual, "Print a man page", "clusterloom manual > clusterloom.1"},
};

const std::vector<CommandRow>& allCommands() {
    static const std::vector<CommandRow> all = [] {
        Listing<CommandRow> commands(inGroup(kRunGroup, kRunCommands));
        commands.add(kAtEnd, inGroup(kSchedulerGroup, kSchedulerCommands));
        commands.add(kAtEnd, inGroup(kReliabilityGroup, kReliabilityCommands));
        commands.add(kAtEnd, inGroup(kFileGroup, kFileCommands));
        commands.add(kAtEnd, inGroup(kReferenceGroup, kReferenceCommands));
        callEach(cliFeatures(), &CliFeature::addCommands, commands);
        return commands.ordered([](const CommandRow& row) { return row.name; });
    }();
    return all;
}

// The commands of the reference are left out, because some of them describe all others.
bool needsNoOtherCommand(std::string_view name) {
    const CommandRow* row = findCommand(name);
    return name == "--version" || (row != nullptr && row->group != kReferenceGroup);
}

}  // namespace

std::vector<CommandRow> inGroup(std::string_view group, std::span<const CommandRow> rows) {
    std::vector<CommandRow> grouped(rows.begin(), rows.end());
    for (CommandRow& row : grouped) row.group = group;
    return grouped;
}

const CommandRow* findCommand(std::string_view name) {
    for (const CommandRow& row : allCommands())
        if (row.name == name) return &row;
    return nullptr;
}

void addCommands(CLI::App& program, std::string_view firstWord, int& status) {
    program.formatter(std::make_shared<ProgramHelp>());
    const bool declaresAll = !needsNoOtherCommand(firstWord);
    for (const CommandRow& row : allCommands()) {
        assert(!row.group.empty() && "CLI11 hides a command without a group");
        const std::vector<std::string> names = CLI::detail::split(row.name, ' ');
        CLI::App& parent = names.size() > 1 ? *program.get_subcommand(names.front()) : program;
        CLI::App& command = *parent.add_subcommand(names.back(), row.summary)->group(std::string(row.group));
        command.footer("");  // discard the footer inherited from the parent
        if (row.alias != nullptr) command.alias(row.alias);
        if (!declaresAll && names.front() != firstWord) continue;
        if (const CommandAction action = row.declare(command))
            command.callback([action, &command, &status] { status = action(command); });
        std::string footer = command.get_footer();
        footer += footer.empty() ? "Examples:" : "\n\nExamples:";
        for (const std::string& line : CLI::detail::split(row.examples, '\n')) footer.append("\n  ").append(line);
        command.footer(footer);
        command.formatter(std::make_shared<CommandHelp>(row.examples));
    }
}

}  // namespace loom::cli
