#include "app/views/topology/topology_view.h"

#include <algorithm>

#include <QMenu>
#include <QPainter>

#include "app/style/theme.h"
#include "app/text/text.h"
#include "app/views/canvas/box_painting.h"
#include "app/views/canvas/failure_overlay.h"
#include "app/views/canvas/node_text.h"
#include "app/views/canvas/paint_helpers.h"
#include "app/views/canvas/trouble_text.h"
#include "app/views/topology/heat_scale.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

constexpr double kMargin = 16;
constexpr double kLargest = 3;  // pixels a world unit when everything is shown

constexpr double kReach = 6;  // logical pixels from a cable that still mean it

enum class NetworkColumn { name, state, bandwidth, latency, utilisation, flows };

bool isCutAtCursor(const ViewState& state, LinkId link) {
    const std::vector<LinkStatus>& links = state.replay()->links();
    const auto found = ranges::lower_bound(links, link, {}, &LinkStatus::link);
    return found != links.end() && found->link == link && !found->up;
}

}  // namespace

TopologyView::TopologyView(ViewState* state, NetworkWatch* network, QWidget* parent)
    : RunCanvas(state, parent), network_(network) {
    setObjectName(QStringLiteral("topologyView"));
    setAccessibleName(tr("Network"));
    setAccessibleDescription(tr("Nodes, switches and cables; each direction of a link is coloured by its utilisation"));
    setZoomable(true);
    connect(state, &ViewState::runChanged, this, &TopologyView::onRunChanged);
    connect(network_, &NetworkWatch::momentChanged, this, &TopologyView::redrawCables);
    connect(&Theme::instance(), &Theme::changed, this, &TopologyView::redrawCables);
    onRunChanged();
}

TopologyView::~TopologyView() { network_->setWanted(this, false); }

void TopologyView::onRunChanged() {
    const std::shared_ptr<const Platform> now = state()->run() ? state()->run()->scenario->platform : nullptr;
    if (now != platform_) {
        platform_ = now;
        layout_ = {};
        setNotice({});
        if (isVisible()) layOut();
    }
    if (fitted_) fit();
    redrawCables();
}

// Reading a large platform's routes takes a while: not before somebody looks.
void TopologyView::layOut() {
    if (!platform_ || !layout_.vertices.empty()) return;
    layout_ = TopologyLayout::make(*platform_);
    if (layout_.hidden > 0) setNotice(tr("Network: %L1 of %L2 cables drawn").arg(layout_.cables.size()).arg(layout_.cables.size() + layout_.hidden));
    fit();
}

void TopologyView::redrawCables() {
    cablesStale_ = true;
    contentChanged();
}

void TopologyView::fit() {
    fitted_ = true;
    if (!layout_.vertices.empty()) {
        const QSize room = size() - QSize(0, footRoom());
        layout_.spread(room);
        camera_.fit(layout_.bounds, room, kMargin, kLargest);
    }
    redrawCables();
}

void TopologyView::resizeEvent(QResizeEvent*) {
    if (fitted_) fit();
    redrawCables();
}

void TopologyView::showEvent(QShowEvent*) {
    layOut();
    network_->setWanted(this, true);
}
void TopologyView::hideEvent(QHideEvent*) { network_->setWanted(this, false); }

QPointF TopologyView::positionOf(LinkId link) const {
    const std::uint32_t cable = layout_.cableOf[link.index()];
    if (cable == TopologyLayout::kNowhere) return {-1, -1};
    const auto& forth = layout_.cables[cable].forth;
    return directionLine(layout_, camera_, cable, ranges::find(forth, link) != forth.end()).center();
}

const NetworkMoment* TopologyView::moment() const {
    const NetworkMomentPtr& latest = network_->moment();
    return latest && latest->run == state()->run() ? latest.get() : nullptr;
}

