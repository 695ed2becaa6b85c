#include "core/results/trace/recorded_trace.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <queue>
#include <tuple>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/model/graph/job_cores.h"
#include "core/model/platform/topologies.h"

namespace loom {

namespace {

constexpr PortInfo kAnyPort{1e9, 0};  // nothing moves in the trace
constexpr std::uint64_t kMaxRecordedLanes = 1'000'000;  // of one task

// The cores of one machine, given out from the first that is free; it has as many as are ever needed.
class Lanes {
public:
    std::uint32_t take(std::uint32_t width) {
        for (auto hole = free_.begin(); hole != free_.end(); ++hole) {
            if (hole->second < width) continue;
            const auto [first, room] = *hole;
            *hole = {first + width, room - width};
            if (room == width) free_.erase(hole);
            return first;
        }
        std::uint32_t first = count_;
        if (!free_.empty() && std::prev(free_.end())->first + std::prev(free_.end())->second == count_) {
            first = std::prev(free_.end())->first;
            free_.erase(std::prev(free_.end()));
        }
        count_ = first + width;
        return first;
    }
    void give(std::uint32_t first, std::uint32_t width) {
        const auto here = free_.emplace(std::ranges::lower_bound(free_, std::pair(first, 0U)), first, width);
        if (const auto next = std::next(here); next != free_.end() && first + width == next->first) {
            here->second += next->second;
            free_.erase(next);
        }
        if (here == free_.begin()) return;
        const auto before = std::prev(here);
        if (before->first + before->second != first) return;
        before->second += here->second;
        free_.erase(here);
    }
    [[nodiscard]] std::uint32_t count() const { return count_; }

private:
    std::vector<std::pair<std::uint32_t, std::uint32_t>> free_;  // first lane and how many, ascending; they do not touch
    std::uint32_t count_ = 0;
};

// The cores that a task has on one machine.
struct MachineShare {
    std::uint32_t machine, width, lane = 0;
};

struct Ending {
    Time at;
    TaskId task;
    std::vector<MachineShare> shares;
    friend bool operator>(const Ending& a, const Ending& b) { return std::tie(a.at, a.task) > std::tie(b.at, b.task); }
};

class RecordedTrace {
public:
    RecordedTrace(const TaskGraph& graph, const RecordedRun& record)
        : graph_(graph), record_(record), rowOfHost_(record.hosts.size()), trace_(std::make_shared<Trace>()) {
        for (const RecordedMachine& each : record.machines) names_.push_back(each.name);
        std::vector<std::uint32_t> hosts(record.hosts.size());
        std::iota(hosts.begin(), hosts.end(), 0);
        stableSort(hosts, {}, [&](std::uint32_t host) {  // n2 comes before n10
            const std::string_view name = record.hosts[host];
            return std::tuple(name.substr(0, name.find_last_not_of("0123456789") + 1), name.size(), name);
        });
        for (const std::uint32_t host : hosts) {
            rowOfHost_[host] = static_cast<std::uint32_t>(names_.size());
            names_.push_back(record.hosts[host]);
        }
        lanes_.resize(names_.size() + 1);
    }

    std::shared_ptr<Trace> write() {
        for (const TaskId task : inOrderOfStart()) begin(task);
        endUntil(Time::never());
        trace_->append({std::max(last_, Time::fromSeconds(std::max(0.0, record_.makespan.value_or(0)))), RecordKind::runEnd});
        return trace_;
    }
    [[nodiscard]] const std::vector<std::string>& names() const { return names_; }
    [[nodiscard]] std::uint32_t lanesOf(std::size_t machine) const { return lanes_[machine].count(); }

private:
    [[nodiscard]] std::vector<TaskId> inOrderOfStart() const {
        std::vector<TaskId> tasks;
        for (std::size_t t = 0; t < graph_.taskCount(); ++t)
            if (record_.timed(t) && record_.start[t] >= 0) tasks.push_back(TaskId(t));
        stableSort(tasks, {}, [&](TaskId task) { return record_.start[task.index()]; });
        return tasks;
    }
    [[nodiscard]] std::size_t machineOf(TaskId task) const {
        const std::uint32_t machine = task.index() < record_.machine.size() ? record_.machine[task.index()] : RecordedRun::kNoMachine;
        return std::min<std::size_t>(machine, names_.size());
    }
    [[nodiscard]] std::uint32_t widthOf(TaskId task) const {
        return static_cast<std::uint32_t>(std::min<std::uint64_t>(jobCores(graph_, task), kMaxRecordedLanes));
    }
    // A log does not say how a job's cores were spread over its hosts, so they are spread evenly.
    [[nodiscard]] std::vector<MachineShare> sharesOf(TaskId task) const {
        if (task.index() >= record_.hostsOfTask.size() || record_.hostsOfTask[task.index()].empty())
            return {{static_cast<std::uint32_t>(machineOf(task)), widthOf(task)}};
        const std::vector<std::uint32_t>& hosts = record_.hostsOfTask[task.index()];
        std::vector<MachineShare> shares;
        for (const std::uint32_t host : hosts) {
            const std::size_t width = (widthOf(task) + shares.size()) / hosts.size();
            shares.push_back({rowOfHost_[host], static_cast<std::uint32_t>(std::clamp<std::size_t>(width, 1, UINT16_MAX))});
        }
        return shares;
    }

