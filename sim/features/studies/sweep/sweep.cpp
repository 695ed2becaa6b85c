#include "sim/features/studies/sweep/sweep.h"

#include <algorithm>
#include <cmath>
#include <exception>
#include <iterator>
#include <limits>
#include <memory>
#include <string>
#include <utility>

#include "core/base/hash.h"
#include "core/base/ranges.h"
#include "core/base/statistics.h"
#include "core/features/schedulers/rented/deadline_report.h"
#include "core/scenario/failures/attempts_file.h"
#include "core/scenario/managed_nodes.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/workload/shapes_in_use.h"
#include "core/schedule/own_schedulers.h"
#include "core/systems/system.h"
#include "sim/extension/sim_feature.h"
#include "sim/features/studies/farm/run_farm.h"
#include "sim/parallel/threads.h"
#include "sim/session/measured_run.h"
#include "sim/features/studies/sweep/grid.h"
#include "sim/features/studies/sweep/run_slot.h"

namespace loom {

namespace {

std::uint64_t keyOfFigure(const std::string& program, const Figure& figure) {
    Hasher hasher;
    hasher.add(program + '.' + figure.name);
    return hasher.value();
}

// The same for every seed of a point. Of the bill it leaves out what alone would need more records of every seed.
std::vector<std::string> measuresToSweep(const SweepPlan& plan, const Scenario& scenario) {
    std::vector<std::string> names = plan.measures;
    const auto add = [&](const std::string& name) {
        if (ranges::find(names, name) == names.end()) names.emplace_back(name);
    };
    const bool hasJobs = statesJobFacts(*scenario.graph) || schedulersText(scenario.file).find("preempt") != std::string::npos;
    Listing<SweptMetrics> groups({{hasJobs, {"missedDeadlines", "killedJobs", "preemptions"}},
                                  {limitsAttempts(scenario.file), {"successRate", "goodput", "amplification"}},
                                  {!scenario.file.failures.corruption.empty(), {"wrongResults"}}});
    callEach(simFeatures(), &SimFeature::addSweptMetrics, scenario, groups);
    for (const SweptMetrics& group : groups.ordered([](const SweptMetrics& each) { return each.names.back(); }))
        if (group.matter) std::ranges::for_each(group.names, add);
    if (!ranges::all_of(plan.schedulers, namesBuiltInScheduler) && scenario.work.isQueue()) add("rejectedJobs");
    for (const std::string& name : keyMeasures(scenario)) add(name);
    if (isBilled(scenario)) {
        const RecordDetail least = detailForBill(scenario);
        for (const MeasureDef& each : measureTable())
            if (each.listing == MeasureListing::forBills && detailToMeasure(scenario, each.name) == least) add(each.name);
    }
    if (scenario.report.cluster && scenario.system == nullptr)
        for (const char* name : {"mean(wait)", "p95(wait)"}) add(name);
    if (plan.rankBy != "makespan") add(plan.rankBy);
    return names;
}

// Figures of programs and workloads are known only to a run.
Status checkSweptMeasures(const SweepPlan& plan) {
    for (const std::string& name : plan.measures)
        if (const Status known = checkMeasureName(*plan.base, name); !known) return failureAt("measure", known.error().cause);
    return Done{};
}

// One sweep's share of the work.
struct PlanWork {
    const SweepPlan* plan;
    SweepGrid grid;
    std::size_t firstRun;         // in the order of all runs
    std::vector<RunSlot> slots;   // by run
    std::vector<SweepRow> rows;   // by point; written by whoever does its first seed
};

// The runs of all sweeps, numbered through.
struct SharedWork {
    std::vector<PlanWork> plans;
    std::size_t runs = 0;

    // Its sweep, and its number there.
    std::pair<PlanWork&, std::size_t> find(std::size_t run) {
        PlanWork& work = *std::prev(ranges::upper_bound(plans, run, {}, &PlanWork::firstRun));
        return {work, run - work.firstRun};
    }
};

// Of one thread. Keeps its last scenario, so that the next shares what does not vary.
class SweepWorker {
public:
    SweepWorker(SharedWork& shared, const Progress& progress) : shared_(&shared) {
        control_.progress.isPartOf(progress);
        control_.wantsPictures = false;
    }

