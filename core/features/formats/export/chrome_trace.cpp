#include "core/features/formats/export/chrome_trace.h"

#include <algorithm>
#include <cmath>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/file.h"
#include "core/base/ranges.h"
#include "core/scenario/cluster/check_devices.h"
#include "core/scenario/task_workload.h"
#include "core/systems/system_flows.h"
#include "core/features/formats/system_series.h"
#include "core/io/text/text_escape.h"
#include "core/results/trace/metrics/link_use.h"
#include "core/results/trace/metrics/metrics.h"
#include "core/features/formats/export/rank_messages.h"
#include "core/results/trace/timeline.h"
#include "core/results/trace/words.h"

namespace loom {

namespace {

constexpr std::size_t kMostLinks = 8;      // counted one by one
constexpr std::size_t kSystemCounterSteps = 500;

// "1234.567" for 1234567 ns.
std::string microseconds(std::int64_t ns) {
    std::string fraction = std::to_string(ns % 1000);
    fraction.insert(0, 3 - fraction.size(), '0');
    return std::to_string(ns / 1000) + "." + fraction;
}
std::string microseconds(Time time) { return microseconds(std::max<std::int64_t>(0, time.nanoseconds())); }

constexpr std::size_t kPiece = 1 << 20;  // B

// Hands over event after event as text: of a million tasks a document tree, and even the whole text, would take gigabytes.
class ChromeWriter {
public:
    ChromeWriter(const Run& run, TextSink sink)
        : run_(run),
          sink_(std::move(sink)),
          graph_(*run.scenario->graph),
          platform_(*run.scenario->platform),
          timeline_(graph_, platform_, *run.trace),
          commits_(graph_.taskCount()) {
        timeline_.update();
        if (run.scenario->system != nullptr) phases_ = phaseStretches(*run.trace);
        if (!recordsDevicePhases(*run.scenario)) return;
        phases_ = phaseStretches(*run.trace);
        ranges::erase_if(phases_, [](const PhaseStretch& each) { return each.phase == AttemptPhase::starting; });  // on a core
    }

    void write() {
        out_ = "{\"displayTimeUnit\":\"ms\",\"otherData\":{\"scenario\":" + jsonText(run_.scenario->file.name) +
               ",\"fingerprint\":\"" + fingerprint(*run_.trace) + "\"},\n\"traceEvents\":[";
        for (std::size_t i = 0; i < timeline_.bars().size(); ++i) bar(i);
        for (std::size_t i = 0; i < graph_.edgeCount(); ++i) flow(EdgeId(i));
        marks();
        for (const auto& [workload, history] : timeline_.schedulers()) scheduler(workload, history);
        counter("busy cores", "cores", busyCoresSeries(run_));
        counter("ready tasks", "tasks", readySeries(run_));
        counter("transfers", "transfers", transferSeries(run_));
        for (const LinkCourse& course : busiestLinks(run_, kMostLinks))
            counter("link " + platform_.link(course.link).name, "transfers", course.transfers);
        if (run_.scenario->system != nullptr) system(*run_.scenario->system);
        metadata();
        sink_(out_ + "\n]}\n");
    }

private:
    static std::uint64_t pidOf(NodeId node) { return std::uint64_t{node.value} + 1; }
    [[nodiscard]] std::uint64_t clusterPid() const { return platform_.nodeCount() + 1; }
    [[nodiscard]] std::uint64_t downTid(NodeId node) const { return std::uint64_t{platform_.lanes(node)} + 1; }
    static std::uint64_t tidOf(const Bar& bar) { return std::uint64_t{bar.lane} + 1; }

    // Opens an event with what all have; the caller adds members and closes it.
    void begin(char phase, std::uint64_t pid, std::uint64_t tid, std::string_view quotedName) {
        if (out_.size() >= kPiece) {
            sink_(out_);
            out_.clear();
        }
        out_ += first_ ? "\n{\"ph\":\"" : ",\n{\"ph\":\"";
        first_ = false;
        out_ += phase;
        out_ += "\",\"pid\":" + std::to_string(pid) + ",\"tid\":" + std::to_string(tid) + ",\"name\":";
        out_ += quotedName;
    }