TopologyScene TopologyView::scene() const {
    TopologyScene scene;
    scene.platform = platform_.get();
    scene.layout = &layout_;
    scene.replay = state()->replay();
    scene.moment = moment();
    scene.repairs = repairLinks();
    scene.selectedNode = state()->nodeOf(state()->selection());
    scene.hoveredNode = state()->nodeOf(state()->hovered());
    scene.selectedLink = state()->selection().link();
    scene.hoveredLink = state()->hovered().link();
    if (const TransferKey& transfer = state()->selection().transfer(); transfer.valid())
        platform_->route(transfer.from, transfer.to, scene.path);
    return scene;
}

int TopologyView::footRoom() const {
    return state()->run() && !state()->run()->scenario->file.failures.empty() ? fontMetrics().height() : 0;
}

std::vector<LinkId> TopologyView::repairLinks() const {
    std::vector<LinkId> links;
    const FailureHistory& history = state()->failures();
    if (history.blocksAfter(state()->replay()->position()) == nullptr) return links;
    for (const auto& [ends, streams] : history.repairs()) platform_->route(ends.first, ends.second, links);
    std::ranges::sort(links);
    links.erase(std::unique(links.begin(), links.end()), links.end());
    return links;
}

QString TopologyView::paintFailures(QPainter& painter, const TopologyScene& shown, const Camera& camera, const QRectF& area) const {
    const ThemeColors& colors = Theme::instance().colors();
    painter.save();
    painter.setFont(detailFontOf(font()));
    const FailureOverlay overlay(painter, *state(), [&](NodeId node) { return vertexBox(*shown.layout, camera, node.index()); });
    overlay.paintTroubles();
    overlay.paintArrows();
    QRectF line(area.center().x() + 60, area.top() + 6, area.width() / 2 - 70, painter.fontMetrics().height());
    const auto say = [&](const QString& text, const QColor& color) {
        painter.setPen(color);
        if (!text.isEmpty() && paintTextIfFits(painter, line, Qt::AlignRight, text)) line.translate(0, line.height());
    };
    say(TroubleText::blocks(*state()), colors.text);
    say(overlay.legend(), Theme::instance().style(TaskState::retry).outline);
    if (!shown.repairs.empty()) say(tr("dotted: blocks are being replicated"), Theme::instance().style(TaskState::transfer).outline);
    painter.restore();
    return overlay.notice();
}

void TopologyView::paintLegend(QPainter& painter, const QRectF& area) {
    const QFontMetrics metrics(font());
    const QString title = tr("link utilisation per direction");
    const double width = std::min(std::max(190.0, metrics.horizontalAdvance(title) + 14.0), area.width() / 2), height = metrics.height() * 2.0 + 14;
    if (area.height() < 4 * height) return;
    painter.setRenderHint(QPainter::Antialiasing, false);
    paintHeatLegend(painter, QRectF(area.left() + 8, area.top() + 8, width, height), title);
}

void TopologyView::paintCanvas(QPainter& painter) {
    if (!platform_) return paintEmptyCanvas(painter, rect(), tr("The network appears here once a scenario is open."));
    const ThemeColors& colors = Theme::instance().colors();
    const TopologyScene now = scene();
    const double ratio = devicePixelRatioF();
    if (cablesStale_ || cables_.size() != size() * ratio) {
        if (cables_.size() != size() * ratio) cables_ = QImage(size() * ratio, QImage::Format_RGB32);
        cables_.setDevicePixelRatio(ratio);
        cables_.fill(colors.panel.rgb());
        paintCables(cables_, now, camera_);
        cablesStale_ = false;
    }
    painter.drawImage(QPointF(0, 0), cables_);
    paintVertices(painter, now, camera_, rect());
    const QString leftOut = layout_.vertices.empty() ? QString() : paintFailures(painter, now, camera_, rect());
    if (layout_.hidden == 0) setNotice(leftOut);
    paintLegend(painter, rect());
}