    void append(Time time, RecordKind kind, TaskId task, const MachineShare& share) {
        last_ = time;
        const auto extra = static_cast<std::uint16_t>(kind == RecordKind::partHeld ? share.width : 0);
        trace_->append({time, kind, 0, extra, static_cast<std::uint32_t>(task.index()), share.machine, share.lane});
    }
    void begin(TaskId task) {
        const Time start = Time::fromSeconds(record_.start[task.index()]);
        endUntil(start);
        std::vector<MachineShare> shares = sharesOf(task);
        for (MachineShare& share : shares) {
            share.lane = lanes_[share.machine].take(share.width);
            if (shares.size() > 1 || share.width != widthOf(task)) append(start, RecordKind::partHeld, task, share);
        }
        append(start, RecordKind::computeBegin, task, shares.front());
        endings_.push({std::max(start, Time::fromSeconds(record_.finish[task.index()])), task, std::move(shares)});
    }
    void endUntil(Time time) {
        for (; !endings_.empty() && endings_.top().at <= time; endings_.pop()) {
            const Ending& ending = endings_.top();
            for (const MachineShare& share : ending.shares) lanes_[share.machine].give(share.lane, share.width);
            append(ending.at, RecordKind::computeEnd, ending.task, ending.shares.front());
        }
    }

    const TaskGraph& graph_;
    const RecordedRun& record_;
    std::vector<std::string> names_;  // the machines, then the hosts
    std::vector<std::uint32_t> rowOfHost_;
    std::vector<Lanes> lanes_;  // by machine, then of the one without a name
    std::priority_queue<Ending, std::vector<Ending>, std::greater<>> endings_;
    std::shared_ptr<Trace> trace_;
    Time last_;
};

NodeInfo machine(std::string name, std::uint32_t slots, std::uint32_t slotsPerCore) {
    NodeInfo node;
    node.name = std::move(name);
    node.cores = std::max(1u, (slots + slotsPerCore - 1) / slotsPerCore);
    node.slotsPerCore = slotsPerCore;
    return node;
}

Result<Platform> machinesOf(const RecordedTrace& trace, std::uint32_t slotsPerCore) {
    std::vector<NodeInfo> nodes;
    for (std::size_t m = 0; m < trace.names().size(); ++m)
        nodes.push_back(machine(trace.names()[m], trace.lanesOf(m), slotsPerCore));
    const std::uint32_t nameless = trace.lanesOf(nodes.size());
    if (nameless > 0 || nodes.empty()) {
        std::string name = "?";
        while (ranges::find(nodes, name, &NodeInfo::name) != nodes.end()) name += '?';
        nodes.push_back(machine(name, nameless, slotsPerCore));
    }
    const std::vector<PortInfo> ports(nodes.size(), kAnyPort);
    return starPlatform(std::move(nodes), ports, {}, NodeId::none(), "recorded machines");
}

}  // namespace

Result<RunPtr> runOfRecord(const Scenario& scenario) {
    static const RecordedRun nothing;
    const RecordedRun& record = scenario.recorded ? *scenario.recorded : nothing;
    RecordedTrace trace(*scenario.graph, record);
    auto run = std::make_shared<Run>();
    run->trace = trace.write();
    Result<Platform> platform = machinesOf(trace, scenario.graph->slotScale().perCore);
    if (!platform) return platform.error();
    auto recorded = std::make_shared<Scenario>();
    recorded->file.name = scenario.file.name;
    recorded->graph = scenario.graph;
    recorded->platform = std::make_shared<const Platform>(*std::move(platform));
    recorded->work = scenario.work;
    run->scenario = std::move(recorded);
    run->world = WorldKind::real;
    run->outcome = Outcome::finished;
    return RunPtr(std::move(run));
}

}  // namespace loom
