// `adversary`: the instance on which one scheduler does worst against another.
#include <algorithm>
#include <cctype>
#include <cmath>
#include <filesystem>

#include "app/cli/common/output.h"
#include "app/cli/common/watched.h"
#include "app/cli/scenario_options.h"
#include "app/features/studies/cli/commands.h"
#include "core/base/typed_text.h"
#include "core/io/report/report_value.h"
#include "core/schedule/scheduler.h"
#include "core/scenario/scenario_data.h"
#include "sim/features/studies/adversary/adversary.h"

namespace loom::cli {

namespace {

struct AdversaryOptions {
    std::string loser, winner;  // text forms of schedulers
    std::string tasks = "3..6", nodes = "2..4", work = "1..20", bytes = "1..20", speed = "0.5..2", bandwidth = "0.2..5";
    std::string network = "unshared";
    std::uint64_t evaluations = 50'000;
    unsigned restarts = 25;
    std::uint64_t seed = 1;
    std::string outFile;  // scenario; empty = none
    bool json = false;
};

constexpr std::size_t kMostSteps = 15;  // shown; the JSON has all

// Where a range is parted, and how long the mark is: "3..6", also "3-6", as nothing here is negative. The dash of "1e-3" parts nothing.
std::pair<std::size_t, std::size_t> markOf(const std::string& text) {
    if (const std::size_t dots = text.find(".."); dots != std::string::npos) return {dots, 2};
    for (std::size_t at = text.find('-', 1); at != std::string::npos; at = text.find('-', at + 1)) {
        const bool exponent = at > 1 && (text[at - 1] == 'e' || text[at - 1] == 'E') && std::isdigit(static_cast<unsigned char>(text[at - 2])) != 0;
        if (!exponent) return {at, 1};
    }
    return {std::string::npos, 0};
}

Result<Range> rangeOf(const std::string& option, const std::string& typed, Dimension dimension) {
    const std::string text = plainTyped(typed);
    const auto [mark, length] = markOf(text);
    const auto end = [&](const std::string& part) -> Result<double> {
        Result<double> value = parseQuantity(part, dimension);
        if (!value) return failure("%1: %2; a range is typed LOWEST..HIGHEST, such as 3..6", {option, value.error().cause});
        return value;
    };
    const Result<double> low = end(text.substr(0, mark));
    if (!low || mark == std::string::npos) return low ? Result<Range>(Range{*low, *low}) : low.error();
    const Result<double> high = end(text.substr(mark + length));
    if (!high) return high.error();
    return Range{*low, *high};
}

Status readCounts(const std::string& option, const std::string& text, double highest, std::uint32_t& fewest, std::uint32_t& most) {
    const Result<Range> range = rangeOf(option, text, Dimension::number);
    if (!range) return range.error();
    for (const double end : {range->low, range->high})
        if (!(end >= 1 && end <= highest) || end != std::floor(end))
            return failure("%1: expected whole numbers from 1 to %2", {option, formatNumber(highest)});
    fewest = static_cast<std::uint32_t>(range->low);
    most = static_cast<std::uint32_t>(range->high);
    return Done{};
}

// A script's path must hold wherever the instance is saved.
Result<Spec> schedulerOf(const std::string& option, const std::string& text) {
    Result<Spec> spec = parseOption(option, text);
    if (spec && namesScript(*spec)) spec->name = std::filesystem::absolute(spec->name).string();
    return spec;
}

Result<AdversaryPlan> planOf(const AdversaryOptions& options) {
    AdversaryPlan plan;
    const Result<Spec> loser = schedulerOf("A", options.loser);
    if (!loser) return loser.error();
    const Result<Spec> winner = schedulerOf("B", options.winner);
    if (!winner) return winner.error();
    const Result<Spec> network = parseOption("--network", options.network);
    if (!network) return network.error();
    plan.loser = *loser;
    plan.winner = *winner;
    plan.network = *network;
    if (const Status s = readCounts("--tasks", options.tasks, 1000, plan.bounds.fewestTasks, plan.bounds.mostTasks); !s) return s.error();
    if (const Status s = readCounts("--nodes", options.nodes, 100, plan.bounds.fewestNodes, plan.bounds.mostNodes); !s) return s.error();
    for (const auto& [option, text, dimension, into] :
         {std::tuple("--work", &options.work, Dimension::work, &plan.bounds.work), std::tuple("--bytes", &options.bytes, Dimension::bytes, &plan.bounds.bytes),
          std::tuple("--speed", &options.speed, Dimension::speed, &plan.bounds.speed),
          std::tuple("--bandwidth", &options.bandwidth, Dimension::bandwidth, &plan.bounds.bandwidth)}) {
        const Result<Range> range = rangeOf(option, *text, dimension);
        if (!range) return range.error();
        *into = *range;
    }
    plan.evaluations = options.evaluations;
    plan.restarts = options.restarts;
    plan.seed = options.seed;
    return plan;
}

ReportTable adversaryStepsFrom(std::size_t first, const std::vector<AdversaryStep>& steps) {
    ReportTable table({{"evaluation", Text("instances tried")},
                       {"ratio", Text("ratio"), [](double ratio) { return formatNumber(ratio, 5); }},
                       {"change", Text("by")}});
    for (std::size_t i = first; i < steps.size(); ++i) table.add({steps[i].evaluation, steps[i].ratio, steps[i].change});
    return table;
}

ReportSection adversarySection(const AdversaryPlan& plan, const AdversaryResult& result) {
    ReportSection section;
    section.table(adversaryStepsFrom(result.steps.size() - std::min(result.steps.size(), kMostSteps), result.steps));
    section.paragraph(Message("%1 takes %2, %3 %4: %5 times as long, the worst of %6 instances (seed %7)",
                              {plan.loser.text(), seconds(result.loser), plan.winner.text(), seconds(result.winner),
                               formatNumber(result.ratio, 5), result.evaluations, plan.seed}));
    section.data =
        ReportValue::object({{"a", plan.loser.text()},
                             {"b", plan.winner.text()},
                             {"ratio", result.ratio},
                             {"makespanA", result.loser},
                             {"makespanB", result.winner},
                             {"evaluations", result.evaluations},
                             {"seed", plan.seed},
                             {"steps", adversaryStepsFrom(0, result.steps).data()},
                             {"scenario", scenarioData(result.worst)}});
    return section;
}

int adversary(const AdversaryOptions& options) {
    const Result<AdversaryPlan> plan = planOf(options);
    if (!plan) return reportError(plan.error());
    if (const Status sound = checkAdversary(*plan); !sound) return reportError(sound.error());
    if (const Status free = checkOutput(options.outFile, false); !free) return reportError(free.error());
    for (const Spec* scheduler : {&plan->loser, &plan->winner}) {
        if (!namesScript(*scheduler)) continue;
        if (const Status free = checkReplacesNone(options.outFile, {{FileRole::script, scheduler->name}}); !free) return reportError(free.error());
    }
    Progress progress;
    const Result<AdversaryResult> result = watching(progress, "searching", [&] { return findAdversary(*plan, progress); });
    if (!result) return reportError(result.error(), kRunFailed);
    if (result->evaluations == 0) return reportError(failure("cancelled before the first instance"), kRunFailed);
    // A long search is not lost with a file that cannot be written.
    printReport({adversarySection(*plan, *result)}, options.json);
    if (options.outFile.empty()) return kDone;
    const Status written = saveScenarioFile(result->worst, options.outFile);
    return written ? kDone : reportError(written.error());
}

}  // namespace

CommandAction declareAdversary(CLI::App& command) {
    static AdversaryOptions options;
    command.add_option("A", options.loser, "the scheduler that is to do badly")->required();
    command.add_option("B", options.winner, "the one it is compared with")->required();
    command.add_option("--tasks", options.tasks, "how many tasks, fewest..most")->capture_default_str();
    command.add_option("--nodes", options.nodes, "how many nodes")->capture_default_str();
    command.add_option("--work", options.work, "range of a task's work, in flop")->capture_default_str();
    command.add_option("--bytes", options.bytes, "range of the bytes on an edge")->capture_default_str();
    command.add_option("--speed", options.speed, "range of a node's speed, in flop/s")->capture_default_str();
    command.add_option("--bandwidth", options.bandwidth, "range of the bandwidth between two nodes, in B/s")->capture_default_str();
    command.add_option("--network", options.network, "network model; see 'clusterloom networks'")->capture_default_str();
    command.add_option("--evaluations", options.evaluations, "instances to try")
        ->transform(wholeNumber(1, 1'000'000'000))->capture_default_str();
    command.add_option("--restarts", options.restarts, "independent searches that share the evaluations")
        ->transform(wholeNumber(1, 100'000))->capture_default_str();
    command.add_option("--seed", options.seed, "seed of the search")->transform(wholeNumber(0, UINT64_MAX))->capture_default_str();
    command.add_option("--out", options.outFile, "write the worst instance as a scenario")->transform(outputFile());
    addJson(command, options.json);
    command.footer("Ctrl+C stops the search and prints the worst instance so far.");
    return [](const CLI::App&) { return adversary(options); };
}

}  // namespace loom::cli
