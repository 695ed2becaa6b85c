// Walks through the recorded times of a log, and gives each moment of each wait its cause.
#include <algorithm>
#include <cassert>
#include <cmath>
#include <limits>
#include <map>
#include <numeric>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/features/jobs/schedule/job_limits.h"
#include "sim/features/planning/subject/calibrate/log_limits.h"
#include "sim/features/planning/subject/waits/recorded_room.h"
#include "sim/features/planning/subject/waits/wait_causes.h"

namespace loom {
namespace {

// The queue is judged at regular ticks, which are so far apart that there are at most this many looks at a job, and at a bin.
constexpr double kMaxLooksAtJobs = 3e6, kMaxLooksAtBins = 1e8;
constexpr double kShareOfNamedLimits = 0.9;
constexpr double kNoMoment = std::numeric_limits<double>::infinity();

using JobMoments = std::vector<std::pair<double, std::size_t>>;

// Ascending, with a last one that never comes.
JobMoments momentsOf(std::span<const PastJob> jobs, double PastTimes::*which) {
    JobMoments moments(jobs.size() + 1, {kNoMoment, 0});
    for (std::size_t job = 0; job < jobs.size(); ++job) moments[job] = {jobs[job].recorded.*which, job};
    std::ranges::sort(moments);
    return moments;
}

// An idle cluster counts as down if several jobs waited for it, and if that is rare. Otherwise the jobs were held.
std::vector<PastStretch> outagesOf(std::span<const PastJob> jobs, const JobMoments& starts, const Platform& platform) {
    constexpr std::ptrdiff_t kLeastWaitingJobs = 3;
    constexpr double kMaxShareOfLog = 0.4;
    std::vector<PastStretch> idle = recordedUseOf(jobs, platform.totalSlots()).idle;
    ranges::erase_if(idle, [&](const PastStretch& stretch) {
        const auto ready = ranges::lower_bound(jobs, stretch.to, {}, [](const PastJob& job) { return job.recorded.ready; });
        const auto started = ranges::lower_bound(starts, stretch.to, {}, &JobMoments::value_type::first);
        return (ready - jobs.begin()) - (started - starts.begin()) < kLeastWaitingJobs;
    });
    double seconds = 0;
    for (const PastStretch& stretch : idle) seconds += stretch.to - stretch.from;
    if (seconds > kMaxShareOfLog * (starts[jobs.size() - 1].first - starts.front().first)) idle.clear();
    stableSort(idle, {}, &PastStretch::from);
    idle.push_back({kNoMoment, kNoMoment});
    return idle;
}

class WaitSweep {
public:
    WaitSweep(const Scenario& scenario, std::span<const PastJob> jobs)
        : graph_(*scenario.graph),
          jobs_(jobs),
          starts_(momentsOf(jobs, &PastTimes::start)),
          ends_(momentsOf(jobs, &PastTimes::finish)),
          outages_(outagesOf(jobs, starts_, *scenario.platform)),
          limits_(graph_, limitsOfLog(scenario)),
          room_(scenario, jobs, limits_.rules().usable),
          firstBlocked_(room_.poolCount(), kNoMoment),
          seconds_(jobs.size()),
          unseen_(jobs.size()),
          besideIdleNodes_(jobs.size()) {}

    SweptWaits run() {
        double tick = 0;
        for (const PastJob& job : jobs_) tick += job.recorded.wait();
        tick /= std::min(kMaxLooksAtJobs, kMaxLooksAtBins / static_cast<double>(room_.binCount()));
        assert(tick > 0);
        while (started_ < jobs_.size()) {
            now_ = nextMoment();
            const std::size_t known = queue_.size();
            applyEvents();
            judge(std::floor(nextMoment() / tick) > std::floor(now_ / tick) ? 0 : known);
        }
        for (Waiting& each : queue_) count(each);
        explainBeginning();
        outages_.pop_back();
        return {std::move(seconds_), bindingLimits(), std::move(outages_), std::move(besideIdleNodes_)};
    }

private:
    struct Waiting {
        std::size_t job;
        double since;  // its wait is counted until then
        WaitCause cause = WaitCause::unexplained;
        const JobLimit* limit = nullptr;
        bool fitsOnIdleNodes = false;
    };

    [[nodiscard]] double nextMoment() const {
        return std::min(
            {arrived_ < jobs_.size() ? jobs_[arrived_].recorded.ready : kNoMoment, starts_[started_].first, ends_[ended_].first});
    }

    void applyEvents() {
        for (; ends_[ended_].first <= now_; ++ended_) change(ends_[ended_].second, -1);
        for (; starts_[started_].first <= now_; ++started_) change(starts_[started_].second, 1);
        for (; arrived_ < jobs_.size() && jobs_[arrived_].recorded.ready <= now_; ++arrived_)
            if (jobs_[arrived_].recorded.start > now_) queue_.push_back({arrived_, now_});
        while (outages_[outage_].to <= now_) ++outage_;
    }

    void change(std::size_t job, int sign) {
        if (jobs_[job].recorded.run() <= 0) return;
        limits_.add(jobs_[job].task, jobs_[job].cores, sign);
        sign > 0 ? room_.start(job) : room_.finish(job);
    }

