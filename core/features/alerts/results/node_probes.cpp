// Cores, memory and attempts of each node. Its counters start again when it does, as an exporter's.
#include <algorithm>
#include <functional>
#include <queue>

#include "core/base/ranges.h"
#include "core/features/alerts/results/probes.h"
#include "core/results/trace/metrics/metrics_series.h"
#include "core/scenario/failures/checkpoint_plan.h"

namespace loom {

namespace {

constexpr std::size_t kLeastForMedian = 3;

class RunningMedian {
public:
    void add(double value) {
        lower_.push(value);
        upper_.push(lower_.top());
        lower_.pop();
        if (upper_.size() <= lower_.size()) return;
        lower_.push(upper_.top());
        upper_.pop();
    }
    // Returns 0 while there are too few samples.
    [[nodiscard]] double value() const { return lower_.size() + upper_.size() < kLeastForMedian ? 0 : lower_.top(); }

private:
    std::priority_queue<double> lower_;
    std::priority_queue<double, std::vector<double>, std::greater<>> upper_;
};

class NodeProbes final : public ProbeSet {
public:
    explicit NodeProbes(const Run& run)
        : scenario_(*run.scenario),
          graph_(*scenario_.graph),
          platform_(*scenario_.platform),
          busy_(run, BusyCores::Holds::told),
          nodes_(platform_.nodeCount()),
          medians_(graph_.kindCount()) {}

    bool read(const Record& record) override {
        bool changed = false;
        for (const BusyCores::Change& change : busy_.fold(record)) {
            Counters& node = nodes_[change.node.index()];
            node.coreSeconds = coreSeconds(node, record.time);
            node.countedTo = record.time;
            node.busy += change.by;
            changed = true;
        }
        for (const BusyCores::Hold& hold : busy_.holds())
            if (!hold.withNode) holdMemory(hold);
        return readAttempt(record) || changed;
    }

    Probe probe(std::string_view name) override {
        if (name == "utilisation")
            return ofCluster([](const Counters& node) { return static_cast<double>(node.busy); },
                             [](const NodeInfo& info) { return static_cast<double>(info.slotCount()); });
        if (name == "memory_utilisation")
            return ofCluster([](const Counters& node) { return node.memory; }, [](const NodeInfo& info) { return info.memory; });
        if (name == "node_utilisation")
            return ofNodes([](const Counters& node, const NodeInfo& info, Time) {
                return static_cast<double>(node.busy) / info.slotCount();
            });
        if (name == "node_cores")
            return ofNodes([](const Counters&, const NodeInfo& info, Time) { return static_cast<double>(info.cores); });
        if (name == "node_cpu_seconds_total")
            return ofNodes(
                [](const Counters& node, const NodeInfo& info, Time now) { return coreSeconds(node, now) / info.slotsPerCore; });
        if (name == "node_memory_used_bytes")
            return ofNodes([](const Counters& node, const NodeInfo&, Time) { return node.memory; });
        if (name == "node_memory_utilisation")
            return ofNodes([](const Counters& node, const NodeInfo& info, Time) {
                return info.memory > 0 ? Reading(node.memory / info.memory) : std::nullopt;
            });
        if (name == "node_attempts_total")
            return ofNodes([](const Counters& node, const NodeInfo&, Time) { return node.attempts; });
        if (name == "node_errors_total") return ofNodes([](const Counters& node, const NodeInfo&, Time) { return node.errors; });
        if (name == "node_straggler_ratio") {
            keepsMedians_ = true;
            return greatestRatio(&Attempt::began, [this](TaskId task) { return medians_[graph_.kind(task).index()].value(); });
        }
        return greatestRatio(&Attempt::saved, [this](TaskId task) { return savePointsOf(scenario_, task).every; });
    }

private:
    struct Attempt {
        TaskId task;
        std::uint16_t number = 0;
        Time began, saved;
        bool voted = false;  // it has a result, so its end is no error of its node
    };
    struct Counters {
        bool up = true;
        std::int64_t busy = 0, heldLanes = 0;
        double memory = 0, attempts = 0, errors = 0;
        double coreSeconds = 0;
        Time countedTo = {};
        std::vector<Attempt> running = {};
    };

