#include "app/features/pictures/course/serial_picture.h"

#include <algorithm>
#include <memory>
#include <set>
#include <utility>

#include "app/features/pictures/course/chart_shapes.h"
#include "app/features/pictures/course/folded_picture.h"

namespace loom::picture {

namespace {

// Tasks that follow each other in topological order. A part begins when the one before it has ended.
struct SerialOrParallelPart {
    bool isSerial = false;
    TaskId first;
    std::size_t tasks = 0, done = 0;
    Time end = Time::never();
    std::set<NodeId> nodes = {};

    [[nodiscard]] Fill fill() const { return {isSerial ? Ink::ready : Ink::done}; }
    [[nodiscard]] Message word() const { return isSerial ? Text("serial", "part of a job") : Text("parallel", "part of a job"); }
};

// A task is serial if it takes one core, and every other task is its ancestor or its descendant. That holds if every earlier task
// has a successor no later than it, and every later task a predecessor no earlier.
std::vector<SerialOrParallelPart> splitAtSerialTasks(const TaskGraph& graph) {
    const TaskSpan order = graph.topologicalOrder();
    const std::size_t count = order.size();
    std::vector<std::size_t> places(count);
    std::vector<bool> isSerial(count, true);
    for (const bool isForward : {true, false}) {
        const auto taskAt = [&](std::size_t place) { return order[isForward ? place : count - 1 - place]; };
        for (std::size_t i = 0; i < count; ++i) places[taskAt(i).index()] = i;
        for (std::size_t i = 0, reach = 0; i < count; ++i) {
            const TaskId task = taskAt(i);
            if (reach > i || graph.exactCores(task) > 1 || graph.terms(task).parts > 1) isSerial[task.index()] = false;
            std::size_t nearest = count;
            for (const TaskId next : isForward ? graph.successors(task) : graph.predecessors(task))
                nearest = std::min(nearest, places[next.index()]);
            reach = std::max(reach, nearest);
        }
    }
    std::vector<SerialOrParallelPart> parts;
    for (const TaskId task : order) {
        if (parts.empty() || parts.back().isSerial != isSerial[task.index()]) parts.push_back({isSerial[task.index()], task});
        ++parts.back().tasks;
    }
    return parts;
}

class SerialShares {
public:
    explicit SerialShares(const Run& run)
        : graph_(*run.scenario->graph),
          platform_(*run.scenario->platform),
          parts_(splitAtSerialTasks(graph_)),
          isDone_(graph_.taskCount()) {
        for (std::size_t n = 0; n < platform_.nodeCount(); ++n) nodes_ += platform_.computes(NodeId(n)) ? 1 : 0;
    }

    // Work that is repeated counts for the part that waits for it.
    void fold(const Record& record) {
        if (present_ == parts_.size()) return;
        SerialOrParallelPart& part = parts_[present_];
        if (record.kind == RecordKind::computeBegin || record.kind == RecordKind::partHeld) part.nodes.insert(record.node());
        if (record.kind != RecordKind::computeEnd || isDone_[record.subject]) return;
        isDone_[record.subject] = true;
        if (++part.done == part.tasks) parts_[present_++].end = record.time;
    }

    [[nodiscard]] PictureScale scale(Time now) const { return {std::min(now, parts_.back().end).seconds()}; }