    bool run(std::size_t number) {
        const auto [work, run] = shared_->find(number);
        if (work_ != &work) last_ = work.plan->base;
        work_ = &work;
        RunSlot& slot = work.slots[run];
        const std::size_t points = work.rows.size();
        try {
            runPoint(run % points, static_cast<std::uint32_t>(run / points), slot);
        } catch (const std::exception& problem) {
            fail(slot, outOfResources(problem).message());
            slot.lasting = false;
        }
        return slot.done;
    }

private:
    static void fail(RunSlot& slot, Message why) {
        slot.failure = std::move(why);
        slot.done = true;
    }

    void runPoint(std::size_t point, std::uint32_t repetition, RunSlot& slot) {
        SweepRow row = work_->grid.row(point);
        Result<ScenarioFile> file = work_->grid.file(row, repetition);
        row.schedulers = file ? schedulersText(*file) : row.scheduler.text();
        if (file) {
            row.scheduler = file->scheduler;
            row.network = file->network;
        }
        simulateOne(file, repetition == 0, row, slot);
        if (repetition == 0) work_->rows[point] = std::move(row);
    }

    void simulateOne(Result<ScenarioFile>& file, bool first, SweepRow& row, RunSlot& slot) {
        if (!file) return fail(slot, file.error().message());
        Result<ScenarioPtr> scenario = resolveScenario(std::move(*file), *last_);
        if (!scenario) return fail(slot, scenario.error().message());
        last_ = *scenario;
        row.nodes = static_cast<int>(serverCount(*last_));
        RecordDetail later = totalsFallShort_ || shapesInUse(*last_).any() ? RecordDetail::tasks : RecordDetail::none;
        const std::vector<std::string> measures = measuresToSweep(*work_->plan, *last_);
        for (const std::string& name : measures) later = std::min(later, detailToMeasure(*last_, name));
        const Result<MeasuredRun> run = simulateWithUtilisation(first ? RecordDetail::full : later, baselineFor(measures));
        if (!run) return fail(slot, run.error().message());
        const Run& finished = *run->run;
        if (finished.outcome == Outcome::cancelled) return;
        slot.makespan = finished.totals.lastCommit.seconds();
        const Metrics& metrics = run->measures.metrics();
        if (const auto& responses = run->measures.responses()) {
            row.meanResponse = responses->mean;
            row.p99Response = responses->p99;
        }
        row.planned = plannedSeconds(finished).value_or(SweepRow::kNone);
        for (std::size_t i = 0; i < std::size(kAveragedTimes); ++i) slot.times[i] = row.*kAveragedTimes[i];
        slot.lowerBound = std::max(metrics.criticalPathSeconds, metrics.areaBound);
        for (std::size_t i = 0; i < std::size(kAveraged); ++i) slot.averaged[i] = metrics.*kAveraged[i];
        slot.cpuSeconds = finished.cpuSeconds;
        row.shapes = shapeFigures(finished, metrics);
        for (const ShapeFigure& each : row.shapes) slot.figures.push_back({0, each.value});
        for (std::size_t p = 0; p < finished.figures.size(); ++p)
            for (const Figure& each : finished.figures[p]) slot.figures.push_back({keyOfFigure(finished.scenario->population->programs[p].name, each), each.value});
        readMeasures(run->measures, measures, row, slot);
        if (!finished.complete()) slot.failure = finished.failure;
        slot.done = true;
        if (!first) return;
        row.least = leastMakespanOf(finished, metrics);
        row.records = finished.trace->size();
        row.fingerprint = fingerprint(*finished.trace);
        row.metrics = metrics;
        row.metrics.nodeUtilisation = std::vector<double>();
        for (std::size_t p = 0; p < finished.figures.size(); ++p)
            for (const Figure& each : finished.figures[p]) {
                const ProgramInstance& of = finished.scenario->population->programs[p];
                row.figures.push_back({of.name, each, declarationOf(of.program->words.figures, each.name).symbol()});
            }
    }

    // Every row has the utilisation. Whether a run without records gives it shows only when that run has ended.
    Result<MeasuredRun> simulateWithUtilisation(RecordDetail detail, Baseline baseline) {
        Result<MeasuredRun> run = simulateMeasured(last_, control_, detail, baseline);
        if (!run || run->measures.value("utilisation")) return run;
        totalsFallShort_ = true;
        return simulateMeasured(last_, control_, RecordDetail::tasks, baseline);
    }

