#include "tests/support/random_shapes.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>
#include <vector>

#include "core/base/rng.h"
#include "core/schedule/scheduler.h"
#include "tests/support/random_scenario.h"

namespace loom::test {

namespace {

class ShapeDrawer {
public:
    // Platform, network and most trouble are those of randomScenario().
    explicit ShapeDrawer(std::uint64_t seed)
        : stream_(seed, Purpose::test, 9),
          base_(randomScenario(seed)),
          platform_(resolvePlatform(base_.platform, "", seed).value()),
          round_(chance(40)) {}

    ScenarioFile draw() {
        ScenarioFile file = base_;
        file.compute = Spec{"slots", {}};
        gangs_ = !file.fetchAhead;
        hosted_ = false;
        if (chance(40)) {
            file.workload = InlineWorkload{};
            file.sharing = chance(75) ? GraphSharing::fair : GraphSharing::order;
            for (std::uint64_t count = 1 + upTo(2); file.workloads.size() < count;)
                file.workloads.push_back(member(file.workloads.size()));
        } else {
            WorkloadSpec only = workload(0);
            file.workload = std::move(only.workload);
            file.additions = std::move(only.additions);
            file.scheduler = only.scheduler.value();
            file.schedulerHost = only.host;
            file.secondAttempts = only.secondAttempts;
        }
        if (chance(25))
            file.programs.push_back(
                {"noise", Spec{"load", {{"work", std::to_string(time(0.5, 3))}, {"times", "4"}}}, {}, {}, 1 + upTo(1)});
        addTrouble(file.failures);
        return file;
    }

private:
    std::uint32_t upTo(std::uint64_t bound) { return static_cast<std::uint32_t>(stream_.below(bound + 1)); }
    bool chance(std::uint64_t percent) { return stream_.below(100) < percent; }
    // In some scenarios half seconds, so that much happens in one instant.
    double time(double low, double high) {
        const double drawn = stream_.uniform(low, high);
        return round_ ? std::round(2 * drawn) / 2 : drawn;
    }
    Time moment(double high) { return Time::fromSeconds(time(0, high)); }
    const NodeInfo& anyNode() { return platform_.node(NodeId(upTo(platform_.nodeCount() - 1))); }

    InlineTask task(const std::string& id) {
        InlineTask task;
        task.id = id;
        task.work = chance(8) ? 0 : 1e9 * time(0.1, 5);
        task.cores = chance(20) ? 2 : 1;
        task.memory = chance(20) ? 3e9 : 0;
        task.release = chance(5) ? time(0, 5) : 0;
        TaskTerms& terms = task.terms;
        if (!platform_.node(NodeId(0)).accelerators.empty() && chance(25)) {
            task.accelerator = "gpu";
        } else if (chance(25)) {
            terms.wholeNodes = chance(20);
            terms.parts = 1 + upTo(std::min<std::size_t>(3, platform_.nodeCount() / 2));
        } else if (const NodeInfo& node = anyNode(); node.cores > 0 && chance(15)) {
            terms.on = {node.group.empty() || chance(50) ? node.name : node.group};
        }
        if (chance(12)) terms.apart = chance(50) ? "red" : "blue";
        if (chance(20)) terms.save = {time(0.3, 2), time(0, 0.3), chance(50) ? 2e7 : 0};
        if (terms.save.bytes > 0 && chance(40)) terms.save.to = anyNode().name;
        return task;
    }