    void bar(std::size_t index) {
        const Bar& bar = timeline_.bars()[index];
        switch (bar.kind) {
            case BarKind::compute:
                if (!bar.isPart) commits_[bar.task.index()].push_back(static_cast<std::uint32_t>(index));
                [[fallthrough]];
            case BarKind::lost:
            case BarKind::stopped:
            case BarKind::running:
                return attempt(bar);
            case BarKind::work:
                return work(bar);
            case BarKind::transfer:
                return transfer(bar, index);
            case BarKind::down:
                return slice(bar, downTid(bar.node), jsonText(downWord(bar.down)), "down", "");
            case BarKind::held:
                return;  // nothing computes there
        }
    }

    void slice(const Bar& bar, std::uint64_t tid, std::string_view quotedName, std::string_view category,
               std::string_view arguments) {
        begin('X', pidOf(bar.node), tid, quotedName);
        out_ += ",\"cat\":\"";
        out_ += category;
        out_ += "\",\"ts\":" + microseconds(bar.begin) + ",\"dur\":" + microseconds(bar.end - bar.begin);
        if (!arguments.empty()) {
            out_ += ",\"args\":{";
            out_ += arguments;
            out_ += "}";
        }
        out_ += "}";
        threads_.emplace_back(bar.node, tid);
    }

    void attempt(const Bar& bar) {
        const std::string name = jsonText(graph_.name(bar.task));
        std::string arguments = "\"kind\":" + jsonText(graph_.kindName(graph_.kind(bar.task))) +
                                ",\"attempt\":" + std::to_string(bar.attempt) + ",\"outcome\":\"" + outcomeOf(bar.kind) + "\"";
        const Scenario& scenario = *run_.scenario;
        if (!scenario.members.empty()) arguments += ",\"workload\":" + jsonText(workloadName(scenario, workloadOf(scenario, bar.task)));
        if (bar.isCopy) arguments += ",\"copy\":true";
        if (bar.loss != LossCause::own) arguments += bar.loss == LossCause::group ? ",\"why\":\"group failed\"" : ",\"why\":\"scheduler lost\"";
        const char* category = bar.kind == BarKind::lost ? "lost" : bar.kind == BarKind::stopped ? "stopped" : "compute";
        onLanes(bar, name, category, bar.isPart ? std::string() : arguments);
        if (bar.isPart) return;
        for (const PhaseStretch& stretch : phasesOf(phases_, bar.task, bar.attempt)) {
            Bar inner = bar;
            inner.begin = std::max(stretch.begin, bar.begin);
            inner.end = std::min(stretch.end, bar.end);
            if (inner.begin < inner.end) slice(inner, tidOf(bar), jsonText(attemptPhaseText(stretch.phase).name), "phase", "");
        }
    }

    // Its flows between nodes at their receivers; rates and gauges as counters of the cluster.
    void system(const SystemPlan& plan) {
        std::size_t index = 0;
        for (const SystemFlow& each : flowsBetweenNodes(*run_.trace, run_.trace->size(), platform_.nodeCount())) {
            std::string arguments = "\"from\":" + jsonText(platform_.node(each.from).name) + ",\"bytes\":" + finiteNumber(each.bytes) +
                                    ",\"streams\":" + std::to_string(each.streams) + ",\"arrived\":" + (each.arrived ? "true" : "false");
            if (each.task.index() < graph_.taskCount()) arguments += ",\"task\":" + jsonText(graph_.name(each.task));
            movement(each.to, jsonText(flowPurposeText(each.purpose).name), "f" + std::to_string(index++), each.begin, each.end, arguments);
        }
        for (const RankMessage& message : rankMessages(run_, timeline_.bars())) arrow(message, index++);
        const SystemSeries series = systemSeries(plan, *run_.trace, kSystemCounterSteps, run_.scenario.get());
        const auto steps = [&](const std::string& name, const char* unit, const std::vector<double>& values) {
            for (std::size_t i = 0; i < values.size(); ++i) {
                if (i > 0 && values[i] == values[i - 1]) continue;
                begin('C', clusterPid(), 0, jsonText(name));
                out_ += ",\"ts\":" + microseconds(Time::fromSeconds(static_cast<double>(i) * series.step)) + ",\"args\":{\"" + unit +
                        "\":" + finiteNumber(values[i]) + "}}";
            }
        };
        for (std::size_t i = 0; i < kFlowPurposes; ++i) steps(flowPurposeText(static_cast<FlowPurpose>(i)).name, "B/s", series.rates[i]);
        for (std::size_t i = 0; i < series.gauges.size(); ++i) steps(plan.system->words.gauges[i].words.name, "value", series.gauges[i]);
    }

