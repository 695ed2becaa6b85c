// Where the difference between a log and its simulation lies.
#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <map>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "sim/features/planning/subject/calibrate/past_jobs.h"

namespace loom {
namespace {

constexpr std::size_t kMaxNamedPastGroups = 10, kPastPeriods = 8;
constexpr std::array<double, 9> kPastLengths{0, 1, 10, 60, 600, 3600, 21'600, 86'400, std::numeric_limits<double>::infinity()};

class PastClasses {
public:
    PastClasses(std::span<const PastJob> jobs, const TaskGraph& graph)
        : graph_(graph), from_(jobs.front().recorded.ready), period_((jobs.back().recorded.ready - from_) / kPastPeriods) {}

    [[nodiscard]] std::size_t of(PastAspect aspect, const PastJob& job) const {
        std::size_t number = 0;
        switch (aspect) {
            case PastAspect::width:  // 1, 2 to 4, 5 to 16 ...
                for (std::uint64_t most = graph_.slotScale().perCore; most < job.cores; most *= 4) ++number;
                return number;
            case PastAspect::length:
                return static_cast<std::size_t>(ranges::upper_bound(kPastLengths, job.recorded.run()) - kPastLengths.begin()) - 1;
            case PastAspect::queue:
                return graph_.queue(job.task);
            case PastAspect::user:
                return graph_.user(job.task);
            case PastAspect::kind:
                return graph_.queueCount() + graph_.userCount() > 0 ? 0 : graph_.kind(job.task).index();
            case PastAspect::period:
                return period_ > 0 ? std::min(static_cast<std::size_t>((job.recorded.ready - from_) / period_), kPastPeriods - 1)
                                   : 0;
        }
        return 0;
    }

    [[nodiscard]] PastGroup group(PastAspect aspect, std::size_t number) const {
        PastGroup group;
        group.aspect = aspect;
        const auto n = static_cast<double>(number);
        if (aspect == PastAspect::width) group.high = std::pow(4, n), group.low = std::floor(group.high / 4) + 1;
        if (aspect == PastAspect::length) group.low = kPastLengths[number], group.high = kPastLengths[number + 1];
        if (aspect == PastAspect::period) group.low = from_ + n * period_, group.high = group.low + period_;
        if (aspect == PastAspect::queue) group.name = graph_.queueName(static_cast<std::uint32_t>(number));
        if (aspect == PastAspect::user) group.name = graph_.userName(static_cast<std::uint32_t>(number));
        if (aspect == PastAspect::kind) group.name = graph_.kindName(KindId(number));
        return group;
    }

private:
    const TaskGraph& graph_;
    double from_, period_;
};

double summedDifference(const PastFigures& figures) {
    return (figures.waitError + figures.runError) * static_cast<double>(figures.jobs);
}

}  // namespace

const char* wordOf(PastAspect aspect) {
    constexpr std::array kWords{"width", "length", "queue", "user", "kind", "period"};
    return kWords[static_cast<std::size_t>(aspect)];
}

std::vector<PastGroup> pastGroupsOf(std::span<const PastJob> jobs, const TaskGraph& graph, double tolerance) {
    using enum PastAspect;
    std::vector<PastGroup> all;
    if (jobs.empty()) return all;
    const PastClasses classes(jobs, graph);
    const double whole = summedDifference(pastFiguresOf(jobs, tolerance));
    for (const PastAspect aspect : {width, length, queue, user, kind, period}) {
        std::map<std::size_t, PastTally> tallies;
        for (const PastJob& job : jobs) tallies.try_emplace(classes.of(aspect, job), tolerance).first->second.add(job);
        if (tallies.size() < 2) continue;
        std::vector<PastGroup> groups;
        for (const auto& [number, tally] : tallies) {
            PastGroup& group = groups.emplace_back(classes.group(aspect, number));
            group.figures = tally.figures();
            group.share = whole > 0 ? std::min(1.0, summedDifference(group.figures) / whole) : 0;
        }
        if (aspect == queue || aspect == user || aspect == kind) {
            ranges::erase_if(groups, [](const PastGroup& group) { return group.name.empty(); });
            stableSort(groups, {}, [](const PastGroup& group) { return -group.share; });
            groups.resize(std::min(groups.size(), kMaxNamedPastGroups));
        }
        all.insert(all.end(), groups.begin(), groups.end());
    }
    return all;
}

}  // namespace loom
