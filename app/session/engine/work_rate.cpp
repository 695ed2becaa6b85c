#include "app/session/engine/work_rate.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/model/record/record_scan.h"
#include "core/results/trace/metrics/bounds.h"

namespace loom {

namespace {

constexpr std::size_t kRateBins = 160, kMostRateBins = 1600, kRateWindow = 8;

double imagesFinishedBy(const TaskGraph& graph, TaskId task) {
    for (const TaskId next : graph.successors(task))
        if (graph.itemCount(next) > 0) return 0;
    return graph.itemCount(task);
}

// The bins do not depend on when the run ends, so that a failure changes none before it.
double widthOfBins(const Run& run, double end) {
    const Scenario& scenario = *run.scenario;
    const double bound =
        std::max(criticalPathTime(*scenario.graph, *scenario.platform), areaTime(*scenario.graph, *scenario.platform)).seconds();
    double width = (run.world == WorldKind::simulated && bound > 0 && bound <= end ? bound : end) / kRateBins;
    while (end / width > kMostRateBins) width *= 2;
    return width;
}

// Spreads the work of each attempt over its time, in proportion to the speed of its node.
class RateBins {
public:
    RateBins(std::size_t nodes, double width, double end)
        : width_(width), bins_(static_cast<std::size_t>(std::ceil(end / width - 1e-9))), speeds_(nodes, {{0, 1}}) {}

    void changeSpeed(NodeId node, double time, double factor) { speeds_[node.index()].emplace_back(time, factor); }
    // Attempts end in the order of time. `whole` is the s of work that would do the whole amount; 0 if this attempt has done it.
    void add(NodeId node, double from, double to, double amount, double whole) {
        if (whole == 0)
            forSpeeds(node, from, to, [&](double begin, double end, double factor) { whole += (end - begin) * factor; });
        if (!(whole > 0)) bins_[binOf(to)] += amount;
        forSpeeds(node, from, whole > 0 ? to : from, [&](double begin, double end, double factor) {
            for (std::size_t bin = binOf(begin); bin <= binOf(end); ++bin)
                bins_[bin] += amount * factor / whole *
                              std::max(0.0, std::min(end, width_ * static_cast<double>(bin + 1)) -
                                                std::max(begin, width_ * static_cast<double>(bin)));
        });
    }
    [[nodiscard]] const std::vector<double>& bins() const { return bins_; }

private:
    [[nodiscard]] std::size_t binOf(double time) const {
        return std::min(static_cast<std::size_t>(time / width_), bins_.size() - 1);
    }
    template <class Visit>
    void forSpeeds(NodeId node, double from, double to, Visit visit) const {
        for (auto speed = speeds_[node.index()].rbegin(); to > from; ++speed)
            if (speed->first < to) visit(std::max(from, speed->first), std::exchange(to, speed->first), speed->second);
    }

    double width_;  // s
    std::vector<double> bins_;
    std::vector<std::vector<std::pair<double, double>>> speeds_;  // by node: since when it has had each factor
};

}  // namespace

bool recognisesImages(const Scenario& scenario) {
    return !scenario.system && scenario.graph->taskCount() > 0 && scenario.file.real.kernel.name == "inference";
}

WorkRate workRateOf(const Run& run) {
    WorkRate rate;
    const TaskGraph& graph = *run.scenario->graph;
    const std::size_t records = run.trace->size();
    const double end = run.trace->end().seconds();
    if (run.scenario->system || graph.taskCount() == 0 || !(end > 0)) return rate;
    if (recognisesImages(*run.scenario))
        for (std::size_t task = 0; task < graph.taskCount(); ++task) rate.images += imagesFinishedBy(graph, TaskId(task));

    const Platform& platform = *run.scenario->platform;
    const double width = widthOfBins(run, end);
    RateBins sums(platform.nodeCount(), width, end);
    std::vector<std::pair<double, NodeId>> running(graph.taskCount());  // since when and where
    std::vector<double> lastDown(platform.nodeCount(), -1);
    using enum RecordKind;
    for (const Record& record : RecordScan(*run.trace, {computeBegin, computeEnd, taskRetry, nodeDown, nodeSpeed}, 0, records)) {
        const double now = std::clamp(record.time.seconds(), 0.0, end);
        if (record.kind == nodeDown || record.kind == nodeSpeed) {
            if (record.subject >= lastDown.size()) continue;
            if (record.kind == nodeDown) lastDown[record.subject] = now;
            if (record.kind == nodeSpeed) sums.changeSpeed(record.node(), now, record.a / 1e6);
            continue;
        }
        if (record.subject >= running.size()) continue;
        const auto [since, node] = std::exchange(
            running[record.subject], {now, record.kind == computeBegin && record.a < lastDown.size() ? record.node() : NodeId()});
        if (record.kind == computeBegin || !node.valid()) continue;
        const double amount = rate.images > 0 ? imagesFinishedBy(graph, record.task()) : 1;
        // An attempt that is lost has worked until then.
        const double whole = graph.work(record.task()) * graph.scaling(record.task()) / platform.node(node).speed;
        if (record.kind == computeEnd)
            sums.add(node, since, now, amount, 0);
        else if (run.world == WorldKind::simulated && whole > 0)
            sums.add(node, since, lastDown[node.index()] >= since ? lastDown[node.index()] : now, amount, whole);
    }
    for (std::size_t point = 0; point <= sums.bins().size(); ++point) {
        double sum = 0;
        for (std::size_t bin = point - std::min(point, kRateWindow); bin < point; ++bin) sum += sums.bins()[bin];
        rate.points.time.push_back(std::min(end, width * static_cast<double>(point)));
        rate.points.value.push_back(sum / (kRateWindow * width));
    }
    return rate;
}

}  // namespace loom
