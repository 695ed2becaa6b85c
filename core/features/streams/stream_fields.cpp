#include "core/features/streams/stream_fields.h"

#include <nlohmann/json.hpp>
#include <utility>

#include "core/features/streams/stream_job.h"
#include "core/io/fields/fields.h"
#include "core/workloads/generator.h"

namespace loom {

namespace {

constexpr double kMaxStreamSeconds = 1e8, kMaxSourceRate = 1e10, kMaxKeySkew = 5;
constexpr std::uint32_t kMaxStreamKeys = 1'000'000'000;
constexpr JobDefaults kStreamJobDefaults{.system = "streaming"};

void describeSourceRateChange(Fields& f, SourceRateChange& change) {
    f.key("at", "when the rate changes").required().seconds(change.at, 0, kMaxStreamSeconds);
    f.key("factor", "multiplies the rate from then until the next change")
        .required()
        .quantity(change.factor, Dimension::number, 0, 1e6);
}

void describeStreamOperator(Fields& f, StreamOperatorSpec& op) {
    f.key("name", "name by which later operators refer to it in 'inputs'").required().notEmpty().text(op.name);
    f.key("inputs", "earlier operators, whose whole output it reads; default: the one before it").orOne().texts(op.inputs);
    f.key("rate", "events per second that arrive; it makes the operator a source")
        .quantity(op.rate, Dimension::number, 0, kMaxSourceRate);
    f.key("swing", "amplitude of a sine wave as a share of the rate, which is lowest at time 0").fraction(op.swing);
    f.key("period", "period of that wave").byDefault(kDefaultStreamPeriod).seconds(op.period, 1e-3, kMaxStreamSeconds);
    f.key("changes", "steps and bursts of the rate").objects("rateChange", op.changes, describeSourceRateChange);
    f.key("time", "service time of an event on a core of 1 Gflop/s; 1 us if neither this nor work is given")
        .seconds(op.time, 0, 1e6);
    f.key("work", "work per event, whose time is added").quantity(op.work, Dimension::work, 0, 1e18);
    f.key("parallelism", "subtasks; default: as many as the cores allow, or 1 under an autoscaler")
        .whole(op.parallelism, 1, kMaxStreamParallelism);
    f.key("selectivity", "events emitted for each event processed")
        .byDefault(1)
        .quantity(op.selectivity, Dimension::number, 1e-9, 1e6);
    f.key("keys", "number of keys by which events are partitioned; default: chained or round robin")
        .whole(op.keys, 1, kMaxStreamKeys);
    f.key("rebalance", "takes its events round robin, even where it could be chained to its input")
        .since(kWithSlotSharing)
        .mayHaveNoEffect("only operators of equal parallelism that share slots are chained")
        .boolean(op.rebalances);
    f.key("skew", "Zipf exponent of the keys' frequencies").quantity(op.skew, Dimension::number, 0, kMaxKeySkew);
    f.key("buffer", "events that may wait at each subtask").byDefault(kDefaultStreamBuffer).whole(op.buffer, 1, kMaxStreamKeys);
    f.key("size", "size of an emitted event on the network").quantity(op.size, Dimension::bytes, 0, 1e12);
    f.key("state", "what all its subtasks write at a checkpoint and read at a restart")
        .quantity(op.state, Dimension::bytes, 0, 1e15);
}

void describeStreamSpec(Fields& f, StreamSpec& spec) {
    f.about("a graph of stream operators");
    f.key("duration", "time for which events arrive").required().seconds(spec.duration, 1e-3, kMaxStreamSeconds);
    f.key("variability", "none: even arrivals and constant service times; exponential: every subtask is an M/M/1 queue")
        .choice(spec.isExponential, {"none", "exponential"});
    f.key("operators", "the operators, each after those that it reads")
        .required()
        .notEmpty()
        .atMost(200, Text("a stream job may have at most %1 operators"))
        .objects("streamOperator", spec.operators, describeStreamOperator);
}

Result<SystemJob> jobOfStream(const StreamSpec& spec) {
    const Result<std::shared_ptr<const StreamJob>> job = makeStreamJob(spec);
    if (!job) return job.error();
    return jobOfForm<StreamJob>(*job);
}

struct StreamDescription final : JobDescription {
    explicit StreamDescription(StreamSpec written) : spec(std::move(written)) {}

    [[nodiscard]] Json json() const override {
        return writeFields([&](Fields& f) { describeStreamSpec(f, const_cast<StreamSpec&>(spec)); });
    }
    [[nodiscard]] Result<SystemJob> build(const JobSources& /*sources*/) const override { return jobOfStream(spec); }
    [[nodiscard]] bool drawsFromSeed() const override { return false; }
    [[nodiscard]] JobDefaults defaults() const override { return kStreamJobDefaults; }

    StreamSpec spec;
};

Result<SystemJob> buildStreamPipeline(const std::string& /*name*/, const Params& params, const JobSources& /*sources*/) {
    StreamSpec spec{.duration = params.number("duration")};
    spec.operators = {{.name = "source",
                       .rate = params.number("rate"),
                       .swing = params.number("swing"),
                       .period = params.number("swing") > 0 ? spec.duration : kDefaultStreamPeriod},
                      {.name = "process",
                       .time = params.number("time"),
                       .parallelism = params.optionalCount("parallelism"),
                       .keys = params.count("keys"),
                       .skew = params.number("skew")},
                      {.name = "sink"}};
    return jobOfStream(spec);
}

}  // namespace

void describeStreamJob(Fields& f, JobPointer& job) {
    StreamSpec spec;
    describeStreamSpec(f, spec);
    if (f.reads()) job = std::make_shared<StreamDescription>(std::move(spec));
}

Generator streamGenerator() {
    return {.entry = {"stream",
                      "A stream of events through a source, a keyed operator and a sink",
                      "Carbone et al., IEEE Data Engineering Bulletin 2015",
                      {quantityParam("rate", "10000", Dimension::number, 1e-3, kMaxSourceRate, "mean events per second"),
                       quantityParam("duration", "1h", Dimension::time, 1e-3, kMaxStreamSeconds, "time for which events arrive"),
                       numberParam("swing", "0", 0, 1, "the rate rises and falls once, by this share of its mean"),
                       quantityParam("time", "100us", Dimension::time, 1e-9, 1e6,
                                     "service time of an event at the keyed operator, on a core of 1 Gflop/s"),
                       integerParam("parallelism", "", 1, kMaxStreamParallelism,
                                    "subtasks of the keyed operator; unset: as many as the cores allow"),
                       integerParam("keys", "100000", 1, kMaxStreamKeys, "number of keys by which events are partitioned"),
                       numberParam("skew", "0", 0, kMaxKeySkew, "Zipf exponent of the keys' frequencies")}},
            .buildJob = buildStreamPipeline,
            .defaults = kStreamJobDefaults};
}

}  // namespace loom
