// A service: a load of requests, and the tiers that answer them. It is a layered queueing network (Franks et al., IEEE TSE 2009).
#pragma once

#include <cmath>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/features/jobs/workload/request_arrivals.h"
#include "core/features/jobs/workload/unit_distribution.h"
#include "core/workloads/system_job.h"

namespace loom {

inline constexpr std::uint32_t kMaxServiceRequests = 200'000'000, kMaxInstances = 100'000, kMaxWorkers = 1'000'000;
inline constexpr double kMaxServiceSeconds = 1e8;

enum class BalancerPolicy : std::uint8_t { roundRobin, leastConnections, random, twoChoices, oneQueue };
// In the order of BalancerPolicy.
std::vector<std::string> balancerWords();

// How the callers of a tier reach it. Times are in s.
struct CallPolicy {
    BalancerPolicy balancer = BalancerPolicy::roundRobin;
    double timeout = 0;  // of each attempt; 0: none
    std::uint32_t retries = 0;
    double backoff = 0;  // the longest pause before the first retry, which doubles with each further one
    friend bool operator==(const CallPolicy&, const CallPolicy&) = default;
};

// What a worker does next for a request: it takes a time, or it calls tiers and waits for all of them. Times are in s.
struct ServiceStep {
    std::string name{};
    std::optional<double> time{}, spread{}, p50{}, p99{};
    bool computes = false;  // the time needs a core
    std::vector<std::string> calls{};
    std::vector<double> relativeTimes{};  // in place of a spread: equally likely times, which are scaled to `time`

    // The rest is set by makeServiceJob().
    std::vector<std::uint32_t> callees{};
    double mean = 0, variation = 1;  // the latter is the standard deviation over the mean
    double lag = 0;                  // by which the slowest of its calls exceeds the longest of their mean times, on average
    // A time is a draw of `shape` times `scale`, but at most `longest`.
    double scale = 0, longest = HUGE_VAL;
    UnitDistribution shape{"exponential", 1};
    std::uint32_t number = 0;       // counts the steps of all tiers
    std::vector<double> samples{};  // by row of the table of requests; empty: the times are drawn
    bool drawsSamples = false;      // the samples belong to no rows, and each request draws one of them

    // These set the mean, the variation and the shape: from what is stated, or from the samples unless there are none.
    Status settleTime();
    void setSamples(std::vector<double> times);
};

struct ServiceTier {
    std::string name{};
    std::optional<std::uint32_t> instances{}, cores{}, queue{};
    std::uint32_t workers = 1;
    CallPolicy policy{};  // that of the first tier belongs to the system
    std::vector<ServiceStep> steps{};
    // What the first tier had when its log was recorded; 0: unknown. Without a value, it had what is stated above.
    std::optional<std::uint32_t> loggedWorkers{}, loggedInstances{};
};

// The rows of a file of requests. Columns that the file lacks are empty. Times are in s.
struct RequestRows {
    std::vector<double> arrivals{};                     // ascending
    std::vector<std::vector<std::uint32_t>> ofUsers{};  // by user, its rows in order
    std::vector<double> thinking{};                     // before the request
    std::vector<std::vector<double>> pauses{};          // by retry from the first, and by row
};

// Immutable once it is shared.
struct ServiceJob {
    static constexpr JobFormKind kForm{Text("a service with tiers"), Text("'service'")};

    std::optional<double> rate{}, duration{}, think{};  // requests/s; s; s
    std::vector<RateChange> changes{};
    std::uint32_t users = 0, backlog = 0;
    std::string requests{};  // the path of a file
    std::vector<ServiceTier> tiers{};
    bool statesWorkers = true;  // those of the first tier are no default
    // The share of its time for which a request computes if it is the only one on an instance of the first tier. That time grows
    // linearly with the requests that compute there.
    double shareAlone = 1;

    // The rest is set by makeServiceJob().
    RequestRows rows{};
    bool isLogged = false;              // the file is a log or the result of a load test, and no table
    double span = 0;                    // s for which requests are sent
    double meanRate = 0, peakRate = 0;  // requests/s; 0 for users and for a backlog alone
    double p99Alone = 0;                // s; the p99 of requests that never wait, on cores of 1 Gflop/s

    // The stated requests/s at a time in s.
    [[nodiscard]] double rateAt(double time) const;
    [[nodiscard]] bool hasSpike() const { return !changes.empty() && peakRate > meanRate; }
    // The mean s for which a request holds a worker of each tier, if it never waits for one.
    [[nodiscard]] std::vector<double> holdingTimes() const;
    // How often a request calls each tier, without retries.
    [[nodiscard]] std::vector<double> visits() const;
};

// Checks what was stated, and reads the file of requests. The places of errors are keys.
Result<SystemJob> makeServiceJob(ServiceJob stated, const JobSources& sources);

}  // namespace loom
