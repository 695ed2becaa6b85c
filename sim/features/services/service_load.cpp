#include "sim/features/services/service_load.h"

#include <algorithm>

namespace loom {

namespace {

// Each request has streams of its own, so that another balancer or size leaves its times as they are. Stream 0 is for thinking.
RandomStream streamOfRequest(std::uint64_t seed, std::uint64_t row, std::uint64_t stream) {
    constexpr std::uint64_t kOdd = 0x9E3779B97F4A7C15;  // spreads the streams over all entities
    return {seed, Purpose::workload, row + (stream + 1) * kOdd};
}

}  // namespace

ServiceLoad::ServiceLoad(const ServiceJob& job, std::uint64_t seed)
    : job_(job),
      seed_(seed),
      gaps_(seed, Purpose::workload, 0),
      atRate_({.rate = job.rate.value_or(0), .changes = job.changes, .until = job.span}),
      sentBy_(std::max<std::size_t>(job.users, job.rows.ofUsers.size())) {}

std::optional<ServiceLoad::Sending> ServiceLoad::nextArrival() {
    const std::uint64_t row = arrivals_++;
    if (row < job_.rows.arrivals.size()) return Sending{Time::fromSeconds(job_.rows.arrivals[row]), kNoUser, row};
    if (row < job_.backlog) return Sending{Time::zero(), kNoUser, row};
    if (!job_.rows.arrivals.empty() || job_.peakRate == 0) return std::nullopt;
    const std::optional<double> at = atRate_.next(gaps_);
    return at ? std::optional(Sending{Time::fromSeconds(*at), kNoUser, row}) : std::nullopt;
}

std::optional<ServiceLoad::Sending> ServiceLoad::nextOf(std::uint32_t user, Time now) {
    const std::uint32_t sent = sentBy_[user]++;
    const RequestRows& rows = job_.rows;
    if (!rows.ofUsers.empty() && sent == rows.ofUsers[user].size()) return std::nullopt;
    const std::uint64_t row = rows.ofUsers.empty() ? (std::uint64_t{user} + 1) << 32U | sent : rows.ofUsers[user][sent];
    const double thinking = !rows.thinking.empty() ? rows.thinking[row]
                            : job_.think > 0       ? streamOfRequest(seed_, row, 0).exponential(job_.think.value_or(0))
                                                   : 0;
    // The users of a table send all their requests, unless a duration is stated.
    if ((rows.ofUsers.empty() || job_.duration) && now.seconds() + thinking >= job_.span) return std::nullopt;
    return Sending{now + Time::fromSeconds(thinking), user, row};
}

double ServiceLoad::secondsOf(const ServiceStep& step, std::uint64_t row, std::uint64_t branch) const {
    constexpr std::uint64_t kMaxSteps = 16'384;
    if (step.drawsSamples) return step.samples[streamOfRequest(seed_, row, 1 + step.number).below(step.samples.size())];
    if (!step.samples.empty()) return step.samples[row];
    return std::min(step.longest,
                    step.scale * step.shape.draw(streamOfRequest(seed_, row, 1 + step.number + branch * kMaxSteps)));
}

}  // namespace loom
