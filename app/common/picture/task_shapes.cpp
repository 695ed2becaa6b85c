// Tasks in the scheduler's queue, on their way to a node, and on its cores.
#include <algorithm>

#include "app/common/picture/cluster_frame.h"
#include "core/base/ranges.h"
#include "core/systems/system.h"
#include "core/systems/system_messages.h"

namespace loom::picture {

namespace {

// The share of its work that is done, so a later slowdown does not change it. For an attempt that will be lost, or that still
// runs for real, the work is estimated.
std::optional<double> progressOf(const ClusterFrame& frame, CoreUse use) {
    const SystemPlan* system = frame.run.scenario->system.get();
    if (!use.computes || (system != nullptr && !system->replicas.empty())) return std::nullopt;  // a service never finishes
    // The records of an attempt on several nodes name its first.
    if (const HeldAttempt* parts = frame.replay.held().running(use.task); parts != nullptr && parts->lanes.size() > 1)
        use.node = parts->lanes.front().node;
    if (const auto end = frame.history.endOf(use);
        end && (end->kind == RecordKind::computeEnd || end->kind == RecordKind::resultChecked)) {
        const double all = frame.history.secondsWorked(use.node, use.since, end->time);
        return all > 0 ? std::min(1.0, frame.history.secondsWorked(use.node, use.since, frame.now()) / all) : 1;
    }
    const TaskGraph& graph = frame.graph();
    if (system != nullptr || !graph.accelerator(use.task).empty()) return std::nullopt;
    if (frame.run.world == WorldKind::real) {  // the time of a kernel does not follow from the stated speeds
        const double passed = (frame.now() - use.since).seconds(), expected = frame.history.secondsOfSimilar(use).value_or(0);
        return expected > 0 ? std::optional(std::min(0.99, passed / expected)) : std::nullopt;
    }
    const std::span<const double> runtimes = graph.runtimes(use.task);
    const double seconds = use.node.index() < runtimes.size() ? runtimes[use.node.index()]
                                                              : graph.work(use.task) / frame.platform().node(use.node).speed;
    const double share = frame.history.secondsWorked(use.node, use.since, frame.now()) / (seconds * graph.scaling(use.task));
    return share < 1 ? std::optional(share) : std::nullopt;
}

// The task's short name in ever shorter forms.
std::vector<std::string> titlesOfTask(const ClusterFrame& frame, TaskId task, bool isRepeated) {
    std::vector<std::string> forms = shorterForms(
        frame.history.names().of(frame.out.nameOf(frame.graph().name(task)), frame.graph().kindName(frame.graph().kind(task))));
    for (std::string& form : forms) form.insert(0, isRepeated ? "↻ " : "");
    return forms;
}

// The longest form that leaves room for several tasks in a row.
std::string titleOfTask(const ClusterFrame& frame, TaskId task, bool isRepeated) {
    const std::vector<std::string> forms = titlesOfTask(frame, task, isRepeated);
    return *std::find_if(forms.begin(), forms.end() - 1,
                         [&](const std::string& form) { return frame.out.widthOf(form) <= 9 * frame.line(); });
}

void drawAttempt(const ClusterFrame& frame, const CoreUse& use, const Rect& bar) {
    Drawing& out = frame.out;
    const bool isRepeated =
        frame.replay.tasks()[use.task.index()].attempts > (use.computes ? 1 : 0) && frame.history.isRepeated(use.task);
    const Target target{.thing = use.task, .node = use.node};
    const std::optional<AttemptPhase> phase = frame.history.phaseOf(use);
    const bool works = use.computes && (!phase || isWork(*phase) || *phase == AttemptPhase::kernel);
    const Ink ink = isRepeated ? Ink::retry : works ? Ink::running : phase && isIdling(*phase) ? Ink::ready : Ink::transfer;
    if (bar.w < 0.6 * frame.line()) return out.box(bar, {ink}, {}, 0, target);
    const std::optional<double> progress = progressOf(frame, use);
    Rect done{bar.x, bar.y, bar.w * progress.value_or(0), bar.h};
    const bool hasText = bar.h >= 0.95 * frame.line() && bar.w >= 2.5 * frame.line();
    out.box(bar, {ink, (hasText ? 0.12 : 0.35) * (progress ? 1 : 1.8)}, {}, 0, target);
    out.box(done, {ink, hasText ? 0.3 : 1}, {}, 0, target);
    if (!hasText) return;
    const double strip = std::clamp(bar.h - 1.1 * frame.line(), 1.5, 0.3 * frame.line());
    out.box(done.takeBottom(strip), {ink}, {}, 0, target);
    Rect room{bar.x + 3, bar.y, bar.w - 6, std::max(bar.h - strip, 0.95 * frame.line())};
    const bool hasTwoLines = room.h > 2 * frame.line();
    const Rect first = hasTwoLines ? room.takeTop(room.h / 2) : room;
    for (const std::string& form : titlesOfTask(frame, use.task, isRepeated)) {
        if (!out.text(first, form)) continue;
        if (!hasTwoLines) room.takeLeft(out.widthOf(form) + 0.4 * frame.line());
        break;
    }
    const Message activity = !use.computes                                ? Text("waits for data")
                             : phase && *phase != AttemptPhase::computing ? attemptPhaseText(*phase).title
                                                                          : Message();
    if (!out.text(room, activity, {Ink::text, 1}) && progress)
        out.text(room, roundedPercent(std::floor(100 * *progress) / 100), {Ink::text, 1});
}

// A page of the task's images with the present one in it. Those that are still to come are pale. Of very many images, one page
// is a sample, since pages would turn faster than they can be loaded.
void drawImages(const ClusterFrame& frame, const CoreUse& use, const Rect& room) {
    const double columns = std::ceil(room.w / std::min(room.h, 2 * frame.line())), pitch = room.w / columns;
    const auto page = static_cast<std::uint32_t>(columns * std::clamp(std::floor(room.h / pitch), 1.0, 4.0));
    const std::uint32_t all = frame.graph().itemCount(use.task), stride = all > 8 * page ? all / page : 1,
                        count = stride > 1 ? page : all;
    // While a real task runs, its progress is unknown, so none of its images is pale.
    const double progress = progressOf(frame, use).value_or(frame.run.world == WorldKind::real ? 1 : 0);
    const auto present = static_cast<std::uint32_t>(std::min(0.999, progress) * count);
    for (std::uint32_t first = std::min(present - present % page, count - std::min(count, page)), i = first;
         i < std::min(count, first + page); ++i) {
        const Rect cell{room.x + pitch * std::fmod(i - first, columns), room.y + pitch * std::floor((i - first) / columns), pitch,
                        pitch};
        frame.out.image(cell.inset(1, 1), frame.graph().firstItem(use.task) + i * stride,
                        use.computes && i <= present ? 1 : 0.25);
    }
}

}  // namespace

// Cores fill columns from top to bottom. A task on several cores is one bar for each column that it fills in part, and one for
// all that it fills whole.
void drawCores(const ClusterFrame& frame, NodeId node, Rect room) {
    constexpr std::uint32_t kMaxOutlined = 64;
    if (room.empty()) return;
    const double line = frame.line();
    const std::uint32_t lanes = frame.platform().lanes(node);
    const std::span<const CoreUse> uses = frame.history.coresOf(node);
    if (frame.hasImages && room.h > 2.3 * line) {
        Rect images = room.takeBottom(std::max(1.2 * line, room.h - 1.7 * line * lanes));
        const auto shown = ranges::find_if(uses, [&](const CoreUse& use) { return frame.graph().itemCount(use.task) > 0; });
        if (shown != uses.end()) drawImages(frame, *shown, images.takeBottom(images.h - 0.15 * line));
    }
    double fitting = std::max(1.0, std::floor(room.h / (1.1 * line)));
    if (room.w / std::ceil(lanes / fitting) < 3.5 * line) fitting = std::ceil(std::sqrt(2 * lanes * room.h / room.w));
    const auto columns = static_cast<std::uint32_t>(std::ceil(lanes / fitting));
    const std::uint32_t rows = (lanes + columns - 1) / columns;
    const double w = room.w / columns, h = std::min(room.h / rows, 3 * line), gap = std::min({1.0, w / 8, h / 8});
    const auto forBars = [&](std::uint32_t lane, std::uint32_t count, const Function<void(const Rect&)>& draw) {
        for (const std::uint32_t end = lane + std::min(count, lanes - std::min(lane, lanes)); lane < end;) {
            const std::uint32_t column = lane / rows, row = lane % rows, high = std::min(rows - row, end - lane);
            const std::uint32_t wide = high == rows ? (end - lane) / rows : 1;
            draw(Rect{room.x + w * column, room.y + h * row, w * wide, h * high}.inset(gap, gap));
            lane += wide * high;
        }
    };
    for (std::uint32_t lane = 0, step = lanes > kMaxOutlined ? lanes : 1; lane < lanes; lane += step)
        forBars(lane, step, [&](const Rect& bar) { frame.out.box(bar, {Ink::border, 0.3}); });
    if (lanes == 1 && frame.replay.nodes()[node.index()].heldCores == 0 && uses.empty())
        frame.out.text({room.x, room.y, w, h}, Text("idle", "core"), {Ink::muted, 0.5});
    // Processes and abandoned attempts keep cores busy without a task. They are drawn on the first free ones.
    const std::uint32_t busy = frame.replay.nodes()[node.index()].busyCores;
    std::uint32_t others = busy, next = 0;
    for (const CoreUse& use : uses) others -= use.computes ? std::min(others, use.lanes) : 0;
    const bool hasProcesses = frame.run.scenario->population != nullptr;
    const auto drawOthersUntil = [&](std::uint32_t end) {
        const std::uint32_t count = std::min(others, end - std::min(end, next));
        others -= count;
        forBars(next, count, [&](const Rect& bar) {
            frame.out.box(bar, {Ink::edge, 0.45});
            frame.out.text(bar, hasProcesses ? Text("other work") : Text("abandoned", "attempt"), {Ink::text, 0.5});
        });
    };
    for (const CoreUse& use : uses) {
        drawOthersUntil(use.lane);
        if (frame.replay.hasCoresOfSystem() && frame.history.phaseOf(use) != AttemptPhase::loading)
            forBars(use.lane, busy,
                    [&](const Rect& bar) { frame.out.box(bar, {Ink::running}, {}, 0, {.thing = use.task, .node = node}); });
        else
            forBars(use.lane, use.lanes, [&](const Rect& bar) { drawAttempt(frame, use, bar); });
        next = use.lane + use.lanes;
    }
    drawOthersUntil(lanes);
}

void drawQueue(const ClusterFrame& frame) {
    Drawing& out = frame.out;
    const double line = frame.line();
    if (frame.layout.queue().empty()) return;
    out.box(frame.layout.queue(), {Ink::panel}, {Ink::border}, 0.35 * line);
    Rect room = frame.layout.queue().inset(0.45 * line, 0.2 * line), title = room.takeTop(1.1 * line);
    if (const RequestLayer* requests = frame.history.requests()) return requests->drawQueue(frame, title, room);
    const std::string name = out.say(Text("Scheduler", "queue"));
    const std::size_t length = frame.history.queueLength();
    out.text(title.takeLeft(std::min(title.w, out.widthOf(name, true) + 0.5 * line)), name, {.bold = true});
    out.text(title, length == 0 ? Text("no task waits") : Message("%1 %plural{task waits|tasks wait}1", {length}),
             {Ink::muted, 1});
    Rect row;
    for (const TaskId task : frame.history.queue()) {
        const TaskStatus& status = frame.replay.tasks()[task.index()];
        const bool isRepeated = status.attempts > 0 && frame.history.isRepeated(task);
        std::string text = titleOfTask(frame, task, isRepeated);
        if (status.node.valid()) text += " → " + frame.nameOf(status.node);
        const double width = std::min(room.w, out.widthOf(text) + 0.8 * line);
        if (width > row.w && room.h < 1.2 * line) break;
        if (width > row.w) row = room.takeTop(std::min(room.h, 1.55 * line));
        const Rect chip = row.takeLeft(width).inset(0.1 * line, 0.12 * line);
        const Fill fill{isRepeated ? Ink::retry : Ink::ready};
        out.box(chip, fill, {}, 3, {task});
        out.text(chip, text, {Ink::none, 0.5, false, fill});
    }
}

// A placement takes no time in the run, so the task glides to its node just afterwards. Many or short tasks would only flicker.
void drawPlacements(const ClusterFrame& frame) {
    constexpr double kGlideSeconds = 0.35;  // of playback
    constexpr std::size_t kMaxGliding = 8;
    const Rect& queue = frame.layout.queue();
    if (queue.empty()) return;
    if (const RequestLayer* requests = frame.history.requests()) return requests->drawAdmissions(frame);
    const std::vector<Record> placements =
        frame.history.placementsSince(frame.pace.after(frame.now(), -kGlideSeconds), 8 * kMaxGliding);
    if (placements.size() == 8 * kMaxGliding) return;
    std::vector<std::pair<TaskId, Path>> gliding;
    for (const Record& record : placements) {
        const auto shareAt = [&](Time time) {
            return (frame.pace.playedAt(time) - frame.pace.playedAt(record.time)) / kGlideSeconds;
        };
        const std::span<const CoreUse> uses = frame.history.coresOf(record.node());
        const auto use = ranges::find(uses, record.task(), &CoreUse::task);
        if (record.time == frame.now() || use == uses.end()) continue;
        if (const std::optional<Record> end = frame.history.endOf(*use); end && shareAt(end->time) < 2) continue;
        const Rect& node = frame.layout.box(record.a);
        const Point from{queue.x + 3 * frame.line(), queue.bottom()}, to{node.x + node.w / 4, node.y};
        gliding.emplace_back(record.task(), Path{from + (to - from) * shareAt(frame.now()), to});
    }
    if (gliding.size() > kMaxGliding) return;
    for (const auto& [task, way] : gliding) frame.out.arrow(way, {Ink::ready, 1, true});
    for (const auto& [task, way] : gliding) frame.out.label(way.front(), titleOfTask(frame, task, false), {Ink::ready});
}

}  // namespace loom::picture