    // It ends a nanosecond early, inside the phase that has waited for it.
    void arrow(const RankMessage& message, std::size_t id) {
        for (const bool begins : {true, false}) {
            const Bar& bar = timeline_.bars()[begins ? message.fromBar : message.toBar];
            begin(begins ? 's' : 'f', pidOf(bar.node), tidOf(bar), jsonText(flowPurposeText(message.purpose).name));
            const Time at = begins ? message.begin : std::max(message.begin, message.end - Time::fromNanoseconds(1));
            out_ += ",\"cat\":\"message\",\"id\":" + std::to_string(graph_.edgeCount() + id + 1) + ",\"ts\":" + microseconds(at);
            out_ += begins ? ",\"args\":{\"bytes\":" + finiteNumber(message.bytes) + "}}" : ",\"bp\":\"e\"}";
        }
    }

    void work(const Bar& bar) {
        const Population* population = run_.scenario->population.get();
        const bool known = population != nullptr && bar.process.index() < population->processes.size();
        onLanes(bar, jsonText(known ? population->processes[bar.process.index()].name : "process"), "work", "");
    }

    void instant(std::uint64_t pid, std::uint64_t tid, Time time, const std::string& name, const std::string& arguments) {
        begin('i', pid, tid, jsonText(name));
        out_ += ",\"cat\":\"mark\",\"s\":\"t\",\"ts\":" + microseconds(time) + ",\"args\":{" + arguments + "}}";
    }

    // Additions on a row of the cluster, saved states on the first lane of their attempts.
    void marks() {
        if (!timeline_.additions().empty()) describe("thread_name", clusterPid(), 1, "\"name\":\"additions\"");
        for (const Record& added : timeline_.additions())
            instant(clusterPid(), 1, added.time, graph_.additionOf(added.task())->name, "\"tasks\":" + std::to_string(added.a));
        const auto state = [this](const SavePoint& point, const std::string& name) {
            const Bar& bar = timeline_.bars()[point.bar];
            instant(pidOf(bar.node), tidOf(bar), point.at, name, "\"done\":" + finiteNumber(point.done / 1e6));
        };
        for (const SavePoint& save : timeline_.saves()) state(save, "state saved");
        for (const auto& [bar, restore] : timeline_.restores()) state(restore, "state restored");
    }

    // A row of the cluster for each.
    void scheduler(std::uint32_t workload, const SchedulerHistory& history) {
        const std::uint64_t tid = std::uint64_t{workload} + 2;
        const std::string of = workloadName(*run_.scenario, workload);
        describe("thread_name", clusterPid(), tid, "\"name\":" + jsonText(of.empty() ? "scheduler" : "scheduler of " + of));
        for (const SchedulerSpan& span : history.spans) {
            begin('X', clusterPid(), tid, jsonText(span.up ? "on " + platform_.node(span.node).name : "down"));
            out_ += ",\"cat\":\"scheduler\",\"ts\":" + microseconds(span.begin) +
                    ",\"dur\":" + microseconds(std::min(span.end, run_.trace->end()) - span.begin) + "}";
        }
        for (const Record& lost : history.lostMessages)
            instant(clusterPid(), tid, lost.time, lost.kind == RecordKind::orderLost ? "order lost" : "report lost",
                    "\"node\":" + jsonText(platform_.node(lost.node()).name) + ",\"why\":" + jsonText(reasonWord(static_cast<Reason>(lost.b))));
    }

    // What there is to say stands at the first.
    void onLanes(const Bar& bar, const std::string& name, std::string_view category, const std::string& arguments) {
        const std::uint64_t lanes = std::min<std::uint64_t>(bar.lanes, kMostDrawnLanes);
        for (std::uint64_t lane = 0; lane < lanes; ++lane)
            slice(bar, tidOf(bar) + lane, name, category, lane == 0 ? arguments : std::string());
    }

    void transfer(const Bar& bar, std::size_t index) {
        const std::string_view known = graph_.dataName(bar.data);
        const std::string name = known.empty() ? "\"data " + std::to_string(bar.data.value) + "\"" : jsonText(known);
        movement(bar.node, name, "t" + std::to_string(index), bar.begin, bar.end,
                 "\"from\":" + jsonText(platform_.node(bar.from).name) + ",\"bytes\":" + finiteNumber(graph_.dataBytes(bar.data)));
    }

