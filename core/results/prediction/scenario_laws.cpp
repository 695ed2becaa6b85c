#include "core/results/prediction/scenario_laws.h"

#include <algorithm>
#include <cctype>
#include <cmath>

#include "core/extension/core_feature.h"
#include "core/model/laws/checkpoint.h"
#include "core/model/laws/serial_total.h"
#include "core/model/laws/speedup.h"
#include "core/results/prediction/law_table.h"
#include "core/results/prediction/save_outlook.h"
#include "core/results/prediction/scenario_features.h"

namespace loom {

namespace {

// Nanoseconds are added before they become a double, so that the simulation's makespan can equal it exactly.
double serialTotal(const ScenarioFacts& f) { return secondsOf(f.computeTotal + f.transferTotal + f.staging + f.reduce); }

double lowerBound(const ScenarioFacts& f) { return std::max(secondsOf(f.criticalPath), secondsOf(f.area)); }

Message pathNote(const ScenarioFacts& f) {
    Message note = Message("t_i on the node fastest for each task; ");
    if (f.workers < 2)
        note += Message("c_i = 0: one node, nothing moves");
    else
        note += Message("c_i = consumed outputs once over the mean path of %1, %2",
                        {formatQuantity(f.pathBandwidth, Dimension::bandwidth), formatQuantity(f.pathLatency, Dimension::time)});
    note += f.reducer.empty() ? Message("; r = 0: no single exit task reduces or gathers")
                              : Message("; r = time of '%1'", {f.reducer});
    return note;
}

// What keeps a single core from doing one thing after another without a pause.
LawTable::Sentences breaksSerial(const Features& has) {
    LawTable::Sentences all{&has.oneWorker, &has.overlap, &has.failures,    &has.stragglers, &has.speeds,
                         &has.releases,  &has.disks,   &has.besideCores, &has.lateView,   &has.saves,
                         &has.delays,    &has.processes};
    if (has.oneWorker.empty()) all.push_back(&has.idling);  // of several cores some idle in any case
    return all;
}

// What keeps equal cores from being busy while tasks are ready, which is all that greedy scheduling's guarantees need.
LawTable::Sentences breaksGreedy(const Features& has) {
    return {&has.transfers, &has.heterogeneous, &has.multicore, &has.failures, &has.stragglers, &has.speeds,   &has.releases,
            &has.memory,    &has.accelerators,  &has.sharing,   &has.apart,    &has.disks,      &has.lateView, &has.queued,
            &has.idling,    &has.choosy,        &has.saves,     &has.delays,   &has.workloads,  &has.additions, &has.processes,
            &has.secondAttempts};
}

// What keeps every task from running at once on a core of its own.
LawTable::Sentences breaksParallel(const Features& has) {
    LawTable::Sentences all = breaksGreedy(has);
    all.insert(all.begin(), {&has.dependencies, &has.sharedNetwork, &has.gathering});
    return all;
}

void addTaskTotals(const ScenarioFacts& f, const Features& has, LawTable& table) {
    const double reduce = secondsOf(f.reduce);
    const laws::TaskTotals d = laws::taskTotals(f.compute, f.transfer, reduce);
    std::vector<LawInput> inputs{{Message("tasks"), static_cast<double>(f.compute.size()), "-"},
                                 {Message("sum t_i"), secondsOf(f.computeTotal), "s"},
                                 {Message("sum c_i"), secondsOf(f.transferTotal), "s"},
                                 {Message("r"), reduce, "s"}};
    if (f.staging > Time::zero()) inputs.push_back({Message("staging of inputs"), secondsOf(f.staging), "s"});
    const Message note = pathNote(f);
    table.add("serial-total", serialTotal(f), inputs, breaksSerial(has), note);
    inputs.insert(inputs.begin() + 1,
                  {Message("max t_i"), f.compute.empty() ? 0 : *std::max_element(f.compute.begin(), f.compute.end()), "s"});
    LawTable::Sentences parallel = breaksParallel(has);
    parallel.insert(parallel.begin() + 1, &has.waiting);
    table.add("parallel-form", d.privateLinks, inputs, parallel, note);
    table.add("shared-collector", d.sharedCollector, inputs, parallel, note);
    table.add("overlap-bound", d.overlapLowerBound, inputs, {&has.gathering, &has.faster}, note);
}

void addItemTotals(const ScenarioFacts& f, const Features& has, LawTable& table) {
    if (!(f.items > 0)) return;
    const double m = secondsOf(f.itemCompute) / f.items, c = secondsOf(f.itemTransfer) / f.items, r = secondsOf(f.reduce);
    const laws::ItemTotals d = laws::itemTotals(f.items, m, c, r, f.cores);
    const std::vector<LawInput> inputs{{Message("n"), f.items, "-"},
                                       {Message("m"), m, "s"},
                                       {Message("c"), c, "s"},
                                       {Message("r"), r, "s"},
                                       {Message("p"), f.cores, "-"}};
    const Message note = Message("m and c: means over the items of all tasks that state their items; p = cores");
    LawTable::Sentences serial = breaksSerial(has), split = breaksParallel(has);
    serial.push_back(&has.otherTasks);
    split.insert(split.end(), {&has.uneven, &has.otherTasks});
    table.add("items-serial", d.serialTotal, inputs, serial, note);
    table.add("items-parallel", d.parallelTransfers, inputs, split, note);
    table.add("items-collector", d.serialTransfers, inputs, split, note);
    table.add("items-overlapped", d.overlapped, inputs, {&has.gathering, &has.faster, &has.besideCores}, note);
    table.add("items-saturation", d.saturation, inputs, {},
              c > 0 ? Message() : Message("c is zero: the master's link never saturates"));
}

// How t_i are counted where it matters for a bound.
Message boundNote(const Features& has) {
    Message note = Message("a lower bound: what it leaves out can only add to it");
    if (!has.releases.empty()) note += Message("; a path begins with the release of its first task");
    if (!has.faster.empty()) note += Message("; t_i at the highest speed a node ever has");
    if (!has.besideCores.empty()) note += Message("; tasks on accelerators take no core");
    return note;
}

void addBounds(const ScenarioFacts& f, const Features& has, LawTable& table) {
    const double serial = secondsOf(f.computeTotal + f.reduce);
    const LawInput cores{Message("p"), f.cores, "-"}, work{Message("T1"), f.leastWork, "s"},
        longest{Message("Tinf"), secondsOf(f.criticalPath), "s"};
    const Message bound = boundNote(has);
    table.add("critical-path", longest.value, {longest}, {}, bound);
    const bool countsSpeeds = f.heterogeneous && secondsOf(f.area) > f.leastWork / f.cores * (1 + 1e-6);
    table.add("area", secondsOf(f.area),
              {work, countsSpeeds ? LawInput{Message("p"), f.leastWork / secondsOf(f.area), "-"} : cores}, {},
              countsSpeeds ? Message("%1; p counts a slower core as a fraction of the fastest", {bound}) : bound);
    table.add("communication-total", secondsOf(f.transferTotal + f.staging),
              {{Message("sum c_i"), secondsOf(f.transferTotal), "s"},
               {Message("staging of inputs"), secondsOf(f.staging), "s"},
               {Message("communication / computation"), serial > 0 ? secondsOf(f.transferTotal) / serial : 0, "-"}},
              {&has.overlap}, pathNote(f));
    table.add("brent-lower", laws::brent(f.leastWork, longest.value, f.cores).lower, {work, longest, cores}, {}, bound);
    const double span = secondsOf(f.span);
    table.add("brent-upper", laws::brent(f.work, span, f.cores).upper,
              {{Message("T1"), f.work, "s"}, {Message("Tinf"), span, "s"}, cores}, breaksGreedy(has));
    table.add("graham", laws::grahamRatio(f.cores), {{Message("m"), f.cores, "-"}}, breaksGreedy(has));
}

void addSpeedups(const ScenarioFacts& f, const Features& has, LawTable& table) {
    const double fraction = f.work > 0 ? std::min(1.0, secondsOf(f.span) / f.work) : 1;
    const std::vector<LawInput> inputs{
        {Message("f"), fraction, "-"}, {Message("p"), f.cores, "-"}, {Message("S(inf)"), laws::amdahlLimit(fraction), "-"}};
    const Message note = Message("f = critical path / work: the share no hardware can divide");
    // Both laws take f as a part beside which nothing runs. A run that overlaps it with other tasks beats them.
    const Message beside =
        f.cores > 1 && fraction < 1 - 1e-9 ? Message("Other tasks can run beside the critical path, so it is no serial part.") : Message();
    const LawTable::Sentences violated{&has.transfers, &has.heterogeneous, &has.failures, &has.stragglers, &has.speeds, &has.releases,
                                    &has.saves,     &has.delays,        &has.processes, &beside};
    table.add("amdahl", laws::amdahl(fraction, f.cores), inputs, violated, note);
    table.add("gustafson", laws::gustafson(fraction, f.cores), {{Message("s"), fraction, "-"}, {Message("p"), f.cores, "-"}},
              violated, note);
}

// Of the save points that the scenario has.
void addSavePoints(const SaveOutlook& s, LawTable& table) {
    const LawInput between{Message("M (system)"), s.mtbf, "s"}, job{Message("t"), s.work, "s"}, cost{Message("d"), s.cost, "s"},
        restart{Message("R"), s.restart, "s"};
    const LawInput down{Message("D"), s.down, "s"}, interval{Message("tau"), s.interval, "s"};
    const Message shape =
        s.uptime.name == "exponential" ? Message() : Message("The times between failures are %1.", {s.uptime.text()});
    const Message note = Message("d and R: stated cost and restart, and moving the state alone on link and disk");
    const auto time = [&](std::string_view id, double every, std::vector<LawInput> inputs) {
        const double expected = s.expected(every);
        table.add(id, expected, std::move(inputs), {&s.approximate},
                  std::isfinite(expected) ? Message("D = time until a restart can begin") : Message("the job is not expected to end"));
    };
    table.add("system-mtbf", s.mtbf, {{Message("failing nodes"), static_cast<double>(s.nodes), "-"}}, {},
              Message("of the nodes whose crash loses the work"));
    table.add("no-failure", std::exp(-s.work / s.mtbf), {between, job}, {&shape});
    time("no-checkpoint", 0, {between, job, restart, down});
    time("checkpoint-time", s.interval, {interval, cost, between, job, restart, down});
    table.add("young", s.young, {cost, between}, {&shape}, note);
    table.add("daly", s.daly, {cost, between}, {&shape}, note);
    const double exact = laws::exactInterval(s.cost, s.mtbf);
    table.add("exact-interval", exact, {cost, between}, {&shape}, note);
    const double slowdown = laws::checkpointSlowdown(s.interval, s.cost, s.mtbf, s.restart);
    table.add("checkpoint-slowdown", slowdown, {interval, cost, between, restart}, {&shape},
              std::isfinite(slowdown) ? Message("at the interval in use")
                                      : Message("failures come so much faster than checkpoints that no work gets done"));
}

void addFailures(const ScenarioFacts& f, const Features& has, LawTable& table) {
    if (f.failingNodes == 0) return;
    const double mtbf = f.systemMtbf, time = lowerBound(f);
    const LawInput between{Message("M (system)"), mtbf, "s"}, job{Message("t"), time, "s"},
        restart{Message("R"), f.meanRepair, "s"};
    const Message lost("A failure does not end the job here: only the lost work is repeated.");
    table.add("system-mtbf", mtbf, {{Message("failing nodes"), static_cast<double>(f.failingNodes), "-"}}, {});
    table.add("no-failure", std::exp(-time / mtbf), {between, job}, {}, Message("t = max(critical path, area)"));
    const double restarted = laws::withoutCheckpoint(time, mtbf, f.meanRepair);
    table.add("no-checkpoint", restarted, {between, job, restart}, {&lost},
              std::isfinite(restarted) ? Message("t = max(critical path, area); R = mean repair time")
                                       : Message("failures come so much faster than the job that it never ends"));
    const double moved = secondsOf(f.transferTotal) / static_cast<double>(std::max<std::size_t>(1, f.workers));
    const double cost = moved > 0 && std::isfinite(moved) ? moved : 1;
    const Message none = has.saves.empty() ? Message("No checkpoints are taken in this scenario.") : has.saves;
    const Message note = moved > 0 ? Message("checkpoint cost d = every worker moves its share of all outputs once")
                                   : Message("checkpoint cost d = 1 s, assumed: nothing moves in this scenario");
    const std::vector<LawInput> inputs{{Message("d"), cost, "s"}, between};
    const double exact = laws::exactInterval(cost, mtbf);
    table.add("young", laws::youngInterval(cost, mtbf), inputs, {&none}, note);
    table.add("daly", laws::dalyInterval(cost, mtbf), inputs, {&none}, note);
    table.add("exact-interval", exact, inputs, {&none}, note);
    const double slowdown = laws::checkpointSlowdown(exact, cost, mtbf, f.meanRepair);
    table.add(
        "checkpoint-slowdown", slowdown, {{Message("tau"), exact, "s"}, {Message("d"), cost, "s"}, between, restart}, {&none},
        std::isfinite(slowdown) ? note : Message("repairs take so much longer than the time between failures that no work gets done"));
}

}  // namespace

std::vector<LawValue> scenarioLaws(const Scenario& scenario) {
    const ScenarioFacts facts = measureScenario(scenario);
    const Features has = describe(scenario, facts);
    LawTable table;
    addBounds(facts, has, table);
    addTaskTotals(facts, has, table);
    addItemTotals(facts, has, table);
    addSpeedups(facts, has, table);
    callEach(coreFeatures(), &CoreFeature::addLaws, scenario, has, table);
    if (const std::optional<SaveOutlook> saving = saveOutlook(scenario))
        addSavePoints(*saving, table);
    else
        addFailures(facts, has, table);
    return table.take();
}

FormulaMakespan formulaMakespan(const Scenario& scenario) {
    const ScenarioFacts facts = measureScenario(scenario);
    return {serialTotal(facts), laws::taskTotals(facts.compute, facts.transfer, secondsOf(facts.reduce)).privateLinks,
            lowerBound(facts)};
}

}  // namespace loom
