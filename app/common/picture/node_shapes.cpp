// A node shows as much as its box has room for: a shade, its name, or a card with its cores and processes.
#include <algorithm>

#include "app/common/picture/cluster_frame.h"
#include "app/common/picture/trouble_words.h"
#include "core/base/ranges.h"
#include "core/systems/system.h"

namespace loom::picture {

namespace {

Fill shadeOf(const ClusterFrame& frame, NodeId node) {
    const NodeStatus& status = frame.replay.nodes()[node.index()];
    if (!status.up) return {status.down == DownCause::starting ? Ink::accent : Ink::border, 0.25};
    if (status.speedFactor < 1 || frame.failures.at(Trouble::cutOff, node.value, frame.now()) != nullptr) return {Ink::warning};
    if (status.busyCores > 0)
        return {Ink::running, 0.35 + 0.65 * std::min(1.0, status.busyCores / std::max<double>(1, frame.platform().lanes(node)))};
    if (status.heldCores > 0 && !frame.replay.hasCoresOfSystem()) return {Ink::transfer};
    const ProcessLayer* processes = frame.history.processes();
    const Fill role = processes == nullptr ? Fill{Ink::panel} : processes->fillOf(frame, node);
    return role.ink == Ink::panel ? Fill{Ink::border, 0.8} : role;
}

// A host's name is enough where its domain does not fit. Generated names, such as those of Kubernetes, differ in their last
// words.
bool drawName(const ClusterFrame& frame, NodeId node, const Rect& room, const TextStyle& style) {
    constexpr std::size_t kLongestPlainHost = 12;  // the number of a short name alone would say little
    const std::string name = frame.nameOf(node);
    if (node == frame.platform().storage() && name == "storage") return frame.out.text(room, Text("Storage", "node"), style);
    const bool endsInAddress = name.find_last_not_of("0123456789.") + 1 < name.find('.');
    const std::string host = endsInAddress ? name : name.substr(0, name.find('.'));
    if (frame.out.text(room, name, style) || frame.out.text(room, host, style)) return true;
    for (std::size_t dash = host.find_first_of("- "); dash != std::string::npos && host.size() > kLongestPlainHost;
         dash = host.find_first_of("- ", dash + 1))
        if (frame.out.text(room, "…" + host.substr(dash + 1), style)) return true;
    return false;
}

// It stays large enough to be found among thousands.
bool drawFailedCell(const ClusterFrame& frame, NodeId node) {
    const Rect& own = frame.layout.box(node.value);
    const Rect box = Rect::around(own.centre(), std::max(own.w, 11.0), std::max(own.h, 11.0));
    frame.out.box(box, {Ink::failed}, {}, 0, {node});
    if (frame.out.text(box, "✕ " + frame.nameOf(node), {Ink::none, 0.5, false, {Ink::failed}})) return true;
    const Point arm = Point{0.3, 0.3} * std::min(box.w, box.h);
    for (const Point each : {arm, arm.normal()}) frame.out.line({box.centre() - each, box.centre() + each}, {Ink::panel});
    return false;
}

void drawCrash(const ClusterFrame& frame, NodeId node, Rect room) {
    Drawing& out = frame.out;
    const double line = frame.line();
    const std::optional<Record> crash = frame.history.lastCrashOf(node);
    const bool isCutOff = crash && static_cast<Reason>(crash->a) == Reason::linkFailed;  // it is the link that needs a repair
    if (frame.offersFaults && frame.run.world == WorldKind::simulated && room.h > 2.3 * line && !isCutOff) {
        const std::string text = out.say(Text("Repair", "button"));
        Rect place = Rect::around(room.takeBottom(std::min(room.h - line, 2 * line)).centre(),
                                  std::min(room.w, out.widthOf(text) + 0.8 * line), 1.3 * line);
        out.button(place, text, {node, Command::repair});
    }
    if (!crash) return;
    Message detail = troubleOf(frame, node);
    const std::vector<Redo>& redos = frame.failures.redos();
    const std::span since(ranges::lower_bound(redos, crash->time, {}, &Redo::lostAt),
                          ranges::upper_bound(redos, frame.now(), {}, &Redo::lostAt));
    if (const auto lost = ranges::count(since, node, &Redo::from); detail.empty() && lost > 0)
        detail = Message("%1 %plural{task|tasks}1 lost", {lost});
    if (!detail.empty() && room.h > 2 * line) {
        room = Rect::around(room.centre(), room.w, 2 * line);
        out.text(room.takeBottom(line), detail, {Ink::text, 0.5});
    }
    if (!out.text(room, Message("✕ down since %1", {roundedQuantity(crash->time.seconds(), Dimension::time)}),
                  {Ink::failed, 0.5}))
        out.text(room, Text("✕ down"), {Ink::failed, 0.5});
}

// What a system reports of the node, such as the size of its cache. Each takes its lines from the bottom of `room`, above which
// `kept` remains.
void drawGauges(const ClusterFrame& frame, NodeId node, Rect& room, double kept) {
    const std::vector<GaugeText>& gauges = frame.run.scenario->system->system->words.gauges;
    for (std::size_t g = 0; g < gauges.size(); ++g) {
        if (!gauges[g].byNode) continue;
        // The lines depend on the title alone, so that the cores above do not jump when the value changes.
        std::vector<std::string> lines(1);
        const std::string title = frame.out.say(gauges[g].words.title);
        for (std::size_t begin = 0, end = 0; end < title.size(); begin = end) {
            end = title.find(' ', begin + 1);
            const std::string word = title.substr(begin, end - begin);
            begin == 0 || frame.out.widthOf(lines.back() + word) <= room.w ? lines.back() += word : lines.emplace_back(word, 1);
        }
        if (ranges::any_of(lines, [&](const std::string& text) { return frame.out.widthOf(text) > room.w; })) continue;
        if (frame.out.widthOf(lines.back() + " 00.0 MB") > room.w) lines.emplace_back();
        const double height = frame.line() * static_cast<double>(lines.size());
        if (room.h - height < kept) return;
        Rect own = room.takeBottom(height), last;
        const double value = frame.history.gaugeOf(node, g);
        if (value == 0) continue;
        for (const std::string& text : lines) frame.out.text(last = own.takeTop(frame.line()), text, {Ink::muted});
        frame.out.text(last, roundedQuantity(value, gauges[g].dimension), {Ink::text, 1});
    }
}

// What sets the node apart: its speed as a multiple of the slowest node's, and its accelerators.
Messages traitsOf(const ClusterFrame& frame, NodeId node) {
    const NodeInfo& info = frame.platform().node(node);
    Messages traits;
    if (const double slowest = frame.history.slowestSpeed(); slowest > 0 && frame.platform().computes(node) && !info.person)
        traits.push_back(Message("%1× speed", {formatNumber(info.speed / slowest, 3)}));
    for (const AcceleratorInfo& device : info.accelerators)
        traits.push_back(Message::verbatim((device.count > 1 ? std::to_string(device.count) + " × " : "") + device.kind));
    return traits;
}

// As many as fit, beginning with `facts`.
void drawFacts(const ClusterFrame& frame, NodeId node, const Rect& room, Messages facts) {
    if (const StoreHistory* store = frame.failures.store()) facts.push_back(store->holdingsAfter(frame.replay.position(), node));
    // The threads of a real run do not hold the sizes that the workload states.
    if (const double bytes = frame.history.bytesOn(node); bytes > 0 && frame.run.world != WorldKind::real)
        facts.push_back(Message("holds %1", {roundedQuantity(bytes, Dimension::bytes)}));
    if (const std::uint32_t done = frame.replay.nodes()[node.index()].done; done > 0) facts.push_back(Message("%1 done", {done}));
    Message shown;
    for (const Message& fact : facts)
        if (Message longer = joinMessages({shown, fact}, Text("%1, %2")); frame.out.widthOf(frame.out.say(longer)) <= room.w)
            shown = std::move(longer);
    frame.out.text(room, shown, {Ink::muted});
}

void drawBattery(const ClusterFrame& frame, Rect box, double charge) {
    frame.out.box(box.takeRight(0.1 * box.w).inset(0, 0.3 * box.h), {Ink::edge});
    frame.out.box(box, {Ink::panel}, {Ink::edge}, 1);
    frame.out.box(box.inset(1, 1).takeLeft((box.w - 2) * charge), {charge < 0.2 ? Ink::warning : Ink::done});
}

// Where a battery has no room, its charge runs along the lower edge.
void drawCharge(const ClusterFrame& frame, Rect box, double charge) {
    frame.out.box(box.takeBottom(std::min(3.0, box.h / 6)).takeLeft(box.w * charge), {Ink::done});
}

// Beside the name stand what is wrong, or else the battery and the buttons that break the node. Returns the room that is left.
Rect drawTitle(const ClusterFrame& frame, NodeId node, Rect room, const Message& trouble) {
    Drawing& out = frame.out;
    room.takeLeft(out.widthOf(frame.nameOf(node), true) + 0.3 * frame.line());
    if (out.text(room, trouble, {Ink::warning, 1})) return {};
    if (const auto charge = frame.sites != nullptr ? frame.sites->chargeOf(node, frame.now()) : std::nullopt;
        charge && room.w > 1.3 * frame.line()) {
        drawBattery(frame, room.takeRight(1.3 * frame.line()).inset(0, 0.22 * room.h), *charge);
        out.text(room.inset(3, 0), roundedPercent(*charge), {Ink::muted, 1});
    } else if (charge) {
        drawCharge(frame, frame.layout.box(node.value).inset(3, 1), *charge);
    } else if (frame.offersFaults && frame.platform().computes(node) &&
               ((frame.platform().nodeCount() <= 9 && room.h > frame.line()) || frame.hovered.node() == node)) {
        out.button(room, out.say(Text("Crash", "button")), {node, Command::fail});
    }
    return room;
}

bool drawCard(const ClusterFrame& frame, NodeId node) {
    const NodeStatus& status = frame.replay.nodes()[node.index()];
    const Rect& box = frame.layout.box(node.value);
    const double line = frame.line(), margin = std::min({0.45 * line, box.h / 16, box.w / 16});
    Message trouble = troubleOf(frame, node);
    const Stroke outline = status.hasFailed() ? Stroke{Ink::failed, 2}
                           : !status.up       ? Stroke{Ink::edge, 1, true}
                           : !trouble.empty() ? Stroke{Ink::warning, 2, true}
                                              : Stroke{Ink::edge};
    frame.out.box(box, status.hasFailed() ? Fill{Ink::failed, 0.1} : Fill{Ink::panel}, outline, 0.35 * line, {node});
    Rect room = box.inset(margin + 1, margin);
    const Rect title = room.takeTop((box.h > 4 * line ? 1.2 : 1) * line);
    const bool isNamed =
        drawName(frame, node, title, {status.hasFailed() ? Ink::failed : Ink::text, 0, true}) || drawName(frame, node, title, {});
    if (status.hasFailed()) drawCrash(frame, node, room);
    if (!status.up && !status.hasFailed()) frame.out.text(room, trouble, {Ink::muted, 0.5});
    if (!status.up) return isNamed;
    if (room.h > 2.2 * line && frame.out.text({room.x, room.y, room.w, line}, trouble, {Ink::warning})) {
        room.takeTop(line);
        trouble = {};
    }
    Messages traits = traitsOf(frame, node);
    if (frame.out.text(drawTitle(frame, node, title, trouble), joinMessages(traits, Text("%1, %2")), {Ink::muted}))
        traits.clear();
    room.takeTop(margin / 1.5);
    const bool hasCores = frame.platform().computes(node) && frame.graph().taskCount() > 0;
    if (const ProcessLayer* processes = frame.history.processes())
        processes->drawRows(frame, node, room, (hasCores ? 2.6 : 0.95) * line);
    if (const RequestLayer* requests = frame.history.requests(); requests != nullptr && hasCores) {
        if (room.h > 2.3 * line) drawCores(frame, node, room.takeTop(1.3 * line));
        drawGauges(frame, node, room, 1.5 * line);
        requests->drawBatch(frame, node, room);
        return isNamed;
    }
    if (room.h > (!hasCores ? 0.95 : frame.hasImages ? 3.6 : frame.platform().lanes(node) > 1 ? 3.3 : 2.2) * line)
        drawFacts(frame, node, room.takeBottom(line), std::move(traits));
    if (frame.run.scenario->system && hasCores)
        drawGauges(frame, node, room, 1.4 * line * std::min(3U, frame.platform().lanes(node)));
    if (hasCores) drawCores(frame, node, room);
    return isNamed;
}

}  // namespace

Message troubleOf(const ClusterFrame& frame, NodeId node) {
    const NodeStatus& status = frame.replay.nodes()[node.index()];
    if (const Messages troubles = troublesOf(frame.failures, node, frame.now()); !troubles.empty()) return troubles.front();
    if (status.hasFailed()) return {};
    if (!status.up) return status.down == DownCause::starting ? Text("starting up", "node") : Text("off", "node");
    if (status.speedFactor > 0 && status.speedFactor < 0.95)
        return Message("%1× slower", {formatNumber(1 / status.speedFactor, 2)});
    return status.cordoned ? Text("draining", "node") : Message();
}

std::size_t drawNodes(const ClusterFrame& frame) {
    constexpr std::size_t kMaxCards = 72, kMaxNames = 300;
    const double line = frame.line();
    std::vector<NodeId> inSight, failed;
    for (std::uint32_t n = 0; n < frame.platform().nodeCount(); ++n)
        if (frame.layout.box(n).meets(frame.out.bounds())) inSight.emplace_back(n);
    std::size_t unnamed = 0;
    const auto count = [&](NodeId node, bool isNamed) {
        unnamed += !isNamed && frame.out.bounds().contains(frame.layout.box(node.value)) ? 1 : 0;
    };
    for (const NodeId node : inSight) {
        const Rect& box = frame.layout.box(node.value);
        if (frame.layout.request().isRing) {
            frame.history.processes()->drawDisc(frame, node);
        } else if (box.h >= (inSight.size() <= kMaxCards ? 1.9 : 2.8) * line && box.w >= 3 * line) {
            count(node, drawCard(frame, node));
        } else if (frame.replay.nodes()[node.index()].hasFailed()) {
            failed.push_back(node);
        } else {
            const Fill shade = shadeOf(frame, node);
            // Gaps of less than a pixel would show as a false pattern.
            frame.out.box(box.h < 7 ? box.inset(-0.07 * box.w, -0.07 * box.h) : box, shade, {}, 0, {node});
            if (const auto charge = frame.sites != nullptr ? frame.sites->chargeOf(node, frame.now()) : std::nullopt)
                drawCharge(frame, box, *charge);
            count(node, inSight.size() <= kMaxNames && drawName(frame, node, box, {Ink::none, 0.5, false, shade}));
        }
    }
    for (const NodeId node : failed) count(node, drawFailedCell(frame, node));
    return unnamed;
}

}  // namespace loom::picture
