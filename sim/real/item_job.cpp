#include "sim/real/item_job.h"

#include <algorithm>
#include <cassert>
#include <cmath>
#include <map>
#include <numeric>
#include <thread>

#include "core/base/join.h"
#include "core/base/os/process.h"
#include "core/base/ranges.h"
#include "core/base/rng.h"
#include "core/base/stable_sort.h"
#include "core/base/statistics.h"
#include "core/io/report/number_formats.h"
#include "core/results/trace/metrics/metrics.h"
#include "core/scenario/workload/measured_model.h"
#include "core/workloads/generator.h"
#include "sim/real/image_job.h"
#include "sim/session/session.h"

namespace loom {

namespace {

// The shares by which two runs of the same work differ, which no short sample can show. They come from tests/bench/commands.py
// on a virtual machine that shares its host.
constexpr double kNoiseOfWaiting = 0.06, kNoiseOfComputing = 0.15, kNoiseOfDisk = 0.25;
constexpr double kLeastSample = 10;

// The regression estimator of a mean (Cochran, Sampling Techniques, chapter 7): the sample gives a line of time over size, and
// the sizes of all inputs are known. The slope is 0 unless it is significant.
struct TimeOverSize {
    double slope = 0;          // s/B
    double mean = 0;           // s, of all inputs
    double error = 0;          // half of its 95 % interval, over the mean
    double errorOfOthers = 0;  // the same for further inputs, if the sample has all that there are
    double variance = 0;       // s², of all inputs
    double longest = 0;        // s
};

double covarianceOf(const std::vector<double>& a, const std::vector<double>& b) {
    const double meanA = mean(a), meanB = mean(b);
    double sum = 0;
    for (std::size_t i = 0; i < a.size(); ++i) sum += (a[i] - meanA) * (b[i] - meanB);
    return sum / static_cast<double>(a.size());
}

TimeOverSize fitTimes(const std::vector<double>& allSizes, const std::vector<double>& sizes, const std::vector<double>& times) {
    const auto count = static_cast<double>(times.size());
    const double ofSizes = covarianceOf(sizes, sizes), ofTimes = covarianceOf(times, times);
    const double slope = ofSizes > 0 ? covarianceOf(sizes, times) / ofSizes : 0, explained = slope * slope * ofSizes;
    const double shift = mean(allSizes) - mean(sizes);
    // Where the sizes hardly differ, a slope would only repeat the noise.
    const bool isSignificant = slope > 0 && count > 3 && explained * (count - 2) > 4 * (ofTimes - explained) &&
                               std::sqrt(explained) > 0.05 * mean(times);
    TimeOverSize fit{.slope = isSignificant && mean(times) + slope * shift > 0 ? slope : 0};
    fit.mean = mean(times) + fit.slope * shift;
    std::vector<double> residuals(times.size());
    for (std::size_t i = 0; i < times.size(); ++i) residuals[i] = times[i] - fit.slope * sizes[i];
    const double ofSlope = fit.slope > 0 ? (1 + shift * shift / ofSizes) * (count - 1) / (count - 2) : 1;
    fit.error = times.size() == allSizes.size() ? 0 : count < 2 ? 1 : halfWidth95(residuals) * std::sqrt(ofSlope) / fit.mean;
    if (times.size() == allSizes.size()) fit.errorOfOthers = count < 2 ? 1 : halfWidth95(times) / fit.mean;
    // A sample that is too small for a slope holds the largest input, and the time may be in proportion to the size.
    if (count < kLeastSample && fit.slope == 0 && mean(allSizes) > 0) fit.error = std::max(fit.error, -shift / mean(allSizes));
    fit.variance = fit.slope * fit.slope * covarianceOf(allSizes, allSizes) + covarianceOf(residuals, residuals);
    fit.longest = std::ranges::max(times);
    return fit;
}

// A thousand quantiles of the times of all inputs, over their mean and in steps of 5 %: "0.87*995;29.6*5". Each is the time
// that a quantile of the sizes explains, plus one of the sample's residuals.
std::string distributionOfTimes(const TimeOverSize& fit, std::vector<double> allSizes, const std::vector<double>& sizes,
                                const std::vector<double>& times) {
    constexpr std::size_t kQuantiles = 1000, kStride = 617;  // they share no factor, so the stride mixes the residuals evenly
    constexpr double kStep = 1.05;
    std::ranges::sort(allSizes);
    const double least = std::max(std::ranges::min(times), 1e-6);
    std::map<long, std::size_t> counts;  // by the power of kStep
    for (std::size_t i = 0; i < kQuantiles; ++i) {
        const std::size_t run = i * kStride % kQuantiles * times.size() / kQuantiles;
        const double time = times[run] + fit.slope * (allSizes[(2 * i + 1) * allSizes.size() / (2 * kQuantiles)] - sizes[run]);
        ++counts[std::lround(std::log(std::max(least, time) / fit.mean) / std::log(kStep))];
    }
    return joinTexts(counts, ";", [&](const auto& each) {
        return formatNumber(std::pow(kStep, each.first), 3) + "*" + std::to_string(each.second);
    });
}

struct WorkerSlowdown {
    std::optional<double> factor{};  // time on all workers over time on one
    Message doubt{};
    std::vector<double> times{};  // s of `together`, without the cost of starting cold
};

// Each worker's first input also pays for loading the program, which its second run does not. Where workers queue for something,
// it waits less than later inputs do.
WorkerSlowdown slowdownOf(const ItemSample& sample) {
    constexpr double kColdStart = 1.5, kMostBeyondWorkers = 1.25, kQueueing = 1.25;
    std::map<std::uint32_t, double> alone;
    for (const ItemRun& run : sample.alone)
        if (!run.failed) alone[run.item] = run.elapsed;
    const std::size_t cold = sample.together.size() >= 3 * std::size_t{sample.workers} ? sample.workers : 0;
    WorkerSlowdown found;
    double onAll = 0, onOne = 0, pairs = 0;
    for (const ItemRun& run : sample.together) {
        found.times.push_back(run.elapsed);
        if (found.times.size() <= cold || run.failed || !alone.contains(run.item)) continue;
        onAll += run.elapsed;
        onOne += alone[run.item];
        ++pairs;
    }
    if (sample.workers == 1) return found;
    if (onOne == 0) {
        found.doubt = Message("No input succeeded a second time, so the time on fewer workers is not known.");
    } else if (onAll > kMostBeyondWorkers * sample.workers * onOne) {
        found.doubt = Message(
            "The second runs took only %1 of the time of the first. They may have skipped work, so the time on fewer workers is "
            "not known.",
            {percentOf(onOne / onAll)});
    } else {
        found.factor = std::max(1.0, onAll / onOne);
        // The first inputs that ran again, and the s by which later ones would take longer. A long input does not queue longer.
        double repeated = 0, missed = 0;
        for (std::size_t i = 0; i < cold; ++i)
            if (const auto again = alone.find(sample.together[i].item); again != alone.end()) {
                if (found.times[i] > kColdStart * *found.factor * again->second) found.times[i] = *found.factor * again->second;
                ++repeated;
                missed += std::min(*found.factor * again->second, again->second + (onAll - onOne) / pairs) - found.times[i];
            }
        if (*found.factor > kQueueing && missed > 0)
            for (std::size_t i = 0; i < cold; ++i) found.times[i] += missed / repeated;
    }
    return found;
}

Message effectOfSizeSentence(const TimeOverSize& fit, const ItemSample& sample) {
    const std::vector<double>& sizes = sample.sizes;
    if (fit.slope > 0) return Message("The time grows by %1 with each MB of the input.", {formatDuration(1e6 * fit.slope)});
    if (mean(sizes) == 0) return Message("The inputs have no size in bytes, so the effect of the size is not known.");
    if (std::sqrt(covarianceOf(sizes, sizes)) <= 0.05 * mean(sizes))
        return Message("The inputs have about the same size, so the effect of the size is not known.");
    return static_cast<double>(sample.together.size()) < kLeastSample
               ? Message("The sample is too small to show the effect of an input's size.")
               : Message("The size of an input makes little or no difference to its time.");
}

Messages warningsOn(const ItemSample& sample, const TimeOverSize& fit, bool isBusy) {
    constexpr double kWantedError = 0.1;
    const auto count = static_cast<double>(sample.together.size()), all = static_cast<double>(sample.sizes.size());
    Messages warnings;
    if (count < all && (fit.error > kWantedError || count < std::max(kLeastSample, 3.0 * sample.workers))) {
        const double needed = std::min(
            all, std::max({3 * kLeastSample, 4.0 * sample.workers, std::ceil(count * std::pow(fit.error / kWantedError, 2))}));
        warnings.push_back(
            Message("The sample of %1 is too small to %select{show rare slow inputs, which the range leaves out|be sure of the "
                    "mean within 10 %}3. Take about %2 inputs%hint{, with --sample %2}.",
                    {sample.together.size(), formatNumber(needed, 15), fit.error > kWantedError}));
    }
    const double longestRun = std::ranges::max(sample.together, {}, &ItemRun::elapsed).elapsed;
    if (constexpr double kNotableShare = 0.1; longestRun - fit.longest > kNotableShare * std::max(fit.longest, 1.0))
        warnings.push_back(
            Message("One of the first inputs took %1, but far less when it ran again, so that counts as the program's "
                    "start, which the prediction leaves out%hint{; a plan adds it with --setup}. If a cache made it faster, the "
                    "prediction is too low.",
                    {formatDuration(longestRun)}));
    if (isBusy)
        warnings.push_back(Message("The computer was busy: other programs took %1 of its cores, so the times may be too long.",
                                   {formatNumber(sample.otherCores, 2)}));
    if (const auto failed = ranges::count(sample.together, true, &ItemRun::failed); failed > 0)
        warnings.push_back(Message("%1 of the %2 sampled inputs failed. The prediction expects that share of all inputs to fail.",
                                   {failed, sample.together.size()}));
    return warnings;
}

}  // namespace

std::vector<std::uint32_t> sampleOfInputs(const std::vector<double>& sizes, std::size_t count, std::uint64_t seed) {
    std::vector<std::uint32_t> bySize(sizes.size());
    std::iota(bySize.begin(), bySize.end(), 0U);
    stableSort(bySize, {}, [&](std::uint32_t input) { return -sizes[input]; });
    if (count >= sizes.size()) return bySize;
    const double start = RandomStream(seed, Purpose::kernel, 0).uniform();
    std::vector<std::uint32_t> chosen{bySize.front()};
    for (std::size_t i = 0; i + 1 < count; ++i) {
        const double share = (static_cast<double>(i) + start) / static_cast<double>(count - 1);
        chosen.push_back(bySize[1 + static_cast<std::size_t>(share * static_cast<double>(sizes.size() - 1))]);
    }
    return chosen;
}

ScenarioFile onThisComputer(ScenarioFile file, std::uint32_t workers) {
    file.real.workers = workers;
    file.platform = Spec{"star",
                         {{"nodes", "1"},
                          {"cores", std::to_string(workers)},
                          {"memory", formatQuantity(physicalMemoryBytes(), Dimension::memory)}}};
    return file;
}

ItemJob itemJobOf(const ItemSample& sample, ScenarioFile file) {
    assert(ranges::count(sample.together, false, &ItemRun::failed) > 0);
    const WorkerSlowdown slowdown = slowdownOf(sample);
    std::vector<double> sizes;
    double elapsed = 0, processor = 0, memory = 0;
    for (const ItemRun& run : sample.together) {
        sizes.push_back(sample.sizes[run.item]);
        elapsed += run.elapsed;
        processor += run.processor;
        memory = std::max(memory, run.memory);
    }
    const double longestRun = std::ranges::max(sample.together, {}, &ItemRun::elapsed).elapsed;
    TimeOverSize fit = fitTimes(sample.sizes, sizes, slowdown.times);
    fit.longest = std::min(fit.longest, longestRun);
    const double spread = std::sqrt(fit.variance) / fit.mean, cores = processor / elapsed;
    const std::string time = formatQuantity(fit.mean, Dimension::time), peak = formatQuantity(memory, Dimension::memory);
    const bool isBusy = sample.otherCores > 0.15 * std::thread::hardware_concurrency();
    const bool isFromDisk = 2 * ranges::count(sample.together, true, &ItemRun::isFromDisk) > std::ssize(sample.together);
    const double noise = isFromDisk ? kNoiseOfDisk : std::lerp(kNoiseOfWaiting, kNoiseOfComputing, std::min(1.0, cores));

    ItemJob job{onThisComputer(std::move(file), sample.workers), {}, warningsOn(sample, fit, isBusy)};
    job.file.scheduler = {"fifo", {}};
    job.file.workload = Spec{"items",
                             {{"items", std::to_string(sample.sizes.size())},
                              {"time", time},
                              {"spread", formatNumber(std::min(spread, 100.0), 3)},
                              {"longest", formatNumber(std::max(1.0, fit.longest / fit.mean), 4)},
                              {"memory", peak},
                              {"max-partitions", "2000"}}};
    job.file.of<MeasuredModel>() = {
        .computer = measuringComputer(sample.workers),
        .work = time,
        .items = static_cast<std::uint32_t>(sample.together.size()),
        .error = std::round(1000 * std::hypot(fit.error, noise)) / 1000,
        .isBusy = isBusy,
        .longest = std::ceil(1e4 * longestRun) / 1e4,
        .failed = static_cast<std::uint32_t>(ranges::count(sample.together, true, &ItemRun::failed)),
        .errorOfOthers = fit.errorOfOthers > 0 ? std::round(1000 * std::hypot(fit.errorOfOthers, noise)) / 1000 : 0,
        .times = distributionOfTimes(fit, sample.sizes, sizes, slowdown.times)};
    // The workers of one computer slow each other, and further computers are taken not to.
    const double share = slowdown.factor ? (1 - 1 / *slowdown.factor) / (1 - 1.0 / sample.workers) : 0;
    if (share >= 0.001)
        job.file.taskChanges.contention = {
            sample.workers, sample.workers, {{kItemKind, std::round(1000 * share) / 1000}}, {}, true};
    if (!slowdown.doubt.empty()) job.warnings.push_back(slowdown.doubt);

    job.findings = {
        Message("An input takes %1 on average, with a standard deviation of %2, and the longest of the sample took %3.",
                {formatDuration(fit.mean), formatDuration(spread * fit.mean), formatDuration(longestRun)}),
        effectOfSizeSentence(fit, sample),
        Message("While it runs, it keeps %1 of a core busy and needs at most %2 of memory.", {percentOf(cores), peak})};
    if (slowdown.factor)
        job.findings.push_back(*slowdown.factor < 1.005 ? Message("The %1 workers do not slow each other.", {sample.workers})
                                                        : Message("On %1 workers an input takes %2 times as long as on one.",
                                                                  {sample.workers, formatNumber(*slowdown.factor, 3)}));
    if (isFromDisk) job.findings.push_back(Message("The inputs came from the disk, whose speed varies, so the range is wide."));
    if (cores < 0.5 && !isFromDisk && slowdown.factor.value_or(1) < 1.25 && !isBusy)
        job.findings.push_back(
            Message("It mostly waits, so one computer may do with more workers; measure that with more of them."));
    job.data = ReportValue::object({{"sample", sample.together.size()},
                                    {"time", fit.mean},
                                    {"spread", spread},
                                    {"longest", fit.longest},
                                    {"timePerByte", fit.slope},
                                    {"processorShare", cores},
                                    {"memory", memory},
                                    {"slowdown", slowdown.factor ? ReportValue(*slowdown.factor) : ReportValue()},
                                    {"busy", isBusy},
                                    {"warnings", job.warnings}});
    return job;
}

Message ItemPrediction::sentence(std::optional<double> real) const {
    const std::string from = formatDuration(low, 3, real.value_or(0)), to = formatDuration(high, 3, real.value_or(0));
    if (!real)
        return Message("%1 %plural{input takes|inputs take}1 about %2 on %3 %plural{worker|workers}3. Expect %4 to %5.",
                       {items, formatDuration(simulated), workers, from, to});
    return Message(
        "%1 %plural{input|inputs}1 took %2 on %3 %plural{worker|workers}3. The prediction was %4, and the run is "
        "%select{outside|within}5 its range of %6 to %7.",
        {items, formatDuration(*real, 3, *real > simulated ? high : low), workers, formatDuration(simulated),
         low <= *real && *real <= high, from, to});
}

Result<ItemPrediction> predictItems(const ScenarioFile& file, std::uint32_t workers) {
    constexpr int kOrders = 10;
    ScenarioFile here = onThisComputer(file, workers);
    ItemPrediction found{.workers = workers, .low = HUGE_VAL};
    const double factor = 1 + (hasMeasuredTimes(file) ? errorOfMeanTime(file) : 0);
    RunControl control;
    for (int order = 0; order < kOrders; ++order, ++here.seed) {
        const Result<ScenarioPtr> scenario = resolveScenario(here);
        const Result<double> makespan = scenario ? makespanOf(*scenario, control) : scenario.error();
        if (!makespan) return makespan.error();
        found.low = std::min(found.low, *makespan / factor);
        found.high = std::max(found.high, *makespan * factor);
        if (order > 0) continue;
        const TaskGraph& graph = *(*scenario)->graph;
        found.simulated = *makespan;
        found.bound = areaBound(graph, *(*scenario)->platform);
        found.serial = found.bound * workers;
        found.items = itemsOfTasks(graph);
    }
    return found;
}

}  // namespace loom
