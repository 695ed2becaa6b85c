// The course of a stream job, read from its records.
#pragma once

#include <array>

#include "core/features/streams/streaming_messages.h"
#include "core/model/process/program.h"

namespace loom {

// The amounts of StreamingRule::measured. Utilisations and backpressure are shares of the time.
struct OperatorSample {
    double parallelism = 0, rate = 0, utilisation = 0, busiest = 0, backpressure = 0, queued = 0;
    friend bool operator==(const OperatorSample&, const OperatorSample&) = default;
};
inline constexpr double OperatorSample::*kOperatorSampleMembers[]{&OperatorSample::parallelism,  &OperatorSample::rate,
                                                                  &OperatorSample::utilisation,  &OperatorSample::busiest,
                                                                  &OperatorSample::backpressure, &OperatorSample::queued};

// Rates and operators are means since the sample before.
struct StreamSample {
    double time = 0;  // s
    std::array<double, kStreamingGauges> gauges = {};
    std::vector<OperatorSample> operators = {};
    double operator[](StreamingGauge gauge) const { return gauges[static_cast<std::size_t>(gauge)]; }
};

// Times are in s, and infinite for what has not happened.
struct StreamRestart {
    bool isFailure = false;
    double stopped = 0, resumed = secondsOf(Time::never()), caughtUp = resumed;
    double replayed = 0;
    double lag = 0, capacity = 0, inputRate = 0;  // when it resumed
    // The work from `checkpoint` to `stopped` is lost. By `replayEnd`, which lies between two samples, it has been read again.
    double checkpoint = 0, replayEnd = resumed;
};

// Records that do not fit are skipped.
class StreamHistory final : public RecordSink {
public:
    explicit StreamHistory(std::size_t operators) { latest.operators.resize(operators); }
    void read(std::size_t index, const Record& record) override;

    // The means of one operator over the whole run.
    [[nodiscard]] OperatorSample meanOf(std::size_t op) const;

    StreamSample latest;
    std::vector<StreamSample> samples;
    std::vector<StreamRestart> restarts;
    double longestCheckpoint = 0;            // s
    double checkpointBegin = 0;              // s, of the latest that is complete
    double checkpointed = 0, rewoundTo = 0;  // events before the latest checkpoint, and before the latest restart's first

private:
    void readRule(const Record& record);
    void replay(double now);

    std::array<double, std::size(kOperatorSampleMembers)> amounts_{};
    double toReplay_ = 0;  // events
};

}  // namespace loom
