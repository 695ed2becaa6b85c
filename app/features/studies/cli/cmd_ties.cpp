// `ties`: the makespans that other orders of the same tasks and nodes give.
#include <algorithm>
#include <utility>

#include "app/cli/common/output.h"
#include "app/cli/common/watched.h"
#include "app/cli/scenario_options.h"
#include "app/features/studies/cli/commands.h"
#include "core/scenario/scheduler_choice.h"
#include "sim/features/studies/sweep/ties.h"

namespace loom::cli {

namespace {

struct TiesOptions {
    std::string input;
    Overrides overrides;
    std::uint32_t orders = 200;
    bool json = false;
};

constexpr std::size_t kBars = 10;
constexpr std::size_t kWidest = 50;  // characters of a bar
constexpr std::size_t kBarLabelWidth = 10;

// Of ascending values: the one that `share` of them do not exceed.
double quantile(const std::vector<double>& values, double share) {
    const auto at = static_cast<std::size_t>(share * static_cast<double>(values.size() - 1) + 0.5);
    return values[at];
}

// Seconds with enough digits to tell the ends of the spread apart.
std::string fineSeconds(double value, const std::vector<double>& spread) {
    return spread.back() - spread.front() > 0.01 * spread.back() ? seconds(value) : formatNumber(value, 7) + " s";
}

ReportSection tieHistogram(const std::vector<double>& values) {
    ReportSection section;
    const double low = values.front(), width = (values.back() - low) / static_cast<double>(kBars);
    if (width <= 0) return section;
    std::vector<std::size_t> counts(kBars, 0);
    for (const double value : values) ++counts[std::min(kBars - 1, static_cast<std::size_t>((value - low) / width))];
    const std::size_t most = *std::max_element(counts.begin(), counts.end());
    for (std::size_t bar = 0; bar < kBars; ++bar) {
        std::string from = fineSeconds(low + width * static_cast<double>(bar), values);
        from.insert(0, kBarLabelWidth - std::min(from.size(), kBarLabelWidth), ' ');
        section.line(Message("%1  %2 %3", {from, std::string((counts[bar] * kWidest + most - 1) / most, '#'), counts[bar]}));
    }
    return section;
}

ReportSection tieSpreadSection(const Scenario& scenario, const TieSpread& spread) {
    const std::vector<double>& all = spread.makespans;
    ReportSection section;
    section.line(Message("%1: %2 on %3, %4 random orders of tasks and nodes",
                         {scenario.file.name, schedulersText(scenario.file), scenario.platform->description(), all.size()}));
    section.data["scheduler"] = schedulersText(scenario.file);
    ReportTable table({{"", Text("order")}, {"", Text("makespan")}, {"", Text("vs best")}});
    const auto add = [&](std::string_view key, const char* name, double value) {
        table.add({name, fineSeconds(value, all), percentDifference(value, std::min(spread.asGiven, all.front()))});
        if (!key.empty()) section.data[key] = value;
    };
    add("asGiven", "as given", spread.asGiven);
    add("best", "best", all.front());
    add("", "quartile", quantile(all, 0.25));
    add("median", "median", quantile(all, 0.5));
    add("", "quartile", quantile(all, 0.75));
    add("worst", "worst", all.back());
    section.table(std::move(table));
    section.paragraph(Message("%1 different makespans", {spread.distinct}));
    section.data["distinct"] = spread.distinct;
    section.data["makespans"] = all;
    return section;
}

int ties(const TiesOptions& options) {
    const Result<ScenarioPtr> scenario = loadScenario(options.input, options.overrides);
    if (!scenario) return reportError(scenario.error());
    Progress progress;
    const Result<TieSpread> spread =
        watching(progress, "shuffling", [&] { return exploreTies(*scenario, options.orders, progress); });
    if (!spread) return reportError(spread.error().in(options.input), (*scenario)->system != nullptr ? kBadInput : kRunFailed);
    if (spread->makespans.empty()) return reportError(failure("cancelled before the first order"), kRunFailed);
    printReport({tieSpreadSection(**scenario, *spread), tieHistogram(spread->makespans)}, options.json);
    return kDone;
}

}  // namespace

CommandAction declareTies(CLI::App& command) {
    static TiesOptions options;
    addInput(command, options.input);
    command.add_option("--orders", options.orders, "random orders to run")->transform(wholeNumber(1, 1'000'000))->capture_default_str();
    addOverrides(command, options.overrides);
    addJson(command, options.json);
    command.footer("Schedulers break ties in favour of the task and node with the lowest index; this command shuffles the indices.");
    return [](const CLI::App&) { return ties(options); };
}

}  // namespace loom::cli
