#include "core/features/training/data_parallel/synchronous_law.h"

#include <algorithm>
#include <functional>
#include <span>

#include "core/model/laws/numerics.h"

namespace loom {

SynchronousLaw::SynchronousLaw(const DataParallelPlan& plan, const Platform& platform)
    : plan_(plan),
      group_(platform, std::span(plan.layout.rankNodes).first(plan.settings.servers ? plan.layout.teams[0].size : plan.workers()),
             plan.network),
      program_(plan.programOf(group_)),
      law_(program_, group_),
      wave_(shardWaveCost(plan.layout, platform, plan.network, plan.layout.teams.size())),
      alone_(shardWaveCost(plan.layout, platform, plan.network, std::min<std::size_t>(1, plan.layout.teams.size()))) {
    for (std::uint32_t rank = 0; rank < plan.workers(); ++rank)
        loads_.push_back(static_cast<double>(plan.samplesOf(rank, plan.gradientsOfStep())) *
                         plan.slowness(rank, platform.node(plan.layout.rankNodes[rank])));
}

double SynchronousLaw::seconds(double load, MessageCost pull, MessageCost push) const {
    const StepLaw::Times times = law_.times(load);
    const DataParallelSettings& settings = plan_.settings;
    if (!settings.servers) return times.end;
    // Buckets that have become ready during a push travel together in the next.
    const double perByte = push.beta / settings.compression + (settings.codecRate > 0 ? 1 / settings.codecRate : 0);
    double pushed = 0;
    for (std::size_t bucket = 1; bucket < times.ends.size();) {
        const double begin = std::max(pushed, times.ends[bucket]);
        for (pushed = begin + push.alpha; bucket < times.ends.size() && times.ends[bucket] <= begin; ++bucket)
            pushed += program_.exchanges[bucket].collective.bytes * perByte;
    }
    return pull.alpha + plan_.costs.bytes * pull.beta + pushed + plan_.costs.update / plan_.layout.shards();
}

double SynchronousLaw::stragglingSeconds(double load, std::size_t stragglers) const {
    const double beta = std::min(wave_.beta, static_cast<double>(stragglers) * alone_.beta);
    return seconds(load, wave_, {wave_.alpha, beta});
}

double SynchronousLaw::decisive(std::vector<double> loads) const {
    const auto spared = static_cast<std::ptrdiff_t>(plan_.settings.backups() + loads.size() - plan_.workers());
    const auto last = loads.begin() + (plan_.settings.backups() > 0 ? spared : 0);
    std::nth_element(loads.begin(), last, loads.end(), std::greater());
    return *last;
}

double SynchronousLaw::expectedSeconds() const {
    const WorkerStragglers& stragglers = plan_.settings.stragglers;
    const double usual = decisive(loads_);
    if (stragglers.chance == 0) return seconds(usual);
    if (const std::uint32_t backups = plan_.settings.backups(); backups > 0) {
        const double late = laws::binomialTail(static_cast<int>(loads_.size()), static_cast<int>(backups) + 1, stragglers.chance);
        return (1 - late) * seconds(usual) + late * seconds(usual * stragglers.factor);
    }
    // The heaviest worker that straggles decides.
    std::vector<double> loads = loads_;
    std::sort(loads.begin(), loads.end(), std::greater());
    double expected = 0, noneYet = 1;
    for (std::size_t place = 0; place < loads.size() && noneYet > 1e-12; ++place) {
        expected += noneYet * stragglers.chance * seconds(std::max(usual, loads[place] * stragglers.factor));
        noneYet *= 1 - stragglers.chance;
    }
    return expected + noneYet * seconds(usual);
}

}  // namespace loom
