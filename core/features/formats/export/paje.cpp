#include <algorithm>
#include <array>
#include <cstdint>
#include <set>
#include <vector>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/units.h"
#include "core/features/formats/export/kind_colors.h"
#include "core/features/formats/export/writers.h"
#include "core/systems/system_flows.h"
#include "core/systems/system_messages.h"
#include "core/io/text/text_escape.h"
#include "core/features/formats/export/rank_messages.h"
#include "core/results/trace/timeline.h"

namespace loom {

namespace {

constexpr const char* kHead =
    "%EventDef PajeDefineContainerType 0\n% Alias string\n% Type string\n% Name string\n%EndEventDef\n"
    "%EventDef PajeDefineStateType 2\n% Alias string\n% Type string\n% Name string\n%EndEventDef\n"
    "%EventDef PajeDefineLinkType 4\n% Alias string\n% Type string\n% StartContainerType string\n% EndContainerType string\n"
    "% Name string\n%EndEventDef\n"
    "%EventDef PajeDefineEntityValue 5\n% Alias string\n% Type string\n% Name string\n% Color color\n%EndEventDef\n"
    "%EventDef PajeCreateContainer 6\n% Time date\n% Alias string\n% Type string\n% Container string\n% Name string\n%EndEventDef\n"
    "%EventDef PajeDestroyContainer 7\n% Time date\n% Type string\n% Name string\n%EndEventDef\n"
    "%EventDef PajePushState 12\n% Time date\n% Type string\n% Container string\n% Value string\n%EndEventDef\n"
    "%EventDef PajePopState 13\n% Time date\n% Type string\n% Container string\n%EndEventDef\n"
    "%EventDef PajeStartLink 15\n% Time date\n% Type string\n% Container string\n% Value string\n% StartContainer string\n"
    "% Key string\n%EndEventDef\n"
    "%EventDef PajeEndLink 16\n% Time date\n% Type string\n% Container string\n% Value string\n% EndContainer string\n"
    "% Key string\n%EndEventDef\n"
    "0 cluster 0 cluster\n0 node cluster node\n0 lane node lane\n2 task lane task\n2 state node state\n"
    "4 transfer cluster node node transfer\n5 lost task \"lost\" \"0.8 0.1 0.1\"\n5 down state \"down\" \"0.4 0.4 0.4\"\n"
    "5 data transfer \"data\" \"0.3 0.3 0.7\"\n";

// Seconds with every nanosecond.
std::string pajeSeconds(Time time) {
    const std::int64_t ns = std::max<std::int64_t>(0, time.nanoseconds());
    std::string fraction = std::to_string(ns % 1'000'000'000);
    fraction.insert(0, 9 - fraction.size(), '0');
    return std::to_string(ns / 1'000'000'000) + "." + fraction;
}

std::string colorOf(std::size_t kind) {
    const std::array<double, 3> rgb = kindColor(kind);
    return "\"" + formatNumber(rgb[0], 3) + " " + formatNumber(rgb[1], 3) + " " + formatNumber(rgb[2], 3) + "\"";
}

class PajeWriter {
public:
    explicit PajeWriter(const Run& run)
        : run_(run), graph_(*run.scenario->graph), platform_(*run.scenario->platform), timeline_(graph_, platform_, *run.trace) {
        timeline_.update();
    }

    std::string write() {
        out_ = kHead;
        for (std::size_t k = 0; k < graph_.kindCount(); ++k)
            out_ += "5 k" + std::to_string(k) + " task " + pajeText(graph_.kindName(KindId(k))) + " " + colorOf(k) + "\n";
        const auto drawn = [this](BarKind kind) {
            return ranges::any_of(timeline_.bars(), [kind](const Bar& bar) { return bar.kind == kind; });
        };
        if (drawn(BarKind::stopped)) out_ += "5 stopped task \"stopped\" \"0.7 0.6 0.6\"\n";
        if (drawn(BarKind::work)) out_ += "5 work task \"process\" \"0.5 0.5 0.6\"\n";
        if (run_.scenario->system != nullptr) readSystem();
        containers();
        collect();
        for (const Moment& moment : moments_) event(moment);
        const std::string end = pajeSeconds(run_.trace->end());
        for (const auto& [node, lane] : lanes_) out_ += "7 " + end + " lane " + laneOf(node, lane) + "\n";
        for (std::size_t n = 0; n < platform_.nodeCount(); ++n) out_ += "7 " + end + " node n" + std::to_string(n) + "\n";
        return out_ + "7 " + end + " cluster all\n";
    }

private:
    // At one instant: what began before ends first, then what takes no time begins and ends, then the rest begins.
    struct Moment {
        Time time;
        std::uint8_t phase;
        bool begins;
        std::uint32_t bar;  // or flow, or message
        enum class Of : std::uint8_t { bar, flow, message, phase } of = Of::bar;
        AttemptPhase entered = AttemptPhase::starting;
    };

    // Phases are states above that of their attempt; flows are links, with their purposes as values. Messages between
    // ranks are links between their lanes.
    void readSystem() {
        phases_ = phaseStretches(*run_.trace);
        flows_ = flowsBetweenNodes(*run_.trace, run_.trace->size(), platform_.nodeCount());
        ranges::erase_if(flows_, [](const SystemFlow& flow) { return static_cast<std::size_t>(flow.purpose) >= kFlowPurposes; });
        for (std::size_t i = 0; i < kAttemptPhases; ++i)
            out_ += "5 p" + std::to_string(i) + " task " + pajeText(attemptPhaseText(static_cast<AttemptPhase>(i)).name) + " " + colorOf(i) + "\n";
        for (std::size_t i = 0; i < kFlowPurposes; ++i)
            out_ += "5 f" + std::to_string(i) + " transfer " + pajeText(flowPurposeText(static_cast<FlowPurpose>(i)).name) + " " + colorOf(i) + "\n";
        messages_ = rankMessages(run_, timeline_.bars());
        if (messages_.empty()) return;
        ranges::erase_if(flows_, [](const SystemFlow& flow) { return flow.receiver.valid() && flow.arrived; });
        out_ += "4 message cluster lane lane message\n";
        for (std::size_t i = 0; i < kFlowPurposes; ++i)
            out_ += "5 m" + std::to_string(i) + " message " + pajeText(flowPurposeText(static_cast<FlowPurpose>(i)).name) + " " + colorOf(i) + "\n";
    }

    static std::uint32_t drawnLanes(const Bar& bar) { return std::min(bar.lanes, kMostDrawnLanes); }
    static std::string laneOf(NodeId node, std::uint32_t lane) {
        return "n" + std::to_string(node.value) + "." + std::to_string(lane);
    }

    void containers() {
        out_ += "6 0.000000000 all cluster 0 " + pajeText(run_.scenario->file.name) + "\n";
        for (std::size_t n = 0; n < platform_.nodeCount(); ++n)
            out_ += "6 0.000000000 n" + std::to_string(n) + " node all " + pajeText(platform_.node(NodeId(n)).name) + "\n";
        // Only lanes something ran on: a node may have more cores than anyone wants rows.
        for (const Bar& bar : timeline_.bars())
            for (std::uint32_t lane = 0; isComputing(bar) && lane < drawnLanes(bar); ++lane) lanes_.insert({bar.node, bar.lane + lane});
        for (const auto& [node, lane] : lanes_)
            out_ += "6 0.000000000 " + laneOf(node, lane) + " lane n" + std::to_string(node.value) + " \"lane " +
                    std::to_string(lane) + "\"\n";
    }

    void addMoments(Time begin, Time end, const Moment& what) {
        moments_.push_back({begin, static_cast<std::uint8_t>(begin == end ? 1 : 2), true, what.bar, what.of, what.entered});
        moments_.push_back({end, static_cast<std::uint8_t>(begin == end ? 1 : 0), false, what.bar, what.of, what.entered});
    }

    void collect() {
        for (std::size_t i = 0; i < timeline_.bars().size(); ++i) {
            const Bar& bar = timeline_.bars()[i];
            if (bar.kind == BarKind::held) continue;
            const std::size_t first = moments_.size();
            addMoments(bar.begin, bar.end, {{}, 0, true, static_cast<std::uint32_t>(i)});
            if (!isComputing(bar) || bar.kind == BarKind::work || bar.isPart) continue;
            for (const PhaseStretch& stretch : phasesOf(phases_, bar.task, bar.attempt)) {
                const Time begin = std::max(stretch.begin, bar.begin), end = std::min(stretch.end, bar.end);
                if (begin < end) addMoments(begin, end, {{}, 0, true, static_cast<std::uint32_t>(i), Moment::Of::phase, stretch.phase});
            }
            // The attempt ends after its last phase.
            std::rotate(moments_.begin() + static_cast<std::ptrdiff_t>(first) + 1, moments_.begin() + static_cast<std::ptrdiff_t>(first) + 2, moments_.end());
        }
        for (std::size_t i = 0; i < flows_.size(); ++i)
            addMoments(flows_[i].begin, flows_[i].end, {{}, 0, true, static_cast<std::uint32_t>(i), Moment::Of::flow});
        for (std::size_t i = 0; i < messages_.size(); ++i)
            addMoments(messages_[i].begin, messages_[i].end, {{}, 0, true, static_cast<std::uint32_t>(i), Moment::Of::message});
        stableSort(moments_, [](const Moment& a, const Moment& b) {
            return a.time != b.time ? a.time < b.time : a.phase < b.phase;
        });
    }

    void flowEvent(const Moment& moment) {
        const SystemFlow& flow = flows_[moment.bar];
        out_ += (moment.begins ? "15 " : "16 ") + pajeSeconds(moment.time) + " transfer all f" +
                std::to_string(static_cast<int>(flow.purpose)) + " n" +
                std::to_string((moment.begins ? flow.from : flow.to).value) + " f" + std::to_string(moment.bar) + "\n";
    }

    void messageEvent(const Moment& moment) {
        const RankMessage& message = messages_[moment.bar];
        const Bar& bar = timeline_.bars()[moment.begins ? message.fromBar : message.toBar];
        out_ += (moment.begins ? "15 " : "16 ") + pajeSeconds(moment.time) + " message all m" +
                std::to_string(static_cast<int>(message.purpose)) + " " + laneOf(bar.node, bar.lane) + " m" +
                std::to_string(moment.bar) + "\n";
    }

    void event(const Moment& moment) {
        if (moment.of == Moment::Of::message) return messageEvent(moment);
        if (moment.of == Moment::Of::flow) return flowEvent(moment);
        const Bar& bar = timeline_.bars()[moment.bar];
        const std::string time = pajeSeconds(moment.time), node = "n" + std::to_string(bar.node.value);
        if (bar.kind == BarKind::transfer) {
            out_ += (moment.begins ? "15 " : "16 ") + time + " transfer all data " +
                    (moment.begins ? "n" + std::to_string(bar.from.value) : node) + " " + std::to_string(moment.bar) + "\n";
            return;
        }
        if (bar.kind == BarKind::down) {
            out_ += moment.begins ? "12 " + time + " state " + node + " down\n" : "13 " + time + " state " + node + "\n";
            return;
        }
        const std::string value = moment.of == Moment::Of::phase ? "p" + std::to_string(static_cast<int>(moment.entered))
                                  : bar.kind == BarKind::lost    ? "lost"
                                  : bar.kind == BarKind::stopped ? "stopped"
                                  : bar.kind == BarKind::work    ? "work"
                                                                 : "k" + std::to_string(graph_.kind(bar.task).value);
        for (std::uint32_t lane = 0; lane < drawnLanes(bar); ++lane) {
            const std::string where = laneOf(bar.node, bar.lane + lane);
            out_ += moment.begins ? "12 " + time + " task " + where + " " + value + "\n" : "13 " + time + " task " + where + "\n";
        }
    }

    const Run& run_;
    const TaskGraph& graph_;
    const Platform& platform_;
    Timeline timeline_;
    std::set<std::pair<NodeId, std::uint32_t>> lanes_;
    std::vector<PhaseStretch> phases_;
    std::vector<SystemFlow> flows_;
    std::vector<RankMessage> messages_;
    std::vector<Moment> moments_;
    std::string out_;
};

}  // namespace

std::string writePaje(const Run& run) { return PajeWriter(run).write(); }

}  // namespace loom
