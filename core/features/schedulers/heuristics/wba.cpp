// WBA, workflow-based allocation: Blythe, Jain, Deelman, Gil, Vahi, Mandal, Kennedy, CCGrid 2005. A GRASP: of all ready tasks and
// nodes those pairs count whose increase of the makespan is at most smallest + alpha (largest - smallest); one of them is drawn
// uniformly. The whole is repeated with other draws, large graphs less often than asked for, and the shortest plan is
// kept. As any of the pairs may be drawn, all are counted at every step, once for tasks that are alike: O(restarts n k m) for k
// kinds of ready tasks.
#include <algorithm>
#include <cmath>
#include <limits>
#include <unordered_map>
#include <utility>

#include "core/base/hash.h"
#include "core/base/ranges.h"
#include "core/base/rng.h"
#include "core/features/schedulers/heuristics/ready_count.h"
#include "core/features/schedulers/makers.h"
#include "core/schedule/search_budget.h"
#include "core/schedule/planning/static_scheduler.h"

namespace loom {

namespace {

constexpr std::uint64_t kMostPairs = 1'000'000'000;  // at pairs of task and node, after which no other plan is begun
constexpr double kNowhere = std::numeric_limits<double>::infinity();

// When ready tasks would finish on every worker, in ns; infinite where they cannot run. Tasks that are the same to every worker are
// of one kind and share a row.
class FinishTable {
public:
    explicit FinishTable(const PartialSchedule& schedule)
        : schedule_(schedule), m_(schedule.workers().size()), kindOf_(schedule.graph().taskCount(), kNone), blocks_(kindOf_.size() / kBlock + 1) {}

    [[nodiscard]] std::size_t size() const { return size_; }  // tasks
    // A task no node can run stays out.
    void add(TaskId task) {
        schedule_.dataReady(task, dataReady_);
        const std::uint32_t kind = kindFor(task);
        if (kind == kNone) return;
        ++kinds_[kind].tasks;
        ++size_;
        kindOf_[task.index()] = kind;
        std::vector<Share>& shares = blocks_[task.index() / kBlock];
        const auto share = ranges::find_if(shares, [&](const Share& s) { return s.kind == kind; });
        if (share == shares.end()) shares.push_back({kind, 1});
        else ++share->tasks;
    }
    void remove(TaskId task) {
        const std::uint32_t kind = std::exchange(kindOf_[task.index()], kNone);
        std::vector<Share>& shares = blocks_[task.index() / kBlock];
        const auto share = ranges::find_if(shares, [&](const Share& s) { return s.kind == kind; });
        if (--share->tasks == 0) {
            *share = shares.back();
            shares.pop_back();
        }
        --size_;
        if (--kinds_[kind].tasks == 0) forget(kind);
    }
    // The node took a task: there others finish later now, and those of several parts anywhere.
    void renew(NodeId node) {
        const std::vector<NodeId>& workers = schedule_.workers();
        const auto worker = static_cast<std::size_t>(ranges::lower_bound(workers, node) - workers.begin());
        for (const std::uint32_t kind : live_) {
            Kind& row = kinds_[kind];
            if (schedule_.isSpread(row.like)) {
                measure(row, &finish_[kind * m_]);
                continue;
            }
            double& finish = finish_[kind * m_ + worker];
            if (finish == kNowhere) continue;
            const double before = std::exchange(finish, finishOn(row, worker));
            row.latest = std::max(row.latest, finish);
            if (before == row.soonest) row.soonest = *std::min_element(&finish_[kind * m_], &finish_[kind * m_] + m_);
        }
    }
    [[nodiscard]] std::pair<double, double> extremes() const {
        double least = kNowhere;
        double most = 0;
        for (const std::uint32_t kind : live_) {
            least = std::min(least, kinds_[kind].soonest);
            most = std::max(most, kinds_[kind].latest);
        }
        return {least, most};
    }
    // Pairs that finish by `limit`; by kind for choose().
    std::uint64_t count(double limit) {
        std::uint64_t all = 0;
        for (const std::uint32_t kind : live_) {
            Kind& row = kinds_[kind];
            row.within = 0;
            if (row.latest <= limit) row.within = row.options;
            else if (row.soonest <= limit)
                for (const double *at = &finish_[kind * m_], *end = at + m_; at != end; ++at) row.within += *at <= limit ? 1 : 0;
            all += std::uint64_t{row.within} * row.tasks;
        }
        return all;
    }
    // The n-th of the pairs counted, by task, then by worker.
    [[nodiscard]] std::pair<TaskId, std::size_t> choose(std::uint64_t n, double limit) const {
        std::size_t block = 0;
        for (;; ++block) {
            std::uint64_t within = 0;
            for (const Share& share : blocks_[block]) within += std::uint64_t{kinds_[share.kind].within} * share.tasks;
            if (n < within) break;
            n -= within;
        }
        std::size_t task = block * kBlock;
        for (;; ++task) {
            if (kindOf_[task] == kNone) continue;
            const std::uint32_t within = kinds_[kindOf_[task]].within;
            if (n < within) break;
            n -= within;
        }
        const double* finish = &finish_[kindOf_[task] * m_];
        std::size_t worker = 0;
        for (;; ++worker)
            if (finish[worker] <= limit && n-- == 0) return {TaskId(task), worker};
    }

private:
    static constexpr std::uint32_t kNone = 0xFFFFFFFFu;
    static constexpr std::size_t kBlock = 256;  // tasks, by index

