// A graph of stream operators, and the rates and key distributions that follow from it.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/workloads/job_form_kind.h"

namespace loom {

inline constexpr std::uint32_t kMaxStreamParallelism = 4096, kDefaultStreamBuffer = 1000;
inline constexpr double kDefaultStreamPeriod = 86'400;  // s

// From `at` (s) on, a source's rate is multiplied by `factor`.
struct SourceRateChange {
    double at = 0, factor = 1;
};

// An operator as the user describes it. One with a rate is a source; one that nothing reads is a sink.
struct StreamOperatorSpec {
    std::string name;
    std::vector<std::string> inputs = {};
    std::optional<double> rate = {};  // events/s
    double swing = 0, period = kDefaultStreamPeriod;
    std::vector<SourceRateChange> changes = {};
    double time = 0, work = 0;  // s at the reference speed, and flop, per event
    std::optional<std::uint32_t> parallelism = {};
    double selectivity = 1;
    std::optional<std::uint32_t> keys = {};
    double skew = 0;
    std::uint32_t buffer = kDefaultStreamBuffer;  // events per subtask
    double size = 0;                              // B of an event that it emits
    double state = 0;                             // B of all subtasks together
    bool rebalances = false;                      // it is never chained to its input
};

struct StreamSpec {
    double duration = 0;         // s for which events arrive
    bool isExponential = false;  // the gaps between events and the service times are exponential, not constant
    std::vector<StreamOperatorSpec> operators = {};
};

// A source's rate in events/s up to the time `until` (s).
struct SourceRateStep {
    double until = 0, rate = 0;
};

struct StreamOperator : StreamOperatorSpec {
    std::vector<std::uint32_t> upstream = {}, downstream = {};
    std::vector<SourceRateStep> steps = {};  // the last has the rate 0 and never ends; empty unless it is a source
    std::vector<double> keyShares = {};      // the shares of the most frequent keys, descending
    std::vector<double> groupShares = {};    // by key group; empty unless its keys are hashed
    double meanRate = 0;                     // events/s that reach it if the job keeps up
    double yield = 1;                        // events that reach the sinks for each event that reaches it

    [[nodiscard]] bool isSource() const { return upstream.empty(); }
    // Seconds per event on a core of `speed` flop/s, on which a stated time takes `timeFactor` times as long.
    [[nodiscard]] double serviceTime(double speed, double timeFactor) const;
    // Sets `groupShares` as Flink's KeyGroupRangeAssignment does for the integer keys 0, 1, 2 and so on, in the order of their
    // rank.
    void hashKeys(std::uint32_t groups);
    // Each subtask's share of the events, unless the operator is chained. A subtask has a range of key groups; without those, the
    // key of rank k belongs to subtask k modulo their number.
    [[nodiscard]] std::vector<double> shares(std::size_t subtasks) const;
    // The s from the first event in a network buffer until it is full, if a channel gets the output of `eventRate` events/s.
    [[nodiscard]] double bufferFillTime(double eventRate) const;
};

using StreamParallelism = std::vector<std::uint32_t>;  // by operator

// How the system runs a job.
struct StreamExecution {
    bool sharesSlots = false;   // all operators form one slot sharing group; otherwise each forms its own
    double bufferTimeout = 0;   // s between two flushes of the network buffers
    bool ignoresSpeed = false;  // stated times hold on any core
};

struct StreamJob {
    static constexpr JobFormKind kForm{Text("a graph of stream operators"), Text("'stream'")};

    double duration = 0;
    bool isExponential = false;
    std::vector<StreamOperator> operators = {};  // in topological order
    double meanRate = 0;                         // events/s of all sources
    StreamExecution execution = {};

    // Given an amount for each source, fills in how much of it reaches each other operator.
    void propagate(std::vector<double>& amounts) const;
    // By operator, the events/s that reach it if all sources peak together.
    [[nodiscard]] std::vector<double> peakRates() const;

    // Subtask i of an operator runs in slot i of its slot sharing group.
    [[nodiscard]] std::size_t groupOf(std::size_t op) const { return execution.sharesSlots ? 0 : op; }
    // The number of slots of each such group.
    [[nodiscard]] std::vector<std::uint32_t> slotsFor(const StreamParallelism& parallelism) const;
    // Whether each of its subtasks runs in the thread of the one before it (isChainable in Flink's StreamingJobGraphGenerator).
    [[nodiscard]] bool isChained(std::size_t op, const StreamParallelism& parallelism) const;
    // Each subtask's share of the operator's events.
    [[nodiscard]] std::vector<double> sharesOf(std::size_t op, const StreamParallelism& parallelism) const;
};

// The places of errors start inside the job: "operators[2].inputs".
Result<std::shared_ptr<const StreamJob>> makeStreamJob(const StreamSpec& spec);

}  // namespace loom
