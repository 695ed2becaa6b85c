#include "tests/support/random_shapes.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "core/base/rng.h"
#include "tests/support/random_scenario.h"

namespace loom::test {

namespace {

class ShapeDice {
public:
    explicit ShapeDice(std::uint64_t seed) : stream_(seed, Purpose::test, 9) {}
    std::uint64_t upTo(std::uint64_t bound) { return stream_.below(bound + 1); }
    bool chance(std::uint64_t percent) { return stream_.below(100) < percent; }
    double between(double low, double high) { return stream_.uniform(low, high); }

private:
    RandomStream stream_;
};

// How many parts of the task the whole platform can hold at once.
std::uint32_t capacityFor(const InlineTask& task, const Platform& platform) {
    std::uint32_t parts = 0;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) {
        const NodeInfo& node = platform.node(NodeId(n));
        std::uint32_t here = node.cores / task.cores;
        if (node.memory > 0 && task.memory > 0) here = std::min(here, static_cast<std::uint32_t>(node.memory / task.memory));
        if (!task.accelerator.empty()) here = 0;
        if (task.terms.wholeNodes) here = std::min(here, 1u);
        parts += here;
    }
    return parts;
}

void drawTerms(ShapeDice& dice, const Platform& platform, InlineWorkload& workload) {
    for (InlineTask& task : workload.tasks) {
        task.terms.wholeNodes = task.accelerator.empty() && dice.chance(5);
        if (dice.chance(25)) task.terms.parts = static_cast<std::uint32_t>(1 + dice.upTo(3));
        task.terms.parts = std::clamp(task.terms.parts, 1u, std::max(1u, capacityFor(task, platform)));
        if (dice.chance(10) && task.terms.parts == 1) task.terms.apart = dice.chance(50) ? "red" : "blue";
        if (dice.chance(15)) task.terms.save = {dice.between(0.2, 2), dice.between(0, 0.2), 0};
    }
}

// Two tasks that wait for nobody start together.
void drawGroup(ShapeDice& dice, const Platform& platform, InlineWorkload& workload) {
    std::set<std::string> waiting;
    for (const InlineEdge& edge : workload.edges) waiting.insert(edge.to);
    for (const InlineFile& file : workload.files)
        if (!file.producer.empty()) waiting.insert(file.consumers.begin(), file.consumers.end());
    std::uint32_t cores = 0;
    std::uint32_t members = 0;
    for (InlineTask& task : workload.tasks) {
        if (waiting.contains(task.id) || task.cores > 1 || task.memory > 0 || !task.accelerator.empty() || !task.terms.isPlain())
            continue;
        if (++cores > platform.totalCores() || ++members > 2 + dice.upTo(1)) return;
        task.terms.together = "ring";
    }
}

// The tasks of every other number form a graph of their own.
void splitGraph(ShapeDice& dice, ScenarioFile& file) {
    const InlineWorkload all = std::get<InlineWorkload>(file.workload);
    file.workloads.resize(2);
    file.workloads[0].name = "a";
    file.workloads[1].name = "b";
    for (std::size_t i = 0; i < 2; ++i) {
        InlineWorkload half;
        std::set<std::string> names;
        for (std::size_t t = i; t < all.tasks.size(); t += 2) {
            half.tasks.push_back(all.tasks[t]);
            names.insert(all.tasks[t].id);
        }
        if (half.tasks.empty()) {
            half.tasks.emplace_back();
            half.tasks.back().id = "alone";
        }
        for (const InlineEdge& edge : all.edges)
            if (names.contains(edge.from) && names.contains(edge.to)) half.edges.push_back(edge);
        file.workloads[i].workload = std::move(half);
        if (dice.chance(30)) file.workloads[i].submit = dice.between(0, 5);
        if (dice.chance(30)) file.workloads[i].priority = dice.between(-1, 1);
        if (dice.chance(30)) file.workloads[i].secondAttempts.after = dice.between(1, 3);
    }
    file.workloads[1].scheduler = Spec{dice.chance(50) ? "dask" : "fifo", {}};
    file.workload = InlineWorkload{};
    file.sharing = dice.chance(50) ? GraphSharing::fair : GraphSharing::order;
    file.fetchAhead = false;
}

}  // namespace

ScenarioFile randomShapes(std::uint64_t seed) {
    ScenarioFile file = randomScenario(seed);
    ShapeDice dice(seed);
    file.compute = Spec{"slots", {}};
    const Platform platform = resolvePlatform(file.platform, "", seed).value();
    InlineWorkload& workload = std::get<InlineWorkload>(file.workload);
    drawTerms(dice, platform, workload);
    if (dice.chance(30)) {
        drawGroup(dice, platform, workload);
        file.fetchAhead = false;
    }
    if (dice.chance(40)) file.secondAttempts.after = dice.between(1, 3);
    if (dice.chance(25)) {
        file.schedulerHost = {
            dice.chance(60) ? "n0" : "", dice.between(0, 0.01), dice.between(0, 0.02), dice.between(0, 0.005), 0.001, 0.001, 0};
        if (dice.chance(50)) file.schedulerHost.takeover = dice.between(0.1, 2);
    }
    if (dice.chance(40)) splitGraph(dice, file);
    return file;
}

}  // namespace loom::test