    void count(Waiting& waiting) {
        const double until = std::min(now_, jobs_[waiting.job].recorded.start);
        const double seconds = until - std::exchange(waiting.since, until);
        seconds_[waiting.job][static_cast<std::size_t>(waiting.cause)] += seconds;
        if (waiting.cause == WaitCause::unexplained)
            unseen_[waiting.job] += std::clamp(ends_.front().first - (until - seconds), 0.0, seconds);
        if (waiting.cause == WaitCause::down && waiting.fitsOnIdleNodes) besideIdleNodes_[waiting.job] += seconds;
        if (waiting.cause == WaitCause::limit) secondsAtLimit_[waiting.limit] += seconds;
    }

    // An export lacks the jobs that ended before its first one did. What seems unexplained until then is taken to have had the
    // causes of the other waiting.
    void explainBeginning() {
        constexpr auto kUnexplained = static_cast<std::size_t>(WaitCause::unexplained);
        SecondsByCause seen{};
        for (std::size_t job = 0; job < jobs_.size(); ++job) {
            std::ranges::transform(seen, seconds_[job], seen.begin(), std::plus());
            seen[kUnexplained] -= unseen_[job];
        }
        const double total = std::accumulate(seen.begin(), seen.end(), 0.0);
        for (std::size_t job = 0; job < jobs_.size() && total > 1e-3; ++job) {
            seconds_[job][kUnexplained] = std::max(0.0, seconds_[job][kUnexplained] - unseen_[job]);
            for (std::size_t cause = 0; cause < kWaitCauses; ++cause)
                seconds_[job][cause] += unseen_[job] * std::max(0.0, seen[cause]) / total;
        }
    }

    // Judges the queue from this place on. Jobs that have started leave it only when it is judged whole.
    void judge(std::size_t first) {
        if (first == 0) {
            for (Waiting& each : queue_) count(each);
            ranges::erase_if(queue_, [&](const Waiting& each) { return jobs_[each.job].recorded.start <= now_; });
            std::ranges::fill(firstBlocked_, kNoMoment);
        }
        if (started_ == 0) return;  // the log does not show what ran before its first start
        const std::span<Waiting> judged = std::span(queue_).subspan(first);
        for (Waiting& each : judged) {
            each.limit = limits_.reachedBy(jobs_[each.job].task, jobs_[each.job].cores);
            each.cause = each.limit != nullptr ? WaitCause::limit : causeOnNodes(each);
            if (each.cause != WaitCause::full) continue;
            for (const std::uint32_t pool : room_.rivalsOf(room_.poolOf(each.job)))
                firstBlocked_[pool] = std::min(firstBlocked_[pool], jobs_[each.job].recorded.start);
        }
        for (Waiting& each : judged)
            if (each.cause == WaitCause::unexplained && yieldsToWideJob(each.job)) each.cause = WaitCause::wideJob;
    }

    [[nodiscard]] double expectedEnd(const PastJob& job) const {
        return now_ + std::max(graph_.estimate(job.task), job.recorded.run());
    }

    [[nodiscard]] WaitCause causeOnNodes(Waiting& waiting) const {
        const std::size_t job = waiting.job;
        waiting.fitsOnIdleNodes = false;
        const PastStretch& outage = outages_[outage_];
        if (outage.from <= now_) return WaitCause::down;
        const RecordedRoom::Fit fit = room_.fitOf(job, now_);
        if (fit == RecordedRoom::Fit::none) return WaitCause::full;
        const bool drains = expectedEnd(jobs_[job]) > outage.from && jobs_[job].recorded.start >= outage.to;
        waiting.fitsOnIdleNodes = !drains && fit == RecordedRoom::Fit::onDeadNodes;
        return drains || waiting.fitsOnIdleNodes ? WaitCause::down : WaitCause::unexplained;
    }

    // A job that does not fit started before this one did, or before this one would have ended.
    [[nodiscard]] bool yieldsToWideJob(std::size_t job) const {
        return firstBlocked_[room_.poolOf(job)] <= std::max(jobs_[job].recorded.start, expectedEnd(jobs_[job]));
    }

    [[nodiscard]] Messages bindingLimits() const {
        std::vector<std::pair<const JobLimit*, double>> all(secondsAtLimit_.begin(), secondsAtLimit_.end());
        stableSort(all, {}, [](const auto& each) { return std::pair(-each.second, each.first->path); });
        double left = 0;
        for (const auto& [limit, seconds] : all) left += kShareOfNamedLimits * seconds;
        Messages texts;
        for (const auto& [limit, seconds] : all)
            if (std::exchange(left, left - seconds) > 0) texts.push_back(limit->text);
        return texts;
    }

    const TaskGraph& graph_;
    std::span<const PastJob> jobs_;
    JobMoments starts_, ends_;
    std::vector<PastStretch> outages_;
    JobLimits limits_;
    RecordedRoom room_;
    double now_ = 0;
    std::size_t arrived_ = 0, started_ = 0, ended_ = 0, outage_ = 0;
    std::vector<Waiting> queue_;
    std::vector<double> firstBlocked_;  // by pool: the first start among the waiting jobs that do not fit
    std::vector<SecondsByCause> seconds_;
    std::vector<double> unseen_;  // by job: the unexplained s before the first end
    std::vector<double> besideIdleNodes_;
    std::map<const JobLimit*, double> secondsAtLimit_;
};

}  // namespace

SweptWaits causesOfWaits(const Scenario& scenario, std::span<const PastJob> jobs) { return WaitSweep(scenario, jobs).run(); }

}  // namespace loom
