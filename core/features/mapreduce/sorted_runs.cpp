#include "core/features/mapreduce/sorted_runs.h"

#include <algorithm>
#include <cmath>
#include <map>

namespace loom {

namespace {

// mapreduce.reduce.shuffle.merge.percent: how full the shuffle buffer gets before it is merged to the disk.
constexpr double kShuffleMergeShare = 0.66;

// `bytes` pass through a buffer of `room`, and shrink by `scale` on their way to the disk. A last run up to `kept` stays in
// memory.
SortedRuns runsThroughBuffer(double bytes, double room, double kept, double scale, std::uint32_t factor) {
    const double full = std::min(std::ceil(bytes / room) - 1, 1e15);
    const double rest = bytes - full * room;
    const double last = rest <= kept ? 0 : rest * scale;
    return {full + (last > 0 ? 1 : 0), full * room * scale, last,
            intermediateMergeBytes(static_cast<std::uint64_t>(full), room * scale, last, factor)};
}

}  // namespace

double intermediateMergeBytes(std::uint64_t runs, double bytes, double rest, std::uint32_t factor) {
    std::uint64_t left = runs + (rest > 0 ? 1 : 0);
    if (left <= factor) return 0;
    std::map<double, std::uint64_t> sizes{{bytes, runs}};  // the number of runs of each size; equal merges are made together
    if (rest > 0) ++sizes[rest];
    double moved = 0;
    const std::uint64_t odd = (left - 1) % (factor - 1);
    for (std::uint64_t width = odd == 0 ? factor : odd + 1; left > factor; width = factor) {
        const std::uint64_t equal =
            width == factor ? std::min(sizes.begin()->second / factor, (left - factor) / (factor - 1)) : 1;
        const std::uint64_t merges = std::max<std::uint64_t>(equal, 1);
        double size = 0;
        for (std::uint64_t wanted = width; wanted > 0;) {
            const auto smallest = sizes.begin();
            const std::uint64_t taken = std::min(wanted, smallest->second);
            size += smallest->first * static_cast<double>(taken);
            wanted -= taken;
            if ((smallest->second -= taken * merges) == 0) sizes.erase(smallest);
        }
        sizes[size] += merges;
        moved += size * static_cast<double>(merges);
        left -= (width - 1) * merges;
    }
    return moved;
}

SortedRuns mapSpills(const MapReduceSettings& settings, double emitted, double output) {
    if (output <= 0) return {};
    const double room = settings.sortBuffer * settings.spillAt;
    if (room == 0 || emitted <= room) return {1, 0, output, 0};
    return runsThroughBuffer(emitted, room, 0, output / emitted, settings.mergeFactor);
}

SortedRuns reduceSpills(const MapReduceSettings& settings, double fetched) {
    if (settings.heap == 0 || fetched <= 0) return {};
    return runsThroughBuffer(fetched / settings.compression, settings.heap * settings.shuffleBuffer * kShuffleMergeShare,
                             settings.heap * settings.reduceBuffer, settings.compression, settings.mergeFactor);
}

}  // namespace loom
