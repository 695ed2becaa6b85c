#include <utility>

#include "core/extension/core_feature.h"
#include "core/schedule/registry_row.h"

namespace loom {

ParamDef timeOf(std::string_view name, std::string_view value, double low, double high, std::string_view help) {
    return quantityParam(name, value, Dimension::time, low, high, help);
}

namespace {

std::vector<SchedulerRow> baseRows() {
    return {
        {{"fifo",
          "online: ready tasks in queue order to the lowest-numbered idle node",
          "",
          {booleanParam("blocking", false, "a task that fits no idle node holds back those behind it")}},
         [](const Params& p) { return makeFifo(p.boolean("blocking")); }},
        {{"list",
          "online: the ready task of lowest index to the lowest-numbered idle node",
          "Graham, SIAM J. Appl. Math. 17(2), 1969",
          {booleanParam("blocking", false, "a task that fits no idle node holds back those behind it")}},
         [](const Params& p) { return makeList(p.boolean("blocking")); }},
        {{"round-robin", "task i on node i mod n, in index order on each node", "", {}},
         [](const Params&) { return makeRoundRobin(); }},
        {{"random", "a node drawn uniformly for each task, in ready order", "", {}}, [](const Params&) { return makeRandom(); }},
        {{"fastest-node", "everything on the fastest node: a baseline for other schedulers", "", {}},
         [](const Params&) { return makeFastestNode(); }},
        {{"heft",
          "tasks by decreasing upward rank, each to the node of earliest finish",
          "Topcuoglu, Hariri, Wu, IEEE TPDS 13(3), 2002",
          {choiceParam(
               "average", {"pairs", "bandwidth"},
               "mean transfer time. pairs: mean over pairs of nodes of latency + bytes / bandwidth; bandwidth: mean latency + "
               "bytes / mean bandwidth, as the paper has it. They differ where links do"),
           booleanParam("insertion", true, "use idle gaps between tasks already placed")}},
         [](const Params& p) {
             return makeHeft(p.text("average") == "pairs" ? Averaging::pairs : Averaging::bandwidth,
                             p.boolean("insertion") ? Fill::insertion : Fill::append);
         }},
    };
}

const std::vector<SchedulerRow>& table() {
    static const std::vector<SchedulerRow> all = [] {
        std::vector<SchedulerRow> rows = baseRows();
        addOnlineRows(rows);
        return collectItems(coreFeatures(), &CoreFeature::addSchedulers, std::move(rows), [](const SchedulerRow& row) { return row.entry.name; });
    }();
    return all;
}

}  // namespace

const std::vector<RegistryEntry>& schedulerRegistry() {
    static const std::vector<RegistryEntry> entries = [] {
        std::vector<RegistryEntry> list;
        for (const SchedulerRow& row : table()) list.push_back(row.entry);
        return list;
    }();
    return entries;
}

Result<std::unique_ptr<Scheduler>> makeScheduler(const Spec& spec) {
    const Result<const RegistryEntry*> entry = findEntry(schedulerRegistry(), spec.name, Message("scheduler"));
    if (!entry) return entry.error();
    const Result<Params> params = checkParams(spec, **entry);
    if (!params) return params.error();
    return table()[static_cast<std::size_t>(*entry - schedulerRegistry().data())].make(*params);
}

}  // namespace loom