    struct Kind {
        TaskId like;                     // one of them, or one that was
        std::vector<Time> dataReady;     // by worker
        double soonest = 0, latest = 0;  // finite finishes
        std::uint32_t options = 0;       // workers that can run it
        std::uint32_t within = 0;        // of these, as last counted
        std::uint32_t tasks = 0;
        std::size_t place = 0;  // in live_
        std::uint64_t hash = 0;
    };
    struct Share {  // of a block
        std::uint32_t kind;
        std::uint32_t tasks;
    };

    [[nodiscard]] double finishOn(const Kind& row, std::size_t worker) const {
        const Time finish = schedule_.candidate(row.like, schedule_.workers()[worker], row.dataReady[worker]).finish;
        return finish.isNever() ? kNowhere : static_cast<double>(finish.nanoseconds());
    }
    // Of a task whose inputs are there at dataReady_; kNone if no node can run it.
    std::uint32_t kindFor(TaskId task) {
        Hasher hasher;
        for (std::size_t p = 0; p < m_; ++p) {
            hasher.add(static_cast<std::uint64_t>(dataReady_[p].nanoseconds()));
            hasher.add(static_cast<std::uint64_t>(duration(task, p).nanoseconds()));
        }
        const auto [first, last] = byHash_.equal_range(hasher.value());
        for (auto known = first; known != last; ++known)
            if (isOf(task, kinds_[known->second])) return known->second;
        return newKind(task, hasher.value());
    }
    std::uint32_t newKind(TaskId task, std::uint64_t hash) {
        if (free_.empty()) {
            free_.push_back(static_cast<std::uint32_t>(kinds_.size()));
            kinds_.emplace_back();
            finish_.resize(kinds_.size() * m_);
        }
        const std::uint32_t kind = free_.back();
        Kind row{task, dataReady_};
        measure(row, &finish_[kind * m_]);
        if (row.options == 0) return kNone;
        row.place = live_.size();
        row.hash = hash;
        free_.pop_back();
        live_.push_back(kind);
        byHash_.emplace(hash, kind);
        kinds_[kind] = std::move(row);
        return kind;
    }
    void measure(Kind& row, double* finish) const {
        row.options = 0;
        row.latest = 0;
        for (std::size_t p = 0; p < m_; ++p) {
            finish[p] = finishOn(row, p);
            if (finish[p] == kNowhere) continue;
            ++row.options;
            row.latest = std::max(row.latest, finish[p]);
        }
        row.soonest = *std::min_element(finish, finish + m_);
    }
    void forget(std::uint32_t kind) {
        const Kind& row = kinds_[kind];
        auto known = byHash_.find(row.hash);
        while (known->second != kind) ++known;
        byHash_.erase(known);
        live_[row.place] = live_.back();
        kinds_[live_.back()].place = row.place;
        live_.pop_back();
        free_.push_back(kind);
    }
    [[nodiscard]] Time duration(TaskId task, std::size_t worker) const {
        return schedule_.estimate().computeTime(task, schedule_.workers()[worker]);
    }
    [[nodiscard]] bool isOf(TaskId task, const Kind& kind) const {
        if (!schedule_.needAlike(task, kind.like) || dataReady_ != kind.dataReady) return false;
        for (std::size_t p = 0; p < m_; ++p)
            if (duration(task, p) != duration(kind.like, p)) return false;
        return true;
    }

    const PartialSchedule& schedule_;
    std::size_t m_;
    std::size_t size_ = 0;
    std::vector<Kind> kinds_;
    std::vector<double> finish_;       // kind x worker
    std::vector<std::uint32_t> free_;  // kinds without tasks
    std::vector<std::uint32_t> live_;  // the others
    std::unordered_multimap<std::uint64_t, std::uint32_t> byHash_;
    std::vector<std::uint32_t> kindOf_;       // by task; kNone: not ready
    std::vector<std::vector<Share>> blocks_;  // the kinds of every kBlock tasks
    std::vector<Time> dataReady_;
};

class Wba final : public StaticScheduler, public Watchable {
public:
    Wba(double alpha, std::uint64_t restarts) : alpha_(alpha), restarts_(restarts) {}

