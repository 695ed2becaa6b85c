#include "core/features/formats/export/write_swf.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <string_view>

#include "core/base/join.h"
#include "core/base/stable_sort.h"
#include "core/base/units.h"
#include "core/features/formats/export/export_losses.h"
#include "core/model/graph/job_cores.h"
#include "core/model/platform/computing_nodes.h"
#include "core/results/trace/committed_spans.h"

namespace loom {
namespace {

constexpr const char* kSwfUnknown = "-1";

// Whole nanoseconds without an exponent, which not every reader takes.
std::string swfSeconds(Time time) {
    if (time.isNever()) return kSwfUnknown;
    constexpr std::int64_t kSecond = 1'000'000'000;
    std::string fraction = std::to_string(kSecond + time.nanoseconds() % kSecond).substr(1);
    fraction.erase(fraction.find_last_not_of('0') + 1);
    return std::to_string(time.nanoseconds() / kSecond) + (fraction.empty() ? "" : "." + fraction);
}

// A comment is one line.
std::string swfComment(std::string_view key, std::string text) {
    std::ranges::replace_if(
        text, [](char c) { return static_cast<unsigned char>(c) < ' '; }, ' ');
    return "; " + std::string(key) + ": " + text + "\n";
}

// The SWF ids of users or queues, by their number in the graph. Their names serve as ids if all of them are numeric.
template <class NameOf>
std::vector<std::string> swfNumbersOf(std::size_t count, NameOf nameOf) {
    bool numbers = true;
    for (std::uint32_t i = 1; i <= count; ++i)
        numbers = numbers && nameOf(i).size() < 10 && nameOf(i).find_first_not_of("0123456789") == std::string_view::npos;
    std::vector<std::string> texts{kSwfUnknown};
    for (std::uint32_t i = 1; i <= count; ++i) texts.push_back(numbers ? std::string(nameOf(i)) : std::to_string(i));
    return texts;
}

// How long the job waited and ran; never() if unknown.
struct SwfOutcome {
    Time wait = Time::never(), run = Time::never();
    const char* status = kSwfUnknown;  // 1 completed, 0 failed, 5 cancelled
};

class SwfWriter {
public:
    explicit SwfWriter(const ExportSource& source)
        : source_(source), graph_(*source.graph), order_(graph_.taskCount()), numbers_(order_.size()) {
        if (source.run != nullptr) spans_ = committedSpans(*source.run);
        for (std::size_t n = 0; source.platform != nullptr && n < source.platform->nodeCount(); ++n) {
            for (const AcceleratorInfo& device : source.platform->node(NodeId(n)).accelerators) {
                if (device.speed == 0) continue;  // it has only rates by class
                double& slowest = slowestDevices_.try_emplace(device.kind, device.speed).first->second;
                slowest = std::min(slowest, device.speed);
            }
        }
        // A job names an earlier one, so none is submitted before those that it waits for.
        submits_.resize(order_.size());
        std::size_t next = 0;
        for (const TaskId task : graph_.topologicalOrder()) {
            Time& submit = submits_[task.index()] = Time::fromSeconds(graph_.release(task));
            for (const TaskId before : graph_.predecessors(task)) submit = std::max(submit, submits_[before.index()]);
            order_[next++] = task;
        }
        stableSort(order_, {}, [this](TaskId task) { return submits_[task.index()]; });
        for (std::size_t i = 0; i < order_.size(); ++i) numbers_[order_[i].index()] = i + 1;
    }

    [[nodiscard]] std::string text() const {
        std::string out = header();
        for (const TaskId task : order_) out += line(task);
        return out;
    }

private:
    [[nodiscard]] std::string header() const {
        const std::string jobs = std::to_string(order_.size());
        std::string out = swfComment("Version", "2.2");
        if (!source_.name.empty()) out += swfComment("Note", source_.name);
        if (source_.run != nullptr && source_.run->world == WorldKind::simulated)
            out += swfComment("Note", "simulated by Clusterloom");
        out += swfComment("MaxJobs", jobs) + swfComment("MaxRecords", jobs) + swfComment("Preemption", "No");
        if (source_.begins && source_.begins->dated)
            out += swfComment("UnixStartTime", std::to_string(std::llround(source_.begins->seconds))) +
                   swfComment("TimeZoneString", "UTC");
        if (source_.run != nullptr) {
            out += swfComment("MaxNodes", std::to_string(computingNodeCount(*source_.platform)));
            out += swfComment("MaxProcs", std::to_string(source_.platform->totalCores()));
        } else if (source_.recorded != nullptr && source_.recorded->machines.size() == 1) {
            if (const std::optional<double> cores = source_.recorded->machines[0].cores)
                out += swfComment("MaxProcs", formatNumber(*cores));
        }
        if (graph_.queueCount() > 0) out += swfComment("MaxQueues", std::to_string(graph_.queueCount()));
        for (std::uint32_t queue = 1; queue <= graph_.queueCount(); ++queue)
            out += swfComment("Queue", queues_[queue] + " " + std::string(graph_.queueName(queue)));
        return out;
    }