void TopologyView::paintVector(QPainter& painter, const QRect& target) {
    painter.fillRect(target, Theme::instance().colors().panel);
    if (!platform_) return;
    layOut();
    TopologyLayout spread = layout_;
    const QRect belowLegend = target.adjusted(0, 2 * fontMetrics().height() + 8, 0, -footRoom());
    spread.spread(belowLegend.size());
    Camera camera;
    camera.fit(spread.bounds, belowLegend.size(), kMargin, kLargest);
    camera.pan(belowLegend.topLeft());
    // A hidden view is not told the loads.
    const Replay& replay = *state()->replay();
    const bool known = moment() != nullptr && moment()->at == state()->cursor();
    const NetworkMomentPtr loads = known ? network_->moment() : makeMoment(state()->run(), replay.transfers(), replay.links(), state()->cursor());
    TopologyScene figure;
    figure.platform = platform_.get();
    figure.layout = &spread;
    figure.replay = &replay;
    figure.moment = loads.get();
    figure.repairs = repairLinks();
    painter.save();
    painter.setFont(detailFontOf(font()));
    paintCables(painter, figure, camera, target);
    paintVertices(painter, figure, camera, target);
    paintFailures(painter, figure, camera, target);
    paintLegend(painter, target);
    painter.restore();
}

Selection TopologyView::at(QPointF position) const {
    for (std::size_t v = layout_.vertices.size(); v-- > 0;) {
        const QRectF box = vertexBox(layout_, camera_, v).adjusted(-1, -1, 1, 1);
        if (!box.contains(position)) continue;
        if (layout_.vertices[v].node) return NodeId(v);
        return busiest(layout_.inside[v], moment());
    }
    LinkId best;
    double nearest = kReach;
    for (std::size_t i = 0; i < layout_.cables.size(); ++i) {
        for (const bool forth : {true, false}) {
            const std::vector<LinkId>& links = forth ? layout_.cables[i].forth : layout_.cables[i].back;
            const double distance = links.empty() ? kReach : distanceTo(directionLine(layout_, camera_, i, forth), position);
            if (distance >= nearest) continue;
            nearest = distance;
            best = busiest(links, moment());
        }
    }
    return best;
}

void TopologyView::zoomAt(QPointF position, double factor) {
    const double least = 0.02, most = 40;
    camera_.zoomAt(position, factor, least, most);
    fitted_ = false;
    redrawCables();
}

void TopologyView::pan(QPointF pixels) {
    camera_.pan(pixels);
    fitted_ = false;
    redrawCables();
}

void TopologyView::selectBusiest() {
    const NetworkMoment* loads = moment();
    if (loads == nullptr) return;
    LinkId best;
    for (std::size_t i = 0; i < platform_->linkCount(); ++i) {
        if (loads->network.load[i] <= 0) continue;
        if (!best.valid() || loads->utilisation(LinkId(i)) > loads->utilisation(best) ||
            (loads->utilisation(LinkId(i)) == loads->utilisation(best) && loads->network.users[i] > loads->network.users[best.index()]))
            best = LinkId(i);
    }
    if (best.valid()) state()->select(best);
}

// The drawing knows switches and cables also of a platform that names none.
FaultRequest TopologyView::faultTargetAt(QPointF position) const {
    FaultRequest target = RunCanvas::faultTargetAt(position);
    const auto add = [&](const std::vector<LinkId>& links) {
        for (const LinkId link : links)
            if (ranges::find(target.links, link) == target.links.end()) target.links.push_back(link);
    };
    for (std::uint32_t v = 0; v < layout_.vertices.size() && !target.node.valid(); ++v) {
        if (layout_.vertices[v].node || !vertexBox(layout_, camera_, v).adjusted(-1, -1, 1, 1).contains(position)) continue;
        target.switchName = layout_.vertices[v].name;
        for (const TopologyLayout::Cable& cable : layout_.cables) {
            if (cable.a != v && cable.b != v) continue;
            add(cable.forth);
            add(cable.back);
        }
        return target;
    }
    if (target.links.empty() || layout_.cableOf[target.links.front().index()] == TopologyLayout::kNowhere) return target;
    const TopologyLayout::Cable& cable = layout_.cables[layout_.cableOf[target.links.front().index()]];
    add(cable.forth);
    add(cable.back);
    return target;
}

