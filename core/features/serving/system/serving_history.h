// The lives of the requests and the steps of the replicas, read from the records of a run. Times are in s, and infinite for what
// has not happened.
#pragma once

#include <array>
#include <cmath>

#include "core/features/serving/system/serving_messages.h"
#include "core/model/process/program.h"

namespace loom {

class ServingPlan;

// A request is `preempted` while it waits again, whether for lack of cache or after a failure.
enum class RequestPhase : std::uint8_t { queued, prefill, transfer, decode, preempted };

// A decode span begins with a token, and has another at the end of each step of its replica.
struct RequestSpan {
    double begin = 0, end = HUGE_VAL;
    std::uint32_t request = 0, replica = Record::kNone;
    RequestPhase phase = RequestPhase::queued;
};

struct RequestLife {
    double arrival = HUGE_VAL, admitted = HUGE_VAL, firstToken = HUGE_VAL, end = HUGE_VAL;
    std::uint32_t replica = Record::kNone;  // the latest
    std::uint32_t cachedTokens = 0;         // of its prompt, at its first admission
    std::uint32_t preemptions = 0, retries = 0;
    bool hasFailed = false;

    [[nodiscard]] bool isCompleted() const { return std::isfinite(end) && !hasFailed; }
};

// Consecutive steps with the same batch, whose times differ by less than 1 %. A step with a prefill stands alone.
struct StepRun {
    double begin = 0, end = 0;
    std::uint32_t count = 1;
    std::uint32_t decodes = 0, prefills = 0, prefillTokens = 0;  // in each step
};

// `count` inter-token latencies of the same length.
struct LatencySample {
    double seconds = 0, count = 1;
};

// Records that do not fit are skipped. The plan must outlive it.
class ServingHistory final : public RecordSink {
public:
    explicit ServingHistory(const ServingPlan& plan);
    void read(std::size_t index, const Record& record) override;

    std::vector<RequestLife> requests;        // as in the job
    std::vector<RequestSpan> spans;           // in the order in which they begin
    std::vector<std::vector<StepRun>> steps;  // by replica, in order
    std::vector<LatencySample> tokenGaps;
    double peakCache = 0;  // B on any replica
    double end = 0;        // the time of the latest record of a request or a step

private:
    struct OpenRequest {
        std::uint32_t span = Record::kNone;
        double lastToken = 0;  // as of the end of its latest decode span
    };

    void readSteps(std::uint32_t replica);
    void readRequest(ServingRule rule, std::uint32_t request, std::uint32_t replica);
    void closeSpan(std::uint32_t request);
    void openSpan(std::uint32_t request, RequestPhase phase, std::uint32_t replica);
    [[nodiscard]] std::uint32_t wholeAmount(std::size_t which) const;

    const ServingPlan& plan_;
    std::vector<OpenRequest> open_;        // by request
    std::vector<std::uint32_t> decoding_;  // by replica, the requests in a decode span
    std::array<double, 6> amounts_{};
};

}  // namespace loom
