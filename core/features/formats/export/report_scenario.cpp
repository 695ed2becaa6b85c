// What ran, and what it takes to run it again.
#include <utility>

#include "core/features/formats/export/report_parts.h"
#include "core/io/text/text_escape.h"
#include "core/scenario/models_in_use.h"
#include "core/scenario/scheduler_choice.h"

namespace loom {

namespace {

std::string workloadText(const ReportView& view) {
    const WorkloadSource& source = view.run.scenario->file.workload;
    std::string counts = view.say(Message("%1 tasks, %2 edges", {view.graph.taskCount(), view.graph.edgeCount()}));
    if (!view.graph.additions().empty()) return counts;  // the source names only the first piece
    if (const Spec* spec = std::get_if<Spec>(&source)) return spec->text() + " · " + counts;
    if (const FileReference* file = std::get_if<FileReference>(&source)) return file->path + " · " + counts;
    return counts;
}

Text outcomePhrase(Outcome outcome) {
    switch (outcome) {
        case Outcome::finished:
            return Text("finished");
        case Outcome::failed:
            return Text("failed");
        case Outcome::stuck:
            return Text("stuck");
        case Outcome::cancelled:
            return Text("cancelled");
        case Outcome::timeUp:
            return Text("the time limit came first");
        case Outcome::stopped:
            return Text("stopped by an alert");
    }
    return Text("stuck");
}

void addStatedFact(ReportTable& table, Text what, const Message& value) {
    if (!value.empty()) table.add({what, value});
}

}  // namespace

ReportSection scenarioSummarySection(const ReportView& view) {
    const Run& run = view.run;
    const ScenarioFile& file = run.scenario->file;
    ReportTable table = ReportTable::ofFacts(Text("What"), Text("Value"));
    table.add({Text("Workload"), workloadText(view)});
    table.add(
        {Text("Platform"), view.platform.description() + " · " +
                               view.say(Message("%1 nodes, %2 cores", {view.platform.nodeCount(), view.platform.totalCores()}))});
    addStatedFact(table, Text("Scheduler"), Message::verbatim(schedulersText(file)));
    table.add({Text("Network"), file.network.text()});
    addStatedFact(table, Text("Models"), joinMessages(modelsInUse(*run.scenario), Text("%1; %2")));
    table.add({Text("World"), run.world == WorldKind::real ? Text("run for real on this computer") : Text("simulated")});
    table.add({Text("Outcome"), joinMessages({outcomePhrase(run.outcome), run.failure}, Text("%1: %2"))});
    table.add({Text("Makespan"), secondsText(view.metrics.makespan)});
    addStatedFact(table, Text("Warnings"), joinMessages(run.scenario->warnings, Text("%1; %2")));
    ReportSection section(Text("Scenario"));
    section.table(std::move(table));
    return section;
}

std::string reproduceHtml(const ReportView& view, const ReportOptions& options) {
    constexpr std::size_t kMaxScenarioText = 65'536;
    ReportTable table = ReportTable::ofFacts(Text("What"), Text("Value"));
    table.add({Text("Seed"), view.run.scenario->file.seed});
    table.add({Text("Fingerprint of the records"), fingerprint(*view.run.trace)});
    if (!options.version.empty()) table.add({Text("Version"), "clusterloom " + options.version});
    addStatedFact(table, Text("Command"), Message::verbatim(options.command));
    table.add({Text("Records"), view.run.trace->size()});
    table.add({Text("Computed in"), secondsText(view.run.wallSeconds)});
    ReportSection section(Text("Reproducing this run"));
    section.table(std::move(table));
    const std::string out = sectionHtml(view, section), scenario = formatScenario(view.run.scenario->file);
    if (scenario.size() > kMaxScenarioText)
        return out + paragraph(view.say(Text("The scenario is too long to show here; it is in the saved run.")));
    return out + folded(view.say(Text("Scenario file")), "<pre>" + xmlText(scenario) + "</pre>\n");
}

}  // namespace loom
