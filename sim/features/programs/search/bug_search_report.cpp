#include "sim/features/programs/search/bug_search_report.h"

#include <map>
#include <utility>

#include "core/features/programs/protocols/clients/client_plan.h"
#include "core/features/programs/protocols/clients/clients.h"
#include "core/features/programs/results/cause_section.h"
#include "core/features/programs/results/program_checks.h"
#include "core/features/programs/scenario/clock_faults.h"
#include "core/results/faults/plan_messages.h"
#include "core/scenario/scenario_data.h"
#include "sim/features/programs/search/smaller_scenarios.h"

namespace loom {

namespace {

ReportRow counterexampleSize(const Text& title, const Counterexample& example) {
    const Run& run = *example.run;
    const Scenario& scenario = *run.scenario;
    std::size_t operations = 0, messages = 0;
    for (std::size_t i = 0; i < scenario.file.programs.size(); ++i) {
        const ProgramInstance& program = scenario.population->programs[i];
        operations += scenario.file.programs[i].inputs.size();
        const std::size_t times = program.program->countsPerProcess ? program.count : 1;
        if (!program.program->sizes.empty()) operations += times * program.params.count(program.program->sizes.front());
    }
    for (std::size_t i = 0; i <= example.record; ++i) messages += (*run.trace)[i].kind == RecordKind::messageSent ? 1U : 0U;
    return {title, scenario.platform->nodeCount(), operations, faultCountOf(scenario), messages};
}

std::size_t probesUntilBug(const Counterexample& example) {
    const Population& population = *example.run->scenario->population;
    std::size_t probes = 0;
    for (const ProgramInstance& program : population.programs)
        if (isClients(program) && !ClientPlan(population, program).probes.isNever())
            for (const ClientOperation& each : historyOfClients(*example.run, program).operations)
                probes += each.isFinal && each.call <= example.record ? 1U : 0U;
    return probes;
}

// The faults without a stated time come first, and the others follow in the order of their beginnings.
Messages faultsInOrderOfTime(const ScenarioFile& file) {
    FailurePlan untimed = file.failures;
    std::multimap<Time, Message> timed;
    const auto take = [&](auto list) {
        for (const auto& fault : std::exchange(untimed.*list, {})) {
            FailurePlan alone;
            (alone.*list).push_back(fault);
            timed.emplace(fault.at, Message::verbatim(failurePlanSentences(alone, false).front()));
        }
    };
    take(&FailurePlan::crashes);
    take(&FailurePlan::cuts);
    take(&FailurePlan::slowdowns);
    take(&FailurePlan::pauses);
    take(&FailurePlan::partitions);
    take(&FailurePlan::restarts);
    take(&FailurePlan::messages);
    const Messages clocks = clockFaultSentences(file);
    for (std::size_t i = 0; i < clocks.size(); ++i) timed.emplace(file.of<ClockFaults>().list[i].at, clocks[i]);
    Messages all = verbatim(failurePlanSentences(untimed, false));
    for (const auto& [at, sentence] : timed) all.push_back(sentence);
    return all;
}

}  // namespace

Message bugSearchSummary(const BugSearchResult& result) {
    if (result.shrunk) return joinSentences({Message("Trial %1 found a bug.", {result.trials}), result.shrunk->text});
    Messages sentences{Message("No bug was found in %1 %plural{trial|trials}1.", {result.trials})};
    if (result.undecided > 0) {
        sentences.push_back(Message("%1 of them could not be decided.", {result.undecided}));
        sentences.push_back(result.whyUndecided);
    }
    if (!result.missedAims.empty()) sentences.push_back(result.missedAims);
    if (!result.hasChecks && result.trials > 0)
        sentences.emplace_back(Text("The scenario checks neither clients nor invariants, so only errors could be found."));
    return joinSentences(sentences);
}

Report bugSearchReport(const BugSearchResult& result) {
    ReportSection section;
    if (result.followsAims) section.line(Message("The search followed the scenario's aims."));
    if (!result.faults.empty())
        section.line(
            Message("The search varied the seed and added these kinds of fault: %1.", {joinAsList(verbatim(result.faults))}));
    else if (!result.followsAims)
        section.line(result.found && faultCountOf(*result.found->run->scenario) > 0
                         ? Message("The search varied only the seed; the faults are the scenario's own.")
                         : Message("The search varied the seed and added no faults."));
    if (result.cancelled) section.line(Message("It was stopped before its end."));
    section.line(bugSearchSummary(result));
    section.data = ReportValue::object({{"passed", result.passed()},
                                        {"summary", bugSearchSummary(result)},
                                        {"trials", result.trials},
                                        {"undecided", result.undecided},
                                        {"cancelled", result.cancelled},
                                        {"faults", result.faults}});
    if (!result.found || !result.shrunk) return {section};

    const Counterexample& shrunk = *result.shrunk;
    ReportTable sizes({{"", Message()},
                       {"nodes", Text("nodes")},
                       {"operations", Text("operations")},
                       {"faults", Text("faults")},
                       {"messages", Text("messages until the bug")}});
    sizes.add(counterexampleSize(Text("as found"), *result.found));
    if (shrunk.run != result.found->run) sizes.add(counterexampleSize(Text("shrunk"), shrunk));
    section.data.merge(ReportValue::object({{"rule", shrunk.rule},
                                            {"time", shrunk.at},
                                            {"found", sizes.data(0)},
                                            {"shrunk", sizes.data(sizes.size() - 1)},
                                            {"scenario", scenarioData(scenarioOfCounterexample(shrunk))}}));
    section.table(std::move(sizes));
    if (const std::size_t probes = probesUntilBug(shrunk); probes > 0)
        section.paragraph(
            Message("Besides its operations, this run has %1 %plural{probe|probes}1. Probes are requests that the clients send "
                    "after the faults, to see whether the servers have recovered.",
                    {probes}));
    const Messages faults = faultsInOrderOfTime(shrunk.run->scenario->file);
    if (!faults.empty()) section.paragraph(Message("Its faults:"));
    section.details(faults);
    if (shrunk.rule != kTargetRule) addCauses(*shrunk.run, shrunk.record, section);
    return {section};
}

ScenarioFile scenarioOfCounterexample(const Counterexample& example) {
    ScenarioFile file = example.run->scenario->file;
    file.description = example.text.english();
    file.question.reset();
    file.translations.clear();
    return file;
}

}  // namespace loom