    // flop/s: the slowest device of the kind that the task asks for, on which a logged job takes its recorded time.
    [[nodiscard]] double speedOf(TaskId task) const {
        const auto device = slowestDevices_.find(graph_.accelerator(task));
        return device == slowestDevices_.end() ? 1e9 : device->second;
    }

    [[nodiscard]] SwfOutcome outcomeOfJob(TaskId task) const {
        const std::size_t t = task.index();
        if (source_.run != nullptr) {
            const CommittedSpan& span = spans_[t];
            if (span.finish.isNever()) return {.status = "5"};
            return {std::max(span.start, submits_[t]) - submits_[t], span.finish - span.start, span.cutShort ? "0" : "1"};
        }
        const std::span<const double> byNode = graph_.runtimes(task);
        const double seconds = byNode.empty()
                                   ? graph_.work(task) / speedOf(task)
                                   : std::accumulate(byNode.begin(), byNode.end(), 0.0) / static_cast<double>(byNode.size());
        SwfOutcome outcome{.run = Time::fromSeconds(seconds * graph_.scaling(task))};
        if (const RecordedRun* log = source_.recorded.get();
            log != nullptr && log->timed(t) && t < log->submit.size() && !std::isnan(log->submit[t]))
            outcome.wait = Time::fromSeconds(log->start[t] - log->submit[t]);
        return outcome;
    }

    [[nodiscard]] std::string line(TaskId task) const {
        const auto counted = [](std::uint64_t number) { return number > 0 ? std::to_string(number) : kSwfUnknown; };
        const SwfOutcome outcome = outcomeOfJob(task);
        const double whole = std::ceil(exactJobCores(graph_, task));
        const std::string cores = counted(static_cast<std::uint64_t>(whole));
        // Memory per processor is rounded down, so that a job that filled its node still fits there.
        const double exact = std::min(graph_.memory(task) / (whole / graph_.terms(task).parts) / 1024, 1e18);
        const double kilobytes = exact < 1 ? std::ceil(exact) : std::floor(exact);
        std::size_t before = 0;
        for (const TaskId other : graph_.predecessors(task)) before = std::max(before, numbers_[other.index()]);
        const std::vector<std::string> fields{
            counted(numbers_[task.index()]),
            swfSeconds(submits_[task.index()]),
            swfSeconds(outcome.wait),
            swfSeconds(outcome.run),
            outcome.run.isNever() ? kSwfUnknown : cores,
            kSwfUnknown,  // processor time used
            kSwfUnknown,  // memory used
            cores,
            swfSeconds(graph_.estimate(task) > 0 ? Time::fromSeconds(graph_.estimate(task)) : Time::never()),
            counted(static_cast<std::uint64_t>(kilobytes)),
            outcome.status,
            users_[graph_.user(task)],
            kSwfUnknown,  // group
            kSwfUnknown,  // program
            queues_[graph_.queue(task)],
            kSwfUnknown,  // partition
            counted(before),
            kSwfUnknown};  // think time
        return joinTexts(fields, " ") + "\n";
    }

    const ExportSource& source_;
    const TaskGraph& graph_;
    std::vector<TaskId> order_;
    std::vector<std::size_t> numbers_;  // by task
    std::vector<Time> submits_;
    std::vector<CommittedSpan> spans_;
    std::map<std::string_view, double> slowestDevices_;  // by kind
    std::vector<std::string> users_ =
        swfNumbersOf(graph_.userCount(), [this](std::uint32_t user) { return graph_.userName(user); });
    std::vector<std::string> queues_ =
        swfNumbersOf(graph_.queueCount(), [this](std::uint32_t queue) { return graph_.queueName(queue); });
};

}  // namespace

std::string writeSwf(const ExportSource& source) { return SwfWriter(source).text(); }

Messages lossesOfSwf(const TaskGraph& graph) {
    std::size_t joins = 0, placed = 0, carrying = 0, fractional = 0;
    for (std::size_t t = 0; t < graph.taskCount(); ++t) {
        joins += graph.predecessors(TaskId(t)).size() > 1 ? 1 : 0;
        fractional += jobCores(graph, TaskId(t)) % graph.slotScale().perCore != 0 ? 1 : 0;
        TaskTerms terms = graph.terms(TaskId(t));
        terms.parts = terms.partsPerNode = 1;
        placed += terms.isPlain() ? 0 : 1;
    }
    for (std::size_t e = 0; e < graph.edgeCount(); ++e) carrying += graph.edgeBytes(EdgeId(e)) > 0 ? 1 : 0;
    Messages losses;
    const auto tell = [&](std::size_t count, const Text& pattern) {
        if (count > 0) losses.push_back(lossSentence(count, pattern, "SWF"));
    };
    tell(joins, Text("%1 %plural{task waits|tasks wait}1 for several others; one of them is written"));
    tell(carrying, Text("%1 %plural{dependency carries|dependencies carry}1 data"));
    tell(placed, Text("%1 %plural{task says where or with whom it runs|tasks say where or with whom they run}1"));
    tell(fractional, Text("%1 %plural{task asks|tasks ask}1 for a fraction of a core"));
    return losses;
}

}  // namespace loom