    void movement(NodeId to, const std::string& quotedName, const std::string& id, Time from, Time until, const std::string& arguments) {
        for (const char phase : {'b', 'e'}) {
            begin(phase, pidOf(to), 1, quotedName);
            out_ += ",\"cat\":\"transfer\",\"id\":\"" + id + "\",\"ts\":" + microseconds(phase == 'b' ? from : until);
            if (phase == 'b') out_ += ",\"args\":{" + arguments + "}";
            out_ += "}";
        }
    }

    // From the attempt whose output was used, the last that committed before, to the one that committed last.
    void flow(EdgeId edge) {
        const std::vector<std::uint32_t>& producers = commits_[graph_.source(edge).index()];
        const std::vector<std::uint32_t>& consumers = commits_[graph_.target(edge).index()];
        if (consumers.empty()) return;
        const Bar& consumer = timeline_.bars()[consumers.back()];
        const auto tooLate = [&](std::uint32_t bar) { return timeline_.bars()[bar].end > consumer.begin; };
        const auto used = std::find_if_not(producers.rbegin(), producers.rend(), tooLate);
        if (used == producers.rend()) return;
        const Bar& producer = timeline_.bars()[*used];
        // A nanosecond before the end: a flow has to start inside its slice.
        const Time start = std::max(producer.begin, producer.end - Time::fromNanoseconds(1));
        flowEnd('s', producer, edge, start, "");
        flowEnd('f', consumer, edge, consumer.begin, ",\"bp\":\"e\"");
    }

    void flowEnd(char phase, const Bar& bar, EdgeId edge, Time time, std::string_view more) {
        begin(phase, pidOf(bar.node), tidOf(bar), "\"dependency\"");
        out_ += ",\"cat\":\"dependency\",\"id\":" + std::to_string(edge.value + 1) + ",\"ts\":" + microseconds(time);
        out_ += more;
        out_ += "}";
    }

    void counter(const std::string& name, const std::string& unit, const Series& series) {
        for (std::size_t i = 0; i < series.time.size(); ++i) {
            begin('C', clusterPid(), 0, jsonText(name));
            out_ += ",\"ts\":" + microseconds(std::llround(series.time[i] * 1e9)) + ",\"args\":{\"" + unit +
                    "\":" + std::to_string(std::llround(series.value[i])) + "}}";
        }
    }

    void describe(std::string_view what, std::uint64_t pid, std::uint64_t tid, const std::string& argument) {
        begin('M', pid, tid, "\"" + std::string(what) + "\"");
        out_ += ",\"args\":{" + argument + "}}";
    }

    void process(std::uint64_t pid, const std::string& name, std::uint64_t order) {
        describe("process_name", pid, 0, "\"name\":" + jsonText(name));
        describe("process_sort_index", pid, 0, "\"sort_index\":" + std::to_string(order));
    }

    void metadata() {
        process(clusterPid(), "cluster", 0);
        for (std::size_t i = 0; i < platform_.nodeCount(); ++i) process(pidOf(NodeId(i)), platform_.node(NodeId(i)).name, i + 1);
        // Only threads something was drawn on: a node may have more cores than anyone wants rows.
        std::sort(threads_.begin(), threads_.end());
        threads_.erase(std::unique(threads_.begin(), threads_.end()), threads_.end());
        for (const auto& [node, tid] : threads_) {
            const std::string name = tid == downTid(node) ? "down" : "lane " + std::to_string(tid - 1);
            describe("thread_name", pidOf(node), tid, "\"name\":\"" + name + "\"");
            describe("thread_sort_index", pidOf(node), tid, "\"sort_index\":" + std::to_string(tid));
        }
    }

    const Run& run_;
    TextSink sink_;
    const TaskGraph& graph_;
    const Platform& platform_;
    Timeline timeline_;
    std::vector<PhaseStretch> phases_;                       // of a system, or on devices
    std::vector<std::vector<std::uint32_t>> commits_;        // by task: bars, in order
    std::vector<std::pair<NodeId, std::uint64_t>> threads_;  // node and tid, as drawn
    std::string out_;
    bool first_ = true;
};

}  // namespace

std::string chromeTrace(const Run& run) {
    std::string text;
    ChromeWriter(run, [&text](std::string_view piece) { text += piece; }).write();
    return text;
}

Status writeChromeTrace(const Run& run, const std::string& path) {
    return writeFileAtomically(path, [&run](const TextSink& sink) { ChromeWriter(run, sink).write(); });
}

}  // namespace loom
