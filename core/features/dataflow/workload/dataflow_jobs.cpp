// The text forms of dataflows. Costs are flop for each byte: at 10 a core of 1 Gflop/s gets through 100 MB/s.
#include <algorithm>
#include <cmath>
#include <string>
#include <utility>
#include <vector>

#include "core/base/ranges.h"
#include "core/features/dataflow/model/dataflow.h"
#include "core/features/dataflow/model/explicit_graph.h"
#include "core/features/dataflow/workload/dataflow_fields.h"
#include "core/workloads/generator.h"

namespace loom {
namespace {

constexpr double kBytesOfReduce = 250e6;  // as in the sort of Dean and Ghemawat: 4000 reduces for a terabyte
const std::vector<std::string> kCacheChoices{"none", "memory", "disk", "memory-and-disk"};  // by CacheLevel

using ParamList = std::vector<ParamDef>;

ParamList joinedParams(std::initializer_list<ParamList> lists) {
    ParamList all;
    for (const ParamList& list : lists) all.insert(all.end(), list.begin(), list.end());
    return all;
}

ParamDef costParam(std::string_view name, std::string_view value, std::string_view help) {
    return numberParam(name, value, 0, 1e9, help);
}

ParamDef splitParam() { return quantityParam("split", "128 MiB", Dimension::bytes, 1, 1e15, "input bytes of a map"); }

ParamList inputParams() {
    return {quantityParam("bytes", "1 GB", Dimension::bytes, 0, 1e18, "size of the input"), splitParam(),
            integerParam("maps", "", 1, kMostTasks, "map tasks, in place of the split; unset: one a split")};
}

ParamList skewParams() {
    return {numberParam("skew", "0", 0, 10, "Zipf exponent of the bytes and work of the reduces; 0 = even"),
            numberParam("hot", "0", 0, 1, "share of all bytes and reduce work that the first reduce gets at least"),
            textParam("weights", "", "what each reduce gets, such as 7:1:1:1, in place of skew and hot")};
}

ParamList reduceParams(const char* reduces) {
    return joinedParams(
        {{integerParam("reduces", reduces, 1, kMostTasks, "reduce tasks; unset: one for every 250 MB of the shuffle")},
         skewParams(),
         {integerParam("replicas", "", 1, 512, "replicas of the output; unset: the system's default")}});
}

ParamList costParams(const char* map, const char* reduce) {
    return {costParam("map-cost", map, "work of a map for each byte it reads, flop"),
            costParam("reduce-cost", reduce, "work of a reduce for each byte it fetches, flop")};
}

std::uint32_t countOrZero(const Params& params, const char* name) {
    return params.has(name) ? static_cast<std::uint32_t>(params.integer(name)) : 0;
}

DatasetSpec storedInput(std::string name, double bytes, const Params& params, std::uint32_t maps) {
    return {.name = std::move(name), .partitions = maps, .bytes = bytes, .split = params.number("split")};
}

// The reduces of a shuffle of so many bytes, without their parents.
Result<DatasetSpec> skewedReduces(std::string name, const Params& params, double shuffled) {
    DatasetSpec reduce{.name = std::move(name), .partitions = countOrZero(params, "reduces")};
    reduce.skew = {params.number("skew"), params.number("hot")};
    const std::string& text = params.text("weights");
    for (std::size_t at = 0; !text.empty() && at <= text.size();) {
        const std::size_t end = std::min(text.find(':', at), text.size());
        const Result<double> weight = parseQuantity(std::string_view(text).substr(at, end - at), Dimension::number);
        if (!weight || *weight > 1e18) return failure("weights: expected numbers with ':' between them, such as 7:1:1:1");
        reduce.skew.weights.push_back(*weight);
        at = end + 1;
    }
    if (reduce.partitions == 0 && reduce.skew.weights.empty())
        reduce.partitions = static_cast<std::uint32_t>(std::clamp(std::ceil(shuffled / kBytesOfReduce), 1.0, kMostTasks));
    return reduce;
}

Result<DataflowSpec> mapThenReduce(const Params& params, double selectivity, double combiner, double combineCost) {
    const double bytes = params.number("bytes");
    Result<DatasetSpec> reduce = skewedReduces("reduce", params, bytes * selectivity * combiner);
    if (!reduce) return reduce.error();
    reduce->from = {{1, DependencyKind::wide, combiner, combiner < 1 ? combineCost : 0}};
    reduce->workPerByte = params.number("reduce-cost");
    const DatasetSpec map{.name = "map", .from = {{0}}, .selectivity = selectivity, .workPerByte = params.number("map-cost")};
    return DataflowSpec{.datasets = {storedInput("input", bytes, params, countOrZero(params, "maps")), map, std::move(*reduce)},
                        .actions = {{.dataset = 2, .replicas = countOrZero(params, "replicas")}}};
}

Result<DataflowSpec> describeSort(const Params& params) { return mapThenReduce(params, 1, 1, 0); }
Result<DataflowSpec> describeGrep(const Params& params) { return mapThenReduce(params, params.number("selectivity"), 1, 0); }
Result<DataflowSpec> describeWordCount(const Params& params) {
    return mapThenReduce(params, params.number("selectivity"), params.number("combiner"), params.number("combine-cost"));
}

Result<DataflowSpec> describeJoin(const Params& params) {
    const double left = params.number("left"), right = params.number("right");
    Result<DatasetSpec> join = skewedReduces("join", params, left + right);
    if (!join) return join.error();
    join->from = {{0, DependencyKind::wide}, {1, DependencyKind::wide}};
    if (params.text("strategy") == "broadcast") *join = {.name = "join", .from = {{0}, {1, DependencyKind::broadcast}}};
    join->bytes = (left + right) * params.number("selectivity");
    join->workPerByte = params.number("reduce-cost");
    DataflowSpec spec{
        .datasets = {storedInput("left", left, params, 0), storedInput("right", right, params, 0), std::move(*join)},
        .actions = {{.dataset = 2, .replicas = countOrZero(params, "replicas")}}};
    spec.datasets[0].workPerByte = spec.datasets[1].workPerByte = params.number("map-cost");
    return spec;
}

// Every iteration is a job: each partition makes a partial model, one reduce adds them up, and the next iteration gets the sum.
Result<DataflowSpec> describeIterate(const Params& params) {
    const double bytes = params.number("bytes"), model = params.number("model");
    const std::uint32_t maps = countOrZero(params, "maps");
    const double partitions = maps > 0 ? maps : std::max(1.0, std::ceil(bytes / params.number("split")));
    DatasetSpec points{.name = "points", .from = {{0}}, .workPerByte = params.number("parse-cost")};
    points.cache = static_cast<CacheLevel>(ranges::find(kCacheChoices, params.text("cache")) - kCacheChoices.begin());
    DataflowSpec spec{.datasets = {storedInput("input", bytes, params, maps), std::move(points)}};
    for (std::uint32_t i = 0; i < params.integer("iterations"); ++i) {
        const auto step = static_cast<std::uint32_t>(spec.datasets.size());
        const std::string number = std::to_string(i + 1);
        spec.datasets.push_back(
            {.name = "step" + number, .from = {{1}}, .bytes = partitions * model, .workPerByte = params.number("cost")});
        if (i > 0) spec.datasets.back().from.push_back({step - 1, DependencyKind::broadcast});
        spec.datasets.push_back(
            {.name = "model" + number, .from = {{step, DependencyKind::wide}}, .partitions = 1, .bytes = model});
        spec.actions.push_back({.name = "iteration " + number, .dataset = step + 1, .output = StageOutput::collect});
        if (i > 0) spec.actions.back().after = {i - 1};
    }
    return spec;
}

// Task p would rather run on np, as the builders of platforms name their nodes.
void placeOneANode(DatasetSpec& set) {
    constexpr std::uint32_t kMaxPlaced = 100'000;
    for (std::uint32_t p = 0; p < set.partitions && set.partitions <= kMaxPlaced; ++p)
        set.places.push_back({"n" + std::to_string(p)});
}

Result<DataflowSpec> describeShuffle(const Params& params) {
    const std::uint32_t maps = countOrZero(params, "maps");
    Result<DatasetSpec> reduce = skewedReduces("reduce", params, 0);
    if (!reduce) return reduce.error();
    if (!params.has("reduces"))
        reduce->partitions = reduce->skew.weights.empty() ? maps : static_cast<std::uint32_t>(reduce->skew.weights.size());
    reduce->work = params.number("work") * reduce->partitions;
    DataflowSpec spec{
        .datasets = {{.name = "map", .partitions = maps, .bytes = maps * params.number("output"), .generated = true}}};
    spec.datasets[0].work = params.number("work") * maps;
    placeOneANode(spec.datasets[0]);
    const auto rounds = static_cast<std::uint32_t>(params.integer("rounds"));
    if (const Status fits = withinLimits(static_cast<double>(rounds) * reduce->partitions, 0); !fits) return fits.error();
    placeOneANode(*reduce);
    for (std::uint32_t round = 0; round < rounds; ++round) {
        reduce->from = {{round, DependencyKind::wide}};
        if (rounds > 1) reduce->name = "reduce" + std::to_string(round + 1);
        spec.datasets.push_back(*reduce);
    }
    spec.actions = {{.dataset = rounds, .output = StageOutput::discard}};
    return spec;
}

template <Result<DataflowSpec> (*Describe)(const Params&)>
Result<SystemJob> buildDataflowJob(const std::string&, const Params& params, const JobSources&) {
    Result<DataflowSpec> spec = Describe(params);
    if (!spec) return spec.error();
    const bool hasOneReduce = spec->datasets.back().partitions == 1;
    const JobForm<Dataflow>::Made flow = makeDataflow(std::move(*spec));
    if (!flow) return failure("%select{|weights: }1%2", {flow.error().place.ends_with("weights"), flow.error().cause});
    SystemJob job = jobOfDataflow(JobForm<Dataflow>(*flow));
    for (const char* name : {"skew", "hot"})
        if (hasOneReduce && params.isGiven(name))
            job.warnings.push_back(
                Message("`%1` has no effect with %2=%3", {name, "reduces", 1}).tagged(MessageTag::unusedSetting));
    return job;
}

}  // namespace

std::vector<Generator> dataflowGenerators() {
    const char* paper = "Dean and Ghemawat, MapReduce, OSDI 2004";
    const auto selectivity = [](const char* value) {
        return numberParam("selectivity", value, 0, 1000, "bytes a map writes for each byte it reads");
    };
    const ParamList combining{
        selectivity("1.5"),
        numberParam("combiner", "0.1", 0, 1, "share of its output that is left when a map has combined it; 1 = no combiner"),
        costParam("combine-cost", "5", "work of combining for each byte, flop")};
    const ParamList sides{
        quantityParam("left", "1 GB", Dimension::bytes, 0, 1e18, "size of the large table"),
        quantityParam("right", "100 MB", Dimension::bytes, 0, 1e18, "size of the small table"), splitParam(),
        choiceParam("strategy", {"shuffle", "broadcast"}, "shuffle both tables, or send the small one to every node"),
        numberParam("selectivity", "1", 0, 1000, "bytes of the result for each byte of both tables")};
    const ParamList iterating{integerParam("iterations", "5", 1, 1000, "passes over the points, each a job"),
                              choiceParam("cache", "memory", kCacheChoices, "where the parsed points are kept"),
                              costParam("parse-cost", "40", "work of parsing for each byte, flop"),
                              costParam("cost", "4", "work of one pass for each byte, flop"),
                              bytesParam("model", "10 kB", "size of the centres or weights that every pass sends and gets")};
    const ParamList exchanging{
        integerParam("maps", "8", 1, kMostTasks, "map tasks; map k would rather run on node nk"),
        integerParam("reduces", "", 1, kMostTasks, "reduce tasks, placed alike; unset: as many as maps or weights"),
        bytesParam("output", "1 GB", "bytes that a map makes"),
        integerParam("rounds", "1", 1, 1000, "shuffles, one after the other"),
        workParam("work", "0", "mean work of a task, flop")};
    return {
        {.entry = {"sort", "A dataflow that sorts a file: all bytes are read, shuffled and written", paper,
                   joinedParams({inputParams(), reduceParams(""), costParams("10", "20")})},
         .buildJob = buildDataflowJob<describeSort>},
        {.entry = {"grep", "A dataflow that scans a file for a rare pattern: next to nothing is shuffled", paper,
                   joinedParams({inputParams(), {selectivity("0.00001")}, reduceParams("1"), costParams("10", "10")})},
         .buildJob = buildDataflowJob<describeGrep>},
        {.entry = {"word-count", "A dataflow that counts the words of a file, with a combiner in every map", paper,
                   joinedParams({inputParams(), combining, reduceParams(""), costParams("40", "20")})},
         .buildJob = buildDataflowJob<describeWordCount>},
        {.entry = {"join", "A dataflow that joins two tables, by a shuffle or a broadcast", "",
                   joinedParams({sides, reduceParams(""), costParams("10", "20")})},
         .buildJob = buildDataflowJob<describeJoin>},
        {.entry = {"iterate", "A dataflow that passes over cached points again and again, as k-means and logistic regression do",
                   "Zaharia et al., Resilient Distributed Datasets, NSDI 2012", joinedParams({inputParams(), iterating})},
         .buildJob = buildDataflowJob<describeIterate>},
        {.entry = {"shuffle", "A dataflow that is a shuffle alone: nothing is read or stored", "",
                   joinedParams({exchanging, skewParams()})},
         .buildJob = buildDataflowJob<describeShuffle>}};
}

}  // namespace loom
