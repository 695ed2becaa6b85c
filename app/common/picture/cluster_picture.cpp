#include "app/common/picture/cluster_picture.h"

#include <algorithm>

#include "app/common/picture/picture_extensions.h"
#include "core/base/money_text.h"
#include "core/base/ranges.h"
#include "core/scenario/operations/billing_tariff.h"

namespace loom::picture {

namespace {

Message amountOf(const ClusterFrame& frame, const CrossedData& crossed) {
    Messages parts{Message::verbatim(roundedQuantity(crossed.bytes, Dimension::bytes))};
    if (crossed.cost > 0) parts.push_back(Message::verbatim(formatMoney(crossed.cost, currencyOf(*frame.run.scenario))));
    if (crossed.forbidden > 0)
        parts.push_back(Message("%1 against the rules", {roundedQuantity(crossed.forbidden, Dimension::bytes)}));
    else if (crossed.restricted > 0)
        parts.push_back(Message("%1 restricted", {roundedQuantity(crossed.restricted, Dimension::bytes)}));
    return joinMessages(parts, Text("%1 · %2"));
}

CrossedData crossedSoFar(const ClusterFrame& frame) {
    CrossedData all;
    for (const SiteRoute& route : frame.sites->routes) {
        const CrossedData crossed = route.until(frame.now());
        for (const auto sum : {&CrossedData::bytes, &CrossedData::restricted, &CrossedData::forbidden, &CrossedData::cost})
            all.*sum += crossed.*sum;
    }
    return all;
}

void drawSiteCaption(const ClusterFrame& frame, std::size_t number, const MappedSite& site, Rect room) {
    Drawing& out = frame.out;
    const std::string name = out.nameOf(site.name);
    Messages parts{MappedSite{name, site.location, site.sharesName}.title()};
    const auto isExcluded = [&](NodeId node) {
        return firstAnswer(pictureExtensions(), &PictureExtensions::excludesNode, *frame.run.scenario, node);
    };
    const std::vector<NodeId>& nodes = frame.layout.groups()[number].nodes;
    if (!nodes.empty() && ranges::all_of(nodes, isExcluded)) parts.emplace_back(Text("closed to some data"));
    for (const std::string_view more : {site.location.region, site.location.provider})
        if (!more.empty() && more != site.name) parts.push_back(Message::verbatim(out.nameOf(more)));
    const bool hasTwoLines = room.h > 2 * frame.line();
    const Rect title = hasTwoLines ? room.takeTop(room.h / 2) : room;
    while (!parts.empty() && !out.text(title, joinMessages(parts, Text("%1 · %2")))) parts.pop_back();
    if (parts.empty()) out.text(title, name);
    if (!hasTwoLines) room.takeLeft(out.widthOf(out.say(joinMessages(parts, Text("%1 · %2")))) + frame.line());
    if (frame.sites == nullptr) return;
    // The largest routes that begin here follow, for as long as there is room.
    for (const SiteRoute& route : frame.sites->routes) {
        const CrossedData sent = route.from == number ? route.until(frame.now()) : CrossedData();
        if (sent.bytes == 0) continue;
        const Wiring::Group& to = frame.wiring.groups[route.to];
        const std::string way = "→ " + (to.name == site.name ? out.say(tierName(to.tier)) : out.nameOf(to.name)) + ' ';
        std::string text = way + out.say(amountOf(frame, sent));
        if (out.widthOf(text) > room.w) text = way + roundedQuantity(sent.bytes, Dimension::bytes);
        if (!out.text(room, text, {sent.forbidden > 0 ? Ink::failed : Ink::muted})) return;
        room.takeLeft(out.widthOf(text) + 0.7 * frame.line());
    }
}

void drawForbiddenRoutes(const ClusterFrame& frame) {
    constexpr int kMaxArrows = 12;
    if (frame.sites == nullptr) return;
    for (int arrows = 0; const SiteRoute& route : frame.sites->routes)
        if (route.until(frame.now()).forbidden > 0 && ++arrows <= kMaxArrows)
            drawArch(frame, frame.layout.groups()[route.from].box, frame.layout.groups()[route.to].box, {Ink::failed, 2});
}

void drawGroups(const ClusterFrame& frame) {
    for (std::size_t g = 0; g < frame.layout.groups().size(); ++g) {
        const ClusterLayout::Group& group = frame.layout.groups()[g];
        if (group.caption.empty() || !group.box.meets(frame.out.bounds())) continue;
        const NodeId member = group.nodes.empty() ? NodeId::none() : group.nodes.front();
        const bool isDown = member.valid() && ranges::all_of(group.nodes, [&](NodeId node) {
                                return frame.replay.nodes()[node.index()].hasFailed();
                            });
        const bool isLarge = group.box.w > 5 * frame.line();
        frame.out.box(group.box, {Ink::ground}, isDown ? Stroke{Ink::failed, 2} : Stroke(), isLarge ? 0.4 * frame.line() : 0,
                      {.node = member});
        const Rect room = group.caption.inset(isLarge ? 0.4 * frame.line() : 1, 0);
        if (room.h < frame.line()) continue;
        if (const std::optional<SiteMap>& sites = frame.wiring.sites)
            drawSiteCaption(frame, g, sites->sites()[g], room);
        else
            frame.out.text(room, frame.out.nameOf(frame.wiring.groups[g].name), {isDown ? Ink::failed : Ink::muted});
    }
}

void drawAddButton(const ClusterFrame& frame) {
    const Rect box = Rect::around(frame.layout.addButton().centre(), frame.layout.addButton().w,
                                  std::min(frame.layout.addButton().h, 5 * frame.line()));
    if (box.empty()) return;
    frame.out.box(box, {}, {Ink::edge, 1, true}, 0.35 * frame.line(), {.command = Command::addNode});
    const Point centre = box.centre() - Point{0, 0.5 * frame.line()}, arm{0.45 * frame.line(), 0};
    for (const Point each : {arm, arm.normal()}) frame.out.line({centre - each, centre + each}, {Ink::accent, 2});
    frame.out.text({box.x, centre.y + 0.6 * frame.line(), box.w, frame.line()}, Text("node", "add"), {Ink::accent, 0.5});
    // Unlike a crash, the node does not wait for the cursor.
    if (const Rect since{box.x, centre.y + 1.5 * frame.line(), box.w, frame.line()}; since.bottom() <= box.bottom())
        frame.out.text(since, Text("at 0 s", "a node is added"), {Ink::muted, 0.5});
}

NodeId nodeOfThing(const ClusterFrame& frame, const Selection& thing) {
    if (thing.process().valid()) return frame.run.scenario->population->processes[thing.process().index()].node;
    return thing.task().valid() ? frame.replay.tasks()[thing.task().index()].node : thing.node();
}

// A task that is not drawn is marked by its node.
void drawMark(const ClusterFrame& frame, const Selection& thing, double width) {
    if (thing.empty() || thing.link().valid()) return;
    const std::vector<Shape>& shapes = frame.out.shapes();
    const auto own = ranges::find_if(
        shapes, [&](const Shape& shape) { return shape.kind == Shape::Kind::box && shape.target.thing == thing; });
    const NodeId node = nodeOfThing(frame, thing);
    if (own == shapes.end() && !node.valid()) return;
    const Rect box = own != shapes.end() ? own->rect : frame.layout.box(node.value);
    // Where nodes are too small for bars, a dot marks each node of a wide job.
    if (const HeldAttempt* parts = own == shapes.end() ? frame.replay.held().running(thing.task()) : nullptr)
        for (const HeldLanes& part : parts->lanes) {
            const Rect& cell = frame.layout.box(part.node.value);
            frame.out.box(cell.inset(cell.w / 4, cell.h / 4), {Ink::ready});
        }
    if (node.valid() || thing.task().valid())
        frame.out.box(box.inset(-2, -2), {}, {Ink::accent, width}, frame.layout.request().isRing ? box.w : 4);
}

Message totalsOf(const ClusterFrame& frame) {
    std::size_t present = 0, busy = 0, down = 0, off = 0;
    for (std::size_t n = 0; n < frame.platform().nodeCount(); ++n) {
        const NodeStatus& status = frame.replay.nodes()[n];
        if (!frame.platform().computes(NodeId(n))) continue;
        ++(status.up || status.hasFailed() ? present : off);
        busy += status.up && status.busyCores > 0 ? 1 : 0;
        down += status.hasFailed() ? 1 : 0;
    }
    return joinMessages({frame.graph().taskCount() > 0 ? Message("%1 of %2 nodes busy", {busy, present}) : Message(),
                         down > 0 ? Message(Text("%1 down", "nodes"), {down}) : Message(),
                         off > 0 ? Message("%1 off or starting", {off}) : Message()},
                        Text("%1, %2"));
}

// Returns false if nothing can be done to the selection.
bool drawCommands(const ClusterFrame& frame, Rect room) {
    const bool isSimulated = frame.run.world == WorldKind::simulated;
    const NodeId node = frame.selectedOn.valid() ? frame.selectedOn : nodeOfThing(frame, frame.selected);
    const auto offer = [&](const Text& text, Command command) {
        return frame.out.button(room, frame.out.say(text), {node.valid() ? node : frame.selected, command});
    };
    constexpr Text kRepair = Text("Repair", "button");
    if (frame.selected.message().valid()) return isSimulated && offer(Text("Drop the message"), Command::fail);
    if (const LinkId link = frame.selected.link(); link.valid() && isSimulated) {
        isCut(frame.replay, link) ? offer(kRepair, Command::repair) : offer(Text("Cut the link"), Command::fail);
        frame.out.text(room, frame.out.nameOf(frame.platform().link(link).name), {Ink::text, 1});
        return true;
    }
    if (!node.valid()) return false;
    const NodeStatus& status = frame.replay.nodes()[node.index()];
    if (status.up) offer(Text("Crash", "button"), Command::fail);
    if (isSimulated && (status.hasFailed() || status.speedFactor < 1)) offer(kRepair, Command::repair);
    if (isSimulated && status.up && frame.graph().taskCount() > 0 && frame.platform().computes(node))
        offer(Text("Slow down"), Command::slowDown);
    frame.out.text(room, frame.nameOf(node), {Ink::text, 1});
    return true;
}

void drawHeader(const ClusterFrame& frame, const Rect& header, bool namesTime) {
    constexpr std::size_t kCountedAtAGlance = 24;
    Drawing& out = frame.out;
    out.box(header, {Ink::panel});
    Rect room = header.inset(0.6 * frame.line(), 0.25 * frame.line());
    const std::string title =
        out.say(namesTime ? Message("Cluster at %1", {roundedQuantity(frame.now().seconds(), Dimension::time)})
                          : Text("Cluster", "picture"));
    out.text(room, title, {.bold = true});
    room.takeLeft(out.widthOf(title, true) + frame.line());
    if (frame.offersFaults && drawCommands(frame, room)) return;
    const Text hint = !frame.layout.request().isRing ? Text("Click a node or a link to break it")
                      : frame.offersCuts             ? Text("Click a node or a message, or drag across lines to cut them")
                                                     : Text("Click a node or a message to break it");
    if (!frame.offersFaults || frame.platform().nodeCount() > kCountedAtAGlance || !out.text(room, hint, {Ink::muted, 1}))
        out.text(room, totalsOf(frame), {Ink::muted, 1});
}

void drawFooter(const ClusterFrame& frame, const Rect& footer, const Message& marks) {
    Messages parts;
    if (const StoreHistory* store = frame.failures.store()) parts = store->troublesAfter(frame.replay.position());
    if (!marks.empty()) parts.push_back(marks);
    if (frame.wiring.sites && frame.sites != nullptr)
        parts.push_back(frame.run.detail == RecordDetail::full
                            ? Message("Between sites so far: %1", {amountOf(frame, crossedSoFar(frame))})
                            : Text("This run has no records of its transfers."));
    if (frame.layout.request().isRing && frame.run.messages && frame.run.messages->timers)
        parts.emplace_back(Text("An arc is a node's next timer running down."));
    else if (frame.layout.request().isRing && !frame.run.savedBy.empty())
        parts.emplace_back(Text("Timers are not saved. Simulate again to see them."));
    frame.out.box(footer, {Ink::panel});
    while (!parts.empty() &&
           !frame.out.text(footer.inset(0.6 * frame.line(), 0), joinMessages(parts, Text("%1 · %2")), {Ink::muted}))
        parts.pop_back();
}

}  // namespace

bool isLocalRun(const Scenario& scenario) {
    const std::optional<RecordedReplay>& replay = scenario.report.replay;
    return replay && (replay->hasTests || !replay->workersOption.empty());
}

ClusterPicture::ClusterPicture(RunPtr run)
    : run_(std::move(run)), wiring_(*run_->scenario), history_(*run_), layout_(wiring_, {}) {}

Drawing ClusterPicture::draw(const ClusterMoment& moment, const Viewport& viewport, const Typeface& typeface) {
    constexpr std::size_t kMaxInRing = 12;
    const Scenario& scenario = *run_->scenario;
    const double line = typeface.line, zoom = viewport.zoom;
    const bool hasTasks = scenario.graph->taskCount() > 0;
    const bool isRing = !viewport.showsWiring && !hasTasks && history_.processes() != nullptr && !scenario.hasStore &&
                        scenario.platform->nodeCount() <= kMaxInRing;
    Rect body = viewport.area;
    const Rect header = body.takeTop(1.8 * line);
    const Rect footer = body.takeBottom((isRing && body.w > 20 * line) || wiring_.sites || scenario.hasStore ? 1.2 * line : 0);
    const Rect whole = body.inset(0.6 * line, 0.3 * line);
    const Point corner{viewport.area.x, viewport.area.y},
        origin = corner + (Point{whole.x, whole.y} - corner - viewport.pan) * zoom;
    const LayoutRequest request{.area = {origin.x, origin.y, whole.w * zoom, whole.h * zoom},
                                .line = line * zoom,
                                .time = scenario.platform->hasMovingNodes() ? moment.replay.time() : Time(),
                                .isRing = isRing,
                                .hasQueue = hasTasks && !viewport.showsWiring,
                                .hasAddButton = moment.offersNode};
    if (request != layout_.request()) layout_ = ClusterLayout(wiring_, request);
    history_.seek(moment.replay);

    Drawing out(body, typeface);
    out.reserve(scenario.platform->nodeCount() + 1000);
    const ClusterFrame frame{moment, *run_, wiring_, layout_, history_, out};
    drawGroups(frame);
    drawQueue(frame);
    drawAddButton(frame);
    const std::vector<LoadLabel> loads =
        isLocalRun(scenario) && !viewport.showsWiring ? std::vector<LoadLabel>() : drawCables(frame);
    const std::size_t unnamed = drawNodes(frame);
    if (history_.processes() != nullptr) history_.processes()->drawSets(frame);
    drawCutsInBundles(frame);
    drawForbiddenRoutes(frame);
    drawMark(frame, moment.hovered, 1.2);
    drawMark(frame, moment.selected, 2.4);
    drawRecoveries(frame);
    const std::size_t leftOut = drawTraffic(frame, drawPartitions(frame), loads);
    if (!viewport.isFigure) drawPlacements(frame);
    const Message marks = firstAnswer(pictureExtensions(), &PictureExtensions::drawMarks, frame);
    out.setBounds(viewport.area);
    drawHeader(frame, header, viewport.isFigure);
    drawFooter(frame, footer, marks);
    notice_ = unnamed > 0   ? Text("zoom into the cluster for the names of nodes")
              : leftOut > 0 ? Text("not all transfers and messages are drawn")
                            : Message();
    return out;
}

}  // namespace loom::picture