    static double coreSeconds(const Counters& node, Time now) {
        return node.coreSeconds + static_cast<double>(node.busy) * (now - node.countedTo).seconds();
    }

    void holdMemory(const BusyCores::Hold& hold) {
        Counters& node = nodes_[hold.node.index()];
        const double lanesOfPart = graph_.terms(hold.task).wholeNodes ? platform_.lanes(hold.node) : graph_.cores(hold.task);
        node.heldLanes += hold.lanes;
        node.memory = node.heldLanes <= 0
                          ? 0
                          : node.memory + graph_.memory(hold.task) * static_cast<double>(hold.lanes) / std::max(1.0, lanesOfPart);
    }

    bool readAttempt(const Record& record) {
        const RecordKind kind = record.kind;
        if (kind == RecordKind::nodeDown || kind == RecordKind::nodeUp) {
            nodes_[record.subject] =
                Counters{.up = kind == RecordKind::nodeUp, .busy = nodes_[record.subject].busy, .countedTo = record.time};
            return true;
        }
        if (kind == RecordKind::computeBegin) {
            nodes_[record.a].running.push_back({record.task(), record.extra, record.time, record.time});
            return true;
        }
        const bool saves = kind == RecordKind::stateSaved || kind == RecordKind::stateRestored;
        if (!saves && kind != RecordKind::resultChecked && kind != RecordKind::computeEnd && kind != RecordKind::computeFailed &&
            kind != RecordKind::computeStopped)
            return false;
        Counters& node = nodes_[record.a];
        const auto attempt = ranges::find_if(
            node.running, [&](const Attempt& each) { return each.task == record.task() && each.number == record.extra; });
        if (attempt == node.running.end()) return true;
        if (saves) {
            attempt->saved = record.time;
        } else if (kind == RecordKind::resultChecked) {
            attempt->voted = true;
        } else {
            ++node.attempts;
            node.errors += kind == RecordKind::computeFailed && !attempt->voted ? 1 : 0;
            if (kind == RecordKind::computeEnd && keepsMedians_)
                medians_[graph_.kind(record.task()).index()].add((record.time - attempt->began).seconds());
            *attempt = node.running.back();
            node.running.pop_back();
        }
        return true;
    }

    template <class Value>
    Probe ofNodes(Value value) {
        return probeOfNodes(platform_, [this, value](NodeId id, Time now) -> Reading {
            if (!platform_.computes(id)) return std::nullopt;
            return value(nodes_[id.index()], platform_.node(id), now);
        });
    }

    Probe ofCluster(double (*used)(const Counters&), double (*capacity)(const NodeInfo&)) {
        return probeOfCluster([this, used, capacity] {
            double taken = 0, all = 0;
            for (std::size_t n = 0; n < nodes_.size(); ++n) {
                const double has = capacity(platform_.node(NodeId(n)));
                if (!nodes_[n].up || has <= 0) continue;
                taken += used(nodes_[n]);
                all += has;
            }
            return all > 0 ? Reading(taken / all) : std::nullopt;
        });
    }

    // Of the attempts for which `usual` is above zero.
    template <class Usual>
    Probe greatestRatio(Time Attempt::*since, Usual usual) {
        return ofNodes([since, usual](const Counters& node, const NodeInfo&, Time now) {
            Reading greatest;
            for (const Attempt& attempt : node.running)
                if (const double seconds = usual(attempt.task); seconds > 0)
                    greatest = std::max(greatest.value_or(0), (now - attempt.*since).seconds() / seconds);
            return greatest;
        });
    }

    const Scenario& scenario_;
    const TaskGraph& graph_;
    const Platform& platform_;
    BusyCores busy_;
    std::vector<Counters> nodes_;
    std::vector<RunningMedian> medians_;  // by kind of task
    bool keepsMedians_ = false;
};

}  // namespace

std::unique_ptr<ProbeSet> makeNodeProbes(const Run& run) { return std::make_unique<NodeProbes>(run); }

}  // namespace loom