void TopologyView::fillMenu(QMenu& menu, QPointF position, bool byMouse) {
    RunCanvas::fillMenu(menu, position, byMouse);
    menu.addSeparator();
    menu.addAction(tr("Select the busiest link"), this, &TopologyView::selectBusiest);
}

QString TopologyView::describe(const Selection& thing) const {
    const LinkId link = thing.link();
    if (!platform_ || !link.valid()) return RunCanvas::describe(thing);
    const LinkInfo& info = platform_->link(link);
    QStringList lines{toQString(info.name)};
    lines << tr("%1, latency %2")
                 .arg(quantityText(info.bandwidth, Dimension::bandwidth), quantityText(info.latency, Dimension::time));
    if (isCutAtCursor(*state(), link)) lines << TroubleText::word(Trouble::linkCut);
    if (info.sharing == Sharing::fatpipe) lines << tr("every flow gets the full bandwidth");
    if (const NetworkMoment* loads = moment()) {
        lines << tr("%1 in use: %2")
                     .arg(utilisationText(loads->utilisation(link)),
                          quantityText(loads->network.load[link.index()], Dimension::bandwidth));
        lines << tr("%n flow(s)", nullptr, static_cast<int>(loads->network.users[link.index()]));
    }
    return lines.join(QLatin1Char('\n'));
}

QList<TwinColumn> TopologyView::twinColumns() const {
    return {{tr("Node or link")}, {tr("State")}, {tr("Bandwidth"), QStringLiteral("B/s")}, {tr("Latency"), QStringLiteral("s")},
            {tr("Utilisation")},  {tr("Flows")}};
}

int TopologyView::twinRowCount() const {
    return platform_ ? static_cast<int>(platform_->nodeCount() + platform_->linkCount()) : 0;
}

Selection TopologyView::twinThing(int row) const {
    const auto index = static_cast<std::size_t>(row);
    return index < platform_->nodeCount() ? Selection(NodeId(index)) : LinkId(index - platform_->nodeCount());
}

TwinCell TopologyView::twinCell(int row, int column) const {
    const auto what = static_cast<NetworkColumn>(column);
    if (const NodeId node = twinThing(row).node(); node.valid()) {
        if (what == NetworkColumn::name) return {toQString(platform_->node(node).name)};
        return {what == NetworkColumn::state ? NodeText::status(*state(), node) : QString()};
    }
    const LinkId link = twinThing(row).link();
    const LinkInfo& info = platform_->link(link);
    if (what == NetworkColumn::name) return {toQString(info.name)};
    if (what == NetworkColumn::bandwidth) return {quantityText(info.bandwidth, Dimension::bandwidth), info.bandwidth};
    if (what == NetworkColumn::latency) return {quantityText(info.latency, Dimension::time), info.latency};
    if (what == NetworkColumn::state) return {isCutAtCursor(*state(), link) ? TroubleText::word(Trouble::linkCut) : QString()};
    const NetworkMoment* loads = moment();
    if (loads == nullptr) return {};
    if (what == NetworkColumn::utilisation) return {utilisationText(loads->utilisation(link)), loads->utilisation(link)};
    const qulonglong flows = loads->network.users[link.index()];
    return {countText(flows), flows};
}

QRectF TopologyView::twinRect(int row) const {
    if (layout_.vertices.empty()) return {};
    const Selection thing = twinThing(row);
    if (thing.node().valid()) return vertexBox(layout_, camera_, thing.node().index());
    if (layout_.cableOf[thing.link().index()] == TopologyLayout::kNowhere) return {};
    return {positionOf(thing.link()) - QPointF(3, 3), QSizeF(6, 6)};
}

int TopologyView::selectedTwinRow() const {
    const Selection& thing = state()->selection();
    if (platform_ && thing.link().valid()) return static_cast<int>(platform_->nodeCount() + thing.link().index());
    return thing.node().valid() ? static_cast<int>(thing.node().value) : -1;
}

}  // namespace loom