    void draw(Drawing& out, Time now, const PictureScale& scale) const {
        const double line = out.lineHeight(), count = static_cast<double>(parts_.size());
        std::vector<ChartPart> sums{{parts_[0].word(), parts_[0].fill()}, {parts_[1].word(), parts_[1].fill()}};
        for (std::size_t i = 0; i < parts_.size(); ++i) sums[i % 2].value += secondsOfPart(i, now);
        const double total = sumOfParts(sums), serial = sums[parts_[0].isSerial ? 0 : 1].value;
        Rect room = out.bounds();
        out.text(room.takeTop(1.3 * line),
                 total > 0 ? Message("Serial work takes %1 of %2, which is %3",
                                     {roundedSeconds(serial), roundedSeconds(total), roundedPercent(serial / total)})
                           : Text("Serial and parallel work"),
                 {.bold = true});
        drawChartLegend(out, room, sums, total > 0 ? roundedSeconds : nullptr);
        const double gap = 1.2 * line, width = (room.w + gap) / count - gap;
        Rect bar = room.takeBottom(std::min(0.27 * room.h, 4 * line)).inset(0, 0.2 * line);
        room.takeBottom(0.7 * line);
        out.box(bar, {Ink::border, 0.3});
        for (std::size_t i = 0; i < parts_.size(); ++i) {
            const SerialOrParallelPart& part = parts_[i];
            const Rect box = bar.takeLeft(total > 0 ? out.bounds().w * secondsOfPart(i, now) / scale[0] : 0);
            const std::string name =
                part.tasks == 1 ? out.nameOf(std::string(graph_.name(part.first))) : out.say(Message("%1 tasks", {part.tasks}));
            const std::string time = roundedSeconds(secondsOfPart(i, now));
            const TextStyle style{Ink::none, 0.5, false, part.fill()};
            const Target target{part.tasks == 1 ? part.first : TaskId::none()};
            out.box(box, part.fill(), {}, 0, target);
            if (!out.text(box, name + " · " + time, style)) out.text(box, time, style);
            if (width < 3 * line) continue;
            const Rect card = room.takeLeft(width), between = room.takeLeft(gap).inset(2, 0);
            if (!box.empty()) out.line({{card.centre().x, card.bottom()}, {box.centre().x, box.y}}, {Ink::edge});
            if (i + 1 < parts_.size()) out.arrow({{between.x, card.centre().y}, {between.right(), card.centre().y}}, {Ink::edge});
            out.box(card, {Ink::panel}, {part.fill().ink, 1.5}, 0.35 * line, target);
            drawPart(out, card.inset(0.3 * line, 0.2 * line), part, name);
        }
    }

    [[nodiscard]] ReportTable table(Time now) const {
        ReportTable table({{"first", Text("first task")},
                           {"kind", Text("kind")},
                           {"tasks", Text("tasks")},
                           {"nodes", Text("nodes")},
                           {"time", Text("time"), seconds, "s"}});
        for (const SerialOrParallelPart& part : parts_)
            table.add({graph_.name(part.first), part.word(), part.tasks, part.nodes.size(), secondsOfPart(table.size(), now)});
        return table;
    }

private:
    [[nodiscard]] double secondsOfPart(std::size_t part, Time now) const {
        return (std::min(now, parts_[part].end) - std::min(now, part > 0 ? parts_[part - 1].end : Time::zero())).seconds();
    }

    // A square stands for a node, or for an equal share of many.
    void drawPart(Drawing& out, Rect room, const SerialOrParallelPart& part, const std::string& name) const {
        const Rect title = room.takeTop(out.lineHeight());
        if (!out.text(title, Message("%1 · %2", {name, part.word()}), {Ink::text, 0.5})) out.text(title, name, {Ink::text, 0.5});
        out.text(room.takeBottom(out.lineHeight()), Message("nodes: %1 of %2", {part.nodes.size(), nodes_}), {Ink::muted, 0.5});
        if (room.empty()) return;
        const int squares = static_cast<int>(std::min<std::size_t>(nodes_, 256));
        const double rows = std::clamp<double>(std::round(std::sqrt(squares * room.h / room.w)), 1, squares);
        const double columns = std::ceil(squares / rows),
                     side = std::min({room.w / columns, room.h / rows, 2 * out.lineHeight()});
        room = Rect::around(room.centre(), columns * side, rows * side);
        for (int i = 0; i < squares; ++i)
            out.box({room.x + side * std::fmod(i, columns), room.y + side * std::floor(i / columns), 0.85 * side, 0.85 * side},
                    i * nodes_ < part.nodes.size() * squares ? part.fill() : Fill{Ink::border, 0.6});
    }

    const TaskGraph& graph_;
    const Platform& platform_;
    std::vector<SerialOrParallelPart> parts_;  // at least two
    std::vector<bool> isDone_;                 // by task
    std::size_t present_ = 0, nodes_ = 0;
};

bool hasSerialAndParallelWork(const Run& run) {
    constexpr std::size_t kMaxTasks = 20'000;  // keeps this question cheap
    const auto& graph = run.scenario->graph;
    if (run.scenario->system != nullptr || graph->taskCount() > kMaxTasks) return false;
    // Every list of views asks again about the same run.
    thread_local std::weak_ptr<const TaskGraph> asked;
    thread_local bool answer = false;
    if (std::exchange(asked, graph).lock() != graph) answer = splitAtSerialTasks(*graph).size() > 1;
    return answer;
}

}  // namespace

PictureKind serialPicture() {
    return {"serial", Text("Serial and parallel work"), hasSerialAndParallelWork, FoldedPicture<SerialShares>::make};
}

}  // namespace loom::picture