    void plan(const View& view, std::vector<Placement>& placements, DecisionLog* log) override {
        std::uint64_t best = 0;
        Time shortest = Time::never();
        std::vector<Placement> kept;
        looks_ = 0;
        if (watch_.progress != nullptr) watch_.progress->begin(view.estimate.graph().taskCount());
        for (std::uint64_t i = 0; i < restarts_ && looks_ < kMostPairs && !view.cancelled(); ++i) {
            std::vector<Placement> attempt;
            const Time makespan = construct(view, i, attempt, nullptr);
            if (makespan >= shortest) continue;
            shortest = makespan;
            best = i;
            kept.swap(attempt);
        }
        if (log == nullptr) placements.insert(placements.end(), kept.begin(), kept.end());
        else construct(view, best, placements, log);
    }

private:
    Time construct(const View& view, std::uint64_t attempt, std::vector<Placement>& placements, DecisionLog* log) {
        PartialSchedule schedule(view, Fill::append,
                                 {Message("a ready task and a node are drawn from the pairs that lengthen the plan least"),
                                  Message("increase of the makespan")},
                                 log);
        RandomStream random(view.seed, Purpose::scheduler, attempt);
        FinishTable ready(schedule);
        const auto enter = [&](TaskId task) { ready.add(task); };
        ReadyCount count(schedule.graph(), enter);
        Time makespan = Time::zero();
        const std::uint64_t before = looks_;
        for (std::size_t left = schedule.graph().taskCount(); ready.size() > 0 && !schedule.cancelled(); --left) {
            looks_ += ready.size() * schedule.workers().size();
            if (left % 64 == 0) tell(attempt, looks_ - before, left, ready.size(), schedule);
            const double limit = latestOf(ready, makespan);
            const auto [task, worker] = ready.choose(random.below(ready.count(limit)), limit);
            const NodeId node = schedule.workers()[worker];
            const Candidate chosen = schedule.candidate(task, node, schedule.dataReady(task, node));
            schedule.place(task, chosen, 0, schedule.wants(task) ? scored(schedule, task, makespan) : std::span<Candidate>());
            makespan = std::max(makespan, chosen.finish);
            ready.remove(task);
            schedule.eachTaken([&](NodeId taken) { ready.renew(taken); });
            count.placed(task, enter);
        }
        schedule.emit(placements);
        return makespan;
    }

    // The finish, in ns, up to which a pair counts.
    [[nodiscard]] double latestOf(const FinishTable& ready, Time makespan) const {
        const auto now = static_cast<double>(makespan.nanoseconds());
        const auto [soonest, latest] = ready.extremes();
        const double least = std::max(soonest - now, 0.0) / 1e9;
        const double limit = least + alpha_ * ((std::max(latest - now, 0.0) - std::max(soonest - now, 0.0)) / 1e9);
        double increase = std::floor(limit * 1e9) + 2;  // the greatest that is not above the limit in seconds
        while (increase / 1e9 > limit) --increase;
        return now + increase;
    }
    static std::span<const Candidate> scored(PartialSchedule& schedule, TaskId task, Time makespan) {
        const std::span<Candidate> options = schedule.candidates(task);
        for (Candidate& option : options)
            if (!option.finish.isNever()) option.score = (std::max(option.finish, makespan) - makespan).seconds();
        return options;
    }
    // Says how far it is, in tasks, by the pairs looked at and those still to come if as many tasks stay ready.
    void tell(std::uint64_t attempt, std::uint64_t looks, std::size_t left, std::size_t ready, const PartialSchedule& schedule) const {
        if (watch_.progress == nullptr) return;
        const double still = (static_cast<double>(left) - static_cast<double>(ready) / 2) * static_cast<double>(ready * schedule.workers().size());
        const double whole = static_cast<double>(looks) + still;
        const double attempts = std::clamp(std::ceil(static_cast<double>(kMostPairs) / whole), 1.0, static_cast<double>(restarts_));
        const double share = (static_cast<double>(attempt) + static_cast<double>(looks) / whole) / attempts;
        const auto tasks = static_cast<double>(schedule.graph().taskCount());
        watch_.progress->advanceTo(static_cast<std::uint64_t>(std::min(share, 1.0) * tasks));
    }

    double alpha_;
    std::uint64_t restarts_;
    std::uint64_t looks_ = 0;  // at pairs, in all plans
};

}  // namespace

SchedulerPtr makeWba(double alpha, std::uint64_t restarts) { return std::make_unique<Wba>(alpha, restarts); }

}  // namespace loom