    static void readMeasures(const RunMeasures& run, const std::vector<std::string>& names, SweepRow& row, RunSlot& slot) {
        for (const std::string& name : names) {
            const Result<MeasureValue> value = run.value(name);
            slot.measures.push_back(value ? value->value : SweepRow::kNone);
            row.measures.push_back({name, value ? value->unit : MeasureUnit::number, slot.measures.back(), 0,
                                    value ? std::string() : value.error().cause.english(),
                                    currencyOfMeasure(*run.run().scenario, name)});
        }
        row.currency = currencyOf(*run.run().scenario);
        row.example = usesExamples(*run.run().scenario);
    }

    SharedWork* shared_;
    PlanWork* work_ = nullptr;
    ScenarioPtr last_;
    RunControl control_;
    bool totalsFallShort_ = false;  // a run without records had to be repeated with them
};

// Over the seeds of a point that have a makespan in its row.
void average(const PlanWork& work, std::size_t point, SweepRow& row) {
    const std::size_t seeds = row.makespans.size();
    if (seeds < 2) return;
    std::vector<double> values(seeds);
    for (std::size_t k = 0; k < std::size(kAveraged); ++k) {
        for (std::size_t seed = 0; seed < seeds; ++seed) values[seed] = work.slots[point + seed * work.rows.size()].averaged[k];
        row.metrics.*kAveraged[k] = mean(values);
    }
    for (std::size_t k = 0; k < std::size(kAveragedTimes); ++k) {
        for (std::size_t seed = 0; seed < seeds; ++seed) values[seed] = work.slots[point + seed * work.rows.size()].times[k];
        row.*kAveragedTimes[k] = mean(values);
    }
    for (std::size_t k = 0; k < row.shapes.size(); ++k) {
        for (std::size_t seed = 0; seed < seeds; ++seed) values[seed] = work.slots[point + seed * work.rows.size()].figureAt(k);
        row.shapes[k].value = mean(values);
    }
    for (std::size_t k = 0; k < row.measures.size(); ++k) {
        for (std::size_t seed = 0; seed < seeds; ++seed) values[seed] = work.slots[point + seed * work.rows.size()].measureAt(k);
        if (ranges::count(values, values.front()) == std::ssize(values)) continue;  // a mean of equals may round
        row.measures[k].mean = mean(values);
        row.measures[k].half95 = halfWidth95(values);
    }
    for (ProgramFigure& each : row.figures) {
        const std::uint64_t key = keyOfFigure(each.program, each.figure);
        values.clear();
        for (std::size_t seed = 0; seed < seeds; ++seed)
            for (const KeyedValue& found : work.slots[point + seed * work.rows.size()].figures)
                if (found.key == key) values.push_back(found.value);
        each.figure.value = mean(values);
    }
}

// The metrics that count failed runs are means over all `seeds` that have a value.
void averageWithFailedRuns(const PlanWork& work, std::size_t point, std::size_t seeds, SweepRow& row) {
    for (std::size_t k = 0; k < row.measures.size(); ++k) {
        SweptMeasure& measure = row.measures[k];
        if (const MeasureDef* declared = findMeasure(measure.name); declared == nullptr || !declared->countsFailedRuns) continue;
        std::vector<double> values;
        for (std::size_t seed = 0; seed < seeds; ++seed)
            if (const std::vector<double>& all = work.slots[point + seed * work.rows.size()].measures; k < all.size() && !std::isnan(all[k]))
                values.push_back(all[k]);
        if (values.empty()) continue;
        const bool alike = ranges::count(values, values.front()) == std::ssize(values);
        measure.mean = alike ? values.front() : mean(values);
        measure.half95 = alike ? 0 : halfWidth95(values);
        measure.lack.clear();
    }
}

SweepResult collect(PlanWork& work) {
    SweepResult result;
    result.points = work.rows.size();
    for (std::size_t point = 0; point < result.points; ++point) {
        SweepRow& row = work.rows[point];
        std::size_t done = 0;
        for (std::size_t i = point; i < work.slots.size() && work.slots[i].done; i += result.points, ++done) {
            RunSlot& slot = work.slots[i];
            row.cpuSeconds += slot.cpuSeconds;
            row.everyMakespan.push_back(slot.failure.empty() ? slot.makespan : std::numeric_limits<double>::infinity());
            if (row.failure.empty()) row.failure = std::move(slot.failure);
            if (!row.failure.empty()) continue;
            row.makespans.push_back(slot.makespan);
            row.lowerBounds.push_back(slot.lowerBound);
            for (std::size_t k = 0; k < row.measures.size(); ++k) row.measures[k].values.push_back(slot.measureAt(k));
        }
        average(work, point, row);
        for (SweptMeasure& each : row.measures)
            if (row.makespans.empty()) each.mean = SweepRow::kNone;
        averageWithFailedRuns(work, point, done, row);
        // What nobody asked for goes where there is none, such as money without prices. A run that failed is not cheap.
        const auto unasked = row.measures.begin() + std::min(std::ssize(row.measures), std::ssize(work.plan->measures));
        row.measures.erase(std::remove_if(unasked, row.measures.end(), [&](const SweptMeasure& each) { return !each.lack.empty() && each.name != work.plan->rankBy; }), row.measures.end());
        result.cancelled |= done < work.plan->repeat;
        if (done > 0) result.rows.push_back(std::move(row));
    }
    return result;
}

FarmedRuns farmedRunsOf(SharedWork& shared, const Progress& progress) {
    const auto firstRow = [](PlanWork& work, std::size_t run) { return run < work.rows.size() ? &work.rows[run] : nullptr; };
    return {.count = shared.runs,
            .simulator = [&]() -> RunSimulator {
                return [worker = std::make_shared<SweepWorker>(shared, progress)](std::size_t run) { return worker->run(run); };
            },
            .name = [&](std::size_t number) {
                const auto [work, run] = shared.find(number);
                return RunName{work.grid.name(run % work.rows.size()), run / work.rows.size()};
            },
            .pack = [&shared, firstRow](std::size_t number) {
                const auto [work, run] = shared.find(number);
                return packSweptRun(work.slots[run], firstRow(work, run));
            },
            .unpack = [&shared, firstRow](std::size_t number, std::string_view bytes) {
                const auto [work, run] = shared.find(number);
                return unpackSweptRun(bytes, work.slots[run], firstRow(work, run));
            }};
}

}  // namespace

std::vector<double> rankedValues(const SweepPlan& plan, const SweepRow& row) {
    const auto found = ranges::find(row.measures, plan.rankBy, &SweptMeasure::name);
    if (found == row.measures.end()) return row.makespans;
    return {found->values.begin(), ranges::find_if(found->values, [](double value) { return !std::isfinite(value); })};
}

std::vector<double> constraintsMetBySeed(const SweepRow& row) {
    const auto found = ranges::find(row.measures, kConstraintsMetric, &SweptMeasure::name);
    return found == row.measures.end() || ranges::all_of(found->values, [](double each) { return std::isnan(each); })
               ? std::vector<double>()
               : found->values;
}

Result<SweepResult> sweep(const SweepPlan& plan, unsigned threads, Progress& progress) {
    Result<std::vector<SweepResult>> results = sweep(std::span(&plan, 1), threads, progress);
    if (!results) return results.error();
    return std::move(results->front());
}

Result<std::vector<SweepResult>> sweep(std::span<const SweepPlan> plans, unsigned threads, Progress& progress) {
    RunFarm farm({.threads = threads});
    return sweep(plans, farm, progress);
}

Result<std::vector<SweepResult>> sweep(std::span<const SweepPlan> plans, RunFarm& farm, Progress& progress) {
    SharedWork work;
    for (const SweepPlan& plan : plans) {
        if (const Status known = checkSweptMeasures(plan); !known) return known.error();
        Result<SweepGrid> grid = SweepGrid::of(plan, progress);
        if (!grid) return grid.error();
        const std::size_t runs = grid->runs(), points = grid->points();
        work.plans.push_back({&plan, std::move(*grid), work.runs, std::vector<RunSlot>(runs), std::vector<SweepRow>(points)});
        work.runs += runs;
    }
    if (const Status status = farm.run(farmedRunsOf(work, progress), progress); !status) return status.error();
    std::vector<SweepResult> results;
    for (PlanWork& one : work.plans) results.push_back(collect(one));
    return results;
}

}  // namespace loom