    // Tasks wait for some of the six before them, and read files, of earlier pieces too.
    InlineWorkload piece() {
        InlineWorkload out;
        const std::uint32_t first = tasks_;
        const auto idOf = [](std::uint32_t number) { return "t" + std::to_string(number); };
        for (InlineFile& file : files_) file.consumers.clear();
        const std::size_t firstFile = files_.size();
        std::uint32_t gangBegin = 0, gangEnd = 0;
        for (const std::uint32_t end = first + 1 + upTo(14); tasks_ < end; ++tasks_) {
            InlineTask& added = out.tasks.emplace_back(task(idOf(tasks_)));
            if (tasks_ >= gangEnd) gangBegin = tasks_;
            if (tasks_ >= gangEnd && gangs_ && chance(10)) gangEnd = tasks_ + 2 + upTo(1);
            const bool inGang = tasks_ < gangEnd;
            if (inGang) added.terms.together = "g" + std::to_string(gangBegin);
            for (std::uint32_t parent = gangBegin - std::min(gangBegin, 6U); parent < gangBegin; ++parent)
                if (chance(20))
                    out.edges.push_back(
                        {idOf(parent), added.id, parent < first || chance(round_ ? 70 : 20) ? 0 : stream_.uniform(1e3, 1e8)});
            for (InlineFile& file : files_) {
                if (!chance(15)) continue;
                file.consumers.push_back(added.id);
                if (!inGang && !file.producer.empty() && chance(30)) added.terms.near = file.id;
            }
            if (tasks_ + 1 >= gangEnd && chance(25))
                files_.push_back({"f" + added.id, stream_.uniform(1e3, 1e8), chance(75) ? added.id : "", {}});
        }
        for (std::size_t f = 0; f < files_.size(); ++f)
            out.files.push_back(f >= firstFile ? files_[f] : InlineFile{files_[f].id, 0, {}, files_[f].consumers});
        return out;
    }

    WorkloadSpec workload(double submit) {
        tasks_ = 0;
        files_.clear();
        WorkloadSpec spec;
        spec.submit = submit;
        spec.workload = piece();
        for (double at = submit; spec.additions.size() < 3 && chance(40);) {
            AdditionSpec& addition = spec.additions.emplace_back();
            addition.at = at += time(0, 6);
            if (chance(40)) addition.after = "t" + std::to_string(upTo(tasks_ - 1));
            addition.workload = piece();
        }
        // Most schedulers plan; those that do not take more different ways through the coordinator.
        const bool online = chance(50);
        do {
            spec.scheduler = Spec{swarmSchedulers()[upTo(swarmSchedulers().size() - 1)].name, {}};
        } while (makeScheduler(*spec.scheduler).value()->isStatic() == online);
        if (chance(40)) spec.secondAttempts.after = stream_.uniform(1, 2);
        if (chance(35))
            spec.host = {
                chance(70) ? anyNode().name : "", time(0, 0.4), time(0, 0.4), time(0, 0.05), time(0, 0.01), time(0, 0.01)};
        if (!spec.host.on.empty() && chance(50)) spec.host.takeover = time(0.5, 2);
        hosted_ = hosted_ || !spec.host.on.empty();
        return spec;
    }

    WorkloadSpec member(std::size_t index) {
        WorkloadSpec spec = workload(chance(30) ? time(0, 5) : 0);
        spec.name = "w" + std::to_string(index);
        spec.priority = chance(30) ? 1 : 0;
        spec.most = chance(30) ? 2 + upTo(8) : 0;
        return spec;
    }

    void addTrouble(FailurePlan& failures) {
        while (chance(45)) failures.crashes.push_back({anyNode().name, moment(15), moment(3)});
        if (chance(50)) failures.slowdowns.push_back({anyNode().name, moment(5), Time::fromSeconds(20), 8});
        if (chance(20) && platform_.nodeCount() > 1)
            failures.partitions.push_back(
                {{{platform_.node(NodeId(0)).name}, {platform_.node(NodeId(1)).name}}, moment(8), Time::fromSeconds(3)});
        if (!hosted_ || !chance(50)) return;
        MessageFault& fault = failures.messages.emplace_back();
        fault.loss = 0.2;
        fault.jitter = time(0, 0.3);
    }

    RandomStream stream_;
    ScenarioFile base_;
    Platform platform_;
    bool round_;
    bool gangs_ = false, hosted_ = false;
    std::uint32_t tasks_ = 0;        // of the graph being drawn
    std::vector<InlineFile> files_;  // the same
};

}  // namespace

Result<ScenarioPtr> randomShapes(std::uint64_t seed) {
    ShapeDrawer drawer(seed);
    Result<ScenarioPtr> scenario = resolveScenario(drawer.draw());
    for (int again = 0; again < 100 && !scenario; ++again) scenario = resolveScenario(drawer.draw());
    return scenario;
}

}  // namespace loom::test
