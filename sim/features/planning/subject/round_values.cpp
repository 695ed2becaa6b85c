#include "sim/features/planning/subject/round_values.h"

#include <algorithm>
#include <cmath>
#include <set>

#include "core/base/ranges.h"
#include "core/model/platform/topologies.h"

namespace loom {

namespace {

// The nearest of 1, 2 and 5 times a power of ten.
double nearestOneTwoFive(double value) {
    const double power = std::pow(10, std::floor(std::log10(value))), digit = value / power;
    return power * (digit < 1.42 ? 1 : digit < 3.17 ? 2 : digit < 7.08 ? 5 : 10);
}

// Both ends and round values between: in equal ratios over a wide range, else in equal steps.
std::set<double> spreadValues(double from, double to, std::size_t count, Dimension dimension) {
    const bool wide = from > 0 && to >= 20 * from;
    const double shown = dimension == Dimension::bandwidth ? 8 : 1;  // round in bit/s
    std::set<double> values{from, to};
    for (std::size_t i = 1; i + 1 < count; ++i) {
        const double part = static_cast<double>(i) / static_cast<double>(count - 1);
        double value = wide ? from * std::pow(to / from, part) : from + (to - from) * part;
        if (wide) value = dimension == Dimension::time ? roundedUpTime(value) : nearestOneTwoFive(value * shown) / shown;
        values.insert(std::clamp(value, from, to));
    }
    return values;
}

// Waits fall steeply with the first nodes that are added, so the search begins to bisect near today's size.
std::vector<std::string> sizesOfLongLog(double from, double to, const ClusterMeasures& today) {
    std::set<double> sizes;
    for (const double size : {from, 1.0 * today.nodes, 1.25 * today.nodes, to})
        sizes.insert(std::ceil(std::clamp(size, from, to) / today.nodeStep) * today.nodeStep);
    std::vector<std::string> texts(sizes.size());
    std::ranges::transform(sizes, texts.begin(), settingText);
    return texts;
}

}  // namespace

double roundedUpTime(double seconds) {
    const double unit = seconds > 72'000 ? 86'400 : seconds > 3000 ? 3600 : seconds > 100 ? 60 : 1;
    const double value = std::clamp(seconds, 1e-6, 8e8) / unit, power = std::pow(10, std::floor(std::log10(value)));
    for (const double digits : {1.0, 1.2, 1.5, 2.0, 2.5, 3.0, 4.0, 5.0, 6.0, 8.0})
        if (digits * power >= value * (1 - 1e-9)) return settingNumber(settingText(digits * power * unit));
    return 10 * power * unit;
}

std::vector<std::string> valuesOver(const ValueRange& range, std::size_t most) {
    const auto [from, to] = std::minmax(range.from, range.to);
    const double step = range.step;
    std::set<double> values;
    if (step > 0 && (to - from) / step + 1 <= static_cast<double>(most))
        for (int i = 0; i <= static_cast<int>((to - from) / step); ++i) values.insert(from + i * step);
    else
        values = spreadValues(from, to, most >= 13 ? 13 : 7, range.dimension);
    std::vector<std::string> texts;
    texts.reserve(values.size());
    for (const double value : values)
        texts.push_back(settingText(step > 0 ? std::ceil(value / step - 1e-9) * step + 0.0 : value));
    texts.erase(std::unique(texts.begin(), texts.end()), texts.end());
    return texts;
}

ValueRange usualSizes(const PlanSubject& subject, double cores) {
    const double nodes = subject.cluster.nodes, step = subject.cluster.nodeStep, least = leastNodesFor(subject, cores);
    const double most = std::min(std::max({2 * nodes, 2 * least, subject.isJobQueue ? tenNodesMore(subject) : 8.0}),
                                 std::floor((kMostNodes - 1) / step) * step);  // a star's storage is one more
    // Where jobs wait today, the waits on fewer nodes would dwarf all others.
    const bool waits = subject.isJobQueue && subject.defaultGoals.relative.value_or(RelativeGoal()).today > 0;
    return {std::max(least, waits || subject.isLongLog() ? nodes : std::floor(nodes / step / 2) * step), most, Dimension::number,
            step};
}

std::vector<std::string> sizesOver(double from, double to, std::size_t most, const PlanSubject& subject) {
    if (subject.isLongLog()) return sizesOfLongLog(std::min(from, to), std::max(from, to), subject.cluster);
    const ValueRange usual = usualSizes(subject, std::max<double>(subject.cluster.cores, subject.leastCores));
    const bool isUsual = from == usual.from && to == usual.to;
    if (subject.isCostly() && isUsual)
        return {settingText(std::clamp<double>(subject.cluster.nodes, std::min(from, to), std::max(from, to)))};
    std::vector<std::string> sizes =
        valuesOver({from, to, Dimension::number, static_cast<double>(subject.cluster.nodeStep)}, subject.isCostly() ? 3 : most);
    // Where today's nodes cannot keep up, sizes that cannot either would tell nothing more.
    const auto isOverloaded = [&](const std::string& size) {
        return settingNumber(size) < subject.coreLoad * subject.cluster.nodes;
    };
    if (isUsual && subject.coreLoad >= 1 && sizes.size() > 2)
        sizes.erase(sizes.begin() + 1, std::find_if_not(sizes.begin() + 1, sizes.end() - 1, isOverloaded));
    if (!subject.isJobQueue || most < kMaxPlanColumns) return sizes;
    for (const double size : {static_cast<double>(subject.cluster.nodes), tenNodesMore(subject)}) {
        const auto next = ranges::lower_bound(sizes, size, {}, settingNumber);
        if (next != sizes.begin() && next != sizes.end() && settingNumber(*next) != size) sizes.insert(next, settingText(size));
    }
    return sizes;
}

// In a mixed cluster of any size, one node of a scarce kind may be the answer.
double sizeResolutionAt(double size, const PlanSubject& subject) {
    constexpr double kShareOfChange = 0.2, kShareOfCluster = 0.01;  // the error of the model is larger
    if (!subject.isLongLog()) return subject.record != nullptr && !subject.isMixed ? kShareOfCluster * size : 0;
    return std::max(kShareOfChange * std::abs(size - subject.cluster.nodes), subject.isMixed ? 0 : kShareOfCluster * size);
}

double tenNodesMore(const PlanSubject& subject) {
    const double step = subject.cluster.nodeStep;
    return subject.cluster.nodes + std::ceil(10 / step) * step;
}

std::vector<double> numbersOfAxis(const Axis& axis) {
    for (const Dimension dimension :
         {Dimension::number, Dimension::time, Dimension::bandwidth, Dimension::bytes, Dimension::speed}) {
        std::vector<double> numbers;
        for (const std::string& value : axis.values)
            if (const Result<double> number = parseQuantity(value, dimension); number && std::isfinite(*number))
                numbers.push_back(*number);
        if (numbers.size() == axis.values.size()) return numbers;
    }
    return {};
}

}  // namespace loom
