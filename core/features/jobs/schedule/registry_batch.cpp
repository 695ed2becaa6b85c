#include <utility>

#include "core/base/function.h"
#include "core/base/ranges.h"
#include "core/features/jobs/schedule/batch_options.h"
#include "core/io/archive/run_schema.h"
#include "core/schedule/batch/batch_rules.h"
#include "core/schedule/registry_row.h"

namespace loom {

namespace {

// In the order of the enumerations.
const std::vector<std::string> kOrderWords{"arrival", "shortest", "longest",  "narrowest",
                                           "widest",  "deadline", "priority", "expansion"};
const std::vector<std::string> kEstimateWords{"stated", "exact", "rounded", "random"};
const std::vector<std::string> kBackfillWords{"none", "easy-count", "easy-machines", "conservative-count",
                                              "conservative-machines"};

template <class Enum>
Enum chosenAmong(const std::vector<std::string>& words, const std::string& word) {
    return static_cast<Enum>(ranges::find(words, word) - words.begin());
}

ParamDef jobOrderParam() {
    return choiceParam("order", kOrderWords,
                       "order of the queue: by arrival, estimate, cores, earliest deadline, the job's own priority, or the "
                       "greatest (wait + estimate) / estimate")
        .choicesSince(kWithSites, {"expansion"});
}
ParamDef preemptParam() {
    return booleanParam("preempt", false, "the first job preempts running jobs of lower priority, which are requeued");
}
ParamDef depthParam() {
    return integerParam("depth", "500", 1, 1e9, "maximum number of jobs that hold a reservation, as Slurm's bf_max_job_test");
}

// Slurm's names are PriorityWeightAge, PriorityWeightJobSize, PriorityWeightFairshare, PriorityFavorSmall, PriorityMaxAge,
// PriorityDecayHalfLife and PriorityCalcPeriod; the last four have its defaults (slurm.conf(5)).
std::vector<ParamDef> multifactorParams() {
    return {numberParam("age", "1000", 0, 1e12, "weight of the time that a job has waited"),
            numberParam("size", "1000", 0, 1e12, "weight of the part of the cluster that a job needs"),
            numberParam("share", "10000", 0, 1e12, "weight of how little its user has run, against their share"),
            booleanParam("small", false, "the size factor favours small jobs instead of large ones"),
            timeOf("max-age", "7 d", 1e-3, 1e9, "waiting time after which the age counts in full"),
            timeOf("half-life", "7 d", 1e-3, 1e9, "half-life of past usage"),
            timeOf("period", "5 min", 1e-3, 1e9, "time between two computations of all priorities"),
            choiceParam("fairshare", {"classic", "tree"},
                        "the algorithm of fair share; tree is Fair Tree, the default of Slurm since 19.05")
                .since(kWithSites),
            choiceParam("backfill", "easy-count", kBackfillWords, "the kind of backfilling"),
            preemptParam(),
            depthParam()};
}

BatchOptions multifactorOptions(const Params& p) {
    return {.backfill = chosenAmong<Backfill>(kBackfillWords, p.text("backfill")),
            .order = JobOrder::multifactor,
            .weights = {p.number("age"), p.number("size"), p.number("share"), p.boolean("small"), p.number("max-age"),
                        p.number("half-life"), p.number("period"), p.text("fairshare") == "tree"},
            .preempts = p.boolean("preempt"),
            .depth = static_cast<std::size_t>(p.integer("depth"))};
}

Result<SchedulerPtr> makeBatch(BatchOptions options, const Params& p) {
    constexpr double kUsualOverestimate = 5;  // the f of the f-model
    options.estimates = chosenAmong<Estimates>(kEstimateWords, p.text("estimates"));
    options.factor = p.has("factor") ? p.number("factor") : options.estimates == Estimates::random ? kUsualOverestimate : 1;
    options.kills = p.text("overrun") == "kill";
    if (options.backfill < Backfill::conservativeCount) return makeEasy(options);
    if (options.preempts) return failure("conservative backfilling promises every job its start, and cannot preempt");
    return makeConservative(options);
}

SchedulerRow batchRow(RegistryEntry entry, Function<BatchOptions(const Params&)> optionsOf) {
    if (entry.savedFormat == 0) entry.savedFormat = kWithJobs;
    entry.params.push_back(choiceParam("estimates", kEstimateWords,
                                       "runtime estimates: as jobs state them, else exact; the run time; that rounded up as "
                                       "users do; or that times a number drawn between 1 and the factor"));
    entry.params.push_back(
        numberParam("factor", "", 1, 1e6, "factor by which runtimes are overestimated; 5 for random ones, else 1"));
    entry.params.push_back(choiceParam("overrun", {"kill", "allow"}, "what happens to a job that exceeds its runtime estimate"));
    return {std::move(entry), [optionsOf = std::move(optionsOf)](const Params& p) { return makeBatch(optionsOf(p), p); }};
}

SchedulerRow easyRow(const char* name, const char* summary, const char* source, Backfill backfill) {
    std::vector<ParamDef> params{jobOrderParam(), preemptParam()};
    if (backfill != Backfill::none)
        params.push_back(booleanParam("reserve", true, "the first job has a reservation; without it, any job that fits may pass")
                             .since(kWithSites));
    return batchRow({name, summary, source, std::move(params)}, [backfill](const Params& p) {
        return BatchOptions{.backfill = backfill,
                            .order = chosenAmong<JobOrder>(kOrderWords, p.text("order")),
                            .preempts = p.boolean("preempt"),
                            .reserves = backfill == Backfill::none || p.boolean("reserve")};
    });
}

SchedulerRow conservativeRow(const char* name, const char* summary, Backfill backfill) {
    return batchRow({name, summary, "Mu'alem, Feitelson, IEEE TPDS 12(6), 2001", {jobOrderParam(), depthParam()}},
                    [backfill](const Params& p) {
                        return BatchOptions{.backfill = backfill,
                                            .order = chosenAmong<JobOrder>(kOrderWords, p.text("order")),
                                            .depth = static_cast<std::size_t>(p.integer("depth"))};
                    });
}

}  // namespace

void addBatchRows(std::vector<SchedulerRow>& rows) {
    rows.push_back(easyRow("fcfs", "batch: first come first served; no job passes another",
                           "Schwiegelshohn, Yahyapour, SODA 1998", Backfill::none));
    rows.push_back(easyRow("easy-count",
                           "batch: EASY backfilling; jobs may pass the first one if they leave it enough cores in time",
                           "Lifka, JSSPP 1995", Backfill::easyCount));
    rows.push_back(easyRow("easy-machines", "batch: EASY backfilling as in Batsim; the first job reserves particular machines",
                           "Dutot, Mercier, Poquet, Richard, JSSPP 2016", Backfill::easyMachines));
    rows.push_back(conservativeRow("conservative-count", "batch: conservative backfilling; every job reserves a number of cores",
                                   Backfill::conservativeCount));
    rows.push_back(conservativeRow("conservative-machines",
                                   "batch: conservative backfilling; every job reserves particular machines",
                                   Backfill::conservativeMachines));
    rows.push_back(
        batchRow({"sjf", "batch: the shortest estimate first; no job passes it", "Smith, Naval Res. Logist. Q. 3, 1956", {}},
                 [](const Params&) { return BatchOptions{.order = JobOrder::shortest}; }));
    rows.push_back(batchRow({"multifactor", "batch: priorities from age, size and fair share as in Slurm, with backfilling",
                             "Yoo, Jette, Grondona, JSSPP 2003; Slurm's multifactor priority plugin", multifactorParams()},
                            multifactorOptions));
    rows.push_back(
        batchRow({"kube-scheduler",
                  "batch: Kubernetes; pods that fit start by priority, on the node with the best score",
                  "Kubernetes, pkg/scheduler/framework/plugins/noderesources",
                  {choiceParam("scoring", {"least-allocated", "most-allocated"}, "spread the pods over the nodes, or pack them"),
                   preemptParam()},
                  kWithSites},
                 [](const Params& p) {
                     return BatchOptions{.backfill = Backfill::easyCount,
                                         .order = JobOrder::priority,
                                         .preempts = p.boolean("preempt"),
                                         .reserves = false,
                                         .scoring = p.text("scoring") == "most-allocated" ? NodeScoring::mostAllocated
                                                                                          : NodeScoring::leastAllocated};
                 }));
}

}  // namespace loom
